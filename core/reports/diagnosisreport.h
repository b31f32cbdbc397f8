// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/checkoutcome.h"
#include "assessment/nextsteps.h"
#include "assessment/problemtext.h"
#include "connections/suggestedcommand.h"
#include "locks/status/possiblelock.h"
#include "problems/recordedincident.h"
#include "reports/facts/evictions.h"
#include "reports/facts/factsheet.h"
#include "reports/incidentnote.h"
#include "reports/textreader.h"

// A diagnosis in each output format. No format contains a token or a value; a token appears as its fingerprint.

namespace lockscope {

struct QueryAnswer;

/// A diagnosis with its context. A value.
struct Incident {
    ProblemReport diagnosis;
    QString server; ///< without secrets
    CommandTarget target; ///< of suggested commands
    int batchSize = 10; ///< the safety limit of a release
    QList<std::pair<QByteArray, NotedHold>> timeline {}; ///< recorded holds of the problems' keys, oldest first
    QList<AuditEntry> actions {}; ///< on those keys, oldest first
    QList<RecordedIncident> past {}; ///< recorded incidents, the latest last
    std::shared_ptr<const QueryAnswer> answer {}; ///< null without an argument; else `diagnosis` is about its matches
    QString traceRefusal {}; ///< why the requested trace could not run; translated
    QList<FactSheet> facts {}; ///< from factSheetsOf()
    QStringList slowdowns {}; ///< from Recall::slowdowns; they are no problems
    quint64 nonLocks = 0; ///< see WatchStatus
    QList<PossibleLock> possibleLocks {}; ///< the likeliest; empty for a query
    Evictions evictions {}; ///< during the observation
    CheckScope scope {};

    /// Decides the first line of every format, and the exit code.
    [[nodiscard]] CheckOutcome outcome() const { return outcomeOfDiagnosis(diagnosis, scope); }
};

/// Adds what the watch has left out on purpose: other databases, and matching keys that are not locks. Only reports say
/// this, so that stored diagnoses do not depend on it.
void addOmissions(Incident& incident, const WatchStatus& status);

/// Without `isFull`, it shows only as much of the worst problems as fits on a typical screen.
/// Lines longer than `cells` are broken between words, but never inside a key or a command; 0 breaks no line.
[[nodiscard]] QString incidentToText(
    const Incident& incident, bool isFull, int cells = 0, TextReader reader = TextReader::Script);
/// The first line of incidentToText(), as a script gets it.
[[nodiscard]] QString incidentFirstLine(const Incident& incident);
/// What incidentToText() says beside its problems, leads and tables: locks that have no verdict yet, slowdowns, and
/// what was not seen. It counts no locks, because the report of a watch has only a sample of them.
[[nodiscard]] QStringList incidentRemarks(const Incident& incident);
/// One document without a line end; docs/reference/json.md describes its fields.
[[nodiscard]] QByteArray incidentToJson(const Incident& incident);
/// The contents of a file with this name: HTML for `.html` and `.htm`, Markdown for `.md` and `.markdown`, and
/// otherwise JSON. Its commands are for others (CommandTarget::forOthers()), and only JSON has whole keys.
[[nodiscard]] QByteArray incidentFileContents(const Incident& incident, const QString& fileName);

} // namespace lockscope
