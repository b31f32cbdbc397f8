// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/model/histogram.h"
#include "support/testseed.h"

#include <QRandomGenerator>
#include <QTest>

#include <algorithm>
#include <cmath>

using namespace lockscope;

static Histogram histogramOf(const std::vector<qint64>& values)
{
    LatencyRecorder recorder;
    for (const qint64 value : values)
        recorder.record(value);
    Histogram histogram;
    recorder.addTo(histogram);
    return histogram;
}

class HistogramTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyValueKeepsThreeDigits();
    void quantilesAreThoseOfTheSortedValues();
    void theWholeRangeFits();
    void recordersMergeToTheSame();
    void aDifferenceIsWhatCameSince();
};

void HistogramTest::everyValueKeepsThreeDigits()
{
    size_t last = 0;
    for (qint64 value = 0; value <= Histogram::longest; value += std::max<qint64>(1, value / 5000)) {
        const size_t bucket = Histogram::bucketOf(value);
        QVERIFY(bucket >= last && bucket < Histogram::bucketCount);
        last = bucket;
        const qint64 edge = Histogram::upperEdge(bucket);
        QVERIFY2(
            edge >= value && edge - value <= std::max<qint64>(0, value / 1000), qPrintable(QString::number(value)));
    }
}

void HistogramTest::quantilesAreThoseOfTheSortedValues()
{
    const quint32 seed = testSeed();
    QRandomGenerator random(seed);
    std::vector<qint64> values;
    for (int i = 0; i < 100'000; ++i) {
        values.push_back(qint64(std::pow(10.0, random.generateDouble() * 8))); // 1 µs to 100 s
    }
    const Histogram histogram = histogramOf(values);
    std::sort(values.begin(), values.end());
    for (const double quantile : { 0.0, 0.1, 0.5, 0.9, 0.99, 0.999, 1.0 }) {
        const auto rank = std::max<size_t>(1, size_t(std::ceil(quantile * double(values.size()))));
        const qint64 exact = values[rank - 1];
        QVERIFY(std::abs(histogram.valueAt(quantile) - exact) <= exact / 1000 + 1);
    }
    QCOMPARE(histogram.max(), values.back());
    QCOMPARE(histogram.count(), quint64(values.size()));
}

void HistogramTest::theWholeRangeFits()
{
    const Histogram histogram = histogramOf({ -5, 0, Histogram::longest, 10 * Histogram::longest });
    QCOMPARE(histogram.count(), quint64(4));
    QCOMPARE(histogram.max(), 10 * Histogram::longest);
    QCOMPARE(Histogram().valueAt(0.99), qint64(0));
}

void HistogramTest::recordersMergeToTheSame()
{
    std::vector<qint64> all;
    LatencyRecorder first;
    LatencyRecorder second;
    for (int i = 0; i < 10'000; ++i) {
        all.push_back(i * 7);
        (i % 3 == 0 ? first : second).record(i * 7);
    }
    const Histogram expected = histogramOf(all);
    Histogram merged;
    first.addTo(merged);
    second.addTo(merged);
    QCOMPARE(merged.count(), expected.count());
    QCOMPARE(merged.max(), expected.max());
    for (const double quantile : { 0.01, 0.5, 0.999 })
        QCOMPARE(merged.valueAt(quantile), expected.valueAt(quantile));
}

void HistogramTest::aDifferenceIsWhatCameSince()
{
    const Histogram early = histogramOf({ 10 });
    const Histogram late = histogramOf({ 10, 2000, 3000 });
    const Histogram fresh = late.since(early);
    QCOMPARE(fresh.count(), quint64(2));
    QCOMPARE(fresh.valueAt(0.5), qint64(2000));
    QCOMPARE(late.since(Histogram()).count(), quint64(3));
}

QTEST_GUILESS_MAIN(HistogramTest)
#include "tst_histogram.moc"
