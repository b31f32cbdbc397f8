// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/holdage.h"
#include "assessment/thresholds.h"
#include "deployment/livedeployment.h"
#include "deployment/memory/lockmemory.h"
#include "deployment/problemkeeper.h"
#include "families/familyregistry.h"
#include "operations/inspect/inspectionrecord.h"
#include "reports/impactcard.h"
#include "support/sharedsteppedclock.h"
#include "support/testsupport.h"

#include <QTemporaryDir>

using namespace lockscope;
using namespace std::chrono_literals;

/// LockMemory and ProblemKeeper, with their files and threads, in virtual time.
class MemoryClockTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anAgeOutlastsItsCommand_data();
    void anAgeOutlastsItsCommand();
    void aReadHasTheAgeThatATraceProves();
    void evidenceDoesNotProveADoubtedAge_data();
    void evidenceDoesNotProveADoubtedAge();
    void aLockWithoutTtlBecomesAProblem();

private:
    /// A read of the lock at this moment. `ttl` is negative for none.
    [[nodiscard]] LockInspection inspection(Milliseconds ttl, std::chrono::seconds idle) const;
    /// The age that a new command shows for this read, in whole minutes; -1 if its memory does not load, and -2 if its
    /// card and its JSON disagree. The command has just run `trace`, unless that is null.
    [[nodiscard]] qint64 minutesShown(const LockInspection& seen, TraceReport* trace = nullptr);
    /// A trace that ends now, and has seen the lock held throughout.
    [[nodiscard]] TraceReport traceOf(const LockInspection& seen, Milliseconds length) const;

    SharedSteppedClock m_clock;
    LockCard m_card; ///< of the latest minutesShown()
};

LockInspection MemoryClockTest::inspection(Milliseconds ttl, std::chrono::seconds idle) const
{
    LockInspection seen;
    seen.exists = seen.held = seen.hasToken = true;
    seen.key = "lock:report";
    seen.type = "string";
    seen.token = "8c1c2d1e9a7b4c38b1d6e4f2a9c07722";
    seen.family = FamilyRegistry::instance().byName("plain");
    seen.confidence = 1;
    seen.database = 0;

    seen.at = m_clock.now();
    seen.ttlMs = ttl.count();
    seen.idleSeconds = qint32(idle.count());
    seen.heldMs = Milliseconds(idle).count();
    seen.heldBound = HeldBound::AtLeast;
    return seen;
}

TraceReport MemoryClockTest::traceOf(const LockInspection& seen, Milliseconds length) const
{
    TraceReport trace;
    trace.isFinal = true;
    trace.durationMs = length.count();
    trace.startedMs = m_clock.wallNow().toMSecsSinceEpoch() - trace.durationMs;
    TracedLock& traced = trace.locks.emplace_back();
    traced.key = seen.key;
    traced.database = seen.database;
    traced.state = TracedLock::State::Held;
    traced.heldMs = traced.observedMs = trace.durationMs;
    traced.tokenIds = { traceTokenId(seen.token) };
    if (seen.ttlMs >= 0)
        traced.ttlMs = seen.ttlMs;
    return trace;
}

qint64 MemoryClockTest::minutesShown(const LockInspection& seen, TraceReport* trace)
{
    // The address only names the files, because memory without a watch opens no connection.
    DeploymentOptions options;
    options.specs = { *parseConnectionUri(QStringLiteral("redis://orders.invalid")) };
    bool isLoaded = false;
    LockMemory memory(nullptr, options, m_clock);
    memory.whenLoaded([&isLoaded] { isLoaded = true; });
    if (!QTest::qWaitFor([&isLoaded] { return isLoaded; }, 60'000))
        return -1;

    ReleaseImpact impact;
    impact.seen = seen;
    impact.server = { .node = QStringLiteral("orders.invalid:6379"), .runId = QByteArray(40, 'a') };
    if (trace) {
        trace->servers = { impact.server };
        memory.evidence().add(*trace);
    }
    memory.apply(impact);

    const Milliseconds held(impact.seen.heldMs);
    m_card = impactCard(impact, {}).card;
    const QString onCard = m_card.fact(CardFact::HeldFor).text;
    const QString expected
        = held < 1s ? QStringLiteral("unknown") : QString(u' ' + holdAgeText({ held, HeldBound::Exact }));
    return onCard.contains(expected) ? held / 1min : -2;
}

void MemoryClockTest::anAgeOutlastsItsCommand_data()
{
    QTest::addColumn<int>("pauseMinutes");
    QTest::addColumn<bool>("isRenewed");
    QTest::addColumn<int>("expectedMinutes");
    QTest::newRow("same expiry after five hours") << 300 << false << 330;
    QTest::newRow("renewed within a minute") << 1 << true << 31;
    QTest::newRow("renewed within five hours") << 300 << true << 0;
}

void MemoryClockTest::anAgeOutlastsItsCommand()
{
    QFETCH(int, pauseMinutes);
    QFETCH(bool, isRenewed);
    QFETCH(int, expectedMinutes);
    const QTemporaryDir folder;
    qputenv("XDG_DATA_HOME", QFile::encodeName(folder.path()));
    const Milliseconds ttl = 10h;
    QCOMPARE(minutesShown(inspection(ttl, 30min + 30s)), 30);

    // A waiter has reset the idle time, so only memory knows the age.
    const std::chrono::minutes pause(pauseMinutes);
    m_clock.advance(pause);
    QCOMPARE(minutesShown(inspection(isRenewed ? ttl : ttl - pause, 0s)), expectedMinutes);
}

void MemoryClockTest::aReadHasTheAgeThatATraceProves()
{
    const QTemporaryDir folder;
    qputenv("XDG_DATA_HOME", QFile::encodeName(folder.path()));
    const LockInspection seen = inspection(10h, 0s);

    TraceReport trace = traceOf(seen, 5min);
    QCOMPARE(minutesShown(seen, &trace), 5);
}

void MemoryClockTest::evidenceDoesNotProveADoubtedAge_data()
{
    QTest::addColumn<int>("ttlMs");
    QTest::newRow("no TTL") << -1;
    QTest::newRow("renewed TTL") << 36'000'000;
}

void MemoryClockTest::evidenceDoesNotProveADoubtedAge()
{
    QFETCH(int, ttlMs);
    const QTemporaryDir folder;
    qputenv("XDG_DATA_HOME", QFile::encodeName(folder.path()));
    QCOMPARE(minutesShown(inspection(Milliseconds(ttlMs), 30min + 10s)), 30);

    m_clock.advance(20s);
    const LockInspection seen = inspection(Milliseconds(ttlMs), 0s);
    TraceReport trace = traceOf(seen, 10s);
    trace.locks.first().heldMs = Milliseconds(30min + 40s).count();
    QCOMPARE(minutesShown(seen, &trace), 30);
    QCOMPARE(m_card.fact(CardFact::HeldFor).certainty, ValueCertainty::Estimated);
    QCOMPARE(m_card.releaseCount, 0);
}

void MemoryClockTest::aLockWithoutTtlBecomesAProblem()
{
    const auto started = ProblemKeeper::start([] {}, m_clock);
    VERIFY_RESULT(started);
    ProblemKeeper& keeper = **started;

    LockRecord lock = recordOf(inspection(-1ms, 0s));
    lock.id = { 0, 1 };
    LockDelta scan;
    scan.reset = true;
    scan.changed.emplace_back(lock);
    scan.status.link = LinkState::Ready;
    scan.status.listening = ListenMode::Notifications;
    scan.status.completeness.complete = true;
    keeper.take(scan);
    keeper.update(1min);

    const auto warningsAfter = [this, &keeper](Milliseconds time) {
        for (const SteadyTime end = m_clock.now() + time; m_clock.now() < end;) {
            m_clock.advance(1s);
            keeper.update(1min);
        }
        return int(std::ranges::count(keeper.report()->problems, TraceSeverity::Warning, &Problem::severity));
    };
    QCOMPARE(warningsAfter(threshold::oldWithoutTtl - 5s), 0);
    QCOMPARE(warningsAfter(10s), 1);
    QCOMPARE(keeper.report()->takenAtMs, m_clock.wallNow().toMSecsSinceEpoch());
}

QTEST_GUILESS_MAIN(MemoryClockTest)
#include "tst_memoryclock.moc"
