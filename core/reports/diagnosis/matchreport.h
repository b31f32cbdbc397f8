// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/text/jsonwriter.h"
#include "locks/names/lockquery.h"

#include <QStringList>

// The matches of a search in each output format.

namespace lockscope {

/// One translated line for each of the first `most` matches, and one for the rest. A line names the database unless it
/// is the only one of `databases`. A hold that was last confirmed before `nowMs` (wall clock) shows that time.
[[nodiscard]] QStringList matchLines(
    const QList<LockMatch>& matches, const QList<qint32>& databases, qsizetype most, qint64 nowMs = 0);
/// Writes the array `matches`.
void writeMatches(JsonWriter& json, const QList<LockMatch>& matches);

} // namespace lockscope
