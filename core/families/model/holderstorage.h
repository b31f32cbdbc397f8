// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>
#include <QHash>

namespace lockscope {

/// The fields, members or list elements that represent one holder of a lock. The audit log saves only these when the
/// key contains anything else, so that a restore brings back one holder and not the whole key.
struct HolderStorage {
    /// When a released holder may be restored.
    enum class Sharing : quint8 {
        Limited, ///< only if no holder has arrived since the release, because it may have taken the free permit
        Independent, ///< whatever else the key contains, except `blocker`
        Exclusive, ///< only if the key does not exist
    };
    QByteArrayList names {}; ///< empty if the holder owns the whole key
    Sharing sharing = Sharing::Limited;
    QByteArray numberedPrefix {}; ///< Limited: elements named with this prefix and a number belong to the holder, too
    QByteArray blocker {}; ///< Independent: the element that marks the lock as exclusively held; empty if there is none
};

/// A hash field whose value identifies a hold together with the token, as in `HSETNX locks RESOURCE OWNER`.
struct OwnerField {
    QByteArray name;
    QByteArray value {}; ///< as it was read; confidential like a token
    /// `value`, split at the numbers that change during a hold. Empty if the field did not exist.
    QByteArrayList fixedParts {};
};
using OwnerFieldsByToken = QHash<QByteArray, QList<OwnerField>>;

} // namespace lockscope
