// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/storytext.h"
#include "support/storycapture.h"

#include <QTest>

using namespace lockscope;

/// From MONITOR output to the story of a lock and its text.
class LockStoryTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aLateDeleteShowsTheOverlap();
    void aLateReleaseShowsTheOverlap();
    void aHealthyLockHasNoOverlap();
    void anAssumedHolderIsNotNamed();
    void aMistakeOutlastsLaterHolds();
    void twoAccountsTellNothingTwice();
    void aProducerCanQueueItsJobTwice();
    void writingZeroReleasesAFlagButNotAToken();
    void oneScriptAcquiresAndRenews();
    void anExpiredPermitIsReleasedLate();
    void aFreeLockIsReleased();
    void aDeleteBeforeAnAcquisitionIsNotTold();
    void clientsOfASocketShareNoConnection();
};

void LockStoryTest::aLateDeleteShowsTheOverlap()
{
    MonitorCapture capture = overlappingWorkers();
    capture.command("10.0.0.1:1", { "DEL", storyKey });
    const LockStory story = storyReportOf(capture).story;
    QCOMPARE(storySteps(story), u"a:acquired b:refused*80 a:expired b:acquired a:deleted");
    QVERIFY(story.last().other.startsWith(u"b "));
    QCOMPARE(story.last().overlapMs, 4000);
    QVERIFY2(doubleRunText(story).startsWith(u"The work may have run twice: a "), qPrintable(doubleRunText(story)));
    QVERIFY(storyLines(story).constLast().contains(u"deleted the lock of b "));
}

void LockStoryTest::aLateReleaseShowsTheOverlap()
{
    MonitorCapture capture = overlappingWorkers();
    capture.release("10.0.0.1:1", storyKey, storyToken(1), false);
    capture.release("10.0.0.2:1", storyKey, storyToken(2));
    const LockStory story = storyReportOf(capture).story;
    QCOMPARE(storySteps(story), u"a:acquired b:refused*80 a:expired b:acquired a:used_late b:released");
    QCOMPARE(story[story.size() - 2].overlapMs, 4000);
    QVERIFY(storyEventText({ .step = StoryStep::UsedLate, .overlapMs = 7 }).endsWith(u"overlap of 7 ms"));
}

void LockStoryTest::aHealthyLockHasNoOverlap()
{
    MonitorCapture capture = namedWorkers();
    capture.setNx("10.0.0.1:1", storyKey, storyToken(1));
    for (int beat = 0; beat < 5; ++beat) {
        capture.wait(2000);
        capture.extend("10.0.0.1:1", storyKey, storyToken(1));
        capture.setNx("10.0.0.2:1", storyKey, storyToken(2));
    }
    capture.release("10.0.0.1:1", storyKey, storyToken(1));
    QCOMPARE(storySteps(storyReportOf(capture).story), u"a:acquired a:renewed*5 b:refused*5 a:released");
    for (int hold = 2; hold < 500; ++hold, capture.wait(10)) {
        capture.setNx("10.0.0.2:1", storyKey, storyToken(hold));
        capture.release("10.0.0.2:1", storyKey, storyToken(hold));
    }
    const LockStory story = storyReportOf(capture).story;
    QCOMPARE(story.size(), mostStoryEvents);
    QCOMPARE(storyLines(story).size(), 7);
    QVERIFY(doubleRunText(story).isEmpty());
    QVERIFY(storyReportOf(capture, false).story.isEmpty());
}

void LockStoryTest::anAssumedHolderIsNotNamed()
{
    MonitorCapture capture;
    for (int attempt = 0; attempt < 10; ++attempt, capture.wait(100))
        capture.setNx("10.0.0.2:1", storyKey, storyToken(2));
    QCOMPARE(storySteps(storyReportOf(capture).story), u"10.0.0.2:1:refused*10");
}

void LockStoryTest::aMistakeOutlastsLaterHolds()
{
    MonitorCapture capture = overlappingWorkers();
    capture.release("10.0.0.1:1", storyKey, storyToken(1), false);
    for (int hold = 2; hold < 500; ++hold, capture.wait(10)) {
        capture.release("10.0.0.2:1", storyKey, storyToken(hold));
        capture.setNx("10.0.0.2:1", storyKey, storyToken(hold + 1));
    }
    const LockStory story = storyReportOf(capture, false).findings.value(0).story;
    QVERIFY2(storySteps(story).contains(u"a:expired b:acquired a:used_late :gap"), qPrintable(storySteps(story)));
    QVERIFY(story.size() <= mostStoredStoryEvents);
    QVERIFY(storyLines(story, 6).join(u'\n').contains(u"overlap of 4.0 s"));
}

void LockStoryTest::twoAccountsTellNothingTwice()
{
    const auto event = [](StoryStep step, qint64 atMs, const char* client) {
        return StoryEvent { .step = step, .atMs = atMs, .key = storyKey, .client = QString::fromLatin1(client) };
    };
    const LockStory watched { event(StoryStep::Acquired, 1000, "#1"), event(StoryStep::Released, 6010, "#1"),
        event(StoryStep::Acquired, 7010, "#2"), event(StoryStep::Forced, 8010, "#2"),
        event(StoryStep::Acquired, 20'000, "#3") };
    const LockStory traced { event(StoryStep::Found, 5000, "a"), event(StoryStep::Released, 6000, "a"),
        event(StoryStep::Acquired, 7000, "b"), event(StoryStep::Ended, 8000, "b") };
    QCOMPARE(
        storySteps(mergedStory(watched, traced, 10'000)), u"#1:acquired a:released b:acquired #2:forced #3:acquired");
    QCOMPARE(storySteps(mergedStory({ event(StoryStep::Acquired, 6900, "#2") }, traced.mid(2, 1))), u"b:acquired");
    QCOMPARE(storySteps(mergedStory({ event(StoryStep::Lost, 7900, "#2") }, traced.mid(2))), u"b:acquired b:lost");
}

void LockStoryTest::aProducerCanQueueItsJobTwice()
{
    for (const bool isReleasedByWorker : { true, false }) {
        MonitorCapture capture = namedWorkers();
        capture.setNx("10.0.0.1:1", storyKey, storyToken(1));
        capture.wait(9000);
        capture.setNx("10.0.0.1:1", storyKey, storyToken(2));
        capture.wait(2000);
        capture.command(isReleasedByWorker ? "10.0.0.2:1" : "10.0.0.1:1", { "DEL", storyKey });
        QCOMPARE(doubleRunText(storyReportOf(capture).story).contains(u"may have run twice"), isReleasedByWorker);
    }
}

void LockStoryTest::writingZeroReleasesAFlagButNotAToken()
{
    for (const bool isFlag : { true, false }) {
        MonitorCapture capture = namedWorkers();
        capture.setNx("10.0.0.1:1", storyKey, isFlag ? "1" : storyToken(1));
        capture.wait(1000);
        capture.command("10.0.0.1:1", { "SET", storyKey, "0", "PX", "8000" });
        QCOMPARE(
            storySteps(storyReportOf(capture).story), isFlag ? u"a:acquired a:released" : u"a:acquired a:overwrote");
    }
    MonitorCapture counted = namedWorkers();
    counted.setNx("10.0.0.1:1", storyKey, "1");
    counted.wait(1000);
    counted.command("10.0.0.1:1", { "WATCH", storyKey });
    counted.command("10.0.0.1:1", { "GET", storyKey });
    counted.command("10.0.0.1:1", { "MULTI" });
    counted.command("10.0.0.1:1", { "SET", storyKey, "0", "PX", "8000" });
    counted.command("10.0.0.1:1", { "EXEC" });
    QCOMPARE(storySteps(storyReportOf(counted).story), u"a:acquired a:released");
}

/// As aioredlock does it.
void LockStoryTest::oneScriptAcquiresAndRenews()
{
    const auto storyOf = [](int quietMs, int renewals) {
        MonitorCapture capture;
        capture.command("10.0.0.1:1", { "CLIENT", "SETNAME", "a" });
        for (int write = 0; write <= renewals; ++write) {
            capture.wait(write == 0 ? quietMs : 6000);
            capture.script("10.0.0.1:1", { storyKey }, { storyToken(1), "10000" },
                { { "get", storyKey }, { "set", storyKey, storyToken(1), "PX", "10000" } });
        }
        capture.release("10.0.0.1:1", storyKey, storyToken(1));
        return storyReportOf(capture).story;
    };
    QCOMPARE(storySteps(storyOf(11'000, 2)), u"a:acquired a:renewed*2 a:released");
    QVERIFY(storyOf(11'000, 2).constFirst().isCertain);
    QCOMPARE(storySteps(storyOf(7000, 2)), u"a:acquired a:renewed*2 a:released");
    QCOMPARE(storySteps(storyOf(2000, 0)), u"a:acquired a:released");
    QVERIFY(!storyOf(2000, 0).constFirst().isCertain);
    // The trace may have begun between two renewals.
    QCOMPARE(storySteps(storyOf(2000, 2)), u"a:found a:renewed*2 a:released");
}

/// As redis-semaphore does it.
void LockStoryTest::anExpiredPermitIsReleasedLate()
{
    const auto storyOf = [](bool isFull, const QByteArray& remover) {
        MonitorCapture capture = namedWorkers();
        const auto request = [&capture](const QByteArray& client, int number, bool succeeds) {
            const QByteArray now = QByteArray::number(capture.nowMs());
            const QList<QByteArrayList> steps { { "zremrangebyscore", storyKey, "-inf", "1" }, { "zcard", storyKey },
                { "zadd", storyKey, now, storyToken(number) }, { "pexpire", storyKey, "8000" } };
            capture.script(
                client, { storyKey }, { "1", storyToken(number), "8000", now }, steps.first(succeeds ? 4 : 2));
        };
        request("10.0.0.1:1", 1, true);
        capture.wait(5000);
        if (isFull)
            request("10.0.0.2:1", 2, false);
        capture.wait(4000);
        request("10.0.0.2:1", 2, true);
        capture.wait(3000);
        capture.command(remover, { "zrem", storyKey, storyToken(1) });
        capture.command("10.0.0.2:1", { "zrem", storyKey, storyToken(2) });
        return storyReportOf(capture).story;
    };
    const LockStory full = storyOf(true, "10.0.0.1:1");
    QCOMPARE(storySteps(full), u"a:acquired b:refused a:expired b:acquired a:used_late b:released");
    QCOMPARE(full[full.size() - 2].overlapMs, 3000);
    // The semaphore may have had a permit for each of them.
    const LockStory roomy = storyOf(false, "10.0.0.1:1");
    QCOMPARE(storySteps(roomy), u"a:acquired a:expired b:acquired a:used_late b:released");
    QCOMPARE(roomy[roomy.size() - 2].overlapMs, 0);
    QCOMPARE(storySteps(storyOf(false, "10.0.0.3:1")), u"a:acquired a:expired b:acquired b:released");
}

void LockStoryTest::aFreeLockIsReleased()
{
    MonitorCapture capture = namedWorkers();
    capture.setNx("10.0.0.1:1", storyKey, storyToken(1));
    capture.command("10.0.0.1:1", { "DEL", storyKey });
    capture.command("10.0.0.1:1", { "DEL", storyKey });
    QCOMPARE(storySteps(storyReportOf(capture).story), u"a:acquired a:released a:released_free");
    capture.setNx("10.0.0.2:1", storyKey, storyToken(2));
    capture.release("10.0.0.2:1", storyKey, storyToken(2));
    capture.release("10.0.0.2:1", storyKey, storyToken(2), false);
    QCOMPARE(storySteps(storyReportOf(capture).story),
        u"a:acquired a:released a:released_free b:acquired b:released b:released_free");

    // Nobody acquires this lock. Only the first deletion can have found it held.
    MonitorCapture unmatched;
    for (int run = 0; run < 4; ++run, unmatched.wait(60'000))
        unmatched.command("10.0.0.1:1", { "DEL", storyKey });
    const TraceReport report = storyReportOf(unmatched);
    QCOMPARE(storySteps(report.story), u"10.0.0.1:1:released_free*3");
    QVERIFY(storyEventText(report.story.first()).startsWith(u"tried to release a free lock 3 times"));
    QCOMPARE(report.unmatchedDeletes.value(0).count, 4);
}

void LockStoryTest::aDeleteBeforeAnAcquisitionIsNotTold()
{
    MonitorCapture capture = namedWorkers();
    for (int run = 0; run < 2; ++run, capture.wait(60'000)) {
        capture.command("10.0.0.1:1", { "DEL", storyKey });
        capture.command("10.0.0.2:1", { "DEL", storyKey });
        capture.wait(300);
        capture.setNx("10.0.0.1:1", storyKey, storyToken(run));
        capture.setNx("10.0.0.2:1", storyKey, storyToken(10 + run));
        capture.release("10.0.0.1:1", storyKey, storyToken(run));
    }
    QCOMPARE(
        storySteps(storyReportOf(capture).story), u"a:acquired b:refused a:released a:acquired b:refused a:released");
}

void LockStoryTest::clientsOfASocketShareNoConnection()
{
    const QByteArray socket = "unix:/run/redis.sock";
    MonitorCapture capture = namedWorkers();
    capture.setNx(socket, storyKey, storyToken(1));
    capture.wait(9000);
    capture.setNx(socket, storyKey, storyToken(2));
    capture.wait(2000);
    capture.release(socket, storyKey, storyToken(1), false);
    const QString evidence = storyReportOf(capture).findings.value(0).evidence;
    QVERIFY2(evidence.contains(u"Meanwhile, another client acquired the lock."), qPrintable(evidence));
}

QTEST_GUILESS_MAIN(LockStoryTest)
#include "tst_lockstory.moc"
