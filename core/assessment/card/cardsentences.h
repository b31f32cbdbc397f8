// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/assessment.h"
#include "assessment/card/lockcard.h"

// Parts of a card as running text, for alerts and for output with fixed labels. Pure functions, for any thread.

namespace lockscope {

/// `Blocking: the lock does not change hands`
[[nodiscard]] QString cardVerdictText(const LockCard& card);
/// The same, but only the reason if the verdict is no warning; then it may be empty.
[[nodiscard]] QString cardProblemText(const LockCard& card);
/// The waiters, followed by the names that the evidence has. Empty if the card has no such fact.
[[nodiscard]] QString cardWaitersText(const LockCard& card);
/// The evidence that names the waiters, as cardWaitersText() finds it.
[[nodiscard]] CardEvidence waiterNamesEvidence(const QString& names);
/// `Renewals: every 10 s.`; a sentence stays as it is.
[[nodiscard]] QString evidenceSentence(const CardEvidence& evidence);
/// `Held for: 34 s.`
[[nodiscard]] QString labeledSentence(const QString& label, const QString& text);
/// The key for which the holder of `key` waits; no value unless `verdict` is a deadlock that includes `key`.
[[nodiscard]] std::optional<QByteArray> deadlockPartnerOf(const Assessment& verdict, const QByteArray& key);
/// Replaces the verdict `Free`, which would mislead an operator who has asked the wrong database.
void noteKeyInOtherDatabase(LockCard& card, qint32 missingIn, qint32 existsIn);

} // namespace lockscope
