// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/lockaccount.h"
#include "base/text/jsonwriter.h"
#include "reports/facts/factsheet.h"

#include <QStringList>

// The lock groups of a diagnosis in each output format. Any thread.

namespace lockscope {

/// The fields `groups`, with at most 100 of them, and `group_count`. Among the problems and among the leads, the
/// `unrelated` groups follow the others. `sheets` supply the steps of the leads.
void writeGroups(JsonWriter& json, const QList<GroupSummary>& related, const QList<GroupSummary>& unrelated = {},
    const QList<FactSheet>& sheets = {});
/// Aligns the columns of at least one row. A first cell that is wider than `widestName` has a line of its own.
[[nodiscard]] QStringList alignedLines(QList<QStringList> rows, int widestName);
/// A table with aligned columns: the header, at most `most` groups, and a line about the rest. Empty without groups.
[[nodiscard]] QStringList groupTable(const QList<GroupSummary>& groups, qsizetype most);

} // namespace lockscope
