// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/turnwatch.h"

#include "families/model/ownerfield.h"
#include "families/model/releasetransaction.h"
#include "locks/keysample.h"
#include "redis/link/subscriber.h"
#include "watch/discovery/keytemplate.h"

#include <QPointer>

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

/// Two readings of one deadline differ by the delay of their replies.
constexpr Milliseconds turnDeadlineError { 50 };

/// An empty WakeUp::message stands for every message of the channel.
WakeUps releaseMessagesOf(const LockFamily& library, const QByteArray& key)
{
    WakeUps messages;
    if (const std::optional<ReleaseTransaction> release = library.releaseTransaction(key);
        release && !release->isSharedForm)
        messages = release->wakeUps;
    messages.removeIf([](const WakeUp& message) { return message.kind != WakeUp::Kind::Publish; });

    const WaiterSource waiters = library.waiters(key);
    const QByteArray channel = waiters.kind == WaiterSource::Kind::Channel ? waiters.name : waiters.channel;
    if (!channel.isEmpty())
        return { { .name = channel } };
    return messages;
}

RoundAnswer judgeRemainingTtl(const ReplyView& reply)
{
    constexpr qint64 missingKey = -2;
    RoundAnswer answer;
    answer.number = reply.kind() == ReplyKind::Integer ? reply.toInteger() : missingKey;
    answer.vote = answer.number == missingKey ? NodeVote::Missing : NodeVote::Taken;
    return answer;
}

} // namespace

TurnWatch::TurnWatch(QList<Connection*> masters, const Clock& clock, QByteArray key, QObject* parent)
    : QObject(parent)
    , m_masters(std::move(masters))
    , m_clock(clock)
    , m_key(std::move(key))
{
}

void TurnWatch::listen(Connection& master, const LockFamily& library)
{
    const WakeUps messages = m_subscriber ? WakeUps() : releaseMessagesOf(library, m_key);
    if (messages.isEmpty())
        return;

    m_subscriber = new Subscriber(master.spec(), master.gate(), {}, this);
    m_subscriber->setMessageHandler([this, messages](const PubSubMessage& heard) {
        const auto isRelease = [&heard](const WakeUp& one) {
            return heard.channel == QByteArrayView(one.name)
                && (one.message.isEmpty() || heard.payload == QByteArrayView(one.message));
        };
        if (std::ranges::none_of(messages, isRelease))
            return;
        m_wasAnnounced = true;
        Q_EMIT released();
    });

    // An ACL permits a pattern only if it has the very same one, which is usually that of all the library's channels.
    QByteArrayList exact;
    for (const WakeUp& message : messages) {
        exact += globEscaped(message.name);
        if (const qsizetype colon = message.name.indexOf(':'); colon > 0)
            m_widerPatterns += QByteArray(globEscaped(message.name.first(colon + 1)) + '*');
    }
    connect(m_subscriber, &Subscriber::lost, this, &TurnWatch::onSubscriptionLost, Qt::QueuedConnection);
    m_subscriber->open(exact);
}

/// Each further try after a refusal would add an entry to the server's ACL log.
void TurnWatch::onSubscriptionLost(const Error& error)
{
    if (!isRefusal(error) && !isFinal(error))
        return;
    m_subscriber->close();
    if (error.kind == ErrorKind::Permission && !m_widerPatterns.isEmpty())
        m_subscriber->open(std::exchange(m_widerPatterns, {}));
}

void TurnWatch::poll(KeyType type, Milliseconds timeout)
{
    if (!m_canPoll) {
        Q_EMIT polled(true);
        return;
    }
    QuorumRound::Question question;
    question.ask = [key = m_key](Connection& master, ReplyHandler handler) {
        master.send({ "PTTL", key }, std::move(handler));
    };
    question.judge = judgeRemainingTtl;
    question.timeout = timeout;

    // At shutdown, the end of one connection concludes the round after another has already been deleted.
    const QList<QPointer<Connection>> masters(m_masters.cbegin(), m_masters.cend());
    const auto take = [this, type, masters](const std::vector<RoundAnswer>& answers) {
        if (masters.contains(nullptr))
            Q_EMIT polled(false);
        else
            takePoll(answers, type);
    };
    (new QuorumRound(m_masters, std::move(question), take, this))->start();
}

void TurnWatch::takePoll(const std::vector<RoundAnswer>& answers, KeyType type)
{
    m_canPoll = std::ranges::none_of(
        answers, [](const RoundAnswer& answer) { return answer.error && isRefusal(*answer.error); });
    const qsizetype quorum = quorumOf(m_masters.size());
    const qsizetype taken = std::ranges::count(answers, NodeVote::Taken, &RoundAnswer::vote);
    m_wasFree = std::ranges::count(answers, NodeVote::Missing, &RoundAnswer::vote) >= quorum;

    // A read of the holder counts as an access, so it follows only a write that has moved the deadline.
    if (const auto held = std::ranges::find(answers, NodeVote::Taken, &RoundAnswer::vote);
        held != answers.end() && held->number >= 0) {
        const SteadyTime deadline = m_clock.now() + Milliseconds(std::min(held->number, maximumTtlMs));
        if (!m_deadline || std::chrono::abs(deadline - *m_deadline) > turnDeadlineError) {
            m_deadline = deadline;
            readHolder(*m_masters.at(held - answers.begin()), type);
        }
    }
    Q_EMIT polled(m_masters.size() - taken >= quorum);
}

void TurnWatch::readHolder(Connection& master, KeyType type)
{
    const bool isString = type == KeyType::String;
    if (!m_canReadHolder || (!isString && type != KeyType::Hash))
        return;
    const QByteArrayList words = isString
        ? QByteArrayList { "GETRANGE", m_key, "0", QByteArray::number(maximumTokenBytes) }
        : QByteArrayList { "HSCAN", m_key, "0" };
    master.send(Command(words), [self = QPointer(this), isString](const Result<ReplyView>& reply) {
        if (!self)
            return;
        if (!reply) {
            self->m_canReadHolder = !isRefusal(reply.error());
            return;
        }
        QByteArrayList holders;
        if (isString)
            holders += reply->toByteArray();
        for (qsizetype i = 0; !isString && reply->size() == 2 && i < reply->at(1).size(); i += 2)
            holders += reply->at(1).at(i).toByteArray();
        holders.removeAll(QByteArray());
        self->takeHolders(holders);
    });
}

void TurnWatch::takeHolders(const QByteArrayList& holders)
{
    if (holders.isEmpty())
        return;
    const qint64 nowMs = m_clock.wallNow().toMSecsSinceEpoch();
    const auto stillHolds = [&](const QByteArray& earlier) {
        return holders.contains(earlier) || isRenewedValue(earlier, holders.first(), nowMs);
    };
    if (!m_holders.isEmpty() && std::ranges::none_of(std::as_const(m_holders), stillHolds))
        ++m_polledHandovers;
    m_holders = holders;
}

void TurnWatch::noteRefusal()
{
    if (std::exchange(m_wasAnnounced, false))
        ++m_announcedHandovers;
    if (std::exchange(m_wasFree, false) && !m_holders.isEmpty()) {
        ++m_polledHandovers;
        m_holders.clear(); // the next read must not count this handover again
    }
}

int TurnWatch::handovers() const { return std::max(m_announcedHandovers, m_polledHandovers); }

} // namespace lockscope

#include "moc_turnwatch.cpp"
