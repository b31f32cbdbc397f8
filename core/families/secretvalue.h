// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

// The rule that tells a short secret from a lock's token. Code that stores or reports a token uses PublicToken, which
// applies it. Any thread.

namespace lockscope {

/// Whether the value is guessable and the key's name indicates a secret. If the name or the family also indicates a
/// lock, only a word for a credential counts.
[[nodiscard]] bool isGuessableSecret(FamilyId family, const QByteArray& key, QByteArrayView value);

} // namespace lockscope
