// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/suggestedcommand.h"
#include "problemlines/lockoutline.h"

// Translated plain text for the problem lines and the group rows of the lock list. Keys have their control characters
// escaped. Any thread.
namespace lockscope {

/// A problem or a lead in words. It can contain the start of a token, so it is for the screen only.
struct FindingRowText {
    Urgency urgency = Urgency::None; ///< None for a lead
    QString badge {};
    QString headline {};
    QString evidence {}; ///< `2 blocked · held ≥ 2 m 05 s; usually 300 ms`; may be empty
    QString action {}; ///< the one main action: a release if one is suggested, and otherwise the history
};
/// Without `namesClients`, the texts contain no client names, addresses or tokens.
[[nodiscard]] FindingRowText findingRowText(const OutlineRow& row, const ProblemReport& report, bool namesClients);
/// The same with all evidence, in several lines.
[[nodiscard]] QString findingRowExplanation(const OutlineRow& row, const ProblemReport& report, bool namesClients);
/// The explanation followed by the advice, in paragraphs.
[[nodiscard]] QString findingRowDetails(
    const OutlineRow& row, const ProblemReport& report, bool namesClients, const CommandTarget& target);
/// The next steps as a shell script, with their warnings as comments. `mostReleased` is the safety limit.
[[nodiscard]] QString suggestedCommandsText(const Problem& problem, const CommandTarget& target, int mostReleased);

/// The pattern or the only key, with the database unless that is 0.
[[nodiscard]] QString groupRowName(const GroupTrend& group);
/// `semaphore · 9 held · 2.7/s · usually 4.0 s`. `hold` describes the held locks; it and `rate` may be empty.
/// `standbys` is set for a leader whose standbys retry.
[[nodiscard]] QString groupRowStatus(
    const GroupTrend& group, std::optional<qint64> standbys, const QString& hold, const QString& rate);
/// What the last `span` seconds of a lane show, as a sentence.
[[nodiscard]] QString laneSentence(const ActivityTrend& activity, qsizetype span);

struct AnswerSetting {
    QString limit {}; ///< the first blind spot of the observation; may be empty
    bool isCountShown = false; ///< beside the answer, which then does not repeat it
    bool canTrace = false;
};
/// The line above the problems: the result, and its limit or the next step. Empty if there is nothing to add to the
/// count.
[[nodiscard]] QString answerLine(const ProblemTally& tally, const ProblemReport& report, const AnswerSetting& setting);

} // namespace lockscope
