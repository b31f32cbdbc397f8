// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>
#include <QString>

namespace lockscope {

/// The text that a program's serializer has wrapped, where the value is one text and nothing else: PHP's
/// `s:16:"…";` and igbinary, Java's, Python's pickle, Ruby's Marshal, JSON's quotes. Empty: it is no such thing.
/// Clients that serialise all values do so with tokens, too; to the server the whole value is the token.
[[nodiscard]] QByteArrayView textInside(QByteArrayView value);

/// Whether displayToken() shows only the text inside this token.
[[nodiscard]] bool isTokenUnwrapped(QByteArrayView token);
/// As displayText(), but the window shows a serialized token as its text. The CLI shows all bytes, because scripts
/// and operators pass its output back as a token. Any thread.
[[nodiscard]] QString displayToken(QByteArrayView token, int maxCharacters = 0);

} // namespace lockscope
