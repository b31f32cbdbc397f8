// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/alertfixture.h"
#include "support/buildpaths.h"
#include "support/testsupport.h"

#include <QDir>
#include <QJsonArray>
#include <QUuid>

#include <algorithm>

using namespace lockscope;

namespace {

QByteArray randomLockToken() { return QUuid::createUuid().toByteArray(QUuid::Id128); }

/// A UUID of version 1, as redis-py writes it.
QByteArray tokenMadeAt(const QDateTime& time)
{
    const quint64 ticks = quint64(time.toMSecsSinceEpoch()) * 10'000 + 0x01B21DD213814000;
    const QUuid uuid(uint(ticks), ushort(ticks >> 32U), ushort((ticks >> 48U) | 0x1000U), 0x85, 0x17, 2, 0, 0, 0, 0, 1);
    return uuid.toByteArray(QUuid::Id128);
}

} // namespace

/// The shipped rules against a default Redis, with random tokens and unnamed connections.
class CliAlertRulesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_alerts = std::make_unique<AlertFixture>(cliPath()); }
    void cleanup() { m_alerts.reset(); }
    void lockStuckBeforeTheRecorderIsReported();
    void usualHoldSurvivesARestart();
    void onlyTheDeadWatchdogIsReported();
    void leaseThatExpiresUnderItsHolderIsReported();
    void waitersAreCountedBeyondTheOldestLocks();
    void listCountsWaitersForItsFilter();
    void oneLostLockIsReported_data();
    void oneLostLockIsReported();
    void locksOfAnotherServerAreFoundNotAcquired();

private:
    QByteArray ask(const QList<QByteArray>& command) { return m_alerts->cli().ask(command); }

    std::unique_ptr<AlertFixture> m_alerts;
};

void CliAlertRulesTest::lockStuckBeforeTheRecorderIsReported()
{
    ask({ "SET", "lock:billing", tokenMadeAt(QDateTime::currentDateTime().addDays(-2)) });
    ask({ "SET", "lock:healthy", randomLockToken(), "EX", "3600" });
    m_alerts->writeRules("[rule no-ttl]\nfor = 1s\n");
    m_alerts->startRecorder();
    QTRY_COMPARE_WITH_TIMEOUT(m_alerts->firingKeys("no-ttl"), QStringList { QStringLiteral("lock:billing") }, 30000);
}

void CliAlertRulesTest::usualHoldSurvivesARestart()
{
    m_alerts->writeRules("[rule held-long]\nfor = 0\n");
    m_alerts->startRecorder();
    QTRY_VERIFY_WITH_TIMEOUT(m_alerts->isQuiet(), 30000);
    const QDir folder(m_alerts->recordingsFolder());
    const auto hasLearned = [&] {
        ask({ "SET", "lock:cron", randomLockToken(), "EX", "3600" });
        QTest::qWait(100);
        ask({ "DEL", "lock:cron" });
        return !folder.entryList({ QStringLiteral("*.holds.json") }).isEmpty();
    };
    for (int i = 0; i < 20; ++i)
        hasLearned();
    QTRY_VERIFY_WITH_TIMEOUT(hasLearned(), 30000);
    QCOMPARE(m_alerts->stopRecorder().status, 130);
    ask({ "SET", "lock:cron", randomLockToken(), "EX", "3600" });
    m_alerts->startRecorder();
    QTRY_COMPARE_WITH_TIMEOUT(m_alerts->firingKeys("held-long"), QStringList { QStringLiteral("lock:cron") }, 60000);
}

void CliAlertRulesTest::onlyTheDeadWatchdogIsReported()
{
    m_alerts->startRecorder();
    QTRY_VERIFY_WITH_TIMEOUT(m_alerts->isQuiet(), 30000);
    ask({ "SET", "lock:import", randomLockToken(), "PX", "300000" });
    ask({ "SET", "lock:watchdog", randomLockToken(), "PX", "4000" });
    for (int i = 0; i < 8; ++i) {
        QTest::qWait(300);
        ask({ "PEXPIRE", "lock:import", "300000" });
        ask({ "PEXPIRE", "lock:watchdog", "4000" });
    }
    QTRY_COMPARE_WITH_TIMEOUT(
        m_alerts->firingKeys("renewals-missed"), QStringList { QStringLiteral("lock:watchdog") }, 30000);
}

void CliAlertRulesTest::leaseThatExpiresUnderItsHolderIsReported()
{
    m_alerts->startRecorder();
    QTRY_VERIFY_WITH_TIMEOUT(m_alerts->isQuiet(), 30000);
    const QByteArray token = randomLockToken();
    const auto round = [&] {
        ask({ "SET", "cleanup_lock", token, "NX", "PX", "400" });
        ask({ "SET", "usage_lock", token, "NX", "EX", "60" });
        QTest::qWait(600);
        ask({ "DEL", "usage_lock" });
        return m_alerts->firingKeys("lease-expired");
    };
    QTRY_COMPARE_WITH_TIMEOUT(round(), QStringList { QStringLiteral("cleanup_lock") }, 30000);
}

void CliAlertRulesTest::waitersAreCountedBeyondTheOldestLocks()
{
    const QByteArray client = "8743c9c0-0795-4907-87fd-6c719a6b4586:";
    for (int i = 0; i < 250; ++i) {
        ask({ "HSET", "older" + QByteArray::number(i), client + '1', "1" });
        ask({ "EXPIRE", "older" + QByteArray::number(i), "3600" });
    }
    m_alerts->writeRules("[rule waiters]\nfor = 0\n");
    m_alerts->startRecorder();
    QTRY_VERIFY_WITH_TIMEOUT(m_alerts->isQuiet(), 30000);
    ask({ "HSET", "fair", client + '1', "1" });
    for (int i = 0; i < 30; ++i)
        ask({ "RPUSH", "redisson_lock_queue:{fair}", client + QByteArray::number(100 + i) });
    QTRY_COMPARE_WITH_TIMEOUT(m_alerts->firingKeys("waiters"), QStringList { QStringLiteral("fair") }, 30000);
}

void CliAlertRulesTest::listCountsWaitersForItsFilter()
{
    const QByteArray client = "8743c9c0-0795-4907-87fd-6c719a6b4586:";
    ask({ "HSET", "fair", client + '1', "1" });
    ask({ "HSET", "idle", client + '2', "1" });
    ask({ "RPUSH", "redisson_lock_queue:{fair}", client + '3', client + '4' });
    ask({ "SET", "lock:plain", randomLockToken(), "EX", "60" });
    const CliResult listed = m_alerts->cli().run(
        { QStringLiteral("list"), QStringLiteral("--filter"), QStringLiteral("waiters>0"), QStringLiteral("--json") });
    const QJsonArray locks = listed.json().value(u"locks").toArray();
    QCOMPARE(locks.size(), 1);
    QCOMPARE(locks.at(0)[u"waiters"].toInt(), 2);
    QVERIFY2(listed.err.contains("1 of 3"), listed.err.constData());
}

void CliAlertRulesTest::oneLostLockIsReported_data()
{
    QTest::addColumn<QByteArray>("cause");
    for (const char* cause : { "flush", "eviction", "restart" })
        QTest::newRow(cause) << QByteArray(cause);
}

void CliAlertRulesTest::oneLostLockIsReported()
{
    QFETCH(const QByteArray, cause);
    ask({ "SET", "lock:payout", randomLockToken(), "EX", "3600" });
    m_alerts->startRecorder();
    QTRY_VERIFY_WITH_TIMEOUT(m_alerts->isQuiet(), 30000);
    if (cause == "flush") {
        ask({ "FLUSHALL" });
    } else if (cause == "eviction") {
        ask({ "CONFIG", "SET", "maxmemory-policy", "volatile-lru" });
        ask({ "CONFIG", "SET", "maxmemory", "1" });
        QTRY_COMPARE(ask({ "EXISTS", "lock:payout" }), QByteArray("0"));
        ask({ "CONFIG", "SET", "maxmemory", "0" });
    } else {
        VERIFY_RESULT(m_alerts->cli().server().restart());
    }
    QTRY_COMPARE_WITH_TIMEOUT(m_alerts->firingKeys("lost"), QStringList { QStringLiteral("lock:payout") }, 30000);
}

void CliAlertRulesTest::locksOfAnotherServerAreFoundNotAcquired()
{
    ask({ "SET", "lock:old", randomLockToken() });
    ask({ "SAVE" });
    ask({ "DEL", "lock:old" });
    ask({ "SET", "lock:first", randomLockToken(), "EX", "600" });
    const std::unique_ptr<QProcess> watch
        = m_alerts->cli().start({ QStringLiteral("watch"), QStringLiteral("--json") });
    CliResult seen;
    const auto eventOf = [&](QStringView key) {
        seen.out += watch->readAllStandardOutput();
        const QList<QJsonObject> events = seen.lines();
        const auto found = std::ranges::find_if(
            events, [key](const QJsonObject& event) { return event.value(u"key").toString() == key; });
        return found == events.end() ? QString() : found->value(u"event").toString();
    };
    QTRY_VERIFY_WITH_TIMEOUT(!eventOf(u"lock:first").isEmpty(), 30000);
    VERIFY_RESULT(m_alerts->cli().server().restart());
    QTRY_VERIFY_WITH_TIMEOUT(!eventOf(u"lock:old").isEmpty(), 30000);
    QCOMPARE(eventOf(u"lock:old"), QStringLiteral("found"));
    watch->terminate();
    QCOMPARE(CliFixture::finish(*watch).status, 130);
}

QTEST_GUILESS_MAIN(CliAlertRulesTest)
#include "tst_clialertrules.moc"
