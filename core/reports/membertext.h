// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/text/jsonwriter.h"
#include "operations/model/lockoperation.h"

#include <QStringList>

// The members of a collection, with secrets masked. Only for the operator's screen and for `show`: never for a note, a
// report, a recording or an alert. Pure functions, for any thread.

namespace lockscope {

/// `Members`, translated.
[[nodiscard]] QString membersLabel();
/// Whether the read has members that say more than the lock's token does.
[[nodiscard]] bool hasMembersToShow(const LockInspection& seen);

/// One line for each element, such as `job-7  1799568000  (25 min ago)`. `sinceRead` is added to the ages.
[[nodiscard]] QStringList memberTexts(const KeyMembers& members, Milliseconds sinceRead = {});
/// The same, and a last line if the key has further members. Empty unless hasMembersToShow().
[[nodiscard]] QStringList shownMemberLines(const LockInspection& seen, Milliseconds sinceRead = {});

/// Writes `members` and `member_count`, which are null if the key is not a collection.
void writeMembers(JsonWriter& json, const LockInspection& seen);

} // namespace lockscope
