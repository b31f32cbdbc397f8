// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/countednumber.h"

#include "base/text/letters.h"
#include "families/model/elements.h"
#include "families/model/redissonnames.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

constexpr const char* freePermits = QT_TRANSLATE_NOOP("lockscope::Counts",
    "not a lock: this key counts the free permits of a semaphore. If it is deleted, no client can acquire a permit");
constexpr const char* semaphoreMark = QT_TRANSLATE_NOOP("lockscope::Counts",
    "not a lock: this key marks a semaphore as initialized. If the key is deleted, the next client recreates the "
    "semaphore with one extra permit");
constexpr const char* runningJobs = QT_TRANSLATE_NOOP("lockscope::Counts",
    "not a lock: this key counts running jobs. If it is deleted, the concurrency limit can be exceeded");
constexpr const char* limitOrSize = QT_TRANSLATE_NOOP(
    "lockscope::Counts", "not a lock: this number is a limit, size or setting that applications read");
constexpr const char* versionOrSequence = QT_TRANSLATE_NOOP("lockscope::Counts",
    "not a lock: this key stores a version or sequence number, which is reset if the key is deleted");
constexpr const char* amount = QT_TRANSLATE_NOOP("lockscope::Counts", "not a lock: this number is a counter");

struct CountWord {
    QByteArrayView word;
    const char* what;
};
// What the last word of a name makes of a number.
constexpr CountWord countWords[] = {
    { "capacity", limitOrSize },
    { "limit", limitOrSize },
    { "max", limitOrSize },
    { "maximum", limitOrSize },
    { "concurrency", limitOrSize },
    { "slots", limitOrSize },
    { "size", limitOrSize },
    { "timeout", limitOrSize },
    { "ttl", limitOrSize },
    { "version", versionOrSequence },
    { "generation", versionOrSequence },
    { "epoch", versionOrSequence },
    { "seq", versionOrSequence },
    { "sequence", versionOrSequence },
    { "fence", versionOrSequence },
    { "fencing", versionOrSequence },
    { "count", amount },
    { "counter", amount },
    { "total", amount },
    { "available", amount },
    { "remaining", amount },
    { "free", amount },
    { "holders", amount },
    { "owners", amount },
    { "readers", amount },
    { "waiters", amount },
    { "waiting", amount },
    { "attempts", amount },
    { "retries", amount },
};
constexpr QByteArrayView markWords[] = { "running", "active", "busy", "inflight" };
constexpr QByteArrayView permitWords[] = { "semaphore", "semaphores", "permit", "permits" };

constexpr QByteArrayView jobsWord = ":jobs:";
constexpr QByteArrayView jobLock = ":lock";

constexpr qsizetype longestCount = 9; // a longer one is a time

/// The word that ends at `end`, and moves `end` in front of it and of what divides it from the word before.
QByteArray takeLastWord(QByteArrayView key, qsizetype& end)
{
    while (end > 0 && !isLetter(key[end - 1]))
        --end;
    const qsizetype last = end;
    while (end > 0 && isLetter(key[end - 1])) {
        --end;
        const bool beginsHump = !isSmall(key[end]) && end + 1 < last && isSmall(key[end + 1]);
        if (beginsHump && end > 0 && isSmall(key[end - 1]))
            break;
    }
    return key.sliced(end, last - end).toByteArray().toLower();
}

template <size_t count> bool hasWord(const QByteArrayView (&words)[count], const QByteArray& word)
{
    return std::find(std::begin(words), std::end(words), QByteArrayView(word)) != std::end(words);
}

/// Which whole numbers count something, by the key's name alone.
enum class CountName : quint8 {
    None, ///< the name says nothing of the kind
    NotOne, ///< all but 1, which is also a mark: `running` = 1
    NotTimedOne, ///< all but 1 with a TTL, which is also a lock of somebody's own
    Any,
};

struct NameOfCount {
    CountName kind = CountName::None;
    const char* what = nullptr;
};

NameOfCount nameOfCount(QByteArrayView key)
{
    if (key.endsWith(":EXISTS") || key.endsWith(":VERSION"))
        return { CountName::Any, semaphoreMark };
    if (key.endsWith(jobLock) && key.indexOf(jobsWord) >= 0)
        return { CountName::NotOne, runningJobs };
    qsizetype end = key.size();
    const QByteArray last = takeLastWord(key, end);
    if (qsizetype rest = end; last.startsWith("token") && takeLastWord(key, rest).startsWith("fenc"))
        return { CountName::NotTimedOne, versionOrSequence };
    for (QByteArray word = last; !word.isEmpty(); word = takeLastWord(key, end)) {
        if (hasWord(permitWords, word))
            return { CountName::Any, freePermits };
    }
    if (hasWord(markWords, last))
        return { CountName::NotOne, amount };
    const auto known = std::ranges::find(countWords, last, &CountWord::word);
    return known == std::end(countWords) ? NameOfCount() : NameOfCount { CountName::NotTimedOne, known->what };
}

const char* argumentOf(CountName kind)
{
    switch (kind) {
    case CountName::None:
        return "";
    case CountName::NotOne:
        return "not-one";
    case CountName::NotTimedOne:
        return "not-timed-one";
    case CountName::Any:
        break;
    }
    return "any";
}

} // namespace

const char* countedBy(const KeySample& sample)
{
    const QByteArrayView number(sample.value);
    if (sample.type != KeyType::String || !isWholeNumber(number))
        return nullptr;
    const NameOfCount name = nameOfCount(sample.key);
    if (sample.hasTellingKey.value_or(false))
        return name.what ? name.what : freePermits;
    if (name.kind == CountName::None || name.kind == CountName::Any)
        return name.what;
    const bool isOne = number == QByteArrayView("1")
        && (name.kind == CountName::NotOne || (name.kind == CountName::NotTimedOne && sample.ttlMs >= 0));
    return isOne || number.size() > longestCount ? nullptr : name.what;
}

QByteArray keyBesideCount(const QByteArray& key)
{
    if (key.endsWith(jobLock) && key.contains(jobsWord))
        return key + "_info";
    return redissonTagged(key) + ":timeout";
}

// What is beside is asked about without being declared among the keys: in a cluster it may lie elsewhere, and a user
// may lack the right to it. Then it is as if it were not there.
QByteArray countGuard(int first)
{
    const QByteArray kind = "ARGV[" + QByteArray::number(first) + ']';
    const QByteArray beside = "ARGV[" + QByteArray::number(first + 1) + ']';
    return "if string.match(shown, '^%-?%d+$') then\n    local kind = " + kind
        + "\n"
          "    local isOne = shown == '1' and (kind == 'not-one' or redis.call('PTTL', KEYS[1]) >= 0)\n"
          "    local counts = kind == 'any' or (kind ~= '' and not isOne and #shown <= 9)\n"
          "    if counts or redis.pcall('EXISTS', "
        + beside + ") == 1 then return {'counts', shown} end\nend\n";
}

QList<QByteArray> countArguments(const QByteArray& key)
{
    return { argumentOf(nameOfCount(key).kind), keyBesideCount(key) };
}

} // namespace lockscope
