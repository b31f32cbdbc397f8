// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/effects/monitorparser.h"

namespace lockscope {

/// What an argument of a command is. Whatever the syntax does not prove to be something else is a Value.
enum class WordRole : quint8 {
    Value, ///< may be application data
    Key,
    KeyOrValue, ///< the syntax is unknown
    Option, ///< a known keyword
    Number, ///< an index, or the number of keys or fields
    Duration,
    ScriptName, ///< a SHA1, or the name of a function
};

/// Replaces `roles` with one for each of MonitorLine::words. No I/O; any thread.
void readWordRoles(const MonitorLine& line, std::vector<WordRole>& roles);
/// How many of the first words may be keys. Much faster than readWordRoles().
[[nodiscard]] size_t possibleKeyWords(const MonitorLine& line);
/// Whether the command's first argument is a subcommand or an option, so that its key comes later.
[[nodiscard]] bool hasLaterKey(const MonitorLine& line);

} // namespace lockscope
