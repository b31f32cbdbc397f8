// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockevent.h"
#include "locks/lockrecord.h"

// A fingerprint is an unsalted hash, so trying all short values reveals the value behind it. That is acceptable for a
// lock's token, but not for a login code that Lockscope reads only because the operator has named its key. Any thread.

namespace lockscope {

/// Whether the value may be confidential and could be guessed from its fingerprint. Flags, times, the names of
/// processes and long random IDs are not.
[[nodiscard]] bool isGuessableData(QByteArrayView value);
/// Whether the value is guessable and the key's name indicates a secret. If the name or the family also indicates a
/// lock, only a word for a credential counts, such as `otp`.
[[nodiscard]] bool isGuessableSecret(FamilyId family, const QByteArray& key, QByteArrayView value);

/// tokenFingerprint(); empty for an empty token and for a guessable secret.
[[nodiscard]] QString publicFingerprint(FamilyId family, const QByteArray& key, QByteArrayView token);

/// Whether there is a token whose fingerprint and holder details may be stored or reported.
[[nodiscard]] bool hasPublicToken(const LockRecord& lock);
[[nodiscard]] bool hasPublicToken(const LockEvent& event);

} // namespace lockscope
