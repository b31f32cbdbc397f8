// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/rolenames.h"

#include <QByteArrayList>
#include <QString>

// Writes `[group]` sections for families.conf, without a final line break. For any thread.

namespace lockscope {

/// Declares the keys of a glob that the operator wrote. Only `*` is a wildcard in `pattern`.
[[nodiscard]] QString groupDeclaration(QByteArrayView pattern, LockRole role);

/// The pattern, in the syntax of the file, for this key and those that differ from it only in their identifiers. It is
/// narrower than the key's group, because a declared role silences every lock that it matches.
[[nodiscard]] QByteArray declarablePatternOf(const QByteArray& key);

/// Declares all these keys, of which there is at least one. Empty if they need too many patterns, or one that exceeds
/// the limits of the file. Sections with different values of `origin` get different names, so they fit in one file.
[[nodiscard]] QString declarationOfKeys(const QByteArrayList& keys, LockRole role, QByteArrayView origin = {});

} // namespace lockscope
