// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>
#include <QRandomGenerator>

namespace lockscope {

/// Pieces of keys and tokens that mean something to a shell, a filter, a glob or one of the display escapes.
inline QByteArrayList awkwardPieces()
{
    return { " ", "  ", "'", "\"", "\\", "\\\\", "\\'", "\\x41", "\\u{41}", "$(echo x)", "`echo x`", "$HOME", "${x}",
        "(echo x)", "!!", "*", "?", "[a]", "{a,b}", "#", " #", ";", "&", "|", "<", ">", "=", "==", "~", "%1", "%2", ",",
        "-", "--", ":", "\t", "\n", "\r", "\x1b[2J", QByteArray(1, '\0'), "\xff", "\xc3", "\xc3\xa9", "\xe5\xba\x93",
        "\xf0\x9f\x94\x92", "\xe2\x80\xae", "\xe2\x80\xa6", "\xc2\xa0", "\xef\xbb\xbf", " or ", "held>1m", "Aa", "7" };
}

/// One to four awkward pieces.
inline QByteArray awkwardBytes(QRandomGenerator& random)
{
    const QByteArrayList pieces = awkwardPieces();
    QByteArray bytes;
    for (int count = random.bounded(1, 5); count > 0; --count)
        bytes += pieces[random.bounded(int(pieces.size()))];
    return bytes;
}

} // namespace lockscope
