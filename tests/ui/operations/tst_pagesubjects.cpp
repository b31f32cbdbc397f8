// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/lockactionbar.h"
#include "lockdetails/lockdetailspanel.h"
#include "locks/ownholds.h"
#include "locktable/filterbar.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "story/currenthold.h"
#include "support/buildpaths.h"
#include "tab/pagelist.h"
#include "ui/livewindow.h"
#include "ui/operations/livereleases.h"

#include <QApplication>
#include <QClipboard>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QScopeGuard>
#include <QStackedWidget>
#include <QToolButton>

#include <algorithm>
#include <array>

namespace lockscope {

using namespace Qt::StringLiterals;

namespace {

/// Each of them must name the page's lock, or its holder.
constexpr std::array lockActions { ActionId::Acquire, ActionId::ForceRelease, ActionId::Trace, ActionId::Why,
    ActionId::ShowValue, ActionId::ShowHolder, ActionId::ShowLockHistory, ActionId::CopyKey, ActionId::CopyToken,
    ActionId::CopyJson, ActionId::CopyRedisCli, ActionId::CopyLink, ActionId::CopyNote };

/// They close or leave the tab.
constexpr std::array leavingActions { ActionId::Connect, ActionId::Connections, ActionId::NewWindow,
    ActionId::TrySandbox, ActionId::CloseTab, ActionId::Quit, ActionId::NextTab, ActionId::PreviousTab };

} // namespace

/// The target of every registered action on every page, and what the search selects, against a real server.
class PageSubjectsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup() { m_live.reset(); }
    void everyActionTakesTheSubjectOfItsPage_data();
    void everyActionTakesTheSubjectOfItsPage();
    void previousChangeTakesTheSubjectOfItsPage();
    void aDeselectedRowIsNoTarget();
    void thePageOfAnOwnHoldOffersNoForceRelease();
    void copiedCommandsSpareTheNextHolder();
    void searchSelectsOnlyAnExactKey_data();
    void searchSelectsOnlyAnExactKey();
    void downSelectsTheFirstMatch();

private:
    [[nodiscard]] DeploymentTab& tab() const { return *m_live->window; }
    [[nodiscard]] SharedLock listed(const QByteArray& key) const;
    /// The name is part of the key and of the token.
    [[nodiscard]] bool hold(const QByteArrayList& names);
    void openPage(ActionId page, bool hasSubject) const;
    /// The text of everything that an action can produce about a lock.
    [[nodiscard]] QString effects(bool includesHistory) const;
    void reset() const;
    [[nodiscard]] QString copied(ActionId id) const;
    void paste(const QString& text) const;

    QTemporaryDir m_folder;
    std::unique_ptr<LiveWindow> m_live;
};

void PageSubjectsTest::init()
{
    qputenv("XDG_CONFIG_HOME", QFile::encodeName(m_folder.path()));
    m_live = std::make_unique<LiveWindow>(cliPath(), "[rule slow]\nfilter = key:lock:zebra\nseverity = critical\n");
    QVERIFY(m_live->waitForScan());
}

SharedLock PageSubjectsTest::listed(const QByteArray& key) const
{
    for (int row = 0; row < tab().model()->rowCount(); ++row) {
        if (const LockRecord* lock = tab().model()->recordAt(row); lock && lock->key == key)
            return *lock;
    }
    return {};
}

bool PageSubjectsTest::hold(const QByteArrayList& names)
{
    for (const QByteArray& name : names)
        m_live->hold("lock:" + name, processToken(name + "-1:7", int(names.indexOf(name))));
    return m_live->settle()
        && QTest::qWaitFor([&] { return bool(listed("lock:" + names.constLast())); }, releasePatience);
}

void PageSubjectsTest::openPage(ActionId page, bool hasSubject) const
{
    tab().pages().open(ActionId::FocusTable);
    QTRY_VERIFY_WITH_TIMEOUT(listed("lock:walrus") && listed("lock:zebra"), releasePatience);
    tab().view()->selectHolds({ listed("lock:walrus") });

    const SharedLock shown = listed("lock:zebra");
    if (page == ActionId::FocusTable)
        tab().view()->selectHolds({ shown });
    else if (page == ActionId::ShowHistory)
        sendLockRequest(
            *tab().view(), LockRequest::Action::History, hasSubject ? selectionOf(tab(), { shown }) : LockSubject());
    else
        tab().pages().open(page);
    QTRY_COMPARE_WITH_TIMEOUT(m_live->action(ActionId::CopyToken)->isEnabled(), hasSubject, releasePatience);
}

QString PageSubjectsTest::effects(bool includesHistory) const
{
    QString text = QApplication::clipboard()->text() + tab().filterBar()->text();
    for (const QDialog* dialog : tab().findChildren<QDialog*>()) {
        if (!dialog->isVisible())
            continue;
        text += dialog->windowTitle() + visibleText(*dialog);
        for (const QLineEdit* edit : dialog->findChildren<QLineEdit*>())
            text += edit->text();
        for (const QPlainTextEdit* edit : dialog->findChildren<QPlainTextEdit*>())
            text += edit->toPlainText();
    }

    const LockActionBar* bar = LockActionBar::selectedIn(*tab().pages().stack());
    if (bar && includesHistory && tab().pages().current() == ActionId::ShowHistory)
        text += QString::fromUtf8(bar->subject().locks.constFirst().key);
    return text;
}

void PageSubjectsTest::reset() const
{
    for (QWidget* window : QApplication::topLevelWidgets()) {
        if (window->isVisible() && window != tab().window())
            window->close();
    }
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    m_live->action(ActionId::ShowPresent)->trigger();
    tab().filterBar()->setText({});
    QApplication::clipboard()->clear();
}

void PageSubjectsTest::everyActionTakesTheSubjectOfItsPage_data()
{
    QTest::addColumn<ActionId>("page");
    QTest::addColumn<bool>("hasSubject");
    QTest::newRow("locks") << ActionId::FocusTable << true;
    QTest::newRow("incidents") << ActionId::ShowIncidents << true;
    QTest::newRow("history of a lock") << ActionId::ShowHistory << true;
    QTest::newRow("history of all locks") << ActionId::ShowHistory << false;
    QTest::newRow("audit") << ActionId::ShowAudit << false;
    QTest::newRow("server") << ActionId::ShowServer << false;
    QTest::newRow("stress lab") << ActionId::ShowStressLab << false;
}

// The list has selected lock:walrus, and the page shows lock:zebra or no lock.
void PageSubjectsTest::everyActionTakesTheSubjectOfItsPage()
{
    QFETCH(ActionId, page);
    QFETCH(bool, hasSubject);
    QVERIFY(hold({ "walrus", "zebra" }));

    for (int i = 0; i < actionCount && !QTest::currentTestFailed(); ++i) {
        const auto id = ActionId(i);
        // A step into the past ends later than its action, so it has its own test.
        if (std::ranges::count(leavingActions, id) > 0 || id == ActionId::PreviousChange)
            continue;
        reset();
        openPage(page, hasSubject);

        QAction* action = m_live->action(id);
        const bool opensHistory
            = page != ActionId::ShowHistory || id == ActionId::Trace || id == ActionId::ShowLockHistory;
        const auto describe = [&] { return QString(action->objectName() + u": "_s + effects(opensHistory)).toUtf8(); };
        const bool needsLock
            = std::ranges::count(lockActions, id) > 0 && id != ActionId::Acquire && id != ActionId::Trace;
        QVERIFY2(!needsLock || action->isEnabled() == hasSubject, describe().constData());
        QVERIFY(id != ActionId::Look || action->isEnabled() == (page == ActionId::FocusTable));

        action->trigger();
        if (hasSubject && std::ranges::count(lockActions, id) > 0)
            QTRY_VERIFY2_WITH_TIMEOUT(describe().contains("zebra"), describe().constData(), releasePatience);
        QVERIFY2(!describe().contains("walrus"), describe().constData());
        if (action->isCheckable())
            action->trigger();
    }
    QCOMPARE(m_live->cli.ask({ "DBSIZE" }), "2");
}

void PageSubjectsTest::previousChangeTakesTheSubjectOfItsPage()
{
    QVERIFY(hold({ "walrus", "zebra" }));
    openPage(ActionId::ShowHistory, true);
    QTRY_VERIFY_WITH_TIMEOUT(visibleText(tab()).contains(u"The history has 1 hold"), releasePatience);

    m_live->action(ActionId::PreviousChange)->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(tab().pages().current() == ActionId::FocusTable, releasePatience);
    QTRY_COMPARE_WITH_TIMEOUT(copied(ActionId::CopyKey), u"lock:zebra", releasePatience);

    // A history keeps its subject in the past.
    sendLockRequest(*tab().view(), LockRequest::Action::History, { .locks = { { "lock:walrus" } } });
    QTRY_COMPARE_WITH_TIMEOUT(copied(ActionId::CopyKey), u"lock:walrus", releasePatience);
}

QString PageSubjectsTest::copied(ActionId id) const
{
    QApplication::clipboard()->clear();
    m_live->action(id)->trigger();
    return QApplication::clipboard()->text();
}

void PageSubjectsTest::thePageOfAnOwnHoldOffersNoForceRelease()
{
    QVERIFY(hold({ "walrus", "zebra" }));
    openPage(ActionId::ShowHistory, true);
    const auto* current = m_live->part<CurrentHold>();
    const auto* release = current->findChild<QToolButton*>(u"releaseLocks"_s);
    QTRY_VERIFY_WITH_TIMEOUT(release->isVisible(), releasePatience);

    const QByteArray token = listed("lock:zebra")->token;
    noteOwnHold(token);
    const auto forget = qScopeGuard([&token] { forgetOwnHold(token); });
    openPage(ActionId::ShowHistory, true);
    QTRY_VERIFY2_WITH_TIMEOUT(
        visibleText(*current).contains(u"To release your hold"), qPrintable(visibleText(*current)), releasePatience);
    QVERIFY(!release->isVisible());
}

void PageSubjectsTest::aDeselectedRowIsNoTarget()
{
    QVERIFY(hold({ "walrus", "yak", "zebra" }));
    tab().view()->selectHolds({ listed("lock:walrus"), listed("lock:yak"), listed("lock:zebra") });
    const QPoint current = tab().view()->visualRect(tab().view()->currentIndex()).center();
    QTest::mouseClick(tab().view()->viewport(), Qt::LeftButton, Qt::ControlModifier, current);
    QCOMPARE(tab().view()->selectedLocks().size(), 2);

    const QString commands = copied(ActionId::CopyRedisCli);
    QVERIFY2(commands.contains(u"EVAL") && !commands.contains(u"walrus"), qPrintable(commands));
}

void PageSubjectsTest::copiedCommandsSpareTheNextHolder()
{
    QVERIFY(hold({ "zebra" }));
    tab().view()->selectHolds({ listed("lock:zebra") });
    m_live->hold("lock:zebra", processToken("successor-2:8", 2));
    QVERIFY(m_live->settle());

    const QString commands = copied(ActionId::CopyRedisCli);
    QVERIFY2(commands.contains(u"zebra-1") && !commands.contains(u"successor"), qPrintable(commands));
}

void PageSubjectsTest::paste(const QString& text) const
{
    tab().window()->activateWindow();
    tab().filterBar()->focusSearch();
    QTRY_VERIFY(tab().filterBar()->searchBox()->hasFocus());
    tab().filterBar()->setText(text);
    QVERIFY(m_live->settle());
}

void PageSubjectsTest::searchSelectsOnlyAnExactKey_data()
{
    QTest::addColumn<QString>("texts");
    QTest::addColumn<QString>("selected");
    const auto row = [](const char* texts, const char* selected) {
        QTest::newRow(texts) << QString::fromLatin1(texts) << QString::fromLatin1(selected);
    };
    row("lock:job:123", "lock:job:123");
    row("key==lock:job:123", "lock:job:123");
    row("\"lock:job:123\"", "lock:job:123");
    row("lock:job:4", "lock:job:4");
    row("lock:job:45,lock:job:4", "lock:job:4");
    row("lock:job:12", "");
    row("job:123", "");
    row("LOCK:JOB:123", "");
    row("lock:job:123,lock:job:12", "");
}

void PageSubjectsTest::searchSelectsOnlyAnExactKey()
{
    QFETCH(QString, texts);
    QFETCH(QString, selected);
    m_live->window->model()->foldBrief(false);
    QVERIFY(hold({ "a:lock:job:4", "job:45", "job:4", "job:123" }));
    for (const QString& text : texts.split(u','))
        paste(text);
    QCOMPARE(copied(ActionId::CopyKey), selected);

    // Neither Enter nor a return to the window chooses another key.
    QTest::keyClick(tab().filterBar()->searchBox(), Qt::Key_Return);
    QFocusEvent activation(QEvent::FocusIn, Qt::ActiveWindowFocusReason);
    QCoreApplication::sendEvent(tab().view(), &activation);
    QVERIFY(m_live->settle());
    QCOMPARE(copied(ActionId::CopyKey), selected);
    QCOMPARE(m_live->action(ActionId::ForceRelease)->isEnabled(), !selected.isEmpty());
}

void PageSubjectsTest::downSelectsTheFirstMatch()
{
    QVERIFY(hold({ "walrus", "zebra" }));
    paste(u"zebra"_s);
    QCOMPARE(copied(ActionId::CopyKey), QString());
    QTest::keyClick(tab().filterBar()->searchBox(), Qt::Key_Down);
    QCOMPARE(copied(ActionId::CopyKey), u"lock:zebra");
}

} // namespace lockscope

QTEST_MAIN(lockscope::PageSubjectsTest)
#include "tst_pagesubjects.moc"
