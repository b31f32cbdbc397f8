// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/auditappender.h"
#include "audit/auditmodel.h"
#include "audit/auditwindow.h"
#include "audit/restoredialog.h"
#include "common/figure.h"
#include "common/locktext.h"
#include "common/widgets/badge.h"
#include "common/widgets/messagestrip.h"
#include "connections/connectioneditor.h"
#include "connections/connectionsdialog.h"
#include "connections/connector.h"
#include "locktable/lockcolumns.h"
#include "operations/acquiredialog.h"
#include "operations/armdialog.h"
#include "operations/forcereleasecontroller.h"
#include "operations/forcereleasedialog.h"
#include "operations/heldlocksquestion.h"
#include "past/recordingkeeper.h"
#include "recording/lockrecorder.h"
#include "redis/sandboxserver.h"
#include "server/rateplot.h"
#include "shell/deploymenttabbar.h"
#include "shell/storedtabs.h"
#include "support/await.h"
#include "support/blockingclient.h"
#include "support/testsupport.h"
#include "tab/pastcontrol.h"
#include "tab/statusitem.h"
#include "ui/onscreen.h"
#include "ui/shell/shellfixture.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QSignalSpy>
#include <QTreeWidget>

namespace lockscope {

/// Two tabs on two real servers, which hold the same lock with the same token.
class TabsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void armingBelongsToOneTab();
    void aReleaseAndItsRestoreStayWithTheirServer();
    void anAcquisitionStaysWithItsServer();
    void closingATabTakesItsDialogsAlong();
    void shortcutsReachOnlyTheCurrentTab();
    void closingTheWindowAsksAboutEveryTab();
    void aBackgroundTabRecordsAndAlerts();
    void anOutageBelongsToOneTabAndIsRetried();
    void tabsAreRestoredUnarmedAndWithoutSecrets();
    void damagedStoredTabsAreSkippedOrProtected();
    void aStartWithoutTargetProbesTheLocalServer();
    void preferencesDoNotInterruptTheRecording();
    void productionProtectsTabsThatAreAlreadyOpen();
    void aSavedTabTakesItsName();
    void aTypedUriReplacesTheDefault();
    void theAuditPageListsItsOwnDeployment();
    void aDeadServerShowsNoCurrentFigures();

private:
    static constexpr int patience = ShellFixture::patience;
    void openBoth(Environment environment = Environment::Unspecified);
    [[nodiscard]] static QByteArray valueOn(const SandboxServer& server, const QByteArray& key)
    {
        return BlockingClient(server.socketPath()).run({ "GET", key }).text;
    }
    /// Types into the dialog's first visible field, and clicks the button as soon as it is enabled.
    static void confirm(QWidget* dialog, const QString& text, const QString& button);
    void acquireInFirstTab();

    std::unique_ptr<SandboxServer> m_first;
    std::unique_ptr<SandboxServer> m_second;
    std::unique_ptr<ShellFixture> m_fixture;
    DeploymentTab* m_firstTab = nullptr;
    DeploymentTab* m_secondTab = nullptr;
};

void TabsTest::init()
{
    SandboxServer::Options options;
    options.tcp = true;
    for (std::unique_ptr<SandboxServer>* server : { &m_first, &m_second }) {
        auto started = SandboxServer::start(options);
        VERIFY_RESULT(started);
        *server = std::move(*started);
        BlockingClient((*server)->socketPath()).run({ "SET", "lock:orders", "worker-1", "PX", "600000" });
    }
    m_fixture = std::make_unique<ShellFixture>();
}

void TabsTest::cleanup()
{
    m_fixture.reset();
    m_first.reset();
    m_second.reset();
}

void TabsTest::openBoth(Environment environment)
{
    m_firstTab = m_fixture->shell->openSaved(m_fixture->save(QStringLiteral("first"), m_first->tcpSpec(), environment));
    m_secondTab
        = m_fixture->shell->openSaved(m_fixture->save(QStringLiteral("second"), m_second->tcpSpec(), environment));
    for (const DeploymentTab* tab : { m_firstTab, m_secondTab }) {
        QTRY_COMPARE_WITH_TIMEOUT(tab->summary().health, TabHealth::Live, patience);
        QTRY_VERIFY_WITH_TIMEOUT(ShellFixture::select(tab, "lock:orders"), patience);
    }
    m_fixture->shell->setCurrentTab(m_firstTab);
}

void TabsTest::confirm(QWidget* dialog, const QString& text, const QString& button)
{
    QVERIFY(dialog);
    const QList<QLineEdit*> fields = dialog->findChildren<QLineEdit*>();
    const auto field
        = std::ranges::find_if(fields, [dialog](const QLineEdit* one) { return one->isVisibleTo(dialog); });
    QVERIFY(field != fields.end());
    (*field)->clear();
    QTest::keyClicks(*field, text);
    QTRY_VERIFY_WITH_TIMEOUT(buttonIn(*dialog, button) && buttonIn(*dialog, button)->isEnabled(), patience);
    buttonIn(*dialog, button)->click();
}

void TabsTest::acquireInFirstTab()
{
    m_fixture->action(ActionId::Acquire)->trigger();
    confirm(m_firstTab->findChild<AcquireDialog*>(), QStringLiteral("lock:mine"), QStringLiteral("Acquire"));
    QTRY_COMPARE_WITH_TIMEOUT(m_firstTab->heldLocks()->heldCount(), 1, patience);
}

void TabsTest::armingBelongsToOneTab()
{
    openBoth(Environment::Production);
    m_fixture->action(ActionId::ArmWrites)->trigger();
    m_fixture->shell->setCurrentTab(m_secondTab);
    confirm(m_firstTab->findChild<ArmDialog*>(), QStringLiteral("INC-1"), QStringLiteral("Enable writes"));
    QTRY_VERIFY_WITH_TIMEOUT(m_firstTab->registry().action(ActionId::ForceRelease)->isEnabled(), patience);
    QVERIFY(!m_fixture->action(ActionId::ForceRelease)->isEnabled());
    AcquireRequest request;
    request.key = "lock:mine";
    request.ttl = std::chrono::seconds(60);
    QVERIFY(!await(m_secondTab->deployment()->acquire(request)));
    QCOMPARE(valueOn(*m_second, "lock:mine"), QByteArray());
}

void TabsTest::aReleaseAndItsRestoreStayWithTheirServer()
{
    openBoth();
    m_fixture->action(ActionId::ForceRelease)->trigger();
    ForceReleaseDialog* dialog = m_firstTab->forceRelease()->dialog();
    m_fixture->shell->setCurrentTab(m_secondTab);
    confirm(dialog, QStringLiteral("its holder is dead"), QStringLiteral("Force-release"));
    QTRY_VERIFY_WITH_TIMEOUT(dialog->review().finished(), patience);
    dialog->close();
    QCOMPARE(valueOn(*m_first, "lock:orders"), QByteArray());
    QCOMPARE(valueOn(*m_second, "lock:orders"), QByteArray("worker-1"));
    QVERIFY(!buttonIn(*m_secondTab, QStringLiteral("Restore")));

    // The key is free on both servers, so a restore that went astray would succeed.
    BlockingClient(m_second->socketPath()).run({ "DEL", "lock:orders" });
    m_fixture->shell->setCurrentTab(m_firstTab);
    QTRY_VERIFY_WITH_TIMEOUT(buttonIn(*m_firstTab, QStringLiteral("Restore")), patience);
    buttonIn(*m_firstTab, QStringLiteral("Restore"))->click();
    QTRY_VERIFY_WITH_TIMEOUT(m_firstTab->findChild<RestoreDialog*>(), patience);
    m_fixture->shell->setCurrentTab(m_secondTab);
    confirm(m_firstTab->findChild<RestoreDialog*>(), QStringLiteral("it was alive"), QStringLiteral("Restore"));
    QTRY_COMPARE_WITH_TIMEOUT(valueOn(*m_first, "lock:orders"), QByteArray("worker-1"), patience);
    QCOMPARE(valueOn(*m_second, "lock:orders"), QByteArray());
}

void TabsTest::anAcquisitionStaysWithItsServer()
{
    openBoth();
    m_fixture->action(ActionId::Acquire)->trigger();
    auto* dialog = m_firstTab->findChild<AcquireDialog*>();
    m_fixture->shell->setCurrentTab(m_secondTab);
    QVERIFY(!dialog->isVisible()); // it would stand in front of the wrong server
    m_fixture->shell->setCurrentTab(m_firstTab);
    QVERIFY(dialog->isVisible());
    m_fixture->shell->setCurrentTab(m_secondTab);
    confirm(dialog, QStringLiteral("lock:mine"), QStringLiteral("Acquire"));
    QTRY_COMPARE_WITH_TIMEOUT(m_firstTab->heldLocks()->heldCount(), 1, patience);
    QVERIFY(!valueOn(*m_first, "lock:mine").isEmpty());
    QCOMPARE(valueOn(*m_second, "lock:mine"), QByteArray());
    QCOMPARE(m_secondTab->heldLocks()->heldCount(), 0);
    QCOMPARE(m_fixture->shell->currentTab(), m_secondTab);

    // A loss in the background shows on the tab until the user has looked.
    BlockingClient(m_first->socketPath()).run({ "SET", "lock:mine", "thief" });
    m_firstTab->heldLocks()->extend(m_firstTab->heldLocks()->locks().front().id);
    QTRY_VERIFY_WITH_TIMEOUT(m_firstTab->summary().hasLostLock && m_fixture->visible("tabAlerts"), patience);
    m_fixture->shell->setCurrentTab(m_firstTab);
    QVERIFY(!m_firstTab->summary().hasLostLock);
}

void TabsTest::closingATabTakesItsDialogsAlong()
{
    openBoth();
    m_fixture->action(ActionId::Acquire)->trigger();
    m_fixture->action(ActionId::ForceRelease)->trigger();
    const QPointer<QWidget> acquire = m_firstTab->findChild<AcquireDialog*>();
    const QPointer<QWidget> release = m_firstTab->forceRelease()->dialog();
    QVERIFY(acquire && release);
    m_fixture->action(ActionId::CloseTab)->trigger();
    QCOMPARE(m_fixture->shell->tabs(), QList { m_secondTab });
    QCOMPARE(m_fixture->shell->currentTab(), m_secondTab);
    QVERIFY(!acquire->isVisible() && !release->isVisible());
    QTRY_VERIFY_WITH_TIMEOUT(!acquire && !release, patience);
    QCOMPARE(valueOn(*m_first, "lock:orders"), QByteArray("worker-1"));
    BlockingClient(m_second->socketPath()).run({ "SET", "lock:later", "worker-2", "PX", "600000" });
    QTRY_COMPARE_WITH_TIMEOUT(m_secondTab->summary().locks, std::optional<qsizetype>(2), patience);
}

void TabsTest::shortcutsReachOnlyTheCurrentTab()
{
    openBoth();
    QVERIFY(QTest::qWaitForWindowActive(m_fixture->shell.get(), patience));
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab, Qt::ControlModifier);
    QCOMPARE(m_fixture->shell->currentTab(), m_secondTab);
    // On another page, Del must not reach the selection of the hidden table.
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_A, Qt::ControlModifier | Qt::ShiftModifier);
    QCOMPARE(m_secondTab->pages().current(), ActionId::ShowAudit);
    m_fixture->visible("showAuditView")->setFocus();
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Delete);
    QVERIFY(!m_secondTab->forceRelease()->dialog());
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_T, Qt::ControlModifier);
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Delete);
    QVERIFY(m_secondTab->forceRelease()->dialog());
    QVERIFY(!m_firstTab->forceRelease()->dialog());
    QCOMPARE(m_firstTab->pages().current(), ActionId::FocusTable);
}

void TabsTest::closingTheWindowAsksAboutEveryTab()
{
    openBoth();
    acquireInFirstTab();
    m_fixture->shell->setCurrentTab(m_secondTab);
    QVERIFY(!m_fixture->shell->close());
    QCOMPARE(m_fixture->shell->currentTab(), m_firstTab);
    auto* question = m_firstTab->findChild<HeldLocksQuestion*>();
    QVERIFY(question);
    buttonIn(*question, QStringLiteral("Release"))->click();
    QTRY_VERIFY_WITH_TIMEOUT(!m_fixture->shell->isVisible(), patience);
    QCOMPARE(valueOn(*m_first, "lock:mine"), QByteArray());
    QCOMPARE(parseStoredTabs(m_fixture->settings.bytes(Setting::OpenTabs)).tabs.size(), 2);
}

void TabsTest::aBackgroundTabRecordsAndAlerts()
{
    QFile rules(m_fixture->folder.filePath(QStringLiteral("alerts.conf")));
    QVERIFY(rules.open(QIODevice::WriteOnly)
        && rules.write("[rule paid]\nfilter = key:lock:payments\nseverity = critical\n") > 0);
    rules.close();
    openBoth();
    QTRY_VERIFY_WITH_TIMEOUT(m_secondTab->past()->keeper().status(), patience);
    const quint64 recorded = m_secondTab->past()->keeper().status()->events;
    BlockingClient(m_second->socketPath()).run({ "SET", "lock:payments", "worker-2", "PX", "600000" });
    QTRY_VERIFY_WITH_TIMEOUT(m_secondTab->past()->keeper().status()->events > recorded, patience);
    QTRY_COMPARE_WITH_TIMEOUT(m_secondTab->summary().alerts, std::optional<qsizetype>(1), patience);
    QVERIFY(!m_secondTab->isVisible());
    QVERIFY(m_secondTab->summary().hasCriticalAlert);
    QCOMPARE(m_firstTab->summary().alerts, std::optional<qsizetype>(0));
    const auto* count = m_fixture->visible<Badge>("tabAlerts");
    QVERIFY(count);
    QCOMPARE(count->text(), QStringLiteral("Alert"));
    // The bar grows with the count, instead of scrolling.
    const auto* bar = m_fixture->shell->findChild<DeploymentTabBar*>();
    QTRY_VERIFY_WITH_TIMEOUT(
        bar->rect().contains(bar->tabRect(0).united(bar->tabRect(2)).adjusted(0, 1, 0, -1)), patience);
    keepPicture(*m_fixture->shell, QStringLiteral("shell-background-alert"));
}

void TabsTest::anOutageBelongsToOneTabAndIsRetried()
{
    const SavedConnection down = m_fixture->save(QStringLiteral("down"), m_first->tcpSpec());
    m_first->kill();
    m_firstTab = m_fixture->shell->openSaved(down);
    m_secondTab = m_fixture->shell->openSaved(m_fixture->save(QStringLiteral("up"), m_second->tcpSpec()));
    QTRY_COMPARE_WITH_TIMEOUT(m_firstTab->summary().health, TabHealth::Unreachable, patience);
    QTRY_COMPARE_WITH_TIMEOUT(m_secondTab->summary().health, TabHealth::Live, patience);
    m_fixture->shell->setCurrentTab(nullptr);
    const auto* list = m_fixture->visible<QTreeWidget>("openDeployments");
    for (const int column : { 3, 4, 5 }) // locks, problems and alerts are unknown, not 0
        QVERIFY(!list->topLevelItem(0)->data(column, Qt::UserRole).isValid());
    QTRY_COMPARE_WITH_TIMEOUT(list->topLevelItem(1)->data(3, Qt::UserRole).toInt(), 1, patience);
    VERIFY_RESULT(m_first->restart());
    QTRY_COMPARE_WITH_TIMEOUT(m_firstTab->summary().health, TabHealth::Live, patience);
}

void TabsTest::tabsAreRestoredUnarmedAndWithoutSecrets()
{
    BlockingClient(m_second->socketPath())
        .run({ "ACL", "SETUSER", "ops", "on", ">hunter2-secret", "~*", "&*", "+@all" });
    const QString uri = QStringLiteral("redis://ops:hunter2-secret@127.0.0.1:%1/3").arg(m_second->port());
    m_fixture->shell->openAddress({ *parseConnectionUri(uri) });
    m_fixture->action(ActionId::TrySandbox)->trigger();
    m_firstTab = m_fixture->shell->openSaved(
        m_fixture->save(QStringLiteral("orders"), m_first->tcpSpec(), Environment::Production));
    QTRY_COMPARE_WITH_TIMEOUT(m_firstTab->summary().health, TabHealth::Live, patience);
    m_fixture->action(ActionId::ArmWrites)->trigger();
    confirm(m_firstTab->findChild<ArmDialog*>(), QStringLiteral("INC-1"), QStringLiteral("Enable writes"));
    QTRY_VERIFY_WITH_TIMEOUT(m_fixture->action(ActionId::Acquire)->isEnabled(), patience);

    // A session with only the demo leaves the stored tabs alone.
    m_fixture->start();
    m_fixture->action(ActionId::TrySandbox)->trigger();
    m_fixture->start();
    QFile file(m_fixture->settingsFile());
    QVERIFY(file.open(QIODevice::ReadOnly));
    QVERIFY(!file.readAll().contains("hunter2"));
    m_fixture->shell->resume({ m_second->tcpSpec(), false, {} });
    QCOMPARE(m_fixture->shell->tabs().size(), 2);
    const ConnectionSpec& typed = m_fixture->shell->tabs().first()->connector().choice().spec;
    QCOMPARE(typed.database, 3);
    QCOMPARE(typed.user, QStringLiteral("ops"));
    QVERIFY(typed.password.isEmpty());
    const DeploymentTab* restored = m_fixture->shell->currentTab();
    QCOMPARE(restored, m_fixture->shell->tabs().last());
    QTRY_COMPARE_WITH_TIMEOUT(restored->summary().health, TabHealth::Live, patience);
    QCOMPARE(restored->summary().name, QStringLiteral("orders"));
    QCOMPARE(restored->summary().environment, Environment::Production);
    QVERIFY(!restored->deployment()->writeAccess().isArmed(SystemClock::instance().now()));
    QVERIFY(!m_fixture->action(ActionId::Acquire)->isEnabled());
}

void TabsTest::damagedStoredTabsAreSkippedOrProtected()
{
    for (const char* text : { "", "[", "[]", R"({"tabs":7})", R"({"tabs":[1,{},{"uris":["http://a"]}]})" })
        QVERIFY2(parseStoredTabs(text).tabs.isEmpty(), text);
    const StoredTabs odd = parseStoredTabs(R"({"current":1,"tabs":[{},{"uris":["redis://a"],"environment":"prod!"}]})");
    QCOMPARE(odd.tabs.size(), 1);
    QCOMPARE(odd.current, 0);
    QCOMPARE(odd.tabs.first().environment, Environment::Production);
    QVERIFY(odd.tabs.first().readOnly);
    ConnectionChoice scoped = odd.tabs.first();
    scoped.matches = { QByteArray("lock:\xff\0%41 *", 12) };
    scoped.databases = *parseDatabaseChoice(QStringLiteral("0,3-5"));
    const ConnectionChoice again = parseStoredTabs(storedTabsText({ { scoped } })).tabs.value(0);
    QCOMPARE(again.matches, scoped.matches);
    QCOMPARE(again.databases, scoped.databases);
}

void TabsTest::aStartWithoutTargetProbesTheLocalServer()
{
    const ConnectionChoice local { m_first->tcpSpec(), false, {} };
    m_first->kill();
    QSignalSpy finished(m_fixture->shell.get(), &ShellWindow::startFinished);
    m_fixture->shell->resume(local);
    QTRY_COMPARE_WITH_TIMEOUT(finished.size(), 1, patience);
    QVERIFY(m_fixture->shell->tabs().isEmpty());
    QVERIFY(m_fixture->shell->overview()->isVisible());
    QVERIFY(m_fixture->settings.recentUris().isEmpty());

    VERIFY_RESULT(m_first->restart());
    m_fixture->start();
    m_fixture->shell->resume(local);
    QTRY_VERIFY_WITH_TIMEOUT(m_fixture->shell->currentTab(), patience);
    QVERIFY(m_fixture->shell->currentTab()->view()->isVisible());
    QTRY_COMPARE_WITH_TIMEOUT(m_fixture->shell->currentTab()->summary().health, TabHealth::Live, patience);
}

void TabsTest::preferencesDoNotInterruptTheRecording()
{
    openBoth();
    const RecordingKeeper& keeper = m_firstTab->past()->keeper();
    BlockingClient(m_first->socketPath()).run({ "SET", "lock:before", "worker-2", "PX", "600000" });
    QTRY_VERIFY_WITH_TIMEOUT(keeper.status() && keeper.status()->events > 0, patience);
    const qint64 since = keeper.status()->sinceMs;
    m_firstTab->applySettings(false);
    QCOMPARE(keeper.status()->sinceMs, since);
    QVERIFY(keeper.status()->isWriting);

    // The new recorder gets the file at its first attempt.
    m_fixture->settings.setValue(Setting::RecordingDays, 3);
    m_firstTab->applySettings(false);
    QVERIFY(keeper.status()->sinceMs != since);
    QVERIFY(keeper.status()->isWriting);
    BlockingClient(m_first->socketPath()).run({ "SET", "lock:after", "worker-2", "PX", "600000" });
    QTRY_VERIFY_WITH_TIMEOUT(keeper.status()->events > 0, patience);
    m_firstTab->connectTo(ConnectionChoice(m_firstTab->connector().choice()));
    QVERIFY(keeper.status()->isWriting);
}

void TabsTest::productionProtectsTabsThatAreAlreadyOpen()
{
    m_secondTab = m_fixture->shell->openAddress({ m_second->tcpSpec() });
    m_firstTab = m_fixture->shell->openAddress({ m_first->tcpSpec() });
    QTRY_VERIFY_WITH_TIMEOUT(m_fixture->action(ActionId::Acquire)->isEnabled(), patience);
    acquireInFirstTab();
    const DeploymentTab* saved = m_fixture->shell->openSaved(
        m_fixture->save(QStringLiteral("a"), m_first->tcpSpec(), Environment::Production));
    QTRY_VERIFY_WITH_TIMEOUT(saved->deployment(), patience);
    QVERIFY(m_firstTab->deployment()->writeAccess().needsArming());
    QTRY_COMPARE_WITH_TIMEOUT(m_firstTab->summary().health, TabHealth::Live, patience);
    QCOMPARE(m_firstTab->summary().environment, Environment::Production);
    QVERIFY(!m_firstTab->registry().action(ActionId::Acquire)->isEnabled());
    m_fixture->shell->setCurrentTab(m_firstTab);
    QVERIFY(std::ranges::any_of(m_firstTab->findChildren<MessageStrip*>(), [](const MessageStrip* strip) {
        return strip->isVisible() && strip->text().contains(u"marked as production") && !strip->detail().isEmpty();
    }));
    keepPicture(*m_fixture->shell, QStringLiteral("shell-protected-tab"));
    QCOMPARE(m_secondTab->deployment()->writeAccess().environment, Environment::Unspecified);
}

void TabsTest::aSavedTabTakesItsName()
{
    DeploymentTab* tab = m_fixture->shell->openAddress({ m_first->tcpSpec() });
    const DeploymentTab* other = m_fixture->shell->openAddress({ m_second->tcpSpec() });
    m_fixture->shell->setCurrentTab(tab);
    QTRY_COMPARE_WITH_TIMEOUT(tab->summary().health, TabHealth::Live, patience);
    m_fixture->action(ActionId::SaveConnection)->trigger();
    auto* editor = m_fixture->shell->findChild<ConnectionEditor*>();
    QVERIFY(editor && !m_fixture->shell->findChild<ConnectionsDialog*>());
    editor->findChild<QLineEdit*>(QStringLiteral("name"))->setText(QStringLiteral("shop"));
    auto* environment = editor->findChild<QComboBox*>(QStringLiteral("environment"));
    environment->setCurrentIndex(environment->findData(int(Environment::Production)));
    buttonIn(*editor, QStringLiteral("Save"))->click();
    QTRY_COMPARE_WITH_TIMEOUT(tab->summary().name, QStringLiteral("shop"), patience);
    QCOMPARE(tab->summary().environment, Environment::Production);
    QVERIFY(tab->windowTitle().contains(u"shop"));
    QVERIFY(other->connector().choice().savedName.isEmpty());
}

void TabsTest::aTypedUriReplacesTheDefault()
{
    m_fixture->action(ActionId::Connections)->trigger();
    buttonIn(*m_fixture->shell->findChild<ConnectionsDialog*>(), QStringLiteral("New"))->click();
    const auto* editor = m_fixture->shell->findChild<ConnectionEditor*>();
    const QString uri = m_first->tcpSpec().redactedUri();
    QTest::keyClicks(editor->focusWidget(), uri);
    QCOMPARE(editor->findChild<QLineEdit*>(QStringLiteral("uri"))->text(), uri);
    QTest::keyClick(editor->focusWidget(), Qt::Key_Escape);
    QVERIFY(editor->isVisible());
    QTest::keyClick(editor->focusWidget(), Qt::Key_Escape);
    QVERIFY(!editor->isVisible());
}

void TabsTest::theAuditPageListsItsOwnDeployment()
{
    openBoth(Environment::Staging);
    const QString here = m_first->tcpSpec().endpoint().text();
    const auto intent = [](const QString& server, Environment environment) {
        AuditIntent made;
        made.server = server;
        made.action = auditaction::forceRelease;
        made.environment = environment;
        return made;
    };
    VERIFY_RESULT(AuditAppender(m_fixture->folder.filePath(QStringLiteral("audit.sqlite")))
                      .appendIntents({ intent(here, Environment::Staging),
                          intent(QStringLiteral("a:1,%1,b:2").arg(here), Environment::Staging),
                          intent(QStringLiteral("former-master:6379"), Environment::Staging),
                          intent(here + u'0', Environment::Production) }));
    auto* audit = qobject_cast<AuditWindow*>(m_firstTab->pages().open(ActionId::ShowAudit));
    QVERIFY(audit);
    QTRY_COMPARE_WITH_TIMEOUT(audit->model()->total(), 2, patience);
    auto* scope = m_fixture->visible<QComboBox>("auditScope");
    QVERIFY(scope);
    keepPicture(*m_fixture->shell, QStringLiteral("shell-audit-scope"));
    scope->setCurrentIndex(1);
    QTRY_COMPARE_WITH_TIMEOUT(audit->model()->total(), 4, patience);
    // After a failover, the address of the former master is not known.
    for (const Topology topology : { Topology::Sentinel, Topology::Cluster }) {
        ConnectionSpec spec = m_first->tcpSpec();
        spec.topology = topology;
        audit->setServers({ spec });
        QTRY_COMPARE_WITH_TIMEOUT(audit->model()->total(), 3, patience);
    }
}

void TabsTest::aDeadServerShowsNoCurrentFigures()
{
    const SteadyTime now = SteadyTime() + std::chrono::hours(10);
    LockRecord lock;
    lock.firstSeen = now - std::chrono::minutes(2);
    lock.verifiedAt = now - std::chrono::minutes(1);
    lock.acquiredAt = now - std::chrono::minutes(6);
    lock.isAcquiredAtEarliest = true;
    QVERIFY(lockCellText(lock, LockColumn::Held, now).startsWith(u'≤'));
    lock.state = LockState::Stale;
    QVERIFY(lockCellText(lock, LockColumn::Held, now).startsWith(u'≥'));
    QVERIFY(heldText(lock, now).startsWith(u"at least"));

    RateHistory history;
    WatchStatus status;
    status.link = LinkState::Ready;
    history.note(status, 1000);
    RatePlot plot(Rate::Commands, QStringLiteral("rate"), {});
    plot.show();
    plot.draw(history, 60'000, 1000);
    QVERIFY(!visibleText(plot).contains(unknownFigure()));
    status.link = LinkState::Lost;
    history.note(status, 2000);
    plot.draw(history, 60'000, 2000);
    QVERIFY(visibleText(plot).contains(unknownFigure()));

    openBoth();
    m_first->kill();
    QTRY_COMPARE_WITH_TIMEOUT(m_firstTab->summary().health, TabHealth::Unreachable, patience);
    QTRY_VERIFY_WITH_TIMEOUT(m_firstTab->findChild<StatusItem*>()->text().startsWith(u"Outdated"), patience);
}

} // namespace lockscope

QTEST_MAIN(lockscope::TabsTest)
#include "tst_tabs.moc"
