// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/assessment.h"
#include "assessment/expirytally.h"

// Translated plain text for a verdict. Keys and client names have their control characters escaped. `verdict` is the
// result of assess(record, now).

namespace lockscope {

/// Past is for a problem that has ended.
enum class Tense : quint8 { Present, Past };

/// `Deadlock`, `Blocking`, `Lease too short`, `Abandoned`, `Misuse`
[[nodiscard]] QString problemKindTitle(ProblemKind kind);
/// `4 s`, `14 m 05 s`. Whole seconds, so that a line that is refreshed often stays readable.
[[nodiscard]] QString evidenceAgeText(Milliseconds age);

/// A traced holder together with what its token says, which may be empty.
[[nodiscard]] QString tracedOwnerText(
    const TracedHolder& holder, const QString& ownerByToken, ClientDetail detail = ClientDetail::Connection);
/// The best name of the holder: from a trace, else from the client list or the token. Empty if there is none.
[[nodiscard]] QString holderName(const LockRecord& record);

/// Answers "Alive?": the liveness and its evidence, as one or two sentences.
[[nodiscard]] QString livenessText(const LockRecord& record, const Assessment& verdict, SteadyTime now);
/// States HoldEvidence::ownerSeenAt; empty if that is unknown.
[[nodiscard]] QString ownerActivityText(const LockRecord& record, SteadyTime now);
/// Answers "Waiting": the number and the first names. Empty if the number is unknown and nothing suggests waiters.
[[nodiscard]] QString waitersText(const LockRecord& record, const Assessment& verdict, SteadyTime now);
/// A phrase for one line, such as `5 clients waiting, no handover for at least 14 m 05 s`. Empty without a problem.
/// What only an earlier trace saw is always in the past tense, with its age.
[[nodiscard]] QString problemPhrase(const Assessment& verdict, Tense tense = Tense::Present);
/// The evidence about the lock other than its liveness and waiters, each item as complete sentences: findings,
/// suspicions, assumptions, and the age of the trace.
[[nodiscard]] QStringList evidenceTexts(const LockRecord& record, const Assessment& verdict, SteadyTime now);

/// `5`, or `≥5` for a lower bound.
[[nodiscard]] QString waiterCountNumber(qint64 waiters, bool isExact);
/// `phrase`, followed by the age of the verdict's evidence if an earlier observation supplied it.
[[nodiscard]] QString withEvidenceAge(const QString& phrase, const Assessment& verdict);
[[nodiscard]] QString waitCycleText(const QList<DeadlockStep>& cycle, Tense tense = Tense::Present);
/// Names the cause if HoldFacts::holdsData is set.
[[nodiscard]] QString dataCollisionPhrase();
/// Explains HoldFacts::isPresumed.
[[nodiscard]] QString presumptionText();
[[nodiscard]] QString lostLockText(LossCause cause);
[[nodiscard]] QString expiryStreakText(const ExpiryStreak& streak, FamilyId family);
/// Describes a finding from its values, because a stored finding has no text.
[[nodiscard]] QString storedFindingText(const TraceFinding& finding);
/// `sentences`, followed by the age of the trace that they describe if that trace has ended.
[[nodiscard]] QString withTraceAge(const QString& sentences, Milliseconds age);
/// The finding's evidence, followed by its age if the trace has ended.
[[nodiscard]] QString findingText(const TraceFinding& finding, SteadyTime now);

/// Says what is hidden if the holder and all waiters have one IP address; empty otherwise.
[[nodiscard]] QString sharedAddressText(const LockRecord& record);

} // namespace lockscope
