// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>
#include <QString>

// What a value's own bytes say about the number of guesses that reverse its fingerprint. Pure functions; any thread.

namespace lockscope {

/// Whether the value may be confidential and could be guessed from its fingerprint. Flags, times, the names of
/// processes and generated tokens are not. A serializer's wrapping and a time beside the value protect nothing.
[[nodiscard]] bool isGuessableData(QByteArrayView value);

/// Whether the value is four to eight digits, also inside a serializer's wrapping. Such a value can be a login code
/// under any name. Flags are shorter, and times are longer.
[[nodiscard]] bool isShortNumber(QByteArrayView value);
/// Stands for any short number in the file of ages. The numbers of one key thus count as one shared token.
inline constexpr char anyShortNumberPrint[] = "#00000000";
/// tokenFingerprint() for the audit log; empty for no token and for a short number.
[[nodiscard]] QString auditedFingerprint(QByteArrayView token);

/// Whether the text has six or more digits in a row, as most one-time codes do. Fast.
[[nodiscard]] bool hasCodeDigits(QByteArrayView text);
/// Whether the value has such a number, and no random part, apart from its times and from `host`, which others can
/// know.
[[nodiscard]] bool hasGuessableCode(QByteArrayView value, const QByteArray& host);

/// Whether the value, apart from any time, is the name of a worker or of a process, or a record that names its holder.
[[nodiscard]] bool isNameOfHolder(QByteArrayView value);

/// What the parts of a value with the form `USER@HOST:PID` may be instead.
enum class ProcessDoubt : quint8 {
    None,
    Number, ///< the host may be a user's name, and the process ID a code: `ann.lee:730415`
    Recipient, ///< the host is a mail domain or a user's ID: `bob@example.com:730415`, `user-42:730415`
};
/// `host` and `pid` were decoded from `value`.
[[nodiscard]] ProcessDoubt doubtAboutProcess(QByteArrayView value, const QByteArray& host, const QByteArray& pid);

} // namespace lockscope
