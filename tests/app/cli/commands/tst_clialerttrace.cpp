// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/alertfixture.h"
#include "support/buildpaths.h"
#include "support/contendedlock.h"

#include <QFile>

using namespace lockscope;

/// Rules with `trace = yes`, and alerts that follow from a trace.
class CliAlertTraceTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void theAlertNamesHolderAndWaiters();
    void aRefusedTraceDoesNotLoseTheAlert();
    void aRuleDoesNotTraceByDefault();
    void anotherProcessFindsTheDeadlock();

private:
    [[nodiscard]] QByteArray told() const
    {
        QFile file(m_alerts->cli().path(QStringLiteral("told")));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    std::unique_ptr<TraceFixture> m_server;
    std::unique_ptr<AlertFixture> m_alerts;
};

void CliAlertTraceTest::init()
{
    m_server = std::make_unique<TraceFixture>(cliPath());
    m_alerts = std::make_unique<AlertFixture>(cliPath());
    m_alerts->cli().setEnvironment(QStringLiteral("LOCKSCOPE_URI"), m_server->server->tcpSpec().redactedUri());
}

void CliAlertTraceTest::cleanup()
{
    m_alerts.reset();
    m_server.reset();
}

void CliAlertTraceTest::theAlertNamesHolderAndWaiters()
{
    const ContendedLock lock(m_server->server->port(), "lock:billing", "billing-worker-1");
    m_alerts->writeRules("[rule billing]\nfilter = lock:billing\ntrace = yes\n"
                         "[rule other]\nfilter = lock:other\nseverity = critical\ntrace = yes\n");
    m_alerts->startRecorder();
    QTRY_VERIFY_WITH_TIMEOUT(!m_alerts->firingKeys("billing").isEmpty(), 60'000);
    const QByteArray message = told().split('\n').first();
    for (const QByteArray& expected :
        QByteArrayList { "billing-worker-1", "alive", "Blocking", lock.waiter.address().toLatin1() })
        QVERIFY2(message.contains(expected), message.constData());
    QVERIFY(m_alerts->cli().run({ QStringLiteral("audit") }).out.contains("alert rule billing"));
    // The rate limit sends the next alert without a trace.
    m_server->client.run({ "SET", "lock:other", ContendedLock::waiterToken, "EX", "600" });
    QTRY_VERIFY_WITH_TIMEOUT(!m_alerts->firingKeys("other").isEmpty(), 30'000);
    QCOMPARE(m_server->monitorCalls(), 1);
}

void CliAlertTraceTest::aRefusedTraceDoesNotLoseTheAlert()
{
    m_server->client.run({ "SET", "lock:billing", ContendedLock::token, "EX", "600" });
    m_server->client.run({ "ACL", "SETUSER", "default", "-monitor" });
    m_alerts->writeRules("[rule billing]\nfilter = lock:billing\ntrace = yes\n");
    m_alerts->startRecorder();
    QTRY_VERIFY_WITH_TIMEOUT(!m_alerts->firingKeys("billing").isEmpty(), 30'000);
    QVERIFY2(told().contains("trace did not complete"), told().constData());
}

void CliAlertTraceTest::aRuleDoesNotTraceByDefault()
{
    m_server->client.run({ "SET", "lock:billing", ContendedLock::token, "EX", "600" });
    m_alerts->writeRules("[rule billing]\nfilter = lock:billing\n");
    m_alerts->startRecorder();
    QTRY_VERIFY_WITH_TIMEOUT(!m_alerts->firingKeys("billing").isEmpty(), 30'000);
    QCOMPARE(m_server->monitorCalls(), 0);
}

void CliAlertTraceTest::anotherProcessFindsTheDeadlock()
{
    TracedApplication one(m_server->server->port());
    TracedApplication other(m_server->server->port());
    one.tryLock("lock:a", ContendedLock::token);
    other.tryLock("lock:b", ContendedLock::waiterToken);
    m_alerts->writeRules({});
    m_alerts->startRecorder();
    const auto trace = m_alerts->cli().start(QStringLiteral("trace --yes --force --duration 8s").split(u' '));
    const CliResult traced = finishWhile(*trace, [&] {
        one.renew("lock:a", ContendedLock::token);
        one.tryLock("lock:b", "5d0a7c3e9b1f4a6d8c2e0b7f3a9d1c5e");
        other.renew("lock:b", ContendedLock::waiterToken);
        other.tryLock("lock:a", "e4b8d2f6a0c34e7b9d1f5a3c7e0b2d6f");
    });
    QVERIFY2(traced.out.contains("Deadlock"), traced.out.constData());
    QTRY_COMPARE_WITH_TIMEOUT(
        m_alerts->firingKeys("deadlock"), QStringList({ QStringLiteral("lock:a"), QStringLiteral("lock:b") }), 30'000);
    QCOMPARE(told().count(R"("rule":"deadlock")"), 1);
}

QTEST_GUILESS_MAIN(CliAlertTraceTest)
#include "tst_clialerttrace.moc"
