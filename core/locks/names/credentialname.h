// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

namespace lockscope {

/// Whether the key's name has a word for a credential, such as `otp` or `password`. Any thread.
[[nodiscard]] bool namesCredential(const QByteArray& key);
/// Whether the name has a compound that can only mean a secret, such as `api_key` or `accessToken`. Any thread.
[[nodiscard]] bool containsSecretCompound(const QByteArray& key);
/// Whether the whole text is one word for a credential, such as `2fa`. Any thread.
[[nodiscard]] bool isCredentialWord(const QByteArray& text);

} // namespace lockscope
