// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/keylatewrites.h"

#include "lab/model/stresstext.h"
#include "lab/programs/missedruns.h"
#include "lab/programs/programrejection.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QSysInfo>

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

/// A lock with a shorter TTL is likely to expire before the delayed command has run.
constexpr Milliseconds shortestTestableTtl = 4 * lateWriteDelay;
/// How much later than a holder a run may act on what it has read.
constexpr Milliseconds delayedReadMargin { 1500 };

bool returnsLockValue(const ProgramStep& step, const ProgramKey& key)
{
    const bool hasText = !step.reply().isEmpty() && QByteArrayView("$*%~").contains(step.reply().front());
    return step.names(key) && hasText && !step.hasNilReply() && !step.changes(key);
}

/// A snapshot ignores the numbers in a key without a TTL, which may count something. In a lock, they are its deadline.
LockHarm harmOfLateWrite(const ProgramStep& step, const ProgramKey& key)
{
    const LockHarm harm = step.harmTo(key);
    const SnapshotKey* const held = step.stateBefore(key);
    if (harm != LockHarm::None || held->ttlMs >= 0 || !step.changes(key))
        return harm;

    const SnapshotKey& written = *step.stateAfter(key);
    if (held->type == "string")
        return held->dump == written.dump ? LockHarm::TtlChanged : LockHarm::Overwritten;

    const auto isLostTime = [&written](const QByteArray& number) {
        return withMovedTimes(number, TimeShift::Past) != number && !written.numbers.contains(number);
    };
    return std::ranges::any_of(held->numbers.split(' '), isLostTime) ? LockHarm::TtlChanged : LockHarm::None;
}

/// Whether a script is passed a number that the acquisition returned, and finds it in the next holder's lock too. A
/// generation that is counted inside the lock repeats only because the lab has deleted the key.
bool meetsRepeatedGeneration(const ProgramStep& late, const ProgramHold& former)
{
    static const QRegularExpression number(QStringLiteral("(?<![[:alnum:]$*])\\d+(?![[:alnum:]])"));
    const auto numbersIn = [](const QByteArray& text) {
        QSet<QString> found;
        for (const QRegularExpressionMatch& match : number.globalMatch(QString::fromLatin1(text)))
            found.insert(match.captured());
        return found;
    };

    const SnapshotKey& held = *late.stateBefore(former.key);
    const QSet<QString> arguments = numbersIn(late.words().mid(1 + late.keys.size()).join(' '));
    const QSet<QString> stored = numbersIn(held.parts.join(' ') + ' ' + held.numbers);
    return isScriptCall(late.name()) && stored.intersects(arguments & numbersIn(former.acquisition.reply()));
}

/// The token as another machine would write it.
QByteArray withOtherHostName(const QByteArray& token)
{
    static const QString host = QSysInfo::machineHostName().section(u'.', 0, 0);
    static const QRegularExpression word(
        QStringLiteral("(?<![[:alnum:]])%1(?![[:alnum:]])").arg(QRegularExpression::escape(host)));
    return host.isEmpty() ? token : QString::fromLatin1(token).replace(word, host + u'2').toLatin1();
}

/// The value as a holder that is still running would write it. A number may be a process ID if `other`, the lock of
/// another run, lacks it. The length stays, because a serialized value may state it.
QByteArray withLiveProcess(const QByteArray& value, const SnapshotKey& other)
{
    static const QByteArray liveProcess = QByteArray::number(QCoreApplication::applicationPid());
    static const QRegularExpression number(
        QStringLiteral("(?<![[:alnum:]])(?<!\\d\\.)\\d{%1}(?![[:alnum:]])").arg(liveProcess.size()));

    const QByteArray constants = other.parts.join(' ') + ' ' + other.numbers;
    QByteArray changed = value;
    for (const QRegularExpressionMatch& match : number.globalMatch(QString::fromLatin1(value))) {
        if (!constants.contains(match.captured().toLatin1()))
            changed.replace(match.capturedStart(), liveProcess.size(), liveProcess);
    }
    return changed;
}

} // namespace

KeyLateWrites::KeyLateWrites(ProgramContext& context, const ProgramHold& hold, const ProgramHold& twin,
    const ProgramPlan& plan, const KeyExclusion& exclusion, ProgramChecks& checks)
    : m_context(context)
    , m_hold(hold)
    , m_twin(twin)
    , m_key(hold.key)
    , m_plan(plan)
    , m_exclusion(exclusion)
    , m_checks(checks)
{
}

ProgramCheck KeyLateWrites::checkOf(qsizetype write) const
{
    return m_hold.isRelease(write) ? ProgramCheck::LateRelease : ProgramCheck::LateRenewal;
}

Task<> KeyLateWrites::examine(qsizetype write)
{
    const bool isRequired = isProgramsOwnKey(m_context.config, m_key);
    const SnapshotKey* const held = m_hold.steps[write].stateBefore(m_key);
    const bool needsTakeover = held && held->ttlMs < 0;
    if (needsTakeover && !m_hasDeadline.has_value()) {
        const MissableSchedule takeover = [this, write](bool) { return passDeadline(write); };
        const bool isDecided = co_await repeatMissedRuns(m_checks, checkOf(write), isRequired, takeover);
        if (!isDecided)
            co_return;
    }
    if (needsTakeover && !*m_hasDeadline) {
        m_checks.skip(checkOf(write), noSuccessorText());
        co_return;
    }

    m_successor.reset();
    const MissableSchedule lateWrite = [this, write](bool isRepeat) { return delayWrite(write, isRepeat); };
    co_await repeatMissedRuns(m_checks, checkOf(write), isRequired, lateWrite);

    const QList<qsizetype> reads = readsBefore(write);
    for (const qsizetype read : reads) {
        const MissableSchedule lateRead = [this, read, write](bool) { return delayRead(read, write); };
        if (m_successor)
            co_await repeatMissedRuns(m_checks, checkOf(write), isRequired, lateRead);
    }
}

QString KeyLateWrites::noSuccessorText()
{
    return StressText::tr("The lock has no TTL, and no run was seen to take it over because of a time in its value.");
}

QString KeyLateWrites::leaseEndText() const
{
    return m_hold.ttl() ? StressText::tr("The TTL elapses.")
                        : StressText::tr("The deadline in the lock's value passes.");
}

// Many tokens contain a time only to be unique. A program may also replace the lock of a holder that it finds dead,
// and such a holder sends no late command. So the lock must pass from a holder that shows every sign of life.
Task<QString> KeyLateWrites::passDeadline(qsizetype write)
{
    const SnapshotKey held = *m_hold.steps[write].stateBefore(m_key);
    const bool isAged = co_await placeAged(held);
    if (!isAged) {
        m_hasDeadline = false;
        co_return QString();
    }

    const ProgramSandbox::ValueChange revive
        = [this](const QByteArray& value) { return withLiveProcess(value, m_twin.token()); };
    co_await m_context.sandbox.changeValues(m_key, revive);

    ProgramRun successor(m_context, m_plan);
    const Takeover takeover = co_await awaitTakeover(successor);
    if (takeover == Takeover::Missed)
        co_return missedRunText(successor.trace(), m_context.secrets);

    m_hasDeadline = takeover == Takeover::Made;
    if (*m_hasDeadline) {
        const bool isSpared = co_await sparesLiveHolder(write);
        m_hasDeadline = !isSpared;
    }
    co_return QString();
}

Task<bool> KeyLateWrites::placeAged(SnapshotKey held)
{
    co_await resetProgramServer(m_context);
    co_await m_context.sandbox.restore(held);
    const bool isAged = co_await m_context.sandbox.moveTimes(m_key, TimeShift::Past);
    co_return isAged;
}

// Only a write that the refused run did not make is due to the time.
Task<KeyLateWrites::Takeover> KeyLateWrites::awaitTakeover(ProgramRun& successor)
{
    QSet<QByteArray> writesOfRefusedRun;
    for (const ProgramStep& step : m_exclusion.rival().steps) {
        if (step.names(m_key) && step.hasWritten())
            writesOfRefusedRun.insert(step.shape);
    }

    Takeover takeover = Takeover::Missed;
    for (;;) {
        const bool hasStep = co_await successor.next();
        if (!hasStep)
            co_return takeover;
        co_await successor.pass();

        const ProgramStep& step = successor.step();
        if (!step.names(m_key))
            continue;
        const bool takesOver = step.hasWritten() && !writesOfRefusedRun.contains(step.shape);
        takeover = takesOver ? Takeover::Made : Takeover::Refused;

        // The refused run was ended at an acquisition too.
        if (takesOver || step.acquires(m_key)) {
            successor.kill();
            co_return takeover;
        }
    }
}

// The holder waits for the reply to its write. If its port or a file lock keeps the successor from the lock, it is
// killed, and only the connection of that write remains.
Task<bool> KeyLateWrites::sparesLiveHolder(qsizetype write)
{
    co_await resetProgramServer(m_context);
    ProgramRun holder(m_context, m_plan);
    const bool isDelayed = co_await runUpTo(holder, write);
    holder.leavePort();

    const QByteArrayList names(1, m_key.name);
    const KeySnapshot held = co_await m_context.sandbox.read(m_key.database, names);
    if (!isDelayed || held.keys.isEmpty())
        co_return false;

    Takeover takeover = co_await offerAged(held.keys.constFirst());
    holder.kill();
    if (takeover == Takeover::Missed)
        takeover = co_await offerAged(held.keys.constFirst());
    co_return takeover == Takeover::Refused;
}

Task<KeyLateWrites::Takeover> KeyLateWrites::offerAged(SnapshotKey held)
{
    co_await placeAged(held);
    ProgramRun successor(m_context, m_plan);
    const Takeover takeover = co_await awaitTakeover(successor);
    co_return takeover;
}

// A transaction may also write a key whose name differs in each run.
bool KeyLateWrites::isAlike(const ProgramStep& step, qsizetype index) const
{
    const ProgramStep& model = m_hold.steps[index];
    if (step.isQueued || step.shape == model.shape)
        return !step.isQueued;

    const auto nameOf = [](const auto& command) { return command->words.constFirst(); };
    return model.name() == "EXEC" && !m_twin.shapesOfRun.contains(model.shape) && step.names(m_key)
        && std::ranges::equal(step.commands, model.commands, {}, nameOf, nameOf);
}

// A reentrant lock is released by the last of several equal commands, so the commands are counted.
Task<bool> KeyLateWrites::runUpTo(ProgramRun& run, qsizetype index)
{
    // A program may finish its work first, however early the signal comes.
    const bool needsSignal = m_hold.followsSignal(index);
    if (needsSignal)
        run.endWithSignal(timeToReach(index) + programlimits::shutdown);

    qsizetype predecessors = 0;
    for (qsizetype i = 0; i < index; ++i) {
        if (m_hold.steps[i].shape == m_hold.steps[index].shape && m_hold.followsSignal(i) == needsSignal)
            ++predecessors;
    }

    const SnapshotKey* const usual = m_hold.steps[index].stateBefore(m_key);
    const bool needsTtl = usual && usual->ttlMs >= 0;
    bool hasTtl = false;
    bool hasAcquired = false;
    for (;;) {
        const bool hasStep = co_await run.next();
        if (!hasStep)
            co_return false;
        const bool isCounted = hasAcquired && (!needsSignal || run.trace().signaledAt) && isAlike(run.step(), index);
        if (isCounted && predecessors <= 0 && (hasTtl || !needsTtl))
            co_return true;
        predecessors -= isCounted ? 1 : 0;

        co_await run.pass();
        if (run.step().acquires(m_key) && !std::exchange(hasAcquired, true) && !run.trace().signaledAt)
            planEnd(run, index);
        if (const SnapshotKey* const state = run.step().stateAfter(m_key))
            hasTtl = state->ttlMs >= 0;
    }
}

Milliseconds KeyLateWrites::timeToReach(qsizetype index) const
{
    return timeToProveSkipping(m_hold.steps[index].sentAt() - m_hold.acquisition.sentAt());
}

// The run has just acquired the lock. The user's duration must not end it before the step, and a signal must come
// while it still has the lock.
void KeyLateWrites::planEnd(ProgramRun& run, qsizetype index) const
{
    if (m_hold.followsSignal(index))
        run.endBy(steadyNow() + m_hold.ttl().value_or(programlimits::overtime) / 2);
    else if (m_context.config.duration)
        run.continueUntil(steadyNow() + timeToReach(index));
}

Task<> KeyLateWrites::endLease()
{
    const QList<ProgramKey> keys(1, m_key);
    co_await m_context.sandbox.skipTime();
    co_await m_context.sandbox.remove(keys);
}

bool KeyLateWrites::mayDependOnTime(bool hasReadClock) const
{
    return hasReadClock
        || isNamedAfterPeriod(m_key.name, m_hold.ttl().value_or(Milliseconds(0)), QDateTime::currentDateTime());
}

// The former holder is killed, so that its ports and file locks do not stop the rival. Its command stays in the proxy.
Task<QString> KeyLateWrites::delayWrite(qsizetype write, bool isRepeat)
{
    const ProgramCheck check = checkOf(write);
    co_await resetProgramServer(m_context);
    ProgramRun former(m_context, m_plan);
    const bool isDelayed = co_await runUpTo(former, write);
    former.kill();
    if (!isDelayed)
        co_return missedRunText(former.trace(), m_context.secrets);

    // The former holder may have left a note that the work is done.
    if (isRepeat)
        co_await resetProgramServer(m_context);
    co_await endLease();
    ProgramRun rival(m_context, m_plan);
    const bool isHeld = co_await rival.killWhenHolding(m_key, m_hold.ttl().has_value());
    if (!isHeld)
        co_return missOfRival(rival, check);

    co_await moveRivalToOtherHost(former, rival);

    // A real successor has a later deadline, but two runs of the lab may fall into one second.
    if (m_hasDeadline.value_or(false))
        co_await m_context.sandbox.moveTimes(m_key, TimeShift::Future);

    co_await m_context.trial.sleep(lateWriteDelay);
    const bool hasReadClock = co_await former.passAndWatchClock();
    const ProgramStep& late = former.step();
    const bool hasMissedRival = late.harmTo(m_key) == LockHarm::Unknown || late.reply().isEmpty();
    if (!hasMissedRival && !late.reply().startsWith("-NOSCRIPT")) {
        judgeDelayedWrite(check, former, rival, hasReadClock);
        co_return QString();
    }

    QString cause = StressText::tr("The delayed command did not run while the second run held the lock.");
    if (hasMissedRival && m_hold.ttl().value_or(Milliseconds::max()) > shortestTestableTtl)
        co_return cause;
    m_checks.skip(check, cause);
    co_return QString();
}

// A rival that is refused has met something that the skipped time did not remove.
QString KeyLateWrites::missOfRival(const ProgramRun& rival, ProgramCheck check)
{
    const ProgramSteps& steps = rival.trace().steps;
    const auto acquires = [this](const ProgramStep& step) { return step.acquires(m_key); };
    const bool isRefused = std::ranges::count(steps, m_hold.acquisition.shape, &ProgramStep::shape) > 0
        && std::ranges::none_of(steps, acquires);
    if (!isRefused && !isLockedOut(rival.trace(), m_context.first, m_key))
        return missedRunText(rival.trace(), m_context.secrets);

    m_checks.skip(check, StressText::tr("No second run acquired the lock after it had expired."));
    return {};
}

// All runs share one host name, but real instances may not.
Task<> KeyLateWrites::moveRivalToOtherHost(const ProgramRun& former, const ProgramRun& rival)
{
    const SnapshotKey held = *rival.step().stateAfter(m_key);
    const QByteArray foreign = withOtherHostName(held.parts.value(0));
    const SnapshotKey token = ProgramHold::of(former.trace(), m_key).token();
    const bool sharesToken = m_hasDeadline.value_or(false) ? hasSameOwnerName(held, token) : held.dump == token.dump;
    m_isRivalOnOtherHost = sharesToken && held.type == "string" && foreign != held.parts.value(0);
    if (m_isRivalOnOtherHost)
        co_await m_context.sandbox.overwrite(m_key, foreign);
}

void KeyLateWrites::judgeDelayedWrite(
    ProgramCheck check, const ProgramRun& former, const ProgramRun& rival, bool hasReadClock)
{
    const ProgramStep& late = former.step();
    if (const std::optional<ProgramRejection> rejection = ProgramRejection::ofRival(former.trace(), m_key))
        return m_checks.block(check, rejection->text(former.trace(), m_context.sandbox.version(), m_context.secrets));
    const LockHarm harm = harmOfLateWrite(late, m_key);
    const bool hasLaterDeadline = m_hasDeadline.value_or(false);
    if (harm == LockHarm::None && m_isRivalOnOtherHost && !hasLaterDeadline)
        return m_checks.remark(check, StressText::tr("Holders on one host share a token"),
            StressText::tr("Only the host name tells holders apart, so two instances on one host can change each "
                           "other's lock."),
            StressText::tr("Add a random part to the token for each acquisition."));
    if (harm == LockHarm::None) {
        m_successor = rival.step();
        return m_checks.pass(check);
    }

    const ProgramHold first = ProgramHold::of(former.trace(), m_key);
    const ProgramHold second = ProgramHold::of(rival.trace(), m_key);
    const bool sharesToken = !late.blindlyWritten.contains(m_key.name) && !m_isRivalOnOtherHost && !hasLaterDeadline
        && first.token().dump == second.token().dump;
    const bool isConstant = first.token().dump == m_hold.token().dump && first.token().dump == m_twin.token().dump
        && !second.hasDerivedToken();
    const bool sharesGeneration = hasLaterDeadline && meetsRepeatedGeneration(late, first);
    if (mayDependOnTime(hasReadClock) || (sharesToken && !isConstant) || sharesGeneration)
        return m_checks.skip(check, StressText::tr("The result may depend on the time that the lab skipped."));

    const bool isRelease = check == ProgramCheck::LateRelease;
    const ProgramSteps& sent = former.trace().steps;
    const auto previous
        = std::find_if(sent.rbegin() + 1, sent.rend(), [this](const ProgramStep& step) { return step.names(m_key); });
    const bool hasCompared = previous->name().endsWith("GET");

    m_checks.noteAcquisition(programA, first.acquisition);
    if (hasCompared)
        m_checks.noteCommands(programA, StressText::tr("%1 reads the token."), { *previous });
    m_checks.noteFault(programA, StressText::tr("%1's next command on the lock is delayed."));
    m_checks.noteWait(leaseEndText());
    m_checks.noteAcquisition(programB, second.acquisition);
    m_checks.noteCommands(programA, StressText::tr("%1's command arrives."), { late },
        isRelease ? CheckStep::Hold::Ends : CheckStep::Hold::Unchanged);
    m_checks.noteWait(harmText(harm).arg(checkClientName(programB)));

    const Mistake separate = isRelease ? Mistake::ReleaseNotAtomic : Mistake::RenewalNotAtomic;
    const Mistake unchecked = isRelease ? Mistake::UncheckedRelease : Mistake::UncheckedRenewal;
    const Mistake withOwnToken = hasCompared ? separate : unchecked;
    m_checks.convict(check, sharesToken ? Mistake::SharedToken : withOwnToken, isConstant && !sharesToken);
}

/// The last and the first step from which the write may take its token. WATCH counts, because a change that follows it
/// only aborts the transaction.
QList<qsizetype> KeyLateWrites::readsBefore(qsizetype write) const
{
    QList<qsizetype> reads;
    bool isWatching = false;
    for (qsizetype i = 0; i < write; ++i) {
        if (m_hold.followsSignal(i) != m_hold.followsSignal(write))
            continue;

        const ProgramStep& step = m_hold.steps[i];
        const bool watches = step.name() == "WATCH" && step.names(m_key);
        if (watches || (!isWatching && returnsLockValue(step, m_key)))
            reads.append(i);
        isWatching = watches || (isWatching && step.name() != "EXEC" && step.name() != "UNWATCH");
    }
    return reads.size() > 1 ? QList<qsizetype> { reads.last(), reads.first() } : reads;
}

// The run has to stay alive to act on what it reads, so the lab writes the value of an earlier rival.
Task<QString> KeyLateWrites::delayRead(qsizetype read, qsizetype write)
{
    co_await resetProgramServer(m_context);
    ProgramRun former(m_context, m_plan);
    const bool isDelayed = co_await runUpTo(former, read);
    if (!isDelayed)
        co_return missedRunText(former.trace(), m_context.secrets);

    const SnapshotKey placed = withLastingTtl(*m_successor->stateAfter(m_key));
    const bool hasDeadline = m_hasDeadline.value_or(false);
    if (!hasDeadline && placed.dump == ProgramHold::of(former.trace(), m_key).token().dump)
        co_return QString();
    co_await endLease();
    co_await m_context.sandbox.restore(placed);
    if (hasDeadline)
        co_await m_context.sandbox.moveTimes(m_key, TimeShift::Future);
    co_await former.pass();

    const ProgramStep reading = former.step();
    const auto usualDelay = m_hold.steps[write].sentAt() - m_hold.steps[read].sentAt();
    const SteadyTime end = steadyNow() + timeToProveSkipping(usualDelay) + delayedReadMargin;
    former.endBy(end);
    if (m_context.config.duration)
        former.continueUntil(end);

    for (;;) {
        // After a new attempt to acquire, the run may rightly replace a lock whose holder is dead.
        const bool hasStep = co_await former.next();
        const bool isWrite = hasStep && isAlike(former.step(), write);
        if (!hasStep || (!isWrite && former.step().shape == m_hold.attemptShape()))
            co_return QString();
        if (!isWrite) {
            co_await former.pass();
            continue;
        }

        const bool hasReadClock = co_await former.passAndWatchClock();
        const LockHarm harm = harmOfLateWrite(former.step(), m_key);
        if (harm == LockHarm::None || harm == LockHarm::Unknown)
            continue;

        const bool looksExpired
            = !hasDeadline && mayHoldTime(placed) && placed.expiresAtMs < QDateTime::currentMSecsSinceEpoch();
        if (mayDependOnTime(hasReadClock) || looksExpired)
            m_checks.skip(checkOf(write), StressText::tr("The result may depend on the time that the lab skipped."));
        else
            convictAfterRead(checkOf(write), former, reading);
        m_successor.reset();
        co_return QString();
    }
}

void KeyLateWrites::convictAfterRead(ProgramCheck check, const ProgramRun& former, const ProgramStep& read)
{
    const bool isRelease = check == ProgramCheck::LateRelease;
    m_checks.noteAcquisition(programA, ProgramHold::of(former.trace(), m_key).acquisition);
    m_checks.noteFault(programA, StressText::tr("%1's next command on the lock is delayed."));
    m_checks.noteWait(leaseEndText());
    m_checks.noteAcquisition(programB, *m_successor);
    m_checks.noteCommands(programA, StressText::tr("%1's command arrives."), { read });
    m_checks.noteCommands(programA, StressText::tr("%1 sends further commands."), { former.step() },
        isRelease ? CheckStep::Hold::Ends : CheckStep::Hold::Unchanged);
    m_checks.noteWait(harmText(harmOfLateWrite(former.step(), m_key)).arg(checkClientName(programB)));

    const MistakeText text { StressText::tr("The program accepts whatever token it finds in Redis, so it changes the "
                                            "next holder's lock."),
        StressText::tr("Keep the token that the acquisition wrote, and compare the lock with that token.") };
    m_checks.convict(check, text);
}

} // namespace lockscope
