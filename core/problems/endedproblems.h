// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "locks/changes/lockdelta.h"

#include <QSet>

namespace lockscope {

/// Keeps the holds that had a problem when they ended, so that a report covers a whole period. The entries of the
/// problem log keep the locks that the server dropped. No I/O and no clock; one thread.
class EndedProblems {
public:
    static constexpr qsizetype mostHolds = 10'000;

    /// Every delta of one watch, in order.
    void take(const LockDelta& delta);
    /// Holds of one group that had the same problem and the same ending form one problem. It omits the
    /// expiries in groups that `account` has since found to be throttles.
    [[nodiscard]] std::vector<Problem> problems(const LockAccount& account) const;
    /// Forgets what ended before this time of the wall clock, so that a watch without an end stays within the limit.
    void forgetBefore(qint64 ms);
    /// Adds a blind spot if holds were left out because of `mostHolds`.
    void addLimit(Coverage& coverage) const;

private:
    struct Suspect {
        SharedLock latest;
        SharedLock lastWithProblem; ///< the ledger removes the evidence as soon as a trace sees the hold end
    };
    struct Ended {
        Problem problem; ///< of the first hold
        QSet<QByteArray> keys;
        qint64 firstMs = 0; ///< when that hold ended
    };

    void noteEnding(const LockEvent& event, HoldEnd ending);
    void add(Problem problem, const QByteArray& cause, const LockEvent& event);
    void addExpiredParts(std::vector<Problem>& problems) const;

    QHash<LockPlace, Suspect> m_suspects;
    /// The key and time of each expiry in a library that has multi-locks, by database and token.
    QMultiHash<LockPlace, std::pair<QByteArray, qint64>> m_expiredParts;
    QMap<LockPlace, Ended> m_ended; // by database and cause
    qsizetype m_holds = 0;
    bool m_isCapped = false;
};

} // namespace lockscope
