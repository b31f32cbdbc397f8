// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/familyregistry.h"
#include "operations/model/lockoperation.h"
#include "redis/link/reply.h"

namespace lockscope {

/// Whose recipe ends such a lock: what no family claimed is a string key with a value, the plain pattern.
[[nodiscard]] const LockFamily& actingFamily(const FamilyRegistry& registry, FamilyId family);
/// Whether it is one of the holders' that the look found.
[[nodiscard]] bool isHeldWith(const LockInspection& seen, const QByteArray& token);
/// Why nothing may be sent for this target: the family cannot do it (NotSupported), or something is missing (Usage).
[[nodiscard]] Status checkActTarget(const ForceReleaseTarget& target, const ActRecipe& recipe);
/// The call that does it. `otherSlots`: as in ActSubject.
[[nodiscard]] ActCall actCall(const LockFamily& family, const ForceReleaseTarget& target, bool otherSlots = false);
/// What the script of an act answered (ActRecipe).
void readActOutcome(ForceReleaseResult& result, const ReplyView& reply);
/// Refused, or of unknown outcome, by the error's kind.
void setActFailure(ForceReleaseResult& result, const Error& error);
void refuseAct(ForceReleaseResult& result, ErrorKind kind, const QString& detail);
/// The refusal for a key of this Redis type, which the acting family does not use.
[[nodiscard]] Error wrongTypeError(const QByteArray& type);
/// Why a script replied `shared` (with `count` holders), `reader` or `split`; empty for any other word.
[[nodiscard]] QString declinedText(QByteArrayView word, qint64 count);
/// Whether the server rejected EVAL itself, so that the script is known not to have run.
[[nodiscard]] bool isScriptRefusal(const Error& error);
/// The refusal of an action that needs a script on a server that does not allow scripts.
[[nodiscard]] Error scriptRequiredError();
/// Why a lock was not released although it has the expected token.
[[nodiscard]] Error retakenError();
/// Why a hold counts as changed although its token has not: one of its owner fields has.
[[nodiscard]] Error newOwnerError();
/// HolderChanged, with retakenError().
void setRetaken(ForceReleaseResult& result);
/// Why a key that lies beside a lock is not ended by itself.
[[nodiscard]] QString partOfLockText();
/// What one script cannot reach in a cluster, and how to go on without it.
[[nodiscard]] Error splitError(const QList<QByteArray>& others);

} // namespace lockscope
