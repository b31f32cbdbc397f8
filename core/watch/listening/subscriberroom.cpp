// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/listening/subscriberroom.h"

#include <tuple>
#include <utility>

namespace lockscope {

namespace {

/// A cache of this many buffer limits loses at most a tenth of its keys, and those that its policy values least.
constexpr qint64 buffersInLargeCache = 10;
/// Subscribing itself takes some memory, and each return to polling costs a scan.
constexpr qint64 resubscribeMarginDivisor = 32;

/// `setting` is like `normal 0 0 0 pubsub 33554432 8388608 60`. A soft limit allows any amount for a while.
qint64 subscriberBufferIn(const QByteArray& setting)
{
    const QList<QByteArray> words = setting.simplified().split(' ');
    const qsizetype at = words.indexOf("pubsub");
    bool isNumber = false;
    const qint64 bytes = at < 0 ? 0 : words.value(at + 1).toLongLong(&isNumber);
    return isNumber && bytes >= 0 ? bytes : usualSubscriberBufferBytes;
}

} // namespace

bool lacksRoomForSubscriber(const ServerFacts& facts, qint64 bufferBytes, bool wasShort)
{
    if (facts.memoryLimitBytes <= 0 || facts.memoryUsedBytes < 0)
        return false;
    if (bufferBytes == 0)
        return true;
    if (facts.canEvict() && facts.memoryLimitBytes / buffersInLargeCache >= bufferBytes)
        return false;

    const qint64 freeBytes = facts.memoryLimitBytes - (facts.memoryUsedBytes - facts.memoryUncountedBytes);
    const qint64 margin = wasShort ? bufferBytes / resubscribeMarginDivisor : 0;
    return freeBytes - margin < bufferBytes;
}

SubscriberRoom::SubscriberRoom(Connection& connection, UniqueFunction<void()> onChanged)
    : m_connection(connection)
    , m_onChanged(std::move(onChanged))
{
}

void SubscriberRoom::begin(const ServerFacts& facts)
{
    m_facts = facts;
    m_isConfigReadable = facts.configReadable;
    m_isInfoRefused = facts.infoRefusal.has_value();
    m_isUndecided = !m_hasDecided && readsBufferLimit();
    std::ignore = decide();
    recheck();
}

void SubscriberRoom::take(const ServerFacts& facts)
{
    const bool wasReading = readsBufferLimit();
    m_facts = facts;
    if (!wasReading)
        recheck();
    if (decide())
        m_onChanged();
}

void SubscriberRoom::recheck()
{
    if (!readsBufferLimit())
        return;

    if (readsMemoryLimit())
        m_connection.send({ "CONFIG", "GET", "maxmemory" }, [this](const Result<ReplyView>& reply) {
            if (reply && reply->size() == 2)
                m_configuredLimitBytes = reply->at(1).toByteArray().toLongLong();
        });
    m_connection.send({ "CONFIG", "GET", "client-output-buffer-limit" },
        [this](const Result<ReplyView>& reply) { receiveLimit(reply); });
}

void SubscriberRoom::receiveLimit(const Result<ReplyView>& reply)
{
    if (!reply && !isRefusal(reply.error()))
        return;

    m_isConfigReadable = reply && reply->size() == 2;
    m_bufferBytes = m_isConfigReadable ? subscriberBufferIn(reply->at(1).toByteArray()) : usualSubscriberBufferBytes;
    const bool wasUndecided = std::exchange(m_isUndecided, false);
    if (decide() || wasUndecided)
        m_onChanged();
}

/// Returns whether the shortage has changed.
bool SubscriberRoom::decide()
{
    if (readsBufferLimit() && !m_bufferBytes)
        return false;

    m_hasDecided = true;
    m_isUndecided = false;
    const qint64 bytes = m_bufferBytes.value_or(usualSubscriberBufferBytes);
    ServerFacts facts = m_facts;
    if (readsMemoryLimit()) { // at most the whole limit is free
        facts.memoryLimitBytes = m_configuredLimitBytes;
        facts.memoryUsedBytes = 0;
    }
    const bool isShort = lacksRoomForSubscriber(facts, bytes, m_shortage.has_value());
    const std::optional<qint64> shortage = isShort ? std::optional(bytes) : std::nullopt;
    return std::exchange(m_shortage, shortage) != shortage;
}

} // namespace lockscope
