// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertbar.h"
#include "alerts/alertcontrol.h"
#include "alerts/alertrulesdialog.h"
#include "connections/connectionopener.h"
#include "deployment/alertwatch.h"
#include "locktable/filterbar.h"
#include "memory/recordingplace.h"
#include "support/secretservicefixture.h"
#include "support/testprograms.h"
#include "support/testsupport.h"
#include "ui/alerts/optionaldbus.h"
#include "ui/exporting.h"
#include "ui/timelinerows.h"
#include "ui/windowfixture.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QToolButton>
#include <QTreeWidget>

namespace lockscope {

/// The desktop's service for messages, as far as it is used.
class MessageService final : public QObject {
    Q_OBJECT
    Q_CLASSINFO("D-Bus Interface", "org.freedesktop.Notifications")
public:
    QStringList shown; ///< first lines
    QList<uint> closed;

public Q_SLOTS:
    uint Notify(const QString& /*program*/, uint /*replaces*/, const QString& /*icon*/, const QString& summary,
        const QString& /*body*/, const QStringList& /*actions*/, const QVariantMap& /*hints*/, int /*timeout*/)
    {
        shown += summary;
        return uint(shown.size());
    }
    void CloseNotification(uint id) { closed += id; }

Q_SIGNALS:
    void ActionInvoked(uint id, const QString& action);
};

/// Alerts in the window: badge, list, marks, silences, rules, and the desktop's messages.
class WindowAlertsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        if (!QStandardPaths::findExecutable(QStringLiteral("dbus-daemon")).isEmpty())
            m_bus = std::make_unique<SecretServiceFixture>();
    }
    void init();
    void cleanup();
    void aLockInTroubleIsToldQuietly();
    void aStuckLockIsNeverAnAllClear();
    void theFilterBecomesARule();
    void theWindowPublishesItsAlertsWhileItIsOpen();
    void aSilenceHasAnEndAndAReason();
    void aSilenceShowsWhatItMatches();
    void suggestedCommandsKeepTheConnection();
    void rulesAreEditedWithAPreview();
    void thePreviewKnowsNothingOfASilentServer();
    void rulesAreSavedSafely();
    void faultsInTheRulesAreTold();
    void aSilenceOfAnotherProgramCounts();
    void theDesktopsMessageOpensTheLock();

private:
    void write(const QByteArray& rules) const;
    void showAlerts() const { m_fixture->action(ActionId::ShowAlerts)->trigger(); }
    [[nodiscard]] bool hasCount() const { return m_fixture->window.summary().alerts.value_or(0) > 0; }
    [[nodiscard]] QTreeWidget* notices() const { return part<QTreeWidget>("incidents"); }
    template <typename T> [[nodiscard]] T* part(const char* name) const
    {
        return m_fixture->window.findChild<T*>(QString::fromLatin1(name));
    }

    std::unique_ptr<SecretServiceFixture> m_bus; // the bus alone; a program looks for it once
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<WindowFixture> m_fixture;
};

namespace {

constexpr int patience = 30000; // a notice gathers its locks for some seconds first
const QByteArray ruleForOneLock = "[rule paid-twice]\nfilter = key:lock:payments\nseverity = critical\n";

} // namespace

void WindowAlertsTest::write(const QByteArray& rules) const
{
    QFile file(m_folder->filePath(QStringLiteral("alerts.conf")));
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(rules) == rules.size());
}

void WindowAlertsTest::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    qputenv("LOCKSCOPE_ALERTS_FILE", m_folder->filePath(QStringLiteral("alerts.conf")).toUtf8());
    qputenv("XDG_DATA_HOME", m_folder->filePath(QStringLiteral("data")).toUtf8());
    write(ruleForOneLock);
    FakeDeployment::Options options;
    options.locks = 0;
    m_fixture = std::make_unique<WindowFixture>(options);
}

void WindowAlertsTest::cleanup()
{
    m_fixture.reset();
    m_folder.reset();
}

void WindowAlertsTest::aLockInTroubleIsToldQuietly()
{
    m_fixture->fake->put("lock:fine", "web-1:1", std::chrono::minutes(1));
    QTRY_VERIFY(m_fixture->window.model()->rowCount() > 0);
    QVERIFY(!hasCount());
    const LockId id = m_fixture->fake->put("lock:payments", "web-2:1", std::chrono::minutes(1));
    QTRY_VERIFY_WITH_TIMEOUT(hasCount(), patience);
    QVERIFY(!notices()); // nothing opens by itself
    showAlerts();
    QTRY_VERIFY(notices()->isVisible());
    QCOMPARE(findingRows(notices()).size(), 1);
    const auto row = [this] { return timelineRowText(findingRows(notices()).value(0)); };
    QCOMPARE(
        row(), QStringLiteral("Critical alert: The alert rule “paid-twice” matches lock:payments. (alert firing)"));
    part<QToolButton>("showLocks")->click();
    QCOMPARE(m_fixture->window.view()->currentLock(), id);
    QVERIFY(m_fixture->window.view()->isVisible());
    showAlerts();
    m_fixture->fake->remove("lock:payments");
    QTRY_VERIFY_WITH_TIMEOUT(!hasCount(), patience);
    QTRY_COMPARE_WITH_TIMEOUT(
        row(), QStringLiteral("Critical alert: The alert rule “paid-twice” matched lock:payments."), patience);
}

void WindowAlertsTest::aStuckLockIsNeverAnAllClear()
{
    m_fixture->action(ActionId::ShowAlerts)->trigger();
    const auto* summary = part<QLabel>("alertSummary");
    const auto* remarks = part<QLabel>("alertRemarks");
    m_fixture->fake->put("lock:fine", "web-1:1", std::chrono::minutes(1));
    const QString allClear = AlertBar::tr("No alerts");
    QTRY_COMPARE_WITH_TIMEOUT(summary->text(), allClear, patience);
    const LockId stuck = m_fixture->fake->put("lock:forever", "web-2:1", Milliseconds(-1));
    QTRY_VERIFY_WITH_TIMEOUT(remarks->isVisible() && remarks->text().contains(QStringLiteral("stuck:")), patience);
    QVERIFY(summary->text() != allClear);

    part<QPushButton>("showStuckLocks")->click();
    QVERIFY(m_fixture->window.view()->isVisible());
    QCOMPARE(m_fixture->window.view()->currentLock(), stuck);
    m_fixture->action(ActionId::ShowAlerts)->trigger();

    m_fixture->fake->remove("lock:forever");
    QTRY_COMPARE_WITH_TIMEOUT(summary->text(), allClear, patience);
    m_fixture->fake->changeStatus([](WatchStatus& status) { status.link = LinkState::Lost; });
    QTRY_VERIFY_WITH_TIMEOUT(summary->text() != allClear, patience);
}

void WindowAlertsTest::theFilterBecomesARule()
{
    auto* button = part<QToolButton>("alertOnFilterButton");
    QVERIFY(button->isHidden());
    const QString filter = QStringLiteral(R"("two words" key=="lock:a b")");
    m_fixture->window.filterBar()->setText(filter);
    QTRY_VERIFY(!button->isHidden());
    button->click();
    const AlertFileContents contents = parseAlertFile(part<QPlainTextEdit>("ruleEditor")->toPlainText().toUtf8());
    QVERIFY(contents.faults.isEmpty());
    QCOMPARE(contents.rules.last().filterText, filter);
}

/// `lockscope-cli alerts` reads this file when no recorder runs.
void WindowAlertsTest::theWindowPublishesItsAlertsWhileItIsOpen()
{
    const QList<ConnectionSpec> masters = m_fixture->lastChoice.masters();
    const AlertFiles files = AlertFiles::beside(standardRecording(masters)).ofWindow();
    LockRecord lock;
    lock.id = { 1, 1 };
    lock.key = "lock:payments";
    lock.confidence = 1;
    LockDelta delta;
    delta.status.link = LinkState::Ready;
    delta.status.completeness.complete = true;
    delta.changed.emplace_back(lock);
    AlertWatch alerts;
    alerts.setServers(masters, {}, true);
    alerts.take(delta);
    const auto published = [&files] {
        return presentNotices(readAlertState(files).value_or(AlertState()), QDateTime::currentMSecsSinceEpoch(), {});
    };
    QTRY_VERIFY_WITH_TIMEOUT(std::ranges::count(published(), NoticeState::Firing, &Notice::state) > 0, patience);
    alerts.setServers({});
    QTRY_VERIFY_WITH_TIMEOUT(!QFile::exists(files.state), patience);
}

void WindowAlertsTest::aSilenceHasAnEndAndAReason()
{
    m_fixture->fake->put("lock:payments", "web-2:1", std::chrono::minutes(1));
    QTRY_VERIFY_WITH_TIMEOUT(hasCount(), patience);
    showAlerts();
    QTRY_VERIFY(part<QPushButton>("silenceNotice")->isVisible());
    part<QPushButton>("silenceNotice")->click();
    auto* add = part<QPushButton>("addSilence");
    QVERIFY(add && !add->isEnabled()); // not without a reason
    part<QLineEdit>("silenceReason")->setText(QStringLiteral("planned work"));
    add->click();
    auto* list = part<QTreeWidget>("silenceList");
    QCOMPARE(list->topLevelItemCount(), 1);
    QCOMPARE(list->topLevelItem(0)->text(2), QStringLiteral("planned work"));
    QTRY_VERIFY_WITH_TIMEOUT(!hasCount(), patience);
    QTRY_VERIFY_WITH_TIMEOUT(timelineRowText(findingRows(notices()).value(0)).endsWith(u"(silenced)"), patience);
    list->setCurrentItem(list->topLevelItem(0));
    part<QPushButton>("endSilence")->click();
    QCOMPARE(list->topLevelItemCount(), 0);
    QTRY_VERIFY_WITH_TIMEOUT(hasCount(), patience);
}

void WindowAlertsTest::aSilenceShowsWhatItMatches()
{
    m_fixture->fake->put("lock:payments", "web-2:1", std::chrono::minutes(1));
    m_fixture->fake->put("old:lock:Payments7", "web-3:1", std::chrono::minutes(1));
    write("[rule paid-twice]\nfilter = key==lock:payments\nseverity = critical\n");
    const AlertWatch& alerts = m_fixture->window.findChild<AlertControl*>()->watch();
    QTRY_VERIFY_WITH_TIMEOUT(alerts.firingCount() == 1 && alerts.notices().first().keyCount == 1, patience);
    showAlerts();
    QTRY_VERIFY(part<QPushButton>("silenceNotice")->isVisible());
    part<QPushButton>("silenceNotice")->click();
    part<QLineEdit>("silenceReason")->setText(QStringLiteral("planned work"));
    const auto* preview = part<QLabel>("silencePreview");
    QTRY_VERIFY_WITH_TIMEOUT(preview->text().endsWith(QStringLiteral(": lock:payments")), patience);
    part<QComboBox>("silenceMatch")->setEditText(QStringLiteral("key:lock:payments"));
    QTRY_VERIFY_WITH_TIMEOUT(preview->text().contains(QStringLiteral("old:lock:Payments7")), patience);
    QVERIFY(part<QPushButton>("addSilence")->isEnabled());
    part<QComboBox>("silenceMatch")->setEditText(QStringLiteral("held > soon"));
    QVERIFY(!part<QPushButton>("addSilence")->isEnabled());
    QVERIFY(preview->text().contains(QStringLiteral("held > soon")));
}

void WindowAlertsTest::suggestedCommandsKeepTheConnection()
{
    SavedConnection saved;
    saved.name = QStringLiteral("my shop");
    saved.group = QStringLiteral("eu");
    saved.specs = m_fixture->lastChoice.masters();
    saved.environment = Environment::Production;
    saved.readOnly = true;
    m_fixture->window.connectTo(choiceOf(saved));
    m_fixture->fake->put("lock:payments", "web-2:1", std::chrono::minutes(1));
    const AlertWatch& alerts = m_fixture->window.findChild<AlertControl*>()->watch();
    QTRY_VERIFY_WITH_TIMEOUT(alerts.firingCount() == 1, patience);
    const QString release = alerts.notices().first().mend;
    QVERIFY2(
        release.endsWith(QStringLiteral(" --connection 'eu/my shop' --environment production")), qPrintable(release));
}

void WindowAlertsTest::rulesAreEditedWithAPreview()
{
    m_fixture->fake->put("lock:orders", "web-2:1", std::chrono::minutes(1));
    QTRY_VERIFY(m_fixture->window.model()->rowCount() > 0);
    showAlerts();
    m_fixture->action(ActionId::AlertRules)->trigger();
    auto* editor = part<QPlainTextEdit>("ruleEditor");
    auto* preview = part<QTreeWidget>("rulePreview");
    auto* save = part<QPushButton>("saveRules");
    QCOMPARE(editor->toPlainText().toUtf8(), ruleForOneLock);
    QCOMPARE(preview->topLevelItemCount(), 0);
    editor->setPlainText(QStringLiteral("[rule orders]\nfilter = key:lock:orders\nfor = 5m\nsomething = else\n"));
    auto* faults = part<QListWidget>("ruleFaults");
    QTRY_COMPARE(faults->count(), 1);
    QVERIFY2(faults->item(0)->text().contains(QLatin1Char('4')), qPrintable(faults->item(0)->text()));
    QVERIFY(!save->isEnabled());
    editor->selectAll();
    editor->insertPlainText(QStringLiteral("[rule orders]\nfilter = key:lock:orders\nfor = 5m\n"));
    QTRY_COMPARE(preview->topLevelItemCount(), 1);
    QCOMPARE(preview->topLevelItem(0)->text(0), QStringLiteral("orders"));
    save->click();
    QFile file(m_folder->filePath(QStringLiteral("alerts.conf")));
    QVERIFY(file.open(QIODevice::ReadOnly));
    QVERIFY(file.readAll().startsWith("[rule orders]"));
}

void WindowAlertsTest::thePreviewKnowsNothingOfASilentServer()
{
    showAlerts();
    m_fixture->action(ActionId::AlertRules)->trigger();
    const QWidget* dialog = part<QPlainTextEdit>("ruleEditor")->window();
    const auto says = [dialog](const QString& text) {
        const QList<QLabel*> labels = dialog->findChildren<QLabel*>();
        return std::any_of(
            labels.begin(), labels.end(), [&text](const QLabel* label) { return label->text().contains(text); });
    };
    QTRY_VERIFY(says(QStringLiteral("No alerts would fire")));
    m_fixture->fake->changeStatus([](WatchStatus& status) {
        status.link = LinkState::Lost;
        status.error = makeError(ErrorKind::Timeout, QStringLiteral("no reply"));
    });
    QTRY_VERIFY_WITH_TIMEOUT(says(QStringLiteral("is unavailable")), patience);
    m_fixture->fake->changeStatus([](WatchStatus& status) {
        status.link = LinkState::Ready;
        status.error.reset();
    });
    QTRY_VERIFY_WITH_TIMEOUT(says(QStringLiteral("No alerts would fire")), patience);
}

void WindowAlertsTest::rulesAreSavedSafely()
{
    VERIFY_SAVES_SAFELY(QStringLiteral("alerts.conf"), ruleForOneLock, [](const QString& path) {
        AlertWatch alerts(path);
        AlertRulesDialog dialog(alerts);
        auto* editor = dialog.findChild<QPlainTextEdit*>(QStringLiteral("ruleEditor"));
        editor->setPlainText(QString::fromUtf8(ruleForOneLock) + QLatin1Char('#') + QString(400, u'x'));
        editor->document()->setModified(true); // as typing does
        dialog.findChild<QPushButton*>(QStringLiteral("saveRules"))->click();
        return saidBy(*dialog.findChild<MessageStrip*>());
    });
}

void WindowAlertsTest::faultsInTheRulesAreTold()
{
    write("[rule broken]\nnonsense = 1\n");
    m_fixture->action(ActionId::ShowAlerts)->trigger();
    const auto isTold = [this] {
        const QList<QLabel*> labels = m_fixture->window.findChild<AlertBar*>()->findChildren<QLabel*>();
        return std::any_of(labels.begin(), labels.end(), [](const QLabel* label) {
            return label->isVisible() && label->text().contains(QStringLiteral("alerts.conf:2"));
        });
    };
    QTRY_VERIFY_WITH_TIMEOUT(isTold(), patience);
    write(ruleForOneLock);
    QTRY_VERIFY_WITH_TIMEOUT(!isTold(), patience);
}

/// The recorder and `alerts silence` write the same file.
void WindowAlertsTest::aSilenceOfAnotherProgramCounts()
{
    m_fixture->fake->put("lock:payments", "web-2:1", std::chrono::minutes(1));
    QTRY_VERIFY_WITH_TIMEOUT(hasCount(), patience);
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    const AlertFiles files = AlertFiles::beside(standardRecording(m_fixture->lastChoice.masters()));
    VERIFY_RESULT(
        addSilence(files, { QStringLiteral("paid-twice"), nowMs, nowMs + 60'000, QStringLiteral("work"), {} }));
    QTRY_VERIFY_WITH_TIMEOUT(!hasCount(), patience);
}

void WindowAlertsTest::theDesktopsMessageOpensTheLock()
{
    showAlerts();
    QCOMPARE(part<QLabel>("noNotifications") == nullptr, NotificationService::isSupported());
#ifdef LOCKSCOPE_NO_DBUS
    QSKIP("Qt D-Bus is not installed");
#else
    SKIP_WITHOUT(QStringLiteral("dbus-daemon"));
    MessageService service;
    QDBusConnection connection = QDBusConnection::connectToBus(
        QString::fromLocal8Bit(qgetenv("DBUS_SESSION_BUS_ADDRESS")), QStringLiteral("messages"));
    QVERIFY(connection.registerObject(QStringLiteral("/org/freedesktop/Notifications"), &service,
        QDBusConnection::ExportAllSlots | QDBusConnection::ExportAllSignals));
    QVERIFY(connection.registerService(QStringLiteral("org.freedesktop.Notifications")));
    DesktopNotifier notifier;
    QSignalSpy activated(&notifier, &DesktopNotifier::activated);
    Notice notice;
    notice.id = QStringLiteral("n1");
    notice.state = NoticeState::Firing;
    notice.cause = QStringLiteral("web-2 is gone: 12 locks");
    notifier.tell(notice);
    QTRY_COMPARE(service.shown, QStringList(notice.cause));
    QTRY_VERIFY([&] {
        Q_EMIT service.ActionInvoked(1, QStringLiteral("default"));
        return QTest::qWaitFor([&activated] { return !activated.isEmpty(); }, 100);
    }());
    QCOMPARE(activated.first().first().toString(), notice.id);
    notice.state = NoticeState::Resolved;
    notifier.tell(notice);
    QTRY_COMPARE(service.closed, QList<uint>({ 1 }));
    QDBusConnection::disconnectFromBus(QStringLiteral("messages"));
#endif
}

} // namespace lockscope

QTEST_MAIN(lockscope::WindowAlertsTest)
#include "tst_windowalerts.moc"
