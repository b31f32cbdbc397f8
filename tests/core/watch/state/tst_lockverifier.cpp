// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/connectionsupport.h"
#include "support/scriptedserver.h"
#include "support/testsupport.h"
#include "watch/state/lockverifier.h"
#include "watch/watchengine.h"

using namespace lockscope;

/// What becomes of a known lock when the server answers, but cannot tell of it.
class LockVerifierTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aRefusalMakesItStale_data();
    void aRefusalMakesItStale();
};

void LockVerifierTest::aRefusalMakesItStale_data()
{
    QTest::addColumn<QByteArray>("refusal");
    QTest::newRow("moving") << QByteArray("TRYAGAIN Multiple keys request during rehashing of slot");
    QTest::newRow("slot without owner") << QByteArray("CLUSTERDOWN Hash slot not served");
    QTest::newRow("cluster down") << QByteArray("CLUSTERDOWN The cluster is down");
}

void LockVerifierTest::aRefusalMakesItStale()
{
    QFETCH(QByteArray, refusal);
    const QByteArray held = "$5\r\ntoken\r\n";
    const QByteArray refused = '-' + refusal + "\r\n";
    ScriptedServer server;
    ScriptedServer::Script script = ScriptedServer::handshake();
    script.expect("OBJECT IDLETIME").send(":0\r\n");
    for (const auto& [value, ttl] : { std::pair(held, QByteArray(":60000\r\n")), std::pair(refused, refused),
             std::pair(held, QByteArray(":50000\r\n")) })
        script.expect("GETRANGE").send(value).expect("PTTL").send(ttl);
    server.addConnection(script);
    Connection connection(server.spec(), openGate(true));
    connection.open();
    QTRY_VERIFY(connection.isReady());

    const Clock& clock = SystemClock::instance();
    LockTracker tracker(clock, { false, true, {}, true, true });
    WatchOptions options;
    options.matches = { "*" };
    options.follow = false;
    LockVerifier verifier(connection, clock, tracker, options);
    QList<Error> failures;
    connect(&verifier, &LockVerifier::readFailed, this, [&failures](const Error& error) { failures += error; });
    verifier.start();
    const auto state = [&tracker] {
        const LockStore::Slot* lock = tracker.store().find(0, "lock:a");
        return lock ? std::optional(lock->record().state) : std::nullopt;
    };
    verifier.verifyKeys({ "lock:a" });
    QTRY_COMPARE(state(), LockState::Held);
    verifier.verifyKeys({ "lock:a" });
    QTRY_COMPARE(state(), LockState::Stale);
    QCOMPARE(failures.size(), 1);
    QCOMPARE(failures.first().kind, ErrorKind::Loading);
    QCOMPARE(failures.first().serverCode, refusal.left(refusal.indexOf(' ')));
    verifier.verifyKeys({ "lock:a" });
    QTRY_COMPARE(state(), LockState::Held);
    QCOMPARE(server.surprises(), QList<QByteArray>());
}

QTEST_GUILESS_MAIN(LockVerifierTest)
#include "tst_lockverifier.moc"
