// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/scansplit.h"

#include "redis/serverfacts.h"
#include "redis/topology/topologymap.h"
#include "support/clusterfixture.h"
#include "support/testsupport.h"

#include <bit>
#include <map>

using namespace lockscope;

namespace {

struct ScanPage {
    QByteArray cursor;
    QByteArrayList keys {};
};
constexpr int keysPerScanCall = 200;
/// Sends SCAN, with `MATCH *7` if `isFiltered`.
using ScanCall = std::function<ScanPage(const QByteArray& cursor, bool isFiltered)>;

struct SplitOutcome {
    bool isVerified = false;
    int roundTrips = 0;
    QSet<QByteArray> keys {};
};

/// All calls that are due share one round trip.
SplitOutcome runSplitScan(ScanCursor kind, qsizetype keyCount, bool hasMatch, const ScanCall& scan)
{
    SplitOutcome outcome;
    std::optional<ScanSplit> split = ScanSplit::from(kind, "0", 0, quint64(keyCount));
    for (; split && !split->isFinished(); ++outcome.roundTrips) {
        std::vector<size_t> ranges;
        while (const std::optional<size_t> range = split->takeDue())
            ranges.push_back(*range);
        if (ranges.empty() || ranges.size() > ScanSplit::mostRanges)
            return outcome;
        for (const size_t range : ranges) {
            const bool isFiltered = hasMatch && !split->needsAllKeys(range);
            const ScanPage page = scan(split->cursorOf(range), isFiltered);
            std::vector<QByteArrayView> keys(page.keys.begin(), page.keys.end());
            if (!split->takeReply(range, page.cursor, keys, isFiltered ? keysPerScanCall : 0))
                return outcome;
            for (const QByteArrayView key : keys) {
                if (!hasMatch || key.endsWith('7'))
                    outcome.keys.insert(key.toByteArray());
            }
        }
    }
    outcome.isVerified = split.has_value();
    return outcome;
}

/// A cluster node with a table for each slot, for machines whose Redis is older than 7.4. A bucket has at most one key.
class SlotTables {
public:
    /// Every other key has the hash tag `tag`, unless that is empty.
    SlotTables(qsizetype count, const std::function<bool(int)>& servesSlot, const QByteArray& tag = {})
    {
        for (int i = 0; keys.size() < count; ++i) {
            const QByteArray key = (i % 2 == 0 ? tag : QByteArray()) + "item:" + QByteArray::number(i);
            if (servesSlot(clusterSlotOf(key))) {
                m_tables[clusterSlotOf(key)] += key;
                keys.insert(key);
            }
        }
    }

    [[nodiscard]] ScanPage scan(quint64 cursor, bool isFiltered) const
    {
        ScanPage page;
        auto table = m_tables.lower_bound(cursor % clusterSlotCount);
        quint64 bucket
            = table != m_tables.end() && table->first == cursor % clusterSlotCount ? cursor / clusterSlotCount : 0;
        for (int examined = 0; table != m_tables.end() && examined < keysPerScanCall;) {
            const QByteArray key = table->second.value(qsizetype(bucket));
            examined += key.isEmpty() ? 0 : 1;
            if (!key.isEmpty() && (!isFiltered || key.endsWith('7')))
                page.keys += key;
            // Adds one to the reversed bits.
            quint64 bit = std::bit_ceil(quint64(table->second.size())) / 2;
            for (; (bucket & bit) != 0; bit /= 2)
                bucket ^= bit;
            bucket |= bit;
            if (bucket == 0)
                ++table;
        }
        page.cursor = QByteArray::number(table == m_tables.end() ? 0 : bucket * clusterSlotCount + table->first);
        return page;
    }

    QSet<QByteArray> keys;

private:
    std::map<quint64, QByteArrayList> m_tables;
};

QSet<QByteArray> wantedScanKeys(QSet<QByteArray> keys, bool hasMatch)
{
    keys.removeIf([hasMatch](const QByteArray& key) { return hasMatch && !key.endsWith('7'); });
    return keys;
}

} // namespace

class ScanSplitTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void onlyKnownServersAreSplit();
    void noKeyIsMissedWhileTheTableIsResized_data();
    void noKeyIsMissedWhileTheTableIsResized();
    void anySlotsAreDivided_data();
    void anySlotsAreDivided();
    void otherSlotCursorsAreRejected_data();
    void otherSlotCursorsAreRejected();
    void aRealClusterNodeIsDivided();
};

void ScanSplitTest::onlyKnownServersAreSplit()
{
    const auto cursorOf = [](const QByteArray& info) {
        return factsIn(QByteArray("# Server " + info + " ").replace(' ', "\r\n")).traits().scanCursor();
    };
    QCOMPARE(cursorOf("redis_version:8.8.0 redis_mode:standalone"), ScanCursor::Bucket);
    QCOMPARE(cursorOf("redis_version:7.2.4 redis_mode:cluster"), ScanCursor::Bucket);
    QCOMPARE(cursorOf("redis_version:7.2.4 valkey_version:9.1.0 server_mode:standalone"), ScanCursor::Bucket);
    QCOMPARE(cursorOf("redis_version:7.4.0 redis_mode:cluster"), ScanCursor::SlotAndBucket);
    QCOMPARE(cursorOf("redis_version:7.2.4 valkey_version:8.0.0 server_mode:cluster"), ScanCursor::SlotAndBucket);
    QCOMPARE(cursorOf("redis_version:9.0.0 redis_mode:standalone"), ScanCursor::Opaque);
    QCOMPARE(cursorOf("redis_version:7.4.0 dragonfly_version:df-v1.30 redis_mode:standalone"), ScanCursor::Opaque);
    QCOMPARE(cursorOf(""), ScanCursor::Opaque);
    QVERIFY(!ScanSplit::from(ScanCursor::Opaque, "0", 0, 1'000'000));
    QVERIFY(!ScanSplit::from(ScanCursor::Bucket, "3000", 3000, 1'000'000)); // an offset
    QVERIFY(!ScanSplit::from(ScanCursor::Bucket, "node-1:17", 3000, 1'000'000));
}

void ScanSplitTest::noKeyIsMissedWhileTheTableIsResized_data()
{
    QTest::addColumn<bool>("grows");
    QTest::newRow("grows") << true;
    QTest::newRow("shrinks") << false;
}

void ScanSplitTest::noKeyIsMissedWhileTheTableIsResized()
{
    QFETCH(const bool, grows);
    constexpr int keyCount = 64'000;
    const auto server = SandboxServer::start();
    VERIFY_RESULT(server);
    BlockingClient client((*server)->socketPath());
    client.run({ "DEBUG", "POPULATE", QByteArray::number(keyCount), "item" });
    if (!grows) {
        // Leaves a table that is just full enough not to shrink yet.
        client.run({ "DEBUG", "POPULATE", "480000", "extra" });
        client.run({ "EVAL", "for i = 8000, 479999 do redis.call('DEL', 'extra:' .. i) end", "0" });
    }
    std::optional<ScanSplit> split
        = ScanSplit::from(ScanCursor::Bucket, "0", 0, quint64(client.run({ "DBSIZE" }).number));
    QVERIFY(split);
    QSet<QByteArray> seen;
    for (int call = 0; !split->isFinished(); ++call) {
        const size_t range = split->takeDue().value_or(0);
        const BlockingClient::Answer page = client.run({ "SCAN", split->cursorOf(range), "COUNT", "500" });
        std::vector<QByteArrayView> keys;
        for (const BlockingClient::Answer& key : page.items.at(1).items)
            keys.emplace_back(key.text);
        QVERIFY(split->takeReply(range, page.items.at(0).text, keys));
        for (const QByteArrayView key : keys) {
            if (key.startsWith("item:"))
                seen.insert(key.toByteArray());
        }
        const QByteArray change = grows ? "'SET', 'extra:' .. i, 1" : "'DEL', 'extra:' .. i";
        client.run({ "EVAL", "for i = ARGV[1], ARGV[1] + 99 do redis.call(" + change + ") end", "0",
            QByteArray::number(call * 100) });
    }
    QCOMPARE(seen.size(), keyCount);
}

void ScanSplitTest::anySlotsAreDivided_data()
{
    QTest::addColumn<int>("first");
    QTest::addColumn<int>("length");
    QTest::addColumn<int>("period");
    QTest::addColumn<QByteArray>("tag");
    QTest::addColumn<int>("mostRoundTrips"); // 200 in sequence
    QTest::newRow("all") << 0 << 16384 << 16384 << QByteArray() << 30;
    QTest::newRow("a third") << 5461 << 5461 << 16384 << QByteArray() << 30;
    QTest::newRow("a sixteenth") << 1000 << 1024 << 16384 << QByteArray() << 35;
    QTest::newRow("scattered") << 100 << 500 << 3000 << QByteArray() << 45;
    QTest::newRow("half of the keys in one slot") << 0 << 16384 << 16384 << QByteArray("{a}") << 130;
}

void ScanSplitTest::anySlotsAreDivided()
{
    QFETCH(const int, first);
    QFETCH(const int, length);
    QFETCH(const int, period);
    QFETCH(const QByteArray, tag);
    QFETCH(const int, mostRoundTrips);
    const SlotTables node(
        40'000, [&](int slot) { return slot >= first && (slot - first) % period < length; }, tag);
    for (const bool hasMatch : { false, true }) {
        const SplitOutcome outcome = runSplitScan(ScanCursor::SlotAndBucket, node.keys.size(), hasMatch,
            [&node](const QByteArray& cursor, bool isFiltered) { return node.scan(cursor.toULongLong(), isFiltered); });
        QVERIFY(outcome.isVerified);
        QVERIFY(outcome.keys == wantedScanKeys(node.keys, hasMatch));
        QVERIFY2(outcome.roundTrips <= mostRoundTrips, QByteArray::number(outcome.roundTrips).constData());
    }
}

void ScanSplitTest::otherSlotCursorsAreRejected_data()
{
    QTest::addColumn<int>("factor"); // a cursor that the server has not issued becomes cursor * factor + offset
    QTest::addColumn<int>("offset");
    QTest::addColumn<int>("keysExpected");
    QTest::newRow("unknown cursors start again") << 0 << 0 << 40'000;
    QTest::newRow("unknown cursors end the scan") << 0 << 16383 << 40'000;
    QTest::newRow("each range starts 40 slots late") << 1 << 40 << 40'000;
    QTest::newRow("a third of DBSIZE is missing") << 1 << 0 << 60'000;
}

void ScanSplitTest::otherSlotCursorsAreRejected()
{
    QFETCH(const int, factor);
    QFETCH(const int, offset);
    QFETCH(const int, keysExpected);
    const SlotTables node(40'000, [](int slot) { return slot < 8192; });
    for (const bool hasMatch : { false, true }) {
        QSet<QByteArray> issued { "0" };
        const auto scan = [&](const QByteArray& cursor, bool isFiltered) {
            const int number = issued.contains(cursor) ? cursor.toInt() : cursor.toInt() * factor + offset;
            const ScanPage page = node.scan(quint64(number), isFiltered);
            issued.insert(page.cursor);
            return page;
        };
        QVERIFY(!runSplitScan(ScanCursor::SlotAndBucket, keysExpected, hasMatch, scan).isVerified);
    }
}

/// The kind of cursor depends on the version of the installed server.
void ScanSplitTest::aRealClusterNodeIsDivided()
{
    ClusterFixture cluster(3, false);
    QVERIFY(cluster.waitUntilOk());
    BlockingClient client(cluster.servers().server(1).socketPath());
    QSet<QByteArray> keys;
    for (int tag = 0; keys.size() < 20'000; ++tag) {
        const QByteArray prefix = "{" + QByteArray::number(tag) + "}:";
        if (cluster.ownerOf(prefix) != 1)
            continue;
        QByteArrayList command { "MSET" };
        for (int i = 0; i < 50; ++i)
            command << *keys.insert(prefix + QByteArray::number(i)) << "1";
        QCOMPARE(client.run(command).text, QByteArray("OK"));
    }
    const ScanCursor kind = factsIn(client.run({ "INFO" }).text).traits().scanCursor();
    const auto scan = [&client](const QByteArray& cursor, bool isFiltered) {
        const BlockingClient::Answer reply = client.run(
            { "SCAN", cursor, "MATCH", isFiltered ? "*7" : "*", "COUNT", QByteArray::number(keysPerScanCall) });
        ScanPage page { reply.items.at(0).text };
        for (const BlockingClient::Answer& key : reply.items.at(1).items)
            page.keys += key.text;
        return page;
    };
    for (const bool hasMatch : { false, true }) {
        const SplitOutcome outcome = runSplitScan(kind, keys.size(), hasMatch, scan);
        QVERIFY(outcome.isVerified);
        QVERIFY(outcome.keys == wantedScanKeys(keys, hasMatch));
        QVERIFY2(outcome.roundTrips <= 30, QByteArray::number(outcome.roundTrips).constData()); // 100 in sequence
    }
    const ScanCursor otherKind = kind == ScanCursor::Bucket ? ScanCursor::SlotAndBucket : ScanCursor::Bucket;
    QVERIFY(!runSplitScan(otherKind, keys.size(), false, scan).isVerified);
}

QTEST_GUILESS_MAIN(ScanSplitTest)
#include "tst_scansplit.moc"
