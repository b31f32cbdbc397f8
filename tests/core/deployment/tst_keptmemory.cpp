// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/holdidentity.h"
#include "base/text/bytetext.h"
#include "deployment/alertduty.h"
#include "memory/holdtimes.h"
#include "memory/incidenthistory.h"
#include "memory/memoryfiles.h"
#include "memory/recordingplace.h"
#include "problems/incidentfile.h"
#include "support/await.h"
#include "support/buildpaths.h"
#include "support/deploymentfixture.h"
#include "support/nodestatuses.h"
#include "support/steppedclock.h"
#include "support/testfiles.h"
#include "support/testsupport.h"
#include "watch/holds/holdhistory.h"

#include <QDir>
#include <QFileInfo>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr const char* keptKey = "lock:cron:report";
constexpr const char* keptToken = "8c1c2d1e9a7b4c38b1d6e4f2a9c07722";

QList<ConnectionSpec> specsOfAddress(const QString& address) { return { *parseConnectionUri(u"redis://" + address) }; }

ServerLineage lineageOfRun(const QByteArray& runId) { return { { ServerIdentity { .runId = runId } } }; }

/// A process that watches an address, and learns hold times.
struct LearningProcess {
    LearningProcess(const QString& address, const ServerLineage& lineage)
        : keeper(specsOfAddress(address), history)
    {
        keeper.follow(lineage);
    }

    void learnAndSave(int holds)
    {
        keeper.setMaySave(true);
        for (int i = 0; i < holds; ++i)
            history->note(keptKey, 100ms);
        keeper.setMaySave(false);
    }
    [[nodiscard]] int holds() const { return int(history->usual(keptKey).value_or(HoldHistory::Usual()).holds); }

    std::shared_ptr<HoldHistory> history = std::make_shared<HoldHistory>();
    HoldTimesKeeper keeper;
};

/// A hold that had lasted 30 hours when it was last seen, ten minutes ago.
LockRecord holdOfYesterday(std::optional<Milliseconds> ttl)
{
    LockRecord hold;
    hold.key = keptKey;
    hold.token = keptToken;
    hold.verifiedAt = steadyNow() - 10min;
    hold.firstSeen = hold.verifiedAt - 30h;
    hold.deadline = ttl ? steadyNow() + *ttl : noDeadline;
    return hold;
}

AlertKeeper::Options keeperOptionsOf(const QString& address, const QString& rulesFile)
{
    AlertKeeper::Options options;
    options.setting.server = address;
    options.rulesFile = rulesFile;
    options.files = AlertFiles::beside(standardRecording(specsOfAddress(address)));
    return options;
}

/// A recorder with alerts that watches the same server under each address.
struct AlertingProcess {
    AlertingProcess(const QString& address, const QString& rulesFile, const Clock& clock)
        : keeper(AlertKeeper::start(keeperOptionsOf(address, rulesFile), clock).value())
        , duty(*keeper, specsOfAddress(address), {}, clock)
    {
    }

    void see(bool isReachable, const std::vector<SharedLock>& changed = {})
    {
        LockDelta delta;
        delta.changed = changed;
        delta.status = statusOfNodes({ isReachable });
        delta.status.nodes.first().identity.runId = "production";
        duty.take(delta);
        keeper->save();
        duty.review();
    }

    std::unique_ptr<AlertKeeper> keeper;
    AlertDuty duty;
};

} // namespace

/// What one process has stored survives the actions of the next one, and applies only where it belongs.
class KeptMemoryTest : public QObject, protected DeploymentFixture {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void nothingErasesAStoredAge_data();
    void nothingErasesAStoredAge();
    void aWriteWithoutAStoredAgeStoresNothing();
    void aStoppedHolderIsStoredButProvesNothing();
    void aFlagKeepsItsAgeOnlyIfTheRestartLoadedData_data();
    void aFlagKeepsItsAgeOnlyIfTheRestartLoadedData();
    void aTraceRecallsTheAgeOfAnUnlistedKey();
    void aStandbyRunsTheHooksOfABlindRecorder();
    void holdTimesBelongToTheServer();
    void holdTimesWithoutAnIdentityStillApply();
    void anUndoneReleaseEndsNoDiagnosedProblem();
    void aRestartWithDataRepeatsNoIncident();
    void aClaimIsOnlyRecalledForItsOwnKey();
    void aRunningTraceStartsItsIncidents();

private:
    [[nodiscard]] EvidenceFiles files() const { return EvidenceFiles::of({ m_server->spec() }); }
    [[nodiscard]] ServerIdentity identity();
    /// Stores a diagnosed problem about a lock without a TTL.
    [[nodiscard]] Status storeDiagnosed(const QByteArray& key, ProblemKind kind);
};

void KeptMemoryTest::init()
{
    begin();
    qputenv("XDG_DATA_HOME", m_folder->filePath(u"data"_s).toUtf8());
    QVERIFY(files().ages.startsWith(m_folder->path()));
}

ServerIdentity KeptMemoryTest::identity()
{
    const QByteArray info = ask({ "INFO", "server" });
    return { .runId = info.mid(info.indexOf("run_id:") + 7, 40) };
}

Status KeptMemoryTest::storeDiagnosed(const QByteArray& key, ProblemKind kind)
{
    RecordedIncident incident;
    incident.kind = kind;
    incident.servers = { identity() };
    incident.keys = { key };
    incident.keyCount = 1;
    incident.waiting = 0;
    incident.startedMs = incident.lastSeenMs = QDateTime::currentMSecsSinceEpoch() - 1000;
    incident.holds.append(
        { .key = key, .family = u"plain"_s, .fingerprint = tokenFingerprint(keptToken), .deadlineMs = -1 });
    return saveEvents(files().events, { incident }, incident.lastSeenMs);
}

void KeptMemoryTest::nothingErasesAStoredAge_data()
{
    QTest::addColumn<QByteArray>("action");
    QTest::addColumn<bool>("hasTtl");
    for (const char* action : { "extend", "refused extend", "refused release", "refused acquire", "window" }) {
        QTest::addRow("%s", action) << QByteArray(action) << true;
        QTest::addRow("%s, no TTL", action) << QByteArray(action) << false;
    }
}

void KeptMemoryTest::nothingErasesAStoredAge()
{
    QFETCH(const QByteArray, action);
    QFETCH(const bool, hasTtl);
    const LockRecord hold = holdOfYesterday(hasTtl ? std::optional<Milliseconds>(1h) : std::nullopt);
    const EvidenceMoment now = EvidenceMoment::of(SystemClock::instance());
    const QByteArray deadline = hasTtl ? QByteArray::number(now.wallOf(hold.deadline)) : QByteArray("0");
    ask({ "SET", keptKey, keptToken });
    const QByteArray value = ask({ "DUMP", keptKey });
    ask({ "RESTORE", keptKey, deadline, value, "REPLACE", "ABSTTL", "IDLETIME", "600" });
    ask({ "RESTORE", "lock:private", "0", value, "IDLETIME", "600" });
    VERIFY_RESULT(saveAges(files().ages, { { { identity() } }, { hold } }, now));

    DeploymentOptions options;
    options.watchLocks = options.hasWindow = action == "window";
    auto process = start(options);
    if (action == "window")
        VERIFY_RESULT(await(process->completeSnapshot()));
    else if (action == "extend")
        VERIFY_RESULT(await(process->extend({ keptKey, keptToken, 2h })));
    else if (action == "refused extend")
        QVERIFY(!await(process->extend({ keptKey, "another", 2h })));
    else if (action == "refused release")
        QVERIFY(!await(process->release({ keptKey, "another" })));
    else
        QVERIFY(!await(process->acquire({ keptKey, "another" })));
    process.reset();
    QVERIFY(!fileContents(files().ages).contains("lock:private"));

    DeploymentOptions list;
    list.watch.follow = false;
    list.watch.matches = { keptKey };
    list.presumesAges = true;
    process = start(list);
    const Result<LockSnapshot> listed = await(process->completeSnapshot());
    VERIFY_RESULT(listed);
    QCOMPARE(listed->locks.size(), size_t(1));
    QCOMPARE(listed->locks.front()->heldFor(steadyNow()) / 1h, 30);
}

void KeptMemoryTest::aWriteWithoutAStoredAgeStoresNothing()
{
    ask({ "SET", keptKey, keptToken });
    ask({ "RESTORE", keptKey, "0", ask({ "DUMP", keptKey }), "REPLACE", "IDLETIME", "600" });
    for (const bool isWindow : { false, true }) {
        DeploymentOptions options;
        options.watchLocks = options.hasWindow = isWindow;
        const auto process = start(options);
        QVERIFY(!await(process->acquire({ keptKey, "another" })));
        QVERIFY(!isWindow || await(process->completeSnapshot()));
    }
    QVERIFY(!QFileInfo::exists(files().ages));
}

void KeptMemoryTest::aStoppedHolderIsStoredButProvesNothing()
{
    const LockRecord read = holdOfYesterday(1h);
    LockRecord stopped = read;
    auto link = std::make_shared<LockDoubts>();
    link->link = HolderLink::Gone;
    link->identity = keptToken;
    link->lastConnected = link->goneSince = read.verifiedAt;
    stopped.extras.set(&LockExtras::doubts, std::move(link));
    auto rhythm = std::make_shared<RenewalRhythm>();
    rhythm->lastBeat = read.verifiedAt - 1min;
    rhythm->periodMs = 10'000;
    rhythm->overdue = 5;
    stopped.extras.set(&LockExtras::rhythm, std::move(rhythm));

    // The second command cannot see by itself that the holder has stopped.
    const EvidenceMoment now = EvidenceMoment::of(SystemClock::instance());
    for (const LockRecord& seen : { stopped, read })
        VERIFY_RESULT(saveAges(files().ages, { {}, { seen } }, now));
    QVERIFY(!fileContents(files().ages).contains(keptToken));

    for (const bool needsProof : { false, true }) {
        EarlierHolds earlier;
        earlier.replace(readAges(files().ages, now).value_or(StoredAges()).holds, needsProof);
        LockRecord next = read;
        next.verifiedAt = now.steady;
        QCOMPARE(earlier.restore(next), !needsProof);
        QCOMPARE(assess(next).liveness == Liveness::Gone, !needsProof);
        QVERIFY(needsProof || (next.extras->doubts->identity == keptToken && next.extras->rhythm->overdue > 60));
    }
}

void KeptMemoryTest::aFlagKeepsItsAgeOnlyIfTheRestartLoadedData_data()
{
    QTest::addColumn<bool>("isShown");
    QTest::newRow("list") << false;
    QTest::newRow("show") << true;
}

void KeptMemoryTest::aFlagKeepsItsAgeOnlyIfTheRestartLoadedData()
{
    QFETCH(const bool, isShown);
    if (!ask({ "INFO", "persistence" }).contains("rdb_last_load_keys_loaded"))
        QSKIP("This server does not tell whether it has loaded data.");
    LockRecord flag = holdOfYesterday({});
    flag.token = "1";

    for (const bool hasData : { false, true }) {
        QFile::remove(files().ages);
        VERIFY_RESULT(
            saveAges(files().ages, { { { identity() } }, { flag } }, EvidenceMoment::of(SystemClock::instance())));
        if (hasData)
            ask({ "SAVE" });
        QVERIFY(m_server->restart());
        m_client = std::make_unique<BlockingClient>(m_server->socketPath());
        if (!hasData)
            ask({ "SET", keptKey, "1" });

        if (isShown) {
            DeploymentOptions show;
            show.watchLocks = false;
            const auto process = start(show);
            const Result<ReleaseImpact> impact = await(process->assess({ keptKey }));
            VERIFY_RESULT(impact);
            QCOMPARE(Milliseconds(impact->seen.heldMs) / 1h, hasData ? 30 : 0);
            // A release is judged by this record, which must not have a presumed age.
            QVERIFY(impact->known->surelyHeldFor(steadyNow()) < 1h);
            continue;
        }

        DeploymentOptions list;
        list.watch.follow = false;
        list.presumesAges = true;
        const auto process = start(list);
        const Result<LockSnapshot> listed = await(process->completeSnapshot());
        VERIFY_RESULT(listed);
        QCOMPARE(listed->locks.size(), size_t(1));
        QCOMPARE(listed->locks.front()->heldFor(steadyNow()) / 1h, hasData ? 30 : 0);
        QVERIFY(!hasData || !listed->locks.front()->isAgeProven());
    }
}

void KeptMemoryTest::aTraceRecallsTheAgeOfAnUnlistedKey()
{
    LockRecord hold = holdOfYesterday({});
    hold.key = "importFeed";
    hold.token = "1";
    hold.verifiedAt = steadyNow() - 1min;
    ask({ "SET", hold.key, hold.token });
    VERIFY_RESULT(
        saveAges(files().ages, { { { identity() } }, { hold } }, EvidenceMoment::of(SystemClock::instance())));
    DeploymentOptions diagnosis;
    diagnosis.watch.probesEagerly = true;
    const auto process = start(diagnosis);
    VERIFY_RESULT(await(process->completeSnapshot()));

    qint64 heldMs = 0;
    connect(process.get(), &Deployment::traceProgressed, process.get(),
        [&heldMs](const TraceReport& report) { heldMs = report.stalledKeys.value(0).heldMs.value_or(0); });
    TraceRequest request;
    request.duration = 5min;
    request.hasConsent = request.force = true;
    const QFuture<Result<TraceReport>> trace = process->trace(request);
    const auto hasStoredAgeAgain = [&] {
        ask({ "SET", hold.key, hold.token, "NX" });
        QTest::qWait(200);
        const StoredAges ages
            = readAges(files().ages, EvidenceMoment::of(SystemClock::instance())).value_or(StoredAges());
        const bool isStored = !ages.holds.empty() && ages.holds.front().verifiedAt > hold.verifiedAt + 30s;
        return isStored && Milliseconds(heldMs) / 1h == 30;
    };
    QVERIFY(QTest::qWaitFor(hasStoredAgeAgain, 60'000));
}

void KeptMemoryTest::aStandbyRunsTheHooksOfABlindRecorder()
{
    const QString rules = m_folder->filePath(u"alerts.conf"_s);
    const QString told = m_folder->filePath(u"told"_s);
    QVERIFY(writeFile(rules, "[rule cron]\nfilter = lock:cron:*\n[hook file]\ncommand = tee -a " + told.toUtf8()));
    const auto messages = [&told] { return fileContents(told).count(R"("rule":"cron")"); };
    SteppedClock clock;
    AlertingProcess first(u"127.0.0.1:1"_s, rules, clock);
    AlertingProcess second(u"localhost:1"_s, rules, clock);
    const auto pass = [&](Milliseconds time, bool doesFirstSee, bool doesSecondSee) {
        for (; time > 0ms; time -= 1s) {
            clock.advance(1s);
            first.see(doesFirstSee);
            second.see(doesSecondSee);
        }
    };
    pass(1s, true, true);
    QVERIFY(first.keeper->runsHooks() && !second.keeper->runsHooks());

    // An outage of the server is no failure of the first recorder.
    pass(2 * AlertDuty::patience, false, false);
    pass(2s, false, true);
    QVERIFY(!second.keeper->runsHooks());

    LockRecord lock;
    lock.id = { 1, 1 };
    lock.key = keptKey;
    lock.token = keptToken;
    lock.confidence = 1.0F;
    lock.firstSeen = lock.verifiedAt = clock.now();
    lock.deadline = clock.now() + 1h;
    second.see(true, { lock });
    pass(AlertDuty::patience, false, true);
    QVERIFY(second.keeper->runsHooks());
    QTRY_COMPARE_WITH_TIMEOUT(messages(), 1, 60'000);

    // The standby still resolves the alert that it has sent.
    pass(10s, true, true);
    QVERIFY(!second.keeper->runsHooks());
    LockDelta release;
    release.removed = { lock.id };
    release.status = second.keeper->judge().locks().status();
    second.duty.take(release);
    pass(1min, true, true);
    QTRY_COMPARE_WITH_TIMEOUT(messages(), 2, 60'000);
}

void KeptMemoryTest::holdTimesBelongToTheServer()
{
    const QString port = u"127.0.0.1:1"_s;
    const ServerLineage staging = lineageOfRun("staging");
    const ServerLineage production = lineageOfRun("production");
    LearningProcess(port, staging).learnAndSave(5);
    QCOMPARE(LearningProcess(port, production).holds(), 0);
    LearningProcess(port, production).learnAndSave(7);

    // The port is forwarded to another server while a process watches it.
    LearningProcess window(port, staging);
    QCOMPARE(window.holds(), 5);
    QVERIFY(window.keeper.follow(production));
    QCOMPARE(window.holds(), 7);

    LearningProcess otherName(u"localhost:1"_s, production);
    QCOMPARE(otherName.holds(), 7);
    otherName.learnAndSave(1);
    QFile older(holdsFileOf(specsOfAddress(port)));
    QVERIFY(older.open(QIODevice::Append));
    QVERIFY(older.setFileTime(QDateTime::currentDateTime().addSecs(-60), QFile::FileModificationTime));
    QCOMPARE(LearningProcess(port, production).holds(), 8);
    QCOMPARE(LearningProcess(u"localhost:1/3"_s, production).holds(), 0);

    // Only the scan shows that a restart has kept the data.
    ServerLineage restarted = lineageOfRun("restarted");
    LearningProcess next(port, restarted);
    QCOMPARE(next.holds(), 0);
    restarted.predecessors = staging.present;
    QVERIFY(next.keeper.follow(restarted));
    QVERIFY(!next.keeper.follow(restarted));
    QCOMPARE(next.holds(), 5);
}

void KeptMemoryTest::holdTimesWithoutAnIdentityStillApply()
{
    const QString port = u"127.0.0.1:1"_s;
    const QString file = holdsFileOf(specsOfAddress(port));
    const QByteArray released = fileContents(sourceDir("/tests/integration/version1.holds.json"));
    QVERIFY(QDir().mkpath(QFileInfo(file).path()) && writeFile(file, released));
    HoldHistory expected;
    QVERIFY(expected.addFromJson(released));
    QCOMPARE(LearningProcess(port, lineageOfRun("any")).history->toJson(), expected.toJson());

    const QByteArray later = R"({"version":99,"patterns":[]})";
    QVERIFY(writeFile(file, later));
    LearningProcess(port, lineageOfRun("any")).learnAndSave(3);
    QCOMPARE(fileContents(file), later);
}

void KeptMemoryTest::anUndoneReleaseEndsNoDiagnosedProblem()
{
    ask({ "SET", keptKey, keptToken });
    VERIFY_RESULT(storeDiagnosed(keptKey, ProblemKind::Abandoned));
    const auto ending = [this] {
        const auto incidents = diagnosedIncidents(files().events, m_auditFile, 0).value_or(QList<RecordedIncident>());
        return incidents.isEmpty() ? HoldEnd::Unknown : incidents.first().ending;
    };

    DeploymentOptions options;
    options.watchLocks = false;
    const auto process = start(options);
    const auto released = await(process->forceRelease({ { { keptKey, FamilyId::None, keptToken } }, u"test"_s }));
    VERIFY_RESULT(released);
    QTRY_COMPARE_WITH_TIMEOUT(ending(), HoldEnd::Forced, 30'000);
    VERIFY_RESULT(await(process->restore({ released->first().auditId, u"undo"_s })));
    QTRY_COMPARE_WITH_TIMEOUT(ending(), HoldEnd::StillHeld, 30'000);
}

void KeptMemoryTest::aRestartWithDataRepeatsNoIncident()
{
    for (const bool hasData : { true, false }) {
        QFile::remove(files().events);
        QVERIFY(storeDiagnosed(keptKey, ProblemKind::Abandoned));
        const RecordedIncident before = readIncidents(files().events).value().constFirst();
        ServerLineage lineage = lineageOfRun("restarted");
        lineage.predecessors = hasData ? before.servers : QList<ServerIdentity>();
        RecordedIncident after = before;
        after.servers = lineage.present;

        const auto listedWith = [&](const RecordedIncident& recorded) {
            const QString noAuditLog = m_folder->filePath(u"none.sqlite"_s);
            return withDiagnosedIncidents({ recorded }, { m_server->spec() }, {}, noAuditLog, lineage).size();
        };
        QCOMPARE(listedWith(after), hasData ? 1 : 2);
        QVERIFY(saveEvents(files().events, { after }, after.lastSeenMs, lineage));
        QCOMPARE(readIncidents(files().events).value().size(), hasData ? 1 : 2);
        QCOMPARE(listedWith(before), hasData ? 1 : 2);
    }
}

void KeptMemoryTest::aClaimIsOnlyRecalledForItsOwnKey()
{
    VERIFY_RESULT(storeDiagnosed("name:7", ProblemKind::Blocking));
    for (const bool isNamed : { false, true }) {
        DeploymentOptions options;
        options.watch.namedKey = isNamed ? "name:7" : "";
        const auto process = start(options);
        VERIFY_RESULT(await(process->completeSnapshot()));
        const auto known = await(process->recall({ RecallQuery::Extent::Everything }));
        VERIFY_RESULT(known);
        QCOMPARE((*known)->problems.size(), size_t(isNamed ? 1 : 0));
    }
}

/// An alert fires at once, and would otherwise get an incident of its own.
void KeptMemoryTest::aRunningTraceStartsItsIncidents()
{
    const QString recording = m_folder->filePath(u"window.lockrec"_s);
    const auto process = start({});
    VERIFY_RESULT(process->record(RecordingOptions { recording, {} }));
    connect(process.get(), &Deployment::deltaReady, this, [&window = *process] { std::ignore = window.takeDelta(); });
    VERIFY_RESULT(await(process->completeSnapshot()));

    TraceRequest request;
    request.duration = 5min;
    request.hasConsent = request.force = true;
    const QFuture<Result<TraceReport>> trace = process->trace(request);
    // The key is never held, so only the trace's report has the problem.
    const auto hasIncident = [&] {
        ask({ "SET", keptKey, keptToken, "NX", "PX", "0" });
        QTest::qWait(200);
        return !readIncidents(incidentFileOf(recording)).value_or(QList<RecordedIncident>()).isEmpty();
    };
    QVERIFY(QTest::qWaitFor(hasIncident, 60'000));
    QVERIFY(!trace.isFinished());
}

QTEST_GUILESS_MAIN(KeptMemoryTest)
#include "tst_keptmemory.moc"
