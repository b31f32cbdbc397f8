// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/contendedlock.h"
#include "support/pseudoterminal.h"

// What `diagnose` and `trace` show on a terminal while they run, and what they leave there.

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

/// A lock without a TTL that nobody has accessed for two hours.
void leaveOldLock(TraceFixture& fixture, const QByteArray& key)
{
    fixture.client.run({ "SET", key, ContendedLock::token });
    fixture.client.run(
        { "RESTORE", key, "0", fixture.client.run({ "DUMP", key }).text, "REPLACE", "IDLETIME", "7200" });
}

/// A command that a shell starts on a terminal, below the line `before`. The line `after` follows its end.
struct TypedCommand {
    PseudoTerminal terminal;
    std::unique_ptr<QProcess> shell;

    TypedCommand(TraceFixture& fixture, const QString& arguments, QSize size = { 100, 50 })
        : terminal(size.width(), size.height())
        , shell(terminal.start(u"/bin/sh"_s,
              { u"-c"_s, u"echo before; \"$0\" %1; echo after $?"_s.arg(arguments), cliPath() },
              fixture.cli.environment()))
    {
    }

    [[nodiscard]] QString screen() const { return terminal.picture().text(); }
    [[nodiscard]] bool shows(const QString& text) { return terminal.waitForScreen(text); }
    /// False unless the command then ends with exit code 0.
    [[nodiscard]] bool finishWithEnter()
    {
        if (!shows(u"Press Enter"_s))
            return false;
        terminal.type("\n");
        return waitForEnd();
    }
    [[nodiscard]] bool waitForEnd()
    {
        return shows(u"after 0"_s) && (shell->state() == QProcess::NotRunning || shell->waitForFinished());
    }
};

} // namespace

class CliLiveViewTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void showsWhatItKnows_data();
    void showsWhatItKnows();
    void aGroupHasOneEntry();
    void leavesNothingBehind_data();
    void leavesNothingBehind();
    void theReportFollowsTheCommandLine();
    void aDumbTerminalGetsNoEscapeSequence();
    void enterStopsATrace_data();
    void enterStopsATrace();
};

void CliLiveViewTest::showsWhatItKnows_data()
{
    QTest::addColumn<QString>("arguments");
    QTest::addColumn<QStringList>("texts");
    QTest::newRow("named key") << u"lock:export --no-trace"_s << QStringList { u"  lock:export"_s, u"   Held for "_s };
    QTest::newRow("free key") << u"lock:free --no-trace"_s << QStringList { u"Free  lock:free"_s };
    QTest::newRow("name") << u"export --no-trace"_s << QStringList { u"  lock:export"_s, u"   Held for "_s };
    QTest::newRow("no match") << u"payroll --no-trace"_s << QStringList { u"No lock matches \"payroll\" so far."_s };
    QTest::newRow("contended") << u"--yes --force"_s << QStringList { u"  lock:export"_s, u"   Holder    export-1"_s };
    QTest::newRow("no TTL") << u"--no-trace"_s << QStringList { u"No TTL  lock:import"_s };
}

void CliLiveViewTest::showsWhatItKnows()
{
    QFETCH(const QString, arguments);
    QFETCH(const QStringList, texts);
    TraceFixture fixture(cliPath());
    fixture.client.run({ "SET", "lock:import", ContendedLock::waiterToken });
    const ContendedLock lock(fixture.server->port(), "lock:export", "export-1");

    TypedCommand command(fixture, u"diagnose --duration 5m "_s + arguments);
    for (const QString& text : texts)
        QVERIFY2(command.shows(text), qPrintable(command.screen()));
    QVERIFY(command.finishWithEnter());
    QVERIFY(!command.terminal.output().contains(ContendedLock::token));
}

void CliLiveViewTest::aGroupHasOneEntry()
{
    TraceFixture fixture(cliPath());
    for (int i = 0; i < 200; ++i)
        leaveOldLock(fixture, "lock:import:" + QByteArray::number(i));
    for (int i = 0; i < 30; ++i)
        fixture.client.run({ "SET", "lock:order:" + QByteArray::number(i), ContendedLock::token });

    TypedCommand command(fixture, u"diagnose --no-trace --duration 5m"_s);
    QVERIFY2(command.shows(u"Abandoned  200 locks: lock:import:*"_s), qPrintable(command.screen()));
    QVERIFY2(command.shows(u"No TTL  30 locks: lock:order:*"_s), qPrintable(command.screen()));
    QCOMPARE(command.screen().count(u"lock:"_s), 2);
    QVERIFY(command.finishWithEnter());
}

void CliLiveViewTest::leavesNothingBehind_data()
{
    QTest::addColumn<QSize>("size");
    QTest::addColumn<QString>("arguments");
    QTest::addColumn<QByteArray>("answer");
    QTest::newRow("consent in advance") << QSize(100, 40) << u"--yes --force"_s << QByteArray();
    QTest::newRow("consent") << QSize(100, 40) << u"--force"_s << QByteArray("y\n");
    QTest::newRow("no consent, wrapped") << QSize(50, 40) << u"--force"_s << QByteArray("no\n");
    QTest::newRow("taller than the screen") << QSize(60, 5) << u"--no-trace"_s << QByteArray();
}

/// The report goes elsewhere, as it would to another terminal.
void CliLiveViewTest::leavesNothingBehind()
{
    QFETCH(const QSize, size);
    QFETCH(const QString, arguments);
    QFETCH(const QByteArray, answer);
    TraceFixture fixture(cliPath());
    leaveOldLock(fixture, "lock:" + QByteArray(130, 'x'));
    for (const char* name : { "lock:mail", "lock:sync", "lock:backup" })
        fixture.client.run({ "SET", name, ContendedLock::waiterToken });

    TypedCommand command(fixture, u"diagnose --duration 5m %1 >/dev/null"_s.arg(arguments), size);
    QVERIFY2(command.shows(u"Abandoned"_s), qPrintable(command.screen()));
    if (!answer.isEmpty()) {
        QVERIFY(command.shows(u"[y/N]"_s));
        QVERIFY2(command.screen().contains(u"Abandoned"), qPrintable(command.screen()));
        command.terminal.type(answer);
    }
    QVERIFY2(command.finishWithEnter(), qPrintable(command.screen()));

    // A view that fills the screen has scrolled the first line away.
    QCOMPARE(command.screen().trimmed(), size.height() > 5 ? u"before\nafter 0"_s : u"after 0"_s);
}

void CliLiveViewTest::theReportFollowsTheCommandLine()
{
    TraceFixture fixture(cliPath());
    leaveOldLock(fixture, "lock:import");
    TypedCommand command(fixture, u"diagnose --no-trace --duration 5m"_s);
    QVERIFY(command.shows(u"Abandoned  lock:import"_s));
    QVERIFY(command.finishWithEnter());
    QVERIFY2(command.screen().startsWith(u"before\n1 problem found"), qPrintable(command.screen()));
    QCOMPARE(command.screen().count(u"Abandoned"_s), 1);
}

void CliLiveViewTest::aDumbTerminalGetsNoEscapeSequence()
{
    TraceFixture fixture(cliPath());
    fixture.cli.setEnvironment(u"TERM"_s, u"dumb"_s);
    const ContendedLock lock(fixture.server->port(), "lock:export", "export-1");
    for (const QString& name : { u"diagnose"_s, u"trace"_s }) {
        TypedCommand command(fixture, name + u" --force --duration 5m");
        QVERIFY(command.shows(u"[y/N]"_s));
        command.terminal.type("y\n");
        QVERIFY(fixture.waitUntilMonitored());
        command.terminal.type("\n");
        QVERIFY2(command.waitForEnd(), qPrintable(command.screen()));
        QVERIFY(!command.terminal.output().contains('\x1b'));
        QVERIFY(fixture.waitUntilMonitored(false));
    }
}

void CliLiveViewTest::enterStopsATrace_data()
{
    QTest::addColumn<QString>("arguments");
    QTest::addColumn<QString>("running");
    QTest::newRow("view") << QString() << u"Locks seen: 1."_s;
    QTest::newRow("commands") << u"lock:export --commands"_s << u"SET lock:export"_s;
}

void CliLiveViewTest::enterStopsATrace()
{
    QFETCH(const QString, arguments);
    QFETCH(const QString, running);
    TraceFixture fixture(cliPath());
    const ContendedLock lock(fixture.server->port(), "lock:export", "export-1");

    TypedCommand command(fixture, u"trace --yes --force --duration 5m "_s + arguments);
    QVERIFY2(command.shows(running), qPrintable(command.screen()));
    command.terminal.type("\n");
    QVERIFY2(command.waitForEnd(), qPrintable(command.screen()));
    QVERIFY(command.screen().contains(u"Traced for") && !command.screen().contains(u"Press Enter"));
    QVERIFY(fixture.waitUntilMonitored(false));
}

QTEST_GUILESS_MAIN(CliLiveViewTest)
#include "tst_cliliveview.moc"
