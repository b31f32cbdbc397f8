// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/serverprofile.h"

using namespace lockscope;

namespace {

void addServerProfileRows()
{
    QTest::addColumn<ServerProfile>("profile");
    QTest::newRow("managed") << ServerProfile::Managed;
    QTest::newRow("no-monitor") << ServerProfile::NoMonitor;
    QTest::newRow("serverless") << ServerProfile::Serverless;
    QTest::newRow("full") << ServerProfile::Full;
    QTest::newRow("busy") << ServerProfile::Busy;
}

CliResult runOnProfile(ProfileFixture& fixture, const QByteArray& line)
{
    return fixture.cli.run(QString::fromLatin1(line).split(u' '));
}

} // namespace

class ServerProfilesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void acquiresListsReleasesAndRestores_data() { addServerProfileRows(); }
    void acquiresListsReleasesAndRestores();
    void doctorSuggestsOnlyAllowedCommands_data() { addServerProfileRows(); }
    void doctorSuggestsOnlyAllowedCommands();
    void diagnosisTracesOrSaysWhyNot_data() { addServerProfileRows(); }
    void diagnosisTracesOrSaysWhyNot();
};

void ServerProfilesTest::acquiresListsReleasesAndRestores()
{
    QFETCH(ServerProfile, profile);
    // Sampled LRU can evict a new key. This policy takes the cache entries first if the lock outlives them.
    ProfileFixture fixture(cliPath(), profile, QStringLiteral("--maxmemory-policy volatile-ttl"));
    const QByteArray token = "5d41402abc4b2a76b9719d911017c592";

    const CliResult acquired = runOnProfile(fixture, "acquire lock:invoice --ttl 48h --token " + token);
    QVERIFY2(acquired.status == 0, acquired.err.constData());
    QCOMPARE(fixture.client.run({ "GET", "lock:invoice" }).text, token);

    const CliResult listed = runOnProfile(fixture, "list --json");
    QCOMPARE(listed.json().value(u"locks").toArray().size(), 1);
    QCOMPARE(tracedEntry(listed, "locks", "key", "lock:invoice").value(u"token").toString().toLatin1(), token);

    const CliResult released
        = runOnProfile(fixture, "force-release lock:invoice --yes --json --reason test --expect-token " + token);
    QVERIFY2(released.status == 0, released.err.constData());
    QCOMPARE(fixture.client.run({ "EXISTS", "lock:invoice" }).number, 0);

    const int auditId = tracedEntry(released, "results", "key", "lock:invoice").value(u"audit_id").toInt();
    const CliResult restored = runOnProfile(fixture, "restore --yes --reason test " + QByteArray::number(auditId));
    QVERIFY2(restored.status == 0, restored.err.constData());
    QCOMPARE(fixture.client.run({ "GET", "lock:invoice" }).text, token);
    QVERIFY(fixture.client.run({ "PTTL", "lock:invoice" }).number > 0);
}

void ServerProfilesTest::doctorSuggestsOnlyAllowedCommands()
{
    QFETCH(ServerProfile, profile);
    ProfileFixture fixture(cliPath(), profile);
    const CliResult result = runOnProfile(fixture, "doctor --json");

    const QStringList blocked = blockedCommandsOf(profile);
    for (const QJsonArray findings = result.json().value(u"findings").toArray(); const QJsonValue& finding : findings) {
        for (const QJsonArray commands = finding[u"commands"].toArray(); const QJsonValue& command : commands)
            QVERIFY2(!blocked.contains(command.toString().section(u' ', 0, 0)), qPrintable(command.toString()));
        QVERIFY2(!finding[u"mend"].toString().contains(u"CONFIG SET"), qPrintable(finding[u"mend"].toString()));
    }
    const QString remedy = tracedEntry(result, "findings", "check", "eviction").value(u"mend").toString();
    QVERIFY2(remedy.contains(u"maxmemory-policy noeviction"), result.out.constData());
}

void ServerProfilesTest::diagnosisTracesOrSaysWhyNot()
{
    QFETCH(ServerProfile, profile);
    ProfileFixture fixture(cliPath(), profile);
    const CliResult result = runOnProfile(fixture, "diagnose lock:invoice --yes --json --duration 1s");

    const bool hasMonitor = !blockedCommandsOf(profile).contains(u"MONITOR");
    const QString refusal = result.json().value(u"trace_refusal").toString();
    QVERIFY2(result.json().value(u"traced") == hasMonitor, QByteArray(result.out + result.err).constData());
    QVERIFY2(hasMonitor ? refusal.isEmpty() : refusal.contains(u"MONITOR"), qPrintable(refusal));
    QCOMPARE(result.err.contains("evict keys, including held locks"), profile == ServerProfile::Full);
    QCOMPARE(fixture.rejectedWrites(), 0);
}

QTEST_GUILESS_MAIN(ServerProfilesTest)
#include "tst_serverprofiles.moc"
