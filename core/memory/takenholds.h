// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/names/keymarks.h"
#include "operations/model/lockoperation.h"

// What KeyMarks::Entry remembers of a hold that Lockscope has acquired. No I/O; any thread.

namespace lockscope {

/// Whether the hold needs an entry: a list would omit it, or its token does not show that Lockscope has acquired it.
[[nodiscard]] bool needsTakenEntry(const AcquireGrant& grant);
/// `entry` with the hold of `grant`, whose TTL begins at `nowMs` (wall clock) at the latest.
[[nodiscard]] KeyMarks::Entry withTakenHold(KeyMarks::Entry entry, const AcquireGrant& grant, qint64 nowMs);
/// That entry for a file, which must not contain the fingerprint of a token that may be a secret.
[[nodiscard]] KeyMarks::Entry storableEntry(KeyMarks::Entry entry, const AcquireGrant& grant);
/// Whether a hold with this token can be the remembered one. After its TTL, the same token is another client's.
[[nodiscard]] bool isTakenHold(
    const KeyMarks::Entry& entry, const QByteArray& key, const QByteArray& token, qint64 nowMs);

} // namespace lockscope
