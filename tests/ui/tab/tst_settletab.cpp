// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/tcpproxy.h"
#include "support/watchfixture.h"
#include "ui/shell/shellfixture.h"
#include "ui/windowfixture.h"

using namespace lockscope;
using namespace Qt::StringLiterals;

/// After settle(), an assertion about a tab's rows or problems needs no wait.
class SettleTabTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void rowsAndProblemsAreCurrent_data();
    void rowsAndProblemsAreCurrent();
    void aFakeDeploymentSettles();
};

void SettleTabTest::rowsAndProblemsAreCurrent_data()
{
    QTest::addColumn<int>("delayMs");
    QTest::newRow("fast link") << 0;
    QTest::newRow("slow link") << 80;
}

void SettleTabTest::rowsAndProblemsAreCurrent()
{
    QFETCH(int, delayMs);
    const QByteArray token = "7f9c2ba4e88f827d616045507605853e";
    WatchFixture server;
    server.run({ "SET", "lock:old", token });
    server.run({ "RESTORE", "lock:old", "0", server.run({ "DUMP", "lock:old" }).text, "REPLACE", "IDLETIME", "90000" });
    TcpProxy link(server.server().socketPath());
    link.setDelay(Milliseconds(delayMs));

    const ShellFixture fixture;
    const DeploymentTab* tab = fixture.shell->openSaved(fixture.save(u"orders"_s, link.spec()));
    QVERIFY(ShellFixture::settle(tab));
    QCOMPARE(tab->model()->liveRowCount(), 1);
    QCOMPARE(tab->summary().tally.problems, 1);

    server.run({ "DEL", "lock:old" });
    server.run({ "SET", "lock:new", token, "EX", "600" });
    QVERIFY(ShellFixture::settle(tab));
    QCOMPARE(tab->summary().tally.problems, 0);
    QVERIFY(!ShellFixture::select(tab, "lock:old"));
    QVERIFY(ShellFixture::select(tab, "lock:new"));
}

void SettleTabTest::aFakeDeploymentSettles()
{
    WindowFixture fixture;
    for (const char* key : { "lock:a", "lock:b" }) {
        fixture.fake->put(key, "token", Milliseconds(600'000));
        QVERIFY(fixture.settle());
        QVERIFY(fixture.select(key));
    }
}

QTEST_MAIN(SettleTabTest)
#include "tst_settletab.moc"
