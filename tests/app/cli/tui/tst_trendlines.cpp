// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/trendlines.h"
#include "support/busyshop.h"

#include <QTest>

using namespace lockscope;

class TrendLinesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void sparklinesShowASlowdownAndUnobservedTime();
    void groupsKeepTheirLines();
};

void TrendLinesTest::sparklinesShowASlowdownAndUnobservedTime()
{
    BusyShop shop;
    shop.work(100);
    const QString line = cli::trendLines(shop.table(), {}, 80).lines.at(0);
    QVERIFY2(
        line.size() <= 80 && line.contains(u"16× slower from ") && line.contains(u"//▁▁▁▁██▁▁▁▁"), qPrintable(line));
    QVERIFY(cli::trendLines(shop.table(), {}, 110).lines.at(0).contains(u"//█████▁████"));
    QVERIFY(cli::trendLines(shop.table(), {}, 220).lines.at(0).contains(u"% of the time"));
}

void TrendLinesTest::groupsKeepTheirLines()
{
    BusyShop shop;
    const auto use = [&shop](qint64 firstMs, qint64 secondMs) {
        shop.use("lock:first", 1, firstMs);
        shop.use("lock:second", 1, secondMs);
        shop.tick();
    };
    use(410, 400);
    const cli::TrendLines before = cli::trendLines(shop.table(), {}, 80);
    use(400, 440);
    QCOMPARE(cli::trendLines(shop.table(), before.places, 80).filters, before.filters);

    shop.use("lock:second", 1, 10, LockEventKind::Expired);
    shop.tick();
    QCOMPARE(cli::trendLines(shop.table(), before.places, 80).filters.at(0), before.filters.at(1));
}

QTEST_GUILESS_MAIN(TrendLinesTest)
#include "tst_trendlines.moc"
