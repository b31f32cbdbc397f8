// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/locktext.h"

#include "assessment/assessment.h"
#include "families/familyregistry.h"
#include "support/testsupport.h"

using namespace lockscope;
using namespace std::chrono_literals;

class TestLockText : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void saysWhy_data();
    void saysWhy();
    void doubtIsSaid();
    void aWarningIsNotDenied();
    void aMissingMasterIsNoDenial();
};

namespace {

const SteadyTime now = SteadyTime() + 10h;

LockRecord sample(LockState state)
{
    LockRecord lock;
    lock.state = state;
    lock.deadline = state == LockState::NoTtl ? noDeadline : state == LockState::Due ? now - 1200ms : now + 12s;
    lock.lease = 30s;
    lock.acquiredAt = lock.firstSeen = now - 65s;
    lock.verifiedAt = now - 3s;
    lock.family = FamilyRegistry::instance().byName("plain");
    lock.confidence = 0.95F;
    return lock;
}

} // namespace

void TestLockText::saysWhy_data()
{
    QTest::addColumn<LockState>("state");
    QTest::addColumn<LinkState>("link");
    QTest::addColumn<QStringList>("facts");
    QTest::newRow("held") << LockState::Held << LinkState::Ready
                          << QStringList { QStringLiteral("12.0 s"), QStringLiteral("30.0 s"),
                                 QStringLiteral("no renewal for at least 1 m 05 s"),
                                 QStringLiteral("confirmed the token and TTL 3.0 s ago"),
                                 QStringLiteral("This is probably a") };
    QTest::newRow("no TTL") << LockState::NoTtl << LinkState::Ready
                            << QStringList { QStringLiteral("has no TTL"), QStringLiteral("3.0 s ago"),
                                   QStringLiteral("Held for 1 m 05 s"),
                                   QStringLiteral("no activity for at least 1 m 05 s") };
    QTest::newRow("due") << LockState::Due << LinkState::Ready
                         << QStringList { QStringLiteral("expired 1.2 s ago"),
                                QStringLiteral("Waiting for the server to confirm") };
    QTest::newRow("stale") << LockState::Stale << LinkState::Lost
                           << QStringList { QStringLiteral("The connection is lost"),
                                  QStringLiteral("last confirmed this lock 3.0 s ago") };
    QTest::newRow("stale, connected again")
        << LockState::Stale << LinkState::Ready << QStringList { QStringLiteral("Checking again") };
}

void TestLockText::saysWhy()
{
    QFETCH(LockState, state);
    QFETCH(LinkState, link);
    QFETCH(QStringList, facts);
    const QString text = lockWhyText(sample(state), link, now);
    for (const QString& fact : std::as_const(facts))
        QVERIFY2(text.contains(fact), qPrintable(text));
}

void TestLockText::doubtIsSaid()
{
    LockRecord lock = sample(LockState::Held);
    QVERIFY(!isLockDoubtful(lock));
    QVERIFY(!lockConfidenceText(lock).contains(QStringLiteral("Possibly not a lock")));
    lock.confidence = 0.6F;
    QVERIFY(isLockDoubtful(lock));
    QVERIFY(lockConfidenceText(lock).contains(QStringLiteral("probably a plain lock.")));
    QVERIFY(lockWhyText(lock, LinkState::Ready, now).contains(QStringLiteral("This is inferred")));
    lock.family = FamilyId::None;
    QVERIFY(lockConfidenceText(lock).contains(QStringLiteral("No lock library was recognized")));
}

void TestLockText::aWarningIsNotDenied()
{
    LockRecord lock = sample(LockState::Held);
    lock.lease = 1h;
    lock.deadline = now + 50min;
    lock.acquiredAt = lock.firstSeen = now - 10min;
    lock.extras.set(&LockExtras::waiters, 1);
    QVERIFY(assess(lock, now).isWarning());
    QVERIFY(!suspicionText(lock, now).contains(QStringLiteral("no evidence")));
}

void TestLockText::aMissingMasterIsNoDenial()
{
    LockRecord lock = sample(LockState::Stale);
    auto votes = std::make_shared<LockVotes>();
    votes->byNode.resize(3);
    votes->quorum = 2;
    votes->winning = 1;
    lock.extras.set(&LockExtras::votes, votes);
    const QString unknown = lockWhyText(lock, LinkState::Ready, now);
    QVERIFY2(unknown.contains(QStringLiteral("it is unknown whether the lock is held")), qPrintable(unknown));
    QVERIFY2(!unknown.contains(QStringLiteral("is not held")), qPrintable(unknown));
    lock.state = LockState::Minority;
    QVERIFY(lockWhyText(lock, LinkState::Ready, now).contains(QStringLiteral("The lock is not held")));
}

QTEST_GUILESS_MAIN(TestLockText)
#include "tst_locktext.moc"
