// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programpace.h"
#include "lab/programs/workwatch.h"

#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// When a run tries its trigger and when it ends, on a virtual clock.
class ProgramPaceTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aFailingTriggerIsTriedTenTimes();
    void aTriggerWithAnEffectIsNotRepeated();
    void aStartupLockIsNotTriedForTheTrigger();
    void theEndOfATriggerIsClassified();
    void aSlowStartIsAwaitedAndRemembered();
    void aRunEndsASecondAfterItsRelease();
    void theDurationBeginsWithTheWork();
    void theLabsOwnDelayExtendsTheRun();
    void aWorkerGetsTimeToFetchItsJob();
    void aWaiterGetsTimeToGiveUp();
    void aRefusedRunOutlastsAShortDuration();
    void aDaemonsFirstRunEndsAfterItsWork();
    void onlyAnEventSettlesARefusedRun();
    void aConcurrentWorkerGetsTheMinimum();
    void aSecondStepAfterTheLeaseFails();
    void aLongLeaseIsUndecided();

private:
    using Kind = RunReaction::Kind;
    static WorkWatch watchOfWorker()
    {
        const QByteArray fetch = step(0s, "BRPOP jobs 0").shape;
        return { { key(), step(0s).shape, { step(0s).shape, fetch }, {}, { fetch }, { done(0s).wording() } }, 30s };
    }
    static WorkWatch watchOfLeader(Milliseconds leaseEnd)
    {
        WorkWatch watch = watchOfWorker();
        watch.awaitStop(at(0s), step(0s, "EXPIRE lock 5"),
            { .end = at(leaseEnd), .work = { done(0s).wording() }, .pause = 2s, .longestWait = 30s });
        return watch;
    }
    static ProgramLine done(Milliseconds time) { return { u"done"_s, at(time), true }; }
    static SteadyTime at(Milliseconds time) { return SteadyTime(1h) + time; }
    static ProgramKey key() { return { 0, "lock" }; }
    static ProgramStep step(Milliseconds time, const QByteArray& command = "SET lock 1 NX")
    {
        ProgramStep sent = ProgramStepReader({ "SET" }).read(1, command.split(' '));
        sent.commands.back()->sentAt = at(time);
        return sent;
    }
    static ProgramPace triggered(ProgramPlan plan = {})
    {
        plan.hasTrigger = true;
        ProgramPace pace(plan, at(0s));
        pace.noteTriggerStart(at(0s));
        return pace;
    }
    /// Returns the time of each try.
    static QList<SteadyTime> failEveryTry(ProgramPace& pace, int limit)
    {
        QList<SteadyTime> tries;
        while (pace.nextTrigger() && tries.size() < limit) {
            tries.append(*pace.nextTrigger());
            pace.noteTriggerStart(tries.last());
            pace.noteTriggerEnd(TriggerEnd::Failed, tries.last());
        }
        return tries;
    }
};

void ProgramPaceTest::aFailingTriggerIsTriedTenTimes()
{
    ProgramPace pace({ .hasTrigger = true }, at(0s));
    const QList<SteadyTime> tries = failEveryTry(pace, 99);
    QCOMPARE(tries.size(), 10);
    for (qsizetype i = 2; i < tries.size(); ++i)
        QVERIFY(tries[i] - tries[i - 1] > tries[i - 1] - tries[i - 2]);
    QVERIFY(pace.hasTriggerFailed() && pace.deadline() < at(60s));
}

void ProgramPaceTest::aTriggerWithAnEffectIsNotRepeated()
{
    for (const TriggerEnd end : { TriggerEnd::Failed, TriggerEnd::Unreachable }) {
        ProgramPace locked = triggered();
        locked.noteCommand(step(1s), true);
        locked.noteTriggerEnd(end, at(2s));
        ProgramPace worked = triggered();
        worked.noteWork(at(1s));
        worked.noteTriggerEnd(end, at(2s));
        QVERIFY(!locked.nextTrigger() && !worked.nextTrigger());
    }

    ProgramPace timedOut = triggered();
    timedOut.noteTriggerEnd(TriggerEnd::Failed, at(1s));
    QVERIFY(timedOut.nextTrigger());
    timedOut.noteCommand(step(1100ms), true);
    QVERIFY(!timedOut.nextTrigger());

    for (const TriggerEnd end : { TriggerEnd::Succeeded, TriggerEnd::Unusable }) {
        ProgramPace pace = triggered();
        pace.noteTriggerEnd(end, at(1s));
        QVERIFY(!pace.nextTrigger());
    }
}

void ProgramPaceTest::aStartupLockIsNotTriedForTheTrigger()
{
    ProgramPace during = triggered();
    during.noteCommand(step(5ms), true);
    during.noteTriggerEnd(TriggerEnd::Undelivered, at(10ms));
    ProgramPace after = triggered();
    after.noteTriggerEnd(TriggerEnd::Unreachable, at(10ms));
    after.noteCommand(step(20ms), true);
    QVERIFY(during.nextTrigger() && after.nextTrigger());
}

void ProgramPaceTest::theEndOfATriggerIsClassified()
{
    QCOMPARE(triggerEndOf(u"curl -s 'localhost/a?b&c'"_s, 7, {}), TriggerEnd::Undelivered);
    QCOMPARE(triggerEndOf(u"curl localhost/a && curl localhost:1/b"_s, 7, {}), TriggerEnd::Unreachable);
    QCOMPARE(triggerEndOf(u"curl localhost/a; exit 7"_s, 7, {}), TriggerEnd::Unreachable);
    QCOMPARE(triggerEndOf(u"./send"_s, 1, { u"Connection refused"_s }), TriggerEnd::Unreachable);
    QCOMPARE(triggerEndOf(u"curl --fail localhost"_s, 22, {}), TriggerEnd::Failed);
    QCOMPARE(triggerEndOf(u"crul localhost"_s, 127, {}), TriggerEnd::Unusable);
}

void ProgramPaceTest::aSlowStartIsAwaitedAndRemembered()
{
    ProgramPace pace({ .hasTrigger = true }, at(0s));
    const QList<SteadyTime> tries = failEveryTry(pace, 9);
    pace.noteProgramOutput(at(55s));
    QCOMPARE(*pace.nextTrigger(), at(70s));
    pace.noteProgramOutput(at(119s));
    QCOMPARE(*pace.nextTrigger(), at(120s));

    pace.noteTriggerStart(at(120s));
    QCOMPARE(at(pace.nextTriggerDelay()), tries.last());
}

void ProgramPaceTest::aRunEndsASecondAfterItsRelease()
{
    ProgramPace pace = triggered();
    pace.noteAcquisition({ 0, "cache" }, at(1s));
    pace.noteTriggerEnd(TriggerEnd::Succeeded, at(2s));
    pace.noteAcquisition(key(), at(3s));
    pace.noteShortenedTtl(key(), at(3001ms));
    QVERIFY(pace.deadline() > at(30s));
    pace.noteRelease(key(), at(20s));
    QCOMPARE(pace.deadline(), at(21s));

    ProgramPace refused = triggered({ .attempt = step(0s).shape, .needed = 9s, .isSynchronous = true });
    refused.noteCommand(step(1s), true);
    refused.noteTriggerEnd(TriggerEnd::Failed, at(2s));
    QCOMPARE(refused.deadline(), at(3s));
}

void ProgramPaceTest::theDurationBeginsWithTheWork()
{
    ProgramPace pace = triggered({ .hasWork = true, .duration = 2s });
    pace.noteTriggerEnd(TriggerEnd::Succeeded, at(1s));
    pace.noteWork(at(2s)); // a banner that lists the tasks
    QVERIFY(pace.deadline() > at(31s));
    pace.noteAcquisition(key(), at(30s));
    pace.noteWork(at(50s));
    QCOMPARE(pace.deadline(), at(52s));
}

void ProgramPaceTest::theLabsOwnDelayExtendsTheRun()
{
    ProgramPlan plan;
    plan.duration = 3s;
    plan.runLimit = 3s;
    ProgramPace pace(plan, at(0s));
    pace.noteCommand(step(1s), true);
    QVERIFY(pace.deadline() == at(4s));

    pace.noteDelay(2s);
    QVERIFY(pace.deadline() == at(6s));
}

void ProgramPaceTest::aWorkerGetsTimeToFetchItsJob()
{
    ProgramPace pace = triggered();
    pace.noteCommand(step(1s, "LPUSH jobs 7"), false);
    pace.noteTriggerEnd(TriggerEnd::Succeeded, at(1s));
    pace.noteAcquisition({ 0, "mutex" }, at(2s));
    pace.noteRelease({ 0, "mutex" }, at(2s));
    QVERIFY(pace.deadline() > at(31s));

    pace.noteCommand(step(9s, "BRPOP jobs 0"), false);
    pace.noteAcquisition(key(), at(9s));
    pace.noteRelease(key(), at(10s));
    QCOMPARE(pace.deadline(), at(11s));
}

void ProgramPaceTest::aWaiterGetsTimeToGiveUp()
{
    ProgramPace pace = triggered({ .hasWork = true, .duration = 1s, .attempt = step(0s).shape, .isSynchronous = true });
    pace.noteCommand(step(1s), true);
    QCOMPARE(pace.deadline(), at(16s));

    pace.noteTriggerEnd(TriggerEnd::Failed, at(2s));
    pace.noteCommand(step(2500ms), true);
    QCOMPARE(pace.deadline(), at(16s));
    QVERIFY(!pace.isAnswered());

    ProgramPace patient = triggered({ .hasWork = true, .duration = 60s, .attempt = step(0s).shape });
    patient.noteCommand(step(1s), true);
    QCOMPARE(patient.deadline(), at(61s));
}

void ProgramPaceTest::aRefusedRunOutlastsAShortDuration()
{
    ProgramPace pace({ .duration = 5s, .runLimit = 5s, .attempt = step(0s).shape, .needed = 7s }, at(0s));
    pace.noteCommand(step(1s, "PING"), false);
    QCOMPARE(pace.deadline(), at(6s));
    pace.noteCommand(step(2s), true);
    QCOMPARE(pace.deadline(), at(9s));
}

void ProgramPaceTest::aDaemonsFirstRunEndsAfterItsWork()
{
    ProgramPace pace({ .hasWork = true }, at(0s));
    pace.noteCommand(step(0s), true);
    pace.noteAcquisition(key(), at(0s));
    pace.noteWork(at(1s));
    QCOMPARE(pace.deadline(), at(10min));
    pace.noteRelease(key(), at(3s));
    QCOMPARE(pace.deadline(), at(33s));
    pace.noteAcquisition({ 0, "next" }, at(9s));
    QCOMPARE(pace.deadline(), at(10min));
}

void ProgramPaceTest::onlyAnEventSettlesARefusedRun()
{
    for (const char* const event : { "SET lock 1 NX", "BRPOP jobs 0", "BLPOP wake 0" }) {
        WorkWatch watch = watchOfWorker();
        watch.awaitSkipping(at(0s), 1s);
        watch.noteCommand(step(100ms, "SET heartbeat 1"));
        watch.noteTriggerEnd();
        QCOMPARE(watch.deadline(), at(31s));
        QVERIFY(watch.result(at(31s), false).kind == Kind::Silent);
        QVERIFY(watch.result(at(31s), true).kind == Kind::Settled);

        watch.noteCommand(step(200ms, event));
        QCOMPARE(watch.deadline(), at(1s));
        QVERIFY(watch.result(at(1s), false).kind == Kind::Settled);
    }
}

void ProgramPaceTest::aConcurrentWorkerGetsTheMinimum()
{
    WorkWatch watch = watchOfWorker();
    const ProgramStep fetched = step(0s, "BRPOP jobs 0");
    watch.noteCommand(fetched);
    fetched.commands.back()->reply = "*2";
    watch.noteCommand(step(0s, "BRPOP jobs 0"));
    watch.awaitSkipping(at(0s), 1s);
    QCOMPARE(watch.deadline(), at(1s));

    watch.noteStall(700ms);
    QCOMPARE(watch.deadline(), at(1700ms));
}

void ProgramPaceTest::aSecondStepAfterTheLeaseFails()
{
    WorkWatch watch = watchOfLeader(5s);
    for (const Milliseconds time : { 1000ms, 4000ms, 5500ms, 5501ms })
        watch.noteLine(done(time));
    QVERIFY(watch.result(at(6s), true).kind == Kind::Settled);
    QVERIFY(watch.result(watch.deadline(), false).kind == Kind::Silent);

    // Its attempts do not excuse a leader that works on.
    watch.noteCommand(step(5600ms));
    watch.noteCommand(step(5700ms));
    QCOMPARE(watch.deadline(), at(7501ms));
    watch.noteLine(done(6500ms));
    QVERIFY(watch.isOver() && watch.result(at(7s), true).kind == Kind::OutlastsLease);
}

void ProgramPaceTest::aLongLeaseIsUndecided()
{
    WorkWatch faulty = watchOfLeader(60s);
    faulty.noteLine(done(11s));
    QVERIFY(faulty.isOver() && faulty.result(at(11s), false).kind == Kind::WorksOn);
    QCOMPARE(faulty.result(at(11s), false).leaseLeft.count(), 60);

    WorkWatch sound = watchOfLeader(60s);
    sound.noteLine(done(1s));
    sound.noteCommand(step(2s));
    sound.noteCommand(step(3s));
    QVERIFY(sound.result(sound.deadline(), false).kind == Kind::Settled);
}

QTEST_GUILESS_MAIN(ProgramPaceTest)
#include "tst_programpace.moc"
