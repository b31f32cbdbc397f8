// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "operations/model/restorable.h"
#include "support/await.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/deploymentfixture.h"
#include "support/groupfixture.h"
#include "support/tcpproxy.h"
#include "support/testsupport.h"

#include <QJsonArray>
#include <QSqlDatabase>
#include <QSqlQuery>

#include <algorithm>

using namespace lockscope;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

constexpr int patienceMs = 60'000;

/// Keeps an action between its reads and its write, because the audit entry comes between them.
class AuditBlock {
public:
    explicit AuditBlock(const QString& file)
    {
        QSqlDatabase database = QSqlDatabase::addDatabase(u"QSQLITE"_s, u"block"_s);
        database.setDatabaseName(file);
        if (!database.open() || !QSqlQuery(database).exec(u"BEGIN IMMEDIATE"_s))
            qFatal("cannot lock the audit log");
    }
    ~AuditBlock() { QSqlDatabase::removeDatabase(u"block"_s); }
    Q_DISABLE_COPY_MOVE(AuditBlock)
};

/// Whether the slow log of that master contains exactly this command.
bool hasLogged(GroupFixture& masters, int master, const QByteArrayList& command)
{
    constexpr qsizetype argumentsField = 3;
    const BlockingClient::Answer log = masters.run(master, { "SLOWLOG", "GET", "100000" });
    return std::ranges::any_of(log.items, [&command](const BlockingClient::Answer& entry) {
        return std::ranges::equal(entry.items.at(argumentsField).items, command, {}, &BlockingClient::Answer::text);
    });
}

} // namespace

/// An undo writes only what its release has removed, and names the holders since then.
class UndoHonestyTest : public QObject, protected DeploymentFixture {
    Q_OBJECT
private Q_SLOTS:
    void init() { begin(); }
    void cleanup() { m_deployment.reset(); }
    void aLaterHolderIsNamed_data();
    void aLaterHolderIsNamed();
    void aRecordedHolderIsNamed();
    void onlyTheRemovedValueIsOffered_data();
    void onlyTheRemovedValueIsOffered();
    void eachMasterGetsOnlyItsOwnValue();
    void aRestoreWithoutQuorumIsRolledBack();
    void aLostReplyCreatesNoQuorum();
    void aLaterOwnerOfAFieldIsReported();
    void librariesThatStopRenewingAreKnown();

private:
    void open(const QList<ConnectionSpec>& specs = {}, bool watches = false)
    {
        DeploymentOptions options;
        options.specs = specs;
        options.watchLocks = watches;
        m_deployment = start(options);
    }
    auto startRelease(FamilyId family = FamilyId::None)
    {
        return m_deployment->forceRelease({ { { "lock:a", family, {}, true } }, u"test"_s });
    }
    qint64 release() { return await(startRelease()).value_or(QList<ForceReleaseResult>()).value(0).auditId; }
    bool hasListed(const QByteArray& token)
    {
        const std::optional<LockDelta> delta = m_deployment->takeDelta();
        return delta
            && std::ranges::any_of(delta->changed, [&](const SharedLock& lock) { return lock->token == token; });
    }

    std::unique_ptr<LiveDeployment> m_deployment;
};

void UndoHonestyTest::aLaterHolderIsNamed_data()
{
    QTest::addColumn<QByteArray>("source");
    for (const char* source : { "nobody", "next holder", "later action", "watch" })
        QTest::newRow(source) << QByteArray(source);
}

void UndoHonestyTest::aLaterHolderIsNamed()
{
    QFETCH(const QByteArray, source);
    ask({ "SET", "lock:a", "web-1:11", "EX", "600" });
    open({}, source == "watch" || source == "nobody");
    const qint64 entry = release();

    if (source != "nobody")
        ask({ "SET", "lock:a", "web-2:22", "EX", "600" });
    if (source == "next holder")
        VERIFY_RESULT(await(m_deployment->follow({ { { "lock:a", "web-1:11", {}, entry } }, 60s, steadyNow() })));
    else if (source == "later action")
        QVERIFY(release() > entry);
    else if (source == "watch")
        QVERIFY(QTest::qWaitFor([this] { return hasListed("web-2:22"); }, patienceMs));
    ask({ "DEL", "lock:a" });

    for (const bool isPlan : { true, false }) {
        RestoreRequest request { entry, {}, false, isPlan };
        if (source != "nobody") {
            const Result<RestoreResult> refused = await(m_deployment->restore(request));
            QVERIFY(refused && refused->outcome == RestoreOutcome::Refused && refused->error);
            QVERIFY(refused->error->detail.contains(tokenFingerprint("web-2:22")));
            request.despiteLaterHolder = true;
        }

        const Result<RestoreResult> result = await(m_deployment->restore(request));
        VERIFY_RESULT(result);
        QCOMPARE(result->outcome, isPlan ? RestoreOutcome::Possible : RestoreOutcome::Restored);
        QCOMPARE(result->hasLaterHolder, source != "nobody");
        QCOMPARE(result->caution.contains(tokenFingerprint("web-2:22")), source != "nobody");
    }
}

void UndoHonestyTest::aRecordedHolderIsNamed()
{
    CliFixture cli(cliPath());
    cli.ask({ "MSET", "lock:a", "web-1:11", "lock:b", "web-1:11" });
    const auto recorder = cli.startWithProgress({ u"record"_s });
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));
    const CliResult released
        = cli.run(u"force-release lock:a lock:b --any-token --yes --json --reason test"_s.split(u' '));
    const QJsonArray results = released.json().value(u"results").toArray();
    QCOMPARE(results.size(), 2);

    cli.ask({ "SET", "lock:a", "web-2:22", "EX", "600" });
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));
    cli.ask({ "DEL", "lock:a" });

    const CliResult restored = cli.run(u"restore 1 --batch --yes --json"_s.split(u' '));
    QCOMPARE(restored.status, 1);
    QCOMPARE(cli.ask({ "KEYS", "lock:*" }), "lock:b");
    const QByteArrayList lines = restored.out.trimmed().split('\n');
    QCOMPARE(lines.size(), 2);
    for (const QByteArray& line : lines) {
        const bool wasHeld = line.contains("lock:a");
        QVERIFY2(line.contains("held by") == wasHeld && line.contains("web-2") == wasHeld, line.constData());
    }
    recorder->terminate();
    QVERIFY(recorder->waitForFinished(patienceMs));
}

void UndoHonestyTest::onlyTheRemovedValueIsOffered_data()
{
    QTest::addColumn<bool>("isHash");
    QTest::newRow("string") << false;
    QTest::newRow("Redisson hash") << true;
}

void UndoHonestyTest::onlyTheRemovedValueIsOffered()
{
    QFETCH(const bool, isHash);
    const auto hold = [&](const QByteArray& thread) {
        const QByteArray token = "8743c9c0-0795-4907-87fd-6c719a6b4586:" + thread;
        ask({ "DEL", "lock:a" });
        ask(isHash ? QByteArrayList { "HSET", "lock:a", token, "1" } : QByteArrayList { "SET", "lock:a", token });
        ask({ "EXPIRE", "lock:a", "600" });
    };
    open();
    QVERIFY(release() > 0); // creates the audit log
    hold("1");

    auto block = std::make_unique<AuditBlock>(m_auditFile);
    const auto future = startRelease(isHash ? FamilyRegistry::instance().byName("redisson") : FamilyId::None);
    QTRY_VERIFY_WITH_TIMEOUT(ask({ "INFO", "commandstats" }).contains("cmdstat_dump"), patienceMs);
    hold("2");
    block.reset();

    const auto results = await(future);
    VERIFY_RESULT(results);
    QCOMPARE(results->first().outcome, ReleaseOutcome::Released);
    QVERIFY(!results->first().canRestore);
    const auto restored = await(m_deployment->restore({ results->first().auditId, {} }));
    QVERIFY(!restored && restored.error().detail.contains(u"changed hands"));
}

void UndoHonestyTest::eachMasterGetsOnlyItsOwnValue()
{
    GroupFixture masters(5);
    const QByteArrayList tokens { "web-2:22", "web-1:11", "web-1:11", "web-3:33" };
    for (int i = 0; i < tokens.size(); ++i)
        masters.run(i, { "SET", "lock:a", tokens.at(i), "EX", "600" });
    open(masters.specs());

    const auto restored = await(m_deployment->restore({ release(), {} }));
    VERIFY_RESULT(restored);
    QCOMPARE(restored->tokenFingerprint, tokenFingerprint("web-1:11"));
    for (int i = 0; i < masters.serverCount(); ++i)
        QCOMPARE(masters.run(i, { "EXISTS", "lock:a" }).number == 1, tokens.value(i) == "web-1:11");
}

void UndoHonestyTest::aRestoreWithoutQuorumIsRolledBack()
{
    GroupFixture masters(3);
    masters.runAll({ "SET", "lock:a", "web-1:11", "EX", "600" });
    open(masters.specs());

    // A release does not wait for a master that is slow to connect, and the undo would then leave that master out.
    for (const QList<ConnectionSpec> specs = masters.specs(); const ConnectionSpec& master : specs)
        VERIFY_RESULT(await(m_deployment->inspect({ "lock:a", { -1, master.endpoint().text() } })));
    const qint64 entry = release();
    masters.runAll({ "CONFIG", "SET", "slowlog-log-slower-than", "0" });
    masters.runAll({ "CONFIG", "SET", "slowlog-max-len", "100000" });

    // The search for later holders comes first, and sends EXISTS for another key.
    auto block = std::make_unique<AuditBlock>(m_auditFile);
    const auto future = m_deployment->restore({ entry, {} });
    for (const int master : { 1, 2 }) {
        QTRY_VERIFY_WITH_TIMEOUT(hasLogged(masters, master, { "EXISTS", "lock:a" }), patienceMs);
        masters.run(master, { "SET", "lock:a", "web-2:22" });
    }
    block.reset();

    const auto restored = await(future);
    VERIFY_RESULT(restored);
    QCOMPARE(restored->outcome, RestoreOutcome::KeyExists);
    QVERIFY(masters.run(0, { "INFO", "commandstats" }).text.contains("cmdstat_restore"));
    QCOMPARE(masters.run(0, { "EXISTS", "lock:a" }).number, 0);
}

void UndoHonestyTest::aLostReplyCreatesNoQuorum()
{
    GroupFixture masters(3);
    TcpProxy third(masters.server(2).socketPath());
    const QList<ConnectionSpec> specs { masters.server(0).spec(), masters.server(1).spec(), third.spec() };
    open(specs);
    VERIFY_RESULT(await(m_deployment->inspect({ "lock:a", { -1, third.spec().endpoint().text() } })));
    QVERIFY(release() > 0); // creates the audit log
    masters.run(0, { "SET", "lock:a", "web-1:11", "EX", "600" });

    auto block = std::make_unique<AuditBlock>(m_auditFile);
    const auto future = startRelease();
    QTRY_VERIFY_WITH_TIMEOUT(masters.run(0, { "INFO", "commandstats" }).text.contains("cmdstat_dump"), patienceMs);
    third.setStalled(true);
    block.reset();
    QTRY_COMPARE_WITH_TIMEOUT(masters.run(0, { "EXISTS", "lock:a" }).number, 0, patienceMs);
    third.cut();
    third.setStalled(false);

    const auto results = await(future);
    VERIFY_RESULT(results);
    QCOMPARE(results->first().nodes.at(2).outcome, ReleaseOutcome::OutcomeUnknown);
    const qint64 entry = results->first().auditId;

    open(specs);
    masters.run(1, { "SET", "lock:a", "web-2:22", "EX", "600" });
    const auto restored = await(m_deployment->restore({ .auditId = entry, .reason = {}, .despiteLaterHolder = true }));
    VERIFY_RESULT(restored);
    QVERIFY(restored->hasLaterHolder);
    QCOMPARE(masters.run(0, { "GET", "lock:a" }).text, "web-1:11");
    QCOMPARE(masters.run(2, { "EXISTS", "lock:a" }).number, 0);
}

void UndoHonestyTest::aLaterOwnerOfAFieldIsReported()
{
    CliFixture cli(cliPath());
    for (const char* owner : { "7f9c2ba4e88f827d616045507605853e", "4e4b6916fb79b98d65062312ee52f2e6" }) {
        cli.ask({ "HSET", "locks", "order:17", owner });
        QCOMPARE(cli.run(u"force-release locks --expect-token order:17 --yes --reason test"_s.split(u' ')).status, 0);
    }
    QVERIFY(cli.run(u"restore 1 --yes"_s.split(u' ')).out.contains("held by"));
}

void UndoHonestyTest::librariesThatStopRenewingAreKnown()
{
    const FamilyRegistry& registry = FamilyRegistry::instance();
    for (const char* name :
        { "redisson", "spring-integration", "python-redis-lock", "distributedlock", "redis-semaphore" })
        QVERIFY2(restoreCaution(registry.byName(name)).contains(u"stops renewing"), name);
    QVERIFY(restoreCaution(registry.byName("redsync")).isEmpty());
}

QTEST_GUILESS_MAIN(UndoHonestyTest)
#include "tst_undohonesty.moc"
