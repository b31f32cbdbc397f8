// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/card/lockcard.h"
#include "common/locktext.h"
#include "families/familyregistry.h"
#include "locktable/lockcolumns.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

/// All steps of the card.
QString lockAdvice(const LockRecord& lock, SteadyTime now)
{
    const LockCard card = lockCard(lock, { .now = now });
    QString advice = card.next.text;
    for (const CardStep& step : card.furtherSteps)
        advice += u' ' + step.text;
    return advice;
}

} // namespace

/// What the details answer first: is the holder alive, and what follows from that.
class LockSummaryTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void showsTheVerdictOfTheCore();
    void onlyBlockingLocksAreRed();
    void theTableHasTheAgeOfTheProblem();
    void theAdviceFits();
    void unknownNeverReadsAsHealthy();
    void showsTheHolder();
    void aLongHoldIsNoSecondVerdict();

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
    record.family = FamilyRegistry::instance().byName("plain");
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

void LockSummaryTest::showsTheVerdictOfTheCore()
{
    // One late renewal, with most of the lease left, is no reason to doubt the holder.
    LockRecord late = renewed(1);
    late.lease = 60s;
    late.deadline = m_now + 57s;
    late.verifiedAt = m_now;
    QCOMPARE(lockTone(late), Tone::Info);
    QVERIFY(!lockAdvice(late, m_now).contains(u"stuck"));
    for (LockRecord record : { lock(), renewed(0), late, renewed(2) }) {
        record.verifiedAt = m_now; // the list judges a lock as of its latest evidence
        QCOMPARE(lockCard(record, { .now = m_now }).verdict.toLower(), lockStanding(record));
    }
}

void LockSummaryTest::onlyBlockingLocksAreRed()
{
    QCOMPARE(lockTone(lock()), Tone::Info);
    QCOMPARE(lockStanding(lock()), QStringLiteral("held"));
    LockRecord due = lock();
    due.state = LockState::Due;
    QCOMPARE(lockTone(due), Tone::Info);
    LockRecord endless = lock();
    endless.deadline = noDeadline;
    endless.state = LockState::NoTtl;
    QCOMPARE(lockTone(endless), Tone::Warning);
    QCOMPARE(lockStanding(endless), QStringLiteral("no TTL"));
    QCOMPARE(lockTone(renewed(2)), Tone::Warning);
    LockRecord blocking = lock();
    blocking.verifiedAt = m_now;
    blocking.extras.set(&LockExtras::waiters, 3);
    QCOMPARE(lockTone(blocking), Tone::Danger);
    QCOMPARE(lockStanding(blocking), QStringLiteral("blocking"));
    LockRecord stale = endless;
    stale.state = LockState::Stale;
    QCOMPARE(lockTone(stale), Tone::Neutral);
}

void LockSummaryTest::theTableHasTheAgeOfTheProblem()
{
    LockRecord record;
    record.firstSeen = record.verifiedAt = m_now - 1min;
    record.deadline = m_now + 1min;
    HoldEvidence stored;
    stored.heldSince = m_now - 14min;
    record.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(stored));
    QCOMPARE(lockCellText(record, LockColumn::Held, m_now), QStringLiteral("≥ 14 m 00 s"));
    QCOMPARE(heldText(record, m_now), QStringLiteral("at least 14 m 00 s"));
}

void LockSummaryTest::theAdviceFits()
{
    QCOMPARE(lockAdvice(renewed(0), m_now), QString());
    QVERIFY(lockAdvice(renewed(2), m_now).contains(u"release the lock"));
    LockRecord immortal = lock();
    immortal.token = "1"; // which a release command cannot tell from the next holder's
    immortal.deadline = noDeadline;
    immortal.state = LockState::NoTtl;
    immortal.firstSeen = immortal.acquiredAt = m_now - 1h;
    const QString advice = lockAdvice(immortal, m_now);
    QVERIFY2(advice.contains(u"release the lock") && !advice.contains(u"command"), qPrintable(advice));
    LockRecord contended = renewed(0);
    contended.extras.set(&LockExtras::waiters, 3);
    QVERIFY(lockAdvice(contended, m_now).contains(u"second worker"));
    LockRecord minority = renewed(0);
    minority.state = LockState::Minority;
    QVERIFY(lockAdvice(minority, m_now).startsWith(u"Too few masters"));
}

void LockSummaryTest::unknownNeverReadsAsHealthy()
{
    QVERIFY(lockAdvice(lock(), m_now).startsWith(u"Diagnose the lock"));
    LockRecord unconfirmed = renewed(0);
    unconfirmed.state = LockState::Stale;
    QVERIFY(lockAdvice(unconfirmed, m_now).startsWith(u"This is the last known state"));
    // One renewal has no interval, so it can never become overdue.
    RenewalRhythm once;
    once.lastBeat = m_now;
    LockRecord renewedOnce = lock();
    renewedOnce.extras.set(&LockExtras::rhythm, std::make_shared<const RenewalRhythm>(once));
    QCOMPARE(lockAdvice(renewedOnce, m_now + 500ms), QString());
    QVERIFY(lockAdvice(renewedOnce, m_now + 1h).startsWith(u"Diagnose the lock"));
}

void LockSummaryTest::showsTheHolder()
{
    LockRecord record = lock();
    QCOMPARE(lockCard(record, { .now = m_now }).fact(CardFact::Holder).text, QStringLiteral("unknown"));
    record.extras.set(&LockExtras::owner, QStringLiteral("billing-1"));
    QCOMPARE(lockCard(record, { .now = m_now }).fact(CardFact::Holder).text, QStringLiteral("billing-1"));
}

void LockSummaryTest::aLongHoldIsNoSecondVerdict()
{
    LockRecord old = lock();
    LockDoubts doubts;
    doubts.usualHoldMs = 4200;
    doubts.holdFactorLog2 = 3;
    old.extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(doubts));
    QVERIFY(!suspicionsOf(old).empty() && suspicionsOf(old).front().kind == SuspicionKind::HeldLong);
    QCOMPARE(lockStanding(old), QStringLiteral("possibly stuck"));
}

QTEST_MAIN(LockSummaryTest)
#include "tst_locksummary.moc"
