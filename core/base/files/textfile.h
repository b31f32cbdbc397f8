// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"

#include <QJsonDocument>

#include <optional>

namespace lockscope {

// The one reader of text: for every file that people write, and for standard input.

/// What is waited for on standard input, where somebody may be typing.
enum class TextPart : quint8 { Whole, FirstLine };

/// The text of a file as plainText() makes it; `-` is standard input. Blocks. Errors: Unreadable, with the file's name
/// and the cause: not there, not yours, a folder, or more than `largest` bytes.
[[nodiscard]] Result<QByteArray> readText(const QString& path, qint64 largest, TextPart part = TextPart::Whole);

/// As readText(), but a file that does not exist is no error and has no value. An empty file gives a text that is not
/// null.
[[nodiscard]] Result<std::optional<QByteArray>> readTextIfPresent(const QString& path, qint64 largest);

/// Text of any editor and system in one form: UTF-8 without a byte-order mark, lines that end with `\n`. UTF-16 and
/// UTF-32 are known only by their marks: bytes without one are never transcoded, because they may be a token.
[[nodiscard]] QByteArray plainText(QByteArrayView bytes);

/// The first thing in a piece of text that people do not see, or that is no UTF-8: `U+200B (zero width space)`, `the
/// byte 0xfc, which is no UTF-8`. Empty where there is none. Blanks, tabs and line ends are none.
[[nodiscard]] QString unseenIn(QByteArrayView text);

/// What was probably not meant in the name or pattern that somebody has typed, and what to do: a quote or a comma at
/// its end, curly quotes, a blank at an end, something unseen. Empty: nothing.
[[nodiscard]] QString typedDoubt(QByteArrayView text);

/// JSON that people may have written by hand; `text` is as plainText() makes it. Errors: Unreadable, with line and
/// column.
[[nodiscard]] Result<QJsonDocument> parseJson(const QByteArray& text);

} // namespace lockscope
