// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QList>
#include <QMap>
#include <QString>

namespace lockscope {

// The users that docs/access-rights.md recommends, as they stand there. `file` is the path of that page.

inline constexpr const char* observer = "lockscope-observer";
inline constexpr const char* manager = "lockscope-operator";
inline constexpr const char* tracker = "lockscope-tracker";

using AclWords = QList<QByteArray>;

/// The lines that make a user (`ACL SETUSER NAME reset …`), by user.
[[nodiscard]] QMap<QByteArray, AclWords> aclLines(const QString& file);
/// The ACL SETUSER lines below one heading, in their order.
[[nodiscard]] QList<AclWords> aclLinesUnder(const QString& file, const char* heading);
/// What such a line grants: its words behind the name of the user.
[[nodiscard]] AclWords grantsOf(const AclWords& line);
/// The keys and channels of single libraries, as the table names them: `~redisson_lock_queue:* …`.
[[nodiscard]] AclWords libraryGrants(const QString& file);
/// The line as a reader adapts it: another database and, where wanted, every key.
[[nodiscard]] AclWords adapted(AclWords words, int database, bool everyKey);

} // namespace lockscope
