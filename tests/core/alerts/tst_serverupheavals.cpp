// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/serverupheavals.h"

#include "support/nodestatuses.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

class ServerUpheavalsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aRestartExplainsOnlyWhatItCanCause();
    void aNewNodeNameIsAFailover();

private:
    [[nodiscard]] static AlertFinding findingOn(quint16 node, Milliseconds since)
    {
        LockRecord record;
        record.node = node;
        record.firstSeen = momentAfter(-1min).now;
        return { .sinceMs = momentAfter(since).wallMs, .lock = SharedLock(record) };
    }
};

void ServerUpheavalsTest::aRestartExplainsOnlyWhatItCanCause()
{
    ServerUpheavals upheavals;
    LockEvent event;
    event.loss = LossCause::Restart;
    upheavals.noteLoss(event, QStringLiteral("node0"), momentAfter(0s));
    const auto cause = [&](AlertCondition condition, quint16 node, Milliseconds at) {
        return upheavals.causeOf(condition, findingOn(node, at), momentAfter(at));
    };
    QCOMPARE(cause(AlertCondition::HolderGone, 0, 10s), QStringLiteral("node0 was restarted or replaced"));
    QCOMPARE(cause(AlertCondition::HolderGone, 1, 10s), QString());
    QCOMPARE(cause(AlertCondition::HolderGone, 0, 2min), QString());
    QCOMPARE(cause(AlertCondition::HeldLong, 0, 10s), QString());
    QVERIFY(!cause(AlertCondition::Lost, 0, 2min).isEmpty());
    QCOMPARE(cause(AlertCondition::Lost, 0, 6min), QString());
}

void ServerUpheavalsTest::aNewNodeNameIsAFailover()
{
    ServerUpheavals upheavals;
    ServerVisibility visibility(QStringLiteral("shop"));
    WatchStatus status = statusOfNodes({ true });
    visibility.take(status, momentAfter(0s));
    upheavals.noteStatus(status, visibility, momentAfter(0s));
    status.nodes[0].name = QStringLiteral("replica");
    upheavals.noteStatus(status, visibility, momentAfter(1s));
    LockEvent event;
    event.loss = LossCause::Restart; // the new master looks like a restarted server
    upheavals.noteLoss(event, QStringLiteral("replica"), momentAfter(2s));
    QCOMPARE(upheavals.causeOf(AlertCondition::Lost, findingOn(0, 2s), momentAfter(2s)),
        QStringLiteral("node0 failed over to replica"));
}

QTEST_GUILESS_MAIN(ServerUpheavalsTest)
#include "tst_serverupheavals.moc"
