// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "reports/cardlines.h"
#include "reports/diagnosisreport.h"

// The numbered entries of a diagnosis, each laid out from its card. Pure functions, for any thread.

namespace lockscope {

/// The text, HTML and Markdown reports show the same sections.
struct IncidentSection {
    QString title {};
    TraceSeverity severity = TraceSeverity::Info;
    QList<CardLine> lines {};
    QList<QByteArray> keys {}; ///< that its texts may contain
};

/// Warnings, then leads, then the remaining remarks, and finally the key that the operator has named.
struct IncidentEntries {
    QList<IncidentSection> sections {};
    qsizetype omittedProblems = 0;
    qsizetype omittedLeads = 0;
    bool showsMistake = false; ///< the steps of a hold show a mistake
};

/// `cells`: the room for a line's text, for which the steps of a hold are laid out; 0 if it is unlimited.
[[nodiscard]] IncidentEntries incidentEntries(const Incident& incident, bool isFull, TextReader reader, int cells = 0);

} // namespace lockscope
