// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/holdertext.h"
#include "base/text/translations.h"
#include "common/presentation.h"
#include "common/sessiontrace.h"
#include "common/style/buttonroles.h"
#include "common/widgets/messagestrip.h"
#include "lockdetails/lockdetailspanel.h"
#include "locktable/filterbar.h"
#include "locktable/grouprows.h"
#include "locktable/lockcelldelegate.h"
#include "operations/forcereleasecontroller.h"
#include "operations/forcereleasedialog.h"
#include "table/distincttext.h"
#include "trends/activitypane.h"
#include "ui/listrows.h"
#include "ui/onscreen.h"
#include "ui/shell/overlaps.h"
#include "ui/shell/shellfixture.h"
#include "ui/windowfixture.h"

#include <QApplication>
#include <QCursor>
#include <QHeaderView>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QScrollBar>
#include <QUuid>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace lockscope {

namespace {

constexpr int listPatience = 60'000;
constexpr int listedLocks = 49;

/// Three abandoned locks, 30 locks of one process, and eight groups of two locks, at 1280×720.
struct ListWindow : WindowFixture {
    ListWindow()
        : WindowFixture({ .locks = 0 })
    {
        shell.resize(1280, 720);
        for (const char* key : { "billing:lock", "export:lock", "import:lock" }) {
            LockRecord lock;
            lock.key = key;
            lock.token = "7f9c2ba4e88f827d-" + lock.key;
            lock.firstSeen = lock.acquiredAt = steadyNow() - 1h * (fake->lockCount() + 3);
            fake->putRecord(lock);
        }
        for (int i = 10; i < 40; ++i)
            fake->put("lock:order:" + QByteArray::number(i), "render-3:4121:" + uuid().first(8), 1h);
        for (const char* name : { "cart", "email", "invoice", "refund", "search", "stock", "tax", "video" }) {
            for (const char* number : { ":1", ":2" })
                fake->put(QByteArray("lock:") + name + number, uuid(), 1h);
        }
    }

    static QByteArray uuid() { return QUuid::createUuid().toByteArray(QUuid::WithoutBraces); }

    [[nodiscard]] bool waitForRows() const
    {
        const bool hasRows = QTest::qWaitFor(
            [this] {
                return model->rowCount() == listedLocks && window.summary().tally.problems == 3
                    && problemsOf(window)->count() >= 3;
            },
            listPatience);
        QCoreApplication::processEvents(); // lays the page out
        return hasRows;
    }

    /// The keys in the release dialog that Del opens, which this closes.
    [[nodiscard]] QByteArrayList releasedKeys() const
    {
        action(ActionId::ForceRelease)->trigger();
        ForceReleaseDialog* dialog = window.forceRelease()->dialog();
        QByteArrayList keys;
        for (qsizetype i = 0; dialog && dialog->isVisible() && i < dialog->review().count(); ++i)
            keys += dialog->review().at(i).seen.key;
        if (dialog)
            dialog->reject();
        return keys;
    }

    [[nodiscard]] int rowOf(const QString& name) const { return listRowOf(*model, name); }
    [[nodiscard]] QString cell(int row, LockColumn column) const
    {
        return model->index(row, int(column)).data().toString();
    }
    void click(const QString& name) const
    {
        view->scrollTo(model->index(rowOf(name), 0));
        QTest::mouseClick(view->viewport(), Qt::LeftButton, {}, cellCenter(*view, rowOf(name)));
    }

    /// Where each held lock is on the screen.
    [[nodiscard]] QMap<QByteArray, int> places() const
    {
        QMap<QByteArray, int> all;
        for (int row = 0; row < model->rowCount(); ++row) {
            if (model->recordAt(row) && !model->isGhost(row))
                all.insert(model->recordAt(row)->key, view->viewport()->mapToGlobal(cellCenter(*view, row)).y());
        }
        return all;
    }

    void keepPictures(const QString& name) const
    {
        for (const ThemeMode mode : { ThemeMode::Dark, ThemeMode::Light }) {
            applyTheme(mode);
            QCoreApplication::processEvents();
            keepPicture(shell, name + u'-' + themeModeName(mode));
        }
    }

    /// Shows a banner of that many lines, or none, and lays the window out.
    void setBanner(int lines) const
    {
        const QString text = u"bob force-released lock:a"_s;
        lines > 0 ? banner->showMessage(Tone::Info, text, QStringList(lines - 1, text).join(u'\n')) : banner->clear();
        for (int level = 0; level < 10; ++level)
            QCoreApplication::processEvents(); // each nested layout posts its own request
    }

    MessageStrip* banner = window.findChild<MessageStrip*>(u"announcements"_s);
    LockTableModel* model = window.model();
    LockTableView* view = window.view();
};

/// 67 locks in nine groups, in the Groups view at 1280×720.
struct NineGroupsWindow : WindowFixture {
    NineGroupsWindow()
        : WindowFixture({ .locks = 0 })
    {
        shell.resize(1280, 720);
        groupList(window, ListGrouping::LockGroup);
        const auto put
            = [this](const QByteArray& key) { fake->put(key, ListWindow::uuid(), 1h, LockEventKind::Found); };
        for (int i = 0; i < 42; ++i)
            put("mutex:shard:" + QByteArray::number(i));
        for (int i = 0; i < 18; ++i)
            put("ingest:partition:" + QByteArray::number(i) + ":lock");
        for (const char* key : { "billing:invoice-run:lock", "reindex:orders:lock", "reindex:products:lock",
                 "reindex:reviews:lock", "reindex:users:lock", "report:daily-rollup", "scheduler-leader" })
            put(key);
    }

    LockTableModel* model = window.model();
    LockTableView* view = window.view();
};

bool isWhollyVisible(const QWidget& widget)
{
    for (const QWidget* outer = widget.parentWidget(); outer; outer = outer->parentWidget()) {
        if (!outer->rect().contains(QRect(widget.mapTo(outer, QPoint()), widget.size())))
            return false;
    }

    const QWidget* hit = widget.window()->childAt(widget.mapTo(widget.window(), widget.rect().center()));
    const bool isSqueezed = widget.height() < widget.minimumSizeHint().height();
    return (hit == &widget || widget.isAncestorOf(hit)) && !isSqueezed;
}

} // namespace

class LockListTest final : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void threeProblemsLeaveRoomForFifteenLocks();
    void aUuidIsWholeOnALargeScreen();
    void smallGroupsComeBeforeTheCrowd();
    void aGroupRowSumsUpItsLocks();
    void diagnoseIsOfferedUntilAHolderIsKnown();
    void aShortenedTokenHasOneEllipsis();
    void aProblemSelectsItsLocks();
    void detailsWrapALongKey();
    void allLocksAreTwoKeysAway();
    void theFirstScreenShowsEveryGroup();
    void noColumnAppearsBesideGroups();
    void theKeyboardOpensAndReleasesGroups();
    void aSearchOrASelectionListsFoldedLocks();
    void aFilteredGroupStandsForItsMatches();
    void aGroupOfTwoHoldersChoosesNeither();
    void theKeyboardStartsAtTheFirstMatch();
    void theViewsTakeTurnsAndEarlierSettingsOpen();
    void holdersAreTheRowsOfTheReleaseDialog();
    void aProcessIsOneHolder();
    void rowsStayUnderARestingPointer();
    void bannersHideNothing_data();
    void bannersHideNothing();
    void theCountOfNewLocksAvoidsThePointer();
    void anAnnouncementWaitsBehindTheRestoreOffer();
    void anUnattendedListShowsNewLocks();
    void tooManyLocksAreRefusedWithAReason();
    void aLongHolderIsNotCutBesideAWideToken();
    void holdersAreReadableBesideTheDetails();
    void enterInAnEmptySearchFocusesTheList();
    void theMenuHasEachActionOnce();
    void groupingAndColumnsAreRemembered();
};

void LockListTest::initTestCase()
{
    installTranslations(*qApp, QLocale(QLocale::English));
    applyTheme(ThemeMode::Light);
    QCOMPARE(leaderText(1), u"leader, 1 standby"_s);
}

void LockListTest::threeProblemsLeaveRoomForFifteenLocks()
{
    const ListWindow ui;
    QVERIFY(ui.waitForRows());
    for (const bool hasDetails : { false, true }) {
        if (hasDetails)
            clickLine(problemsOf(ui.window)->line(0));
        QCoreApplication::processEvents();
        QCOMPARE(ui.window.details()->isVisible(), hasDetails);

        const QRect shown = ui.view->viewport()->visibleRegion().boundingRect();
        const auto shows = [&](int row, LockColumn column) {
            const QRect cell = ui.view->visualRect(ui.model->index(row, int(column)));
            return cell.width() > 80 && shown.contains(cell) && !ui.cell(row, column).isEmpty();
        };
        int locks = 0;
        while (shows(locks, LockColumn::Token) && shows(locks, LockColumn::Remaining))
            ++locks;
        QVERIFY2(locks >= 15, qPrintable(QString::number(locks)));
        QTRY_VERIFY2(overlapsIn(ui.shell).isEmpty(), qPrintable(overlapsIn(ui.shell).join(u'\n')));
        ui.keepPictures(u"list-720-%1"_s.arg(int(hasDetails)));
    }
    QCOMPARE(ui.shell.size(), QSize(1280, 720));

    // The lock count appears once. The same digits can be part of a time or a duration.
    const QRegularExpression lockCount(uR"((?<![\w:.,-])%1(?![\w:-]|[.,]\d| (?:ms|s|m)\b))"_s.arg(listedLocks));
    QCOMPARE(allText(ui.window).count(lockCount), 1);

    const LockRecord* lock = ui.fake->lock("lock:order:10");
    const QString spoken = ui.model->index(ui.model->rowOf(lock->id), 0).data(Qt::AccessibleTextRole).toString();
    QVERIFY2(spoken.contains(u"lock:order:10") && spoken.contains(QLatin1StringView(lock->token))
            && spoken.contains(u" left"),
        qPrintable(spoken));
    QVERIFY(isMarkedDestructive(ui.window.findChild<QWidget*>(u"forceReleaseTool"_s)));
}

void LockListTest::aUuidIsWholeOnALargeScreen()
{
    const ListWindow ui;
    ui.shell.resize(1920, 1080);
    QVERIFY(ui.waitForRows());
    ui.view->setColumnWanted(LockColumn::Waiters, true);
    ui.click(u"lock:cart:1"_s);
    QTRY_VERIFY(ui.window.details()->isVisible() && ui.view->width() < 1600);

    const QString token = ui.cell(ui.rowOf(u"lock:cart:1"_s), LockColumn::Token);
    QCOMPARE(token.size(), 36);
    QVERIFY(QFontMetrics(LockCellDelegate::tokenFont(ui.view->font())).horizontalAdvance(token)
        <= ui.view->columnWidth(int(LockColumn::Token)) - 2 * LockCellDelegate::margin);
    QVERIFY(ui.view->horizontalHeader()->length() <= ui.view->viewport()->width());
    ui.keepPictures(u"list-1080"_s);
}

void LockListTest::smallGroupsComeBeforeTheCrowd()
{
    const ListWindow ui;
    QVERIFY(ui.waitForRows());
    for (int row = 3; row < listedLocks; ++row)
        QCOMPARE(ui.model->recordAt(row)->key.startsWith("lock:order:"), row >= 19);

    LockRecord wanted = *ui.fake->lock("lock:order:25");
    wanted.extras.set(&LockExtras::waiters, 2);
    ui.fake->putRecord(wanted);
    QTRY_VERIFY_WITH_TIMEOUT(ui.rowOf(u"lock:order:25"_s) <= 3, listPatience);
}

void LockListTest::aGroupRowSumsUpItsLocks()
{
    const ListWindow ui;
    QVERIFY(ui.waitForRows());
    LockRecord wanted = *ui.fake->lock("lock:order:25");
    wanted.extras.set(&LockExtras::waiters, 2);
    wanted.deadline = steadyNow() + 10min + 50s;
    ui.fake->putRecord(wanted);
    groupList(ui.window, ListGrouping::LockGroup);

    const auto cell = [&ui](LockColumn column) { return ui.cell(ui.rowOf(u"lock:order:*"_s), column); };
    QTRY_VERIFY_WITH_TIMEOUT(
        cell(LockColumn::State) == u"30 held" && cell(LockColumn::Waiters) == u"≥ 2", listPatience);
    QVERIFY2(cell(LockColumn::Remaining).startsWith(u"10"), qPrintable(cell(LockColumn::Remaining)));
    QVERIFY(!cell(LockColumn::Owner).isEmpty() && !cell(LockColumn::Held).isEmpty());
    QVERIFY(ui.model->recordAt(ui.rowOf(u"billing:lock"_s)));
    ui.keepPictures(u"list-grouped"_s);
}

void LockListTest::diagnoseIsOfferedUntilAHolderIsKnown()
{
    const WindowFixture ui({ .locks = 0 });
    const auto* hint = ui.window.findChild<QLabel*>(u"holderHint"_s);
    QVERIFY(!hint->isVisible());

    LockRecord lock;
    lock.key = "billing:lock";
    lock.token = "7f9c2ba4e88f827d";
    ui.fake->putRecord(lock);
    QTRY_VERIFY_WITH_TIMEOUT(hint->isVisible(), listPatience);

    lock.key = "export:lock";
    lock.extras.set(&LockExtras::owner, u"render-3"_s);
    ui.fake->putRecord(lock);
    QTRY_VERIFY_WITH_TIMEOUT(!hint->isVisible(), listPatience);
}

void LockListTest::aShortenedTokenHasOneEllipsis()
{
    const QString token = u"encoder-pool-1@10.0.4.31:7f9c2ba4e88f827d6"_s;
    for (qsizetype room = 1; room < token.size(); ++room) {
        const QString shown
            = shortenedToken(token, { 13, 15, 41 }, [room](const QString& text) { return text.size() <= room; });
        QCOMPARE(shown.count(u'\u2026'), 1);
        QCOMPARE(shown.size(), room);
        QVERIFY(token.startsWith(shown.section(u'\u2026', 0, 0)) && token.endsWith(shown.section(u'\u2026', 1)));
    }
}

void LockListTest::aProblemSelectsItsLocks()
{
    const ListWindow ui;
    QVERIFY(ui.waitForRows());
    QVERIFY(!ui.action(ActionId::ForceRelease)->isEnabled());
    ui.action(ActionId::FocusProblems)->trigger();
    QCOMPARE(ui.shell.focusWidget(), answerOf(ui.window));
    const QByteArrayList worst = problemsOf(ui.window)->line(0)->row.problem->keys;
    QCOMPARE(ui.window.details()->lock().value_or(LockRecord()).key, worst.first());
    QCOMPARE(ui.releasedKeys(), worst);

    clickLine(problemRowOf(ui.window, "import:lock"));
    QCOMPARE(ui.view->currentLock(), ui.fake->lock("import:lock")->id);
    QCOMPARE(ui.releasedKeys(), QByteArrayList { "import:lock" });
    clickLine(problemRowOf(ui.window, "billing:lock"));
    QCOMPARE(ui.view->currentLock(), ui.fake->lock("billing:lock")->id);
    QCOMPARE(ui.releasedKeys(), QByteArrayList { "billing:lock" });

    // Neither a filter nor a collapsed group keeps the lock out of sight.
    groupList(ui.window, ListGrouping::LockGroup);
    ui.window.filterBar()->setText(u"cart"_s);
    clickLine(problemRowOf(ui.window, "export:lock"));
    QCOMPARE(ui.view->currentLock(), ui.fake->lock("export:lock")->id);
    QCOMPARE(ui.releasedKeys(), QByteArrayList { "export:lock" });

    groupList(ui.window, ListGrouping::None);
    ui.click(u"lock:order:10"_s);
    QVERIFY(!problemsOf(ui.window)->selectedLine());
    QCOMPARE(ui.releasedKeys(), QByteArrayList { "lock:order:10" });

    QTest::mouseClick(answerOf(ui.window), Qt::LeftButton);
    QTest::mouseDClick(answerOf(ui.window), Qt::LeftButton);
    QCOMPARE(ui.window.pages().current(), ActionId::ShowHistory);
    QVERIFY(allText(ui.window).contains(QLatin1StringView(worst.first())));
}

void LockListTest::detailsWrapALongKey()
{
    const ListWindow ui;
    QVERIFY(ui.waitForRows());
    LockDetailsPanel* details = ui.window.details();
    const QString text = u"The lock _lock"_s + u"guidebook:detail:40622:"_s.repeated(8) + u"end expired."_s;
    details->setFinding(text);
    const QList<QLabel*> labels = details->findChildren<QLabel*>();
    const auto label = std::ranges::find(labels, text, &QLabel::text);
    QVERIFY(label != labels.end());

    constexpr int width = 280;
    const QFontMetrics metrics = (*label)->fontMetrics();
    QVERIFY((*label)->heightForWidth(width) >= metrics.horizontalAdvance(text) / width * metrics.height());
    ui.keepPictures(u"details-long-key"_s);
}

void LockListTest::allLocksAreTwoKeysAway()
{
    const ListWindow ui;
    QVERIFY(ui.waitForRows());
    QVERIFY(QTest::qWaitForWindowActive(&ui.shell));
    QCOMPARE(QApplication::focusWidget(), ui.view);
    QVERIFY(ui.view->selectedLocks().isEmpty());
    for (const ListGrouping grouping : { ListGrouping::None, ListGrouping::LockGroup, ListGrouping::Holder }) {
        groupList(ui.window, grouping);
        QTest::keyClick(ui.view, Qt::Key_A, Qt::ControlModifier);
        QCOMPARE(ui.releasedKeys().size(), listedLocks);
    }

    // Typing filters in place.
    groupList(ui.window, ListGrouping::None);
    QTest::keyClick(ui.view, Qt::Key_V);
    QTest::keyClicks(ui.window.filterBar()->searchBox(), u"ideo"_s);
    QTRY_COMPARE_WITH_TIMEOUT(ui.model->rowCount(), 2, listPatience);
    QCOMPARE(ui.window.filterBar()->text(), u"video"_s);
}

void LockListTest::theFirstScreenShowsEveryGroup()
{
    const NineGroupsWindow ui;
    QVERIFY(ui.settle());
    QCOMPARE(ui.model->totalCount(), 67);
    QCOMPARE(ui.model->rows().sections().sections().size(), 9);
    QCOMPARE(ui.model->rowCount(), 17);
    QTRY_VERIFY(ui.view->rowViewportPosition(16) + ui.view->rowHeight(16) <= ui.view->viewport()->height());
    QCOMPARE(ui.shell.size(), QSize(1280, 720));

    const auto cell = [&ui](int row, LockColumn column) { return ui.model->index(row, int(column)).data().toString(); };
    const int shards = listRowOf(*ui.model, u"mutex:shard:*"_s);
    QCOMPARE(cell(shards, LockColumn::State), u"42 held"_s);
    for (int row = shards + 1; row <= shards + 3; ++row)
        QCOMPARE(cell(row, LockColumn::Token), QString::fromLatin1(ui.model->recordAt(row)->token));
    QCOMPARE(cell(shards + 4, LockColumn::Key), u"39 more"_s);
    QVERIFY(ui.model->recordAt(listRowOf(*ui.model, u"scheduler-leader"_s)));
    for (const LockColumn column : { LockColumn::Owner, LockColumn::Token, LockColumn::Held, LockColumn::Remaining })
        QVERIFY(!ui.view->isColumnHidden(int(column)));
    QCOMPARE_GE(ui.view->columnWidth(int(LockColumn::State)) - 2 * LockCellDelegate::margin,
        ui.view->fontMetrics().horizontalAdvance(u"1,000,000 held"_s));
    keepPicture(ui.shell, u"groups-first-screen"_s);

    QTest::mouseClick(ui.view->viewport(), Qt::LeftButton, {}, cellCenter(*ui.view, shards + 4));
    QCOMPARE(ui.model->rowCount(), 17 + 38);
    QVERIFY(ui.view->selectedLocks().isEmpty());
}

void LockListTest::noColumnAppearsBesideGroups()
{
    const NineGroupsWindow ui;
    QVERIFY(ui.settle());
    const auto columns = [&ui] {
        QList<bool> hidden;
        for (int column = 0; column < lockColumnCount; ++column)
            hidden += ui.view->isColumnHidden(column);
        return hidden;
    };
    QTRY_VERIFY(!ui.view->isColumnHidden(int(LockColumn::Waiters)));
    const QList<bool> before = columns();

    LockRecord wanted = *ui.fake->lock("scheduler-leader");
    wanted.extras.set(&LockExtras::waiters, 2);
    ui.fake->putRecord(wanted);
    QTRY_COMPARE_WITH_TIMEOUT(listRowOf(*ui.model, u"scheduler-leader"_s), 0, listPatience);
    ui.view->setColumnWanted(LockColumn::Waiters, true);
    ui.view->setFamilyRedundant(false);
    QCOMPARE(columns(), before);
}

void LockListTest::theKeyboardOpensAndReleasesGroups()
{
    const ListWindow ui;
    QVERIFY(ui.waitForRows());
    ui.action(ActionId::ShowMonitor)->trigger();
    const auto bottom = [&ui] { return ui.model->rowCount() * ui.view->rowHeight(0); };
    QTRY_VERIFY_WITH_TIMEOUT(bottom() <= ui.view->viewport()->height(), listPatience);

    // A higher window has room for the locks of every group.
    ui.shell.resize(1280, 1300);
    constexpr int rows = 3 + 5 + 8 * 3;
    QTRY_COMPARE_WITH_TIMEOUT(ui.model->rowCount(), rows, listPatience);

    // A group stands for all its locks, whether it lists them or not.
    ui.click(u"lock:order:*"_s);
    QCOMPARE(ui.releasedKeys().size(), 30);
    const auto card = [&ui] { return visibleText(*ui.window.details()); };
    QTRY_VERIFY2(card().contains(u"30 locks") && card().contains(u"lock:order:*") && card().contains(u"Holder")
            && card().contains(u"TTL"),
        qPrintable(card()));
    QTRY_VERIFY_WITH_TIMEOUT(ui.window.findChild<QWidget*>(u"normalButton"_s)->isVisible(), listPatience);
    ui.keepPictures(u"list-groups"_s);
    QTest::keyClick(ui.view, Qt::Key_Left);
    QCOMPARE(ui.model->rowCount(), rows - 4);
    QCOMPARE(ui.releasedKeys().size(), 30);
    QTest::keyClick(ui.view, Qt::Key_Right);

    // With only some of its rows, it stands for no others.
    QTest::keyClick(ui.view, Qt::Key_Down, Qt::ShiftModifier);
    QCOMPARE(ui.releasedKeys().size(), 1);
    for (int i = 0; i < 3; ++i)
        QTest::keyClick(ui.view, Qt::Key_Down);
    QCOMPARE(ui.releasedKeys().size(), 27);
    QTRY_VERIFY2(card().contains(u"27 locks"), qPrintable(card()));
    QTest::keyClick(ui.view, Qt::Key_Return);
    QCOMPARE(ui.model->rowCount(), rows + 26);
    QCOMPARE(ui.releasedKeys().size(), 1);

    ui.click(u"lock:order:*"_s);
    ui.action(ActionId::ShowHolder)->trigger();
    QCOMPARE(ui.window.filterBar()->text(), u"holder==process/render-3:4121"_s);
    QCOMPARE(ui.model->rowCount(), 30);
    ui.window.filterBar()->setText({});

    ui.click(u"lock:tax:*"_s);
    QTest::keyClick(ui.view, Qt::Key_Return);
    QCOMPARE(ui.window.pages().current(), ActionId::ShowHistory);
    QVERIFY(allText(ui.window).contains(u"lock:tax:*"));
}

void LockListTest::aSearchOrASelectionListsFoldedLocks()
{
    const NineGroupsWindow ui;
    QVERIFY(ui.settle());
    ui.window.filterBar()->setText(u"mutex:shard:3"_s);
    QCOMPARE(ui.model->liveRowCount(), 11);
    for (int row = 0; row < 11; ++row)
        QVERIFY(ui.model->recordAt(row));
    ui.window.filterBar()->setText({});
    QCOMPARE(ui.model->rowCount(), 17);

    // This is what Show does.
    QList<SharedLock> folded;
    for (int i = 0; i < 42 && folded.size() < 5; ++i) {
        if (const LockRecord* lock = ui.fake->lock("mutex:shard:" + QByteArray::number(i));
            ui.model->rowOf(lock->id) < 0)
            folded += SharedLock(*lock);
    }
    ui.view->selectHolds(folded);
    QCOMPARE(ui.view->selectedLocks().size(), 5);
    QCOMPARE(ui.model->rowCount(), 17 + 5);
    QVERIFY(listRowOf(*ui.model, u"34 more"_s) >= 0);
}

void LockListTest::aFilteredGroupStandsForItsMatches()
{
    const NineGroupsWindow ui;
    QVERIFY(ui.settle());
    ui.window.filterBar()->setText(u"shard:3"_s);
    ui.action(ActionId::ShowHistory)->trigger();

    Q_EMIT ui.window.findChild<ActivityPane*>()->requested(ActivityPane::Request::Release, { 0, "mutex:shard:*" });
    QCOMPARE(ui.window.filterBar()->text(), u"shard:3"_s);
    QCOMPARE(ui.view->selectedLocks().size(), 11);
}

void LockListTest::aGroupOfTwoHoldersChoosesNeither()
{
    const ListWindow ui;
    QVERIFY(ui.waitForRows());
    ui.fake->put("lock:order:40", "render-4:4122:0badcafe", 1h);
    QTRY_COMPARE_WITH_TIMEOUT(ui.model->rowCount(), listedLocks + 1, listPatience);
    groupList(ui.window, ListGrouping::LockGroup);

    ui.click(u"lock:order:*"_s);
    QTRY_VERIFY(ui.action(ActionId::ShowHolder)->isEnabled());
    ui.action(ActionId::ShowHolder)->trigger();
    QCOMPARE(ui.window.filterBar()->text(), QString());
    QVERIFY(ui.rowOf(u"lock:order:10"_s) >= 0 && ui.rowOf(u"lock:order:40"_s) >= 0);
}

void LockListTest::theKeyboardStartsAtTheFirstMatch()
{
    const ListWindow ui;
    QVERIFY(ui.waitForRows());
    ui.click(u"lock:order:20"_s);
    ui.window.filterBar()->setText(u"video"_s);
    QTRY_COMPARE_WITH_TIMEOUT(ui.model->rowCount(), 2, listPatience);

    QVERIFY(!ui.view->currentIndex().isValid());
    QTest::keyClick(ui.view, Qt::Key_Down);
    QCOMPARE(ui.view->currentIndex().row(), 0);
}

void LockListTest::theViewsTakeTurnsAndEarlierSettingsOpen()
{
    ShellFixture fixture;
    const auto reopened = [&fixture](const QByteArray& panels) {
        fixture.settings.setValue(Setting::Panels, panels);
        fixture.start();
        return fixture.openFake(u"orders%1"_s.arg(qHash(panels) % 100'000));
    };
    QCOMPARE(reopened(R"({"monitor":true,"groupBy":"holder"})")->model()->grouping(), ListGrouping::Holder);
    QCOMPARE(reopened(R"({"monitor":false,"activity":{"percent":40}})")->model()->grouping(), ListGrouping::LockGroup);

    const DeploymentTab* tab = reopened("{}");
    for (const auto& [grouping, button] :
        { std::pair(ListGrouping::LockGroup, "groupsView"), std::pair(ListGrouping::Holder, "holdersView"),
            std::pair(ListGrouping::None, "allView"), std::pair(ListGrouping::LockGroup, "groupsView") }) {
        QCOMPARE(tab->model()->grouping(), grouping);
        QVERIFY(tab->findChild<QAbstractButton*>(QString::fromLatin1(button))->isChecked());
        QVERIFY(!fixture.visible("activityPane"));
        fixture.action(ActionId::ShowMonitor)->trigger();
    }
}

void LockListTest::holdersAreTheRowsOfTheReleaseDialog()
{
    const ListWindow ui;
    QVERIFY(ui.waitForRows());
    groupList(ui.window, ListGrouping::Holder);
    QCOMPARE(ui.model->headerData(int(LockColumn::Owner), Qt::Horizontal).toString(), u"Evidence"_s);
    QStringList listed;
    for (int row = 0; row < ui.model->rowCount(); ++row) {
        QVERIFY(ui.model->rows().groupAt(row) && !ui.cell(row, LockColumn::Owner).isEmpty());
        listed += u"%1 %2"_s.arg(ui.cell(row, LockColumn::State)).arg(ui.model->rows().groupAt(row)->held);
    }

    QList<ReleaseCandidate> candidates;
    ui.view->selectAll();
    for (const QList<LockRecord> locks = ui.view->selectedLocks(); const LockRecord& lock : locks)
        candidates.emplace_back().seen = lock;
    QStringList previewed;
    for (const BatchHolders holders(candidates); const HolderGroup& group : holders.groups())
        previewed += u"%1 %2"_s.arg(livenessWord(group.state)).arg(group.locks.size());
    listed.sort();
    previewed.sort();
    QCOMPARE(listed, previewed);

    const int rows = ui.model->rowCount();
    ui.click(u"render-3:4121"_s);
    QTest::keyClick(ui.view, Qt::Key_Right);
    QCOMPARE(ui.model->rowCount(), rows + 30);
    QTest::keyClick(ui.view, Qt::Key_Return);
    QCOMPARE(ui.window.pages().current(), ActionId::ShowHistory);
}

void LockListTest::aProcessIsOneHolder()
{
    const ListWindow ui;
    QVERIFY(ui.waitForRows());
    groupList(ui.window, ListGrouping::Holder);
    const auto spoken
        = [&ui] { return ui.model->index(ui.rowOf(u"render-3:4121"_s), 0).data(Qt::AccessibleTextRole).toString(); };
    QVERIFY2(spoken().contains(u"30 locks"), qPrintable(spoken()));
    ui.click(u"render-3:4121"_s);
    ui.keepPictures(u"list-holders"_s);

    // A lock that joins the group later was not selected.
    ui.fake->put("lock:order:40", "render-3:4121:0badcafe", 1h);
    QTRY_VERIFY_WITH_TIMEOUT(spoken().contains(u"31 locks"), listPatience);
    const QByteArrayList keys = ui.releasedKeys();
    QVERIFY(keys.size() == 30 && !keys.contains("lock:order:40"));

    Presentation::instance().setOn(true);
    const int row = ui.rowOf(u"render-3:4121"_s);
    Presentation::instance().setOn(false);
    QCOMPARE(row, -1);
}

void LockListTest::rowsStayUnderARestingPointer()
{
    const ListWindow ui;
    QVERIFY(ui.waitForRows());
    ui.view->sortByColumn(int(LockColumn::Key), Qt::AscendingOrder);
    const int row = ui.rowOf(u"lock:order:10"_s);
    pointAt(*ui.view, cellCenter(*ui.view, row));
    QMap<QByteArray, int> before = ui.places();

    ui.fake->put("a:lock:first", ListWindow::uuid(), 1h);
    ui.fake->put("lock:order:10", "successor", 1h);
    const auto* waiting = ui.view->findChild<QLabel*>(u"waitingRows"_s);
    const auto isCounted = [&] {
        pointAt(*ui.view, cellCenter(*ui.view, row));
        return waiting->isVisible() && waiting->text().startsWith(u"1 new lock");
    };
    QTRY_VERIFY2_WITH_TIMEOUT(isCounted(), qPrintable(waiting->text()), listPatience);
    QCOMPARE(ui.cell(row, LockColumn::Token), u"successor"_s);
    QCOMPARE(ui.places(), before);

    // A new problem must not push the rows down either.
    LockRecord stuck;
    stuck.key = "archive:lock";
    stuck.token = "7f9c2ba4e88f827d-archive";
    stuck.firstSeen = stuck.acquiredAt = steadyNow() - 100h;
    ui.fake->putRecord(stuck);
    ui.fake->remove("lock:cart:1");
    QTRY_VERIFY_WITH_TIMEOUT(problemRowOf(ui.window, "archive:lock"), listPatience);
    QTRY_VERIFY_WITH_TIMEOUT(ui.rowOf(u"a:lock:first"_s) >= 0 && ui.rowOf(u"archive:lock"_s) >= 0, listPatience);
    QTest::qWait(5500); // longer than any other reason holds the rows
    QMap<QByteArray, int> after = ui.places();
    QVERIFY(after.remove("a:lock:first") && after.remove("archive:lock") && before.remove("lock:cart:1"));
    QCOMPARE(after, before);
    QVERIFY2(waiting->isHidden() || !waiting->text().contains(u"new lock"), qPrintable(waiting->text()));

    pointAway(*ui.view);
    QTRY_COMPARE_WITH_TIMEOUT(ui.rowOf(u"a:lock:first"_s), 0, listPatience);
}

void LockListTest::bannersHideNothing_data()
{
    QTest::addColumn<QSize>("size");
    QTest::addColumn<int>("linesBefore");
    QTest::newRow("small") << QSize(1280, 720) << 0;
    QTest::newRow("large") << QSize(1920, 1080) << 0;
    QTest::newRow("growing") << QSize(1280, 720) << 1;
}

void LockListTest::bannersHideNothing()
{
    QFETCH(QSize, size);
    QFETCH(int, linesBefore);
    ListWindow ui;
    ui.shell.resize(size);
    QVERIFY(ui.waitForRows());
    ui.setBanner(linesBefore);

    const auto leave = qScopeGuard([before = QCursor::pos()] { QCursor::setPos(before); });
    const QWidget* rows = ui.view->viewport();
    const auto keepsAllInSight = [&](int pointed, int lines) {
        const auto placeOfRow = [&] { return rows->mapToGlobal(cellCenter(*ui.view, pointed)); };
        const QPoint place = placeOfRow();
        QCursor::setPos(place);
        ui.setBanner(lines);
        ui.keepPictures(
            u"list-banner-%1-row%2-lines%3"_s.arg(QLatin1StringView(QTest::currentDataTag())).arg(pointed).arg(lines));
        return placeOfRow() == place && ui.shell.childAt(ui.shell.mapFromGlobal(place)) == rows
            && (lines == 0 || isWhollyVisible(*ui.banner)) && isWhollyVisible(*ui.window.filterBar()->searchBox())
            && isWhollyVisible(*ui.window.findChild<QWidget*>(u"forceReleaseTool"_s))
            && isWhollyVisible(*answerOf(ui.window));
    };
    QVERIFY(keepsAllInSight(0, linesBefore + 1));

    // At the end of the list, the banner would appear under the pointer, and grow over it.
    ui.setBanner(0);
    ui.view->scrollToBottom();
    const int last = ui.model->rowCount() - 1;
    for (const int lines : { 1, 4, 0 })
        QVERIFY2(keepsAllInSight(last, lines), QByteArray::number(lines).constData());

    // The banner stays while the pointer travels to it.
    QVERIFY(keepsAllInSight(last, 4));
    const QPoint bannerPlace = ui.banner->mapToGlobal(QPoint());
    QCursor::setPos(ui.banner->mapToGlobal(ui.banner->rect().center()));
    ui.setBanner(4);
    QCOMPARE(ui.banner->mapToGlobal(QPoint()), bannerPlace);
}

void LockListTest::theCountOfNewLocksAvoidsThePointer()
{
    const ListWindow ui;
    QVERIFY(ui.waitForRows());
    const QWidget* rows = ui.view->viewport();
    const QPoint pointer(rows->width() / 2, rows->height() - 12);
    const auto* waiting = ui.view->findChild<QLabel*>(u"waitingRows"_s);

    // A resting pointer lets a new lock in, so a slow machine may need a further one.
    int added = 0;
    const auto isCounted = [&] {
        pointAt(*ui.view, pointer);
        if (ui.model->rows().waitingCount() == 0)
            ui.fake->put("new" + QByteArray::number(++added) + ":lock", ListWindow::uuid(), 1h);
        return waiting->isVisible();
    };
    QVERIFY(QTest::qWaitFor(isCounted, listPatience));
    QVERIFY(!waiting->geometry().contains(rows->mapTo(ui.view, pointer)));
}

void LockListTest::anAnnouncementWaitsBehindTheRestoreOffer()
{
    const WindowFixture ui({ .locks = 0 });
    auto* offer = ui.window.findChild<MessageStrip*>(u"undoOffer"_s);
    auto* announcement = ui.window.findChild<MessageStrip*>(u"announcements"_s);
    offer->showMessage(Tone::Positive, u"Released lock:a"_s);
    announcement->showMessage(Tone::Info, u"bob force-released lock:b"_s);
    QVERIFY(offer->isVisible() && !announcement->isVisible());

    offer->clear();
    QVERIFY(announcement->isVisible());
}

void LockListTest::anUnattendedListShowsNewLocks()
{
    const ListWindow ui;
    QVERIFY(ui.waitForRows());
    ui.window.model()->foldBrief(false);
    ui.view->scrollTo(ui.model->index(ui.rowOf(u"lock:order:10"_s), 0), QAbstractItemView::PositionAtTop);
    ui.click(u"lock:order:10"_s);
    const int pointed = ui.rowOf(u"lock:order:10"_s);
    pointAt(*ui.view, cellCenter(*ui.view, pointed));

    // Each generation replaces the locks that fill the screen, and the list does not grow.
    const auto keyOf
        = [](int generation, int i) -> QByteArray { return "lock:order:" + QByteArray::number(generation * 100 + i); };
    for (int generation = 1; generation <= 3; ++generation) {
        for (int i = 10; i < 20; ++i)
            ui.fake->remove(keyOf(generation - 1, i));
        for (int i = 10; i < 20; ++i)
            ui.fake->put(keyOf(generation, i), ListWindow::uuid(), 1h);
        QTRY_VERIFY_WITH_TIMEOUT(ui.rowOf(QString::fromLatin1(keyOf(generation, 19))) >= 0, listPatience);
        QVERIFY(std::ranges::count(ui.view->visibleLocks(), ui.fake->lock(keyOf(generation, 12))->id) == 1);
    }
    QCOMPARE(ui.model->rowCount(), listedLocks + 1);
    QVERIFY(ui.model->isGhost(pointed) && ui.cell(pointed, LockColumn::Key) == u"lock:order:10");
    QCOMPARE(ui.releasedKeys(), QByteArrayList());

    // The next hold of the key returns to its row, but nobody has selected that hold.
    ui.fake->put("lock:order:10", "successor", 1h);
    QTRY_COMPARE_WITH_TIMEOUT(ui.rowOf(u"lock:order:10"_s), pointed, listPatience);
    QVERIFY(ui.view->selectedLocks().value(0).token.startsWith("render-3:"));
}

void LockListTest::tooManyLocksAreRefusedWithAReason()
{
    const WindowFixture ui({ .locks = 10'001 });
    LockTableView* view = ui.window.view();
    const LockTableModel* model = ui.window.model();
    QTRY_VERIFY_WITH_TIMEOUT(model->liveRowCount() > 10'000, listPatience);
    QTRY_COMPARE_WITH_TIMEOUT(model->liveRowCount(), ui.fake->lockCount(), listPatience);

    QTest::keyClick(view, Qt::Key_A, Qt::ControlModifier);
    QVERIFY(view->selectedLocks().isEmpty());
    const QString shown = visibleText(ui.window);
    for (const QString& part : { u"The locks were not selected"_s, u"at most %L1"_s.arg(10'000),
             u"The list has %L1 locks. Use the filter"_s.arg(model->liveRowCount()) })
        QVERIFY2(shown.contains(part), qPrintable(shown));
}

void LockListTest::aLongHolderIsNotCutBesideAWideToken()
{
    const ListWindow ui;
    QVERIFY(ui.waitForRows());
    const QString holder = u"transfer-worker-b · 64d3b46a · thread 1057"_s;
    LockRecord lock = *ui.fake->lock("lock:order:10");
    lock.extras.set(&LockExtras::owner, holder);
    ui.fake->putRecord(lock);
    ui.window.filterBar()->setText(u"lock:order:1"_s);

    // The token gives way only when the user resizes the list.
    const auto room = [&ui] { return ui.view->columnWidth(int(LockColumn::Owner)) - 2 * LockCellDelegate::margin; };
    QTRY_VERIFY(room() > ui.view->fontMetrics().horizontalAdvance(holder.first(26)));
    ui.shell.resize(1270, 720);
    QTRY_VERIFY2(ui.view->fontMetrics().horizontalAdvance(holder) <= room(), qPrintable(QString::number(room())));
    QCOMPARE(ui.view->horizontalHeader()->length(), ui.view->viewport()->width());
}

void LockListTest::holdersAreReadableBesideTheDetails()
{
    const ListWindow ui;
    QVERIFY(ui.waitForRows());
    const QString holder = u"pricing-worker-9:4123"_s;
    LockRecord lock = *ui.fake->lock("lock:order:10");
    lock.extras.set(&LockExtras::owner, holder);
    ui.fake->putRecord(lock);
    ui.click(u"lock:order:10"_s);
    QTRY_VERIFY(ui.window.details()->isVisible() && ui.view->width() < 1000);
    const auto room = [&ui] { return ui.view->columnWidth(int(LockColumn::Owner)) - 2 * LockCellDelegate::margin; };
    QTRY_VERIFY2(ui.view->fontMetrics().horizontalAdvance(holder) <= room(), qPrintable(QString::number(room())));

    const auto shortened = [](qsizetype length) {
        return shortenedHolder(u"mailer (10.0.0.5:40312) · web-12 · pid 4123 · thread 7"_s, { 0, 4, 30 },
            [length](const QString& text) { return text.size() <= length; });
    };
    QCOMPARE(shortened(40), u"mailer · web-12 · pid 4123 · thread 7"_s);
    QCOMPARE(shortened(24), u"mailer · web-12:4123 …"_s);
    QCOMPARE(shortened(12), u"mailer …"_s);
    QCOMPARE(shortened(6), u"mailer"_s);
    QCOMPARE(shortenedHolder(
                 u"transfer-b · a69eae32 · thread 57"_s, { 9 }, [](const QString& text) { return text.size() <= 24; }),
        u"transfer-b · thread 57"_s);

    const QString address = u"10.240.72.24:40331"_s;
    const auto fits = [](const QString& text) { return text.size() <= 14; };
    const auto beside
        = [&](const QString& other) { return shortenedHolder(address, differingPositions(address, { other }), fits); };
    QCOMPARE(beside(u"10.241.72.24:40331"_s), u"10.240.72.24:…"_s);
    QCOMPARE(beside(u"10.240.72.24:40332"_s), u"…72.24:40331"_s);
}

void LockListTest::enterInAnEmptySearchFocusesTheList()
{
    const ListWindow ui;
    QVERIFY(ui.waitForRows());
    QWidget* search = ui.window.filterBar()->searchBox();
    search->setFocus();
    QTest::keyClick(search, Qt::Key_Return);
    QCOMPARE(ui.shell.focusWidget(), ui.view);
}

void LockListTest::theMenuHasEachActionOnce()
{
    const ListWindow ui;
    QVERIFY(ui.waitForRows());
    const auto countOf = [&ui](const QString& word) {
        return std::ranges::count_if(rowActions(ui.window),
            [&word](const QAction* action) { return actionTitle(action).contains(word, Qt::CaseInsensitive); });
    };
    clickLine(problemRowOf(ui.window, "import:lock"));
    QVERIFY(countOf(u"release"_s) == 1 && countOf(u"history"_s) == 1);
    ui.click(u"lock:order:10"_s);
    QVERIFY(countOf(u"release"_s) == 1 && countOf(u"history"_s) == 1 && countOf(u"Test this lock"_s) == 1);

    ui.action(ActionId::Why)->trigger();
    auto* why = ui.window.findChild<QDialog*>(u"whyDialog"_s);
    QVERIFY2(visibleText(*why).contains(u"State: held\nlock:order:10\n\n"), qPrintable(visibleText(*why)));
    keepPicture(*why, u"list-why"_s);
    why->reject();

    groupList(ui.window, ListGrouping::LockGroup);
    QTest::keyClick(ui.view, Qt::Key_Left);
    QVERIFY(countOf(u"release"_s) == 1 && countOf(u"history"_s) == 1);
    QVERIFY(triggerRowAction(ui.window, nullptr, u"Test this lock"_s));
    QTRY_COMPARE_WITH_TIMEOUT(ui.window.pages().current(), ActionId::ShowStressLab, listPatience);
}

void LockListTest::groupingAndColumnsAreRemembered()
{
    ShellFixture fixture;
    const DeploymentTab* tab = fixture.openFake(u"orders"_s);
    QCOMPARE(tab->model()->grouping(), ListGrouping::None);
    groupList(*tab, ListGrouping::Holder);
    tab->view()->sortByColumn(int(LockColumn::Remaining), Qt::AscendingOrder);
    tab->view()->setColumnWidth(int(LockColumn::Owner), 123);
    tab->view()->columnMenu()->actions().at(int(LockColumn::Renewals))->trigger();
    tab->view()->setColumnHidden(int(LockColumn::Token), true);

    fixture.start();
    tab = fixture.openFake(u"billing"_s);
    QCOMPARE(tab->model()->grouping(), ListGrouping::Holder);
    QCOMPARE(tab->model()->sortSpec(), (LockSort { LockColumn::Remaining, Qt::AscendingOrder }));
    QCOMPARE(tab->view()->columnWidth(int(LockColumn::Owner)), 123);
    QVERIFY(
        !tab->view()->isColumnHidden(int(LockColumn::Renewals)) && tab->view()->isColumnHidden(int(LockColumn::Token)));
}

} // namespace lockscope

QTEST_MAIN(lockscope::LockListTest)
#include "tst_locklist.moc"
