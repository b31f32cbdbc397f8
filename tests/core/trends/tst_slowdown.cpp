// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/lockhistory.h"
#include "support/busyshop.h"
#include "trends/activitytext.h"
#include "trends/recordedactivity.h"

#include <QDateTime>
#include <QRandomGenerator>
#include <QTest>

#include <cmath>
#include <utility>

using namespace Qt::StringLiterals;

namespace lockscope {

namespace {

/// Workers that each hold a lock of one group, rest, and begin again. Lengths vary by half in both directions.
struct SlowdownCrew {
    struct Worker {
        qint64 usualMs = 0;
        qint64 heldMs = 0;
        qint64 endMs = 0;
    };

    SlowdownCrew(int count, qint64 usualMs, qint64 pauseMs, quint32 seed)
        : workers(count, Worker { usualMs })
        , restMs(pauseMs)
        , random(seed)
    {
        for (Worker& worker : workers)
            begin(worker);
    }

    void begin(Worker& worker)
    {
        worker.heldMs = qRound64(double(worker.usualMs) * (0.5 + random.generateDouble()));
        worker.endMs += worker.heldMs + qRound64(double(restMs) * (0.5 + random.generateDouble()));
    }

    void work(int seconds)
    {
        for (int second = 0; second < seconds; ++second) {
            nowMs += 1000;
            HoldLengths lengths;
            for (Worker& worker : workers) {
                for (; worker.endMs <= nowMs; begin(worker))
                    lengths.add(worker.heldMs);
            }
            finder.add(lengths, nowMs, 1000);
        }
    }

    QList<Worker> workers;
    qint64 restMs;
    QRandomGenerator random;
    SlowdownFinder finder;
    qint64 nowMs = 0;
};

bool isNearFigure(qint64 shown, double truth) { return std::abs(double(shown) - truth) <= truth * 0.25 + 0.5; }

QString slowdownClockAt(qint64 second)
{
    return QDateTime::fromMSecsSinceEpoch(BusyShop::startMs + second * 1000).toString(u"HH:mm:ss");
}

QString firstNoteOf(const ActivityTable& table) { return ActivityRowText(table, table.rows.at(0)).note(); }

/// Four usual holds a second, and `slow` long ones.
void useWallet(BusyShop& shop, int seconds, int slow)
{
    for (int second = 0; second < seconds; ++second) {
        shop.use("lock:wallet", 4, 4);
        shop.use("lock:wallet", slow, 300);
        shop.tick();
    }
}

} // namespace

class SlowdownTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void oneSlowWorkerIsASlowdown_data();
    void oneSlowWorkerIsASlowdown();
    void allWorkersSlowDownAndRecover();
    void aLastingSlowdownIsNotTheUsualInAnyPeriod();
    void aSlowdownBecomesTheUsualAfterTwoHours();
    void pollingAndGapsCreateNone();
    void droppedEventsDoNotHideOne();
    void timingErrorsCreateNone();
    void onePauseCreatesNone();
    void aSteadyMixtureCreatesNone();
    void aRecordingShowsItAndAWatchContinuesIt();
};

void SlowdownTest::oneSlowWorkerIsASlowdown_data()
{
    QTest::addColumn<int>("workers");
    QTest::addColumn<int>("usualMs");
    QTest::addColumn<int>("slowMs");
    QTest::addColumn<int>("restMs");
    QTest::newRow("of three") << 3 << 4 << 300 << 300;
    QTest::newRow("of eight") << 8 << 10 << 150 << 500;
    QTest::newRow("of eight that never rest") << 8 << 20 << 1500 << 0;
    QTest::newRow("of three with long holds") << 3 << 200 << 2000 << 500;
}

void SlowdownTest::oneSlowWorkerIsASlowdown()
{
    QFETCH(const int, workers);
    QFETCH(const int, usualMs);
    QFETCH(const int, slowMs);
    QFETCH(const int, restMs);
    const double oneIn = 1 + double(workers - 1) * (slowMs + restMs) / (usualMs + restMs);

    for (quint32 seed = 1; seed <= 5; ++seed) {
        SlowdownCrew crew(workers, usualMs, restMs, seed);
        crew.work(60);
        crew.workers.first().usualMs = slowMs;
        crew.work(60);
        QCOMPARE(crew.finder.slowdowns().size(), 1);
        crew.work(46);

        const Slowdown ongoing = crew.finder.slowdowns().constLast();
        QVERIFY(ongoing.isOngoing && !ongoing.mayHaveBegunEarlier);
        QVERIFY2(std::abs(ongoing.fromMs - 60'000) <= 3000, qPrintable(QString::number(ongoing.fromMs)));
        QVERIFY2(isNearFigure(ongoing.usualMs, usualMs), qPrintable(QString::number(ongoing.usualMs)));
        QVERIFY2(isNearFigure(ongoing.slowMs, slowMs), qPrintable(QString::number(ongoing.slowMs)));
        QVERIFY2(isNearFigure(ongoing.oneIn, oneIn), qPrintable(QString::number(ongoing.oneIn)));

        crew.workers.first().usualMs = usualMs;
        crew.work(60);
        const QList<Slowdown> ended = crew.finder.slowdowns();
        QVERIFY(ended.size() == 1 && !ended.at(0).isOngoing && !ended.at(0).mayHaveEndedLater);
        QVERIFY2(std::abs(ended.at(0).untilMs - 166'000) <= 4000, qPrintable(QString::number(ended.at(0).untilMs)));
    }
}

void SlowdownTest::allWorkersSlowDownAndRecover()
{
    for (const int factor : { 4, 6, 30 }) {
        SlowdownCrew crew(3, 30, 50, quint32(factor));
        for (const auto& [usualMs, seconds] : { std::pair(30, 40), std::pair(30 * factor, 22), std::pair(30, 20) }) {
            for (SlowdownCrew::Worker& worker : crew.workers)
                worker.usualMs = usualMs;
            crew.work(seconds);
        }

        QCOMPARE(crew.finder.slowdowns().size(), 1);
        const Slowdown slowdown = crew.finder.slowdowns().constFirst();
        QVERIFY(slowdown.oneIn == 1 && !slowdown.isOngoing && isNearFigure(qRound64(slowdown.factor()), factor));
        QVERIFY(std::abs(slowdown.fromMs - 40'000) <= 1000 && std::abs(slowdown.untilMs - 62'000) <= 2000);
    }
}

void SlowdownTest::aLastingSlowdownIsNotTheUsualInAnyPeriod()
{
    BusyShop shop;
    useWallet(shop, 60, 0);
    useWallet(shop, 59 * 60, 1);
    for (int period = 0; period < activityPeriodCount; ++period) {
        const ActivityTable table = shop.table(ActivityPeriod(period));
        QCOMPARE(firstNoteOf(table), u"1 in 5 holds is 75× slower since "_s + slowdownClockAt(60));
        QCOMPARE(table.rows.at(0).bars.last().chartedMs, 300);
        QCOMPARE(ActivityRowText(table, table.rows.at(0)).slowdownSentence(),
            u"1 in 5 holds of lock:wallet took 300 ms instead of 4 ms since %1."_s.arg(slowdownClockAt(60)));
    }

    useWallet(shop, 30, 0);
    QCOMPARE(firstNoteOf(shop.table()),
        u"1 in 5 holds was 75× slower from %1 to %2"_s.arg(slowdownClockAt(60), slowdownClockAt(3600)));
}

void SlowdownTest::aSlowdownBecomesTheUsualAfterTwoHours()
{
    SlowdownCrew crew(1, 100, 200, 1);
    crew.work(60);
    crew.workers.first().usualMs = 400;
    crew.work(119 * 60);
    QCOMPARE(crew.finder.slowdowns().size(), 1);
    QVERIFY(crew.finder.slowdowns().constFirst().isOngoing);
    crew.work(10 * 60);
    QVERIFY(crew.finder.slowdowns().isEmpty());
}

void SlowdownTest::pollingAndGapsCreateNone()
{
    // Polling sees only some holds, and each seems to last until the next scan.
    BusyShop shop;
    useWallet(shop, 60, 0);
    shop.polls = true;
    useWallet(shop, 60, 4);
    shop.polls = false;
    useWallet(shop, 1, 20);
    useWallet(shop, 10, 0);
    QVERIFY(!shop.table().rows.at(0).slowdown);

    for (int outage = 0; outage < 10; ++outage) {
        shop.health = Health::Unreachable;
        useWallet(shop, 3, 4);
        shop.health = Health::Live;
        useWallet(shop, 1, 20);
        useWallet(shop, 1, 0);
    }
    QVERIFY(!shop.table(ActivityPeriod::QuarterHour).rows.at(0).slowdown);

    // While the connection fails every 20 s, no hold of 30 s is seen whole.
    SlowdownFinder finder;
    for (qint64 second = 1; second <= 900; ++second) {
        HoldLengths lengths;
        for (const qint64 ms : { 5LL, 5LL, second > 330 ? 30'000LL : -1LL })
            lengths.add(ms);
        if (second <= 300 && second % 20 == 0)
            finder.interrupt();
        finder.add(lengths, second * 1000, 1000);
    }
    QVERIFY(finder.slowdowns().isEmpty());
}

void SlowdownTest::droppedEventsDoNotHideOne()
{
    BusyShop shop;
    shop.dropsEvents = true;
    useWallet(shop, 60, 0);
    useWallet(shop, 60, 1);
    QCOMPARE(firstNoteOf(shop.table()), u"1 in 5 holds is ≈ 75× slower since "_s + slowdownClockAt(60));
}

void SlowdownTest::timingErrorsCreateNone()
{
    BusyShop shop;
    for (int second = 0; second < 120; ++second) {
        const int errors = second < 60 ? 0 : 1;

        // Late messages lengthen one hold, and shorten the next ones.
        shop.use("lock:outbox", 20 - 4 * errors, 50);
        shop.use("lock:outbox", errors, 200);
        shop.use("lock:outbox", 3 * errors, 0);

        // Four holds with one token are taken for one.
        shop.use("lock:import", 12 - 4 * errors, 75);
        shop.isAmbiguous = true;
        shop.use("lock:import", errors, 300);
        shop.use("lock:import", errors, 75);
        shop.isAmbiguous = false;
        shop.tick();
    }
    for (const ActivityTable table = shop.table(); const ActivityRow& row : table.rows)
        QVERIFY2(!row.slowdown, row.group.firstKey.constData());
}

void SlowdownTest::onePauseCreatesNone()
{
    BusyShop shop;
    useWallet(shop, 60, 0);
    useWallet(shop, 2, 50);
    useWallet(shop, 30, 0);
    QVERIFY(!shop.table().rows.at(0).slowdown);
}

void SlowdownTest::aSteadyMixtureCreatesNone()
{
    constexpr int seconds = 900;
    for (quint32 seed = 1; seed <= 60; ++seed) {
        QRandomGenerator random(seed);
        const auto between
            = [&random](double low, double high) { return low * std::pow(high / low, random.generateDouble()); };
        const double rate = between(0.3, 40);
        const double shortMs = between(1, 200);
        const double longMs = shortMs * between(3, 500);
        const double longShare = between(0.002, 0.7);
        const double spread = between(1.05, 5);

        // Only holds that began after the watch are timed, so the first seconds lack the long ones.
        QList<HoldLengths> ended(seconds);
        for (double atMs = 0; atMs < seconds * 1000;) {
            const double ms = (random.generateDouble() < longShare ? longMs : shortMs) * between(1 / spread, spread);
            if (atMs + ms < seconds * 1000)
                ended[int(atMs + ms) / 1000].add(qint64(ms));
            atMs -= std::log(1 - random.generateDouble()) * 1000 / rate;
        }

        SlowdownFinder finder;
        for (int second = 0; second < seconds; ++second)
            finder.add(ended.at(second), (second + 1) * 1000LL, 1000);
        QVERIFY2(finder.slowdowns().isEmpty(), qPrintable(QString::number(seed)));
    }
}

void SlowdownTest::aRecordingShowsItAndAWatchContinuesIt()
{
    LockHistory history;
    history.locks.emplace_back().key = "lock:wallet";
    history.firstMs = BusyShop::startMs - 600'000;
    history.lastMs = BusyShop::startMs;
    for (qint64 ms = history.firstMs; ms < history.lastMs; ms += 200) {
        const qint32 heldMs = ms >= history.firstMs + 60'000 && ms % 1000 == 0 ? 300 : 4;
        history.intervals.push_back({ .fromMs = ms,
            .untilMs = ms + heldMs,
            .ended = HoldEnd::Released,
            .isFromKnown = true,
            .measuredMs = heldMs });
    }
    const auto read = [&history] {
        return withRecordedSlowdowns(recordedActivityLog(history, ActivityPeriod::TwoMinutes, history.lastMs), history);
    };
    const RecordedActivity recorded = read();
    const QString note = u"1 in 5 holds is 75× slower since "_s + slowdownClockAt(-540);
    QCOMPARE(firstNoteOf(activityTableOf(recorded.log)), note);

    BusyShop shop;
    useWallet(shop, 2, 1);
    shop.trends.continueSlowdowns(recorded.pasts);
    useWallet(shop, 30, 1);
    ActivityLog log = shop.trends.log(ActivityPeriod::TwoMinutes);
    log.addEarlier(recorded.log);
    QCOMPARE(firstNoteOf(activityTableOf(log)), note);

    history.wasPolled = true;
    for (HeldInterval& hold : history.intervals)
        hold.isLengthEstimated = hold.measuredMs > 4;
    QCOMPARE(firstNoteOf(activityTableOf(read().log)), QString());
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::SlowdownTest)
#include "tst_slowdown.moc"
