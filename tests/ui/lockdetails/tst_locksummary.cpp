// SPDX-License-Identifier: GPL-3.0-or-later
#include "lockdetails/locksummary.h"

#include "common/locktext.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

/// What the details answer first: is the holder alive, and what follows from that.
class LockSummaryTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theBestEvidenceCounts();
    void onlyFaultsAreRed();
    void theAdviceFits();
    void unknownNeverReadsAsHealthy();

private:
    [[nodiscard]] LockRecord lock() const;
    [[nodiscard]] LockRecord renewed(quint16 overdue) const;

    const SteadyTime m_now { 5000s };
};

LockRecord LockSummaryTest::lock() const
{
    LockRecord record;
    record.key = "lock:a";
    record.token = "worker-7";
    record.confidence = 1;
    record.lease = 30s;
    record.deadline = m_now + 1s; // short is no fault
    record.firstSeen = record.verifiedAt = m_now - 60s;
    return record;
}

LockRecord LockSummaryTest::renewed(quint16 overdue) const
{
    LockRecord record = lock();
    RenewalRhythm rhythm;
    rhythm.periodMs = 10'000;
    rhythm.lastBeat = m_now - 3s;
    rhythm.overdue = overdue;
    record.extras.set(&LockExtras::rhythm, std::make_shared<const RenewalRhythm>(rhythm));
    return record;
}

void LockSummaryTest::theBestEvidenceCounts()
{
    QVERIFY(holderLifeText(lock(), m_now).startsWith(QStringLiteral("Unknown")));
    QVERIFY(holderLifeText(renewed(0), m_now)
                .startsWith(QStringLiteral("The holder is alive: it renewed the lock 3.0 s ago")));
    QVERIFY(holderLifeText(renewed(2), m_now)
                .startsWith(QStringLiteral("The holder may be dead: it renewed the lock every")));
    LockDoubts doubts;
    doubts.link = HolderLink::Gone;
    doubts.lastConnected = m_now - 8s;
    doubts.goneSince = m_now - 6s;
    LockRecord gone = lock();
    gone.extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(doubts));
    QVERIFY(
        holderLifeText(gone, m_now).startsWith(QStringLiteral("The holder may be dead: its connection was last seen")));
    // Whoever renews since then is alive, on whatever connection.
    gone.extras.set(&LockExtras::rhythm, renewed(0).extras->rhythm);
    QVERIFY(holderLifeText(gone, m_now).startsWith(QStringLiteral("The holder is alive")));
}

void LockSummaryTest::onlyFaultsAreRed()
{
    QCOMPARE(lockTone(lock()), Tone::Info);
    QCOMPARE(lockStanding(lock()).word, QStringLiteral("held"));
    LockRecord due = lock();
    due.state = LockState::Due;
    QCOMPARE(lockTone(due), Tone::Info);
    LockRecord endless = lock();
    endless.deadline = noDeadline;
    endless.state = LockState::NoTtl;
    QCOMPARE(lockTone(endless), Tone::Danger);
    QCOMPARE(lockStanding(endless).word, QStringLiteral("no TTL"));
    QCOMPARE(lockStanding(renewed(2)).word, QStringLiteral("renewals missing"));
    LockRecord stale = endless;
    stale.state = LockState::Stale;
    QCOMPARE(lockTone(stale), Tone::Neutral);
}

void LockSummaryTest::theAdviceFits()
{
    QCOMPARE(lockAdvice(renewed(0), m_now, false), LockAdvice::HolderIsActive);
    QCOMPARE(lockAdvice(renewed(2), m_now, false), LockAdvice::CheckHolder);
    LockRecord endless = lock();
    endless.deadline = noDeadline;
    endless.state = LockState::NoTtl;
    QCOMPARE(lockAdvice(endless, m_now, false), LockAdvice::CheckHolder);
    LockRecord contended = renewed(0);
    contended.extras.set(&LockExtras::waiters, 3);
    QCOMPARE(lockAdvice(contended, m_now, false), LockAdvice::Trace);
    QCOMPARE(lockAdvice(contended, m_now, true), LockAdvice::ReadTrace);
    LockRecord minority = renewed(0);
    minority.state = LockState::Minority;
    QCOMPARE(lockAdvice(minority, m_now, false), LockAdvice::NoQuorum);
}

void LockSummaryTest::unknownNeverReadsAsHealthy()
{
    QCOMPARE(lockAdvice(lock(), m_now, false), LockAdvice::Trace);
    LockRecord unconfirmed = renewed(0);
    unconfirmed.state = LockState::Stale;
    QCOMPARE(holderLife(unconfirmed, m_now), HolderLife::Unknown);
    QCOMPARE(holderLifeText(unconfirmed, m_now + 1h), holderLifeText(unconfirmed, m_now));
    // One renewal has no interval, so it can never become overdue.
    RenewalRhythm once;
    once.lastBeat = m_now;
    LockRecord renewedOnce = lock();
    renewedOnce.extras.set(&LockExtras::rhythm, std::make_shared<const RenewalRhythm>(once));
    QCOMPARE(holderLife(renewedOnce, m_now + 1s), HolderLife::Alive);
    QCOMPARE(holderLife(renewedOnce, m_now + 1h), HolderLife::Unknown);
    QCOMPARE(lockAdvice(renewedOnce, m_now + 1h, false), LockAdvice::Trace);
}

QTEST_MAIN(LockSummaryTest)
#include "tst_locksummary.moc"
