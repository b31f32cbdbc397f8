// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/tracedevidence.h"
#include "locks/lockevent.h"

#include <QHash>

namespace lockscope {

/// Remembers when each process last acquired a lock, if its tokens contain an ID that no other process can have.
/// A process that takes no further lock may still be running, so an absence proves nothing. It keeps no tokens, and its
/// memory use is bounded. No I/O and no clock; one thread.
class OwnerActivity {
public:
    /// Every event, in order.
    void take(const LockEvent& event, const EvidenceMoment& now);
    /// When the only holder of this lock last acquired another one during its hold; `unknownTime` if it was not seen
    /// to.
    [[nodiscard]] SteadyTime seenAt(const LockRecord& lock) const;

private:
    struct Acquisition {
        SteadyTime at = unknownTime;
        size_t key = 0; ///< a hash
        quint64 number = 0; ///< counts all acquisitions
        bool isOwnerReused = false;
    };

    void makeRoom();

    QHash<size_t, Acquisition> m_latest; // by the hash of the owner's ID
    quint64 m_count = 0;
};

} // namespace lockscope
