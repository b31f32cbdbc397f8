// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/config/typedduration.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

class TypedDurationTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void isReadAsPeopleWriteIt_data();
    void isReadAsPeopleWriteIt();
};

using Read = std::optional<Milliseconds>;

void TypedDurationTest::isReadAsPeopleWriteIt_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<Read>("duration");
    const auto row
        = [](const char* text, const Read& duration) { QTest::newRow(text) << QString::fromUtf8(text) << duration; };
    row("250ms", 250ms);
    row("90s", 90s);
    row("90 s", 90s);
    row("5m", 5min);
    row("5min", 5min);
    row("1min30s", 90s);
    row("1e3ms", 1s);
    row("1.5h", 90min);
    row("7D", 168h);
    row("3", 3s);
    row("0", 0ms);
    row("0.5", 500ms);
    row("", {});
    row("s", {});
    row("5x", {});
    row("5sec", 5s);
    row("2 Hours", 2h);
    row("1w", 168h);
    row("1h 2m 3s 4ms", 3'723'004ms);
    row("1 m 34 s", 94s);
    row("+5s", 5s);
    row("30s1m", {});
    row("1e999s", {});
    row("-5s", {});
    row("nan", {});
    row("inf", {});
    row("1e300", {});
    row("40000d", {});
    row("5m30s", 330s);
    row("5m30", {});
}

void TypedDurationTest::isReadAsPeopleWriteIt()
{
    QFETCH(const QString, text);
    QFETCH(const Read, duration);
    QVERIFY(typedDuration(text, 1s) == duration);
}

QTEST_GUILESS_MAIN(TypedDurationTest)
#include "tst_typedduration.moc"
