// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "reports/facts/factsheet.h"

#include <QStringList>

// A fact sheet as translated plain text, for the terminal, the window and exports. Any thread.

namespace lockscope {

/// In display order.
enum class FactPart : quint8 { Stored, Related, Lease, Clients, Endings, Server, Commands };

struct FactLine {
    FactPart part = FactPart::Stored;
    QString label {}; ///< at most nine characters in English
    QString text {}; ///< several lines only for FactPart::Commands, and for the clients of a full sheet

    friend bool operator==(const FactLine&, const FactLine&) = default;
};

enum class FactDetail : quint8 {
    Brief, ///< omits what is unknown, and what other lines already tell
    Usual, ///< has every part but the commands
    Full, ///< also has each client and the commands
};

/// A part has the same text in every FactDetail, except for the clients of a full sheet.
[[nodiscard]] QList<FactLine> factLines(const FactSheet& sheet, FactDetail detail);
[[nodiscard]] QString factLabel(FactPart part);
/// The text of one part, as in FactDetail::Usual; empty if the part is unknown or does not apply.
[[nodiscard]] QString factText(const FactSheet& sheet, FactPart part);
/// The clients or the endings in the form of CardEvidence::table. Empty for other parts, and without any row.
[[nodiscard]] QList<QStringList> factTable(const FactSheet& sheet, FactPart part);
/// The type, size and kind of the stored value, without its token and TTL. Empty if the key does not exist.
[[nodiscard]] QString storedValueText(const StoredFacts& stored);
/// Every related key in full, with its role, type and TTL. FactPart::Related is the summary of these lines.
[[nodiscard]] QStringList relatedKeyLines(const FactSheet& sheet);
/// Whether a part says more than that nothing happened.
[[nodiscard]] bool isFactNotable(const FactSheet& sheet, FactPart part);

} // namespace lockscope
