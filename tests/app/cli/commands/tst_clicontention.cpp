// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/tracefixture.h"

#include <QFile>
#include <QJsonDocument>
#include <QUuid>

using namespace lockscope;

namespace {

/// Two named processes take turns with a lock. Each call is one step; `slow` holds the lock for twelve of them.
class AlternatingWorkers {
public:
    explicit AlternatingWorkers(quint16 port)
        : m_slow(port)
        , m_quick(port)
    {
        m_slow.run({ "CLIENT", "SETNAME", "slow" });
        m_quick.run({ "CLIENT", "SETNAME", "quick" });
    }

    void step()
    {
        constexpr int steps = 13;
        const int phase = m_step++ % steps;
        if (phase == 0) {
            m_slowToken = QUuid::createUuid().toByteArray(QUuid::WithoutBraces);
            m_quickToken = QUuid::createUuid().toByteArray(QUuid::WithoutBraces);
            m_slow.tryLock("lock:stock", m_slowToken);
        }
        if (phase == steps - 1)
            release(m_slow, m_slowToken);

        m_quick.tryLock("lock:stock", m_quickToken);
        if (phase == steps - 1)
            release(m_quick, m_quickToken);
    }

private:
    static void release(TracedApplication& holder, const QByteArray& token)
    {
        holder.run({ "EVAL", "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('del', KEYS[1]) end", "1",
            "lock:stock", token });
    }

    TracedApplication m_slow;
    TracedApplication m_quick;
    QByteArray m_slowToken;
    QByteArray m_quickToken;
    int m_step = 0;
};

} // namespace

class CliContentionTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void traceAndDiagnoseNameTheSlowClient_data();
    void traceAndDiagnoseNameTheSlowClient();
};

void CliContentionTest::traceAndDiagnoseNameTheSlowClient_data()
{
    QTest::addColumn<QString>("command");
    QTest::newRow("trace") << QStringLiteral("trace");
    QTest::newRow("diagnose") << QStringLiteral("diagnose");
}

void CliContentionTest::traceAndDiagnoseNameTheSlowClient()
{
    QFETCH(const QString, command);
    TraceFixture fixture(cliPath());
    AlternatingWorkers workers(fixture.server->port());
    const QString file = fixture.cli.path(QStringLiteral("report.json"));

    const auto process = fixture.cli.start(
        QString(command + u" --yes --force --fail-on-findings --duration 5s --out").split(u' ') << file);
    const CliResult result = finishWhile(*process, [&workers] { workers.step(); });
    QVERIFY2(result.status == 0, QByteArray(result.out + result.err).constData());
    QVERIFY2(result.out.contains("Waits for lock:stock") && result.out.contains("quick (127.0.0.1)")
            && result.out.contains("slow (127.0.0.1) holds the lock far longer"),
        result.out.constData());

    QFile report(file);
    QVERIFY(report.open(QIODevice::ReadOnly));
    const QJsonValue group = QJsonDocument::fromJson(report.readAll())[u"contention"][0];
    QCOMPARE(group[u"top_key"].toString(), u"lock:stock");
    QCOMPARE(group[u"cause"].toString(), u"slow_client");
    QCOMPARE(group[u"hosts"][0][u"host"].toString(), u"127.0.0.1");
    QVERIFY(group[u"waited_ms"].toInt() > 0 && group[u"hosts"][0][u"holds"] == group[u"holds"]);
}

QTEST_GUILESS_MAIN(CliContentionTest)
#include "tst_clicontention.moc"
