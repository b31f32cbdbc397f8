// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/testsupport.h"
#include "support/watchfixture.h"
#include "watch/listening/subscriberroom.h"

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr qint64 mebibyte = 1 << 20;

} // namespace

class SubscriberRoomTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void needIsWhatAStallCanAccumulate_data();
    void needIsWhatAStallCanAccumulate();
};

void SubscriberRoomTest::needIsWhatAStallCanAccumulate_data()
{
    QTest::addColumn<QByteArray>("buffer");
    QTest::addColumn<QByteArray>("clients");
    QTest::addColumn<double>("mebibytesPerMinute");
    QTest::addColumn<qint64>("needMebibytes");
    const auto row = [](const char* name, int hard, int soft, const QByteArray& clients, double rate, qint64 need) {
        const QByteArray buffer = "normal 0 0 0 slave 268435456 67108864 60 pubsub "
            + QByteArray::number(hard * mebibyte) + ' ' + QByteArray::number(soft * mebibyte) + " 60";
        QTest::newRow(name) << buffer << clients << rate << need;
    };
    row("quiet", 32, 8, "0", 0, 16);
    row("less than the soft limit in its seconds", 32, 8, "0", 7.5, 16);
    row("more than the soft limit in its seconds", 32, 8, "0", 15, 23);
    row("at most the hard limit", 32, 8, "0", 600, 32);
    row("hard limit below twice the soft limit", 10, 8, "0", 0, 10);
    row("no hard limit", 0, 8, "0", 600, 608);
    row("no soft limit", 64, 0, "0", 0, 64);
    row("neither limit", 0, 0, "0", 0, 32);
    row("neither limit, busy", 0, 0, "0", 600, 600);
    row("maxmemory-clients", 32, 8, "4194304", 600, 4);
    row("maxmemory-clients in percent", 32, 8, "5%", 0, 5);
    row("only maxmemory-clients", 0, 0, "2097152", 0, 2);
    QTest::newRow("unreadable settings") << QByteArray() << QByteArray() << 0.0 << qint64(16);
}

void SubscriberRoomTest::needIsWhatAStallCanAccumulate()
{
    QFETCH(QByteArray, buffer);
    QFETCH(QByteArray, clients);
    QFETCH(double, mebibytesPerMinute);
    QFETCH(qint64, needMebibytes);
    const SubscriberLimits limits = subscriberLimitsIn(buffer, clients, 100 * mebibyte);
    QCOMPARE(subscriberNeedBytes(limits, mebibytesPerMinute * mebibyte / 60), needMebibytes * mebibyte);
}

QTEST_GUILESS_MAIN(SubscriberRoomTest)
#include "tst_subscriberroom.moc"
