// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "operations/inspect/oldvaluereader.h"
#include "operations/model/restorable.h"
#include "operations/restore/restoreoperation.h"
#include "support/await.h"
#include "support/clusterfixture.h"
#include "support/connectionsupport.h"
#include "support/deploymentfixture.h"
#include "support/scriptedserver.h"
#include "support/tcpproxy.h"
#include "support/testsupport.h"

#include <QSqlDatabase>
#include <QSqlQuery>

using namespace lockscope;
using namespace std::chrono_literals;

/// Undoing a force-release on a real server.
class RestoreTest : public QObject, protected DeploymentFixture {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void aForceReleaseIsUndone_data();
    void aForceReleaseIsUndone();
    void aPlanChangesNothing();
    void aKeyThatIsThereIsLeftAlone();
    void busyKeyIsDecidedByTheServer();
    void aLeaseThatWouldHaveEndedStaysEnded();
    void anotherDatabaseIsRefused();
    void aWatchedDatabaseBelongsHere();
    void anotherServerIsRefused();
    void anotherServerAtTheSameAddressIsRefused();
    void aQuorumGetsItsVotesBack();
    void aQuorumGetsBackWhatItsHolderHad();
    void oneMasterOfAQuorumGetsItsOwnBack();
    void aMinorityIsNoRestore();
    void aMovedSlotIsFollowed();
    void whatEndedNothingIsNotPutBack();
    void whatWasLeftToItsHolderIsNotPutBack_data();
    void whatWasLeftToItsHolderIsNotPutBack();
    void aPermitIsNotPutBack();
    void anUnknownEntryIsRefused();
    void largeValuesAreNotKept();
    void theRemainingTimeNeverGrows();
    void aLostAnswerIsUnknownAndSentOnce();
    void withoutAuditLogNothingComesBack();

private:
    [[nodiscard]] std::unique_ptr<LiveDeployment> open(const QList<ConnectionSpec>& specs);
    [[nodiscard]] std::unique_ptr<LiveDeployment> open(const ConnectionSpec& spec) { return open(QList { spec }); }
    [[nodiscard]] std::unique_ptr<LiveDeployment> open() { return open(m_server->spec()); }
    /// Force-releases the key; answers the result.
    [[nodiscard]] Result<ForceReleaseResult> release(
        LiveDeployment& deployment, const QByteArray& key = "lock:a", const LockLocation& place = {});
    qint64 number(const QList<QByteArray>& arguments) { return m_client->run(arguments).number; }
};

void RestoreTest::init()
{
    begin();
    ask({ "SET", "lock:a", "theirs", "PX", "60000" });
}

std::unique_ptr<LiveDeployment> RestoreTest::open(const QList<ConnectionSpec>& specs)
{
    DeploymentOptions options;
    options.specs = specs;
    options.watchLocks = false;
    return start(options);
}

Result<ForceReleaseResult> RestoreTest::release(
    LiveDeployment& deployment, const QByteArray& key, const LockLocation& place)
{
    ForceReleaseRequest request;
    request.targets = { { key, FamilyId::None, {}, true } };
    request.targets.first().place = place;
    request.reason = QStringLiteral("worker is dead");
    const auto results = await(deployment.forceRelease(request));
    if (!results)
        return fail(results.error());
    return results->first();
}

void RestoreTest::aForceReleaseIsUndone_data()
{
    QTest::addColumn<bool>("hasTtl");
    QTest::newRow("with a TTL") << true;
    QTest::newRow("without") << false;
}

void RestoreTest::aForceReleaseIsUndone()
{
    QFETCH(bool, hasTtl);
    if (!hasTtl)
        number({ "PERSIST", "lock:a" });
    const qint64 before = number({ "PTTL", "lock:a" });
    const auto deployment = open();
    const auto released = release(*deployment);
    VERIFY_RESULT(released);
    QCOMPARE(released->outcome, ReleaseOutcome::Released);
    QVERIFY(released->canRestore);
    QCOMPARE(number({ "EXISTS", "lock:a" }), 0);
    const auto restored
        = await(deployment->restore({ released->auditId, QStringLiteral("it was alive"), false, false }));
    VERIFY_RESULT(restored);
    QCOMPARE(restored->outcome, RestoreOutcome::Restored);
    QCOMPARE(ask({ "GET", "lock:a" }), QByteArray("theirs"));
    const qint64 after = number({ "PTTL", "lock:a" });
    if (hasTtl)
        QVERIFY2(after > 0 && after <= before, qPrintable(QString::number(after)));
    else
        QCOMPARE(after, -1);
    const QList<AuditEntry> log = entries();
    QCOMPARE(log.size(), 2);
    QCOMPARE(log.first().restoredBy, log.last().id);
    QCOMPARE(log.last().action, QStringLiteral("restore"));
    QCOMPARE(log.last().relatedId, log.first().id);
    QCOMPARE(log.last().outcome, QStringLiteral("restored"));
    QCOMPARE(log.last().reason, QStringLiteral("it was alive"));
    QCOMPARE(log.last().tokenFingerprint, tokenFingerprint("theirs"));
    VERIFY_RESULT(AuditLog(m_auditFile).verify());
}

void RestoreTest::aPlanChangesNothing()
{
    const auto deployment = open();
    const auto released = release(*deployment);
    VERIFY_RESULT(released);
    const auto plan = await(deployment->restore({ released->auditId, {}, false, true }));
    VERIFY_RESULT(plan);
    QCOMPARE(plan->outcome, RestoreOutcome::Possible);
    QVERIFY(plan->ttlMs > 0 && plan->ttlMs <= 60000);
    QCOMPARE(number({ "EXISTS", "lock:a" }), 0);
    QCOMPARE(entries().size(), 1);
}

void RestoreTest::aKeyThatIsThereIsLeftAlone()
{
    const auto deployment = open();
    const auto released = release(*deployment);
    VERIFY_RESULT(released);
    ask({ "SET", "lock:a", "next", "PX", "60000" });
    const auto restored = await(deployment->restore({ released->auditId, {}, false, false }));
    VERIFY_RESULT(restored);
    QCOMPARE(restored->outcome, RestoreOutcome::KeyExists);
    QCOMPARE(ask({ "GET", "lock:a" }), QByteArray("next"));
}

void RestoreTest::busyKeyIsDecidedByTheServer()
{
    // Somebody takes the key between our look and the command.
    Connection connection(m_server->spec(), openGate());
    connection.open();
    QTRY_VERIFY(connection.isReady());
    std::optional<OldValue> old;
    readOldValue(
        connection, SystemClock::instance(), "lock:a", [&old](const Result<OldValue>& value) { old = *value; });
    QTRY_VERIFY(old);
    QCOMPARE(old->state, OldValueState::Kept);
    std::optional<RestoreOutcome> outcome;
    sendRestore(connection, "lock:a", 1000, old->payload,
        [&outcome](RestoreOutcome answered, const std::optional<Error>&) { outcome = answered; });
    QTRY_VERIFY(outcome);
    QCOMPARE(*outcome, RestoreOutcome::KeyExists);
    QVERIFY(number({ "PTTL", "lock:a" }) > 10000);
}

void RestoreTest::aLeaseThatWouldHaveEndedStaysEnded()
{
    // The lease must outlast the creation of the audit log, which waits for the disk.
    constexpr qint64 leaseMs = 4000;
    const auto deployment = open();
    VERIFY_RESULT(await(deployment->inspect({ "lock:a" })));
    number({ "PEXPIRE", "lock:a", QByteArray::number(leaseMs) });
    const auto released = release(*deployment);
    VERIFY_RESULT(released);
    QCOMPARE(released->outcome, ReleaseOutcome::Released);
    const qint64 end = entries().first().valueReadAt + leaseMs;
    QTRY_VERIFY_WITH_TIMEOUT(QDateTime::currentMSecsSinceEpoch() > end, 20'000);
    const auto restored = await(deployment->restore({ released->auditId, {}, false, false }));
    VERIFY_RESULT(restored);
    QCOMPARE(restored->outcome, RestoreOutcome::Expired);
    QCOMPARE(number({ "EXISTS", "lock:a" }), 0);
}

void RestoreTest::anotherDatabaseIsRefused()
{
    const auto released = release(*open());
    VERIFY_RESULT(released);
    ConnectionSpec other = m_server->spec();
    other.database = 3;
    const auto deployment = open(other);
    const auto refused = await(deployment->restore({ released->auditId, {}, false, false }));
    QVERIFY(!refused);
    QCOMPARE(refused.error().kind, ErrorKind::Usage);
    QVERIFY2(refused.error().detail.contains(QStringLiteral("database 3")), qPrintable(refused.error().detail));
    QCOMPARE(number({ "EXISTS", "lock:a" }), 0);
    // Explicitly it may go there.
    const auto moved = await(deployment->restore({ released->auditId, {}, true, false }));
    VERIFY_RESULT(moved);
    QCOMPARE(moved->outcome, RestoreOutcome::Restored);
    ask({ "SELECT", "3" });
    QCOMPARE(ask({ "GET", "lock:a" }), QByteArray("theirs"));
}

void RestoreTest::aWatchedDatabaseBelongsHere()
{
    ask({ "SELECT", "3" });
    ask({ "SET", "lock:b", "theirs", "PX", "60000" });
    DeploymentOptions options;
    options.specs = { m_server->spec() };
    options.auditFile = m_auditFile;
    options.watch.databases = *parseDatabaseChoice(QStringLiteral("0,3"));
    auto deployment = LiveDeployment::create(options);
    VERIFY_RESULT(deployment);
    WatchStatus status;
    connect(deployment->get(), &Deployment::deltaReady, this, [&] {
        if (const auto delta = (*deployment)->takeDelta())
            status = delta->status;
    });
    (*deployment)->start();
    QTRY_COMPARE(status.databases.size(), 2);
    const auto released = release(**deployment, "lock:b", { 3, {} });
    VERIFY_RESULT(released);
    QCOMPARE(released->outcome, ReleaseOutcome::Released);
    const auto restored = await((*deployment)->restore({ released->auditId, {}, false, false }));
    VERIFY_RESULT(restored);
    QCOMPARE(restored->outcome, RestoreOutcome::Restored);
    QCOMPARE(restored->database, 3);
    QCOMPARE(ask({ "GET", "lock:b" }), QByteArray("theirs"));
}

void RestoreTest::anotherServerIsRefused()
{
    const auto released = release(*open());
    VERIFY_RESULT(released);
    auto other = SandboxServer::start();
    VERIFY_RESULT(other);
    const auto deployment = open((*other)->spec());
    const auto refused = await(deployment->restore({ released->auditId, {}, false, false }));
    QVERIFY(!refused);
    QCOMPARE(refused.error().kind, ErrorKind::Usage);
}

void RestoreTest::anotherServerAtTheSameAddressIsRefused()
{
    TcpProxy address(m_server->socketPath());
    const auto released = release(*open(address.spec()));
    VERIFY_RESULT(released);
    VERIFY_RESULT(await(open(address.spec())->restore({ released->auditId, {}, false, true })));
    auto other = SandboxServer::start();
    VERIFY_RESULT(other);
    address.cut();
    address.setServer((*other)->socketPath());
    const auto deployment = open(address.spec());
    const auto refused = await(deployment->restore({ released->auditId, {}, false, false }));
    QVERIFY(!refused);
    QVERIFY2(refused.error().detail.contains(QStringLiteral("--on-other-server")), qPrintable(refused.error().detail));
    const auto chosen = await(deployment->restore({ released->auditId, {}, true, false }));
    VERIFY_RESULT(chosen);
    QCOMPARE(chosen->outcome, RestoreOutcome::Restored);
}

void RestoreTest::aQuorumGetsItsVotesBack()
{
    GroupFixture masters(3);
    masters.runAll({ "SET", "lock:q", "ours", "PX", "60000" });
    const auto released = release(*open(masters.specs()), "lock:q");
    VERIFY_RESULT(released);
    QCOMPARE(released->outcome, ReleaseOutcome::Released);
    // Somebody who tries has one vote by now: it is his, and the other two are a quorum.
    masters.run(1, { "SET", "lock:q", "next", "PX", "60000" });
    // The order of the URIs says nothing.
    QList<ConnectionSpec> specs = masters.specs();
    std::reverse(specs.begin(), specs.end());
    const auto deployment = open(specs);
    const auto plan = await(deployment->restore({ released->auditId, {}, false, true }));
    VERIFY_RESULT(plan);
    QCOMPARE(plan->outcome, RestoreOutcome::Possible);
    const auto restored = await(deployment->restore({ released->auditId, {}, false, false }));
    VERIFY_RESULT(restored);
    QCOMPARE(restored->outcome, RestoreOutcome::Restored);
    QCOMPARE(restored->nodes.size(), 3);
    QCOMPARE(restored->nodes.at(0).outcome, RestoreOutcome::Restored);
    QCOMPARE(restored->nodes.at(1).outcome, RestoreOutcome::KeyExists);
    for (const int master : { 0, 2 }) {
        QCOMPARE(masters.run(master, { "GET", "lock:q" }).text, QByteArray("ours"));
        const qint64 left = masters.run(master, { "PTTL", "lock:q" }).number;
        QVERIFY2(left > 0 && left <= 60000, qPrintable(QString::number(left)));
    }
    QCOMPARE(masters.run(1, { "GET", "lock:q" }).text, QByteArray("next"));
    QCOMPARE(entries().last().nodes.size(), 3);
}

void RestoreTest::aQuorumGetsBackWhatItsHolderHad()
{
    GroupFixture masters(3);
    // What the first master says is neither the quorum's token nor its lease.
    masters.run(0, { "SET", "lock:q", "a minority's", "PX", "90000" });
    masters.run(1, { "SET", "lock:q", "ours", "PX", "80000" });
    masters.run(2, { "SET", "lock:q", "ours", "PX", "20000" });
    const auto deployment = open(masters.specs());
    const auto released = release(*deployment, "lock:q");
    VERIFY_RESULT(released);
    QCOMPARE(released->outcome, ReleaseOutcome::Released);
    const auto restored = await(deployment->restore({ released->auditId, {}, false, false }));
    VERIFY_RESULT(restored);
    QCOMPARE(restored->outcome, RestoreOutcome::Restored);
    QCOMPARE(masters.run(0, { "EXISTS", "lock:q" }).number, 0);
    for (int master = 1; master < 3; ++master) {
        QCOMPARE(masters.run(master, { "GET", "lock:q" }).text, QByteArray("ours"));
        QVERIFY(masters.run(master, { "PTTL", "lock:q" }).number <= 20000);
    }
}

void RestoreTest::oneMasterOfAQuorumGetsItsOwnBack()
{
    GroupFixture masters(3);
    masters.runAll({ "SET", "lock:q", "ours", "PX", "60000" });
    const auto deployment = open(masters.specs());
    const auto released = release(*deployment, "lock:q", { -1, masters.specs().at(1).endpoint().text() });
    VERIFY_RESULT(released);
    QCOMPARE(masters.run(1, { "EXISTS", "lock:q" }).number, 0);
    const auto restored = await(deployment->restore({ released->auditId, {}, false, false }));
    VERIFY_RESULT(restored);
    QCOMPARE(restored->outcome, RestoreOutcome::Restored);
    QVERIFY(restored->nodes.isEmpty());
    QCOMPARE(masters.run(1, { "GET", "lock:q" }).text, QByteArray("ours"));
}

void RestoreTest::aMinorityIsNoRestore()
{
    using Outcome = RestoreOutcome;
    const auto verdict = [](const QList<Outcome>& outcomes) {
        QList<NodeRestore> nodes;
        for (const Outcome outcome : outcomes)
            nodes.append({ {}, outcome, {} });
        return restoreVerdict(nodes);
    };
    QCOMPARE(verdict({ Outcome::Restored }), Outcome::Restored);
    QCOMPARE(verdict({ Outcome::KeyExists }), Outcome::KeyExists);
    QCOMPARE(verdict({ Outcome::Restored, Outcome::Restored, Outcome::Refused }), Outcome::Restored);
    QCOMPARE(verdict({ Outcome::Restored, Outcome::KeyExists, Outcome::KeyExists }), Outcome::KeyExists);
    QCOMPARE(verdict({ Outcome::Restored, Outcome::KeyExists, Outcome::OutcomeUnknown }), Outcome::OutcomeUnknown);
    QCOMPARE(verdict({ Outcome::Restored, Outcome::Refused, Outcome::Refused }), Outcome::Refused);
    QCOMPARE(verdict({ Outcome::Possible, Outcome::KeyExists, Outcome::Refused }), Outcome::KeyExists);
}

void RestoreTest::aMovedSlotIsFollowed()
{
    ClusterFixture cluster(2, false);
    QVERIFY(cluster.waitUntilOk());
    const QByteArray key = cluster.keyOn(0, "lock:");
    cluster.set(0, key, "ours");
    const auto released = release(*open(cluster.spec()), key);
    VERIFY_RESULT(released);
    QCOMPARE(released->outcome, ReleaseOutcome::Released);
    const int slot = clusterSlotOf(key);
    cluster.beginMove(slot, 0, 1);
    cluster.finishMove(slot, 1);
    const auto restored = await(open(cluster.spec())->restore({ released->auditId, {}, false, false }));
    VERIFY_RESULT(restored);
    QCOMPARE(restored->outcome, RestoreOutcome::Restored);
    QCOMPARE(restored->server, cluster.nameOf(1));
    QCOMPARE(cluster.servers().run(1, { "GET", key }).text, QByteArray("ours"));
}

void RestoreTest::whatEndedNothingIsNotPutBack()
{
    const auto deployment = open();
    ForceReleaseRequest request;
    request.targets = { { "lock:a", FamilyId::None, "not theirs", false } };
    request.reason = QStringLiteral("a mistake");
    const auto results = await(deployment->forceRelease(request));
    VERIFY_RESULT(results);
    QCOMPARE(results->first().outcome, ReleaseOutcome::HolderChanged);
    QVERIFY(!results->first().canRestore);
    ask({ "DEL", "lock:a" });
    const auto refused = await(deployment->restore({ results->first().auditId, {}, false, false }));
    QVERIFY(!refused);
    QCOMPARE(number({ "EXISTS", "lock:a" }), 0);
}

void RestoreTest::whatWasLeftToItsHolderIsNotPutBack_data()
{
    QTest::addColumn<int>("act");
    QTest::addColumn<int>("ttl");
    QTest::addColumn<ReleaseOutcome>("outcome");
    QTest::newRow("shorten") << int(LockAct::Shorten) << 30000 << ReleaseOutcome::Done;
    QTest::newRow("nothing to shorten") << int(LockAct::Shorten) << 90000 << ReleaseOutcome::Unneeded;
    QTest::newRow("add a TTL") << int(LockAct::AddTtl) << 30000 << ReleaseOutcome::Done;
    QTest::newRow("close the connection") << int(LockAct::KillConnection) << -1 << ReleaseOutcome::Done;
}

void RestoreTest::whatWasLeftToItsHolderIsNotPutBack()
{
    QFETCH(int, act);
    QFETCH(int, ttl);
    QFETCH(ReleaseOutcome, outcome);
    if (LockAct(act) == LockAct::AddTtl)
        number({ "PERSIST", "lock:a" });
    BlockingClient holder(m_server->socketPath());
    const QList<QByteArray> facts = holder.run({ "CLIENT", "INFO" }).text.split(' '); // id=… addr=…
    const auto deployment = open();
    ForceReleaseTarget target { "lock:a", FamilyId::None, "theirs", false, LockAct(act), ttl };
    target.clientId = facts.value(0).mid(3).toLongLong();
    target.clientAddress = facts.value(1).mid(5);
    const auto results = await(deployment->forceRelease({ { target }, QStringLiteral("test") }));
    VERIFY_RESULT(results);
    QCOMPARE(results->first().outcome, outcome);
    ask({ "DEL", "lock:a" }); // as its holder does in the end
    const auto restored = await(deployment->restore({ results->first().auditId, {}, false, false }));
    const bool changedTtl = outcome == ReleaseOutcome::Done && LockAct(act) != LockAct::KillConnection;
    QVERIFY(changedTtl ? restored && restored->outcome == RestoreOutcome::KeyExists : !restored);
    QCOMPARE(number({ "EXISTS", "lock:a" }), 0);
}

void RestoreTest::aPermitIsNotPutBack()
{
    const QByteArray permit = "0123456789abcdef";
    ask({ "SET", "pool", "0" });
    ask({ "ZADD", "{pool}:timeout", "4102444800000", permit });
    const auto deployment = open();
    const FamilyId family = FamilyRegistry::instance().byName("redisson-permits");
    const auto results
        = await(deployment->forceRelease({ { { "{pool}:timeout", family, permit } }, QStringLiteral("test") }));
    VERIFY_RESULT(results);
    QCOMPARE(results->first().outcome, ReleaseOutcome::Released);
    QVERIFY(!results->first().canRestore);
    QCOMPARE(ask({ "GET", "pool" }), QByteArray("1"));
    QVERIFY(!await(deployment->restore({ results->first().auditId, {}, false, false })));
    QCOMPARE(number({ "EXISTS", "{pool}:timeout" }), 0);
}

void RestoreTest::anUnknownEntryIsRefused()
{
    const auto deployment = open();
    QCOMPARE(await(deployment->restore({ 42, {}, false, false })).error().kind, ErrorKind::Usage);
    VERIFY_RESULT(release(*deployment));
    QCOMPARE(await(deployment->restore({ 42, {}, false, false })).error().kind, ErrorKind::Usage);
    // The id of an outcome is not that of an entry.
    QCOMPARE(await(deployment->restore({ 2, {}, false, false })).error().kind, ErrorKind::Usage);
}

void RestoreTest::largeValuesAreNotKept()
{
    QByteArray large(300'000, 'x');
    for (qsizetype i = 0; i < large.size(); ++i)
        large[i] = char('a' + (i * 7919) % 26);
    ask({ "SET", "lock:a", large, "PX", "60000" });
    const auto deployment = open();
    // Nobody has said yes to a loss for good.
    const auto unasked = release(*deployment);
    VERIFY_RESULT(unasked);
    QCOMPARE(unasked->outcome, ReleaseOutcome::Refused);
    QCOMPARE(number({ "EXISTS", "lock:a" }), 1);
    ForceReleaseRequest request { { { "lock:a", FamilyId::None, {}, true } }, QStringLiteral("test") };
    request.evenIfLost = true;
    const auto released = await(deployment->forceRelease(request));
    VERIFY_RESULT(released);
    QCOMPARE(released->first().outcome, ReleaseOutcome::Released);
    QVERIFY(!released->first().canRestore && !released->first().noWayBack.isEmpty());
    QCOMPARE(entries().first().oldValueState, OldValueState::TooLarge);
    const auto refused = await(deployment->restore({ released->first().auditId, {}, false, false }));
    QVERIFY(!refused);
    QVERIFY2(refused.error().detail.contains(restoreObstacle(FamilyId::None, OldValueState::TooLarge)),
        qPrintable(refused.error().detail));
}

void RestoreTest::theRemainingTimeNeverGrows()
{
    QCOMPARE(remainingTtl(-1, 0, 1000), -1);
    QCOMPARE(remainingTtl(5000, 1000, 3000), 3000);
    QCOMPARE(remainingTtl(5000, 1000, 6000), 0);
    QCOMPARE(remainingTtl(5000, 1000, 99000), 0);
    QCOMPARE(remainingTtl(5000, 9000, 1000), 5000); // the wall clock went back
}

void RestoreTest::aLostAnswerIsUnknownAndSentOnce()
{
    ScriptedServer server;
    server.addConnection(ScriptedServer::handshake().expect("RESTORE").close());
    server.addConnection(ScriptedServer::handshake());
    Connection connection(server.spec(), openGate(), impatient());
    connection.open();
    QTRY_VERIFY(connection.isReady());
    int calls = 0;
    std::optional<RestoreOutcome> outcome;
    sendRestore(connection, "lock:a", 1000, "payload", [&](RestoreOutcome answered, const std::optional<Error>& error) {
        ++calls;
        outcome = answered;
        QVERIFY(error);
    });
    QTRY_VERIFY(outcome);
    QCOMPARE(*outcome, RestoreOutcome::OutcomeUnknown);
    QTRY_COMPARE(server.connectionsSeen(), 2);
    QCOMPARE(calls, 1);
    QCOMPARE(server.commandsSeen().count("RESTORE"), 1);
}

void RestoreTest::withoutAuditLogNothingComesBack()
{
    const auto deployment = open();
    const auto released = release(*deployment);
    VERIFY_RESULT(released);
    // Readable, but a table that takes nothing more.
    {
        QSqlDatabase database = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), QStringLiteral("block"));
        database.setDatabaseName(m_auditFile);
        QVERIFY(database.open());
        QVERIFY(QSqlQuery(database).exec(QStringLiteral("CREATE TRIGGER full BEFORE INSERT ON entries BEGIN SELECT "
                                                        "RAISE(ABORT, 'database or disk is full'); END")));
    }
    QSqlDatabase::removeDatabase(QStringLiteral("block"));
    const auto refused = await(deployment->restore({ released->auditId, {}, false, false }));
    QVERIFY(!refused);
    QCOMPARE(refused.error().kind, ErrorKind::Storage);
    QVERIFY2(refused.error().detail.contains(QStringLiteral("full")), qPrintable(refused.error().detail));
    QCOMPARE(number({ "EXISTS", "lock:a" }), 0);
}

QTEST_GUILESS_MAIN(RestoreTest)
#include "tst_restore.moc"
