// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertmemory.h"
#include "alerts/alertstate.h"
#include "alerts/noticejson.h"
#include "assessment/evidencejson.h"
#include "audit/auditlog.h"
#include "connections/savedconnections.h"
#include "memory/agefile.h"
#include "memory/leadfile.h"
#include "memory/markfile.h"
#include "operations/inspect/savedholder.h"
#include "operations/restore/savedttl.h"
#include "problems/incidentfile.h"
#include "problems/storedservers.h"
#include "recording/lockhistory.h"
#include "support/buildpaths.h"
#include "support/testfiles.h"
#include "watch/holds/holdhistory.h"

#include <QDir>
#include <QJsonDocument>
#include <QTemporaryDir>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// A copy of the files that a release wrote while it recorded, diagnosed and force-released the locks of a master with
/// one replica. 0.6.0 and 0.7.0 ran the same workload, and later releases have only the files that gained fields. The
/// samples must never be rewritten.
struct ReleaseSamples {
    explicit ReleaseSamples(const QString& release)
    {
        const QDir samples(sourceDir("/tests/core/recording/samples/release-") + release);
        for (const QStringList names = samples.entryList(QDir::Files); const QString& name : names)
            QFile::copy(samples.filePath(name), folder.filePath(name));

        entries = audit.entries({}).value_or(QList<AuditEntry>());
        now.wallMs = entries.value(0).atMs + 120'000; // stored memory expires
    }

    [[nodiscard]] QString file(const char* suffix) const
    {
        return folder.filePath(u"server."_s + QLatin1StringView(suffix));
    }

    QTemporaryDir folder;
    AuditLog audit { folder.filePath(u"audit.sqlite"_s) };
    QList<AuditEntry> entries;
    EvidenceMoment now { SteadyTime() + 100h, 0 };
};

void addSampledReleases()
{
    QTest::addColumn<QString>("release");
    QTest::addColumn<bool>("hasReplication");
    QTest::newRow("0.6.0") << u"0.6.0"_s << false;
    QTest::newRow("0.7.0") << u"0.7.0"_s << true;
}

QStringList rulesOfIncidents(const QList<RecordedIncident>& incidents, const QByteArray& key)
{
    QStringList rules;
    for (const RecordedIncident& incident : incidents) {
        if (incident.keys.contains(key))
            rules += incident.rule;
    }
    return rules;
}

QMap<QString, QByteArray> filesIn(const QDir& folder)
{
    QMap<QString, QByteArray> files;
    for (const QStringList names = folder.entryList(QDir::Files | QDir::Hidden); const QString& name : names)
        files.insert(name, fileContents(folder.filePath(name)));
    return files;
}

} // namespace

/// The files that each release wrote still open whole.
class ReleaseSamplesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void readsTheAuditLogOfARelease_data() { addSampledReleases(); }
    void readsTheAuditLogOfARelease();
    void readsTheRecordingOfARelease_data() { addSampledReleases(); }
    void readsTheRecordingOfARelease();
    void readsTheMemoryOfARelease_data() { addSampledReleases(); }
    void readsTheMemoryOfARelease();
    void everyFileOfAReleaseNamesItsServer_data() { addSampledReleases(); }
    void everyFileOfAReleaseNamesItsServer();
    void readsTheFieldsThatRelease070Added();
    void readsTheFieldsThatRelease080Added();
    void readsTheFieldsThatRelease090Added();
    void opensTheJsonStoresWithoutWriting_data();
    void opensTheJsonStoresWithoutWriting();
};

void ReleaseSamplesTest::readsTheAuditLogOfARelease()
{
    QFETCH(QString, release);
    const ReleaseSamples samples(release);
    QVERIFY(samples.audit.verify());

    const QList<AuditEntry>& entries = samples.entries;
    QCOMPARE(entries.size(), 6);
    QCOMPARE(entries[0].key, "lock:orders:42");
    QCOMPARE(entries[0].outcome, u"released"_s);
    QCOMPARE(entries[0].ticket, u"OPS-7"_s);
    QVERIFY(entries[1].batch < 0 && entries[1].batch == entries[2].batch);

    const auto savedValue
        = [&](int index) { return samples.audit.oldValue(entries[index].id).value_or(AuditOldValue()).payload; };
    QVERIFY(savedValue(0).contains("8c5b6a1d0e9f7c3b"));
    const SavedTtl ttl = decodeSavedTtl(savedValue(3)).value_or(SavedTtl());
    QCOMPARE(ttl.token, "0e9f7c3b3f6c1b0e9a7d4e2f8c5b6a1d");
    QCOMPARE(ttl.ttlMs, 7'200'000);
    const SavedHolder holder = decodeSavedHolder(savedValue(4)).value_or(SavedHolder());
    QCOMPARE(holder.elements.size(), size_t(1));
    QCOMPARE(holder.otherDigests, QByteArrayList { elementDigest("5b1f0c52-7c1e-4f0e-9a55-0d6c1b7e2a11") });
}

void ReleaseSamplesTest::readsTheRecordingOfARelease()
{
    QFETCH(QString, release);
    const ReleaseSamples samples(release);
    Result<Recording> recording = Recording::open(samples.file("lockrec"));
    QVERIFY(recording);

    const LockHistory history = historyOf(*recording, {});
    const auto countOf = [&history](const QByteArray& key, HoldEnd ending) {
        return int(std::ranges::count_if(history.intervals,
            [&](const HeldInterval& held) { return history.locks[held.lock].key == key && held.ended == ending; }));
    };
    QCOMPARE(countOf("lock:thumbnail:1", HoldEnd::Released), 3);
    QCOMPARE(countOf("lock:thumbnail:1", HoldEnd::Expired), 1);

    const auto incidents = readIncidents(samples.file("incidents.json")).value_or(QList<RecordedIncident>());
    QVERIFY(rulesOfIncidents(incidents, "lock:invoice:1").contains(u"repeated_expiry"));
    QCOMPARE(rulesOfIncidents(incidents, "lock:export"), QStringList { u"no_handover"_s });

    const AlertState alerts = readAlertState(AlertFiles::beside(samples.file("lockrec"))).value_or(AlertState());
    QStringList firing;
    for (const Notice& notice : alerts.notices) {
        if (notice.state == NoticeState::Firing)
            firing += notice.rule;
    }
    firing.sort();
    QCOMPARE(firing, (QStringList { u"lease-expired"_s, u"nightly"_s }));
}

void ReleaseSamplesTest::readsTheMemoryOfARelease()
{
    QFETCH(QString, release);
    const ReleaseSamples samples(release);

    const StoredAges ages = readAges(samples.file("ages.json"), samples.now).value_or(StoredAges());
    const auto nightly = std::ranges::find(ages.holds, QByteArray("lock:nightly"), &LockRecord::key);
    QVERIFY(nightly != ages.holds.end());
    QCOMPARE(nightly->token, "#12339661");

    const StoredLeads leads = readLeads(samples.file("leads.json"), samples.now.wallMs).value_or(StoredLeads());
    const RememberedLead lead = leads.leads.value(0);
    QCOMPARE(lead.keys, QByteArrayList { "lock:thumbnail:1" });
    QVERIFY(lead.lead.cause == LeadCause::Expiries && lead.lead.count == 1 && lead.lead.total == 4);

    const auto events = readIncidents(samples.file("events.json")).value_or(QList<RecordedIncident>());
    QCOMPARE(rulesOfIncidents(events, "lock:export"), QStringList { u"no_handover"_s });

    const LedgerEntries evidence
        = evidenceFromJson(fileContents(samples.file("evidence.json")), samples.now).value_or(LedgerEntries());
    QCOMPARE(evidence.value({ 0, "lock:export" }).hold.waiterCount, 1);

    HoldHistory holds;
    QVERIFY(holds.addFromJson(fileContents(samples.file("holds.json"))));
    QCOMPARE(holds.usual("lock:thumbnail:1").value_or(HoldHistory::Usual()).holds, 3U);
}

void ReleaseSamplesTest::everyFileOfAReleaseNamesItsServer()
{
    QFETCH(QString, release);
    QFETCH(bool, hasReplication);
    const ReleaseSamples samples(release);
    const ServerIdentity audited = samples.entries.value(0).servers.value(0);
    QCOMPARE(audited.runId.size(), 40);

    QMap<QByteArray, QList<ServerIdentity>> stored { { "audit", { audited } } };
    Recording::open(samples.file("lockrec")).value().visitLastStatuses([&stored](const WatchStatus& status) {
        stored["recording"] = { status.nodes.value(0).identity };
        return true;
    });
    for (const char* suffix : { "incidents.json", "events.json" })
        stored[suffix] = readIncidents(samples.file(suffix)).value().value(0).servers;
    stored["ages"] = readAges(samples.file("ages.json"), samples.now).value().servers;
    stored["leads"] = readLeads(samples.file("leads.json"), samples.now.wallMs).value().servers;
    stored["alerts"] = serversOfAlertMemory(readAlertState(AlertFiles::beside(samples.file("lockrec"))).value().memory);
    const QJsonDocument holds = QJsonDocument::fromJson(fileContents(samples.file("holds.json")));
    stored["holds"] = serversOfStoredJson(holds[u"servers"].toArray());
    const LedgerEntries evidence = evidenceFromJson(fileContents(samples.file("evidence.json")), samples.now).value();
    stored["evidence"] = evidence.value({ 0, "lock:export" }).servers;

    const ServerIdentity promoted { {}, "replica", "promoted", audited.replicationId,
        { .seenMs = samples.now.wallMs, .receivedFrom = 0, .receivedUntil = 1'000'000 } };
    QCOMPARE(stored.size(), 9);
    for (auto file = stored.cbegin(); file != stored.cend(); ++file) {
        const ServerIdentity server = file->value(0);
        QVERIFY2(
            server.runId == audited.runId && server.replicationId == audited.replicationId, file.key().constData());
        // Without a replication state, a promoted replica cannot be told from a copy.
        QVERIFY2(isFailover(server, promoted) == hasReplication, file.key().constData());
    }
}

void ReleaseSamplesTest::readsTheFieldsThatRelease070Added()
{
    const ReleaseSamples samples(u"0.7.0"_s);
    const LedgerEntries evidence = evidenceFromJson(fileContents(samples.file("evidence.json")), samples.now).value();

    const LedgerEntry mail = evidence.value({ 0, "lock:mail:1" });
    const ReplicationState state {
        .seenMs = 1'798'814'595'040, .startedMs = 1'798'814'467'040, .offset = 25'086, .peers = 1
    };
    QVERIFY(mail.servers.value(0).replication == state);
    QCOMPARE(mail.hold.exceededUsualHold, 153ms);
    QCOMPARE(mail.hold.comparedHolds, 40);
    QVERIFY(mail.hold.areTimesOffered == false);
    QCOMPARE(evidence.value({ 0, "lock:export" }).hold.blockedClients.value(0).name, "exporter");
    QVERIFY(evidence.value({ 0, "lock:invoice:1" }).mistakes.value(0).isReleaseUnseen);

    const auto events = readIncidents(samples.file("events.json")).value();
    QCOMPARE(rulesOfIncidents(events, "lock:invoice:1"), QStringList { u"never_released"_s });
}

void ReleaseSamplesTest::readsTheFieldsThatRelease080Added()
{
    const ReleaseSamples samples(u"0.8.0"_s);
    QVERIFY(samples.audit.verify());
    const QByteArray saved = samples.audit.oldValue(samples.entries.value(0).id).value_or(AuditOldValue()).payload;
    const SavedHolder holder = decodeSavedHolder(saved).value_or(SavedHolder());
    QCOMPARE(holder.ttlMs, 597'299);
    QCOMPARE(holder.keyTtlMs, 7'197'300);
    QCOMPARE(holder.elements.at(0).ttlMs, 597'299);

    Result<Recording> recording = Recording::open(samples.file("lockrec"));
    QVERIFY(recording);
    QList<qint32> lengthsMs;
    for (const LockHistory history = historyOf(*recording, {}); const HeldInterval& held : history.intervals) {
        if (history.locks[held.lock].key == "lock:inventory")
            lengthsMs += held.measuredMs;
    }
    QCOMPARE(lengthsMs, (QList<qint32> { 5, 21, 321 }));

    const EvidenceMoment later { samples.now.steady, samples.now.wallMs + 7'200'000 };
    const LedgerEntries evidence = evidenceFromJson(fileContents(samples.file("evidence.json")), later).value();
    QVERIFY(evidence.value({ 0, "lock:nightly" }).hold.isAgeDoubted);
}

void ReleaseSamplesTest::readsTheFieldsThatRelease090Added()
{
    const ReleaseSamples samples(u"0.9.0"_s);
    Result<Recording> recording = Recording::open(samples.file("lockrec"));
    QVERIFY(recording);

    const LockHistory history = historyOf(*recording, {});
    QMap<QString, int> holdsByHost;
    for (const HeldInterval& held : history.intervals) {
        for (const HistoryHolder holder = history.holderOf(held); const OwnerHint& hint : holder.owner) {
            if (hint.name == "traced_host")
                ++holdsByHost[hint.value];
        }
    }
    QCOMPARE(holdsByHost.keys(), (QStringList { u"127.0.1.1"_s, u"127.0.1.2"_s }));
    QCOMPARE(holdsByHost.first() + holdsByHost.last(), 97);

    constexpr qint64 provenUntilMs = 1'798'982'628'258;
    const EvidenceMoment now { samples.now.steady, provenUntilMs + 30'000 };
    const LedgerEntries evidence = evidenceFromJson(fileContents(samples.file("evidence.json")), now).value();
    QVERIFY(evidence.value({ 0, "lock:export" }).hold.provenUntil == now.steady - 30s);

    const TracedClient process = evidence.value({ -1, {} }).processes.value(0);
    QCOMPARE(process.process, u"4f635a54"_s);
    QCOMPARE(process.address, "127.0.1.1:39973");
}

/// These samples are derived: a later build wrote them, and they have only fields that both releases wrote.
void ReleaseSamplesTest::opensTheJsonStoresWithoutWriting_data()
{
    QTest::addColumn<QString>("release");
    QTest::newRow("1.0.0") << u"1.0.0"_s;
    QTest::newRow("1.1.0") << u"1.1.0"_s;
}

void ReleaseSamplesTest::opensTheJsonStoresWithoutWriting()
{
    QFETCH(QString, release);
    const ReleaseSamples samples(release);
    const QMap<QString, QByteArray> before = filesIn(QDir(samples.folder.path()));

    const AlertFiles files = AlertFiles::beside(samples.file("lockrec"));
    const AlertState alerts = readAlertState(files).value();
    QCOMPARE(alerts.notices.size(), 2);
    const QJsonDocument stored = QJsonDocument::fromJson(fileContents(files.state));
    QCOMPARE(alerts.memory, stored[u"memory"].toObject());
    for (qsizetype i = 0; i < alerts.notices.size(); ++i)
        QCOMPARE(QJsonDocument::fromJson(noticeToJson(alerts.notices[i])).object(), stored[u"notices"][i].toObject());
    QCOMPARE(readSilences(files, alerts.savedMs).value().value(0).match, u"lock:report:*"_s);

    const auto incidents = readIncidents(samples.file("incidents.json")).value();
    QCOMPARE(rulesOfIncidents(incidents, "lock:nightly"), QStringList { u"no_handover"_s });
    QVERIFY(rulesOfIncidents(incidents, "lock:invoice:1").contains(u"repeated_expiry"));
    const auto events = readIncidents(samples.file("events.json")).value();
    QVERIFY(rulesOfIncidents(events, "lock:invoice:1").contains(u"repeated_expiry"));

    const StoredAges ages
        = readAges(samples.file("ages.json"), { samples.now.steady, alerts.savedMs + 60'000 }).value();
    QVERIFY(std::ranges::find(ages.holds, QByteArray("lock:nightly"), &LockRecord::key) != ages.holds.end());
    HoldHistory holds;
    QVERIFY(holds.addFromJson(fileContents(samples.file("holds.json"))));
    QCOMPARE(holds.usual("lock:thumbnail:1").value_or(HoldHistory::Usual()).holds, 3U);
    QVERIFY(!holds.toJson().contains("former_group"));

    const SavedConnections book = SavedConnectionsFile(samples.folder.filePath(u"connections.json"_s)).load().value();
    QVERIFY(book.faults.isEmpty() && book.doubts.isEmpty());
    QCOMPARE(book.connections.value(0).uris(), QStringList { u"redis://db-1:6379/0"_s });
    QVERIFY(book.connections.value(0).readOnly);
    QCOMPARE(MarkFile(samples.folder.filePath(u"marks.json"_s)).load().value().value(0).key, "lock:deploy");

    QVERIFY(filesIn(QDir(samples.folder.path())) == before);
}

QTEST_GUILESS_MAIN(ReleaseSamplesTest)
#include "tst_releasesamples.moc"
