// SPDX-License-Identifier: GPL-3.0-or-later

// What a server does not let us do is known at once, with what it costs: restricted users, renamed commands.
#include "doctor/capabilities.h"
#include "doctor/nodeexamination.h"
#include "families/familyregistry.h"
#include "redis/sandboxserver.h"
#include "support/blockingclient.h"
#include "support/doctorfixture.h"
#include "support/scriptedserver.h"

#include <QRegularExpression>
#include <QSignalSpy>

using namespace lockscope;
using namespace std::chrono_literals;

class CapabilitiesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void everythingIsThere();
    void theProbeWaitsTwice();
    void withoutConfigTrackingIsNamed();
    void aPoorUserLosesMuch();
    void renamedCommandsAreMissed();
    void remediesNeedNoBlockedCommand();
    void theCostOfPollingIsMeasured();
    void whatCannotBeReadIsNeverGood();
    void readOnlyConnectionsSendNoScript();
    void rightsThatAreMissingAreNamed();
    void withoutEvalNoLockCanBeReleased();
    void keysAndChannelsAreThoseOfTheLocks();
    void aUserWithoutChannelsHearsNothing();
    void armableWritesNeedScripts();

private:
    /// As a user with these rules.
    [[nodiscard]] ConnectionSpec userWith(const QList<QByteArray>& rules);
    [[nodiscard]] static Result<DoctorReport> probe(const ConnectionSpec& spec, bool readOnly = true)
    {
        return examined({ spec }, capabilitiesOnly(), readOnly);
    }
    [[nodiscard]] static DoctorOptions capabilitiesOnly()
    {
        DoctorOptions options;
        options.capabilitiesOnly = true;
        return options;
    }

    std::unique_ptr<SandboxServer> m_server;
    std::unique_ptr<BlockingClient> m_client;
};

namespace {

const Capability* capability(const DoctorReport& report, const char* name)
{
    for (const Capability& each : report.nodes.first().capabilities) {
        if (each.name == name)
            return &each;
    }
    return nullptr;
}

} // namespace

void CapabilitiesTest::initTestCase()
{
    auto server = SandboxServer::start();
    VERIFY_RESULT(server);
    m_server = std::move(*server);
    m_client = std::make_unique<BlockingClient>(m_server->socketPath());
}

ConnectionSpec CapabilitiesTest::userWith(const QList<QByteArray>& rules)
{
    const BlockingClient::Answer made
        = m_client->run(QList<QByteArray> { "ACL", "SETUSER", "tester", "reset", "on", ">pw", "~*", "&*" } + rules);
    if (made.text != "OK")
        qFatal("%s", made.text.constData());
    ConnectionSpec spec = m_server->spec();
    spec.user = QStringLiteral("tester");
    spec.password = Secret(QByteArray("pw"));
    return spec;
}

void CapabilitiesTest::everythingIsThere()
{
    for (const bool readOnly : { true, false }) {
        const Result<DoctorReport> report = probe(m_server->spec(), readOnly);
        VERIFY_RESULT(report);
        QVERIFY(report->findings.isEmpty());
        QCOMPARE(report->nodes.size(), 1);
        QVERIFY(!report->nodes.first().version.isEmpty());
        QCOMPARE(report->nodes.first().role, QByteArray("master"));
        for (const Capability& each : report->nodes.first().capabilities) {
            QVERIFY2(each.state == CapabilityState::Available, qPrintable(each.reason));
            QVERIFY(each.reason.isEmpty() && each.consequence.isEmpty());
        }
        QVERIFY(report->lost().isEmpty());
    }
}

/// What decides over a slow link. The server here answers nothing before it has all that is asked without an answer.
void CapabilitiesTest::theProbeWaitsTwice()
{
    ExaminationScope scope;
    scope.registry = &FamilyRegistry::instance();
    ScriptedServer server;
    ScriptedServer::Script script = ScriptedServer::handshake();
    const auto answerAtOnce = [&script](const QList<Words>& commands) {
        for (const Words& command : commands)
            script.expect(Command(command).name());
        script.send(QByteArray("+OK\r\n").repeated(commands.size()));
    };
    NodeAnswers known(server.spec(), scope);
    const QList<Words> first = capabilityNeeds(known);
    KeptReply ok;
    ok.kind = ReplyKind::Status;
    ok.bytes = "OK";
    for (const Words& command : first)
        known.keep(command, ok);
    QList<Words> second = capabilityNeeds(known);
    second.removeIf([&known](const Words& command) { return known.has(command); });
    answerAtOnce(QList<Words> { { "PING" }, { "TIME" } } + first);
    answerAtOnce(second);
    server.addConnection(script);
    NodeExamination probe(
        NodeAnswers(server.spec(), scope), std::make_shared<CommandGate>(true), 20s, capabilityNeeds, 1);
    QSignalSpy finished(&probe, &NodeExamination::finished);
    probe.start();
    QTRY_COMPARE(finished.size(), 1);
    QVERIFY(!probe.answers().failure);
    QVERIFY(server.surprises().isEmpty());
    QCOMPARE(probe.answers().roundTrips.size(), size_t(1));
    QVERIFY(probe.answers().has(second.last()));
}

void CapabilitiesTest::withoutConfigTrackingIsNamed()
{
    const Result<DoctorReport> report = probe(userWith({ "+@all", "-config" }));
    VERIFY_RESULT(report);
    const Capability* config = capability(*report, "config_get");
    QCOMPARE(config->state, CapabilityState::Missing);
    QVERIFY2(config->reason.startsWith(QStringLiteral("NOPERM")), qPrintable(config->reason));
    QVERIFY2(config->consequence.contains(QStringLiteral("CLIENT TRACKING")), qPrintable(config->consequence));
    QCOMPARE(capabilityState(*report, "config_set"), CapabilityState::Missing);
    QCOMPARE(capabilityState(*report, "notifications"), CapabilityState::Unknown);
    QCOMPARE(capabilityState(*report, "tracking"), CapabilityState::Available);
    const QList<Capability> lost = report->lost();
    QCOMPARE(lost.size(), 1);
    QCOMPARE(lost.first().name, QByteArray("config_get"));
}

void CapabilitiesTest::aPoorUserLosesMuch()
{
    const Result<DoctorReport> report = probe(userWith({ "+ping", "+get", "+scan", "+select" }), false);
    VERIFY_RESULT(report);
    for (const char* name : { "info", "config_get", "client_list", "tracking", "script_exists", "eval", "acl", "time" })
        QCOMPARE(capabilityState(*report, name), CapabilityState::Missing);
    QCOMPARE(capabilityState(*report, "scan"), CapabilityState::Available);
    QCOMPARE(capabilityState(*report, "set"), CapabilityState::Unknown); // nobody may say
    for (const Capability& each : report->nodes.first().capabilities)
        QVERIFY(each.state == CapabilityState::Available || (!each.reason.isEmpty() && !each.consequence.isEmpty()));
    QVERIFY(report->lost().size() >= 4);
}

void CapabilitiesTest::renamedCommandsAreMissed()
{
    SandboxServer::Options options;
    for (const char* command : { "CONFIG", "EVAL", "CLIENT", "PUBLISH", "MONITOR", "OBJECT" })
        options.arguments += { QStringLiteral("--rename-command"), QLatin1StringView(command), QString() };
    auto server = SandboxServer::start(options);
    VERIFY_RESULT(server);
    for (const bool readOnly : { true, false }) {
        const Result<DoctorReport> report = probe((*server)->spec(), readOnly);
        VERIFY_RESULT(report);
        for (const char* name :
            { "config_get", "config_set", "client_list", "tracking", "eval", "publish", "monitor", "object" })
            QVERIFY2(capabilityState(*report, name) == CapabilityState::Missing, name);
        for (const char* name : { "info", "scan", "set", "restore", "script_exists", "acl" })
            QVERIFY2(capabilityState(*report, name) == CapabilityState::Available, name);
        QCOMPARE(capability(*report, "eval")->isNeeded, !readOnly);
    }
}

void CapabilitiesTest::remediesNeedNoBlockedCommand()
{
    for (const bool isBlocked : { true, false }) {
        SandboxServer::Options options;
        options.arguments += { QStringLiteral("--maxmemory-policy"), QStringLiteral("volatile-lru") };
        if (isBlocked)
            options.arguments += { QStringLiteral("--rename-command"), QStringLiteral("CONFIG"), QString() };
        auto server = SandboxServer::start(options);
        VERIFY_RESULT(server);
        const Result<DoctorReport> report = examined({ (*server)->spec() });
        VERIFY_RESULT(report);

        QStringList commands;
        for (const Finding& finding : report->findings)
            commands += finding.commands;
        QCOMPARE(commands.filter(QStringLiteral("CONFIG")).isEmpty(), isBlocked);
        QCOMPARE(worstOf(*report, "eviction").mend.contains(u"maxmemory-policy noeviction"), isBlocked);
    }
}

void CapabilitiesTest::theCostOfPollingIsMeasured()
{
    const Result<DoctorReport> polled = examined({ userWith({ "+@all", "-config", "-client|tracking" }) });
    VERIFY_RESULT(polled);
    const Finding finding = worstOf(*polled, "polling");
    QCOMPARE(finding.severity, Severity::Info);
    static const QRegularExpression rate(QStringLiteral("[1-9][0-9]* commands/s"));
    QVERIFY2(finding.evidence.contains(rate), qPrintable(finding.evidence));

    const Result<DoctorReport> tracked = examined({ userWith({ "+@all", "-config" }) });
    VERIFY_RESULT(tracked);
    QVERIFY(findingsOf(*tracked, "polling").isEmpty());
}

void CapabilitiesTest::whatCannotBeReadIsNeverGood()
{
    const ConnectionSpec spec = userWith({ "+ping", "+scan", "+info", "+dbsize", "+select" });
    const Result<DoctorReport> report = examined({ spec });
    VERIFY_RESULT(report);
    for (const char* check : { "notifications", "pubsub_buffers", "script_limit", "exposure", "rights", "clock" }) {
        const Finding finding = worstOf(*report, check);
        QVERIFY2(finding.severity == Severity::Unknown, check);
        QVERIFY2(finding.evidence.contains(QStringLiteral("NOPERM")), qPrintable(finding.evidence));
        for (const Finding& each : findingsOf(*report, check))
            QVERIFY2(each.severity != Severity::Ok, check);
    }
    QVERIFY(findingsOf(*report, "latency").size() >= 3); // round trip, scripts, stalls
    QCOMPARE(worstOf(*report, "eviction").severity, Severity::Ok); // INFO tells
    // Without INFO not even that.
    const Result<DoctorReport> blind = examined({ userWith({ "+ping", "+scan" }) });
    VERIFY_RESULT(blind);
    for (const char* check : { "reachability", "eviction", "persistence", "replication" })
        QVERIFY2(worstOf(*blind, check).severity == Severity::Unknown, check);
}

void CapabilitiesTest::readOnlyConnectionsSendNoScript()
{
    const auto calls = [this] {
        const QByteArray stats = m_client->run({ "INFO", "commandstats" }).text;
        const qsizetype at = stats.indexOf("cmdstat_eval:");
        return at < 0 ? QByteArray("none") : stats.mid(at, stats.indexOf(',', at) - at);
    };
    const QByteArray before = calls();
    VERIFY_RESULT(probe(m_server->spec(), true));
    QCOMPARE(calls(), before);
    VERIFY_RESULT(probe(m_server->spec(), false));
    QVERIFY(calls() != before);
}

void CapabilitiesTest::rightsThatAreMissingAreNamed()
{
    const ConnectionSpec spec
        = userWith({ "+@all", "-pttl", "-client|list", "-eval", "-@dangerous", "+info", "+config|get", "+acl|dryrun" });
    const Result<DoctorReport> report = examined({ spec });
    VERIFY_RESULT(report);
    const QList<Finding> rights = findingsOf(*report, "rights");
    QCOMPARE(rights.size(), 2);
    QCOMPARE(rights[0].severity, Severity::Warning);
    QVERIFY2(rights[0].commands.first().contains(QStringLiteral("+pttl")), qPrintable(rights[0].commands.first()));
    QVERIFY(rights[0].commands.first().contains(QStringLiteral("+client|list")));
    QCOMPARE(rights[1].severity, Severity::Info);
    QVERIFY2(rights[1].commands.first().contains(QStringLiteral("+eval")), qPrintable(rights[1].commands.first()));
    // What it says to grant is what was missing.
    for (const Finding& finding : rights)
        QCOMPARE(m_client->run(finding.commands.first().toUtf8().split(' ')).text, QByteArray("OK"));
    const Result<DoctorReport> mended = examined({ spec });
    VERIFY_RESULT(mended);
    for (const Finding& finding : findingsOf(*mended, "rights"))
        QVERIFY2(finding.severity == Severity::Ok, qPrintable(finding.evidence));
}

void CapabilitiesTest::withoutEvalNoLockCanBeReleased()
{
    SandboxServer::Options options;
    for (const char* command : { "EVAL", "EVALSHA" })
        options.arguments += { QStringLiteral("--rename-command"), QLatin1StringView(command), QString() };
    auto server = SandboxServer::start(options);
    VERIFY_RESULT(server);
    const Result<DoctorReport> report = examined({ (*server)->spec() });
    VERIFY_RESULT(report);
    const QList<Finding> rights = findingsOf(*report, "rights");
    const auto acting = std::find_if(rights.cbegin(), rights.cend(),
        [](const Finding& finding) { return finding.title.contains(QStringLiteral("acquire")); });
    QVERIFY(acting != rights.cend());
    QCOMPARE(acting->severity, Severity::Info);
    QVERIFY2(acting->evidence.contains(QStringLiteral("EVAL")), qPrintable(acting->evidence));
    QVERIFY(acting->commands.isEmpty()); // no rule grants what is not there
}

/// An operator of docs/access-rights.md whose locks have another name.
void CapabilitiesTest::keysAndChannelsAreThoseOfTheLocks()
{
    DeploymentOptions options;
    options.specs = { userWith({ "resetkeys", "resetchannels", "~mutex:*", "&__keyspace@0__:mutex:*", "+@all" }) };
    options.watch.matches = { "mutex:*" };
    const Result<DoctorReport> report = examined(options, capabilitiesOnly());
    VERIFY_RESULT(report);
    for (const char* name : { "set", "dump", "restore", "publish", "eval" })
        QVERIFY2(capabilityState(*report, name) == CapabilityState::Available, name);
}

/// As Redis 7 makes them.
void CapabilitiesTest::aUserWithoutChannelsHearsNothing()
{
    m_client->run({ "CONFIG", "SET", "notify-keyspace-events", "KEA" });
    const Result<DoctorReport> report = probe(userWith({ "resetchannels", "+@all" }));
    m_client->run({ "CONFIG", "SET", "notify-keyspace-events", "" });
    VERIFY_RESULT(report);
    for (const char* name : { "notifications", "tracking" }) {
        const Capability* ear = capability(*report, name);
        QCOMPARE(ear->state, CapabilityState::Missing);
        QVERIFY2(ear->reason.contains(QStringLiteral("channel")), qPrintable(ear->reason)); // not: switched off
    }
    QCOMPARE(report->lost().size(), 1);
    QCOMPARE(report->lost().first().name, QByteArray("tracking"));
}

/// In production nothing is armed when the window connects: what will be missed then is said at once.
void CapabilitiesTest::armableWritesNeedScripts()
{
    DeploymentOptions options;
    options.specs = { userWith({ "+@all", "-eval", "-evalsha" }) };
    options.environment = Environment::Production;
    const Result<DoctorReport> report = examined(options, capabilitiesOnly());
    VERIFY_RESULT(report);
    QCOMPARE(report->lost().size(), 1);
    QCOMPARE(report->lost().first().name, QByteArray("eval"));
}

QTEST_GUILESS_MAIN(CapabilitiesTest)
#include "tst_capabilities.moc"
