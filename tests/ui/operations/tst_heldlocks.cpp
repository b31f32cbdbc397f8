// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/durationedit.h"
#include "operations/heldlocks.h"
#include "operations/ownlockbox.h"

#include "errors/errortext.h"
#include "support/fakedeployment.h"
#include "support/steppedclock.h"
#include "support/testsupport.h"
#include "ui/onscreen.h"

#include <QCheckBox>
#include <QPushButton>
#include <QSignalSpy>

namespace lockscope {

using namespace std::chrono_literals;

/// The locks that a window holds, and the controls of one of them.
class HeldLocksTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void renewsAtAThirdOfTheTtl();
    void withoutRenewalItIsLostWithItsTtl();
    void afterASleepItIsLostAtOnce();
    void afterASleepItIsRenewedAtOnce();
    void aPassingFailureIsTriedAgain();
    void aThiefIsALoss();
    void aMasterThatFailsKeepsItsFormerLease();
    void releasesAll();
    void whatIsJustBeingTakenIsGivenBack();
    void aFailedReleaseIsStillHeld();
    void aNewTtlWaitsForARunningExtension();
    void aShorterTtlCountsWithoutAReply();
    void verifyingFindsOnlyARealLoss();
    void theBoxExtendsRenewsAndReleases();
    void theBoxShowsEachMaster();
    void aRepeatedKeyPressReleasesNothingElse_data();
    void aRepeatedKeyPressReleasesNothingElse();

private:
    quint64 take(const QByteArray& key, Milliseconds ttl, bool renews);
    std::unique_ptr<FakeDeployment> m_fake;
    Session m_session;
    std::unique_ptr<HeldLocks> m_locks;
};

void HeldLocksTest::init()
{
    FakeDeployment::Options options;
    options.locks = 0;
    options.masters = 3;
    m_locks = std::make_unique<HeldLocks>(m_session);
    m_fake = std::make_unique<FakeDeployment>(options);
    m_fake->start();
    m_session.setDeployment(m_fake.get());
}

quint64 HeldLocksTest::take(const QByteArray& key, Milliseconds ttl, bool renews)
{
    AcquireRequest request;
    request.key = key;
    request.token = "token of " + key;
    request.ttl = ttl;
    request.fence = true;
    std::optional<Result<AcquireGrant>> grant;
    onFinished(m_fake->acquire(request), m_locks.get(), [&](const Result<AcquireGrant>& given) { grant = given; });
    if (!QTest::qWaitFor([&] { return grant.has_value(); }, leastPatienceMs))
        return 0;
    return m_locks->add(**grant, renews);
}

void HeldLocksTest::renewsAtAThirdOfTheTtl()
{
    const quint64 id = take("a", 1800ms, true);
    QTRY_VERIFY_WITH_TIMEOUT(m_fake->extensions().size() >= 4, 20000);
    QCOMPARE(m_locks->heldCount(), 1);
    QCOMPARE(m_fake->extensions().first().ttl, 1800ms);
    QVERIFY(m_locks->find(id)->grant.fence);
    m_locks->setRenews(id, false);
    QSignalSpy lost(m_locks.get(), &HeldLocks::lost);
    QTRY_COMPARE_WITH_TIMEOUT(lost.size(), 1, 20000);
}

void HeldLocksTest::withoutRenewalItIsLostWithItsTtl()
{
    QSignalSpy lost(m_locks.get(), &HeldLocks::lost);
    const quint64 id = take("a", 300ms, false);
    QCOMPARE(m_locks->heldCount(), 1);
    QTRY_COMPARE_WITH_TIMEOUT(lost.size(), 1, 20000);
    QCOMPARE(m_fake->extensions().size(), 0);
    QCOMPARE(m_locks->find(id)->state, HoldState::Lost);
    QCOMPARE(m_locks->find(id)->error->kind, ErrorKind::Expired);
    QCOMPARE(m_locks->heldCount(), 0);
}

// Timers stood still meanwhile.
void HeldLocksTest::afterASleepItIsLostAtOnce()
{
    SteppedClock clock;
    HeldLocks locks(m_session, nullptr, clock);
    QSignalSpy lost(&locks, &HeldLocks::lost);
    AcquireGrant grant;
    grant.key = "a";
    grant.ttl = 30min;
    grant.validUntil = clock.now() + grant.ttl;
    locks.add(grant, false);
    clock.advance(31min);
    QTRY_COMPARE_WITH_TIMEOUT(lost.size(), 1, 20000);
}

void HeldLocksTest::afterASleepItIsRenewedAtOnce()
{
    SteppedClock clock;
    HeldLocks locks(m_session, nullptr, clock);
    AcquireGrant grant;
    grant.key = "a";
    grant.token = "token of a";
    grant.ttl = 30min;
    grant.validUntil = clock.now() + grant.ttl;
    locks.add(grant, true);
    clock.advance(11min);
    QTRY_COMPARE_WITH_TIMEOUT(m_fake->extensions().size(), 1, 20000);
}

void HeldLocksTest::aPassingFailureIsTriedAgain()
{
    const quint64 id = take("a", 6s, true);
    m_fake->setExtendError(makeError(ErrorKind::NoQuorum));
    m_locks->extend(id);
    QTRY_VERIFY(m_locks->find(id)->error);
    QCOMPARE(m_locks->heldCount(), 1);
    m_fake->setExtendError({});
    QTRY_VERIFY_WITH_TIMEOUT(!m_locks->find(id)->error, 20000);
    QVERIFY(m_fake->extensions().size() >= 2);
    QCOMPARE(m_locks->heldCount(), 1);
}

void HeldLocksTest::aThiefIsALoss()
{
    QSignalSpy lost(m_locks.get(), &HeldLocks::lost);
    const quint64 id = take("a", 60s, true);
    m_fake->put("a", "thief", 10s, LockEventKind::HolderChanged);
    m_locks->extend(id);
    QTRY_COMPARE(lost.size(), 1);
    QCOMPARE(m_locks->find(id)->error->kind, ErrorKind::NotHeld);
}

void HeldLocksTest::aMasterThatFailsKeepsItsFormerLease()
{
    const quint64 id = take("a", 60s, false);
    const SteadyTime before = m_locks->find(id)->grant.nodes.at(1).validUntil;
    m_fake->setDownMaster(1);
    m_locks->extend(id);
    QTRY_COMPARE(m_locks->find(id)->grant.nodes.at(1).vote, NodeVote::Failed);
    const HeldLock* lock = m_locks->find(id);
    QCOMPARE(lock->grant.nodes.at(1).validUntil, before);
    QVERIFY(lock->grant.nodes.at(0).validUntil > before);
}

void HeldLocksTest::releasesAll()
{
    QSignalSpy all(m_locks.get(), &HeldLocks::allReleased);
    take("a", 60s, true);
    take("b", 60s, true);
    m_locks->releaseAll();
    QTRY_COMPARE(all.size(), 1);
    QVERIFY(all.first().first().toBool());
    QCOMPARE(m_fake->releases().size(), 2);
    QCOMPARE(m_locks->heldCount(), 0);
    m_locks->releaseAll();
    QTRY_COMPARE(all.size(), 2);
}

void HeldLocksTest::whatIsJustBeingTakenIsGivenBack()
{
    QSignalSpy released(m_locks.get(), &HeldLocks::allReleased);
    m_locks->beginTaking();
    m_locks->releaseAll();
    const quint64 id = take("a", 60s, true);
    QTRY_COMPARE(m_locks->find(id)->state, HoldState::Released);
    QCOMPARE(released.size(), 0);
    m_locks->endTaking();
    QTRY_COMPARE(released.size(), 1);
    QVERIFY(released.first().first().toBool());
}

void HeldLocksTest::aFailedReleaseIsStillHeld()
{
    QSignalSpy all(m_locks.get(), &HeldLocks::allReleased);
    const quint64 id = take("a", 60s, true);
    m_fake->setReleaseError(makeError(ErrorKind::ConnectionLost));
    m_locks->releaseAll();
    QTRY_COMPARE(all.size(), 1);
    QVERIFY(!all.first().first().toBool());
    QCOMPARE(m_locks->heldCount(), 1);
    QCOMPARE(m_locks->find(id)->error->kind, ErrorKind::ConnectionLost);
}

void HeldLocksTest::aNewTtlWaitsForARunningExtension()
{
    const quint64 id = take("a", 60s, false);
    m_locks->extend(id);
    m_locks->extend(id, 10min);
    QTRY_VERIFY(m_fake->extensions().size() == 2 && !m_locks->find(id)->isBusy);
    QCOMPARE(m_fake->extensions().last().ttl, 10min);
    QCOMPARE(m_locks->find(id)->grant.ttl, 10min);
}

void HeldLocksTest::aShorterTtlCountsWithoutAReply()
{
    const quint64 id = take("a", 1h, false);
    m_fake->setExtendError(makeError(ErrorKind::ConnectionLost));
    m_locks->extend(id, 1min);
    QTRY_VERIFY(m_locks->find(id)->error);
    QVERIFY(m_locks->find(id)->grant.validUntil <= SystemClock::instance().now() + 1min);
}

void HeldLocksTest::verifyingFindsOnlyARealLoss()
{
    const quint64 kept = take("kept", 1h, false);
    const quint64 stolen = take("stolen", 1h, false);
    m_fake->put("stolen", "thief", 1h);
    m_locks->verify(kept);
    m_locks->verify(stolen);
    QTRY_COMPARE(m_locks->find(stolen)->state, HoldState::Lost);
    QCOMPARE(m_locks->find(kept)->state, HoldState::Held);
    QVERIFY(m_fake->extensions().isEmpty());
}

void HeldLocksTest::theBoxExtendsRenewsAndReleases()
{
    const quint64 id = take("a", 30s, false);
    OwnLockBox box(*m_locks);
    box.setLock(id);
    box.show();
    QVERIFY(visibleText(box).contains(u"Fencing token: 42"));
    QVERIFY(!buttonIn(box, QStringLiteral("Release all")));

    auto* ttl = box.findChild<DurationEdit*>();
    QCOMPARE(ttl->duration(), 30s);
    ttl->setDuration(15min);
    QTest::keyClick(ttl->focusProxy(), Qt::Key_Return);
    QTRY_VERIFY(box.findChild<QCheckBox*>()->text().contains(u"every 5 m"));
    QCOMPARE(m_fake->extensions().size(), 1);
    QCOMPARE(m_fake->extensions().first().ttl, 15min);

    box.findChild<QCheckBox*>()->click();
    QVERIFY(m_locks->find(id)->renews);

    take("b", 30s, false);
    QVERIFY(buttonIn(box, QStringLiteral("Release all")));
    box.findChild<QPushButton*>(QStringLiteral("releaseOwnLock"))->click();
    QTRY_VERIFY(visibleText(box).contains(u"Other clients can now acquire"));
    QVERIFY(!m_fake->lock("a") && m_fake->lock("b"));
}

void HeldLocksTest::theBoxShowsEachMaster()
{
    m_fake->setDownMaster(2);
    OwnLockBox box(*m_locks);
    box.setLock(take("a", 60s, false));
    box.show();
    const QString text = visibleText(box);
    QCOMPARE(text.count(QStringLiteral("held, ")), 2);
    QVERIFY2(text.contains(u"10.20.4.19:6379") && text.contains(errorTitle(ErrorKind::Timeout)), qPrintable(text));
}

void HeldLocksTest::aRepeatedKeyPressReleasesNothingElse_data()
{
    QTest::addColumn<int>("stillHeld");
    QTest::newRow("extendOwnLock") << 3;
    QTest::newRow("releaseOwnLock") << 2;
}

void HeldLocksTest::aRepeatedKeyPressReleasesNothingElse()
{
    QFETCH(const int, stillHeld);
    OwnLockBox panel(*m_locks);
    take("lock:first", 30s, false);
    take("lock:other", 30s, false);
    panel.setLock(take("lock:shown", 30s, false));
    panel.show();
    panel.activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&panel));
    panel.findChild<QPushButton*>(QString::fromLatin1(QTest::currentDataTag()))->setFocus();
    const auto isIdle = [this] { return std::ranges::none_of(m_locks->locks(), &HeldLock::isBusy); };
    for (int press = 0; press < 4; ++press) {
        QTest::keyClick(panel.focusWidget(), Qt::Key_Space);
        if (press % 2 == 1)
            QTRY_VERIFY(isIdle());
    }
    QCOMPARE(m_locks->heldCount(), stillHeld);
}

} // namespace lockscope

QTEST_MAIN(lockscope::HeldLocksTest)
#include "tst_heldlocks.moc"
