// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockdelta.h"

#include <QHash>
#include <QSet>

namespace lockscope {

/// To the server, a restore is an acquisition. This class gives a hold that this process has restored its name and its
/// earlier age back. That age is only shown: no rule or release rests on it. No I/O; one thread.
class UndoneReleases {
public:
    /// A restore of this key has succeeded.
    void noteRestore(const QByteArray& key);
    /// Every delta of one watch, in order, after LockEvent::forced has been set.
    void apply(LockDelta& delta, const Clock& clock);

private:
    struct Hold {
        qint32 database = 0;
        QByteArray token;
        SteadyTime since = unknownTime;
        bool isBack = false; ///< the watch has seen the restored hold
    };

    void take(LockEvent& event, const Clock& clock);

    QHash<QByteArray, Hold> m_released; // by key
    QSet<QByteArray> m_restored; // the keys whose next hold the watch has not seen yet
};

} // namespace lockscope
