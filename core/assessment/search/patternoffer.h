// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/lockaccount.h"
#include "locks/status/discovery.h"

// Joins a sample of the keyspace with the groups that a watch has seen. A sample misses most busy locks, because they
// are held only briefly. Pure functions and values, for any thread.
namespace lockscope {

/// A lock group that the watch has seen.
struct SeenLockGroup {
    QByteArray name; ///< the pattern, or the key if the group has had only one; empty for the groups beyond the limit
    QByteArray match; ///< selects the group; empty if no pattern does that without selecting every key
    QByteArray firstKey;
    FamilyId family = FamilyId::None;
    qint64 acquisitions = 0;
};
/// The busiest first.
[[nodiscard]] QList<SeenLockGroup> seenLockGroupsOf(const LockAccount& account);

struct OfferedPattern {
    PatternProposal proposal; ///< without `isSampled`, only its match, family and examples are set
    bool isSampled = true;
    bool isRecommended = false;
    qint64 acquisitions = 0; ///< in the groups that it selects
};
/// The proposals, and a pattern for each of the busiest groups that no recommended proposal selects. The patterns with
/// the most acquisitions come first.
[[nodiscard]] QList<OfferedPattern> offeredPatterns(
    const QList<PatternProposal>& proposals, const QList<SeenLockGroup>& groups);

/// The groups that a watch of `matches` would not see, or would see only in part.
[[nodiscard]] QList<SeenLockGroup> groupsLeftOutBy(const QByteArrayList& matches, QList<SeenLockGroup> groups);

} // namespace lockscope
