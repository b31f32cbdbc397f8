// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/names/leadername.h"

#include "locks/names/namevocabulary.h"
#include "locks/names/wordset.h"

#include <QByteArray>

namespace lockscope {

namespace {

/// Whether the lower-case word consists only of leader words and `lock`, as `leaderelection` and `schedulerlock` do.
bool isLeaderCompound(QByteArrayView word)
{
    if (word.startsWith("lock"))
        word = word.sliced(4);
    return wordLists().leaderParts.any([word](QByteArrayView part) {
        if (!word.startsWith(part))
            return false;
        const QByteArrayView rest = word.sliced(part.size());
        return rest.isEmpty() || rest == "s" || rest == "lock" || isLeaderCompound(rest);
    });
}

} // namespace

bool isLeaderName(QByteArrayView key)
{
    constexpr qsizetype longestName = 256;
    WordBuffer room {};
    for (qsizetype end = 1; end <= std::min(key.size(), longestName); ++end) {
        if (!isLetter(key[end - 1]) || !isWordBoundary(key, end))
            continue;
        const std::string_view word = wordEndingAt(key, end, room);
        const qsizetype start = end - qsizetype(word.size());
        // `LeaderBoard` and `leader_board` are spellings of one word.
        const QByteArray rest = key.sliced(end).first(std::min<qsizetype>(key.size() - end, 6)).toByteArray().toLower();
        const bool isBoard = rest.startsWith("board") || rest == "_board" || rest == "-board";
        if (!isBoard && isWordBoundary(key, start)
            && isLeaderCompound(QByteArrayView(word.data(), qsizetype(word.size()))))
            return true;
    }
    return false;
}

} // namespace lockscope
