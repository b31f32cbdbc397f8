// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/lockrouter.h"
#include "support/scriptedserver.h"
#include "support/testsupport.h"

#include <QElapsedTimer>
#include <QSignalSpy>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

/// A map that the test draws.
class DrawnMap final : public ServerTopology {
public:
    void start() override { }
    void stop() override { }
    void draw(const ConnectionSpec& master, Topology kind = Topology::Standalone)
    {
        TopologyMap map;
        map.kind = kind;
        map.masters = { MasterNode { master, {} } };
        setMap(map);
    }
    void giveUp(ErrorKind kind) { Q_EMIT failed(makeError(kind)); }
};

ConnectionSpec nobodysSpec() { return *parseConnectionUri(QStringLiteral("unix:///nobody/listens")); }

} // namespace

/// What operations wait for, and for how long. No lock server: nobody listens, or somebody who only says hello.
class LockRouterTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup() { m_router.reset(); }
    void withoutAMapItWaits();
    void whoIsNotThereIsToldAtOnce();
    void aMapThatNeverComes();
    void aMapThatCannotCome();
    void whatWaitsCanBeCancelled();
    void afterTheEndNothingBegins();
    void whatNeverHappenedIsTriedAgain_data();
    void whatNeverHappenedIsTriedAgain();
    void theEndAnswersEverythingOnce();

private:
    /// Notes how the operation ends; each time it arrives it answers with the next of these, then with 7.
    void begin(QList<ErrorKind> answers = {});

    static constexpr Milliseconds timeout { 3'600'000 }; // no test gets its answer by waiting for this
    std::unique_ptr<DrawnMap> m_topology;
    std::unique_ptr<LockRouter> m_router;
    int m_arrivals = 0;
    QList<ErrorKind> m_ends; // Internal: with 7
};

void LockRouterTest::init()
{
    m_topology = std::make_unique<DrawnMap>();
    m_router = std::make_unique<LockRouter>(*m_topology, std::make_shared<CommandGate>(), timeout);
    m_arrivals = 0;
    m_ends.clear();
}

void LockRouterTest::begin(QList<ErrorKind> answers)
{
    const LockRouter::Act<int> act = [this, answers](LockTarget&, LockRouter::Handler<int> answered) {
        const int arrival = m_arrivals++;
        answered(arrival < answers.size() ? Result<int>(fail(answers.at(arrival))) : Result<int>(7));
    };
    m_router->perform<int>(m_router->routeTo("lock:a", {}), act,
        [this](const Result<int>& end) { m_ends.append(end && *end == 7 ? ErrorKind::Internal : end.error().kind); });
}

void LockRouterTest::withoutAMapItWaits()
{
    ScriptedServer server;
    server.addConnection(ScriptedServer::handshake().answerAllWith("+OK\r\n"));
    begin();
    QVERIFY(!m_router->isIdle());
    QVERIFY(m_ends.isEmpty());
    QSignalSpy idle(m_router.get(), &LockRouter::idle);
    m_topology->draw(server.spec());
    QTRY_COMPARE(m_ends, QList { ErrorKind::Internal });
    QCOMPARE(m_arrivals, 1);
    QVERIFY(m_router->isIdle());
    QCOMPARE(idle.size(), 1);
}

void LockRouterTest::whoIsNotThereIsToldAtOnce()
{
    m_topology->draw(nobodysSpec());
    begin();
    QTRY_COMPARE(m_ends, QList { ErrorKind::Connect });
    QCOMPARE(m_arrivals, 0);
}

void LockRouterTest::aMapThatNeverComes()
{
    m_router = std::make_unique<LockRouter>(*m_topology, std::make_shared<CommandGate>(), 50ms);
    begin();
    QTRY_COMPARE(m_ends, QList { ErrorKind::Timeout });
    m_topology->draw(nobodysSpec());
    QCOMPARE(m_ends.size(), 1);
}

void LockRouterTest::aMapThatCannotCome()
{
    begin();
    begin();
    m_topology->giveUp(ErrorKind::Authentication);
    QCOMPARE(m_ends, (QList { ErrorKind::Authentication, ErrorKind::Authentication }));
    QVERIFY(m_router->isIdle());
}

void LockRouterTest::whatWaitsCanBeCancelled()
{
    begin();
    m_router->cancelPending();
    QCOMPARE(m_ends, QList { ErrorKind::Cancelled });
    m_topology->draw(nobodysSpec(), Topology::Sentinel);
    begin();
    QTRY_VERIFY(m_ends.size() == 1); // another master may come
    m_router->cancelPending();
    QCOMPARE(m_ends, (QList { ErrorKind::Cancelled, ErrorKind::Cancelled }));
    QVERIFY(m_router->isIdle());
    QCOMPARE(m_arrivals, 0);
}

void LockRouterTest::afterTheEndNothingBegins()
{
    ScriptedServer server;
    server.addConnection(ScriptedServer::handshake().answerAllWith("+OK\r\n"));
    m_topology->draw(server.spec());
    m_router->shutDown();
    begin();
    QCOMPARE(m_ends, QList { ErrorKind::Cancelled });
    QCOMPARE(m_arrivals, 0);
}

void LockRouterTest::whatNeverHappenedIsTriedAgain_data()
{
    QTest::addColumn<QList<ErrorKind>>("answers");
    QTest::addColumn<ErrorKind>("end");
    QTest::addColumn<int>("arrivals");
    QTest::newRow("never sent") << QList { ErrorKind::ConnectionLost, ErrorKind::Loading } << ErrorKind::Internal << 3;
    QTest::newRow("outcome unknown") << QList { ErrorKind::OutcomeUnknown } << ErrorKind::OutcomeUnknown << 1;
    QTest::newRow("never sent, then unknown")
        << QList { ErrorKind::ConnectionLost, ErrorKind::OutcomeUnknown } << ErrorKind::OutcomeUnknown << 2;
    QTest::newRow("refused") << QList { ErrorKind::Permission } << ErrorKind::Permission << 1;
}

void LockRouterTest::whatNeverHappenedIsTriedAgain()
{
    QFETCH(QList<ErrorKind>, answers);
    QFETCH(ErrorKind, end);
    QFETCH(int, arrivals);
    ScriptedServer server;
    server.addConnection(ScriptedServer::handshake().answerAllWith("+OK\r\n"));
    m_topology->draw(server.spec(), Topology::Sentinel);
    begin(answers);
    QTRY_COMPARE(m_ends, QList { end });
    QCOMPARE(m_arrivals, arrivals);
}

void LockRouterTest::theEndAnswersEverythingOnce()
{
    begin();
    m_topology->draw(nobodysSpec(), Topology::Sentinel);
    begin();
    m_router.reset();
    QCOMPARE(m_ends, (QList { ErrorKind::Cancelled, ErrorKind::Cancelled }));
}

QTEST_GUILESS_MAIN(LockRouterTest)
#include "tst_lockrouter.moc"
