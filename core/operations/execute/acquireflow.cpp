// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/acquireflow.h"

#include "base/async/singleshot.h"
#include "base/randomtoken.h"
#include "families/model/lockscripts.h"
#include "families/ownlocks.h"
#include "locks/fencing.h"
#include "locks/ownholds.h"
#include "operations/execute/holdeffects.h"
#include "operations/execute/leftoverrelease.h"
#include "operations/execute/lockcleanup.h"
#include "operations/execute/quorumverdict.h"
#include "operations/execute/sidekeyscript.h"
#include "operations/execute/turnwatch.h"
#include "operations/model/leftovernote.h"
#include "operations/model/operationtext.h"
#include "redis/link/linkwaiter.h"

#include <QPointer>
#include <QRandomGenerator>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int shortestPauseMs = 50;
constexpr int longestPauseMs = 250; // not reached itself
// How long a caller waits to hear whether an acquire of unknown outcome could be undone.
constexpr auto settlePatience = 2000ms;
constexpr auto reconnectPatience = 5000ms;
// Each of these tries means that somebody else took and left the lock between two of our steps.
constexpr int mostStaleTries = 16;

RoundAnswer answerOf(NodeVote vote, qint64 number = 0)
{
    RoundAnswer answer;
    answer.vote = vote;
    answer.number = number;
    return answer;
}

/// Whoever answers with something else than a lock server does has not said yes.
RoundAnswer oddAnswer()
{
    RoundAnswer answer;
    answer.error = makeError(ErrorKind::Protocol, OperationText::tr("unexpected reply to SET"));
    answer.mayHaveRun = true;
    return answer;
}

RoundAnswer judgeSet(const ReplyView& reply)
{
    if (reply.isNil())
        return answerOf(NodeVote::Taken);
    const bool taken = reply.kind() == ReplyKind::Status && reply.bytes() == QByteArrayView("OK");
    return taken ? answerOf(NodeVote::Yes) : oddAnswer();
}

RoundAnswer judgeFenced(const ReplyView& reply)
{
    if (reply.size() != 2)
        return oddAnswer();
    switch (reply.at(0).toInteger()) {
    case 1:
        return answerOf(NodeVote::Yes);
    case 0:
        return answerOf(NodeVote::Taken);
    case -1:
        return answerOf(NodeVote::Missing, reply.at(1).toInteger());
    default:
        return oddAnswer();
    }
}

RoundAnswer judgeCounter(const ReplyView& reply)
{
    bool isNumber = true;
    const qint64 last = reply.isNil() ? 0 : reply.toByteArray().toLongLong(&isNumber);
    if (isNumber)
        return answerOf(NodeVote::Yes, last);
    RoundAnswer answer;
    answer.error = makeError(ErrorKind::Server, OperationText::tr("the fencing counter is not a number"));
    return answer;
}

qint64 numberBeyond(const std::vector<RoundAnswer>& answers)
{
    qint64 last = 0;
    for (const RoundAnswer& answer : answers)
        last = std::max(last, answer.number);
    return last + 1;
}

/// Whether the same question a little later may be answered otherwise.
bool mayChange(ErrorKind kind)
{
    return kind == ErrorKind::Taken || kind == ErrorKind::NoQuorum || kind == ErrorKind::Expired;
}

QByteArray newOwnToken(const AcquireRequest& request, const OwnLockPlan& plan, qint64 fence)
{
    if (plan.format && plan.format->newToken && !request.fence)
        return plan.format->newToken();
    return request.fence ? fencedToken(fence) : signedToken();
}

Error unanswered()
{
    return makeError(
        ErrorKind::OutcomeUnknown, OperationText::tr("the request was canceled before the server replied"));
}

} // namespace

Milliseconds remainingValidity(Milliseconds ttl, SteadyTime sentAt, SteadyTime now, qsizetype masters)
{
    const Milliseconds drift = ttl / 100 + (masters > 1 ? 0ms : 2ms);
    return ttl - drift - std::chrono::ceil<Milliseconds>(now - sentAt);
}

Milliseconds roundTime(Milliseconds ttl, qsizetype masters)
{
    return masters > 1 ? std::max<Milliseconds>(ttl / 20, 1ms) : 0ms;
}

AcquireFlow::AcquireFlow(QList<Connection*> masters, const Clock& clock, const FamilyRegistry& registry,
    const AcquireRequest& request, Handler handler, QObject* parent)
    : QObject(parent)
    , m_masters(std::move(masters))
    , m_clock(clock)
    , m_registry(registry)
    , m_request(request)
    , m_handler(std::move(handler))
    , m_isOwnToken(request.token.isEmpty())
    , m_turn(new TurnWatch(m_masters, clock, request.key, this))
{
    setUpSingleShot(m_pause, this, &AcquireFlow::endPause);
    connect(m_turn, &TurnWatch::polled, this, &AcquireFlow::onPolled);
    connect(m_turn, &TurnWatch::released, this, &AcquireFlow::onReleaseAnnounced);
    setUpSingleShot(m_patience, this, &AcquireFlow::onPatienceOver);
}

AcquireFlow::~AcquireFlow()
{
    if (m_state == State::Trying)
        reportUnanswered();
    else
        reportFailure(m_state == State::Undoing ? m_error : makeError(ErrorKind::Cancelled));
}

void AcquireFlow::start(std::shared_ptr<AcquireLeftover> leftover)
{
    m_leftover = std::move(leftover);
    m_giveUpAt = m_clock.now() + m_request.wait;
    m_evidence.formerHold = m_request.formerHold;
    m_evidence.marks = m_registry.marks().entryOf(m_masters.first()->spec().database, m_request.key);
    if (m_request.family.isEmpty() && m_request.check != LibraryCheck::None && m_masters.size() == 1)
        check(
            *m_masters.first(), { .key = m_request.key, .readsSurroundings = true, .readsHold = m_request.wait > 0ms });
    else
        plan();
}

/// No try is sent until the evidence has arrived, because even a brief lock of the wrong type makes clients fail.
void AcquireFlow::check(Connection& master, const OwnLockQuestion& question)
{
    m_state = State::Checking;
    const auto onLink = [self = QPointer(this)](const Status&) {
        if (self && self->m_state == State::Checking)
            self->plan();
    };
    const auto onEvidence = [self = QPointer(this), &master, onLink](OwnLockEvidence evidence) {
        if (!self || self->m_state != State::Checking)
            return;
        self->m_evidence = std::move(evidence);
        if (self->m_masters.size() > 1)
            return self->plan();

        // A proxy may close the connection at a command that it does not know.
        new LinkWaiter(master, reconnectPatience, LinkWaiter::Until::Refusal, onLink, self);
    };
    readOwnLockEvidence(master, m_clock, m_registry, question, m_evidence, onEvidence);
}

void AcquireFlow::plan()
{
    const OwnLockWish wish { .key = m_request.key,
        .family = m_request.family,
        .token = m_isOwnToken ? QByteArray() : m_request.token,
        .needsString = m_request.fence || !m_isOwnToken,
        .isRedlock = m_masters.size() > 1,
        .usesName = m_request.check != LibraryCheck::None,
        .canChoose = m_request.check == LibraryCheck::Refuse,
        .isQuiet = m_request.isQuiet };
    Result<OwnLockPlan> planned = planOwnLock(m_registry, wish, m_evidence);
    if (!planned) {
        reportFailure(planned.error());
        return drain();
    }

    m_plan = std::move(*planned);
    if (!m_heldOn)
        return begin();
    watchForTurn();
    m_state = State::Pausing;
    m_pause.start(std::max(std::chrono::ceil<Milliseconds>(m_nextTryAt - m_clock.now()), 0ms));
}

void AcquireFlow::cancel()
{
    if (std::exchange(m_isCancelled, true))
        return;
    m_cancelDeadline = m_clock.now() + LockCleanup::cancelPatience;
    if (m_state == State::Pausing || m_state == State::Polling || m_state == State::Checking) {
        m_pause.stop();
        reportFailure(makeError(ErrorKind::Cancelled));
        drain();
    } else if (m_state == State::Trying || m_state == State::Undoing) {
        startPatience(LockCleanup::cancelPatience);
    }
}

void AcquireFlow::startPatience(Milliseconds patience)
{
    if (m_isCancelled)
        patience = std::clamp(std::chrono::ceil<Milliseconds>(m_cancelDeadline - m_clock.now()), 0ms, patience);
    m_patience.start(patience);
}

void AcquireFlow::begin()
{
    m_isWoken = false;
    if (m_request.fence && m_masters.size() > 1)
        count();
    else
        attempt();
}

// The number of this try is beyond whatever a quorum knows. Two who read the same cannot both take a quorum with it: a
// master that has seen it once refuses it.
void AcquireFlow::count()
{
    m_state = State::Counting;
    QuorumRound::Question question;
    question.ask = [counter = fencingCounterKey(m_request.key)](Connection& master, ReplyHandler handler) {
        master.send({ "GET", counter }, std::move(handler));
    };
    question.judge = judgeCounter;
    question.timeout = roundTime(m_request.ttl, m_masters.size());
    (new QuorumRound(
         m_masters, std::move(question), [this](const std::vector<RoundAnswer>& answers) { onCounted(answers); }, this))
        ->start();
}

void AcquireFlow::onCounted(const std::vector<RoundAnswer>& answers)
{
    if (votesFor(answers, NodeVote::Yes) < quorumOf(m_masters.size()) || m_isCancelled) {
        m_error = acquireRefusal(nodeNames(m_masters), answers);
        return tryAgainOrReport();
    }
    m_fence = numberBeyond(answers);
    attempt();
}

void AcquireFlow::attempt()
{
    m_state = State::Trying;
    // A new one for every try: what is still to be released of the last one must not meet this one.
    if (m_isOwnToken)
        m_request.token = newOwnToken(m_request, m_plan, m_fence);
    // The watch may list the hold before the reply arrives.
    if (m_isOwnToken && m_request.isAttended)
        noteOwnHold(m_request.token);
    const QByteArray ttl = QByteArray::number(m_request.ttl.count());
    QuorumRound::Question question;
    question.timeout = roundTime(m_request.ttl, m_masters.size());
    m_sentAt = m_clock.now();
    // The release of a try that is over must not be overtaken by its acquire.
    const auto isWanted = [self = QPointer(this), sentAt = m_sentAt] {
        return self && self->m_state == State::Trying && self->m_sentAt == sentAt;
    };
    if (m_plan.format) {
        const std::optional<qint64> fence = m_request.fence ? std::optional(m_fence) : std::nullopt;
        const OwnLockCall call = ownAcquireCall(*m_plan.format, m_request.key, m_request.token, m_request.ttl, fence);
        question.ask = [call, isWanted](Connection& master, ReplyHandler handler) {
            runOwnLockScript(master, call, std::move(handler), isWanted);
        };
        question.judge = judgeFenced;
    } else if (m_request.fence) {
        question.ask = [this, ttl, isWanted](Connection& master, ReplyHandler handler) {
            runScript(master, fencedAcquireScript(), { m_request.key, fencingCounterKey(m_request.key) },
                { m_request.token, ttl, QByteArray::number(m_fence) }, std::move(handler), 0ms, isWanted);
        };
        question.judge = judgeFenced;
    } else {
        question.ask = [this, ttl](Connection& master, ReplyHandler handler) {
            master.send({ "SET", m_request.key, m_request.token, "NX", "PX", ttl }, std::move(handler));
        };
        question.judge = judgeSet;
    }
    (new QuorumRound(
         m_masters, std::move(question), [this](const std::vector<RoundAnswer>& answers) { onTried(answers); }, this))
        ->start();
}

void AcquireFlow::onTried(const std::vector<RoundAnswer>& answers)
{
    m_patience.stop();
    if (votesFor(answers, NodeVote::Yes) < quorumOf(m_masters.size()))
        return undo(answers, acquireRefusal(nodeNames(m_masters), answers));
    const Milliseconds validity = remainingValidity(m_request.ttl, m_sentAt, m_clock.now(), m_masters.size());
    if (validity <= 0ms)
        return undo(answers, leaseOver(m_masters.size()));
    if (m_isCancelled)
        return undo(answers, makeError(ErrorKind::Cancelled));
    report(grantFrom(answers, validity));
    drain();
}

AcquireGrant AcquireFlow::grantFrom(const std::vector<RoundAnswer>& answers, Milliseconds validity) const
{
    AcquireGrant grant { m_request.key, m_request.token, m_request.ttl, validity, m_clock.now() + validity };
    if (m_request.fence)
        grant.fence = m_fence;
    if (m_masters.size() > 1)
        grant.nodes = nodeAnswers(nodeNames(m_masters), answers, grant.validUntil);
    grant.place = m_request.place;
    grant.caution = m_plan.caution;
    return grant;
}

/// What the masters may have kept goes as soon as they can be heard.
void AcquireFlow::undo(const std::vector<RoundAnswer>& answers, Error error)
{
    m_state = State::Undoing;
    m_error = std::move(error);
    m_isStale = votesFor(answers, NodeVote::Missing) > 0;
    if (m_isStale)
        m_fence = numberBeyond(answers);
    const auto taken = std::ranges::find(answers, NodeVote::Taken, &RoundAnswer::vote);
    m_heldOn = taken == answers.end() ? nullptr : m_masters.at(taken - answers.begin());
    if (m_heldOn)
        m_turn->noteRefusal();
    if (m_isOwnToken && m_request.isAttended)
        forgetOwnHold(m_request.token);

    m_awaited = 0;
    const bool isShared = isTokenOfMany(m_request.token);
    for (size_t i = 0; i < answers.size(); ++i) {
        const bool isInDoubt = answers[i].mayHaveRun;
        if (mayHoldOurs(answers, i, m_isOwnToken) && !(isShared && isInDoubt))
            releaseLeftover(*m_masters.at(qsizetype(i)));
        else if (isInDoubt && m_masters.size() > 1)
            m_unconfirmed += m_request.token;
    }

    if (m_awaited == 0)
        return tryAgainOrReport();
    startPatience(m_masters.size() > 1 ? roundTime(m_request.ttl, m_masters.size()) : settlePatience);
}

void AcquireFlow::releaseLeftover(Connection& master)
{
    ++m_awaited;
    ++m_leftovers;
    m_writtenToken = m_request.token;
    m_unconfirmed += m_request.token;

    // Once the lease is over, a shared token may be the next holder's.
    const bool isShared = isTokenOfMany(m_request.token);
    const SteadyTime now = m_clock.now();
    const SteadyTime until = now
        + (isShared ? remainingValidity(m_request.ttl, m_sentAt, now, m_masters.size())
                    : m_request.ttl + settlePatience);
    new LeftoverRelease(
        master, m_clock,
        { ownReleaseCall(m_registry, m_request.key, m_request.token), until, !mayTokenRecur(m_request.token) },
        [this, token = m_request.token](std::optional<qint64> answer) { onReleased(token, answer); }, this);
}

void AcquireFlow::onReleased(const QByteArray& token, std::optional<qint64> answer)
{
    --m_leftovers;
    if (answer)
        m_unconfirmed.removeOne(token);
    m_hasReleased = m_hasReleased || answer == 1;

    if (m_state == State::Draining)
        return drain();
    if (m_state == State::Undoing && token == m_request.token && --m_awaited == 0)
        tryAgainOrReport();
}

void AcquireFlow::onPatienceOver()
{
    if (m_state != State::Undoing)
        return reportUnanswered();
    if (!m_isOwnToken) {
        // It may come again with the next try: that one must not be released late.
        qDeleteAll(findChildren<LeftoverRelease*>(QString(), Qt::FindDirectChildrenOnly));
        m_leftovers = 0;
    }
    tryAgainOrReport();
}

void AcquireFlow::tryAgainOrReport()
{
    m_patience.stop();
    const bool isStale = std::exchange(m_isStale, false);
    if (m_isCancelled && m_error.kind != ErrorKind::OutcomeUnknown)
        m_error = makeError(ErrorKind::Cancelled);
    else if (isStale && ++m_staleTries <= mostStaleTries)
        return begin();
    pause();
}

/// Ends the request instead if its time is over, or if waiting cannot help.
void AcquireFlow::pause()
{
    const auto left = std::chrono::ceil<Milliseconds>(m_giveUpAt - m_clock.now());
    if (left <= 0ms || !mayChange(m_error.kind)) {
        if (m_error.kind == ErrorKind::Taken)
            m_error.lostHandovers = m_turn->handovers();
        reportFailure(m_error);
        return drain();
    }

    m_state = State::Pausing;
    m_staleTries = 0;
    const Milliseconds length(m_isWoken ? 0 : QRandomGenerator::global()->bounded(shortestPauseMs, longestPauseMs));
    m_nextTryAt = m_clock.now() + std::min(length, left);
    if (m_heldOn && !m_evidence.hold)
        return check(*m_heldOn, { .key = m_request.key, .readsHold = true });
    watchForTurn();
    m_pause.start(std::min(length, left));
}

void AcquireFlow::watchForTurn()
{
    const std::optional<SeenHold>& hold = m_evidence.hold ? m_evidence.hold : m_evidence.formerHold;
    const FamilyId seen = hold ? hold->family : FamilyId::None;
    const FamilyId library
        = seen != FamilyId::None || m_request.family.isEmpty() ? seen : m_registry.byName(m_request.family);
    if (m_heldOn && library != FamilyId::None)
        m_turn->listen(*m_heldOn, m_registry.family(library));
}

void AcquireFlow::endPause()
{
    if (m_isWoken || !m_heldOn)
        return begin();
    m_state = State::Polling;
    m_turn->poll(m_evidence.hold ? m_evidence.hold->type : KeyType::Other, roundTime(m_request.ttl, m_masters.size()));
}

void AcquireFlow::onPolled(bool mayBeFree)
{
    if (m_state != State::Polling)
        return;
    if (mayBeFree)
        begin();
    else
        pause();
}

void AcquireFlow::onReleaseAnnounced()
{
    m_isWoken = true;
    if (m_state != State::Pausing && m_state != State::Polling)
        return;
    m_pause.stop();
    begin();
}

void AcquireFlow::reportUnanswered()
{
    if (m_isOwnToken && !m_request.token.isEmpty()) {
        m_writtenToken = m_request.token;
        m_unconfirmed += m_request.token;
    }
    reportFailure(unanswered());
}

void AcquireFlow::reportFailure(Error error)
{
    if (!m_handler)
        return;
    if (m_leftover)
        *m_leftover = { m_writtenToken, error };

    if (!m_unconfirmed.isEmpty())
        error = withLeftoverNote(error, m_unconfirmed, m_request.ttl);
    else if (error.kind == ErrorKind::OutcomeUnknown && !m_writtenToken.isEmpty())
        error.detail += m_hasReleased ? OperationText::tr("; the lock was acquired and then released")
                                      : OperationText::tr("; the lock is not held by this request");
    report(fail(error));
}

void AcquireFlow::report(Result<AcquireGrant> result)
{
    if (!m_handler)
        return;
    Handler handler = std::move(m_handler);
    handler(std::move(result));
}

void AcquireFlow::drain()
{
    if (m_state == State::Done)
        return;
    m_state = m_leftovers > 0 ? State::Draining : State::Done;
    if (m_state == State::Done)
        Q_EMIT finished();
}

} // namespace lockscope
