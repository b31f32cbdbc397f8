// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/keysampler.h"

#include "support/testseed.h"

#include <QRandomGenerator>
#include <QTest>

#include <functional>

using namespace lockscope;

namespace {

QByteArray randomBytes(QRandomGenerator& random, int size)
{
    QByteArray bytes;
    while (bytes.size() < size)
        bytes += char(random.bounded(256));
    return bytes;
}

QByteArray randomLetters(QRandomGenerator& random, int size)
{
    QByteArray word;
    while (word.size() < size)
        word += char('a' + random.bounded(26));
    return word;
}

/// How many of `count` keys `prefix`N the sampler admits.
int admitted(KeySampler& sampler, const QByteArray& prefix, int count)
{
    int read = 0;
    for (int i = 0; i < count; ++i)
        read += sampler.admit(QByteArray(prefix + QByteArray::number(i))) ? 1 : 0;
    return read;
}

} // namespace

class KeySamplerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void shapes_data();
    void shapes();
    void cacheNamesAreSampledThinly();
    void smallGroupIsReadInFull();
    void earlyLockReturnsTheSkippedKeys();
    void lateLockNeedsARescan();
    void quotaIsNotRenewedByBackgroundScans();
    void memoryIsBounded();
};

void KeySamplerTest::shapes_data()
{
    QTest::addColumn<QString>("one");
    QTest::addColumn<QString>("other");
    QTest::addColumn<bool>("isSame");
    QTest::newRow("numbers") << "user:17:cart"
                             << "user:4200:cart" << true;
    QTest::newRow("stems") << "worker7"
                           << "worker12" << true;
    QTest::newRow("dates") << "day:2024-01-02"
                           << "day:7" << true;
    QTest::newRow("UUIDs") << "s:abcdefab-aaaa-4bbb-8ccc-ddddeeeeffff"
                           << "s:12345678-1234-4234-8234-123456789012" << true;
    QTest::newRow("prefix") << "user:17"
                            << "order:17" << false;
    QTest::newRow("suffix") << "job:17:data"
                            << "job:17:claim" << false;
    QTest::newRow("joined suffix") << "job_17"
                                   << "job_17_claim" << false;
    QTest::newRow("number or digest") << "k:17"
                                      << "k:7f9c2ba4e88f827d616045507605853e" << false;
}

void KeySamplerTest::shapes()
{
    QFETCH(const QString, one);
    QFETCH(const QString, other);
    NameShapes names;
    const size_t first = names.shapeOf(one.toUtf8());
    QTEST(first == names.shapeOf(other.toUtf8()), "isSame");
}

void KeySamplerTest::cacheNamesAreSampledThinly()
{
    QRandomGenerator random(testSeed());
    const std::vector<std::function<QByteArray()>> schemes {
        [&]() -> QByteArray { return "cache:" + randomBytes(random, 16).toHex(); },
        [&]() -> QByteArray { return "sess:" + randomBytes(random, 24).toBase64(QByteArray::Base64UrlEncoding); },
        [&]() -> QByteArray { return "user:" + randomLetters(random, 7) + ":profile"; },
        [&]() -> QByteArray { return "page:/" + randomLetters(random, 2) + '/' + randomLetters(random, 6) + "?p=2"; },
        [&]() -> QByteArray { return randomLetters(random, 12); },
        [&]() -> QByteArray { return randomBytes(random, 16).toHex(); },
    };
    constexpr int keys = 60'000;
    for (const auto& nextName : schemes) {
        KeySampler sampler;
        sampler.beginScan(true);
        int read = 0;
        for (int i = 0; i < keys; ++i)
            read += sampler.admit(nextName()) ? 1 : 0;
        QVERIFY2(read < keys / 5, QByteArray(nextName() + ' ' + QByteArray::number(read)).constData());
        QCOMPARE(sampler.skipped(), quint64(keys - read));
        QVERIFY(sampler.admit("orders:42:claim"));
    }
}

void KeySamplerTest::smallGroupIsReadInFull()
{
    KeySampler sampler;
    sampler.beginScan(true);
    const int ofLarge = admitted(sampler, "cache:", 3000);
    const int ofSmall = admitted(sampler, "order:", KeySampler::smallGroup);
    QCOMPARE(size_t(ofSmall) + sampler.takeSmallGroups().size(), size_t(KeySampler::smallGroup));
    QCOMPARE(sampler.skipped(), quint64(3000 - ofLarge));
}

void KeySamplerTest::earlyLockReturnsTheSkippedKeys()
{
    KeySampler sampler;
    sampler.beginScan(true);
    const int read = admitted(sampler, "order:", 3000);
    QCOMPARE(size_t(read) + sampler.noteLock("order:1").size(), size_t(3000));
    QCOMPARE(admitted(sampler, "order:", 100), 100);
    QVERIFY(!sampler.beginRescan());
    sampler.beginScan(false);
    QCOMPARE(admitted(sampler, "order:", 3000), 3000);
}

void KeySamplerTest::lateLockNeedsARescan()
{
    KeySampler sampler;
    sampler.beginScan(true);
    const int ofCache = admitted(sampler, "cache:", 2000);
    QVERIFY(admitted(sampler, "order:", 10'000) < 500);
    QVERIFY(sampler.noteLock("order:1").empty());
    QVERIFY(sampler.beginRescan());
    QCOMPARE(admitted(sampler, "order:", 10'000), 10'000);
    QCOMPARE(admitted(sampler, "cache:", 2000), 0);
    QCOMPARE(sampler.skipped(), quint64(2000 - ofCache));
    QVERIFY(!sampler.beginRescan());
}

void KeySamplerTest::quotaIsNotRenewedByBackgroundScans()
{
    KeySampler sampler;
    const auto scan = [&sampler](bool isFresh, const QByteArray& prefix, int count) {
        sampler.beginScan(isFresh);
        int read = 0;
        for (int i = 0; i < count; ++i)
            read += sampler.admitWithin(QByteArray(prefix + QByteArray::number(i)), 1, 16, true) ? 1 : 0;
        return read;
    };
    QCOMPARE(scan(true, "cache:", 100), 16);
    QCOMPARE(scan(false, "cache:", 100), 0);
    QCOMPARE(scan(false, "order:", 10), 10);
    QCOMPARE(scan(false, "order:", 10), 10);
    QCOMPARE(scan(true, "cache:", 100), 16);
}

void KeySamplerTest::memoryIsBounded()
{
    QRandomGenerator random(testSeed());
    KeySampler sampler;
    sampler.beginScan(true);
    const QByteArray separators = ":|#@!";
    for (int i = 0; i < 60'000; ++i) {
        QByteArray key = randomLetters(random, 3);
        for (int part = 0; part < 8; ++part)
            key += separators[random.bounded(5)] + randomLetters(random, 3);
        (void)sampler.admit(key);
    }
    QCOMPARE(sampler.groupCount(), KeySampler::mostGroups);
    sampler.beginScan(true);
    const QByteArray padding(4000, ':');
    QVERIFY(admitted(sampler, padding, 3000) < 500);
    QVERIFY(sampler.keptBytes() <= KeySampler::mostKeptBytes);
    sampler.endScan();
    QCOMPARE(sampler.keptBytes(), size_t(0));
}

QTEST_GUILESS_MAIN(KeySamplerTest)
#include "tst_keysampler.moc"
