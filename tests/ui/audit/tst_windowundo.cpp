// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/holdage.h"
#include "audit/auditmodel.h"
#include "audit/auditwindow.h"
#include "audit/batchrestoredialog.h"
#include "audit/restoredialog.h"
#include "audit/undooffer.h"
#include "common/lockrequest.h"
#include "common/locktext.h"
#include "common/style/theme.h"
#include "common/widgets/messagestrip.h"
#include "deployment/undonereleases.h"
#include "jump/jumpdialog.h"
#include "locktable/locktableview.h"
#include "memory/incidenthistory.h"
#include "operations/release/releasechallenge.h"
#include "past/holdspanel.h"
#include "problems/incidentfile.h"
#include "reports/auditwords.h"
#include "story/storypage.h"
#include "support/buildpaths.h"
#include "support/steppedclock.h"
#include "tab/pagelist.h"
#include "ui/livewindow.h"
#include "ui/operations/livereleases.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QPushButton>
#include <QTableView>
#include <QTreeWidget>

namespace lockscope {

using namespace Qt::StringLiterals;

/// Finding Undo, confirming it, and reading about it afterwards, against a real server.
class WindowUndoTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup() { m_live.reset(); }
    void goToFindsUndo();
    void historyCallsItARestore();
    void onTheAuditPageUndoTakesTheSelectedEntry();
    void anEndedIncidentListsItsRestore();
    void aLaterHolderNeedsConsent();
    void aRestoredHoldKeepsItsAge();
    void aFailedActionIsInPlainWords();
    void aBatchSkipsALockWithALaterHolder();

private:
    /// Acquires the locks for `holder`, and force-releases them.
    QList<ForceReleaseResult> release(const QByteArrayList& keys, const QByteArray& holder = "worker-7:41");
    void undo(const QList<ForceReleaseResult>& results) const;
    [[nodiscard]] RestoreDialog* dialog() const { return m_live->part<RestoreDialog>(); }
    [[nodiscard]] QPushButton* restoreButton() const { return buttonIn(*dialog(), u"Restore"_s); }
    static void keepPictures(QWidget& widget, const QString& name);

    std::unique_ptr<LiveWindow> m_live;
};

void WindowUndoTest::init()
{
    m_live = std::make_unique<LiveWindow>(cliPath());
    QVERIFY(m_live->waitForScan());
}

void WindowUndoTest::keepPictures(QWidget& widget, const QString& name)
{
    for (const ThemeMode mode : { ThemeMode::Dark, ThemeMode::Light }) {
        applyTheme(mode);
        QCoreApplication::processEvents();
        keepPicture(widget, name + u'-' + themeModeName(mode));
    }
}

QList<ForceReleaseResult> WindowUndoTest::release(const QByteArrayList& keys, const QByteArray& holder)
{
    QList<ForceReleaseTarget> targets;
    for (const QByteArray& key : keys) {
        m_live->hold(key, processToken(holder, 1));
        targets.append({ key, FamilyId::None, processToken(holder, 1) });
    }
    if (!m_live->settle())
        return {};

    const auto results = await(m_live->window->deployment()->forceRelease({ targets, u"stuck"_s }));
    return results && m_live->settle() ? *results : QList<ForceReleaseResult>();
}

void WindowUndoTest::undo(const QList<ForceReleaseResult>& results) const
{
    m_live->part<UndoOffer>()->offer(results, 0);
    m_live->action(ActionId::Undo)->trigger();
}

void WindowUndoTest::goToFindsUndo()
{
    for (const QString& word : { u"undo"_s, u"restore"_s }) {
        m_live->window->pages().open(ActionId::FocusTable);
        m_live->action(ActionId::GoTo)->trigger();
        auto* jump = m_live->part<JumpDialog>();
        jump->findChild<QLineEdit*>()->setText(word);
        QCOMPARE(jump->findChild<QTreeWidget*>()->currentItem()->text(0), u"Restore locks");
        keepPictures(*jump, u"undo-go-to"_s);

        // Without a recent release, the user chooses an entry.
        QTest::keyClick(jump->findChild<QLineEdit*>(), Qt::Key_Return);
        QTRY_VERIFY(m_live->window->pages().current() == ActionId::ShowAudit && !m_live->part<JumpDialog>());
    }
}

void WindowUndoTest::historyCallsItARestore()
{
    undo(release({ "lock:a" }));
    QTRY_VERIFY_WITH_TIMEOUT(dialog() && restoreButton()->isEnabled(), releasePatience);
    restoreButton()->click();
    QTRY_COMPARE_WITH_TIMEOUT(m_live->cli.ask({ "DBSIZE" }), "1", releasePatience);
    QTRY_VERIFY_WITH_TIMEOUT(!dialog(), releasePatience);
    QVERIFY(visibleText(*m_live->window).contains(u"Restored lock:a."));
    QVERIFY(m_live->settle());
    QCOMPARE(m_live->window->pages().current(), ActionId::FocusTable);

    sendLockRequest(*m_live->window->view(), LockRequest::Action::History, { .locks = { { "lock:a" } } });
    m_live->part<StoryPage>()->showHoldsOf({});
    const HistoryModel* holds = m_live->part<HoldsPanel>()->model();
    const auto cell = [holds](int row, int column) { return holds->index(row, column).data().toString(); };
    QTRY_VERIFY_WITH_TIMEOUT(cell(0, HistoryModel::Events).startsWith(u"restored by "), releasePatience);
    QCOMPARE(holds->rowCount(), 2);
    QVERIFY(cell(1, HistoryModel::Ended).startsWith(u"force-released") && cell(1, HistoryModel::Events).isEmpty());
    QVERIFY(m_live->part<MessageStrip>("storySentence")->text().contains(u"restored by"));
    keepPictures(m_live->host->shell, u"undo-history"_s);
}

void WindowUndoTest::onTheAuditPageUndoTakesTheSelectedEntry()
{
    const qint64 earlier = release({ "lock:earlier" }).value(0).auditId;
    const QList<ForceReleaseResult> latest = release({ "lock:latest" });
    auto* audit = qobject_cast<AuditWindow*>(m_live->window->pages().open(ActionId::ShowAudit));
    QTRY_COMPARE_WITH_TIMEOUT(audit->model()->rowCount(), 2, releasePatience);
    audit->view()->selectRow(audit->model()->rowOf(earlier));

    undo(latest);
    QVERIFY(dialog() && visibleText(*dialog()).contains(u"lock:earlier"));
}

void WindowUndoTest::anEndedIncidentListsItsRestore()
{
    RecordedIncident incident;
    incident.keys = { "lock:a" };
    incident.keyCount = 1;
    incident.servers = { { m_live->cli.server().socketPath() } };
    incident.startedMs = QDateTime::currentMSecsSinceEpoch();
    const qint64 released = release(incident.keys).value(0).auditId;
    incident.endedMs = incident.lastSeenMs = QDateTime::currentMSecsSinceEpoch() - 1;
    const QString recording = m_live->cli.path(u"other.lockrec"_s);
    QVERIFY(saveIncidents(incidentFileOf(recording), { incident }, mostIncidentFileBytes));

    QVERIFY(await(m_live->window->deployment()->restore({ released, {} })));
    const auto read = recordedIncidents(recording, {}, m_live->cli.auditFile());
    QVERIFY(read && read->size() == 1);
    QCOMPARE(read->constFirst().actions.size(), 2);
    QCOMPARE(read->constFirst().actions.constLast().outcome, u"restored");
}

void WindowUndoTest::aLaterHolderNeedsConsent()
{
    const QList<ForceReleaseResult> released = release({ "lock:a" });
    release({ "lock:a" }, "worker-9:52");
    undo(released);
    const auto consent = [this] { return m_live->part<QLineEdit>("despiteLaterHolder"); };
    QTRY_VERIFY_WITH_TIMEOUT(consent() && consent()->isVisible(), releasePatience);
    QTest::keyClicks(consent(), u"yes"_s);
    QVERIFY(!restoreButton()->isEnabled());
    keepPictures(*dialog(), u"undo-one"_s);

    consent()->clear();
    QTest::keyClicks(consent(), distinctiveKeyPart("lock:a"));
    restoreButton()->click();
    QTRY_COMPARE_WITH_TIMEOUT(m_live->cli.ask({ "GET", "lock:a" }), processToken("worker-7:41", 1), releasePatience);
}

void WindowUndoTest::aBatchSkipsALockWithALaterHolder()
{
    const QList<ForceReleaseResult> released = release({ "lock:a", "lock:b" });
    m_live->hold("lock:b", processToken("worker-9:52", 2));
    QVERIFY(m_live->settle());
    m_live->cli.ask({ "DEL", "lock:b" });
    QVERIFY(m_live->settle());

    undo(released);
    auto* batch = m_live->part<BatchRestoreDialog>();
    auto* restore = m_live->part<QPushButton>("restoreAll");
    QTRY_VERIFY_WITH_TIMEOUT(restore->isEnabled(), releasePatience);
    QAbstractItemModel* rows = batch->findChild<QTableView*>()->model();
    QVERIFY(!rows->setData(rows->index(1, RestoreListModel::Key), int(Qt::Checked), Qt::CheckStateRole));
    QVERIFY(rows->index(1, RestoreListModel::State).data().toString().contains(u"worker-9"));
    keepPictures(*batch, u"undo-batch"_s);

    restore->click();
    QTRY_VERIFY_WITH_TIMEOUT(batch->isFinished(), releasePatience);
    QCOMPARE(m_live->cli.ask({ "KEYS", "*" }), "lock:a");
}

void WindowUndoTest::aRestoredHoldKeepsItsAge()
{
    SteppedClock clock;
    const SteadyTime since = clock.now() - std::chrono::minutes(5);
    LockDelta delta;
    LockEvent& released = delta.events.emplace_back();
    released.kind = LockEventKind::Released;
    released.atMs = clock.wallNow().toMSecsSinceEpoch();
    released.key = "lock:a";
    released.token = "worker-7:41";
    released.forced = true;
    released.hold.heldMs = 300'000;
    UndoneReleases undone;
    undone.apply(delta, clock);

    LockRecord lock;
    lock.key = released.key;
    lock.token = released.token;
    lock.firstSeen = lock.acquiredAt = lock.verifiedAt = clock.now();
    delta.changed.emplace_back(lock);
    released.kind = LockEventKind::Acquired;
    released.forced = false;
    undone.noteRestore(lock.key);
    undone.apply(delta, clock);
    QCOMPARE(lockEventTitle(delta.events.front()), u"Restored"_s);
    QVERIFY(shownAgeOf(*delta.changed.front(), clock.now()).length == clock.now() - since);
    QVERIFY(holdAgeOf(*delta.changed.front(), clock.now()).length.count() == 0); // no release rests on it
}

void WindowUndoTest::aFailedActionIsInPlainWords()
{
    const QString title = auditOutcomeTitle(u"not_supported"_s);
    QVERIFY2(title.startsWith(u"failed: ") && !title.contains(u'_'), qPrintable(title));
}

} // namespace lockscope

QTEST_MAIN(lockscope::WindowUndoTest)
#include "tst_windowundo.moc"
