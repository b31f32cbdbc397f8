// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/accessrights.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/clusterfixture.h"
#include "support/sentinelfixture.h"
#include "support/testsupport.h"

#include <QJsonArray>

using namespace lockscope;

/// The users of docs/access-rights.md behind Sentinel and in a cluster: with the words that it says are needed there
/// they can work, and without one of them they cannot.
class AclTopologiesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cluster();
    void sentinel();

private:
    void createUsers(GroupFixture& servers, const AclWords& added);
    CliResult run(const QString& uri, const QStringList& arguments);
    [[nodiscard]] bool sees(const QString& uri, int locks);
    static QString named(const QString& scheme, const char* user, const QString& rest);

    QMap<QByteArray, AclWords> m_lines;
    AclWords m_neededInCluster;
    AclWords m_usefulInCluster;
    AclWords m_usefulBehindSentinel;
};

void AclTopologiesTest::initTestCase()
{
    const QString page = sourceDir("/docs/access-rights.md");
    m_lines = aclLines(page);
    QVERIFY(m_lines.contains(observer) && m_lines.contains(manager));
    const QList<AclWords> cluster = aclLinesUnder(page, "Cluster");
    QCOMPARE(cluster.size(), 2);
    m_neededInCluster = grantsOf(cluster[0]);
    m_usefulInCluster = grantsOf(cluster[1]);
    const QList<AclWords> sentinel = aclLinesUnder(page, "Sentinel");
    QCOMPARE(sentinel.size(), 1);
    m_usefulBehindSentinel = grantsOf(sentinel.first());
}

QString AclTopologiesTest::named(const QString& scheme, const char* user, const QString& rest)
{
    return QStringLiteral("%1://%2:CHANGE-ME@%3").arg(scheme, QLatin1StringView(user), rest);
}

void AclTopologiesTest::createUsers(GroupFixture& servers, const AclWords& added)
{
    for (const char* user : { observer, manager })
        servers.runAll(m_lines[user] + added);
}

CliResult AclTopologiesTest::run(const QString& uri, const QStringList& arguments)
{
    CliFixture cli(cliPath());
    return cli.run(QStringList { QStringLiteral("--uri"), uri, QStringLiteral("--match"), QStringLiteral("lock:*"),
                       QStringLiteral("--timeout"), QStringLiteral("5000") }
        + arguments);
}

bool AclTopologiesTest::sees(const QString& uri, int locks)
{
    const CliResult result
        = run(uri, { QStringLiteral("--read-only"), QStringLiteral("list"), QStringLiteral("--json") });
    const QJsonObject json = result.json();
    const bool whole = json.value(QStringLiteral("server")).toObject().value(QStringLiteral("complete")).toBool();
    return result.status == 0 && whole && json.value(QStringLiteral("locks")).toArray().size() == locks;
}

void AclTopologiesTest::cluster()
{
    ClusterFixture cluster(3, false);
    QVERIFY(cluster.waitUntilOk());
    for (int node = 0; node < 3; ++node)
        cluster.set(node, cluster.keyOn(node, "lock:"), "token");
    const auto uri = [&](const char* user) {
        return named(QStringLiteral("redis-cluster"), user,
            QStringLiteral("127.0.0.1:%1").arg(cluster.servers().server(0).port()));
    };
    createUsers(cluster.servers(), m_neededInCluster + m_usefulInCluster);
    QVERIFY(sees(uri(observer), 3));
    createUsers(cluster.servers(), m_neededInCluster);
    const CliResult taken = run(uri(manager), { QStringLiteral("acquire"), QStringLiteral("lock:mine") });
    QVERIFY2(taken.status == 0, taken.err.constData());
    QVERIFY(sees(uri(observer), 4));
    for (const QByteArray& word : std::as_const(m_neededInCluster)) {
        AclWords fewer = m_neededInCluster;
        fewer.removeOne(word);
        createUsers(cluster.servers(), fewer);
        QVERIFY2(!sees(uri(observer), 4), word.constData());
    }
}

void AclTopologiesTest::sentinel()
{
    SentinelFixture sentinels;
    QVERIFY(sentinels.waitUntilSettled());
    sentinels.servers().run(0, { "SET", "lock:a", "token", "PX", "100000" });
    const auto uri = [&](const char* user) {
        return named(QStringLiteral("redis-sentinel"), user,
            QStringLiteral("127.0.0.1:%1/0?master=mymaster").arg(sentinels.sentinelPort(0)));
    };
    for (const AclWords& added : { m_usefulBehindSentinel, AclWords() }) {
        createUsers(sentinels.servers(), added);
        QVERIFY(sees(uri(observer), 1));
        const CliResult taken = run(uri(manager),
            { QStringLiteral("acquire"), QStringLiteral("lock:mine"), QStringLiteral("--"), QStringLiteral("true") });
        QVERIFY2(taken.status == 0, taken.err.constData());
    }
}

QTEST_GUILESS_MAIN(AclTopologiesTest)
#include "tst_acltopologies.moc"
