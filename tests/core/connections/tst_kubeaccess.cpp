// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/kubeaccess.h"

#include "connections/connectionimport.h"
#include "connections/locklink.h"
#include "connections/podnames.h"
#include "connections/suggestedcommand.h"
#include "redis/kube/kuberoute.h"
#include "support/kubefixture.h"
#include "support/testseed.h"
#include "support/testsupport.h"

#include <QRandomGenerator>
#include <QUrl>

using namespace lockscope;
using namespace Qt::StringLiterals;

class KubeAccessTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void targetsSurviveUrisAndFiles_data();
    void targetsSurviveUrisAndFiles();
    void untrustedTextSuppliesNoOption();
    void untrustedTextSuppliesNoSecret();
    void addressesAreRouted_data();
    void addressesAreRouted();
    void theRedisPortIsRecognizedByItsTarget();
    void anExportersPortIsNotRedis();
    void damagedInventoriesGiveSafeRoutes();
    void suggestedCommandsCarryTheContext();
    void finishedAndDeletedPodsNameNoClient();
    void aSharedAddressIsAmbiguous();

private:
    [[nodiscard]] static QByteArray listOf(const QJsonArray& items)
    {
        return QJsonDocument(QJsonObject { { u"items"_s, items } }).toJson(QJsonDocument::Compact);
    }
    [[nodiscard]] static QList<KubePod> podsOf(const QJsonArray& items)
    {
        return parseKubeInventory(listOf(items))->pods;
    }
    [[nodiscard]] static QByteArray shop()
    {
        return listOf({ kubePod(u"redis-1"_s, u"10.0.0.2"_s), kubePod(u"redis-0"_s, u"10.0.0.1"_s),
            kubePod(u"backup-1"_s, u"10.0.0.2"_s, 0, u"Succeeded"_s), kubePod(u"cache-7c9d8b6f5-h4w2n"_s, u"fd00::7"_s),
            kubeService(u"redis"_s), kubeService(u"cache"_s, u"10.96.0.9"_s) });
    }
};

void KubeAccessTest::targetsSurviveUrisAndFiles_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("context");
    QTest::newRow("pod") << u"shop/redis-0"_s << QString();
    QTest::newRow("service") << u"shop/svc/redis"_s << QString();
    QTest::newRow("namespace named svc") << u"c/svc/pod/redis-0"_s << u"c"_s;
    QTest::newRow("kubeadm") << u"admin@kubernetes/shop/sts/redis"_s << u"admin@kubernetes"_s;
    QTest::newRow("EKS") << u"arn:aws:eks:x:1:cluster/prod/shop/deploy/redis"_s << u"arn:aws:eks:x:1:cluster/prod"_s;
    QTest::newRow("URI syntax") << u"a&b=c#d%20/shop/redis-0"_s << u"a&b=c#d%20"_s;
}

void KubeAccessTest::targetsSurviveUrisAndFiles()
{
    QFETCH(const QString, text);
    const Result<QList<ConnectionSpec>> specs = withKube({}, text, {});
    VERIFY_RESULT(specs);
    QCOMPARE(kubeTargetOf(*specs)->text(), text);
    QTEST(kubeTargetOf(*specs)->context, "context");
    QVERIFY(parseConnectionUri(specs->first().redactedUri()) == specs->first());
    QCOMPARE(shareServer(*withKube({}, u"other/"_s + text, {}), *specs), kubeTargetOf(*specs)->context.isEmpty());
    SavedConnections book;
    book.put({ .id = u"1"_s,
        .name = u"shop"_s,
        .group = {},
        .specs = *withKube(*specs, {}, u"redis:password"_s),
        .passwordCommand = {},
        .note = {},
        .entry = {} });
    QVERIFY(connectionBookText(book).contains("\"kube_secret\": \"redis:password\""));
    const Result<SavedConnections> read = parseSavedConnections(connectionBookText(book));
    QVERIFY(read->connections == book.connections && read->doubts.isEmpty());
}

void KubeAccessTest::untrustedTextSuppliesNoOption()
{
    const QStringList pieces { u"/"_s, u"/"_s, u"/shop/"_s, u"redis"_s, u"svc/"_s, u"-"_s, u"--kubeconfig=/tmp/x"_s,
        u" "_s, u"\n"_s, u";id"_s, u"$(id)"_s, u"="_s, u"&"_s, u"%2F"_s, u","_s, u"@"_s, QString(QChar(0)) };
    QRandomGenerator random(testSeed());
    int accepted = 0;
    for (int round = 0; round < 3000; ++round) {
        QString text;
        for (int count = random.bounded(1, 4); count > 0; --count)
            text += pieces[random.bounded(int(pieces.size()))];
        text.insert(random.bounded(2) * text.size(), u"/shop/redis"_s);
        const QString uri = u"redis://h?kube="_s + QString::fromLatin1(QUrl::toPercentEncoding(text));
        QList<ConnectionSpec> specs = parseConnectionUris(uri).value_or(QList<ConnectionSpec>());
        specs += parseLockLink(u"lockscope://open?uri="_s + QString::fromLatin1(QUrl::toPercentEncoding(uri)))
                     .value_or(LockLink())
                     .servers;
        const QJsonObject entry { { u"uris"_s, QJsonArray { u"redis://h"_s } }, { u"kube"_s, text } };
        const QByteArray file = QJsonDocument(QJsonObject { { u"connections"_s, QJsonArray { entry } } }).toJson();
        const ConnectionImport import = parseConnectionExport(file).value_or(ConnectionImport());
        for (const ImportedConnection& imported : import.connections)
            specs += imported.connection.specs;
        for (const ConnectionSpec& spec : std::as_const(specs)) {
            const std::optional<KubeTarget> target = kubeTargetOf(spec.endpoint());
            QVERIFY2(target, qPrintable(text));
            static const QRegularExpression allowed(
                u"\\A(--context=[^-\\s]\\S* )?--namespace=[a-z][-a-z]* ([a-z]+/)?[a-z][-a-z]*\\z"_s);
            QVERIFY2(allowed.match((target->kubectlOptions() << target->resource()).join(u' ')).hasMatch(),
                qPrintable(text));
            ++accepted;
        }
    }
    QVERIFY(accepted > 100);
}

void KubeAccessTest::untrustedTextSuppliesNoSecret()
{
    for (const char* option : { "kube_secret=redis", "kube-secret=redis", "kubectl=/bin/sh", "kubeconfig=/tmp/x" }) {
        const Result<ConnectionSpec> spec
            = parseConnectionUri(u"redis://h?kube=shop/redis-0&"_s + QLatin1StringView(option));
        QVERIFY2(!spec, option);
    }
    const QList<ConnectionSpec> specs = *withKube({}, u"c/shop/redis-0"_s, u"redis"_s);
    QVERIFY(parseLockLink(lockLink(specs, 0, "k").text())->servers.first().kubeSecret.isEmpty());
    const Result<ConnectionImport> import = parseConnectionExport(R"({"connections":[{"uris":["redis://elsewhere"],
        "kube":"c/shop/redis-0","kube_secret":"database:root","password":"command","password_command":["id"]}]})");
    VERIFY_RESULT(import);
    const SavedConnection& connection = import->connections.first().connection;
    QVERIFY(connection.specs.first().kubeSecret.isEmpty() && connection.passwordCommand.isEmpty());
    QCOMPARE(import->connections.first().notes.size(), 2);
    SavedConnections book;
    book.put(connection);
    QVERIFY(!connectionBookText(book).contains("database:root"));
    QVERIFY(!withKube(specs, {}, u"--all"_s) && !withKube(specs, {}, u"redis:a b"_s));
}

void KubeAccessTest::addressesAreRouted_data()
{
    QTest::addColumn<QString>("target");
    QTest::addColumn<QString>("host");
    QTest::addColumn<int>("port");
    QTest::addColumn<QString>("route");
    const auto add = [](const char* target, const char* host, int port, const char* route) {
        QTest::addRow("%s %s:%d", target, host, port)
            << QString::fromLatin1(target) << QString::fromLatin1(host) << port << QString::fromLatin1(route);
    };
    add("svc/redis", "redis.shop.svc", 0, "redis-0:6380");
    add("sts/redis", "redis", 0, "redis-0:6380");
    add("deploy/cache", "cache", 0, "cache-7c9d8b6f5-h4w2n:6380");
    add("redis-1", "localhost", 7000, "redis-1:7000");
    add("svc/redis", "10.0.0.2", 7000, "redis-1:7000");
    add("svc/redis", "FD00:0::7", 7000, "cache-7c9d8b6f5-h4w2n:7000");
    add("svc/redis", "redis-1.redis.shop.svc.cluster.local.", 7000, "redis-1:7000");
    add("svc/redis", "redis-1.redis", 7000, "redis-1:7000");
    add("svc/redis", "10-0-0-2.shop.pod.cluster.local", 7000, "redis-1:7000");
    add("svc/redis", "redis", 7000, "redis-0:7000");
    add("svc/redis", "10.96.0.9", 6379, "cache-7c9d8b6f5-h4w2n:6380");
    add("svc/redis", "cache.shop", 6379, "cache-7c9d8b6f5-h4w2n:6380");
    add("svc/redis", "cache.other.svc", 6379, "redis-0:6379 relayed");
    add("redis-1", "db.example.com", 6379, "redis-1:6379 relayed");
    add("svc/redis", "cache", 7000, "kube");
    add("svc/redis", "redis-2.redis.shop.svc", 6379, "connect");
    add("backup-1", "backup-1", 0, "connect");
    add("sts/cache", "cache", 0, "connect");
    add("redis-1", "-e/bin/sh", 6379, "kube");
    add("redis-1", "h:1,fork!!exec:id", 6379, "kube");
    add("redis-1", "$(id)", 6379, "kube");
}

void KubeAccessTest::addressesAreRouted()
{
    QFETCH(const QString, target);
    QFETCH(const QString, host);
    QFETCH(const int, port);
    const Result<KubeRoute> route = findKubeRoute(
        *parseKubeInventory(shop()), *parseKubeTarget(u"shop/"_s + target), { host, quint16(port), {} });
    const QString text = route
        ? u"%1:%2"_s.arg(route->pod).arg(route->port) + (route->isRelayed ? u" relayed"_s : QString())
        : QString(errorName(route.error().kind));
    QTEST(text, "route");
}

void KubeAccessTest::theRedisPortIsRecognizedByItsTarget()
{
    const QList<KubePort> ports { { u"metrics"_s, 9121, {} }, { u"client"_s, 7000, u"6379"_s } };
    QCOMPARE(redisPortOf(ports), &ports.at(1));
}

void KubeAccessTest::damagedInventoriesGiveSafeRoutes()
{
    QRandomGenerator random(testSeed());
    const QByteArray bytes = "-\"{}[]:,0 a";
    const QByteArray whole = shop();
    const KubeTarget target = *parseKubeTarget(u"shop/svc/redis"_s);
    int routed = 0;
    for (int round = 0; round < 1000; ++round) {
        QByteArray json = whole;
        json[random.bounded(int(json.size()))] = bytes[random.bounded(int(bytes.size()))];
        const Result<KubeRoute> route
            = findKubeRoute(parseKubeInventory(json).value_or(KubeInventory()), target, target.defaultEndpoint());
        QVERIFY2(!route || (isKubeName(route->pod) && route->port != 0), json.constData());
        routed += route ? 1 : 0;
    }
    QVERIFY(routed > 0);
}

void KubeAccessTest::suggestedCommandsCarryTheContext()
{
    const auto commandFor = [](const QList<ConnectionSpec>& specs) {
        return SuggestedCommand("list").text(
            CommandTarget::of(*withKube(specs, u"c/shop/svc/redis"_s, u"s"_s)).orNode(u"n:1"_s));
    };
    QCOMPARE(commandFor({}), u"lockscope-cli list --kube c/shop/svc/redis --kube-secret s"_s);
    QCOMPARE(commandFor(*parseConnectionUris(u"redis-cluster://10.0.0.1"_s)),
        u"lockscope-cli list --kube c/shop/svc/redis --kube-secret s --uri redis-cluster://10.0.0.1:6379"_s);
}

void KubeAccessTest::finishedAndDeletedPodsNameNoClient()
{
    const QJsonObject finished = kubeClientPod(u"backup-1"_s, u"10.0.0.1"_s, u"Failed"_s);
    const QJsonObject elsewhere = kubeClientPod(u"web-1"_s, u"10.0.0.3"_s, u"Running"_s, u"front"_s);
    // In a list of one namespace, a pod of another namespace may have reused the address.
    QVERIFY(PodHistory(u"shop"_s).update(podsOf({ finished }), false).podsAt("10.0.0.1:1").isEmpty());
    PodHistory history(u"shop"_s);
    HostNames names
        = history.update(podsOf({ finished, kubeClientPod(u"billing-1"_s, u"10.0.0.2"_s), elsewhere }), true);
    const auto isGone
        = [&names](const QByteArray& address) { return names.isGone(names.podsAt(address).value(0).id, address); };
    QVERIFY(names.nameOf("10.0.0.1:1").isEmpty() && isGone("10.0.0.1:1"));
    QCOMPARE(names.nameOf("10.0.0.3:1"), u"front/web-1"_s);
    QVERIFY(!isGone("10.0.0.2:1") && !isGone("10.0.0.9:1"));
    names = history.update(podsOf({ finished, kubeClientPod(u"billing-2"_s, u"10.0.0.1"_s) }), false);
    QCOMPARE(names.nameOf("10.0.0.1:1"), u"billing-2"_s);
    QVERIFY(isGone("10.0.0.2:1") && !isGone("10.0.0.3:1"));
}

void KubeAccessTest::aSharedAddressIsAmbiguous()
{
    HostNames names = *HostNames::parse("10.0.0.1 a\n10.0.0.1 b\n10.0.0.2 c\n::ffff:10.0.0.2 c\n");
    QCOMPARE(names.nameOf("10.0.0.1:1"), u"ambiguous: a, b"_s);
    names.complete(*HostNames::parse("10.0.0.2 pod\n10.0.0.3 d\n"));
    QCOMPARE(names.nameOf("10.0.0.2:1") + names.nameOf("10.0.0.3:1"), u"cd"_s);
}

void KubeAccessTest::anExportersPortIsNotRedis()
{
    const auto portOf = [](const QList<KubePort>& ofService, const QList<KubePort>& ofPod) {
        KubePod pod;
        pod.name = u"rfr-cache-0"_s;
        pod.labels = { { u"app"_s, u"cache"_s } };
        pod.ports = ofPod;
        pod.isRunning = true;
        const KubeInventory inventory { { pod }, { { u"rfr-cache"_s, {}, pod.labels, ofService } } };
        const KubeTarget target = *parseKubeTarget(u"shop/svc/rfr-cache"_s);
        return findKubeRoute(inventory, target, target.defaultEndpoint()).value_or(KubeRoute()).port;
    };
    const KubePort exporter { u"http-metrics"_s, 9121, {} };
    QCOMPARE(portOf({ exporter }, { exporter, { u"redis"_s, 7000, {} } }), 7000);
    QCOMPARE(portOf({ { u"exporter"_s, 9999, {} } }, { exporter }), 6379);
    QCOMPARE(portOf({ exporter, { u"client"_s, 7001, {} } }, { { u"redis"_s, 7000, {} } }), 7001);
    const QList<KubePort> ofPod { { u"metrics"_s, 9500, {} }, { u"redis"_s, 7000, {} } };
    for (const QString& target : { u"9121"_s, u"9500"_s, u"metrics"_s })
        QCOMPARE(portOf({ { u"http"_s, 80, target } }, ofPod), 7000);
    QCOMPARE(portOf({ { u"prometheus"_s, 9122, {} } }, ofPod), 7000);
}

QTEST_GUILESS_MAIN(KubeAccessTest)
#include "tst_kubeaccess.moc"
