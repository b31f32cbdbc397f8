// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QByteArrayList>
#include <QString>

#include <optional>

namespace lockscope {

// Keys and tokens are bytes, and people type back what they were shown: as it is, with the escapes of displayText(), in
// the quotes of redis-cli or JSON, in base64, shortened, or as a fingerprint.

/// All that a typed key or token may mean, each once. What was typed comes first: exact bytes win.
[[nodiscard]] QByteArrayList readingsOf(const QByteArray& typed);

/// Like displayText(), but reversible: a backslash that could be read as an escape is written as `\x5c`.
[[nodiscard]] QString escapedText(const QByteArray& bytes);
/// Decodes `\xHH` and `\u{H…}`; any other backslash is literal.
[[nodiscard]] QByteArray bytesOfEscaped(const QByteArray& text);
/// The Redis pattern that matches only these bytes.
[[nodiscard]] QByteArray literalPattern(const QByteArray& bytes);

/// A Redis pattern as people type it: `\xHH` and `\u{H…}` stand for what nobody sees, and the quotes of redis-cli
/// around all of it hold blanks.
[[nodiscard]] QByteArray patternOfTyped(const QByteArray& typed);
/// The same the other way round, without a blank outside of quotes.
[[nodiscard]] QString typedPattern(const QByteArray& pattern);

/// Whether displayText() or shortKeyText() has left something out: a part, for an ellipsis, or the password of a URL.
[[nodiscard]] bool isShortened(const QByteArray& typed);
[[nodiscard]] bool isShortenedFrom(const QByteArray& typed, const QByteArray& bytes);
/// A glob with a star for each part that was left out.
[[nodiscard]] QByteArray patternOfShortened(const QByteArray& typed);
/// A Redis pattern that matches at least all bytes that are shown so; isShortenedFrom() decides.
[[nodiscard]] QByteArray candidatesOfShortened(const QByteArray& typed);

/// Whether it is a fingerprint as it is shown: `#` and 8 or more hexadecimal digits.
[[nodiscard]] bool isFingerprint(QByteArrayView typed);
[[nodiscard]] bool hasFingerprint(const QByteArray& token, QByteArrayView fingerprint);
/// Whether a token may be another one as it is shown: a fingerprint, shortened, or with several readings.
[[nodiscard]] bool mayBeShown(const QByteArray& typed);
/// Which of the tokens that hold a lock somebody means, also by its fingerprint (`#` and 8 or more hexadecimal digits
/// of its SHA-256) or by what a list leaves of it. Nothing: none of them, or several equally well.
[[nodiscard]] std::optional<QByteArray> tokenMeant(const QByteArray& typed, const QByteArrayList& held);

/// The token in a line of a file: behind the label of what `acquire` prints, in its JSON, or the line itself.
[[nodiscard]] QByteArray tokenOfLine(const QByteArray& bytes);

} // namespace lockscope
