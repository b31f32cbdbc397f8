// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/grantpanel.h"
#include "operations/heldlocks.h"
#include "operations/holdingspanel.h"

#include "support/fakedeployment.h"
#include "support/steppedclock.h"
#include "support/testsupport.h"
#include "ui/onscreen.h"

#include <QCheckBox>
#include <QPushButton>
#include <QSignalSpy>
#include <QTreeWidget>

namespace lockscope {

using namespace std::chrono_literals;

/// The locks that a window holds, and the panel that shows them.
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
    void thePanelListsThemAll();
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
    if (!QTest::qWaitFor([&] { return grant.has_value(); }))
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
    QCOMPARE(m_locks->heldTokens(), (QSet<std::pair<QByteArray, QByteArray>> { { "a", "token of a" } }));
    QTRY_COMPARE_WITH_TIMEOUT(lost.size(), 1, 20000);
    QCOMPARE(m_fake->extensions().size(), 0);
    QCOMPARE(m_locks->find(id)->state, HoldState::Lost);
    QCOMPARE(m_locks->find(id)->error->kind, ErrorKind::Expired);
    QVERIFY(m_locks->heldTokens().isEmpty());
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
    m_locks->forgetEnded();
    QVERIFY(m_locks->locks().empty());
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

void HeldLocksTest::thePanelListsThemAll()
{
    HoldingsPanel panel(m_locks.get());
    panel.show();
    auto* list = panel.findChild<QTreeWidget*>();
    take("a", 60s, true);
    const quint64 second = take("b", 60s, false);
    QCOMPARE(list->topLevelItemCount(), 2);
    QCOMPARE(list->currentItem()->text(0), QStringLiteral("b"));
    QTRY_VERIFY(panel.findChild<GrantPanel*>()->x() > list->geometry().right()); // the lock list keeps its height
    QVERIFY(list->topLevelItem(1)->text(1).contains(QStringLiteral("renewed")));
    QCOMPARE(list->topLevelItem(0)->text(2), QStringLiteral("43"));
    m_locks->release(second);
    QTRY_COMPARE(list->topLevelItem(0)->text(1), QStringLiteral("released"));
    for (QPushButton* button : panel.findChildren<QPushButton*>()) {
        if (button->text() == QStringLiteral("Clear inac&tive"))
            button->click();
    }
    QCOMPARE(list->topLevelItemCount(), 1);
}

void HeldLocksTest::aRepeatedKeyPressReleasesNothingElse_data()
{
    QTest::addColumn<int>("stillHeld");
    QTest::newRow("Reset TTL") << 2;
    QTest::newRow("Release now") << 1;
    QTest::newRow("Clear inactive") << 2;
}

void HeldLocksTest::aRepeatedKeyPressReleasesNothingElse()
{
    QFETCH(const int, stillHeld);
    HoldingsPanel panel(m_locks.get());
    m_locks->release(take("lock:ended", 30s, false));
    take("lock:other", 30s, false);
    panel.select(take("lock:shown", 30s, false));
    QTRY_COMPARE(m_locks->heldCount(), 2);
    panel.show();
    panel.activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&panel));
    buttonIn(panel, QString::fromLatin1(QTest::currentDataTag()))->setFocus();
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
