// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertjudge.h"
#include "deployment/problemkeeper.h"
#include "deployment/problemwatch.h"
#include "deployment/watchsession.h"
#include "problems/incidentfile.h"
#include "redis/connectionuri.h"
#include "support/fakedeployment.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr int logPatience = 60'000;

/// The parts of a window that use the problem log, on a deployment without locks.
struct LoggedWindow {
    LoggedWindow()
    {
        trace.setDeployment(&deployment);
        problems.followDeployment();
    }

    /// Takes the next delta, and returns when the log has a report of it, and the alert rules have selected from that.
    void pull()
    {
        const AlertMoment now { steadyNow(), QDateTime::currentMSecsSinceEpoch() };
        const LockDelta delta = deployment.takeDelta().value();
        problems.take(delta);
        std::ignore = alerts.take(delta, now);

        ProblemKeeper& log = *deployment.problemLog();
        log.update(Milliseconds(logPatience));
        std::ignore = alerts.take(*log.report(), now);
        notices = alerts.notices(now);
        log.take(alerts.firing());
    }
    [[nodiscard]] bool setRecording(bool isOn)
    {
        return deployment.record(isOn ? std::optional(RecordingOptions { recording, {} }) : std::nullopt).has_value();
    }
    /// Adds old locks without a TTL.
    void abandon(int count)
    {
        for (int i = 0; i < count; ++i) {
            LockRecord lock;
            lock.key = "lock:job:" + QByteArray::number(i);
            lock.token = "7f9c2ba4e88f827d616045507605853e";
            lock.deadline = noDeadline;
            lock.firstSeen = steadyNow() - 2min;
            deployment.putRecord(lock);
        }
    }
    /// The only problem; one without keys if there is none, or several.
    [[nodiscard]] Problem problem() const
    {
        const std::vector<Problem>& all = problems.diagnosis().problems;
        return all.size() == 1 ? all.front() : Problem();
    }
    [[nodiscard]] QList<RecordedIncident> stored() const
    {
        return readIncidents(incidentFileOf(recording)).value_or(QList<RecordedIncident>());
    }

    QTemporaryDir folder;
    QString recording = folder.filePath(u"window.lockrec"_s);
    FakeDeployment deployment { { .locks = 0 } };
    TraceFlow trace;
    ProblemWatch problems { trace };
    AlertJudge alerts;
    QList<Notice> notices;
};

} // namespace

/// The window, its alerts and its recording use one problem log. The verdicts are covered by tst_assessment.
class ProblemWatchTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void manyLocksAreOneProblem();
    void theWindowTheIncidentAndTheAlertAgreeOnALargeLoss();
    void theListIsUpdatedBeforeTheProblems();
    void switchingTheRecordingKeepsTheProblem();
    void theLastDeltaIsSavedOnExit();
    void aViewOfAnotherDeploymentIsDropped();
};

void ProblemWatchTest::manyLocksAreOneProblem()
{
    LoggedWindow window;
    window.deployment.start();
    window.abandon(1000);
    window.pull();
    QTRY_COMPARE_WITH_TIMEOUT(window.problem().keys.size(), 1000, logPatience);
}

void ProblemWatchTest::theWindowTheIncidentAndTheAlertAgreeOnALargeLoss()
{
    constexpr int lost = 4 * int(WatchSession::mostShownEvents);
    LoggedWindow window;
    QVERIFY(window.setRecording(true));
    window.deployment.start();
    window.pull();

    window.deployment.flushUnlisted(lost);
    window.pull();
    QTRY_COMPARE_WITH_TIMEOUT(window.problem().keyCount, lost, logPatience);
    QCOMPARE(window.notices.size(), 1);
    QCOMPARE(window.notices.constFirst().keyCount, quint64(lost));

    // The alert is named in the problem's incident, and has none of its own.
    QVERIFY(window.setRecording(false));
    const QList<RecordedIncident> incidents = window.stored();
    QCOMPARE(incidents.size(), 1);
    QVERIFY(!incidents.constFirst().isAlertOnly);
    QCOMPARE(incidents.constFirst().alerts, QStringList { window.notices.constFirst().rule });
    QCOMPARE(incidents.constFirst().keyCount, lost);
    QCOMPARE(incidents.constFirst().startedMs, window.problem().startedAtMs);
    QCOMPARE(incidents.constFirst().endedMs, window.problem().endedAtMs);
}

void ProblemWatchTest::theListIsUpdatedBeforeTheProblems()
{
    QStringList updates;
    LoggedWindow window;
    WatchSession::Options options { { ConnectionSpec() }, {}, 1h };
    options.consumer = [&updates](LockDelta&&) { updates += u"list"_s; };
    const Result<std::unique_ptr<WatchSession>> session = WatchSession::open(window.deployment, std::move(options));
    QVERIFY(session.has_value());
    connect(&window.problems, &ProblemWatch::changed, this, [&updates] { updates += u"problems"_s; });

    // The log has a report to show, and the list has a delta to pull.
    window.deployment.start();
    window.abandon(3);
    QVERIFY(window.deployment.takeDelta().has_value());
    window.deployment.problemLog()->update(Milliseconds(logPatience));
    window.abandon(4);

    QTRY_VERIFY_WITH_TIMEOUT(updates.contains(u"problems"_s), logPatience);
    QCOMPARE(updates.constFirst(), u"list"_s);
}

void ProblemWatchTest::switchingTheRecordingKeepsTheProblem()
{
    LoggedWindow window;
    window.deployment.start();
    window.abandon(3);
    window.pull();
    QTRY_COMPARE_WITH_TIMEOUT(window.problem().keys.size(), 3, logPatience);
    const Problem first = window.problem();
    QVERIFY(first.entry != 0);

    for (const bool isOn : { true, false, true, false }) {
        QVERIFY(window.setRecording(isOn));
        const SteadyTime switchedAt = steadyNow();
        window.deployment.problemLog()->update(0ms);
        QTRY_VERIFY_WITH_TIMEOUT(window.problems.diagnosis().takenAt >= switchedAt, logPatience);
        QCOMPARE(window.problems.diagnosis().counts(), ProblemCounts { .current = 1 });
        QCOMPARE(window.problem().entry, first.entry);
    }

    const QList<RecordedIncident> incidents = window.stored();
    QCOMPARE(incidents.size(), 1);
    QCOMPARE(incidents.constFirst().endedMs, 0);
    // Each report converts the age of the holds to the wall clock anew.
    QVERIFY(std::abs(incidents.constFirst().startedMs - first.startedAtMs) < 60'000);
}

void ProblemWatchTest::theLastDeltaIsSavedOnExit()
{
    const QTemporaryDir folder;
    const QString recording = folder.filePath(u"exit.lockrec"_s);
    {
        FakeDeployment deployment({ .locks = 0 });
        QVERIFY(deployment.record(RecordingOptions { recording, {} }).has_value());
        deployment.start();
        deployment.flushUnlisted(3);
        QVERIFY(deployment.takeDelta());
    }
    QCOMPARE(readIncidents(incidentFileOf(recording)).value().value(0).keyCount, 3);
}

void ProblemWatchTest::aViewOfAnotherDeploymentIsDropped()
{
    LoggedWindow window;
    window.deployment.start();
    window.abandon(3);
    window.pull();

    window.trace.setDeployment(nullptr);
    window.problems.followDeployment();
    const QSignalSpy changes(&window.problems, &ProblemWatch::changed);
    QCoreApplication::processEvents();
    QVERIFY(changes.isEmpty() && window.problems.diagnosis().problems.empty());
}

QTEST_GUILESS_MAIN(ProblemWatchTest)
#include "tst_problemwatch.moc"
