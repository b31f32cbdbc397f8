// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/lockroute.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr SteadyTime start { 100s };

/// Masters at ports 1, 2, 3…; of a cluster each has its part of the slots.
TopologyMap mapOf(Topology kind, int masters)
{
    TopologyMap map;
    map.kind = kind;
    for (int i = 0; i < masters; ++i) {
        MasterNode master;
        master.spec.endpoints = { Endpoint { QStringLiteral("h"), quint16(i + 1), {}, {} } };
        map.masters.append(master);
    }
    if (kind == Topology::Cluster) {
        for (int slot = 0; slot < clusterSlotCount; ++slot)
            map.slotOwners.push_back(qint16(slot * masters / clusterSlotCount));
    }
    return map;
}

Error errorOf(ErrorKind kind, const QByteArray& code, const char* detail = "")
{
    Error error = makeError(kind, QString::fromLatin1(detail));
    error.serverCode = code;
    return error;
}

} // namespace

/// Where an operation goes, and whether it goes on after an error.
class LockRouteTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theMastersOfAPlace_data();
    void theMastersOfAPlace();
    void aKeyOfAClusterHasOnePlace();
    void whatMayHaveHappenedIsNeverTriedAgain_data();
    void whatMayHaveHappenedIsNeverTriedAgain();
    void aClustersAnswersAreFollowed();
    void whoEverPointsElsewhereIsLeftToTheMap();
};

void LockRouteTest::theMastersOfAPlace_data()
{
    QTest::addColumn<Topology>("kind");
    QTest::addColumn<int>("masters");
    QTest::addColumn<QString>("node");
    QTest::addColumn<QList<qsizetype>>("found"); // none: Usage
    const QList<qsizetype> none;
    QTest::newRow("one server") << Topology::Standalone << 1 << QString() << QList<qsizetype> { 0 };
    QTest::newRow("a quorum") << Topology::Standalone << 3 << QString() << QList<qsizetype> { 0, 1, 2 };
    QTest::newRow("one of a quorum") << Topology::Standalone << 3 << QStringLiteral("h:2") << QList<qsizetype> { 1 };
    QTest::newRow("a stranger") << Topology::Standalone << 3 << QStringLiteral("h:9") << none;
    QTest::newRow("behind Sentinel") << Topology::Sentinel << 1 << QString() << QList<qsizetype> { 0 };
    QTest::newRow("a master that was replaced")
        << Topology::Sentinel << 1 << QStringLiteral("h:9") << QList<qsizetype> { 0 };
}

void LockRouteTest::theMastersOfAPlace()
{
    QFETCH(Topology, kind);
    QFETCH(int, masters);
    QFETCH(QString, node);
    QFETCH(QList<qsizetype>, found);
    const Result<QList<qsizetype>> there = LockRoute { "lock:a", { -1, node } }.mastersIn(mapOf(kind, masters));
    QCOMPARE(there.has_value(), !found.isEmpty());
    if (there)
        QCOMPARE(*there, found);
    else
        QCOMPARE(there.error().kind, ErrorKind::Usage);
}

void LockRouteTest::aKeyOfAClusterHasOnePlace()
{
    TopologyMap map = mapOf(Topology::Cluster, 2);
    const quint16 slot = clusterSlotOf("lock:a");
    const QList<qsizetype> owner { map.slotOwners[slot] };
    // A name that came from a screen may be out of date.
    for (const QString& node : { QString(), QStringLiteral("h:1"), QStringLiteral("h:2"), QStringLiteral("h:9") })
        QCOMPARE((LockRoute { "lock:a", { -1, node } }.mastersIn(map)), owner);
    map.slotOwners[slot] = -1;
    QCOMPARE((LockRoute { "lock:a", {} }.mastersIn(map).error().kind), ErrorKind::Loading);
}

void LockRouteTest::whatMayHaveHappenedIsNeverTriedAgain_data()
{
    QTest::addColumn<int>("kind");
    QTest::addColumn<QByteArray>("code");
    QTest::addColumn<bool>("isPassing"); // nothing has happened, and there may be another master soon
    const auto row = [](ErrorKind kind, const char* code, bool isPassing) {
        QTest::addRow("%s %s", errorName(kind).data(), code) << int(kind) << QByteArray(code) << isPassing;
    };
    row(ErrorKind::Connect, "", true);
    row(ErrorKind::ConnectionLost, "", true);
    row(ErrorKind::Timeout, "", true);
    row(ErrorKind::Loading, "", true);
    row(ErrorKind::ServerReadOnly, "READONLY", true);
    row(ErrorKind::OutcomeUnknown, "", false);
    row(ErrorKind::Taken, "", false);
    row(ErrorKind::NotHeld, "", false);
    row(ErrorKind::Permission, "NOPERM", false);
    row(ErrorKind::Authentication, "", false);
    row(ErrorKind::Cancelled, "", false);
}

void LockRouteTest::whatMayHaveHappenedIsNeverTriedAgain()
{
    QFETCH(int, kind);
    QFETCH(QByteArray, code);
    QFETCH(bool, isPassing);
    const Error error = errorOf(ErrorKind(kind), code);
    const auto next = [&error](Topology topology, Milliseconds after, Milliseconds waits = 0ms) {
        LockRoute route { "lock:a", {} };
        route.giveUpAt = start + 5s;
        route.waitsUntil = start + waits;
        return route.goOn(error, {}, mapOf(topology, 1), start + after);
    };
    const LockRoute::Next passing = isPassing ? LockRoute::Next::TrySoon : LockRoute::Next::Report;
    QCOMPARE(next(Topology::Sentinel, 0s), passing);
    QCOMPARE(next(Topology::Cluster, 4999ms), passing);
    QCOMPARE(next(Topology::Cluster, 5s), LockRoute::Next::Report);
    // A single server has no other place. Only who waits anyway waits until it has read its data; and a proxy before it
    // may have closed the link at a command that is done without next time.
    const LockRoute::Next fixed
        = ErrorKind(kind) == ErrorKind::ConnectionLost ? LockRoute::Next::TryNow : LockRoute::Next::Report;
    QCOMPARE(next(Topology::Standalone, 0s), fixed);
    const bool isLoading = ErrorKind(kind) == ErrorKind::Loading;
    QCOMPARE(next(Topology::Standalone, 1s, 2s), isLoading ? LockRoute::Next::TrySoon : fixed);
    QCOMPARE(next(Topology::Standalone, 2s, 2s), fixed);
}

void LockRouteTest::aClustersAnswersAreFollowed()
{
    const TopologyMap map = mapOf(Topology::Cluster, 3);
    const Endpoint first = map.masters.at(0).spec.endpoint();
    LockRoute route { "lock:a", {} };
    route.giveUpAt = start + 5s;
    QCOMPARE(
        route.goOn(errorOf(ErrorKind::Server, "MOVED", "MOVED 7 h:2"), first, map, start), LockRoute::Next::TryNow);
    QVERIFY(route.redirect && !route.redirect->ask);
    QCOMPARE(route.redirect->to.port, quint16(2));
    QCOMPARE(route.goOn(errorOf(ErrorKind::Server, "ASK", "ASK 7 h:3"), route.redirect->to, map, start),
        LockRoute::Next::TryNow);
    QVERIFY(route.redirect->ask);
    QCOMPARE(route.redirects, 2);
    // Behind a redirect it may be too early: the map decides anew.
    QCOMPARE(
        route.goOn(errorOf(ErrorKind::Loading, "TRYAGAIN"), route.redirect->to, map, start), LockRoute::Next::TrySoon);
    QVERIFY(!route.redirect);
    QCOMPARE(route.redirects, 0);
}

void LockRouteTest::whoEverPointsElsewhereIsLeftToTheMap()
{
    const TopologyMap map = mapOf(Topology::Cluster, 3);
    const Error moved = errorOf(ErrorKind::Server, "MOVED", "MOVED 7 h:2");
    LockRoute route { "lock:a", {} };
    route.giveUpAt = start + 5s;
    QCOMPARE(route.goOn(moved, map.masters.at(1).spec.endpoint(), map, start), LockRoute::Next::TrySoon); // to himself
    QVERIFY(!route.redirect);
    for (int i = 0; i < 8; ++i)
        QCOMPARE(route.goOn(moved, map.masters.at(0).spec.endpoint(), map, start), LockRoute::Next::TryNow);
    QCOMPARE(route.goOn(moved, map.masters.at(0).spec.endpoint(), map, start), LockRoute::Next::TrySoon);
    QVERIFY(!route.redirect);
}

QTEST_GUILESS_MAIN(LockRouteTest)
#include "tst_lockroute.moc"
