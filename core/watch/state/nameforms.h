// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

#include <vector>

namespace lockscope {

/// Learns which forms of ordinary names (`seat:7`, `seat:8`) belong to locks. Such a key is recognized only by its
/// content, which a hold that is shorter than a read never shows. Memory use is bounded. No I/O; one thread.
class NameForms {
public:
    /// A key was read as a lock that is stored in a hash. Returns how many earlier holds of that form may have been
    /// missed, as far as they were counted.
    [[nodiscard]] quint32 noteHashLock(QByteArrayView key, FamilyId family);
    /// A key was read and is not a lock. From now on, the form says nothing about its keys.
    void noteData(QByteArrayView key);
    /// A key changed again or was deleted before its first change could be read.
    void noteOutrun(QByteArrayView key);
    /// Call it when a key was found missing. Returns whether to read it again at once, in order to meet its next
    /// hold. Each form has a fixed number of such reads.
    [[nodiscard]] bool takeProbe(QByteArrayView key);

    [[nodiscard]] FamilyId familyOf(QByteArrayView key) const; ///< None unless the form belongs to locks
    /// The type to ask for first. A wrong guess costs two round trips.
    [[nodiscard]] KeyType likelyTypeOf(QByteArrayView key) const;

private:
    struct Form {
        size_t hash = 0;
        FamilyId family = FamilyId::None;
        bool isData = false;
        quint8 outruns = 0;
        quint8 probesLeft = 0; ///< after the latest outrun
    };

    [[nodiscard]] const Form* find(QByteArrayView key) const;
    [[nodiscard]] bool hasRoomFor(QByteArrayView key) const;
    [[nodiscard]] Form& formOf(QByteArrayView key);

    std::vector<Form> m_forms; // direct-mapped by hash
    bool m_hasCandidates = false; // until then, a busy cache needs no lookup for its changes
};

/// The name of the lock whose release has written this key, as Redisson does. Empty for other keys.
[[nodiscard]] QByteArrayView lockOfUnlockLatch(QByteArrayView key);

} // namespace lockscope
