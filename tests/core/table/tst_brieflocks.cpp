// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/declared/familyfile.h"
#include "families/familyregistry.h"
#include "locks/names/keypattern.h"
#include "table/lockview.h"

#include <QScopeGuard>
#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

/// Locks that come and go within seconds: found by themselves, without rows while they are young, and never hidden when
/// something is wrong.
class BriefLocksTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void onlyWhatComesAndGoesIsFolded();
    void aDeclaredGroupIsLearnedAsOne();
    void whatStaysGetsARow();
    void faultsAreNeverHidden();
    void anotherHolderIsAnotherHold();
    void aSilentPatternIsForgotten();
    void whatGrowsDuringASortIsNotLost();
    void holdsWithoutARecordAreLearned();
    void eachDeltaUnfoldsTheLocksThatHaveGrownOld();

private:
    [[nodiscard]] LockRecord make(const QByteArray& key);
    void absorb(std::vector<LockRecord> changed, std::vector<LockId> removed = {});
    /// Short holds, one after another, until the pattern is known.
    void churn(const QByteArray& prefix);
    [[nodiscard]] QList<QByteArray> rows() const;
    [[nodiscard]] QByteArrayList briefKeys() const;

    std::unique_ptr<LockView> m_view;
    SteadyTime m_now {};
    quint32 m_slot = 0;
};

void BriefLocksTest::init()
{
    m_view = std::make_unique<LockView>();
    m_view->foldBrief(true);
    m_now = SteadyTime() + 1h;
    m_slot = 0;
}

LockRecord BriefLocksTest::make(const QByteArray& key)
{
    LockRecord lock;
    lock.id = { m_slot++, 1 };
    lock.key = key;
    lock.token = "t";
    lock.confidence = 1;
    lock.deadline = m_now + 30s;
    lock.firstSeen = lock.acquiredAt = m_now;
    return lock;
}

void BriefLocksTest::absorb(std::vector<LockRecord> changed, std::vector<LockId> removed)
{
    LockDelta delta;
    delta.removed = std::move(removed);
    for (LockRecord& lock : changed)
        delta.changed.emplace_back(std::move(lock));
    m_view->absorb(std::move(delta), m_now);
    m_view->carryOut(m_view->plan(m_now));
}

void BriefLocksTest::churn(const QByteArray& prefix)
{
    for (int i = 0; i < 10; ++i) {
        const LockRecord lock = make(prefix + QByteArray::number(i));
        absorb({ lock });
        m_now += 100ms;
        absorb({}, { lock.id });
    }
}

QList<QByteArray> BriefLocksTest::rows() const
{
    QList<QByteArray> keys;
    for (int row = 0; row < m_view->rowCount(); ++row)
        keys += m_view->recordAt(row)->key;
    return keys;
}

QByteArrayList BriefLocksTest::briefKeys() const
{
    QByteArrayList keys;
    for (const SharedLock& hold : m_view->briefHolds(m_now))
        keys += hold->key;
    return keys;
}

void BriefLocksTest::onlyWhatComesAndGoesIsFolded()
{
    absorb({ make("stock:before"), make("stock:1:before") });
    churn("stock:");
    absorb({ make("stock:77"), make("orders:1") });
    QCOMPARE(rows().size(), 3);
    QVERIFY(rows().contains("orders:1") && rows().contains("stock:before") && !rows().contains("stock:77"));
    QCOMPARE(briefKeys(), QByteArrayList { "stock:77" });
    QCOMPARE(m_view->totalCount(), 4);
}

void BriefLocksTest::aDeclaredGroupIsLearnedAsOne()
{
    const auto declare = [](const QByteArray& text) {
        const FamilyFileContents contents = parseFamilyFile(text, {});
        FamilyRegistry::install(FamilyRegistry::instance().withDeclared({}, {}, contents.groups).value());
    };
    declare("[group carts]\nkey = cart:*");
    const auto undo = qScopeGuard([&declare] { declare({}); });
    churn("cart:alice:");
    absorb({ make("cart:bob:1") });
    QVERIFY(rows().isEmpty());
    QCOMPARE(briefKeys(), QByteArrayList { "cart:bob:1" });
}

void BriefLocksTest::whatStaysGetsARow()
{
    churn("stock:");
    absorb({ make("stock:77") });
    QCOMPARE(m_view->rowCount(), 0);
    m_now += 4900ms;
    m_view->reviewBrief(m_now);
    m_view->carryOut(m_view->plan(m_now));
    QCOMPARE(m_view->rowCount(), 0);
    m_now += 100ms;
    m_view->reviewBrief(m_now);
    m_view->carryOut(m_view->plan(m_now));
    QCOMPARE(rows(), QList<QByteArray> { "stock:77" });
    QCOMPARE(briefKeys().size(), 0);
}

void BriefLocksTest::faultsAreNeverHidden()
{
    churn("stock:");
    LockRecord lock = make("stock:77");
    absorb({ lock });
    QCOMPARE(m_view->rowCount(), 0);
    lock.deadline = noDeadline;
    lock.state = LockState::NoTtl;
    absorb({ lock });
    QCOMPARE(rows(), QList<QByteArray> { "stock:77" });
    QVERIFY(briefKeys().isEmpty());
    QCOMPARE(m_view->stuckCount(), 1);
    absorb({}, { lock.id });
    QCOMPARE(m_view->stuckCount(), 0);
}

void BriefLocksTest::anotherHolderIsAnotherHold()
{
    LockRecord lock = make("gateway");
    for (int i = 0; i < 12; ++i) {
        lock.token = QByteArray::number(i);
        lock.firstSeen = lock.acquiredAt = m_now;
        absorb({ lock });
        m_now += 200ms;
    }
    QCOMPARE(m_view->rowCount(), 0);
    QCOMPARE(briefKeys().size(), 1);
    m_now += 5s; // the last holder stays
    m_view->reviewBrief(m_now);
    m_view->carryOut(m_view->plan(m_now));
    QCOMPARE(m_view->rowCount(), 1);
}

void BriefLocksTest::aSilentPatternIsForgotten()
{
    churn("stock:");
    m_now += 29s;
    m_view->reviewBrief(m_now);
    QVERIFY(m_view->omitsBrief());
    m_now += 2s;
    m_view->reviewBrief(m_now);
    QVERIFY(!m_view->omitsBrief());
    absorb({ make("stock:77") });
    QCOMPARE(m_view->rowCount(), 1);
}

void BriefLocksTest::whatGrowsDuringASortIsNotLost()
{
    churn("stock:");
    absorb({ make("stock:77") });
    LockArrangement job = m_view->beginArrangement({}, LockSort(), m_now);
    arrange(job);
    m_now += 6s;
    m_view->reviewBrief(m_now);
    m_view->carryOut(m_view->adopt(std::move(job), m_now));
    QCOMPARE(rows(), QList<QByteArray> { "stock:77" });
}

void BriefLocksTest::holdsWithoutARecordAreLearned()
{
    LockDelta delta;
    for (int i = 0; i < 10; ++i) {
        LockEvent& event = delta.events.emplace_back();
        event.key = (i < 5 ? "stock:" : "orders:") + QByteArray::number(i);
        event.kind = LockEventKind::Released;
        event.hold = { .heldMs = i < 5 ? 3 : 60'000, .isStartKnown = true };
    }
    m_view->absorb(std::move(delta), m_now);

    absorb({ make("stock:77"), make("orders:77") });
    QCOMPARE(rows(), QByteArrayList { "orders:77" });
    QCOMPARE(briefKeys(), QByteArrayList { "stock:77" });
}

void BriefLocksTest::eachDeltaUnfoldsTheLocksThatHaveGrownOld()
{
    churn("stock:");
    absorb({ make("stock:77") });
    m_now += 5s;
    m_view->setFrozen(true);
    m_view->absorb({}, m_now);
    QCOMPARE(m_view->pendingCount(), 0);
    m_view->setFrozen(false);
    absorb({});
    QCOMPARE(rows(), QList<QByteArray> { "stock:77" });
}

QTEST_GUILESS_MAIN(BriefLocksTest)
#include "tst_brieflocks.moc"
