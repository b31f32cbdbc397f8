// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/assessmenttext.h"
#include "assessment/card/holdvalues.h"
#include "families/model/ownerhints.h"
#include "locks/evidence/contention.h"
#include "reports/diagnosis/lockchronicle.h"
#include "support/assessedlocks.h"
#include "support/tracedcapture.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

QByteArray namedThread(int process, int thread)
{
    return TracedCapture::uuid(process) + ':' + QByteArray::number(thread);
}

QString namedProcess(int process) { return QString::fromLatin1(TracedCapture::uuid(process).left(8)); }

/// Each pair is a connection and the process that holds a Redisson lock through it once.
TraceReport reportOfNamedHolds(const QList<std::pair<QByteArray, int>>& holds)
{
    TraceScope scope;
    scope.key = "lock:stock";
    TraceAnalysis analysis(scope);
    MonitorCapture capture;
    int thread = 0;
    for (const auto& [connection, process] : holds) {
        const QByteArray token = namedThread(process, ++thread);
        capture.redissonLock(connection, *scope.key, token, true);
        capture.wait(20);
        capture.redissonUnlock(connection, *scope.key, token);
    }

    analysis.addNode().feed(capture.take());
    return analysis.report();
}

/// A later hold of the process, on another key and in another thread.
const LockRecord& laterHoldOf(AssessedLocks& locks, int process)
{
    LockRecord& lock = locks.put("lock:later", namedThread(process, 45), 30'000);
    lock.type = KeyType::Hash;
    lock.family = FamilyRegistry::instance().byName("redisson");
    lock.extras.set(&LockExtras::owner, ownerText(FamilyRegistry::instance().ownerHints(lock.family, lock.token)));
    return locks.shown("lock:later");
}

} // namespace

class ClientNamesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void detailsAddToOneName();
    void laterHoldsShowTheHostOfTheirProcess();
    void aProxyIsNoHostOfAProcess();
    void lanesHaveTheNamesOfTheTable();
};

void ClientNamesTest::detailsAddToOneName()
{
    const TracedClient client { "[fd00::7]:51234", "worker", "Redisson", u"billing"_s, "45", {}, u"3f2a9c1b"_s };
    QCOMPARE(clientNameText(client, ClientDetail::Short), u"worker");
    QCOMPARE(clientNameText(client, ClientDetail::Process), u"billing/worker (fd00::7) · 3f2a9c1b");
    QCOMPARE(clientNameText(client), u"billing/worker ([fd00::7]:51234)");
    QCOMPARE(clientNameText(client, ClientDetail::Library), u"billing/worker ([fd00::7]:51234, Redisson, thread 45)");
}

void ClientNamesTest::laterHoldsShowTheHostOfTheirProcess()
{
    AssessedLocks first;
    const LockRecord before = laterHoldOf(first, 1);
    first.ledger.add(reportOfNamedHolds({ { "10.0.0.1:1", 1 }, { "10.0.0.1:2", 1 }, { "10.0.0.2:1", 2 } }));
    AssessedLocks next;
    next.continueFrom(first, 2min);

    for (AssessedLocks* locks : { &first, &next }) {
        const LockRecord lock = laterHoldOf(*locks, 1);
        QCOMPARE(cardHolderName(lock), u"10.0.0.1 · "_s + namedProcess(1) + u" · thread 45");

        // Verdicts, filters and JSON use only these.
        QVERIFY(!lock.extras->evidence);
        QCOMPARE(lock.extras->owner, before.extras->owner);
        QCOMPARE(holderName(lock), holderName(before));

        QVERIFY(laterHoldOf(*locks, 3).extras->tracedHost.isEmpty());
    }
}

void ClientNamesTest::aProxyIsNoHostOfAProcess()
{
    const QList<QList<std::pair<QByteArray, int>>> routes { { { "10.0.0.1:1", 1 }, { "10.0.0.2:1", 1 } },
        { { "10.0.0.1:1", 2 }, { "10.0.0.1:1", 3 }, { "10.0.0.1:2", 1 } }, { { "127.0.0.6:1", 1 } },
        { { "unix:/run/redis.sock", 1 } } };
    for (const auto& holds : routes) {
        AssessedLocks locks;
        locks.ledger.add(reportOfNamedHolds(holds));
        QCOMPARE(laterHoldOf(locks, 1).extras->tracedHost, QString());
    }

    // Two traces see the process at different addresses.
    AssessedLocks locks;
    for (const char* connection : { "10.0.0.1:1", "10.0.0.2:1", "10.0.0.2:1" })
        locks.ledger.add(reportOfNamedHolds({ { connection, 1 } }));
    QCOMPARE(laterHoldOf(locks, 1).extras->tracedHost, QString());
}

void ClientNamesTest::lanesHaveTheNamesOfTheTable()
{
    const TraceReport trace
        = reportOfNamedHolds({ { "10.0.0.1:1", 1 }, { "10.0.0.1:2", 2 }, { "10.0.0.1:3", 1 }, { "10.0.0.1:4", 2 } });
    QStringList rows;
    for (const ContentionClient& client : trace.contention->groups.constFirst().clients)
        rows += client.name();

    // The recording has an earlier hold of another thread.
    LockHistory history;
    history.locks = { { 0, 0, KeyType::Hash, "lock:stock", "redisson" } };
    HeldInterval held;
    held.holder = 1;
    held.isFromKnown = true;
    held.fromMs = history.firstMs = trace.startedMs - 2000;
    held.untilMs = history.lastMs = trace.startedMs - 1000;
    held.ended = HoldEnd::Released;
    history.intervals.push_back(held);
    history.owners.insert(1, { { "uuid", QString::fromLatin1(TracedCapture::uuid(1)) }, { "thread", u"45"_s } });

    ChronicleSources sources { .history = &history, .trace = &trace };
    sources.selection.key = "lock:stock";
    const LockChronicle chronicle = lockChronicle(sources);
    QStringList lanes;
    for (const StoryLane& lane : chronicle.lanes)
        lanes += lane.party.name;

    rows.sort();
    lanes.sort();
    QCOMPARE(rows.size(), 2);
    QCOMPARE(lanes, rows);
}

QTEST_GUILESS_MAIN(ClientNamesTest)
#include "tst_clientnames.moc"
