// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/settings.h"
#include "common/widgets/messagestrip.h"
#include "stresslab/stresslabwindow.h"
#include "support/clusterfixture.h"
#include "support/testsupport.h"

#include <QComboBox>
#include <QPushButton>
#include <QSignalSpy>

using namespace lockscope;

static constexpr int patience = 60'000;

/// The lab's window on a connection that leads to several masters.
class LabConnectionTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aClusterIsLoaded();
};

void LabConnectionTest::aClusterIsLoaded()
{
    ClusterFixture cluster(3, false);
    QVERIFY(cluster.waitUntilOk());
    Settings settings = Settings::inMemory();
    StressLabWindow window(settings);
    window.show();
    window.setup()->setStrategy("set-nx");
    window.setup()->setRunsChecks(false);
    LabConnection connection;
    connection.servers = { cluster.spec() };
    window.setConnection(connection);
    for (QComboBox* box : window.findChildren<QComboBox*>()) {
        if (box->accessibleName() == QStringLiteral("Server"))
            box->setCurrentIndex(box->count() - 1); // the current connection
    }
    QVERIFY(window.message()->text().isEmpty());
    QSignalSpy ended(&window, &StressLabWindow::runEnded);
    window.startButton()->click();
    // Not QTRY_VERIFY, which asks once more after the first yes: locks come and go.
    QVERIFY(QTest::qWaitFor([&] { return cluster.servers().run(0, { "DBSIZE" }).number > 0; }, patience));
    window.stopButton()->click();
    QTRY_COMPARE_WITH_TIMEOUT(ended.count(), 1, patience);
    QVERIFY(window.report());
    QCOMPARE(window.report()->servers.size(), 3);
    QCOMPARE(window.report()->keysLeft, qint64(0));
    window.setup()->setStrategy("redlock");
    QVERIFY(window.message()->text().contains(QStringLiteral("independent masters")));
}

QTEST_MAIN(LabConnectionTest)
#include "tst_labconnection.moc"
