// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/lockoperation.h"

#include <QString>

namespace lockscope {

// An act in words, for the window and the command line alike.

/// `Release`, `Shorten the lease`…
[[nodiscard]] QString actTitle(LockAct act);
/// The title, with the TTL that the action sets, if any.
[[nodiscard]] QString actEffect(LockAct act, qint64 ttlMs);
/// What the act does to a lock of this family and to those who wait, in sentences.
[[nodiscard]] QString actExplanation(FamilyId family, LockAct act);
/// Why the family's locks cannot be treated so; empty: they can.
[[nodiscard]] QString actObstacle(FamilyId family, LockAct act);
/// What a release of such a lock sets off and gentlerAct() spares; empty: nothing.
[[nodiscard]] QString dangerText(FamilyId family);
[[nodiscard]] std::optional<LockAct> gentlerAct(FamilyId family);
/// The commands that are sent, one a target, as they could be typed into redis-cli; long tokens are cut with an
/// ellipsis.
[[nodiscard]] QString actCommands(const QList<ForceReleaseTarget>& targets);

/// A line of the impact statement: what it is about, and what is known of it.
struct ImpactLine {
    QString subject;
    QString text;
    bool worrying = false; ///< the operator should stop at it
};
/// What a release would do beyond removing the lock, which its card describes. A line that does not apply has no text.
struct ImpactLines {
    ImpactLine together; ///< other keys with the same token
    ImpactLine fencing;
    ImpactLine afterwards; ///< how a holder of this library reacts
    ImpactLine sharedToken; ///< the token does not identify one holder
    ImpactLine unguarded; ///< a later hold with the same token cannot be detected
    ImpactLine danger;
    ImpactLine cluster; ///< related keys in other slots

    /// The lines that apply, in display order.
    [[nodiscard]] QList<ImpactLine> all() const;
};
/// All lines are empty if the lock does not exist.
[[nodiscard]] ImpactLines impactLines(const ReleaseImpact& impact, LockAct act = LockAct::Release);
/// The warning for a token that every holder writes; empty for other tokens.
[[nodiscard]] QString sharedTokenText(FamilyId family, const QByteArray& token, const OwnerFieldsByToken& owners);
/// The warning for a hold that needs a guard which the server does not permit; empty for other holds.
[[nodiscard]] QString unguardedText(const LockInspection& seen);
/// How to select the other parts, if the lock's library has multi-locks; empty otherwise.
[[nodiscard]] QString multiLockText(const LockInspection& seen);
/// `NODE: TOKEN, 4.2 s`, `NODE: nothing`, or why it could not be asked.
[[nodiscard]] QString nodeLookText(const NodeLook& look);
/// `NODE: TOKEN, 4.2 s: released`, what an act would come to there.
[[nodiscard]] QString nodeForecastText(const NodeForecast& forecast);
/// `NODE: released`, with the token that stood in the way, and the error.
[[nodiscard]] QString nodeReleaseText(const NodeRelease& release);
/// An outcome in a few words: `released`, `already gone`…
[[nodiscard]] QString releaseOutcomeText(ReleaseOutcome outcome);
/// `+publish, &channel: this user lacks…`; empty where nothing is missing or nothing is known.
[[nodiscard]] QString missingRightsText(const ReleaseImpact& impact, LockAct act);
/// Who came next, or nobody, in a sentence.
[[nodiscard]] QString nextHolderText(const NextHolder& next);

/// What stands for a set of locks in a confirmation: the token's fingerprint of one lock, that of all keys and tokens
/// of several. Its last four characters are what the operator types in production.
[[nodiscard]] QString confirmationFingerprint(const QList<ForceReleaseTarget>& targets);
inline constexpr int confirmationLength = 4;

} // namespace lockscope
