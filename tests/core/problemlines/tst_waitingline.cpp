// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/familyregistry.h"
#include "locks/ownholds.h"
#include "problemlines/answerentries.h"
#include "recording/lockhistory.h"
#include "support/busyshop.h"
#include "support/tracedcapture.h"
#include "trends/recordedactivity.h"

#include <QDateTime>
#include <QRandomGenerator>
#include <QTest>

#include <cmath>
#include <functional>

using namespace Qt::StringLiterals;

namespace lockscope {

namespace {

struct LineWorker {
    qint64 holdMs = 40;
    qint64 pauseMs = 460;
    qint64 wantsAtMs = 0; ///< since the start of the stage
};

/// Workers that take turns on one lock, a watch of that lock, and the answer line, all on a virtual clock.
class LineStage {
public:
    explicit LineStage(const QList<LineWorker>& clients, bool isQueued = true)
        : workers(clients)
        , m_isQueued(isQueued)
    {
        shop.report.coverage = Coverage::complete();
    }

    void run(int seconds)
    {
        for (int second = 0; second < seconds; ++second) {
            for (int ms = 0; ms < 1000; ++ms)
                step();
            sample();
        }
    }
    /// The seconds until the line has this title; more than `most` if it does not get it.
    int secondsUntil(const QString& title, int most)
    {
        int seconds = 0;
        for (; seconds <= most && line().title != title; ++seconds)
            run(1);
        return seconds;
    }
    /// Returns the time of its end, as the line writes it.
    QString trace(int seconds, bool isOfOneKey = false, const std::function<void(int)>& eachSecond = {})
    {
        m_capture = std::make_unique<TracedCapture>();
        m_isHoldTraced = false;
        const qint64 startMs = shop.wallMs;
        for (int second = 1; second <= seconds; ++second) {
            run(1);
            if (!eachSecond)
                continue;

            TraceReport live = m_capture->report();
            live.isFinal = false;
            live.startedMs = startMs + second % 3;
            live.durationMs = shop.wallMs - startMs;
            causes.take(live, std::nullopt, shop.report);
            causes.follow(shop.trends);
            eachSecond(second);
        }

        TraceReport report = std::exchange(m_capture, nullptr)->report();
        report.isFinal = true;
        report.startedMs = startMs;
        report.durationMs = shop.wallMs - startMs;
        causes.take(report, isOfOneKey ? std::optional(key) : std::nullopt, shop.report);
        causes.follow(shop.trends);
        m_wasAllTraced = m_wasAllTraced || !isOfOneKey;
        latestTrace = report;
        return clockText(shop.wallMs);
    }

    /// Ends the current hold now.
    void endHold() { m_heldUntilMs = m_nowMs; }
    void updateOutline() { m_outline.update({ shop.report, shop.trends.groups(), LockRows() }); }

    [[nodiscard]] QList<AnswerEntry> entries() const
    {
        using enum ProblemTally::State;
        const ProblemTally tally { .state = m_wasAllTraced ? Complete : Incomplete,
            .groups = { .working = working },
            .quietSinceMs = seesStandstill ? shop.trends.quietSinceMs() : 0 };
        return answerEntries({ m_outline, shop.report, shop.table(), tally, shop.trends.groups(), causes });
    }
    [[nodiscard]] AnswerNote line() const { return entries().constFirst().note; }
    [[nodiscard]] static QString clockText(qint64 wallMs)
    {
        return QDateTime::fromMSecsSinceEpoch(wallMs).toString(u"HH:mm:ss");
    }

    QByteArray key = "lock:stock";
    FamilyId family = FamilyId::None;
    QList<LineWorker> workers;
    double spread = 0.1; ///< by which holds and pauses vary
    qint64 periodMs = 0; ///< if set, all workers start together at this interval, instead of pausing
    bool isLeader = false;
    bool skipsIfRefused = false; ///< a worker then waits for the next period
    qint64 heldBeforeWatchMs = 0; ///< of the first hold
    bool seesStandstill = false;
    std::optional<Rule> longHoldRule; ///< if set, reports each hold from its 15th second on
    qsizetype working = 1;
    std::optional<LockRecord> listedHold; ///< if set, the record of the current hold
    BusyShop shop;
    TracedCauses causes;
    TraceReport latestTrace;
    QStringList texts; ///< of the line, without repetitions
    int waitingNotes = 0; ///< the seconds in which Activity said that clients wait

private:
    [[nodiscard]] qint64 varied(qint64 ms) { return qRound64(double(ms) * (1 + spread * (m_random.bounded(2.0) - 1))); }
    [[nodiscard]] bool waits(qsizetype worker) const
    {
        return worker != m_holder && workers.at(worker).wantsAtMs <= m_nowMs;
    }
    [[nodiscard]] QByteArray tokenOf(qsizetype worker) const
    {
        return TracedCapture::token(int(workers.at(worker).wantsAtMs * 16 + worker));
    }

    void send(LockEventKind kind)
    {
        LockEvent event;
        event.atMs = shop.wallMs = BusyShop::startMs + m_nowMs;
        event.key = key;
        event.kind = kind;
        event.family = family;
        if (kind == LockEventKind::Released)
            event.hold
                = { .heldMs = m_nowMs - m_heldSinceMs, .isStartKnown = m_heldSinceMs > 1 || heldBeforeWatchMs == 0 };
        shop.take(event);
    }

    void release()
    {
        send(LockEventKind::Released);
        if (m_capture && m_isHoldTraced)
            m_capture->release(TracedCapture::client(int(m_holder) + 1), key, tokenOf(m_holder));
        workers[m_holder].wantsAtMs = m_nowMs + 1 + varied(workers.at(m_holder).pauseMs);
        if (periodMs > 0)
            workers[m_holder].wantsAtMs = (m_nowMs / periodMs + 1) * periodMs;
        m_holder = -1;
    }

    void acquire(qsizetype worker)
    {
        m_holder = worker;
        m_heldSinceMs = m_nowMs;
        m_heldUntilMs = m_nowMs + varied(workers.at(worker).holdMs);
        if (m_nowMs == 1 && heldBeforeWatchMs > 0)
            m_heldUntilMs -= heldBeforeWatchMs;
        send(m_nowMs == 1 && heldBeforeWatchMs > 0 ? LockEventKind::Found : LockEventKind::Acquired);
        if (!m_capture)
            return;

        if (!std::exchange(m_isHoldTraced, true))
            m_capture->free(key);
        m_capture->setNx(TracedCapture::client(int(worker) + 1), key, tokenOf(worker), 60'000);
    }

    /// Like the watch, it counts the queue every two seconds, and only during a hold.
    void step()
    {
        ++m_nowMs;
        if (m_holder >= 0 && m_nowMs >= m_heldUntilMs)
            release();
        if (m_holder < 0 && !workers.isEmpty()) {
            const qsizetype next = std::ranges::min_element(workers, {}, &LineWorker::wantsAtMs) - workers.begin();
            if (waits(next))
                acquire(next);
        }

        qint32 waiters = 0;
        for (qsizetype worker = 0; worker < workers.size(); ++worker) {
            waiters += waits(worker) ? 1 : 0;
            const bool retries = waits(worker) && (m_nowMs - workers.at(worker).wantsAtMs) % 100 == 0;
            if (m_capture && m_isHoldTraced && retries)
                m_capture->setNx(TracedCapture::client(int(worker) + 1), key, tokenOf(worker), 60'000);
            if (skipsIfRefused && retries)
                workers[worker].wantsAtMs += periodMs;
        }
        if (m_capture)
            m_capture->wait(1);

        if (m_isQueued && m_holder >= 0 && m_nowMs % 2000 == 20) {
            LockDelta delta;
            delta.waiterCounts = { { .key = key, .clients = waiters } };
            shop.live.take(delta, shop.now());
        }
    }

    void reportLongHold()
    {
        shop.report.problems.clear();
        if (m_holder >= 0 && m_nowMs - m_heldSinceMs >= 15'000) {
            shop.report.problems = { Problem::of(*longHoldRule, TraceSeverity::Warning, TraceCertainty::Probable) };
            shop.report.problems.front().keys = { key };
        }
        updateOutline();
    }

    void sample()
    {
        shop.holds.clear();
        if (m_holder >= 0 || isLeader)
            shop.holds.insert({ 0, key }, { .firstKey = key, .held = 1, .hasLeader = isLeader });
        if (m_holder >= 0 && listedHold)
            shop.holds[{ 0, key }].oldest = { SharedLock(*listedHold) };
        shop.wallMs = BusyShop::startMs + m_nowMs - 1000;
        shop.tick();
        causes.follow(shop.trends);
        if (longHoldRule)
            reportLongHold();

        waitingNotes += shop.trends.waitingClients({}) > 0 ? 1 : 0;
        const AnswerNote note = line();
        if (const QString text = note.title + u": "_s + note.sentence; texts.isEmpty() || texts.constLast() != text)
            texts += text;
    }

    bool m_isQueued;
    QRandomGenerator m_random { 1 };
    LockOutline m_outline;
    std::unique_ptr<TracedCapture> m_capture;
    qint64 m_nowMs = 0;
    qsizetype m_holder = -1;
    qint64 m_heldSinceMs = 0;
    qint64 m_heldUntilMs = 0;
    bool m_isHoldTraced = false;
    bool m_wasAllTraced = false;
};

QList<LineWorker> healthyLineWorkers() { return { {}, {}, {} }; }
QList<LineWorker> oneSlowLineWorker() { return { {}, {}, { 900 } }; }
QList<LineWorker> saturatingLineWorkers() { return { { 300, 50 }, { 300, 50 }, { 300, 50 } }; }

/// A task that starts every 5 s has held its lock for 1.2 s each time.
LineStage periodicLineStage(int seconds)
{
    LineStage stage({ { 1200 } }, false);
    stage.periodMs = 5000;
    stage.spread = 0.02;
    stage.run(seconds);
    return stage;
}

/// One worker has brief and long jobs, so nobody waits.
void runUnevenSingleWorker(LineStage& stage, int seconds)
{
    for (int second = 0; second < seconds; ++second) {
        stage.workers[0].holdMs = second % 2 == 0 ? 20 : 1500;
        stage.run(1);
    }
}

} // namespace

/// What the answer line says about waiting clients and slow holds.
class WaitingLineTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void healthyWorkKeepsTheLineStill_data();
    void healthyWorkKeepsTheLineStill();
    void widelySpreadHoldsRarelyGetANote();
    void briefWaitsStayInActivity();
    void sustainedWaitingIsAmberAndHasItsStart();
    void waitingDoesNotFlickerAtItsLimit();
    void slowHoldsDoNotFlickerAtTheirLimit();
    void aSlowWorkerLeadsAndLeaves_data();
    void aSlowWorkerLeadsAndLeaves();
    void aSlowWorkerMayHaveMostHolds();
    void aChangeOfAllHoldsIsNoSlowWorker();
    void aSlowdownHasNoCounter_data();
    void aSlowdownHasNoCounter();
    void aLeaderGetsNoEntry();
    void pollingGetsNoNote();
    void aTraceWithoutWaitsDismissesTheNote();
    void anEarlierTraceDismissesNoLaterNote();
    void aSlowCauseLeadsWhileTheHoldsShowIt_data();
    void aSlowCauseLeadsWhileTheHoldsShowIt();
    void anotherCauseStaysDatedForAQuarterHour();
    void theNextTraceReplacesACause();
    void waitingEndsWithItsHungHold();
    void waitingOutlastsEvenlyLongHolds();
    void aSlowPeriodicTaskLeadsAndLeaves_data();
    void aSlowPeriodicTaskLeadsAndLeaves();
    void aLateWatchNotesLongHolds_data();
    void aLateWatchNotesLongHolds();
    void skippedRunsKeepTheNote();
    void aFewUsualHoldsSuffice();
    void aRecordingShowsTheUsualHolds();
    void slowHoldsLeadTheirOwnProblems_data();
    void slowHoldsLeadTheirOwnProblems();
    void otherProblemsLeadSlowHolds_data();
    void otherProblemsLeadSlowHolds();
    void aHealthyPeriodicTaskGetsNoNote();
    void aRunningTraceDoesNotOutlastTheTrouble_data();
    void aRunningTraceDoesNotOutlastTheTrouble();
    void aPastCauseHasTheTimeOfItsHolds();
    void aCauseLeavesSoonAfterAVeryLongHold();
    void theNoteFollowsTheLengthOfSlowHolds_data();
    void theNoteFollowsTheLengthOfSlowHolds();
    void aHeldLockIsNotQuiet();
    void anOwnHoldSilencesTheEarlierSlowHolds();
    void aStoppedWorkerIsListedOnce();
    void aStoppedTraceIsDated();
    void theGoodAnswerHasNoCounter();
    void endedProblemsAreNotCounted();
};

void WaitingLineTest::healthyWorkKeepsTheLineStill_data()
{
    QTest::addColumn<QList<LineWorker>>("workers");
    QTest::addColumn<double>("spread");
    QTest::newRow("three brief holders") << healthyLineWorkers() << 0.1;
    QTest::newRow("an evenly busy worker") << QList<LineWorker> { { 900, 20 } } << 0.1;
    QTest::newRow("a busy worker with varied holds") << QList<LineWorker> { { 500, 20 } } << 0.9;
    QTest::newRow("rare long holds") << QList<LineWorker> { {}, {}, { 2000, 20'000 } } << 0.1;
}

void WaitingLineTest::healthyWorkKeepsTheLineStill()
{
    QFETCH(const QList<LineWorker>, workers);
    QFETCH(const double, spread);
    LineStage stage(workers);
    stage.spread = spread;
    stage.run(600);
    QVERIFY2(stage.texts.size() == 1 && stage.line().title == u"No problems seen", qPrintable(stage.texts.join(u'\n')));
}

void WaitingLineTest::widelySpreadHoldsRarelyGetANote()
{
    // One worker is always busy for ten minutes, with exponentially distributed holds of a second on average.
    constexpr int runs = 20;
    QRandomGenerator random(1);
    int noted = 0;
    for (int run = 0; run < runs; ++run) {
        BusyShop shop;
        for (qint64 busyUntilMs = shop.wallMs; shop.wallMs < BusyShop::startMs + 600'000; shop.tick()) {
            for (qint64 heldMs = 0; busyUntilMs <= shop.wallMs; busyUntilMs += heldMs) {
                heldMs = qRound64(-1000 * std::log(1 - random.generateDouble()));
                shop.use("lock:jobs", 1, heldMs);
            }
        }
        noted += shop.trends.groups().front().slow.fromMs != 0 ? 1 : 0;
    }
    QCOMPARE_LE(noted, runs / 10);
}

void WaitingLineTest::briefWaitsStayInActivity()
{
    // Every count finds waiters, because it coincides with their arrival.
    LineStage stage(healthyLineWorkers());
    stage.periodMs = 500;
    stage.run(60);
    QCOMPARE(stage.waitingNotes, 60);
    QCOMPARE(stage.texts.size(), 1);
    QCOMPARE(stage.line().title, u"No problems seen"_s);
}

void WaitingLineTest::sustainedWaitingIsAmberAndHasItsStart()
{
    LineStage stage(saturatingLineWorkers());
    const int seconds = stage.secondsUntil(u"Clients wait"_s, 20);
    QVERIFY2(seconds >= 15 && seconds <= 20, qPrintable(QString::number(seconds)));
    const AnswerEntry entry = stage.entries().constFirst();
    QVERIFY(entry.isNote() && entry.note.isTrouble);
    QVERIFY2(entry.note.sentence.startsWith(u"Clients have been waiting for lock:stock since ")
            && entry.note.sentence.contains(LineStage::clockText(BusyShop::startMs + 1000)),
        qPrintable(entry.note.sentence));

    stage.run(300);
    QCOMPARE(stage.texts.size(), 2);
    stage.workers = healthyLineWorkers();
    QVERIFY(stage.secondsUntil(u"No problems seen"_s, 20) <= 20);
}

void WaitingLineTest::waitingDoesNotFlickerAtItsLimit()
{
    // The share of counts with waiters swings between 40% and 90%, and ends at 0.
    WaitingSpell spell;
    QList<qint64> starts { 0 };
    for (int second = 0; second < 640; ++second) {
        const int tenths = second >= 600 ? 0 : second / 30 % 2 == 0 ? 9 : 4;
        spell.addCount(second % 10 < tenths ? 1 : 0, 0, true, BusyShop::startMs + second * 1000LL);
        if (spell.sustainedFromMs != starts.constLast())
            starts += spell.sustainedFromMs;
    }
    QCOMPARE(starts, (QList<qint64> { 0, BusyShop::startMs, 0 }));

    // Half of the counts are not most of them.
    for (int second = 700; second < 1300; ++second) {
        spell.addCount(second % 2, 0, true, BusyShop::startMs + second * 1000LL);
        QCOMPARE(spell.sustainedFromMs, 0);
    }
}

void WaitingLineTest::slowHoldsDoNotFlickerAtTheirLimit()
{
    LineStage stage({ { 20, 500 }, { 1000, 1050 } }, false);
    stage.spread = 0.3;
    stage.run(600);
    QVERIFY2(stage.texts.size() == 2 && stage.line().title == u"Slow holds", qPrintable(stage.texts.join(u'\n')));
}

void WaitingLineTest::aSlowWorkerLeadsAndLeaves_data()
{
    QTest::addColumn<LineWorker>("healthy");
    QTest::addColumn<qint64>("slowMs");
    QTest::addColumn<bool>("isQueued");
    QTest::addColumn<int>("healthySeconds");
    for (const int before : { 0, 120 }) {
        QTest::addRow("subscribers after %d s", before) << LineWorker { 40, 460 } << qint64(900) << true << before;
        QTest::addRow("polling after %d s", before) << LineWorker { 20, 700 } << qint64(3000) << false << before;
        QTest::addRow("rare holds after %d s", before) << LineWorker { 5, 2000 } << qint64(8000) << false << before;
        QTest::addRow("a busy lock after %d s", before) << LineWorker { 40, 220 } << qint64(900) << true << before;
    }
}

void WaitingLineTest::aSlowWorkerLeadsAndLeaves()
{
    QFETCH(const LineWorker, healthy);
    QFETCH(const qint64, slowMs);
    QFETCH(const bool, isQueued);
    QFETCH(const int, healthySeconds);
    LineStage stage({ healthy, healthy, healthy }, isQueued);
    stage.run(healthySeconds);

    stage.workers[2].holdMs = slowMs;
    QVERIFY2(stage.secondsUntil(u"Slow holds"_s, 30) <= 30, qPrintable(stage.texts.join(u'\n')));
    const AnswerNote note = stage.line();
    QVERIFY(note.sentence.startsWith(u"lock:stock is held most of the time") && note.offersDiagnose && note.isTrouble);

    // It also stays above the waiting that follows.
    const qsizetype changes = stage.texts.size();
    stage.run(300);
    QCOMPARE(stage.texts.size(), changes);
    QCOMPARE(stage.entries().size(), 1);

    stage.workers[2].holdMs = healthy.holdMs;
    stage.run(55);
    QCOMPARE(stage.line().title, u"No problems seen"_s);
    stage.texts.clear();
    stage.run(120);
    QCOMPARE(stage.texts.size(), 1);
}

void WaitingLineTest::aSlowWorkerMayHaveMostHolds()
{
    LineStage stage({ { 20, 4000 }, { 2000, 10 } }, false);
    QVERIFY(stage.secondsUntil(u"Slow holds"_s, 30) <= 30);
}

void WaitingLineTest::aChangeOfAllHoldsIsNoSlowWorker()
{
    LineStage stage({ { 900, 20 } }, false);
    for (const qint64 holdMs : { 900, 40, 900 }) {
        stage.workers[0] = { holdMs, 200 };
        stage.run(90);
    }
    QCOMPARE(stage.shop.trends.groups().front().slow.fromMs, 0);
}

void WaitingLineTest::aSlowdownHasNoCounter_data()
{
    QTest::addColumn<qint64>("pauseMs");
    QTest::addColumn<QString>("title");
    QTest::newRow("a worker with pauses") << qint64(200) << u"Slower than usual"_s;
    QTest::newRow("holds that may have been merged") << qint64(0) << u"No problems seen"_s;
}

void WaitingLineTest::aSlowdownHasNoCounter()
{
    QFETCH(const qint64, pauseMs);
    QFETCH(const QString, title);
    LineStage stage({ { 40, pauseMs } }, false);
    stage.family = FamilyRegistry::instance().byName("redisson");
    stage.run(60);
    for (int second = 0; second < 200; ++second) {
        stage.workers[0].holdMs = 40LL * (1 + second % 5);
        stage.run(1);
    }

    QVERIFY(stage.shop.table().rows.at(0).slowdown);
    QVERIFY2(stage.texts.size() <= 2 && stage.line().title == title, qPrintable(stage.texts.join(u'\n')));
}

void WaitingLineTest::aLeaderGetsNoEntry()
{
    for (const QList<LineWorker>& workers : { oneSlowLineWorker(), saturatingLineWorkers() }) {
        LineStage stage(workers);
        stage.isLeader = true;
        stage.run(90);
        QCOMPARE(stage.texts.size(), 1);
        QCOMPARE(stage.line().title, u"No problems seen"_s);
    }
}

void WaitingLineTest::pollingGetsNoNote()
{
    LineStage stage(oneSlowLineWorker(), false);
    stage.shop.polls = true;
    stage.run(60);
    QCOMPARE(stage.line().title, u"No problems seen"_s);

    // Nor can it tell when the slow holds end.
    const QString time = stage.trace(20);
    stage.run(120);
    QVERIFY2(stage.line().sentence.contains(time + u", 10.0.0.3 held lock:stock"_s), qPrintable(stage.line().sentence));
}

void WaitingLineTest::aTraceWithoutWaitsDismissesTheNote()
{
    LineStage stage({ { 20, 100 } }, false);
    runUnevenSingleWorker(stage, 40);
    QCOMPARE(stage.line().title, u"Slow holds"_s);

    // A trace that is stopped at once has seen too little.
    stage.workers[0].holdMs = 300;
    stage.trace(2, true);
    QCOMPARE(stage.line().title, u"Slow holds"_s);

    runUnevenSingleWorker(stage, 40);
    stage.workers[0].holdMs = 1500;
    stage.trace(8, true);
    stage.texts.clear();
    runUnevenSingleWorker(stage, 300);
    QVERIFY2(stage.texts.size() == 1 && stage.line().title == u"No problems seen", qPrintable(stage.texts.join(u'\n')));
    QVERIFY(stage.shop.trends.groups().front().slow.isOngoing() && !stage.line().isAllClear);
}

void WaitingLineTest::anEarlierTraceDismissesNoLaterNote()
{
    LineStage stage({ { 40, 40 } }, false);
    stage.trace(20);
    QVERIFY(stage.causes.all().value(0).endMs > 0 && stage.line().isAllClear);

    stage.run(60);
    stage.workers += LineWorker { 3000, 700 };
    QVERIFY(stage.secondsUntil(u"Slow holds"_s, 30) <= 30);
}

void WaitingLineTest::aSlowCauseLeadsWhileTheHoldsShowIt_data()
{
    QTest::addColumn<bool>("isOfOneKey");
    QTest::newRow("all locks") << false;
    QTest::newRow("one key") << true;
}

void WaitingLineTest::aSlowCauseLeadsWhileTheHoldsShowIt()
{
    QFETCH(const bool, isOfOneKey);
    LineStage stage(oneSlowLineWorker());
    stage.run(30);
    const QString time = stage.trace(20, isOfOneKey);
    const AnswerNote cause = stage.line();
    QVERIFY2(
        cause.sentence.startsWith(u"On lock:stock, 10.0.0.3 holds the lock far longer"), qPrintable(cause.sentence));
    QVERIFY(cause.title == u"Clients wait" && cause.isTrouble && !cause.offersDiagnose);

    stage.texts.clear();
    stage.run(1000);
    QCOMPARE(stage.texts.size(), 1);

    stage.workers[2].holdMs = 40;
    stage.run(55);
    QCOMPARE(stage.line().title, isOfOneKey ? u"No problems seen"_s : u"No problems found"_s);
    QCOMPARE(stage.entries().size(), 1);
    QCOMPARE(stage.line().sentence.contains(time), !isOfOneKey);

    // The old trace does not name the client that is slow next, even if its report comes again.
    stage.workers[0].holdMs = 900;
    stage.run(40);
    stage.causes.take(stage.latestTrace, isOfOneKey ? std::optional(stage.key) : std::nullopt, stage.shop.report);
    stage.run(1);
    QCOMPARE(stage.line().title, u"Slow holds"_s);
}

void WaitingLineTest::anotherCauseStaysDatedForAQuarterHour()
{
    LineStage stage(saturatingLineWorkers());
    stage.run(30);
    const QString dated = stage.trace(20, true) + u", lock:stock was nearly always held."_s;
    QVERIFY2(stage.line().isTrouble && stage.line().sentence.endsWith(dated), qPrintable(stage.line().sentence));

    stage.workers = healthyLineWorkers();
    stage.run(899);
    const AnswerEntry entry = stage.entries().constFirst();
    QVERIFY(entry.note.title == u"Clients waited" && entry.note.sentence.endsWith(dated) && !entry.note.isTrouble);
    QVERIFY(entry.rank < AnswerRank::Waiting);

    stage.run(2);
    QCOMPARE(stage.entries().size(), 1);
    QCOMPARE(stage.line().title, u"No problems seen"_s);
}

void WaitingLineTest::theNextTraceReplacesACause()
{
    for (const bool isOfOneKey : { false, true }) {
        LineStage stage(saturatingLineWorkers(), false);
        stage.trace(20);
        QCOMPARE(stage.line().title, u"Clients waited"_s);

        // The trace of another key says nothing about this one.
        TraceReport other;
        other.contention = std::make_shared<const Contention>();
        stage.causes.take(other, "lock:other", stage.shop.report);
        QCOMPARE(stage.line().title, u"Clients waited"_s);

        stage.workers = healthyLineWorkers();
        stage.run(5);
        stage.trace(20, isOfOneKey);
        QCOMPARE(stage.entries().size(), 1);
        QVERIFY2(stage.line().isAllClear, qPrintable(stage.line().sentence));
    }
}

void WaitingLineTest::waitingEndsWithItsHungHold()
{
    LineStage stage(healthyLineWorkers());
    for (int hang = 0; hang < 2; ++hang) {
        stage.run(60);
        stage.workers[0].holdMs = 600'000;
        stage.run(40);
        QCOMPARE(stage.line().title, u"Clients wait"_s);

        stage.workers[0].holdMs = 40;
        stage.endHold();
        stage.texts.clear();
        stage.run(60);
        QVERIFY2(
            stage.texts.size() == 1 && stage.line().title == u"No problems seen", qPrintable(stage.texts.join(u'\n')));
    }
}

void WaitingLineTest::waitingOutlastsEvenlyLongHolds()
{
    LineStage stage({ { 25'000, 50 }, { 25'000, 50 } });
    stage.run(50);
    stage.texts.clear();
    stage.run(300);
    QVERIFY2(stage.texts.size() == 1 && stage.line().title == u"Clients wait", qPrintable(stage.texts.join(u'\n')));
}

void WaitingLineTest::aSlowPeriodicTaskLeadsAndLeaves_data()
{
    QTest::addColumn<qint64>("slowMs");
    for (const int seconds : { 7, 12, 20 })
        QTest::addRow("%d s", seconds) << seconds * qint64(1000);
}

void WaitingLineTest::aSlowPeriodicTaskLeadsAndLeaves()
{
    QFETCH(const qint64, slowMs);
    LineStage stage = periodicLineStage(59);

    for (int round = 0; round < 2; ++round) {
        stage.workers[0].holdMs = slowMs;
        QVERIFY2(stage.secondsUntil(u"Slow holds"_s, 35) <= 35, qPrintable(stage.texts.join(u'\n')));
        stage.texts.clear();
        stage.run(300);
        QVERIFY2(stage.texts.size() == 1 && stage.line().offersDiagnose, qPrintable(stage.texts.join(u'\n')));

        stage.workers[0].holdMs = 1200;
        stage.endHold();
        stage.run(55);
        stage.texts.clear();
        stage.run(120);
        QVERIFY2(
            stage.texts.size() == 1 && stage.line().title == u"No problems seen", qPrintable(stage.texts.join(u'\n')));
    }
}

void WaitingLineTest::aLateWatchNotesLongHolds_data()
{
    QTest::addColumn<qint64>("slowMs");
    QTest::addColumn<qint64>("earlierMs");
    for (const qint64 slowMs : { 12'000, 20'000 }) {
        for (const qint64 earlierMs : { qint64(500), slowMs / 2, slowMs - 1000 })
            QTest::addRow("%lld of %lld ms", earlierMs, slowMs) << slowMs << earlierMs;
    }
}

void WaitingLineTest::aLateWatchNotesLongHolds()
{
    QFETCH(const qint64, slowMs);
    QFETCH(const qint64, earlierMs);
    for (const qint64 othersMs : { qint64(20), slowMs }) {
        LineStage stage({ { slowMs, 500 }, { othersMs, 700 }, { othersMs, 700 } }, false);
        stage.spread = 0;
        stage.heldBeforeWatchMs = earlierMs;
        if (othersMs == slowMs) {
            stage.run(120);
            QCOMPARE(stage.shop.trends.groups().front().slow.fromMs, 0);
            continue;
        }

        QVERIFY2(stage.secondsUntil(u"Slow holds"_s, 30) <= 30, qPrintable(stage.texts.join(u'\n')));
        stage.texts.clear();
        stage.run(120);
        QVERIFY2(stage.texts.size() <= 2 && stage.line().sentence.contains(u"of about %1."_s.arg(slowMs / 1000)),
            qPrintable(stage.texts.join(u'\n')));
    }
}

void WaitingLineTest::skippedRunsKeepTheNote()
{
    LineStage stage = periodicLineStage(59);
    stage.workers = { { 12'000, 0, 60'000 }, { 12'000, 0, 60'000 } };
    stage.skipsIfRefused = true;
    QVERIFY(stage.secondsUntil(u"Slow holds"_s, 30) <= 30);

    stage.trace(120);
    QVERIFY2(stage.line().isTrouble, qPrintable(stage.line().sentence));
}

void WaitingLineTest::aFewUsualHoldsSuffice()
{
    for (const int usualHolds : { 3, 4, 5 }) {
        LineStage stage = periodicLineStage(usualHolds * 5 - 1);
        stage.workers[0].holdMs = 12'000;
        QVERIFY2(stage.secondsUntil(u"Slow holds"_s, 30) <= 30, qPrintable(stage.texts.join(u'\n')));
    }
}

void WaitingLineTest::aRecordingShowsTheUsualHolds()
{
    // The task has been slow for a minute when the watch begins, or has always been.
    for (const qint32 usualMs : { 1200, 12'000 }) {
        LockHistory history;
        history.locks.emplace_back().key = "lock:stock";
        history.firstMs = BusyShop::startMs - 600'000;
        history.lastMs = BusyShop::startMs;
        for (qint64 ms = history.firstMs; ms < history.lastMs; ms += 15'000) {
            const qint32 heldMs = ms < history.lastMs - 60'000 ? usualMs : 12'000;
            history.intervals.push_back({ .fromMs = ms,
                .untilMs = ms + heldMs,
                .ended = HoldEnd::Released,
                .isFromKnown = true,
                .measuredMs = heldMs });
        }

        LineStage stage = periodicLineStage(0);
        stage.workers[0].holdMs = 12'000;
        stage.run(2);
        const ActivityLog log = recordedActivityLog(history, ActivityPeriod::TwoMinutes, history.lastMs);
        stage.shop.trends.continueSlowdowns(withRecordedSlowdowns(log, history).pasts);
        QCOMPARE(stage.secondsUntil(u"Slow holds"_s, 28) <= 28, usualMs == 1200);
    }
}

void WaitingLineTest::slowHoldsLeadTheirOwnProblems_data()
{
    QTest::addColumn<Rule>("rule");
    QTest::addColumn<bool>("hasBriefHolders");
    QTest::newRow("a periodic task") << Rule::LongerThanPeers << false;
    QTest::newRow("one of three workers") << Rule::NoHandover << true;
}

void WaitingLineTest::slowHoldsLeadTheirOwnProblems()
{
    QFETCH(const Rule, rule);
    QFETCH(const bool, hasBriefHolders);
    LineStage stage = hasBriefHolders ? LineStage(healthyLineWorkers()) : periodicLineStage(0);
    stage.run(59);
    stage.longHoldRule = rule;
    stage.seesStandstill = true;
    stage.workers[0].holdMs = 22'000;
    stage.run(19);
    QVERIFY(stage.entries().constFirst().row.isProblem());

    QVERIFY(stage.secondsUntil(u"Slow holds"_s, 15) <= 15);
    int listedProblems = 0;
    for (int second = 0; second < 300; ++second) {
        stage.run(1);
        QCOMPARE(stage.line().title, u"Slow holds"_s);
        listedProblems += stage.entries().value(1).row.isProblem() ? 1 : 0;
    }
    QVERIFY(listedProblems > 0);

    // A hold that does not end is news again.
    stage.workers[0].holdMs = 600'000;
    stage.run(75);
    QVERIFY(stage.entries().constFirst().row.isProblem());

    stage.workers[0].holdMs = hasBriefHolders ? 40 : 1200;
    stage.endHold();
    stage.run(55);
    QCOMPARE(stage.line().title, u"No problems seen"_s);
}

void WaitingLineTest::otherProblemsLeadSlowHolds_data()
{
    QTest::addColumn<Rule>("rule");
    QTest::addColumn<qint64>("slowMs");
    QTest::newRow("a dead holder") << Rule::HolderGone << qint64(22'000);
    QTest::newRow("holds that an operator may have ended") << Rule::NoHandover << qint64(90'000);
}

void WaitingLineTest::otherProblemsLeadSlowHolds()
{
    QFETCH(const Rule, rule);
    QFETCH(const qint64, slowMs);
    LineStage stage = periodicLineStage(59);
    stage.longHoldRule = rule;
    stage.workers[0].holdMs = slowMs;

    for (int second = 0; second < 300; ++second) {
        stage.run(1);
        QCOMPARE(stage.entries().constFirst().row.isProblem(), !stage.shop.report.problems.empty());
    }
    QVERIFY(stage.shop.trends.groups().front().slow.isOngoing());
}

void WaitingLineTest::aHealthyPeriodicTaskGetsNoNote()
{
    // Every twelfth run takes 12 s. A task that has always taken that long is no news either.
    for (const qint64 usualMs : { 1200, 12'000 }) {
        LineStage stage({ { usualMs } }, false);
        stage.periodMs = 5000;
        for (int run = 1; run <= 120; ++run) {
            stage.workers[0].holdMs = run % 12 == 0 ? 12'000 : usualMs;
            stage.run(5);
        }
        QCOMPARE(stage.shop.trends.groups().front().slow.fromMs, 0);
    }
}

void WaitingLineTest::aRunningTraceDoesNotOutlastTheTrouble_data()
{
    QTest::addColumn<QList<LineWorker>>("workers");
    QTest::addColumn<bool>("isFixed");
    for (const bool isFixed : { true, false }) {
        const char* ending = isFixed ? "fixed" : "lasting";
        QTest::addRow("a slow worker, %s", ending) << QList<LineWorker> { {}, {}, { 3000, 100 } } << isFixed;
        QTest::addRow("saturation, %s", ending) << saturatingLineWorkers() << isFixed;
    }
}

void WaitingLineTest::aRunningTraceDoesNotOutlastTheTrouble()
{
    QFETCH(const QList<LineWorker>, workers);
    QFETCH(const bool, isFixed);
    LineStage stage(workers, false);
    stage.run(30);

    QList<AnswerNote> lines { {} }; // by second
    stage.trace(90, false, [&](int second) {
        lines += stage.line();
        if (isFixed && second == 30)
            stage.workers = healthyLineWorkers();
    });

    QCOMPARE(lines.at(30).title, u"Clients wait"_s);
    for (int second = 80; second <= 90; ++second)
        QVERIFY2(lines.at(second).isTrouble != isFixed, qPrintable(lines.at(second).sentence));
    QVERIFY2(stage.line().isAllClear == isFixed, qPrintable(stage.line().sentence));
    QCOMPARE(stage.causes.all().value(0).state == TracedCause::State::Over, isFixed);
}

void WaitingLineTest::aPastCauseHasTheTimeOfItsHolds()
{
    // The trace ends before or after the live holds have shown the fix.
    for (const int traceSeconds : { 45, 90 }) {
        LineStage stage({ {}, {}, { 3000, 100 } }, false);
        stage.run(30);
        const qint64 fixedMs = stage.shop.wallMs + 30'000;
        stage.trace(traceSeconds, false, [&](int second) {
            if (second == 30)
                stage.workers = healthyLineWorkers();
        });
        stage.run(60);

        const TracedCause cause = stage.causes.all().value(0);
        QCOMPARE_LE(qAbs(cause.appliedMs() - fixedMs), 5000);
        QCOMPARE(stage.entries().size(), 1);
    }
}

void WaitingLineTest::aCauseLeavesSoonAfterAVeryLongHold()
{
    LineStage stage(healthyLineWorkers());
    stage.run(60);
    stage.workers[0].holdMs = 25'000;
    stage.run(30);
    stage.trace(70);
    for (int second = 0; second < 200; ++second) {
        stage.run(1);
        QVERIFY2(stage.causes.all().value(0).state == TracedCause::State::Live, qPrintable(stage.line().sentence));
    }

    // The fix comes just after a slow hold has begun.
    while (stage.shop.trends.groups().front().unchangedMs != 1000)
        stage.run(1);
    stage.workers[0].holdMs = 40;
    stage.run(60);
    QVERIFY2(stage.line().isAllClear, qPrintable(stage.line().sentence));
}

void WaitingLineTest::theNoteFollowsTheLengthOfSlowHolds_data()
{
    QTest::addColumn<bool>("hasBriefHolders");
    QTest::newRow("one periodic task") << false;
    QTest::newRow("among brief holders") << true;
}

void WaitingLineTest::theNoteFollowsTheLengthOfSlowHolds()
{
    QFETCH(const bool, hasBriefHolders);
    LineStage stage = hasBriefHolders ? LineStage(healthyLineWorkers()) : periodicLineStage(0);
    stage.run(59);
    for (const qint64 holdMs : { 6000, 25'000, 15'000, 7000 }) {
        stage.workers[0].holdMs = holdMs;
        stage.run(130);
        const qint64 slowMs = stage.shop.trends.groups().front().slow.slowMs;
        QCOMPARE_LE(qAbs(slowMs - holdMs), holdMs / 4);

        stage.texts.clear();
        stage.run(300);
        QVERIFY2(stage.texts.size() == 1 && stage.line().title == u"Slow holds", qPrintable(stage.texts.join(u'\n')));
    }
}

void WaitingLineTest::aHeldLockIsNotQuiet()
{
    LineStage stage({ { 40, 400 } }, false);
    stage.run(60);
    stage.workers[0].holdMs = 50'000;
    stage.run(2);
    stage.workers[0].pauseMs = 600'000;

    // After the release, the next holder gets some seconds to arrive.
    for (int freeSeconds = 0; freeSeconds < 5;) {
        stage.run(1);
        freeSeconds += stage.shop.trends.groups().front().isOnlyLockHeld() ? 0 : 1;
        QCOMPARE(stage.shop.trends.groups().front().quietSinceMs, 0);
        QCOMPARE(stage.shop.trends.quietSinceMs(), 0);
    }

    stage.run(30);
    QVERIFY(stage.shop.trends.groups().front().quietSinceMs != 0 && stage.shop.trends.quietSinceMs() != 0);
}

void WaitingLineTest::anOwnHoldSilencesTheEarlierSlowHolds()
{
    LineStage stage(oneSlowLineWorker());
    QVERIFY(stage.secondsUntil(u"Slow holds"_s, 60) <= 60);

    LockRecord hold;
    hold.key = stage.key;
    hold.token = "0badcafe0badcafe";
    hold.hasToken = true;
    stage.listedHold = hold;
    stage.workers = { { 60'000 }, { 60'000 }, { 60'000 } };
    stage.run(3);
    QCOMPARE(stage.line().title, u"Slow holds"_s);

    noteOwnHold(hold.token);
    const QList<AnswerEntry> entries = stage.entries();
    forgetOwnHold(hold.token);
    for (const AnswerEntry& entry : entries)
        QVERIFY2(!entry.note.sentence.contains(u"lock:stock"), qPrintable(entry.note.sentence));
}

void WaitingLineTest::aStoppedWorkerIsListedOnce()
{
    LineStage stage({ { 40, 900 } }, false);
    stage.run(30);
    stage.workers[0].pauseMs = 600'000;
    stage.run(30);
    QCOMPARE(stage.entries().constFirst().rank, AnswerRank::Quiet);

    GroupSummary& lead = stage.shop.report.groups.emplace_back();
    lead.glob = stage.key;
    lead.result = GroupResult::Unverified;
    lead.lead.cause = LeadCause::Overdue;
    stage.updateOutline();
    QCOMPARE(stage.entries().size(), 1);
    QCOMPARE(stage.entries().constFirst().rank, AnswerRank::Lead);
}

void WaitingLineTest::aStoppedTraceIsDated()
{
    LineStage stage(healthyLineWorkers());
    const QString time = stage.trace(8);
    stage.shop.report.coverage.add({ BlindSpot::Kind::TraceStopped, u"The trace was canceled"_s });
    stage.run(60);
    QVERIFY2(stage.line().sentence.endsWith(time + u" may have missed problems: The trace was canceled."_s),
        qPrintable(stage.line().sentence));
}

void WaitingLineTest::theGoodAnswerHasNoCounter()
{
    LineStage stage(healthyLineWorkers());
    const QString time = stage.trace(20);
    stage.texts.clear();
    for (stage.working = 1; stage.working < 10; ++stage.working)
        stage.run(60);
    QVERIFY2(stage.texts.size() == 1 && stage.line().isAllClear, qPrintable(stage.texts.join(u'\n')));
    QVERIFY(stage.line().sentence.endsWith(time + u'.'));
}

void WaitingLineTest::endedProblemsAreNotCounted()
{
    ProblemTally tally { .state = ProblemTally::State::Incomplete, .groups = { .working = 1 } };
    tally.all.ended = 1;
    const AnswerNote note = answerEntries({ {}, {}, {}, tally }).constFirst().note;
    QCOMPARE(note.title, u"No current problems"_s);
    QVERIFY2(!note.sentence.contains(u"Ended"), qPrintable(note.sentence));
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::WaitingLineTest)
#include "tst_waitingline.moc"
