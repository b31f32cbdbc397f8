// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/results/groupresults.h"
#include "connections/suggestedcommand.h"

// Translated plain text for the results of a report. Keys have their control characters escaped. Any thread.

namespace lockscope {

/// A lead in words. It names no client and no token, and never suggests a release.
struct LeadText {
    QString subject; ///< the key, or the group's pattern; never shortened
    QString facts;
    QString innocent; ///< how a healthy application would cause the same facts
    QString decision; ///< what would tell the two apart
    QString command {}; ///< for `decision`; may be empty
    bool needsDiagnosis = false; ///< `command` starts one
};
/// `lead` is an unverified group of `report`.
[[nodiscard]] LeadText leadText(
    const GroupSummary& lead, const ProblemReport& report, const CommandTarget& target = {});

/// Why a lead about one open hold is in doubt, as a phrase without the hold's age and TTL. Empty for any other lead.
[[nodiscard]] QString openHoldPhrase(const Lead& lead);

/// The first sentence of every report. It says "No problems found." only if a group was seen, no group is a lead, and
/// the coverage is complete. Without a current problem, it begins with a leading cause of waits, or else with
/// `slowdown`, which is a sentence or empty.
[[nodiscard]] QString answerText(const ProblemReport& report, const QString& slowdown = {});
/// The same, but it counts only `problems`.
[[nodiscard]] QString answerText(const ProblemReport& report, const ProblemCounts& problems, const QString& slowdown);
/// The verdict alone, in one short sentence. It counts only `problems`.
[[nodiscard]] QString shortAnswerText(const ProblemReport& report, const ProblemCounts& problems);
/// `No problem was proven, but 2 of 21 lock groups could not be verified.`
[[nodiscard]] QString unverifiedText(const ResultCounts& counts);
/// `Lock groups: 17 worked normally, 1 could not be verified.` Empty if all groups have problems.
[[nodiscard]] QString resultCountsText(const ResultCounts& counts);

} // namespace lockscope
