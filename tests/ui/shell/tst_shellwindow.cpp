// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/translations.h"
#include "common/presentation.h"
#include "common/widgets/messagestrip.h"
#include "connections/connectioneditor.h"
#include "connections/connectionsdialog.h"
#include "connections/connector.h"
#include "doctor/doctorpage.h"
#include "lockdetails/lockdetailspanel.h"
#include "locktable/lockcolumns.h"
#include "operations/model/safetysettings.h"
#include "past/recordingsign.h"
#include "shell/manualwindow.h"
#include "shell/preferencesdialog.h"
#include "tab/pagebar.h"
#include "ui/common/style/colorcontrast.h"
#include "ui/onscreen.h"
#include "ui/shell/shellfixture.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDockWidget>
#include <QFileDialog>
#include <QLineEdit>
#include <QMenuBar>
#include <QPushButton>
#include <QScrollBar>
#include <QSpinBox>
#include <QTabBar>
#include <QTcpServer>
#include <QTextBrowser>
#include <QToolButton>
#include <QTranslator>
#include <QTreeWidget>

#include <array>

namespace lockscope {

using namespace std::chrono_literals;

/// The Overview, the page list, Preferences, the manual and the layout, over fake deployments.
class ShellWindowTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void ownsApplicationActionsAndDialogs();
    void initTestCase() { applyTheme(ThemeMode::Light); }
    void cleanup();
    void theOverviewOpensWhatIsPasted();
    void aMistypedAddressStaysOnTheOverview();
    void everyStartJobIsOneClickAway();
    void everyViewIsTwoClicksAwayAndMadeOnDemand();
    void detailsAppearOnlyWithASelection();
    void panelsOfTheDockLayoutAreKept();
    void goToSearchesAllTabs();
    void preferencesReachEveryTab();
    void theSafetyLimitIsTheWindows();
    void theThemeChangesWhileRunning();
    void theManualOpensAtTheCurrentPage();
    void presentationModeHidesHostsInTabsAndOverview();
    void everyPageFits_data();
    void everyPageFits();
    void connectKeepsTheOpenConnection();
};

namespace {

constexpr int shellPatience = ShellFixture::patience;
constexpr std::array shellPages { ActionId::ShowIncidents, ActionId::ShowAudit, ActionId::ShowStressLab,
    ActionId::ShowServer, ActionId::FocusTable };

void clickRow(QTreeWidget* list, int row)
{
    QCoreApplication::processEvents();
    QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, list->visualItemRect(list->topLevelItem(row)).center());
}

/// Neighbours in a layout that overlap, and buttons that are narrower than their text.
QStringList layoutFaults(const QWidget& window)
{
    const auto nameOf = [](const QWidget* widget) -> QString {
        return QString::fromLatin1(widget->metaObject()->className()) + u' ' + widget->objectName() + u' '
            + widget->property("text").toString();
    };
    QList<const QWidget*> controls;
    QStringList faults;
    for (const QWidget* widget : window.findChildren<QWidget*>()) {
        const bool isButton = qobject_cast<const QAbstractButton*>(widget) != nullptr;
        const bool isControl = isButton || qobject_cast<const QLabel*>(widget) || widget->inherits("lockscope::Badge")
            || qobject_cast<const QLineEdit*>(widget) || qobject_cast<const QComboBox*>(widget);
        if (!isControl || widget->window() != &window || widget->visibleRegion().isEmpty())
            continue;
        if (isButton && !widget->property("text").toString().isEmpty()
            && widget->width() < widget->minimumSizeHint().width()
            && !qobject_cast<const QTabBar*>(widget->parentWidget()))
            faults += nameOf(widget);
        for (const QWidget* other : std::as_const(controls)) {
            if (other->parentWidget() == widget->parentWidget() && other->geometry().intersects(widget->geometry()))
                faults += nameOf(widget) + QStringLiteral(" overlaps ") + nameOf(other);
        }
        controls += widget;
    }
    return faults;
}

bool showsMainColumns(const LockTableView& view)
{
    return std::ranges::all_of(
        std::array { LockColumn::Key, LockColumn::Token, LockColumn::Remaining }, [&view](LockColumn column) {
            const int left = view.columnViewportPosition(int(column));
            return !view.isColumnHidden(int(column)) && left >= 0
                && left + view.columnWidth(int(column)) <= view.viewport()->width();
        });
}

} // namespace

void ShellWindowTest::cleanup()
{
    Presentation::instance().setOn(false);
    applyTheme(ThemeMode::Light);
    qDeleteAll(qApp->findChildren<QTranslator*>());
}

void ShellWindowTest::theOverviewOpensWhatIsPasted()
{
    const ShellFixture fixture;
    QCoreApplication::processEvents();
    keepPicture(*fixture.shell, QStringLiteral("shell-first-start"));
    auto* uri = fixture.visible<QLineEdit>("overviewUri");
    QVERIFY(fixture.shell->overview()->notice().isHidden());
    uri->setText(QStringLiteral("http://orders.example.net"));
    QTest::keyClick(uri, Qt::Key_Return);
    QCOMPARE(fixture.shell->overview()->notice().tone(), Tone::Danger);
    QVERIFY(fixture.shell->tabs().isEmpty());
    for (int i = 0; i < 2; ++i) { // the second time finds the open tab
        QVERIFY(fixture.click("newTabButton"));
        uri->setText(QStringLiteral("redis://ops:hunter2@orders.example.net/2"));
        QVERIFY(fixture.click("overviewConnect"));
        QCOMPARE(fixture.shell->tabs().size(), 1);
        QVERIFY(fixture.shell->tabs().first()->view()->isVisible());
    }
    QCOMPARE(fixture.shell->currentTab()->connector().choice().spec.password, Secret("hunter2"));
    QVERIFY(uri->text().isEmpty() && !uri->isUndoAvailable());
    // The list of recent connections has the user, but not the password.
    QVERIFY(fixture.click("tabClose"));
    QTRY_VERIFY(fixture.visible("knownConnections"));
    clickRow(fixture.visible<QTreeWidget>("knownConnections"), 0);
    const ConnectionSpec& recent = fixture.shell->currentTab()->connector().choice().spec;
    QCOMPARE(recent.user, QStringLiteral("ops"));
    QVERIFY(recent.password.isEmpty());
}

void ShellWindowTest::aMistypedAddressStaysOnTheOverview()
{
    QTcpServer listener;
    QVERIFY(listener.listen(QHostAddress::LocalHost));
    const QString address = QStringLiteral("127.0.0.1:%1").arg(listener.serverPort());
    listener.close();

    const ShellFixture fixture;
    auto* uri = fixture.visible<QLineEdit>("overviewUri");
    uri->setText(address);
    QVERIFY(fixture.click("overviewConnect"));
    const MessageStrip& notice = fixture.shell->overview()->notice();
    QTRY_VERIFY_WITH_TIMEOUT(notice.isVisible(), ShellFixture::patience);
    QCOMPARE(notice.tone(), Tone::Danger);
    QCOMPARE(uri->text(), address);
    QVERIFY(fixture.shell->tabs().isEmpty());
    keepPicture(*fixture.shell, QStringLiteral("shell-mistyped"));

    // An address from elsewhere keeps its tab, which retries.
    const DeploymentTab* tab = fixture.shell->openAddress(*parseConnectionUris(address));
    QTRY_COMPARE_WITH_TIMEOUT(tab->status().link, LinkState::Lost, ShellFixture::patience);
    QCoreApplication::processEvents();
    QCOMPARE(fixture.shell->currentTab(), tab);
}

void ShellWindowTest::everyStartJobIsOneClickAway()
{
    ShellFixture fixture;
    fixture.save(
        QStringLiteral("R&D <b>"), *parseConnectionUri(QStringLiteral("redis://rd.example.net")), Environment::Staging);
    fixture.start();
    QVERIFY(fixture.click("openRecordingButton"));
    fixture.shell->findChild<QFileDialog*>()->reject();
    QVERIFY(fixture.click("connectionsButton"));
    auto* saved = fixture.shell->findChild<ConnectionsDialog*>();
    QVERIFY(saved && saved->isVisible());
    saved->reject();
    QVERIFY(fixture.click("connectButton"));
    QVERIFY(QApplication::activeModalWidget());
    QApplication::activeModalWidget()->close();
    QVERIFY(fixture.shell->tabs().isEmpty()); // a canceled dialog leaves no empty tab

    QTRY_VERIFY(fixture.visible("knownConnections"));
    clickRow(fixture.visible<QTreeWidget>("knownConnections"), 0);
    QCOMPARE(fixture.shell->tabs().size(), 1);
    QCOMPARE(fixture.shell->findChild<QTabBar*>()->tabText(1), QStringLiteral("R&&D <b> · STAGING"));
    QVERIFY(fixture.shell->windowTitle().contains(u"R&D <b>"));
    // The demo must not replace the deployment of the current tab.
    fixture.action(ActionId::TrySandbox)->trigger();
    QCOMPARE(fixture.shell->tabs().size(), 2);
    QVERIFY(fixture.shell->tabs().last()->deployment()->isSandbox()
        && !fixture.shell->tabs().first()->deployment()->isSandbox());
    QVERIFY(fixture.click("newTabButton"));
    clickRow(fixture.visible<QTreeWidget>("openDeployments"), 0);
    QCOMPARE(fixture.shell->currentTab(), fixture.shell->tabs().first());
    QVERIFY(fixture.click("tabClose"));
    QCOMPARE(fixture.shell->tabs().size(), 1);
}

void ShellWindowTest::everyViewIsTwoClicksAwayAndMadeOnDemand()
{
    const ShellFixture fixture;
    DeploymentTab* tab = fixture.openFake(QStringLiteral("orders"));
    QTRY_COMPARE_WITH_TIMEOUT(tab->summary().health, TabHealth::Live, shellPatience);
    QVERIFY(!tab->findChild<DoctorPage*>());
    QCOMPARE(tab->findChild<PageBar*>()->findChildren<QAbstractButton*>().size(), 4);
    for (const ActionId page : shellPages) {
        QVERIFY(fixture.clickView(page));
        QCOMPARE(tab->pages().current(), page);
        const QWidget* widget = tab->pages().open(page);
        QVERIFY(widget->isVisible() && widget->window() == fixture.shell.get());
        QCOMPARE(tab->view()->isVisible(), page == ActionId::FocusTable);
    }
    QVERIFY(tab->pages().open(ActionId::ShowServer)->findChild<DoctorPage*>()->isVisible());
    // Two clicks: the menu, and the item.
    QList<QAction*> items;
    for (const QAction* menu : fixture.shell->menuBar()->actions()) {
        QVERIFY(menu->menu()->actions().size() <= 14); // with separators
        items += menu->menu()->actions();
    }
    for (const ActionId id : { ActionId::Preferences, ActionId::Manual, ActionId::OpenRecording, ActionId::Connections,
             ActionId::SaveConnection, ActionId::ArmWrites, ActionId::ForceRelease, ActionId::ShowHolder })
        QVERIFY2(items.contains(tab->registry().action(id)), qPrintable(tab->registry().action(id)->objectName()));
}

void ShellWindowTest::detailsAppearOnlyWithASelection()
{
    const ShellFixture fixture;
    const DeploymentTab* tab = fixture.openFake(QStringLiteral("orders"));
    fixture.fakes.first()->put("lock:mine", "t", 600s);
    QVERIFY(!tab->details()->isVisible());
    for (int i = 0; i < 2; ++i) {
        QTRY_VERIFY_WITH_TIMEOUT(ShellFixture::select(tab, "lock:mine"), shellPatience);
        QVERIFY(tab->details()->isVisible());
        QVERIFY(fixture.click("showDetailsClose"));
        QVERIFY(!tab->details()->isVisible());
        QVERIFY(!fixture.action(ActionId::ForceRelease)->isEnabled());
    }
}

void ShellWindowTest::panelsOfTheDockLayoutAreKept()
{
    ShellFixture fixture;
    QMainWindow old;
    for (const auto& [name, isShown] : { std::pair("groupsDock", true), std::pair("detailsDock", false) }) {
        auto* dock = new QDockWidget(&old);
        dock->setObjectName(QString::fromLatin1(name));
        old.addDockWidget(Qt::LeftDockWidgetArea, dock);
        dock->setVisible(isShown);
    }
    fixture.settings.setValue(Setting::Panels, QByteArray());
    fixture.settings.setValue(Setting::WindowState, old.saveState(1));
    fixture.start();
    fixture.openFake(QStringLiteral("orders"));
    QVERIFY(!fixture.action(ActionId::ShowDetails)->isChecked());
    QCOMPARE(fixture.shell->currentTab()->model()->grouping(), ListGrouping::LockGroup);
    fixture.action(ActionId::ShowMonitor)->trigger();
    fixture.start();
    fixture.openFake(QStringLiteral("billing"));
    QVERIFY(!fixture.action(ActionId::ShowDetails)->isChecked());
    QCOMPARE(fixture.shell->currentTab()->model()->grouping(), ListGrouping::Holder);
}

void ShellWindowTest::goToSearchesAllTabs()
{
    const ShellFixture fixture;
    DeploymentTab* first = fixture.openFake(QStringLiteral("orders"));
    DeploymentTab* second = fixture.openFake(QStringLiteral("billing"));
    const LockId id = fixture.fakes.first()->put("lock:zebra:42", "t", 600s);
    QTRY_VERIFY_WITH_TIMEOUT(first->model()->record(id), shellPatience);
    const auto goTo = [&fixture](DeploymentTab* from, const QString& text, bool takesSecondRow = false) {
        fixture.shell->setCurrentTab(from);
        fixture.action(ActionId::GoTo)->trigger();
        auto* edit = fixture.visible<QLineEdit>("jumpEdit");
        edit->setText(text);
        if (takesSecondRow)
            QTest::keyClick(edit, Qt::Key_Down);
        QTest::keyClick(edit, Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(!fixture.visible("jumpDialog"), shellPatience);
    };
    for (DeploymentTab* from : { second, static_cast<DeploymentTab*>(nullptr) }) {
        first->pages().open(ActionId::ShowIncidents);
        goTo(from, QStringLiteral("zebra"), from != nullptr); // the current tab is offered first
        QCOMPARE(fixture.shell->currentTab(), first);
        QVERIFY(first->view()->isVisible());
        QCOMPARE(first->view()->currentLock(), id);
    }
    goTo(first, QStringLiteral("billing"));
    QCOMPARE(fixture.shell->currentTab(), second);
    goTo(second, QStringLiteral("doctor"));
    QCOMPARE(second->pages().current(), ActionId::ShowServer);
    goTo(second, QStringLiteral("preferences"));
    QVERIFY(fixture.visible("preferencesDialog"));
}

void ShellWindowTest::preferencesReachEveryTab()
{
    const ShellFixture fixture;
    fixture.openFake(QStringLiteral("orders"));
    fixture.openFake(QStringLiteral("billing"));
    fixture.action(ActionId::Preferences)->trigger();
    fixture.visible<QSpinBox>("loadBudget")->setValue(900);
    fixture.visible<QDialog>("preferencesDialog")->reject();
    QCOMPARE(fixture.settings.value(Setting::VerifyRate).toInt(), 0);

    fixture.action(ActionId::Preferences)->trigger();
    fixture.visible<QSpinBox>("loadBudget")->setValue(500);
    fixture.visible<QSpinBox>("recordingDays")->setValue(2);
    fixture.visible<QSpinBox>("recordingMegabytes")->setValue(64);
    fixture.visible<QSpinBox>("safetyLimit")->setValue(40);
    fixture.visible<QCheckBox>("recordTokenPrefixes")->setChecked(true);
    fixture.visible<QComboBox>("language")->setCurrentIndex(2);
    fixture.visible<QDialog>("preferencesDialog")->accept();
    QVERIFY(!fixture.visible("preferencesDialog"));
    fixture.openFake(QStringLiteral("later"));
    for (const FakeDeployment* fake : fixture.fakes) {
        QCOMPARE(fake->verifyRate(), 500);
        QCOMPARE(fake->recording()->limits, (RecordingLimits { 64 * mebibyte, 48h }));
        QCOMPARE(fake->recording()->tokenPrefix, usualTokenPrefix);
    }
    QCOMPARE(SafetySettings::read(fixture.settingsFile()).maximumLocksPerAct, 40);
    QCOMPARE(Settings::inFile(fixture.settingsFile()).value(Setting::Language).toString(), QStringLiteral("zh_CN"));

    fixture.action(ActionId::Preferences)->trigger();
    QCOMPARE(fixture.visible<QSpinBox>("safetyLimit")->value(), 40);
    fixture.visible<QCheckBox>("records")->setChecked(false);
    fixture.visible<QDialog>("preferencesDialog")->accept();
    for (const FakeDeployment* fake : fixture.fakes)
        QVERIFY(!fake->recording());
}

void ShellWindowTest::theSafetyLimitIsTheWindows()
{
    const ShellFixture fixture;
    for (const int limit : { 10, 0 }) {
        fixture.action(ActionId::Preferences)->trigger();
        QCOMPARE(
            fixture.visible<QSpinBox>("safetyLimit")->text(), QLatin1StringView(limit == 10 ? "No limit" : "10 locks"));
        fixture.visible<QSpinBox>("safetyLimit")->setValue(limit);
        fixture.visible<QDialog>("preferencesDialog")->accept();
        QVERIFY(!fixture.visible("preferencesDialog"));
        const SafetySettings saved = SafetySettings::read(fixture.settingsFile());
        QCOMPARE(saved.isLimitSet, limit == 10);
        QCOMPARE(saved.maximumLocksPerAct, 10); // the CLI's
    }
}

void ShellWindowTest::theThemeChangesWhileRunning()
{
    const ShellFixture fixture;
    DeploymentTab* tab = fixture.openFake(QStringLiteral("orders"), Environment::Production);
    QTRY_VERIFY_WITH_TIMEOUT(ShellFixture::select(tab, "migrations:lock"), shellPatience);
    for (const ActionId page : shellPages)
        tab->pages().open(page);
    fixture.action(ActionId::Preferences)->trigger();
    fixture.visible<QComboBox>("theme")->setCurrentIndex(int(ThemeMode::Dark));
    fixture.visible<QDialog>("preferencesDialog")->accept();
    QCOMPARE(fixture.settings.themeMode(), ThemeMode::Dark);
    QVERIFY(tab->findChild<RecordingSign*>()->isVisible());
    const auto unreadable = [tab] {
        QStringList names;
        for (const QWidget* widget : tab->findChildren<QWidget*>()) {
            const QString text = widget->property("text").toString();
            const QColor color = widget->palette().color(QPalette::Active, widget->foregroundRole());
            if (widget->isVisible() && !text.isEmpty() && colorContrast(color, currentColors().window) < 4.5)
                names += text;
        }
        return names.join(u'|');
    };
    for (const ActionId page : shellPages) {
        tab->pages().open(page);
        QTRY_COMPARE_WITH_TIMEOUT(unreadable(), QString(), shellPatience);
    }
}

void ShellWindowTest::theManualOpensAtTheCurrentPage()
{
    const ShellFixture fixture;
    fixture.action(ActionId::Manual)->trigger();
    const auto* manual = fixture.visible<ManualWindow>("manualWindow");
    QVERIFY(manual);
    QCOMPARE(manual->topic(), QStringLiteral("reference/window.md"));
    DeploymentTab* tab = fixture.openFake(QStringLiteral("orders"));
    auto* text = manual->findChild<QTextBrowser*>();
    QCOMPARE(fixture.action(ActionId::Manual)->shortcut(), QKeySequence(Qt::Key_F1));
    QCOMPARE(manualTopicOf(ActionId::FocusTable), QStringLiteral("reference/window.md#locks"));
    for (const ActionId page : shellPages) {
        tab->pages().open(page);
        fixture.action(ActionId::Manual)->trigger();
        QCOMPARE(manual->topic(), manualTopicOf(page));
        QVERIFY(text->viewport()->rect().contains(text->cursorRect().center()));
    }
    keepPicture(*text->window(), QStringLiteral("shell-manual"));
    Q_EMIT text->anchorClicked(QUrl(QStringLiteral("force-release.md#audit-log")));
    QCOMPARE(manual->topic(), QStringLiteral("reference/force-release.md#audit-log"));
    QVERIFY(text->verticalScrollBar()->value() > 0);
}

void ShellWindowTest::presentationModeHidesHostsInTabsAndOverview()
{
    const ShellFixture fixture;
    DeploymentTab* tab
        = fixture.shell->openAddress({ *parseConnectionUri(QStringLiteral("redis://zebra.example.net")) });
    const auto* bar = fixture.shell->findChild<QTabBar*>();
    QVERIFY(bar->tabText(1).contains(u"zebra"));
    tab->pages().open(ActionId::ShowAudit);
    fixture.shell->setCurrentTab(nullptr);
    fixture.action(ActionId::Presentation)->trigger();
    QVERIFY(!bar->tabText(1).contains(u"zebra") && !bar->tabToolTip(1).contains(u"example.net"));
    QVERIFY(!fixture.visible<QTreeWidget>("openDeployments")->topLevelItem(0)->text(0).contains(u"zebra"));
    QVERIFY(!fixture.visible("knownConnections"));
    QCOMPARE(tab->pages().current(), ActionId::FocusTable);
}

void ShellWindowTest::everyPageFits_data()
{
    QTest::addColumn<QString>("language");
    QTest::addColumn<QSize>("size");
    QTest::addColumn<bool>("isDark");
    QTest::newRow("en-720") << QStringLiteral("en") << QSize(720, 640) << false;
    QTest::newRow("zh-720") << QStringLiteral("zh_CN") << QSize(720, 640) << true;
    QTest::newRow("en-1280") << QStringLiteral("en") << QSize(1280, 800) << true;
    QTest::newRow("zh-1280") << QStringLiteral("zh_CN") << QSize(1280, 800) << false;
}

void ShellWindowTest::everyPageFits()
{
    QFETCH(QString, language);
    QFETCH(QSize, size);
    QFETCH(bool, isDark);
    installTranslations(*qApp, QLocale(language));
    const ShellFixture fixture;
    fixture.shell->resize(size);
    fixture.openFake(QStringLiteral("staging"), Environment::Staging);
    DeploymentTab* tab = fixture.openFake(QStringLiteral("orders"), Environment::Production);
    applyTheme(isDark ? ThemeMode::Dark : ThemeMode::Light);
    const auto check = [&fixture, size](const QString& name) {
        QTRY_COMPARE_WITH_TIMEOUT(layoutFaults(*fixture.shell).join(u'\n'), QString(), shellPatience);
        QCoreApplication::processEvents();
        keepPicture(
            *fixture.shell, QStringLiteral("shell-%1-%2").arg(QString::fromLatin1(QTest::currentDataTag()), name));
        QCOMPARE(fixture.shell->size(), size);
    };
    QTRY_VERIFY_WITH_TIMEOUT(ShellFixture::select(tab, "migrations:lock"), shellPatience);

    // How many entries the demo's answer line reaches depends on the time.
    auto* const more = tab->findChild<QToolButton*>(QStringLiteral("moreAnswers"));
    const QString shownCount = more->text();
    more->setText(QCoreApplication::translate("lockscope::AnswerLine", "%Ln more", "findings", 99));
    QCOMPARE_GE(more->maximumWidth(), more->minimumSizeHint().width());
    more->setText(shownCount);

    fixture.action(ActionId::Trace)->trigger();
    check(QStringLiteral("trace"));
    fixture.action(ActionId::ShowHistory)->trigger();
    check(QStringLiteral("history"));
    for (const ActionId page : shellPages) {
        QVERIFY(fixture.clickView(page));
        check(fixture.action(page)->objectName());
    }
    QTRY_VERIFY_WITH_TIMEOUT(showsMainColumns(*tab->view()), shellPatience);
    QVERIFY(tab->view()->height() >= size.height() / 4); // collapsed panels leave their room to the table
    fixture.fakes.last()->lose(makeError(ErrorKind::ConnectionLost));
    QTRY_COMPARE_WITH_TIMEOUT(tab->summary().health, TabHealth::Unreachable, shellPatience);
    check(QStringLiteral("outage"));
    QTRY_VERIFY_WITH_TIMEOUT(showsMainColumns(*tab->view()), shellPatience);
    QVERIFY(tab->view()->viewport()->height() >= 3 * tab->view()->rowHeight(0));
    fixture.shell->setCurrentTab(nullptr);
    check(QStringLiteral("overview"));
    fixture.action(ActionId::Preferences)->trigger();
    keepPicture(*fixture.visible("preferencesDialog"), QStringLiteral("shell-preferences-") + language);
}

void ShellWindowTest::ownsApplicationActionsAndDialogs()
{
    ShellFixture fixture;
    fixture.action(ActionId::Connections)->trigger();
    fixture.action(ActionId::Connect)->trigger();
    auto* form = fixture.shell->findChild<ConnectionEditor*>();
    QVERIFY(form && fixture.shell->findChild<ConnectionsDialog*>());
    QVERIFY(fixture.shell->findChildren<DeploymentTab*>().isEmpty());
    form->reject();

    const DeploymentTab* first = fixture.openFake(QStringLiteral("orders"));
    const DeploymentTab* second = fixture.openFake(QStringLiteral("billing"));
    for (int i = 0; i < actionCount; ++i) {
        const auto id = ActionId(i);
        QCOMPARE(first->registry().action(id) == second->registry().action(id), isApplicationAction(id));
    }
    QVERIFY(!first->inherits("QMainWindow"));
}

void ShellWindowTest::connectKeepsTheOpenConnection()
{
    ShellFixture fixture;
    const DeploymentTab* first = fixture.openFake(QStringLiteral("orders"));
    QTRY_COMPARE_WITH_TIMEOUT(first->summary().health, TabHealth::Live, shellPatience);
    const Deployment* open = first->deployment();

    fixture.action(ActionId::Connect)->trigger();
    auto* form = fixture.shell->findChild<ConnectionEditor*>();
    form->findChild<QLineEdit*>(QStringLiteral("host"))->setText(QStringLiteral("billing.example.net"));
    for (QPushButton* button : form->findChildren<QPushButton*>()) {
        if (button->isDefault())
            button->click();
    }
    QTRY_COMPARE(fixture.shell->findChildren<DeploymentTab*>().size(), 2);
    QVERIFY(first->deployment() == open);
}

} // namespace lockscope

QTEST_MAIN(lockscope::ShellWindowTest)
#include "tst_shellwindow.moc"
