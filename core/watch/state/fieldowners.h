// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/lockfamily.h"

namespace lockscope {

/// Remembers LockFamily::ownerFields() for the locks of one table. Successive holders of a hash field have the same
/// token, so only these values tell their holds apart. The values are confidential, and stay out of the records.
/// No I/O; one thread.
class FieldOwners {
public:
    /// Notes the owners in `sample`, which is a reading of this lock. Returns the tokens whose owner has changed since
    /// the previous call, by the comparison that a release makes.
    QByteArrayList exchange(LockId id, const LockFamily& family, const KeySample& sample);
    /// Call when the lock leaves the table.
    void forget(LockId id) { m_owners.remove(id); }

private:
    QHash<LockId, OwnerFieldsByToken> m_owners;
};

/// `reading` without the holders that have these tokens.
[[nodiscard]] LockReading withoutHolders(LockReading reading, const QByteArrayList& tokens);
/// A copy of `record` that describes only the holder with this token.
[[nodiscard]] LockRecord recordOfHolder(const LockRecord& record, const QByteArray& token);
/// If every holder has joined the lock later, makes the lock as old as its oldest holder.
void dateByOldestHolder(LockRecord& record);

} // namespace lockscope
