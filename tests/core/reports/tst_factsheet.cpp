// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/leadtext.h"
#include "base/text/bytetext.h"
#include "families/familyfilewatcher.h"
#include "reports/diagnosisreport.h"
#include "reports/facts/cardfacts.h"
#include "reports/facts/facttext.h"
#include "reports/facts/rememberedfacts.h"
#include "reports/facts/reportfacts.h"
#include "support/assessedlocks.h"
#include "support/replay/replay.h"
#include "support/tracedcapture.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr const char* sheetToken = "3f9c1b7e5a2d4c6f8e0a1b2c3d4e5f60";

/// One diagnosis on a virtual clock. `lines` are those of a scenario, in which TOKEN stands for `sheetToken`.
Incident diagnosedWithFacts(QByteArray lines, bool isTraced, const QByteArray& argument = {})
{
    const QTemporaryDir folder;
    if (QFile file(folder.filePath(u"one.scenarios"_s)); file.open(QIODevice::WriteOnly))
        file.write("scenario one\n" + lines.replace("TOKEN", sheetToken));
    const replay::Scenario scenario = replay::readScenarios(folder.path()).value(0);
    replay::ModelWorkload workload(scenario, scenario.originMs);
    workload.runUntil(scenario.originMs, [](const QByteArray&) {});

    replay::Replay observer(workload, isTraced);
    if (!argument.isEmpty())
        observer.ask(LockQuery::ofArgument(argument));
    Incident incident { observer.diagnose(), {}, {} };
    if (const std::optional<QueryAnswer>& answer = observer.answer())
        incident.answer = std::make_shared<const QueryAnswer>(*answer);
    incident.facts = observer.facts(incident.diagnosis);
    return incident;
}

QString sheetTerminalText(const Incident& incident) { return incidentToText(incident, false, 0, TextReader::Person); }

QJsonArray sheetsInJson(const Incident& incident)
{
    const QJsonObject document = QJsonDocument::fromJson(incidentToJson(incident)).object();
    return document[u"facts"].toArray();
}

QJsonObject firstSheetInJson(const Incident& incident) { return sheetsInJson(incident).at(0).toObject(); }

QString firstSheetText(const Incident& incident, FactPart part) { return factText(incident.facts.value(0), part); }

/// The fields among `names` that are not null.
QStringList observedSheetFields(const QJsonObject& sheet, QStringList names)
{
    names.removeIf([&sheet](const QString& name) { return sheet.contains(name) && sheet[name].isNull(); });
    return names;
}

QString everySheetFormat(const Incident& incident)
{
    return incidentToText(incident, false) + incidentToText(incident, true)
        + QString::fromUtf8(incidentToJson(incident) + incidentFileContents(incident, u"a.html"_s)
            + incidentFileContents(incident, u"a.md"_s));
}

LockDelta deltaWithCounters(const ErrorCounts& counts)
{
    LockDelta delta;
    delta.status.nodes.emplace_back().errors = counts;
    return delta;
}

LockDelta deltaWithRelease(const QByteArray& key)
{
    LockDelta delta;
    LockEvent& event = delta.events.emplace_back();
    event.kind = LockEventKind::Released;
    event.key = key;
    return delta;
}

} // namespace

class FactSheetTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aHeldLockHasEveryPart();
    void whatWasNotObservedIsNull();
    void aFreeKeyHasItsEndingsAndItsLease();
    void aKeyThatNeverExistedHasASheet();
    void aKeyThatIsNoLockShowsOnlyItsShape();
    void theServersEvictionsAndErrorsAreStated();
    void theOnlyMatchOfANameHasACard();
    void aTerminalShowsWhatDecidesTheCase();
    void aSummaryOfClientsNamesACommandOnce();
    void aLeadHasTheSheetInPlaceOfItsHedges();
    void aBriefReportSaysEachThingOnce_data();
    void aBriefReportSaysEachThingOnce();
    void aShortLeaseHasItsFactsOnlyInTheEvidence();
    void anIncidentTellsEarlierClients();
    void aRecordedHolderIsNotCalledUnknown();
    void aClosedConnectionIsStated();
    void relatedKeysHaveTheirDeadlines();
    void aReadingOfAnotherHoldIsIgnored();
    void anUnconfirmedLockHasNoTtl();
    void aReportHasAtMostThirtySheets();
    void theJournalIsBoundedButKeepsTheNamedKey();
    void loadingAScriptIsNoServerError();
    void refusedProbesAreNoServerErrors();
    void aYoungLockWithoutTtlIsInTheReport();
    void aCountThatMayGrowIsALowerBound();
    void aLeadOnATerminalOmitsSkippedKeys();
    void countersStartAgainAfterAReset();
    void anAnonymousSheetNamesNobody();
    void aLeadAboutSeveralKeysNamesTheirGroup();
    void aScriptOnAFreeKeyIsNoRefusal();
    void lateScriptsAreNoRefusals_data();
    void lateScriptsAreNoRefusals();
    void lockscopeIsNoClientOfAUnixSocket();
    void anOverwrittenTokenWasNotReleased();
    void aStoppedTraceStatesItsLength();
    void aSemaphoreWithoutPermitsIsNotFree();
    void onlyAnUnscannedDatabaseIsWorthChecking();
    void aNamedLockWithoutATtlHasARemedy();
    void aHeldKeyHasTheCardOfItsCurrentHold();
};

void FactSheetTest::aHeldLockHasEveryPart()
{
    const Incident incident = diagnosedWithFacts(
        "worker key=lock:export ttl=12s renew=4s start=1s name=export-1 host=10.0.1.5 token=TOKEN\n"
        "worker key=lock:export ttl=12s retry=200ms start=2s host=10.0.1.7\n"
        "send at=3s every=5s from=10.0.1.9:4000 STRLEN lock:export\n",
        true);
    const QString fingerprint = tokenFingerprint(sheetToken);
    const QJsonObject sheet = firstSheetInJson(incident);
    QCOMPARE(sheet[u"key"].toString(), u"lock:export");
    QCOMPARE(sheet[u"type"].toString(), u"string");
    QCOMPARE(sheet[u"size"].toInt(), 32);
    QCOMPARE(sheet[u"token_fingerprint"].toString(), fingerprint);
    QCOMPARE(sheet[u"lease_ms"].toInt(), 12'000);
    QCOMPARE(sheet[u"holder"][u"liveness"].toString(), u"alive");
    QVERIFY(sheet[u"holder"][u"connected"].toBool());

    // Each value is the same wherever the report has it.
    const Problem& problem = incident.diagnosis.problems.at(0);
    QCOMPARE(sheet[u"ttl_ms"].toInteger(), problem.locks.at(0)->remaining(incident.diagnosis.takenAt).count());
    QCOMPARE(sheet[u"holder"][u"held_ms"].toInteger(), problem.verdict.heldFor.count());
    QCOMPARE(sheet[u"waiters"].toInt(), problem.waiters);

    const QString text = incidentToText(incident, false);
    QVERIFY2(
        text.contains(u"   Stored    string, 32 bytes, token #" + fingerprint + u", expires in "), qPrintable(text));
    QVERIFY2(text.contains(u"   Lease     12.0 s"), qPrintable(text));
    QVERIFY2(text.contains(u"   Holder    export-1 (10.0.1.5:30001) · alive"), qPrintable(text));
    QVERIFY2(text.contains(u"   Clients   10.0.1.7:30002 (connected ") && text.contains(u"SET refused, 5/s"),
        qPrintable(text));
    // No rule understands this command.
    QVERIFY2(text.contains(u"10.0.1.9:4000") && text.contains(u"STRLEN"), qPrintable(text));
    QVERIFY(!sheet[u"accesses"].toArray().isEmpty() && !sheet[u"commands"].toArray().isEmpty());
    QVERIFY(incidentToText(incident, true).contains(QString(u"SET lock:export #" + fingerprint), Qt::CaseInsensitive));
    QVERIFY(!everySheetFormat(incident).contains(QLatin1StringView(sheetToken)));
}

void FactSheetTest::whatWasNotObservedIsNull()
{
    const Incident incident = diagnosedWithFacts(
        "worker key=lock:export acquire=setnx start=-200m dies=-195m token=TOKEN\n", false, "lock:export");
    const QJsonObject sheet = firstSheetInJson(incident);
    QCOMPARE(observedSheetFields(sheet,
                 { u"lease_ms"_s, u"lease_command"_s, u"accesses"_s, u"commands"_s, u"last_holds"_s, u"waiters"_s,
                     u"related_keys"_s, u"ttl_ms"_s }),
        QStringList());
    QCOMPARE(sheet[u"has_ttl"], QJsonValue(false));
    QVERIFY(sheet[u"holder"][u"name"].isNull() && sheet[u"holder"][u"connected"].isNull());
    QVERIFY(sheet[u"holder"][u"last_active_at"].isNull() && sheet[u"server"][u"errors"].isNull());

    const QString brief = incidentToText(incident, false);
    QVERIFY2(brief.contains(u"   Holder    unknown · silent; may still be working\n   Waiters   unknown\n"),
        qPrintable(brief));
    QVERIFY2(
        brief.contains(u"   Held for  unknown (last used 3 h") && brief.contains(u", no TTL\n"), qPrintable(brief));
    QVERIFY2(!brief.contains(u"Clients"), qPrintable(brief));
    QCOMPARE(brief.count(u"Stored"), 1);
    QVERIFY(incidentToText(incident, true).contains(u"   Clients   unknown"));
}

void FactSheetTest::aFreeKeyHasItsEndingsAndItsLease()
{
    const QByteArray lines = "send at=1s SET lock:export TOKEN NX PX 3000\n"
                             "send at=10s SET lock:export 0a1b2c3d4e5f60718293a4b5c6d7e8f9 NX PX 90000\n"
                             "send at=12s DEL lock:export\n";
    for (const bool isTraced : { false, true }) {
        const Incident incident = diagnosedWithFacts(lines, isTraced, "lock:export");
        const QJsonObject sheet = firstSheetInJson(incident);
        QCOMPARE(sheet[u"type"].toString(), u"none");
        QCOMPARE(observedSheetFields(sheet, { u"size"_s, u"ttl_ms"_s, u"has_ttl"_s, u"holder"_s }), QStringList());
        QCOMPARE(sheet[u"last_holds"].toArray().size(), 2);
        QCOMPARE(sheet[u"last_holds"][0][u"ended"].toString(), u"expired");
        QCOMPARE(sheet[u"last_holds"][1][u"held_ms"].toInt(), 2000);
        QCOMPARE(firstSheetText(incident, FactPart::Endings), u"expired after 3.0 s, then released after 2.0 s");
        QCOMPARE(firstSheetText(incident, FactPart::Lease), isTraced ? u"1 m 30 s, granted by SET NX PX"_s : QString());
        QVERIFY(incidentToText(incident, false).contains(u"   Stored    no such key\n"));
        QVERIFY(!everySheetFormat(incident).contains(QLatin1StringView(sheetToken)));
    }
}

void FactSheetTest::aKeyThatNeverExistedHasASheet()
{
    const QString text = incidentToText(diagnosedWithFacts({}, false, "lock:export"), false);
    QVERIFY2(text.contains(u"Facts about lock:export:\n   Stored    no such key"), qPrintable(text));
    QVERIFY2(text.contains(u"   Endings   unknown") && !text.contains(u"Holder"), qPrintable(text));

    // The name of a job is no key.
    QVERIFY(diagnosedWithFacts({}, false, "nightly report").facts.isEmpty());
}

void FactSheetTest::aKeyThatIsNoLockShowsOnlyItsShape()
{
    const QByteArray lines = "send at=-5s SET account:7:balance 48151623\n"
                             "send at=-5s RPUSH account:7:orders secret-order other-order\n"
                             "send at=2s SET account:7:balance 99887766\n"
                             "duration 3s\n";
    const Incident number = diagnosedWithFacts(lines, true, "account:7:balance");
    QCOMPARE(firstSheetText(number, FactPart::Stored), u"string, 8 bytes, a number, no TTL; not recognized as a lock");
    QCOMPARE(observedSheetFields(firstSheetInJson(number), { u"token_fingerprint"_s, u"holder"_s }), QStringList());
    QCOMPARE(firstSheetInJson(number)[u"is_lock"], QJsonValue(false));

    const Incident list = diagnosedWithFacts(lines, true, "account:7:orders");
    QCOMPARE(firstSheetText(list, FactPart::Stored), u"list, 2 elements, no TTL; not recognized as a lock");

    const QString all = everySheetFormat(number) + everySheetFormat(list);
    for (const char* value : { "48151623", "99887766", "secret-order" })
        QVERIFY2(!all.contains(QLatin1StringView(value)) && !all.contains(tokenFingerprint(value)), value);
}

void FactSheetTest::theServersEvictionsAndErrorsAreStated()
{
    const Incident incident = diagnosedWithFacts("worker key=lock:export ttl=5m start=1s\n"
                                                 "send at=-5s !error OOM 40\n"
                                                 "send at=3s !error OOM 2\n"
                                                 "send at=3s !error ERR 1\n"
                                                 "send at=4s !evict lock:export\n",
        false);
    const QJsonObject sheet = firstSheetInJson(incident);
    QCOMPARE(sheet[u"last_holds"][0][u"ended"].toString(), u"evicted");
    QCOMPARE(sheet[u"server"][u"evictions"].toInt(), 1);
    QCOMPARE(sheet[u"server"][u"errors"].toArray(),
        QJsonArray({ QJsonObject { { u"code"_s, u"OOM"_s }, { u"count"_s, 2 } } }));

    const QString text = incidentToText(incident, false);
    QVERIFY2(text.contains(u"   Server    evictions: 1, 2 commands failed with OOM (all keys, in "), qPrintable(text));
}

void FactSheetTest::theOnlyMatchOfANameHasACard()
{
    const QString text = sheetTerminalText(
        diagnosedWithFacts("worker key=lock:weeklyInvoice ttl=12s renew=4s start=1s\n", true, "weekly-invoice"));
    QVERIFY2(text.contains(u"Held  lock:weeklyInvoice\n   Holder "), qPrintable(text));
}

void FactSheetTest::aTerminalShowsWhatDecidesTheCase()
{
    const QString impatient = sheetTerminalText(
        diagnosedWithFacts("worker key=lock:session:7 ttl=30s work=3s pause=17s start=7s\n"
                           "worker key=lock:session:7 ttl=30s work=1s retry=50ms patience=300ms pause=20s start=8s\n",
            true));
    QVERIFY2(impatient.contains(u"   Endings ") && impatient.contains(u"released after"), qPrintable(impatient));

    const QString persisted = sheetTerminalText(
        diagnosedWithFacts("send at=-90m HINCRBY lock:import 8743c9c0-0795-4907-87fd-6c719a6b4586:1 1\n", true));
    QVERIFY2(persisted.contains(u"This library always sets a TTL"), qPrintable(persisted));
}

void FactSheetTest::aSummaryOfClientsNamesACommandOnce()
{
    KeyActivity activity;
    for (const QString& command : { u"HDEL"_s, u"HMGET"_s, u"HSET"_s, u"HSETNX"_s, u"HDEL"_s }) {
        KeyAccess& access = activity.accesses.emplace_back();
        access.command = command;
        access.count = 1;
    }
    activity.accesses.last().outcomes.back() = 1;

    FactSheet sheet;
    sheet.activity = activity;
    const QString text = factText(sheet, FactPart::Clients);
    QVERIFY2(text.count(u"HDEL") == 1 && text.contains(u"also HSETNX"), qPrintable(text));
}

void FactSheetTest::aLeadHasTheSheetInPlaceOfItsHedges()
{
    const Incident incident = diagnosedWithFacts("worker key=lock:export ttl=240m start=-90m dies=-80m\n", false);
    const QString text = incidentToText(incident, false);
    QVERIFY2(text.contains(u"1. Unverified  lock:export") && text.contains(u"   Stored    string"), qPrintable(text));
    QCOMPARE(sheetTerminalText(incident).count(u"2 h 29 m"), 1);
    QVERIFY(!text.contains(u"However") && incidentToText(incident, true).contains(u"However"));
}

void FactSheetTest::aBriefReportSaysEachThingOnce_data()
{
    QTest::addColumn<QByteArray>("lines");
    QTest::addColumn<int>("mostWords");
    QTest::newRow("lead") << QByteArray("worker key=lock:export ttl=240m start=-90m dies=-80m\n") << 70;
    QTest::newRow("abandoned") << QByteArray("worker key=lock:export acquire=setnx start=-200m dies=-195m\n") << 100;
    QTest::newRow("blocking") << QByteArray("worker key=lock:export ttl=12s renew=4s start=1s\n"
                                            "worker key=lock:export ttl=12s retry=200ms start=2s\n")
                              << 100;
}

void FactSheetTest::aBriefReportSaysEachThingOnce()
{
    QFETCH(QByteArray, lines);
    QFETCH(int, mostWords);
    const QString text = sheetTerminalText(diagnosedWithFacts(lines, true));

    // The steps of a hold are a table, and have their own limit.
    const QString prose = QString(text).remove(QRegularExpression(uR"(\n +(Hold +)?(\+\d|before  ).*)"_s));
    const qsizetype words = QString(prose).replace(standardFamilyFile(), u"FILE"_s).simplified().split(u' ').size();
    QVERIFY2(words <= mostWords, qPrintable(u"%1 words:\n%2"_s.arg(words).arg(text)));
}

void FactSheetTest::aShortLeaseHasItsFactsOnlyInTheEvidence()
{
    const QByteArray late = "worker key=lock:export ttl=8s work=12s start=1s\n";
    const Incident incident = diagnosedWithFacts(late + "worker key=lock:export ttl=8s start=10s\n", true);
    const QString brief = sheetTerminalText(incident);
    QVERIFY2(brief.contains(u"acquired, TTL 8.0 s") && brief.contains(u"expired"), qPrintable(brief));
    QVERIFY2(!brief.contains(u"   Lease") && !brief.contains(u"   Endings"), qPrintable(brief));

    const QString full = incidentToText(incident, true);
    QVERIFY2(full.contains(u"   Lease     8.0 s") && full.contains(u"   Endings   expired"), qPrintable(full));

    // The next holder has another TTL.
    const QString raised
        = incidentToText(diagnosedWithFacts(late + "worker key=lock:export ttl=50s start=10s\n", true), false);
    QVERIFY2(raised.contains(u"the TTL was 8.0 s.") && raised.contains(u"   Lease     50.0 s"), qPrintable(raised));
}

void FactSheetTest::anIncidentTellsEarlierClients()
{
    TracedClient client;
    RecordedIncident incident;
    incident.keys = { "lock:a" };
    client.name = "export-2";
    incident.waiterClients = { client };
    client.name = "export-1";
    incident.holds = { { .key = "lock:a", .client = client, .ending = HoldEnd::Expired, .endedMs = 1000 } };
    Problem problem;
    problem.remembered = std::make_shared<const RecordedIncident>(incident);

    const RememberedFacts facts = rememberedFactsOf({ .key = "lock:a" }, {}, { problem });
    const QString clients = rememberedClientsText(facts);
    QVERIFY2(clients.startsWith(u"earlier holders: probably export-1") && clients.contains(u"incidents: export-2"),
        qPrintable(clients));
    const FactSheet sheet { .takenAtMs = 601'000, .lastHolds = facts.lastHolds };
    QCOMPARE(factText(sheet, FactPart::Endings), u"expired; the last hold ended 10 m 00 s ago");

    for (const FactSheet& other : { FactSheet { "lock:a", 1 }, FactSheet { "lock:b", 0 } })
        QVERIFY(rememberedClientsText(rememberedFactsOf(other, {}, { problem })).isEmpty());
}

void FactSheetTest::aRecordedHolderIsNotCalledUnknown()
{
    AssessedLocks locks;
    locks.put("lock:a", sheetToken, 30'000);
    Problem problem;
    problem.keys = { "lock:a" };
    problem.kind = ProblemKind::Blocking;
    problem.rule = Rule::NoHandover;
    problem.severity = TraceSeverity::Warning;
    problem.locks = { SharedLock(locks.shown("lock:a")) };
    const auto textWith = [&](const RecordedIncident& recorded) {
        problem.remembered = std::make_shared<const RecordedIncident>(recorded);
        Incident incident { locks.diagnose(nullptr), {}, {} };
        incident.diagnosis.problems = { problem };
        return incidentToText(incident, false);
    };

    RecordedIncident recorded;
    recorded.keys = problem.keys;
    const QString bare = textWith(recorded);
    QVERIFY2(bare.contains(u"Holder    unknown") && bare.contains(u"Waiters   unknown"), qPrintable(bare));

    TracedClient client;
    client.name = "export-1";
    recorded.holds = { { .key = "lock:a", .client = client } };
    recorded.waiters = 2;
    const QString known = textWith(recorded);
    QVERIFY2(known.contains(u"export-1") && known.count(u"   Waiters") == 1, qPrintable(known));
    QVERIFY2(!known.contains(u"Holder    unknown") && !known.contains(u"Waiters   unknown"), qPrintable(known));
}

void FactSheetTest::aClosedConnectionIsStated()
{
    const Incident incident = diagnosedWithFacts(
        "worker key=lock:export ttl=10m start=1s dies=5s name=export-1 host=10.0.1.5\n", true, "lock:export");
    QCOMPARE(firstSheetInJson(incident)[u"holder"][u"connected"], QJsonValue(false));
    const QString holder = sheetCard(incident.facts.value(0), {}).fact(CardFact::Holder).line();
    QVERIFY2(holder.startsWith(u"export-1 (10.0.1.5:30001) · connection closed; "), qPrintable(holder));
}

void FactSheetTest::relatedKeysHaveTheirDeadlines()
{
    LockInspection seen;
    seen.key = "lock:a";
    seen.exists = true;
    seen.type = "hash";
    seen.elements = 3;
    seen.at = SteadyTime(1h);
    seen.auxiliary = { { "queue:a", {}, "list", -1 }, { "timeouts:a", {}, "zset", 30'000 } };

    const FactSheet sheet = factSheetOf({ .key = "lock:a", .now = { seen.at + 10s, 1 }, .reading = &seen });
    QCOMPARE(factText(sheet, FactPart::Related), u"queue:a (list, no TTL); timeouts:a (zset, expires in 20 s)");
}

void FactSheetTest::aReadingOfAnotherHoldIsIgnored()
{
    LockRecord lock;
    lock.key = "lock:a";
    lock.token = sheetToken;
    LockInspection seen;
    seen.key = lock.key;
    seen.exists = seen.hasToken = true;
    seen.type = "string";
    seen.token = "another";
    seen.valueBytes = seen.token.size();
    seen.ttlMs = 5000;

    const std::optional<StoredFacts> stored = factSheetOf({ .key = lock.key, .lock = &lock, .reading = &seen }).stored;
    QVERIFY(stored && stored->type == "string" && !stored->size && !stored->ttlMs);
}

void FactSheetTest::anUnconfirmedLockHasNoTtl()
{
    LockRecord lock;
    lock.key = "lock:a";
    lock.token = sheetToken;
    lock.state = LockState::Stale;
    lock.deadline = SteadyTime(1min);

    const Incident incident {
        .diagnosis = {}, .server = {}, .target = {}, .facts = { factSheetOf({ .key = lock.key, .lock = &lock }) }
    };
    QVERIFY(firstSheetText(incident, FactPart::Stored).contains(u"unconfirmed"));
    QCOMPARE(observedSheetFields(firstSheetInJson(incident), { u"ttl_ms"_s, u"has_ttl"_s }), QStringList());
}

void FactSheetTest::aReportHasAtMostThirtySheets()
{
    QByteArray lines = "worker key=lock:job:999 acquire=setnx start=-200m dies=-195m\n";
    for (int i = 0; i < 60; ++i)
        lines += "send at=-1s SET lock:job:" + QByteArray::number(i) + " TOKEN NX PX 600000\n";

    const Incident incident = diagnosedWithFacts(lines, false, "lock:job:*");
    QCOMPARE(sheetsInJson(incident).size(), mostFactSheets);
    // The matches must leave room for the key of the problem.
    QCOMPARE(incident.diagnosis.problems.size(), 1);
    QVERIFY(findFactSheet(incident.facts, 0, "lock:job:999"));
}

void FactSheetTest::theJournalIsBoundedButKeepsTheNamedKey()
{
    KeyJournal journal;
    journal.pin("lock:named");
    journal.take(deltaWithRelease("lock:named"));
    journal.take(deltaWithRelease("lock:early"));
    for (qsizetype i = 0; i < 3 * KeyJournal::leastKeys; ++i) {
        journal.take(deltaWithRelease("lock:job:" + QByteArray::number(i)));
        if (i % 1000 == 0)
            journal.take(deltaWithRelease("lock:regular"));
    }

    QCOMPARE(journal.lastHolds(0, "lock:named").size(), 1);
    QCOMPARE(journal.lastHolds(0, "lock:regular").size(), mostEndedHolds);
    QVERIFY(journal.lastHolds(0, "lock:early").isEmpty());
    QVERIFY(journal.lastHolds(1, "lock:named").isEmpty());
}

void FactSheetTest::loadingAScriptIsNoServerError()
{
    KeyJournal journal;
    journal.take(deltaWithCounters({ 100, {}, 3, 0 }));
    journal.take(deltaWithCounters({ 105, { { "NOSCRIPT", 1 } }, 4, 0 }));
    QVERIFY(journal.serverEvents().value_or(ServerEvents()).errors.isEmpty());

    journal.take(deltaWithCounters({ 110, { { "NOSCRIPT", 9 } }, 4, 0 }));
    QCOMPARE(journal.serverEvents().value_or(ServerEvents()).errors.value("NOSCRIPT"), 9);
}

void FactSheetTest::refusedProbesAreNoServerErrors()
{
    const auto counted = [](const QByteArray& code, const QList<qint64>& counts) {
        KeyJournal journal;
        for (qsizetype i = 0; i < counts.size(); ++i)
            journal.take(deltaWithCounters({ 100 + 5 * i, { { code, counts.at(i) } }, 0, 0 }));
        return journal.serverEvents().value_or(ServerEvents()).errors.value(code);
    };
    for (const char* code : { "ERR", "NOPERM" }) {
        QCOMPARE(counted(code, { 3, 9, 9, 9 }), 0); // another Lockscope command has started
        QCOMPARE(counted(code, { 3, 4, 3, 2, 3 }), 0); // replies were in transit
        QCOMPARE(counted(code, { 3, 13, 13, 23 }), 20);
        QCOMPARE(counted(code, { 300, 0, 10, 20 }), 20); // CONFIG RESETSTAT
    }
}

void FactSheetTest::aYoungLockWithoutTtlIsInTheReport()
{
    const Incident incident = diagnosedWithFacts("send at=-90m SET lock:import TOKEN NX\n"
                                                 "send at=-3s SET lock:export TOKEN NX\n",
        false);
    QCOMPARE(std::ssize(incident.diagnosis.youngWithoutTtl), 1);
    const QString text = sheetTerminalText(incident);
    QVERIFY2(text.contains(u"lock:export"), qPrintable(text));
}

void FactSheetTest::aCountThatMayGrowIsALowerBound()
{
    const QByteArray old = "send at=-90m SET lock:job:1 TOKEN NX\nsend at=-90m SET lock:job:2 TOKEN NX\n";
    for (const bool isComplete : { true, false }) {
        const QByteArray young = isComplete ? "" : "send at=-3s SET lock:job:3 TOKEN NX\n";
        const Incident incident = diagnosedWithFacts(old + young, false);
        QCOMPARE(std::ssize(incident.diagnosis.problems), 1);
        QCOMPARE(incident.diagnosis.problems.front().isKeyCountExact, isComplete);
    }
}

void FactSheetTest::aLeadOnATerminalOmitsSkippedKeys()
{
    Incident incident = diagnosedWithFacts("worker key=lock:export ttl=240m start=-90m dies=-80m\n", false);
    incident.diagnosis.coverage = Coverage::complete();
    incident.diagnosis.coverage.add({ BlindSpot::Kind::SampledKeys, u"9 keys were skipped"_s, false });

    QVERIFY(!sheetTerminalText(incident).contains(u"were skipped"));
    QVERIFY(incidentToText(incident, true, 0, TextReader::Person).contains(u"were skipped"));
    QVERIFY(incidentToText(incident, false, 0, TextReader::Script).contains(u"were skipped"));
}

void FactSheetTest::countersStartAgainAfterAReset()
{
    KeyJournal journal;
    journal.take(deltaWithCounters({ 100, { { "OOM", 7 } }, 0, 50 }));
    QVERIFY(!journal.serverEvents());
    journal.take(deltaWithCounters({ 105, { { "OOM", 8 } }, 0, 53 }));
    QCOMPARE(journal.serverEvents().value_or(ServerEvents()).evictions, 3);

    journal.take(deltaWithCounters({ 110, {}, 0, 0 }));
    QVERIFY(!journal.serverEvents());

    // A server that does not count evictions has not had 0 of them.
    KeyJournal uncounted;
    uncounted.take(deltaWithCounters({ 100, {}, 0, -1 }));
    uncounted.take(deltaWithCounters({ 105, {}, 0, -1 }));
    const std::optional<ServerEvents> events = uncounted.serverEvents();
    QVERIFY(events && !events->evictions);
}

void FactSheetTest::anAnonymousSheetNamesNobody()
{
    const Incident incident = diagnosedWithFacts(
        "worker key=lock:export ttl=12s renew=4s start=1s name=export-1 host=10.0.1.5 token=TOKEN\n"
        "worker key=lock:export ttl=12s retry=200ms start=2s host=10.0.1.7\n",
        true);
    QString text;
    for (const QList<FactLine> lines = factLines(anonymousFacts(incident.facts.value(0)), FactDetail::Full);
         const FactLine& line : lines)
        text += line.text + u'\n';
    QVERIFY2(text.contains(u"32 bytes") && !text.contains(u"export-1") && !text.contains(u"10.0.1.")
            && !text.contains(tokenFingerprint(sheetToken)),
        qPrintable(text));
}

void FactSheetTest::aLeadAboutSeveralKeysNamesTheirGroup()
{
    GroupSummary lead;
    lead.pattern = "bull:mail:4:lock";
    lead.glob = "bull:mail:*:lock";
    lead.keys = { "bull:mail:3:lock", "bull:mail:2:lock" };
    lead.lead.cause = LeadCause::JobFailed;
    QCOMPARE(leadText(lead, {}).subject, u"bull:mail:*:lock");
}

void FactSheetTest::aScriptOnAFreeKeyIsNoRefusal()
{
    const Incident incident
        = diagnosedWithFacts("send at=5s from=10.0.0.2:1 EVALSHA aaaa 2 lock:export stalled TOKEN 30000\n"
                             "send at=5s from=lua GET lock:export\n",
            true, "lock:export");
    const QString text = incidentToText(incident, true);
    QVERIFY2(text.contains(u"no effect") && !text.contains(u"last seen held"), qPrintable(text));
    QCOMPARE(std::ranges::count(incident.answer->story, StoryStep::Refused, &StoryEvent::step), 0);

    TraceReport trace;
    trace.story = { { .step = StoryStep::Refused, .atMs = 1000, .key = "lock:export" } };
    QueryMatcher matcher(LockQuery::ofArgument("lock:export"));
    matcher.take(trace);
    QCOMPARE(matcher.matches().value(0).lastHeldMs, 0);
}

void FactSheetTest::lateScriptsAreNoRefusals_data()
{
    QTest::addColumn<bool>("isReadFirst");
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<int>("refusals");
    QTest::newRow("known to be free") << true << QByteArray() << 0;
    QTest::newRow("found to be free") << false << QByteArray() << 0;
    QTest::newRow("known to be held") << true << QByteArray(sheetToken) << 4;
    QTest::newRow("found to be held") << false << QByteArray(sheetToken) << 4;
}

/// The first script may be a renewal in any state, so it counts only once the second has been refused.
void FactSheetTest::lateScriptsAreNoRefusals()
{
    QFETCH(bool, isReadFirst);
    QFETCH(QByteArray, value);
    QFETCH(int, refusals);
    TracedCapture capture(u"node"_s);
    capture.node().addSeed({ "lock:export", 0, KeyType::String });
    if (isReadFirst)
        capture.read("lock:export", value);
    for (int i = 0; i < 4; ++i, capture.wait(100)) {
        capture.script(TracedCapture::client(1), { "lock:export", "stalled" }, { TracedCapture::token(1), "30000" },
            { { "GET", "lock:export" }, { "SISMEMBER", "stalled", "7" } });
    }
    capture.read("lock:export", value);

    const TraceReport report = capture.report();
    QCOMPARE(report.groups.value(0).refusals, refusals);
    // The chronicle shows each waiter as refused.
    QCOMPARE(capture.lock("lock:export").waiters.isEmpty(), refusals == 0);
}

void FactSheetTest::lockscopeIsNoClientOfAUnixSocket()
{
    const auto sheetAfter = [](const QList<QByteArrayList>& commands) {
        TracedCapture capture(u"node"_s);
        capture.read("lock:a", sheetToken);
        capture.command("unix:/tmp/redis.sock", { "PING", "lockscope-trace:0123:1" });
        for (const QByteArrayList& words : commands)
            capture.command("unix:/tmp/redis.sock", words);
        const TraceReport trace = capture.report();
        return factSheetOf({ .key = "lock:a", .trace = &trace });
    };
    const QList<QByteArrayList> own { { "TYPE", "lock:a" }, { "OBJECT", "IDLETIME", "lock:a" },
        { "GETRANGE", "lock:a", "0", "255" }, { "PTTL", "lock:a" } };
    QCOMPARE(std::ranges::count(factLines(sheetAfter(own), FactDetail::Brief), FactPart::Clients, &FactLine::part), 0);

    const QString clients
        = factText(sheetAfter(own + QList<QByteArrayList> { { "SET", "lock:a", TracedCapture::token(2), "NX" } }),
            FactPart::Clients);
    QVERIFY2(clients.endsWith(u": SET refused; reads that may be Lockscope's own are not listed")
            && !clients.contains(u"PTTL"),
        qPrintable(clients));
}

void FactSheetTest::anOverwrittenTokenWasNotReleased()
{
    LockDelta delta = deltaWithRelease("price:7");
    delta.events.front().certain = false;
    KeyJournal journal;
    journal.take(delta);
    const auto endings = [&journal](const TraceReport* trace) {
        return factText(factSheetOf({ .key = "price:7", .trace = trace, .journal = &journal }), FactPart::Endings);
    };
    QVERIFY(endings(nullptr).startsWith(u"probably released"));

    TraceReport trace;
    TraceFinding& finding = trace.findings.emplace_back();
    finding.kind = TraceFinding::Kind::LostLock;
    finding.keys = { "price:7" };
    QVERIFY2(endings(&trace).startsWith(u"ended"), qPrintable(endings(&trace)));
}

void FactSheetTest::aStoppedTraceStatesItsLength()
{
    AssessedLocks locks;
    ObservationPeriod period(45s, locks.clock);
    locks.put("lock:a", sheetToken, 600'000);
    LockDelta delta;
    delta.changed = { locks.shown("lock:a") };
    period.take(delta);

    TraceReport trace = locks.report({ locks.traced("lock:a", 1000, 0) });
    trace.durationMs = 3000;
    trace.setStop(TraceStop::Memory, u"The server has too little free memory."_s);
    period.take(trace);
    locks.clock.advance(45s);

    const QString text = incidentToText({ period.report(), {}, {} }, false);
    QVERIFY2(text.contains(u"Observation: 45 s, but only 3 s with MONITOR."), qPrintable(text));

    const QJsonObject json = QJsonDocument::fromJson(incidentToJson({ period.report(), {}, {} })).object();
    QCOMPARE(json[u"traced_ms"].toInt(), 3000);
    QCOMPARE(
        std::ranges::count(period.report().coverage.blindSpots(), BlindSpot::Kind::TraceStopped, &BlindSpot::kind), 1);
}

void FactSheetTest::aSemaphoreWithoutPermitsIsNotFree()
{
    for (const bool isSemaphore : { true, false }) {
        AssessedLocks locks;
        TracedLock lock = locks.traced("partner-token", 0, 0);
        lock.state = TracedLock::State::Free;
        lock.queuedWhileFreeMs = 5000;
        lock.isExhaustedCounter = isSemaphore;
        const TraceReport trace = locks.report({ lock });
        ProblemReport report = locks.finder.diagnose(&trace, locks.now());
        addGroupResults(report, locks.finder, {}, &trace);

        const QString text = incidentToText({ report, {}, {} }, false);
        QVERIFY2(text.contains(isSemaphore ? u"has no permits" : u"had become free"), qPrintable(text));
        QCOMPARE(report.groups.at(0).lead.lacksPermits, isSemaphore);
    }
}

void FactSheetTest::onlyAnUnscannedDatabaseIsWorthChecking()
{
    Incident incident = diagnosedWithFacts({}, false);
    QVERIFY(!incidentToText(incident, false).contains(u"database"));
    BlindSpot otherDatabase { BlindSpot::Kind::DatabasesLeftOut, u"1 database was not scanned"_s };
    otherDatabase.couldChangeAnswer = false;
    incident.diagnosis.coverage.add(otherDatabase);
    QVERIFY(incidentToText(incident, false).contains(u"1 database was not scanned"));
}

void FactSheetTest::aNamedLockWithoutATtlHasARemedy()
{
    Incident incident
        = diagnosedWithFacts("send at=-20s from=10.0.0.1:1 SET lock:export TOKEN NX\n"
                             "send at=20s from=10.0.0.2:1 SET lock:export 0a1b2c3d4e5f60718293a4b5c6d7e8f9 NX\n"
                             "duration 30s\n",
            true, "lock:export");
    incident.target.diagnosedKey = "lock:export";
    const QString text = incidentToText(incident, false);
    QVERIFY2(text.contains(u"remove the lock with force-release"), qPrintable(text));
}

void FactSheetTest::aHeldKeyHasTheCardOfItsCurrentHold()
{
    const Incident incident = diagnosedWithFacts("worker key=lock:sync ttl=60s start=1s work=22s name=first\n"
                                                 "worker key=lock:sync ttl=60s start=5s count=4 stagger=5s\n"
                                                 "worker key=lock:sync ttl=60s start=24s name=second\n"
                                                 "duration 30s\n",
        true, "lock:sync");
    const QString text = sheetTerminalText(incident);
    QVERIFY2(text.contains(u"Holder    second") && text.contains(u"Earlier   first"), qPrintable(text));
    QVERIFY2(text.contains(u"the lock is held again"), qPrintable(text));
}

QTEST_GUILESS_MAIN(FactSheetTest)
#include "tst_factsheet.moc"
