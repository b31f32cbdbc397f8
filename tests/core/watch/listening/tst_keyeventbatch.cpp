// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/testseed.h"
#include "watch/listening/keyeventbatch.h"

#include "support/testsupport.h"

#include <QTest>

#include <random>

using namespace lockscope;

namespace {

struct OwnedEvent {
    qint32 database = 0;
    QByteArray key;
    KeyVerb verb = KeyVerb::Other;

    friend bool operator==(const OwnedEvent&, const OwnedEvent&) = default;
};

} // namespace

class KeyEventBatchTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void eventsArriveInOrderAfterTheirPrefetch();
    void nestedDeliveryRepeatsNothing();
};

void KeyEventBatchTest::eventsArriveInOrderAfterTheirPrefetch()
{
    const QByteArrayList keys { "", "a", "ab", QByteArray("a\0b", 3), "\xff", QByteArray(40'000, 'k') };
    std::mt19937 random(testSeed());
    std::vector<OwnedEvent> sent;
    std::vector<OwnedEvent> received;
    QByteArrayList prefetched;
    qsizetype mostPrefetched = 0;
    int notPrefetched = 0;
    KeyEventBatch batch([&](const KeyEvent& event) {
        received.push_back({ event.database, event.key.toByteArray(), event.verb });
        notPrefetched += prefetched.contains(received.back().key) ? 0 : 1;
    });
    batch.setPrefetch([&](std::span<const QByteArrayView> views) {
        prefetched.clear();
        for (const QByteArrayView view : views)
            prefetched.append(view.toByteArray());
        mostPrefetched = std::max(mostPrefetched, prefetched.size());
    });
    for (int run = 0; run < 600; ++run) {
        const QByteArray& key = keys[qsizetype(random() % size_t(keys.size()))];
        const auto repeats = random() % 50 == 0 ? 100 : 1 + random() % 2;
        for (size_t i = 0; i < repeats; ++i) {
            sent.push_back({ qint32(random() % 3), key, random() % 2 == 0 ? KeyVerb::Set : KeyVerb::Deleted });
            QByteArray buffer(key.constData(), key.size());
            batch.add({ sent.back().database, buffer, sent.back().verb });
            buffer.fill('x'); // as the reader does with the next message
            QVERIFY(sent.size() - received.size() <= 2 * LockPrefetch::batchSize);
        }
        if (random() % 100 == 0)
            batch.deliver();
    }
    batch.deliver();
    QVERIFY(received == sent);
    QCOMPARE(notPrefetched, 0);
    QCOMPARE(mostPrefetched, qsizetype(LockPrefetch::batchSize));
}

void KeyEventBatchTest::nestedDeliveryRepeatsNothing()
{
    QByteArrayList received;
    KeyEventBatch batch([&received, &batch](const KeyEvent& event) {
        received.append(event.key.toByteArray());
        batch.deliver();
    });
    batch.add({ 0, "a", KeyVerb::Set });
    batch.add({ 0, "b", KeyVerb::Set });
    batch.deliver();
    batch.deliver();
    QCOMPARE(received, (QByteArrayList { "a", "b" }));
}

QTEST_GUILESS_MAIN(KeyEventBatchTest)
#include "tst_keyeventbatch.moc"
