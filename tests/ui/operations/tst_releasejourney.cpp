// SPDX-License-Identifier: GPL-3.0-or-later
#include "activity/activitymodel.h"
#include "audit/batchrestoredialog.h"
#include "audit/restoredialog.h"
#include "common/settings.h"
#include "common/widgets/messagestrip.h"
#include "deployment/livedeployment.h"
#include "lockdetails/lockdetailspanel.h"
#include "locktable/filterbar.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "operations/forcereleasecontroller.h"
#include "operations/releaselist.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/timetoken.h"
#include "tab/deploymenttab.h"
#include "ui/onscreen.h"
#include "ui/tabinshell.h"

#include <QApplication>
#include <QComboBox>
#include <QCryptographicHash>
#include <QLineEdit>
#include <QRegularExpression>
#include <QToolButton>

namespace lockscope {

/// Inspecting, force-releasing and restoring locks in the window, against a real server.
class ReleaseJourneyTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init();
    void cleanup();
    void releasesInBatchesAndRestoresInOneStep();
    void aCompleteBatchClosesItsDialogForUndo();
    void anIncompleteBatchKeepsItsDialog();
    void reportsWhoReleasedAndClearsTheOffer();
    void theMessageNamesALateHolder_data();
    void theMessageNamesALateHolder();
    void batchesAreNumberedAndKeepTheirSize();
    void restoredLocksAreAsOldAsTheRestore();
    void nothingIsConfirmedWithoutTheServer();
    void showsAllLocksOfAHolder();
    void detailsRepeatNothingAndFreezeWithoutTheServer();

private:
    static constexpr int patience = 30'000;
    static QByteArray tokenOf(int lock)
    {
        return "importer-2:991:" + QCryptographicHash::hash(QByteArray::number(lock), QCryptographicHash::Md5).toHex();
    }
    static QByteArray oldToken(int /*lock*/) { return timeToken(std::chrono::minutes(10)); }
    void putLocks(int count, QByteArray (*token)(int) = tokenOf);
    void openDialogForAll();
    void confirmBatch();
    [[nodiscard]] ForceReleaseDialog* dialog() const { return m_window->forceRelease()->dialog(); }
    [[nodiscard]] MessageStrip* offer() const
    {
        return m_window->findChild<MessageStrip*>(QStringLiteral("undoOffer"));
    }
    [[nodiscard]] QString detail(const char* name) const
    {
        return m_window->details()->findChild<QLabel*>(QString::fromLatin1(name))->text();
    }

    QTemporaryDir m_configuration;
    ListenChoice m_listen = ListenChoice::Auto;
    std::unique_ptr<CliFixture> m_cli;
    std::unique_ptr<Settings> m_settings;
    std::unique_ptr<TabInShell> m_host;
    DeploymentTab* m_window = nullptr;
};

void ReleaseJourneyTest::initTestCase()
{
    qputenv("XDG_CONFIG_HOME", QFile::encodeName(m_configuration.path()));
    Settings settings = Settings::standard();
    settings.setValue(Setting::SafetyLimit, 10);
    QVERIFY(settings.sync());
}

void ReleaseJourneyTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_listen = ListenChoice::Auto;
    m_settings = std::make_unique<Settings>(Settings::inMemory());
    const auto factory = [this](const ConnectionChoice& choice) -> Result<std::unique_ptr<Deployment>> {
        DeploymentOptions options;
        options.specs = { choice.spec };
        options.auditFile = m_cli->auditFile();
        options.watch.listen = m_listen;
        return LiveDeployment::create(options).transform(
            [](std::unique_ptr<LiveDeployment> made) -> std::unique_ptr<Deployment> { return made; });
    };
    DeploymentTab::Options options;
    options.auditFile = m_cli->auditFile();
    m_host = std::make_unique<TabInShell>(factory, *m_settings, options);
    m_window = &m_host->window;
}

void ReleaseJourneyTest::cleanup() { m_host.reset(); }

/// Locks without a TTL that one process holds.
void ReleaseJourneyTest::putLocks(int count, QByteArray (*token)(int))
{
    for (int i = 0; i < count; ++i)
        m_cli->ask({ "SET", "lock:import:" + QByteArray::number(i), token(i) });
    m_window->connectTo({ *parseConnectionUri(m_cli->uri()), false, {} });
    QTRY_COMPARE_WITH_TIMEOUT(m_window->model()->liveRowCount(), count, patience);
    m_window->view()->selectLock(m_window->model()->recordAt(0)->id);
}

void ReleaseJourneyTest::openDialogForAll()
{
    m_window->view()->selectAll();
    m_window->registry().action(ActionId::ForceRelease)->trigger();
    dialog()->findChild<QLineEdit*>()->setText(QStringLiteral("importer-2 crashed"));
}

void ReleaseJourneyTest::confirmBatch()
{
    QTRY_VERIFY_WITH_TIMEOUT(dialog()->review().allLooked(), patience);
    buttonIn(*dialog(), QStringLiteral("Force-release"))->click();
    QTRY_VERIFY_WITH_TIMEOUT(dialog()->review().finished(), patience);
}

void ReleaseJourneyTest::releasesInBatchesAndRestoresInOneStep()
{
    putLocks(13);
    m_window->view()->selectAll();
    m_window->registry().action(ActionId::ForceRelease)->trigger();
    const QString limit = dialog()->findChild<MessageStrip*>(QStringLiteral("safetyLimit"))->text();
    QVERIFY2(limit.contains(QStringLiteral("13")) && limit.count(u'3') == 2, qPrintable(limit));
    dialog()->findChild<QLineEdit*>()->setText(QStringLiteral("importer-2 crashed"));
    confirmBatch();
    QCOMPARE(m_cli->ask({ "DBSIZE" }), QByteArray("3"));
    QVERIFY(dialog()->isVisible()); // it offers the next batch
    keepPicture(*dialog(), QStringLiteral("release-batch"));
    dialog()->findChild<QPushButton*>(QStringLiteral("nextBatch"))->click();
    QCOMPARE(dialog()->review().count(), 3);
    QCOMPARE(dialog()->entries().order.reason, QStringLiteral("importer-2 crashed"));
    QVERIFY(!dialog()->findChild<QPushButton*>(QStringLiteral("nextBatch")));
    confirmBatch();
    QCOMPARE(m_cli->ask({ "DBSIZE" }), QByteArray("0"));
    QTRY_VERIFY_WITH_TIMEOUT(!dialog()->isVisible(), patience);
    QVERIFY2(offer()->text().startsWith(u"Force-released: 13 lock"), qPrintable(offer()->text()));

    m_cli->ask({ "SET", "lock:import:4", "importer-3:17:1" });
    buttonIn(*offer(), QStringLiteral("Restore"))->click();
    auto* restore = m_window->findChild<BatchRestoreDialog*>();
    auto* button = restore->findChild<QPushButton*>(QStringLiteral("restoreAll"));
    restore->findChild<QLineEdit*>()->setText(QStringLiteral("it was alive"));
    QTRY_VERIFY_WITH_TIMEOUT(button->isEnabled(), patience);
    QCOMPARE(m_cli->ask({ "DBSIZE" }), QByteArray("1"));
    keepPicture(*restore, QStringLiteral("restore-batch"));
    button->click();
    QTRY_VERIFY_WITH_TIMEOUT(restore->isFinished(), patience);
    QCOMPARE(m_cli->ask({ "DBSIZE" }), QByteArray("13"));
    QCOMPARE(m_cli->ask({ "MGET", "lock:import:4", "lock:import:12" }), QByteArray("importer-3:17:1 " + tokenOf(12)));
    QTRY_VERIFY_WITH_TIMEOUT(!offer()->isVisible(), patience); // the remaining lock has a new holder
}

void ReleaseJourneyTest::aCompleteBatchClosesItsDialogForUndo()
{
    putLocks(3);
    openDialogForAll();
    const auto* list = dialog()->findChild<ReleaseList*>();
    QVERIFY(list->isColumnHidden(ReleaseListModel::State));
    confirmBatch();
    QTRY_VERIFY_WITH_TIMEOUT(!dialog()->isVisible(), patience);
    QVERIFY2(offer()->text().startsWith(u"Force-released: 3 lock"), qPrintable(offer()->text()));

    buttonIn(*offer(), QStringLiteral("Report"))->click();
    QVERIFY(dialog()->isVisible() && !list->isColumnHidden(ReleaseListModel::State));
    dialog()->reject();

    m_window->activateWindow(); // there is no window manager
    QTRY_COMPARE(QApplication::activeWindow(), m_window->window());
    QTest::keyClick(m_window->view(), Qt::Key_Z, Qt::ControlModifier);
    QVERIFY(m_window->findChild<BatchRestoreDialog*>());
}

void ReleaseJourneyTest::anIncompleteBatchKeepsItsDialog()
{
    putLocks(3);
    openDialogForAll();
    const auto* list = dialog()->findChild<ReleaseList*>();
    QTRY_VERIFY_WITH_TIMEOUT(dialog()->review().allLooked(), patience);

    // Without a Status column, the row still says why it will be skipped.
    m_cli->ask({ "SET", dialog()->review().at(1).seen.key, "importer-3:17:1" });
    const auto evidence = [list] { return list->locks().indexOfLock(1, ReleaseListModel::Token).data().toString(); };
    QTRY_VERIFY2_WITH_TIMEOUT(evidence().startsWith(u"holder changed"), qPrintable(evidence()), patience);
    QVERIFY(list->isColumnHidden(ReleaseListModel::State));

    confirmBatch();
    QCOMPARE(m_cli->ask({ "DBSIZE" }), QByteArray("1"));
    QVERIFY(dialog()->isVisible() && !list->isColumnHidden(ReleaseListModel::State));
}

void ReleaseJourneyTest::reportsWhoReleasedAndClearsTheOffer()
{
    putLocks(1);
    m_window->registry().action(ActionId::ForceRelease)->trigger();
    QVERIFY(dialog()->findChild<QLabel*>(QStringLiteral("server"))->text().contains(m_window->deployment()->title()));
    QTRY_COMPARE_WITH_TIMEOUT(dialog()->findChild<AskStrip*>()->audience(), AskStrip::Audience::Nobody, patience);
    QVERIFY(!buttonIn(*dialog(), QStringLiteral("Ask the holder")));
    QVERIFY(std::ranges::none_of(dialog()->findChildren<QComboBox*>(), &QWidget::isVisible));
    dialog()->findChild<QLineEdit*>()->setText(QStringLiteral("importer-2 crashed"));
    confirmBatch();
    dialog()->close();
    const QJsonObject entry = m_cli->run({ QStringLiteral("audit"), QStringLiteral("--json") }).lines().value(0);
    const QString host = QLatin1Char('@') + entry.value(QLatin1StringView("host")).toString();
    QTRY_VERIFY2_WITH_TIMEOUT(detail("reason").contains(host), qPrintable(detail("reason")), patience);
    const auto* events = m_window->details()->findChild<ActivityModel*>();
    QVERIFY(events->index(0, int(ActivityColumn::Event)).data().toString().contains(host));

    buttonIn(*offer(), QStringLiteral("Restore"))->click();
    QTRY_VERIFY_WITH_TIMEOUT(m_window->findChild<RestoreDialog*>(), patience);
    auto* restore = m_window->findChild<RestoreDialog*>();
    QVERIFY(!visibleText(*restore).contains(QStringLiteral("Token")));
    restore->findChild<QLineEdit*>()->setText(QStringLiteral("it was alive"));
    QTRY_VERIFY_WITH_TIMEOUT(buttonIn(*restore, QStringLiteral("Restore"))->isEnabled(), patience);
    buttonIn(*restore, QStringLiteral("Restore"))->click();
    restore->close(); // before the reply
    QTRY_COMPARE_WITH_TIMEOUT(offer()->text(), u"Restored lock:import:0.", patience);
    QVERIFY(!buttonIn(*offer(), QStringLiteral("Restore")));
    QCOMPARE(m_cli->ask({ "DBSIZE" }), QByteArray("1"));
}

void ReleaseJourneyTest::theMessageNamesALateHolder_data()
{
    QTest::addColumn<QByteArray>("token");
    QTest::addColumn<QString>("expected");
    QTest::newRow("another holder") << QByteArray("importer-3:17") << QStringLiteral("acquired by importer-3:17");
    QTest::newRow("the old holder") << tokenOf(0) << QStringLiteral("The old holder is back");
}

void ReleaseJourneyTest::theMessageNamesALateHolder()
{
    QFETCH(const QByteArray, token);
    QFETCH(const QString, expected);
    putLocks(1);
    openDialogForAll();
    confirmBatch();
    QTRY_VERIFY2_WITH_TIMEOUT(offer()->detail().contains(u" within "), qPrintable(offer()->detail()), patience);
    QVERIFY(buttonIn(*offer(), QStringLiteral("Restore")));

    m_cli->ask({ "SET", "lock:import:0", token });
    QTRY_VERIFY2_WITH_TIMEOUT(offer()->detail().contains(expected), qPrintable(offer()->detail()), patience);
    QCOMPARE(offer()->isAlarming(), token == tokenOf(0));
    QVERIFY(!buttonIn(*offer(), QStringLiteral("Restore")));
}

void ReleaseJourneyTest::batchesAreNumberedAndKeepTheirSize()
{
    static const QRegularExpression nonDigits(QStringLiteral("\\D+"));
    putLocks(21);
    openDialogForAll();
    const QSize small(700, 540); // leaves room for the production banner on a screen of 720 by 640 pixels
    dialog()->resize(small);
    for (int batch = 1; batch <= 3; ++batch) {
        const QString position = dialog()->findChild<MessageStrip*>(QStringLiteral("safetyLimit"))->text();
        QCOMPARE(position.split(nonDigits, Qt::SkipEmptyParts).mid(0, 2),
            QStringList({ QString::number(batch), QStringLiteral("3") }));
        confirmBatch();
        QTest::qWait(50); // a dialog grows from a timer
        QCOMPARE(dialog()->size(), small);
        if (batch < 3)
            dialog()->findChild<QPushButton*>(QStringLiteral("nextBatch"))->click();
    }
}

void ReleaseJourneyTest::restoredLocksAreAsOldAsTheRestore()
{
    m_listen = ListenChoice::Poll; // as if every notification arrived after the read
    putLocks(5, oldToken);
    openDialogForAll();
    confirmBatch();
    dialog()->close();
    QTRY_COMPARE_WITH_TIMEOUT(m_window->model()->liveRowCount(), 0, patience);
    buttonIn(*offer(), QStringLiteral("Restore"))->click();
    auto* restore = m_window->findChild<BatchRestoreDialog*>();
    auto* button = restore->findChild<QPushButton*>(QStringLiteral("restoreAll"));
    restore->findChild<QLineEdit*>()->setText(QStringLiteral("it was alive"));
    QTRY_VERIFY_WITH_TIMEOUT(button->isEnabled(), patience);
    const SteadyTime before = steadyNow();
    button->click();
    QTRY_COMPARE_WITH_TIMEOUT(m_window->model()->liveRowCount(), 5, patience);
    for (int row = 0; row < m_window->model()->rowCount(); ++row) {
        const LockRecord* lock = m_window->model()->recordAt(row);
        if (!lock || m_window->model()->isGhost(row))
            continue;
        QCOMPARE(lock->heldBound(steadyNow()), HeldBound::AtLeast); // the earlier age is only shown
        QVERIFY(lock->heldSince() >= before);
    }
}

void ReleaseJourneyTest::nothingIsConfirmedWithoutTheServer()
{
    putLocks(3, oldToken);
    openDialogForAll();
    const auto* list = dialog()->findChild<ReleaseList*>();
    const auto countOf = [list](const char* state) {
        return std::ranges::count(QList { 0, 1, 2 }, ReleaseListModel::tr(state),
            [list](int lock) { return list->locks().indexOfLock(lock, ReleaseListModel::State).data().toString(); });
    };
    const auto* age = dialog()->findChild<QLabel*>(QStringLiteral("heldFor"));
    QTRY_VERIFY_WITH_TIMEOUT(countOf("still held") == 3 && age->text().contains(u'≤'), patience);
    m_cli->server().kill();
    QTRY_VERIFY_WITH_TIMEOUT(m_window->status().link != LinkState::Ready, patience);
    QCOMPARE(countOf("unconfirmed") + countOf("not read"), 3);
    // Only the time for which the lock was seen remains, which is no age if it is below a second.
    const auto isMinimum = [](const QString& text) { return text.contains(u'≥') || text.startsWith(u"unknown"); };
    QVERIFY2(isMinimum(age->text()), qPrintable(age->text()));
    QTRY_COMPARE_WITH_TIMEOUT(countOf("not read"), 3, patience);
    const QString frozen = age->text();
    QVERIFY2(isMinimum(frozen), qPrintable(frozen));
    QTest::qWait(1100);
    QCOMPARE(age->text(), frozen);
}

void ReleaseJourneyTest::showsAllLocksOfAHolder()
{
    putLocks(30);
    m_cli->ask({ "SET", "lock:import:other", QByteArray(tokenOf(30)).replace(":991:", ":9910:") });
    QTRY_COMPARE_WITH_TIMEOUT(m_window->model()->liveRowCount(), 31, patience);
    m_window->filterBar()->setText(QStringLiteral("import:23"));
    QTRY_COMPARE_WITH_TIMEOUT(m_window->model()->liveRowCount(), 1, patience);
    m_window->view()->selectLock(m_window->model()->recordAt(0)->id);
    m_window->registry().action(ActionId::ShowHolder)->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(m_window->model()->liveRowCount(), 30, patience);
    const QString filter = m_window->filterBar()->text();
    QVERIFY2(filter.startsWith(u"holder==process/") && filter.endsWith(u":991"), qPrintable(filter));
}

void ReleaseJourneyTest::detailsRepeatNothingAndFreezeWithoutTheServer()
{
    putLocks(1);
    LockDetailsPanel* details = m_window->details();
    details->findChild<QToolButton*>(QStringLiteral("evidenceFold"))->setChecked(true);
    QCOMPARE(visibleText(*details).count(QStringLiteral("never expires")), 1);
    m_cli->server().kill();
    QTRY_COMPARE_WITH_TIMEOUT(details->lock()->state, LockState::Stale, patience);
    const QString frozen = detail("heldFor");
    const QString explanation = visibleText(*details); // contains a time that keeps running
    QTRY_VERIFY_WITH_TIMEOUT(visibleText(*details) != explanation, patience);
    QCOMPARE(detail("heldFor"), frozen);
}

} // namespace lockscope

QTEST_MAIN(lockscope::ReleaseJourneyTest)
#include "tst_releasejourney.moc"
