// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/commands/activitysnapshot.h"

namespace lockscope {

/// What a report knows about the holds of one key. Refers to values that the caller owns.
struct ExcerptSources {
    const TraceReport& report;
    const NodeActivity& node; ///< the server of the key
    const HostNames& names;
    qint32 database = 0;
    const QByteArray& key;
    const KeyCommands* commands = nullptr; ///< null if no client has used the key
};

/// Turns the recorded holds into the values of a report. No I/O; any thread.
[[nodiscard]] HoldExcerpts holdExcerptsOf(const ExcerptSources& sources);

} // namespace lockscope
