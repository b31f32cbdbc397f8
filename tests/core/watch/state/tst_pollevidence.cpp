// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/pollevidence.h"

#include "support/testseed.h"
#include "support/testsupport.h"
#include "watch/state/idleclock.h"

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

/// One key on a server whose idle clock has a random phase and is refreshed ten times a second.
class SimulatedKey {
public:
    explicit SimulatedKey(QRandomGenerator& random)
        : m_random(random)
        , m_phaseMs(random.bounded(1000))
        , m_roundTripMs(random.bounded(200))
        , m_accessSecond(second())
        , m_evidence(now(), true)
    {
    }
    [[nodiscard]] const PollEvidence& evidence() const { return m_evidence; }
    void setMayBeLockscope(bool may) { m_mayBeLockscope = may; }

    /// Samples twice a second. An interval of 0 means never. Returns when the lock was first polled, or `duration`.
    Milliseconds run(Milliseconds duration, Milliseconds pollInterval, Milliseconds renewalInterval)
    {
        const qint64 offsetMs = m_random.bounded(10'000) * 10LL;
        Milliseconds polledAfter = duration;
        for (qint64 ms = 10; ms < duration.count(); ms += 10) {
            m_ms += 10;
            if (pollInterval > 0ms && (ms + offsetMs) % pollInterval.count() == 0)
                m_accessSecond = second();
            if (renewalInterval > 0ms && ms % renewalInterval.count() == 0) {
                m_accessSecond = second();
                m_evidence.noteOwnAccess(now() + Milliseconds(m_roundTripMs / 2));
            }
            if (ms % 500 == 0)
                sample();
            if (m_evidence.isPolled())
                polledAfter = std::min(polledAfter, Milliseconds(ms));
        }
        return polledAfter;
    }

private:
    [[nodiscard]] SteadyTime now() const { return SteadyTime(Milliseconds(m_ms)); }
    [[nodiscard]] qint64 second() const { return (m_ms / 100 * 100 + m_phaseMs) / 1000; }
    void sample()
    {
        const Milliseconds half(m_roundTripMs / 2);
        m_evidence.noteIdleTime(now() - half, now() + half, second() - m_accessSecond);
        m_evidence.attribute(m_mayBeLockscope, 3);
        m_evidence.expire(now());
    }

    QRandomGenerator& m_random;
    const int m_phaseMs;
    const int m_roundTripMs;
    qint64 m_ms = 1'000'000;
    qint64 m_accessSecond;
    PollEvidence m_evidence;
    bool m_mayBeLockscope = false;
};

} // namespace

class PollEvidenceTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { m_random.seed(testSeed()); }
    void pollingIsFoundInTimeAndEnds();
    void renewalsAreNoPolling();
    void pollingIsFoundBetweenRenewals();
    void doubtfulAccessesLeaveItUnknown();
    void anUnderstatedOldIdleTimeIsNoAccess();
    void aBackgroundSaveIsNoSilence();
    void renewalsDoNotPostponeSamples();
    void twoSamplesEncloseAnAccess();
    void theIdleClockNeverOverstatesItsPrecision();

private:
    QRandomGenerator m_random;
};

void PollEvidenceTest::pollingIsFoundInTimeAndEnds()
{
    for (int round = 0; round < 300; ++round) {
        const Milliseconds interval(10 * (1 + m_random.bounded(round % 2 == 0 ? 200 : 1000)));
        SimulatedKey key(m_random);
        const Milliseconds found = key.run(60s, interval, 0ms);
        QVERIFY2(found <= (interval <= 2s ? 6500ms : 25s), qPrintable(QString::number(interval.count())));
        QVERIFY(key.evidence().isPolled());
        QVERIFY(key.evidence().lastAccess() - key.evidence().firstAccess() >= 30s); // without an interruption
        key.run(30s, 0ms, 0ms);
        QVERIFY(!key.evidence().isPolled());
        QVERIFY(key.evidence().isQuiet());
    }
}

void PollEvidenceTest::renewalsAreNoPolling()
{
    for (int round = 0; round < 300; ++round) {
        const Milliseconds interval(10 * m_random.bounded(1500));
        SimulatedKey key(m_random);
        QCOMPARE(key.run(90s, 0ms, interval).count(), 90'000);
        QVERIFY(key.evidence().isQuiet() || interval < 4s);
    }
}

void PollEvidenceTest::pollingIsFoundBetweenRenewals()
{
    for (int round = 0; round < 100; ++round)
        QVERIFY(SimulatedKey(m_random).run(30s, 200ms, Milliseconds(10 * (300 + m_random.bounded(1200)))) <= 10s);
}

void PollEvidenceTest::doubtfulAccessesLeaveItUnknown()
{
    SimulatedKey key(m_random);
    key.setMayBeLockscope(true);
    QCOMPARE(key.run(60s, 1500ms, 0ms).count(), 60'000);
    QVERIFY(!key.evidence().isQuiet());
}

void PollEvidenceTest::anUnderstatedOldIdleTimeIsNoAccess()
{
    const SteadyTime start(1h);
    PollEvidence evidence(start, true);
    evidence.noteIdleTime(start + 20s, start + 20s, 20);
    evidence.noteIdleTime(start + 22s, start + 22s, 20); // the server's clock has stalled
    QVERIFY(!evidence.unattributed());
}

void PollEvidenceTest::aBackgroundSaveIsNoSilence()
{
    const SteadyTime start(1h);
    PollEvidence evidence(start, false);
    evidence.assumePolled(start, start);
    for (auto elapsed = 2s; elapsed <= 2min; elapsed += 2s) {
        evidence.noteUnobservedUntil(start + elapsed - 1s);
        evidence.noteIdleTime(start + elapsed, start + elapsed, elapsed.count());
        evidence.expire(start + elapsed);
        QVERIFY(!evidence.isQuiet());
        QCOMPARE(evidence.isPolled(), elapsed <= 1min);
    }
    evidence.noteIdleTime(start + 135s, start + 135s, 135);
    QVERIFY(evidence.isQuiet());
}

void PollEvidenceTest::renewalsDoNotPostponeSamples()
{
    const SteadyTime start(1h);
    PollEvidence evidence(start, false);
    evidence.noteOwnAccess(start + 3s);
    QCOMPARE(evidence.sampledAt(), start);
}

void PollEvidenceTest::twoSamplesEncloseAnAccess()
{
    const SteadyTime start(1h);
    PollEvidence evidence(start, false);
    evidence.noteIdleTime(start + 5600ms, start + 5600ms, 5, 600ms);
    evidence.noteIdleTime(start + 5830ms, start + 5830ms, 0, 830ms);
    QCOMPARE(evidence.unattributed().value_or(PollEvidence::Access()).earliest, start + 5600ms);
}

void PollEvidenceTest::theIdleClockNeverOverstatesItsPrecision()
{
    for (int round = 0; round < 10'000; ++round) {
        const SteadyTime now(1h);
        const int errorMs = m_random.bounded(60);
        const qint64 serverMs = 1'800'000'000'000 + m_random.bounded(1000);
        const IdleClock clock(now, serverMs + m_random.bounded(-errorMs, errorMs + 1), Milliseconds(errorMs));
        const Milliseconds anyTime(m_random.bounded(3000));
        const qint64 tickMs = (serverMs + anyTime.count() - m_random.bounded(200)) / 1000 * 1000;
        QVERIFY(serverMs + (anyTime - clock.precisionAt(now + anyTime)).count() <= tickMs);
        const SteadyTime opened = now + clock.untilBeforeTick(now, 90ms);
        const SteadyTime sampled = opened + clock.untilAfterTick(90ms);
        QVERIFY(sampled - clock.precisionAt(sampled) >= opened + Milliseconds(90 + 2 * errorMs));
    }
}

QTEST_GUILESS_MAIN(PollEvidenceTest)
#include "tst_pollevidence.moc"
