// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/lockverdict.h"
#include "assessment/suspiciontext.h"
#include "base/durationtext.h"
#include "common/style/theme.h"
#include "locks/lockevent.h"
#include "locks/status/watchstatus.h"

#include <QString>

namespace lockscope {

// What several panels say of a lock in the same words.

/// CardTone::Plain is Tone::Info, and CardTone::Muted is Tone::Neutral.
[[nodiscard]] Tone toneOfCard(CardTone tone);

/// How a lock stands: `held`, or what is wrong with it.
[[nodiscard]] QString lockStanding(const LockRecord& record);
/// Its colour alone; cheap. Danger if it blocks clients or has no quorum, and Warning if it is otherwise possibly
/// stuck.
[[nodiscard]] Tone lockTone(const LockRecord& record);
/// Why the lock is in this state, with the facts used, in one or two sentences.
[[nodiscard]] QString lockStateReason(const LockRecord& record, LinkState link, SteadyTime now);
/// That, and the evidence: when the server confirmed it last, what was seen of its holder, and how sure it is that this
/// is a lock at all. Several sentences, one line each.
[[nodiscard]] QString lockWhyText(const LockRecord& record, LinkState link, SteadyTime now);
/// The evidence for all that speaks against a lock, one line each, and that it is no proof; says so where there is
/// none, but is empty if the lock has a warning for another reason.
[[nodiscard]] QString suspicionText(const LockRecord& record, SteadyTime now);
/// Whether it was recognised by its shape alone, and may be no lock.
[[nodiscard]] bool isLockDoubtful(const LockRecord& record);
/// How sure the recognition is and what that means, in one or two sentences.
[[nodiscard]] QString lockConfidenceText(const LockRecord& record);
/// As durationText(), but whole seconds from ten on: tenths run too fast to be read.
[[nodiscard]] QString calmDurationText(Milliseconds duration);
/// `12.3 s`, or `at least 12.3 s` where the acquire itself was not seen.
[[nodiscard]] QString heldText(const LockRecord& record, SteadyTime now);
[[nodiscard]] QString heldText(Milliseconds held, HeldBound bound);
/// A token for people; empty without one.
[[nodiscard]] QString tokenText(const QByteArray& token, int maxCharacters = 0);
[[nodiscard]] QString lockEventTitle(const LockEvent& event);
[[nodiscard]] Tone lockEventTone(LockEventKind kind);

} // namespace lockscope
