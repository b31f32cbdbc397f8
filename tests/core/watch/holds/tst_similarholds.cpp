// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/globpattern.h"
#include "locks/names/keypattern.h"
#include "support/testseed.h"
#include "watch/holds/holdhistory.h"

#include <QRandomGenerator>
#include <QTest>
#include <QUuid>

#include <array>

using namespace lockscope;
using namespace std::chrono_literals;

/// A hold is compared only with those of the same job.
class SimilarHoldsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void jobsKeepTheirWords_data();
    void jobsKeepTheirWords();
    void identifiersLeaveNoTrace();
    void everyKeyMatchesItsJob();
    void otherJobsOfTheGroupAreNoPeers();
};

void SimilarHoldsTest::jobsKeepTheirWords_data()
{
    QTest::addColumn<QByteArray>("group");
    QTest::addColumn<QByteArray>("job");
    const auto row = [](const char* key, const char* group, const char* job) {
        QTest::newRow(key) << QByteArray(group) << QByteArray(job);
    };

    row(":1:export_sheet_5c1f0a7e-8d52-4b7e-abcd-2e6f4c8b9d10", ":*:export_sheet_*", ":*:export_sheet_*");
    row(":1:Job17Lock", ":*:Job*Lock", ":*:Job*Lock");
    row("v2:42-import", "*:*-import", "*:*-import");
    row("17_import", "*_import", "*_import");
    row(":1:4711", ":*:*", ":*:*");
    row("lock:order:17", "lock:order:*", "lock:order:*");
    row("lock:export_pdf_17", "lock:*", "lock:export_pdf_*");
    row("lock:tenant_3_backup_2026-01-04", "lock:*", "lock:tenant_*_backup_*");
    row("lock:{cart-17}", "lock:*", "lock:{cart-*");
    row("lock:web-7d9c5b-xkqzp", "lock:*", "lock:web-*");
    row("order_17_export", "order_*", "order_*_export");
    row("lock:导出_17", "lock:*", "lock:导出_*");
}

void SimilarHoldsTest::jobsKeepTheirWords()
{
    QTEST(keyPatternOf(QTest::currentDataTag()), "group");
    QTEST(jobPatternOf(QTest::currentDataTag()), "job");
}

void SimilarHoldsTest::identifiersLeaveNoTrace()
{
    QRandomGenerator random(testSeed());
    for (int i = 0; i < 5000; ++i) {
        std::array<quint32, 4> bits {};
        random.fillRange(bits.data(), qsizetype(bits.size()));
        const QByteArray bytes(reinterpret_cast<const char*>(bits.data()), sizeof bits);
        const QByteArray uuid = QUuid::fromRfc4122(bytes).toByteArray(QUuid::WithoutBraces);

        for (const QByteArray& id : { QByteArray::number(bits[0]), bytes.toHex(), uuid, uuid.toUpper() }) {
            QCOMPARE(jobPatternOf(QByteArray("lock:export_" + id)), "lock:export_*");
            QCOMPARE(keyPatternOf(QByteArray(":1:" + id)), ":*:*");
        }
    }
}

void SimilarHoldsTest::everyKeyMatchesItsJob()
{
    const QByteArrayList pieces { "job", "Lock", "17", "aB3x", "Zq", "-", "_", ":", ".", "=", "{", "\xff" };
    QRandomGenerator random(testSeed());
    for (int round = 0; round < 20'000; ++round) {
        QByteArray key;
        for (int count = 1 + random.bounded(9); count > 0; --count)
            key += pieces.at(random.bounded(pieces.size()));

        QVERIFY2(globsMatch({ jobPatternOf(key) }, key), key.constData());
        QVERIFY2(globsMatch({ keyPatternOf(key) }, key), key.constData());
    }
}

void SimilarHoldsTest::otherJobsOfTheGroupAreNoPeers()
{
    HoldHistory history;
    for (int i = 0; i < 30; ++i)
        history.note(QByteArray("lock:totals_" + QByteArray::number(i)), 100ms);

    QVERIFY(!history.usual("lock:export_31"));
    QCOMPARE(history.usual("lock:totals_31").value_or(HoldHistory::Usual()).holds, 30);
}

QTEST_GUILESS_MAIN(SimilarHoldsTest)
#include "tst_similarholds.moc"
