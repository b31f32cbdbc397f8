// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/redissonnames.h"

#include "families/model/bytetests.h"
#include "families/model/elements.h"
#include "families/model/operatortoken.h"
#include "families/model/tokenshape.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr qsizetype redissonNamesUuidLength = 36;
constexpr const char* clientRule = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "the Redisson client ID, which is the same for all locks held by one process");
constexpr const char* threadRule
    = QT_TRANSLATE_NOOP("lockscope::Rules", "the Java thread ID that follows the Redisson client ID");
constexpr const char* transactionRule
    = QT_TRANSLATE_NOOP("lockscope::Rules", "the Redisson transaction ID that follows the thread ID");

QByteArray redissonUnprefixed(QByteArrayView prefix, const QByteArray& prefixed)
{
    if (!prefixed.startsWith(prefix))
        return {};
    const QByteArray name = prefixed.sliced(prefix.size());
    return redissonTagAdded(name) ? name.sliced(1, name.size() - 2) : name;
}

constexpr const char* redissonLockChannelStart = "redisson_lock__channel:";

/// Where `:CLIENT_UUID:THREAD_ID` begins in the channel of a fair lock's waiter; -1 for other channels.
qsizetype redissonWaiterSuffixIn(QByteArrayView channel)
{
    if (!channel.startsWith(redissonLockChannelStart))
        return -1;

    const qsizetype suffix = channel.lastIndexOf(':') - redissonNamesUuidLength - 1;
    const bool isWaiter = suffix > 0 && channel[suffix] == ':' && channel.first(suffix).contains('{')
        && isRedissonHolder(channel.sliced(suffix + 1));
    return isWaiter ? suffix : -1;
}

} // namespace

QByteArray redissonTagged(const QByteArray& name) { return name.contains('{') ? name : '{' + name + '}'; }

QByteArray redissonPrefixed(const char* prefix, const QByteArray& name)
{
    return QByteArray(prefix) + ':' + redissonTagged(name);
}

QByteArray redissonLockChannel(const QByteArray& name) { return redissonPrefixed("redisson_lock__channel", name); }

bool isRedissonHolder(QByteArrayView bytes)
{
    if (bytes.size() <= redissonNamesUuidLength + 1 || bytes[redissonNamesUuidLength] != ':')
        return false;
    QByteArrayView thread = bytes.sliced(redissonNamesUuidLength + 1);
    if (const qsizetype end = thread.indexOf(':'); end >= 0) {
        const QByteArrayView transaction = thread.sliced(end + 1);
        if (!isDashedUuid(transaction) && !(transaction.size() == 32 && isLowerHex(transaction)))
            return false;
        thread = thread.first(end);
    }
    return isWholeNumber(thread) && isDashedUuid(bytes.first(redissonNamesUuidLength));
}

bool isRedissonFairChannel(QByteArrayView channel) { return redissonWaiterSuffixIn(channel) > 0; }

QByteArray lockOfRedissonChannel(const QByteArray& channel)
{
    const qsizetype suffix = redissonWaiterSuffixIn(channel);
    return redissonUnprefixed(redissonLockChannelStart, suffix > 0 ? channel.first(suffix) : channel);
}

QByteArray semaphoreOfRedissonChannel(const QByteArray& channel) { return redissonUnprefixed("redisson_sc:", channel); }

QByteArray lockOfRedissonQueue(const QByteArray& queue) { return redissonUnprefixed("redisson_lock_queue:", queue); }

bool redissonTagAdded(QByteArrayView name)
{
    return name.size() > 2 && name.startsWith('{') && name.endsWith('}') && name.indexOf('{', 1) < 0;
}

QByteArray redissonOperatorToken() { return markedOperatorUuid() + ":0"; }

QList<OwnerHint> redissonOwnerHints(const QByteArray& token)
{
    const qsizetype end = token.indexOf(':', redissonNamesUuidLength + 1);
    const QByteArray holder = token.left(end < 0 ? token.size() : end);
    if (!isRedissonHolder(holder))
        return {};
    QList<OwnerHint> hints { { "uuid", QString::fromLatin1(holder.first(redissonNamesUuidLength)), clientRule },
        { "thread", QString::fromLatin1(holder.sliced(redissonNamesUuidLength + 1)), threadRule } };
    if (end > 0 && isRedissonHolder(token))
        hints.append({ "transaction", QString::fromLatin1(token.sliced(end + 1)), transactionRule });
    return hints;
}

} // namespace lockscope
