// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/pseudoterminal.h"
#include "support/testfiles.h"

#include <QJsonObject>
#include <QRegularExpression>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

constexpr const char* pipedToken = "web-3:2231";

/// Without a TTL.
void holdSinceTwoHours(CliFixture& cli, const QByteArray& key, const QByteArray& token = pipedToken)
{
    cli.ask({ "SET", key, token });
    cli.ask({ "RESTORE", key, "0", cli.ask({ "DUMP", key }), "REPLACE", "IDLETIME", "7201" });
}

/// A lock of Redisson, beside which its library keeps a queue.
void holdFairLock(CliFixture& cli)
{
    cli.ask({ "HSET", "payout", "8743c9c0-0795-4907-87fd-6c719a6b4586:57", "1" });
    cli.ask({ "RPUSH", "redisson_lock_queue:{payout}", "3f2b8c1e-5d4a-4e6f-9a7b-1c2d3e4f5a6b:2" });
}

/// One client polls `key` for a minute, and nobody wants lock:alone.
QByteArray blockingCapture(const QByteArray& key)
{
    const auto attempt = [](int second, const char* host, const QByteArray& lock) {
        const QString line = uR"(%1.000000 [0 %2:4000] "SET" "%3" "%2:77" "NX" "EX" "600")"_s.arg(
            QString::number(1'800'000'000 + second), QString::fromLatin1(host), QString::fromLatin1(lock));
        return QByteArray(line.toUtf8() + '\n');
    };
    QByteArray capture = attempt(0, "10.0.0.1", key) + attempt(0, "10.0.0.3", "lock:alone");
    for (int second = 1; second < 60; ++second)
        capture += attempt(second, "10.0.0.2", key);
    return capture;
}

QStringList argumentsIn(const CliFixture& cli, const QString& line)
{
    return line.split(u' ').replaceInStrings(u"CAPTURE"_s, cli.path(u"capture"_s));
}

QString textInPipe(CliFixture& cli, const QString& line)
{
    cli.setEnvironment(u"TERM"_s, u"xterm"_s);
    cli.setEnvironment(u"COLUMNS"_s, u"40"_s);
    cli.clearEnvironment(u"NO_COLOR"_s);
    return QString::fromUtf8(cli.run(argumentsIn(cli, line)).out);
}

/// Standard output on a terminal without color, and too wide for any wrapping. Empty if the command did not end.
QString textOnTerminal(CliFixture& cli, const QString& line)
{
    cli.setEnvironment(u"TERM"_s, u"dumb"_s);
    PseudoTerminal terminal(2000, 50);
    const QStringList shell { u"-c"_s, uR"("$0" "$@" 2>/dev/null; echo "[end]")"_s, cliPath() };
    const auto process = terminal.start(u"/bin/sh"_s, shell + argumentsIn(cli, line), cli.environment());
    if (!terminal.waitFor("[end]") || CliFixture::finish(*process).status != 0)
        return {};
    return QString::fromUtf8(terminal.output()).remove(u'\r').section(u"[end]"_s, 0, 0);
}

/// A read resets the idle times, and the CLI remembers the ages that it read, so each text needs a new server.
QString firstText(QString (*textOf)(CliFixture&, const QString&), const QString& line)
{
    CliFixture cli(cliPath());
    if (!writeFile(cli.path(u"capture"_s), blockingCapture("lock:a")))
        return {};
    holdSinceTwoHours(cli, "lock:a");
    holdSinceTwoHours(cli, "lock:b", "web-4:17");

    // The length of an observation varies between runs.
    static const QRegularExpression observed(uR"(\b[0-9.]+ m?s\b)"_s);
    return textOf(cli, line).replace(cli.server().socketPath(), u"SOCKET"_s).replace(observed, u"SECONDS"_s);
}

} // namespace

/// A pipe gets the terminal's text, except from `diagnose`.
class CliPipesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void showDecodesTheTokenAndHasTheIdleTime();
    void showNamesTheRolesOfRelatedKeys();
    void aPipeGetsTheTextOfTheTerminal_data();
    void aPipeGetsTheTextOfTheTerminal();
    void aPipeGetsWholeKeysAndTokens_data();
    void aPipeGetsWholeKeysAndTokens();
    void quietOmitsTheHeader_data();
    void quietOmitsTheHeader();
    void diagnoseKeepsItsPipedLayout();
};

void CliPipesTest::showDecodesTheTokenAndHasTheIdleTime()
{
    const QString text = firstText(textOnTerminal, u"show lock:a"_s);
    QVERIFY2(text.contains(u"\n  Decoded      host web-3, pid 2231\n"), qPrintable(text));
    QVERIFY2(text.contains(u"\n  Idle         2 h 00 m since the key was last read or written\n"), qPrintable(text));
}

void CliPipesTest::showNamesTheRolesOfRelatedKeys()
{
    CliFixture cli(cliPath());
    holdFairLock(cli);
    const QJsonObject document = cli.run({ u"show"_s, u"payout"_s, u"--json"_s }).json();
    const QString role = document[u"facts"][u"related_keys"][0][u"role"].toString();
    QVERIFY(!role.isEmpty());

    const QString text = textOnTerminal(cli, u"show payout"_s);
    const QString line = u"\n  Related      redisson_lock_queue:{payout} (%1, list, no TTL)\n"_s.arg(role);
    QVERIFY2(text.contains(line) && text.count(u"Related") == 1, qPrintable(text));
}

void CliPipesTest::aPipeGetsTheTextOfTheTerminal_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("fact");
    QTest::newRow("show") << u"show lock:a"_s << u"Abandoned  lock:a"_s;
    QTest::newRow("show of a free key") << u"show lock:free"_s << u"Free  lock:free"_s;
    QTest::newRow("preview") << u"force-release lock:a --any-token --dry-run"_s << u"Recommendation"_s;
    QTest::newRow("preview of two locks") << u"force-release lock:a lock:b --any-token --dry-run"_s << u"VERDICT"_s;
    QTest::newRow("list") << u"list --stuck"_s << u"TTL: none"_s;
    QTest::newRow("trace") << u"trace --in CAPTURE"_s << u"Locks that block nobody: 1."_s;
}

void CliPipesTest::aPipeGetsTheTextOfTheTerminal()
{
    QFETCH(const QString, line);
    QFETCH(const QString, fact);
    const QString piped = firstText(textInPipe, line);
    QVERIFY2(piped.contains(fact) && !piped.contains(u'\x1b'), qPrintable(piped));
    QCOMPARE(piped.split(u'\n'), firstText(textOnTerminal, line).split(u'\n'));
}

void CliPipesTest::aPipeGetsWholeKeysAndTokens_data()
{
    QTest::addColumn<QString>("line");
    for (const char* line : { "show KEY", "list --stuck", "force-release KEY --any-token --dry-run",
             "force-release KEY lock:b --any-token --dry-run", "trace --in CAPTURE" })
        QTest::newRow(line) << QString::fromLatin1(line);
}

void CliPipesTest::aPipeGetsWholeKeysAndTokens()
{
    QFETCH(QString, line);
    const QByteArray key = "lock:" + QByteArray(150, 'k');
    const QByteArray token = QByteArray("8c1c2d1e9a7b4c38b1d6e4f2a9c07722").repeated(2);
    CliFixture cli(cliPath());
    QVERIFY(writeFile(cli.path(u"capture"_s), blockingCapture(key)));
    holdSinceTwoHours(cli, key, token);
    holdSinceTwoHours(cli, "lock:b");

    const CliResult result = cli.run(argumentsIn(cli, line.replace(u"KEY"_s, QString::fromLatin1(key))));
    QVERIFY2(result.out.contains(key) && !result.err.contains("truncated"), result.out.constData());
    QCOMPARE(result.out.contains(token), !line.startsWith(u"trace")); // a trace prints no token
}

void CliPipesTest::quietOmitsTheHeader_data()
{
    QTest::addColumn<QString>("line");
    QTest::newRow("list") << u"list --stuck"_s;
    QTest::newRow("preview") << u"force-release lock:a lock:b --any-token --dry-run"_s;
}

void CliPipesTest::quietOmitsTheHeader()
{
    QFETCH(const QString, line);
    const QString text = firstText(textInPipe, line);
    QVERIFY2(text.section(u'\n', 0, 0).contains(u"  KEY  "), qPrintable(text));

    // A title can be the widest cell of its column.
    QCOMPARE(firstText(textInPipe, line + u" --quiet").simplified(), text.section(u'\n', 1).simplified());
}

void CliPipesTest::diagnoseKeepsItsPipedLayout()
{
    const QString text = firstText(textInPipe, u"diagnose --no-trace --duration 1s"_s);
    const QStringList firstEntry { u"1. Abandoned  lock:a   held for at least 2 h 00 m with no TTL and no activity"_s,
        u"   Holder    web-3 · pid 2231 · silent; may still be working"_s, u"   Waiters   unknown"_s,
        u"   Held for  ≥ 2 h 00 m"_s, u"   Expiry    TTL: none · never expires"_s, u"   Token     #38794b4e"_s,
        u"   Stored    string, 10 bytes, token #38794b4e, no TTL"_s };

    QVERIFY2(text.startsWith(u"2 problems found. Locks held: 2."), qPrintable(text));
    QCOMPARE(text.split(u'\n').mid(2, firstEntry.size()), firstEntry);
    QVERIFY2(text.contains(u"\nGROUP   ROLE   HELD  ACQUIRED  USUAL  LONGEST     REFUSED  WAITED\n"), qPrintable(text));
}

QTEST_GUILESS_MAIN(CliPipesTest)
#include "tst_clipipes.moc"
