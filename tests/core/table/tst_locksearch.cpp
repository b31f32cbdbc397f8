// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/verdict.h"
#include "table/locksearch.h"

#include <QTest>

using namespace std::chrono_literals;

namespace lockscope {

class LockSearchTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theVeryKeyComesFirst();
    void findsKeysWithBlanksAndBytes();
    void findsHolders();
    void findsANameInAnySpelling();
    void endsWhenCancelled();
    void countsTheLocks();
};

namespace {

const SteadyTime searchedAt = SteadyTime() + 10h;

class SearchedRows {
public:
    SearchedRows& add(const QByteArray& key, const QString& owner = {}, void (*adjust)(LockRecord&) = nullptr)
    {
        LockRecord lock;
        lock.id = { m_next++, 1 };
        lock.key = key;
        lock.token = "t" + QByteArray::number(m_next);
        lock.confidence = 1;
        lock.firstSeen = searchedAt - 1min * int(m_next);
        lock.deadline = searchedAt + 1min;
        lock.extras.set(&LockExtras::owner, owner);
        if (adjust)
            adjust(lock);
        m_rows->store(lock);
        return *this;
    }
    [[nodiscard]] LockSearch find(const QString& typed) const
    {
        LockSearch search;
        search.rows = m_rows;
        search.typed = typed;
        search.now = searchedAt;
        search.limit = 3;
        searchLocks(search);
        return search;
    }
    [[nodiscard]] std::shared_ptr<LockRows> rows() const { return m_rows; }

private:
    std::shared_ptr<LockRows> m_rows = std::make_shared<LockRows>();
    quint32 m_next = 0;
};

} // namespace

void LockSearchTest::theVeryKeyComesFirst()
{
    SearchedRows rows;
    rows.add("orders:4").add("lock:orders:42").add("orders:421").add("orders:42").add("orders:4211").add("carts:1");
    const LockSearch found = rows.find(QStringLiteral("orders:42"));
    QCOMPARE(found.lockCount, 4U);
    QCOMPARE(found.locks.size(), size_t(3));
    QCOMPARE(found.locks[0]->key, QByteArray("orders:42"));
    QCOMPARE(found.locks[1]->key, QByteArray("orders:421"));
    QCOMPARE(found.locks[2]->key, QByteArray("orders:4211"));
}

void LockSearchTest::findsKeysWithBlanksAndBytes()
{
    SearchedRows rows;
    rows.add("my own lock").add("a\xff");
    QCOMPARE(rows.find(QStringLiteral("my own lock")).locks.size(), size_t(1));
    const LockSearch bytes = rows.find(QStringLiteral("a\\xff"));
    QCOMPARE(bytes.locks.size(), size_t(1));
    QCOMPARE(bytes.locks[0]->key, QByteArray("a\xff"));
}

void LockSearchTest::findsHolders()
{
    SearchedRows rows;
    rows.add("a", QStringLiteral("web-3:1")).add("b", QStringLiteral("web-3:1")).add("c", QStringLiteral("web-3:2"));
    const LockSearch found = rows.find(QStringLiteral("WEB-3"));
    QCOMPARE(found.lockCount, 3U);
}

void LockSearchTest::findsANameInAnySpelling()
{
    SearchedRows rows;
    rows.add("job-lock:weeklyInvoice").add("weekly-invoice:7").add("weekly");
    const LockSearch found = rows.find(QStringLiteral("weekly-invoice"));
    QCOMPARE(found.lockCount, 2U);
    QCOMPARE(found.locks.back()->key, "job-lock:weeklyInvoice");
    QCOMPARE(rows.find(QStringLiteral("weekly -invoice")).lockCount, 1U);
}

void LockSearchTest::endsWhenCancelled()
{
    SearchedRows rows;
    rows.add("a");
    LockSearch search;
    search.rows = rows.rows();
    search.typed = QStringLiteral("a");
    *search.cancelled = true;
    searchLocks(search);
    QVERIFY(search.locks.empty());
}

void LockSearchTest::countsTheLocks()
{
    SearchedRows rows;
    rows.add("found").add("found:too").add("other");
    rows.add("found:possible", {}, [](LockRecord& lock) { lock.confidence = leastLockConfidence / 2; });
    rows.add("found:young", {}, [](LockRecord& lock) { lock.acquiredAt = lock.firstSeen; });

    // The filter does not limit the total. Only a lock that was found, and not seen to begin, may be older than it
    // seems.
    LockCensus census { rows.rows(), searchedAt, {}, LockFilter::parse(QStringLiteral("found held>1h")) };
    countFigures(census);
    QCOMPARE(census.result.locks, 4U);
    QCOMPARE(census.result.unknownAge, 2U);
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::LockSearchTest)
#include "tst_locksearch.moc"
