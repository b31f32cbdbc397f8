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
    static RestoreResult restored(RestoreOutcome outcome)
    {
        RestoreResult result;
        result.outcome = outcome;
        return result;
    }
};

void RestoreQueueTest::onlyWhatWasCertainlyNotWrittenIsOfferedAgain()
{
    cli::RestoreQueue queue;
    queue.offer({ released(0), released(1), released(2), released(3), released(4), released(5) });
    QCOMPARE(queue.restorableCount(), 5);
    QVERIFY(!queue.current());
    queue.start();
    QCOMPARE(queue.restorableCount(), 0);
    queue.finishCurrent(restored(RestoreOutcome::Restored));
    queue.finishCurrent(restored(RestoreOutcome::Refused));
    queue.finishCurrent(restored(RestoreOutcome::OutcomeUnknown));
    queue.finishCurrent(fail(makeError(ErrorKind::OutcomeUnknown)));
    queue.finishCurrent(fail(makeError(ErrorKind::Usage)));
    QVERIFY(!queue.current());
    QCOMPARE(queue.takeText().count('\n'), 5);
    QVERIFY(queue.text().isEmpty());

    queue.start();
    QCOMPARE(queue.current().value_or(0), 2);
    queue.finishCurrent(restored(RestoreOutcome::Restored));
    QCOMPARE(queue.current().value_or(0), 5);
}

void RestoreQueueTest::aRestoredLockHasNoUndoCommand()
{
    cli::RestoreQueue queue;
    queue.offer({ released(1), released(2) });
    queue.start();
    queue.finishCurrent(restored(RestoreOutcome::Restored));
    QVERIFY(!queue.outcomesText({ released(1) }, {}).contains("to undo"));
    QVERIFY(queue.outcomesText({ released(2) }, {}).contains("to undo"));
}

QTEST_GUILESS_MAIN(RestoreQueueTest)
#include "tst_restorequeue.moc"
