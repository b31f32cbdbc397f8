// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/storytext.h"
#include "problems/incidentfile.h"
#include "problems/incidenttracker.h"
#include "support/assessedlocks.h"
#include "support/storycapture.h"

#include <QTemporaryDir>
#include <QTest>

using namespace lockscope;

/// The story that an incident stores.
class IncidentStoryTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anIncidentKeepsTheStoryOfAnotherProcess();
    void anIncidentHasAStoryWithoutATrace();
};

void IncidentStoryTest::anIncidentKeepsTheStoryOfAnotherProcess()
{
    MonitorCapture capture = overlappingWorkers();
    capture.release("10.0.0.1:1", storyKey, storyToken(1), false);
    const TraceFinding finding = storyReportOf(capture, false).findings.value(0);
    AssessedLocks diagnosis;
    diagnosis.put(storyKey, storyToken(2), 4000);
    diagnosis.ledger.add(diagnosis.report({ diagnosis.traced(storyKey, 4000, 0) }, { finding }));

    AssessedLocks recorder;
    recorder.continueFrom(diagnosis, Milliseconds(1000));
    recorder.put(storyKey, storyToken(2), 3000);
    recorder.publish();
    IncidentTracker tracker;
    ProblemReport report = recorder.finder.diagnose(nullptr, recorder.now());
    tracker.update(report);
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("a.incidents.json"));
    QVERIFY(saveIncidents(file, tracker.incidents(), mostIncidentFileBytes));
    const LockStory stored = readIncidents(file)->value(0).story;
    QCOMPARE(storySteps(stored), u"a:acquired b:refused*80 a:expired b:acquired a:used_late");
    QCOMPARE(storyLines(stored), storyLines(finding.story));
}

void IncidentStoryTest::anIncidentHasAStoryWithoutATrace()
{
    AssessedLocks locks;
    IncidentTracker tracker;
    LockRecord& lock = locks.put(storyKey, storyToken(1), 3'600'000);
    lock.acquiredAt = lock.firstSeen = locks.clock.now() - std::chrono::minutes(10);
    lock.extras.set(&LockExtras::waiters, 3);
    LockDelta ending;
    ending.events = { lockEventOf(lock, LockEventKind::Expired, LockEventSource::Notification, locks.clock) };
    locks.publish();
    ProblemReport report = locks.finder.diagnose(nullptr, locks.now());
    tracker.update(report);
    tracker.take(ending);
    report = {};
    tracker.update(report);
    const QString holder = u'#' + tokenFingerprint(storyToken(1));
    QCOMPARE(storySteps(tracker.incidents().value(0).story), QStringLiteral("%1:found %1:expired").arg(holder));
}

QTEST_GUILESS_MAIN(IncidentStoryTest)
#include "tst_incidentstory.moc"
