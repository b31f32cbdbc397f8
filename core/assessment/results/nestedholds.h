// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockevent.h"

#include <QHash>
#include <QList>

namespace lockscope {

/// Finds holders that give up an outer lock in the middle of their work: a holder has one lock inside another, releases
/// both, and at once acquires only the inner one again. Memory use is bounded. No I/O and no clock; one thread.
class NestedHolds {
public:
    /// Times are ms of the wall clock.
    struct EarlyRelease {
        qint32 database = 0;
        QByteArray outer {};
        QByteArray inner {};
        qint64 outerHeldMs = 0; ///< a duration
        qint64 atMs = 0; ///< when the inner lock was acquired again
    };

    /// Every event, in order.
    void take(const LockEvent& event);
    /// Those whose holder has since kept the inner lock alone for longer than it had held the outer one.
    [[nodiscard]] QList<EarlyRelease> earlyReleases(qint64 nowMs) const;
    /// Whether a holder has only its inner lock, but not yet for long enough to be among earlyReleases().
    [[nodiscard]] bool isUndecided(qint64 nowMs) const;

private:
    struct Holder {
        EarlyRelease locks {};
        qint64 outerSinceMs = 0;
        qint64 outerReleasedMs = 0; ///< 0 while the outer lock is held
    };

    void takeAcquisition(const LockEvent& event);
    void takeEnding(const LockEvent& event, size_t token);

    QHash<size_t, Holder> m_holders; // by the hash of the token
    QList<EarlyRelease> m_ended; // the latest few
};

} // namespace lockscope
