// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/model/serveridentity.h"

#include <QTest>

using namespace lockscope;

/// Whether what answers at an address is the server that was there before: nothing is put back on another one.
class ServerIdentityTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void isTheSameProcessOrItsSuccessor_data();
    void isTheSameProcessOrItsSuccessor();
};

void ServerIdentityTest::isTheSameProcessOrItsSuccessor_data()
{
    QTest::addColumn<QByteArrayList>("then"); // run id, replication id
    QTest::addColumn<QByteArrayList>("now"); // the same, and the former replication id
    QTest::addColumn<bool>("same");
    const auto row = [](const char* name, const QByteArrayList& then, const QByteArrayList& now, bool same) {
        QTest::newRow(name) << then << now << same;
    };
    row("the same process", { "run-1", "data-1" }, { "run-1", "data-2", {} }, true);
    row("a replica that took over", { "run-1", "data-1" }, { "run-2", "data-2", "data-1" }, true);
    row("restarted with its data", { "run-1", "data-1" }, { "run-2", "data-1", "data-0" }, true);
    row("a stranger", { "run-1", "data-1" }, { "run-2", "data-2", "data-3" }, false);
    row("a stranger without a past", { "run-1", {} }, { "run-2", "data-2", {} }, false);
    row("it did not say then", { {}, "data-1" }, { "run-2", "data-2", {} }, true);
    row("it does not say now", { "run-1", "data-1" }, { {}, "data-2", {} }, true);
}

void ServerIdentityTest::isTheSameProcessOrItsSuccessor()
{
    QFETCH(QByteArrayList, then);
    QFETCH(QByteArrayList, now);
    QFETCH(bool, same);
    QCOMPARE(isSameServer({ {}, then[0], then[1], {} }, { {}, now[0], now[1], now[2] }), same);
}

QTEST_GUILESS_MAIN(ServerIdentityTest)
#include "tst_serveridentity.moc"
