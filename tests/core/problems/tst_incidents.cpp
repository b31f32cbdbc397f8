// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/criticalproblems.h"
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "problems/announcedhistory.h"
#include "problems/incidentfile.h"
#include "problems/incidentstate.h"
#include "problems/watchedproblems.h"
#include "reports/diagnosis/pastincidents.h"
#include "support/buildpaths.h"
#include "support/steppedclock.h"

#include <QTemporaryDir>
#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

/// From the deltas of a watch to the stored incidents, on a virtual clock.
class IncidentsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void incidentEndsWithItsHold_data();
    void incidentEndsWithItsHold();
    void nextHoldWithTheSameTokenIsAnotherIncident();
    void theFileFollowsAGrowingIncident();
    void outageEndsNoIncident();
    void aClockChangeKeepsTheDurationAndTheEnding();
    void aDeadlockIsOneIncidentUntilItIsBroken();
    void restartContinuesTheIncident();
    void aHoldThatEndedDuringARestartIsNotStillHeld();
    void lostLocksAreOneIncident();
    void aRestartKeepsTheMetricOfALoss();
    void aRecorderContinuesTheIncidentsOfAnotherAddress();
    void anIncidentContinuesOnARestartedServer();
    void everyFiringAlertHasAnIncident();
    void anAlertSharesTheIncidentOfItsProblem();
    void oldIncidentsAreDeleted();
    void fileOfVersionOneOpens();
    void laterVersionIsKept();
    void workersThatStopTogetherAreOneIncident();
    void aSurvivorThatKeepsItsLocksIsAnotherIncident();
    void aWarningOfATraceIsAnIncident();
    void anIncidentIsConfirmedWithItsProblem();
    void returningWaitersContinueTheIncident();
    void aRestartedHolderRemainsAHungOne();
    void theFileFollowsAGrowingLoss();
    void switchingTheRecordingKeepsTheIncident();
    void aWatchThatTakesOverContinuesTheIncident_data();
    void aWatchThatTakesOverContinuesTheIncident();
    void aWatchThatTakesOverKeepsAnEndedIncident_data();
    void aWatchThatTakesOverKeepsAnEndedIncident();
    void aWatchThatTakesOverRepeatsNoLoss();
    void eachFlushIsOneProblemAndOneIncident();

private:
    void restart(const IncidentWriter::IncidentSource& others = {});
    void startStoring(const IncidentWriter::IncidentSource& others = {});
    void loseInFlush(const QByteArray& prefix, int locks);
    [[nodiscard]] QString recording() const { return m_folder->filePath(QStringLiteral("shop.lockrec")); }
    [[nodiscard]] QList<RecordedIncident> stored() const { return readIncidents(incidentFileOf(recording())).value(); }
    [[nodiscard]] qint64 nowMs() const { return m_clock.wallNow().toMSecsSinceEpoch() + m_wallSetMs; }
    void send(LockDelta delta, LinkState link = LinkState::Ready);
    void pass(std::chrono::seconds time);
    void block(); ///< a hold of ten minutes with three waiters
    void end(LockEventKind kind, bool isForced = false);
    void writeFile(const QByteArray& text) const;

    SteppedClock m_clock;
    qint64 m_wallSetMs = 0;
    QByteArray m_runId; // empty: the status names no server
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<WatchedProblems> m_log;
    LockRecord m_lock;
};

void IncidentsTest::init()
{
    m_lock = LockRecord();
    m_wallSetMs = 0;
    m_runId.clear();
    m_folder = std::make_unique<QTemporaryDir>();
    restart();
}

void IncidentsTest::restart(const IncidentWriter::IncidentSource& others)
{
    m_log = std::make_unique<WatchedProblems>(m_clock);
    startStoring(others);
}

void IncidentsTest::startStoring(const IncidentWriter::IncidentSource& others)
{
    m_log->startStoring(std::make_unique<IncidentWriter>(recording(), RecordingLimits(), others));
}

void IncidentsTest::send(LockDelta delta, LinkState link)
{
    delta.status.link = link;
    delta.status.completeness.complete = link == LinkState::Ready;
    if (!m_runId.isEmpty())
        delta.status.nodes.emplace_back().identity.runId = m_runId;
    m_log->followClock({ m_clock.now(), nowMs() });
    m_log->take(delta);
    pass(1s);
}

void IncidentsTest::pass(std::chrono::seconds time)
{
    for (; time > 0s; --time) {
        m_clock.advance(1s);
        m_log->setOwnsRecording(true);
        m_log->update({ m_clock.now(), nowMs() }, false);
        m_log->save();
    }
}

void IncidentsTest::block()
{
    m_lock.id = { 1, m_lock.id.generation + 1 };
    m_lock.key = "lock:billing:\xff";
    m_lock.token = "worker-7:4711";
    m_lock.family = FamilyRegistry::instance().byName("plain");
    m_lock.confidence = 1.0F;
    m_lock.acquiredAt = m_lock.firstSeen = m_clock.now() - 10min;
    m_lock.verifiedAt = m_clock.now();
    m_lock.deadline = m_clock.now() + 1h;
    m_lock.extras.set(&LockExtras::waiters, 3);
    LockDelta delta;
    delta.changed = { m_lock };
    send(delta);
}

void IncidentsTest::end(LockEventKind kind, bool isForced)
{
    LockDelta delta;
    delta.removed = { m_lock.id };
    LockEvent& event = delta.events.emplace_back();
    event.kind = kind;
    event.atMs = nowMs();
    event.key = m_lock.key;
    event.token = m_lock.token;
    event.hasToken = true;
    event.forced = isForced;
    event.forcedBy = isForced ? QStringLiteral("anna@ops-1") : QString();
    send(delta);
}

void IncidentsTest::writeFile(const QByteArray& text) const
{
    QFile file(incidentFileOf(recording()));
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) == text.size());
}

void IncidentsTest::incidentEndsWithItsHold_data()
{
    QTest::addColumn<int>("ending");
    for (const HoldEnd ending : { HoldEnd::Released, HoldEnd::Forced, HoldEnd::Expired })
        QTest::newRow(holdEndName(ending).data()) << int(ending);
}

void IncidentsTest::incidentEndsWithItsHold()
{
    QFETCH(const int, ending);
    block();
    QCOMPARE(stored().size(), 1);
    pass(2min);
    QCOMPARE(stored().constFirst().endedMs, 0);
    const qint64 endedMs = nowMs();
    end(HoldEnd(ending) == HoldEnd::Expired ? LockEventKind::Expired : LockEventKind::Released,
        HoldEnd(ending) == HoldEnd::Forced);
    pass(10min);
    QCOMPARE(stored().size(), 1);
    const RecordedIncident incident = stored().constFirst();
    QCOMPARE(incident.kind, ProblemKind::Blocking);
    QCOMPARE(incident.keys, QByteArrayList { m_lock.key });
    QVERIFY(incident.startedMs > 0 && incident.startedMs <= endedMs - 120'000);
    QCOMPARE(incident.endedMs, endedMs);
    QCOMPARE(incident.ending, HoldEnd(ending));
    QCOMPARE(incident.waiters, 3);
    const QString holder = pastIncidentLines(incident).value(1).second;
    QVERIFY2(holder.contains(u"worker-7") && holder.contains(tokenFingerprint(m_lock.token)), qPrintable(holder));
    QCOMPARE(holder.contains(u"anna@ops-1"), HoldEnd(ending) == HoldEnd::Forced);
    QFile file(incidentFileOf(recording()));
    QVERIFY(file.open(QIODevice::ReadOnly) && !file.readAll().contains(m_lock.token));
}

void IncidentsTest::nextHoldWithTheSameTokenIsAnotherIncident()
{
    block();
    end(LockEventKind::Released);
    block();
    const QList<RecordedIncident> incidents = stored();
    QCOMPARE(incidents.size(), 2);
    QVERIFY(incidents[0].endedMs != 0 && incidents[1].endedMs == 0);
}

void IncidentsTest::aDeadlockIsOneIncidentUntilItIsBroken()
{
    block();
    LockRecord other = m_lock;
    other.key = "lock:other";
    IncidentTracker tracker;
    const auto see = [&tracker](Rule rule, const std::vector<std::vector<SharedLock>>& problems) {
        ProblemReport report;
        for (const std::vector<SharedLock>& locks : problems) {
            Problem& problem
                = report.problems.emplace_back(Problem::of(rule, TraceSeverity::Critical, TraceCertainty::Observed));
            problem.locks = locks;
            problem.keys = { locks.front()->key };
        }
        tracker.update(report);
    };
    see(Rule::NoHandover, { { m_lock }, { other } });
    see(Rule::WaitCycle, { { m_lock, other } });
    see(Rule::RenewalsStopped, { { m_lock } });
    QCOMPARE(tracker.incidents().size(), 1);
    QCOMPARE(tracker.incidents().constFirst().kind, ProblemKind::Deadlock);

    LockDelta delta;
    LockEvent& release = delta.events.emplace_back();
    release.kind = LockEventKind::Released;
    release.key = other.key;
    tracker.take(delta);
    see(Rule::NoHandover, { { m_lock } });
    QCOMPARE(tracker.incidents().size(), 1);
    see(Rule::RenewalsStopped, { { m_lock } });
    QCOMPARE(tracker.incidents().size(), 2);
}

void IncidentsTest::theFileFollowsAGrowingIncident()
{
    block();
    for (quint32 count = 2; count < 5; ++count) {
        m_lock.id.slot = count;
        m_lock.key = "lock:billing:" + QByteArray::number(count);
        LockDelta delta;
        delta.changed = { m_lock };
        send(delta);
        // Only an older incident is saved less often.
        if (count == 4)
            pass(3s);
        QCOMPARE(stored().size(), 1);
        QCOMPARE(stored().constFirst().keyCount, count);
        if (count == 3)
            pass(1min);
    }
}

void IncidentsTest::outageEndsNoIncident()
{
    block();
    LockDelta forgotten;
    forgotten.reset = true;
    send(forgotten, LinkState::Lost);
    pass(5min);
    QCOMPARE(stored().constFirst().endedMs, 0);
    send({});
    pass(1min);
    QVERIFY(stored().constFirst().endedMs != 0);
    QCOMPARE(stored().constFirst().ending, HoldEnd::Unknown);
}

void IncidentsTest::restartContinuesTheIncident()
{
    block();
    restart();
    m_clock.advance(1min);
    block();
    end(LockEventKind::Released);
    QCOMPARE(stored().size(), 1);
    QCOMPARE(stored().constFirst().ending, HoldEnd::Released);
}

void IncidentsTest::aHoldThatEndedDuringARestartIsNotStillHeld()
{
    block();
    LockRecord second = m_lock;
    second.id = { 2, 1 };
    second.key = "lock:billing:mail";
    LockDelta both;
    both.changed = { m_lock, second };
    send(both);
    pass(30s);
    QCOMPARE(stored().value(0).holds.size(), 2);
    restart();
    pass(1s);
    LockDelta first;
    first.changed = { m_lock };
    send(first);
    const RecordedIncident incident = stored().value(0);
    QCOMPARE(incident.endedMs, 0);
    QCOMPARE(incident.holds.value(0).ending, HoldEnd::StillHeld);
    QCOMPARE(incident.holds.value(1).ending, HoldEnd::Unknown);
}

void IncidentsTest::lostLocksAreOneIncident()
{
    pass(1s);
    LockDelta delta;
    for (int i = 0; i < 30; ++i) {
        LockEvent& event = delta.events.emplace_back();
        event.kind = LockEventKind::Forgotten;
        event.loss = LossCause::Restart;
        event.atMs = nowMs();
        event.key = "lock:payout:" + QByteArray::number(i);
    }
    send(delta);
    QCOMPARE(stored().size(), 1);
    const RecordedIncident incident = stored().constFirst();
    QCOMPARE(std::tuple(incident.kind, incident.loss, incident.ending),
        std::tuple(ProblemKind::Lost, LossCause::Restart, HoldEnd::Lost));
    QCOMPARE(incident.keyCount, 30);
}

void IncidentsTest::aRestartKeepsTheMetricOfALoss()
{
    const auto losses = [this] { return criticalProblemCounts(m_log->report()).at(AlertCondition::Lost); };
    m_runId = "first";
    pass(1s);
    LockDelta flush;
    LockEvent& event = flush.events.emplace_back();
    event.kind = LockEventKind::Forgotten;
    event.loss = LossCause::Flush;
    event.atMs = nowMs();
    event.key = "lock:payout";
    send(flush);
    QCOMPARE(losses(), 1);

    for (const char* runId : { "first", "other", "first" }) {
        restart();
        pass(1s);
        QCOMPARE(losses(), 1);
        m_runId = runId;
        send({});
        QCOMPARE(losses(), m_runId == "first" ? 1 : 0);
    }
    pass(9min);
    QCOMPARE(losses(), 1);
    pass(1min);
    QCOMPARE(losses(), 0);
}

void IncidentsTest::aRecorderContinuesTheIncidentsOfAnotherAddress()
{
    m_runId = "first";
    block();
    const QList<RecordedIncident> outdated = stored();
    pass(5s);
    end(LockEventKind::Released);
    LockDelta flush;
    LockEvent& event = flush.events.emplace_back();
    event.kind = LockEventKind::Forgotten;
    event.loss = LossCause::Flush;
    event.atMs = nowMs();
    event.key = "lock:payout";
    send(flush);
    const QList<RecordedIncident> latest = stored();

    // Either address can have the more recent entries.
    for (const auto& [own, other] : { std::pair(outdated, latest), std::pair(latest, outdated) }) {
        QVERIFY(saveIncidents(incidentFileOf(recording()), own, mostIncidentFileBytes));
        restart([incidents = other](const QList<ServerIdentity>&) { return incidents; });
        pass(1s);
        send({});
        QCOMPARE(criticalProblemCounts(m_log->report()).at(AlertCondition::Lost), 1);
        QCOMPARE(stored().size(), 2);
        QCOMPARE(stored().constFirst().ending, HoldEnd::Released);
    }
}

/// The token could recur, so nothing but the incident itself connects the two servers.
void IncidentsTest::anIncidentContinuesOnARestartedServer()
{
    m_runId = "first";
    block();
    const RecordedIncident before = stored().constFirst();
    m_runId = "second";
    const ServerLineage restarted { .present = { { .runId = m_runId } } };
    send({}, LinkState::Connecting);
    pass(1min);
    QCOMPARE(restarted.originOf(stored().constFirst().servers), ServerOrigin::OtherServer);

    LockDelta confirmed;
    confirmed.changed = { m_lock };
    send(confirmed);
    QCOMPARE(stored().size(), 1);
    QCOMPARE(restarted.originOf(stored().constFirst().servers), ServerOrigin::ThisServer);
    QVERIFY(areOfOneServer(before, stored().constFirst(), restarted));
}

void IncidentsTest::everyFiringAlertHasAnIncident()
{
    for (const Rule label : { Rule::NoHandover, Rule::LongerThanPeers, Rule::NoTtl, Rule::HolderGone,
             Rule::RenewalsStopped, Rule::RepeatedExpiry, Rule::DroppedByServer, Rule::Misuse }) {
        init();
        m_lock.id = { 1, 1 };
        m_lock.key = "lock:feed";
        m_lock.token = "worker-7:4711";
        m_lock.firstSeen = m_lock.verifiedAt = m_clock.now();
        const bool isEvent = label == Rule::RepeatedExpiry || label == Rule::DroppedByServer || label == Rule::Misuse;
        m_log->take(
            QList<FiringAlert> { { QStringLiteral("mine"), label, TraceSeverity::Warning, m_lock, nowMs(), isEvent } });
        pass(3s);
        QCOMPARE(stored().size(), 1);
        QCOMPARE(stored().constFirst().alerts, QStringList { QStringLiteral("mine") });
        QCOMPARE(stored().constFirst().endedMs != 0, isEvent);
        QVERIFY(stored().constFirst().isAlertOnly);
        QVERIFY(m_log->report().problems.empty());
        // The rules learn of the release later than the recorder does.
        end(LockEventKind::Released);
        pass(2s);
        QCOMPARE(stored().size(), 1);
        QVERIFY(isEvent || stored().constFirst().ending == HoldEnd::Released);
    }
}

void IncidentsTest::anAlertSharesTheIncidentOfItsProblem()
{
    block();
    const QList<FiringAlert> firing { { QStringLiteral("mine"), Rule::NoHandover, TraceSeverity::Info, m_lock,
        nowMs() } };
    m_log->take(firing);
    pass(2min);
    QCOMPARE(stored().size(), 1);
    QCOMPARE(stored().constFirst().alerts, QStringList { QStringLiteral("mine") });
    QVERIFY(!stored().constFirst().isAlertOnly);

    end(LockEventKind::Released);
    pass(1min);
    QCOMPARE(stored().size(), 1);
    QCOMPARE(stored().constFirst().ending, HoldEnd::Released);
}

void IncidentsTest::oldIncidentsAreDeleted()
{
    block();
    end(LockEventKind::Released);
    m_clock.advance(RecordingLimits().age - 1min);
    pass(1s);
    QCOMPARE(stored().size(), 1);
    pass(2min);
    QCOMPARE(stored().size(), 0);
}

void IncidentsTest::fileOfVersionOneOpens()
{
    QVERIFY(
        QFile::copy(sourceDir("/tests/core/recording/samples/version1.incidents.json"), incidentFileOf(recording())));
    const RecordedIncident incident = stored().value(0);
    QCOMPARE(incident.kind, ProblemKind::Abandoned);
    QCOMPARE(incident.severity, TraceSeverity::Critical);
    QCOMPARE(incident.database, 2);
    QCOMPARE(incident.keys, QByteArrayList { "lock:\xff" });
    QCOMPARE(incident.ending, HoldEnd::Forced);
    QCOMPARE(incident.holds.value(0).owner.value(0).value, u"web-1");
    QCOMPARE(incident.holds.value(0).client.value_or(TracedClient()).name, "billing");
}

void IncidentsTest::laterVersionIsKept()
{
    writeFile(R"({"version":2})");
    block();
    QVERIFY(!readIncidents(incidentFileOf(recording())));
    writeFile("{damaged");
    restart();
    block();
    QCOMPARE(stored().size(), 1);
}

void IncidentsTest::workersThatStopTogetherAreOneIncident()
{
    const auto abandon = [this](const char* key, SteadyTime acquiredAt) {
        m_lock = LockRecord();
        m_lock.id = { quint32(key[5]), 1 };
        m_lock.key = m_lock.token = key;
        m_lock.confidence = 1.0F;
        m_lock.acquiredAt = m_lock.firstSeen = acquiredAt;
        m_lock.verifiedAt = m_clock.now();
        m_lock.deadline = m_clock.now() + 1h;
        LockDoubts doubts;
        doubts.usualHoldMs = 200;
        doubts.usualHolds = 500;
        m_lock.extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(doubts));
        LockDelta delta;
        delta.changed = { m_lock };
        send(delta);
        pass(5s);
    };
    const SteadyTime stop = m_clock.now() - 30s;
    abandon("lock:a", stop);
    end(LockEventKind::Expired);
    pass(5s);
    QVERIFY(stored().value(0).endedMs != 0);
    abandon("lock:b", stop - 4s);
    abandon("lock:c", stop - 8s);
    abandon("lock:d", stop + 20s);
    const QList<RecordedIncident> all = stored();
    QCOMPARE(all.size(), 2);
    QCOMPARE(all[0].keys.join(' '), "lock:a lock:b lock:c");
    QCOMPARE(all[0].keyCount, 3);
    QCOMPARE(all[0].endedMs, 0);
    QCOMPARE(all[0].holds[0].ending, HoldEnd::Expired);
}

void IncidentsTest::aSurvivorThatKeepsItsLocksIsAnotherIncident()
{
    block();
    LockRecord other = m_lock;
    other.key = "lock:other";
    IncidentTracker tracker;
    const auto see = [&](Rule rule) {
        m_clock.advance(20s);
        ProblemReport report;
        report.takenAtMs = nowMs();
        report.problems.emplace_back(Problem::of(rule, TraceSeverity::Critical, TraceCertainty::Observed)).locks
            = { m_lock, other };
        report.problems.front().keys = { m_lock.key, other.key };
        tracker.update(report);
    };
    see(Rule::WaitCycle);
    LockDelta delta;
    LockEvent& release = delta.events.emplace_back();
    release.kind = LockEventKind::Released;
    release.key = other.key;
    release.atMs = nowMs();
    release.forced = true;
    tracker.take(delta);
    see(Rule::NoHandover);
    see(Rule::NoHandover);
    const QList<RecordedIncident> all = tracker.incidents();
    QCOMPARE(all.size(), 2);
    QCOMPARE(all[0].ending, HoldEnd::Forced);
    QCOMPARE(all[0].holds.size(), 2);
    QCOMPARE(all[1].kind, ProblemKind::Blocking);
}

void IncidentsTest::aWarningOfATraceIsAnIncident()
{
    send({});
    TraceReport trace;
    trace.durationMs = 20'000;
    trace.startedMs = nowMs() - trace.durationMs;
    TracedLock& counter = trace.stalledKeys.emplace_back();
    counter.key = "pdf:semaphore";
    counter.isExhaustedCounter = true;
    counter.observedMs = trace.durationMs;
    counter.waiterCount = counter.waitingCount = 3;
    m_log->take(trace);
    const qint64 tracedMs = nowMs();
    pass(10min);
    QCOMPARE(stored().size(), 1);
    QCOMPARE(stored().constFirst().endedMs, 0);
    pass(10min);
    const RecordedIncident incident = stored().constFirst();
    QCOMPARE(incident.rule, u"no_free_permit");
    QCOMPARE(incident.ending, HoldEnd::Unknown);
    QVERIFY(!incident.isUnconfirmed && incident.endedMs >= tracedMs && incident.endedMs <= tracedMs + 10'000);
}

void IncidentsTest::anIncidentIsConfirmedWithItsProblem()
{
    block();
    end(LockEventKind::Released);
    m_lock.acquiredAt = m_lock.firstSeen = m_lock.verifiedAt = m_clock.now();
    LockDelta delta;
    delta.changed = { m_lock };
    send(delta);
    pass(20s);
    QCOMPARE(stored().size(), 2);
    QVERIFY(stored().constLast().isUnconfirmed);
    pass(1min);
    QVERIFY(!stored().constLast().isUnconfirmed);
}

void IncidentsTest::returningWaitersContinueTheIncident()
{
    block();
    for (const int waiters : { 0, 3 }) {
        m_lock.extras.set(&LockExtras::waiters, waiters);
        LockDelta delta;
        delta.changed = { m_lock };
        send(delta);
        pass(1min);
        QCOMPARE(stored().size(), 1);
        QCOMPARE(stored().constFirst().endedMs == 0, waiters > 0);
    }
    end(LockEventKind::Released);
    QCOMPARE(stored().constFirst().ending, HoldEnd::Released);
}

void IncidentsTest::aRestartedHolderRemainsAHungOne()
{
    block();
    for (const bool renewsMeanwhile : { true, false }) {
        IncidentTracker tracker;
        ProblemReport report;
        for (const Rule rule : { Rule::NoHandover, Rule::NoHandover, Rule::RenewalsStopped }) {
            report.takenAtMs += 5000;
            report.problems = { Problem::of(rule, TraceSeverity::Critical, TraceCertainty::Observed) };
            Problem& problem = report.problems.front();
            problem.locks = { m_lock };
            problem.verdict.liveness = rule == Rule::NoHandover ? Liveness::Alive : Liveness::Silent;
            problem.verdict.quietFor = Milliseconds(renewsMeanwhile ? 1000 : report.takenAtMs);
            tracker.update(report);
        }
        QCOMPARE(
            tracker.incidents().constFirst().kind, renewsMeanwhile ? ProblemKind::Blocking : ProblemKind::Abandoned);
    }
}

void IncidentsTest::aClockChangeKeepsTheDurationAndTheEnding()
{
    QList<qint64> durations;
    for (const qint64 setMs : { 0, -600'000, 600'000 }) {
        init();
        block();
        pass(10s);
        Announcement earlier;
        earlier.action = AnnouncedAction::Shorten;
        earlier.locks = { { m_lock.key, tokenFingerprint(m_lock.token) } };
        earlier.receivedMs = nowMs();
        pass(10s);
        m_wallSetMs = setMs;
        Announcement release;
        release.locks = { { m_lock.key, tokenFingerprint(m_lock.token), nowMs() } };
        end(LockEventKind::Released);
        QCOMPARE(stored().size(), 1);
        RecordedIncident incident = stored().constFirst();
        QCOMPARE(incident.ending, HoldEnd::Released);
        noteAnnouncedActions(incident, { earlier, release });
        QCOMPARE(incident.ending, HoldEnd::Forced);
        QCOMPARE(incident.actions.size(), 2);
        durations += incident.endedMs - incident.startedMs;
    }
    QCOMPARE(durations, QList<qint64>(3, durations.first()));
}

void IncidentsTest::theFileFollowsAGrowingLoss()
{
    qint64 lost = 0;
    const auto evict = [&] {
        LockDelta delta;
        for (int i = 0; i < 2 * RecordedIncident::mostNamed; ++i) {
            LockEvent& event = delta.events.emplace_back();
            event.kind = LockEventKind::Evicted;
            event.atMs = nowMs();
            event.key = "lock:order:" + QByteArray::number(++lost);
        }
        send(delta);
    };
    pass(1s);
    evict();
    evict();
    QCOMPARE(stored().constFirst().keyCount, lost);

    // A loss that goes on is saved with the periodic refresh.
    for (int i = 0; i < 40; ++i)
        evict();
    QVERIFY(stored().constFirst().keyCount < lost);
    pass(29s);
    QCOMPARE(stored().constFirst().keyCount, lost);
    QCOMPARE(stored().size(), 1);
}

void IncidentsTest::switchingTheRecordingKeepsTheIncident()
{
    pass(1s);
    block();
    const Problem before = m_log->report().problems.at(0);
    for (int round = 0; round < 2; ++round) {
        QVERIFY(m_log->stopStoring());
        pass(5min);
        startStoring();
        pass(1s);

        const Problem& after = m_log->report().problems.at(0);
        QVERIFY(after.isCurrent() && after.entry == before.entry && after.startedAtMs == before.startedAtMs);
        QCOMPARE(stored().size(), 1);
        QCOMPARE(stored().constFirst().startedMs, before.startedAtMs);
        QCOMPARE(stored().constFirst().lastSeenMs, nowMs());
        QCOMPARE(stored().constFirst().endedMs, 0);
    }

    // The log has seen the end, although nothing was recorded at that time.
    QVERIFY(m_log->stopStoring());
    end(LockEventKind::Released);
    startStoring();
    pass(1s);
    QCOMPARE(stored().size(), 1);
    QCOMPARE(stored().constFirst().ending, HoldEnd::Released);
}

void IncidentsTest::aWatchThatTakesOverContinuesTheIncident_data()
{
    QTest::addColumn<bool>("isDeadlock");
    QTest::newRow("same kind") << false;
    QTest::newRow("only the other process has traced the cycle") << true;
}

void IncidentsTest::aWatchThatTakesOverContinuesTheIncident()
{
    QFETCH(const bool, isDeadlock);
    pass(1s);
    block();
    QVERIFY(m_log->stopStoring());

    RecordedIncident other = stored().constFirst();
    other.kind = isDeadlock ? ProblemKind::Deadlock : other.kind;
    other.startedMs -= 60'000;
    other.alerts = { QStringLiteral("blocking") };
    QVERIFY(saveIncidents(incidentFileOf(recording()), { other }, mostIncidentFileBytes));
    startStoring();
    pass(40s);
    end(LockEventKind::Released);

    QCOMPARE(stored().size(), 1);
    const RecordedIncident incident = stored().constFirst();
    QCOMPARE(incident.kind, other.kind);
    QCOMPARE(incident.startedMs, other.startedMs);
    QCOMPARE(incident.alerts, other.alerts);
    QCOMPARE(incident.ending, HoldEnd::Released);
}

void IncidentsTest::aWatchThatTakesOverKeepsAnEndedIncident_data() { aWatchThatTakesOverContinuesTheIncident_data(); }

void IncidentsTest::aWatchThatTakesOverKeepsAnEndedIncident()
{
    QFETCH(const bool, isDeadlock);
    pass(1s);
    block();
    end(LockEventKind::Released);
    QVERIFY(m_log->stopStoring());

    // The other process saw the end a moment earlier, and knows more.
    RecordedIncident other = stored().constFirst();
    other.kind = isDeadlock ? ProblemKind::Deadlock : other.kind;
    other.waiters += 5;
    other.lastSeenMs -= 5;
    other.endedMs -= 5;
    QVERIFY(saveIncidents(incidentFileOf(recording()), { other }, mostIncidentFileBytes));
    startStoring();
    pass(1s);

    QCOMPARE(stored().size(), 1);
    QCOMPARE(stored().constFirst().kind, other.kind);
    QCOMPARE(stored().constFirst().waiters, other.waiters);
    QCOMPARE(stored().constFirst().endedMs, other.endedMs);
}

void IncidentsTest::loseInFlush(const QByteArray& prefix, int locks)
{
    LockDelta delta;
    for (int i = 0; i < locks; ++i) {
        LockEvent& event = delta.events.emplace_back();
        event.kind = LockEventKind::Forgotten;
        event.loss = LossCause::Flush;
        event.atMs = nowMs();
        event.key = prefix + QByteArray::number(i);
    }
    send(delta);
}

void IncidentsTest::aWatchThatTakesOverRepeatsNoLoss()
{
    pass(1s);
    loseInFlush("lock:order:", 200);
    QVERIFY(m_log->stopStoring());

    // The other process noticed the keys in another order.
    RecordedIncident other = stored().constFirst();
    for (QByteArray& key : other.keys)
        key.replace("order", "cart");
    for (IncidentHold& hold : other.holds)
        hold.key.replace("order", "cart");
    QVERIFY(saveIncidents(incidentFileOf(recording()), { other }, mostIncidentFileBytes));
    startStoring();
    pass(1s);

    QCOMPARE(stored().size(), 1);
    QCOMPARE(stored().constFirst().keys, other.keys);
    QCOMPARE(stored().constFirst().keyCount, 200);
}

void IncidentsTest::eachFlushIsOneProblemAndOneIncident()
{
    pass(1s);
    loseInFlush("lock:order:", 200);
    pass(2min);
    loseInFlush("lock:cart:", 30);

    using Loss = std::tuple<qint64, qint64, qint64>;
    std::vector<Loss> shown;
    for (const ProblemReport view = m_log->view(); const Problem& problem : view.problems)
        shown.emplace_back(problem.startedAtMs, problem.endedAtMs, problem.keys.size());
    std::ranges::sort(shown);
    std::vector<Loss> saved;
    for (const QList<RecordedIncident> incidents = stored(); const RecordedIncident& incident : incidents)
        saved.emplace_back(incident.startedMs, incident.endedMs, incident.keyCount);

    QCOMPARE(saved.size(), size_t(2));
    QVERIFY(shown == saved);
}

QTEST_GUILESS_MAIN(IncidentsTest)
#include "tst_incidents.moc"
