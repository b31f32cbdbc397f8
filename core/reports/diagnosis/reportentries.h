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
    bool omitsSteps = false; ///< an entry has more steps than it shows
};

[[nodiscard]] IncidentEntries incidentEntries(const Incident& incident, bool isFull, TextReader reader);

} // namespace lockscope
