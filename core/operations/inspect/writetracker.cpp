// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/writetracker.h"

#include "redis/link/linkoptions.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostTrackingPrefixes = 64;
constexpr qsizetype longestTrackingPrefix = 256; // bytes
/// Of the keys that nobody has asked for yet.
constexpr qsizetype mostCountedKeys = 500'000;

} // namespace

QByteArrayList trackingPrefixesOf(QByteArrayList keys)
{
    std::ranges::sort(keys);
    for (qsizetype length = longestTrackingPrefix; length > 0; --length) {
        // The server rejects a prefix that begins with another one. In sorted order, that other one comes first.
        QByteArrayList prefixes;
        for (qsizetype i = 0; i < keys.size() && prefixes.size() <= mostTrackingPrefixes; ++i) {
            if (prefixes.isEmpty() || !keys.at(i).startsWith(prefixes.constLast()))
                prefixes.append(keys.at(i).left(length));
        }
        if (prefixes.size() <= mostTrackingPrefixes)
            return prefixes.value(0).isEmpty() ? QByteArrayList() : prefixes;
    }
    return {};
}

WriteTracker::WriteTracker(const ConnectionSpec& master, std::shared_ptr<const CommandGate> gate, Milliseconds timeout,
    const QByteArrayList& prefixes)
    : m_master(master)
    , m_gate(std::move(gate))
    , m_timeout(timeout)
    , m_firstPrefixes(prefixes)
    , m_subscriber(makeSubscriber())
{
    followState();
    m_subscriber->openTracking(prefixes);
}

WriteTracker::~WriteTracker()
{
    // Pending handlers run now, while the members still exist.
    m_subscriber->close();
    settle(KeyWrites::State::Lost);
}

std::unique_ptr<Subscriber> WriteTracker::makeSubscriber()
{
    auto subscriber = std::make_unique<Subscriber>(m_master, m_gate, oneTryOptions("lockscope-guard", m_timeout));
    subscriber->setMessageHandler([this](const PubSubMessage& message) { takeReport(message); });
    return subscriber;
}

void WriteTracker::followState()
{
    using State = KeyWrites::State;
    // A second subscription means that reports may have been missed.
    connect(m_subscriber.get(), &Subscriber::subscribed, this,
        [this] { settle(m_state == State::Unasked ? State::Known : State::Lost); });
    connect(m_subscriber.get(), &Subscriber::lost, this,
        [this] { settle(m_state == State::Known || m_state == State::Lost ? State::Lost : State::Unavailable); });
}

void WriteTracker::narrow(const QByteArrayList& prefixes)
{
    if (m_state != KeyWrites::State::Known || m_spare || prefixes == m_firstPrefixes)
        return;

    m_isNarrowing = true;
    m_spare = makeSubscriber();
    // The reply to the mark follows the reports of all writes that the successor has not seen. A queued call keeps a
    // connection from being closed by its own handler.
    connect(m_spare.get(), &Subscriber::subscribed, this, [this] {
        m_subscriber->mark([this](const Status& arrived) {
            QMetaObject::invokeMethod(
                this, arrived ? &WriteTracker::handOver : &WriteTracker::endNarrowing, Qt::QueuedConnection);
        });
    });
    // Without a successor, the present connection continues.
    connect(m_spare.get(), &Subscriber::lost, this, &WriteTracker::endNarrowing, Qt::QueuedConnection);
    m_spare->openTracking(prefixes);
}

void WriteTracker::handOver()
{
    if (m_isNarrowing && m_spare->isSubscribed()) {
        m_subscriber->disconnect(this);
        m_spare->disconnect(this);
        std::swap(m_subscriber, m_spare);
        followState();
    }
    endNarrowing();
}

void WriteTracker::endNarrowing() { settle(m_state); }

void WriteTracker::settle(KeyWrites::State state)
{
    m_state = state;
    if (std::exchange(m_isNarrowing, false))
        m_spare->close();
    for (UniqueFunction<void()>& next : std::exchange(m_waiting, {}))
        next();
}

void WriteTracker::whenSettled(UniqueFunction<void()> next)
{
    if (m_state == KeyWrites::State::Unasked || m_isNarrowing)
        m_waiting.push_back(std::move(next));
    else
        next();
}

void WriteTracker::catchUp(UniqueFunction<void()> next)
{
    if (m_isNarrowing)
        return whenSettled([this, next = std::move(next)]() mutable { catchUp(std::move(next)); });
    if (m_state != KeyWrites::State::Known)
        return next();

    m_subscriber->mark([this, next = std::move(next)](const Status& arrived) mutable {
        if (!arrived)
            m_state = KeyWrites::State::Lost;
        next();
    });
}

void WriteTracker::keep(const QByteArray& key)
{
    if (m_kept.contains(key))
        return;

    Count count = m_others.value(qHash(QByteArrayView(key)));
    count.isComplete = !m_hasDroppedOthers;
    m_kept.insert(key, count);
}

KeyWrites WriteTracker::writesOf(const QByteArray& key) const
{
    const Count count = m_kept.value(key);
    return { m_state, count.writes + m_flushes.writes, std::max(count.lastAt, m_flushes.lastAt), count.isComplete };
}

void WriteTracker::takeReport(const PubSubMessage& message)
{
    // A flush names no key.
    if (!message.body.isArray()) {
        m_flushes = { m_flushes.writes + 1, steadyNow() };
        return;
    }
    for (const ReplyView key : message.body)
        countWrite(key.bytes());
}

void WriteTracker::countWrite(QByteArrayView key)
{
    const auto kept = m_kept.find(QByteArray::fromRawData(key.data(), key.size()));
    if (kept == m_kept.end() && m_others.size() >= mostCountedKeys) {
        m_hasDroppedOthers = true;
        return;
    }

    Count& count = kept != m_kept.end() ? *kept : m_others[qHash(key)];
    ++count.writes;
    count.lastAt = steadyNow();
}

} // namespace lockscope
