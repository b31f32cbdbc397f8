// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/assessmenttext.h"
#include "base/text/bytetext.h"
#include "common/widgets/bytesview.h"
#include "families/familyregistry.h"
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
    QVERIFY2(subjects.contains(QStringLiteral("Waiting")), qPrintable(subjects.join(QLatin1Char(','))));
    QVERIFY(subjects.size() >= 4);
    QCOMPARE(left.size(), 1);
}

void TargetCardTest::waitersOfAnUnknownFamilyAreSaid()
{
    const TargetCard card(candidate({}));
    const QString text = visibleText(card);
    QVERIFY2(text.contains(QStringLiteral("Unknown: the lock library was not recognized")), qPrintable(text));
    QVERIFY2(!text.contains(QStringLiteral("Unknown: \n")), qPrintable(text));
}

void TargetCardTest::theHolderLivesAsTheTableSays()
{
    const auto lifeOf = [](const ReleaseCandidate& seen) {
        const TargetCard card(seen);
        for (const QLabel* label : card.findChildren<QLabel*>()) {
            if (label->accessibleName() == QStringLiteral("Alive?"))
                return label->text();
        }
        return QString();
    };
    ReleaseCandidate seen = candidate("plain");
    QVERIFY2(lifeOf(seen).startsWith(QStringLiteral("Unknown")), qPrintable(lifeOf(seen)));
    RenewalRhythm rhythm;
    rhythm.periodMs = 10'000;
    rhythm.overdue = 2;
    rhythm.lastBeat = SystemClock::instance().now() - 30s;
    seen.seen.extras.set(&LockExtras::rhythm, std::make_shared<const RenewalRhythm>(rhythm));
    const SteadyTime now = seen.seen.verifiedAt = seen.found.at = SystemClock::instance().now();
    QCOMPARE(lifeOf(seen), livenessText(seen.seen, assess(seen.seen, now), now));
    QVERIFY2(lifeOf(seen).contains(QStringLiteral("30 s ago")), qPrintable(lifeOf(seen)));
    // Renewed while somebody looks: that counts more than what was missed before.
    seen.seen.deadline = SystemClock::instance().now() + 5s;
    QVERIFY2(lifeOf(seen).startsWith(QStringLiteral("The holder is alive: it renewed")), qPrintable(lifeOf(seen)));
}

void TargetCardTest::whatWasShownBeforeIsGone()
{
    TargetCard card(candidate("plain"));
    QVERIFY(visibleText(card).contains(QStringLiteral("Waiting:")));
    ReleaseCandidate pending = candidate("plain");
    pending.impact.reset();
    pending.look = ReleaseCandidate::Look::Pending;
    card.show(pending, false);
    QVERIFY(!visibleText(card).contains(QStringLiteral("Waiting:")));
    card.show(candidate("plain"), false);
    QVERIFY(visibleText(card).contains(QStringLiteral("Waiting:")));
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
    QVERIFY(visibleText(card).contains(u"Token:") && !visibleText(card).contains(u"Holder:"));
    QVERIFY(!visibleText(card).contains(QStringLiteral("Database:")));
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
    QCOMPARE(valueOf(card, QStringLiteral("Holder:")), QStringLiteral("worker-7:77"));
    QCOMPARE(valueOf(card, QStringLiteral("Database:")), QStringLiteral("3"));
    card.show(candidate("plain"), false);
    QVERIFY(!visibleText(card).contains(QStringLiteral("worker-7:77")));
}

void TargetCardTest::whatIsOverCountsNoMore()
{
    ReleaseCandidate lock = candidate("plain");
    TargetCard card(lock);
    QVERIFY(valueOf(card, QStringLiteral("Remaining:")) != QStringLiteral("no longer held by this holder"));
    for (const auto look : { ReleaseCandidate::Look::Gone, ReleaseCandidate::Look::HolderChanged }) {
        lock.look = look;
        card.show(lock, false);
        QCOMPARE(valueOf(card, QStringLiteral("Remaining:")), QStringLiteral("no longer held by this holder"));
        lock.look = ReleaseCandidate::Look::Same; // taken again with the same token
        card.show(lock, false);
        QVERIFY(valueOf(card, QStringLiteral("Remaining:")) != QStringLiteral("no longer held by this holder"));
    }
    // After the act nobody follows it.
    lock.result = ForceReleaseResult();
    for (const auto outcome : { ReleaseOutcome::Released, ReleaseOutcome::Refused, ReleaseOutcome::OutcomeUnknown }) {
        lock.result->outcome = outcome;
        card.show(lock, false);
        QCOMPARE(valueOf(card, QStringLiteral("Remaining:")), QString());
    }
}

QTEST_MAIN(TargetCardTest)
#include "tst_targetcard.moc"
