// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/clients/virtualclient.h"
#include "lab/adapters/adapterpool.h"
#include "lab/model/labtime.h"

#include <QVarLengthArray>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qint64 pauseAfterFailure = 20 * millisecond; // a link that is down answers at once

} // namespace

VirtualClient::VirtualClient(ClientHost& host, quint32 index, quint32 local)
    : m_host(host)
    , m_index(index)
    , m_local(local)
    , m_meter(host.stats(), local, host.plan().config.rate > 0)
    , m_ttlText(QByteArray::number(host.plan().ttlNs / millisecond))
    , m_permitsText(QByteArray::number(host.plan().config.permits))
{
}

int VirtualClient::random(int bound)
{
    return int(schedule::draw(m_host.plan().config, m_index, m_draws++, quint64(bound)));
}

void VirtualClient::start(const SectionChoice& choice, qint64 plannedAt)
{
    m_choice = choice;
    m_meter.begin(choice.key, plannedAt, m_host.plan().now());
    m_givesUp = false;
    renewToken();
    attempt();
}

const QByteArray& VirtualClient::named(size_t which, const char* suffix) const
{
    Name& name = m_names[which];
    if (std::exchange(name.key, m_choice.key) != m_choice.key)
        name.text = suffix ? QByteArray(key() + suffix) : m_host.plan().wakeChannel(m_choice.key);
    return name.text;
}

void VirtualClient::renewToken()
{
    ++m_section;
    m_token = m_host.plan().token(m_index, m_section);
}

void VirtualClient::attempt()
{
    setState(State::Acquiring);
    m_host.stats().bump(WorkerStats::Attempts);
    if (facts().isFenced || m_host.plan().usesAdapter)
        m_fenceSeen = m_host.referee().fenceSeen(m_choice.key);
    if (m_host.plan().wantsWakeUps)
        m_wakeMark = m_host.wakeCount(m_choice.key);
    open(LockPhase::Acquire);
    m_ownInvoked = m_phases[LockPhase::Acquire].invoked + m_clockOffset;
    m_host.plan().strategy->begin(LockPhase::Acquire, *this);
}

void VirtualClient::send(LockPhase which, int node, int step, std::initializer_list<QByteArrayView> arguments)
{
    if (step != 0)
        m_phases[which].lastSent = m_host.plan().now();
    m_host.send(m_local, m_phases.envelope(which, node, step), { arguments.begin(), arguments.size() });
}

void VirtualClient::sendScript(LockPhase which, int node, int step, const LuaScript& script,
    std::initializer_list<QByteArrayView> keysAndArguments, int keyCount)
{
    Q_ASSERT(keyCount < 10);
    const char count = char('0' + keyCount);
    QVarLengthArray<QByteArrayView, 12> arguments { "EVALSHA", script.sha1(), QByteArrayView(&count, 1) };
    arguments.append(keysAndArguments.begin(), qsizetype(keysAndArguments.size()));
    m_host.send(m_local, m_phases.envelope(which, node, step), { arguments.data(), size_t(arguments.size()) });
}

void VirtualClient::callAdapter(LockPhase which)
{
    m_host.adapters()->call(
        m_local, which, m_choice.key, [this, which, sequence = m_phases[which].sequence](const LockAnswer& answer) {
            deliver({ which, 0, 0, sequence, m_host.plan().now(), answer });
        });
}

void VirtualClient::later(LockPhase which, int step, Milliseconds delay)
{
    m_host.arm(m_local, TimerKind::Strategy, m_host.plan().now() + delay.count() * millisecond,
        m_phases[which].sequence, quint8(which), quint8(step));
}

void VirtualClient::deliver(const PendingAnswer& letter)
{
    if (isPaused())
        m_deferred.push_back(letter);
    else
        handle(letter);
}

void VirtualClient::handle(const PendingAnswer& letter)
{
    if (!m_phases.isCurrent(letter.phase, letter.sequence))
        return;
    m_answeredAt = letter.at;
    const LockAnswer& answer = letter.answer;
    const bool gives = letter.phase == LockPhase::Acquire && m_state == State::Acquiring
        && (answer.kind == LockAnswer::Kind::Ok || (answer.kind == LockAnswer::Kind::Integer && answer.integer > 0));
    if (gives && m_host.plan().usesAdapter)
        m_crashPending = m_host.adapters()->takeCrash();
    if (gives && m_crashPending > 0)
        return die(m_host.plan().now());
    m_host.plan().strategy->onAnswer(letter.phase, *this, letter.step, letter.node, answer);
}

void VirtualClient::finish(LockPhase which, const LockOutcome& outcome)
{
    if (!m_phases.close(which))
        return;
    if (m_answeredAt < m_phases[which].invoked)
        m_answeredAt = m_host.plan().now(); // it failed before anything was sent
    if (outcome.kind == LockOutcome::Kind::Unknown)
        m_host.stats().bump(WorkerStats::Indeterminate);
    if (outcome.kind == LockOutcome::Kind::Unknown || outcome.kind == LockOutcome::Kind::Failed)
        m_host.stats().bump(WorkerStats::Errors);
    switch (which) {
    case LockPhase::Acquire:
        return onAcquired(outcome);
    case LockPhase::Release:
        return m_state == State::Revoking ? onRevoked(outcome) : onReleased(outcome);
    case LockPhase::Renew:
        return onRenewed(outcome);
    }
}

void VirtualClient::onAcquired(const LockOutcome& outcome)
{
    using Outcome = LockOperation::Outcome;
    if (outcome.kind == LockOutcome::Kind::Unknown || outcome.kind == LockOutcome::Kind::Failed)
        m_host.stats().bump(WorkerStats::FailedAttempts);
    switch (outcome.kind) {
    case LockOutcome::Kind::Done:
        return grant(outcome);
    case LockOutcome::Kind::Refused:
        m_host.stats().bump(WorkerStats::Refused);
        record(LockPhase::Acquire, Outcome::Refused, m_answeredAt);
        if (m_host.plan().config.recording)
            noteRefusal();
        m_meter.noteFailedAttempt();
        m_revokeIsLogged = false;
        return outcome.mustRevoke ? revoke() : wait(outcome.holderTtl);
    case LockOutcome::Kind::Unknown:
        // It may hold the lock: take it back, by the token that nobody else has.
        record(LockPhase::Acquire, Outcome::Unknown, LockOperation::never);
        m_meter.noteFailedAttempt();
        if (m_host.plan().usesAdapter) { // a library gives no handle to a lock that it failed to acquire
            m_host.referee().abandoned(m_choice.key, m_index, m_section, m_answeredAt);
            return wait(-1);
        }
        m_revokeIsLogged = true;
        return revoke();
    case LockOutcome::Kind::Failed:
        m_meter.noteFailedAttempt();
        setState(State::Waiting);
        return armMain(m_host.plan().now() + pauseAfterFailure);
    }
}

void VirtualClient::noteRefusal()
{
    const qint64 invoked = m_phases[LockPhase::Acquire].invoked;
    if (!m_host.plan().usesAdapter)
        m_host.referee().refused(m_choice.key, m_index, m_section, m_answeredAt);
    else if (m_host.adapters()->wasUnclaimed(m_choice.key, invoked))
        m_host.referee().refused(m_choice.key, m_index, m_section, invoked); // the reply may be late
}

// See Referee. With renewals, the plan is to stay within the lease, and a late renewal must not count as an overrun.
void VirtualClient::planAdapterSection(SectionStart& start)
{
    const RunPlan& plan = m_host.plan();
    const qint64 explained = std::max(start.invoked + plan.addedRoundTripNs, plan.disruptedUntil.load());
    m_grantDelay = std::max<qint64>(0, m_meter.enteredAt() - explained);
    start.plannedEnd = m_meter.enteredAt() - m_grantDelay + (plan.config.renew ? 0 : m_choice.holdNs);
    start.token = m_host.adapters()->token(m_local);
}

void VirtualClient::grant(const LockOutcome& outcome)
{
    const RunPlan& plan = m_host.plan();
    const ClientPhases::Phase& state = m_phases[LockPhase::Acquire];
    m_meter.noteGrant(state.invoked, m_answeredAt, plan.now());
    m_leaseEnd = facts().takesNoLease ? LockOperation::never : state.invoked + plan.ttlNs;
    m_ownLeaseEnd = m_ownInvoked + plan.ttlNs - plan.ttlNs / 100 - 2 * millisecond;
    if (plan.config.recording) {
        if (!outcome.refusalIgnored)
            record(LockPhase::Acquire, LockOperation::Outcome::Ok, m_answeredAt);
        SectionStart start { m_index, m_section, m_choice.key, m_choice.mode, outcome.refusalIgnored,
            m_meter.wantedAt(), state.invoked, m_meter.enteredAt(), m_leaseEnd, outcome.fence, m_fenceSeen };
        if (plan.usesAdapter)
            planAdapterSection(start);
        if (const qint64 handover = m_host.referee().enter(start); handover >= 0)
            m_host.stats().handover.record(handover / 1000);
    }
    span(LaneSpan::Kind::Waiting, m_meter.wantedAt(), m_meter.enteredAt());
    enterSection();
}

void VirtualClient::enterSection()
{
    setState(State::Holding);
    if (m_host.plan().usesAdapter)
        m_pausePending = m_host.adapters()->takePause();
    if (m_pausePending > 0 && !m_host.isStopping())
        pause(std::exchange(m_pausePending, 0));
    if (m_host.plan().config.renew || facts().alwaysRenews)
        armRenewal();
    if (m_choice.holdNs == 0 && !isPaused())
        return leave(true);
    scheduleEnd();
}

void VirtualClient::armRenewal()
{
    m_host.arm(m_local, TimerKind::Renew, m_host.plan().now() + m_host.plan().ttlNs / 3, ++m_renewSequence, 0, 0);
}

// By its own clock, where it heeds its lease.
void VirtualClient::scheduleEnd()
{
    const qint64 now = m_host.plan().now();
    qint64 end = m_host.isStopping() ? now : m_meter.enteredAt() + m_choice.holdNs;
    if (facts().heedsLease)
        end = std::min(end, now + (m_ownLeaseEnd - ownNow()));
    armMain(std::max(end, now));
}

void VirtualClient::leave(bool writes)
{
    const qint64 now = m_host.plan().now();
    ++m_mainSequence; // the end of the work, if it comes early
    m_meter.noteLeave(m_leaseEnd, now);
    if (m_host.isStopping() && now < m_meter.enteredAt() + m_choice.holdNs)
        m_host.stats().bump(WorkerStats::CutHolds);
    if (m_host.plan().config.recording)
        m_host.referee().leave(m_choice.key, m_index, m_section, now, writes);
    span(LaneSpan::Kind::Holding, m_meter.enteredAt(), now);
    setState(State::Releasing);
    open(LockPhase::Release);
    m_phases[LockPhase::Release].lastSent = m_phases[LockPhase::Release].invoked;
    m_host.plan().strategy->begin(LockPhase::Release, *this);
}

void VirtualClient::onReleased(const LockOutcome& outcome)
{
    using Outcome = LockOperation::Outcome;
    const ClientPhases::Phase& state = m_phases[LockPhase::Release];
    switch (outcome.kind) {
    case LockOutcome::Kind::Done:
        m_host.stats().release.record((m_answeredAt - state.invoked) / 1000);
        record(LockPhase::Release, Outcome::Ok, m_answeredAt);
        if (!outcome.comparedToken && m_host.plan().config.recording)
            m_host.referee().deletedBlindly(m_choice.key, m_index, m_section, state.lastSent, m_answeredAt);
        break;
    case LockOutcome::Kind::Refused:
        m_host.stats().release.record((m_answeredAt - state.invoked) / 1000);
        m_host.stats().bump(WorkerStats::Lost);
        record(LockPhase::Release, Outcome::Refused, m_answeredAt);
        break;
    case LockOutcome::Kind::Unknown:
        record(LockPhase::Release, Outcome::Unknown, LockOperation::never);
        m_host.referee().abandoned(m_choice.key, m_index, m_section, m_answeredAt);
        break;
    case LockOutcome::Kind::Failed:
        // Nothing was sent: again, while the lease lasts.
        if (m_host.plan().now() < m_leaseEnd && !m_host.isStopping())
            return armMain(m_host.plan().now() + pauseAfterFailure);
        m_host.referee().abandoned(m_choice.key, m_index, m_section, m_answeredAt);
        break;
    }
    if (!facts().renewsAfterRelease || m_host.isStopping())
        return endSection();
    setState(State::Lingering);
    armMain(m_host.plan().now() + m_host.plan().ttlNs / 3);
}

void VirtualClient::revoke()
{
    setState(State::Revoking);
    open(LockPhase::Release);
    m_host.plan().strategy->begin(LockPhase::Release, *this);
}

void VirtualClient::onRevoked(const LockOutcome& outcome)
{
    if (m_revokeIsLogged && outcome.kind == LockOutcome::Kind::Done)
        record(LockPhase::Release, LockOperation::Outcome::Ok, m_answeredAt);
    // It may have released the lock, which the linearizability check needs to explain the next grant.
    if (m_revokeIsLogged && outcome.kind == LockOutcome::Kind::Unknown)
        record(LockPhase::Release, LockOperation::Outcome::Unknown, LockOperation::never);
    const bool isSettled = outcome.kind == LockOutcome::Kind::Done || outcome.kind == LockOutcome::Kind::Refused;
    if (!isSettled && m_revokeIsLogged)
        m_host.referee().abandoned(m_choice.key, m_index, m_section, m_answeredAt);
    if (m_givesUp)
        return endSection();
    renewToken();
    setState(State::Waiting);
    if (isSettled)
        return wait(-1);
    armMain(m_host.plan().now() + pauseAfterFailure);
}

// Until the next try: a random pause, or until a message comes, at the latest when the holder's lease ends.
void VirtualClient::wait(qint64 holderTtl)
{
    const RunPlan& plan = m_host.plan();
    if (m_host.isStopping())
        return giveUp();
    setState(State::Waiting);
    const qint64 now = plan.now();
    const WakeStyle style = facts().wake;
    qint64 due = now + schedule::retryPause(plan.config, m_index, m_retries++);
    if (style != WakeStyle::Poll) {
        const bool missed = style == WakeStyle::Named ? m_host.lastWoken(m_choice.key) == m_token
                                                      : m_host.wakeCount(m_choice.key) != m_wakeMark;
        if (missed)
            return attempt();
        m_host.addWaiter(m_choice.key, m_local);
        if (holderTtl >= 0)
            due = now + (holderTtl + 1) * millisecond;
    }
    if (plan.config.wait.count() > 0)
        due = std::min(due, std::max(now, m_meter.wantedAt() + plan.config.wait.count() * millisecond));
    armMain(due);
}

void VirtualClient::wake()
{
    if (m_state == State::Waiting && !isPaused())
        tryAgain();
}

void VirtualClient::tryAgain()
{
    ++m_mainSequence;
    if (m_host.isStopping())
        return giveUp();
    if (m_host.plan().now() >= m_meter.wantedAt() + m_host.plan().config.wait.count() * millisecond) {
        m_meter.noteTimeout(m_host.plan().now());
        span(LaneSpan::Kind::Waiting, m_meter.wantedAt(), m_host.plan().now());
        return giveUp();
    }
    attempt();
}

// Who stands in a queue has to leave it.
void VirtualClient::giveUp()
{
    if (facts().wake != WakeStyle::Named || m_state == State::Crashed)
        return endSection();
    m_givesUp = true;
    m_revokeIsLogged = false;
    revoke();
}

void VirtualClient::onRenewed(const LockOutcome& outcome)
{
    const ClientPhases::Phase& state = m_phases[LockPhase::Renew];
    const bool isSame = m_state == State::Holding && state.section == m_section;
    const bool isDone = outcome.kind == LockOutcome::Kind::Done;
    if (isDone) {
        m_host.stats().bump(WorkerStats::Renewals);
        if (outcome.comparedToken)
            record(LockPhase::Renew, LockOperation::Outcome::Ok, m_answeredAt);
        else if (m_host.plan().config.recording)
            m_host.referee().renewedBlindly(state.key, m_index, state.section, state.invoked, m_answeredAt);
    }
    if (m_state == State::Lingering)
        return endSection();
    if (!isSame)
        return;
    if (outcome.kind == LockOutcome::Kind::Refused) {
        m_host.stats().bump(WorkerStats::Lost);
        return leave(false); // a sound client stops when it learns that its lock is gone
    }
    if (isDone) {
        m_leaseEnd = state.invoked + m_host.plan().ttlNs;
        m_ownLeaseEnd = m_leaseEnd + m_clockOffset - m_host.plan().ttlNs / 100 - 2 * millisecond;
        m_host.referee().renewed(m_choice.key, m_index, m_section, m_leaseEnd);
        if (facts().heedsLease)
            scheduleEnd();
    } else if (m_host.plan().usesAdapter) {
        m_host.referee().prolong(
            m_choice.key, m_index, m_section, m_meter.enteredAt() - m_grantDelay + m_choice.holdNs);
    }
    armRenewal();
}

void VirtualClient::endSection()
{
    m_meter.abandonWait(m_host.plan().now());
    setState(State::Idle);
    ++m_mainSequence;
    m_host.onIdle(m_local);
}

void VirtualClient::setState(State state)
{
    WorkerStats& stats = m_host.stats();
    if (state == m_state)
        return;
    if (m_state == State::Waiting || state == State::Waiting)
        WorkerStats::add(stats.waiting, state == State::Waiting ? 1 : -1);
    if (m_state == State::Holding || state == State::Holding)
        WorkerStats::add(stats.holding, state == State::Holding ? 1 : -1);
    m_state = state;
}

void VirtualClient::armMain(qint64 due) { m_host.arm(m_local, TimerKind::Main, due, ++m_mainSequence, 0, 0); }

void VirtualClient::record(LockPhase which, LockOperation::Outcome outcome, qint64 returned)
{
    if (!m_host.plan().config.recording)
        return;
    const ClientPhases::Phase& state = m_phases[which];
    m_host.log().append({ state.invoked, returned, m_index, state.section, state.key, which, outcome, m_choice.mode });
}

void VirtualClient::addStretchUnderWay(std::vector<LaneSpan>& stretches) const
{
    const qint64 now = m_host.plan().now();
    const auto add = [&](LaneSpan::Kind kind, qint64 from) {
        stretches.push_back({ qint32(m_index), m_choice.key, kind, from, now });
    };
    if (m_state == State::Holding)
        add(LaneSpan::Kind::Holding, m_meter.enteredAt());
    else if (m_state == State::Waiting || m_state == State::Acquiring || m_state == State::Revoking)
        add(LaneSpan::Kind::Waiting, m_meter.wantedAt());
    if (isPaused())
        add(LaneSpan::Kind::Paused, m_pausedAt);
}

void VirtualClient::span(LaneSpan::Kind kind, qint64 from, qint64 until)
{
    if (m_index < shownClients && m_host.plan().config.recording)
        m_host.addSpan({ qint32(m_index), m_choice.key, kind, from, until });
}

void VirtualClient::onTimer(const DueTimer& timer)
{
    if (timer.kind == TimerKind::Resume)
        return resume();
    if (isPaused()) {
        m_deferredTimers.push_back(timer);
        return;
    }
    if (timer.kind == TimerKind::Strategy) {
        const auto which = LockPhase(timer.phase);
        if (m_phases.isCurrent(which, timer.sequence))
            m_host.plan().strategy->onTimer(which, *this, timer.step);
        return;
    }
    if (timer.kind == TimerKind::Renew) {
        if (timer.sequence != m_renewSequence || m_state != State::Holding || m_phases[LockPhase::Renew].isOpen)
            return;
        open(LockPhase::Renew);
        return m_host.plan().strategy->begin(LockPhase::Renew, *this);
    }
    if (timer.sequence != m_mainSequence)
        return;
    switch (m_state) {
    case State::Waiting:
        return tryAgain();
    case State::Holding:
        return leave(true);
    case State::Releasing:
        open(LockPhase::Release);
        return m_host.plan().strategy->begin(LockPhase::Release, *this);
    case State::Lingering:
        open(LockPhase::Renew);
        return m_host.plan().strategy->begin(LockPhase::Renew, *this);
    case State::Crashed:
        if (m_host.plan().usesAdapter && !m_host.adapters()->restart(m_local))
            return armMain(m_host.plan().now() + 20 * millisecond);
        return endSection();
    default:
        return;
    }
}

void VirtualClient::stop()
{
    if (isPaused())
        resume();
    switch (m_state) {
    case State::Waiting:
        return giveUp();
    case State::Holding:
        return leave(true);
    case State::Lingering:
        m_phases.close(LockPhase::Renew);
        return endSection();
    case State::Crashed:
        return endSection();
    default:
        return; // what is in flight comes to its end
    }
}

void VirtualClient::closeBooks()
{
    for (const LockPhase which : { LockPhase::Acquire, LockPhase::Release }) {
        const bool isRevoke = which == LockPhase::Release && m_state == State::Revoking && !m_revokeIsLogged;
        if (m_phases.close(which) && !isRevoke)
            record(which, LockOperation::Outcome::Unknown, LockOperation::never);
    }
    m_deferred.clear();
    m_meter.abandonWait(m_host.plan().now());
    setState(State::Idle);
}

void VirtualClient::pauseInSection(qint64 lengthNs)
{
    if (m_state == State::Holding && !isPaused())
        pause(lengthNs);
    else
        m_pausePending = lengthNs;
}

void VirtualClient::pause(qint64 lengthNs)
{
    m_pausedAt = m_host.plan().now();
    const qint64 until = m_pausedAt + lengthNs;
    m_pausedUntil = until;
    m_host.stats().noteHit({ "pause-client", m_pausedAt, lengthNs });
    if (m_host.plan().config.recording)
        m_host.referee().paused(m_choice.key, m_index, m_section);
    if (m_host.plan().usesAdapter) {
        m_host.referee().prolong(m_choice.key, m_index, m_section, until - m_grantDelay);
        m_host.adapters()->setPaused(m_local, true);
    }
    m_host.arm(m_local, TimerKind::Resume, until, 0, 0, 0);
}

// Everything that came meanwhile happens now, in its order.
void VirtualClient::resume()
{
    if (!isPaused())
        return;
    span(LaneSpan::Kind::Paused, m_pausedAt, m_host.plan().now());
    m_pausedUntil = 0;
    if (m_host.plan().usesAdapter)
        m_host.adapters()->setPaused(m_local, false);
    for (const PendingAnswer& letter : std::exchange(m_deferred, {}))
        deliver(letter);
    for (const DueTimer& timer : std::exchange(m_deferredTimers, {}))
        onTimer(timer);
}

void VirtualClient::crashAtGrant(qint64 downNs) { m_crashPending = downNs; }

void VirtualClient::die(qint64 now)
{
    const qint64 down = std::exchange(m_crashPending, 0);
    record(LockPhase::Acquire, LockOperation::Outcome::Unknown, LockOperation::never);
    m_phases.closeAll();
    if (m_host.plan().usesAdapter)
        m_host.adapters()->crash(m_local);
    m_meter.noteCrash(now, down);
    m_host.referee().abandoned(m_choice.key, m_index, m_section, now);
    span(LaneSpan::Kind::Crashed, now, now + down);
    setState(State::Crashed);
    armMain(now + down);
}

void VirtualClient::jumpClock(qint64 byNs)
{
    m_clockOffset += byNs;
    if (m_state == State::Holding && facts().heedsLease && !isPaused())
        scheduleEnd();
}

} // namespace lockscope
