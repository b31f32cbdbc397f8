// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/inspect/elementreader.h"
#include "operations/model/restorerequest.h"

namespace lockscope {

/// One released holder of a key that also contains other holders or data. The audit log stores it in the place of a
/// DUMP payload, because RESTORE would also bring back holders that have left since.
struct SavedHolder {
    KeyType type = KeyType::Hash;
    HolderStorage::Sharing sharing = HolderStorage::Sharing::Limited;
    QByteArray blocker {}; ///< HolderStorage::blocker
    /// Name, value or score, and a hash field's own TTL. The value of a list's member is the number of other elements
    /// before it, or empty if it returns to the end.
    std::vector<KeyElement> elements {};
    /// Hash fields that belong to no holder, such as a mode. They are written only if the key no longer exists.
    std::vector<KeyElement> sharedFields {};
    QByteArrayList otherDigests {}; ///< elementDigest() of every other element at the time of the release
    bool keyExpires = false;
    bool fieldExpires = false; ///< the holder's hash field had a TTL of its own
    /// The TTLs of the holder and of the key when they were saved, in ms; -1 if there was none, and in older entries.
    qint64 ttlMs = -1;
    qint64 keyTtlMs = -1;

    friend bool operator==(const SavedHolder&, const SavedHolder&) = default;
};

/// Identifies an element without storing another holder's token.
[[nodiscard]] QByteArray elementDigest(const QByteArray& name);

[[nodiscard]] QByteArray encodeSavedHolder(const SavedHolder& holder);
/// No value if the payload is anything else, such as the output of DUMP.
[[nodiscard]] std::optional<SavedHolder> decodeSavedHolder(const QByteArray& payload);

/// Called exactly once, with an error for Refused and OutcomeUnknown.
using HolderRestoreHandler = UniqueFunction<void(RestoreOutcome, std::optional<Error>)>;
/// Reads the key and reports Possible, KeyExists or Refused.
void checkHolderRestore(
    Connection& connection, const QByteArray& key, const SavedHolder& holder, HolderRestoreHandler handler);
/// Repeats that check and adds the holder, in one script. `ttlMs` is the holder's remaining TTL, or -1 for none.
/// Nothing is restored while `excludingKey` exists.
void sendHolderRestore(Connection& connection, const QByteArray& key, qint64 ttlMs, const SavedHolder& holder,
    HolderRestoreHandler handler, const QByteArray& excludingKey = {});

} // namespace lockscope
