// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/nextsteps.h"
#include "base/text/bytetext.h"
#include "cli/commandline.h"
#include "operations/inspect/inspectionrecord.h"
#include "operations/release/holdcondition.h"
#include "operations/release/releaseselection.h"
#include "support/awkwardbytes.h"
#include "support/buildpaths.h"
#include "support/realshell.h"
#include "support/testseed.h"

#include <QJsonArray>
#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

/// Filters, printed commands and notes affect only their own hold. Through the CLI and against a real server.
class HoldBindingTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_cli = std::make_unique<CliFixture>(cliPath()); }
    void filterIsCheckedBeforeEachRelease_data();
    void filterIsCheckedBeforeEachRelease();
    void rowsOfALiveTableAreCheckedAgain();
    void presumedEvidenceSelectsNothing();
    void checkAndDeletionAreAtomic_data();
    void checkAndDeletionAreAtomic();
    void onlyOneOfSimultaneousRestoresRuns();
    void printedKeysParseBack();
    void printedReleaseRemovesAwkwardKeys();
    void printedReleaseSparesTheNextHold_data();
    void printedReleaseSparesTheNextHold();
    void printedReleaseAddsNoKeys();
    void printedReleaseKeepsTheConnection_data();
    void printedReleaseKeepsTheConnection();
    void repeatedOptionWarns();
    void reportsOmitOtherServersAndDatabases();

private:
    static QStringList words(const QByteArray& line) { return QString::fromUtf8(line).split(u' '); }
    QByteArray ask(const QByteArray& line) { return m_cli->ask(line.split(' ')); }
    CliResult run(const QByteArray& line) { return m_cli->run(words(line)); }
    std::unique_ptr<QProcess> startRelease(const QByteArray& line)
    {
        return m_cli->start(words("force-release --yes --json --reason test --watch-after 0 " + line));
    }
    CliResult paste(const QString& command)
    {
        return runInShell(*m_cli, cliPath(), QStringLiteral("sh"), command + u" --yes --watch-after 0");
    }
    void putOld(const QByteArray& key, const QByteArray& token); ///< without a TTL, and idle for two hours
    /// Without a TTL if `ttl` is 0.
    static SharedLock heldLock(const QByteArray& key, const QByteArray& token, Milliseconds ttl);
    static SuggestedRelease releaseOf(const std::vector<SharedLock>& locks)
    {
        return suggestedRelease(locks, "test", {}, steadyNow(), QDateTime::currentMSecsSinceEpoch());
    }

    static constexpr const char* uniqueToken = "FffCPk6nrbb-E5QHDxN0eQ";
    std::unique_ptr<CliFixture> m_cli;
};

void HoldBindingTest::putOld(const QByteArray& key, const QByteArray& token)
{
    BlockingClient client(m_cli->server().socketPath());
    client.run({ "SET", key, token });
    client.run({ "RESTORE", key, "0", client.run({ "DUMP", key }).text, "REPLACE", "IDLETIME", "7200" });
}

SharedLock HoldBindingTest::heldLock(const QByteArray& key, const QByteArray& token, Milliseconds ttl)
{
    LockRecord lock;
    lock.key = key;
    lock.token = token;
    lock.firstSeen = lock.verifiedAt = steadyNow();
    lock.deadline = ttl == 0ms ? noDeadline : steadyNow() + ttl;
    return lock;
}

void HoldBindingTest::filterIsCheckedBeforeEachRelease_data()
{
    QTest::addColumn<QByteArray>("filter");
    QTest::addColumn<QByteArray>("acquire");
    QTest::addColumn<QByteArrayList>("change");
    const QByteArray process = "SET KEY worker-0:1";
    const QByteArray unique = QByteArray("SET KEY ") + uniqueToken;
    QTest::newRow("state") << QByteArray("state:no_ttl") << process << QByteArrayList { process + " EX 600" };
    QTest::newRow("any token") << QByteArray("state:no_ttl --any-token") << process
                               << QByteArrayList { "SET KEY worker-1:1 EX 600" };
    QTest::newRow("stuck") << QByteArray("stuck:") << unique << QByteArrayList { "EXPIRE KEY 600" };
    QTest::newRow("ttl") << QByteArray("ttl<5m") << QByteArray(unique + " EX 200")
                         << QByteArrayList { "EXPIRE KEY 600" };
    QTest::newRow("holder") << QByteArray("holder:worker-0") << process << QByteArrayList { "DEL KEY", process };
}

void HoldBindingTest::filterIsCheckedBeforeEachRelease()
{
    QFETCH(const QByteArray, filter);
    QFETCH(const QByteArray, acquire);
    QFETCH(const QByteArrayList, change);
    for (const char* key : { "lock:a", "lock:b" })
        ask(QByteArray(acquire).replace("KEY", key));
    const auto process = startRelease("--rate 0.5 --filter " + filter);
    QTRY_COMPARE_WITH_TIMEOUT(ask("EXISTS lock:a"), "0", 30'000);
    BlockingClient other(m_cli->server().socketPath());
    for (QByteArray command : change)
        other.run(command.replace("KEY", "lock:b").split(' '));
    const CliResult result = CliFixture::finish(*process);
    QCOMPARE(ask("EXISTS lock:b"), "1");
    const QString outcome = result.json()[u"results"][1][u"outcome"].toString();
    QVERIFY2(result.status == 1 && (outcome == u"holder_changed" || result.out.contains("no longer matches")),
        result.out.constData());
}

void HoldBindingTest::rowsOfALiveTableAreCheckedAgain()
{
    LockRecord row = heldLock("lock:a", uniqueToken, 600s);
    row.id = { 1, 1 };
    row.extras.set(&LockExtras::waiters, 3);
    ReleaseReview review
        = ReleaseSelection::ofRows({ row }, {}, LockFilter::parse(QStringLiteral("waiters>0")), steadyNow())
              .nextBatch();
    LockInspection found = inspectionOf(row, {}, steadyNow());
    review.setLook(0, found);
    QCOMPARE(review.targetCount(), 1);
    const std::shared_ptr<const HoldCondition> condition = review.targets().constFirst().guard->condition;
    found.waiters = 0;
    review.setLook(0, found);
    QCOMPARE(review.targetCount(), 0);
    // Where a read cannot count the waiters, the latest record of the watch decides.
    found.waiters = -1;
    QVERIFY(condition->isMetBy(found, row.token, row));
    row.extras.set(&LockExtras::waiters, 0);
    QVERIFY(!condition->isMetBy(found, row.token, row));
}

void HoldBindingTest::presumedEvidenceSelectsNothing()
{
    for (const char* filter : { "waiters>0", "waiters>0 held<1h" }) {
        for (const bool isPresumed : { false, true }) {
            LockRecord row = heldLock("lock:a", "1", 600s);
            row.acquiredAt = row.firstSeen;
            HoldEvidence evidence;
            evidence.presumedFrom = isPresumed ? row.firstSeen : unknownTime;
            row.extras.set(&LockExtras::waiters, 3);
            row.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(evidence));
            const auto selection
                = ReleaseSelection::ofRows({ row }, {}, LockFilter::parse(QLatin1StringView(filter)), steadyNow());
            QCOMPARE(selection.count(), isPresumed ? 0 : 1);
            QCOMPARE(selection.coverage().isComplete(), !isPresumed);
        }
    }
}

void HoldBindingTest::checkAndDeletionAreAtomic_data()
{
    QTest::addColumn<QByteArray>("first");
    QTest::addColumn<QByteArray>("second");
    QTest::addColumn<bool>("hasScripts");
    for (const bool hasScripts : { true, false }) {
        const auto row = [hasScripts](const char* first, const char* second) {
            QTest::addRow("'%s' to '%s', scripts %d", first, second, hasScripts)
                << QByteArray(first) << QByteArray(second) << hasScripts;
        };
        row("", "");
        row("", " EX 600");
        row(" EX 300", " EX 600");
    }
}

void HoldBindingTest::checkAndDeletionAreAtomic()
{
    QFETCH(const QByteArray, first);
    QFETCH(const QByteArray, second);
    QFETCH(const bool, hasScripts);
    ask("SET lock:a worker-0:1" + first);
    if (!hasScripts)
        ask("ACL SETUSER default -eval -evalsha");
    // Paused writes run in their order of arrival, so the lock changes hands after every read of the release.
    ask("CLIENT PAUSE 60000 WRITE");
    BlockingClient successor(m_cli->server().socketPath());
    successor.queue(QByteArray("SET lock:a worker-0:1" + second).split(' '));
    successor.flush();
    QTRY_VERIFY(ask("INFO clients").contains("blocked_clients:1"));
    const auto process = startRelease("--filter holder:worker-0");
    QTRY_VERIFY_WITH_TIMEOUT(ask("INFO clients").contains("blocked_clients:2"), 30'000);
    ask("CLIENT UNPAUSE");
    const CliResult result = CliFixture::finish(*process);
    QCOMPARE(result.json()[u"results"][0][u"outcome"].toString(), u"holder_changed");
    QCOMPARE(ask("EXISTS lock:a"), "1");
    QCOMPARE(CliFixture::finish(*startRelease("--filter holder:worker-0")).status, 0);
    QCOMPARE(ask("EXISTS lock:a"), "0");
}

void HoldBindingTest::onlyOneOfSimultaneousRestoresRuns()
{
    ask("SET lock:a worker-0:1");
    QCOMPARE(CliFixture::finish(*startRelease("lock:a --any-token")).status, 0);
    // The pause keeps the key absent until every command has either given up or sent RESTORE.
    ask("CLIENT PAUSE 60000 WRITE");
    std::vector<std::unique_ptr<QProcess>> restores(6);
    for (auto& process : restores)
        process = m_cli->start(words("restore 1 --yes --timeout 60s"));
    const auto isRunning = [](const auto& process) { return process->state() != QProcess::NotRunning; };
    QTRY_COMPARE_WITH_TIMEOUT(std::ranges::count_if(restores, isRunning), 1, 30'000);
    ask("CLIENT UNPAUSE");
    QCOMPARE(std::ranges::count_if(restores, [](const auto& one) { return CliFixture::finish(*one).status == 0; }), 1);
    QVERIFY(ask("INFO commandstats").contains("cmdstat_restore:calls=1,"));
}

void HoldBindingTest::printedKeysParseBack()
{
    QRandomGenerator random(testSeed());
    QList<QMap<QByteArray, QByteArray>> wanted(150); // fingerprints by key
    QString script = QStringLiteral("words() { printf '%s\\n' \"$@\" END; }\n");
    for (auto& holds : wanted) {
        std::vector<SharedLock> locks;
        for (int i = random.bounded(1, 5); i > 0; --i) {
            const QByteArray key = (random.bounded(2) == 0 ? "lock:" : "") + awkwardBytes(random);
            if (holds.contains(key))
                continue;
            locks.push_back(heldLock(key, awkwardBytes(random), random.bounded(3) * 1min));
            holds.insert(key, '#' + tokenFingerprint(locks.back()->token).toLatin1());
        }
        script += u"words " + releaseOf(locks).command.section(u' ', 1) + u'\n';
    }
    const QString printed = QString::fromUtf8(runInShell(*m_cli, cliPath(), QStringLiteral("sh"), script).out);
    const QStringList commands = printed.split(QStringLiteral("\nEND\n"), Qt::SkipEmptyParts);
    QCOMPARE(commands.size(), wanted.size());
    for (qsizetype i = 0; i < commands.size(); ++i) {
        const QStringList arguments = commands[i].split(u'\n');
        const auto parsed = cli::parseCommandLine(arguments);
        QVERIFY2(parsed && parsed->command, qPrintable(arguments.join(u' ')));
        QMap<QByteArray, QByteArray> holds;
        qsizetype token = 0;
        for (const QString& key : std::as_const(parsed->command->invocation().arguments)) {
            token = arguments.indexOf(u"--expect-token", token) + 1;
            holds.insert(cli::argumentBytes(key), arguments[token].toLatin1());
        }
        QCOMPARE(holds, wanted[i]);
    }
}

void HoldBindingTest::printedReleaseRemovesAwkwardKeys()
{
    const QByteArray spring("\xac\xed\x00\x05t\x00\x0a"
                            "lock:job:",
        16);
    const QByteArrayList keys { spring + '1', "lock:plain", spring + '2', "-lock:dash",
        "lock:\thttps://bot:s3cret@git/x", "\"lock:quoted\"" };
    std::vector<SharedLock> locks;
    for (const QByteArray& key : keys) {
        locks.push_back(heldLock(key, "worker-0:" + QByteArray::number(locks.size() / 2), 0ms));
        m_cli->ask({ "SET", key, locks.back()->token });
    }
    const QString command = releaseOf(locks).command;
    QVERIFY2(!command.contains(u"s3cret"), qPrintable(command));
    const CliResult result = paste(command);
    QVERIFY2(result.status == 0, QByteArray(result.out + result.err).constData());
    QCOMPARE(ask("DBSIZE"), "0");
    // Without its quotes, the last key is another lock.
    m_cli->ask({ "SET", "lock:quoted", locks.back()->token });
    paste(command);
    QCOMPARE(ask("DBSIZE"), "1");
}

void HoldBindingTest::printedReleaseSparesTheNextHold_data()
{
    QTest::addColumn<QByteArray>("token");
    QTest::addColumn<int>("seconds");
    for (const char* token : { "1", "worker-0:1" }) {
        for (const int seconds : { 0, 300 })
            QTest::addRow("%s for %d s", token, seconds) << QByteArray(token) << seconds;
    }
}

void HoldBindingTest::printedReleaseSparesTheNextHold()
{
    QFETCH(const QByteArray, token);
    QFETCH(const int, seconds);
    const QByteArray acquire = "SET lock:a " + token;
    ask(acquire + (seconds > 0 ? " EX " + QByteArray::number(seconds) : QByteArray()));
    const SuggestedRelease release = releaseOf({ heldLock("lock:a", token, std::chrono::seconds(seconds)) });
    QCOMPARE(release.warning.isEmpty(), seconds > 0); // nothing distinguishes two holds without a TTL
    QCOMPARE(paste(release.command).status, 0);
    QCOMPARE(ask("EXISTS lock:a"), "0");
    ask(acquire + " EX 305");
    QCOMPARE(paste(release.command).status, 1);
    QCOMPARE(ask("EXISTS lock:a"), "1");
}

void HoldBindingTest::printedReleaseAddsNoKeys()
{
    for (const char* key : { "lock:order:1", "lock:order:2" })
        m_cli->ask({ "SET", key, uniqueToken, "EX", "600" });
    const SuggestedRelease release = releaseOf({ heldLock("lock:order:1", uniqueToken, 600s) });
    QVERIFY(release.warning.isEmpty());
    QCOMPARE(paste(release.command).status, 0);
    QCOMPARE(ask("KEYS *"), "lock:order:2");
}

void HoldBindingTest::printedReleaseKeepsTheConnection_data()
{
    QTest::addColumn<QString>("command");
    QTest::addColumn<bool>("isCarried");
    QTest::newRow("reads a file") << QStringLiteral("cat FILE") << true;
    QTest::newRow("contains the password") << QStringLiteral("grep sesame FILE") << false;
    QTest::newRow("contains another secret") << QStringLiteral("env VAULT_TOKEN=sesam0 cat FILE") << false;
}

void HoldBindingTest::printedReleaseKeepsTheConnection()
{
    QFETCH(QString, command);
    QFETCH(const bool, isCarried);
    QFile file(m_cli->path(QStringLiteral("pw")));
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write("sesame\n") > 0 && file.flush());
    putOld("lock:a", uniqueToken);
    ask("CONFIG SET requirepass sesame");
    const CliResult result = m_cli->run(words("diagnose --no-trace --duration 1s --json --read-only --password-command")
        << command.replace(QStringLiteral("FILE"), file.fileName()));
    QVERIFY2(!result.out.contains("sesam"), result.out.constData());
    const QJsonValue step = result.json()[u"problems"][0][u"next"][0];
    QCOMPARE(step[u"text"].toString().contains(u"password"), !isCarried);
    QCOMPARE(paste(step[u"command"].toString()).status, isCarried ? 0 : 3);
    QCOMPARE(ask("EXISTS lock:a"), isCarried ? "0" : "1");
}

void HoldBindingTest::repeatedOptionWarns()
{
    ask("MSET lock:a worker-0:1 lock:b worker-0:2");
    const CliResult result = run("show --json --key lock:a --key lock:b");
    QCOMPARE(result.json()[u"key"].toString(), u"lock:b");
    QVERIFY2(result.err.contains("--key was specified more than once"), result.err.constData());
}

void HoldBindingTest::reportsOmitOtherServersAndDatabases()
{
    const auto release = [this](const QByteArray& reason, const QByteArray& database) {
        BlockingClient client(m_cli->server().socketPath());
        client.run({ "SELECT", database });
        client.run({ "SET", "lock:a", "1" });
        return run("force-release lock:a --any-token --yes --watch-after 0 --db " + database + " --reason " + reason);
    };
    QCOMPARE(release("other-server", "0").status, 0);
    // Another server now answers at the same address, as with a forwarded port.
    m_cli->server().kill();
    QVERIFY(m_cli->server().restart());
    QCOMPARE(release("other-database", "1").status, 0);
    QCOMPARE(release("this-lock", "0").status, 0);
    QFile report(m_cli->path(QStringLiteral("incident.md")));
    QCOMPARE(m_cli->run(words("diagnose --no-trace --duration 1s --out") << report.fileName()).status, 0);
    QVERIFY(report.open(QIODevice::ReadOnly));
    for (const QByteArray& text : { run("show lock:a --note").out, report.readAll() })
        QVERIFY2(text.contains("this-lock") && !text.contains("other-"), text.constData());
}

QTEST_GUILESS_MAIN(HoldBindingTest)
#include "tst_holdbinding.moc"
