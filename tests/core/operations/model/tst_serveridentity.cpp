// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/observedserver.h"
#include "locks/status/serverlineage.h"
#include "operations/model/serveridentity.h"
#include "recording/recordedreplication.h"
#include "support/testseed.h"

#include <QRandomGenerator>
#include <QTest>

using namespace lockscope;

namespace {

ServerIdentity originalServer(const ReplicationState& state) { return { {}, "run-1", "data-1", {}, state }; }
ServerIdentity descendantServer(const ReplicationState& state) { return { {}, "run-2", "data-2", "data-1", state }; }

} // namespace

/// Whether what answers at an address is the server that was there before: nothing is put back on another one.
class ServerIdentityTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void isTheSameProcessOrItsSuccessor_data();
    void isTheSameProcessOrItsSuccessor();
    void aFailoverNeedsProof_data();
    void aFailoverNeedsProof();
    void aPredecessorThatKeepsRunningIsAnotherServer();
    void readsWhatAReplicaHasReceived();
    void recordsOnlyTheStatesAroundAChange();
    void survivesDamagedStates();
};

void ServerIdentityTest::isTheSameProcessOrItsSuccessor_data()
{
    QTest::addColumn<QByteArrayList>("then"); // run id, replication id
    QTest::addColumn<QByteArrayList>("now"); // the same, and the former replication id
    QTest::addColumn<bool>("same");
    const auto row = [](const char* name, const QByteArrayList& then, const QByteArrayList& now, bool same) {
        QTest::newRow(name) << then << now << same;
    };
    row("the same process", { "run-1", "data-1" }, { "run-1", "data-2", {} }, true);
    row("a replica that took over", { "run-1", "data-1" }, { "run-2", "data-2", "data-1" }, true);
    row("restarted with its data", { "run-1", "data-1" }, { "run-2", "data-1", "data-0" }, true);
    row("a stranger", { "run-1", "data-1" }, { "run-2", "data-2", "data-3" }, false);
    row("a stranger without a past", { "run-1", {} }, { "run-2", "data-2", {} }, false);
    row("it did not say then", { {}, "data-1" }, { "run-2", "data-2", {} }, true);
    row("it does not say now", { "run-1", "data-1" }, { {}, "data-2", {} }, true);
}

void ServerIdentityTest::isTheSameProcessOrItsSuccessor()
{
    QFETCH(QByteArrayList, then);
    QFETCH(QByteArrayList, now);
    QFETCH(bool, same);
    QCOMPARE(isSameServer({ {}, then[0], then[1], {} }, { {}, now[0], now[1], now[2] }), same);
}

void ServerIdentityTest::aFailoverNeedsProof_data()
{
    QTest::addColumn<ReplicationState>("then");
    QTest::addColumn<ReplicationState>("now");
    QTest::addColumn<bool>("isProven");
    const auto row = [](const char* name, const ReplicationState& then, const ReplicationState& now, bool isProven) {
        QTest::newRow(name) << then << now << isProven;
    };
    const auto master = [](qint64 peers, const QByteArray& supervisor = {}) {
        return ReplicationState { .seenMs = 50'000, .offset = 500, .peers = peers, .supervisor = supervisor };
    };
    const auto replica = [](qint64 from, qint64 until, const QByteArray& supervisor = {}) {
        return ReplicationState { .seenMs = 90'000,
            .startedMs = 10'000,
            .receivedFrom = from,
            .receivedUntil = until,
            .supervisor = supervisor };
    };
    ReplicationState startedLater = replica(-1, 900);
    startedLater.startedMs = 60'000;

    row("a promoted replica", master(1), replica(0, 900), true);
    row("an idle promoted replica", master(1), replica(500, 500), true);
    row("a full backlog", master(1), replica(-1, 900), true);
    row("a full backlog, started later", master(1), startedLater, false);
    row("a backup", master(1), replica(-1, -1), false);
    row("detached earlier", master(1), replica(0, 499), false);
    row("detached from an idle master", master(0), replica(0, 500), false);
    row("attached later", master(1), replica(501, 900), false);
    row("lagging, but confirmed", master(0, "a"), replica(0, 100, "a"), true);
    row("a copy with its own Sentinels", master(1, "a"), replica(0, 100, "b"), false);
    row("a backup behind the same address", master(1, "a"), replica(-1, -1, "a"), false);
    row("stored by an older version", {}, replica(0, 900), false);
    row("both stored by an older version", {}, {}, true);
}

void ServerIdentityTest::aFailoverNeedsProof()
{
    QFETCH(ReplicationState, then);
    QFETCH(ReplicationState, now);
    QFETCH(bool, isProven);
    const ServerIdentity stored = originalServer(parseReplicationState(replicationStateText(then)));
    const ServerLineage lineage { { descendantServer(now) } };

    QCOMPARE(isSameServer(stored, descendantServer(now)), isProven);
    QCOMPARE(lineage.originOf({ stored }), isProven ? ServerOrigin::Predecessor : ServerOrigin::OtherServer);
}

void ServerIdentityTest::aPredecessorThatKeepsRunningIsAnotherServer()
{
    const ServerLineage restarted { { descendantServer({ .seenMs = 90'000, .startedMs = 50'000 }) },
        { originalServer({ .seenMs = 30'000 }) } };

    QCOMPARE(restarted.originOf({ originalServer({}) }), ServerOrigin::Predecessor);
    QCOMPARE(restarted.originOf({ originalServer({ .seenMs = 49'000 }) }), ServerOrigin::Predecessor);
    QCOMPARE(restarted.originOf({ originalServer({ .seenMs = 60'000 }) }), ServerOrigin::OtherServer);
    QVERIFY(!restarted.isBackupOf({ originalServer({ .seenMs = 49'000 }) }));
    QVERIFY(restarted.isBackupOf({ originalServer({ .seenMs = 60'000 }) }));
}

void ServerIdentityTest::readsWhatAReplicaHasReceived()
{
    const auto received = [](int inputBytes, int firstBacklogByte, int backlogBytes) {
        const QString info = QStringLiteral("run_id:a\r\nsecond_repl_offset:501\r\nrepl_backlog_size:1000\r\n"
                                            "total_net_repl_input_bytes:%1\r\nrepl_backlog_first_byte_offset:%2\r\n"
                                            "repl_backlog_histlen:%3\r\n")
                                 .arg(inputBytes)
                                 .arg(firstBacklogByte)
                                 .arg(backlogBytes);
        const ReplicationState state = observedServer(factsIn(info.toLatin1())).replication;
        return std::pair(int(state.receivedFrom), int(state.receivedUntil));
    };

    QCOMPARE(received(600, 101, 400), std::pair(100, 500));
    QCOMPARE(received(0, 101, 400), std::pair(100, 500)); // after CONFIG RESETSTAT
    QCOMPARE(received(600, 901, 1020), std::pair(-1, 500));
    QCOMPARE(received(0, 501, 0), std::pair(-1, -1));
}

void ServerIdentityTest::recordsOnlyTheStatesAroundAChange()
{
    RecordedReplication recorded;
    qint64 nowMs = 0;
    const auto isRecorded = [&](qint64 offset, qint64 peers) {
        WatchStatus status;
        status.nodes.emplace_back().identity = originalServer({ .seenMs = ++nowMs, .offset = offset, .peers = peers });
        return recorded.recordable(status).nodes.constFirst().identity.replication.seenMs == nowMs;
    };

    QVERIFY(isRecorded(10, 2));
    QVERIFY(isRecorded(20, 2));
    QVERIFY(!isRecorded(30, 2));

    QVERIFY(isRecorded(30, 1));
    QVERIFY(!isRecorded(30, 1));
    QVERIFY(isRecorded(40, 1));
    QVERIFY(!isRecorded(50, 1));
}

void ServerIdentityTest::survivesDamagedStates()
{
    const QByteArray sample = "0a1b:1800000000000:1700000000000:900:2:-1:500";
    const ReplicationState expected { 1'800'000'000'000, 1'700'000'000'000, 900, 2, -1, 500, "0a1b" };
    QCOMPARE(parseReplicationState(sample), expected);

    const QByteArrayList insertions { "", ":", "-", "x", "9223372036854775807" };
    QRandomGenerator random(testSeed());
    for (int round = 0; round < 2000; ++round) {
        const qsizetype at = random.bounded(sample.size());
        const qsizetype removed = random.bounded(15);
        const QByteArray text
            = sample.first(at) + insertions[random.bounded(insertions.size())] + sample.mid(at + removed);
        const ReplicationState state = parseReplicationState(text);
        QVERIFY2(state.offset >= -1 && parseReplicationState(replicationStateText(state)) == state, text.constData());
    }
}

QTEST_GUILESS_MAIN(ServerIdentityTest)
#include "tst_serveridentity.moc"
