// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/restorebatch.h"
#include "support/await.h"
#include "support/deploymentfixture.h"
#include "support/testseed.h"
#include "support/testsupport.h"

#include <QLocalSocket>
#include <QRandomGenerator>
#include <QSet>
#include <QTcpServer>
#include <QTcpSocket>

using namespace Qt::StringLiterals;

namespace lockscope {

namespace {

/// A proxy that closes a connection after a chosen number of bytes, even within a command or a reply.
class ByteCuttingProxy {
public:
    explicit ByteCuttingProxy(const QString& socketPath)
    {
        QObject::connect(&m_listener, &QTcpServer::newConnection, &m_listener, [this, socketPath] {
            while (QTcpSocket* client = m_listener.nextPendingConnection())
                join(client, socketPath);
        });
        m_listener.listen(QHostAddress::LocalHost);
    }

    [[nodiscard]] ConnectionSpec spec() const
    {
        ConnectionSpec address;
        address.endpoints = { { u"127.0.0.1"_s, m_listener.serverPort(), {} } };
        return address;
    }
    /// Cuts once, `bytes` after the start of the first packet that contains `marker`. Both directions count.
    void cutAfter(const QByteArray& marker, qsizetype bytes)
    {
        m_marker = marker;
        m_bytesLeft = bytes;
    }
    void stopCutting() { m_bytesLeft = -1; }

private:
    void join(QTcpSocket* client, const QString& socketPath)
    {
        auto* server = new QLocalSocket(client);
        server->connectToServer(socketPath);
        const auto carry = [this, client, server](QIODevice* from, QIODevice* to) {
            if (!from->isOpen() || !to->isOpen() || forward(from->readAll(), *to))
                return;
            server->flush();
            client->flush();
            server->abort();
            client->abort();
        };
        QObject::connect(client, &QIODevice::readyRead, client, [=] { carry(client, server); });
        QObject::connect(server, &QIODevice::readyRead, client, [=] { carry(server, client); });
    }

    /// False if the connection must be cut.
    bool forward(const QByteArray& bytes, QIODevice& to)
    {
        if (bytes.contains(m_marker))
            m_marker.clear();
        if (!m_marker.isEmpty() || m_bytesLeft < 0) {
            to.write(bytes);
            return true;
        }
        to.write(bytes.left(m_bytesLeft));
        m_bytesLeft -= bytes.size();
        return m_bytesLeft >= 0;
    }

    QTcpServer m_listener;
    QByteArray m_marker;
    qsizetype m_bytesLeft = -1;
};

bool settles(const RestoreBatch& batch)
{
    return QTest::qWaitFor([&batch] { return !batch.isBusy(); }, 90'000);
}

} // namespace

class RestoreBatchTest final : public QObject, protected DeploymentFixture {
    Q_OBJECT
private Q_SLOTS:
    void init() { begin(); }
    void cleanup() { m_deployment.reset(); }
    void aStoppedBatchOffersTheRest();
    void twoBatchesRestoreEachLockOnce();
    void onlyDeletedKeysReturnWithoutAWarning();

private:
    void open(const ConnectionSpec& spec);
    /// Creates locks without a TTL and force-releases them. Returns what the audit log offers to restore.
    QList<RestorableLock> releaseNew(int count);
    void verifyWhatReturned(const RestoreBatch& batch, const QSet<QByteArray>& deleted);
    void cutOneBatch(ByteCuttingProxy& proxy, QRandomGenerator& random, qsizetype& neverDeleted);
    qint64 number(const QByteArrayList& command) { return m_client->run(command).number; }

    std::unique_ptr<LiveDeployment> m_deployment;
    int m_keys = 0;
};

void RestoreBatchTest::open(const ConnectionSpec& spec)
{
    DeploymentOptions options;
    options.specs = { spec };
    options.watchLocks = false;
    options.timeout = std::chrono::seconds(30);
    m_deployment = start(options);
}

QList<RestorableLock> RestoreBatchTest::releaseNew(int count)
{
    ForceReleaseRequest request;
    request.reason = u"worker crashed"_s;
    request.batch = newAuditBatch();
    for (int i = 0; i < count; ++i) {
        const QByteArray key = "lock:job:" + QByteArray::number(m_keys++);
        ask({ "SET", key, "theirs" });
        request.targets.append({ key, FamilyId::None, "theirs", false });
    }
    std::ignore = await(m_deployment->forceRelease(request));

    AuditQuery query;
    query.batch = request.batch;
    return restorableLocks(AuditLog(m_auditFile).entries(query).value_or(QList<AuditEntry>()));
}

void RestoreBatchTest::aStoppedBatchOffersTheRest()
{
    constexpr int count = 230;
    open(m_server->spec());
    RestoreBatch batch(*m_deployment, releaseNew(count));
    QVERIFY(ask({ "INFO", "errorstats" }).contains("NOSCRIPT:count=1\r"));

    batch.send({});
    batch.stop();
    QVERIFY(settles(batch));
    const qsizetype restored = batch.count(RestoreOutcome::Restored);
    QVERIFY(restored > 0 && restored < count);
    QCOMPARE(number({ "DBSIZE" }), restored);
    QCOMPARE(batch.sendableCount(), count - restored);
    QCOMPARE(
        batch.summary(), u"Restored %1 of 230 locks. %2 restores were not sent."_s.arg(restored).arg(count - restored));

    batch.send({});
    QVERIFY(settles(batch));
    QCOMPARE(batch.summary(), u"Restored 230 of 230 locks.");
    QCOMPARE(number({ "DBSIZE" }), count);
    QVERIFY(restorableLocks(entries()).isEmpty());
    VERIFY_RESULT(AuditLog(m_auditFile).verify());
}

void RestoreBatchTest::twoBatchesRestoreEachLockOnce()
{
    open(m_server->spec());
    const QList<RestorableLock> locks = releaseNew(20);
    RestoreBatch first(*m_deployment, locks);
    RestoreBatch second(*m_deployment, locks);
    first.send({});
    second.send({});
    QVERIFY(settles(first) && settles(second));
    QCOMPARE(first.count(RestoreOutcome::Restored) + second.count(RestoreOutcome::Restored), 20);
    QVERIFY(ask({ "INFO", "commandstats" }).contains("cmdstat_restore:calls=20,"));
}

void RestoreBatchTest::verifyWhatReturned(const RestoreBatch& batch, const QSet<QByteArray>& deleted)
{
    QVERIFY(settles(batch));
    for (const RestoreItem& item : batch.items()) {
        const char* key = item.lock.key.constData();
        const bool exists = number({ "EXISTS", item.lock.key }) == 1;
        const bool wasWarnedOf = item.lock.isUnconfirmed && item.result && !item.result->caution.isEmpty();
        QVERIFY2(!exists || deleted.contains(item.lock.key) || wasWarnedOf, key);
        QVERIFY2(exists == item.has(RestoreOutcome::Restored) || item.has(RestoreOutcome::OutcomeUnknown), key);
        QVERIFY2(!exists || !item.canSend(), key);
    }
}

void RestoreBatchTest::cutOneBatch(ByteCuttingProxy& proxy, QRandomGenerator& random, qsizetype& neverDeleted)
{
    constexpr int count = 16;
    // The first round cuts before any script, so that every seed has releases that never ran.
    proxy.cutAfter(
        neverDeleted == 0 || random.bounded(5) > 0 ? "EVAL" : "DUMP", neverDeleted == 0 ? 0 : random.bounded(7000));
    const QList<RestorableLock> locks = releaseNew(count);
    proxy.stopCutting();

    // The holders release what Lockscope has left.
    QSet<QByteArray> deleted;
    for (const RestorableLock& lock : locks) {
        if (number({ "DEL", lock.key }) == 0)
            deleted.insert(lock.key);
    }
    neverDeleted += locks.size() - deleted.size();

    RestoreBatch batch(*m_deployment, locks);
    const auto sendWithCut = [&] {
        proxy.cutAfter(random.bounded(4) > 0 ? "RESTORE" : "EXISTS", random.bounded(80 * count));
        batch.send({});
        verifyWhatReturned(batch, deleted);
    };
    sendWithCut();
    for (const RestorableLock& lock : locks)
        QVERIFY2(deleted.contains(lock.key) || number({ "EXISTS", lock.key }) == 0, lock.key.constData());

    for (qsizetype i = 0; i < locks.size(); ++i)
        batch.select(i, true);
    sendWithCut();
    proxy.stopCutting();

    // The holders finish, and another undo must not bring back a lock that was or may have been restored.
    for (const RestorableLock& lock : locks)
        number({ "DEL", lock.key });
    RestoreBatch again(*m_deployment, locks);
    again.check();
    QVERIFY(settles(again));
    for (qsizetype i = 0; i < locks.size(); ++i)
        QVERIFY2(batch.items().at(i).canSend() || !again.items().at(i).canSend(), locks.at(i).key.constData());
}

void RestoreBatchTest::onlyDeletedKeysReturnWithoutAWarning()
{
    QRandomGenerator random(testSeed());
    ByteCuttingProxy proxy(m_server->socketPath());
    qsizetype neverDeleted = 0;
    for (int round = 0; round < 12 && !QTest::currentTestFailed(); ++round) {
        // A deployment stops sending a command at which its connection is closed repeatedly.
        open(proxy.spec());
        cutOneBatch(proxy, random, neverDeleted);
    }
    QVERIFY(neverDeleted > 0);
    VERIFY_RESULT(AuditLog(m_auditFile).verify());
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::RestoreBatchTest)
#include "tst_restorebatch.moc"
