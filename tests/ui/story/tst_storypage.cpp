// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/auditdetails.h"
#include "base/text/bytetext.h"
#include "common/lockactionbar.h"
#include "common/presentation.h"
#include "common/sessiontrace.h"
#include "common/widgets/messagestrip.h"
#include "deployment/traceflow.h"
#include "incidents/timelineview.h"
#include "lockdetails/lockdetailspanel.h"
#include "locktable/filterbar.h"
#include "locktable/locktableview.h"
#include "operations/forcereleasedialog.h"
#include "past/holdspanel.h"
#include "problems/diagnosequestion.h"
#include "story/searchresults.h"
#include "story/storypage.h"
#include "story/storyview.h"
#include "support/buildpaths.h"
#include "support/chronicletext.h"
#include "support/tracefixture.h"
#include "tab/pagelist.h"
#include "tab/pastcontrol.h"
#include "ui/listrows.h"
#include "ui/onscreen.h"
#include "ui/shell/overlaps.h"
#include "ui/shell/shellfixture.h"

#include <QAccessible>
#include <QLineEdit>
#include <QTabWidget>
#include <QTableView>
#include <QToolButton>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// From a job's name to what happened, on a real server. With $LOCKSCOPE_SCREENS_DIR, saves pictures.
class StoryPageTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void aNameLeadsToAnExpiryWithoutATrace();
    void aTracedDoubleRunSurvivesInTheRecording();
    void theSearchLooksBeyondTheTable();
    void theSearchNeverContradictsItself();
    void theSearchFollowsTheLocks();
    void noLaneIsEmpty();
    void wrappedTextCoversNothingOnALowPage();
    void thePageOpensWithTheHoldAndKeepsItAsTheTarget();
    void detailsExplainAProblemWithoutALock();
    void thePageWorksByKeyboard();
    void presentationModeNumbersTheClients();
    void theNextHolderHasItsNameEverywhere();
    void theIncidentsPageHasNames();

private:
    static constexpr int patience = 30'000;
    static constexpr auto key = "job-lock:default:monthlyClose";

    /// The first worker outlasts its TTL, and then deletes the lock of the second.
    void runTwice();
    void search(const QString& text) const;
    [[nodiscard]] QString found() const;
    [[nodiscard]] LockChronicle shown() const;
    [[nodiscard]] bool draws(StorySpan::Kind kind) const;
    void keepPictures(const QString& name) const;
    /// Two recorded holds of `key`, by holders whose tokens begin with `zebra`.
    void recordTwoHolds();
    /// The visible widgets within `root` that Tab reaches and that a screen reader cannot name.
    [[nodiscard]] static QStringList unnamedIn(const QWidget& root);

    std::unique_ptr<TraceFixture> m_server;
    std::unique_ptr<ShellFixture> m_window;
    DeploymentTab* m_tab = nullptr;
};

void StoryPageTest::init()
{
    m_server = std::make_unique<TraceFixture>(cliPath());
    m_window = std::make_unique<ShellFixture>();
    m_window->shell->resize(1280, 720);
    m_tab = m_window->shell->openAddress({ m_server->server->tcpSpec() });
    QTRY_COMPARE_WITH_TIMEOUT(m_tab->summary().health, TabHealth::Live, patience);
}

void StoryPageTest::cleanup()
{
    Presentation::instance().setOn(false);
    m_window.reset();
    m_server.reset();
}

void StoryPageTest::runTwice()
{
    TracedApplication first(m_server->server->port());
    TracedApplication second(m_server->server->port());
    first.run({ "CLIENT", "SETNAME", "worker-a" });
    second.run({ "CLIENT", "SETNAME", "worker-b" });
    first.run({ "SET", key, "7f9c2ba4e88f827d616045507605853e", "NX", "PX", "2000" });
    const QByteArray token = "0b1d6c3f5a8e47d2b9c4f6a1e3d58702";
    QTest::qWait(500); // the first worker works alone
    for (const QDeadlineTimer limit(patience); m_server->client.run({ "GET", key }).text != token; QTest::qWait(100)) {
        QVERIFY(!limit.hasExpired());
        second.run({ "SET", key, token, "NX", "PX", "8000" });
    }
    QTest::qWait(1200); // both work
    first.run({ "DEL", key });
}

void StoryPageTest::recordTwoHolds()
{
    const auto recordedHolds = [this](bool hasEnded) {
        Result<Recording> recording = Recording::open(m_tab->past()->file());
        const LockHistory history = recording ? historyOf(*recording, {}) : LockHistory();
        return std::ranges::count_if(history.intervals,
            [hasEnded](const HeldInterval& held) { return !hasEnded || held.ended != HoldEnd::StillHeld; });
    };
    for (const int hold : { 1, 2 }) {
        m_server->client.run({ "SET", key, "zebra-host:" + QByteArray::number(hold), "PX", "600000" });
        QTRY_COMPARE_WITH_TIMEOUT(recordedHolds(false), hold, patience);
        m_server->client.run({ "DEL", key });
        QTRY_COMPARE_WITH_TIMEOUT(recordedHolds(true), hold, patience);
    }
    QTRY_COMPARE_WITH_TIMEOUT(m_tab->model()->rowCount(), 0, patience);
}

QStringList StoryPageTest::unnamedIn(const QWidget& root)
{
    QStringList unnamed;
    for (const QList<QWidget*> all = root.findChildren<QWidget*>(); QWidget * widget : all) {
        if (widget->isVisible() && (widget->focusPolicy() & Qt::TabFocus) && !widget->inherits("QTabBar")
            && QAccessible::queryAccessibleInterface(widget)->text(QAccessible::Name).isEmpty())
            unnamed += QString::fromLatin1(widget->metaObject()->className()) + u' ' + widget->objectName();
    }
    return unnamed;
}

void StoryPageTest::search(const QString& text) const
{
    m_tab->filterBar()->focusSearch();
    QTest::keyClicks(m_tab->filterBar()->searchBox(), text);
}

QString StoryPageTest::found() const
{
    const ExtraRow* first = m_tab->model()->rows().extraAt(m_tab->model()->rows().sections().rowCount());
    return first ? first->text : QString();
}

LockChronicle StoryPageTest::shown() const
{
    const auto* view = m_window->visible<StoryView>("storyLanes");
    return view ? view->chronicle() : LockChronicle();
}

bool StoryPageTest::draws(StorySpan::Kind kind) const
{
    return std::ranges::any_of(shown().lanes,
        [kind](const StoryLane& lane) { return std::ranges::count(lane.spans, kind, &StorySpan::kind) > 0; });
}

void StoryPageTest::keepPictures(const QString& name) const
{
    if (qEnvironmentVariableIsEmpty("LOCKSCOPE_SCREENS_DIR"))
        return;
    for (const ThemeMode mode : { ThemeMode::Dark, ThemeMode::Light }) {
        applyTheme(mode);
        for (const QSize size : { QSize(1920, 1080), QSize(1280, 720) }) {
            m_window->shell->resize(size);
            QTest::qWait(150);
            keepPicture(*m_window->shell, u"%1-%2-%3"_s.arg(name, themeModeName(mode)).arg(size.width()));
        }
    }
}

void StoryPageTest::aNameLeadsToAnExpiryWithoutATrace()
{
    runTwice();
    const auto isRecorded = [this] {
        Result<Recording> recording = Recording::open(m_tab->past()->file());
        const LockHistory history = recording ? historyOf(*recording, {}) : LockHistory();
        return history.intervals.size() == 2 && history.intervals.back().ended != HoldEnd::StillHeld;
    };
    QTRY_VERIFY_WITH_TIMEOUT(isRecorded() && m_tab->view()->model()->rowCount() == 0, patience);
    search(u"monthly-close"_s);
    QTRY_VERIFY2_WITH_TIMEOUT(found().startsWith(QLatin1StringView(key)), qPrintable(found()), patience);
    keepPictures(u"search"_s);
    QTest::keyClick(m_tab->filterBar()->searchBox(), Qt::Key_Return);
    QTRY_VERIFY_WITH_TIMEOUT(draws(StorySpan::Kind::Expiry), patience);
    keepPictures(u"story-untraced"_s);
    QVERIFY(draws(StorySpan::Kind::MayBeWorking) && !draws(StorySpan::Kind::Unprotected));
    QVERIFY2(shown().sentence.contains(u"may have run twice"), qPrintable(shown().sentence));

    HoldsPanel* holds = m_tab->findChild<HoldsPanel*>();
    m_tab->findChild<StoryPage*>()->findChild<QTabWidget*>()->setCurrentWidget(holds);
    QTRY_COMPARE_WITH_TIMEOUT(holds->model()->rowCount(), 2, patience);
    const QModelIndex expiry = holds->model()->index(1, HistoryModel::Ended);
    QVERIFY(expiry.data().toString().contains(u"expired"));
    for (const ThemeMode mode : { ThemeMode::Dark, ThemeMode::Light }) {
        applyTheme(mode);
        QCOMPARE(expiry.data(Qt::ForegroundRole).value<QColor>(), currentColors().warning);
    }
    holds->view()->setCurrentIndex(expiry);
    QTest::keyClick(holds->view(), Qt::Key_Return);
    QTRY_COMPARE_WITH_TIMEOUT(m_tab->view()->selectedLocks().value(0).key, key, patience);
    QCOMPARE(m_tab->pages().current(), ActionId::FocusTable);
}

void StoryPageTest::aTracedDoubleRunSurvivesInTheRecording()
{
    m_tab->findChild<DiagnoseQuestion*>()->diagnoseNow();
    QVERIFY(m_server->waitUntilMonitored());
    runTwice();
    QTRY_VERIFY_WITH_TIMEOUT(problemRowOf(*m_tab, QByteArray(key)), patience);
    QVERIFY(triggerRowAction(*m_tab, problemRowOf(*m_tab, QByteArray(key)), u"History"_s));
    QTRY_VERIFY_WITH_TIMEOUT(draws(StorySpan::Kind::Unprotected), patience);
    m_tab->findChild<TraceFlow*>()->finishEarly();
    QTRY_VERIFY_WITH_TIMEOUT(
        shown().sentence.contains(u"worker-a") && shown().sentence.contains(u"worker-b"), patience);
    QCOMPARE(shown().lanes.size(), 2);
    QVERIFY(draws(StorySpan::Kind::Waiting) && draws(StorySpan::Kind::Removal));

    // The finding and the sentence tell the same, so each tab shows one of them.
    const auto fixes = [this] { return visibleText(*m_tab).count(traceKindFix(TraceFinding::Kind::WorkOutlastsTtl)); };
    auto* tabs = m_tab->findChild<StoryPage*>()->findChild<QTabWidget*>();
    tabs->setCurrentIndex(0);
    QVERIFY(fixes() == 1 && !m_window->visible("storySentence"));
    HoldsPanel* holds = m_tab->findChild<HoldsPanel*>();
    tabs->setCurrentWidget(holds);
    QVERIFY(fixes() == 1 && m_window->visible("storySentence"));

    const auto events = [holds](int row) { return holds->model()->index(row, HistoryModel::Events).data().toString(); };
    QTRY_VERIFY2_WITH_TIMEOUT(events(1).contains(u"refused"), qPrintable(events(1)), patience);
    QVERIFY2(events(0).contains(u"deleted the lock of worker-b"), qPrintable(events(0)));
    QVERIFY(!holds->view()->isColumnHidden(HistoryModel::Events));
    const auto hiddenWidth = [view = holds->view()] {
        return view->columnViewportPosition(HistoryModel::Events) + view->columnWidth(HistoryModel::Events)
            - view->viewport()->width();
    };
    QTRY_VERIFY_WITH_TIMEOUT(hiddenWidth() <= 0, patience);
    keepPictures(u"story"_s);

    QFile page(m_server->cli.path(u"history.html"_s));
    m_tab->findChild<StoryPage*>()->exportTo(page.fileName());
    QVERIFY(page.open(QIODevice::ReadOnly));
    const QByteArray html = page.readAll();
    QVERIFY(html.contains("deleted the lock of worker-b") && html.contains("base64,iVBOR"));

    const QString recording = m_tab->past()->file();
    m_window->start();
    m_tab = m_window->shell->openRecording(recording);
    search(u"monthly close"_s);
    QTest::keyClick(m_tab->filterBar()->searchBox(), Qt::Key_Return);
    QTRY_VERIFY_WITH_TIMEOUT(draws(StorySpan::Kind::Unprotected), patience);
}

void StoryPageTest::theSearchLooksBeyondTheTable()
{
    m_server->client.run({ "SET", "myapp:jobs:tax-sync", "1" });
    m_server->client.run({ "SELECT", "2" });
    m_server->client.run({ "SET", "lock:daily-export", "7f9c2ba4e88f827d616045507605853e", "PX", "600000" });
    search(u"daily export"_s);
    QTRY_VERIFY2_WITH_TIMEOUT(
        found().startsWith(u"lock:daily-export") && found().contains(u"database 2"), qPrintable(found()), patience);
    QTest::keyClick(m_tab->filterBar()->searchBox(), Qt::Key_Return);
    QTRY_VERIFY_WITH_TIMEOUT(visibleText(*m_tab->details()).contains(u"Database 2"), patience);
    search(u"tax-sync"_s);
    QTRY_VERIFY2_WITH_TIMEOUT(found().contains(u"not recognized as a lock"), qPrintable(found()), patience);
    search(u"no-such-job"_s);
    QTRY_VERIFY_WITH_TIMEOUT(m_window->visible("searchHolders"), patience);
    QVERIFY(visibleText(*m_tab->findChild<SearchResults*>()).contains(u"(databases: 0, 2)"));
    keepPictures(u"search-nothing"_s);
}

void StoryPageTest::theSearchNeverContradictsItself()
{
    m_server->client.run({ "SET", key, "7f9c2ba4e88f827d616045507605853e", "PX", "600000" });
    m_server->client.run({ "SET", "lock:other", "0b1d6c3f5a8e47d2b9c4f6a1e3d58702", "PX", "600000" });
    QTRY_COMPARE_WITH_TIMEOUT(m_tab->model()->rowCount(), 2, patience);
    const auto keyInDetails = [this] { return m_tab->details()->lock().value_or(LockRecord()).key; };
    search(u"other"_s);
    QTRY_COMPARE_WITH_TIMEOUT(m_tab->model()->rowCount(), 1, patience);
    m_tab->showLock(m_tab->model()->recordAt(0)->id);
    QCOMPARE(keyInDetails(), "lock:other");
    search(u"monthly-close"_s);
    QTRY_COMPARE_WITH_TIMEOUT(found(), QLatin1StringView(key) + u"  (held)"_s, patience);
    QCOMPARE(m_tab->model()->index(0, int(LockColumn::Token)).data().toString(), u"7f9c2ba4e88f827d616045507605853e"_s);
    QCOMPARE(keyInDetails(), QByteArray());
    keepPictures(u"search-held"_s);
    QTest::keyClick(m_tab->filterBar()->searchBox(), Qt::Key_Return);
    QTRY_COMPARE_WITH_TIMEOUT(m_tab->view()->selectedLocks().value(0).key, key, patience);
    QVERIFY(!visibleText(*m_tab->details()).contains(u"Database"));
}

void StoryPageTest::theSearchFollowsTheLocks()
{
    const auto hold = [this](const QByteArray& name) {
        m_server->client.run({ "SET", name, "7f9c2ba4e88f827d616045507605853e", "PX", "600000" });
    };
    const auto counts = [this] { return visibleText(*m_tab->filterBar()); };
    hold("lock:other");
    m_server->client.run({ "SET", "monthly-close:settings", "1" });
    QTRY_VERIFY_WITH_TIMEOUT(m_tab->model()->rowCount() == 1 && !m_tab->past()->file().isEmpty(), patience);
    search(u"monthly-close"_s);
    QTRY_VERIFY_WITH_TIMEOUT(found().startsWith(u"monthly-close:settings"), patience);
    m_server->client.run({ "SET", "monthly-close:a", "1" }); // only another scan would find it
    hold(key);
    QTRY_COMPARE_WITH_TIMEOUT(found(), QLatin1StringView(key) + u"  (held)"_s, patience);
    QVERIFY2(counts().contains(u"1 of 2 locks"), qPrintable(counts()));
    keepPictures(u"search-live"_s);
    m_server->client.run({ "DEL", key });
    QTRY_VERIFY2_WITH_TIMEOUT(
        found().contains(u"last seen held") && found().contains(u"released"), qPrintable(found()), patience);
    QVERIFY2(counts().contains(u"0 of 1 lock"), qPrintable(counts()));

    // A lock that the filter accepts has one row, whether it is held or not.
    const auto listed = [this](const QString& start) {
        int matches = 0;
        for (int row = 0; row < m_tab->model()->rowCount(); ++row) {
            const ExtraRow* extra = m_tab->model()->rows().extraAt(row);
            matches += extra && extra->text.startsWith(start) ? 1 : 0;
        }
        return matches;
    };
    for (int round = 0; round < 2; ++round) {
        hold("lock:monthly-close");
        QTRY_VERIFY_WITH_TIMEOUT(m_tab->model()->liveRowCount() == 1 && listed(u"lock:monthly-close"_s) == 0, patience);
        m_server->client.run({ "DEL", "lock:monthly-close" });
        QTRY_COMPARE_WITH_TIMEOUT(listed(u"lock:monthly-close"_s), 1, patience);
    }
    QCOMPARE(listed(u"monthly-close:"_s), 1);
}

void StoryPageTest::noLaneIsEmpty()
{
    constexpr qint64 hourMs = 3'600'000;
    const qint64 focusMs = QDateTime::currentMSecsSinceEpoch() - 2 * hourMs;
    LockChronicle chronicle { .fromMs = focusMs - 1000, .untilMs = focusMs + 9000 };
    for (const qint64 ms : { focusMs - 20 * hourMs, focusMs, focusMs + hourMs }) {
        const QString client = u"worker-%1"_s.arg(chronicle.story.size());
        chronicle.story.append({ .step = StoryStep::Acquired, .atMs = ms, .key = key, .client = client });
        chronicle.story.append({ .step = StoryStep::Expired, .atMs = ms + 4000, .key = key, .client = client });
    }
    chronicle.lanes = storyLanes(chronicle.story, {}, focusMs + 2 * hourMs, true);
    StoryView view;
    view.resize(900, 0);
    view.setChronicle(chronicle);
    view.show();
    for (const ThemeMode mode : { ThemeMode::Dark, ThemeMode::Light }) {
        applyTheme(mode);
        keepPicture(view, u"lanes-"_s + themeModeName(mode));
    }
    const LaneFrame frame = view.axis().frame();
    for (const int lane : { 0, 2 }) {
        const QRect plot(frame.margins.gutter, frame.laneTop(size_t(lane)), frame.plotWidth(), LaneFrame::laneHeight);
        const QImage picture = view.viewport()->grab(plot).toImage();
        QImage blank = picture;
        blank.fill(picture.pixel(0, 0));
        QVERIFY(picture != blank);
        QTest::mouseClick(view.viewport(), Qt::LeftButton, {}, plot.center());
        QVERIFY(view.selection().fromMs >= chronicle.story.at(2 * lane).atMs);
        QVERIFY(view.selection().fromMs <= chronicle.story.at(2 * lane + 1).atMs);
        QVERIFY(view.axis().from() < view.selection().fromMs && view.selection().fromMs < view.axis().until());
        view.select({});
        view.resetPeriod();
    }
}

void StoryPageTest::wrappedTextCoversNothingOnALowPage()
{
    recordTwoHolds();
    sendLockRequest(*m_tab->details(), LockRequest::Action::History, { { { key, 0 } } });
    const auto* page = m_tab->findChild<StoryPage*>();
    QTRY_VERIFY_WITH_TIMEOUT(page->findChild<StoryView*>()->isVisible(), patience);
    auto* message = page->findChild<MessageStrip*>(QString(), Qt::FindDirectChildrenOnly);
    message->showMessage(Tone::Info, u"A long message wraps. "_s.repeated(80));
    m_window->shell->resize(1000, 500);

    const auto isWhole = [&] {
        const bool isLaidOut = message->width() > page->width() / 2 && page->width() < 1000;
        return isLaidOut && message->height() >= message->heightForWidth(message->width());
    };
    QTRY_VERIFY2_WITH_TIMEOUT(
        isWhole(), qPrintable(QDebug::toString(QList { page->size(), message->size() })), patience);
    QTRY_COMPARE_WITH_TIMEOUT(overlapsIn(*page), QStringList(), patience);
}

void StoryPageTest::thePageOpensWithTheHoldAndKeepsItAsTheTarget()
{
    const QByteArray first = "7f9c2ba4-e88f-427d-a160-45507605853e";
    const QByteArray second = "0b1d6c3f-5a8e-47d2-b9c4-f6a1e3d58702";
    m_server->client.run({ "SET", key, first, "PX", "600000" });
    QTRY_COMPARE_WITH_TIMEOUT(m_tab->model()->totalCount(), 1, patience);
    sendLockRequest(*m_tab->details(), LockRequest::Action::History, { { { key, 0 } } });
    const auto* hold = m_window->visible("currentHold");
    QVERIFY(hold);
    const auto* bar = hold->findChild<LockActionBar*>();
    QTRY_VERIFY_WITH_TIMEOUT(allText(*hold).contains(QLatin1StringView(first)), patience);
    QTRY_VERIFY_WITH_TIMEOUT(visibleText(*hold).contains(u"9 m"), patience);
    QVERIFY(!visibleText(*hold).contains(u"changed hands"));
    keepPictures(u"story-held"_s);

    m_server->client.run({ "DEL", key });
    QTRY_VERIFY_WITH_TIMEOUT(allText(*hold).contains(u"Free"), patience);
    QVERIFY(!allText(*hold).contains(u"Force-release") && !allText(*hold).contains(QLatin1StringView(first)));
    m_server->client.run({ "SET", key, second, "PX", "600000" });
    QTRY_VERIFY_WITH_TIMEOUT(allText(*hold).contains(QLatin1StringView(second)), patience);
    QVERIFY(visibleText(*hold).contains(u"changed hands"));
    QCOMPARE(bar->subject().locks.constFirst().hold->token, first);

    Presentation::instance().setOn(true);
    QVERIFY(!allText(*hold).contains(QLatin1StringView(second)));
    Presentation::instance().setOn(false);
    hold->findChild<QToolButton*>(u"releaseLocks"_s)->click();
    QTRY_VERIFY_WITH_TIMEOUT(m_tab->findChild<ForceReleaseDialog*>(), patience);
    m_tab->findChild<ForceReleaseDialog*>()->reject();
    m_window->action(ActionId::ShowHistory)->trigger();
    QVERIFY(!hold->isVisible());

    // The Activity pane replaces the timeline of all locks, and leads on to their holds.
    QTRY_VERIFY_WITH_TIMEOUT(m_window->visible("activityPane") && !m_tab->view()->isVisible(), patience);
    m_window->action(ActionId::ShowHistory)->trigger();
    QVERIFY(m_window->visible("storyPage") && !m_window->visible("storyLanes") && !hold->isVisible());
}

void StoryPageTest::detailsExplainAProblemWithoutALock()
{
    m_server->client.run({ "CONFIG", "SET", "min-replicas-to-write", "1" });
    const auto row = [this] {
        return findLine(*m_tab, [](const ProblemLine& line) { return line.row.problem && line.row.locks.isEmpty(); });
    };
    QTRY_VERIFY_WITH_TIMEOUT(row() && answerOf(*m_tab)->isVisible(), patience);
    clickLine(row());
    QVERIFY(m_tab->details()->isVisible());
    QVERIFY2(allText(*m_tab->details()).contains(u"Failing"_s), qPrintable(visibleText(*m_tab->details())));
    keepPictures(u"finding"_s);
    QVERIFY(m_window->click("showDetailsClose"));
    QVERIFY(!m_tab->details()->isVisible());
}

void StoryPageTest::thePageWorksByKeyboard()
{
    recordTwoHolds();
    const auto press = [](Qt::Key code) { QTest::keyClick(QApplication::focusWidget(), code); };
    const auto tabTo = [&press](const QString& name) {
        for (int i = 0; i < 50 && QApplication::focusWidget()->objectName() != name; ++i)
            press(Qt::Key_Tab);
        return QApplication::focusWidget()->objectName() == name;
    };
    search(u"monthly-close"_s);
    QTRY_VERIFY_WITH_TIMEOUT(
        found().startsWith(QLatin1StringView(key)) && !visibleText(*m_tab).contains(u"Searching"), patience);
    QCOMPARE(unnamedIn(*m_tab->findChild<SearchResults*>()), QStringList());
    m_window->shell->activateWindow(); // the offscreen platform has activated the completer's popup
    QTRY_COMPARE_WITH_TIMEOUT(QApplication::activeWindow(), m_window->shell.get(), patience);
    press(Qt::Key_Tab);
    QCOMPARE(QApplication::focusWidget(), m_tab->view());
    press(Qt::Key_Down);
    press(Qt::Key_Return);
    QTRY_COMPARE_WITH_TIMEOUT(shown().lanes.size(), 2, patience);
    QCOMPARE(unnamedIn(*m_tab->findChild<StoryPage*>()), QStringList());
    QVERIFY(tabTo(u"storyLanes"_s));
    QWidget* lanes = QApplication::focusWidget();
    const QString spoken = QAccessible::queryAccessibleInterface(lanes)->text(QAccessible::Description);
    QVERIFY2(spoken.count(u"zebra-host") == 2 && spoken.count(u": holding") == 2, qPrintable(spoken));
    const QImage before = lanes->grab().toImage();
    press(Qt::Key_Minus);
    QVERIFY(lanes->grab().toImage() != before);
    QVERIFY(tabTo(u"findClients"_s) && tabTo(u"qt_tabwidget_tabbar"_s));
    press(Qt::Key_Right);
    const QTableView* holds = m_tab->findChild<HoldsPanel*>()->view();
    QTRY_COMPARE_WITH_TIMEOUT(holds->model()->rowCount(), 2, patience);
    for (int i = 0; i < 10 && !holds->hasFocus(); ++i)
        press(Qt::Key_Tab);
    press(Qt::Key_Down);
    press(Qt::Key_Down);
    QCOMPARE(holds->currentIndex().row(), 1);
    press(Qt::Key_Escape);
    QCOMPARE(m_tab->pages().current(), ActionId::FocusTable);
}

void StoryPageTest::presentationModeNumbersTheClients()
{
    recordTwoHolds();
    sendLockRequest(*m_tab->details(), LockRequest::Action::History, { { { key, 0 } } });
    const auto* lanes = m_tab->findChild<StoryView*>();
    QTRY_VERIFY_WITH_TIMEOUT(lanes->accessibleDescription().contains(u"zebra"), patience);
    m_window->shell->setCurrentTab(nullptr); // a hidden page must follow, too
    Presentation::instance().setOn(true);
    m_window->shell->setCurrentTab(m_tab);
    QVERIFY(!lanes->accessibleDescription().contains(u"zebra"));
    QTRY_VERIFY_WITH_TIMEOUT(lanes->accessibleDescription().contains(u"client 2"), patience);
    const QByteArray all = chronicleText(shown()) + allText(*m_tab).toUtf8();
    QVERIFY2(all.contains(key) && !all.contains("zebra"), all.constData());
    keepPictures(u"story-presented"_s);
}

void StoryPageTest::theNextHolderHasItsNameEverywhere()
{
    TraceFlow& flow = m_tab->findChild<SessionTrace*>()->flow();
    NextHolders& names = m_tab->findChild<SessionTrace*>()->nextHolders();
    ForceReleaseResult result;
    NextHolder& next = result.next.emplace();
    next.kind = NextHolder::Kind::Other;
    next.token = "0b1d6c3f5a8e47d2b9c4f6a1e3d58702";
    const QString print = tokenFingerprint(next.token);
    names.note(result);
    m_tab->findChild<SessionTrace*>()->diagnose();
    QTRY_COMPARE_WITH_TIMEOUT(flow.step(), TraceFlow::Step::AwaitingConsent, patience);
    flow.start(true);
    QVERIFY(m_server->waitUntilMonitored());
    TracedApplication client(m_server->server->port());
    client.run({ "CLIENT", "SETNAME", "zebra-b" });
    client.run({ "SET", key, next.token, "NX", "PX", "600000" });
    QTRY_VERIFY_WITH_TIMEOUT(!names.nameOf(print).isEmpty(), patience);
    flow.finishEarly();
    QTRY_VERIFY_WITH_TIMEOUT(names.named(result).next.value_or(NextHolder()).token.startsWith("zebra-b"), patience);

    RecordedIncident incident;
    incident.keys = { key };
    incident.holds = { { .key = key,
        .owner = { { "host", u"zebra-host"_s, "" } },
        .ending = HoldEnd::Forced,
        .endedMs = 2,
        .forcedBy = u"zebra@host"_s } };
    AuditEntry& action = incident.actions.emplace_back();
    action.key = key;
    action.osUser = action.reason = u"zebra"_s;
    action.aftermath = AuditAftermath { 0, print, 40, 10'000 };
    AuditDetails audit;
    audit.showEntry(&action, names);
    QVERIFY(visibleText(audit).contains(u"zebra-b"));
    TimelineView story(names, nullptr);
    story.showEntry({ .incident = incident });
    QVERIFY2(visibleText(story).contains(u"zebra-b acquired"), qPrintable(visibleText(story)));
    Presentation::instance().setOn(true);
    story.showEntry({ .incident = incident });
    QVERIFY2(visibleText(story).contains(QLatin1StringView(key)) && !allText(story).contains(u"zebra"),
        qPrintable(allText(story)));
}

void StoryPageTest::theIncidentsPageHasNames()
{
    m_server->client.run({ "SET", key, "7f9c2ba4e88f827d616045507605853e", "PX", "600000" });
    QTRY_COMPARE_WITH_TIMEOUT(m_tab->model()->rowCount(), 1, patience);
    m_server->client.run({ "FLUSHALL" });
    const QWidget* page = m_tab->pages().open(ActionId::ShowIncidents);
    QTRY_VERIFY_WITH_TIMEOUT(m_window->visible("visitIncident"), patience);
    QCOMPARE(unnamedIn(*page), QStringList());
    keepPictures(u"incidents"_s);
}

QTEST_MAIN(StoryPageTest)
#include "tst_storypage.moc"
