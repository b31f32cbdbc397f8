// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/auditmodel.h"
#include "audit/auditwindow.h"
#include "audit/batchrestoredialog.h"
#include "card/cardview.h"
#include "common/lockactionbar.h"
#include "incidents/incidentspage.h"
#include "lockdetails/lockdetailspanel.h"
#include "locktable/filterbar.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "operations/acquiredialog.h"
#include "operations/durationedit.h"
#include "operations/holderpicker.h"
#include "operations/ownlockbox.h"
#include "problems/incidentfile.h"
#include "recording/recordedlock.h"
#include "story/searchresults.h"
#include "support/buildpaths.h"
#include "tab/pagelist.h"
#include "table/lockrows.h"
#include "ui/livewindow.h"
#include "ui/operations/livereleases.h"
#include "ui/shell/overlaps.h"

#include <QListWidget>
#include <QSignalSpy>
#include <QTableView>
#include <QToolButton>
#include <QTreeWidget>

namespace lockscope {

using namespace Qt::StringLiterals;

/// Every action hits what was selected, in the whole window against a real server.
class ActionTargetsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup() { m_live.reset(); }
    void anIncidentDoesNotReleaseTheOtherLocksOfItsAlert();
    void acquireWritesToTheSelectedDatabase();
    void acquireUsesTheFormatOfTheSelectedRow();
    void aReleaseInAnotherDatabaseIsUndoneThere();
    void aRecordedHoldIsTheTarget();
    void aShortcutIgnoresTheSelectionOfAnotherPage();
    void theFocusDoesNotChooseTheTarget();
    void aLostLockKeepsTheSelection();
    void aMatchInAnotherDatabaseIsReleasedByKeyboard();
    void theDetailsShowALockThatIsStillSelected();
    void anEndedMatchHasOneRow();
    void theFieldsOfAHashDoNotCoverTheCard();
    void theNextHolderNeedsANewChoice_data();
    void theNextHolderNeedsANewChoice();
    void aFilterAddsNoLocks();
    void aSelectionEndsWithItsDeployment();
    void aBatchIsOneAuditRowWithOneUndo();

private:
    /// Null if the lock is not listed in time.
    [[nodiscard]] SharedLock listed(const QByteArray& key, const QByteArray& token) const;
    SharedLock hold(const QByteArray& key, const QByteArray& token);
    void request(LockRequest::Action action, const LockSubject& subject) const
    {
        sendLockRequest(*m_live->window->view(), action, subject);
    }
    [[nodiscard]] ForceReleaseDialog* dialog() const { return m_live->window->forceRelease()->dialog(); }
    [[nodiscard]] QByteArrayList takeDialogKeys() const;
    void search(const QString& text) const;
    [[nodiscard]] bool acquire(const QByteArray& key, qint32 database) const;

    QTemporaryDir m_folder;
    std::unique_ptr<LiveWindow> m_live;
};

void ActionTargetsTest::init()
{
    qputenv("XDG_CONFIG_HOME", QFile::encodeName(m_folder.path()));
    m_live = std::make_unique<LiveWindow>(cliPath(), "[rule jobs]\nfilter = key:lock:job\nseverity = critical\n");
    QVERIFY(m_live->waitForScan());
}

SharedLock ActionTargetsTest::listed(const QByteArray& key, const QByteArray& token) const
{
    if (!m_live->settle())
        return {};

    const LockTableModel* model = m_live->window->model();
    const LockCensus all = model->census();
    for (quint32 slot = 0; slot < all.rows->slotEnd(); ++slot) {
        const LockRecord* lock = all.rows->at(slot);
        if (lock && lock->key == key && lock->token == token && model->rowOf(lock->id) >= 0)
            return all.rows->shared(slot);
    }
    return {};
}

SharedLock ActionTargetsTest::hold(const QByteArray& key, const QByteArray& token)
{
    m_live->hold(key, token);
    return listed(key, token);
}

QByteArrayList ActionTargetsTest::takeDialogKeys() const
{
    QByteArrayList keys;
    for (qsizetype i = 0; dialog() && i < dialog()->review().count(); ++i)
        keys += dialog()->review().at(i).seen.key;
    delete dialog();
    return keys;
}

void ActionTargetsTest::search(const QString& text) const
{
    QWidget* box = m_live->window->filterBar()->searchBox();
    box->setFocus();
    QTest::keyClicks(box, text);
    QTest::keyClick(box, Qt::Key_Return);
}

void ActionTargetsTest::anIncidentDoesNotReleaseTheOtherLocksOfItsAlert()
{
    for (int job = 1; job <= 3; ++job)
        m_live->hold("lock:job:" + QByteArray::number(job), processToken("web-1:7", job));
    RecordedIncident incident;
    incident.keys = { "lock:job:2" };
    incident.keyCount = 1;
    incident.startedMs = incident.lastSeenMs = QDateTime::currentMSecsSinceEpoch();
    const QString recording = m_folder.filePath(u"other.lockrec"_s);
    QVERIFY(saveIncidents(incidentFileOf(recording), { incident }, mostIncidentFileBytes));

    m_live->action(ActionId::ShowIncidents)->trigger();
    auto* page = m_live->part<IncidentsPage>();
    const auto* card = page->findChild<CardView*>();
    QTRY_COMPARE_WITH_TIMEOUT(card->card().count, u"3 locks"_s, releasePatience);
    page->setRecording(recording, true);
    const auto* incidents = m_live->part<QTreeWidget>("incidents");
    QTRY_VERIFY_WITH_TIMEOUT(incidents->currentItem()->text(2).contains(u"lock:job:2"), releasePatience);
    QVERIFY(incidents->currentItem()->text(2).contains(u"(alert"));
    QVERIFY(!visibleText(*page).contains(u"command"));

    LockActionBar::selectedIn(*page)->findChild<QToolButton*>(u"releaseLocks"_s)->click();
    QCOMPARE(takeDialogKeys(), QByteArrayList { "lock:job:2" });
}

bool ActionTargetsTest::acquire(const QByteArray& key, qint32 database) const
{
    request(LockRequest::Action::Acquire, { .locks = { { key, database } } });
    const QPointer<AcquireDialog> form = m_live->part<AcquireDialog>();
    if (!QTest::qWaitForWindowActive(form.data()))
        return false;
    buttonIn(*form, u"Acquire"_s)->click();
    return QTest::qWaitFor([&form] { return form.isNull(); }, releasePatience) && m_live->settle();
}

void ActionTargetsTest::acquireWritesToTheSelectedDatabase()
{
    QVERIFY(acquire("lock:daily-export", 2));
    QCOMPARE(m_live->cli.ask({ "DBSIZE" }), "0");
    m_live->cli.ask({ "SELECT", "2" });
    QCOMPARE(m_live->cli.ask({ "EXISTS", "lock:daily-export" }), "1");

    // The database is not watched, so the lock has a row but is not counted.
    QCOMPARE(m_live->window->model()->rowCount(), 1);
    QCOMPARE(m_live->window->model()->liveRowCount(), 0);
    QVERIFY(m_live->part<OwnLockBox>()->isVisible());
    m_live->part<OwnLockBox>()->findChild<DurationEdit*>()->setDuration(std::chrono::minutes(10));
    m_live->part<QPushButton>("extendOwnLock")->click();
    QTRY_VERIFY_WITH_TIMEOUT(m_live->cli.ask({ "TTL", "lock:daily-export" }).toInt() > 500, releasePatience);
    QTRY_VERIFY_WITH_TIMEOUT(visibleText(*m_live->window->details()).contains(u"of 10 m"), releasePatience);
    keepPicture(m_live->host->shell, u"own-lock-elsewhere"_s);

    m_live->action(ActionId::ForceRelease)->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(dialog() && dialog()->review().allLooked(), releasePatience);
    QCOMPARE(dialog()->review().targetCount(), 1);
    QCOMPARE(dialog()->review().at(0).seen.database, 2);
    dialog()->reject();

    m_live->part<QPushButton>("releaseOwnLock")->click();
    QTRY_COMPARE_WITH_TIMEOUT(m_live->cli.ask({ "DBSIZE" }), "0", releasePatience);
}

void ActionTargetsTest::acquireUsesTheFormatOfTheSelectedRow()
{
    // The application releases the lock, so the audit log knows nothing of it.
    const QByteArray holder = "b983c153-7421-469a-addb-44fb92259a1b:31";
    m_live->cli.ask({ "HSET", "lock:orders", holder, "1" });
    m_live->cli.ask({ "EXPIRE", "lock:orders", "600" });
    const SharedLock lock = listed("lock:orders", holder);
    QVERIFY(lock);
    m_live->window->view()->selectLock(lock->id);
    m_live->cli.ask({ "DEL", "lock:orders" });
    QVERIFY(m_live->settle());

    m_live->action(ActionId::Acquire)->trigger();
    const QPointer<AcquireDialog> form = m_live->part<AcquireDialog>();
    QVERIFY(QTest::qWaitForWindowActive(form.data()));
    buttonIn(*form, u"Acquire"_s)->click();
    QTRY_VERIFY_WITH_TIMEOUT(form.isNull(), releasePatience);
    QCOMPARE(m_live->cli.ask({ "TYPE", "lock:orders" }), "hash");
}

void ActionTargetsTest::aReleaseInAnotherDatabaseIsUndoneThere()
{
    m_live->cli.ask({ "SELECT", "2" });
    m_live->cli.ask({ "SET", "lock:a", "first-holder", "EX", "3600" });
    Deployment& deployment = *m_live->window->deployment();
    ForceReleaseTarget target { "lock:a", FamilyId::None, "first-holder" };
    target.place.database = 2;
    const auto released = await(deployment.forceRelease({ { target }, u"stuck"_s }));
    QVERIFY(released && released->constFirst().canRestore);

    const auto restored = await(deployment.restore({ released->constFirst().auditId, {} }));
    QVERIFY2(restored, qPrintable(restored ? QString() : restored.error().detail));
    QCOMPARE(m_live->cli.ask({ "GET", "lock:a" }), "first-holder");
}

void ActionTargetsTest::aRecordedHoldIsTheTarget()
{
    const SharedLock lock = hold("lock:a", processToken("web-1:7", 1));
    for (const int recorded : { 1, 2 }) {
        const TokenPrint print = tokenPrintOf(processToken("web-1:7", recorded));
        request(LockRequest::Action::Release, { .locks = { { .key = lock->key, .recordedToken = print } } });
        QTRY_VERIFY_WITH_TIMEOUT(dialog() && dialog()->review().allLooked(), releasePatience);
        QCOMPARE(dialog()->review().targetCount(), recorded == 1 ? 1 : 0);
        dialog()->reject();
    }
}

void ActionTargetsTest::aShortcutIgnoresTheSelectionOfAnotherPage()
{
    const SharedLock first = hold("lock:a", processToken("web-1:7", 1));
    const SharedLock second = hold("lock:b", processToken("web-1:7", 2));
    m_live->window->view()->selectLock(first->id);
    QAction* release = m_live->action(ActionId::ForceRelease);
    QTRY_VERIFY(release->isEnabled());

    QWidget* page = m_live->window->pages().open(ActionId::ShowAudit);
    QVERIFY(!release->isEnabled());
    auto* bar = new LockActionBar(page);
    bar->show();
    bar->setSubject(selectionOf(*bar, { second }));
    QTRY_VERIFY(release->isEnabled());
    release->trigger();
    QCOMPARE(takeDialogKeys(), QByteArrayList { "lock:b" });
}

void ActionTargetsTest::theFocusDoesNotChooseTheTarget()
{
    const SharedLock other = hold("lock:other", processToken("web-1:7", 1));
    QVERIFY(acquire("lock:mine", 0));
    QCOMPARE(m_live->window->model()->rowCount(), 2);
    QCOMPARE(m_live->window->model()->liveRowCount(), 2);
    keepPicture(m_live->host->shell, u"own-lock"_s);

    QAction* release = m_live->action(ActionId::ForceRelease);
    release->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(dialog() && dialog()->review().allLooked(), releasePatience);
    QCOMPARE(dialog()->review().targetCount(), 1);
    QCOMPARE(takeDialogKeys(), QByteArrayList { "lock:mine" });

    m_live->part<QPushButton>("extendOwnLock")->setFocus();
    m_live->window->view()->selectLock(other->id);
    QVERIFY(!m_live->part<OwnLockBox>()->isVisible());
    release->trigger();
    QCOMPARE(takeDialogKeys(), QByteArrayList { "lock:other" });
}

void ActionTargetsTest::aLostLockKeepsTheSelection()
{
    QVERIFY(acquire("lock:mine", 0));
    const LockTableModel* model = m_live->window->model();
    const QByteArray token = model->recordAt(0)->token;

    // Without renewal, only the watch can notice the loss.
    m_live->window->heldLocks()->setRenews(ownHoldOf(model->recordAt(0)->id), false);
    QVERIFY(hold("lock:mine", processToken("web-2:8", 2)));
    QTRY_VERIFY_WITH_TIMEOUT(visibleText(*m_live->window).contains(u"You have lost the lock"), releasePatience);
    QVERIFY(model->now() < model->recordAt(0)->deadline);

    QCOMPARE(model->rowCount(), 2);
    QCOMPARE(model->index(0, int(LockColumn::State)).data().toString(), u"lost"_s);
    QVERIFY(m_live->window->view()->selectionModel()->isRowSelected(0));
    QVERIFY(!m_live->window->view()->selectionModel()->isRowSelected(1));
    QCOMPARE(m_live->window->details()->lock()->token, token);
    QVERIFY(!m_live->action(ActionId::ForceRelease)->isEnabled());
    QVERIFY(visibleText(*m_live->window->details()).contains(u"You no longer hold this lock."));
    keepPicture(m_live->host->shell, u"own-lock-lost"_s);

    m_live->window->view()->selectRow(1);
    QTRY_COMPARE_WITH_TIMEOUT(model->rowCount(), 1, releasePatience);
    QCOMPARE(m_live->window->view()->selectedLocks().value(0).token, processToken("web-2:8", 2));
}

void ActionTargetsTest::aMatchInAnotherDatabaseIsReleasedByKeyboard()
{
    m_live->cli.ask({ "SELECT", "2" });
    m_live->hold("lock:payroll", processToken("web-2:472", 1));
    search(u"payroll"_s);
    QAction* release = m_live->action(ActionId::ForceRelease);
    QTRY_VERIFY_WITH_TIMEOUT(release->isEnabled(), releasePatience);
    QCOMPARE(m_live->host->shell.focusWidget(), m_live->window->view());
    QVERIFY(m_live->window->view()->selectionModel()->isRowSelected(0));

    release->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(dialog() && dialog()->review().allLooked(), releasePatience);
    QCOMPARE(dialog()->review().targetCount(), 1);
    QCOMPARE(dialog()->review().at(0).seen.database, 2);
}

void ActionTargetsTest::theDetailsShowALockThatIsStillSelected()
{
    const SharedLock first = hold("lock:a", processToken("web-1:7", 1));
    const SharedLock second = hold("lock:b", processToken("web-1:7", 2));
    const auto keyInDetails = [this] { return m_live->window->details()->lock().value_or(LockRecord()).key; };
    m_live->window->view()->selectHolds({ first, second });
    QCOMPARE(keyInDetails(), "lock:a");

    m_live->cli.ask({ "DEL", "lock:a" });
    QTRY_COMPARE_WITH_TIMEOUT(m_live->window->model()->rowCount(), 1, releasePatience);
    QCOMPARE(keyInDetails(), "lock:b");
}

void ActionTargetsTest::anEndedMatchHasOneRow()
{
    const SharedLock lock = hold("lock:tax-sync", processToken("web-1:7", 1));
    QVERIFY(lock);
    LockTableModel* model = m_live->window->model();
    // A shorter hold leaves no row of its own behind.
    QTRY_VERIFY_WITH_TIMEOUT(model->now() - lock->firstSeen >= std::chrono::seconds(2), releasePatience);
    model->setGhostTime(std::chrono::hours(1));
    search(u"tax-sync"_s);
    const auto* results = m_live->part<SearchResults>();
    const auto rowsOfKey = [model] {
        int count = 0;
        for (int row = 0; row < model->rowCount(); ++row)
            count += model->recordAt(row) || model->rows().extraAt(row) ? 1 : 0;
        return count;
    };

    // The search repeats its answer regularly.
    m_live->cli.ask({ "DEL", "lock:tax-sync" });
    QTRY_VERIFY_WITH_TIMEOUT(model->liveRowCount() == 0, releasePatience);
    QSignalSpy answers(results, &SearchResults::heldMatchesChanged);
    QTRY_VERIFY_WITH_TIMEOUT(answers.size() >= 3, releasePatience);
    QCOMPARE(rowsOfKey(), 1);
}

void ActionTargetsTest::theFieldsOfAHashDoNotCoverTheCard()
{
    m_live->cli.ask({ "HSET", "huey.results.shop", "shop.lock.sync-invoices", "1", "shop.lock.other-job", "1" });
    QTRY_COMPARE_WITH_TIMEOUT(m_live->window->model()->liveRowCount(), 1, releasePatience);
    const SharedLock hash(*m_live->window->model()->recordAt(0));
    request(LockRequest::Action::Release, { .locks = { { hash->key, 0, hash } }, .filter = u"sync-invoices"_s });
    QTRY_VERIFY_WITH_TIMEOUT(dialog() && dialog()->review().allLooked(), releasePatience);
    QTRY_VERIFY_WITH_TIMEOUT(dialog()->findChild<HolderPicker*>()->isVisible(), releasePatience);
    keepPicture(*dialog(), u"hash-fields"_s);
    QTRY_COMPARE(overlapsIn(*dialog()), QStringList());
}

void ActionTargetsTest::theNextHolderNeedsANewChoice_data()
{
    QTest::addColumn<bool>("hadHold");
    QTest::newRow("after a handover") << true;
    QTest::newRow("selected without a hold") << false;
}

void ActionTargetsTest::theNextHolderNeedsANewChoice()
{
    QFETCH(bool, hadHold);
    const SharedLock selected = hold("lock:a", processToken("web-1:7", 1));
    QVERIFY(hold("lock:a", processToken("web-2:8", 2)));
    request(LockRequest::Action::Release, { .locks = { { "lock:a", 0, hadHold ? selected : SharedLock() } } });
    QTRY_VERIFY_WITH_TIMEOUT(dialog()->review().allLooked(), releasePatience);
    auto* reason = dialog()->findChild<QLineEdit*>();
    reason->setText(u"stuck"_s);
    QVERIFY(visibleText(*dialog()).contains(
        hadHold ? u"The holder of lock:a has changed"_s : u"The holder of lock:a is not selected"_s));
    QVERIFY(!buttonIn(*dialog(), u"Force-release"_s)->isEnabled());
    keepPicture(*dialog(), u"changed-%1"_s.arg(int(hadHold)));

    buttonIn(*dialog(), u"Select the new holder"_s)->click();
    reason->setText(u"stuck as well"_s);
    QTRY_VERIFY_WITH_TIMEOUT(buttonIn(*dialog(), u"Force-release"_s)->isEnabled(), releasePatience);
    QTest::keyClick(reason, Qt::Key_Return, Qt::ControlModifier);
    QTRY_COMPARE_WITH_TIMEOUT(m_live->cli.ask({ "DBSIZE" }), "0", releasePatience);
}

void ActionTargetsTest::aFilterAddsNoLocks()
{
    LockSubject subject = selectionOf(*m_live->window, { hold("lock:a", processToken("web-1:7", 1)) });
    subject.filter = u"key:lock"_s;
    QVERIFY(hold("lock:b", processToken("web-1:7", 2)));
    request(LockRequest::Action::Release, subject);
    QCOMPARE(takeDialogKeys(), QByteArrayList { "lock:a" });
    request(LockRequest::Action::Release, { .locks = {}, .filter = subject.filter });
    QVERIFY(!dialog());
}

void ActionTargetsTest::aSelectionEndsWithItsDeployment()
{
    const LockSubject subject = selectionOf(*m_live->window, { hold("lock:a", processToken("web-1:7", 1)) });
    CliFixture other(cliPath());
    other.ask({ "SET", "lock:a", subject.locks.constFirst().hold->token, "EX", "600" });
    m_live->window->connectTo({ other.server().spec(), false, {} });
    QVERIFY(m_live->waitForScan());
    request(LockRequest::Action::Release, subject);
    QVERIFY(!dialog());
    QVERIFY(visibleText(*m_live->window).contains(u"The connection has changed since you selected"));
}

void ActionTargetsTest::aBatchIsOneAuditRowWithOneUndo()
{
    constexpr int count = 120;
    for (int i = 0; i < count; ++i)
        m_live->hold("lock:render:" + QByteArray::number(i), processToken("render-3:4121", i));
    QTRY_COMPARE_WITH_TIMEOUT(m_live->window->model()->liveRowCount(), count, releasePatience);
    m_live->window->view()->selectAll();
    m_live->action(ActionId::ForceRelease)->trigger();
    dialog()->findChild<QLineEdit*>()->setText(u"crashed"_s);
    dialog()->findChild<TypedConfirmation*>()->setText(QString::number(count));
    QTRY_VERIFY_WITH_TIMEOUT(showsAllReads(*dialog()), releasePatience);
    buttonIn(*dialog(), u"Force-release"_s)->click();
    QTRY_VERIFY_WITH_TIMEOUT(dialog()->review().finished(), releasePatience);
    dialog()->close();

    auto* audit = qobject_cast<AuditWindow*>(m_live->window->pages().open(ActionId::ShowAudit));
    QTRY_COMPARE_WITH_TIMEOUT(audit->model()->rowCount(), 1, releasePatience);
    QVERIFY(audit->model()->index(0, int(AuditColumn::Outcome)).data().toString().startsWith(u"120 "));
    for (const int rows : { count, 1 }) {
        audit->view()->selectRow(0);
        m_live->part<QPushButton>("toggleBatch")->click();
        QTRY_COMPARE_WITH_TIMEOUT(audit->model()->rowCount(), rows, releasePatience);
    }

    audit->view()->selectRow(0);
    keepPicture(m_live->host->shell, u"audit-batch"_s);
    buttonIn(*audit, u"Restore batch"_s)->click();
    QTRY_VERIFY_WITH_TIMEOUT(m_live->part<BatchRestoreDialog>(), releasePatience);
    auto* restore = m_live->part<BatchRestoreDialog>();
    QTRY_VERIFY_WITH_TIMEOUT(m_live->part<QPushButton>("restoreAll")->isEnabled(), releasePatience);
    QTest::keyClick(restore, Qt::Key_Return, Qt::ControlModifier);
    QTRY_VERIFY_WITH_TIMEOUT(restore->isFinished(), releasePatience);
    QCOMPARE(m_live->cli.ask({ "DBSIZE" }), QByteArray::number(count));
    QTRY_COMPARE_WITH_TIMEOUT(audit->model()->rowCount(), 2, releasePatience);
}

} // namespace lockscope

QTEST_MAIN(lockscope::ActionTargetsTest)
#include "tst_actiontargets.moc"
