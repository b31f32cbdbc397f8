// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockdelta.h"
#include "reports/facts/factsheet.h"

#include <QHash>

namespace lockscope {

/// Remembers how the last holds of each key ended, and what the servers' counters gained in the last ten minutes. It
/// keeps the keys whose holds ended last, so its memory use is bounded. No I/O and no clock; one thread.
class KeyJournal {
public:
    /// At least this many keys are remembered, and at most twice as many.
    static constexpr qsizetype leastKeys = 2000;

    /// The holds of this key are never forgotten, in any database. Call it before the first delta.
    void pin(const QByteArray& key) { m_pinnedKey = key; }
    /// Every delta of one watch, in order.
    void take(const LockDelta& delta);

    /// Oldest first; empty if no ending was seen or is remembered.
    [[nodiscard]] QList<HoldEndFacts> lastHolds(qint32 database, const QByteArray& key) const;
    /// Empty until each master has been sampled twice.
    [[nodiscard]] std::optional<ServerEvents> serverEvents() const;

private:
    using Holds = QHash<std::pair<qint32, QByteArray>, QList<HoldEndFacts>>;

    void takeEvent(const LockEvent& event);
    void takeCounters(const WatchStatus& status);

    std::optional<QByteArray> m_pinnedKey;
    Holds m_pinned;
    Holds m_recent;
    Holds m_older; // replaced by m_recent when that is full
    QHash<QString, QList<ErrorCounts>> m_samples; // by master, oldest first
};

} // namespace lockscope
