// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/clusterfixture.h"
#include "support/kubefixture.h"
#include "support/secretsearch.h"
#include "support/sentinelfixture.h"
#include "support/testprograms.h"
#include "support/testsupport.h"

#include <QDir>
#include <QStandardPaths>

#include <csignal>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// lockscope-cli through a scripted kubectl, against real servers.
class CliKubeTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void aSecretIsReadAndLeftNowhere();
    void aWatchSurvivesARestartedPodAndAnExpiredLogin();
    void aKilledWatchLeavesNoKubectl();
    void aClusterThatAnnouncesPodNamesIsFollowed();
    void aSentinelFailoverIsFollowed();
    void anOutsideServerIsRelayed_data();
    void anOutsideServerIsRelayed();
    void tlsStaysEndToEnd();
    void failuresAreExplained_data();
    void failuresAreExplained();
    void aClosedPortIsExplained();
    void marksRecordingsAndUndoBelongToTheContext();
    void aReplicaNamesItsMaster();
    void aPodNeedsNoContext();
    void aTraceNamesTheRunningPod();
    void theRecorderUsesASavedTarget();
    void forwardedClusterMastersAreNoRedlock();

private:
    static constexpr int patience = 60000;
    static constexpr const char* token = "7f9c2ba4e88f827d616045507605853e";

    CliResult run(const QString& line) { return m_cli->run(line.split(u' ')); }
    [[nodiscard]] static QStringList keysOf(const CliResult& result);
    [[nodiscard]] static bool reports(QProcess& watch, QByteArray& output, const QByteArray& key);
    void addServer(const QStringList& arguments = {});
    [[nodiscard]] QJsonArray shop(int server, const QString& pod = u"redis-0"_s) const;

    std::unique_ptr<KubeFixture> m_kube;
    std::unique_ptr<CliFixture> m_cli;
    std::unique_ptr<GroupFixture> m_servers;
};

void CliKubeTest::init()
{
    SKIP_WITHOUT(u"python3"_s);
    m_kube = std::make_unique<KubeFixture>(sourceDir());
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(u"XDG_CONFIG_HOME"_s, m_cli->path(u"config"_s));
    m_servers = std::make_unique<GroupFixture>();
    addServer();
    m_kube->setCluster(shop(0));
}

void CliKubeTest::cleanup()
{
    QTRY_COMPARE_WITH_TIMEOUT(m_kube->processes(), QList<qint64>(), patience);
    m_kube.reset();
}

void CliKubeTest::addServer(const QStringList& arguments)
{
    SandboxServer::Options options;
    options.tcp = true;
    options.arguments = arguments;
    m_servers->addServer(options);
    const int index = m_servers->serverCount() - 1;
    m_servers->run(index, { "SET", "lock:" + QByteArray::number(index), token, "PX", "600000" });
}

QJsonArray CliKubeTest::shop(int server, const QString& pod) const
{
    return { kubePod(pod, u"10.0.0.5"_s, m_servers->server(server).port()), kubeService(u"redis"_s, u"10.96.0.9"_s),
        kubeSecret("c0rrect-h0rse-9481") };
}

QStringList CliKubeTest::keysOf(const CliResult& result)
{
    QStringList keys;
    const QJsonArray locks = result.json().value(u"locks").toArray();
    for (const QJsonValue& lock : locks)
        keys << lock[u"key"].toString();
    keys.sort();
    return result.status == 0 ? keys : QStringList { QString::fromUtf8(result.err) };
}

bool CliKubeTest::reports(QProcess& watch, QByteArray& output, const QByteArray& key)
{
    output += watch.readAllStandardOutput();
    return output.contains(QByteArray('"' + key + '"'));
}

void CliKubeTest::aSecretIsReadAndLeftNowhere()
{
    const SecretSearch search("c0rrect-h0rse-9481");
    m_servers->run(0, { "CONFIG", "SET", "requirepass", "c0rrect-h0rse-9481" });
    m_cli->setEnvironment(u"REDISCLI_AUTH"_s, u"for-another-server"_s);
    QVERIFY(run(u"--kube shop/svc/redis list"_s).err.contains("--kube-secret"));
    const QString target = u"--kube shop/svc/redis --kube-secret redis "_s;
    const CliResult list = run(target + u"list --json --verbose"_s);
    QCOMPARE(keysOf(list), QStringList { u"lock:0"_s });
    QCOMPARE(list.json()[u"locks"][0][u"node"].toString(), u"redis.shop.svc via kube:staging/shop/svc/redis"_s);
    QVERIFY(list.err.contains("port-forward"));
    QCOMPARE(search.inBytes(list.out + list.err, u"output"_s), QString());

    m_servers->run(0, { "AUTH", "c0rrect-h0rse-9481" });
    m_servers->run(0, { "SET", "lock:old", token });
    const CliResult release = run(target + u"force-release lock:old --any-token --reason test --yes"_s);
    QVERIFY2(release.out.contains("--kube staging/shop/svc/redis --kube-secret redis"), release.out.constData());
    QCOMPARE(run(target + u"connections add shop"_s).status, 0);
    const auto watch = m_cli->start(u"--connection shop watch --json"_s.split(u' '));
    QByteArray output;
    QTRY_VERIFY_WITH_TIMEOUT(reports(*watch, output, "lock:0"), patience);
    QCOMPARE(search.inProcess(watch->processId()) + search.inChildren(watch->processId()), QString());
    watch->terminate();
    (void)CliFixture::finish(*watch);
    QCOMPARE(search.inFolder(m_cli->path({})) + search.inBytes(m_kube->calls(), u"kubectl"_s), QString());
}

void CliKubeTest::aWatchSurvivesARestartedPodAndAnExpiredLogin()
{
    const auto watch = m_cli->start(u"--kube shop/svc/redis watch --json"_s.split(u' '));
    QByteArray output;
    QTRY_VERIFY_WITH_TIMEOUT(reports(*watch, output, "lock:0"), patience);
    addServer();
    addServer();
    // The context stays pinned, although the user has switched to another one.
    m_kube->setCluster(shop(2), u"production"_s);
    m_kube->set("current-context", "production");
    m_kube->setCluster(shop(1, u"redis-new"_s));
    m_servers->server(0).kill();
    QTRY_VERIFY_WITH_TIMEOUT(reports(*watch, output, "lock:1"), patience);
    QVERIFY(!output.contains("lock:2"));

    m_kube->set("failure", "error: You must be logged in to the server (Unauthorized)");
    const qsizetype callsBefore = m_kube->calls().count("pods,services");
    m_servers->server(1).kill();
    QTRY_VERIFY_WITH_TIMEOUT(
        m_kube->calls().count("pods,services") > callsBefore && m_kube->processes().isEmpty(), patience);
    m_kube->set("failure", "");
    m_kube->setCluster(shop(2));
    QTRY_VERIFY_WITH_TIMEOUT(reports(*watch, output, "lock:2"), patience);
    watch->terminate();
    (void)CliFixture::finish(*watch);
}

void CliKubeTest::aKilledWatchLeavesNoKubectl()
{
    // As with asdf or minikube, kubectl is a wrapper that does not exec.
    const QString script = QFile::symLinkTarget(m_kube->path("kubectl"));
    QVERIFY(QFile::remove(m_kube->path("kubectl")));
    m_kube->set("kubectl", "#!/bin/sh\n'" + script.toUtf8() + "' \"$@\"\nexit $?\n");
    QVERIFY(QFile::setPermissions(m_kube->path("kubectl"), QFile::ReadOwner | QFile::ExeOwner));
    const auto watch = m_cli->start(u"--kube shop/sts/redis watch --json"_s.split(u' '));
    QByteArray output;
    QTRY_VERIFY_WITH_TIMEOUT(reports(*watch, output, "lock:0"), patience);
    QVERIFY(!m_kube->processes().isEmpty());
    watch->kill();
    (void)CliFixture::finish(*watch);
}

void CliKubeTest::aClusterThatAnnouncesPodNamesIsFollowed()
{
    ClusterFixture cluster(3, false);
    QVERIFY(cluster.waitUntilOk());
    QJsonArray objects { kubeService(u"cluster"_s) };
    QStringList keys;
    for (int i = 0; i < 3; ++i) {
        const QString pod = u"cluster-%1"_s.arg(i);
        objects += kubePod(pod, u"10.0.1.%1"_s.arg(i), cluster.servers().server(i).port());
        cluster.servers().run(i,
            { "CONFIG", "SET", "cluster-announce-hostname", pod.toUtf8() + ".cluster.shop.svc.cluster.local",
                "cluster-preferred-endpoint-type", "hostname" });
        keys += QString::fromUtf8(cluster.keyOn(i, "lock:"));
        QCOMPARE(cluster.set(i, keys.last().toUtf8(), token).text, QByteArray("OK"));
    }
    for (int i = 0; i < 3; ++i)
        QTRY_COMPARE_WITH_TIMEOUT(cluster.servers().run(i, { "CLUSTER", "NODES" }).text.count(".svc."), 3, patience);
    m_kube->setCluster(objects);
    m_kube->set("forbidden", "pods/exec secrets cluster-wide");
    const QString last = keys.last();
    keys.sort();
    QCOMPARE(keysOf(run(u"--kube shop/svc/cluster list --json"_s)), keys);
    const QByteArray summary = run(u"--kube shop/svc/cluster list"_s).err.trimmed().split('\n').constLast();
    QVERIFY2(summary.count(" via kube:") == 1, summary.constData());
    const CliResult released
        = run(u"--kube shop/svc/cluster force-release %1 --expect-token %2 --reason test --yes"_s.arg(
            last, QLatin1StringView(token)));
    QVERIFY2(released.status == 0, released.err.constData());
    QCOMPARE(cluster.servers().run(2, { "EXISTS", last.toUtf8() }).number, 0);
    const qint64 entry = run(u"audit --json"_s).lines().value(0)[u"id"].toInteger();
    const CliResult restored = run(u"--kube shop/svc/cluster restore %1 --yes"_s.arg(entry));
    QVERIFY2(restored.status == 0, restored.err.constData());
    QCOMPARE(cluster.servers().run(2, { "EXISTS", last.toUtf8() }).number, 1);
}

void CliKubeTest::aSentinelFailoverIsFollowed()
{
    SentinelFixture sentinels;
    QVERIFY(sentinels.waitUntilSettled());
    sentinels.servers().run(0, { "SET", "lock:before", token, "PX", "600000" });
    m_kube->setCluster({ kubePod(u"sentinel-0"_s, u"10.0.2.1"_s) });
    const QString uri = u"redis-sentinel://10.0.2.1:%1?master=mymaster"_s.arg(sentinels.sentinelPort(0));
    const auto watch = m_cli->start({ u"--kube=shop/sentinel-0"_s, u"--uri"_s, uri, u"watch"_s, u"--json"_s });
    QByteArray output;
    QTRY_VERIFY_WITH_TIMEOUT(reports(*watch, output, "lock:before"), patience);
    sentinels.servers().server(0).kill();
    QTRY_COMPARE_WITH_TIMEOUT(
        sentinels.servers().run(1, { "SET", "lock:after", token, "PX", "600000" }).text, QByteArray("OK"), patience);
    QTRY_VERIFY_WITH_TIMEOUT(reports(*watch, output, "lock:after"), patience);
    watch->terminate();
    (void)CliFixture::finish(*watch);
}

void CliKubeTest::anOutsideServerIsRelayed_data()
{
    QTest::addColumn<QStringList>("programs");
    QTest::newRow("bash") << QStringList { u"bash"_s, u"cat"_s };
    QTest::newRow("socat") << QStringList { u"socat"_s };
    QTest::newRow("nothing") << QStringList();
}

void CliKubeTest::anOutsideServerIsRelayed()
{
    QFETCH(const QStringList, programs);
    QVERIFY(QDir().mkpath(m_kube->path("bin")));
    for (const QString& program : programs) {
        SKIP_WITHOUT(program);
        QVERIFY(QFile::link(QStandardPaths::findExecutable(program), m_kube->path("bin") + u'/' + program));
    }
    m_kube->set("pod-path", m_kube->path("bin").toUtf8());
    addServer({ u"--bind"_s, u"127.0.0.1"_s, u"127.0.0.2"_s });
    const CliResult list
        = run(u"--kube shop/redis-0 --uri redis://127.0.0.2:%1 list --json"_s.arg(m_servers->server(1).port()));
    if (programs.isEmpty()) {
        QCOMPARE(list.status, 3);
        QVERIFY2(list.err.contains("socat, bash or nc"), list.err.constData());
        return;
    }
    QCOMPARE(keysOf(list), QStringList { u"lock:1"_s });
    QVERIFY(m_kube->calls().contains("\"exec\""));
    QTRY_VERIFY(m_servers->run(1, { "INFO", "clients" }).text.contains("connected_clients:1\r"));
}

void CliKubeTest::tlsStaysEndToEnd()
{
    const TestAuthority authority;
    authority.issue(u"server"_s, u"DNS:redis.shop.svc"_s);
    const quint16 port = freeLoopbackPort();
    addServer(authority.serverArguments(port, u"server"_s));
    m_kube->setCluster({ kubePod(u"redis-0"_s, u"10.0.0.5"_s, port), kubeService(u"redis"_s) });
    const QString list = u"--kube shop/svc/redis list --json --tls --cacert "_s + authority.caFile();
    QCOMPARE(keysOf(run(list)), QStringList { u"lock:1"_s });
    QCOMPARE(run(list + u" --uri redis://10.0.0.5"_s).error().value(u"code").toString(), u"tls"_s);
}

void CliKubeTest::failuresAreExplained_data()
{
    QTest::addColumn<QByteArray>("setting");
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<QByteArray>("options");
    QTest::addColumn<int>("status");
    QTest::addColumn<QByteArray>("message");
    const auto add = [](const char* name, const char* setting, const char* value, const char* options, int status,
                         const char* message) {
        QTest::newRow(name) << QByteArray(setting) << QByteArray(value) << QByteArray(options) << status
                            << QByteArray(message);
    };
    add("no kubectl", "PATH", "", "shop/svc/redis", 3, "kubectl is not installed");
    add("no kubectl, pinned", "PATH", "", "staging/shop/svc/redis", 3, "kubectl is not installed");
    add("login", "failure", "error: You must be logged in to the server (Unauthorized)", "shop/svc/redis", 3,
        "has expired");
    add("login plugin", "failure",
        "The SSO token has expired\nUnable to connect to the server: getting credentials: exec: executable aws failed",
        "shop/svc/redis", 3, "The SSO token has expired");
    add("forward", "forbidden", "pods/portforward", "shop/svc/redis", 3, "permission is missing");
    add("secret", "forbidden", "secrets", "shop/svc/redis --kube-secret redis", 3, "secrets is forbidden");
    add("relay", "forbidden", "pods/exec", "shop/redis-0 --uri redis://127.0.0.2", 3, "must relay the connection");
    add("service without svc/", "failure", "", "shop/redis", 3, "svc/NAME");
    add("services are optional", "forbidden", "services", "shop/redis-0", 0, "");
    add("key", "failure", "", "shop/svc/redis --kube-secret redis:wrong", 3, "other, password");
    add("context", "failure", "", "other/shop/svc/redis", 3, "does not exist");
    add("namespace", "failure", "", "nowhere/svc/redis", 3, "no service named redis");
    add("option as a target", "failure", "", "--server=x/shop/redis-0", 2, "NAMESPACE/TARGET");
    add("empty", "failure", "", "", 2, "NAMESPACE/TARGET");
    add("with SSH", "failure", "", "shop/redis-0 --uri redis://h?ssh=bastion", 2, "cannot be combined");
}

void CliKubeTest::failuresAreExplained()
{
    QFETCH(const QByteArray, setting);
    QFETCH(const QByteArray, value);
    QFETCH(const QByteArray, options);
    QFETCH(const QByteArray, message);
    if (setting == "PATH")
        m_cli->setEnvironment(u"PATH"_s, m_cli->path({}));
    else
        m_kube->set(setting.constData(), value);
    const CliResult result = run(u"list --kube="_s + QString::fromUtf8(options));
    QVERIFY2(result.err.contains(message), result.err.constData());
    QTEST(result.status, "status");
}

void CliKubeTest::aClosedPortIsExplained()
{
    m_kube->setCluster({ kubePod(u"billing-1"_s, u"10.0.0.7"_s, freeLoopbackPort()) });
    const CliResult list = run(u"--kube shop/billing-1 list"_s);
    QCOMPARE(list.status, 3);
    QVERIFY2(list.err.contains("nothing listens on port 6380"), list.err.constData());
}

void CliKubeTest::marksRecordingsAndUndoBelongToTheContext()
{
    // Both clusters use the same names and pod addresses, and even the same server.
    m_kube->setCluster(shop(0), u"arn:aws:eks:eu-west-1:1:cluster/other"_s);
    const QString here = u"--kube shop/svc/redis "_s;
    const QString there = u"--kube arn:aws:eks:eu-west-1:1:cluster/other/shop/svc/redis "_s;
    QCOMPARE(
        run(here + u"force-release lock:0 --reason test --yes --expect-token "_s + QLatin1StringView(token)).status, 0);
    const QJsonObject entry = run(u"audit --json"_s).lines().value(0);
    QCOMPARE(entry[u"server"].toString(), u"redis.shop.svc via kube:staging/shop/svc/redis"_s);
    const QString restore = u"restore %1 --reason test --yes"_s.arg(entry[u"id"].toInteger());
    QCOMPARE(run(there + restore).status, 2);
    QCOMPARE(m_servers->run(0, { "EXISTS", "lock:0" }).number, 0);
    // Another name of the same server will do, but not another server behind the same target.
    QCOMPARE(run(here + restore + u" --uri redis://10.0.0.5 --dry-run"_s).status, 0);
    addServer();
    m_kube->setCluster(shop(0) + kubePod(u"cache-0"_s, u"10.0.0.6"_s, m_servers->server(1).port()));
    QCOMPARE(run(here + u"--uri redis://10.0.0.6 "_s + restore).status, 2);
    QCOMPARE(run(here + restore).status, 0);
    QCOMPARE(m_servers->run(0, { "EXISTS", "lock:0" }).number, 1);

    QCOMPARE(run(here + u"families --mark lock:0 none"_s).status, 0);
    for (const QString& uri :
        { QString(), u" --uri redis://redis"_s, u" --uri redis://redis.shop.svc.cluster.local"_s })
        QCOMPARE(keysOf(run(here + u"list --json"_s + uri)), QStringList());
    QCOMPARE(keysOf(run(there + u"list --json"_s)), QStringList { u"lock:0"_s });

    QCOMPARE(run(here + u"connections add shop --environment production"_s).status, 0);
    const QString acquire = u"acquire lock:new --ttl 1s"_s;
    QVERIFY(run(here + acquire).err.contains("production connection"));
    QVERIFY(run(here + acquire + u" --uri redis://10.0.0.5"_s).err.contains("production connection"));
    QVERIFY(!run(there + acquire).err.contains("production connection"));

    for (const QString& target : { here, there, QString(here + u"--uri redis://redis.shop "_s) })
        QCOMPARE(run(target + u"record --duration 1s"_s).status, 0);
    QCOMPARE(QDir(m_cli->path(u"data/lockscope/recordings"_s)).entryList({ u"*.lockrec"_s }).size(), 2);
}

void CliKubeTest::aReplicaNamesItsMaster()
{
    const QString port = QString::number(m_servers->server(0).port());
    m_servers->run(0, { "CONFIG", "SET", "repl-diskless-sync-delay", "0" });
    addServer();
    m_servers->run(1, { "REPLICAOF", "127.0.0.1", port.toLatin1() });
    QTRY_COMPARE_WITH_TIMEOUT(m_servers->run(1, { "EXISTS", "lock:0" }).number, 1, patience);
    m_kube->setCluster(shop(1));
    const CliResult release = run(u"--kube shop/svc/redis force-release lock:0 --any-token --reason test --yes"_s);
    const QString output = QString::fromUtf8(release.out + release.err);
    QVERIFY2(release.status != 0 && output.contains(u"its master, 127.0.0.1:"_s + port), qPrintable(output));
    const QString plain = u"--uri redis://127.0.0.1:%1 "_s.arg(m_servers->server(1).port());
    for (const QString& line : { u"--kube shop/svc/redis diagnose --yes --force --duration 1s"_s,
             QString(plain + u"diagnose --no-trace --duration 1s"), QString(plain + u"list"),
             QString(plain + u"trace --yes --force --duration 1s"), QString(plain + u"wait lock:free"),
             QString(plain + u"wait lock:0 --for 100ms"), QString(plain + u"show lock:0"),
             QString(plain + u"show lock:free"), QString(plain + u"ask lock:0"),
             QString(plain + u"release lock:free --token x"), QString(plain + u"extend lock:0 --token x --ttl 5s"),
             QString(plain + u"force-release lock:0 --any-token --dry-run"),
             QString(plain + u"force-release lock:free --any-token --reason test --yes") }) {
        const CliResult result = run(line);
        const QString text = line + u'\n' + QString::fromUtf8(result.out + result.err);
        QVERIFY2(text.contains(u"127.0.0.1:"_s + port), qPrintable(text));
    }
}

void CliKubeTest::aTraceNamesTheRunningPod()
{
    QJsonArray objects = shop(0);
    objects += kubeClientPod(u"backup-1"_s, u"127.0.0.1"_s, u"Succeeded"_s);
    objects += kubeClientPod(u"billing-1"_s, u"127.0.0.1"_s, u"Running"_s, u"billing"_s);
    m_kube->setCluster(objects);
    // The lock never expires during the trace, because a free lock has no clients to name.
    m_servers->run(0, { "SET", "lock:traced", "0c5e8a367f0b4d0e9d572f6f3a1f6c11", "PX", "600000" });
    QProcess waiter;
    waiter.start(u"redis-cli"_s,
        u"-p %1 -r -1 -i 0.2 SET lock:traced %2 NX PX 600000"_s.arg(m_servers->server(0).port())
            .arg(QLatin1StringView(token))
            .split(u' '));
    QVERIFY(waiter.waitForReadyRead(patience));
    const CliResult trace = run(u"--kube shop/svc/redis trace lock:traced --yes --force --duration 5s --json"_s);
    waiter.kill();
    waiter.waitForFinished();
    QVERIFY2(trace.out.contains("\"host\":\"billing/billing-1\""), QByteArray(trace.out + trace.err).constData());
    QVERIFY(!trace.out.contains("backup-1"));
}

void CliKubeTest::theRecorderUsesASavedTarget()
{
    m_servers->run(0, { "CONFIG", "SET", "requirepass", "c0rrect-h0rse-9481" });
    QVERIFY(QDir().mkpath(m_cli->path(u"config/lockscope"_s)));
    QVERIFY(writeFile(m_cli->path(u"config/lockscope/connections.json"_s),
        R"({"version":1,"connections":[{"name":"shop","kube":"shop/svc/redis","kube_secret":"redis:password"}]})"));
    const auto recorder = m_cli->start(u"record --deployment shop"_s.split(u' '));
    QTRY_VERIFY_WITH_TIMEOUT(run(u"--kube shop/svc/redis history lock:0 --json"_s).out.contains("lock:0"), patience);
    recorder->terminate();
    (void)CliFixture::finish(*recorder);
}

void CliKubeTest::forwardedClusterMastersAreNoRedlock()
{
    ClusterFixture cluster(3, false);
    QVERIFY(cluster.waitUntilOk());
    const QByteArray key = cluster.keyOn(0, "lock:");
    cluster.set(0, key, token);
    QString uris;
    for (int i = 0; i < 3; ++i)
        uris += u"--uri redis://127.0.0.1:%1 "_s.arg(cluster.servers().server(i).port());
    const CliResult list = run(uris + u"list"_s);
    QCOMPARE(list.status, 3);
    QVERIFY2(list.err.contains("do not form a Redlock") && list.err.contains("--kube"), list.err.constData());
    const CliResult show = run(uris + u"show --json "_s + QString::fromUtf8(key));
    QVERIFY2(show.status == 3 && !show.out.contains("minority"), QByteArray(show.out + show.err).constData());
    for (const QString& command : { u"acquire lock:new --ttl 60s"_s, u"wait lock:new --for 60s"_s, u"doctor"_s }) {
        const CliResult result = run(uris + command);
        const QByteArray output = result.out + result.err;
        QVERIFY2(result.status != 0 && output.contains("do not form a Redlock"), output.constData());
    }
    QCOMPARE(cluster.servers().run(cluster.ownerOf("lock:new"), { "EXISTS", "lock:new" }).number, 0);
}

void CliKubeTest::aPodNeedsNoContext()
{
    m_kube->set("current-context", "");
    m_servers->run(0, { "CONFIG", "SET", "requirepass", "c0rrect-h0rse-9481" });
    const CliResult list = run(u"--kube shop/svc/redis --kube-secret redis list --json"_s);
    QCOMPARE(keysOf(list), QStringList { u"lock:0"_s });
    QCOMPARE(list.json()[u"locks"][0][u"node"].toString(), u"redis.shop.svc via kube:_in-cluster/shop/svc/redis"_s);
    QVERIFY(m_kube->calls().contains("--kubeconfig=/dev/null") && !m_kube->calls().contains("--context"));
}

QTEST_GUILESS_MAIN(CliKubeTest)
#include "tst_clikube.moc"
