// SPDX-License-Identifier: GPL-3.0-or-later
#include "doctor/nodeexamination.h"

#include "redis/link/linkoptions.h"
#include "watch/listening/subscriberroom.h"

#include <QTimer>

namespace lockscope {

namespace {

/// Our wall clock tells whole milliseconds.
constexpr qint64 ownClockUs = 1000;
constexpr Milliseconds changeRatePeriod { 1000 };

bool meansLostLink(const Error& error)
{
    return error.kind == ErrorKind::ConnectionLost || error.kind == ErrorKind::Timeout
        || error.kind == ErrorKind::OutcomeUnknown || error.kind == ErrorKind::Protocol;
}

} // namespace

NodeExamination::NodeExamination(NodeAnswers answers, std::shared_ptr<const CommandGate> gate, Milliseconds timeout,
    Needs needs, int pings, QObject* parent)
    : QObject(parent)
    , m_answers(std::move(answers))
    , m_needs(needs)
    , m_pingsLeft(pings)
    , m_connection(m_answers.spec(), std::move(gate), oneTryOptions("lockscope-doctor", timeout))
{
    connect(&m_connection, &Connection::ready, this, &NodeExamination::onReady);
    connect(&m_connection, &Connection::lost, this, [this](const Error& error) {
        m_answers.failure = error;
        finish();
    });
}

NodeExamination::~NodeExamination()
{
    // What is still awaited ends with the connection, and must not begin anything.
    m_isFinished = true;
}

void NodeExamination::start() { m_connection.open(); }

void NodeExamination::onReady()
{
    m_startedAt = SystemClock::instance().now();
    measure();
}

// One trip each; the last one takes the first questions along.
void NodeExamination::measure()
{
    if (m_isFinished)
        return;
    const SteadyTime sentAt = SystemClock::instance().now();
    const bool isLast = --m_pingsLeft <= 0;
    m_connection.send({ "PING" }, [this, sentAt](const Result<ReplyView>& reply) {
        // A server whose saves fail answers so to PING, too.
        if (reply || reply.error().serverCode == "MISCONF")
            m_answers.roundTrips.push_back(SystemClock::instance().now() - sentAt);
    });
    m_connection.send({ "TIME" }, [this, sentAt, isLast](const Result<ReplyView>& reply) {
        noteClock(sentAt, reply);
        if (!isLast)
            measure();
    });
    if (isLast)
        askRound();
}

void NodeExamination::noteClock(SteadyTime sentAt, const Result<ReplyView>& reply)
{
    using Microseconds = std::chrono::microseconds;
    if (!reply) {
        m_answers.clockRefusal = reply.error();
        return;
    }
    const SteadyTime now = SystemClock::instance().now();
    const qint64 half = std::chrono::duration_cast<Microseconds>(now - sentAt).count() / 2;
    const qint64 serverUs = reply->at(0).toInteger() * 1'000'000 + reply->at(1).toInteger();
    const qint64 ownUs = SystemClock::instance().wallNow().toMSecsSinceEpoch() * 1000 + ownClockUs / 2;
    const ClockReading reading { serverUs + half - ownUs, half + ownClockUs };
    if (!m_answers.clock || reading.uncertaintyUs < m_answers.clock->uncertaintyUs)
        m_answers.clock = reading;
}

void NodeExamination::askRound()
{
    if (m_isFinished)
        return;
    QList<Words> wanted;
    for (const Words& command : m_needs(m_answers)) {
        if (!command.isEmpty() && !m_answers.has(command) && !wanted.contains(command))
            wanted.append(command);
    }
    // It may wait for as long as writes are paused, and everything behind it on this link with it.
    const bool isLast = wanted.size() == 1;
    if (!isLast)
        wanted.removeOne(scriptProbe());
    if (wanted.isEmpty()) {
        examineRoom();
        return;
    }
    m_awaited = int(wanted.size());
    for (const Words& command : std::as_const(wanted)) {
        m_connection.send(Command(command), [this, command](const Result<ReplyView>& reply) {
            m_answers.keep(command, reply ? keepReply(*reply) : Result<KeptReply>(fail(reply.error())));
            const bool isWaiting = command == scriptProbe() && m_connection.isReady();
            if (!reply && meansLostLink(reply.error()) && !isWaiting && !m_answers.failure)
                m_answers.failure = reply.error();
            onAnswer();
        });
    }
}

void NodeExamination::onAnswer()
{
    if (--m_awaited > 0 || m_isFinished)
        return;
    if (m_answers.failure)
        finish();
    else
        askRound();
}

/// Asks what a watch asks before it subscribes, so that both reach the same verdict.
void NodeExamination::examineRoom()
{
    const Words bufferSetting = settingCommand("client-output-buffer-limit");
    const bool isWanted = m_answers.has(bufferSetting) && m_answers.facts().memoryLimitBytes != 0;
    // While writes are paused, every further command would wait behind the script.
    const Result<KeptReply>& script = m_answers.answer(scriptProbe());
    const bool isBlocked = !script && meansLostLink(script.error());
    if (!isWanted || isBlocked || m_answers.failure)
        return finish();

    // A reading that fails is not repeated here, as it is by a watch.
    QTimer::singleShot(changeRatePeriod + 2 * m_connection.options().commandTimeout, this, &NodeExamination::finish);

    ServerFacts facts = m_answers.facts();
    facts.infoRefusal = m_answers.infoRefusal();
    facts.configReadable = m_answers.answer(bufferSetting).has_value();
    m_room = std::make_unique<SubscriberRoom>(m_connection, [this] { followRoom(); });
    m_room->begin(facts);
    followRoom();
}

void NodeExamination::followRoom()
{
    if (m_isFinished || m_room->isUndecided())
        return;

    m_answers.memoryShortage = m_room->shortage();
    if (m_answers.memoryShortage || !m_room->dependsOnRate() || std::exchange(m_isRateMeasured, true))
        return finish();

    QTimer::singleShot(changeRatePeriod, this, [this] {
        m_connection.send(Command(infoCommand()), [this](const Result<ReplyView>& reply) {
            if (reply)
                m_room->take(factsIn(reply->bytes()), {});
            followRoom();
        });
    });
}

void NodeExamination::finish()
{
    if (std::exchange(m_isFinished, true))
        return;
    m_took = std::chrono::duration_cast<Milliseconds>(SystemClock::instance().now() - m_startedAt);
    // Not from within an answer: whoever is told may want us gone.
    QTimer::singleShot(0, this, &NodeExamination::finished);
}

} // namespace lockscope

#include "moc_nodeexamination.cpp"
