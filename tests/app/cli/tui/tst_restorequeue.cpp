// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/restorequeue.h"

#include <QTest>

using namespace lockscope;

class RestoreQueueTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void onlyWhatWasCertainlyNotWrittenIsOfferedAgain();
    void aRestoredLockHasNoUndoCommand();

private:
    static ForceReleaseResult released(qint64 auditId)
    {
        ForceReleaseResult result;
        result.target.key = "lock:" + QByteArray::number(auditId);
        result.outcome = ReleaseOutcome::Released;
        result.auditId = auditId;
        result.canRestore = true;
        return result;
    }
    static RestoreItem attempted(const RestorableLock& lock, RestoreOutcome outcome)
    {
        RestoreResult result;
        result.outcome = outcome;
        return { .lock = lock, .wasAttempted = true, .result = result };
    }
};

void RestoreQueueTest::onlyWhatWasCertainlyNotWrittenIsOfferedAgain()
{
    cli::RestoreQueue queue;
    queue.offer({ ForceReleaseResult(), released(1), released(2), released(3), released(4), released(5) });
    const QList<RestorableLock> locks = queue.take();
    QCOMPARE(locks.size(), 5);
    QCOMPARE(queue.restorableCount(), 0);
    queue.finish({ attempted(locks[0], RestoreOutcome::Restored), attempted(locks[1], RestoreOutcome::Refused),
        attempted(locks[2], RestoreOutcome::OutcomeUnknown), attempted(locks[3], RestoreOutcome::KeyExists),
        { .lock = locks[4] } });
    QVERIFY(queue.text().contains("lock:5: not sent"));
    QCOMPARE(queue.takeText().count('\n'), 5);
    QVERIFY(queue.text().isEmpty());

    const QList<RestorableLock> rest = queue.take();
    QCOMPARE(rest.size(), 2);
    QCOMPARE(rest[0].auditId, 2);
    QCOMPARE(rest[1].auditId, 5);
}

void RestoreQueueTest::aRestoredLockHasNoUndoCommand()
{
    cli::RestoreQueue queue;
    queue.offer({ released(1), released(2) });
    queue.finish({ attempted(queue.take().constFirst(), RestoreOutcome::Restored) });
    QVERIFY(!queue.outcomesText({ released(1) }, {}).contains("to undo"));
    QVERIFY(queue.outcomesText({ released(2) }, {}).contains("to undo"));
}

QTEST_GUILESS_MAIN(RestoreQueueTest)
#include "tst_restorequeue.moc"
