// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/card/lockcard.h"
#include "base/text/bytetext.h"
#include "common/widgets/bytesview.h"
#include "common/widgets/messagestrip.h"
#include "families/familyregistry.h"
#include "operations/releaseheading.h"
#include "operations/targetcard.h"
#include "support/testsupport.h"
#include "ui/onscreen.h"

#include <QLabel>
#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

/// What the release dialog tells of one lock.
class TargetCardTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void factsStandInColumns();
    void waitersOfAnUnknownFamilyAreSaid();
    void whatWasShownBeforeIsGone();
    void theHolderLivesAsTheTableSays();
    void everyMasterIsTold();
    void anotherLockIsShownWhole();
    void dangerAndTheWayRoundItAreSaid();
    void whatIsOverCountsNoMore();
    void aBriefCardKeepsEveryWarning();
    void unconfirmedWaitersAreOnlyPossiblyBlocked();
    void nobodyIsToldToProceedUnderAWarning();

private:
    static ReleaseCandidate candidate(const QByteArray& family);
    static QString valueOf(const QWidget& card, const QString& subject);
};

ReleaseCandidate TargetCardTest::candidate(const QByteArray& family)
{
    ReleaseCandidate candidate;
    candidate.seen.key = "lock:a";
    candidate.seen.token = "token-a";
    candidate.seen.firstSeen = SystemClock::instance().now();
    candidate.seen.deadline = SystemClock::instance().now() + 60s;
    candidate.look = ReleaseCandidate::Look::Same;
    candidate.found.exists = true;
    candidate.found.hasToken = true;
    candidate.found.token = "token-a";
    candidate.found.ttlMs = 60000;
    candidate.found.at = SystemClock::instance().now();
    candidate.found.family = family.isEmpty() ? FamilyId::None : FamilyRegistry::instance().byName(family);
    candidate.impact = ReleaseImpact();
    candidate.impact->seen = candidate.found;
    return candidate;
}

/// Beside this visible label.
QString TargetCardTest::valueOf(const QWidget& card, const QString& subject)
{
    for (const QLabel* label : card.findChildren<QLabel*>()) {
        if (label->text() == subject && label->isVisibleTo(&card))
            return qobject_cast<QLabel*>(label->buddy())->text();
    }
    return {};
}

void TargetCardTest::factsStandInColumns()
{
    TargetCard card(candidate("plain"));
    card.resize(680, card.heightForWidth(680));
    card.setVisible(true);
    QVERIFY(QTest::qWaitForWindowExposed(&card));
    QSet<int> left;
    QStringList subjects;
    for (const QLabel* label : card.findChildren<QLabel*>()) {
        if (!label->isVisible() || label->accessibleName().isEmpty() || label->text().isEmpty())
            continue;
        left += label->mapTo(&card, QPoint()).x();
        subjects += label->accessibleName();
    }
    QVERIFY2(subjects.contains(QStringLiteral("Fencing")), qPrintable(subjects.join(QLatin1Char(','))));
    QVERIFY(subjects.size() >= 3);
    for (const char* row : { "verdict", "holder", "waiters", "heldFor" })
        left += card.findChild<QLabel*>(QLatin1StringView(row))->mapTo(&card, QPoint()).x();
    QCOMPARE(left.size(), 1);
}

void TargetCardTest::waitersOfAnUnknownFamilyAreSaid()
{
    const TargetCard card(candidate({}));
    QCOMPARE(valueOf(card, QStringLiteral("Waiters")), QStringLiteral("unknown"));
}

void TargetCardTest::theHolderLivesAsTheTableSays()
{
    const auto lifeOf
        = [](const ReleaseCandidate& seen) { return valueOf(TargetCard(seen), QStringLiteral("Holder")); };
    ReleaseCandidate seen = candidate("plain");
    QCOMPARE(lifeOf(seen), QStringLiteral("unknown"));
    RenewalRhythm rhythm;
    rhythm.periodMs = 10'000;
    rhythm.overdue = 2;
    rhythm.lastBeat = SystemClock::instance().now() - 30s;
    seen.seen.extras.set(&LockExtras::rhythm, std::make_shared<const RenewalRhythm>(rhythm));
    const SteadyTime now = seen.seen.verifiedAt = seen.found.at = SystemClock::instance().now();
    QCOMPARE(lifeOf(seen), lockCard(seen.seen, { .now = now }).fact(CardFact::Holder).line());
    QVERIFY2(lifeOf(seen).contains(QStringLiteral("stopped renewing")), qPrintable(lifeOf(seen)));
    // Renewed while somebody looks: that counts more than what was missed before.
    seen.seen.deadline = SystemClock::instance().now() + 5s;
    QVERIFY2(lifeOf(seen).contains(QStringLiteral("alive; renewed")), qPrintable(lifeOf(seen)));
}

void TargetCardTest::whatWasShownBeforeIsGone()
{
    TargetCard card(candidate("plain"));
    QVERIFY(visibleText(card).contains(QStringLiteral("Fencing\n")));
    ReleaseCandidate pending = candidate("plain");
    pending.impact.reset();
    pending.look = ReleaseCandidate::Look::Pending;
    card.show(pending, false);
    QVERIFY(!visibleText(card).contains(QStringLiteral("Fencing\n")));
    card.show(candidate("plain"), false);
    QVERIFY(visibleText(card).contains(QStringLiteral("Fencing\n")));
}

void TargetCardTest::dangerAndTheWayRoundItAreSaid()
{
    const TargetCard card(candidate("bull"));
    const QString text = visibleText(card);
    QVERIFY2(text.contains(QStringLiteral("fails permanently")), qPrintable(text));
    QVERIFY2(text.contains(QStringLiteral("Shorten the TTL")), qPrintable(text));
    QVERIFY(!visibleText(TargetCard(candidate("plain"))).contains(QStringLiteral("Danger")));
}

void TargetCardTest::everyMasterIsTold()
{
    ReleaseCandidate quorum = candidate("redlock");
    NodeLook other { QStringLiteral("c:6379"), true, true, "theirs", 1000, {} };
    quorum.found.nodes = { { QStringLiteral("a:6379"), true, true, "token-a", 60000, {} },
        { QStringLiteral("b:6379"), false, false, {}, -1, {} }, other,
        { QStringLiteral("d:6379"), false, false, {}, -1, makeError(ErrorKind::Connect) } };
    TargetCard card(quorum);
    const QString looked = visibleText(card);
    for (const char* line : { "a:6379: token-a, ", "b:6379: nothing", "c:6379: theirs, ", "d:6379: cannot connect" })
        QVERIFY2(looked.contains(QLatin1StringView(line)), qPrintable(looked));
    quorum.result = ForceReleaseResult();
    quorum.result->outcome = ReleaseOutcome::Released;
    quorum.result->nodes = { { QStringLiteral("a:6379"), ReleaseOutcome::Released, "token-a", {} },
        { QStringLiteral("b:6379"), ReleaseOutcome::AlreadyGone, {}, {} },
        { QStringLiteral("c:6379"), ReleaseOutcome::HolderChanged, "theirs", {} },
        { QStringLiteral("d:6379"), ReleaseOutcome::Refused, {}, makeError(ErrorKind::Connect) } };
    card.show(quorum, false);
    const QString told = visibleText(card);
    for (const char* line : { "a:6379: released", "b:6379: already gone", "c:6379: skipped: different holder (theirs)",
             "d:6379: refused: cannot connect" })
        QVERIFY2(told.contains(QLatin1StringView(line)), qPrintable(told));
}

void TargetCardTest::anotherLockIsShownWhole()
{
    TargetCard card(candidate("plain"));
    QVERIFY(visibleText(card).contains(u"Token\n"));
    QCOMPARE(valueOf(card, QStringLiteral("Holder")), QStringLiteral("unknown"));
    QVERIFY(!visibleText(card).contains(QStringLiteral("Database")));
    ReleaseCandidate other = candidate("plain");
    other.seen.key = "lock:b";
    other.seen.token = "token-b";
    other.seen.extras.set(&LockExtras::owner, QStringLiteral("worker-7:77"));
    other.seen.database = 3;
    other.namesDatabase = true;
    card.show(other, false);
    QStringList shown;
    for (const BytesView* view : card.findChildren<BytesView*>())
        shown += view->toPlainText();
    QCOMPARE(shown, QStringList({ QStringLiteral("lock:b"), QStringLiteral("token-b") }));
    QVERIFY(visibleText(card).contains(tokenFingerprint("token-b")));
    QCOMPARE(valueOf(card, QStringLiteral("Holder")), QStringLiteral("worker-7:77"));
    QCOMPARE(valueOf(card, QStringLiteral("Database")), QStringLiteral("3"));
    card.show(candidate("plain"), false);
    QVERIFY(!visibleText(card).contains(QStringLiteral("worker-7:77")));
}

void TargetCardTest::whatIsOverCountsNoMore()
{
    ReleaseCandidate lock = candidate("plain");
    TargetCard card(lock);
    QVERIFY(valueOf(card, QStringLiteral("TTL")) != QStringLiteral("no longer held by this holder"));
    for (const auto look : { ReleaseCandidate::Look::Gone, ReleaseCandidate::Look::HolderChanged }) {
        lock.look = look;
        card.show(lock, false);
        QCOMPARE(valueOf(card, QStringLiteral("TTL")), QStringLiteral("no longer held by this holder"));
        lock.look = ReleaseCandidate::Look::Same; // taken again with the same token
        card.show(lock, false);
        QVERIFY(valueOf(card, QStringLiteral("TTL")) != QStringLiteral("no longer held by this holder"));
    }
    // After the act nobody follows it.
    lock.result = ForceReleaseResult();
    for (const auto outcome : { ReleaseOutcome::Released, ReleaseOutcome::Refused, ReleaseOutcome::OutcomeUnknown }) {
        lock.result->outcome = outcome;
        card.show(lock, false);
        QCOMPARE(valueOf(card, QStringLiteral("TTL")), QString());
    }
}

void TargetCardTest::aBriefCardKeepsEveryWarning()
{
    ReleaseCandidate lock = candidate("bull");
    ClientSeen client;
    client.address = "10.0.0.7:4000";
    lock.impact->evidence = { HolderEvidence::Verdict::Connected, 4, { client } };
    TargetCard card(lock);
    card.setBrief(true);

    const QString text = visibleText(card);
    QVERIFY2(text.contains(u"10.0.0.7:4000") && text.contains(u"fails permanently"), qPrintable(text));
    QVERIFY2(!text.contains(u"Fencing"), qPrintable(text));
}

void TargetCardTest::unconfirmedWaitersAreOnlyPossiblyBlocked()
{
    const SteadyTime now = SystemClock::instance().now();
    ReleaseCandidate lock = candidate("plain");
    lock.seen.family = lock.found.family;
    lock.seen.confidence = 1;
    lock.seen.acquiredAt = lock.seen.firstSeen = now - 20min;
    lock.seen.verifiedAt = now;
    RenewalRhythm rhythm;
    rhythm.periodMs = 10'000;
    rhythm.lastBeat = now;
    lock.seen.extras.set(&LockExtras::rhythm, std::make_shared<const RenewalRhythm>(rhythm));
    LockDoubts doubts;
    doubts.polledSince = now - 10min;
    doubts.lastPolled = now;
    lock.seen.extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(doubts));

    TargetCard card(lock);
    card.setBrief(true);
    QCOMPARE(valueOf(card, QStringLiteral("Verdict")), QStringLiteral("Possibly blocking"));
}

void TargetCardTest::nobodyIsToldToProceedUnderAWarning()
{
    const SteadyTime now = SystemClock::instance().now();
    ReleaseCandidate dead = candidate("plain");
    dead.seen.family = dead.found.family;
    dead.seen.confidence = 1;
    dead.seen.hasToken = true;
    dead.seen.acquiredAt = dead.seen.firstSeen = now - 20min;
    dead.seen.verifiedAt = now;
    HoldEvidence evidence;
    evidence.isHolderGone = true;
    dead.seen.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(evidence));
    ReleaseReview review({ dead.seen });
    review.setImpact(0, *dead.impact);

    for (const bool isProduction : { false, true }) {
        ReleaseHeading heading({ QStringLiteral("db-1"), isProduction, {} }, review, nullptr);
        heading.refresh(review, ReleaseTally::of(review));
        QCOMPARE(heading.strip()->tone(), isProduction ? Tone::Danger : Tone::Info);
        QCOMPARE(visibleText(heading).contains(u"proceed"), !isProduction);
    }
}

QTEST_MAIN(TargetCardTest)
#include "tst_targetcard.moc"
