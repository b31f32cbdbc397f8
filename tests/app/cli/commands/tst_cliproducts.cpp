// SPDX-License-Identifier: GPL-3.0-or-later

// Stuck locks from public bug reports: each is listed with default options and released without touching other data.
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testsupport.h"

#include <QFile>
#include <QJsonArray>

using namespace lockscope;

class CliProductsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_cli = std::make_unique<CliFixture>(cliPath()); }
    void init() { m_cli->ask({ "FLUSHALL" }); }
    void pulpLocksOfADeadWorker();
    void magentoSessionLock();
    void directusSchemaLock();
    void osparcRecordAsAToken();
    void redashQueryLock();
    void atlantisProjectLock();
    void sidekiqEnterpriseUniqueJob();
    void aSharedTokenRevealsALock();
    void aReentrantHashNeedsNoLockName();
    void declaredFieldsKeepTheOtherFields_data();
    void declaredFieldsKeepTheOtherFields();

private:
    CliResult run(const QByteArrayList& arguments);
    /// The sorted keys of `list`.
    QByteArrayList listed(const QByteArrayList& options = {});
    int release(const QByteArrayList& options);

    std::unique_ptr<CliFixture> m_cli;
};

CliResult CliProductsTest::run(const QByteArrayList& arguments)
{
    QStringList words;
    for (const QByteArray& argument : arguments)
        words.append(QString::fromUtf8(argument));
    return m_cli->run(words);
}

QByteArrayList CliProductsTest::listed(const QByteArrayList& options)
{
    QByteArrayList keys;
    const QJsonArray locks = run(QByteArrayList { "list", "--json" } + options).json().value(u"locks").toArray();
    for (const auto& lock : locks)
        keys.append(lock.toObject().value(u"key").toString().toUtf8());
    std::sort(keys.begin(), keys.end());
    return keys;
}

int CliProductsTest::release(const QByteArrayList& options)
{
    return run(QByteArrayList { "force-release", "--reason", "the holder is gone", "--yes" } + options).status;
}

// https://github.com/pulp/pulpcore/issues/7902
void CliProductsTest::pulpLocksOfADeadWorker()
{
    const QByteArray dead = "1@pulp-worker-8qc25";
    const QByteArray alive = "1@pulp-worker-2xk4m";
    const QByteArray task = "task:26b6b212-c527-49bc-a65c-10df69e39009";
    const QByteArray other = "task:7c41e0d3-58a9-4b16-9f72-c3d80a5e61b4";
    const QByteArray shared = "pulp:resource_lock:prn:core.domain:1";
    const QByteArray exclusive = "pulp:resource_lock:prn:rpm.rpmrepository:2";
    m_cli->ask({ "MSET", task, dead, exclusive, dead, other, alive });
    m_cli->ask({ "SADD", shared, alive, dead });
    QCOMPARE(listed({ "--stuck" }), (QByteArrayList { shared, exclusive, task, other }));
    QCOMPARE(release({ "--filter", "holder:=" + dead }), 0);
    QCOMPARE(listed(), (QByteArrayList { shared, other }));
    QCOMPARE(m_cli->ask({ "SMEMBERS", shared }), alive);
}

// https://github.com/colinmollenhour/Cm_RedisSession/issues/72
void CliProductsTest::magentoSessionLock()
{
    const QByteArray cart(20'000, 'c');
    m_cli->ask({ "HSET", "sess_held", "data", cart, "lock", "37", "wait", "5", "pid", "web-2|977" });
    m_cli->ask({ "HSET", "sess_free", "data", cart, "lock", "0", "pid", "web-1|412" });
    m_cli->ask({ "EXPIRE", "sess_held", "21600" });
    QCOMPARE(listed(), QByteArrayList { "sess_held" });
    QCOMPARE(release({ "sess_held", "--expect-token", "web-2|977" }), 0);
    QCOMPARE(m_cli->ask({ "HGET", "sess_held", "data" }), cart);
    QCOMPARE(m_cli->ask({ "HINCRBY", "sess_held", "lock", "1" }), QByteArray("1"));
    release({ "sess_free", "--any-token" });
    QCOMPARE(m_cli->ask({ "HLEN", "sess_free" }), QByteArray("3"));
}

// https://github.com/directus/directus/issues/27961
void CliProductsTest::directusSchemaLock()
{
    const QByteArray key = "directus:lock:schemaCache--preparing";
    m_cli->ask({ "MSET", key, "14", "lock_timeout", "30" });
    QCOMPARE(listed({ "--stuck" }), QByteArrayList { key });
    QCOMPARE(release({ key, "--any-token" }), 0);
    QCOMPARE(m_cli->ask({ "INCR", key }), QByteArray("1"));
}

// https://github.com/ITISFoundation/osparc-simcore/issues/3105
void CliProductsTest::osparcRecordAsAToken()
{
    const QByteArray key = "project_lock:0844829c-f410-4f19-83dc-f88478f4c650";
    m_cli->ask({ "SET", key, R"({"value": true, "owner": {"user_id": 7}, "status": "CLOSING"})", "EX", "600" });
    QCOMPARE(listed(), QByteArrayList { key });
    m_cli->ask({ "PERSIST", key });
    QCOMPARE(listed({ "--stuck" }), QByteArrayList { key });
    QCOMPARE(release({ "--match", "project_lock:*" }), 0);
    QCOMPARE(m_cli->ask({ "DBSIZE" }), QByteArray("0"));
}

// https://github.com/getredash/redash/issues/4926
void CliProductsTest::redashQueryLock()
{
    const QByteArray key = "query_hash_job:1:7aaefe401b604c41831bf4c87da3e181";
    m_cli->ask({ "SET", key, "0694af1c-3f9e-4f9f-9544-a373b47b98a1", "EX", "40000" });
    m_cli->ask({ "SET", "data_source:schema:1", R"([{"name":"orders"}])" });
    QCOMPARE(listed(), QByteArrayList { key });
    QCOMPARE(release({ "--match", "query_hash_job:*" }), 0);
    QCOMPARE(m_cli->ask({ "KEYS", "*" }), QByteArray("data_source:schema:1"));
}

// https://github.com/runatlantis/atlantis/issues/3993
void CliProductsTest::atlantisProjectLock()
{
    const QByteArray key = "pr/ops/infra/network/default";
    const QByteArray pull = R"({"Num":2,"HeadBranch":")" + QByteArray(500, 'b') + R"("})";
    const QByteArray lock = R"({"Project":{"Path":"network"},"Pull":)" + pull
        + R"(,"User":{"Username":"user-1"},"Workspace":"default","Time":"2023-11-19T12:40:11.52Z"})";
    m_cli->ask({ "MSET", key, lock, "git.example::ops/infra::2", R"({"Projects":[],"Pull":)" + pull + '}' });
    const QJsonArray locks = run({ "list", "--stuck", "--json" }).json().value(u"locks").toArray();
    QCOMPARE(locks.size(), 1);
    QCOMPARE(locks.at(0)[u"owner"][u"owner"].toString(), QStringLiteral("user-1"));
    QCOMPARE(release({ key, "--expect-token", lock }), 0);
    QCOMPARE(m_cli->ask({ "KEYS", "*" }), QByteArray("git.example::ops/infra::2"));
}

// https://github.com/sidekiq/sidekiq/issues/3034
void CliProductsTest::sidekiqEnterpriseUniqueJob()
{
    const QByteArray key = "mynamespace:unique:1fb8de64133b73a49a8afae3ea7422a56e5e8250";
    m_cli->ask({ "SET", key, "1032cd10e20bcf5e814d0749", "EX", "14400" });
    QCOMPARE(listed(), QByteArrayList { key });
}

void CliProductsTest::aSharedTokenRevealsALock()
{
    m_cli->ask({ "MSET", "shard:1", "11@web-1", "shard:2", "12@web-2", "lock:import", "11@web-1" });
    QCOMPARE(listed(), (QByteArrayList { "lock:import", "shard:1" }));
    QCOMPARE(run({ "list", "--json" }).json().value(u"possible").toInt(), 1);
    QCOMPARE(release({ "--filter", "holder:=11@web-1" }), 0);
    QCOMPARE(m_cli->ask({ "KEYS", "*" }), QByteArray("shard:2"));
}

void CliProductsTest::aReentrantHashNeedsNoLockName()
{
    for (const char* key : { "order:1", "order:2" })
        m_cli->ask({ "HSET", key, "9f86d081884c7d659a2feaa0c55ad015", "1" });
    m_cli->ask({ "EXPIRE", "order:1", "120" });
    QCOMPARE(listed(), QByteArrayList { "order:1" });
}

void CliProductsTest::declaredFieldsKeepTheOtherFields_data()
{
    QTest::addColumn<QByteArray>("declaration");
    QTest::addColumn<QByteArray>("token");
    QTest::addColumn<QByteArray>("left");
    QTest::newRow("prefix") << QByteArray("holder = fields by:") << QByteArray("by:a") << QByteArray("body");
    QTest::newRow("ignored") << QByteArray("ignore = body\ndelete = holder") << QByteArray("by:a")
                             << QByteArray("body");
    QTest::newRow("one field") << QByteArray("holder = field by:a") << QByteArray("1") << QByteArray("body");
    QTest::newRow("whole key") << QByteArray("holder = field by:a\ndelete = key") << QByteArray("1") << QByteArray();
}

void CliProductsTest::declaredFieldsKeepTheOtherFields()
{
    QFETCH(QByteArray, declaration);
    QFETCH(QByteArray, token);
    QFile file(m_cli->path(QStringLiteral("pages.conf")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("[family pages]\nkey = page:*\ntype = hash\n" + declaration + '\n');
    file.close();
    const QByteArrayList families { "--families-file", file.fileName().toUtf8() };
    m_cli->ask({ "HSET", "page:1", "body", "text", "by:a", "1" });
    QCOMPARE(listed(families), QByteArrayList { "page:1" });
    QVERIFY(release(families + QByteArrayList { "page:1", "--expect-token", "body" }) != 0);
    QCOMPARE(release(families + QByteArrayList { "page:1", "--expect-token", token }), 0);
    QTEST(m_cli->ask({ "HKEYS", "page:1" }), "left");
    QCOMPARE(listed(families), QByteArrayList());
}

QTEST_GUILESS_MAIN(CliProductsTest)
#include "tst_cliproducts.moc"
