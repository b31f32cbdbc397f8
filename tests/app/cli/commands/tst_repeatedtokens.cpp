// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/platform/processtree.h"
#include "redis/serverfacts.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/clusterfixture.h"
#include "support/pseudoterminal.h"
#include "support/repeatedholds.h"
#include "support/sentinelfixture.h"
#include "support/testseed.h"

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QTest>
#include <QTimer>

#include <csignal>
#include <functional>

using namespace lockscope;

/// A release in the CLI or the terminal UI ends only the hold that the operator saw, even if its token repeats.
class RepeatedTokensTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void laterHoldSurvivesAtEveryPosition_data();
    void laterHoldSurvivesAtEveryPosition();
    void laterHoldKeepsAllItsKeys();
    void laterHoldOfAFurtherKeySurvives_data();
    void laterHoldOfAFurtherKeySurvives();
    void laterHoldSurvivesAFailover();
    void laterHoldSurvivesAMovedSlot();
    void guardSaysThatItMayHaveMissedAWrite_data();
    void guardSaysThatItMayHaveMissedAWrite();
    void guardNarrowsAfterTheScan();
    void onlyWritesOfTheHoldCount_data();
    void onlyWritesOfTheHoldCount();
    void liveHolderNeedsOneFurtherConfirmation_data();
    void liveHolderNeedsOneFurtherConfirmation();
    void endedHoldIsNotOfferedAgain();
    void batchSharesItsConnections();
    void serverWithoutGuardsIsNamedInThePreview();
    void terminalUiAsksAgain_data();
    void terminalUiAsksAgain();
    void terminalUiAsksAboutEachLaterHold();

private:
    struct Dialogue {
        QByteArray output;
        int status = -1;
        int furtherQuestions = 0;
    };
    /// Says yes to the preview, after `meanwhile`, and gives `further` to each further question.
    Dialogue release(const QByteArray& selection, const QByteArray& further,
        const std::function<void()>& meanwhile = {}, const std::function<void()>& atFurtherQuestion = {});
    static void addWorkers();
    void suspendAndContinue();

    static constexpr int patienceMs = 60'000;
    static constexpr const char* furtherQuestion = "may have begun";
    std::unique_ptr<CliFixture> m_cli;
    std::unique_ptr<BlockingClient> m_client;
    std::unique_ptr<TcpProxy> m_proxy;
    qint64 m_processId = 0; // of the running release
};

void RepeatedTokensTest::init()
{
    m_proxy.reset();
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_client = std::make_unique<BlockingClient>(m_cli->server().socketPath());
}

RepeatedTokensTest::Dialogue RepeatedTokensTest::release(const QByteArray& selection, const QByteArray& further,
    const std::function<void()>& meanwhile, const std::function<void()>& atFurtherQuestion)
{
    PseudoTerminal terminal(400, 400);
    const QString line = QString::fromUtf8("force-release --reason test --watch-after 0 " + selection);
    const auto process = terminal.start(cliPath(), line.split(u' '), m_cli->environment());

    m_processId = process->processId();

    Dialogue dialogue;
    qsizetype answers = 0;
    const auto hasEnded = [&process] { return process->state() == QProcess::NotRunning; };
    const auto isAsked = [&] { return terminal.waitFor({}) && terminal.output().count("Type ") > answers; };
    while (waitWithoutSleeping([&] { return isAsked() || hasEnded(); }) && !hasEnded()) {
        if (answers++ == 0 && meanwhile)
            meanwhile();
        const bool isFurther = terminal.output().count(furtherQuestion) > dialogue.furtherQuestions;
        dialogue.furtherQuestions += isFurther ? 1 : 0;
        if (isFurther && atFurtherQuestion)
            atFurtherQuestion();
        const QByteArray first = terminal.output().contains("Type 100 ") ? "100" : "yes";
        terminal.type((isFurther ? further : first) + '\n');
    }
    dialogue.status = CliFixture::finish(*process).status;
    dialogue.output = terminal.waitFor({}) ? terminal.output() : QByteArray();
    return dialogue;
}

void RepeatedTokensTest::addWorkers()
{
    QTest::addColumn<int>("index");
    for (size_t i = 0; i < repeatingWorkers.size(); ++i)
        QTest::newRow(repeatingWorkers.at(i).name) << int(i);
}

void RepeatedTokensTest::suspendAndContinue()
{
    ::kill(pid_t(m_processId), SIGTSTP);
    QTRY_COMPARE_WITH_TIMEOUT(processState(m_processId).letter, 'T', patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(m_cli->ask({ "INFO", "stats" }).contains("tracking_total_prefixes:0"), patienceMs);
    ::kill(pid_t(m_processId), SIGCONT);
}

void RepeatedTokensTest::laterHoldSurvivesAtEveryPosition_data()
{
    QTest::addColumn<QByteArray>("selection");
    for (const char* selection : { "KEY --expect-token TOKEN", "KEY --any-token", "--match KEY",
             "--filter holder==TOKEN", "--filter held>1h", "--filter held>1h --yes" })
        QTest::newRow(selection) << QByteArray(selection);
}

void RepeatedTokensTest::laterHoldSurvivesAtEveryPosition()
{
    QFETCH(const QByteArray, selection);
    QRandomGenerator random(testSeed() + quint32(qHash(selection, 0)));
    m_proxy = std::make_unique<TcpProxy>(m_cli->server().socketPath());
    m_cli->setEnvironment(
        QStringLiteral("LOCKSCOPE_URI"), QStringLiteral("redis://") + m_proxy->spec().endpoint().text());

    // The workers need different numbers of requests, so each one stays until a position lies beyond its release.
    std::vector<RepeatingWorker> workers(repeatingWorkers.begin(), repeatingWorkers.end());
    for (int position = 0, run = 0; !workers.empty(); ++run) {
        const auto worker = workers.begin() + random.bounded(int(workers.size()));
        const QByteArray key = "lock:job:" + QByteArray::number(run);
        m_client->run({ "FLUSHALL" });
        m_client->run({ "SCRIPT", "FLUSH" });
        worker->begin(*m_client, key);

        const char* firstRead = selection.contains("held") ? "IDLETIME" : worker->previewRead;
        const HandoverAtPosition handover(*m_proxy, *m_client, *worker, key, firstRead, position);
        const Dialogue dialogue
            = release(QByteArray(selection).replace("KEY", key).replace("TOKEN", worker->token), "no");
        const QByteArray context = worker->name + (" at " + QByteArray::number(position)) + '\n' + dialogue.output;
        QVERIFY2(worker->holds(*m_client, key) == handover.hasHappened(), context.constData());
        if (handover.hasHappened())
            ++position;
        else
            workers.erase(worker);
    }
}

void RepeatedTokensTest::laterHoldKeepsAllItsKeys()
{
    const auto acquire = [this](const QByteArray& seconds) {
        for (const char* key : { "lock:a", "lock:b" })
            m_client->run({ "SET", key, "9f8c1e52a7b30d6031c7e0a45d2f6389", "EXAT", seconds });
    };
    const qint64 now = QDateTime::currentSecsSinceEpoch();
    acquire(QByteArray::number(now + 600));
    m_proxy = std::make_unique<TcpProxy>(m_cli->server().socketPath());
    m_cli->setEnvironment(
        QStringLiteral("LOCKSCOPE_URI"), QStringLiteral("redis://") + m_proxy->spec().endpoint().text());

    // After the last chance for a question, only the release names the second key.
    bool hasBegun = false;
    const Dialogue dialogue = release("lock:a --any-token", "no", [&] {
        connect(m_proxy.get(), &TcpProxy::requestArrived, this, [&](const QByteArray& request) {
            if (request.contains("lock:b") && !std::exchange(hasBegun, true))
                acquire(QByteArray::number(now + 700));
        });
    });
    m_proxy.reset();
    QVERIFY2(hasBegun && m_cli->ask({ "DBSIZE" }) == "2", dialogue.output.constData());
}

void RepeatedTokensTest::laterHoldOfAFurtherKeySurvives_data()
{
    QTest::addColumn<QByteArray>("rights");
    QTest::newRow("tracking") << QByteArray("+client|tracking");
    QTest::newRow("WATCH") << QByteArray("-client|tracking");
}

void RepeatedTokensTest::laterHoldOfAFurtherKeySurvives()
{
    QFETCH(const QByteArray, rights);
    m_client->run({ "ACL", "SETUSER", "default", rights });
    const QByteArray expiry = QByteArray::number(QDateTime::currentSecsSinceEpoch() + 600);
    const auto acquire = [this, &expiry](const char* key) {
        m_client->run({ "DEL", key });
        m_client->run({ "SET", key, "9f8c1e52a7b30d6031c7e0a45d2f6389", "EXAT", expiry });
    };
    acquire("lock:a");
    acquire("lock:b");

    const Dialogue refused = release("lock:a --any-token", "no", [&] { acquire("lock:b"); });
    QVERIFY2(refused.furtherQuestions == 1 && m_cli->ask({ "DBSIZE" }) == "2", refused.output.constData());

    const Dialogue confirmed = release("lock:a --any-token", "yes", [&] { acquire("lock:b"); });
    QVERIFY2(confirmed.furtherQuestions == 1 && m_cli->ask({ "DBSIZE" }) == "0", confirmed.output.constData());
}

void RepeatedTokensTest::laterHoldSurvivesAFailover()
{
    QRandomGenerator random(testSeed());
    const RepeatingWorker& worker = anyExclusiveWorker(random);
    SentinelFixture sentinels;
    QVERIFY(sentinels.waitUntilSettled());
    BlockingClient oldMaster(sentinels.servers().server(0).socketPath());
    // The promotion closes all connections of the new master.
    const auto onNewMaster = [&sentinels](auto ask) {
        BlockingClient client(sentinels.servers().server(1).socketPath());
        return ask(client);
    };
    const auto isHeld = [&worker](BlockingClient& client) { return worker.holds(client, "lock:a"); };
    worker.begin(oldMaster, "lock:a");
    QTRY_VERIFY_WITH_TIMEOUT(onNewMaster(isHeld), patienceMs);
    m_cli->setEnvironment(QStringLiteral("LOCKSCOPE_URI"),
        QStringLiteral("redis-sentinel://127.0.0.1:%1/0?master=mymaster").arg(sentinels.sentinelPort(0)));

    // The Sentinels can neither demote the old master nor close its connections, so it reports nothing.
    oldMaster.run({ "ACL", "SETUSER", "default", "-slaveof", "-replicaof", "-client|kill" });
    sentinels.ask(0, "SENTINEL SET mymaster failover-timeout 30000");
    const Dialogue dialogue = release("lock:a --any-token", "no", [&] {
        const auto isReadByLockscope = [&sentinels](BlockingClient& client) {
            if (client.run({ "INFO", "replication" }).text.contains("role:slave"))
                sentinels.ask(0, "SENTINEL FAILOVER mymaster"); // refused while a failover is in progress
            return client.run({ "INFO", "commandstats" }).text.contains("strlen");
        };
        QVERIFY(QTest::qWaitFor([&] { return onNewMaster(isReadByLockscope); }, patienceMs));
        onNewMaster([&worker](BlockingClient& client) { worker.beginNextJob(client, "lock:a"); });
    });
    const QByteArray context = worker.name + ('\n' + dialogue.output);
    QVERIFY2(dialogue.status == 1 && onNewMaster(isHeld), context.constData());
    QVERIFY2(
        dialogue.output.contains("can no longer watch") || dialogue.output.contains("has ended"), context.constData());
}

void RepeatedTokensTest::laterHoldSurvivesAMovedSlot()
{
    QRandomGenerator random(testSeed());
    ClusterFixture cluster(2, false);
    QVERIFY(cluster.waitUntilOk());
    BlockingClient source(cluster.servers().server(0).socketPath());
    BlockingClient target(cluster.servers().server(1).socketPath());
    m_cli->setEnvironment(QStringLiteral("LOCKSCOPE_URI"), QStringLiteral("redis-cluster://") + cluster.nameOf(0));

    const RepeatingWorker& worker = anyExclusiveWorker(random);
    const QByteArray key = cluster.keyOn(0, "lock:");
    const auto slot = int(source.run({ "CLUSTER", "KEYSLOT", key }).number);
    worker.begin(source, key);
    const Dialogue dialogue = release(key + " --any-token", "no", [&] {
        cluster.beginMove(slot, 0, 1);
        cluster.moveKeys(slot, 0, 1);
        cluster.finishMove(slot, 1);
        target.run({ "MULTI" });
        worker.beginNextJob(target, key);
        target.run({ "EXEC" });
    });
    const QByteArray context = worker.name + ('\n' + dialogue.output);
    QVERIFY2(dialogue.status == 1 && worker.holds(target, key), context.constData());
    QVERIFY2(dialogue.output.contains("may have been renewed"), context.constData());
}

void RepeatedTokensTest::guardSaysThatItMayHaveMissedAWrite_data()
{
    QTest::addColumn<QByteArrayList>("event"); // empty: Ctrl+Z
    QTest::addColumn<QByteArray>("text");
    // The key's WATCH survives all of these.
    QTest::newRow("tracking lost") << QByteArrayList { "CLIENT", "KILL", "TYPE", "pubsub" }
                                   << QByteArray("can no longer watch");
    QTest::newRow("suspended") << QByteArrayList() << QByteArray("can no longer watch");
    QTest::newRow("flush of another database") << QByteArrayList { "FLUSHDB" } << QByteArray("may have been renewed");
}

void RepeatedTokensTest::guardSaysThatItMayHaveMissedAWrite()
{
    QFETCH(const QByteArrayList, event);
    QFETCH(const QByteArray, text);
    m_client->run({ "SET", "lock:a", "k3Jd9XbQ7mZp2LwR8sTf5VnA" });
    m_client->run({ "SELECT", "1" });
    const auto interrupt = [&] {
        if (event.isEmpty())
            suspendAndContinue();
        else
            m_client->run(event);
    };
    const Dialogue dialogue = release("lock:a --any-token", "yes", interrupt);
    QVERIFY2(dialogue.furtherQuestions == 1 && dialogue.output.contains(text), dialogue.output.constData());
    QVERIFY2(dialogue.status == 0, dialogue.output.constData());
}

void RepeatedTokensTest::guardNarrowsAfterTheScan()
{
    const RepeatingWorker& worker = repeatingWorkers.at(1);
    worker.begin(*m_client, "lock:a");
    const auto sentBytes = [this] { return infoNumber(m_cli->ask({ "INFO", "stats" }), "total_net_output_bytes"); };
    constexpr qsizetype nameBytes = 1'000'000;
    qint64 reportedBytes = 0;
    const Dialogue dialogue = release("--filter held>1h", "no", [&] {
        QTRY_VERIFY_WITH_TIMEOUT(m_cli->ask({ "INFO", "stats" }).contains("tracking_total_prefixes:1"), patienceMs);
        const qint64 before = sentBytes();
        m_client->run({ "SET", QByteArray(nameBytes, 'x'), "1" });
        m_client->run({ "PING" });
        reportedBytes = sentBytes() - before;
    });
    QVERIFY2(dialogue.status == 0 && dialogue.furtherQuestions == 0, dialogue.output.constData());
    QVERIFY2(reportedBytes < nameBytes / 20, QByteArray::number(reportedBytes).constData());
}

void RepeatedTokensTest::onlyWritesOfTheHoldCount_data() { addWorkers(); }

void RepeatedTokensTest::onlyWritesOfTheHoldCount()
{
    QFETCH(const int, index);
    const RepeatingWorker& worker = repeatingWorkers.at(size_t(index));
    const QByteArray selection = QByteArray("lock:a --expect-token ") + worker.token;
    worker.run(*m_client, worker.acquire, "lock:a");
    const Dialogue undisturbed = release(selection, "no", [&] {
        m_client->run({ "SET", "lock:a", "web-9:99", "NX", "EX", "900" });
        m_client->run({ "SET", "lock:another", worker.token });
        worker.run(*m_client, worker.otherJoins, "lock:a", 900);
    });
    QVERIFY2(undisturbed.status == 0 && undisturbed.furtherQuestions == 0, undisturbed.output.constData());
    QVERIFY(!worker.holds(*m_client, "lock:a"));

    worker.begin(*m_client, "lock:a");
    const Dialogue declined = release(selection, "no", [&] {
        worker.beginNextJob(*m_client, "lock:a");
        worker.run(*m_client, worker.otherLeaves, "lock:a");
    });
    QVERIFY2(declined.status == 1 && declined.output.contains("acquired again"), declined.output.constData());
    QVERIFY(worker.holds(*m_client, "lock:a"));
}

void RepeatedTokensTest::liveHolderNeedsOneFurtherConfirmation_data()
{
    QTest::addColumn<QByteArrayList>("renewal");
    QTest::addColumn<QByteArray>("denied");
    QTest::newRow("TTL") << QByteArrayList { "SET", "lock:a", "web-1:4711", "XX", "EX", "600" } << QByteArray();
    QTest::newRow("no TTL") << QByteArrayList { "SET", "lock:a", "web-1:4711", "XX" } << QByteArray();
    QTest::newRow("only WATCH") << QByteArrayList { "SET", "lock:a", "web-1:4711", "XX" } << QByteArray("-client");
    QTest::newRow("only tracking") << QByteArrayList { "SET", "lock:a", "web-1:4711", "XX" } << QByteArray("-watch");
}

void RepeatedTokensTest::liveHolderNeedsOneFurtherConfirmation()
{
    QFETCH(const QByteArrayList, renewal);
    QFETCH(const QByteArray, denied);
    if (!denied.isEmpty())
        m_client->run({ "ACL", "SETUSER", "default", denied });
    m_client->run({ "SET", "lock:a", "web-1:4711" });
    m_client->run(renewal);

    QTimer watchdog;
    connect(&watchdog, &QTimer::timeout, this, [&] { m_client->run(renewal); });
    watchdog.start(5);
    // On a busy machine, the timer alone can miss a question.
    const auto renew = [&] { m_client->run(renewal); };
    const Dialogue dialogue = release("lock:a --any-token", "yes", renew, renew);
    // The first further question is the last one only if two reads have found a renewal by then.
    const bool isAskedFinitely = dialogue.furtherQuestions == 1 || dialogue.furtherQuestions == 2;
    QVERIFY2(dialogue.status == 0 && isAskedFinitely, dialogue.output.constData());
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), "0");
}

void RepeatedTokensTest::endedHoldIsNotOfferedAgain()
{
    m_client->run({ "SET", "lock:a", "web-1:4711" });
    const auto misses = [this] { return m_cli->ask({ "INFO", "stats" }).contains("keyspace_misses:0\r") ? 0 : 1; };
    const Dialogue dialogue = release("lock:a --any-token", "yes", [&] {
        m_client->run({ "DEL", "lock:a" });
        m_client->run({ "CONFIG", "RESETSTAT" });
        QTRY_COMPARE_WITH_TIMEOUT(misses(), 1, patienceMs);
        m_client->run({ "SET", "lock:a", "web-1:4711" });
    });
    QVERIFY2(dialogue.status == 1 && dialogue.furtherQuestions == 0, dialogue.output.constData());
    QVERIFY2(dialogue.output.contains("has ended"), dialogue.output.constData());
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), "1");
}

void RepeatedTokensTest::batchSharesItsConnections()
{
    constexpr int locks = 100;
    m_cli->setEnvironment(QStringLiteral("XDG_CONFIG_HOME"), m_cli->path(QStringLiteral("config")));
    QVERIFY(QDir().mkpath(m_cli->path(QStringLiteral("config/lockscope"))));
    QFile settings(m_cli->path(QStringLiteral("config/lockscope/lockscope.ini")));
    QVERIFY(settings.open(QIODevice::WriteOnly) && settings.write("[safety]\nmaximum-locks-per-act=500\n") > 0);
    settings.close();
    for (int i = 0; i < locks; ++i)
        m_client->run({ "SET", "lock:" + QByteArray::number(i), "web-1:4711" });

    qsizetype connections = 0;
    const Dialogue dialogue = release("--match lock:*", "no", [&] {
        connections = m_cli->ask({ "CLIENT", "LIST" }).count("addr=") / 2;
        repeatingWorkers.front().beginNextJob(*m_client, "lock:1");
    });
    QVERIFY2(dialogue.status == 1 && dialogue.furtherQuestions == 1, dialogue.output.constData());
    QCOMPARE(m_cli->ask({ "DBSIZE" }).toInt(), locks);
    QVERIFY2(connections < 10, QByteArray::number(connections).constData());
}

void RepeatedTokensTest::serverWithoutGuardsIsNamedInThePreview()
{
    m_client->run({ "ACL", "SETUSER", "default", "-client", "-watch" });
    repeatingWorkers.front().begin(*m_client, "lock:a");
    const Dialogue byFilter = release("--filter held>1h --yes", "no");
    QVERIFY2(byFilter.status == 1 && byFilter.output.contains("could not be watched"), byFilter.output.constData());

    const Dialogue byName = release("lock:a --any-token", "no");
    const QByteArray preview = byName.output.left(byName.output.indexOf("Type yes"));
    QVERIFY2(byName.status == 0 && preview.contains("cannot watch this key"), byName.output.constData());
}

void RepeatedTokensTest::terminalUiAsksAgain_data()
{
    QTest::addColumn<QByteArray>("keys");
    QTest::addColumn<QByteArray>("answer");
    for (const char* answer : { "yes", "no" }) {
        QTest::addRow("one lock, %s", answer) << QByteArray("r") << QByteArray(answer);
        QTest::addRow("a selection, %s", answer) << QByteArray("ar") << QByteArray(answer);
    }
}

void RepeatedTokensTest::terminalUiAsksAgain()
{
    QFETCH(const QByteArray, keys);
    QFETCH(const QByteArray, answer);
    QRandomGenerator random(testSeed() + quint32(qHash(keys + answer, 0)));
    const RepeatingWorker& worker = anyExclusiveWorker(random);
    worker.begin(*m_client, "lock:a");
    worker.begin(*m_client, "lock:b");

    m_cli->setEnvironment(QStringLiteral("TERM"), QStringLiteral("xterm-256color"));
    PseudoTerminal terminal(160, 60);
    const auto board = terminal.start(cliPath(), { QStringLiteral("watch") }, m_cli->environment());
    const auto press = [&terminal](const QByteArray& typed, const char* expected) {
        terminal.type(typed);
        return terminal.waitForScreen(QString::fromLatin1(expected));
    };
    QVERIFY(press({}, ", complete") && press({}, "lock:a") && press({}, "lock:b"));
    QVERIFY(press(keys, "Reason for the release") && press("test\r", "not notified"));

    // In one transaction, so that no read sees the hold end. The selected row may be that of either lock.
    m_client->run({ "MULTI" });
    worker.beginNextJob(*m_client, "lock:a");
    if (keys == "r")
        worker.beginNextJob(*m_client, "lock:b");
    m_client->run({ "EXEC" });
    QVERIFY2(press("yes\r", furtherQuestion), qPrintable(terminal.picture().text()));

    const bool isCanceled = answer == "no";
    const char* result = isCanceled ? "Canceled" : keys == "r" ? ": released" : "Released ";
    QVERIFY2(press(answer + '\r', result), qPrintable(terminal.picture().text()));
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a", "lock:b" }).toInt(), isCanceled ? 2 : keys == "r" ? 1 : 0);
    terminal.type("\x03");
    (void)CliFixture::finish(*board);
}

void RepeatedTokensTest::terminalUiAsksAboutEachLaterHold()
{
    QRandomGenerator random(testSeed());
    const RepeatingWorker& worker = anyExclusiveWorker(random);
    const auto beginNextJob = [&] {
        m_client->run({ "MULTI" });
        worker.beginNextJob(*m_client, "lock:a");
        m_client->run({ "EXEC" });
    };
    worker.begin(*m_client, "lock:a");

    m_cli->setEnvironment(QStringLiteral("TERM"), QStringLiteral("xterm-256color"));
    PseudoTerminal terminal(160, 60);
    const auto board = terminal.start(cliPath(), { QStringLiteral("watch") }, m_cli->environment());
    const auto press = [&terminal](const QByteArray& typed, const char* expected) {
        terminal.type(typed);
        return terminal.waitForScreen(QString::fromLatin1(expected));
    };
    QVERIFY(press({}, ", complete") && press({}, "lock:a"));
    QVERIFY(press("r", "Reason for the release") && press("test\r", "not notified"));
    beginNextJob();
    QVERIFY(press("yes\r", furtherQuestion) && press("no\r", "Canceled"));

    // The declined question is asked again, and so is one during which a hold begins.
    QVERIFY(press("r", "Reason for the release") && press("test\r", "not notified"));
    QVERIFY2(press("yes\r", furtherQuestion), qPrintable(terminal.picture().text()));
    beginNextJob();
    QVERIFY2(press("yes\r", "also covers later writes"), qPrintable(terminal.picture().text()));
    QVERIFY(worker.holds(*m_client, "lock:a"));
    QVERIFY2(press("yes\r", ": released"), qPrintable(terminal.picture().text()));
    terminal.type("\x03");
    (void)CliFixture::finish(*board);
}

QTEST_GUILESS_MAIN(RepeatedTokensTest)
#include "tst_repeatedtokens.moc"
