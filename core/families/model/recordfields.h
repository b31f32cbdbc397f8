// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>

namespace lockscope {

/// What the field names of a record indicate about its purpose.
struct RecordFields {
    int count = 0;
    bool namesHolder = false; ///< `owner`, `hostname`, `pid`, `lockedBy`
    bool namesContext = false; ///< who started something, when or why: `user`, `started_at`, `reason`
    bool namesLock = false; ///< fields that hardly anything but a lock has: `lockId`, `acquiredAt`, `held_by`
    bool namesOtherData = false; ///< fields that a lock does not have: `battery`, `attempts`, `price`

    bool isEnvelope = true; ///< no field says more than `id`, `value` or `status`
    bool hasId = false;
    bool hasName = false;
    bool hasToken = false; ///< a value has the format of a lock token

    /// Whether the record has an `id` and a `name`, like a cached database row.
    [[nodiscard]] bool isEntity() const { return hasId && hasName; }
    /// Adds one field name in any spelling (`owner_id`, `ownerId`).
    void add(QByteArrayView field);
};

/// The fields of a JSON object, of a Python or Ruby literal or of a serialized PHP array, including nested ones. The
/// value need not be well formed. Other formats have no fields.
[[nodiscard]] RecordFields recordFieldsOf(QByteArrayView record);

/// Whether a field name in any spelling (`createdAt`, `LOCKED_SINCE`, `starttime`) names the start of a hold, rather
/// than its deadline or its latest renewal.
[[nodiscard]] bool namesHoldStart(QByteArrayView field);

} // namespace lockscope
