// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/durationtext.h"
#include "common/lockrequest.h"
#include "common/presentation.h"
#include "common/session.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "past/holdspanel.h"
#include "past/pasttext.h"
#include "past/recordingkeeper.h"
#include "story/holdpicture.h"
#include "story/holdtext.h"
#include "story/storypage.h"
#include "story/storyview.h"
#include "support/buildpaths.h"
#include "support/stagedholds.h"
#include "support/tracefixture.h"
#include "tab/pagelist.h"
#include "tab/pastcontrol.h"
#include "ui/onscreen.h"
#include "ui/shell/shellfixture.h"

#include <QComboBox>
#include <QRandomGenerator>
#include <QTabWidget>
#include <QToolButton>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

constexpr int chartPatience = leastPatienceMs;

/// The page of lock:inventory, on staged holds that begin three minutes ago.
struct ChartedPage {
    explicit ChartedPage(bool isRecorded)
        : file(isRecorded ? folder.filePath(u"shop.lockrec"_s) : QString())
        , staged(file, startMs)
        , page(session, model, settings, folder.filePath(u"audit.sqlite"_s), nullptr)
    {
    }

    /// Returns the hold with its time.
    StagedHold add(StagedHold hold)
    {
        hold.fromMs = nextMs;
        staged.add(hold);
        nextMs += hold.lengthMs + hold.lagMs + 20;
        return hold;
    }

    void addUsual(int count)
    {
        for (int i = 0; i < count; ++i)
            add({ .worker = 3 - i % 3 });
    }

    void showAt(qint64 focusMs)
    {
        staged.finish(nextMs);
        if (file.isEmpty())
            page.setUnrecordedSource([this] { return UnrecordedHolds { staged.recent }; });
        page.setRecording(file, !file.isEmpty());
        page.setUsualPeriod(900'000);
        page.resize(1200, 640);
        page.show();
        page.showLocks(selectionOfKeys({ "lock:inventory" }, 0), u"lock:inventory"_s, focusMs);
    }

    [[nodiscard]] bool open()
    {
        showAt(0);
        page.findChild<QTabWidget*>()->setCurrentWidget(page.holds());
        return QTest::qWaitFor(
                   [this] { return view.picture().chart && page.findChild<QWidget*>(u"periodCard"_s)->isVisible(); },
                   chartPatience)
            && zoom(startMs, nextMs);
    }

    [[nodiscard]] bool zoom(qint64 fromMs, qint64 untilMs) const
    {
        view.choosePeriod(fromMs, untilMs);
        const auto isDrawn = [this] {
            QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
            const HoldGrid& grid = view.picture().plot.grid;
            return grid.period == ChartPeriod { view.axis().from(), view.axis().until() }
            && grid.columns == view.axis().frame().plotWidth()
                && grid.rows == holdLengthArea(view.axis().frame()).height();
        };
        return QTest::qWaitFor(isDrawn, chartPatience);
    }

    /// Whether a pixel near this time and height has the color's hue.
    [[nodiscard]] bool shows(const QColor& color, qint64 ms, int y) const
    {
        const int x = int(view.axis().frame().xOf(std::min(ms, view.axis().until())));
        const QImage near = view.viewport()->grab(QRect(x - 4, y - 4, 9, 9)).toImage();
        for (int i = 0; i < 81; ++i) {
            if (const QColor pixel = near.pixelColor(i % 9, i / 9);
                pixel.saturation() > 60 && std::abs(pixel.hue() - color.hue()) < 12)
                return true;
        }
        return false;
    }

    [[nodiscard]] int heightOf(qint64 lengthMs) const
    {
        return holdLengthArea(view.axis().frame()).top() + view.picture().plot.grid.rowOf(holdLevelOf(lengthMs));
    }

    [[nodiscard]] QString cell(int row, int column) const { return holds.index(row, column).data().toString(); }

    const QTemporaryDir folder;
    const QString file;
    const qint64 startMs = QDateTime::currentMSecsSinceEpoch() - 180'000;
    qint64 nextMs = startMs;
    StagedHolds staged;
    const Session session;
    const LockTableModel model;
    Settings settings = Settings::inMemory();
    StoryPage page;
    StoryView& view = *page.findChild<StoryView*>();
    const HistoryModel& holds = *page.holds()->model();
};

} // namespace

/// Every test runs with a recording, and with only the buffer of recent holds.
class HoldChartTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase_data();
    void cleanup() { Presentation::instance().setOn(false); }
    void drawsAndDescribesEveryHold();
    void aSingleUnusualHoldIsVisibleAtEveryZoom();
    void overlapsWaitersAndGapsAreVisibleAtEveryZoom();
    void aSelectedPeriodListsItsHolds();
    void theCardNamesNoFutureTime();
    void aSelectionBeforeThePeriodKeepsItsHolds();
    void theChartTakesTheFocus();
    void aShortHistoryNamesItsStart();
    void theListNamesOnlyAPeriodThatIsShown();
    void theChartTakesAtMostHalfOfThePage();
    void aLateReadingGivesTheWholeTtl();
    void borrowsNothingAndExcludesTheDelay();
    void anOutageDoesNotLengthenAHold();
    void polledHoldTimesAreMarked();
    void aTracedProcessHasOneLane();
    void aBusyLockHasASteadyCard();
    void anIntendedExpiryIsNamedInGray();

private:
    [[nodiscard]] static bool isRecorded()
    {
        QFETCH_GLOBAL(bool, hasRecording);
        return hasRecording;
    }
};

void HoldChartTest::anIntendedExpiryIsNamedInGray()
{
    LockHistory history;
    history.intervals.push_back({ .fromMs = 100, .untilMs = 900, .ended = HoldEnd::Expired, .wasShortened = true });
    history.lastMs = 1000;
    HoldPicture picture;
    picture.chart = holdChart(shareHistory(history), 0, nullptr);
    picture.figures = holdPeriod(*picture.chart, { 0, 1000 });

    const CardValue ttl = periodFacts(picture).at(3).value;
    QCOMPARE(ttl.note, u"1 expired after the TTL was shortened"_s);
    QCOMPARE(ttl.noteTone, CardTone::Muted);
}

void HoldChartTest::initTestCase_data()
{
    QTest::addColumn<bool>("hasRecording");
    QTest::newRow("recording") << true;
    QTest::newRow("buffer") << false;
}

void HoldChartTest::drawsAndDescribesEveryHold()
{
    ChartedPage shop(isRecorded());
    shop.addUsual(2400);
    QVERIFY(shop.open());
    QCOMPARE(shop.view.picture().plot.holdCount, 2400);
    QCOMPARE(shop.view.laneNames(), (QStringList { u"web-1 · pid 201"_s, u"web-2 · pid 202"_s, u"web-3 · pid 203"_s }));
    QVERIFY(std::abs(shop.heightOf(10) - 2 * shop.heightOf(100) + shop.heightOf(1000)) <= 2);
    for (qint64 ms = shop.startMs + 1000; ms < shop.nextMs; ms += 10'000) {
        QVERIFY(shop.shows(currentColors().info, ms, shop.heightOf(20)));
        QVERIFY(!shop.shows(currentColors().info, ms, shop.heightOf(200)));
        QVERIFY(shop.shows(currentColors().warning, ms, shop.heightOf(5000)));
        QVERIFY(shop.shows(currentColors().info, ms, shop.view.axis().frame().laneTop(1) + 10));
    }

    const QString spoken = shop.view.accessibleDescription();
    for (const QString& fact : { u"400 holds"_s, u"usually 20 ms"_s, u"5 s"_s, u"25/s"_s, u"in use 50%"_s, u"web-2"_s })
        QVERIFY2(spoken.contains(fact) && visibleText(shop.page).contains(fact), qPrintable(fact + u" in " + spoken));

    auto* presets = shop.page.findChild<QComboBox*>(u"storyPeriod"_s);
    Presentation::instance().setOn(true);
    QVERIFY(!shop.view.accessibleDescription().contains(u"web-") && !visibleText(shop.page).contains(u"web-"));
    QTRY_VERIFY_WITH_TIMEOUT(shop.view.accessibleDescription().contains(u"client 3"), chartPatience);
    QVERIFY(!shop.view.accessibleDescription().contains(u"web-") && !visibleText(shop.page).contains(u"web-"));

    // A recording that is shorter than the period is shown whole.
    const qint64 expectedMs = isRecorded() ? shop.nextMs - shop.startMs : 120'000;
    shop.nextMs = QDateTime::currentMSecsSinceEpoch() - 100;
    shop.addUsual(1);
    QTest::keyClick(presets, Qt::Key_Home);
    QVERIFY(!shop.view.isPeriodChosen());
    QTRY_VERIFY_WITH_TIMEOUT(std::abs(shop.view.axis().length() - expectedMs) < 500, chartPatience);
}

void HoldChartTest::aSingleUnusualHoldIsVisibleAtEveryZoom()
{
    QRandomGenerator random(109);
    ChartedPage shop(isRecorded());
    QList<std::pair<StagedHold, QColor>> unusual { { { .lengthMs = 400 }, currentColors().info },
        { { .ended = HoldEnd::Expired }, currentColors().warning },
        { { .lengthMs = 5, .ended = HoldEnd::Expired, .isCertain = false }, currentColors().warning },
        { { .lengthMs = 60, .ended = HoldEnd::Forced }, currentColors().danger } };
    for (auto& [hold, color] : unusual) {
        shop.addUsual(random.bounded(300, 500));
        hold = shop.add(hold);
    }
    shop.addUsual(300);
    QVERIFY(shop.open());
    QVERIFY(shop.view.accessibleDescription().contains(u"1 expired, 1 probably expired, 1 force-released"));
    keepPicture(shop.page, u"chart-marks"_s);

    const QStringList lanes = shop.view.laneNames();
    for (const auto& [hold, color] : std::as_const(unusual)) {
        for (qint64 lengthMs = 20; lengthMs < 1'000'000'000; lengthMs *= random.bounded(6, 30)) {
            const qint64 fromMs = hold.fromMs + random.bounded(hold.lengthMs) - random.bounded(lengthMs);
            QVERIFY(shop.zoom(fromMs, fromMs + lengthMs));
            QVERIFY2(shop.shows(color, hold.fromMs + hold.lengthMs, shop.heightOf(hold.lengthMs)),
                qPrintable(u"a hold of %1 ms in %2 ms"_s.arg(hold.lengthMs).arg(lengthMs)));
            QCOMPARE(shop.view.laneNames(), lanes);
        }
    }
}

void HoldChartTest::overlapsWaitersAndGapsAreVisibleAtEveryZoom()
{
    ChartedPage shop(isRecorded());
    shop.addUsual(300);
    LockRecord contended;
    contended.id = { 0, 100'000 };
    contended.key = "lock:inventory";
    std::vector<LockHolder> holders(2);
    holders[0].token = "web-1:201:7f9c2ba4e88f827d";
    holders[1].token = "web-2:202:0b1d6c3f5a8e47d2";
    contended.extras.set(&LockExtras::holders, std::make_shared<const std::vector<LockHolder>>(holders));
    contended.extras.set(&LockExtras::waiters, 4);
    LockDelta delta;
    delta.changed.emplace_back(contended);
    const qint64 overlapMs = shop.nextMs++;
    shop.staged.add(delta, overlapMs);
    shop.addUsual(300);

    LockDelta gap;
    gap.events.emplace_back().kind = LockEventKind::Gap;
    const qint64 gapMs = gap.events[0].sinceMs = shop.nextMs - 5;
    gap.events[0].atMs = shop.nextMs;
    shop.staged.add(gap, shop.nextMs);
    shop.addUsual(300);
    QVERIFY(shop.open());
    QVERIFY(shop.view.accessibleDescription().contains(u"Waiters: at least 4"));
    keepPicture(shop.page, u"chart-periods"_s);
    QTRY_VERIFY_WITH_TIMEOUT(shop.view.geometry().bottom() < shop.page.findChild<QTabWidget*>()->y(), chartPatience);

    const HoldPlot& plot = shop.view.picture().plot;
    for (qint64 reachMs = 50; reachMs < 100'000'000; reachMs *= 10) {
        QVERIFY(shop.zoom(overlapMs - reachMs, overlapMs + reachMs));
        QVERIFY(shop.shows(currentColors().danger, overlapMs, shop.heightOf(500)));
        QVERIFY(plot.waits[size_t(plot.grid.columnOf(overlapMs))] && !plot.waits.back());
        QCOMPARE(shop.view.laneNames().constLast(), u"Waiters");
        QVERIFY(shop.zoom(gapMs - reachMs, gapMs + reachMs));
        QVERIFY(plot.gaps[size_t(plot.grid.columnOf(gapMs))]);
    }
}

void HoldChartTest::aSelectedPeriodListsItsHolds()
{
    ChartedPage shop(isRecorded());
    shop.addUsual(100);
    const StagedHold first = shop.add({ .lengthMs = 300 });
    shop.add({ .lengthMs = 380 });
    const StagedHold last = shop.add({ .lengthMs = 320 });
    shop.addUsual(100);
    QVERIFY(shop.open());
    QTRY_COMPARE_WITH_TIMEOUT(shop.holds.rowCount(), 203, chartPatience);

    const auto middleOf
        = [&shop](const StagedHold& hold) { return QPoint(int(shop.view.axis().frame().xOf(hold.fromMs + 150)), 50); };
    QTest::mousePress(shop.view.viewport(), Qt::LeftButton, {}, middleOf(last));
    QTest::mouseMove(shop.view.viewport(), middleOf(first));
    QTest::mouseRelease(shop.view.viewport(), Qt::LeftButton, {}, middleOf(first));
    QTRY_COMPARE_WITH_TIMEOUT(shop.holds.rowCount(), 3, chartPatience);
    QCOMPARE(shop.cell(0, HistoryModel::HeldFor), u"380 ms");
    QVERIFY(shop.page.findChild<QLabel*>(u"holdCount"_s)->text().startsWith(u"3 holds from"));

    const QWidget* card = shop.page.findChild<QWidget*>(u"periodCard"_s);
    const QString count = shop.page.findChild<QLabel*>(u"holdCount"_s)->text();
    QTRY_VERIFY2_WITH_TIMEOUT(
        visibleText(*card).split(u'\n').contains(count), qPrintable(visibleText(*card)), chartPatience);
    QVERIFY2(visibleText(*card).contains(u"longest 380 ms") && !visibleText(*card).contains(u"usually 20 ms"),
        qPrintable(visibleText(*card)));

    const auto lists
        = [&shop](int rows) { return QTest::qWaitFor([&] { return shop.holds.rowCount() == rows; }, chartPatience); };
    QTest::keyClick(&shop.view, Qt::Key_Escape);
    QVERIFY(lists(203) && shop.page.isVisible());
    QTest::keyClick(&shop.view, Qt::Key_Right, Qt::ShiftModifier);
    QVERIFY(lists(23));
    QTest::keyClick(&shop.view, Qt::Key_Right, Qt::ShiftModifier);
    QCOMPARE(shop.view.selection().fromMs, shop.startMs + shop.view.axis().length() / 10);
    for (int i = 0; i < 9; ++i)
        QTest::keyClick(&shop.view, Qt::Key_Plus);
    QTest::keyClick(&shop.view, Qt::Key_Return);
    QVERIFY(lists(1));
}

void HoldChartTest::theCardNamesNoFutureTime()
{
    ChartedPage shop(isRecorded());
    shop.addUsual(300);
    QVERIFY(shop.open() && shop.zoom(shop.startMs, shop.startMs + 3'600'000));

    const QString card = visibleText(*shop.page.findChild<QWidget*>(u"periodCard"_s));
    QVERIFY2(card.contains(u" to "_s + wallSecondText(shop.view.picture().chart->known.untilMs)), qPrintable(card));
}

void HoldChartTest::aSelectionBeforeThePeriodKeepsItsHolds()
{
    if (isRecorded())
        QSKIP("The period of an opened recording does not move.");

    ChartedPage shop(false);
    shop.addUsual(4000);
    QVERIFY(shop.open());
    QTest::keyClick(shop.page.findChild<QComboBox*>(u"storyPeriod"_s), Qt::Key_Home);
    const HoldPicture& picture = shop.view.picture();
    QTRY_VERIFY_WITH_TIMEOUT(picture.chart && picture.chart->known.fromMs > shop.startMs + 30'000, chartPatience);

    shop.view.select({ shop.startMs + 1030, shop.startMs + 1230 });
    QTRY_COMPARE_WITH_TIMEOUT(picture.figures.holds, 5, chartPatience);
}

void HoldChartTest::theListNamesOnlyAPeriodThatIsShown()
{
    ChartedPage shop(isRecorded());
    StagedHold latest;
    for (int i = 0; i < 9; ++i) {
        latest = shop.add({ .lengthMs = 3000, .ended = HoldEnd::Expired });
        shop.nextMs += 16'000;
    }

    // The page opens at one expiry, and the list then offers the whole period.
    shop.showAt(latest.fromMs + latest.lengthMs);
    auto* presets = shop.page.findChild<QComboBox*>(u"storyPeriod"_s);
    QTRY_COMPARE_WITH_TIMEOUT(presets->currentIndex(), -1, chartPatience);
    QVERIFY(shop.view.axis().length() < 75'000);

    presets->setFocus();
    QTest::keyClick(presets, Qt::Key_End);
    QTRY_VERIFY_WITH_TIMEOUT(shop.view.axis().length() > 150'000, chartPatience);
    QCOMPARE(presets->currentIndex(), presets->count() - 1);
}

void HoldChartTest::aShortHistoryNamesItsStart()
{
    ChartedPage shop(isRecorded());
    shop.addUsual(100);
    QVERIFY(shop.open());

    const auto* presets = shop.page.findChild<QComboBox*>(u"storyPeriod"_s);
    QCOMPARE(presets->currentIndex(), -1);
    QCOMPARE(presets->placeholderText(), u"Since "_s + wallSecondText(shop.view.picture().chart->known.fromMs));
}

void HoldChartTest::theChartTakesTheFocus()
{
    ChartedPage shop(isRecorded());
    shop.addUsual(100);
    shop.page.findChild<QWidget*>(u"leaveStory"_s)->setFocus();
    QVERIFY(shop.open());
    QCOMPARE(shop.page.focusWidget(), &shop.view);
}

void HoldChartTest::theChartTakesAtMostHalfOfThePage()
{
    ChartedPage shop(isRecorded());
    for (int i = 0; i < 200; ++i)
        shop.add({ .worker = i % 10 });
    QVERIFY(shop.open());
    QCOMPARE(shop.view.laneNames().size(), mostStoryLanes);

    for (const QSize size : { QSize(1200, 620), QSize(1200, 580), QSize(1840, 980) }) {
        shop.page.resize(size);
        QTRY_COMPARE(shop.page.size(), size);
        QVERIFY(shop.view.height() <= size.height() / 2);
    }
}

void HoldChartTest::aLateReadingGivesTheWholeTtl()
{
    const auto history = std::make_shared<LockHistory>();
    history->intervals.emplace_back().ttlMs = 29'850;
    QCOMPARE(holdChart(history, 0, nullptr)->ttls.value(0).ttlMs, 30'000);
}

void HoldChartTest::borrowsNothingAndExcludesTheDelay()
{
    ChartedPage shop(isRecorded());
    shop.addUsual(60);
    shop.add({ .lengthMs = 4, .isCertain = false, .lagMs = 30 });
    shop.add({ .worker = 0 });
    const StagedHold unread = shop.add({ .lengthMs = 100, .worker = -1 });
    QVERIFY(shop.open());
    QCOMPARE(shop.view.laneNames().sliced(3), QStringList { u"Unidentified holders"_s });
    QVERIFY(periodFacts(shop.view.picture()).constFirst().value.note.startsWith(u"unknown for "));
    QCOMPARE(shop.view.picture().figures.byLane.at(3).holds, 2);

    QTRY_COMPARE_WITH_TIMEOUT(shop.holds.rowCount(), 63, chartPatience);
    QCOMPARE(shop.cell(0, HistoryModel::Holder), u"unknown");
    QCOMPARE(shop.cell(0, HistoryModel::Token), u"unknown");
    QCOMPARE(shop.cell(2, HistoryModel::HeldFor), u"4 ms");
    QCOMPARE(shop.cell(2, HistoryModel::Ended), u"released");
    QVERIFY(shop.zoom(unread.fromMs, unread.fromMs + 100));
    QVERIFY(shop.view.accessibleDescription().contains(u"TTL: unknown"));
}

void HoldChartTest::anOutageDoesNotLengthenAHold()
{
    ChartedPage shop(isRecorded());
    shop.addUsual(60);
    const qint64 fromMs = shop.nextMs;
    LockDelta before;
    shop.staged.append({ .fromMs = fromMs, .lengthMs = 11'000, .isCertain = false }, before);
    LockDelta after;
    after.events.emplace_back().kind = LockEventKind::Gap;
    after.events[0].sinceMs = fromMs + 10;
    after.events[0].atMs = shop.nextMs = fromMs + 11'000;
    after.events.push_back(before.events.back());
    before.events.pop_back();
    shop.staged.add(before, fromMs);
    shop.staged.add(after, shop.nextMs++);
    shop.addUsual(60);

    QVERIFY(shop.open());
    QCOMPARE(shop.view.picture().figures.longestMs, 20);
    const HoldPlot& plot = shop.view.picture().plot;
    QCOMPARE(plot.holdCount, 121);
    QCOMPARE(plot.lanes[0][size_t(plot.grid.columnOf(fromMs + 5000))].load, 0.0F);
    QTRY_COMPARE_WITH_TIMEOUT(shop.holds.rowCount(), 121, chartPatience);
    QVERIFY(!shop.cell(60, HistoryModel::HeldFor).front().isDigit());
}

void HoldChartTest::polledHoldTimesAreMarked()
{
    ChartedPage shop(isRecorded());
    shop.addUsual(60);
    QVERIFY(shop.open());
    HoldPicture picture = shop.view.picture();
    picture.figures.isIncomplete = true;
    const QString lengths = periodFacts(picture).at(2).value.line();
    QVERIFY2(lengths.startsWith(u"usually about 20 ms") && lengths.contains(u"polling"), qPrintable(lengths));
}

void HoldChartTest::aTracedProcessHasOneLane()
{
    const auto history = std::make_shared<LockHistory>();
    for (const TokenPrint token : { TokenPrint(1), TokenPrint(2) }) {
        history->intervals.push_back({ .holder = token });
        history->owners[token] = { { "host", u"web-1"_s }, { "pid", u"201"_s } };
    }
    history->owners[2] += OwnerHint { "owner", u"web-1 (127.0.0.1:52494)"_s };
    QCOMPARE(holdLaneNames(*holdChart(history, 0, nullptr)), QStringList { u"web-1 · pid 201"_s });
}

void HoldChartTest::aBusyLockHasASteadyCard()
{
    TraceFixture server(cliPath());
    ShellFixture window;
    window.shell->resize(1280, 720);
    DeploymentTab* tab = window.shell->openAddress({ server.server->tcpSpec() });
    QTRY_COMPARE_WITH_TIMEOUT(tab->summary().health, TabHealth::Live, chartPatience);
    tab->past()->keeper().setWantedHere(isRecorded());

    int step = 0;
    QTimer shop;
    connect(&shop, &QTimer::timeout, this, [&] {
        if (++step % 2 == 0)
            server.client.run({ "DEL", "lock:inventory" });
        else
            server.client.run({ "SET", "lock:inventory",
                u"web-%1:20%1:7f9c2ba4e88f%2"_s.arg(step % 3).arg(1000 + step).toLatin1(), "PX", "600000" });
    });
    shop.start(20);
    sendLockRequest(*tab->view(), LockRequest::Action::History, { { { "lock:inventory", 0 } } });
    const auto* view = tab->findChild<StoryView*>();
    QTRY_VERIFY_WITH_TIMEOUT(view->isDense() && window.visible("periodCard"), chartPatience);
    QCOMPARE(visibleText(*tab).contains(u"not being recorded"), !isRecorded());

    const QWidget* card = window.visible("currentHold");
    const auto buttons = [card] {
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        QList<int> places;
        for (const QList<QToolButton*> all = card->findChildren<QToolButton*>(); const QToolButton* button : all) {
            if (button->isVisible())
                places += button->x();
        }
        return places;
    };
    const QList<int> before = buttons();
    QCOMPARE(before.size(), 1); // Force-release
    for (const int last = step + 50; step < last; QTest::qWait(10)) {
        QCOMPARE(buttons(), before);
        QVERIFY(window.visible("periodCard"));
    }
}

QTEST_MAIN(HoldChartTest)
#include "tst_holdchart.moc"
