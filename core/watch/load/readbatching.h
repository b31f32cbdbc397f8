// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QByteArrayView>
#include <QHash>

#include <optional>
#include <vector>

namespace lockscope {

/// Decides whether changes may be read in batches, which cost far less CPU time than a wake-up for each change. That
/// misses no holder while every active lock group has long holds. Bounded memory; no I/O; one thread.
class ReadBatching {
public:
    static constexpr Milliseconds delay { 40 };
    static constexpr Milliseconds shortestBatchedHold = 5 * delay;
    /// Changes of locks per second. Below this rate, a batch saves little.
    static constexpr int leastRate = 200;
    /// A group with short or unknown holds counts as active for this long after its latest change.
    static constexpr Milliseconds activeTime = 2min;

    /// A lock, or a key that is named like one, has changed. `age`: how old its hold was then, if there was one.
    void noteChange(QByteArrayView key, std::optional<Milliseconds> age, SteadyTime now);
    /// Another key has changed, whose form of name is not known to store data.
    void noteUnknownKey(SteadyTime now);

    /// Whether locks change more often than `leastRate`.
    [[nodiscard]] bool isBusy(SteadyTime now) const { return now < m_busyUntil; }
    [[nodiscard]] bool mayBatch(SteadyTime now);

private:
    void countChange(SteadyTime now);

    std::vector<qint16> m_longHolds; // by the hash of the group; empty until the first change
    QHash<size_t, SteadyTime> m_unbatchedUntil; // of the active groups whose holds are not known to be long
    SteadyTime m_unknownKeyUntil {};
    SteadyTime m_countedSince {};
    SteadyTime m_busyUntil {};
    int m_changes = 0; // since m_countedSince
};

} // namespace lockscope
