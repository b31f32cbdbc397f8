// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/card/groupcard.h"
#include "assessment/card/lockcard.h"
#include "assessment/card/lockverdict.h"
#include "assessment/closedhosts.h"
#include "assessment/commoncause.h"
#include "assessment/ledger/earlierholders.h"
#include "assessment/problemtext.h"
#include "assessment/results/urgency.h"
#include "locks/evidence/connectionlog.h"
#include "operations/release/batchholders.h"
#include "problemlines/problemcells.h"
#include "problems/incidentvalues.h"
#include "support/assessedlocks.h"
#include "table/lockfilter.h"

#include <QRegularExpression>
#include <QTest>

#include <numeric>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace lockscope {

namespace {

constexpr Milliseconds longLease = 30min;
constexpr Milliseconds usualPeriod = 20s;

/// Locks that a watch has seen renewed, with the rhythms that it would report.
struct RenewedLocks : AssessedLocks {
    /// The last of these renewal intervals ended `ago`. A reading has found no renewal since.
    void putRenewed(const QByteArray& key, Milliseconds ago, const QList<Milliseconds>& intervals)
    {
        SteadyTime at = clock.now() - ago - std::accumulate(intervals.begin(), intervals.end(), 0ms);
        LockRecord& lock = put(key, "7f9c2ba4e88f827d6160" + key.toHex(), (longLease - ago).count());
        lock.firstSeen = at;
        lock.lease = longLease;
        lock.renewals = quint16(intervals.size() + 1);

        auto rhythm = rhythmWithBeat(nullptr, { at, 1, qint32(longLease.count()) }, false);
        for (const Milliseconds interval : intervals)
            rhythm = rhythmWithBeat(rhythm.get(), { at += interval, 1, qint32(longLease.count()) }, false);
        RenewalRhythm read = *(rhythmSeenUntil(*rhythm, clock.now()) ? rhythmSeenUntil(*rhythm, clock.now()) : rhythm);
        if (ago > silenceOf(Milliseconds(read.periodMs)))
            read.silentAfter = read.lastBeat;
        lock.extras.set(&LockExtras::rhythm, std::make_shared<const RenewalRhythm>(read));
    }
    void putSteady(const QByteArray& key, Milliseconds ago, Milliseconds period = usualPeriod)
    {
        putRenewed(key, ago, QList<Milliseconds>(4, period));
    }

    /// The number of locks of each warning.
    [[nodiscard]] QList<qsizetype> warnings()
    {
        for (int round = 0; round < 2; ++round) {
            clock.advance(1s);
            publish();
        }
        QList<qsizetype> sizes;
        const ProblemReport report = diagnose(nullptr);
        for (const Problem& problem : report.problems) {
            if (problem.severity != TraceSeverity::Info)
                sizes += problem.keys.size();
        }
        return sizes;
    }
};

/// Three workers that renew ten locks each every 10 s, beside 30 other hosts. The clients are listed every 5 s.
struct ListedFleet : RenewedLocks {
    static constexpr Milliseconds period = 10s;

    ListedFleet()
    {
        connectTo("server");
        for (int worker = 21; worker <= 23; ++worker)
            open(workerHost(worker));
        for (int other = 0; other < 30; ++other)
            open("10.0.9." + QByteArray::number(other));
        open("10.0.0.5", "lockscope-watch");
        run(60s);
    }

    static QByteArray workerHost(int worker) { return "10.0.4." + QByteArray::number(worker); }
    static QByteArray keyOf(int shard) { return "mutex:shard:" + QByteArray::number(shard); }

    void open(const QByteArray& host, const QByteArray& name = {})
    {
        ++lastId;
        clients.push_back({ host + ':' + QByteArray::number(lastId), name, lastId, "eval", 0, 1 });
    }
    void close(const QByteArray& host)
    {
        std::erase_if(clients, [&](const ServerClient& one) { return hostOfClientAddress(one.address) == host; });
    }
    void replace(const QByteArray& host)
    {
        close(host);
        open(host);
    }
    void run(Milliseconds length)
    {
        for (const SteadyTime end = clock.now() + length; clock.now() < end;) {
            clock.advance(5s);
            for (ServerClient& client : clients)
                client.ageSeconds += 5;
            log.take(isListed ? clients : std::vector<ServerClient>(), clock.now(), now().wallMs);
            status.nodes.first().connections = log.history();
            publish();
        }
    }
    /// Lists the locks of a worker whose last renewal was at that time.
    void putStopped(SteadyTime lastRenewal)
    {
        for (int shard = 0; shard < 10; ++shard)
            putSteady(keyOf(shard), std::chrono::round<Milliseconds>(clock.now() - lastRenewal), period);
    }
    /// Lets a trace identify the holder of the first lock, which renews it now.
    void traceHolder(const QByteArray& host, const QByteArray& waiterHost = {})
    {
        putSteady(keyOf(0), 0s, period);
        publish();
        TracedLock lock = renewedBy(traced(keyOf(0), 30'000, waiterHost.isEmpty() ? 0 : 1), {}, 0);
        lock.holders.first().client.address = host + ":40000";
        lock.holders.first().isConnected = true;
        if (!waiterHost.isEmpty())
            lock.waiters.first().client.address = waiterHost + ":40001";
        ledger.add(report({ lock }));
        publish();
    }
    /// A reading finds that the first lock has not been renewed.
    void readFirstLock()
    {
        LockRecord& lock = edit(keyOf(0));
        RenewalRhythm rhythm = *rhythmSeenUntil(*lock.extras->rhythm, clock.now());
        rhythm.silentAfter = rhythm.lastBeat;
        lock.verifiedAt = clock.now();
        lock.extras.set(&LockExtras::rhythm, std::make_shared<const RenewalRhythm>(rhythm));
        publish();
    }
    [[nodiscard]] QString sentenceOf(const QByteArray& key)
    {
        const SharedLock lock = shown(key);
        return closedConnectionsText(closedConnectionsOf(std::span(&lock, 1), clock.now()));
    }

    ConnectionLog log;
    std::vector<ServerClient> clients;
    qint64 lastId = 0;
    bool isListed = true;
};

} // namespace

/// The state of holders whose leases outlast them, and the problem that several of them make.
class HolderStatesTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theStateFollowsTheMissedRenewals_data();
    void theStateFollowsTheMissedRenewals();
    void onlyACommonStopIsAProblem_data();
    void onlyACommonStopIsAProblem();
    void aHostsLocksAreOneProblem();
    void theStuckFilterWaitsForHalfOfTheLease();
    void anEarlyStopIsNotCalledAbandoned();
    void missedRenewalsAloneCheckNothing_data();
    void missedRenewalsAloneCheckNothing();
    void aStoredStopStaysOneStop();
    void aStopWaitsForItsLastLocks();
    void irregularJobsDoNotStopTogether();
    void aRenewalLeavesTheStop();
    void aRunningProcessJoinsNoStop();
    void earlierHostsAreNamedOnce();
    void aKilledHostIsNamedAmongOthers();
    void closedConnectionsAreStatedAsFarAsListed_data();
    void closedConnectionsAreStatedAsFarAsListed();
    void aLockWithoutRenewalsNamesWhatClosedDuringItsHold();
    void aTracedHolderIsGoneOnlyIfItsHostLeft_data();
    void aTracedHolderIsGoneOnlyIfItsHostLeft();
    void closedConnectionsUseBoundedMemory();
    void anUnchangedListingIsNoNews();
};

void HolderStatesTest::theStateFollowsTheMissedRenewals_data()
{
    QTest::addColumn<int>("periodSeconds");
    QTest::addColumn<int>("quietSeconds");
    QTest::addColumn<QString>("state");
    QTest::newRow("on time") << 20 << 19 << u"alive"_s;
    QTest::newRow("two missed") << 20 << 55 << u"unknown"_s;
    QTest::newRow("three missed") << 20 << 75 << u"silent"_s;
    QTest::newRow("many missed within 15 s") << 1 << 12 << u"unknown"_s;
    QTest::newRow("many missed after 15 s") << 1 << 16 << u"silent"_s;
}

void HolderStatesTest::theStateFollowsTheMissedRenewals()
{
    QFETCH(int, periodSeconds);
    QFETCH(int, quietSeconds);
    RenewedLocks locks;
    locks.putSteady("lock:import", std::chrono::seconds(quietSeconds), std::chrono::seconds(periodSeconds));
    const Assessment verdict = locks.verdict("lock:import");
    QTEST(QString(livenessName(verdict.liveness)), "state");
    QVERIFY(!verdict.isWarning());
}

void HolderStatesTest::onlyACommonStopIsAProblem_data()
{
    QTest::addColumn<QList<int>>("quietSeconds");
    QTest::addColumn<QList<int>>("periodSeconds");
    QTest::addColumn<QList<qsizetype>>("warnings");
    const QList<qsizetype> none;
    QTest::newRow("three") << QList { 80, 88, 96 } << QList { 20, 20, 20 } << QList<qsizetype> { 3 };
    QTest::newRow("two") << QList { 80, 88 } << QList { 20, 20 } << none;
    QTest::newRow("at different times") << QList { 80, 130, 180 } << QList { 20, 20, 20 } << none;
    QTest::newRow("different periods") << QList { 200, 201, 202 } << QList { 10, 20, 40 } << none;
    QTest::newRow("beside an older pause")
        << QList { 80, 88, 96, 300 } << QList { 20, 20, 20, 20 } << QList<qsizetype> { 3 };
    QTest::newRow("two hosts") << QList { 80, 85, 90, 300, 305, 310 } << QList<int>(6, 20) << QList<qsizetype> { 3, 3 };
}

void HolderStatesTest::onlyACommonStopIsAProblem()
{
    QFETCH(QList<int>, quietSeconds);
    QFETCH(QList<int>, periodSeconds);
    RenewedLocks locks;
    for (qsizetype i = 0; i < quietSeconds.size(); ++i) {
        locks.putSteady("lock:shard:" + QByteArray::number(i), std::chrono::seconds(quietSeconds.at(i)),
            std::chrono::seconds(periodSeconds.at(i)));
    }
    QTEST(locks.warnings(), "warnings");
}

void HolderStatesTest::aHostsLocksAreOneProblem()
{
    RenewedLocks locks;
    for (int i = 0; i < 50; ++i) {
        const QByteArray name = i % 2 == 0 ? "lock:partition:" : "lock:tenant:";
        locks.putSteady(name + QByteArray::number(i), 75s + i * 390ms);
        locks.putSteady(name + QByteArray::number(100 + i), i * 390ms);
    }
    QCOMPARE(locks.warnings(), QList<qsizetype> { 50 });
    QCOMPARE(locks.verdict("lock:partition:0").liveness, Liveness::Silent);
    QCOMPARE(locks.verdict("lock:partition:100").liveness, Liveness::Alive);
}

void HolderStatesTest::theStuckFilterWaitsForHalfOfTheLease()
{
    RenewedLocks locks;
    for (int i = 0; i < 3; ++i) {
        locks.putSteady("lock:early:" + QByteArray::number(i), 80s);
        locks.putSteady("lock:late:" + QByteArray::number(i), 16min);
    }
    QCOMPARE(locks.warnings(), QList<qsizetype>({ 3, 3 }));

    const auto selects = [&locks](const QString& filter, const QByteArray& key) {
        return LockFilter::parse(filter).accepts(locks.shown(key), locks.clock.now());
    };
    QVERIFY(selects(u"stuck:"_s, "lock:late:0"));
    QVERIFY(!selects(u"stuck:"_s, "lock:early:0"));
    QVERIFY(selects(u"stuck:abandoned"_s, "lock:early:0"));
}

void HolderStatesTest::anEarlyStopIsNotCalledAbandoned()
{
    RenewedLocks locks;
    for (int i = 0; i < 3; ++i) {
        const QByteArray number = QByteArray::number(i);
        locks.putSteady("lock:early:" + number, 80s);
        locks.putSteady("lock:wanted:" + number, 5min);
        locks.edit("lock:wanted:" + number).extras.set(&LockExtras::waiters, 1);
        locks.putSteady("lock:late:" + number, 16min);
    }
    QCOMPARE(locks.warnings(), QList<qsizetype>({ 3, 3, 3 }));

    const ProblemReport report = locks.diagnose(nullptr);
    QStringList titles;
    for (const Problem& problem : report.problems) {
        QCOMPARE(problem.kind, ProblemKind::Abandoned);
        QCOMPARE(lockVerdictOf(*problem.locks.front()).word, problemTitle(problem).toLower());
        titles += QString(QString::fromUtf8(problem.keys.constFirst().chopped(2)) + u' ' + problemTitle(problem));
    }
    titles.sort();
    QCOMPARE(titles, QStringList({ u"lock:early Not renewed"_s, u"lock:late Abandoned"_s, u"lock:wanted Blocking"_s }));
}

void HolderStatesTest::missedRenewalsAloneCheckNothing_data()
{
    QTest::addColumn<QString>("selected");
    QTest::addColumn<QString>("checked");
    QTest::newRow("stopped together") << u"together unknown"_s << QString();
    QTest::newRow("half of the lease") << u"late unknown"_s << QString();
    QTest::newRow("one slow item") << u"paused unknown"_s << QString();
    QTest::newRow("beside a gone holder") << u"together late paused gone unknown alive"_s << u"gone"_s;
    QTest::newRow("nobody has stopped") << u"unknown alive"_s << u"unknown"_s;
    QTest::newRow("a rolling deploy") << u"deployed alive"_s << QString();
}

void HolderStatesTest::missedRenewalsAloneCheckNothing()
{
    QFETCH(QString, selected);
    RenewedLocks locks;
    // The dialog judges by the system's clock.
    locks.clock.advance(
        std::chrono::duration_cast<Milliseconds>(SystemClock::instance().now() - locks.clock.now()) - 2s);
    for (const char* key : { "lock:together", "lock:second", "lock:third" })
        locks.putSteady(key, 80s);
    locks.putSteady("lock:late", 16min);
    locks.putSteady("lock:paused", 5min);
    locks.putSteady("lock:alive", 1s);
    locks.put("lock:unknown", "7f9c2ba4e88f827d616045507605853e", longLease.count());

    locks.put("lock:deployed", "8f9c2ba4e88f827d616045507605853e", longLease.count());
    LockDoubts fresh;
    fresh.awaitsRenewal = true;
    locks.edit("lock:deployed").extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(fresh));

    locks.putSteady("lock:gone", 8min);
    LockDoubts closed;
    closed.link = HolderLink::Gone;
    closed.lastConnected = locks.clock.now() - 8min;
    closed.goneSince = closed.lastConnected + 5s;
    locks.edit("lock:gone").extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(closed));
    QVERIFY(locks.warnings().contains(3));
    QCOMPARE(locks.verdict("lock:gone").liveness, Liveness::Gone);

    const QStringList names = selected.split(u' ');
    QList<ReleaseCandidate> candidates;
    for (const QString& name : names)
        candidates.emplace_back().seen = locks.shown("lock:" + name.toUtf8());
    const BatchHolders holders(candidates);

    QStringList checked;
    for (qsizetype i = 0; i < names.size(); ++i) {
        QCOMPARE(candidates.at(i).excluded, holders.riskAt(i) != ReleaseRisk::None);
        if (!candidates.at(i).excluded)
            checked += names.at(i);
    }
    QTEST(checked.join(u' '), "checked");
}

void HolderStatesTest::aStoredStopStaysOneStop()
{
    const SteadyTime stop = SystemClock::instance().now();
    std::set<SteadyTime> known;
    QVERIFY(unifiedStopTime(known, stop) == stop);
    QVERIFY(unifiedStopTime(known, stop - 1ms) == stop && unifiedStopTime(known, stop + 2ms) == stop);
    QVERIFY(unifiedStopTime(known, stop + 1s) == stop + 1s);
    QVERIFY(unifiedStopTime(known, unknownTime) == unknownTime);
}

void HolderStatesTest::aStopWaitsForItsLastLocks()
{
    RenewedLocks locks;
    for (const int seconds : { 75, 74, 73, 57 })
        locks.putSteady("lock:shard:" + QByteArray::number(seconds), std::chrono::seconds(seconds));
    QCOMPARE(locks.warnings(), QList<qsizetype>());

    locks.clock.advance(14s);
    locks.remove("lock:shard:57");
    locks.putSteady("lock:shard:57", 73s);
    QCOMPARE(locks.warnings(), QList<qsizetype> { 4 });
}

void HolderStatesTest::irregularJobsDoNotStopTogether()
{
    RenewedLocks locks;
    for (int i = 0; i < 5; ++i)
        locks.putRenewed("lock:batch:" + QByteArray::number(i), 30s + i * 100ms, { 1s, 6s, 2s, 9s, 3s });
    QCOMPARE(locks.warnings(), QList<qsizetype>());
}

void HolderStatesTest::aRenewalLeavesTheStop()
{
    RenewedLocks locks;
    for (int i = 0; i < 4; ++i)
        locks.putSteady("lock:shard:" + QByteArray::number(i), 80s);
    QCOMPARE(locks.warnings(), QList<qsizetype> { 4 });

    LockRecord& renewed = locks.edit("lock:shard:0");
    renewed.deadline = locks.clock.now() + longLease;
    const SeenRenewal beat { locks.clock.now(), 1, qint32(longLease.count()) };
    renewed.extras.set(&LockExtras::rhythm, rhythmWithBeat(renewed.extras->rhythm.get(), beat, false));
    QCOMPARE(locks.warnings(), QList<qsizetype> { 3 });
    QCOMPARE(locks.verdict("lock:shard:0").liveness, Liveness::Alive);
}

void HolderStatesTest::aRunningProcessJoinsNoStop()
{
    RenewedLocks locks;
    const auto put = [&locks](int number, const QByteArray& process, Milliseconds ago) {
        const QByteArray key = "lock:order:" + QByteArray::number(number);
        locks.putSteady(key, ago);
        locks.edit(key).token = process + ":7f9c2ba4e88f827d61604550760585" + QByteArray::number(number);
    };
    for (int number = 10; number < 14; ++number)
        put(number, "web-1:4711", 80s);
    put(50, "web-2:4712", 80s);
    put(51, "web-2:4712", 1s);
    locks.putSteady("lock:export", 80s);

    QList<qsizetype> warnings = locks.warnings();
    std::ranges::sort(warnings);
    QCOMPARE(warnings, QList<qsizetype>({ 1, 4 }));
    const Assessment paused = locks.verdict("lock:order:50");
    QVERIFY(!paused.isWarning());
    QVERIFY(isProcessRenewingOthers(locks.shown("lock:order:50"), paused, locks.clock.now()));
    QVERIFY(!isProcessRenewingOthers(locks.shown("lock:order:10"), locks.verdict("lock:order:10"), locks.clock.now()));
}

void HolderStatesTest::earlierHostsAreNamedOnce()
{
    const auto clientAt = [](const QByteArray& address) {
        TracedClient client;
        client.address = address;
        return client;
    };
    QList<TracedClient> known;
    QVERIFY(addEarlierHolders(known, { clientAt("10.0.4.31:4000"), clientAt("10.0.4.32:4000") }));
    QVERIFY(!addEarlierHolders(known, { clientAt("10.0.4.31:4001") }));
    QCOMPARE(earlierHostsText(known), u"10.0.4.31, 10.0.4.32"_s);
}

void HolderStatesTest::aKilledHostIsNamedAmongOthers()
{
    ListedFleet fleet;
    fleet.close("10.0.9.0");
    fleet.run(55s);
    const SteadyTime lastRenewal = fleet.clock.now();
    fleet.close("10.0.4.21");
    fleet.run(5s);
    fleet.close("10.0.9.1");
    fleet.run(35s);
    fleet.putStopped(lastRenewal);
    QCOMPARE(fleet.warnings(), QList<qsizetype> { 10 });

    const ProblemReport report = fleet.diagnose(nullptr);
    const Problem& problem = report.problems.front();
    const QString sentence = fleet.sentenceOf(ListedFleet::keyOf(0));
    QVERIFY2(sentence.startsWith(u"10.0.4.21 disconnected at about ") && sentence.contains(u"10.0.9.1 ")
            && !sentence.contains(u"10.0.9.0"),
        qPrintable(sentence));

    CardContext context { .now = report.takenAt, .report = &report };
    const LockCard card = problemCard(problem, context);
    QVERIFY(problemSentence(problem, context).endsWith(sentence));
    QVERIFY(problemEvidence(problem, report.takenAt).contains(sentence));
    QCOMPARE(std::ranges::count(card.evidence, sentence, &CardEvidence::text), 1);
    QVERIFY(std::ranges::find(card.evidence, sentence, &CardEvidence::text)->isNeededForStep);
    RecordedIncident incident;
    addProblemMeasurements(incident, problem, report.takenAtMs);
    QCOMPARE(closedConnectionsText(incident.closed), sentence);

    // A coincidence is no holder, no state and no command.
    QCOMPARE(problem.verdict.liveness, Liveness::Silent);
    QCOMPARE(card.fact(CardFact::Holder).certainty, ValueCertainty::Unknown);
    QVERIFY(!card.next.command.contains(u"10.0.4.21"));

    context.disclosure = Disclosure::Nothing;
    QVERIFY(problemSentence(problem, context).endsWith(closedConnectionsText(incident.closed, false)));
    QVERIFY(!problemSentence(problem, context).contains(u"10.0."));

    const LedgerEntries stored
        = evidenceFromJson(storedEvidence(fleet.ledger.entries(), fleet.now()), fleet.now()).value();
    QCOMPARE(closedConnectionsText(stored.value({ 0, ListedFleet::keyOf(0) }).hold.closed), sentence);
}

void HolderStatesTest::closedConnectionsAreStatedAsFarAsListed_data()
{
    QTest::addColumn<QString>("event");
    QTest::addColumn<QString>("pattern");
    const QString none = u"^No long-lived connection closed around the last renewal"_s;
    QTest::newRow("a slow item") << u"nothing"_s << none;
    QTest::newRow("Lockscope's own connection") << u"own"_s << none;
    QTest::newRow("a brief connection") << u"brief"_s << none;
    QTest::newRow("a failed listing") << u"unlisted"_s << u"^$"_s;
    QTest::newRow("five hosts") << u"five"_s << u"^5 hosts closed connections"_s;
    QTest::newRow("one host among pools") << u"pools"_s << u"^10.0.4.21 disconnected .* and 30 other hosts"_s;
}

void HolderStatesTest::closedConnectionsAreStatedAsFarAsListed()
{
    QFETCH(const QString, event);
    QFETCH(const QString, pattern);
    ListedFleet fleet;
    const SteadyTime lastRenewal = fleet.clock.now();
    if (event == u"own")
        fleet.close("10.0.0.5");
    if (event == u"brief")
        fleet.open("10.0.7.1");
    if (event == u"pools" || event == u"unlisted")
        fleet.close("10.0.4.21");
    for (int other = 0; other < 30 && event == u"pools"; ++other)
        fleet.replace("10.0.9." + QByteArray::number(other));
    for (int other = 0; other < 5 && event == u"five"; ++other)
        fleet.close("10.0.9." + QByteArray::number(other));

    fleet.isListed = event != u"unlisted";
    fleet.run(5s);
    fleet.isListed = true;
    fleet.close("10.0.7.1");
    fleet.run(35s);
    fleet.putStopped(lastRenewal);
    const QString sentence = fleet.sentenceOf(ListedFleet::keyOf(0));
    QVERIFY2(sentence.contains(QRegularExpression(pattern)), qPrintable(sentence));

    const GroupDescription holder { .held = 1, .sample = { fleet.shown(ListedFleet::keyOf(0)) } };
    QCOMPARE(groupCard(holder, {}, { .now = fleet.clock.now() }).figures.value(0).text, sentence);
}

void HolderStatesTest::aLockWithoutRenewalsNamesWhatClosedDuringItsHold()
{
    ListedFleet fleet;
    fleet.open("10.0.4.61", "cron-1");
    fleet.close("10.0.9.0");
    fleet.run(20s);
    fleet.acquire("lock:nightly", "7f9c2ba4e88f827d6160", 3'600'000);
    fleet.run(60s);
    const auto sentence = [&fleet] {
        const SharedLock lock = fleet.shown("lock:nightly");
        const ProblemReport report = fleet.diagnose(nullptr);
        return closedConnectionsText(closedConnectionsOf(std::span(&lock, 1), fleet.clock.now(), &report));
    };
    QCOMPARE(sentence(), u"No long-lived connection closed after the hold began."_s);

    fleet.close("10.0.4.61");
    fleet.run(15s);
    QVERIFY2(sentence().startsWith(u"cron-1 (10.0.4.61) disconnected") && !sentence().contains(u"10.0.9.0"),
        qPrintable(sentence()));
    QCOMPARE(fleet.verdict("lock:nightly").liveness, Liveness::Silent);
}

void HolderStatesTest::aTracedHolderIsGoneOnlyIfItsHostLeft_data()
{
    QTest::addColumn<QString>("event");
    QTest::addColumn<QString>("state");
    QTest::newRow("the host is killed") << u"killed"_s << u"gone"_s;
    QTest::newRow("a slow item") << u"nothing"_s << u"silent"_s;
    QTest::newRow("a pool replaces its connections") << u"replaced"_s << u"silent"_s;
    QTest::newRow("a deploy replaces the other hosts") << u"deploy"_s << u"silent"_s;
    QTest::newRow("only one listing lacks the host") << u"late"_s << u"silent"_s;
    QTest::newRow("the host returns") << u"returns"_s << u"silent"_s;
    QTest::newRow("the listings are denied") << u"unlisted"_s << u"silent"_s;
    QTest::newRow("an idle timeout") << u"timeout"_s << u"silent"_s;
    QTest::newRow("a proxy") << u"proxy"_s << u"silent"_s;
}

void HolderStatesTest::aTracedHolderIsGoneOnlyIfItsHostLeft()
{
    QFETCH(const QString, event);
    const QByteArray host = ListedFleet::workerHost(21);
    ListedFleet fleet;
    fleet.log.setIdleTimeout(event == u"timeout" ? 5 : 0);
    fleet.traceHolder(host, event == u"proxy" ? host : QByteArray());

    fleet.isListed = event != u"unlisted";
    if (event == u"replaced") {
        fleet.replace(host);
    } else if (event == u"deploy") {
        fleet.close(ListedFleet::workerHost(22));
        fleet.close(ListedFleet::workerHost(23));
    } else if (event != u"nothing" && event != u"late") {
        fleet.close(host);
    }
    fleet.run(10s);
    QCOMPARE(fleet.verdict(ListedFleet::keyOf(0)).liveness, Liveness::Alive);

    fleet.run(30s);
    fleet.readFirstLock();
    if (event == u"late")
        fleet.close(host);
    if (event == u"returns")
        fleet.open(host);
    fleet.run(5s);
    QTEST(QString(livenessName(fleet.verdict(ListedFleet::keyOf(0)).liveness)), "state");
}

void HolderStatesTest::closedConnectionsUseBoundedMemory()
{
    ListedFleet fleet;
    const SteadyTime start = fleet.clock.now();
    for (int round = 0; round < 30; ++round) {
        fleet.clients.resize(1);
        for (int host = 0; host < 100; ++host)
            fleet.open("10.1." + QByteArray::number(round) + '.' + QByteArray::number(host));
        fleet.run(10s);
        QVERIFY(fleet.log.history()->closings.size() <= ConnectionHistory::mostClosings);
        QCOMPARE(fleet.log.history()->hosts.size(), 101);
    }

    // What has been dropped is unknown, and not "none".
    const ConnectionHistory& history = *fleet.log.history();
    QVERIFY(!history.closedBetween(start, start + 10s).isKnown());
    const ClosedConnections latest = history.closedBetween(fleet.clock.now() - 9s, fleet.clock.now());
    QVERIFY(latest.isComplete);
    QCOMPARE(latest.hostCount, 100);
    QCOMPARE(latest.hosts.size(), ClosedConnections::mostKept);
}

void HolderStatesTest::anUnchangedListingIsNoNews()
{
    ListedFleet fleet;
    const SteadyTime lastRenewal = fleet.clock.now();
    fleet.close("10.0.4.21");
    fleet.run(40s);
    fleet.putStopped(lastRenewal);
    fleet.run(10s);

    const quint64 changes = fleet.ledger.changes();
    fleet.run(30s);
    QCOMPARE(fleet.ledger.changes(), changes);
    QVERIFY(!fleet.log.take(fleet.clients, fleet.clock.now() + 5s, fleet.now().wallMs));
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::HolderStatesTest)
#include "tst_holderstates.moc"
