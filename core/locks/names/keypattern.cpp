// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/names/keypattern.h"

#include "base/text/letters.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype longestPattern = 255;

bool isSeparator(char c) { return c == ':' || c == '/' || c == '|' || c == '.'; }

} // namespace

QByteArray keyPatternOf(QByteArrayView key)
{
    const bool isCut = key.size() > longestPattern;
    if (isCut)
        key = key.first(longestPattern);
    QByteArray pattern;
    pattern.reserve(key.size());
    for (qsizetype begin = 0; begin <= key.size();) {
        const auto end = std::find_if(key.begin() + begin, key.end(), isSeparator) - key.begin();
        const QByteArrayView segment = key.sliced(begin, end - begin);
        if (std::any_of(segment.begin(), segment.end(), isDigit))
            pattern += '*';
        else
            pattern += segment;
        if (end < key.size())
            pattern += key[end];
        begin = end + 1;
    }
    // Without this, all keys that consist of one segment would form one group.
    if (pattern == "*") {
        const QByteArrayView words = key.first(std::find_if(key.begin(), key.end(), isDigit) - key.begin());
        pattern.prepend(words.first(std::max(words.lastIndexOf('_'), words.lastIndexOf(' ')) + 1));
    }
    if (isCut && !pattern.endsWith('*'))
        pattern += '*';
    return pattern;
}

} // namespace lockscope
