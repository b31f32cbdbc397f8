// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "locks/changes/changebacklog.h"
#include "locks/changes/lockmirror.h"
#include "support/await.h"
#include "support/deploymentfixture.h"
#include "support/testsupport.h"

#include <QRegularExpression>
#include <QSignalSpy>

#include <algorithm>

using namespace lockscope;
using namespace std::chrono_literals;

/// The facade as GUI and CLI use it: deltas to pull, futures that always finish, and a clean end at any moment.
class LiveDeploymentTest : public QObject, protected DeploymentFixture {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void whatIsNotSupportedIsSaidAtOnce_data();
    void whatIsNotSupportedIsSaidAtOnce();
    void deltasComeOneAtATime();
    void aWindowGetsMassUpdatesInParts();
    void allIsToldAnewOnRequest();
    void aForceReleaseIsMarkedWhenAllIsTold();
    void operationsSentBeforeTheLinkIsReadyWork();
    void whoWatchesActsOnALinkThatStands_data();
    void whoWatchesActsOnALinkThatStands();
    void aLockThatIsGoneIsNotDoubtedAgainAndAgain();
    void anUnreachableServerFailsEverything();
    void aWrongPasswordFails();
    void aServerThatComesBackIsFollowed();
    void forceReleaseWritesItsAuditLogFirst();
    void theTokenOfALostAcquireIsNotInTheAuditLog();
    void whoDoesNotAnswerGetsNothingToDo();
    void withoutAuditLogNothingIsReleased();
    void readOnlyRefusesEveryWrite();
    void theServerTellsOfItselfWhereItMay();
    void whatWaitsForTheMastersIsCancelledByItself();
    void futuresFinishWhenTheDeploymentGoes();
    void anAcquireThatWaitsIsUndoneByTheEnd();
    void oneLookAtTheDemoShowsItsLocks();
    void theDemoIsAliveAndNotices();

private:
    std::unique_ptr<LiveDeployment> open(bool watch = true, bool readOnly = false);
};

void LiveDeploymentTest::init() { begin(); }

std::unique_ptr<LiveDeployment> LiveDeploymentTest::open(bool watch, bool readOnly)
{
    DeploymentOptions options;
    options.watchLocks = watch;
    options.readOnly = readOnly;
    return start(options);
}

void LiveDeploymentTest::whatIsNotSupportedIsSaidAtOnce_data()
{
    QTest::addColumn<QStringList>("uris");
    QTest::addColumn<ErrorKind>("kind");
    QTest::newRow("a cluster in a quorum")
        << QStringList { QStringLiteral("redis-cluster://h"), QStringLiteral("redis://b") } << ErrorKind::NotSupported;
    QTest::newRow("a cluster in a group")
        << QStringList { QStringLiteral("redis://a"), QStringLiteral("redis-cluster://h") } << ErrorKind::NotSupported;
    QTest::newRow("Sentinel in a group") << QStringList { QStringLiteral("redis-sentinel://h/0?master=m"),
        QStringLiteral("redis://a") } << ErrorKind::NotSupported;
    QTest::newRow("the same master twice")
        << QStringList { QStringLiteral("redis://a"), QStringLiteral("redis://a:6379/0") } << ErrorKind::Usage;
    QTest::newRow("nothing") << QStringList() << ErrorKind::Usage;
}

void LiveDeploymentTest::whatIsNotSupportedIsSaidAtOnce()
{
    QFETCH(QStringList, uris);
    QFETCH(ErrorKind, kind);
    DeploymentOptions options;
    for (const QString& uri : uris) {
        const auto spec = parseConnectionUri(uri);
        VERIFY_RESULT(spec);
        options.specs.append(*spec);
    }
    const auto deployment = LiveDeployment::create(options);
    QVERIFY(!deployment);
    QCOMPARE(deployment.error().kind, kind);
    QVERIFY(!deployment.error().detail.isEmpty());
}

void LiveDeploymentTest::deltasComeOneAtATime()
{
    ask({ "SET", "lock:a", "t", "PX", "60000" });
    const auto deployment = open();
    QSignalSpy ready(deployment.get(), &Deployment::deltaReady);
    VERIFY_RESULT(await(deployment->completeSnapshot()));
    QTRY_COMPARE(ready.size(), 1);
    // As long as nobody takes it nothing more is said, whatever happens.
    for (int i = 0; i < 50; ++i)
        ask({ "SET", "lock:b", QByteArray::number(i), "PX", "60000" });
    QTest::qWait(200);
    QCOMPARE(ready.size(), 1);
    QSet<QByteArray> keys;
    const auto pull = [&] {
        while (const std::optional<LockDelta> delta = deployment->takeDelta()) {
            for (const LockRecord& record : delta->changed)
                keys.insert(record.key);
        }
        return keys.size() == 2;
    };
    QTRY_VERIFY(pull());
    QTRY_VERIFY(ready.size() >= 2); // it may have been taken before the word of it arrived
}

void LiveDeploymentTest::aWindowGetsMassUpdatesInParts()
{
    constexpr qsizetype count = 4000;
    ask({ "EVAL", "for i = 1, ARGV[1] do redis.call('SET', 'lock:' .. i, 'token' .. i, 'EX', 3600) end", "0",
        QByteArray::number(count) });
    DeploymentOptions options;
    options.watch.matches = { "lock:*" };
    options.watch.pace = Pace::Full;
    options.watch.batchesChanges = true;
    const auto deployment = start(options);

    LockMirror locks;
    size_t largest = 0;
    connect(deployment.get(), &Deployment::deltaReady, deployment.get(), [&] {
        if (const std::optional<LockDelta> delta = deployment->takeDelta()) {
            largest = std::max(largest, delta->changed.size());
            locks.apply(*delta);
        }
    });
    QTRY_VERIFY_WITH_TIMEOUT(locks.status().completeness.complete, 60'000);
    QCOMPARE(locks.size(), count);

    largest = 0;
    m_server->kill();
    const auto unconfirmed = [&locks] {
        qsizetype stale = 0;
        locks.each([&stale](const SharedLock& lock) { stale += lock->state == LockState::Stale ? 1 : 0; });
        return stale;
    };
    QTRY_COMPARE_WITH_TIMEOUT(unconfirmed(), count, 60'000);
    QVERIFY(largest <= ChangeBacklog::mostChanges);
}

/// Also what the consumer has had already, or has not taken yet.
void LiveDeploymentTest::allIsToldAnewOnRequest()
{
    ask({ "SET", "lock:a", "t", "PX", "60000" });
    const auto deployment = open();
    VERIFY_RESULT(await(deployment->completeSnapshot()));
    const auto takeAll = [&] {
        while (deployment->takeDelta()) { }
    };
    takeAll();
    deployment->tellAll();
    std::optional<LockDelta> all;
    const auto isTold = [&] {
        if (!all || !all->reset)
            all = deployment->takeDelta();
        return all && all->reset;
    };
    QTRY_VERIFY(isTold());
    QCOMPARE(all->changed.size(), size_t(1));
    QCOMPARE(all->changed.front()->key, QByteArray("lock:a"));
    QVERIFY(all->status.completeness.complete);
}

void LiveDeploymentTest::aForceReleaseIsMarkedWhenAllIsTold()
{
    ask({ "SET", "lock:a", "t", "PX", "60000" });
    const auto deployment = open();
    VERIFY_RESULT(await(deployment->completeSnapshot()));
    // No delta is taken, so the release stays in the watch.
    VERIFY_RESULT(await(deployment->forceRelease({ { { "lock:a", FamilyId::None, "t" } }, QStringLiteral("stuck") })));
    QTRY_VERIFY(await(deployment->completeSnapshot()).value().locks.empty());
    deployment->tellAll();
    VERIFY_RESULT(await(deployment->completeSnapshot())); // the engine has got the request
    std::vector<LockEvent> events;
    const auto release = [&] {
        if (const std::optional<LockDelta> delta = deployment->takeDelta())
            events.insert(events.end(), delta->events.begin(), delta->events.end());
        return std::ranges::find(events, LockEventKind::Released, &LockEvent::kind);
    };
    const auto isReleased = [&] {
        const auto found = release();
        return found != events.end();
    };
    QTRY_VERIFY(isReleased());
    QVERIFY(release()->forced);
}

void LiveDeploymentTest::operationsSentBeforeTheLinkIsReadyWork()
{
    const auto deployment = open(false);
    AcquireRequest request;
    request.key = "lock:a";
    auto acquired = deployment->acquire(request);
    auto seen = deployment->inspect({ "lock:a" });
    const auto grant = await(acquired);
    VERIFY_RESULT(grant);
    const auto inspection = await(seen);
    VERIFY_RESULT(inspection);
    QCOMPARE(inspection->token, grant->token);
    VERIFY_RESULT(await(deployment->extend({ "lock:a", grant->token, 60s })));
    VERIFY_RESULT(await(deployment->release({ "lock:a", grant->token })));
    QCOMPARE(m_client->run({ "EXISTS", "lock:a" }).number, qint64(0));
}

void LiveDeploymentTest::whoWatchesActsOnALinkThatStands_data()
{
    QTest::addColumn<bool>("all");
    QTest::newRow("named databases") << false;
    QTest::newRow("all databases") << true;
}

void LiveDeploymentTest::whoWatchesActsOnALinkThatStands()
{
    QFETCH(const bool, all);
    ask({ "SELECT", "3" });
    ask({ "SET", "any", "key" });
    DeploymentOptions options;
    options.specs = { m_server->spec() };
    if (all)
        options.watch.databases.all = true;
    else
        options.watch.databases.numbers = { 0, 3 };
    options.hasWindow = true;
    options.auditFile = m_auditFile;
    const auto deployment = LiveDeployment::create(options);
    VERIFY_RESULT(deployment);
    (*deployment)->start();
    const auto links = [this] { return ask({ "CLIENT", "LIST" }).count("name=lockscope-operations/"); };
    QTRY_COMPARE_WITH_TIMEOUT(links(), 2, 30000);
    AcquireRequest request;
    request.key = "lock:a";
    request.place.database = 3;
    VERIFY_RESULT(await((*deployment)->acquire(request)));
    QCOMPARE(links(), 2); // nobody had to come in first
}

void LiveDeploymentTest::aLockThatIsGoneIsNotDoubtedAgainAndAgain()
{
    SandboxServer::Options tcp;
    tcp.tcp = true;
    const auto server = SandboxServer::start(tcp);
    VERIFY_RESULT(server);
    DeploymentOptions options;
    options.specs = { *parseConnectionUri(QStringLiteral("redis://127.0.0.1:%1").arg((*server)->port())) };
    options.watchLocks = false;
    options.auditFile = m_auditFile;
    const auto deployment = LiveDeployment::create(options);
    VERIFY_RESULT(deployment);
    (*deployment)->start();
    for (int i = 0; i < 5; ++i) {
        const auto seen = await((*deployment)->inspect({ "lock:gone" }));
        VERIFY_RESULT(seen);
        QVERIFY(!seen->exists);
    }
    // The first time a second connection looks whether another server answers there, too.
    const QByteArray stats = BlockingClient((*server)->socketPath()).run({ "INFO", "commandstats" }).text;
    QVERIFY2(stats.contains("cmdstat_client|setname:calls=2,"), stats.constData());
}

void LiveDeploymentTest::anUnreachableServerFailsEverything()
{
    m_server->kill();
    const auto deployment = open();
    auto snapshot = deployment->completeSnapshot();
    auto seen = deployment->inspect({ "lock:a" });
    QCOMPARE(await(snapshot).error().kind, ErrorKind::Connect);
    QCOMPARE(await(seen).error().kind, ErrorKind::Connect);
}

void LiveDeploymentTest::aWrongPasswordFails()
{
    ask({ "CONFIG", "SET", "requirepass", "right" });
    const auto deployment = open();
    QSignalSpy failed(deployment.get(), &Deployment::failed);
    QCOMPARE(await(deployment->completeSnapshot()).error().kind, ErrorKind::Authentication);
    QCOMPARE(await(deployment->inspect({ "lock:a" })).error().kind, ErrorKind::Authentication);
    QTRY_VERIFY(!failed.isEmpty());
}

void LiveDeploymentTest::aServerThatComesBackIsFollowed()
{
    const auto deployment = open();
    VERIFY_RESULT(await(deployment->completeSnapshot()));
    m_server->kill();
    VERIFY_RESULT(m_server->restart());
    m_client->reconnect();
    ask({ "SET", "lock:new", "t", "PX", "60000" });
    const auto isKnown = [&] {
        const auto snapshot = await(deployment->completeSnapshot());
        return snapshot && snapshot->locks.size() == 1 && snapshot->locks.front()->key == "lock:new";
    };
    QTRY_VERIFY_WITH_TIMEOUT(isKnown(), 20000);
    VERIFY_RESULT(await(deployment->inspect({ "lock:new" })));
}

void LiveDeploymentTest::forceReleaseWritesItsAuditLogFirst()
{
    ask({ "SET", "lock:a", "t", "PX", "60000" });
    const auto deployment = open();
    VERIFY_RESULT(await(deployment->completeSnapshot()));
    ForceReleaseRequest request;
    request.targets = { { "lock:a", FamilyId::None, "t", false }, { "lock:none", FamilyId::None, "t", false } };
    QCOMPARE(await(deployment->forceRelease(request)).error().kind, ErrorKind::Usage);
    request.reason = QStringLiteral("test");
    const auto results = await(deployment->forceRelease(request));
    VERIFY_RESULT(results);
    QCOMPARE(results->size(), 2);
    QCOMPARE(results->at(0).outcome, ReleaseOutcome::Released);
    QCOMPARE(results->at(1).outcome, ReleaseOutcome::AlreadyGone);
    QVERIFY(QFile::exists(m_auditFile));
}

void LiveDeploymentTest::theTokenOfALostAcquireIsNotInTheAuditLog()
{
    DeploymentOptions options;
    options.specs = { m_server->spec() };
    options.watchLocks = false;
    options.auditFile = m_auditFile;
    options.timeout = 2s; // also limits the connection and the first lookup, which must succeed
    const auto deployment = LiveDeployment::create(options);
    VERIFY_RESULT(deployment);
    (*deployment)->start();
    VERIFY_RESULT(await((*deployment)->inspect({ "lock:a" })));
    AcquireRequest request;
    request.key = "lock:a";
    request.audit = QStringLiteral("test");
    m_server->suspend();
    const Result<AcquireGrant> lost = await((*deployment)->acquire(request));
    m_server->resume();
    QVERIFY(!lost);
    QCOMPARE(lost.error().kind, ErrorKind::OutcomeUnknown);
    const auto token = QRegularExpression(QStringLiteral("[^ ]*[0-9a-f]{40}[^ ]*")).match(lost.error().detail);
    QVERIFY2(token.hasMatch(), qPrintable(lost.error().detail));
    AuditEntry entry;
    const auto isWritten = [&] {
        entry = AuditLog(m_auditFile).entries({}).value_or(QList<AuditEntry>()).value(0);
        return !entry.outcome.isEmpty();
    };
    QTRY_VERIFY(isWritten());
    QVERIFY2(!entry.error.contains(token.captured()), qPrintable(entry.error));
    QVERIFY(entry.error.contains(tokenFingerprint(token.captured().toLatin1())));
}

/// Before a release the old value is read: that nobody answers says nothing about rights.
void LiveDeploymentTest::whoDoesNotAnswerGetsNothingToDo()
{
    ask({ "SET", "lock:a", "t", "PX", "60000" });
    DeploymentOptions options;
    options.specs = { m_server->spec() };
    options.watchLocks = false;
    options.auditFile = m_auditFile;
    options.timeout = 2s; // also limits the connection and the first lookup, which must succeed
    const auto deployment = std::move(*LiveDeployment::create(options));
    deployment->start();
    VERIFY_RESULT(await(deployment->inspect({ "lock:a" })));
    m_server->suspend();
    ForceReleaseRequest request { { { "lock:a", FamilyId::None, "t", false } }, QStringLiteral("test") };
    const auto results = await(deployment->forceRelease(request));
    m_server->resume();
    VERIFY_RESULT(results);
    QCOMPARE(results->first().outcome, ReleaseOutcome::Refused);
    QVERIFY2(isNoAnswer(*results->first().error), qPrintable(results->first().error->detail));
    QCOMPARE(ask({ "GET", "lock:a" }), QByteArray("t"));
}

void LiveDeploymentTest::withoutAuditLogNothingIsReleased()
{
    ask({ "SET", "lock:a", "t", "PX", "60000" });
    m_auditFile = QStringLiteral("/dev/null/audit.sqlite");
    const auto deployment = open(false);
    const auto results
        = await(deployment->forceRelease({ { { "lock:a", FamilyId::None, "t", false } }, QStringLiteral("test") }));
    QCOMPARE(results.error().kind, ErrorKind::Storage);
    QCOMPARE(ask({ "GET", "lock:a" }), QByteArray("t"));
}

void LiveDeploymentTest::readOnlyRefusesEveryWrite()
{
    ask({ "SET", "lock:a", "t", "PX", "60000" });
    const auto deployment = open(false, true);
    QVERIFY(deployment->isReadOnly());
    AcquireRequest request;
    request.key = "lock:b";
    QCOMPARE(await(deployment->acquire(request)).error().kind, ErrorKind::ReadOnly);
    QCOMPARE(await(deployment->extend({ "lock:a", "t", 60s })).error().kind, ErrorKind::ReadOnly);
    QCOMPARE(await(deployment->release({ "lock:a", "t" })).error().kind, ErrorKind::ReadOnly);
    QCOMPARE(await(deployment->forceRelease({ { { "lock:a", FamilyId::None, "t", false } }, QStringLiteral("test") }))
                 .error()
                 .kind,
        ErrorKind::ReadOnly);
    VERIFY_RESULT(await(deployment->inspect({ "lock:a" })));
    QVERIFY(!QFile::exists(m_auditFile));
}

void LiveDeploymentTest::theServerTellsOfItselfWhereItMay()
{
    const auto deployment = open(false);
    const Result<ServerFacts> facts = await(deployment->inspectServer());
    VERIFY_RESULT(facts);
    QCOMPARE(facts->role, QByteArray("master"));
    QVERIFY(facts->roundTrip > SteadyTime::duration::zero());
    QCOMPARE(ask({ "ACL", "SETUSER", "default", "-info" }), QByteArray("OK"));
    const Result<ServerFacts> refused = await(deployment->inspectServer());
    QVERIFY(!refused);
    QCOMPARE(refused.error().kind, ErrorKind::Permission);
}

void LiveDeploymentTest::whatWaitsForTheMastersIsCancelledByItself()
{
    SandboxServer::Options tcp;
    tcp.tcp = true;
    const auto server = SandboxServer::start(tcp);
    VERIFY_RESULT(server);
    (*server)->suspend(); // as long as it says nothing, nobody knows the masters
    DeploymentOptions options;
    options.specs = { (*server)->tcpSpec() };
    options.specs.first().topology = Topology::Cluster;
    options.watchLocks = false;
    options.auditFile = m_auditFile;
    options.timeout = 60s;
    const auto deployment = LiveDeployment::create(options);
    VERIFY_RESULT(deployment);
    (*deployment)->start();
    QFuture<Result<DoctorReport>> examined = (*deployment)->examine({});
    QFuture<Result<DiscoveryReport>> discovered = (*deployment)->discover({});
    (*deployment)->cancelDiscovery();
    QCOMPARE(await(std::move(discovered)).error().kind, ErrorKind::Cancelled);
    QVERIFY(!examined.isFinished());
    (*deployment)->cancelExamination();
    QCOMPARE(await(std::move(examined)).error().kind, ErrorKind::Cancelled);
    (*server)->resume();
}

void LiveDeploymentTest::futuresFinishWhenTheDeploymentGoes()
{
    m_server->suspend();
    auto deployment = open();
    auto snapshot = deployment->completeSnapshot();
    auto seen = deployment->inspect({ "lock:a" });
    AcquireRequest request;
    request.key = "lock:a";
    auto acquired = deployment->acquire(request);
    deployment.reset();
    QVERIFY(snapshot.isFinished() && seen.isFinished() && acquired.isFinished());
    QCOMPARE(snapshot.takeResult().error().kind, ErrorKind::Cancelled);
    QCOMPARE(seen.takeResult().error().kind, ErrorKind::Cancelled);
    QCOMPARE(acquired.takeResult().error().kind, ErrorKind::Cancelled);
    m_server->resume();
    // A deployment that was never started ends the same way.
    DeploymentOptions options;
    options.specs = { m_server->spec() };
    auto idle = std::move(*LiveDeployment::create(options));
    auto never = idle->inspect({ "lock:a" });
    idle.reset();
    QCOMPARE(never.takeResult().error().kind, ErrorKind::Cancelled);
}

void LiveDeploymentTest::anAcquireThatWaitsIsUndoneByTheEnd()
{
    ask({ "SET", "lock:a", "theirs", "PX", "60000" });
    ask({ "CONFIG", "RESETSTAT" });
    auto deployment = open(false);
    AcquireRequest request;
    request.key = "lock:a";
    request.wait = 60s;
    auto acquired = deployment->acquire(request);
    QTRY_VERIFY(ask({ "INFO", "commandstats" }).contains("cmdstat_set:"));
    deployment.reset();
    QCOMPARE(acquired.takeResult().error().kind, ErrorKind::Cancelled);
    QCOMPARE(ask({ "GET", "lock:a" }), QByteArray("theirs"));
}

void LiveDeploymentTest::oneLookAtTheDemoShowsItsLocks()
{
    DeploymentOptions options;
    options.specs = { *parseConnectionUri(QStringLiteral("sandbox:?workload=demo")) };
    options.auditFile = m_auditFile;
    options.watch.follow = false;
    auto created = LiveDeployment::create(options);
    VERIFY_RESULT(created);
    (*created)->start();
    const auto seen = await((*created)->completeSnapshot());
    VERIFY_RESULT(seen);
    const auto has = [&seen](const QByteArray& key) {
        return std::any_of(
            seen->locks.begin(), seen->locks.end(), [&key](const LockRecord& record) { return record.key == key; });
    };
    QVERIFY(has("lock:account:alice"));
    QVERIFY(has("lock:leader:scheduler"));
    QVERIFY(has("semaphore:thumbnails")); // comes last
    QVERIFY2(seen->locks.size() >= 25, QByteArray::number(seen->locks.size()).constData());
}

void LiveDeploymentTest::theDemoIsAliveAndNotices()
{
    DeploymentOptions options;
    options.specs = { *parseConnectionUri(QStringLiteral("sandbox:?workload=demo")) };
    options.auditFile = m_auditFile;
    auto created = LiveDeployment::create(options);
    VERIFY_RESULT(created);
    LiveDeployment& deployment = **created;
    QVERIFY(deployment.isSandbox());
    deployment.start();
    LockSnapshot snapshot;
    const auto find = [&](const QByteArray& key) -> const LockRecord* {
        const auto found = std::find_if(
            snapshot.locks.begin(), snapshot.locks.end(), [&](const LockRecord& record) { return record.key == key; });
        return found == snapshot.locks.end() ? nullptr : &**found;
    };
    const auto look = [&] {
        auto seen = await(deployment.completeSnapshot());
        snapshot = seen ? std::move(*seen) : LockSnapshot();
        return snapshot.locks.size() >= 25 && find("lock:account:alice") && find("lock:leader:scheduler");
    };
    QTRY_VERIFY_WITH_TIMEOUT(look(), 20000);
    QVERIFY(!find("cache:product:1"));
    // A renewing holder loses its lock to the operator and stops renewing: the next one is another tenure.
    const LockRecord* leader = find("lock:leader:scheduler");
    QVERIFY(leader);
    const QByteArray token = leader->token;
    const auto results = await(
        deployment.forceRelease({ { { leader->key, leader->family, leader->token, false } }, QStringLiteral("test") }));
    VERIFY_RESULT(results);
    QCOMPARE(results->first().outcome, ReleaseOutcome::Released);
    const auto isTakenAnew = [&] {
        look();
        return find("lock:leader:scheduler") && find("lock:leader:scheduler")->token != token;
    };
    QTRY_VERIFY_WITH_TIMEOUT(isTakenAnew(), 30000);
}

QTEST_GUILESS_MAIN(LiveDeploymentTest)
#include "tst_livedeployment.moc"
