// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/messagetexts.h"
#include "support/pseudoterminal.h"
#include "support/testsupport.h"

#include <csignal>

using namespace lockscope;

namespace {

/// Renewals come every 3 s, so the lease survives a stall of 6 s on a loaded machine.
constexpr int renewedTtlMs = 9000;

} // namespace

/// `acquire`, `extend` and `release`, with and without a command.
class CliAcquireTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { m_cli = std::make_unique<CliFixture>(cliPath()); }
    void init() { m_cli->ask({ "FLUSHALL" }); }
    void printsTokenAndValidity();
    void aTakenLockIsStatusOne();
    void aTakenLockIsTheWholeStoryInALine();
    void waitsForTheHolder();
    void extendAndReleaseNeedTheToken();
    void tokensComeFromAFileOrStandardInput();
    void readOnlyTakesNothing();
    void aRefusalNamesWhatWasAsked_data();
    void aRefusalNamesWhatWasAsked();
    void anAbsentKeyIsSaidToBeAbsent();
    void oneDatabaseCanBeChosen();
    void ctrlCOnATerminalReleases();
    void aCommandRunsUnderTheLock_data();
    void aCommandRunsUnderTheLock();
    void aCommandGetsStandardInputAndOutput();
    void theLockIsRenewedWhileTheCommandRuns();
    void withoutScriptsNothingIsTaken();
    void withoutEvalShaTheLockIsKept();
    void aLostLockEndsTheCommand();
    void aStolenLockIsLeftToItsThief();
    void signalsReachTheCommandAndTheLockIsReleased_data();
    void signalsReachTheCommandAndTheLockIsReleased();
    void anInterruptedWaitLeavesNothingBehind();

private:
    CliResult run(const QString& arguments) { return m_cli->run(arguments.split(QLatin1Char(' '))); }
    /// Holds `lock:a` for a shell that writes `ready` and sleeps.
    std::unique_ptr<QProcess> startHolding(const QString& ttl);
    std::unique_ptr<CliFixture> m_cli;
};

void CliAcquireTest::printsTokenAndValidity()
{
    const CliResult json = run(QStringLiteral("acquire lock:a --ttl 600s --json"));
    QCOMPARE(json.status, 0);
    const QByteArray token = json.json().value(QLatin1StringView("token")).toString().toLatin1();
    QCOMPARE(m_cli->ask({ "GET", "lock:a" }), token);
    const QJsonObject owner
        = run(QStringLiteral("show lock:a --json")).json().value(QLatin1StringView("owner")).toObject();
    QCOMPARE(owner.value(QLatin1StringView("host")).toString(), QSysInfo::machineHostName());
    QVERIFY(owner.contains(QLatin1StringView("user")) && owner.contains(QLatin1StringView("pid")));
    // Whoever is kept out is told whom to ask, and not the token.
    const CliResult refused = run(QStringLiteral("acquire lock:a"));
    const QByteArray holder = "held by " + token.left(token.lastIndexOf(':')) + ", for ";
    QVERIFY2(refused.err.contains(holder), refused.err.constData());
    QCOMPARE(json.json().value(QLatin1StringView("ttl_ms")).toInt(), 600'000);
    const int validity = json.json().value(QLatin1StringView("validity_ms")).toInt();
    QVERIFY(validity > 300'000 && validity < 600'000);
    QVERIFY(json.json().value(QLatin1StringView("fence")).isNull());
    const CliResult text = run(QStringLiteral("acquire lock:b --token mine"));
    QCOMPARE(text.status, 0);
    QVERIFY2(text.out.startsWith("token: mine\nvalidity: "), text.out.constData());
    QVERIFY(m_cli->ask({ "PTTL", "lock:b" }).toInt() > 20000);
}

void CliAcquireTest::aTakenLockIsStatusOne()
{
    m_cli->ask({ "SET", "lock:a", "theirs", "PX", "60000" });
    const CliResult result = run(QStringLiteral("acquire lock:a --json"));
    QCOMPARE(result.status, 1);
    QCOMPARE(result.error().value(QLatin1StringView("code")).toString(), QStringLiteral("taken"));
    QCOMPARE(run(QStringLiteral("acquire lock:a --wait 200")).status, 1);
    QCOMPARE(m_cli->ask({ "GET", "lock:a" }), QByteArray("theirs"));
}

void CliAcquireTest::aTakenLockIsTheWholeStoryInALine()
{
    // The text of 36.5 hours does not depend on how long the program takes to start.
    m_cli->ask({ "SET", "lock:a", "web-3:2231:1", "EX", "131400" });
    const CliResult result = run(QStringLiteral("acquire lock:a --conflict-exit 75 -- false"));
    QCOMPARE(result.status, 75);
    QVERIFY2(result.err.contains("the lock is already held: lock:a, held by web-3:2231:1, for another 1 d 12 h"),
        result.err.constData());
    QCOMPARE(result.err.count('\n'), 1);
    m_cli->ask({ "DEL", "lock:a" });
    QCOMPARE(run(QStringLiteral("acquire lock:a --conflict-exit 75 -- false")).status, 1); // the command's own
}

void CliAcquireTest::waitsForTheHolder()
{
    m_cli->ask({ "SET", "lock:a", "theirs", "PX", "400" });
    QCOMPARE(run(QStringLiteral("acquire lock:a --wait 20000 --token mine")).status, 0);
    QCOMPARE(m_cli->ask({ "GET", "lock:a" }), QByteArray("mine"));
}

void CliAcquireTest::extendAndReleaseNeedTheToken()
{
    m_cli->ask({ "SET", "lock:a", "mine", "PX", "20000" });
    QCOMPARE(run(QStringLiteral("extend lock:a --token other --ttl 90s")).status, 1);
    const CliResult extended = run(QStringLiteral("extend lock:a --token mine --ttl 90s --json"));
    QCOMPARE(extended.status, 0);
    QVERIFY(extended.json().value(QLatin1StringView("validity_ms")).toInt() > 60000);
    QVERIFY(m_cli->ask({ "PTTL", "lock:a" }).toInt() > 60000);
    const CliResult refused = run(QStringLiteral("release lock:a --token other --json"));
    QCOMPARE(refused.status, 1);
    QCOMPARE(refused.error().value(QLatin1StringView("code")).toString(), QStringLiteral("not_held"));
    QCOMPARE(run(QStringLiteral("release lock:a --token mine")).status, 0);
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), QByteArray("0"));
    QCOMPARE(run(QStringLiteral("release lock:a --token mine")).status, 1);
}

void CliAcquireTest::tokensComeFromAFileOrStandardInput()
{
    QFile file(m_cli->path(QStringLiteral("token")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("secret token\n");
    file.close();
    QCOMPARE(m_cli
                 ->run({ QStringLiteral("acquire"), QStringLiteral("lock:a"), QStringLiteral("--token-file"),
                     file.fileName() })
                 .status,
        0);
    QCOMPARE(m_cli->ask({ "GET", "lock:a" }), QByteArray("secret token"));
    const QStringList release { QStringLiteral("release"), QStringLiteral("lock:a"), QStringLiteral("--token-file"),
        QStringLiteral("-") };
    // As editors of Windows save it.
    QCOMPARE(m_cli->run(release, "\xEF\xBB\xBFsecret token\r\n").status, 0);
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), QByteArray("0"));
}

void CliAcquireTest::readOnlyTakesNothing()
{
    const CliResult result = run(QStringLiteral("acquire lock:a --read-only --json"));
    QCOMPARE(result.status, 3);
    QCOMPARE(result.error().value(QLatin1StringView("code")).toString(), QStringLiteral("read_only"));
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), QByteArray("0"));
}

void CliAcquireTest::aRefusalNamesWhatWasAsked_data()
{
    QTest::addColumn<QString>("command");
    QTest::newRow("acquire") << QStringLiteral("acquire lock:a");
    QTest::newRow("extend") << QStringLiteral("extend lock:a --token t --ttl 5s");
    QTest::newRow("release") << QStringLiteral("release lock:a --token t");
}

void CliAcquireTest::aRefusalNamesWhatWasAsked()
{
    QFETCH(QString, command);
    m_cli->ask({ "SET", "lock:a", "t", "PX", "60000" });
    const QByteArray asked = command.section(QLatin1Char(' '), 0, 1).toLatin1();
    for (const char* closed : { " --read-only", " --environment production" }) {
        const CliResult refused = run(command + QLatin1StringView(closed));
        QCOMPARE(refused.status, 3);
        QVERIFY2(refused.err.contains(QByteArray(": " + asked + " (")), refused.err.constData());
        QVERIFY2(!refused.err.contains("DEL"), refused.err.constData());
    }
    QCOMPARE(m_cli->ask({ "GET", "lock:a" }), QByteArray("t"));
}

void CliAcquireTest::anAbsentKeyIsSaidToBeAbsent()
{
    const CliResult shown = run(QStringLiteral("show lock:nowhere"));
    QCOMPARE(shown.status, 1);
    QVERIFY2(
        shown.err.startsWith(QByteArray("lockscope-cli: " + textOfKind(ErrorKind::NoSuchKey) + ": lock:nowhere (")),
        shown.err.constData());
    const CliResult json = run(QStringLiteral("show lock:nowhere --json"));
    QCOMPARE(json.status, 1);
    QCOMPARE(json.error().value(QLatin1StringView("code")).toString(), QStringLiteral("no_such_key"));
    for (const char* command : { "extend lock:nowhere --token t --ttl 5s", "release lock:nowhere --token t" }) {
        const CliResult result = run(QLatin1StringView(command));
        QCOMPARE(result.status, 1);
        QVERIFY2(result.err.contains("the key does not exist"), result.err.constData());
    }
}

void CliAcquireTest::oneDatabaseCanBeChosen()
{
    m_cli->ask({ "SET", "lock:a", "of-zero", "PX", "60000" });
    const CliResult taken = run(QStringLiteral("acquire lock:a --db 3 --ttl 60s --token mine"));
    QVERIFY2(taken.status == 0, taken.err.constData());
    const CliResult shown = run(QStringLiteral("show lock:a --db 3 --json"));
    QCOMPARE(shown.json().value(QLatin1StringView("token")).toString(), QStringLiteral("mine"));
    QCOMPARE(shown.json().value(QLatin1StringView("db")).toInt(), 3);
    QCOMPARE(run(QStringLiteral("extend lock:a --db 3 --token mine --ttl 90s")).status, 0);
    QCOMPARE(run(QStringLiteral("release lock:a --token mine")).status, 1);
    QCOMPARE(run(QStringLiteral("release lock:a --db 3 --token mine")).status, 0);
    QCOMPARE(run(QStringLiteral("acquire lock:b --db 3 --ttl 60s --token theirs")).status, 0);
    const CliResult ended = run(QStringLiteral("force-release lock:b --db 3 --any-token --reason r --yes --json"));
    QVERIFY2(ended.status == 0, ended.err.constData());
    QCOMPARE(run(QStringLiteral("show lock:b --db 3")).status, 1);
    const int id = ended.json()[QStringLiteral("results")][0][QStringLiteral("audit_id")].toInt();
    QCOMPARE(run(QStringLiteral("restore %1 --yes").arg(id)).status, 2);
    QCOMPARE(run(QStringLiteral("restore %1 --yes --db 3").arg(id)).status, 0);
    QCOMPARE(run(QStringLiteral("show lock:b --db 3")).status, 0);
    const CliResult several = run(QStringLiteral("show lock:b --db 0,3"));
    QCOMPARE(several.status, 2);
    QVERIFY2(statesFacts(several.err, { "--db", "single" }), several.err.constData());
    QCOMPARE(m_cli->ask({ "GET", "lock:a" }), QByteArray("of-zero"));
}

void CliAcquireTest::ctrlCOnATerminalReleases()
{
    PseudoTerminal terminal(100, 30);
    const termios before = terminal.settings();
    const auto process = terminal.start(cliPath(),
        { QStringLiteral("acquire"), QStringLiteral("lock:a"), QStringLiteral("--"), QStringLiteral("sh"),
            QStringLiteral("-c"), QStringLiteral("echo ready; exec sleep 60") },
        m_cli->environment());
    QVERIFY2(terminal.waitFor("ready"), terminal.output().constData());
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), QByteArray("1"));
    terminal.type("\x03");
    QCOMPARE(CliFixture::finish(*process).status, 130);
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), QByteArray("0"));
    QCOMPARE(terminal.settings().c_lflag, before.c_lflag);
}

void CliAcquireTest::aCommandRunsUnderTheLock_data()
{
    QTest::addColumn<QStringList>("command");
    QTest::addColumn<int>("status");
    const auto shell = [](const char* script) {
        return QStringList { QStringLiteral("sh"), QStringLiteral("-c"), QString::fromLatin1(script) };
    };
    QTest::newRow("success") << shell("exit 0") << 0;
    QTest::newRow("its own status") << shell("exit 7") << 7;
    QTest::newRow("killed") << shell("kill -9 $$") << 137;
    QTest::newRow("no such program") << QStringList { QStringLiteral("/nonexistent/program") } << 127;
}

void CliAcquireTest::aCommandRunsUnderTheLock()
{
    QFETCH(QStringList, command);
    QFETCH(int, status);
    const CliResult result = m_cli->run(
        QStringList { QStringLiteral("acquire"), QStringLiteral("lock:a"), QStringLiteral("--") } + command);
    QCOMPARE(result.status, status);
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), QByteArray("0"));
}

void CliAcquireTest::aCommandGetsStandardInputAndOutput()
{
    const CliResult result = m_cli->run(
        { QStringLiteral("acquire"), QStringLiteral("lock:a"), QStringLiteral("--"), QStringLiteral("cat") },
        "through\n");
    QCOMPARE(result.status, 0);
    QCOMPARE(result.out, QByteArray("through\n"));
}

std::unique_ptr<QProcess> CliAcquireTest::startHolding(const QString& ttl)
{
    auto process = m_cli->start(
        { QStringLiteral("acquire"), QStringLiteral("lock:a"), QStringLiteral("--ttl"), ttl, QStringLiteral("--"),
            QStringLiteral("sh"), QStringLiteral("-c"), QStringLiteral("echo ready; exec sleep 60") });
    if (!QTest::qWaitFor([&] { return process->bytesAvailable() >= 6; }, leastPatienceMs))
        qWarning("the command did not start");
    return process;
}

void CliAcquireTest::theLockIsRenewedWhileTheCommandRuns()
{
    const std::unique_ptr<QProcess> process = startHolding(QString::number(renewedTtlMs));
    const QByteArray token = m_cli->ask({ "GET", "lock:a" });
    const auto expiry = [this] { return m_cli->ask({ "PEXPIRETIME", "lock:a" }).toLongLong(); };
    const qint64 firstExpiry = expiry();
    QVERIFY(firstExpiry > 0);

    // Only a renewal after the end of the first lease can set such an expiry time.
    QTRY_VERIFY_WITH_TIMEOUT(expiry() > firstExpiry + renewedTtlMs || process->state() != QProcess::Running, 60'000);
    QCOMPARE(m_cli->ask({ "GET", "lock:a" }), token);
    QCOMPARE(process->state(), QProcess::Running);
    process->terminate();
    QCOMPARE(CliFixture::finish(*process).status, 128 + SIGTERM);
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), QByteArray("0"));
}

/// The lock could be neither renewed nor given back: the command would be killed in the middle of its work.
void CliAcquireTest::withoutScriptsNothingIsTaken()
{
    m_cli->ask({ "ACL", "SETUSER", "poor", "reset", "on", ">pw", "~*", "+@all", "-eval", "-evalsha" });
    const QString uri = m_cli->uri().replace(QStringLiteral("://"), QStringLiteral("://poor:pw@"));
    const QString marker = m_cli->path(QStringLiteral("ran"));
    const CliResult refused = m_cli->run({ QStringLiteral("--uri"), uri, QStringLiteral("acquire"),
        QStringLiteral("lock:a"), QStringLiteral("--json"), QStringLiteral("--"), QStringLiteral("touch"), marker });
    QCOMPARE(refused.status, 3);
    QCOMPARE(refused.error().value(QLatin1StringView("code")).toString(), QStringLiteral("permission"));
    const QString message = refused.error().value(QLatin1StringView("message")).toString();
    QVERIFY2(message.contains(QStringLiteral("'eval'")), qPrintable(message)); // the right that is missing
    QVERIFY(!QFile::exists(marker));
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), QByteArray("0"));
}

void CliAcquireTest::withoutEvalShaTheLockIsKept()
{
    m_cli->ask({ "ACL", "SETUSER", "poor", "reset", "on", ">pw", "~*", "+@all", "-evalsha" });
    const QString uri = m_cli->uri().replace(QStringLiteral("://"), QStringLiteral("://poor:pw@"));
    const CliResult result = m_cli->run({ QStringLiteral("--uri"), uri, QStringLiteral("acquire"),
        QStringLiteral("lock:a"), QStringLiteral("--"), QStringLiteral("true") });
    QVERIFY2(result.status == 0, result.err.constData());
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), QByteArray("0")); // given back
}

void CliAcquireTest::aLostLockEndsTheCommand()
{
    const std::unique_ptr<QProcess> process = startHolding(QString::number(renewedTtlMs));
    m_cli->ask({ "DEL", "lock:a" });
    const CliResult result = CliFixture::finish(*process);
    QCOMPARE(result.status, 1);
    QVERIFY2(result.err.contains("lost"), result.err.constData());
}

void CliAcquireTest::aStolenLockIsLeftToItsThief()
{
    const std::unique_ptr<QProcess> process = startHolding(QString::number(renewedTtlMs));
    m_cli->ask({ "SET", "lock:a", "thief", "PX", "60000" });
    QCOMPARE(CliFixture::finish(*process).status, 1);
    QCOMPARE(m_cli->ask({ "GET", "lock:a" }), QByteArray("thief"));
}

void CliAcquireTest::signalsReachTheCommandAndTheLockIsReleased_data()
{
    QTest::addColumn<int>("signal");
    QTest::newRow("SIGTERM") << SIGTERM;
    QTest::newRow("SIGINT") << SIGINT;
    QTest::newRow("SIGHUP") << SIGHUP;
}

void CliAcquireTest::signalsReachTheCommandAndTheLockIsReleased()
{
    QFETCH(int, signal);
    const std::unique_ptr<QProcess> process = startHolding(QStringLiteral("30000"));
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), QByteArray("1"));
    ::kill(pid_t(process->processId()), signal);
    QCOMPARE(CliFixture::finish(*process).status, 128 + signal);
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), QByteArray("0"));
}

void CliAcquireTest::anInterruptedWaitLeavesNothingBehind()
{
    m_cli->ask({ "SET", "lock:a", "theirs", "PX", "60000" });
    m_cli->ask({ "CONFIG", "RESETSTAT" });
    const std::unique_ptr<QProcess> process = m_cli->start(
        { QStringLiteral("acquire"), QStringLiteral("lock:a"), QStringLiteral("--wait"), QStringLiteral("60000") });
    // It waits when it has been refused at least once.
    QTRY_VERIFY_WITH_TIMEOUT(m_cli->ask({ "INFO", "commandstats" }).contains("cmdstat_set:"), 20000);
    ::kill(pid_t(process->processId()), SIGINT);
    QCOMPARE(CliFixture::finish(*process).status, 130);
    QCOMPARE(m_cli->ask({ "GET", "lock:a" }), QByteArray("theirs"));
}

QTEST_GUILESS_MAIN(CliAcquireTest)
#include "tst_cliacquire.moc"
