// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"

#include <QJsonArray>
#include <QTest>

using namespace lockscope;

/// What a recorder that runs as a service leaves for the operator, through the CLI and against a real server.
class IncidentHistoryTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void incidentOutlivesTheProblem();
    void alertOmitsTheRecordersUser();
    void silenceWithoutARecorderWarns();

private:
    static CliResult run(CliFixture& cli, const QString& line) { return cli.run(line.split(u' ')); }
};

void IncidentHistoryTest::incidentOutlivesTheProblem()
{
    CliFixture cli(cliPath());
    const QByteArray holder = "8743c9c0-0795-4907-87fd-6c719a6b4586:1";
    BlockingClient client(cli.server().socketPath());
    client.run({ "HSET", "lock:billing", holder, "1" });
    client.run({ "RESTORE", "lock:billing", "600000", client.run({ "DUMP", "lock:billing" }).text, "REPLACE",
        "IDLETIME", "7200" });
    client.run({ "SUBSCRIBE", "redisson_lock__channel:{lock:billing}" });
    const auto recorder = cli.start({ QStringLiteral("record"), QStringLiteral("--alerts"), QStringLiteral("--out"),
        cli.path(QStringLiteral("service.lockrec")) });
    const auto incident = [&cli] { return run(cli, QStringLiteral("history --incidents --json")).lines().value(0); };
    QTRY_COMPARE_WITH_TIMEOUT(incident()[u"kind"].toString(), u"blocking", 60'000);
    QVERIFY(incident()[u"ended_at"].isNull());
    QCOMPARE(run(cli, QStringLiteral("force-release lock:billing --any-token --yes --reason INC-7")).status, 0);
    QTRY_COMPARE_WITH_TIMEOUT(incident()[u"ending"].toString(), u"forced", 30'000);
    const QJsonObject ended = incident();
    QCOMPARE(ended[u"waiters"].toInt(), 1);
    QCOMPARE(ended[u"actions"][0][u"reason"].toString(), u"INC-7");
    QVERIFY(ended[u"started_at"].toString() < ended[u"ended_at"].toString());
    const CliResult none = run(cli, QStringLiteral("history lock:other --incidents"));
    QVERIFY2(none.out.isEmpty() && none.err.contains("cover the period"), none.err.constData());
    // The work resumes with more holds than a timeline shows.
    for (int i = 0; i < 12; ++i) {
        cli.ask({ "SET", "lock:billing", "worker-1:" + QByteArray::number(4700 + i), "EX", "60" });
        cli.ask({ "DEL", "lock:billing" });
    }
    QTRY_VERIFY_WITH_TIMEOUT(run(cli, QStringLiteral("history --json")).lines().size() >= 13, 30'000);
    recorder->terminate();
    QCOMPARE(CliFixture::finish(*recorder).status, 130);
    QVERIFY(run(cli, QStringLiteral("history --stats --by group")).out.contains("lock:billing"));
    const QString print = tokenFingerprint(holder);
    const auto exported = [&cli](const QString& name) {
        run(cli, u"diagnose --no-trace --duration 1s --out " + cli.path(name));
        QFile file(cli.path(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    };
    const QJsonObject report = CliResult { 0, exported(QStringLiteral("incident.json")), {} }.json();
    QCOMPARE(report[u"incidents"][0][u"locks"][0][u"token_fingerprint"].toString(), print);
    QCOMPARE(report[u"timeline"][0][u"token_fingerprint"].toString(), print);
    for (const QByteArray& text :
        { exported(QStringLiteral("incident.md")), run(cli, QStringLiteral("history --incidents")).out })
        QVERIFY2(
            text.contains(print.toLatin1()) && text.contains("Waiters") && text.contains("INC-7"), text.constData());
}

void IncidentHistoryTest::alertOmitsTheRecordersUser()
{
    CliFixture cli(cliPath());
    cli.ask({ "ACL", "SETUSER", "observer", "on", ">pw", "~*", "&*", "+@all", "-@write" });
    cli.ask({ "SET", "lock:export", "worker-1:4711", "EX", "600" });
    QFile rules(cli.path(QStringLiteral("alerts.conf")));
    QVERIFY(
        rules.open(QIODevice::WriteOnly) && rules.write("[rule slow]\nfilter = lock:export\n") > 0 && rules.flush());
    const auto recorder = cli.start(
        { QStringLiteral("record"), QStringLiteral("--alerts"), QStringLiteral("--json"), QStringLiteral("--rules"),
            rules.fileName(), QStringLiteral("--uri"), u"unix://observer:pw@" + cli.server().socketPath() });
    QTRY_VERIFY_WITH_TIMEOUT(recorder->canReadLine(), 30'000);
    const QJsonObject alert = CliResult { 0, recorder->readLine(), {} }.json();
    recorder->terminate();
    QCOMPARE(CliFixture::finish(*recorder).status, 130);
    const QString command = alert[u"diagnose"].toString();
    QVERIFY2(command.startsWith(u"lockscope-cli diagnose lock:export") && !command.contains(u"observer"),
        qPrintable(command));
    QVERIFY(alert[u"mend"].isNull());
}

void IncidentHistoryTest::silenceWithoutARecorderWarns()
{
    CliFixture cli(cliPath());
    const auto warns = [&cli] {
        return run(cli, QStringLiteral("alerts silence lock:* --for 1h --reason test"))
            .err.contains("no running recorder");
    };
    QVERIFY(warns());
    const auto recorder = cli.start({ QStringLiteral("record"), QStringLiteral("--alerts") });
    QTRY_VERIFY_WITH_TIMEOUT(!warns(), 30'000);
    recorder->terminate();
    QCOMPARE(CliFixture::finish(*recorder).status, 130);
}

QTEST_GUILESS_MAIN(IncidentHistoryTest)
#include "tst_incidenthistory.moc"
