// SPDX-License-Identifier: GPL-3.0-or-later
#include "errors/errortext.h"
#include "locks/status/coverage.h"
#include "locks/status/omissiontext.h"
#include "support/groupfixture.h"
#include "support/testsupport.h"

using namespace lockscope;
using namespace std::chrono_literals;

/// Several databases of one server at once.
class DatabasesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void eachLockKnowsItsDatabase();
    void allFindsNewDatabases();
    void swapAndFlushAreNoticed();
    void aListingIsCompleteInAll();
    void withoutTheRightToAskItIsAPart();
    void aListingReadsThemAll();
    void whatIsBeyondTheLimitIsNamed();
    void aDatabaseThatIsNotThereIsAnError();
    void oneListOfClientsIsForAll();
    void ofManyEachIsLookedAtTheMoreRarely();

private:
    static constexpr int patience = 90000;
    [[nodiscard]] static WatchOptions options(const char* databases);
    static void set(GroupFixture& fixture, int database, const QByteArray& key, const QByteArray& token);
};

WatchOptions DatabasesTest::options(const char* databases)
{
    WatchOptions result = WatchFixture::allKeys();
    result.databases = *parseDatabaseChoice(QString::fromLatin1(databases));
    result.commandTimeout = Milliseconds(patience); // opening 256 connections takes seconds on a loaded machine
    return result;
}

void DatabasesTest::set(GroupFixture& fixture, int database, const QByteArray& key, const QByteArray& token)
{
    fixture.run(0, { "SELECT", QByteArray::number(database) });
    fixture.run(0, { "SET", key, token, "PX", "60000" });
}

void DatabasesTest::eachLockKnowsItsDatabase()
{
    GroupFixture fixture(1);
    set(fixture, 0, "lock:a", "in-0");
    set(fixture, 3, "lock:a", "in-3");
    set(fixture, 7, "lock:a", "unwatched");
    fixture.watch(fixture.specs(), options("0,3"));
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patience);
    QCOMPARE(fixture.status().databases, (QList<qint32> { 0, 3 }));
    QCOMPARE(fixture.status().nodes.size(), 1);
    QVERIFY(fixture.lock("lock:a", 0) && fixture.lock("lock:a", 3));
    QCOMPARE(fixture.lock("lock:a", 0)->token, QByteArray("in-0"));
    QCOMPARE(fixture.lock("lock:a", 3)->token, QByteArray("in-3"));
    QVERIFY(!fixture.lock("lock:a", 7));
    // Heard in both, and told with the right database.
    set(fixture, 3, "lock:b", "new-in-3");
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("lock:b", 3), patience);
    fixture.run(0, { "DEL", "lock:a" });
    QTRY_VERIFY_WITH_TIMEOUT(!fixture.lock("lock:a", 3), patience);
    QVERIFY(fixture.lock("lock:a", 0));
    const auto& events = fixture.mirror().events();
    QVERIFY(std::any_of(events.begin(), events.end(), [](const LockEvent& event) {
        return event.kind == LockEventKind::Released && event.key == "lock:a" && event.database == 3;
    }));
    QVERIFY(fixture.isConsistent());
}

void DatabasesTest::allFindsNewDatabases()
{
    GroupFixture fixture(1);
    set(fixture, 2, "lock:two", "t");
    fixture.watch(fixture.specs(), options("all"));
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole() && fixture.lock("lock:two", 2), patience);
    QCOMPARE(fixture.status().databases, (QList<qint32> { 0, 2 }));
    set(fixture, 5, "lock:five", "t");
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("lock:five", 5), patience);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patience);
    QCOMPARE(fixture.status().databases, (QList<qint32> { 0, 2, 5 }));
    // All of them together cost the server no more than one.
    QTRY_VERIFY_WITH_TIMEOUT(fixture.status().budgetKeysPerSecond > 0, patience);
    QVERIFY(fixture.status().budgetKeysPerSecond <= usualVerifyRate);
}

void DatabasesTest::swapAndFlushAreNoticed()
{
    GroupFixture fixture(1);
    set(fixture, 0, "lock:a", "token-0");
    set(fixture, 1, "lock:a", "token-1");
    set(fixture, 1, "lock:only-in-1", "x");
    fixture.watch(fixture.specs(), options("0-1"));
    QTRY_VERIFY_WITH_TIMEOUT(fixture.isWhole(), patience);
    fixture.run(0, { "SWAPDB", "0", "1" });
    QTRY_VERIFY_WITH_TIMEOUT(fixture.lock("lock:only-in-1", 0) && !fixture.lock("lock:only-in-1", 1), patience);
    QTRY_COMPARE_WITH_TIMEOUT(fixture.lock("lock:a", 0)->token, QByteArray("token-1"), patience);
    QTRY_COMPARE_WITH_TIMEOUT(fixture.lock("lock:a", 1)->token, QByteArray("token-0"), patience);
    fixture.run(0, { "FLUSHALL" });
    QTRY_COMPARE_WITH_TIMEOUT(fixture.rowCount(), 0, patience);
    QVERIFY(fixture.isConsistent());
}

void DatabasesTest::aListingIsCompleteInAll()
{
    GroupFixture fixture(1);
    for (const int database : { 0, 4, 9 })
        set(fixture, database, "lock:" + QByteArray::number(database), "t");
    const LockSnapshot snapshot = fixture.list(fixture.specs(), options("all"));
    QVERIFY(snapshot.status.completeness.complete);
    QCOMPARE(snapshot.locks.size(), size_t(3));
    QCOMPARE(snapshot.status.databases, (QList<qint32> { 0, 4, 9 }));
}

void DatabasesTest::withoutTheRightToAskItIsAPart()
{
    GroupFixture fixture(1);
    for (const int database : { 0, 4 })
        set(fixture, database, "lock:" + QByteArray::number(database), "t");
    fixture.run(0, { "ACL", "SETUSER", "default", "-info" });
    const LockSnapshot snapshot = fixture.list(fixture.specs(), options("all"));
    QCOMPARE(snapshot.locks.size(), size_t(1));
    QVERIFY(!snapshot.status.completeness.complete);
    QCOMPARE(snapshot.status.error.value_or(Error()).kind, ErrorKind::Permission);
}

namespace {

constexpr int beyond = 3;

void fillDatabases(WatchFixture& fixture)
{
    for (int database = 0; database < mostDatabases + beyond; ++database) {
        fixture.run({ "SELECT", QByteArray::number(database) });
        fixture.run({ "SET", "lock:a", "worker-3" });
    }
}

} // namespace

// Also more than can be open at a time.
void DatabasesTest::aListingReadsThemAll()
{
    WatchFixture fixture({ .arguments = { QStringLiteral("--databases"), QStringLiteral("300") } });
    fillDatabases(fixture);
    for (const char* databases : { "all", "0-258" }) {
        WatchOptions once = options(databases);
        once.follow = false;
        fixture.watch(once);
        QTRY_VERIFY_WITH_TIMEOUT(fixture.engine().isSettled() || fixture.engine().status().error, patience);
        const LockSnapshot snapshot = fixture.engine().snapshot();
        QVERIFY2(!snapshot.status.error, qPrintable(errorMessage(snapshot.status.error.value_or(Error()))));
        QCOMPARE(snapshot.locks.size(), size_t(mostDatabases + beyond));
        QCOMPARE(snapshot.status.databases.size(), mostDatabases + beyond);
        QVERIFY(coverageOf(snapshot.status).isComplete());
    }
}

void DatabasesTest::whatIsBeyondTheLimitIsNamed()
{
    WatchFixture fixture({ .arguments = { QStringLiteral("--databases"), QStringLiteral("300") } });
    fillDatabases(fixture);
    fixture.watch(options("0-258"));
    const auto leftOut = [&fixture] { return fixture.engine().snapshot().status.databasesLeftOut.size(); };
    QTRY_COMPARE_WITH_TIMEOUT(leftOut(), beyond, patience);
    const WatchStatus status = fixture.engine().snapshot().status;
    QVERIFY(!coverageOf(status).isComplete());
    QVERIFY(!omissionTexts(status, {}).isEmpty());
}

void DatabasesTest::aDatabaseThatIsNotThereIsAnError()
{
    GroupFixture fixture(1);
    WatchOptions once = options("0,99");
    once.follow = false;
    std::optional<Error> error;
    fixture.watch(fixture.specs(), once);
    connect(&fixture.engine(), &WatchEngine::failed, this, [&error](const Error& why) { error = why; });
    QTRY_VERIFY_WITH_TIMEOUT(error, patience);
    QVERIFY2(error->detail.contains(QLatin1StringView("out of range")), qPrintable(error->detail));
}

// The connections of each database stand in the list, too: one for each would grow with the square of their number.
void DatabasesTest::oneListOfClientsIsForAll()
{
    constexpr int databases = 12;
    GroupFixture fixture(1);
    fixture.run(0, { "CLIENT", "SETNAME", "worker-7" });
    for (int database = 0; database < databases; ++database)
        set(fixture, database, "lock:a", "worker-7:4711");
    fixture.watch(fixture.specs(), options("all"));
    const auto isConnected = [&fixture](int database) {
        const LockRecord* lock = fixture.lock("lock:a", database);
        return lock && lock->extras->doubts && lock->extras->doubts->link == HolderLink::Connected;
    };
    for (int database = 0; database < databases; ++database)
        QTRY_VERIFY_WITH_TIMEOUT(isConnected(database), patience);
    const QByteArray stats = fixture.run(0, { "INFO", "commandstats" }).text;
    const qsizetype calls = stats.indexOf("client|list:calls=") + qsizetype(strlen("client|list:calls="));
    const int asked = stats.mid(calls, stats.indexOf(',', calls) - calls).toInt();
    QVERIFY2(asked > 0 && asked < databases / 2, QByteArray::number(asked).constData());
}

void DatabasesTest::ofManyEachIsLookedAtTheMoreRarely()
{
    WatchFixture fixture({ .arguments = { QStringLiteral("--databases"), QStringLiteral("300") } });
    const auto interval = [&fixture](const char* databases) {
        WatchOptions polling = options(databases);
        polling.listen = ListenChoice::Poll;
        fixture.watch(polling);
        const auto told = [&fixture] { return fixture.engine().status().pollInterval; };
        return QTest::qWaitFor([&told] { return told() > 0ms; }, patience) ? told() : Milliseconds(0);
    };
    const Milliseconds one = interval("0");
    QVERIFY(one > 0ms);
    QVERIFY(interval("0-255") > 10 * one);
}

QTEST_GUILESS_MAIN(DatabasesTest)
#include "tst_databases.moc"
