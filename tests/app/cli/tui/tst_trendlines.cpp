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
    const QString line = cli::trendLines(shop.table(), {}, 80).lines.at(1);
    QVERIFY2(line.size() <= 80 && line.contains(u"//█████▁████") && line.contains(u"//▁▁▁▁██▁▁▁▁"), qPrintable(line));
    QVERIFY(cli::trendLines(shop.table(), {}, 160).lines.at(1).contains(u"% of the time"));
}

void TrendLinesTest::groupsKeepTheirLines()
{
    BusyShop shop;
    shop.work(2);
    const cli::TrendLines before = cli::trendLines(shop.table(), {}, 80);
    shop.use("lock:inventory", 500, 1);
    shop.tick();
    QCOMPARE(cli::trendLines(shop.table(), before.places, 80).filters, before.filters);
}

QTEST_GUILESS_MAIN(TrendLinesTest)
#include "tst_trendlines.moc"
