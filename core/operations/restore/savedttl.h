// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/inspect/savedholder.h"

namespace lockscope {

/// A TTL that `shorten` or `add-ttl` has set. The audit log stores it in the place of a DUMP payload. The change can be
/// undone while the token and the deadline are both unchanged, because any new hold has another deadline.
struct SavedTtl {
    QByteArray token;
    qint64 ttlMs = 0;
};

/// Whether the target changes a TTL, and its library has a script to undo that.
[[nodiscard]] bool canUndoTtlChange(const ForceReleaseTarget& target);
/// What the audit log keeps of `lock` before the action.
[[nodiscard]] OldValue savedTtlValue(const ForceReleaseTarget& target, const LockInspection& lock);
/// No value if the payload is anything else.
[[nodiscard]] std::optional<SavedTtl> decodeSavedTtl(const QByteArray& payload);

/// Reads the lock and reports Possible, KeyExists (the hold has changed or ended) or Refused.
void checkTtlRestore(
    Connection& connection, const AuditEntry& entry, const SavedTtl& saved, HolderRestoreHandler handler);
/// Repeats that check and sets `ttlMs` (-1: no TTL), in one script.
void sendTtlRestore(
    Connection& connection, const AuditEntry& entry, const SavedTtl& saved, qint64 ttlMs, HolderRestoreHandler handler);

} // namespace lockscope
