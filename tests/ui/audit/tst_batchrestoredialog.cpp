// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/auditmodel.h"
#include "audit/auditwindow.h"
#include "audit/batchrestoredialog.h"
#include "audit/undooffer.h"
#include "common/widgets/messagestrip.h"
#include "support/auditedbatch.h"
#include "support/buildpaths.h"
#include "tab/pagelist.h"
#include "ui/livewindow.h"
#include "ui/onscreen.h"

#include <QPushButton>
#include <QTableView>

using namespace Qt::StringLiterals;

namespace lockscope {

/// Undoing a batch in the window, against a real server.
class BatchRestoreDialogTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_live = std::make_unique<LiveWindow>(cliPath()); }
    void cleanup() { m_live.reset(); }
    void unconfirmedReleasesStartUnchecked();
    void closingStopsAndOffersTheRest();

private:
    static constexpr int patienceMs = LiveWindow::patienceMs;
    [[nodiscard]] BatchRestoreDialog* dialog() const { return m_live->part<BatchRestoreDialog>(); }
    [[nodiscard]] QPushButton* restoreButton() const { return m_live->part<QPushButton>("restoreAll"); }

    std::unique_ptr<LiveWindow> m_live;
};

void BatchRestoreDialogTest::unconfirmedReleasesStartUnchecked()
{
    QVERIFY(m_live->waitForScan());
    QVERIFY(writeAuditedBatch(m_live->cli, { "released", "outcome_unknown", "", "released" }));
    auto* audit = qobject_cast<AuditWindow*>(m_live->window->pages().open(ActionId::ShowAudit));
    QTRY_COMPARE_WITH_TIMEOUT(audit->model()->rowCount(), 1, patienceMs);
    audit->view()->selectRow(0);
    m_live->part<QPushButton>("restoreEntry")->click();
    QTRY_VERIFY_WITH_TIMEOUT(dialog() && restoreButton()->isEnabled(), patienceMs);
    QVERIFY(m_live->part<MessageStrip>("unconfirmedReleases")->detail().contains(u"nobody holds"));
    keepPicture(*dialog(), u"restore-unconfirmed"_s);

    restoreButton()->click();
    QTRY_VERIFY_WITH_TIMEOUT(dialog()->isFinished(), patienceMs);
    QCOMPARE(m_live->cli.ask({ "MGET", "lock:job:0", "lock:job:3" }), "worker-3 worker-3");
    QCOMPARE(m_live->cli.ask({ "DBSIZE" }), "2");
    QVERIFY(!restoreButton()->isEnabled());

    auto* list = dialog()->findChild<QTableView*>();
    list->setCurrentIndex(list->model()->index(1, RestoreListModel::Key));
    QTest::keyClick(list, Qt::Key_Space);
    restoreButton()->click();
    QTRY_VERIFY_WITH_TIMEOUT(dialog()->isFinished(), patienceMs);
    QCOMPARE(m_live->cli.ask({ "EXISTS", "lock:job:1" }), "1");
    QCOMPARE(m_live->cli.ask({ "DBSIZE" }), "3");
}

void BatchRestoreDialogTest::closingStopsAndOffersTheRest()
{
    constexpr int count = 130;
    QVERIFY(m_live->waitForScan());
    QVERIFY(writeAuditedBatch(m_live->cli, QByteArrayList(count, "released")));
    QList<ForceReleaseResult> results(count);
    for (int i = 0; i < count; ++i) {
        results[i].target.key = "lock:job:" + QByteArray::number(i);
        results[i].auditId = i + 1;
        results[i].canRestore = true;
    }
    m_live->part<UndoOffer>()->offer(results, 0);
    auto* offer = m_live->part<MessageStrip>("undoOffer");
    buttonIn(*offer, u"Restore"_s)->click();
    QTRY_VERIFY_WITH_TIMEOUT(restoreButton()->isEnabled(), patienceMs);

    restoreButton()->click();
    QTest::keyClick(dialog(), Qt::Key_Escape);
    QVERIFY(!dialog()->close());
    QTRY_VERIFY_WITH_TIMEOUT(dialog()->isFinished(), patienceMs);
    QCOMPARE(m_live->cli.ask({ "DBSIZE" }), "100");
    QCOMPARE(
        m_live->part<MessageStrip>("restoreSummary")->text(), u"Restored 100 of 130 locks. 30 restores were not sent.");
    QVERIFY2(offer->text().startsWith(u"Restored 100 locks. Not restored: "), qPrintable(offer->text()));
    keepPicture(*dialog(), u"restore-stopped"_s);

    restoreButton()->click();
    QTRY_VERIFY_WITH_TIMEOUT(dialog()->isFinished(), patienceMs);
    QCOMPARE(m_live->cli.ask({ "DBSIZE" }), "130");
    QVERIFY(offer->isHidden() && dialog()->close());
}

} // namespace lockscope

QTEST_MAIN(lockscope::BatchRestoreDialogTest)
#include "tst_batchrestoredialog.moc"
