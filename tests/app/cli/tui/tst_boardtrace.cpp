// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/contendedlock.h"
#include "support/pseudoterminal.h"

#include <csignal>

using namespace lockscope;

namespace {

/// The terminal UI on a server with one contended lock.
struct TracedBoard {
    TracedBoard()
        : fixture(cliPath())
        , lock(fixture.server->port(), "lock:invoices", "billing")
        , terminal(100, 30)
    {
        fixture.cli.setEnvironment(QStringLiteral("TERM"), QStringLiteral("xterm-256color"));
        process = terminal.start(cliPath(), { QStringLiteral("watch") }, fixture.cli.environment());
    }
    [[nodiscard]] bool shows(const char* text) { return terminal.waitForScreen(QString::fromLatin1(text)); }
    [[nodiscard]] bool press(const QByteArray& keys, const char* expected)
    {
        terminal.type(keys);
        return shows(expected);
    }
    /// Starts a trace of one minute, so that it cannot end on its own during a test.
    [[nodiscard]] bool startLongTrace()
    {
        return shows("lock:invoices") && press("t++", "slows the server for 1 m") && press("y", "Esc cancel")
            && fixture.waitUntilMonitored();
    }
    [[nodiscard]] int quit()
    {
        terminal.type("q");
        return CliFixture::finish(*process).status;
    }

    TraceFixture fixture;
    ContendedLock lock;
    PseudoTerminal terminal;
    std::unique_ptr<QProcess> process;
};

} // namespace

class BoardTraceTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void needsConsentAndForce();
    void showsResultsWhileTheTokenHolds();
    void diagnosesAndListsProblems();
    void aDiagnosisShowsItsLeads();
    void diagnosesTheDemoLikeTheWindow();
    void disconnectsBeforeSuspending();
};

void BoardTraceTest::needsConsentAndForce()
{
    TracedBoard board;
    QVERIFY(board.shows("lock:invoices"));
    QVERIFY(board.press("t", "y start"));
    QVERIFY(board.shows("commands/s") && board.shows("memory free") && board.shows("Trace of lock:invoices"));
    QVERIFY(board.press("\r\x1b", "r release"));
    board.fixture.client.run({ "CONFIG", "SET", "maxmemory", "8mb" });
    QVERIFY(board.press("T", "F force") && board.shows("Trace of all locks"));
    QVERIFY(board.press("y-", "slows the server for 3"));
    QCOMPARE(board.fixture.monitorCalls(), 0);
    QVERIFY(board.press("F", "t trace again"));
    QCOMPARE(board.fixture.monitorCalls(), 1);
    QCOMPARE(board.quit(), 0);
}

void BoardTraceTest::showsResultsWhileTheTokenHolds()
{
    TracedBoard board;
    const QString holder = board.lock.holder.address();
    QVERIFY2(board.startLongTrace(), qPrintable(board.terminal.picture().text()));
    QVERIFY(board.terminal.waitForScreen(u"holder billing (" + holder + u')'));
    QVERIFY(board.terminal.waitForScreen(u"waiter " + board.lock.waiter.address()));
    QVERIFY(board.shows("Contention") && board.shows("Tracing:"));
    QVERIFY(board.press("\x1b", "t trace again"));
    QVERIFY(board.fixture.waitUntilMonitored(false));

    QVERIFY(board.press("\x1b", "r release"));
    QVERIFY2(board.shows("billing (127.0.0.1)"), qPrintable(board.terminal.picture().text()));
    QVERIFY(!board.terminal.picture().text().contains(holder)); // only the card has the port
    board.terminal.type("\r");
    QVERIFY(board.terminal.waitForScreen(u"billing (" + holder + u')') && board.shows("alive; renewed"));
    board.lock.stop();
    board.fixture.client.run({ "SET", "lock:invoices", "successor", "PX", "300000" });
    QVERIFY(board.terminal.waitUntilGone(holder));
    QVERIFY(board.press("\x1b", "/ filter") && board.shows("successor"));
    QVERIFY(!board.terminal.picture().text().contains(u"billing"));
    QCOMPARE(board.quit(), 0);
}

void BoardTraceTest::diagnosesAndListsProblems()
{
    TracedBoard board;
    QVERIFY(board.shows("lock:invoices") && board.press("d", "y start"));
    QCOMPARE(board.fixture.monitorCalls(), 0);
    QVERIFY(board.press("y", "DIAGNOSING"));
    QVERIFY2(QTest::qWaitFor([&board] { return board.shows("Blocking    lock:invoices"); }, 60'000),
        qPrintable(board.terminal.picture().text()));
    QVERIFY(board.shows("blocking") && board.shows("1 client waiting"));
    QVERIFY(board.press("p", "1 problem found") && board.press("\r", "alive; renewed"));
    QCOMPARE(board.quit(), 0);
}

void BoardTraceTest::aDiagnosisShowsItsLeads()
{
    TraceFixture fixture(cliPath());
    fixture.client.run({ "SET", "lock:export", ContendedLock::token });
    const QByteArray dump = fixture.client.run({ "DUMP", "lock:export" }).text;
    fixture.client.run({ "RESTORE", "lock:export", "64800000", dump, "REPLACE", "IDLETIME", "7200" });
    fixture.cli.setEnvironment(QStringLiteral("TERM"), QStringLiteral("xterm-256color"));
    PseudoTerminal terminal(100, 30);
    const std::unique_ptr<QProcess> process
        = terminal.start(cliPath(), { QStringLiteral("watch") }, fixture.cli.environment());
    QVERIFY(terminal.waitForScreen(QStringLiteral("lock:export")));
    terminal.type("d");
    QVERIFY(terminal.waitForScreen(QStringLiteral("y start")));
    terminal.type("y");
    QVERIFY(terminal.waitForScreen(QStringLiteral("No problem was proven")));
    QVERIFY2(terminal.waitForScreen(QStringLiteral("Unverified  lock:export  The lock has been held for at least 2 h")),
        qPrintable(terminal.picture().text()));
    terminal.type("q");
    QCOMPARE(CliFixture::finish(*process).status, 0);
}

void BoardTraceTest::diagnosesTheDemoLikeTheWindow()
{
    CliFixture cli(cliPath());
    cli.setEnvironment(QStringLiteral("TERM"), QStringLiteral("xterm-256color"));
    PseudoTerminal terminal(100, 30);
    const std::unique_ptr<QProcess> process = terminal.start(cliPath(),
        { QStringLiteral("watch"), QStringLiteral("--uri"), QStringLiteral("sandbox:?workload=demo") },
        cli.environment());
    QVERIFY(terminal.waitForScreen(QStringLiteral("d diagnose"))
        && terminal.waitForScreen(QStringLiteral("lock:account:")));
    terminal.type("d");
    QVERIFY(terminal.waitForScreen(QStringLiteral("y start")));
    terminal.type("y");
    const auto hasDeadlock = [&] { return terminal.waitForScreen(QStringLiteral("2 clients wait for each other")); };
    QVERIFY2(QTest::qWaitFor(hasDeadlock, 60'000), qPrintable(terminal.picture().text()));
    terminal.type("q");
    QCOMPARE(CliFixture::finish(*process).status, 0);
}

void BoardTraceTest::disconnectsBeforeSuspending()
{
    TracedBoard board;
    QVERIFY(board.startLongTrace());
    board.terminal.type("\x1a");
    const auto isStopped = [&board] {
        QFile status(QStringLiteral("/proc/%1/stat").arg(board.process->processId()));
        return status.open(QIODevice::ReadOnly) && status.readAll().contains(") T ");
    };
    QTRY_VERIFY_WITH_TIMEOUT(isStopped(), 20'000);
    QVERIFY(board.fixture.waitUntilMonitored(false));
    ::kill(pid_t(board.process->processId()), SIGCONT);
    QVERIFY(board.shows("t trace again"));
    QCOMPARE(board.fixture.monitorCalls(), 1);
    QCOMPARE(board.quit(), 0);
}

QTEST_GUILESS_MAIN(BoardTraceTest)
#include "tst_boardtrace.moc"
