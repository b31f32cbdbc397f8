// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/declared/familydeclaration.h"
#include "families/model/ownlockrule.h"

namespace lockscope {

/// Whether a token has the declared form.
using DeclaredTokenCheck = std::function<bool(const QByteArray& token)>;

/// LockFamily::ownLockRule() of a declaration. The rule keeps a copy of `hasForm`. Any thread.
[[nodiscard]] OwnLockRule declaredOwnLockRule(
    const FamilyDeclaration& declared, const QByteArray& key, const DeclaredTokenCheck& hasForm);
/// LockFamily::ownLockFit() of a declaration. Any thread.
[[nodiscard]] int declaredOwnLockFit(const FamilyDeclaration& declared, const QByteArray& key, const QByteArray& token);

} // namespace lockscope
