// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/otherholder.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QSysInfo>

#include <algorithm>

namespace lockscope {

namespace {

/// Separates the expiry times that two holders set by more than a snapshot's tolerance.
constexpr Milliseconds expirySeparation { 25 };
/// No test has enough runs to count this far.
constexpr qint64 laterCount = 1000;

const QRegularExpression& wholeNumberPattern()
{
    static const QRegularExpression number(QStringLiteral(R"((?<![[:alnum:]$*])(?<!\d\.)0*\d{1,9}(?![[:alnum:]]))"));
    return number;
}

QByteArray withOtherHostName(const QByteArray& token)
{
    static const QString host = QSysInfo::machineHostName().section(u'.', 0, 0);
    static const QRegularExpression word(
        QStringLiteral("(?<![[:alnum:]])%1(?![[:alnum:]])").arg(QRegularExpression::escape(host)));
    return host.isEmpty() ? token : QString::fromLatin1(token).replace(word, host + u'2').toLatin1();
}

/// A number may be a process ID if `other`, the lock of another run, lacks it. The length stays, because a serialized
/// value may state it.
QByteArray withLiveProcess(QByteArray value, const SnapshotKey& other)
{
    static const QByteArray liveProcess = QByteArray::number(QCoreApplication::applicationPid());
    const QByteArray constants = other.parts.join(' ') + ' ' + other.numbers;
    for (const QRegularExpressionMatch& match : wholeNumberPattern().globalMatch(QString::fromLatin1(value))) {
        if (match.capturedLength() == liveProcess.size() && !constants.contains(match.captured().toLatin1()))
            value.replace(match.capturedStart(), liveProcess.size(), liveProcess);
    }
    return value;
}

/// The numbers that the server has counted for the run. They repeat in the lab, which deletes the counters.
QSet<qint64> countsOfHold(const ProgramHold& hold)
{
    QByteArrayList texts;
    for (const ProgramStep& step : hold.earlier) {
        if (step.shape.contains("INCR") || isScriptCall(step.name()))
            texts += step.reply();
    }
    if (hold.acquisition.mayCompare && !hold.acquisition.words().contains(hold.token().parts.first())) {
        texts += hold.acquisition.reply();
        for (const SnapshotKey& state : hold.acquisition.after.keys)
            texts += state.name == hold.key.name ? QByteArrayList() : state.parts;
    }

    QSet<qint64> counts;
    for (const QRegularExpressionMatch& match : wholeNumberPattern().globalMatch(QString::fromLatin1(texts.join(' '))))
        counts.insert(match.captured().toLongLong());
    return counts;
}

QByteArray withLaterCounts(QByteArray value, const QSet<qint64>& counts)
{
    for (const QRegularExpressionMatch& match : wholeNumberPattern().globalMatch(QString::fromLatin1(value))) {
        if (const qint64 count = match.captured().toLongLong(); counts.contains(count))
            return value.replace(match.capturedStart(), match.capturedLength(),
                QByteArray::number(count + laterCount).rightJustified(match.capturedLength(), '0'));
    }
    return value;
}

bool readsKeyOfHolder(const ProgramTrace& run, const ProgramKey& key)
{
    return std::ranges::any_of(run.steps, [&key](const ProgramStep& step) {
        return step.names(key) && (!step.hasWriteCommand || step.mayCompare || step.isSwap);
    });
}

/// The other keys that the run wrote before its release, each with its first value.
QHash<ProgramKey, SnapshotKey> keysWrittenWithLock(const ProgramHold& hold)
{
    QHash<ProgramKey, SnapshotKey> written;
    const ProgramSteps steps = hold.earlier + ProgramSteps { hold.acquisition } + hold.steps;
    for (const ProgramStep& step : steps) {
        for (const SnapshotKey& state : step.after.keys) {
            const ProgramKey key = programKeyOf(state);
            const bool isOtherLock = step.isConditional && step.acquires(key) && !step.names(hold.key);
            const bool isInTime = step.sentAt() < hold.releasedAt() && !written.contains(key);
            if (key != hold.key && step.hasWritten() && isInTime && !isOtherLock && !state.dump.isEmpty())
                written.insert(key, state);
        }
    }
    return written;
}

} // namespace

bool OtherHolder::learnCompanions(const ProgramTrace& refused)
{
    const ProgramSteps steps = ProgramSteps { m_hold.acquisition } + m_hold.steps;
    const QHash<ProgramKey, SnapshotKey> written = keysWrittenWithLock(m_hold);
    for (const SnapshotKey& state : written) {
        const ProgramKey key = programKeyOf(state);
        const bool isHeartbeat
            = state.ttlMs >= 0 && key.name.contains(m_lock.parts.first()) && m_hold.token().dump != m_twin.token().dump;
        const bool isSignOfLife = (isHeartbeat || mayHoldTime(state)) && readsKeyOfHolder(refused, key);
        const auto namesBoth = [&](const ProgramStep& step) { return step.names(key) && step.names(m_hold.key); };
        const auto readsToken
            = [&](const ProgramStep& step) { return step.names(key) && m_hold.readsCopyOfToken(step, m_twin); };
        if (isSignOfLife)
            m_signsOfLife.append(key);
        if (isSignOfLife || std::ranges::any_of(steps, namesBoth) || std::ranges::any_of(steps, readsToken))
            m_companions.append(state);
    }
    return !m_signsOfLife.isEmpty();
}

QList<LockStart> OtherHolder::startsFor(const ProgramTrace& refused) const
{
    const QByteArray value = m_lock.parts.join(' ') + ' ' + m_lock.numbers;
    const bool showsAge = mayHoldTime(m_lock) || withLiveProcess(value, m_twin.token()) != value;
    const ProgramSteps steps = refused.stepsOn(m_key);
    const auto looksAgain = [this](const ProgramStep& step) {
        return step.stateBefore(m_key) && step.shape != m_hold.attemptShape() && !step.mayWrite(m_key);
    };
    const ProgramStep* const first = refused.find(m_hold.attemptShape());
    const auto retriesDifferently = [first](const ProgramStep& step) {
        return first && step.sentAt() > first->sentAt() && step.isConditional && step.mayDelete.isEmpty()
            && first->isConditional && step.words() != first->words();
    };

    QList<LockStart> starts;
    if (!m_signsOfLife.isEmpty() || (showsAge && readsKeyOfHolder(refused, m_key)))
        starts += LockStart::Stale;
    if (m_lock.ttlMs >= 0 && std::ranges::any_of(steps, &ProgramStep::mayReadTtl))
        starts += LockStart::Expiring;
    if (std::ranges::any_of(steps, looksAgain) || std::ranges::any_of(steps, retriesDifferently))
        starts += LockStart::Freed;
    return starts;
}

bool OtherHolder::isNamedAfterHost() const
{
    const auto namesHost = [this](const QByteArray& part) {
        const QByteArray value = m_lock.type == "string" ? part : part.mid(part.indexOf(' ') + 1);
        return withOtherHostName(value) != value;
    };
    return hasSameOwnerName(m_lock, m_twin.token()) && std::ranges::any_of(m_lock.parts, namesHost);
}

Task<> OtherHolder::write(SnapshotKey key, ProgramSandbox::ValueChange change)
{
    m_context.placedKeys.insert(programKeyOf(key));
    co_await m_context.sandbox.restore(key);
    co_await m_context.sandbox.changeValues(programKeyOf(key), change);
}

Task<> OtherHolder::place(Meeting meeting, Milliseconds shortestTtl, const SnapshotKey* usual)
{
    const bool isScheduled = meeting != Meeting::FirstAttempt;

    // A deadline must not pass while a run waits. The time in a key that is written only once may name a period.
    const auto rewrites = [this](const ProgramStep& step) { return step.mayWrite(m_hold.key); };
    auto shift = std::chrono::floor<std::chrono::seconds>(steadyNow() - m_hold.acquisition.sentAt());
    if (isScheduled || !m_signsOfLife.isEmpty() || std::ranges::any_of(m_hold.steps, rewrites))
        shift += lastingLease;

    const bool changesHost = isScheduled && isNamedAfterHost();
    const QSet<qint64> counts = countsOfHold(m_hold) & countsOfHold(m_twin);
    const ProgramSandbox::ValueChange refresh = [&](const QByteArray& old) {
        const QByteArray value = withMovedTimes(withLiveProcess(withLaterCounts(old, counts), m_twin.token()), shift);
        return changesHost ? withOtherHostName(value) : value;
    };

    for (const SnapshotKey& original : std::as_const(m_companions)) {
        SnapshotKey companion = original;
        const QByteArray& token = m_lock.parts.constFirst();
        const ProgramKey key = programKeyOf(companion);
        const bool isSignOfLife = m_signsOfLife.contains(key);
        const bool isCounter = companion.parts.value(0).toLongLong() > 0 && !mayHoldTime(companion);
        if (isSignOfLife && !mayHoldTime(companion))
            companion.name.replace(token, refresh(token));

        // A fencing counter never goes back.
        const ProgramSandbox::ValueChange count
            = [](const QByteArray& value) { return QByteArray::number(value.toLongLong() + 1); };
        if (isCounter && !isSignOfLife && isScheduled)
            co_await m_context.sandbox.changeValues(key, count);
        else if (isSignOfLife || isScheduled)
            co_await write(withTtlOfAtLeast(companion, lastingLease), refresh);
    }

    const auto leavesUsual = [&](const ProgramStep& step) {
        return usual && step.stateAfter(m_key) && step.stateAfter(m_key)->dump == usual->dump;
    };
    const bool isShared = std::ranges::any_of(m_context.first.steps, leavesUsual)
        && std::ranges::any_of(m_context.second.steps, leavesUsual) && m_hold.token().dump != m_twin.token().dump;
    SnapshotKey lock = isShared ? *usual : m_lock;
    if (meeting == Meeting::Waning)
        lock.ttlMs = shortestTtl.count();
    else if (usual && usual->ttlMs >= 0 && lock.ttlMs >= 0)
        lock.ttlMs = usual->ttlMs;
    co_await write(withTtlOfAtLeast(lock, shortestTtl), refresh);
    co_await m_context.trial.sleep(expirySeparation);
}

Task<> OtherHolder::placeStale(SnapshotKey lock, bool isAlive)
{
    const ProgramSandbox::ValueChange age = [this, isAlive](const QByteArray& value) {
        return withMovedTimes(isAlive ? withLiveProcess(value, m_twin.token()) : value, longAgo);
    };
    for (const SnapshotKey& companion : std::as_const(m_companions)) {
        if (mayHoldTime(companion))
            co_await write(withTtlOfAtLeast(companion, lastingLease), age);
    }
    co_await write(withTtlOfAtLeast(lock, lastingLease), age);
}

} // namespace lockscope
