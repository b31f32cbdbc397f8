// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/text/bytetext.h"

namespace lockscope {

/// A token for a violation report. Both ends are kept, because the lab's tokens differ at the end and time-based UUIDs
/// differ at the start.
[[nodiscard]] inline QString shortToken(const QByteArray& token)
{
    constexpr qsizetype head = 8;
    constexpr qsizetype tail = 12;
    const QString text = displayText(token);
    return text.size() <= head + tail + 1 ? text : QString(text.first(head) + u'…' + text.last(tail));
}

} // namespace lockscope
