// SPDX-License-Identifier: GPL-3.0-or-later

// What the checks make of answers that no server of a test gives: skewed clocks, open doors, other versions.
#include "doctor/check.h"
#include "doctor/rights.h"
#include "families/familyregistry.h"

#include <QTest>

#include <algorithm>

using namespace lockscope;

class ChecksTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void skewedClocks_data();
    void skewedClocks();
    void openDoors_data();
    void openDoors();
    void fingerprintsBetrayLibraries();
    void serversWithoutDryRunTellNoRights();
    void twinsAndEvenQuorums();
    void protectionOfRedis6_data();
    void protectionOfRedis6();
    void aCertificateThatNobodyChecks();
    void aLagOfZeroSwitchesTheMinimumOff();
    void aBusyMasterHasNoLateReplica();
    void machinesBehindSshAreTheirOwn();
    void aMasterAwayIsBorneByTheQuorum();
    void aSentinelIsNoServerWithLocks();
    void aSentinelThatHoldsStillPromisesNoFailover();
    void settingsThatPromiseTooMuch_data();
    void settingsThatPromiseTooMuch();
    void stallsThatNobodyRecords();
    void alikeFindingsAreOne();
    void largeAnswersAreRefused();
    void examplesOfGlobs();
    void aRedlockDefectNeedsARedlock();
};

namespace {

ExaminationScope plainScope(bool isQuorumGroup = false)
{
    ExaminationScope scope;
    scope.isQuorumGroup = isQuorumGroup;
    scope.registry = &FamilyRegistry::instance();
    return scope;
}

NodeAnswers nodeAt(const QString& host, const ExaminationScope& scope = plainScope())
{
    ConnectionSpec spec;
    spec.endpoints = { Endpoint { host, 6379, {} } };
    return NodeAnswers(spec, scope);
}

KeptReply bulk(const QByteArray& bytes)
{
    KeptReply reply;
    reply.kind = ReplyKind::Bulk;
    reply.bytes = bytes;
    return reply;
}

KeptReply array(std::vector<KeptReply> items)
{
    KeptReply reply;
    reply.kind = ReplyKind::Array;
    reply.items = std::move(items);
    return reply;
}

void keepSetting(NodeAnswers& node, const QByteArray& name, const QByteArray& value)
{
    node.keep(settingCommand(name), array({ bulk(name), bulk(value) }));
}

const Check& check(const char* name)
{
    return **std::find_if(
        allChecks().begin(), allChecks().end(), [name](const auto& each) { return each->name() == name; });
}

QList<Finding> judged(const char* name, const NodeAnswers& node)
{
    QList<Finding> findings;
    check(name).judge(node, FindingList(findings, name, { node.name() }));
    return findings;
}

QList<Finding> judgedAll(const char* name, const DeploymentAnswers& all)
{
    QList<Finding> findings;
    check(name).judgeAll(all, FindingList(findings, name, {}));
    return findings;
}

} // namespace

void ChecksTest::skewedClocks_data()
{
    QTest::addColumn<qint64>("skewUs");
    QTest::addColumn<qint64>("uncertaintyUs");
    QTest::addColumn<Severity>("inCluster");
    QTest::addColumn<Severity>("inQuorum"); // its masters tell each other nothing
    QTest::newRow("together") << qint64(20'000) << qint64(2000) << Severity::Ok << Severity::Ok;
    QTest::newRow("apart") << qint64(3'000'000) << qint64(2000) << Severity::Warning << Severity::Warning;
    QTest::newRow("far apart") << qint64(60'000'000) << qint64(2000) << Severity::Serious << Severity::Warning;
    QTest::newRow("not surely apart") << qint64(3'000'000) << qint64(1'500'000) << Severity::Ok << Severity::Ok;
}

void ChecksTest::skewedClocks()
{
    QFETCH(const qint64, skewUs);
    QFETCH(const qint64, uncertaintyUs);
    QFETCH(const Severity, inCluster);
    QFETCH(const Severity, inQuorum);
    for (const bool isQuorum : { false, true }) {
        DeploymentAnswers all { plainScope(isQuorum), {}, std::nullopt };
        for (const char* host : { "a", "b", "c" })
            all.nodes.push_back(nodeAt(QLatin1StringView(host), all.scope));
        all.nodes[0].clock = ClockReading { 0, uncertaintyUs };
        all.nodes[1].clock = ClockReading { -skewUs / 2, uncertaintyUs };
        all.nodes[2].clock = ClockReading { skewUs - skewUs / 2, uncertaintyUs };
        const QList<Finding> findings = judgedAll("clock", all);
        QCOMPARE(findings.size(), 1);
        QCOMPARE(findings.first().severity, isQuorum ? inQuorum : inCluster);
        QVERIFY2(findings.first().evidence.startsWith(QStringLiteral("the clock on c:6379 is")),
            qPrintable(findings.first().evidence));
    }
    NodeAnswers late = nodeAt(QStringLiteral("a"));
    late.clock = ClockReading { skewUs, uncertaintyUs };
    QCOMPARE(judged("clock", late).first().severity == Severity::Ok, skewUs - uncertaintyUs < 1'000'000);
}

void ChecksTest::openDoors_data()
{
    QTest::addColumn<QByteArray>("protectedMode");
    QTest::addColumn<QByteArray>("bind");
    QTest::addColumn<Severity>("severity");
    const QByteArray untold;
    QTest::newRow("open to the world") << QByteArray("no") << QByteArray("* -::*") << Severity::Serious;
    QTest::newRow("protected") << QByteArray("yes") << QByteArray("* -::*") << Severity::Info;
    QTest::newRow("loopback") << QByteArray("no") << QByteArray("127.0.0.1 -::1") << Severity::Info;
    QTest::newRow("one address") << QByteArray("no") << QByteArray("127.0.0.1 10.0.0.7") << Severity::Serious;
    QTest::newRow("not told") << untold << untold << Severity::Warning;
}

void ChecksTest::openDoors()
{
    QFETCH(const QByteArray, protectedMode);
    QFETCH(const QByteArray, bind);
    QFETCH(const Severity, severity);
    NodeAnswers node = nodeAt(QStringLiteral("a"));
    node.keep(infoCommand(), bulk("redis_version:7.0.15\r\n"));
    if (!bind.isEmpty()) {
        keepSetting(node, "protected-mode", protectedMode);
        keepSetting(node, "bind", bind);
    }
    const QList<Finding> findings = judged("exposure", node);
    QCOMPARE(findings.size(), 1);
    QCOMPARE(findings.first().severity, severity);
}

void ChecksTest::fingerprintsBetrayLibraries()
{
    const FamilyRegistry& registry = FamilyRegistry::instance();
    DeploymentAnswers all { plainScope(), {}, std::nullopt };
    NodeAnswers node = nodeAt(QStringLiteral("a"));
    std::vector<KeptReply> exists;
    for (const FamilyFingerprint& known : registry.fingerprints()) {
        KeptReply one;
        one.kind = ReplyKind::Integer;
        one.integer = registry.name(known.family) == QLatin1StringView("aioredlock") ? 1 : 0;
        exists.push_back(one);
    }
    node.keep(fingerprintCommand(registry), array(std::move(exists)));
    all.nodes.push_back(std::move(node));
    const QList<Finding> findings = judgedAll("libraries", all);
    QCOMPARE(findings.size(), 1);
    QCOMPARE(findings.first().severity, Severity::Warning);
    QVERIFY(findings.first().title.contains(QStringLiteral("aioredlock")));
    QVERIFY(findings.first().evidence.contains(QStringLiteral("script cache")));
}

/// Redis 6 has users, but cannot be asked.
void ChecksTest::serversWithoutDryRunTellNoRights()
{
    NodeAnswers node = nodeAt(QStringLiteral("a"));
    node.keep(whoAmICommand(), bulk("default"));
    for (const Words& command : check("rights").needs(node)) {
        if (command.value(1) == "DRYRUN")
            node.keep(command,
                fail(
                    errorFromReply("ERR Unknown subcommand or wrong number of arguments for 'dryrun'. Try ACL HELP.")));
    }
    const QList<Finding> findings = judged("rights", node);
    QCOMPARE(findings.size(), 1);
    QCOMPARE(findings.first().severity, Severity::Unknown);
}

void ChecksTest::twinsAndEvenQuorums()
{
    DeploymentAnswers all { plainScope(true), {}, std::nullopt };
    for (const char* host : { "a", "b" }) {
        NodeAnswers node = nodeAt(QLatin1StringView(host), all.scope);
        node.keep(infoCommand(), bulk("run_id:0123456789\r\nrole:master\r\n"));
        all.nodes.push_back(std::move(node));
    }
    const QList<Finding> findings = judgedAll("quorum", all);
    QCOMPARE(findings.size(), 2);
    QVERIFY(findings[0].severity == Severity::Warning && findings[0].title.contains(QStringLiteral("even")));
    QVERIFY(findings[1].severity == Severity::Serious && findings[1].title.contains(QStringLiteral("same server")));
}

void ChecksTest::protectionOfRedis6_data()
{
    QTest::addColumn<QByteArray>("version");
    QTest::addColumn<QByteArray>("bind");
    QTest::addColumn<Severity>("severity");
    QTest::newRow("6.2, bound") << QByteArray("6.2.14") << QByteArray("10.0.0.42") << Severity::Serious;
    QTest::newRow("6.2, bound to loopback") << QByteArray("6.2.14") << QByteArray("127.0.0.1") << Severity::Info;
    QTest::newRow("6.2, not bound") << QByteArray("6.2.14") << QByteArray("") << Severity::Info;
    QTest::newRow("7.0, bound") << QByteArray("7.0.15") << QByteArray("10.0.0.42") << Severity::Info;
}

void ChecksTest::protectionOfRedis6()
{
    QFETCH(const QByteArray, version);
    QFETCH(const QByteArray, bind);
    QFETCH(const Severity, severity);
    NodeAnswers node = nodeAt(QStringLiteral("a"));
    node.keep(infoCommand(), bulk("redis_version:" + version + "\r\n"));
    keepSetting(node, "protected-mode", "yes");
    keepSetting(node, "bind", bind);
    QCOMPARE(judged("exposure", node).first().severity, severity);
}

void ChecksTest::aCertificateThatNobodyChecks()
{
    ConnectionSpec spec;
    spec.endpoints = { Endpoint { QStringLiteral("a"), 6379, {} } };
    spec.link = LinkKind::Tls;
    spec.tls.insecure = true;
    const QList<Finding> findings = judged("exposure", NodeAnswers(spec, plainScope()));
    QCOMPARE(findings.size(), 2);
    QCOMPARE(findings.first().severity, Severity::Warning);
    QCOMPARE(findings.first().evidence, QStringLiteral("insecure=true"));
}

void ChecksTest::aLagOfZeroSwitchesTheMinimumOff()
{
    NodeAnswers node = nodeAt(QStringLiteral("a"));
    node.keep(infoCommand(),
        bulk("role:master\r\nslave0:ip=10.0.0.2,port=6379,state=online,offset=1,lag=0\r\nmaster_repl_offset:1\r\n"));
    keepSetting(node, "min-replicas-to-write", "1");
    for (const auto& [lag, severity] : { std::pair("10", Severity::Ok), std::pair("0", Severity::Warning) }) {
        keepSetting(node, "min-replicas-max-lag", lag);
        const QList<Finding> findings = judged("replication", node);
        QCOMPARE(findings.size(), 2);
        QVERIFY2(findings.last().severity == severity, qPrintable(findings.last().title));
    }
}

void ChecksTest::aBusyMasterHasNoLateReplica()
{
    const auto isLate = [](const QByteArray& replica) {
        NodeAnswers node = nodeAt(QStringLiteral("a"));
        node.keep(infoCommand(),
            bulk("role:master\r\nslave0:ip=10.0.0.2,port=6379," + replica + "\r\nmaster_repl_offset:9000000\r\n"));
        const QList<Finding> findings = judged("replication", node);
        return std::any_of(findings.cbegin(), findings.cend(), [](const Finding& finding) {
            return finding.severity == Severity::Warning && finding.evidence.contains(QStringLiteral("10.0.0.2"));
        });
    };
    QVERIFY(!isLate("state=online,offset=6000000,lag=1")); // 3 MB/s, acknowledged once a second
    QVERIFY(isLate("state=online,offset=6000000,lag=20"));
    QVERIFY(isLate("state=wait_bgsave,offset=0,lag=0"));
}

void ChecksTest::machinesBehindSshAreTheirOwn()
{
    for (const bool isApart : { true, false }) {
        DeploymentAnswers all { plainScope(true), {}, std::nullopt };
        for (const char* via : { "a", "b", "c" }) {
            ConnectionSpec spec;
            spec.endpoints = { Endpoint { QStringLiteral("127.0.0.1"), 6379, {},
                isApart ? QString(QLatin1StringView(via)) : QStringLiteral("a") } };
            all.nodes.emplace_back(spec, all.scope);
        }
        const QList<Finding> findings = judgedAll("quorum", all);
        QCOMPARE(findings.size(), isApart ? 1 : 2);
        QCOMPARE(findings.last().severity, isApart ? Severity::Ok : Severity::Warning);
    }
}

void ChecksTest::aMasterAwayIsBorneByTheQuorum()
{
    DeploymentAnswers all { plainScope(true), {}, std::nullopt };
    for (const char* host : { "a", "b", "c" })
        all.nodes.push_back(nodeAt(QLatin1StringView(host), all.scope));
    all.nodes[0].failure = errorFromReply("LOADING Redis is loading the dataset in memory");
    QList<Finding> findings = judgedAll("reachability", all);
    QCOMPARE(findings.size(), 1);
    QCOMPARE(findings.first().severity, Severity::Warning);
    QVERIFY2(findings.first().title.contains(QStringLiteral("loading")), qPrintable(findings.first().title));
    all.nodes[1].failure = makeError(ErrorKind::Connect);
    findings = judgedAll("reachability", all);
    QCOMPARE(findings.size(), 2);
    QCOMPARE(findings.last().severity, Severity::Serious); // two of three: nothing is left to bear it
}

void ChecksTest::aSentinelIsNoServerWithLocks()
{
    NodeAnswers node = nodeAt(QStringLiteral("a"));
    node.keep(infoCommand(), bulk("redis_version:7.0.15\r\nredis_mode:sentinel\r\n"));
    const QList<Finding> findings = judged("reachability", node);
    QCOMPARE(findings.size(), 1);
    QCOMPARE(findings.first().severity, Severity::Serious);
    QVERIFY(findings.first().mend.contains(QStringLiteral("redis-sentinel://")));
}

void ChecksTest::aSentinelThatHoldsStillPromisesNoFailover()
{
    DeploymentAnswers all { plainScope(), {}, std::nullopt };
    all.sentinels.push_back({ QStringLiteral("a:26379"), QByteArray("OK 3 usable Sentinels"), true });
    QList<Finding> findings = judgedAll("sentinel", all);
    QCOMPARE(findings.size(), 1);
    QCOMPARE(findings.first().severity, Severity::Warning);
    all.sentinels.push_back({ QStringLiteral("b:26379"), QByteArray("OK 3 usable Sentinels"), false });
    findings = judgedAll("sentinel", all);
    QCOMPARE(findings.size(), 2);
    QCOMPARE(findings.last().severity, Severity::Ok);
    QVERIFY(!findings.last().evidence.contains(QStringLiteral("a:26379")));
}

void ChecksTest::settingsThatPromiseTooMuch_data()
{
    QTest::addColumn<QByteArray>("check");
    QTest::addColumn<QByteArray>("parameter");
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<Severity>("severity");
    const auto row = [](const char* check, const char* parameter, const char* value, Severity severity) {
        QTest::addRow("%s %s", parameter, value)
            << QByteArray(check) << QByteArray(parameter) << QByteArray(value) << severity;
    };
    row("persistence", "appendfsync", "everysec", Severity::Ok);
    row("persistence", "appendfsync", "no", Severity::Warning);
    row("pubsub_buffers", "client-output-buffer-limit", "pubsub 33554432 8388608 60", Severity::Ok);
    row("pubsub_buffers", "client-output-buffer-limit", "pubsub 0 1024 1", Severity::Warning);
    row("pubsub_buffers", "client-output-buffer-limit", "pubsub 0 0 0", Severity::Info);
}

void ChecksTest::settingsThatPromiseTooMuch()
{
    QFETCH(const QByteArray, check);
    QFETCH(const QByteArray, parameter);
    QFETCH(const QByteArray, value);
    QFETCH(const Severity, severity);
    NodeAnswers node = nodeAt(QStringLiteral("a"));
    node.keep(infoCommand(), bulk("aof_enabled:1\r\n"));
    keepSetting(node, parameter, value);
    const QList<Finding> findings = judged(check.constData(), node);
    QCOMPARE(findings.size(), 1);
    QVERIFY2(findings.first().severity == severity, qPrintable(findings.first().title));
}

/// Where CONFIG is forbidden: the monitor is off unless somebody has switched it on.
void ChecksTest::stallsThatNobodyRecords()
{
    NodeAnswers node = nodeAt(QStringLiteral("a"));
    node.keep({ "LATENCY", "LATEST" }, array({}));
    node.keep(settingCommand("latency-monitor-threshold"), fail(errorFromReply("NOPERM no CONFIG for you")));
    QCOMPARE(judged("latency", node).last().severity, Severity::Unknown);
    keepSetting(node, "latency-monitor-threshold", "0");
    const Finding off = judged("latency", node).last();
    QCOMPARE(off.severity, Severity::Info);
    QVERIFY(!off.why.isEmpty() && !off.mend.isEmpty());
    keepSetting(node, "latency-monitor-threshold", "100");
    QCOMPARE(judged("latency", node).last().severity, Severity::Ok);
}

void ChecksTest::alikeFindingsAreOne()
{
    Finding warning;
    warning.check = "eviction";
    warning.severity = Severity::Warning;
    warning.title = QStringLiteral("t");
    warning.nodes = { QStringLiteral("a") };
    Finding other = warning;
    other.nodes = { QStringLiteral("b") };
    Finding serious = warning;
    serious.severity = Severity::Serious;
    const QList<Finding> merged = mergedFindings({ warning, other, serious });
    QCOMPARE(merged.size(), 2);
    QCOMPARE(merged[0].severity, Severity::Serious);
    QCOMPARE(merged[1].nodes, (QStringList { QStringLiteral("a"), QStringLiteral("b") }));
}

void ChecksTest::largeAnswersAreRefused()
{
    const QByteArray arena(600 * 1024, 'x');
    ReplyToken token;
    token.kind = ReplyKind::Bulk;
    token.size = quint32(arena.size());
    const Result<KeptReply> kept = keepReply(ReplyView(&token, arena.constData()));
    QVERIFY(!kept);
    QCOMPARE(kept.error().kind, ErrorKind::Protocol);
    token.size = 1000;
    QVERIFY(keepReply(ReplyView(&token, arena.constData())));
}

void ChecksTest::examplesOfGlobs()
{
    QCOMPARE(exampleOf("lock:*"), QByteArray("lock:x"));
    QCOMPARE(exampleOf("a?[bc]\\*d"), QByteArray("axb*d"));
    QCOMPARE(exampleOf("open["), QByteArray("openx"));
}

void ChecksTest::aRedlockDefectNeedsARedlock()
{
    const FamilyRegistry& registry = FamilyRegistry::instance();
    for (const bool isRedlock : { false, true }) {
        DeploymentAnswers all { plainScope(), {}, std::nullopt };
        all.scope.isQuorumGroup = isRedlock;
        std::vector<KeptReply> exists;
        for (const FamilyFingerprint& known : registry.fingerprints()) {
            KeptReply& one = exists.emplace_back();
            one.kind = ReplyKind::Integer;
            one.integer = registry.name(known.family) == QLatin1StringView("redis-semaphore") ? 1 : 0;
        }
        all.nodes.push_back(nodeAt(QStringLiteral("a")));
        all.nodes.back().keep(fingerprintCommand(registry), array(std::move(exists)));
        QCOMPARE(judgedAll("libraries", all).value(0).severity == Severity::Warning, isRedlock);
    }
}

QTEST_GUILESS_MAIN(ChecksTest)
#include "tst_doctorchecks.moc"
