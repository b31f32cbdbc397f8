// SPDX-License-Identifier: GPL-3.0-or-later
// Also built as tst_platformposix, against the POSIX fallbacks, so it uses nothing but base/platform.
#include "base/platform/bootclock.h"
#include "base/platform/childprocess.h"
#include "base/platform/descriptors.h"
#include "base/platform/filesystem.h"
#include "base/platform/hostsystem.h"
#include "base/platform/precisetimer.h"
#include "base/platform/processsockets.h"
#include "base/platform/serverprocess.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <climits>
#include <cstdio>

#include <arpa/inet.h>
#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr int patienceMs = 30'000;
constexpr const char* parentRoleVariable = "TST_PLATFORM_PARENT";
/// Prints the ID of a grandchild, and waits.
constexpr const char* familyScript = "sleep 600 & echo $!; wait";

QString shell() { return QStringLiteral("/bin/sh"); }
QStringList script(const char* text) { return { QStringLiteral("-c"), QString::fromLatin1(text) }; }

/// Independent of processState(). 0: there is no such process.
char stateOf(qint64 process)
{
    QFile file(QStringLiteral("/proc/%1/stat").arg(process));
    const QByteArray text = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    return text.isEmpty() ? '\0' : text.at(text.lastIndexOf(')') + 2);
}

bool isDead(qint64 process) { return stateOf(process) == 0 || stateOf(process) == 'Z'; }

/// Includes zombies and guards.
QByteArray ourChildren()
{
    QFile file(QStringLiteral("/proc/thread-self/children"));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

qint64 readNumber(QProcess& process)
{
    while (!process.canReadLine() && process.waitForReadyRead(patienceMs)) { }
    return process.readLine().trimmed().toLongLong();
}

/// Starts a child, prints the IDs of the child and its own child, and waits to be killed.
[[noreturn]] void actAsParent(const QByteArray& role)
{
    ChildProcess child({ .guardsGroup = role.contains("guarded") });
    child.launch(shell(), script(familyScript));
    const qint64 grandchild = readNumber(child);
    if (role.contains("paused"))
        child.pause();
    std::printf("ids %lld %lld\n", child.processId(), grandchild);
    std::fflush(stdout);
    for (;;)
        ::pause();
}

} // namespace

class PlatformTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanup() { QCOMPARE(ourChildren(), QByteArray()); }
    void aChildHasItsOwnGroupAndNoSecrets();
    void pauseAndResumeReachTheGroup();
    void destructionKillsAndReapsAPausedGroup();
    void killAllReachesDescendantsOutsideTheGroup();
    void leftoversAreKilledOnlyOnRequest_data();
    void leftoversAreKilledOnlyOnRequest();
    void stopAsksFirstAndThenKills();
    void aFailedStartCanBeRetried();
    void aChildCanBeKilledBeforeItHasStarted();
    void childrenDieWithAKilledParent_data();
    void childrenDieWithAKilledParent();
    void aServerIsPausedAndKilled();
    void theTimerKeepsOnlyItsLastDeadline();
    void descriptorsAreNotInherited();
    void theKernelListsBothEndsOfAConnection();
    void theStampChangesWithTheFile();
    void aWriteLargerThanThePipeDoesNotBlock();
    void userFoldersFollowTheSystem();
};

void PlatformTest::initTestCase()
{
    if (qEnvironmentVariableIsSet(parentRoleVariable))
        actAsParent(qgetenv(parentRoleVariable));
}

void PlatformTest::aChildHasItsOwnGroupAndNoSecrets()
{
    qputenv("REDISCLI_AUTH", "secret");
    qputenv("VALKEYCLI_AUTH", "secret");
    ChildProcess child;
    qunsetenv("REDISCLI_AUTH");
    qunsetenv("VALKEYCLI_AUTH");
    child.launch(shell(), script("echo ${REDISCLI_AUTH:-${VALKEYCLI_AUTH:-7}}; exec sleep 600"));
    QCOMPARE(readNumber(child), 7);
    QCOMPARE(qint64(::getpgid(pid_t(child.processId()))), child.processId());
}

void PlatformTest::pauseAndResumeReachTheGroup()
{
    ChildProcess child;
    child.launch(shell(), script(familyScript));
    const qint64 grandchild = readNumber(child);
    child.pause();
    QTRY_VERIFY_WITH_TIMEOUT(stateOf(child.processId()) == 'T' && stateOf(grandchild) == 'T', patienceMs);
    child.resume();
    QTRY_VERIFY_WITH_TIMEOUT(stateOf(child.processId()) == 'S' && stateOf(grandchild) == 'S', patienceMs);
}

void PlatformTest::destructionKillsAndReapsAPausedGroup()
{
    qint64 grandchild = 0;
    bool hasEmitted = false;
    {
        ChildProcess child({ .guardsGroup = true });
        connect(&child, &QProcess::finished, this, [&hasEmitted] { hasEmitted = true; });
        child.launch(shell(), script(familyScript));
        grandchild = readNumber(child);
        child.pause();
    }
    QVERIFY(grandchild > 0 && !hasEmitted);
    QTRY_VERIFY_WITH_TIMEOUT(isDead(grandchild), patienceMs);
}

void PlatformTest::killAllReachesDescendantsOutsideTheGroup()
{
    if (!LOCKSCOPE_LINUX_CALLS && !QFile::exists(QStringLiteral("/bin/ps")))
        QSKIP("ps is not installed");
    ChildProcess child;
    QSignalSpy finished(&child, &QProcess::finished);
    child.launch(shell(), script("setsid sh -c 'echo $$; exec sleep 600' & wait"));
    const qint64 escaped = readNumber(child);
    QCOMPARE(qint64(::getpgid(pid_t(escaped))), escaped);
    child.killAll();
    QTRY_VERIFY_WITH_TIMEOUT(finished.size() == 1 && !child.hasSurvivors(), patienceMs);
    QVERIFY(isDead(escaped));
}

void PlatformTest::leftoversAreKilledOnlyOnRequest_data()
{
    QTest::addColumn<bool>("kills");
    QTest::newRow("killed") << true;
    QTest::newRow("kept") << false;
}

void PlatformTest::leftoversAreKilledOnlyOnRequest()
{
    QFETCH(bool, kills);
    qint64 leftover = 0;
    {
        ChildProcess child({ .guardsGroup = true, .killsLeftovers = kills });
        child.launch(shell(), script("sleep 600 & echo $!"));
        QVERIFY(child.waitForFinished(patienceMs));
        leftover = readNumber(child);
        QVERIFY(leftover > 0);
        if (kills)
            QTRY_VERIFY_WITH_TIMEOUT(isDead(leftover), patienceMs);
    }
    if (kills)
        return;
    QTest::qWait(100);
    QVERIFY(!isDead(leftover));
    ::kill(pid_t(leftover), SIGKILL);
}

void PlatformTest::stopAsksFirstAndThenKills()
{
    ChildProcess child;
    child.launch(shell(), script("trap 'exit 3' TERM; echo 1; while :; do sleep 0.05; done"));
    QCOMPARE(readNumber(child), 1);
    child.signalGroup(SIGSTOP);
    child.stop(30s);
    QCOMPARE(child.exitStatus(), QProcess::NormalExit);
    QCOMPARE(child.exitCode(), 3);

    child.launch(shell(), script("trap '' TERM; sleep 600 & echo $!; wait"));
    const qint64 grandchild = readNumber(child);
    QVERIFY(grandchild > 0);
    child.stop(20ms);
    QTRY_VERIFY_WITH_TIMEOUT(child.state() == QProcess::NotRunning && isDead(grandchild), patienceMs);
    QCOMPARE(child.exitStatus(), QProcess::CrashExit);
}

void PlatformTest::aFailedStartCanBeRetried()
{
    ChildProcess child({ .guardsGroup = true, .killsLeftovers = true });
    for (const QString& program : { QStringLiteral("/no/such/program"), QString() }) {
        child.launch(program);
        QVERIFY(!child.waitForStarted(patienceMs));
        QCOMPARE(child.error(), QProcess::FailedToStart);
        QCOMPARE(ourChildren(), QByteArray());
        child.killAll(); // must not signal process 0, which is our own group
    }
    child.launch(shell(), script("echo 5"));
    QCOMPARE(readNumber(child), 5);
}

void PlatformTest::aChildCanBeKilledBeforeItHasStarted()
{
    ChildProcess child({ .guardsGroup = true });
    QSignalSpy finished(&child, &QProcess::finished);
    child.launch(shell(), script("exec sleep 600"));
    child.killAll();
    QTRY_COMPARE_WITH_TIMEOUT(finished.size(), 1, patienceMs);
}

void PlatformTest::childrenDieWithAKilledParent_data()
{
    QTest::addColumn<QByteArray>("role");
    for (const char* role : { "plain", "guarded", "guarded and paused" })
        QTest::newRow(role) << QByteArray(role);
}

void PlatformTest::childrenDieWithAKilledParent()
{
    QFETCH(QByteArray, role);
    ChildProcess parent;
    QProcessEnvironment environment = parent.processEnvironment();
    environment.insert(QString::fromLatin1(parentRoleVariable), QString::fromLatin1(role));
    parent.setProcessEnvironment(environment);
    parent.launch(QCoreApplication::arguments().constFirst());
    QByteArray line;
    while (!line.startsWith("ids ") && (parent.canReadLine() || parent.waitForReadyRead(patienceMs)))
        line = parent.canReadLine() ? parent.readLine() : QByteArray();
    const QList<QByteArray> words = line.trimmed().split(' ');
    const qint64 child = words.value(1).toLongLong();
    const qint64 grandchild = words.value(2).toLongLong();
    QVERIFY(child > 0 && grandchild > 0 && !isDead(child) && !isDead(grandchild));

    parent.signalGroup(SIGKILL);
    QVERIFY(parent.waitForFinished(patienceMs));
    QTRY_VERIFY_WITH_TIMEOUT(isDead(child), patienceMs);
    if (role == "plain")
        ::kill(pid_t(grandchild), SIGKILL); // only a guard reaches it
    QTRY_VERIFY_WITH_TIMEOUT(isDead(grandchild), patienceMs);
}

void PlatformTest::aServerIsPausedAndKilled()
{
    const QTemporaryDir folder;
    QFile log(folder.filePath(QStringLiteral("log")));
    ServerProcess server;
    QCOMPARE(server.start(shell(), {}, folder.filePath(QStringLiteral("missing/log"))), ENOENT);
    QCOMPARE(server.start(shell(), script(familyScript), log.fileName()), 0);
    QTRY_VERIFY_WITH_TIMEOUT(log.size() > 0, patienceMs);
    QVERIFY(log.open(QIODevice::ReadOnly));
    const qint64 grandchild = log.readAll().trimmed().toLongLong();
    QVERIFY(grandchild > 0 && !server.hasExited());
    server.pause();
    server.pause();
    QCOMPARE(stateOf(server.processId()), 'T');
    server.resume();
    QTRY_COMPARE_WITH_TIMEOUT(stateOf(server.processId()), 'S', patienceMs);
    server.kill();
    QCOMPARE(server.processId(), 0);
    QTRY_VERIFY_WITH_TIMEOUT(isDead(grandchild), patienceMs);

    QCOMPARE(server.start(QStringLiteral("/no/such/program"), {}, log.fileName()), 0);
    QTRY_VERIFY_WITH_TIMEOUT(server.hasExited(), patienceMs);
}

void PlatformTest::theTimerKeepsOnlyItsLastDeadline()
{
    QList<std::chrono::nanoseconds> fired;
    PreciseTimer timer([&fired] { fired.append(timeSinceBoot()); });
    timer.startAt({});
    QTRY_COMPARE_WITH_TIMEOUT(fired.size(), 1, patienceMs);

    const std::chrono::nanoseconds due = timeSinceBoot() + 30ms;
    timer.startAt({});
    timer.startAt(due);
    QTRY_COMPARE_WITH_TIMEOUT(fired.size(), 2, patienceMs);
    QVERIFY(fired.last() >= due - (LOCKSCOPE_LINUX_CALLS ? 0ms : 1ms));

    timer.startAt({});
    timer.stop();
    QTest::qWait(50);
    QCOMPARE(fired.size(), 2);
}

void PlatformTest::descriptorsAreNotInherited()
{
    const DescriptorPair pipe = openNonBlockingPipe().value_or(DescriptorPair { -1, -1 });
    const DescriptorPair sockets = openSocketPair().value_or(DescriptorPair { -1, -1 });
    QVERIFY(::fcntl(pipe[0], F_GETFL) & ::fcntl(pipe[1], F_GETFL) & O_NONBLOCK);
    for (const int descriptor : { pipe[0], pipe[1], sockets[0], sockets[1], openStreamSocket(AF_UNIX) }) {
        QCOMPARE(::fcntl(descriptor, F_GETFD), FD_CLOEXEC);
        ::close(descriptor);
    }
}

void PlatformTest::theKernelListsBothEndsOfAConnection()
{
    sockaddr_in address {};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    auto* generic = reinterpret_cast<sockaddr*>(&address);
    socklen_t length = sizeof address;
    const int server = openStreamSocket(AF_INET);
    const int client = ::socket(AF_INET, SOCK_STREAM, 0);
    QVERIFY(::bind(server, generic, length) == 0 && ::listen(server, 1) == 0);
    QVERIFY(::getsockname(server, generic, &length) == 0 && ::connect(client, generic, length) == 0);

    const QList<OpenSocket> sockets = openSockets();
    const QSet<quint64> ours = socketsOfProcess(::getpid());
    ::close(client);
    ::close(server);

    const quint16 port = ntohs(address.sin_port);
    const auto isServer
        = [&](const OpenSocket& one) { return ours.contains(one.id) && one.isListening && one.port == port; };
    const auto isClient = [&](const OpenSocket& one) {
        return ours.contains(one.id) && one.peerPort == port && one.peerAddress == u"127.0.0.1" && one.isPeerLocal;
    };
    const qsizetype expected = LOCKSCOPE_LINUX_CALLS ? 1 : 0;
    QCOMPARE(std::ranges::count_if(sockets, isServer), expected);
    QCOMPARE(std::ranges::count_if(sockets, isClient), expected);
}

void PlatformTest::theStampChangesWithTheFile()
{
    const QTemporaryDir folder;
    QFile file(folder.filePath(QStringLiteral("file")));
    QVERIFY(fileChangeStamp(file.fileName()).isEmpty());
    QVERIFY(file.open(QIODevice::WriteOnly | QIODevice::Unbuffered));
    const QByteArray empty = fileChangeStamp(file.fileName());
    QVERIFY(!empty.isEmpty());
    QCOMPARE(fileChangeStamp(file.fileName()), empty);
    file.write("x");
    QVERIFY(fileChangeStamp(file.fileName()) != empty);
}

void PlatformTest::aWriteLargerThanThePipeDoesNotBlock()
{
    DescriptorPair ends {};
    QCOMPARE(::pipe(ends.data()), 0);
    const QByteArray bytes(4 << 20, 'x'); // more than any pipe holds
    const std::ptrdiff_t written = writeWhatFits(ends[1], bytes.constData(), size_t(bytes.size()));
    QVERIFY(written >= PIPE_BUF && written < bytes.size());
    for (const int end : ends)
        ::close(end);
}

void PlatformTest::userFoldersFollowTheSystem()
{
    qputenv("XDG_CONFIG_HOME", "/srv/config");
    qputenv("XDG_DATA_HOME", "/srv/data");
    for (const HostSystem conventions : { hostSystem, HostSystem::MacOs }) {
        QCOMPARE(configFolder(conventions), u"/srv/config/lockscope");
        QCOMPARE(dataFolder(conventions), u"/srv/data/lockscope");
    }
    qunsetenv("XDG_CONFIG_HOME");
    qputenv("XDG_DATA_HOME", "relative");
    const QString library = QDir::homePath() + QStringLiteral("/Library/Application Support/lockscope");
    QCOMPARE(configFolder(HostSystem::MacOs), library);
    QCOMPARE(dataFolder(HostSystem::MacOs), library);
    if (hostSystem == HostSystem::Unix)
        QCOMPARE(configFolder(), QDir::homePath() + QStringLiteral("/.config/lockscope"));
}

QTEST_GUILESS_MAIN(PlatformTest)
#include "tst_platform.moc"
