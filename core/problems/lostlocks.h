// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "locks/lockevent.h"

#include <QSet>

namespace lockscope {

/// For an event that isLoss() accepts.
[[nodiscard]] LossCause causeOfLoss(const LockEvent& event);
/// The problem of such an event, without keys. It ends as it begins.
[[nodiscard]] Problem problemOfLoss(const LockEvent& event);

/// The keys of the locks that the server has dropped during one watch, because alerts need more of them than an
/// incident stores. Times are wall clock, in milliseconds. No I/O; one thread.
class LostLocks {
public:
    /// Further locks are only counted.
    static constexpr qsizetype mostNamed = 10'000;

    /// Each event that isLoss() accepts, in order.
    void add(const LockEvent& event);
    /// Events are missing from the losses that lasted until `ms` or longer.
    void markIncompleteSince(qint64 ms);
    /// Forgets the losses that ended before `ms`.
    void forgetBefore(qint64 ms);

    /// For each database, one problem for each flush, restart and failover, and one for its evictions.
    [[nodiscard]] std::vector<Problem> problems() const;

private:
    struct Loss {
        Problem problem;
        QSet<QByteArray> keys {};
        qint64 unnamed = 0;
    };

    [[nodiscard]] Loss& lossOf(const LockEvent& event);

    std::vector<Loss> m_losses; // the oldest first
    qsizetype m_named = 0;
};

} // namespace lockscope
