// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/realshell.h"
#include "support/testseed.h"

#include <QJsonArray>
#include <QTest>
#include <QUuid>

using namespace lockscope;

/// Runs diagnoses while clients release and reacquire locks, and then executes every printed command. No hold outside
/// the report may change, unless the report warned of that beside the command.
class AdvicePropertyTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void printedCommandsTouchOnlyReportedHolds();

private:
    enum class Style : quint8 { Unique, Process, Constant, Redisson };
    struct Lock {
        int database = 0;
        QByteArray key;
        Style style = Style::Unique;
        bool isOld = false; ///< the current hold began before the diagnosis
        bool isHeld = false;
        bool hasTtl = false;
    };

    void connectClients();
    BlockingClient& clientOf(const Lock& lock) { return *m_clients[size_t(lock.database)]; }
    void acquire(Lock& lock, bool isOld);
    void replaceOne() { acquire(m_locks[m_random.bounded(int(m_locks.size()))], false); }
    QJsonArray diagnose();
    void runStep(const QJsonObject& problem, const QJsonObject& step);

    QRandomGenerator m_random { testSeed() };
    CliFixture m_cli { cliPath() };
    std::array<std::unique_ptr<BlockingClient>, 2> m_clients; // by database
    std::unique_ptr<BlockingClient> m_waiter;
    QList<Lock> m_locks;
    int m_released = 0; // reported holds
    int m_spared = 0; // later holds of reported keys
};

void AdvicePropertyTest::connectClients()
{
    for (size_t i = 0; i < m_clients.size(); ++i) {
        m_clients[i] = std::make_unique<BlockingClient>(m_cli.server().socketPath());
        m_clients[i]->run({ "SELECT", QByteArray::number(i) });
    }
    m_waiter = std::make_unique<BlockingClient>(m_cli.server().socketPath());
    for (const Lock& lock : std::as_const(m_locks)) {
        if (lock.style == Style::Redisson && lock.database == 0)
            m_waiter->run({ "SUBSCRIBE", "redisson_lock__channel:{" + lock.key + '}' });
    }
}

/// An old string has no TTL, so it is abandoned. An old Redisson lock has a TTL, and blocks its waiter.
void AdvicePropertyTest::acquire(Lock& lock, bool isOld)
{
    BlockingClient& client = clientOf(lock);
    const QByteArray unique = QUuid::createUuidV5({}, QByteArray::number(m_random.generate64())).toRfc4122().toHex();
    client.run({ "DEL", lock.key });
    if (lock.style == Style::Redisson)
        client.run({ "HSET", lock.key, "8743c9c0-0795-4907-87fd-6c719a6b4586:1", "1" });
    else
        client.run({ "SET", lock.key, QByteArrayList { unique, "worker-0:1", "1" }[int(lock.style)] });
    const bool hasTtl = lock.style == Style::Redisson || (!isOld && m_random.bounded(2) == 0);
    const QByteArray ttlMs = !hasTtl ? "0" : isOld ? "300000" : "600000";
    if (isOld)
        client.run(
            { "RESTORE", lock.key, ttlMs, client.run({ "DUMP", lock.key }).text, "REPLACE", "IDLETIME", "7200" });
    else if (hasTtl)
        client.run({ "PEXPIRE", lock.key, ttlMs });
    lock.isOld = isOld;
    lock.isHeld = true;
    lock.hasTtl = hasTtl;
}

QJsonArray AdvicePropertyTest::diagnose()
{
    const auto process = m_cli.start(QStringLiteral("diagnose --db 0,1 --no-trace --duration 2s --json").split(u' '));
    for (int left = 5; left > 0 && !process->waitForFinished(m_random.bounded(50, 700)); --left)
        replaceOne();
    return CliFixture::finish(*process).json()[u"problems"].toArray();
}

void AdvicePropertyTest::runStep(const QJsonObject& problem, const QJsonObject& step)
{
    const QString command = step[u"command"].toString();
    const bool isRelease = command.contains(u" force-release ");
    const QString options = isRelease     ? QStringLiteral(" --yes --watch-after 0")
        : command.contains(u" diagnose ") ? QStringLiteral(" --no-trace --duration 1s")
                                          : QString();
    const CliResult result = runInShell(m_cli, cliPath(), QStringLiteral("sh"), command + options);
    const QByteArray context = command.toUtf8() + '\n' + result.out + result.err;
    QVERIFY2(result.status == 0 || result.status == 1, context.constData());
    const bool isWarned = step[u"text"].toString().contains(u"same token");
    for (Lock& lock : m_locks) {
        const bool wasHeld = std::exchange(lock.isHeld, clientOf(lock).run({ "EXISTS", lock.key }).number == 1);
        const QString key = QString::fromLatin1(lock.key);
        const bool isNamed = isRelease && problem[u"db"].toInt() == lock.database
            && problem[u"keys"].toArray().contains(key) && command.split(u' ').contains(key);
        if (!wasHeld)
            continue;
        const bool looksAlike = isWarned && lock.style != Style::Unique && !lock.hasTtl;
        if (isNamed && lock.isOld)
            QVERIFY2(!lock.isHeld, QByteArray(lock.key + " was kept by " + context).constData());
        else if (!isNamed || !looksAlike)
            QVERIFY2(lock.isHeld, QByteArray(lock.key + " was released by " + context).constData());
        m_released += isNamed && lock.isOld ? 1 : 0;
        m_spared += isNamed && lock.isHeld ? 1 : 0;
    }
}

void AdvicePropertyTest::printedCommandsTouchOnlyReportedHolds()
{
    // The same names and tokens occur in both databases.
    for (int i = 0; i < 24; ++i) {
        const QByteArray name = QByteArrayList { "unique", "process", "constant", "redisson" }[i % 4];
        m_locks.append({ i / 12, "lock:" + name + ':' + QByteArray::number(i % 12), Style(i % 4) });
    }
    connectClients();
    for (int round = 0; round < 5; ++round) {
        for (Lock& lock : m_locks)
            acquire(lock, m_random.bounded(4) > 0);
        const QJsonArray problems = diagnose();
        if (round % 2 == 1) {
            m_cli.server().kill();
            QVERIFY(m_cli.server().restart());
            connectClients();
            for (Lock& lock : m_locks)
                acquire(lock, false);
        }
        for (const QJsonValue& problem : problems) {
            for (const QJsonArray steps = problem[u"next"].toArray(); const QJsonValue& step : steps) {
                replaceOne();
                if (step[u"command"].isString())
                    runStep(problem.toObject(), step.toObject());
                if (QTest::currentTestFailed())
                    return;
            }
        }
    }
    qInfo("%d reported holds were released, and %d later holds were spared", m_released, m_spared);
    QVERIFY(m_released > 0 && m_spared > 0);
}

QTEST_GUILESS_MAIN(AdvicePropertyTest)
#include "tst_adviceproperty.moc"
