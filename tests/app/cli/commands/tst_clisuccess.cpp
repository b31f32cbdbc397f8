// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/clusterfixture.h"
#include "support/testfiles.h"
#include "support/testsupport.h"

#include <QFileInfo>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// Exit code 0 means that the command did what was requested, in the requested place.
class CliSuccessTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void anUnwrittenStressFileIsAFailure();
    void anUnwrittenReleaseReportIsAFailure();
    void unwrittenHelpIsAFailure();
    void aRecordingIsSavedThroughALink();
    void anUndeliveredSilenceIsAFailure();
    void otherEmptyValuesKeepTheirMeaning();
    void aFollowedClusterNodeKeepsTheDatabases();

private:
    CliResult run(const QString& line) { return m_cli->run(line.split(u' ')); }
    CliResult runInto(const QString& file, const QString& line);

    const QString m_stress = u"stress --no-checks --clients 1 --sections 5 "_s;
    std::unique_ptr<CliFixture> m_cli;
};

void CliSuccessTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(u"XDG_CONFIG_HOME"_s, m_cli->path(u"config"_s));
    m_cli->ask({ "SET", "lock:a", "7f3a9c1e5b2d4f608a7b9c0d1e2f3a4b", "EX", "600" });
}

CliResult CliSuccessTest::runInto(const QString& file, const QString& line)
{
    QProcess process;
    process.setProcessEnvironment(m_cli->environment());
    process.setStandardOutputFile(file);
    process.start(cliPath(), line.split(u' '));
    return CliFixture::finish(process);
}

void CliSuccessTest::anUnwrittenStressFileIsAFailure()
{
    QVERIFY(writeFile(m_cli->path(u"file"_s), {}));
    for (const QString& option : { u"--history "_s, u"--record "_s }) {
        const CliResult result = run(m_stress + option + m_cli->path(u"file/run"_s));
        QCOMPARE(result.status, 3);
        QVERIFY(!result.out.isEmpty()); // the result of the run is not lost
    }
}

void CliSuccessTest::anUnwrittenReleaseReportIsAFailure()
{
    if (!QFileInfo::exists(u"/dev/full"_s))
        QSKIP("needs /dev/full");
    const CliResult result = run(u"force-release lock:a --any-token --yes --reason stuck --report /dev/full"_s);
    QCOMPARE(result.status, 3);
    QVERIFY2(result.err.contains("were completed"), result.err.constData());
}

void CliSuccessTest::unwrittenHelpIsAFailure()
{
    if (!QFileInfo::exists(u"/dev/full"_s))
        QSKIP("needs /dev/full");
    for (const QString& line : { u"help"_s, u"help wait"_s, u"--version"_s })
        QCOMPARE(runInto(u"/dev/full"_s, line).status, 3);
}

void CliSuccessTest::aRecordingIsSavedThroughALink()
{
    for (const QString& name : { u"run"_s, u"cut"_s }) {
        QVERIFY(writeFile(m_cli->path(name + u".lockrec"_s), {}));
        QVERIFY(QFile::link(name + u".lockrec"_s, m_cli->path(name)));
    }
    const QString save = u"history --in %1 --out "_s.arg(m_cli->path(u"run.lockrec"_s));
    QCOMPARE(run(m_stress + u"--record "_s + m_cli->path(u"run"_s)).status, 0);
    QCOMPARE(run(save + m_cli->path(u"cut"_s)).status, 0);
    QVERIFY(QFileInfo(m_cli->path(u"run"_s)).isSymbolicLink() && QFileInfo(m_cli->path(u"cut"_s)).isSymbolicLink());
    QVERIFY(run(u"history --json --in "_s + m_cli->path(u"cut.lockrec"_s)).out.contains("\"ended\""));

    // Neither the input nor the file behind standard output is replaced.
    QCOMPARE(run(save + m_cli->path(u"run"_s)).status, 2);
    QCOMPARE(runInto(m_cli->path(u"cut.lockrec"_s), save + m_cli->path(u"cut"_s)).status, 3);
}

void CliSuccessTest::anUndeliveredSilenceIsAFailure()
{
    const QString recorder = u" --recorder "_s + m_cli->path(u"down.sock"_s);
    QCOMPARE(run(u"connections add team --uri "_s + m_cli->uri() + recorder).status, 0);

    const QString silence = u"alerts silence lock:* --for 1h --reason migration"_s;
    for (const QString& line : { silence, u"alerts silence lock:* --for 0"_s }) {
        for (const QString& target : { recorder, u" --connection team"_s }) {
            const CliResult result = run(line + target);
            QCOMPARE(result.status, 3);
            QVERIFY2(!result.err.contains("silenced") && !result.err.contains("continues"), result.err.constData());
        }
    }
    QCOMPARE(run(silence).status, 0);
}

void CliSuccessTest::otherEmptyValuesKeepTheirMeaning()
{
    QVERIFY(run(u"list -a "_s).out.contains("lock:a"));
    QCOMPARE(run(u"force-release lock:a --any-token --yes --reason stuck --ticket= --report="_s).status, 0);
}

void CliSuccessTest::aFollowedClusterNodeKeepsTheDatabases()
{
    ClusterFixture cluster(3, false);
    QVERIFY(cluster.waitUntilOk());
    const QByteArray inFirst = cluster.keyOn(1, "lock:first:");
    cluster.set(1, inFirst, "7f3a9c1e5b2d4f608a7b9c0d1e2f3a4b");
    const QString node = u" --uri redis://"_s + cluster.nameOf(0);

    const CliResult all = run(u"list --db all"_s + node);
    QVERIFY2(all.status == 0 && all.out.contains(inFirst), all.err.constData());
    const CliResult third = run(u"list --db 3"_s + node);
    QCOMPARE(third.status, ClusterFixture::hasDatabases() ? 0 : 3);
    QVERIFY(!third.out.contains(inFirst));
    if (!ClusterFixture::hasDatabases())
        return;

    const QByteArray inThird = cluster.keyOn(2, "lock:third:");
    QCOMPARE(run(u"acquire %1 --ttl 10m --db 3"_s.arg(QString::fromLatin1(inThird)) + node).status, 0);
    QVERIFY(run(u"list --db 3"_s + node).out.contains(inThird));
    QVERIFY(run(u"list --db all"_s + node).out.contains(inThird));
}

QTEST_GUILESS_MAIN(CliSuccessTest)
#include "tst_clisuccess.moc"
