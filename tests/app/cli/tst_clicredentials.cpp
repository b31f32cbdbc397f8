// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/addresssecrets.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/clusterfixture.h"
#include "support/messagetexts.h"
#include "support/rotatingpassword.h"
#include "support/sentinelfixture.h"

#include <QCryptographicHash>
#include <QDir>
#include <QJsonArray>
#include <QTest>

using namespace lockscope;

class CliCredentialsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void watchSurvivesRotationOnQuorum();
    void watchSurvivesRotationOnCluster();
    void watchSurvivesRotationOnSentinel();
    void sentinelsCanShareTheRotatingPassword();
    void savedCommandKeepsRecorderRunning();
    void acquireAndWaitSurviveRotation();
    void stressSurvivesRotation();
    void sentinelsHaveTheirOwnCredentials();
    void unescapedPasswordIsExplained();
    void watchReportsARejectedPassword();
    void readOnlyRefusalNamesTheSavedConnection();
    void anAlertsCommandUsesTheOperatorsUser();
    void aSavedConnectionKeepsItsRecorder();
    void savedScopeApplies();
    void savedPatternsNeverSelectForRelease();

private:
    static QStringList words(const QString& line) { return line.split(QLatin1Char(' ')); }
    static QStringList login(const QList<ConnectionSpec>& specs, const RotatingPassword& password);
    static int clientsOfApp(GroupFixture& servers);
    void checkWatch(const QList<ConnectionSpec>& specs, GroupFixture& servers);
    void saveConnection(const QByteArray& fields);
    QStringList listedKeys(const QString& options);

    static constexpr int patience = 30000;
    static constexpr auto token = "7f9c2ba4e88f827d616045507605853e";
    std::unique_ptr<CliFixture> m_cli;
};

void CliCredentialsTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(QStringLiteral("XDG_CONFIG_HOME"), m_cli->path(QStringLiteral("config")));
}

QStringList CliCredentialsTest::login(const QList<ConnectionSpec>& specs, const RotatingPassword& password)
{
    QStringList arguments { QStringLiteral("--password-command"), password.commandText() };
    for (ConnectionSpec spec : specs) {
        spec.user = QStringLiteral("app");
        arguments << QStringLiteral("--uri") << spec.redactedUri();
    }
    return arguments;
}

int CliCredentialsTest::clientsOfApp(GroupFixture& servers)
{
    return int(servers.run(0, { "CLIENT", "LIST" }).text.count("user=app"));
}

void CliCredentialsTest::saveConnection(const QByteArray& fields)
{
    QVERIFY(QDir().mkpath(m_cli->path(QStringLiteral("config/lockscope"))));
    QVERIFY(writeFile(m_cli->path(QStringLiteral("config/lockscope/connections.json")),
        R"({"version": 1, "connections": [{"id": "1", "name": "saved", )" + fields + "}]}"));
}

void CliCredentialsTest::checkWatch(const QList<ConnectionSpec>& specs, GroupFixture& servers)
{
    RotatingPassword password(servers);
    const auto watch = m_cli->start(login(specs, password) + words(QStringLiteral("watch --json")));
    QByteArray output;
    for (const char* key : { "lock:first", "lock:second", "lock:third" }) {
        // Replicas, and cluster nodes that do not own the key, refuse the write.
        servers.runAll({ "SET", key, token, "EX", "600" });
        QTRY_VERIFY2_WITH_TIMEOUT((output += watch->readAllStandardOutput()).contains(key),
            watch->readAllStandardError().constData(), patience);
        password.rotate();
        password.disconnectClients();
    }
    QCOMPARE(watch->state(), QProcess::Running);
    watch->terminate();
    const CliResult result = CliFixture::finish(*watch);
    QCOMPARE(result.status, 130);
    QVERIFY(!QByteArray(output + result.out + result.err).contains("token-"));
}

void CliCredentialsTest::watchReportsARejectedPassword()
{
    for (const bool isJson : { false, true }) {
        GroupFixture servers(1);
        RotatingPassword password(servers);
        servers.run(0, { "SET", "lock:first", token, "EX", "600" });
        const auto watch = m_cli->start(login(servers.specs(), password)
            + words(isJson ? QStringLiteral("watch --json") : QStringLiteral("watch")));
        QByteArray output;
        QTRY_VERIFY_WITH_TIMEOUT((output += watch->readAllStandardOutput()).contains("lock:first"), patience);
        password.rotate();
        password.setOutput("outdated");
        password.disconnectClients();
        QByteArray errors;
        const QByteArray cause
            = isJson ? QByteArray(R"("trouble":"password_rejected")") : textOfTrouble(Trouble::PasswordRejected);
        QTRY_VERIFY2_WITH_TIMEOUT(
            (errors += watch->readAllStandardError()).contains(cause), errors.constData(), patience);
        watch->terminate();
        QCOMPARE(CliFixture::finish(*watch).status, 130);
    }
}

void CliCredentialsTest::readOnlyRefusalNamesTheSavedConnection()
{
    saveConnection(R"("environment": "production", "uris": [")" + m_cli->uri().toUtf8() + "\"]");
    for (const char* command : { "force-release lock:a --any-token --yes --reason test", "restore 1 --yes",
             "force-release lock:a --any-token --dry-run", "acquire lock:a --ttl 1s --json" }) {
        const CliResult result
            = m_cli->run(words(QStringLiteral("--connection saved --arm ") + QString::fromLatin1(command)));
        QVERIFY2(
            result.err.contains("connections.json") && !result.err.contains("--read-only"), result.err.constData());
    }
}

void CliCredentialsTest::watchSurvivesRotationOnQuorum()
{
    GroupFixture servers(3);
    checkWatch(servers.specs(), servers);
}

void CliCredentialsTest::watchSurvivesRotationOnCluster()
{
    ClusterFixture cluster(3, false);
    QVERIFY(cluster.waitUntilOk());
    checkWatch({ cluster.spec() }, cluster.servers());
}

void CliCredentialsTest::watchSurvivesRotationOnSentinel()
{
    SentinelFixture sentinels;
    checkWatch({ sentinels.spec() }, sentinels.servers());
}

void CliCredentialsTest::sentinelsCanShareTheRotatingPassword()
{
    SentinelFixture sentinels;
    RotatingPassword password(sentinels.servers());
    QTRY_VERIFY_WITH_TIMEOUT(sentinels.ask(0, "PING").startsWith("+PONG"), patience);
    QVERIFY(sentinels.ask(0, "ACL SETUSER app on >" + password.token() + " &* +@all").startsWith("+OK"));
    sentinels.ask(0, "ACL SETUSER default -sentinel");
    const auto watch
        = m_cli->startWithProgress(login({ sentinels.spec() }, password) + words(QStringLiteral("watch --json")));
    QTRY_VERIFY_WITH_TIMEOUT(sentinels.ask(0, "CLIENT LIST").contains("user=app"), patience);

    // A watch that is disconnected before it has reached the master exits instead of reconnecting.
    sentinels.servers().runAll({ "SET", "lock:first", token, "EX", "600" });
    QVERIFY(CliFixture::waitUntilWatching(*watch));
    QVERIFY(watch->readAllStandardOutput().contains("lock:first"));
    password.rotate();
    sentinels.ask(0, "ACL SETUSER app resetpass >" + password.token());
    sentinels.ask(0, "CLIENT KILL USER app");
    QTRY_VERIFY_WITH_TIMEOUT(sentinels.ask(0, "CLIENT LIST").contains("user=app"), patience);
    watch->terminate();
    QCOMPARE(CliFixture::finish(*watch).status, 130);
}

void CliCredentialsTest::savedCommandKeepsRecorderRunning()
{
    GroupFixture servers(1);
    RotatingPassword password(servers);
    saveConnection(R"("uris": ["unix://app:@)" + servers.server(0).socketPath().toUtf8()
        + R"("], "password": "command", "password_command": ["sh", "-c", ")" + password.commandText().toUtf8() + "\"]");
    const QString file = m_cli->path(QStringLiteral("night.lockrec"));
    const auto recorder = m_cli->start(words(QStringLiteral("--connection saved record --out ") + file));
    const auto isRecorded = [&](const char* key) {
        return m_cli->run(words(QStringLiteral("history --since 5m --json --in ") + file)).out.contains(key);
    };
    // A recorder that is disconnected while it is still starting exits instead of reconnecting.
    servers.run(0, { "SET", "lock:first", token, "EX", "600" });
    QTRY_VERIFY_WITH_TIMEOUT(isRecorded("lock:first"), patience);
    password.rotate();
    password.disconnectClients();
    servers.run(0, { "SET", "lock:later", token, "EX", "600" });
    QTRY_VERIFY2_WITH_TIMEOUT(isRecorded("lock:later"), recorder->readAllStandardError().constData(), patience);
    QCOMPARE(recorder->state(), QProcess::Running);
    recorder->terminate();
    QVERIFY(CliFixture::finish(*recorder).status >= 0);
}

void CliCredentialsTest::acquireAndWaitSurviveRotation()
{
    GroupFixture servers(1);
    RotatingPassword password(servers);
    const QString done = m_cli->path(QStringLiteral("done"));
    const auto holder
        = m_cli->start(login(servers.specs(), password) + words(QStringLiteral("acquire lock:job --ttl 9s -- sh -c"))
            << QStringLiteral("until test -e '%1'; do sleep 0.1; done").arg(done));
    QTRY_COMPARE_WITH_TIMEOUT(servers.run(0, { "EXISTS", "lock:job" }).number, 1, patience);
    const int before = clientsOfApp(servers);
    const auto waiter
        = m_cli->start(login(servers.specs(), password) + words(QStringLiteral("wait lock:job --for 60s")));
    QTRY_VERIFY_WITH_TIMEOUT(clientsOfApp(servers) > before, patience);
    password.rotate();
    password.disconnectClients();
    const auto expiry = [&servers] { return servers.run(0, { "PEXPIRETIME", "lock:job" }).number; };
    const qint64 unrenewed = expiry();
    QTRY_VERIFY_WITH_TIMEOUT(expiry() > unrenewed, patience);
    QVERIFY(writeFile(done, {}));
    for (QProcess* process : { holder.get(), waiter.get() }) {
        const CliResult result = CliFixture::finish(*process);
        QVERIFY2(result.status == 0, result.err.constData());
    }
    QCOMPARE(servers.run(0, { "EXISTS", "lock:job" }).number, 0);
}

void CliCredentialsTest::stressSurvivesRotation()
{
    GroupFixture servers(1);
    RotatingPassword password(servers);
    const auto stress = m_cli->start(login(servers.specs(), password)
        + words(QStringLiteral(
            "stress --no-checks --strategy set-nx --clients 4 --keys 4 --ttl 500 --hold 20 --duration 120 --json")));
    const auto acquires = [&servers] {
        return servers.run(0, { "INFO", "commandstats" }).text.contains("cmdstat_set:");
    };
    QTRY_VERIFY2_WITH_TIMEOUT(acquires(), stress->readAllStandardError().constData(), patience);
    password.rotate();
    password.disconnectClients();
    servers.run(0, { "CONFIG", "RESETSTAT" });
    QTRY_VERIFY_WITH_TIMEOUT(acquires(), patience);
    QCOMPARE(password.runs(), 2);
    stress->terminate();
    QVERIFY(CliFixture::finish(*stress).status >= 0);
}

void CliCredentialsTest::sentinelsHaveTheirOwnCredentials()
{
    SentinelFixture sentinels;
    QVERIFY(sentinels.waitUntilSettled());
    const RotatingPassword password(sentinels.servers());
    sentinels.servers().run(0, { "SET", "lock:a", token, "EX", "600" });
    for (int i = 0; i < 3; ++i) {
        sentinels.ask(i, "ACL SETUSER observer on >s3ntinel &* +@all");
        sentinels.ask(i, "ACL SETUSER default off");
    }
    const QString base
        = QStringLiteral("list --json --uri redis+sentinel://app:token-1@127.0.0.1:%1/0?mastername=mymaster")
              .arg(sentinels.sentinelPort(0));
    const QString file = m_cli->path(QStringLiteral("sentinel-password"));
    QVERIFY(writeFile(file, "s3ntinel\n"));
    for (const QString& rest : QStringList { QStringLiteral("&sentinelusername=observer&sentinelpassword=s3ntinel"),
             QStringLiteral("&sentinel_username=observer --sentinel-password-file ") + file }) {
        const CliResult result = m_cli->run(words(base + rest));
        QVERIFY2(result.status == 0, result.err.constData());
        QCOMPARE(result.json().value(QLatin1StringView("locks")).toArray().size(), 1);
        QVERIFY(!QByteArray(result.out + result.err).contains("s3ntinel"));
        QVERIFY(!withoutSecrets(base + rest).contains(QLatin1StringView("s3ntinel")));
    }
    for (const QString& rest : { QString(), QStringLiteral("&sentinel_username=observer&sentinel_password=wrong") }) {
        const CliResult result = m_cli->run(words(base + rest));
        QCOMPARE(result.status, 3);
        QVERIFY2(
            result.err.contains("sentinel_credentials") && result.err.contains("WRONGPASS"), result.err.constData());
    }
}

void CliCredentialsTest::unescapedPasswordIsExplained()
{
    for (const char* uri : { "redis://:q/Z3+a=@127.0.0.1:1/0", "rediss://user:12/Z3@127.0.0.1:1",
             "redis://:q?Z3@127.0.0.1:1", "redis-cluster://q/Z3@127.0.0.1:1", "redis://:a@q/Z3@127.0.0.1:1" }) {
        const Result<ConnectionSpec> spec = parseConnectionUri(QString::fromLatin1(uri));
        QVERIFY2(!spec, uri);
        QVERIFY2(spec.error().detail.contains(QLatin1StringView("%2F")), uri);
        QVERIFY2(!spec.error().detail.contains(QLatin1StringView("Z3")), uri);
    }
}

QStringList CliCredentialsTest::listedKeys(const QString& options)
{
    const CliResult result = m_cli->run(words(QStringLiteral("--connection saved list --json") + options));
    QStringList keys;
    const QJsonArray locks = result.json().value(QLatin1StringView("locks")).toArray();
    for (const QJsonValue& lock : locks)
        keys += lock[QLatin1StringView("key")].toString();
    keys.sort();
    return keys;
}

void CliCredentialsTest::savedScopeApplies()
{
    for (const QByteArray& database : QByteArrayList { "0", "3", "5" }) {
        m_cli->ask({ "SELECT", database });
        m_cli->ask({ "SET", "job:lock:" + database, token, "EX", "600" });
        m_cli->ask({ "SET", "other:lock:" + database, token, "EX", "600" });
    }
    const QByteArray uris = R"("uris": [")" + m_cli->uri().toUtf8() + "\"]";
    saveConnection(uris + R"(, "databases": "0,3", "match": ["job:*"])");
    QCOMPARE(listedKeys({}), words(QStringLiteral("job:lock:0 job:lock:3")));
    QCOMPARE(listedKeys(QStringLiteral(" --db 5")), words(QStringLiteral("job:lock:5")));
    QCOMPARE(listedKeys(QStringLiteral(" --match other:*")), words(QStringLiteral("other:lock:0 other:lock:3")));
    QCOMPARE(m_cli->run(words(QStringLiteral("--connection saved show job:lock:0"))).status, 0);
    saveConnection(uris + R"(, "databases": 3)");
    QCOMPARE(m_cli->run(words(QStringLiteral("--connection saved show job:lock:3"))).status, 0);
    saveConnection(uris + R"(, "databases": [3, 5])");
    QCOMPARE(m_cli->run(words(QStringLiteral("--connection saved show job:lock:3"))).status, 2);
    saveConnection(uris + R"(, "databases": "three")");
    QCOMPARE(m_cli->run(words(QStringLiteral("--connection saved list"))).status, 2);
}

void CliCredentialsTest::savedPatternsNeverSelectForRelease()
{
    // Keys that share a token would count as one lock.
    for (const char* key : { "job:lock:1", "job:lock:2", "other:lock:1" })
        m_cli->ask({ "SET", key, QCryptographicHash::hash(key, QCryptographicHash::Md5).toHex(), "EX", "600" });
    saveConnection(R"("uris": [")" + m_cli->uri().toUtf8() + R"("], "match": "job:*")");
    const QString release = QStringLiteral("--connection saved force-release --reason test --yes");
    QCOMPARE(m_cli->run(words(release)).status, 2);
    QCOMPARE(m_cli->ask({ "DBSIZE" }), QByteArray("3"));
    QCOMPARE(m_cli->run(words(release + QStringLiteral(" --filter lock:1"))).status, 0);
    QCOMPARE(m_cli->ask({ "EXISTS", "job:lock:2", "other:lock:1" }), QByteArray("2"));
    QCOMPARE(m_cli->run(words(release + QStringLiteral(" other:lock:1 --any-token"))).status, 0);
    QCOMPARE(m_cli->ask({ "KEYS", "*" }), QByteArray("job:lock:2"));
}

void CliCredentialsTest::anAlertsCommandUsesTheOperatorsUser()
{
    m_cli->ask({ "ACL", "SETUSER", "anna", "on", ">annas-secret", "~*", "&*", "+@all" });
    m_cli->ask({ "ACL", "SETUSER", "default", "resetpass", ">another-secret" });
    m_cli->setEnvironment(QStringLiteral("REDISCLI_AUTH"), QStringLiteral("annas-secret"));
    const QStringList command = words(QStringLiteral("diagnose --no-trace --duration 1s --uri ") + m_cli->uri());
    ConnectionSpec own = *parseConnectionUri(m_cli->uri());
    own.user = QStringLiteral("anna");
    m_cli->setEnvironment(QStringLiteral("LOCKSCOPE_URI"), own.redactedUri());
    const CliResult same = m_cli->run(command);
    QVERIFY2(same.status == 0, same.err.constData());
    // The login of one server is never sent to another.
    m_cli->setEnvironment(QStringLiteral("LOCKSCOPE_URI"),
        QStringLiteral("unix://anna:annas-secret@") + m_cli->path(QStringLiteral("x")));
    const CliResult other = m_cli->run(command);
    QVERIFY2(other.status != 0 && other.err.contains("add --user NAME"), other.err.constData());
}

void CliCredentialsTest::aSavedConnectionKeepsItsRecorder()
{
    const QString socket = m_cli->path(QStringLiteral("absent.sock"));
    QCOMPARE(m_cli->run(words(QStringLiteral("connections add shop --uri %1 --recorder %2").arg(m_cli->uri(), socket)))
                 .status,
        0);
    const CliResult alerts = m_cli->run(words(QStringLiteral("alerts --connection shop")));
    QVERIFY2(alerts.err.contains(socket.toUtf8()), alerts.err.constData());
}

QTEST_GUILESS_MAIN(CliCredentialsTest)
#include "tst_clicredentials.moc"
