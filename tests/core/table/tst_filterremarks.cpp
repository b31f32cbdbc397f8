// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/filterremarks.h"

#include <QTest>

namespace lockscope {

class FilterRemarksTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void saysWhatCouldMeanTwoThings_data();
    void saysWhatCouldMeanTwoThings();
};

void FilterRemarksTest::saysWhatCouldMeanTwoThings_data()
{
    QTest::addColumn<QString>("filter");
    QTest::addColumn<QString>("remark"); // empty: none
    const auto row = [](const char* filter, const char* remark) {
        QTest::newRow(filter) << QString::fromLatin1(filter) << QString::fromLatin1(remark);
    };
    row("", "");
    row("orders:42 holder:web-3 held>10m state:no_ttl", "");
    row("held>5", "held>5 means seconds");
    row("!ttl<90", "ttl<90 means seconds");
    row("held > 5", "held > 5 means seconds");
    row("held>", ""); // an error of the filter
    row("stuck", "stuck:");
    row("stale", "state:stale");
    row("stuck:no_ttl", "");
    row("!hodler:web-3", "holder:");
    row("Onwer:=web-*", "owner:");
    row("famly:redisson", "family:");
    row("\"hodler:web-3\"", "");
    row("lock:orders order:17 node:3 stock:9 job:1 user:4 db:migrate", "");
}

void FilterRemarksTest::saysWhatCouldMeanTwoThings()
{
    QFETCH(const QString, filter);
    QFETCH(const QString, remark);
    const QString said = filterRemarks(filter).join(u' ');
    QVERIFY2(remark.isEmpty() ? said.isEmpty() : said.contains(remark), qPrintable(said));
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::FilterRemarksTest)
#include "tst_filterremarks.moc"
