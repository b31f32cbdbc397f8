// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>
#include <QString>

// The line syntax of all configuration files: `[SECTION]`, `KEY = VALUE` and comments. Each format interprets the
// headers and values itself. The functions are thread-safe, and their results point into the text that they are given.

namespace lockscope {

enum class ConfLineKind : quint8 {
    Blank,
    Comment, ///< begins with `#` or `;`
    Header, ///< begins with `[`
    Entry, ///< a key that is not empty, an equals sign, and a value that may be empty
    Malformed,
};

/// How a format reads a line that begins with `[` but has no `]`.
enum class UnclosedHeader : quint8 { IsHeader, IsNoHeader };

/// `View` is QByteArrayView or QStringView. All parts are trimmed.
template <class View> struct ConfLine {
    ConfLineKind kind = ConfLineKind::Blank;
    View text {}; ///< the whole line
    View key {}; ///< of an entry
    View value {}; ///< of an entry, including any quotes and comment (see conftext.h)
    int number = 0; ///< from 1; set only by readConfLines()
};

/// Reads one line of text. Unicode spaces count as spaces, and the full-width equals sign counts as `=`.
[[nodiscard]] ConfLine<QStringView> readConfLine(QStringView line);
/// Reads a file as bytes, and leaves out blank lines. Only ASCII spaces count as spaces.
[[nodiscard]] QList<ConfLine<QByteArrayView>> readConfLines(
    QByteArrayView text, UnclosedHeader unclosed = UnclosedHeader::IsHeader);

/// An error or a warning about one line of a configuration file.
struct ConfFault {
    int line = 0; ///< from 1
    QString message; ///< translated, without the file name and the line number
};
/// Faults of the same line keep their order.
void sortByLine(QList<ConfFault>& faults);
/// `families.conf:12: unknown key 'tokn' (did you mean 'token'?)`
[[nodiscard]] QString faultText(const ConfFault& fault, const QString& fileName);

} // namespace lockscope
