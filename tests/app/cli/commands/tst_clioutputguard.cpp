// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/savefile.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"

#include <QDir>
#include <QTest>

namespace lockscope {

/// No output option replaces a file that Lockscope uses.
class CliOutputGuardTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void liveRecordingKeepsItsHolds();
    void filesInUseAreRefused_data();
    void filesInUseAreRefused();
    void ordinaryFilesAreReplaced();

private:
    /// `@` stands for the fixture's folder.
    [[nodiscard]] QStringList words(const QString& line) const
    {
        return QString(line).replace(u'@', m_cli.path({}) + u'/').split(u' ');
    }
    CliResult run(const char* line) { return m_cli.run(words(QString::fromLatin1(line))); }
    [[nodiscard]] static QByteArray contentOf(const QString& path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray("(none)");
    }

    CliFixture m_cli { cliPath() };
};

void CliOutputGuardTest::initTestCase()
{
    m_cli.setEnvironment(QStringLiteral("XDG_CONFIG_HOME"), m_cli.path({}));
    QVERIFY(QDir(m_cli.path({})).mkdir(QStringLiteral("lockscope")));
    QVERIFY(saveFile(m_cli.path(QStringLiteral("lockscope/connections.json")), R"({"version":1,"connections":[]})"));
    QVERIFY(saveFile(m_cli.path(QStringLiteral("team-rules")), "# ours\n[rule a]\nfilter = lock:*\n"));
    QVERIFY(QFile::link(QStringLiteral("lockscope/marks.json"), m_cli.path(QStringLiteral("dangling.json"))));
    QVERIFY(QFile::link(QStringLiteral("audit.sqlite"), m_cli.path(QStringLiteral("link.json"))));
    m_cli.ask({ "SET", "lock:old", "worker-1", "PX", "600000" });
    const auto recorder = m_cli.startWithProgress({ QStringLiteral("record") });
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));
    QVERIFY(run("history lock:old --json").out.contains("still_held"));
    recorder->terminate();
    QCOMPARE(CliFixture::finish(*recorder).status, 130);
    QCOMPARE(run("force-release lock:old --any-token --reason test --yes").status, 0);
    QVERIFY(QFile::copy(m_cli.auditFile(), m_cli.path(QStringLiteral("other-audit"))));
}

void CliOutputGuardTest::liveRecordingKeepsItsHolds()
{
    const auto recorder = m_cli.start(words(QStringLiteral("record --out @night.lockrec")));
    m_cli.ask({ "SET", "lock:payout", "worker-1", "PX", "600000" });
    QTRY_COMPARE_WITH_TIMEOUT(run("history lock:payout --in @night.lockrec --json").lines().size(), 1, 30'000);
    QCOMPARE(run("history lock:payout --out @night.lockrec").status, 2);
    QCOMPARE(run("watch --duration 0.1s --snapshot-at-end @night.lockrec").status, 2);
    recorder->terminate();
    QCOMPARE(CliFixture::finish(*recorder).status, 130);
    QCOMPARE(run("history lock:none --in @night.lockrec --out @./night.lockrec").status, 2);
    QCOMPARE(run("history lock:payout --in @night.lockrec --json").lines().size(), 1);
    QCOMPARE(run("record --out @night.lockrec --duration 0.1s").status, 0);
}

void CliOutputGuardTest::filesInUseAreRefused_data()
{
    QTest::addColumn<QString>("command");
    QTest::addColumn<QString>("file");
    const QDir recordings(m_cli.path(QStringLiteral("data/lockscope/recordings")));
    const QString own = recordings.entryList({ QStringLiteral("*.lockrec") }).value(0);
    QTest::newRow("own recording") << QStringLiteral("history --out") << recordings.filePath(own);
    QTest::newRow("silences") << QStringLiteral("history --out")
                              << recordings.filePath(QStringLiteral("x.silences.json"));
    for (const char* file : { "audit.sqlite", "audit.sqlite.head", "other-audit", "team-rules", "dangling.json",
             "lockscope/connections.json", "lockscope/../lockscope/alerts.conf", "lockscope/families.conf",
             "lockscope/lockscope.ini" })
        QTest::newRow(file) << QStringLiteral("history --out") << m_cli.path(QString::fromLatin1(file));
    for (const char* command : { "record --duration 1 --out", "audit --export", "watch --duration 1 --snapshot-at-end",
             "force-release --match lock:* --reason test --yes --report", "stress --duration 1 --out",
             "stress --duration 1 --history", "stress --duration 1 --record", "stress --duration 1 --junit" })
        QTest::newRow(command) << QString::fromLatin1(command) << m_cli.path(QStringLiteral("link.json"));
}

void CliOutputGuardTest::filesInUseAreRefused()
{
    QFETCH(const QString, command);
    QFETCH(const QString, file);
    const QByteArray before = contentOf(file);
    const CliResult refused = m_cli.run(words(command) << file);
    QCOMPARE(refused.status, 2);
    QVERIFY2(refused.err.contains(file.toUtf8()), refused.err.constData());
    QCOMPARE(contentOf(file), before);
}

void CliOutputGuardTest::ordinaryFilesAreReplaced()
{
    for (int round = 0; round < 2; ++round) {
        QCOMPARE(run("history --out @part.lockrec").status, 0);
        QCOMPARE(run("audit --export @lockscope/acts.json").status, 0);
    }
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::CliOutputGuardTest)
#include "tst_clioutputguard.moc"
