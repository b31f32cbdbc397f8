// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testfiles.h"
#include "support/testsupport.h"

#include <QJsonArray>
#include <QUuid>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// `stress --like` beside an application on a real server.
class CliStressLikeTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_cli = std::make_unique<CliFixture>(cliPath()); }
    void expiringHoldsGetALongerTtlWithoutAWrite();
    void longHoldsAreScaledDown();
    void oneHoldProposesNothing();
    void conflictingOptionsAreRefused();

private:
    [[nodiscard]] static QStringList like(const QString& options)
    {
        return QString(u"stress --like lock:job:1 "_s + options).split(u' ');
    }
    void acquire(int job, const QByteArray& ttlMs)
    {
        m_cli->ask({ "SET", "lock:job:" + QByteArray::number(job),
            QUuid::createUuid().toByteArray(QUuid::WithoutBraces), "NX", "PX", ttlMs });
    }

    std::unique_ptr<CliFixture> m_cli;
};

void CliStressLikeTest::expiringHoldsGetALongerTtlWithoutAWrite()
{
    // The server logs every write that this user attempts.
    QCOMPARE(m_cli->ask({ "ACL", "SETUSER", "reader", "on", ">secret", "~*", "&*", "+@all", "-@write", "-config|set",
                 "-eval", "-evalsha", "-script|load", "-publish" }),
        "OK");
    const QString uri = u"unix://reader:secret@"_s + m_cli->server().socketPath();
    const QString page = m_cli->path(u"report.html"_s);
    const std::unique_ptr<QProcess> process
        = m_cli->start(like(u"--json --observe 100s --environment production --uri %1 --out %2"_s.arg(uri, page)));

    int job = 0;
    while (!process->waitForFinished(50) && process->state() != QProcess::NotRunning)
        acquire(++job, "1200"); // three times this is far from a whole second, to which the proposal is rounded
    const CliResult result = CliFixture::finish(*process);
    const QJsonObject report = result.json();
    QVERIFY2(result.status == 4, QByteArray(result.err + result.out).constData());
    QCOMPARE(m_cli->ask({ "ACL", "LOG" }), "");

    QCOMPARE(report[u"proposed_ttl_ms"].toInt(), 4000);
    QCOMPARE(report[u"violations"][0][u"cause"].toString(), u"lease_too_short");
    QVERIFY(report[u"config"][u"servers"][0].toString().startsWith(u"sandbox:"));
    const QJsonValue observed = report[u"like"];
    QCOMPARE(observed[u"group"].toString(), u"lock:job:*");
    QVERIFY(observed[u"lower_bound"].toBool() && observed[u"time_divisor"].toInt() > 1);
    QVERIFY(observed[u"proposed_verdict"].isString());
    QVERIFY(result.out.contains("block other clients for up to 4 s instead of"));

    const QJsonArray summary = observed[u"summary"].toArray();
    for (const auto& line : summary)
        QVERIFY(fileContents(page).contains(line.toString().toHtmlEscaped().toUtf8()));
}

void CliStressLikeTest::longHoldsAreScaledDown()
{
    const std::unique_ptr<QProcess> process = m_cli->start(like(u"--observe 100s --sections 3"_s));
    constexpr int concurrentJobs = 30;
    for (int job = 1; !process->waitForFinished(50) && process->state() != QProcess::NotRunning; ++job) {
        acquire(job, "600000");
        m_cli->ask({ "DEL", "lock:job:" + QByteArray::number(job - concurrentJobs) });
    }

    const CliResult result = CliFixture::finish(*process);
    QVERIFY2(result.status == 0, QByteArray(result.err + result.out).constData());
    for (const char* phrase : { "With the present TTL of 10 m 00 s: no violation.", "With the proposed TTL of",
             "scaled down by a factor of", "does not test the application's code", "The price: " })
        QVERIFY2(result.out.contains(phrase), result.out.constData());
}

void CliStressLikeTest::oneHoldProposesNothing()
{
    acquire(1, "600000");
    const CliResult result = m_cli->run(like(u"--observe 3s --json --read-only"_s));
    QVERIFY2(result.status == 1, QByteArray(result.err + result.out).constData());
    QVERIFY(result.json().value(u"proposed_ttl_ms").isNull());
    QCOMPARE(result.json().value(u"verdict").toString(), u"not_tested");

    const CliResult text = m_cli->run(like(u"--observe 3s"_s));
    QVERIFY2(text.out.startsWith("NOT TESTED") && text.out.contains("too few holds"), text.out.constData());
}

void CliStressLikeTest::conflictingOptionsAreRefused()
{
    for (const QString& options :
        { u"--ttl 5s"_s, u"--strategy lua"_s, u"--compare set-nx,lua"_s, u"--adapter -- true"_s })
        QCOMPARE(m_cli->run(like(options)).status, 2);
    QCOMPARE(m_cli->run({ u"stress"_s, u"--observe"_s, u"5s"_s }).status, 2);
    QCOMPARE(m_cli->run(like(u"--uri unix:///nonexistent.sock"_s)).status, 3);
}

QTEST_GUILESS_MAIN(CliStressLikeTest)
#include "tst_clistresslike.moc"
