// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/translations.h"
#include "common/sessiontrace.h"
#include "lockdetails/lockdetailspanel.h"
#include "locktable/filterbar.h"
#include "operations/forcereleasecontroller.h"
#include "operations/forcereleasedialog.h"
#include "ui/onscreen.h"
#include "ui/shell/overlaps.h"
#include "ui/shell/shellfixture.h"
#include "ui/treerows.h"
#include "ui/windowfixture.h"

#include <QApplication>
#include <QMouseEvent>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace lockscope {

namespace {

constexpr int treePatience = 60'000;

/// Four abandoned locks, a group of 30 locks, and a dozen small groups, at 1280×720.
struct TreeWindow : WindowFixture {
    TreeWindow()
        : WindowFixture({ .locks = 0 })
    {
        shell.resize(1280, 720);
        showTree(window);
        for (const char* key : { "billing:lock", "export:lock", "import:lock", "reindex:lock" }) {
            LockRecord lock;
            lock.key = key;
            lock.token = "7f9c2ba4e88f827d-" + lock.key;
            lock.firstSeen = lock.acquiredAt = steadyNow() - 1h * (fake->lockCount() + 3);
            fake->putRecord(lock);
        }
        for (int i = 10; i < 40; ++i)
            fake->put("lock:order:" + QByteArray::number(i), "order-token-" + QByteArray::number(i), 1h);
        for (const char* name : { "cart", "email", "invoice", "refund", "search", "stock", "tax", "video" }) {
            for (const char* number : { ":1", ":2" })
                fake->put(QByteArray("lock:") + name + number, QByteArray("c0e7e536-4886-") + name + number, 1h);
        }
    }
    [[nodiscard]] bool waitForRows() const
    {
        return QTest::qWaitFor(
            [this] { return problemRowOf(window, "reindex:lock") && namedRowOf(window, u"lock:video:*"_s); },
            treePatience);
    }
    [[nodiscard]] QByteArray releasedKey() const
    {
        ForceReleaseDialog* dialog = window.forceRelease()->dialog();
        const QByteArray key = dialog && dialog->isVisible() ? dialog->review().at(0).seen.key : QByteArray();
        if (dialog)
            dialog->reject();
        return key;
    }

    LockTree* tree = treeOf(window);
};

} // namespace

class LockTreeTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void fourProblemsLeaveRoomForEightRows();
    void locksShowWhileTheyFit();
    void theSelectionDrivesDetailsAndActions();
    void enterOpensTheHistory();
    void aSearchShowsTheTable();
    void thePastShowsTheTable();
    void theChoiceIsStored();
    void rowsHoldStillAndTheSelectionFollows();
    void aGroupAgreesWithItsRows();
    void aNarrowColumnKeepsTheHoldersName();
};

void LockTreeTest::initTestCase()
{
    installTranslations(*qApp, QLocale(QLocale::English));
    applyTheme(ThemeMode::Light);
    QCOMPARE(leaderText(1), u"leader, 1 standby"_s);
}

void LockTreeTest::fourProblemsLeaveRoomForEightRows()
{
    const TreeWindow ui;
    QVERIFY(ui.waitForRows());
    QTRY_COMPARE_WITH_TIMEOUT(ui.window.summary().tally.problems, 4, treePatience);
    for (const bool hasDetails : { false, true }) {
        if (hasDetails)
            clickCell(ui.window, ui.tree->topRow(0), LockTreeItem::Status);
        QCoreApplication::processEvents();
        QCOMPARE(ui.window.details()->isVisible(), hasDetails);
        const QRect shown = ui.tree->viewport()->visibleRegion().boundingRect();
        int problems = 0;
        int others = 0;
        for (int i = 0; const LockTreeItem* item = ui.tree->topRow(i); ++i) {
            const QRect row = ui.tree->visualItemRect(item);
            (item->row.problem ? problems : others) += row.top() >= 0 && row.bottom() <= shown.bottom() ? 1 : 0;
        }
        QCOMPARE(problems, 4);
        QVERIFY2(others >= 8, qPrintable(QString::number(others)));
        QTRY_VERIFY2(overlapsIn(ui.shell).isEmpty(), qPrintable(overlapsIn(ui.shell).join(u'\n')));
        keepPicture(ui.shell, u"tree-720-%1"_s.arg(int(hasDetails)));
    }
    QCOMPARE(ui.shell.size(), QSize(1280, 720));
    QVERIFY(ui.window.details()->height() > ui.tree->height() * 9 / 10);
    applyTheme(ThemeMode::Dark);
    QTRY_COMPARE(ui.window.findChild<QWidget*>(u"forceReleaseTool"_s)->palette().color(QPalette::ButtonText),
        themeColors(true).danger);
    keepPicture(ui.shell, u"tree-720-dark"_s);
    applyTheme(ThemeMode::Light);
}

void LockTreeTest::locksShowWhileTheyFit()
{
    const TreeWindow ui;
    QVERIFY(ui.waitForRows());
    const auto group = [&ui](const char* name) { return namedRowOf(ui.window, QString::fromLatin1(name)); };
    QTRY_VERIFY_WITH_TIMEOUT(!group("lock:order:*")->isExpanded(), treePatience);
    ui.shell.resize(1920, 1080);
    QTRY_VERIFY_WITH_TIMEOUT(group("lock:invoice:*")->isExpanded(), treePatience);
    for (const ThemeMode mode : { ThemeMode::Dark, ThemeMode::Light }) {
        applyTheme(mode);
        QCoreApplication::processEvents();
        keepPicture(ui.shell, u"tree-1080-"_s + themeModeName(mode));
    }
    ui.shell.resize(1920, 1400);
    QTRY_VERIFY_WITH_TIMEOUT(group("lock:order:*")->isExpanded() && group("lock:cart:*")->isExpanded(), treePatience);
    const QTreeWidgetItem* lock = group("lock:cart:*")->child(0);
    QCOMPARE(lock->text(LockTreeItem::Token), u"c0e7e536-4886-cart:1"_s);
    QVERIFY(!lock->text(LockTreeItem::Ttl).isEmpty() && spokenText(lock).contains(u"lock:cart:1"));
    ui.tree->setCurrentItem(group("lock:cart:*"));
    QTest::keyClick(ui.tree, Qt::Key_Left);
    ui.tree->refresh();
    QVERIFY(!group("lock:cart:*")->isExpanded());

    const QTreeWidgetItem* more = group("lock:order:*")->child(int(LockOutline::mostLockRows));
    QCOMPARE(more->text(LockTreeItem::Name), u"22 more…"_s);
    clickCell(ui.window, more, LockTreeItem::Name);
    QVERIFY(ui.window.view()->isVisible() && !ui.tree->isVisible());
    QTRY_COMPARE(ui.window.model()->rowCount(), 30);
}

void LockTreeTest::theSelectionDrivesDetailsAndActions()
{
    const TreeWindow ui;
    QVERIFY(ui.waitForRows());
    QAction* release = ui.action(ActionId::ForceRelease);
    QVERIFY(!release->isEnabled());
    ui.action(ActionId::FocusProblems)->trigger();
    QCOMPARE(ui.shell.focusWidget(), ui.tree);
    const QByteArray worst = ui.tree->topRow(0)->row.problem->keys.first();
    QCOMPARE(ui.window.details()->lock().value_or(LockRecord()).key, worst);
    release->trigger();
    QCOMPARE(ui.releasedKey(), worst);
    clickMainAction(ui.window, problemRowOf(ui.window, "import:lock"));
    QCOMPARE(ui.releasedKey(), "import:lock");
    QVERIFY(triggerRowAction(ui.window, problemRowOf(ui.window, "export:lock"), u"Release…"_s));
    QCOMPARE(ui.releasedKey(), "export:lock");

    QTreeWidgetItem* group = namedRowOf(ui.window, u"lock:cart:*"_s);
    ui.tree->setCurrentItem(group);
    QVERIFY(!release->isEnabled() && !ui.window.details()->lock());
    QTest::keyClick(ui.tree, Qt::Key_Plus);
    QTest::keyClick(ui.tree, Qt::Key_Down);
    release->trigger();
    QCOMPARE(ui.releasedKey(), "lock:cart:1");
    ui.fake->remove("lock:cart:1");
    QTRY_VERIFY_WITH_TIMEOUT(!release->isEnabled(), treePatience);
    QCOMPARE(ui.tree->selectedRow()->text(LockTreeItem::Status), u"ended"_s);

    // Go to, links and alerts select a lock from outside.
    ui.window.showLock(ui.fake->lock("lock:order:39")->id);
    QTRY_COMPARE_WITH_TIMEOUT(ui.window.details()->lock().value_or(LockRecord()).key, "lock:order:39", treePatience);
    QVERIFY(!ui.tree->selectedRow());
    release->trigger();
    QCOMPARE(ui.releasedKey(), "lock:order:39");
}

void LockTreeTest::enterOpensTheHistory()
{
    const TreeWindow ui;
    QVERIFY(ui.waitForRows());
    ui.tree->setCurrentItem(namedRowOf(ui.window, u"lock:cart:*"_s));
    QTest::keyClick(ui.tree, Qt::Key_Return);
    QCOMPARE(ui.window.pages().current(), ActionId::ShowHistory);
    QVERIFY(allText(ui.window).contains(u"lock:cart:*"));
    ui.window.pages().open(ActionId::FocusTable);
    QTest::mouseDClick(ui.tree->viewport(), Qt::LeftButton, {},
        cellRect(problemRowOf(ui.window, "import:lock"), LockTreeItem::Status).center());
    QCOMPARE(ui.window.pages().current(), ActionId::ShowHistory);
    QVERIFY(allText(ui.window).contains(u"import:lock"));
}

void LockTreeTest::aSearchShowsTheTable()
{
    const TreeWindow ui;
    QVERIFY(ui.waitForRows());
    ui.action(ActionId::Filter)->trigger();
    QTest::keyClicks(ui.window.filterBar()->searchBox(), u"cart"_s);
    QTRY_VERIFY_WITH_TIMEOUT(ui.window.view()->isVisible() && !ui.tree->isVisible(), treePatience);
    QTest::keyClick(ui.window.filterBar()->searchBox(), Qt::Key_Escape);
    QVERIFY(ui.tree->isVisible() && !ui.window.view()->isVisible());
    QTest::keyClick(ui.window.filterBar()->searchBox(), Qt::Key_Down);
    QCOMPARE(ui.shell.focusWidget(), ui.tree);
    QVERIFY(triggerRowAction(ui.window, problemRowOf(ui.window, "import:lock"), u"Show in the table"_s));
    QVERIFY(ui.window.view()->isVisible());
    QCOMPARE(ui.window.view()->selectedLocks().value(0).key, "import:lock");
    ui.action(ActionId::ShowMonitor)->trigger();
    QVERIFY(ui.tree->isVisible());
    QCOMPARE(ui.shell.focusWidget(), ui.tree);
    QCOMPARE(ui.tree->selectedRow()->text(LockTreeItem::Name), u"import:lock"_s);
}

void LockTreeTest::thePastShowsTheTable()
{
    const TreeWindow ui;
    QVERIFY(ui.waitForRows());
    auto* session = ui.window.findChild<Session*>();
    session->showMoment(PastMoment { QDateTime::currentMSecsSinceEpoch() - 1, ui.window.status(), {} });
    QVERIFY(ui.window.view()->isVisible() && !ui.tree->isVisible());
    session->showMoment({});
    QVERIFY(ui.tree->isVisible());
}

void LockTreeTest::theChoiceIsStored()
{
    ShellFixture fixture;
    fixture.settings.setValue(Setting::Panels, QByteArray());
    const DeploymentTab* tab = fixture.openFake(u"orders"_s);
    QTRY_VERIFY_WITH_TIMEOUT(treeOf(*tab)->isVisible(), treePatience);
    QVERIFY(fixture.click("tableButton") && tab->view()->isVisible());
    fixture.start();
    tab = fixture.openFake(u"billing"_s);
    QTRY_VERIFY_WITH_TIMEOUT(treeOf(*tab)->topLevelItemCount() > 0, treePatience);
    QVERIFY(tab->view()->isVisible() && !treeOf(*tab)->isVisible());
}

// No timer runs here, so the pointer counts as moving however slow the machine is.
void LockTreeTest::rowsHoldStillAndTheSelectionFollows()
{
    ProblemReport report;
    const auto addFirst = [&report](const QByteArray& key) {
        Problem problem = Problem::of(Rule::NoHandover, TraceSeverity::Warning, TraceCertainty::Observed);
        problem.keys = { key };
        report.problems.insert(report.problems.begin(), problem);
    };
    const LockTableModel table;
    const LockTrends trends;
    LockTree tree({ report, table, trends }, nullptr);
    tree.resize(1000, 400);
    tree.show();
    addFirst("lock:a");
    addFirst("lock:b");
    tree.refresh();
    tree.setCurrentItem(tree.topRow(1));
    std::swap(report.problems[0], report.problems[1]);
    addFirst("lock:c");
    tree.refresh();
    QVERIFY(tree.selectedRow() == tree.topRow(1) && spokenText(tree.topRow(1)).contains(u"lock:a"));
    report.problems.erase(report.problems.begin() + 1);
    tree.refresh();
    QVERIFY(!tree.selectedRow() && !tree.withheldProblem());

    const QPointF point = cellRect(tree.topRow(0), LockTreeItem::Ttl).center();
    QMouseEvent move(QEvent::MouseMove, point, point, Qt::NoButton, Qt::NoButton, {});
    QCoreApplication::sendEvent(tree.viewport(), &move);
    report.problems.erase(report.problems.begin());
    addFirst("lock:d");
    tree.refresh();
    QCOMPARE(tree.topLevelItemCount(), 2);
    QVERIFY(spokenText(tree.topRow(0)).contains(u"lock:c") && tree.topRow(0)->text(LockTreeItem::Ttl).isEmpty());
    QCOMPARE(tree.withheldProblem()->keys, QByteArrayList { "lock:d" });
    QEvent leave(QEvent::Leave);
    QCoreApplication::sendEvent(&tree, &leave);
    const auto isShown = [&tree] {
        tree.refresh();
        return spokenText(tree.topRow(0)).contains(u"lock:d");
    };
    QTRY_VERIFY_WITH_TIMEOUT(isShown(), treePatience);
}

// No event loop runs after the rows have appeared, so no sample can correct a count.
void LockTreeTest::aGroupAgreesWithItsRows()
{
    const TreeWindow ui;
    QVERIFY(ui.waitForRows());
    const auto pull = [&ui] { ui.window.model()->apply(ui.fake->takeDelta().value_or(LockDelta())); };
    const auto refresh = [&ui] { Q_EMIT ui.window.findChild<SessionTrace*>()->problems().changed(); };
    QTreeWidgetItem* group = namedRowOf(ui.window, u"lock:cart:*"_s);
    const auto statuses = [group] {
        QStringList all { group->text(LockTreeItem::Status).section(u" \u00b7 "_s, 0, 0) };
        for (int i = 0; i < group->childCount(); ++i)
            all += group->child(i)->text(LockTreeItem::Status).section(u' ', 0, 0);
        return all.join(u", ");
    };
    group->setExpanded(false);
    group->setExpanded(true);
    QCOMPARE(statuses(), u"2 held, held, held"_s);
    ui.fake->remove("lock:cart:1");
    pull();
    QCOMPARE(statuses(), u"1 held, ended, held"_s);
    ui.fake->remove("lock:cart:2");
    ui.fake->put("lock:cart:3", "c0e7e536-4886-cart:3", 1h);
    pull();
    refresh();
    QCOMPARE(statuses(), u"1 held, held, ended"_s);

    // The rows hold still under the pointer.
    const QPointF point = cellRect(group, LockTreeItem::Name).center();
    QMouseEvent move(QEvent::MouseMove, point, point, Qt::NoButton, Qt::NoButton, {});
    QCoreApplication::sendEvent(ui.tree->viewport(), &move);
    ui.fake->remove("lock:cart:3");
    ui.fake->put("lock:cart:4", "c0e7e536-4886-cart:4", 1h);
    pull();
    refresh();
    QCOMPARE(statuses(), u"1 held (1 not listed), ended, ended"_s);
}

void LockTreeTest::aNarrowColumnKeepsTheHoldersName()
{
    const TreeWindow ui;
    LockRecord lock;
    lock.key = "lock:transfer";
    lock.token = "7f9c2ba4e88f827d";
    lock.hasToken = true;
    lock.extras.set(&LockExtras::owner, u"transfer-a (10.20.30.40:38800)"_s);
    lock.id = ui.fake->putRecord(lock);
    QTRY_VERIFY_WITH_TIMEOUT(ui.window.model()->record(lock.id) && ui.tree->topRow(0), treePatience);
    auto* item
        = new LockTreeItem(ui.tree->topRow(0)->sources, { .kind = OutlineRow::Kind::Lock, .lock = SharedLock(lock) });
    ui.tree->addTopLevelItem(item);
    ui.tree->setColumnWidth(LockTreeItem::Holder, 600);
    QCOMPARE(item->text(LockTreeItem::Holder), u"transfer-a (10.20.30.40:38800)"_s);
    ui.tree->setColumnWidth(LockTreeItem::Holder, 120);
    QCOMPARE(item->text(LockTreeItem::Holder), u"transfer-a"_s);
    QVERIFY(item->toolTip(LockTreeItem::Holder).contains(u"10.20.30.40"));
}

} // namespace lockscope

QTEST_MAIN(lockscope::LockTreeTest)
#include "tst_locktree.moc"
