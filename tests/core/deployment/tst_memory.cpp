// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/assessmenttext.h"
#include "assessment/holdage.h"
#include "assessment/nextsteps.h"
#include "assessment/problemtext.h"
#include "assessment/results/rememberedproblems.h"
#include "assessment/thresholds.h"
#include "base/text/bytetext.h"
#include "memory/agefile.h"
#include "memory/inheritedholds.h"
#include "memory/leadfile.h"
#include "memory/memoryfiles.h"
#include "memory/oldestholds.h"
#include "memory/presumedages.h"
#include "memory/recordedgroups.h"
#include "memory/stalledages.h"
#include "problems/incidentfile.h"
#include "problems/incidentproblems.h"
#include "support/assessedlocks.h"
#include "support/buildpaths.h"
#include "support/testfiles.h"
#include "support/testseed.h"
#include "support/writtenrecording.h"
#include "watch/holds/earlierholds.h"

#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

std::vector<SharedLock> holdsWorthStoring(const std::vector<SharedLock>& locks)
{
    OldestHolds oldest;
    for (const SharedLock& lock : locks)
        oldest.offer(*lock);
    return oldest.take();
}

constexpr const char* randomToken = "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b";
constexpr const char* processToken = "worker-3:4242";

/// The record as a source of memory has it.
LockRecord storedAs(LockRecord lock)
{
    lock.token = '#' + tokenFingerprint(lock.token).toLatin1();
    return lock;
}

/// A blocking incident about the current hold of `lock`.
RecordedIncident incidentAbout(const LockRecord& lock, const EvidenceMoment& now)
{
    RecordedIncident incident;
    incident.rule = ruleName(Rule::NoHandover);
    incident.liveness = Liveness::Silent;
    incident.keys = { lock.key };
    incident.keyCount = 1;
    incident.startedMs = now.wallMs - 60'000;
    incident.lastSeenMs = now.wallMs;
    incident.holds.append({ .key = lock.key,
        .fingerprint = tokenFingerprint(lock.token),
        .seenMs = now.wallMs,
        .deadlineMs = lock.hasDeadline() ? now.wallOf(lock.deadline) : -1 });
    return incident;
}

Problem problemNow(const RecordedIncident& incident, const SharedLock& lock, const EvidenceMoment& now)
{
    return problemOfIncident(incident, { [lock](const LockPlace&) { return lock; }, true, {}, now });
}

bool suggestsRelease(const Problem& problem)
{
    return std::ranges::any_of(
        nextSteps(problem, {}, 10), [](const NextStep& step) { return step.command.contains(u"force-release"); });
}

LockHistory historyWithStarts(const QList<qint64>& seconds)
{
    LockHistory history;
    history.lastMs = 1'000'000;
    for (const qint64 start : seconds) {
        history.locks.push_back({ .key = "lock:report:" + QByteArray::number(start), .family = "plain" });
        history.intervals.push_back({ .lock = quint32(history.locks.size() - 1),
            .fromMs = start * 1000,
            .untilMs = start * 1000 + 300,
            .ended = start == seconds.last() ? HoldEnd::Expired : HoldEnd::Released,
            .isFromKnown = true });
    }
    return history;
}

ServerIdentity serverNamed(const QByteArray& name, const QByteArray& former = {})
{
    return { {}, name, "of " + name, former.isEmpty() ? QByteArray() : QByteArray("of " + former) };
}

/// What a command that sees `lock` knows with the stored ages.
LockRecord recalledFrom(const QString& file, LockRecord lock, const EvidenceMoment& now)
{
    EarlierHolds earlier;
    earlier.replace(readAges(file, now).value_or(StoredAges()).holds);
    std::ignore = earlier.recognize(lock, true);
    return lock;
}

Problem problemOfLock(AssessedLocks& locks, const QByteArray& key)
{
    const LockRecord& lock = locks.shown(key);
    const Assessment verdict = locks.verdict(key);
    Problem problem = Problem::of(verdict.rule, verdict.severity, verdict.certainty);
    problem.verdict = verdict;
    problem.keys = { key };
    problem.locks = { lock };
    return problem;
}

/// Clients have polled the lock since the watch first saw it, and it has not changed for `duration`.
void pollFor(AssessedLocks& locks, const QByteArray& key, Milliseconds duration)
{
    locks.clock.advance(duration);
    LockRecord& lock = locks.edit(key);
    auto doubts = std::make_shared<LockDoubts>();
    doubts->isPollingKnown = true;
    doubts->polledSince = lock.firstSeen;
    doubts->lastPolled = lock.verifiedAt = locks.clock.now();
    lock.extras.set(&LockExtras::doubts, std::move(doubts));
    locks.publish();
}

QString commandsOf(const Problem& problem, const CommandTarget& target)
{
    QStringList commands;
    for (const QList<NextStep> steps = nextSteps(problem, target, 10); const NextStep& step : steps)
        commands += step.command;
    return commands.join(u'\n') + u'\n';
}

} // namespace

/// What memory makes of its sources, on a virtual clock.
class MemoryTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theSameHoldNeverGetsYounger();
    void aNewHoldInheritsNoProvenAge();
    void aPresumedAgeStaysUnproven();
    void anObservedHoldIsNotShownAsALastUse();
    void aTokenThatMayRecurProvesNoAge();
    void aRecordedWriteLeavesNoAgeToRecall();
    void anOldHoldKeepsItsRenewals();
    void anIncidentReleasesOnlyItsOwnHold();
    void anIncidentWhoseLockIsGoneHasEnded();
    void aRememberedProblemEndsWithItsHold();
    void aVacancyLastsUntilASuccessorComes();
    void aGroupIsRegularIfItsLongestPauseRecurs();
    void readsTheSampleFiles();
    void storesTheOldestHoldsOfALargeTable();
    void keepsTheFileOfALaterVersion();
    void survivesDamagedAges();
    void keepsTheLatestLeadOfEachGroupForADay();
    void survivesDamagedLeads();
    void tellsServersApart();
    void onlyASurvivingHoldProvesARestart();
    void aServerThatRanBesideTheStoredOneIsNoRestart();
    void aHolderNameKeepsItsAgeAcrossARestart();
    void aFlagKeepsAPresumedAgeAcrossARestart();
    void aRenewedLockKeepsAPresumedAge();
    void aWarningAboutARenewedLockHasThePresumedAge();
    void aKeyThatOnlyTracesKnowKeepsItsAge();
    void aConcurrentSaveErasesNoAge();
    void aFlagAgesAcrossObservationsUntilItsEndIsSeen();
    void quickCommandsDoNotSilenceARenewingHolder();
    void anEarlierObservationWithdrawsNoProof();
    void aContendedHoldKeepsItsAgeAcrossAnyPause();
    void aLaterTraceKnowsTheLease();
    void noStepLeadsBack();
    void recordedGroupsOmitOtherServersAndShortenedHolds();
};

/// Each command resets the idle time, as on Redis 7.0, and passes what it knows to the next one.
void MemoryTest::theSameHoldNeverGetsYounger()
{
    QRandomGenerator random(testSeed());
    for (int round = 0; round < 40; ++round) {
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"ages.json"_s);
        AssessedLocks locks;
        const QByteArray token = QByteArrayList { randomToken, processToken, "1" }[round % 3];
        const SteadyTime deadline = round % 2 == 0 ? noDeadline : locks.clock.now() + 24h;
        qint64 idle = random.bounded(5, 3000);
        Milliseconds before = 0ms;
        for (int command = 0; command < 4; ++command) {
            LockRecord lock = locks.put("lock:a", token, 1000);
            lock.deadline = deadline;
            lock.setIdleSeconds(idle);
            EarlierHolds earlier;
            earlier.replace(readAges(file, locks.now()).value_or(StoredAges()).holds);
            std::ignore = earlier.recognize(lock, true);
            QVERIFY2(lock.heldFor(locks.clock.now()) >= before, token.constData());
            QVERIFY(saveAges(file, { {}, holdsWorthStoring({ lock }) }, locks.now()));
            idle = random.bounded(1, 600);
            before = lock.heldFor(locks.clock.now()) + std::chrono::seconds(idle) - 1s;
            locks.clock.advance(std::chrono::seconds(idle));
        }
        QVERIFY(!fileContents(file).contains(randomToken));
    }
}

void MemoryTest::aNewHoldInheritsNoProvenAge()
{
    for (const QByteArray& token : QByteArrayList { randomToken, processToken, "1" }) {
        for (const qint64 ttlMs : { -1, 600'000 }) {
            AssessedLocks locks;
            LockRecord old = locks.put("lock:a", token, ttlMs);
            old.setIdleSeconds(3000);
            EarlierHolds earlier;
            earlier.replace({ storedAs(old) });
            locks.clock.advance(2s);
            LockRecord next = locks.put("lock:a", token, ttlMs);
            next.setIdleSeconds(0);
            std::ignore = earlier.restore(next); // may add an age for display
            QCOMPARE(holdAgeOf(next, locks.clock.now()).length, 0ms);
            const HoldAge shown = shownAgeOf(next, locks.clock.now());
            QVERIFY(!shown.isKnown() || !shown.isProven);
            QVERIFY(!earlier.recognize(next, true) || !next.isAgeProven());
        }
    }
}

/// The server rounds an idle time, so it sometimes misses the recorded acquisition by more than a second.
void MemoryTest::anObservedHoldIsNotShownAsALastUse()
{
    for (const qint64 idleSeconds : { 19, 20, 21 }) {
        AssessedLocks locks;
        LockRecord recorded = locks.put("lock:a", randomToken, -1);
        recorded.acquiredAt = recorded.firstSeen;
        locks.clock.advance(20s);
        recorded.verifiedAt = locks.clock.now() - 1s;
        EarlierHolds earlier;
        earlier.replace({ storedAs(recorded) });

        LockRecord read = locks.put("lock:a", randomToken, -1);
        read.setIdleSeconds(idleSeconds);
        QVERIFY(earlier.recognize(read, false));
        const HoldAge shown = shownAgeOf(read, locks.clock.now());
        QVERIFY(shown.length >= 19s && shown.length <= 20s);
        QVERIFY(!shown.isLastUse);
    }
}

void MemoryTest::aPresumedAgeStaysUnproven()
{
    AssessedLocks locks;
    LockRecord old = locks.put("lock:a", randomToken, 600'000);
    old.firstSeen -= 30min;
    old.ageDoubt = AgeDoubt::Rewritten;
    EarlierHolds earlier;
    earlier.replace({ storedAs(old) });
    LockRecord lock = locks.put("lock:a", randomToken, 600'000);
    QVERIFY(earlier.restore(lock));
    QCOMPARE(lock.heldFor(locks.clock.now()), 30min);
    QVERIFY(!lock.isAgeProven());
}

/// A recorder can miss that a client has released the lock and acquired it again with the same token.
void MemoryTest::aTokenThatMayRecurProvesNoAge()
{
    for (const QByteArray& token : QByteArrayList { randomToken, processToken, "1" }) {
        for (const qint64 ttlMs : { -1, 600'000 }) {
            AssessedLocks locks;
            LockRecord old = locks.put("lock:a", token, ttlMs);
            old.firstSeen -= 30min;
            old.renewals = ttlMs > 0 ? 3 : 0;
            LockRecord lock = locks.put("lock:a", token, ttlMs);
            EarlierHolds earlier;
            earlier.replace({ storedAs(old) }, true);
            QVERIFY(!earlier.restore(lock));
            earlier.replace({ storedAs(old) });
            QVERIFY(earlier.restore(lock));
            QCOMPARE(lock.heldFor(locks.clock.now()), 30min);
            QVERIFY(lock.ageDoubt == AgeDoubt::Rewritten || (!lock.isAgeProven() && lock.firstSeen > old.firstSeen));
        }
    }
}

void MemoryTest::aRecordedWriteLeavesNoAgeToRecall()
{
    const AssessedLocks locks;
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"a.lockrec"_s);
    {
        WrittenRecording recording(file, locks.now().wallMs - 5000);
        recording.findWithoutTtl("lock:untouched", AgeDoubt::None);
        recording.findWithoutTtl("lock:written", AgeDoubt::Rewritten);
    }

    ConnectionSpec spec;
    spec.topology = Topology::Sandbox; // has no files of its own
    const MemoryPlaces places { .specs = { spec }, .recorder = RecorderCopy { file } };
    const MemoryContents known = readMemory(places, { RecallQuery::Extent::Holds }, locks.clock);
    QByteArrayList recalled;
    for (const ServerHolds& server : known.holds) {
        for (const LockRecord& hold : server.holds)
            recalled += hold.key;
    }
    QCOMPARE(recalled, QByteArrayList { "lock:untouched" });
}

void MemoryTest::anOldHoldKeepsItsRenewals()
{
    AssessedLocks locks;
    LockRecord old = locks.put("lock:a", randomToken, 30'000);
    old.firstSeen -= 30min;
    old.renewals = 180;
    old.extras.set(&LockExtras::rhythm,
        std::make_shared<const RenewalRhythm>(
            RenewalRhythm { .lastBeat = locks.clock.now(), .periodMs = 10'000, .beats = {} }));
    EarlierHolds earlier;
    earlier.replace({ storedAs(old) });
    locks.clock.advance(2s);
    LockRecord lock = locks.put("lock:a", randomToken, 28'000);
    QVERIFY(earlier.restore(lock));
    QCOMPARE(lock.heldFor(locks.clock.now()), 30min + 2s);
    QCOMPARE(assess(lock, locks.clock.now()).liveness, Liveness::Alive);
}

void MemoryTest::anIncidentReleasesOnlyItsOwnHold()
{
    for (const QByteArray& token : QByteArrayList { randomToken, processToken, "1" }) {
        AssessedLocks locks;
        const RecordedIncident incident = incidentAbout(locks.put("lock:job", token, 3'600'000), locks.now());
        locks.clock.advance(5s);
        const Problem same = problemNow(incident, locks.put("lock:job", token, 3'595'000), locks.now());
        QVERIFY(!same.hasEnded() && suggestsRelease(same));
        QVERIFY(std::ranges::all_of(nextSteps(same, {}, 10), &QString::isEmpty, &NextStep::declaration));
        // The worker has recovered, and holds the lock for its next job.
        QVERIFY(!suggestsRelease(problemNow(incident, locks.put("lock:job", token, 3'600'000), locks.now())));
        QVERIFY(problemNow(incident, locks.acquire("lock:job", token, 3'600'000), locks.now()).hasEnded());

        const RecordedIncident forever = incidentAbout(locks.put("lock:job", token, -1), locks.now());
        locks.clock.advance(1s);
        QVERIFY(!suggestsRelease(problemNow(forever, locks.put("lock:job", token, -1), locks.now())));
    }
}

void MemoryTest::anIncidentWhoseLockIsGoneHasEnded()
{
    AssessedLocks locks;
    const RecordedIncident incident = incidentAbout(locks.put("lock:job", randomToken, -1), locks.now());
    QVERIFY(problemNow(incident, {}, locks.now()).hasEnded());
    // Before the scan is complete, a missing key proves nothing.
    const Problem unseen
        = problemOfIncident(incident, { [](const LockPlace&) { return SharedLock(); }, false, {}, locks.now() });
    QVERIFY(!unseen.hasEnded() && nextSteps(unseen, {}, 10).isEmpty());
}

void MemoryTest::aRememberedProblemEndsWithItsHold()
{
    AssessedLocks locks;
    const LockRecord lock = locks.put("lock:job", randomToken, 60'000);
    locks.finder.remember({}, { problemNow(incidentAbout(lock, locks.now()), lock, locks.now()) });
    locks.publish();
    QVERIFY(suggestsRelease(locks.finder.diagnose(nullptr, locks.now()).problems.at(0)));
    locks.end("lock:job", LockEventKind::Released);
    locks.publish();
    const Problem ended = locks.finder.diagnose(nullptr, locks.now()).problems.at(0);
    QVERIFY(!suggestsRelease(ended));
    QVERIFY2(problemSummary(ended).endsWith(u"when the lock was released"), qPrintable(problemSummary(ended)));
}

void MemoryTest::aVacancyLastsUntilASuccessorComes()
{
    AssessedLocks locks;
    ProblemReport report;
    report.takenAtMs = locks.now().wallMs;
    report.problems = { Problem::of(Rule::LeaderExpired, TraceSeverity::Info, TraceCertainty::Observed) };
    report.problems.front().keys = { "rq:scheduler-lock:default" };
    report.problems.front().startedAtMs = report.takenAtMs - 2000;
    const RecordedIncident vacancy = memorableIncidents(report).value(0);
    locks.clock.advance(10min);
    const Problem vacant = problemNow(vacancy, {}, locks.now());
    QVERIFY(!vacant.hasEnded() && vacant.severity == TraceSeverity::Warning);
    QVERIFY(problemSummary(vacant).endsWith(u"no successor seen"));
    QVERIFY(problemNow(vacancy, locks.put("rq:scheduler-lock:default", "6789", 60'000), locks.now()).hasEnded());
    locks.clock.advance(6min);
    QVERIFY(problemNow(vacancy, {}, locks.now()).hasEnded());
}

void MemoryTest::aGroupIsRegularIfItsLongestPauseRecurs()
{
    LockHistory history = historyWithStarts({ 100, 101, 160, 161, 221, 222 });
    const RememberedGroup group = recordedGroups(history, 0, 900'000).value(0);
    QCOMPARE(group.pattern, "lock:report:*");
    QCOMPARE(std::tuple(group.acquisitions, group.releases, group.expiries), std::tuple(6, 5, 1));
    QCOMPARE(group.expiredKeys, QByteArrayList { "lock:report:222" });
    QCOMPARE(std::pair(group.periodMs, group.watchedUntilMs), std::pair(60'000LL, 900'000LL));
    // The job may have run while nothing was recorded.
    history.gaps.push_back({ 250'000, 400'000, GapReason::LinkLost });
    QCOMPARE(recordedGroups(history, 0, 900'000).value(0).watchedUntilMs, 250'000);
    QCOMPARE(recordedGroups(historyWithStarts({ 100, 110, 400 }), 0, 900'000).value(0).periodMs, 0);
    // A single burst has no period.
    QCOMPARE(recordedGroups(historyWithStarts({ 100, 101, 102, 103, 104 }), 0, 900'000).value(0).periodMs, 0);
}

void MemoryTest::readsTheSampleFiles()
{
    const QString samples = sourceDir("/tests/core/recording/samples/");
    const EvidenceMoment now { SteadyTime() + 100h, 1'798'000'060'000 };
    const StoredAges ages = readAges(samples + u"version1.ages.json", now).value_or(StoredAges());
    QCOMPARE(ages.servers.value(0).runId, "5c1d0e9f");
    QCOMPARE(ages.holds.size(), 2);
    QCOMPARE(ages.holds[0].key, "lock:cron:\xff");
    QCOMPARE(ages.holds[0].surelyHeldFor(now.steady), 30h + 1min);
    QCOMPARE(ages.holds[0].ageDoubt, AgeDoubt::Scripts);
    QCOMPARE(ages.holds[1].deadline, now.steady + 20s);
    QCOMPARE(quint32(ages.holds[1].renewals), 12U);
    const auto events = readIncidents(samples + u"version1.events.json").value_or(QList<RecordedIncident>());
    QCOMPARE(events.value(0).loss, LossCause::Restart);
    QCOMPARE(events.value(0).alerts, QStringList { u"lost"_s });
}

void MemoryTest::storesTheOldestHoldsOfALargeTable()
{
    AssessedLocks locks;
    const QByteArray prefix = "lock:\"\\\n\xff%:";
    const LockRecord model = locks.put(prefix, randomToken, -1);
    constexpr qint64 youngHolds = 500;
    std::vector<SharedLock> table;
    for (qint64 i = 0; i < qint64(mostStoredAges) + youngHolds; ++i) {
        LockRecord lock = model;
        lock.key += QByteArray::number(60 + i);
        lock.setIdleSeconds(60 + i);
        table.emplace_back(std::move(lock));
    }

    const QTemporaryDir folder;
    const QString file = folder.filePath(u"ages.json"_s);
    QVERIFY(saveAges(file, { {}, holdsWorthStoring(table) }, locks.now()));

    const StoredAges ages = readAges(file, locks.now()).value_or(StoredAges());
    QCOMPARE(ages.holds.size(), mostStoredAges);
    for (const LockRecord& hold : ages.holds) {
        QVERIFY(hold.idleSeconds() >= 60 + youngHolds);
        QCOMPARE(hold.key, QByteArray(prefix + QByteArray::number(hold.idleSeconds())));
    }
}

void MemoryTest::keepsTheFileOfALaterVersion()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"ages.json"_s);
    AssessedLocks locks;
    QVERIFY(writeFile(file, R"({"version":2})"));
    QVERIFY(!saveAges(file, { {}, { locks.put("lock:a", randomToken, -1) } }, locks.now()));
    QCOMPARE(fileContents(file), R"({"version":2})");
}

void MemoryTest::survivesDamagedAges()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"ages.json"_s);
    const QByteArray sample = fileContents(sourceDir("/tests/core/recording/samples/version1.ages.json"));
    const QByteArrayList insertions { "9", "-", "e30", "99999999", "\"", "[", "," };
    const EvidenceMoment now { SteadyTime() + 100h, 1'798'000'060'000 };
    QRandomGenerator random(testSeed());
    for (int round = 0; round < 500; ++round) {
        QByteArray text = sample;
        text.insert(random.bounded(text.size()), insertions[random.bounded(insertions.size())]);
        QVERIFY(writeFile(file, text));
        for (const StoredAges ages = readAges(file, now).value_or(StoredAges()); const LockRecord& hold : ages.holds)
            QVERIFY2(hold.surelyHeldFor(now.steady) >= -1s && hold.verifiedAt <= now.steady + 1s, text.constData());
    }
}

void MemoryTest::keepsTheLatestLeadOfEachGroupForADay()
{
    constexpr qint64 nowMs = 1'798'000'060'000;
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"leads.json"_s);
    QVERIFY(QFile::copy(sourceDir("/tests/core/recording/samples/version1.leads.json"), file));
    const auto stored = [&file](qint64 atMs) { return readLeads(file, atMs).value_or(StoredLeads()); };
    const RememberedLead sample = stored(nowMs).leads.value(0);
    QCOMPARE(sample.keys, QByteArrayList { "lock:thumbnail:\xff" });
    QVERIFY(sample.database == 2 && sample.lead.cause == LeadCause::Expiries && sample.lead.total == 40);
    QCOMPARE(sample.lastMs(), 1'797'999'990'000);
    QVERIFY(stored(nowMs + 25LL * 3600 * 1000).leads.isEmpty());

    ProblemReport report;
    report.takenAtMs = nowMs;
    for (const Lead& lead :
        { Lead { .cause = LeadCause::GaveUp }, Lead { .cause = LeadCause::SilentHold }, sample.lead }) {
        GroupSummary& group = report.groups.emplace_back();
        group.result = GroupResult::Unverified;
        group.keys = { "lock:export" };
        group.lead = lead;
    }
    const QList<RememberedLead> found = memorableLeads(report);
    QCOMPARE(found.size(), 1); // neither an open hold nor what was only remembered
    for (int run = 0; run < 2; ++run)
        QVERIFY(saveLeads(file, { stored(nowMs).servers, found }, nowMs));
    QCOMPARE(stored(nowMs).leads.size(), 2);
    QVERIFY(saveLeads(file, { { { .runId = "another", .replicationId = "server" } }, found }, nowMs));
    QCOMPARE(stored(nowMs).leads.size(), 1);
    QCOMPARE(stored(nowMs).others.value(0).leads.size(), 2);
}

void MemoryTest::survivesDamagedLeads()
{
    constexpr qint64 nowMs = 1'798'000'060'000;
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"leads.json"_s);
    const QByteArray sample = fileContents(sourceDir("/tests/core/recording/samples/version1.leads.json"));
    const QByteArrayList insertions { "9", "-", "e30", "99999999", "\"", "[", "," };
    QRandomGenerator random(testSeed());
    for (int round = 0; round < 500; ++round) {
        QByteArray text = sample;
        text.insert(random.bounded(text.size()), insertions[random.bounded(insertions.size())]);
        QVERIFY(writeFile(file, text));
        for (const StoredLeads all = readLeads(file, nowMs).value_or(StoredLeads()); const auto& one : all.leads)
            QVERIFY2(!one.keys.isEmpty() && one.lead.count >= 0 && one.lastMs() < nowMs + 10'000, text.constData());
    }
}

void MemoryTest::tellsServersApart()
{
    using enum ServerOrigin;
    const ServerIdentity hidden;
    const ServerLineage standalone { { serverNamed("a") } };
    QCOMPARE(standalone.originOf({ serverNamed("a") }), ThisServer);
    QCOMPARE(standalone.originOf({ serverNamed("b") }), OtherServer);
    QCOMPARE(standalone.originOf({}), Unidentified);
    QCOMPARE(ServerLineage { { hidden } }.originOf({ hidden }), ThisServer);
    QCOMPARE(ServerLineage { { hidden } }.originOf({ serverNamed("a") }), Unidentified);
    const ServerLineage withoutRunId { { { .replicationId = "of a" } } };
    QCOMPARE(withoutRunId.originOf({ { .replicationId = "of a" } }), ThisServer);
    QCOMPARE(withoutRunId.originOf({ { .replicationId = "of b" } }), OtherServer);

    // One master of a cluster or a quorum is down, and another has been replaced.
    const ServerLineage several { { serverNamed("a"), hidden, serverNamed("d") } };
    QCOMPARE(several.originOf({ serverNamed("a"), serverNamed("b"), serverNamed("c") }), ThisServer);
    QCOMPARE(several.originOf({ serverNamed("x"), serverNamed("y"), hidden }), OtherServer);

    ServerLineage twoFailovers { { serverNamed("c", "b") } };
    QCOMPARE(twoFailovers.originOf({ serverNamed("b") }), Predecessor);
    twoFailovers.inherit({ serverNamed("x") }, { serverNamed("a") });
    QCOMPARE(twoFailovers.originOf({ serverNamed("a") }), OtherServer);
    twoFailovers.inherit({ serverNamed("b") }, { serverNamed("a") });
    QCOMPARE(twoFailovers.originOf({ serverNamed("a") }), Predecessor);
}

void MemoryTest::onlyASurvivingHoldProvesARestart()
{
    const auto inherited = [](const QByteArray& token, Milliseconds uptime) {
        AssessedLocks locks;
        const std::vector<ServerHolds> stored { { { serverNamed("a") },
            { storedAs(locks.put("lock:a", token, -1)) } } };
        locks.clock.advance(10min);
        const SharedLock lock = locks.put("lock:a", token, -1);
        ServerLineage lineage { { serverNamed("b") } };
        const auto holds = inheritedHolds(
            stored, { [lock](const LockPlace&) { return lock; }, locks.clock.now() - uptime }, lineage);
        return std::pair(lineage.originOf({ serverNamed("a") }), holds);
    };
    const auto [origin, holds] = inherited(randomToken, 5min);
    QCOMPARE(origin, ServerOrigin::Predecessor);
    QCOMPARE(holds.size(), 1);
    QVERIFY(!holds.front().isAgeProven());

    QVERIFY(inherited(randomToken, 1h).second.empty());
    QVERIFY(inherited(processToken, 5min).second.empty());
    QCOMPARE(inherited("1", 5min).first, ServerOrigin::OtherServer);
}

/// Server b starts after the first read of a hold on server a, which is seen running five minutes later.
void MemoryTest::aServerThatRanBesideTheStoredOneIsNoRestart()
{
    AssessedLocks locks;
    const LockRecord firstRead = locks.put("lock:a", randomToken, -1);
    const SteadyTime startedAt = locks.clock.now() + 1min;
    locks.clock.advance(6min);
    const LockRecord laterRead = locks.put("lock:a", randomToken, -1);

    const auto originIn = [&](const std::vector<ServerHolds>& stored) {
        ServerLineage lineage { { serverNamed("b") } };
        const auto find = [&laterRead](const LockPlace&) { return SharedLock(laterRead); };
        std::ignore = inheritedHolds(stored, { find, startedAt }, lineage);
        return lineage.originOf({ serverNamed("a") });
    };
    const ServerHolds early { { serverNamed("a") }, { storedAs(firstRead) } };
    const auto runningNow = [&locks](const char* name) {
        return ServerHolds { .servers = { serverNamed(name) }, .runningAt = locks.clock.now() };
    };
    QCOMPARE(originIn({ early }), ServerOrigin::Predecessor);
    QCOMPARE(originIn({ early, runningNow("c") }), ServerOrigin::Predecessor);
    QCOMPARE(originIn({ early, runningNow("a") }), ServerOrigin::OtherServer);
    QCOMPARE(originIn({ early, { { serverNamed("a") }, { storedAs(laterRead) } } }), ServerOrigin::OtherServer);

    // A watch that could not confirm the hold saves its first read over the later one of another command.
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"ages.json"_s);
    const EvidenceMoment now = locks.now();
    const ServerLineage ofA { { serverNamed("a") } };
    QVERIFY(saveAges(file, { ofA, { SharedLock(laterRead) } }, now));
    QVERIFY(saveAges(file, { ofA, { SharedLock(firstRead) } }, now));
    QCOMPARE(originIn({ ServerHolds(readAges(file, now).value()) }), ServerOrigin::OtherServer);
}

void MemoryTest::aHolderNameKeepsItsAgeAcrossARestart()
{
    // The server restarts after ten minutes, and is read one second later.
    const auto ageAfterRestart = [](const QByteArray& token, qint64 ttlMs, qint64 laterTtlMs, bool isKnownRestart) {
        AssessedLocks locks;
        LockRecord old = locks.put("lock:a", token, ttlMs);
        old.setIdleSeconds(5400);
        locks.clock.advance(10min);
        LockRecord lock = locks.put("lock:a", token, laterTtlMs);
        lock.firstSeen = locks.clock.now();
        lock.setIdleSeconds(1);

        ServerLineage lineage { { serverNamed("b") } };
        if (isKnownRestart)
            lineage.predecessors = { serverNamed("a") };
        const PresentServers present { [lock](const LockPlace&) { return SharedLock(lock); }, locks.clock.now() - 1s };
        EarlierHolds earlier;
        earlier.replace(inheritedHolds({ { { serverNamed("a") }, { storedAs(old) } } }, present, lineage));
        std::ignore = earlier.recognize(lock, true);
        return lock.heldFor(locks.clock.now());
    };
    QCOMPARE(ageAfterRestart(processToken, 3'600'000, 3'000'000, false), 100min);
    QCOMPARE(ageAfterRestart(processToken, -1, -1, true), 100min);

    // These may have been written again after an empty restart.
    QCOMPARE(ageAfterRestart(processToken, 3'600'000, 3'600'000, false), 0min);
    QCOMPARE(ageAfterRestart(processToken, -1, -1, false), 0min);
    QCOMPARE(ageAfterRestart("1", 3'600'000, 3'000'000, false), 0min);
}

void MemoryTest::aFlagKeepsAPresumedAgeAcrossARestart()
{
    const auto recalled = [](Milliseconds uptime) {
        AssessedLocks locks;
        LockRecord old = locks.put("lock:a", "1", -1);
        old.firstSeen -= 20min;
        locks.clock.advance(2min);
        LockRecord lock = locks.put("lock:a", "1", -1);

        const PresentServers present { [lock](const LockPlace&) { return SharedLock(lock); },
            locks.clock.now() - uptime };
        EarlierHolds earlier;
        earlier.replace(
            possiblyLoadedHolds({ { { serverNamed("a") }, { storedAs(old) } } }, present, { { serverNamed("b") } }));
        const bool isUsedForSelection = earlier.recognize(lock, false);
        std::ignore = earlier.recognize(lock, true);
        return std::tuple(lock.heldFor(locks.clock.now()), lock.isAgeProven(), isUsedForSelection);
    };
    QVERIFY(recalled(1min) == std::tuple(Milliseconds(22min), false, false));
    // This server ran beside the stored one.
    QVERIFY(recalled(3min) == std::tuple(0ms, true, false));
}

void MemoryTest::aRenewedLockKeepsAPresumedAge()
{
    const auto ageAfter = [](const QByteArray& token, Milliseconds heldFor, Milliseconds pause) {
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"ages.json"_s);
        AssessedLocks locks;
        LockRecord old = locks.put("lock:a", token, 30'000);
        old.firstSeen -= heldFor;
        old.renewals = 2;
        std::ignore = saveAges(file, { {}, { old } }, locks.now());

        // A command about other keys saves the file in between.
        locks.clock.advance(pause);
        std::ignore = saveAges(file, {}, locks.now());
        const LockRecord lock = recalledFrom(file, locks.put("lock:a", token, 30'000), locks.now());
        const bool isPresumed = !lock.isAgeProven() && !assess(lock, locks.clock.now()).isAgeProven;
        return isPresumed ? lock.heldFor(locks.clock.now()) : 0ms;
    };
    for (const char* token : { randomToken, processToken }) {
        QCOMPARE(ageAfter(token, 25s, 4min), 265s);
        QCOMPARE(ageAfter(token, 10h, 1h), 11h);
        QCOMPARE(ageAfter(token, 25s, 1h), 0s);
    }
    QCOMPARE(ageAfter(processToken, 5s, 30s), 0s);
    QCOMPARE(ageAfter("1", 10h, 30s), 0s);
}

void MemoryTest::aWarningAboutARenewedLockHasThePresumedAge()
{
    for (const int waiters : { 0, 2 }) {
        AssessedLocks locks;
        locks.put("lock:a", processToken, 30'000);
        locks.clock.advance(20s);
        locks.ledger.add(locks.report({ locks.renewedBy(locks.traced("lock:a", 20'000, waiters), "worker", 1000) }));
        const SteadyTime now = locks.clock.now();
        const SharedLock aged = withPresumedAge(locks.shown("lock:a"), now - 4min, now);

        const Assessment verdict = assess(*aged, now);
        QCOMPARE(verdict.isWarning(), waiters > 0);
        QCOMPARE(verdict.heldFor, waiters > 0 ? 4min : 20s);
        QVERIFY(waiters == 0 || (!verdict.isAgeProven && verdict.liveness == Liveness::Alive));
    }
}

void MemoryTest::aKeyThatOnlyTracesKnowKeepsItsAge()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"ages.json"_s);
    AssessedLocks locks;
    QByteArray token = randomToken;
    const auto read = [&](const LockPlace& place, UniqueFunction<void(LockRecord)> handler) {
        handler(locks.put(place.second, token, -1));
    };
    const auto keep = [&](const LockRecord& lock) {
        std::ignore = saveAges(file, { {}, { lock } }, locks.now());
        return recalledFrom(file, lock, locks.now());
    };
    const auto diagnose = [&](StalledAges& ages) {
        locks.clock.advance(2min);
        locks.put("scheduler", token, -1);
        TraceReport report;
        for (qint64 ms = 10'000; ms <= 40'000; ms += 10'000) {
            locks.clock.advance(10s);
            report = locks.report({ locks.traced("scheduler", ms, 1) });
            report.stalledKeys = std::exchange(report.locks, {});
            ages.take(report, locks.clock.now());
        }
        return locks.finder.diagnose(&report, locks.now()).problems.at(0);
    };

    StalledAges first(read, keep);
    const qint64 startedMs = diagnose(first).startedAtMs;
    QCOMPARE(startedMs, locks.now().wallMs - 40'000);
    StalledAges second(read, keep);
    const Problem problem = diagnose(second);
    QCOMPARE(problem.startedAtMs, startedMs);
    QVERIFY(problem.severity == TraceSeverity::Info && !suggestsRelease(problem));
    QVERIFY(problemEvidence(problem, locks.clock.now()).value(0).endsWith(u"3 m 20 s old (unproven)."));

    // A window remembers its own trace, until the key has another holder.
    QVERIFY(QFile::remove(file));
    QCOMPARE(diagnose(second).verdict.heldFor, 6min);
    token = processToken;
    QCOMPARE(diagnose(second).verdict.heldFor, 0s);
}

/// The second command has read the file before the first one saved it, and the key after the first one touched it.
void MemoryTest::aConcurrentSaveErasesNoAge()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"ages.json"_s);
    AssessedLocks locks;
    LockRecord first = locks.put("lock:a", randomToken, 3'600'000);
    const LockRecord second = first;
    first.setIdleSeconds(5400);
    QVERIFY(saveAges(file, { {}, { first } }, locks.now()));
    QVERIFY(saveAges(file, { {}, { second } }, locks.now()));
    QCOMPARE(recalledFrom(file, second, locks.now()).heldFor(locks.clock.now()), 90min);
}

void MemoryTest::aFlagAgesAcrossObservationsUntilItsEndIsSeen()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"ages.json"_s);
    AssessedLocks locks;
    const auto observe = [&](Milliseconds duration) {
        LockRecord lock = locks.put("lock:a", "1", -1);
        locks.clock.advance(duration);
        lock.verifiedAt = locks.clock.now();
        lock = recalledFrom(file, lock, locks.now());
        std::ignore = saveAges(file, { {}, holdsWorthStoring({ lock }) }, locks.now());
        const Milliseconds age = lock.heldFor(locks.clock.now());
        locks.clock.advance(70s);
        return std::pair(age, lock.isAgeProven());
    };
    QCOMPARE(observe(5s), std::pair(5000ms, true));
    QCOMPARE(observe(45s), std::pair(45'000ms, true)); // the first hold was too short to be presumed
    QCOMPARE(observe(45s), std::pair(160'000ms, false));
    QVERIFY(saveAges(file, { .ended = { { 0, "lock:a" } } }, locks.now()));
    QCOMPARE(observe(45s), std::pair(45'000ms, true));
}

/// No command sees the deadline move by more than the slack since the previous one.
void MemoryTest::quickCommandsDoNotSilenceARenewingHolder()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"ages.json"_s);
    AssessedLocks locks;
    LockRecord diagnosed = locks.put("lock:a", randomToken, 30'000);
    auto rhythm = std::make_shared<RenewalRhythm>();
    rhythm->lastBeat = locks.clock.now();
    diagnosed.extras.set(&LockExtras::rhythm, std::move(rhythm));
    diagnosed.firstSeen -= 20s;
    diagnosed.renewals = 20;
    QVERIFY(saveAges(file, { {}, { diagnosed } }, locks.now()));

    for (int command = 0; command < 10; ++command) {
        locks.clock.advance(700ms);
        const LockRecord lock = recalledFrom(file, locks.put("lock:a", randomToken, 30'000), locks.now());
        QVERIFY(lock.extras->rhythm);
        QVERIFY2(locks.clock.now() - lock.extras->rhythm->lastBeat <= 1s, QByteArray::number(command).constData());
        QVERIFY(saveAges(file, { {}, { lock } }, locks.now()));
    }
}

void MemoryTest::anEarlierObservationWithdrawsNoProof()
{
    for (const QByteArray& token : QByteArrayList { randomToken, processToken, "1" }) {
        AssessedLocks first;
        first.put("lock:a", token, -1);
        pollFor(first, "lock:a", 1s);
        pollFor(first, "lock:a", 34s);
        QVERIFY2(suggestsRelease(problemOfLock(first, "lock:a")), token.constData());

        AssessedLocks second;
        second.continueFrom(first, 5s);
        second.put("lock:a", token, -1);
        pollFor(second, "lock:a", 1s);
        const Problem remembered = problemOfLock(second, "lock:a");
        QVERIFY2(remembered.verdict.isWarning() && remembered.verdict.isPresumed, token.constData());
        QVERIFY2(remembered.verdict.recentProofAge && suggestsRelease(remembered), token.constData());

        // Once the evidence is a minute old, only a new proof leads to a release.
        Problem outdated = remembered;
        outdated.verdict = assess(*remembered.locks.front(), second.clock.now() + threshold::recentProof);
        QVERIFY2(!suggestsRelease(outdated), token.constData());

        pollFor(second, "lock:a", 34s);
        const Problem proven = problemOfLock(second, "lock:a");
        QVERIFY2(suggestsRelease(proven), token.constData());
        QVERIFY2(proven.verdict.heldFor <= 36s, "the presumed age must not pass for a proven one");
    }
}

/// Waiters reset the idle time, and the operator reads each report before the next command.
void MemoryTest::aContendedHoldKeepsItsAgeAcrossAnyPause()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"ages.json"_s);
    AssessedLocks locks;
    const auto observe = [&](const QByteArray& token, Milliseconds pause) {
        locks.clock.advance(pause);
        LockRecord lock = locks.put("lock:a", token, -1);
        lock.setIdleSeconds(0);
        locks.clock.advance(20s);
        lock.verifiedAt = locks.clock.now();
        lock = recalledFrom(file, lock, locks.now());
        std::ignore = saveAges(file, { {}, holdsWorthStoring({ lock }) }, locks.now());
        return std::pair(lock.heldFor(locks.clock.now()), lock.isAgeProven());
    };
    QCOMPARE(observe(randomToken, 0s), std::pair(20'000ms, true));
    QCOMPARE(observe(randomToken, 70s), std::pair(110'000ms, false));
    QCOMPARE(observe(randomToken, 1h), std::pair(3'730'000ms, false));

    // A process writes its name for every hold.
    QCOMPARE(observe(processToken, 70s), std::pair(20'000ms, true));
    QCOMPARE(observe(processToken, 70s), std::pair(20'000ms, true));
}

/// The first trace sees the acquisition and a renewal. The second one sees the expiry and the late release.
void MemoryTest::aLaterTraceKnowsTheLease()
{
    AssessedLocks first;
    const qint64 acquiredMs = first.now().wallMs;
    first.put("lock:a", randomToken, 21'000);
    first.clock.advance(10s);
    TracedLock held = first.renewedBy(first.traced("lock:a", 10'000, 0), "w1", 9000);
    held.isHeldExact = held.isLeaseFromHolder = true;
    held.leaseMs = 20'000;
    first.ledger.add(first.report({ held }));

    for (const qint64 expiredMs : { 21'000, 24'000 }) {
        AssessedLocks second;
        second.continueFrom(first, 16s);
        second.put("lock:a", processToken, 60'000);
        TraceFinding finding;
        finding.kind = TraceFinding::Kind::WorkOutlastsTtl;
        finding.severity = TraceSeverity::Warning;
        finding.keys = { "lock:a" };
        finding.unseenLeaseEvidence = u" Its TTL was set before the trace. The work took at least 13.0 s."_s;
        finding.evidence = u"w1 was late." + finding.unseenLeaseEvidence;
        const QString client = clientNameText(held.holders.first().client);
        finding.story = { { .step = StoryStep::Found, .atMs = acquiredMs + 12'000, .key = "lock:a" },
            { .step = StoryStep::Expired, .atMs = acquiredMs + expiredMs, .key = "lock:a" },
            { .step = StoryStep::UsedLate, .atMs = acquiredMs + 25'000, .key = "lock:a", .client = client } };

        // A successor holds the lock in the later report.
        for (const TracedLock::State state : { TracedLock::State::Free, TracedLock::State::Held }) {
            TracedLock lock = second.traced("lock:a", 14'000, 0);
            lock.state = state;
            TraceReport report = second.report({ lock }, { finding });
            second.ledger.add(report);
            second.ledger.correct(report);
            const QString evidence = report.findings.constFirst().evidence;
            const bool isSameLease = expiredMs == 21'000;
            QVERIFY2(evidence.count(u"set a TTL of 20") == (isSameLease ? 1 : 0), qPrintable(evidence));
            QVERIFY2(evidence.contains(u"The work took at least 25") == isSameLease, qPrintable(evidence));
            QVERIFY2(evidence.contains(u"before the trace") != isSameLease, qPrintable(evidence));
            QVERIFY2(evidence.startsWith(u"w1 was late. ") && evidence.count(u"work took") == 1, qPrintable(evidence));
        }
    }
}

void MemoryTest::noStepLeadsBack()
{
    AssessedLocks locks;
    locks.put("lock:a", randomToken, -1);
    pollFor(locks, "lock:a", 1s);
    pollFor(locks, "lock:a", 34s);
    Problem problem = problemOfLock(locks, "lock:a");
    CommandTarget ofKey;
    ofKey.diagnosedKey = "lock:a";
    QVERIFY(commandsOf(problem, ofKey).contains(u"diagnose lock:a\n")); // it ran with --no-trace
    ofKey.wantedTrace = true;
    QVERIFY(!commandsOf(problem, ofKey).contains(u"diagnose"));
    CommandTarget refused;
    refused.isTraceRefused = true;
    QVERIFY(!commandsOf(problem, refused).contains(u"diagnose"));

    problem.verdict.isPresumed = true;
    QVERIFY(commandsOf(problem, ofKey).contains(u"diagnose lock:a --duration 2m"));
    ofKey.diagnosedFor = 2min;
    QVERIFY(!commandsOf(problem, ofKey).contains(u"diagnose"));

    LockRecord unreadable = *problem.locks.front();
    unreadable.hasToken = false;
    problem.locks = { unreadable };
    problem.verdict.isPresumed = false;
    QVERIFY(commandsOf(problem, refused).contains(u"show lock:a"));
    QVERIFY(!commandsOf(problem, ofKey).contains(u"show"));
}

void MemoryTest::recordedGroupsOmitOtherServersAndShortenedHolds()
{
    LockHistory history = historyWithStarts({ 100, 160, 220, 280 });
    history.periods = { { 0, { serverNamed("staging") } }, { 200'000, { serverNamed("production") } } };
    const auto countsFor = [&history](const QByteArray& server) {
        markOrigins(history, { { serverNamed(server) } });
        const RememberedGroup group = recordedGroups(history, 0, 900'000).value(0);
        return QList<qint64> { group.acquisitions, group.expiries, group.watchedUntilMs };
    };
    QCOMPARE(countsFor("production"), QList<qint64>({ 2, 1, 900'000 }));
    QCOMPARE(countsFor("staging"), QList<qint64>({ 2, 0, 200'000 }));
    history.intervals.back().wasShortened = true;
    QCOMPARE(countsFor("production"), QList<qint64>({ 2, 0, 900'000 }));
}

QTEST_GUILESS_MAIN(MemoryTest)
#include "tst_memory.moc"
