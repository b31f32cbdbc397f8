// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/text/jsonwriter.h"
#include "locks/evidence/contention.h"

#include <QStringList>

// The result of explainedContention() in each output format. Any thread.

namespace lockscope {

/// One group for display. All texts are translated, and have their control characters escaped.
struct ContentionTable {
    QString heading;
    QList<QStringList> rows; ///< the header, and a row for each of the clients that held or waited most
    QStringList notes; ///< the omitted clients and waits, then the explanation with its next step
};

/// The fields `contention` and `omitted_contention`.
void writeContention(JsonWriter& json, const Contention& contention);
/// The groups in which clients waited most. Without `isFull`, only a few groups and clients.
[[nodiscard]] QList<ContentionTable> contentionTables(const Contention& contention, bool isFull);
/// The headings of those tables, each with the cause of its waits.
[[nodiscard]] QStringList contentionSentences(const Contention& contention);
/// `≥ 3`, `0`, or `?` if clients may have given up unseen.
[[nodiscard]] QString abandonedWaitsText(const ContentionFigures& figures);
/// The rows with aligned columns. A name that does not fit into `cells` has a line of its own; 0 breaks no line.
[[nodiscard]] QStringList contentionRowLines(const ContentionTable& table, int cells = 0);
/// A table of one client compares nothing, so it keeps only its heading and its notes.
[[nodiscard]] QList<ContentionTable> withoutSingleRows(QList<ContentionTable> tables);
/// The tables for a terminal that is `cells` wide, each after an empty line; 0 breaks no line.
[[nodiscard]] QString contentionText(const QList<ContentionTable>& tables, int cells);

} // namespace lockscope
