// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/democlient.h"
#include "recording/lockhistory.h"
#include "support/busyshop.h"
#include "trends/activityorder.h"
#include "trends/activitysearch.h"
#include "trends/activitytext.h"
#include "trends/recordedactivity.h"

#include <QDateTime>
#include <QRandomGenerator>
#include <QTest>

#include <numeric>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace lockscope {

class ActivityTableTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aGroupHasItsRateHoldTimesUseAndExpiries();
    void theMedianIsAccurateAtTheEdgeOfABucket();
    void aLongHoldIsInUseBeforeItEnds();
    void theUseDoesNotDependOnThePhaseOfAJob();
    void busyIsTheShareOfTheBusiestKey();
    void busyHasTrueBoundsAmongManyKeys();
    void busyCountsLongHoldsAmongManyHeldKeys();
    void waitingIsAMinimumOrUnknown();
    void notesComeFirstAndThenTheBusiest();
    void smallDifferencesMoveNoRow();
    void shortenedHoldsAreNamedApart();
    void singleUseGroupsMakeRoom();
    void aQuietGroupKeepsItsRow();
    void aSlowdownIsDescribedButIsNoWarning();
    void anOutageDoesNotEndASlowdown();
    void theAccountAgreesOnTheUsualHold();
    void randomHoldTimesAreNoSlowdown();
    void unobservedTimeDoesNotLowerTheRate();
    void pollingAndEstimatesAreMarked();
    void memoryIsBounded();
    void theClockMayBeSetBack();
    void aTraceAddsItsWaits();
    void aRecordingSuppliesTheEarlierTime();
    void aRecordingSuppliesAllTimeBeforeTheWatch();
    void recordedHoldsAreTimedEvenIfUnread();
    void lateReadsDoNotLowerARecordedBusy();
    void groupsFollowTheSearch();
    void aDemoWorkerIsOneProcess();
    void theDemoSlowsDownRepeatedly();

private:
    static QString timeAt(int second)
    {
        return QDateTime::fromMSecsSinceEpoch(BusyShop::startMs + second * 1000LL).toString(u"HH:mm:ss");
    }
};

void ActivityTableTest::aGroupHasItsRateHoldTimesUseAndExpiries()
{
    BusyShop shop;
    shop.use("lock:export:1", 9, 4100);
    shop.use("lock:export:2", 3, 6000, LockEventKind::Expired);
    shop.work(120);
    const ActivityTable table = shop.table();
    const auto cells = [&table](int row) {
        const ActivityRowText text(table, table.rows.at(row));
        return QStringList { text.name(), text.rate(), text.median(), text.longest(), text.expired(), text.use() }.join(
            u'|');
    };

    QCOMPARE(cells(2), u"lock:cart:*|30/s|10 ms|10 ms|0|0.3 at a time"_s);
    QCOMPARE(cells(1), u"lock:inventory|18/s|20 ms|320 ms|0|47% of the time"_s);
    QCOMPARE(cells(0).section(u'|', 0, 4), u"lock:export:*|0.1/s|4.1 s|6.0 s|3 of 12"_s);
    QCOMPARE(table.rows.at(0).bars.first().expiries, 3);
    QCOMPARE(ActivityRowText(table, table.rows.at(0)).note(), u"3 of 12 expired"_s);
}

void ActivityTableTest::theMedianIsAccurateAtTheEdgeOfABucket()
{
    HoldLengths lengths;
    for (qint64 ms = 256; ms <= 382; ++ms)
        lengths.add(ms);
    QCOMPARE(lengths.medianMs(), 319);
    QCOMPARE(lengths.longestMs(), 382);
}

void ActivityTableTest::aLongHoldIsInUseBeforeItEnds()
{
    BusyShop shop;
    LockEvent event;
    event.atMs = shop.wallMs;
    event.key = "lock:import";
    shop.take(event);
    shop.tick(29);
    QCOMPARE(shop.table().rows.at(0).use, 1.0);
    QVERIFY(!shop.table().rows.at(0).isActive());

    shop.tick();
    event.atMs = shop.wallMs;
    event.kind = LockEventKind::Released;
    shop.take(event);
    shop.tick(30);
    QCOMPARE(shop.table().rows.at(0).use, 0.5);
}

void ActivityTableTest::theUseDoesNotDependOnThePhaseOfAJob()
{
    for (const qint64 phaseMs : { 0, 250, 500, 750 }) {
        BusyShop shop;
        LockEvent event;
        event.key = "lock:cron";
        for (int run = 0; run < 30; ++run) {
            event.kind = LockEventKind::Acquired;
            event.atMs = shop.wallMs + phaseMs;
            shop.take(event);
            shop.tick();

            event.kind = LockEventKind::Released;
            event.atMs += 1500;
            event.hold = { .heldMs = 1500, .isStartKnown = true };
            shop.take(event);
            shop.tick();
        }
        QCOMPARE(shop.table().rows.at(0).use, 0.75);
        QCOMPARE(shop.table().rows.at(0).busy, 0.75);
    }
}

void ActivityTableTest::busyIsTheShareOfTheBusiestKey()
{
    BusyShop shop;
    for (int second = 0; second < 60; ++second) {
        for (int i = 0; i < 100; ++i) {
            shop.use("lock:account:" + QByteArray::number(1000 + second * 100 + i), 1, 60);
            shop.use("lock:account:42", i % 10 == 9 ? 1 : 0, 60);
        }
        shop.use("lock:cart:" + QByteArray::number(second), 1, 100);
        shop.tick();
    }

    const ActivityTable table = shop.table();
    QCOMPARE(table.rows.at(0).use, 6.6);
    const QString hot = ActivityRowText(table, table.rows.at(0)).busy();
    QVERIFY2(table.rows.at(0).busy >= 0.55 && table.rows.at(0).busy <= 0.6, qPrintable(hot));
    QVERIFY2(hot == u"60%" || hot == u"59%" || hot.startsWith(u"≥ "), qPrintable(hot));
    QCOMPARE(ActivityRowText(table, table.rows.at(1)).busy(), u"< 1%"_s);
    QCOMPARE(table.rows.at(0).newsRank(), 0); // a single worker looks the same
}

void ActivityTableTest::busyHasTrueBoundsAmongManyKeys()
{
    for (quint32 seed = 1; seed <= 20; ++seed) {
        QRandomGenerator random(seed);
        const quint32 keys = 2 + random.bounded(seed * 20);
        QHash<quint32, qint64> truth;
        KeyTimes all;
        for (int bar = 0; bar < 20; ++bar) {
            KeyTimes times;
            for (int hold = 0; hold < 100; ++hold) {
                const quint32 key = random.bounded(1 + random.bounded(keys));
                const qint64 ms = random.bounded(100);
                times.add(key, ms);
                truth[key] += ms;
            }
            all.add(times);
        }

        const auto busiestMs = double(std::ranges::max(truth.values()));
        QVERIFY(all.leastMs() <= busiestMs && busiestMs <= all.mostMs());
        QVERIFY(keys > 48 || all.leastMs() == all.mostMs());
    }
}

void ActivityTableTest::busyCountsLongHoldsAmongManyHeldKeys()
{
    BusyShop shop;
    const auto change = [&shop](LockEventKind kind, int first, int end) {
        LockEvent event;
        event.kind = kind;
        event.atMs = shop.wallMs;
        for (int i = first; i < end; ++i) {
            event.key = "lock:session:" + QByteArray::number(i);
            shop.take(event);
        }
    };
    change(LockEventKind::Acquired, 0, 100);
    shop.tick(30);
    QCOMPARE(shop.table().rows.at(0).busy, 1.0);

    change(LockEventKind::Released, 0, 100);
    shop.tick(30);
    QCOMPARE(shop.table().rows.at(0).busy, 0.5);

    // The time of the keys that were not counted does not move to a later bar.
    shop.tick(90);
    QCOMPARE(shop.table().rows.at(0).busy, 0.0);
}

void ActivityTableTest::waitingIsAMinimumOrUnknown()
{
    BusyShop shop;
    const auto shown = [&shop] {
        const ActivityTable table = shop.table();
        const ActivityRowText text(table, table.rows.at(0));
        return QStringList { text.waiting(), waitingClientsText(shop.trends.waitingClients({})), text.note() }.join(
            u'|');
    };
    shop.work(10);
    QCOMPARE(shown(), u"–|–|"_s);

    // The hold ends before a census can see it. No subscriber does not prove that nobody polls.
    for (const int waiters : { 0, 2 }) {
        LockDelta counted;
        counted.waiterCounts = { { .key = "lock:inventory", .clients = waiters } };
        shop.live.take(counted, shop.now());
        shop.work(2);
        QCOMPARE(shown(), waiters == 0 ? u"–|–|"_s : u"≥ 2|≥ 2|Clients waiting since "_s + timeAt(13));
    }

    shop.holds.insert({ 0, "lock:inventory" }, { .firstKey = "lock:inventory", .held = 1, .waiting = 5 });
    shop.work(6);
    QCOMPARE(shown(), u"≥ 5|≥ 5|Clients waiting since "_s + timeAt(13));
    shop.holds.clear();
    shop.work(15);
    QCOMPARE(shown(), u"–|–|Clients waited at least until "_s + timeAt(20));
    QCOMPARE(shop.trends.waitingClients({ .blocked = 3 }), 3);
}

void ActivityTableTest::notesComeFirstAndThenTheBusiest()
{
    BusyShop shop;
    shop.use("lock:lapsing", 1, 1000, LockEventKind::Expired);
    for (int second = 0; second < 100; ++second) {
        shop.use("lock:outbox", 19, 50);
        shop.use("lock:rare:" + QByteArray::number(second), 1, 10);
        shop.use("lock:stopped", second < 20 ? 1 : 0, 1);
        shop.work(1);
    }

    QByteArrayList names;
    for (const ActivityTable table = shop.table(); const ActivityRow& row : table.rows)
        names += row.group.place.second.mid(5);
    QCOMPARE(names.join(' '), "lapsing stopped inventory outbox cart:* rare:*");
}

void ActivityTableTest::smallDifferencesMoveNoRow()
{
    QList<LockPlace> order;
    const auto ordered = [&order](const QList<double>& shares) {
        QList<ActivityRow> rows;
        for (const double busy : shares)
            rows += ActivityRow { .group = { { 0, QByteArray(1, char('a' + rows.size())) } }, .busy = busy };
        order = orderActivityRows(rows, order);

        QByteArray names;
        for (const ActivityRow& row : std::as_const(rows))
            names += row.group.place.second;
        return names;
    };
    QCOMPARE(ordered({ 0.40, 0.42, 0.001, 0.002 }), "badc");
    QCOMPARE(ordered({ 0.43, 0.40, 0.004, 0.001 }), "badc");
    QCOMPARE(ordered({ 0.60, 0.40, 0.004, 0.001 }), "abdc");
    QCOMPARE(ordered({ 0.40, 0.43, 0.004, 0.001, 0.9 }), "eabdc");
}

void ActivityTableTest::shortenedHoldsAreNamedApart()
{
    BusyShop shop;
    shop.use("lock:mailer", 1, 400, LockEventKind::Expired);
    LockEvent event;
    event.key = "lock:mailer";
    event.kind = LockEventKind::Acquired;
    shop.take(event);
    event.kind = LockEventKind::Expired;
    event.hold.wasShortened = true;
    shop.take(event);
    shop.tick();

    const ActivityTable table = shop.table();
    QCOMPARE(ActivityRowText(table, table.rows.at(0)).expired(), u"1 of 2 (1 shortened)"_s);
}

void ActivityTableTest::singleUseGroupsMakeRoom()
{
    BusyShop shop;
    const auto userKey = [](int i) { return QByteArray("lock:" + QByteArray(1 + i / 26, 'x') + char('a' + i % 26)); };
    shop.use("lock:recurring", 2, 5);
    shop.use("lock:held", 1, 5);
    shop.use("lock:lost", 1, 5);
    shop.holds.insert({ 0, "lock:held" }, { .firstKey = "lock:held", .held = 1 });
    shop.report.problems = { Problem::of(Rule::NoHandover, TraceSeverity::Warning, TraceCertainty::Observed) };
    shop.report.problems.front().keys = { "lock:lost" };
    for (int i = 0; i < 1100; ++i) {
        if (i % 100 == 0)
            shop.tick();
        shop.use(userKey(i), 1, 5);
    }
    shop.tick();
    shop.use("lock:inventory", 300, 5);
    shop.tick();

    const ActivityTable table = shop.table();
    QCOMPARE(table.rows.size(), LockAccount::mostGroups + 1);
    QHash<QByteArray, qint64> counts;
    for (const ActivityRow& row : table.rows)
        counts.insert(row.group.place.second, row.total.acquisitions);
    QCOMPARE(counts.value("lock:inventory"), 300);
    QVERIFY(counts.contains("lock:recurring") && counts.contains("lock:held") && counts.contains("lock:lost"));
    QCOMPARE(std::accumulate(counts.cbegin(), counts.cend(), qint64(0)), 1404);
}

void ActivityTableTest::aQuietGroupKeepsItsRow()
{
    BusyShop shop;
    shop.work(20);
    shop.tick(200);

    const ActivityTable table = shop.table();
    QVERIFY(table.rows.at(0).isActive() && !table.rows.at(0).total.hasEvents());
    const QString note = ActivityRowText(table, table.rows.at(0)).note();
    QVERIFY2(note.startsWith(u"Quiet since ") && note.endsWith(timeAt(20)), qPrintable(note));
}

void ActivityTableTest::aSlowdownIsDescribedButIsNoWarning()
{
    BusyShop shop;
    shop.work(120);
    const ActivityTable table = shop.table();
    const ActivityRowText text(table, table.rows.at(0));
    QVERIFY(!table.rows.at(1).slowdown);
    QCOMPARE(text.note(), u"16× slower from %1 to %2"_s.arg(timeAt(44), timeAt(60)));
    QVERIFY(text.holdChart().endsWith(u"320 ms instead of 20 ms from %1 to %2."_s.arg(timeAt(44), timeAt(60))));
    QVERIFY(text.rateChart().contains(u"from 3.0/s at %1 to 20/s"_s.arg(timeAt(44))));
    QCOMPARE(std::ranges::count(shop.trends.groups(), Urgency::None, &GroupTrend::urgency), 2);

    shop.work(60);
    QCOMPARE(shop.table().rows.at(0).total.lengths.longestMs(), 20);
    QVERIFY(!shop.table().rows.at(0).slowdown);
    QVERIFY(shop.table(ActivityPeriod::QuarterHour).rows.at(0).slowdown);
}

void ActivityTableTest::anOutageDoesNotEndASlowdown()
{
    BusyShop shop;
    shop.work(52);
    shop.health = Health::Unreachable;
    shop.tick(20);
    shop.health = Health::Live;
    shop.work(20);

    const ActivityTable table = shop.table();
    const ActivityRowText text(table, table.rows.at(0));
    QCOMPARE(text.note(), u"16× slower at least from %1 to %2"_s.arg(timeAt(44), timeAt(52)));
    QVERIFY(text.slowdownSentence().contains(u"at least from"));
}

void ActivityTableTest::theAccountAgreesOnTheUsualHold()
{
    BusyShop shop;
    shop.use("lock:report", 200, 202);
    shop.use("lock:report", 1, 900);
    shop.tick();

    QCOMPARE(shop.table().rows.at(0).total.lengths.medianMs(), 202);
    QCOMPARE(shop.account.groups({}, nullptr, {}).at(0).holdP50Ms, 202);
}

void ActivityTableTest::randomHoldTimesAreNoSlowdown()
{
    BusyShop shop;
    QRandomGenerator random(1);
    for (int second = 0; second < 120; ++second) {
        shop.use("lock:report", 1, second == 50 ? 9000 : 10LL << random.bounded(5));
        shop.tick();
    }
    QVERIFY(!shop.table().rows.at(0).slowdown);
    QCOMPARE(shop.table().rows.at(0).total.lengths.longestMs(), 9000);
}

void ActivityTableTest::unobservedTimeDoesNotLowerTheRate()
{
    BusyShop shop;
    shop.work(20);
    shop.health = Health::Unreachable;
    shop.tick(40);
    shop.health = Health::Live;
    shop.work(20);

    const ActivityTable table = shop.table();
    for (size_t bar = 0; bar < table.hasGap.size(); ++bar)
        QCOMPARE(table.hasGap[bar], bar < 20 || (bar >= 30 && bar < 50));
    QCOMPARE(table.rows.at(1).rate, 30.0);
    QVERIFY(ActivityRowText(table, table.rows.at(1)).rateChart().endsWith(u"Not observed for 1 m 20 s."));
    QVERIFY(shop.table(ActivityPeriod::TwoHours).hasGap.back());
}

void ActivityTableTest::pollingAndEstimatesAreMarked()
{
    BusyShop shop;
    const auto cells = [&shop] {
        const ActivityTable table = shop.table();
        const ActivityRowText text(table, table.rows.at(1));
        return QStringList { text.rate(), text.median(), text.expired() }.join(u'|');
    };

    shop.polls = true;
    shop.work(2);
    shop.polls = false;
    shop.work(2);
    QCOMPARE(cells(), u"≥ 30/s|≈ 10 ms|≥ 0"_s);
    const ActivityTable polled = shop.table();
    QCOMPARE(ActivityRowText(polled, polled.rows.at(1)).use(), u"≥ 0.3 at a time"_s);
    shop.work(120);
    QCOMPARE(cells(), u"30/s|10 ms|0"_s);
    ActivityTable shared = shop.table();
    shared.rows[1].total.isShared = true;
    QCOMPARE(ActivityRowText(shared, shared.rows.at(1)).rate(), u"≥ 30/s"_s);
    shop.isAmbiguous = true;
    shop.work(20);
    QCOMPARE(cells(), u"30/s|≈ 10 ms|0"_s);
}

void ActivityTableTest::memoryIsBounded()
{
    BusyShop shop;
    for (int second = 0; second < 1000; ++second) {
        shop.use("lock:job:" + QByteArray::number(second), 1, second);
        shop.tick();
    }
    for (const ActivityPeriod period : { ActivityPeriod::TwoMinutes, ActivityPeriod::QuarterHour })
        QCOMPARE(shop.trends.log(period).entries().value({ 0, "lock:job:*" }).bars.size(), activityBarCount);

    for (int database = 1; database <= 1500; ++database) {
        LockEvent event;
        event.kind = LockEventKind::Acquired;
        event.database = database;
        event.key = "lock:job";
        shop.take(event);
    }
    shop.tick();
    const ActivityTable table = shop.table();
    QCOMPARE(table.rows.size(), LockAccount::mostGroups + 1);
    const ActivityRow others = std::ranges::max(table.rows, {}, &ActivityRow::rate);
    QCOMPARE(ActivityRowText(table, others).name(), u"(other groups)"_s);
    QCOMPARE(others.total.acquisitions, 501);
}

void ActivityTableTest::theClockMayBeSetBack()
{
    BusyShop shop;
    shop.work(20);
    ActivityLog log = shop.trends.log(ActivityPeriod::TwoMinutes);
    log.moveTo(shop.wallMs - 10'000);
    QCOMPARE(activityTableOf(log).rows.at(1).total.acquisitions, 300);
}

void ActivityTableTest::aTraceAddsItsWaits()
{
    BusyShop shop;
    shop.work(10);
    TraceReport trace;
    trace.startedMs = shop.wallMs;
    trace.isFinal = true;
    trace.groups += TracedGroup { .pattern = "lock:inventory", .waitTotalMs = 2500, .waitMaxMs = 400 };

    ActivityTable table = shop.table();
    addTracedWaits(table, shop.account, trace);
    QVERIFY(table.hasWaits);
    QCOMPARE(table.rows.at(1).waitTotalMs, 0);
    QCOMPARE(ActivityRowText(table, table.rows.at(0)).waited(), u"2.5 s"_s);
    QCOMPARE(ActivityRowText(table, table.rows.at(0)).note(), u"Clients waited 2.5 s during the trace"_s);

    ActivityRow watched = table.rows.at(0);
    watched.hadWaiters = true;
    QCOMPARE(ActivityRowText(table, watched).note(), u"Clients waited 2.5 s during the trace"_s);
    watched.waiting = 2;
    QCOMPARE(ActivityRowText(table, watched).note().count(u"Clients"_s), 1);
    QVERIFY(ActivityRowText(table, watched).note().startsWith(u"Clients waiting"));

    shop.tick(130);
    table = shop.table();
    addTracedWaits(table, shop.account, trace);
    QVERIFY(!table.hasWaits);
}

void ActivityTableTest::aRecordingSuppliesTheEarlierTime()
{
    LockHistory history;
    history.locks.emplace_back().key = "lock:inventory";
    history.firstMs = BusyShop::startMs - 20'000;
    history.lastMs = BusyShop::startMs + 10'000;
    for (qint64 ms = history.firstMs; ms < history.lastMs; ms += 50)
        history.intervals.push_back(
            { .fromMs = ms, .untilMs = ms + 20, .ended = HoldEnd::Released, .isFromKnown = true });

    BusyShop shop;
    shop.work(10);
    ActivityLog log = shop.trends.log(ActivityPeriod::TwoMinutes);
    log.addEarlier(recordedActivityLog(history, log.period(), shop.trends.countedSinceMs()));
    const ActivityTable table = activityTableOf(log);
    QCOMPARE(table.observedMs, 30'000);
    QCOMPARE(table.rows.at(0).total.acquisitions, 600);
    QCOMPARE(table.rows.at(0).use, 0.4);
    QCOMPARE(table.rows.at(0).busy, 0.4);
}

void ActivityTableTest::aRecordingSuppliesAllTimeBeforeTheWatch()
{
    const LockAccount account;
    const QHash<LockPlace, GroupHolds> holds;
    const ProblemReport report;
    for (const qint64 watchedMs : { 50, 3000 }) {
        LockTrends trends;
        trends.sample({ .account = account,
            .holds = holds,
            .report = report,
            .health = Health::Live,
            .now = SteadyTime(std::chrono::hours(1)),
            .wallMs = BusyShop::startMs,
            .watchedSinceMs = BusyShop::startMs - watchedMs });
        QCOMPARE(trends.countedSinceMs(), BusyShop::startMs - std::min<qint64>(watchedMs, 1000));
    }
}

void ActivityTableTest::recordedHoldsAreTimedEvenIfUnread()
{
    LockHistory history;
    history.locks.emplace_back().key = "lock:inventory";
    history.firstMs = BusyShop::startMs;
    history.lastMs = BusyShop::startMs + 10'000;
    history.intervals.push_back({ .fromMs = history.firstMs,
        .untilMs = history.firstMs + 35,
        .ended = HoldEnd::Released,
        .isUnread = true,
        .isFromKnown = true,
        .isUncertain = true,
        .measuredMs = 5 });

    const ActivityTable table
        = activityTableOf(recordedActivityLog(history, ActivityPeriod::TwoMinutes, history.lastMs));
    QCOMPARE(table.rows.at(0).total.lengths.medianMs(), 5);
}

void ActivityTableTest::lateReadsDoNotLowerARecordedBusy()
{
    LockHistory history;
    history.locks.emplace_back().key = "lock:outbox";
    history.firstMs = BusyShop::startMs;
    history.lastMs = BusyShop::startMs + 1000;
    for (const qint64 readMs : { 850, 860 })
        history.intervals.push_back({ .fromMs = history.firstMs + readMs,
            .untilMs = history.firstMs + readMs,
            .ended = HoldEnd::Released,
            .isFromKnown = true,
            .measuredMs = 400 });

    const ActivityLog log = recordedActivityLog(history, ActivityPeriod::TwoMinutes, history.lastMs);
    QCOMPARE(activityTableOf(log).rows.at(0).busy, 0.8);
}

void ActivityTableTest::groupsFollowTheSearch()
{
    const ActivityGroup carts { { 0, "lock:cart:*" }, "lock:cart:1", true };
    for (const QString& text : { QString(), u"CART"_s, u"lock:cart:4711"_s, u"lock:cart:*"_s, u"key==lock:cart:*"_s })
        QVERIFY2(ActivitySearch(text).accepts(carts), qPrintable(text));
    for (const QString& text : { u"order"_s, u"-cart"_s, u"ttl>1s"_s, u"web-1"_s })
        QVERIFY2(!ActivitySearch(text).accepts(carts), qPrintable(text));

    const ActivityGroup job { { 0, "lock:cron:monthlyReport" }, "lock:cron:monthlyReport", false };
    QVERIFY(ActivitySearch(u"monthly-report"_s).accepts(job));
    QVERIFY(!ActivitySearch(u"monthly -report"_s).accepts(job) && !ActivitySearch(u"monthly-report"_s).accepts(carts));

    LockRecord lock;
    lock.key = "lock:cart:7";
    lock.token = "web-1:201:0badcafe";
    ActivitySearch byHolder(u"web-1"_s);
    byHolder.consider(lock, {});
    QVERIFY(byHolder.accepts(carts));
}

void ActivityTableTest::aDemoWorkerIsOneProcess()
{
    const DemoRole role { "lock:inventory", DemoRole::Token::WorkerName, "checkout-1" };
    const QByteArray first = role.newToken();
    QVERIFY(role.newToken().startsWith(first.left(first.lastIndexOf(':') + 1)));
}

void ActivityTableTest::theDemoSlowsDownRepeatedly()
{
    DemoRole role;
    QCOMPARE(role.holdAt(25s), role.hold);
    role.slowHold = 9s;
    for (const auto cycle : { 0s, 100s, 200s }) {
        QCOMPARE(role.holdAt(cycle + 10s), role.hold);
        QCOMPARE(role.holdAt(cycle + 25s), role.slowHold);
    }
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::ActivityTableTest)
#include "tst_activitytable.moc"
