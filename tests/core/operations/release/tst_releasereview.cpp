// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/evidence/holdevidence.h"
#include "operations/release/releasereview.h"

#include "families/familyregistry.h"
#include "support/testsupport.h"

namespace lockscope {

class ReleaseReviewTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void pendingTargetsBlock();
    void onlyWhatIsAsSeenIsSent();
    void aChangedHolderNeedsAdoption();
    void aReturningHolderIsAnotherHold_data();
    void aReturningHolderIsAnotherHold();
    void anyTokenTakesAllThatExist();
    void atMostTen();
    void resultsFindTheirTargets();
    void equalNamesAreHandedBackApart();
    void allShownAreNobodyElse();
    void whatMayBeNoLockNeedsAYes();
    void applicationDataNeedsAYes();
    void aYesIsNotForWhatWasLeftOut();
    void aNameAloneIsNoEvidence();
    void theOtherKeysOfALockStayKnown();
    void whatIsKnownBelongsToItsHolder();
    void whatCountsIsRefused();
    void whatCannotComeBackNeedsAYes();
    void aKeyIsWhatTheFirstLookFinds();
    void aForecastIsNoOutcome();
    void anOldLookIsNotEnough();
    void oneConnectionIsClosedAtATime();
};

namespace {

LockRecord lock(const QByteArray& key, const QByteArray& token)
{
    LockRecord record;
    record.id = { 1, 1 };
    record.key = key;
    record.token = token;
    return record;
}

LockInspection found(const QByteArray& token)
{
    LockInspection inspection;
    inspection.exists = !token.isEmpty();
    inspection.hasToken = inspection.exists;
    inspection.token = token;
    return inspection;
}

} // namespace

void ReleaseReviewTest::pendingTargetsBlock()
{
    ReleaseReview review({ lock("lock:a", "1"), lock("lock:b", "2") });
    review.setLook(0, found("1"));
    QVERIFY(!review.allLooked());
    QVERIFY(!review.isReady(QStringLiteral("why")));
    review.setLook(1, found("2"));
    QVERIFY(review.isReady(QStringLiteral("why")));
    QVERIFY(!review.isReady(QStringLiteral("  \t ")));
}

void ReleaseReviewTest::equalNamesAreHandedBackApart()
{
    LockRecord first = lock("lock:a", "ours-0");
    LockRecord second = lock("lock:a", "ours-3");
    second.database = 3;
    ReleaseReview review({ first, second });
    review.setTakenOver(
        { { { 0, "lock:a" }, { "ours-0", "theirs-0", 1000 } }, { { 3, "lock:a" }, { "ours-3", "theirs-3", 2000 } } });
    ReleaseAct act;
    act.act = LockAct::HandBack;
    review.setAct(act);
    review.setLook(0, found("ours-0"));
    review.setLook(1, found("ours-3"));
    const QList<ForceReleaseTarget> targets = review.targets();
    QCOMPARE(targets.size(), 2);
    QCOMPARE(targets.at(0).newToken, QByteArray("theirs-0"));
    QCOMPARE(targets.at(1).newToken, QByteArray("theirs-3"));
    QCOMPARE(targets.at(1).ttlMs, 2000);
    ForceReleaseResult changed;
    changed.target = targets.at(1);
    changed.outcome = ReleaseOutcome::HolderChanged;
    review.replaceResults({ changed });
    QVERIFY(!review.at(0).result && review.at(1).result);
}

void ReleaseReviewTest::onlyWhatIsAsSeenIsSent()
{
    ReleaseReview review({ lock("same", "1"), lock("changed", "2"), lock("gone", "3"), lock("unread", "4") });
    review.setLook(0, found("1"));
    review.setLook(1, found("22"));
    review.setLook(2, found({}));
    review.setLook(3, fail(ErrorKind::Timeout));
    const QList<ForceReleaseTarget> targets = review.targets();
    QCOMPARE(targets.size(), 1);
    QCOMPARE(targets[0].key, QByteArray("same"));
    QCOMPARE(targets[0].expectedToken, QByteArray("1"));
    QVERIFY(!targets[0].anyToken);
}

void ReleaseReviewTest::aChangedHolderNeedsAdoption()
{
    ReleaseReview review({ lock("changed", "2") });
    review.setLook(0, found("22"));
    QVERIFY(!review.isReady(QStringLiteral("why")));
    review.adopt(0);
    QCOMPARE(review.targets().at(0).expectedToken, QByteArray("22"));
    review.setPending(0);
    QVERIFY(review.targets().isEmpty());
    review.setLook(0, found("22"));
    QCOMPARE(review.targets().at(0).expectedToken, QByteArray("22"));
    review.setLook(0, found("222"));
    QVERIFY(review.targets().isEmpty());
}

void ReleaseReviewTest::aReturningHolderIsAnotherHold_data()
{
    QTest::addColumn<QByteArray>("token");
    QTest::addColumn<QByteArray>("between"); // the token that a read finds in between
    QTest::addColumn<bool>("hasWatchSeenEnd");
    QTest::addColumn<bool>("isSameHold");

    const QByteArray process = "worker-3.example.com:4711";
    const QByteArray random = "9f8c1e52a7b34d60b1c7e0a45d2f6389";
    QTest::newRow("held throughout") << process << process << false << true;
    QTest::newRow("free in between") << process << QByteArray() << false << false;
    QTest::newRow("another holder in between") << process << random << false << false;
    QTest::newRow("back between two reads") << process << process << true << false;
    QTest::newRow("a random token") << random << QByteArray() << false << false;
    QTest::newRow("a random token between two reads") << random << random << true << false;
}

void ReleaseReviewTest::aReturningHolderIsAnotherHold()
{
    QFETCH(const QByteArray, token);
    QFETCH(const QByteArray, between);
    QFETCH(const bool, hasWatchSeenEnd);
    QFETCH(const bool, isSameHold);
    ReleaseReview review({ lock("lock:a", token) });
    review.setLook(0, found(token));
    review.setLook(0, found(between));
    if (hasWatchSeenEnd)
        review.noteEnded(0);

    review.setLook(0, found(token));
    QCOMPARE(review.targetCount(), isSameHold ? 1 : 0);

    review.adopt(0);
    review.setLook(0, found(token));
    QCOMPARE(review.targetCount(), 1);
}

void ReleaseReviewTest::anyTokenTakesAllThatExist()
{
    ReleaseReview review({ lock("same", "1"), lock("changed", "2"), lock("gone", "3") });
    review.setLook(0, found("1"));
    review.setLook(1, found("22"));
    review.setLook(2, found({}));
    review.setAnyToken(true);
    const QList<ForceReleaseTarget> targets = review.targets();
    QCOMPARE(targets.size(), 2);
    for (const ForceReleaseTarget& target : targets) {
        QVERIFY(target.anyToken);
        QVERIFY(target.expectedToken.isEmpty());
    }
}

void ReleaseReviewTest::atMostTen()
{
    QList<LockRecord> many;
    for (int i = 0; i < 25; ++i)
        many.append(lock(QByteArray::number(i), "t"));
    QCOMPARE(ReleaseReview(many).count(), 10);
}

void ReleaseReviewTest::resultsFindTheirTargets()
{
    ReleaseReview review({ lock("gone", "1"), lock("held", "2") });
    review.setLook(0, found({}));
    review.setLook(1, found("2"));
    ForceReleaseResult result;
    result.outcome = ReleaseOutcome::Released;
    review.setResults({ result });
    QVERIFY(!review.at(0).result);
    QVERIFY(review.at(1).result);
    QVERIFY(review.finished());
}

void ReleaseReviewTest::allShownAreNobodyElse()
{
    LockInspection readers = found("1");
    readers.holders = { { "1" }, { "2" } };
    ReleaseReview review = ReleaseReview::ofKeys({ { "lock:a", std::nullopt } });
    review.setAim(ReleaseAim::AllShown);
    review.setLook(0, readers);
    readers.holders = { { "2" }, { "3" } };
    readers.token = "2";
    review.setLook(0, readers);
    QByteArrayList tokens;
    for (const ForceReleaseTarget& target : review.targets()) {
        QVERIFY(!target.anyToken);
        tokens += target.expectedToken;
    }
    QCOMPARE(tokens, QByteArrayList({ "1", "2" }));
    QCOMPARE(review.targetCount(), 1);
    readers.holders = { { "3" } };
    readers.token = "3";
    review.setLook(0, readers);
    QVERIFY(review.targets().isEmpty());
}

void ReleaseReviewTest::whatMayBeNoLockNeedsAYes()
{
    LockRecord page = lock("page:7", "<html>");
    page.ownVerdict = Verdict::None;
    ReleaseReview review({ page });
    review.setLook(0, found("<html>"));
    QVERIFY(!review.isReady(QStringLiteral("why")));
    QCOMPARE(review.cautions(ReleaseCaution::MayBeNoLock).size(), 1);
    review.accept(ReleaseCaution::MayBeNoLock, true);
    QVERIFY(review.isReady(QStringLiteral("why")));
}

void ReleaseReviewTest::applicationDataNeedsAYes()
{
    LockRecord counter = lock("lock:quota", "17");
    counter.ownVerdict = Verdict::Lock;
    HoldEvidence evidence;
    evidence.holdsData = true;
    counter.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(evidence));
    ReleaseReview review({ counter });
    review.setLook(0, found("17"));
    QVERIFY(!review.isReady(QStringLiteral("why")));
    QVERIFY(review.cautionAt(0, ReleaseCaution::MayBeNoLock).contains(u"application data"));
}

void ReleaseReviewTest::aYesIsNotForWhatWasLeftOut()
{
    LockRecord page = lock("page:7", "<html>");
    page.ownVerdict = Verdict::None;
    ReleaseReview review({ page, page });
    for (qsizetype i = 0; i < review.count(); ++i)
        review.setLook(i, found("<html>"));
    review.setExcluded(1, true);
    review.accept(ReleaseCaution::MayBeNoLock, true);
    QVERIFY(!review.lacksYes());
    review.setExcluded(1, false);
    QVERIFY(review.lacksYes());
}

void ReleaseReviewTest::aNameAloneIsNoEvidence()
{
    LockInspection seen = found("worker-7");
    seen.type = "string";
    seen.family = FamilyRegistry::instance().byName("plain");
    seen.confidence = 0.7F;
    seen.ttlMs = 60'000;
    for (const char* key : { "foo", "lock:foo" }) {
        seen.key = key;
        ReleaseReview review = ReleaseReview::ofKeys({ { key, std::nullopt } });
        review.setLook(0, seen);
        QCOMPARE(review.cautions(ReleaseCaution::MayBeNoLock).isEmpty(), seen.key.startsWith("lock:"));
    }
}

void ReleaseReviewTest::theOtherKeysOfALockStayKnown()
{
    ReleaseImpact impact;
    impact.seen = found("1");
    impact.seen.together = { "lock:b" };
    ReleaseReview review({ lock("lock:a", "1") });
    review.setImpact(0, impact);
    review.setLook(0, found("1"));
    QCOMPARE(review.targets().size(), 1);
    review.includeOtherKeys(2);
    QCOMPARE(review.targets().size(), 2);
    QCOMPARE(review.targets().at(1).key, QByteArray("lock:b"));
    QCOMPARE(review.at(0).impact->seen.together, QByteArrayList { "lock:b" });
    review.setLook(0, found("2"));
    review.adopt(0);
    QCOMPARE(review.targets().size(), 1);
}

void ReleaseReviewTest::whatIsKnownBelongsToItsHolder()
{
    ReleaseImpact impact;
    impact.seen = found("2");
    ReleaseReview review({ lock("lock:a", "1") });
    review.setImpact(0, impact);
    review.setLook(0, found("2"));
    QVERIFY(review.at(0).impact); // else all of it would be read again at every look
    review.setLook(0, found("1"));
    QVERIFY(!review.at(0).impact);
}

void ReleaseReviewTest::whatCountsIsRefused()
{
    LockInspection permits = found("3");
    permits.noLock = QStringLiteral("free permits");
    ReleaseReview review({ lock("semaphore", "3") });
    review.setLook(0, permits);
    for (const ReleaseAim aim : { ReleaseAim::Shown, ReleaseAim::AllShown, ReleaseAim::Whoever }) {
        review.setAim(aim);
        QVERIFY(review.targets().isEmpty());
        QCOMPARE(review.forecast(0).outcome, ReleaseOutcome::Refused);
    }
}

void ReleaseReviewTest::whatCannotComeBackNeedsAYes()
{
    ReleaseImpact impact;
    impact.seen = found("1");
    impact.oldValue = OldValueState::TooLarge;
    ReleaseReview review({ lock("lock:a", "1") });
    review.setImpact(0, impact);
    QVERIFY(review.lacksYes());
    ReleaseAct gentler;
    gentler.act = LockAct::Shorten;
    gentler.ttlMs = 1000;
    review.setAct(gentler);
    QVERIFY(!review.lacksYes());
    review.setAct({});
    review.accept(ReleaseCaution::NoWayBack, true);
    QVERIFY(!review.lacksYes());
}

void ReleaseReviewTest::aKeyIsWhatTheFirstLookFinds()
{
    ReleaseReview any = ReleaseReview::ofKeys({ { "lock:a", std::nullopt } });
    any.setLook(0, found("1"));
    QCOMPARE(any.targets().value(0).expectedToken, QByteArray("1"));
    any.setLook(0, found("2"));
    QCOMPARE(any.forecast(0).outcome, ReleaseOutcome::HolderChanged);
    ReleaseReview expected = ReleaseReview::ofKeys({ { "lock:a", QByteArray("1") } });
    expected.setLook(0, found("2"));
    QCOMPARE(expected.forecast(0).outcome, ReleaseOutcome::HolderChanged);
}

void ReleaseReviewTest::aForecastIsNoOutcome()
{
    ReleaseReview review({ lock("lock:a", "1"), lock("lock:b", "2") });
    review.setLook(0, found("1"));
    review.setLook(1, found({}));
    QCOMPARE(review.expectedOutcomes().at(0).outcome, ReleaseOutcome::Released);
    QCOMPARE(review.outcomes().at(0).outcome, ReleaseOutcome::NotSent);
    QCOMPARE(review.outcomes().at(1).outcome, ReleaseOutcome::AlreadyGone);
}

void ReleaseReviewTest::anOldLookIsNotEnough()
{
    const SteadyTime now = SteadyTime() + std::chrono::hours(1);
    ReleaseReview review({ lock("lock:a", "1") });
    QVERIFY(review.at(0).isStale(now));
    LockInspection look = found("1");
    look.at = now;
    review.setLook(0, look);
    QVERIFY(!review.at(0).isStale(now + std::chrono::seconds(2)));
    QVERIFY(review.at(0).isStale(now + std::chrono::milliseconds(2001)));
    review.setLook(0, fail(ErrorKind::Timeout));
    QVERIFY(review.at(0).isStale(now));
}

void ReleaseReviewTest::oneConnectionIsClosedAtATime()
{
    ReleaseImpact impact;
    impact.seen = found("1");
    ReleaseReview one({ lock("lock:a", "1") });
    one.setImpact(0, impact);
    QVERIFY(!one.obstacle(LockAct::KillConnection).isEmpty()); // nobody knows which
    impact.evidence.clients.append(ClientSeen());
    one.setImpact(0, impact);
    QCOMPARE(one.obstacle(LockAct::KillConnection), QString());
    ReleaseReview two({ lock("lock:a", "1"), lock("lock:b", "1") });
    two.setImpact(0, impact);
    two.setImpact(1, impact);
    QVERIFY(!two.obstacle(LockAct::KillConnection).isEmpty());
    QCOMPARE(two.obstacle(LockAct::Release), QString());
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::ReleaseReviewTest)
#include "tst_releasereview.moc"
