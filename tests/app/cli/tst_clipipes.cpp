// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/pseudoterminal.h"
#include "support/testfiles.h"
#include "support/tracefixture.h"

#include <QFile>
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

/// Both streams on a terminal of this size, without color.
QString screenOf(CliFixture& cli, const QString& line, int columns, int rows = 50)
{
    cli.setEnvironment(u"TERM"_s, u"dumb"_s);
    PseudoTerminal terminal(columns, rows);
    const QStringList shell { u"-c"_s, uR"("$0" "$@"; echo "[end]")"_s, cliPath() };
    const auto process = terminal.start(u"/bin/sh"_s, shell + argumentsIn(cli, line), cli.environment());
    if (!terminal.waitFor("[end]") || CliFixture::finish(*process).status != 0)
        return {};
    return QString::fromUtf8(terminal.output()).remove(u'\r').section(u"[end]"_s, 0, 0);
}

/// The words of each line, with the terminal's names for the columns.
QStringList wordsAsOnTerminal(const QString& text)
{
    static const QRegularExpression held(uR"(\bHELD\b(?! FOR))"_s);
    QString renamed = text;
    renamed.replace(u"FAMILY"_s, u"LIBRARY"_s).replace(u"SCORE"_s, u"SUSPICION"_s).replace(held, u"HELD FOR"_s);
    QStringList lines = renamed.split(u'\n');
    for (QString& line : lines)
        line = line.simplified();
    return lines;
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

/// What a terminal gets, and what a pipe gets.
class CliPipesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void showDecodesTheTokenAndHasTheIdleTime();
    void showNamesTheRolesOfRelatedKeys();
    void showIsShortOnATerminal();
    void theShortFormHidesNoProblemAndNoUnknown();
    void theShortFormHasTheMembers();
    void showNamesTheOtherKeyOfADeadlock();
    void aKeyOfAnotherDatabaseIsNotCalledFree();
    void unknownWaitersAreNotDenied();
    void acquireSuggestsAReleaseThatWorks();
    void acquirePrintsOnlyAFenceThatExists();
    void onlyATerminalGetsTheNamesOfTheWindow_data();
    void onlyATerminalGetsTheNamesOfTheWindow();
    void anErrorBreaksBetweenWords();
    void historyEndsWithOneNote();
    void stressShowsItsVerdictOnce();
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
    const QString text = firstText(textOnTerminal, u"show lock:a --verbose"_s);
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

    const QString text = textOnTerminal(cli, u"show payout --verbose"_s);
    const QString line = u"\n  Related      redisson_lock_queue:{payout} (%1, list, no TTL)\n"_s.arg(role);
    QVERIFY2(text.contains(line) && text.count(u"Related") == 1, qPrintable(text));
}

void CliPipesTest::showIsShortOnATerminal()
{
    CliFixture cli(cliPath());
    const QString token = u"8c1c2d1e9a7b4c38b1d6e4f2a9c07722"_s;
    cli.ask({ "SET", "lock:a", token.toLatin1(), "EX", "600" });

    const QString text = textOnTerminal(cli, u"show lock:a"_s);
    QVERIFY2(text.startsWith(u"lock:a  held\n") && text.count(u'\n') <= 7, qPrintable(text));
    QVERIFY2(text.contains(u"\n  Token     %1 (plain)\n"_s.arg(token)), qPrintable(text));
    QVERIFY2(text.contains(u"\n  lockscope-cli diagnose lock:a --uri "), qPrintable(text));

    const QString verbose = textOnTerminal(cli, u"show lock:a --verbose"_s);
    const QString piped = textInPipe(cli, u"show lock:a"_s);
    for (const QString& label : { u"  Confidence "_s, u"  Fingerprint "_s, u"  Node "_s, u"  Stored "_s })
        QVERIFY2(!text.contains(label) && verbose.contains(label) && piped.contains(label), qPrintable(label));
}

void CliPipesTest::theShortFormHidesNoProblemAndNoUnknown()
{
    const QString stuck = firstText(textOnTerminal, u"show lock:a"_s);
    QVERIFY2(stuck.startsWith(u"lock:a  abandoned\n") && stuck.contains(u"may still be working\n"), qPrintable(stuck));
    QVERIFY2(stuck.contains(u"\n  TTL       none, never expires\n"), qPrintable(stuck));

    CliFixture cli(cliPath());
    cli.ask({ "SET", "lock:a", "8c1c2d1e9a7b4c38b1d6e4f2a9c07722", "EX", "600" });
    const QString unknown = textOnTerminal(cli, u"show lock:a"_s);
    QVERIFY2(
        unknown.contains(u"\n  Unknown   holder, waiters") && !unknown.contains(u" unknown\n"), qPrintable(unknown));

    holdFairLock(cli);
    const QString queued = textOnTerminal(cli, u"show payout"_s);
    QVERIFY2(queued.contains(QRegularExpression(u"\n  Waiting +3f2b8c1e-"_s)), qPrintable(queued));
}

void CliPipesTest::theShortFormHasTheMembers()
{
    CliFixture cli(cliPath());
    cli.ask({ "RPUSH", "mq:events:active", "first-job", "second-job" });
    const QString text = textOnTerminal(cli, u"show mq:events:active"_s);
    QVERIFY2(text.contains(u"first-job") && text.contains(u"second-job"), qPrintable(text));
}

void CliPipesTest::showNamesTheOtherKeyOfADeadlock()
{
    const QByteArray first = "8c1c2d1e9a7b4c38b1d6e4f2a9c07722";
    const QByteArray second = "7f3a9c1e5b2d4f608a7b9c0d1e2f3a4b";
    TraceFixture fixture(cliPath());
    TracedApplication one(fixture.server->port());
    TracedApplication other(fixture.server->port());
    one.tryLock("lock:a", first);
    other.tryLock("lock:b", second);
    const auto trace = fixture.startTrace(u"--force --duration 8s"_s);
    const CliResult traced = finishWhile(*trace, [&] {
        one.renew("lock:a", first);
        one.tryLock("lock:b", "5d0a7c3e9b1f4a6d8c2e0b7f3a9d1c5e");
        other.renew("lock:b", second);
        other.tryLock("lock:a", "e4b8d2f6a0c34e7b9d1f5a3c7e0b2d6f");
    });
    QVERIFY2(traced.out.contains("deadlock"), traced.err.constData());

    const QString text = textOnTerminal(fixture.cli, u"show lock:a"_s);
    QVERIFY2(text.startsWith(u"lock:a  deadlock with lock:b") && text.count(u'\n') <= 10, qPrintable(text));
    QVERIFY2(
        text.contains(u"\n  Waiting   "_s + other.address()) && text.contains(u" of 5 m 00 s\n"), qPrintable(text));
    QVERIFY2(text.contains(QRegularExpression(u"force-release lock:a --expect-token .* --uri "_s)), qPrintable(text));
}

void CliPipesTest::aKeyOfAnotherDatabaseIsNotCalledFree()
{
    CliFixture cli(cliPath());
    cli.ask({ "SET", "lock:a", pipedToken });
    cli.ask({ "MOVE", "lock:a", "3" });

    QCOMPARE(textOnTerminal(cli, u"show lock:a"_s), u"lock:a  not in database 0: the key exists in database 3\n"_s);
    QVERIFY(textInPipe(cli, u"show lock:a"_s).startsWith(u"Not in database 0  lock:a  the key exists in database 3\n"));
    QCOMPARE(textOnTerminal(cli, u"show lock:b"_s), u"lock:b  free\n"_s);
}

void CliPipesTest::unknownWaitersAreNotDenied()
{
    const QString text = firstText(textInPipe, u"show lock:a"_s);
    QVERIFY2(
        text.contains(u"only a trace can find the waiters") && !text.contains(u"no waiter queue"), qPrintable(text));
}

void CliPipesTest::acquireSuggestsAReleaseThatWorks()
{
    CliFixture cli(cliPath());
    const QString text = textOnTerminal(cli, u"acquire lock:backup --ttl 2h --db 2"_s);
    static const QRegularExpression expected(
        uR"(^Acquired lock:backup until [-\d ]*\d\d:\d\d \(2 h\)\. To release it earlier:\n)"
        uR"(  lockscope-cli (release lock:backup --token \S+ --db 2 --uri \S+)\n$)"_s);
    const QRegularExpressionMatch match = expected.match(text);
    QVERIFY2(match.hasMatch(), qPrintable(text));

    cli.clearEnvironment(u"LOCKSCOPE_URI"_s);
    const QStringList release = match.captured(1).remove(u'\'').split(u' ');
    QCOMPARE(cli.run(release).status, 0);

    // The command is bound to that hold.
    cli.setEnvironment(u"LOCKSCOPE_URI"_s, cli.uri());
    QVERIFY(textInPipe(cli, u"acquire lock:backup --ttl 2h --db 2"_s).startsWith(u"token: "));
    QCOMPARE(cli.run(release).status, 1);
}

void CliPipesTest::acquirePrintsOnlyAFenceThatExists()
{
    CliFixture cli(cliPath());
    const QString fenced = textOnTerminal(cli, u"acquire lock:a --ttl 90s --fence"_s);
    QVERIFY2(fenced.contains(u" (1 m 30 s), with fence 1. To release it earlier:\n"), qPrintable(fenced));

    static const QRegularExpression fields(uR"(^token: \S+\nvalidity: \d+ ms\nfence: none\n)"_s);
    const QString piped = textInPipe(cli, u"acquire lock:b --ttl 90s"_s);
    QVERIFY2(piped.contains(fields) && piped.count(u'\n') == 3, qPrintable(piped));
    QVERIFY(textOnTerminal(cli, u"acquire lock:c --ttl 90s --verbose"_s).contains(fields));
    QVERIFY(textOnTerminal(cli, u"acquire lock:d --ttl 90s --json"_s).startsWith(u"{\"key\":\"lock:d\""));
}

void CliPipesTest::onlyATerminalGetsTheNamesOfTheWindow_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("shown");
    QTest::addColumn<QString>("piped");
    QTest::newRow("list") << u"list"_s << u"STATE KEY LIBRARY TOKEN HOLDER TTL HELD FOR"_s
                          << u"STATE KEY FAMILY TOKEN OWNER REMAINING HELD"_s;
    QTest::newRow("wide") << u"list -o wide"_s << u"LIBRARY TOKEN HOLDER TTL HELD FOR"_s
                          << u"FAMILY TOKEN OWNER REMAINING HELD"_s;
    QTest::newRow("columns") << u"list --columns family,owner,remaining,held"_s << u"LIBRARY HOLDER TTL HELD FOR"_s
                             << u"FAMILY OWNER REMAINING HELD"_s;
    QTest::newRow("families") << u"families"_s << u"LIBRARY FROM KEYS"_s << u"FAMILY FROM KEYS"_s;
    QTest::newRow("discover") << u"discover"_s << u"PATTERN LIBRARY LOCKS"_s << u"PATTERN FAMILY LOCKS"_s;
}

void CliPipesTest::onlyATerminalGetsTheNamesOfTheWindow()
{
    QFETCH(const QString, line);
    QFETCH(const QString, shown);
    QFETCH(const QString, piped);
    CliFixture cli(cliPath());
    cli.ask({ "MSET", "lock:job:1", pipedToken, "lock:job:2", pipedToken });
    cli.ask({ "EXPIRE", "lock:job:1", "600" });

    const QString onTerminal = textOnTerminal(cli, line).simplified();
    QVERIFY2(onTerminal.contains(shown), qPrintable(onTerminal));
    const QString inPipe = textInPipe(cli, line).simplified();
    QVERIFY2(inPipe.contains(piped), qPrintable(inPipe));
}

void CliPipesTest::anErrorBreaksBetweenWords()
{
    constexpr int columns = 40;
    CliFixture cli(cliPath());
    const QString line = u"release lock:a --token web-3:2231"_s;
    const QString piped = QString::fromUtf8(cli.run(argumentsIn(cli, line)).err);
    QVERIFY2(piped.size() > columns && piped.count(u'\n') == 1, qPrintable(piped));

    const QString screen = screenOf(cli, line, columns);
    QVERIFY2(screen.simplified().endsWith(piped.simplified()), qPrintable(screen));
    for (const QStringList rows = screen.split(u'\n'); const QString& row : rows)
        QVERIFY2(row.size() <= columns || !row.trimmed().contains(u' '), qPrintable(row));
}

void CliPipesTest::historyEndsWithOneNote()
{
    CliFixture cli(cliPath());
    const QString file = cli.path(u"a.lockrec"_s);
    QVERIFY(QFile::copy(sourceDir("/tests/core/recording/samples/release-0.7.0/server.lockrec"), file));
    const QString history = u"history --since 2026-01-01T00:00:00Z --in "_s + file;

    const QString screen = screenOf(cli, history, 2000);
    QCOMPARE(screen.count(u"lockscope-cli: "), 1);
    QVERIFY2(screen.contains(u"only in database 0; unknown: "), qPrintable(screen.right(400)));
    QVERIFY(cli.run(argumentsIn(cli, history)).err.contains("no recorder was running"));

    const QByteArray none = cli.run(argumentsIn(cli, history + u" --incidents")).err;
    QVERIFY2(none.contains("no matching incidents") && !none.contains("version"), none.constData());
}

void CliPipesTest::stressShowsItsVerdictOnce()
{
    CliFixture cli(cliPath());
    const QString line = u"stress --uri sandbox: --timeout 60s --clients 1 --sections 3 --strategy unsafe-get-del"_s;
    const QString screen = screenOf(cli, line, 200, 200);
    QVERIFY2(screen.count(u"FAILED: ") == 1 && !screen.contains(u"Check failed"), qPrintable(screen));
}

void CliPipesTest::aPipeGetsTheTextOfTheTerminal_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("fact");
    QTest::newRow("show") << u"show lock:a --verbose"_s << u"Abandoned  lock:a"_s;
    QTest::newRow("show of a free key") << u"show lock:free --verbose"_s << u"Free  lock:free"_s;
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
    const QString shown = firstText(textOnTerminal, line);
    if (shown.contains(u"HELD FOR")) // a title can be the widest cell of its column
        QCOMPARE(wordsAsOnTerminal(piped), wordsAsOnTerminal(shown));
    else
        QCOMPARE(piped.split(u'\n'), shown.split(u'\n'));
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
#include "support/tracefixture.h"
#include "tst_clipipes.moc"
