// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/tracedevidence.h"
#include "locks/changes/lockdelta.h"

#include <QHash>

#include <vector>

namespace lockscope {

/// A watch has events for a key, but not for the permits and readers that come and go while the key exists. This class
/// supplies the missing events, so that each holder has one start and one ending. Its memory depends on the number of
/// current holders. No I/O and no clock; one thread.
class PermitEvents {
public:
    /// Takes every delta of one watch, in order. Returns the events that its own lack; they have no token.
    [[nodiscard]] std::vector<LockEvent> take(const LockDelta& delta, const EvidenceMoment& now);
    /// Whether the lock in this slot had readers or permits after the latest delta.
    [[nodiscard]] bool isShared(quint32 slot) const { return m_locks.contains(slot); }

private:
    struct Permit {
        qint64 sinceMs = 0;
        bool isStartKnown = false;
    };
    struct Shared {
        SharedLock lock {};
        QHash<QByteArray, Permit> permits {}; ///< by token; never empty. The key's own events stand for one of them
    };

    void follow(const SharedLock& lock, const EvidenceMoment& now);
    void endOthers(quint32 slot, const LockEvent& ending);

    QHash<quint32, Shared> m_locks; // by slot
    std::vector<LockEvent> m_events; // of the current delta
};

} // namespace lockscope
