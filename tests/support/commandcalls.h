// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>

namespace lockscope {

/// How often the server has run `command` (lowercase), according to a reply to INFO commandstats.
/// Wait for a minimum count, not for `cmd=` in CLIENT LIST: QTRY_VERIFY evaluates its condition again after it has
/// succeeded, so the condition must stay true.
[[nodiscard]] inline int commandCallsIn(const QByteArray& statistics, const QByteArray& command)
{
    const qsizetype at = statistics.indexOf(QByteArray("cmdstat_" + command + ":calls="));
    return at < 0 ? 0 : statistics.mid(at).split('=').value(1).split(',').constFirst().toInt();
}

} // namespace lockscope
