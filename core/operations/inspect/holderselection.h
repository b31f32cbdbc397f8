// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/lockoperation.h"

namespace lockscope {

// What is known about selected holders of a lock that can have several. No I/O.

[[nodiscard]] QByteArrayList holderTokens(const std::vector<LockHolder>& holders);

/// Whether a release without a token would remove an arbitrary holder, or one from a key that contains other data.
/// Such a lock is released holder by holder.
[[nodiscard]] bool needsNamedHolders(const LockInspection& lock);

/// Whether the token holds the lock, or may be among the holders that were too many to read.
[[nodiscard]] bool mayBeHeldWith(const LockInspection& lock, const QByteArray& token);

/// Whether Lockscope has generated the token.
[[nodiscard]] bool isTokenOfLockscope(const QByteArray& token);
/// Whether the token holds the lock, or may hold it, although Lockscope did not acquire that hold. `isTakenToken`:
/// `acquire --token` has stored this token under the key, and its TTL has not run out.
[[nodiscard]] bool isForeignHold(const LockInspection& lock, const QByteArray& token, bool isTakenToken);

/// The inspection with the token, owner, mode and TTL of this holder instead of those of the first one. It is unchanged
/// if the token is not one of several holders.
[[nodiscard]] LockInspection describeHolder(LockInspection lock, const QByteArray& token);

/// The connections that may belong to these holders (at most the first 20 are searched for), from
/// ReleaseImpact::clientList.
[[nodiscard]] HolderEvidence evidenceForHolders(const ReleaseImpact& impact, const QByteArrayList& tokens);

} // namespace lockscope
