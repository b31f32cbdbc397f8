// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/assessment.h"
#include "common/widgets/messagestrip.h"
#include "families/familyregistry.h"
#include "lockdetails/lockdetailspanel.h"
#include "past/timetravel.h"
#include "problems/incidentfile.h"
#include "recording/wholerecording.h"
#include "support/testsupport.h"
#include "ui/past/recordedwindow.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QPushButton>
#include <QTemporaryDir>
#include <QToolButton>

#include <map>

namespace lockscope {

using namespace std::chrono_literals;

/// The window shows a moment of the past, and finds back.
class TimeTravelTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theWindowShowsThePastAndFindsBack();
    void aRecordedLockHasNoTimesInTheLiveView();
    void aPastDeadlockKeepsItsName();
    void nothingCanBeDoneToThePast();
    void whatNobodyRecordedIsNotKnown();
    void stepsFromChangeToChange();
    void theNewestWishWins();
    void theNoteOfASandboxTellsWhoHadTheLock();
    void violationsOfOneMillisecondAreAllReached();
    void aViolationSelectsItsLockIfItHasARow();
};

namespace {

qint64 wallClockMs() { return SystemClock::instance().wallNow().toMSecsSinceEpoch(); }

/// Answers a moment at which the first holds it, before the second did.
qint64 handOver(RecordedWindow& fixture)
{
    fixture.fake->put("lock:mine", "worker-1:77", 60s);
    if (!QTest::qWaitFor([&] { return fixture.hasRecorded(1); }, leastPatienceMs))
        return 0;
    const qint64 between = wallClockMs();
    if (!QTest::qWaitFor(
            [&] { return wallClockMs() > between + 100; }, leastPatienceMs)) // further apart than a delta takes
        return 0;
    fixture.fake->put("lock:mine", "worker-2:78", 60s, LockEventKind::HolderChanged);
    fixture.fake->put("lock:later", "worker-3:79", 60s);
    return QTest::qWaitFor([&] { return fixture.hasRecorded(3); }, leastPatienceMs) ? between : 0;
}

/// One lock, for one, that two have for so long.
struct Violated {
    QByteArray key;
    qint64 fromMs;
    qint64 untilMs;
    std::optional<LockId> id {}; ///< by default, each lock has its own slot
};

/// They must be in their order.
Status record(const QString& file, const std::vector<Violated>& all, qint64 startMs)
{
    const SteadyTime start(1h);
    TokenSource tokens;
    return writeRecording(file, startMs, tokens, [&](DeltaWriter& writer) -> Result<qint64> {
        LockDelta delta;
        delta.status.link = LinkState::Ready;
        delta.status.completeness.complete = true;
        writer.write(delta, start, startMs);
        std::multimap<qint64, LockDelta> deltas;
        for (quint32 i = 0; i < all.size(); ++i) {
            LockRecord record;
            record.id = all[i].id.value_or(LockId { i, 1 });
            record.key = all[i].key;
            record.token = "a";
            record.family = FamilyRegistry::instance().byName("plain");
            record.confidence = 1;
            record.firstSeen = record.acquiredAt = start + Milliseconds(all[i].fromMs);
            record.extras.set(&LockExtras::holders,
                std::make_shared<const std::vector<LockHolder>>(
                    std::vector { LockHolder { "a" }, LockHolder { "b" } }));
            delta.changed = { SharedLock(record) };
            delta.removed.clear();
            deltas.emplace(all[i].fromMs, delta);
            delta.changed.clear();
            delta.removed = { record.id };
            deltas.emplace(all[i].untilMs, delta);
        }
        for (const auto& [ms, told] : deltas)
            writer.write(told, start + Milliseconds(ms), startMs + ms);
        return startMs + 5000;
    });
}

} // namespace

void TimeTravelTest::theWindowShowsThePastAndFindsBack()
{
    RecordedWindow fixture;
    const qint64 between = handOver(fixture);
    fixture.window.view()->selectLock(fixture.row("lock:mine")->id);
    fixture.window.past()->go(between);
    QTRY_VERIFY(!fixture.row("lock:later"));
    QVERIFY(fixture.row("lock:mine"));
    QCOMPARE(fixture.row("lock:mine")->token, shownPrint(tokenPrintOf("worker-1:77")));
    QCOMPARE(fixture.window.details()->lock()->token, fixture.row("lock:mine")->token);
    QVERIFY(fixture.window.view()->currentLock().isValid());
    QVERIFY(fixture.window.past()->strip()->text().startsWith(QStringLiteral("History: ")));
    fixture.fake->put("lock:meanwhile", "worker-4:80", 60s);
    fixture.action(ActionId::ShowPresent)->trigger();
    QTRY_VERIFY(fixture.row("lock:meanwhile"));
    QCOMPARE(fixture.row("lock:mine")->token, QByteArray("worker-2:78"));
    QCOMPARE(fixture.window.details()->lock()->token, QByteArray("worker-2:78"));
    QVERIFY(fixture.window.past()->strip()->isHidden());
}

void TimeTravelTest::aRecordedLockHasNoTimesInTheLiveView()
{
    RecordedWindow fixture;
    const qint64 between = handOver(fixture);
    fixture.fake->remove("lock:mine");
    fixture.window.past()->go(between);
    QTRY_VERIFY(!fixture.row("lock:later") && fixture.row("lock:mine"));
    fixture.window.view()->selectLock(fixture.row("lock:mine")->id);
    fixture.window.findChild<QToolButton*>(QStringLiteral("evidenceFold"))->setChecked(true);
    const auto showsFacts = [&fixture] {
        return std::ranges::any_of(fixture.window.details()->findChildren<QLabel*>(),
            [](const QLabel* label) { return label->isVisible() && label->text() == u"Confirmed"; });
    };
    QVERIFY(showsFacts());
    fixture.action(ActionId::ShowPresent)->trigger();
    QTRY_VERIFY(fixture.row("lock:later"));
    QVERIFY(fixture.window.details()->isGone());
    QVERIFY(!showsFacts());
}

void TimeTravelTest::aPastDeadlockKeepsItsName()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("server.lockrec"));
    const qint64 startMs = wallClockMs() - 60'000;
    VERIFY_RESULT(record(file, { { "lock:a", 100, 4000 }, { "lock:other", 100, 4000 } }, startMs));

    RecordedIncident deadlock;
    deadlock.kind = ProblemKind::Deadlock;
    deadlock.rule = QStringLiteral("wait_cycle");
    deadlock.severity = TraceSeverity::Critical;
    deadlock.keys = { "lock:a" };
    deadlock.keyCount = 1;
    deadlock.startedMs = startMs + 1000;
    deadlock.lastSeenMs = deadlock.endedMs = startMs + 3000;
    VERIFY_RESULT(saveIncidents(incidentFileOf(file), { deadlock }, mostIncidentFileBytes));

    TimeTravel travel;
    travel.setFile(file);
    std::optional<QByteArrayList> deadlocked;
    connect(&travel, &TimeTravel::arrived, this, [&deadlocked](const PastLocks& past) {
        deadlocked.emplace();
        for (const SharedLock& lock : past.snapshot.locks) {
            if (assess(*lock).problem == ProblemKind::Deadlock)
                deadlocked->append(lock->key);
        }
    });
    for (const qint64 ms : { 500, 2000, 3500 }) {
        deadlocked.reset();
        travel.go(startMs + ms);
        QTRY_VERIFY_WITH_TIMEOUT(deadlocked, 30'000);
        QCOMPARE(*deadlocked, ms == 2000 ? deadlock.keys : QByteArrayList());
    }
}

void TimeTravelTest::nothingCanBeDoneToThePast()
{
    RecordedWindow fixture;
    const qint64 between = handOver(fixture);
    fixture.window.view()->selectLock(fixture.row("lock:mine")->id);
    QTRY_VERIFY(fixture.action(ActionId::ForceRelease)->isEnabled());
    QVERIFY(fixture.action(ActionId::CopyNote)->isEnabled());
    QVERIFY(!fixture.action(ActionId::ShowPresent)->isEnabled());
    fixture.window.past()->go(between);
    QTRY_VERIFY(!fixture.action(ActionId::ForceRelease)->isEnabled());
    QVERIFY(!fixture.action(ActionId::CopyNote)->isEnabled());
    for (const ActionId id : { ActionId::Acquire, ActionId::Look, ActionId::ShowValue, ActionId::CopyRedisCli })
        QVERIFY(!fixture.action(id)->isEnabled());
    QVERIFY(fixture.action(ActionId::ForceRelease)->toolTip().startsWith(QStringLiteral("History is read-only")));
    const int looks = fixture.fake->inspections();
    fixture.window.details()->look();
    QCOMPARE(fixture.fake->inspections(), looks);
}

void TimeTravelTest::whatNobodyRecordedIsNotKnown()
{
    RecordedWindow fixture;
    handOver(fixture);
    fixture.window.past()->go(wallClockMs() - 30LL * 24 * 3600 * 1000);
    QTRY_COMPARE(fixture.window.model()->totalCount(), 0);
    QVERIFY(fixture.window.past()->strip()->detail().startsWith(
        u"Unknown: this period is before the start of the recording"));
}

void TimeTravelTest::stepsFromChangeToChange()
{
    RecordedWindow fixture;
    handOver(fixture);
    fixture.window.view()->selectLock(fixture.row("lock:mine")->id);
    fixture.action(ActionId::PreviousChange)->trigger();
    QTRY_VERIFY(fixture.row("lock:mine")->token == shownPrint(tokenPrintOf("worker-2:78")));
    fixture.action(ActionId::PreviousChange)->trigger();
    QTRY_VERIFY(fixture.row("lock:mine")->token == shownPrint(tokenPrintOf("worker-1:77")));
    fixture.action(ActionId::NextChange)->trigger();
    QTRY_VERIFY(fixture.row("lock:mine")->token == shownPrint(tokenPrintOf("worker-2:78")));
    fixture.action(ActionId::NextChange)->trigger(); // there is none: the present
    QTRY_VERIFY(fixture.row("lock:mine")->token == "worker-2:78");
}

void TimeTravelTest::theNewestWishWins()
{
    RecordedWindow fixture;
    const qint64 between = handOver(fixture);
    TimeTravel travel;
    travel.setFile(fixture.fake->recording()->file);
    QList<qint64> arrived;
    connect(&travel, &TimeTravel::arrived, this, [&](const PastLocks& past) { arrived += past.snapshot.takenAtMs; });
    for (int i = 100; i >= 0; --i)
        travel.go(between - i);
    QTRY_VERIFY(arrived.contains(between));
    QCOMPARE(arrived, (QList<qint64> { between - 100, between }));
}

void TimeTravelTest::theNoteOfASandboxTellsWhoHadTheLock()
{
    RecordedWindow fixture(true);
    QVERIFY(handOver(fixture) > 0);
    fixture.window.view()->selectLock(fixture.row("lock:mine")->id);
    QTRY_VERIFY(fixture.action(ActionId::CopyNote)->isEnabled());
    QGuiApplication::clipboard()->clear();
    fixture.action(ActionId::CopyNote)->trigger();
    QTRY_VERIFY(QGuiApplication::clipboard()->text().contains(QStringLiteral("### Who had it")));
}

void TimeTravelTest::violationsOfOneMillisecondAreAllReached()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("run.lockrec"));
    // The third and fourth are over before the table of that millisecond is drawn.
    VERIFY_RESULT(record(file,
        { { "lock:first", 1000, 1500 }, { "lock:b", 2000, 2500 }, { "lock:c", 2000, 2000 }, { "lock:d", 2000, 2000 },
            { "lock:e", 2000, 2700 }, { "lock:last", 3000, 3100 } },
        1'700'000'000'000));
    WindowFixture fixture({}, false);
    PastControl* past = fixture.window.past();
    past->openFile(file);
    const auto isAt = [past](const char* key) {
        return QTest::qWaitFor(
            [&] { return past->strip()->text() == QStringLiteral("Violated: lock:") + QLatin1StringView(key); },
            leastPatienceMs);
    };
    const auto press = [past](const char* name) {
        for (QPushButton* button : past->strip()->findChildren<QPushButton*>()) {
            if (button->text().remove(QLatin1Char('&')) == QLatin1StringView(name) && button->isVisible())
                button->click();
        }
    };
    QVERIFY(isAt("first"));
    for (const char* key : { "b", "c", "d", "e", "last", "first" }) {
        press("Next violation");
        QVERIFY2(isAt(key), key);
    }
    for (const char* key : { "last", "e", "d", "c", "b", "first" }) {
        press("Previous violation");
        QVERIFY2(isAt(key), key);
    }
    // Whoever selects another lock of that moment sees its own, and goes on from there.
    press("Next violation");
    QVERIFY(isAt("b"));
    QTRY_COMPARE(fixture.window.model()->totalCount(), 2);
    for (int row = 0; row < 2; ++row) {
        if (const LockRecord* lock = fixture.window.model()->recordAt(row); lock->key == "lock:e")
            fixture.window.view()->selectLock(lock->id);
    }
    QVERIFY(isAt("e"));
    press("Next violation");
    QVERIFY(isAt("last"));
}

void TimeTravelTest::aViolationSelectsItsLockIfItHasARow()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("run.lockrec"));
    // The last lock reuses the slot of the one before it.
    const std::vector<Violated> all { { "lock:a", 1000, 1500 }, { "lock:b", 2000, 2500 }, { "lock:c", 2100, 2100 },
        { "lock:d", 2200, 2700 }, { "lock:e", 2200, 2700 }, { "lock:f", 3000, 3100, LockId { 4, 2 } } };
    VERIFY_RESULT(record(file, all, 1'700'000'000'000));
    QByteArray reached;
    WindowFixture fixture({}, false);
    PastControl* past = fixture.window.past();
    connect(past, &PastControl::overlapReached, past, [&reached](const LockName& lock) { reached = lock.key; });
    past->openFile(file);

    for (const Violated& violated : all) {
        QTRY_COMPARE_WITH_TIMEOUT(reached, violated.key, 60'000);
        QVERIFY(past->strip()->text().endsWith(QString::fromLatin1(violated.key)));

        bool hasRow = false;
        for (int row = 0; row < fixture.window.model()->rowCount(); ++row)
            hasRow = hasRow || fixture.window.model()->recordAt(row)->key == violated.key;
        QCOMPARE(hasRow, violated.untilMs > violated.fromMs);
        if (hasRow) {
            QVERIFY(fixture.window.details()->lock());
            QCOMPARE(fixture.window.details()->lock()->key, violated.key);
        }
        past->goToOverlap(true);
    }
}

} // namespace lockscope

QTEST_MAIN(lockscope::TimeTravelTest)
#include "tst_timetravel.moc"
