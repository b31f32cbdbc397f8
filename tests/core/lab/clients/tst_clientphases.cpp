// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/clients/clientphases.h"

#include <QTest>

using namespace lockscope;

class ClientPhasesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aReplyBelongsOnlyToTheOperationThatAsked();
};

void ClientPhasesTest::aReplyBelongsOnlyToTheOperationThatAsked()
{
    ClientPhases phases;
    phases.open(LockPhase::Acquire, 1, 0, 0);
    phases.open(LockPhase::Renew, 1, 0, 0);
    const PendingAnswer first = phases.envelope(LockPhase::Acquire, 2, 3);
    const PendingAnswer renewal = phases.envelope(LockPhase::Renew, 0, 0);
    QVERIFY(first.node == 2 && first.step == 3);
    QVERIFY(phases.isCurrent(first.phase, first.sequence));
    QVERIFY(phases.close(LockPhase::Acquire));
    QVERIFY(!phases.close(LockPhase::Acquire));
    QVERIFY(!phases.isCurrent(first.phase, first.sequence));
    phases.open(LockPhase::Acquire, 2, 0, 0);
    QVERIFY(!phases.isCurrent(first.phase, first.sequence));
    QVERIFY(phases.isCurrent(renewal.phase, renewal.sequence));
    phases.closeAll();
    QVERIFY(!phases.isCurrent(renewal.phase, renewal.sequence));
}

QTEST_GUILESS_MAIN(ClientPhasesTest)
#include "tst_clientphases.moc"
