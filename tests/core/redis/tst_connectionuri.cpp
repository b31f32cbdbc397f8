// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/connectionuri.h"
#include "support/testsupport.h"

using namespace lockscope;

namespace {

// What a row expects, in few words.
struct Expected {
    Topology topology = Topology::Standalone;
    LinkKind link = LinkKind::Tcp;
    QString nodes; ///< texts of the endpoints, joined by blanks
    QString user;
    QByteArray password;
    int database = 0;
};

} // namespace

class ConnectionUriTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void goodOnesAreRead_data();
    void goodOnesAreRead();
    void wrongOnesAreRefused_data();
    void wrongOnesAreRefused();
    void tlsOptionsAreRead();
    void sandboxOptionsAreRead();
    void sentinelMasterIsRead();
    void whatOthersHandOutIsRead_data();
    void whatOthersHandOutIsRead();
    void whatCannotBeReadIsSpelledOut_data();
    void whatCannotBeReadIsSpelledOut();
    void aLoneWordIsAPasswordOrAUser();
    void severalAddressesAreAQuorum();
    void redactedFormsAreStable_data();
    void redactedFormsAreStable();
};

void ConnectionUriTest::goodOnesAreRead_data()
{
    QTest::addColumn<QString>("uri");
    QTest::addColumn<Expected>("expected");
    const auto row = [](const char* uri, const char* nodes, const char* user = "", const QByteArray& password = {},
                         int database = 0, Topology topology = Topology::Standalone, LinkKind link = LinkKind::Tcp) {
        QTest::newRow(uri) << QString::fromUtf8(
            uri) << Expected { topology, link, QString::fromUtf8(nodes), QString::fromUtf8(user), password, database };
    };
    row("redis://localhost", "localhost:6379");
    row("REDIS://localhost", "localhost:6379");
    row("redis://localhost/", "localhost:6379");
    row("redis://localhost:6380", "localhost:6380");
    row("redis://localhost:6380/7", "localhost:6380", "", "", 7);
    row("redis://localhost/0", "localhost:6379");
    row("redis://localhost/15", "localhost:6379", "", "", 15);
    row("redis://localhost/100000", "localhost:6379", "", "", 100000);
    row("redis://127.0.0.1:1", "127.0.0.1:1");
    row("redis://127.0.0.1:65535", "127.0.0.1:65535");
    row("redis://my_host-1.example.org", "my_host-1.example.org:6379");
    row("redis://b\xC3\xBC"
        "cher.example",
        "b\xC3\xBC"
        "cher.example:6379");
    row("redis://[::1]", "[::1]:6379");
    row("redis://[::1]:6390/2", "[::1]:6390", "", "", 2);
    row("redis://[2001:db8::7]", "[2001:db8::7]:6379");
    row("redis://[fe80::1%25lo]:1", "[fe80::1%lo]:1");
    row("redis://:secret@h", "h:6379", "", "secret");
    row("redis://user:@h", "h:6379", "user");
    row("redis://user:pw@h", "h:6379", "user", "pw");
    row("redis://user:p%40w@h", "h:6379", "user", "p@w");
    row("redis://user:p@w@h:5/1", "h:5", "user", "p@w", 1);
    row("redis://user:@@@h", "h:6379", "user", "@@");
    row("redis://u:a:b:c@h", "h:6379", "u", "a:b:c");
    row("redis://u:a%2Fb@h/3", "h:6379", "u", "a/b", 3);
    row("redis://u:a%3Fb@h", "h:6379", "u", "a?b");
    row("redis://u:100%@h", "h:6379", "u", "100%");
    row("redis://u:%zz%4@h", "h:6379", "u", "%zz%4");
    row("redis://u:%25@h", "h:6379", "u", "%");
    row("redis://u:%00%ff@h", "h:6379", "u", QByteArray("\0\xff", 2));
    row("redis://u:p+w#x@h", "h:6379", "u", "p+w#x");
    row("redis://u:p%20w@h", "h:6379", "u", "p w");
    row("redis://na%3Ame:pw@h", "h:6379", "na:me", "pw");
    row("redis://\xC3\xBCser:\xE5\xAF\x86@h", "h:6379", "\xC3\xBCser", "\xE5\xAF\x86");
    row("redis://u:p@[::1]:7/1", "[::1]:7", "u", "p", 1);
    row("redis://u:[p]@h", "h:6379", "u", "[p]");
    row("rediss://h", "h:6379", "", "", 0, Topology::Standalone, LinkKind::Tls);
    row("rediss://u:p@h:6390/1", "h:6390", "u", "p", 1, Topology::Standalone, LinkKind::Tls);
    row("unix:///run/redis.sock", "/run/redis.sock", "", "", 0, Topology::Standalone, LinkKind::Unix);
    row("unix:///run/redis.sock?db=4", "/run/redis.sock", "", "", 4, Topology::Standalone, LinkKind::Unix);
    row("redis+unix:///r", "/r", "", "", 0, Topology::Standalone, LinkKind::Unix);
    row("redis-socket:///r?db=1", "/r", "", "", 1, Topology::Standalone, LinkKind::Unix);
    row("unix:///with%20blank/a@b.sock", "/with blank/a@b.sock", "", "", 0, Topology::Standalone, LinkKind::Unix);
    row("unix://user:pw@/run/redis.sock?db=2", "/run/redis.sock", "user", "pw", 2, Topology::Standalone,
        LinkKind::Unix);
    row("unix://:p@w@/run/r", "/run/r", "", "p@w", 0, Topology::Standalone, LinkKind::Unix);
    row("redis-sentinel://s1/?master=m", "s1:26379", "", "", 0, Topology::Sentinel);
    row("redis-sentinel://s1?master=m", "s1:26379", "", "", 0, Topology::Sentinel);
    row("redis-sentinel://u:p@s1,s2:5,[::1]/3?master=m", "s1:26379 s2:5 [::1]:26379", "u", "p", 3, Topology::Sentinel);
    row("rediss-sentinel://s1/?master=m", "s1:26379", "", "", 0, Topology::Sentinel, LinkKind::Tls);
    row("redis-cluster://h1", "h1:6379", "", "", 0, Topology::Cluster);
    row("redis-cluster://h1,h2:7001,h3/0", "h1:6379 h2:7001 h3:6379", "", "", 0, Topology::Cluster);
    row("redis-cluster://h1,h2/3", "h1:6379 h2:6379", "", "", 3, Topology::Cluster);
    row("redis-cluster://u:p%2Cq@h1,h2", "h1:6379 h2:6379", "u", "p,q", 0, Topology::Cluster);
    row("rediss-cluster://h1", "h1:6379", "", "", 0, Topology::Cluster, LinkKind::Tls);
    row("redis://h?ssh=bastion", "h:6379 via bastion");
    row("redis://u:p@h:1/2?ssh=ops%40bastion:2222", "h:1 via ops@bastion:2222", "u", "p", 2);
    row("redis://[::1]?ssh=ops@[2001:db8::1]:22", "[::1]:6379 via ops@[2001:db8::1]:22");
    row("rediss://h?ssh=b", "h:6379 via b", "", "", 0, Topology::Standalone, LinkKind::Tls);
    row("redis-sentinel://s1,s2/?ssh=b&master=m", "s1:26379 via b s2:26379 via b", "", "", 0, Topology::Sentinel);
    row("redis://h?scan=master", "h:6379");
    row("redis://h?follow=yes", "h:6379");
    row("redis-cluster://h1,h2?ssh=b", "h1:6379 via b h2:6379 via b", "", "", 0, Topology::Cluster);
    row("sandbox:", "", "", "", 0, Topology::Sandbox, LinkKind::Unix);
}

void ConnectionUriTest::goodOnesAreRead()
{
    QFETCH(QString, uri);
    QFETCH(Expected, expected);
    const Result<ConnectionSpec> spec = parseConnectionUri(uri);
    VERIFY_RESULT(spec);
    QStringList nodes;
    for (const Endpoint& endpoint : spec->endpoints)
        nodes += endpoint.text();
    QCOMPARE(spec->topology, expected.topology);
    QCOMPARE(spec->link, expected.link);
    QCOMPARE(nodes.join(QLatin1Char(' ')), expected.nodes);
    QCOMPARE(spec->user, expected.user);
    QCOMPARE(spec->password.reveal(), expected.password);
    QCOMPARE(spec->database, expected.database);

    // What is shown names everything but the password, and reads back as the same.
    const QString redacted = spec->redactedUri();
    if (spec->password.reveal().size() > 3)
        QVERIFY2(!redacted.toUtf8().contains(spec->password.reveal()), qPrintable(redacted));
    Result<ConnectionSpec> again = parseConnectionUri(redacted);
    VERIFY_RESULT(again);
    again->settleLoneWord();
    ConnectionSpec shown = *spec;
    shown.password = Secret();
    QVERIFY2(*again == shown, qPrintable(redacted));
}

void ConnectionUriTest::wrongOnesAreRefused_data()
{
    QTest::addColumn<QString>("uri");
    const char* const uris[] = {
        "", "localhost", ":", "redis", "redis:", "redis:/h", "redis:h", "http://h", "redisss://h", // no scheme of ours
        "redis://", "redis:///0", "redis://:6379", "redis://SECRET@", "redis://u:SECRET@:1",
        "redis://u:SECRET@/0", // no host
        "redis://h:", "redis://h:0", "redis://h:65536", "redis://h:-1", "redis://h:x", "redis://h:+1x",
        "redis://h:6379x", // port
        "redis://u:SEC/RET@h", "redis://u:SEC?RET@h", "redis://u:SECRET", // a character that ends the address
        "redis://h/x", "redis://h/-1", "redis://h/1/2", "redis://h/1.5", "redis://h/99999999999",
        "redis://h/2147483647", "redis://h//", "redis://::1", "redis://::1:6379", "redis://[::1", "redis://[]",
        "redis://[127.0.0.1]", "redis://[::1]x", "redis://[fe80::1%252%01o]:1", "redis://[fe80::1%25]",
        "redis://[2001:db8::7%00]:1",
        "redis://[h]:1", // IPv6
        "redis://h h", "redis://h,g", "redis://h%20", "redis://h^", "redis://h#x", "redis://h?addr=a?b:1",
        "redis://h?addr=a%2Fb", "redis://h?addr=a%26b", // host
        "redis://h?x=y", "redis://h?ssh=", "redis://h?ssh=-oProxyCommand=x", "redis://h?ssh=a%20b",
        "redis://h?scan=", "redis://h?scan=slave", "redis://h?follow=maybe", "unix:///r?scan=replica", "unix:///r%2F",
        "sandbox:?scan=replica", "redis://h?ssh=[fe80::1%25;reboot]", "redis://h?ssh=[::1%00]", "unix:///r?ssh=b",
        "sandbox:?ssh=b", "redis://h?cacert=/f", "redis://h?x",
        "redis://u:SECRET@h?SECRET=1", // options
        "rediss://h?insecure=perhaps", "rediss://h?insecure", "rediss://h?cacert=", "rediss://h?cert=/f",
        "rediss://h?key=/f", "rediss://h?sni=a&sni=b", "unix://", "unix:///", "unix:///dir/", "unix://run/redis.sock",
        "unix:/run/r", "unix:///r?db=x", "unix:///r?db=-1", "unix:///r?x=1", "unix:///r?insecure=true", // Unix sockets
        "redis-sentinel://s1", "redis-sentinel://s1/?master=", "redis-sentinel://?master=m",
        "redis-sentinel://a,,b?master=m", "redis-sentinel://s1/x?master=m", "redis-sentinel://s1?master=m&x=1",
        "redis-cluster://", "redis-cluster://h/x", "redis-cluster://h,", "redis-cluster://h?master=m", // several
        "sandbox", "sandbox://", "sandbox:x", "sandbox:u:p@", "sandbox:?masters=0", "sandbox:?masters=10",
        "sandbox:?masters=x", "sandbox:?workload=x", "sandbox:?x=1", "sandbox:/1",
        "sandbox:?masters=1&masters=2" // sandbox
    };
    for (const char* uri : uris)
        QTest::newRow(*uri ? uri : "empty") << QString::fromUtf8(uri);
}

void ConnectionUriTest::wrongOnesAreRefused()
{
    QFETCH(QString, uri);
    const Result<ConnectionSpec> spec = parseConnectionUri(uri);
    QVERIFY2(!spec, qPrintable(spec ? spec->redactedUri() : QString()));
    QCOMPARE(spec.error().kind, ErrorKind::Usage);
    QVERIFY(!spec.error().detail.isEmpty());
    QVERIFY2(!spec.error().detail.contains(QLatin1StringView("SEC"))
            && !spec.error().detail.contains(QLatin1StringView("RET")),
        qPrintable(spec.error().detail));
}

void ConnectionUriTest::tlsOptionsAreRead()
{
    const Result<ConnectionSpec> spec = parseConnectionUri(
        QStringLiteral("rediss://h?cacert=/a%20b/ca.pem&cert=c.pem&key=/k%26.pem&sni=name.example&insecure=true"));
    VERIFY_RESULT(spec);
    QCOMPARE(spec->tls.caCertificateFile, QStringLiteral("/a b/ca.pem"));
    QCOMPARE(spec->tls.certificateFile, QStringLiteral("c.pem"));
    QCOMPARE(spec->tls.keyFile, QStringLiteral("/k&.pem"));
    QCOMPARE(spec->tls.serverName, QStringLiteral("name.example"));
    QVERIFY(spec->tls.insecure);
    QCOMPARE(*parseConnectionUri(spec->redactedUri()), *spec);
    QVERIFY(!parseConnectionUri(QStringLiteral("rediss://h?insecure=false"))->tls.insecure);
}

void ConnectionUriTest::sandboxOptionsAreRead()
{
    const Result<ConnectionSpec> spec = parseConnectionUri(QStringLiteral("sandbox:?masters=3&workload=demo"));
    VERIFY_RESULT(spec);
    QCOMPARE(spec->sandbox.masters, 3);
    QVERIFY(spec->sandbox.demoWorkload);
    QVERIFY(spec->endpoints.isEmpty());
    QCOMPARE(spec->redactedUri(), QStringLiteral("sandbox:?masters=3&workload=demo"));
    QCOMPARE(*parseConnectionUri(spec->redactedUri()), *spec);
}

void ConnectionUriTest::sentinelMasterIsRead()
{
    const Result<ConnectionSpec> spec
        = parseConnectionUri(QStringLiteral("rediss-sentinel://s1/2?master=my%20master&cacert=/ca.pem"));
    VERIFY_RESULT(spec);
    QCOMPARE(spec->sentinelMaster, QStringLiteral("my master"));
    QCOMPARE(spec->tls.caCertificateFile, QStringLiteral("/ca.pem"));
    QCOMPARE(*parseConnectionUri(spec->redactedUri()), *spec);
}

// Each as its library, service or program has it, and what it comes to here, with the password in clear.
void ConnectionUriTest::whatOthersHandOutIsRead_data()
{
    QTest::addColumn<QString>("theirs");
    QTest::addColumn<QString>("ours");
    const auto row = [](const char* name, const char* theirs, const char* ours) {
        QTest::newRow(name) << QString::fromUtf8(theirs) << QString::fromUtf8(ours);
    };
    row("valkey", "valkey://ops:pw@h:6380/2", "redis://ops:pw@h:6380/2");
    row("valkey over TLS", "valkeys://default:pw@h:1", "rediss://default:pw@h:1");
    row("PHP", "tcp://h:6379?auth=pw&database=2", "redis://:pw@h/2");
    row("Laravel over TLS", "tls://u:pw@h:6380?database=1", "rediss://u:pw@h:6380/1");
    row("redis-py, database", "redis://h:6379?db=2", "redis://h/2");
    row("redis-py, the option goes first", "redis://h/0?db=2", "redis://h/2");
    row("redis-py, credentials", "redis://h?username=u&password=p%40w", "redis://u:p%40w@h");
    row("redis-py, patience", "redis://:pw@h/1?socket_timeout=5&health_check_interval=30&decode_responses=True",
        "redis://:pw@h/1");
    row("Celery without a check", "rediss://:pw@h:1/0?ssl_cert_reqs=none", "rediss://:pw@h:1/0?insecure=true");
    row("Celery, old words", "rediss://h?ssl_cert_reqs=CERT_NONE", "rediss://h?insecure=true");
    row("Celery with a check", "rediss://h?ssl_cert_reqs=required&ssl_ca_certs=/ca.pem", "rediss://h?cacert=/ca.pem");
    row("Celery, socket", "redis+socket:///run/r.sock?virtual_host=3", "unix:///run/r.sock?db=3");
    row("Lettuce, Sentinel", "redis-sentinel://pw@s1,s2:5/1#mymaster", "redis-sentinel://pw@s1,s2:5/1?master=mymaster");
    row("Lettuce, Sentinel by option", "redis-sentinel://s1?sentinelMasterId=m", "redis-sentinel://s1?master=m");
    row("Lettuce, peer", "rediss://h?verifyPeer=NONE&timeout=10s", "rediss://h?insecure=true");
    row("Lettuce, peer by CA", "rediss://h?verifyPeer=CA", "rediss://h");
    row("aioredis, Sentinel", "redis+sentinel://:pw@s1:26379,s2/mymaster/3",
        "redis-sentinel://:pw@s1,s2/3?master=mymaster");
    row("Celery, Sentinel", "sentinel://:pw@s1:26379;sentinel://:pw@s2:26380/2?master_name=m",
        "redis-sentinel://:pw@s1,s2:26380/2?master=m");
    row("go-redis, Sentinel", "redis://u:pw@s1:26379/1?master_name=m&addr=s2:5&dial_timeout=3s",
        "redis-sentinel://u:pw@s1,s2:5/1?master=m");
    row("Harbor", "redis://h/2?idle_timeout_seconds=30", "redis://h/2");
    row("list of hosts", "h1:1,h2:2, [::1]:3,h4", "redis-cluster://h1:1,h2:2,[::1]:3,h4");
    row("list of hosts with a password", "h1:1,h2:2,password=pw", "redis-cluster://:pw@h1:1,h2:2");
    row("Shlink, Sentinels", "REDIS_SENTINEL_SERVICE: m\nREDIS_SERVERS: s1:1,s2:2",
        "redis-sentinel://s1:1,s2:2?master=m");
    row("Shlink, cluster", "REDIS_SERVERS=tcp://h1:1,tcp://h2:2", "redis-cluster://h1:1,h2:2");
    row("go-redis, cluster", "redis://h1:1?addr=h2:2&addr=h3:3", "redis-cluster://h1:1,h2:2,h3:3");
    row("go-redis without a check", "rediss://h?skip_verify=true", "rediss://h?insecure=true");
    row("Spring", "redis://h:6380?ssl=true", "rediss://h:6380");
    row("TLS is not switched off", "rediss://h?ssl=false", "rediss://h");
    row("endpoint", "cache.x1.euw1.cache.example.com:6379", "redis://cache.x1.euw1.cache.example.com");
    row("endpoint without a port", "cache.example.com", "redis://cache.example.com");
    row("container", "redis:6379/1", "redis://redis:6379/1");
    row("endpoint and credentials", "ops:p@w@h:6380", "redis://ops:p@w@h:6380");
    row("IPv6 and port", "[2001:db8::7]:6380", "redis://[2001:db8::7]:6380");
    row("socket", "/run/redis/r.sock", "unix:///run/redis/r.sock");
    row("Azure", "shop.redis.example.net:6380,password=ab/C+d=,ssl=True,abortConnect=False",
        "rediss://:ab%2FC%2Bd%3D@shop.redis.example.net:6380");
    row("StackExchange", "h,user=ops,password=p@w,defaultDatabase=3,connectTimeout=500", "redis://ops:p%40w@h/3");
    row("StackExchange, other order", "password=pw, ssl=yes, sslHost=n, h:1", "rediss://:pw@h:1?sni=n");
    row("StackExchange, Sentinel", "s1:1,s2:2,serviceName=m,password=pw", "redis-sentinel://:pw@s1:1,s2:2?master=m");
    row("shell", "export REDIS_URL=\"redis://:pw@h/1\"", "redis://:pw@h/1");
    row("properties", "spring.data.redis.url=redis://u:pw@h", "redis://u:pw@h");
    row("quotes", " 'rediss://:pw@h' ", "rediss://:pw@h");
    row("redis-cli", "redis-cli -h h -p 6380 -a p@w -n 2", "redis://:p%40w@h:6380/2");
    row("redis-cli at its own machine", "$ redis-cli", "redis://127.0.0.1");
    row("redis-cli over TLS", "redis-cli --tls --cacert '/my ca.pem' --sni n --user ops --pass \"a b\" -h h",
        "rediss://ops:a%20b@h?cacert=/my%20ca.pem&sni=n");
    row("redis-cli with a URI", "redis-cli --tls -u redis://default:pw@h:6379", "rediss://default:pw@h");
    row("redis-cli with a URI and a password", "redis-cli -u redis://h:6379 --user ops -a pw", "redis://ops:pw@h");
    row("redis-cli with a variable", "REDISCLI_AUTH=pw /usr/bin/redis-cli -h h --no-auth-warning GET a",
        "redis://:pw@h");
    row("valkey-cli and a cluster", "valkey-cli -c -h h --insecure --tls", "rediss-cluster://h?insecure=true");
    row("redis-cli and a socket", "redis-cli -s /run/r.sock -n 1", "unix:///run/r.sock?db=1");
    row("socket of that name", "unix:///run/redis-cli", "unix:///run/redis%2Dcli");
    row("redis-cli, cluster by URI", "redis-cli -c -u rediss://u:pw@h:7000", "rediss-cluster://u:pw@h:7000");
    row("redis-cli, cluster manager", "redis-cli --cluster check 10.0.0.1:7000 --cluster-replicas 1 -a pw",
        "redis-cluster://:pw@10.0.0.1:7000");
    row("redis-cli, options with values", "redis-cli --eval x.lua -t 3 --pattern a* -4 -h h", "redis://h");
    row("redis-cli over several lines", "redis-cli -h h \\\n  -p 6380 \\\n  -a pw", "redis://:pw@h:6380");
    row("redis-cli behind ssh", "ssh ops@m redis-cli -p 6380", "redis://127.0.0.1:6380?ssh=ops@m");
    row("redis-cli, a dollar in the password", "redis-cli -h h -a 'pa$$word'", "redis://:pa$$word@h");
    row("redis-cli, password of a command", "REDISCLI_AUTH=$(pass show redis) redis-cli -h h", "redis://h");
    row(".env", "REDIS_URL=redis://:pw@h:6380/2 # main", "redis://:pw@h:6380/2");
    row(".env of Laravel", "DB_HOST=sql\nDB_PASSWORD=no\nREDIS_HOST=h\nREDIS_PASSWORD=null\nREDIS_PORT=6380",
        "redis://h:6380");
    row(".env, signs in the password", "REDIS_HOST=h REDIS_PASSWORD=a,b;c)d", "redis://:a%2Cb%3Bc%29d@h");
    row("YAML, signs in the password", "redis:\n  host: h\n  password: a,b}c,", "redis://:a%2Cb%7Dc%2C@h");
    row("object over several lines", "{\n  host: 'h',\n  port: 6380,\n  db: 2\n}", "redis://h:6380/2");
    row("a database beside the URI", "REDIS_URL=redis://h:6380\nREDIS_DB=3", "redis://h:6380/3");
    row("docker compose, list", "- REDIS_URL=redis://redis:6379/0", "redis://redis:6379/0");
    row("docker compose, map", "REDIS_URL: \"redis://redis:6379/0\"", "redis://redis:6379/0");
    row("docker link", "REDIS_PORT=tcp://10.0.0.1:6380", "redis://10.0.0.1:6380");
    row("Spring, YAML",
        "spring:\n  datasource:\n    password: no\n  data:\n    redis:\n      host: h\n      port: 6380\n"
        "      password: pw\n      ssl:\n        enabled: true",
        "rediss://:pw@h:6380");
    row("Spring, Sentinel",
        "spring.data.redis.sentinel.master=m\nspring.data.redis.sentinel.nodes=s1:1,s2:2\n"
        "spring.data.redis.sentinel.password=no\nspring.data.redis.password=pw",
        "redis-sentinel://:pw@s1:1,s2:2?master=m&sentinel_password=no");
    row("Gitea, Sentinel", "redis+sentinel://:pw@s1:1/0?mastername=m&sentinelusername=su&sentinelpassword=sp",
        "redis-sentinel://:pw@s1:1?master=m&sentinel_username=su&sentinel_password=sp");
    row("go-redis, Sentinel", "redis://su:sp@s1:1?master_name=m&username=u&password=pw",
        "redis-sentinel://u:pw@s1:1?master=m&sentinel_username=su&sentinel_password=sp");
    row("Spring, cluster", "spring:\n  redis:\n    cluster:\n      nodes:\n        - a:7000\n        - b:7001",
        "redis-cluster://a:7000,b:7001");
    row("Rails", "production:\n  adapter: redis\n  url: redis://h:6379/1\n  channel_prefix: shop", "redis://h/1");
    row("Ruby", "Redis.new(host: \"10.0.1.1\", port: 6380, db: 15)", "redis://10.0.1.1:6380/15");
    row("Python", "redis.Redis(host='h', port=6379, password=\"a b\", ssl=True)", "rediss://:a%20b@h");
    row("JSON", R"({"host": "h", "port": 6380, "password": "pw"})", "redis://:pw@h:6380");
    row("appsettings.json", R"("Redis": "h:6380,password=pw,ssl=True")", "rediss://:pw@h:6380");
    row("chat", "`redis://h:6380`", "redis://h:6380");
    row("list", "redis://h:6380/1,", "redis://h:6380/1");
}

void ConnectionUriTest::whatOthersHandOutIsRead()
{
    QFETCH(QString, theirs);
    QFETCH(QString, ours);
    const Result<ConnectionSpec> read = parseConnectionUri(theirs);
    VERIFY_RESULT(read);
    const Result<ConnectionSpec> expected = parseConnectionUri(ours);
    VERIFY_RESULT(expected);
    QCOMPARE(read->redactedUri(), expected->redactedUri());
    QCOMPARE(read->password.reveal(), expected->password.reveal());
    QVERIFY(*read == *expected);
}

void ConnectionUriTest::whatCannotBeReadIsSpelledOut_data()
{
    QTest::addColumn<QString>("theirs");
    QTest::addColumn<QString>("advice");
    const auto row = [](const char* theirs, const char* advice) {
        QTest::newRow(theirs) << QString::fromUtf8(theirs) << QString::fromUtf8(advice);
    };
    row("localhost", "redis://HOST:PORT");
    row("tcp://a:1?auth=SECRET&weight=1,tcp://b:2?weight=1", "several independent servers");
    row("tcp://a:1?weight=1&timeout=3, tcp://b:2?weight=1&timeout=3", "several independent servers");
    row("tcp://a:1?weight=1 tcp://b:2?weight=1", "one server at a time");
    row("tcp://a:1?weight=1,b:2", "one server at a time");
    row("h,password=SECRET,ssl=perhaps", "'true' or 'false'");
    row("redis://:SECRET@h1:1,h2:2", "redis-cluster://HOST,HOST");
    row("redis-sentinel://:SECRET@h1", "?master=NAME");
    row("redis-cluster://:SECRET@h1?master=m", "redis-sentinel://");
    row("redis://:SECRET@h?ssl_cert_reqs=none", "rediss://");
    row("rediss://:SECRET@h?ssl_cert_reqs=sometimes", "insecure=true");
    row("redis-cli -h h -a SECRET -p", "no value");
    row("redis-cli -h $HOST -a SECRET", "variable");
    row("redis-cli -aSECRET -h h", "unknown option");
    row("docker exec -it redis redis-cli -a SECRET", "redis://HOST:PORT");
    row("url: <%= ENV.fetch(\"REDIS_URL\") { \"redis://:SECRET@h\" } %>", "redis://HOST:PORT");
    row("REDIS_HOST=${HOST}", "redis://HOST:PORT");
    row("REDIS_URL=redis://:SECRET@a\nREDIS_CACHE_URL=redis://:SECRET@b", "the lines for one server");
    row("redis://:SECRET@$HOST", "invalid character");
}

void ConnectionUriTest::whatCannotBeReadIsSpelledOut()
{
    QFETCH(QString, theirs);
    QFETCH(QString, advice);
    const Result<ConnectionSpec> spec = parseConnectionUri(theirs);
    QVERIFY2(!spec, qPrintable(spec ? spec->redactedUri() : QString()));
    QCOMPARE(spec.error().kind, ErrorKind::Usage);
    QVERIFY2(spec.error().detail.contains(advice), qPrintable(spec.error().detail));
    QVERIFY2(!spec.error().detail.contains(QStringLiteral("SECRET")), qPrintable(spec.error().detail));
}

void ConnectionUriTest::aLoneWordIsAPasswordOrAUser()
{
    const ConnectionSpec read = *parseConnectionUri(QStringLiteral("redis://s3%40cret@h:1/2"));
    QVERIFY(read.isLoneWord && read.wantsPassword() && read.user.isEmpty());
    QCOMPARE(read.password, Secret("s3@cret"));
    QCOMPARE(read.redactedUri(), QStringLiteral("redis://***@h:1/2"));
    ConnectionSpec user = read;
    user.givePassword(Secret("other"));
    QCOMPARE(user.user, QStringLiteral("s3@cret"));
    QCOMPARE(user.password, Secret("other"));
    QVERIFY(!user.wantsPassword());
    // Out of a file it is a user only where it looks like one.
    ConnectionSpec stored = read;
    stored.settleLoneWord();
    QVERIFY(stored.user.isEmpty() && stored.password.isEmpty());
    QCOMPARE(stored.redactedUri(), QStringLiteral("redis://***@h:1/2"));
    stored = *parseConnectionUri(QStringLiteral("redis://orders-service@h"));
    stored.settleLoneWord();
    QCOMPARE(stored.user, QStringLiteral("orders-service"));
    QCOMPARE(stored.redactedUri(), QStringLiteral("redis://orders-service@h:6379/0"));
    // With its colon any name is one, and keeps it.
    QCOMPARE(
        parseConnectionUri(QStringLiteral("redis://app1:@h"))->redactedUri(), QStringLiteral("redis://app1:@h:6379/0"));
    // What was shown can be typed, and then there is no password yet.
    for (const char* shown : { "redis://***@h", "redis://:***@h", "redis://ops:***@h", "redis://h?password=***" })
        QVERIFY2(parseConnectionUri(QString::fromLatin1(shown))->password.isEmpty(), shown);
}

void ConnectionUriTest::severalAddressesAreAQuorum()
{
    QCOMPARE(parseConnectionUris(QStringLiteral(" redis://a\n b:2 "))->size(), 2);
    QCOMPARE(parseConnectionUris(QStringLiteral("redis-cli -h a -p 2"))->size(), 1);
    QCOMPARE(parseConnectionUris(QStringLiteral("host: a port: 2"))->size(), 1);
    QCOMPARE(parseConnectionUris(QStringLiteral("db:6379 redis://h?db=2&ssl=true"))->size(), 2);
    QVERIFY(!parseConnectionUris(QStringLiteral("  ")));
    QVERIFY(!parseConnectionUris(QStringLiteral("redis://a nonsense")));
}

void ConnectionUriTest::redactedFormsAreStable_data()
{
    QTest::addColumn<QString>("uri");
    QTest::addColumn<QString>("redacted");
    QTest::newRow("plain") << QStringLiteral("redis://h") << QStringLiteral("redis://h:6379/0");
    QTest::newRow("password") << QStringLiteral("redis://:pw@h/2") << QStringLiteral("redis://:***@h:6379/2");
    QTest::newRow("user") << QStringLiteral("redis://us%40er:pw@h") << QStringLiteral("redis://us%40er:***@h:6379/0");
    QTest::newRow("unix") << QStringLiteral("redis-socket://:pw@/a%20b?db=3")
                          << QStringLiteral("unix://:***@/a%20b?db=3");
    QTest::newRow("scan") << QStringLiteral("redis-sentinel://u:pw@h/?scan=replica&master=m")
                          << QStringLiteral("redis-sentinel://u:***@h:26379?master=m&scan=replica");
    QTest::newRow("one server alone") << QStringLiteral("redis://h?follow=no")
                                      << QStringLiteral("redis://h:6379/0?follow=no");
    QTest::newRow("scan on the master") << QStringLiteral("redis://h?scan=master")
                                        << QStringLiteral("redis://h:6379/0");
    QTest::newRow("ssh") << QStringLiteral("rediss://u:pw@h?sni=n&ssh=ops%40bastion%3A22")
                         << QStringLiteral("rediss://u:***@h:6379/0?ssh=ops@bastion:22&sni=n");
    // The name of an interface may look like an encoded byte.
    QTest::newRow("zone") << QStringLiteral("redis://[fe80::1%25ba0]:1")
                          << QStringLiteral("redis://[fe80::1%25ba0]:1/0");
    QTest::newRow("cluster") << QStringLiteral("redis-cluster://u:pw@a,[::1]:7")
                             << QStringLiteral("redis-cluster://u:***@a:6379,[::1]:7");
}

void ConnectionUriTest::redactedFormsAreStable()
{
    QFETCH(QString, uri);
    QFETCH(QString, redacted);
    const Result<ConnectionSpec> spec = parseConnectionUri(uri);
    VERIFY_RESULT(spec);
    QCOMPARE(spec->redactedUri(), redacted);
    const Result<ConnectionSpec> again = parseConnectionUri(redacted);
    VERIFY_RESULT(again);
    QCOMPARE(again->endpoints, spec->endpoints);
}

QTEST_GUILESS_MAIN(ConnectionUriTest)
#include "tst_connectionuri.moc"
