// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "reports/facts/factsources.h"

// Chooses the keys of a diagnosis that get a fact sheet. Pure functions, for any thread.

namespace lockscope {

class LockMirror;
struct QueryAnswer;

inline constexpr qsizetype mostFactSheets = 30;

/// A key that gets a sheet. A value.
struct FactSubject {
    qint32 database = 0;
    QByteArray key {};
    SharedLock lock {}; ///< its current hold; null if none is known
    bool isNamed = false; ///< the operator has named or selected this key
    // A FactReader sets these two.
    std::optional<LockInspection> reading {};
    bool isReadingSizeOnly = false;

    /// Any other key may be the payload of a job.
    [[nodiscard]] bool mayHaveValueRead() const { return isNamed || (lock && lock->id.isValid()); }
};

/// The key whose sheet stands for the problem; empty if the problem has no keys.
[[nodiscard]] std::optional<LockPlace> factPlaceOf(const Problem& problem);
/// The key that the argument of a diagnosis names, whether or not it exists. Empty for a pattern, and for a name that
/// has found other keys or does not look like a key.
[[nodiscard]] std::optional<LockPlace> namedPlaceOf(const QueryAnswer& answer, const ProblemReport& report);

/// At most mostFactSheets: the keys of the argument, then those of the problems and leads. The first key of each
/// problem and lead has room before further matches do. `answer` and `locks` may be null.
[[nodiscard]] QList<FactSubject> factSubjectsOf(
    const ProblemReport& report, const QueryAnswer* answer, const LockMirror* locks);
/// `common` has the time, the trace and the journal.
[[nodiscard]] FactSheet factSheetOf(const FactSubject& subject, FactSources common);
/// The sheets as of the report. `trace` and `journal` may be null.
[[nodiscard]] QList<FactSheet> factSheetsOf(const QList<FactSubject>& subjects, const ProblemReport& report,
    const TraceReport* trace, const KeyJournal* journal);

} // namespace lockscope
