// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testfiles.h"

#include <QJsonArray>
#include <QRegularExpression>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// Keys, tokens and reasons that look like placeholders appear unchanged in every output.
class CliUserTextTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void reports();
    void traces();
    void writesAndTheirHistory();

private:
    /// In `line`, `@` stands for the user's text, and FILE for a path, whose contents are checked too.
    CliResult verify(const QString& line);

    const QByteArray m_text = "zq%1%2%3%20%n%s";
    std::unique_ptr<CliFixture> m_cli;
};

void CliUserTextTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->ask({ "SET", "lock:" + m_text, m_text + ":4242" });
}

CliResult CliUserTextTest::verify(const QString& line)
{
    const QString file = m_cli->path(u"file"_s);
    QStringList arguments = line.split(u' ');
    arguments.replaceInStrings(u"@"_s, QString::fromLatin1(m_text));
    arguments.replaceInStrings(u"FILE"_s, file);

    CliResult result = m_cli->run(arguments);
    QString output = QString::fromUtf8(QByteArray(result.out + result.err));
    if (arguments.constLast().startsWith(file))
        output += QString::fromUtf8(fileContents(arguments.constLast()));

    // A link encodes the text, and a group's pattern has wildcards for its numbers.
    static const QRegularExpression changed(uR"(\bzq(?!%1%2%3%20%n%s|%251|%\*))"_s);
    const bool isIntact = output.contains(QLatin1StringView(m_text)) && !output.contains(changed);
    if (!isIntact || result.status == 2)
        QTest::qFail(qPrintable(u"%1:\n%2"_s.arg(line, output)), __FILE__, __LINE__);
    return result;
}

void CliUserTextTest::reports()
{
    verify(u"list"_s);
    verify(u"list --json"_s);
    verify(u"show lock:@"_s);
    verify(u"show lock:@ --json"_s);
    verify(u"show lock:@ --note"_s);
    verify(u"show lock:free:@"_s);
    verify(u"wait lock:@ --for 100ms"_s);
    verify(u"diagnose lock:@ --no-trace --duration 1s --out FILE.html"_s);
    verify(u"diagnose lock:@ --no-trace --duration 1s --json --out FILE.md"_s);
    verify(u"alerts silence lock:@ --for 1h --reason @"_s);
}

void CliUserTextTest::traces()
{
    QFile capture(m_cli->path(u"file.monitor"_s));
    QVERIFY(capture.open(QIODevice::WriteOnly));
    for (int second = 0; second < 60; ++second) {
        const QString line = uR"(%1.000000 [0 10.0.0.%2:4000] "SET" "lock:%3" "%3:%2" "NX")"_s.arg(
            QString::number(1'800'000'000 + second), second == 0 ? u"1"_s : u"2"_s, QString::fromLatin1(m_text));
        capture.write(line.toUtf8().append('\n'));
    }
    capture.close();

    verify(u"trace --in FILE.monitor --out FILE.html"_s);
    verify(u"trace --in FILE.monitor --json"_s);
}

void CliUserTextTest::writesAndTheirHistory()
{
    const auto recorder = m_cli->startWithProgress({ u"record"_s, u"--out"_s, m_cli->path(u"file.lockrec"_s) });
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));

    verify(u"acquire lock:own:@ --token @ --ttl 1h --reason @"_s);
    verify(u"extend lock:own:@ --token @ --ttl 2h --json"_s);
    verify(u"force-release --match lock:* --reason @ --dry-run"_s);
    verify(u"force-release lock:@ --any-token --reason @ --dry-run"_s);
    verify(u"force-release lock:@ --expect-token other --reason @ --yes"_s);
    verify(u"force-release lock:own:@ --expect-token @ --reason @ --yes --report FILE.csv"_s);
    const QJsonObject released = verify(u"force-release lock:@ --any-token --reason @ --yes --json"_s).json();
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));
    verify(u"restore %1 --reason @ --yes"_s.arg(released.value(u"results")[0][u"audit_id"].toInt()));

    recorder->terminate();
    QCOMPARE(CliFixture::finish(*recorder).status, 130);
    verify(u"audit"_s);
    verify(u"audit --export FILE.audit.csv"_s);
    verify(u"history --in FILE.lockrec lock:@"_s);
    verify(u"history --in FILE.lockrec --stats"_s);
}

QTEST_GUILESS_MAIN(CliUserTextTest)
#include "tst_cliusertext.moc"
