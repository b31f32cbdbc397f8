// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/names/resourcename.h"

#include "locks/names/namevocabulary.h"
#include "locks/names/wordset.h"

#include <algorithm>
#include <span>

namespace lockscope {

namespace {

constexpr auto counterNouns
    = std::to_array<std::string_view>({ "count", "counts", "counter", "counters", "cnt", "refcount", "refcnt",
        "readcount", "readercount", "writecount", "writercount", "readers", "nreaders", "holders", "waiters" });
/// These also name flags and locks.
constexpr auto countedRoleWords = std::to_array<std::string_view>({ "writers", "reader", "refs", "references", "owners",
    "waiting", "active", "inflight", "pending", "permits", "slots", "semaphore", "sem", "num", "depth", "read", "reads",
    "reading", "r", "hold", "holds", "reentry", "recursion" });
constexpr auto accessRoleWords = std::to_array<std::string_view>({ "read", "reads", "reading", "reader", "write",
    "writes", "writing", "writer", "rw", "rwlock", "readlock", "writelock", "rlock", "wlock", "shared", "exclusive" });
constexpr auto lockRoleWords = std::to_array<std::string_view>({ "lock", "locks", "locked", "mutex", "lease", "gate",
    "guard", "turnstile", "switch", "lightswitch", "no", "ref", "holder", "owner", "waiter", "r", "w" });

struct ResourceWord {
    QByteArray text; ///< in lower case
    int segment = 0;

    [[nodiscard]] std::string_view view() const { return { text.constData(), size_t(text.size()) }; }
    [[nodiscard]] bool isIn(std::span<const std::string_view> list) const
    {
        return std::ranges::find(list, view()) != list.end();
    }
    [[nodiscard]] bool isAction() const
    {
        const WordTopics actions = WordTopics(WordTopic::Operation) | WordTopic::Job;
        return !isIn(accessRoleWords) && !isIn(lockRoleWords) && !isIn(counterNouns)
            && topicsOfWord(view()).testAnyFlags(actions);
    }
};

/// Digits stay with their letters, so that an identifier does not fall apart.
std::vector<ResourceWord> resourceWordsOf(QByteArrayView key)
{
    std::vector<ResourceWord> words;
    int segment = 0;
    bool isInWord = false;
    for (qsizetype at = 0; at < key.size(); ++at) {
        const char c = key[at];
        if (!isLetter(c) && !isDigit(c) && uchar(c) < 0x80) {
            segment += c == '_' || c == '-' ? 0 : 1;
            isInWord = false;
            continue;
        }

        if (!isInWord || (isCapital(c) && isWordBoundary(key, at)))
            words.push_back({ {}, segment });
        words.back().text += lowered(c);
        isInWord = true;
    }
    return words;
}

} // namespace

ResourceName resourceNameOf(QByteArrayView key)
{
    ResourceName name;
    for (const ResourceWord& word : resourceWordsOf(key)) {
        if (word.isIn(counterNouns) || word.isIn(countedRoleWords))
            name.mayCount = true;
        else if (!word.isIn(accessRoleWords) && !word.isIn(lockRoleWords))
            name.words.append(word.text);
    }
    return name;
}

CounterName counterNameOf(QByteArrayView key)
{
    const std::vector<ResourceWord> words = resourceWordsOf(key);
    const auto noun
        = std::find_if(words.rbegin(), words.rend(), [](const ResourceWord& word) { return word.isIn(counterNouns); });
    if (noun == words.rend())
        return CounterName::None;

    const auto following = noun.base();
    const auto isLockNoun = [](const ResourceWord& word) { return word.text == "lock" || word.text == "mutex"; };
    const bool isGuarded = std::any_of(following, words.end(), isLockNoun);
    const bool isNegated = std::next(noun) != words.rend() && std::next(noun)->text == "no"; // `no_readers`
    if (isGuarded || isNegated)
        return CounterName::None;

    const auto isAccess = [](const ResourceWord& word) { return word.isIn(accessRoleWords); };
    const bool isOfAction = std::any_of(noun, words.rend(), [](const ResourceWord& word) { return word.isAction(); });
    if (isOfAction)
        return CounterName::None;
    if (std::ranges::any_of(words, isAccess))
        return CounterName::HolderCounter;

    // `count_words`, `counter:rebuild`
    const bool isModifier = following != words.end() && (following->segment == noun->segment || following->isAction());
    return isModifier ? CounterName::None : CounterName::Counter;
}

} // namespace lockscope
