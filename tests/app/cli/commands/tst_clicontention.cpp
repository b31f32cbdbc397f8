// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/pseudoterminal.h"
#include "support/testfiles.h"
#include "support/tracefixture.h"
#include "support/writtenrecording.h"

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QJsonDocument>
#include <QUuid>

using namespace lockscope;

namespace {

/// Two named processes take turns with a lock. Each call is one step; `slow` holds the lock for twelve of them.
class AlternatingWorkers {
public:
    static constexpr int stepsPerRound = 13;

    explicit AlternatingWorkers(quint16 port)
        : m_slow(port)
        , m_quick(port)
    {
        m_slow.run({ "CLIENT", "SETNAME", "slow" });
        m_quick.run({ "CLIENT", "SETNAME", "quick" });
    }

    void step()
    {
        const int phase = m_step++ % stepsPerRound;
        if (phase == 0) {
            m_slowToken = QUuid::createUuid().toByteArray(QUuid::WithoutBraces);
            m_quickToken = QUuid::createUuid().toByteArray(QUuid::WithoutBraces);
            m_slow.tryLock("lock:stock", m_slowToken);
        }
        if (phase == stepsPerRound - 1)
            release(m_slow, m_slowToken);

        m_quick.tryLock("lock:stock", m_quickToken);
        if (phase == stepsPerRound - 1)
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

/// Runs the CLI until it has traced 15 rounds of the workers, however long these take. Only Enter on a terminal ends a
/// trace early without canceling it. The report goes to a file, where it is not wrapped.
CliResult traceWorkers(TraceFixture& fixture, const QStringList& arguments)
{
    AlternatingWorkers workers(fixture.server->port());
    const QString reportFile = fixture.cli.path(QStringLiteral("report.txt"));
    const QStringList redirection { QStringLiteral("-c"), QStringLiteral(R"(exec "$@" >"$0")"), reportFile, cliPath() };
    PseudoTerminal terminal(200, 40);
    const auto process = terminal.start(QStringLiteral("/bin/sh"), redirection + arguments, fixture.cli.environment());

    int tracedSteps = 0;
    const CliResult ended = finishWhile(*process, [&] {
        workers.step();
        QVERIFY(terminal.waitFor({})); // empties the terminal's buffer
        const bool isTraced = tracedSteps > 0 || fixture.isMonitored();
        if (isTraced && ++tracedSteps == 15 * AlternatingWorkers::stepsPerRound)
            terminal.type("\n");
    });
    return { ended.status, fileContents(reportFile), terminal.output() };
}

} // namespace

class CliContentionTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void traceAndDiagnoseNameTheSlowClient_data();
    void traceAndDiagnoseNameTheSlowClient();
    void aRecordedSlowdownLeadsTheDiagnosis();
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
    const QString file = fixture.cli.path(QStringLiteral("report.json"));

    const CliResult result = traceWorkers(
        fixture, QString(command + u" --yes --force --fail-on-findings --duration 2m --out").split(u' ') << file);
    QVERIFY2(result.status == 0, QByteArray(result.out + result.err).constData());
    QVERIFY2(result.out.contains("Waits for lock:stock") && result.out.contains("quick (127.0.0.1)")
            && result.out.contains("slow (127.0.0.1) holds the lock far longer"),
        result.out.constData());
    QVERIFY2(
        result.out.startsWith("On lock:stock, slow (127.0.0.1) holds") && !result.out.contains("No problems found"),
        result.out.constData());

    QFile report(file);
    QVERIFY(report.open(QIODevice::ReadOnly));
    const QJsonValue group = QJsonDocument::fromJson(report.readAll())[u"contention"][0];
    QCOMPARE(group[u"top_key"].toString(), u"lock:stock");
    QCOMPARE(group[u"cause"].toString(), u"slow_client");
    QCOMPARE(group[u"hosts"][0][u"host"].toString(), u"127.0.0.1");
    QVERIFY(group[u"waited_ms"].toInt() > 0 && group[u"hosts"][0][u"holds"] == group[u"holds"]);
}

void CliContentionTest::aRecordedSlowdownLeadsTheDiagnosis()
{
    TraceFixture fixture(cliPath());
    const auto run = [&fixture](const QString& line) { return fixture.cli.run(line.split(u' ')); };

    // A recorder chooses the place of the file.
    QCOMPARE(run(QStringLiteral("record --duration 1s")).status, 0);
    const QDir folder(fixture.cli.path(QStringLiteral("data/lockscope/recordings")));
    const QString file = folder.filePath(folder.entryList({ QStringLiteral("*.lockrec") }).value(0));
    QVERIFY(QFile::remove(file));
    const qint64 startMs = QDateTime::currentMSecsSinceEpoch() - 300'000;
    {
        // The slowdown ended over three minutes ago.
        WrittenRecording recording(file, startMs);
        for (int hold = 0; hold < 600; ++hold) {
            recording.hold("lock:stock", hold >= 300 && hold < 330 ? 700 : 10);
            recording.wait(90);
        }
    }

    const CliResult recent = run(QStringLiteral("diagnose --no-trace --duration 1s --since 10m --fail-on-findings"));
    QVERIFY2(recent.out.startsWith("Holds of lock:stock took 700 ms instead of 10 ms from "), recent.out.constData());

    // A slowdown is no problem, but the recording may not cover the whole period.
    QCOMPARE(recent.status, recent.out.split('\n').first().contains("incomplete") ? 1 : 0);

    // The usual holds and the start of the slowdown precede this period.
    const QString during = QDateTime::fromMSecsSinceEpoch(startMs + 40'000).toUTC().toString(Qt::ISODate);
    const CliResult late = run(u"diagnose --no-trace --duration 1s --since " + during);
    QCOMPARE(late.out.split('\n').first(), recent.out.split('\n').first());

    for (const char* options : { "--since 2m", "lock:other" }) {
        const CliResult other = run(u"diagnose --no-trace --duration 1s " + QString::fromLatin1(options));
        QVERIFY2(other.status == 0 && !other.out.contains("700 ms"), other.out.constData());
    }
}

QTEST_GUILESS_MAIN(CliContentionTest)
#include "tst_clicontention.moc"
