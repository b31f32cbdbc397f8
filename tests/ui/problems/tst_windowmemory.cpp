// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "ui/listrows.h"
#include "ui/livewindow.h"
#include "ui/onscreen.h"
#include "ui/timelinerows.h"

#include <QTreeWidget>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// The window uses memory as `diagnose` does, without a click on Diagnose.
class WindowMemoryTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anExpiryBeforeTheStartIsALead();
    void droppedLocksAreAProblem();
};

void WindowMemoryTest::anExpiryBeforeTheStartIsALead()
{
    LiveWindow live(cliPath());
    QVERIFY(live.settle());
    const auto linesText = [&live] { return spokenProblems(*live.window); };
    const QString lead = u"Worth checking\nlock:export\n1 of 1 hold"_s;
    live.cli.ask({ "SET", "lock:export", "7f9c2ba4e88f827d616045507605853e", "PX", "2000" });
    QTRY_COMPARE_WITH_TIMEOUT(live.cli.ask({ "TYPE", "lock:export" }), QByteArray("none"), LiveWindow::patienceMs);
    QVERIFY(live.settle());
    QVERIFY2(linesText().contains(lead), qPrintable(linesText()));

    ConnectionChoice choice;
    choice.spec = live.cli.server().spec();
    live.window->connectTo(choice);
    QTRY_VERIFY(!linesText().contains(lead));
    QVERIFY(live.settle());
    QVERIFY2(linesText().contains(lead), qPrintable(linesText()));
    live.action(ActionId::ShowIncidents)->trigger();
    QCOMPARE(timelineRowsWith(live.part<QTreeWidget>("incidents"), u"Expired: lock:export expired"_s).size(), 1);
}

void WindowMemoryTest::droppedLocksAreAProblem()
{
    LiveWindow live(cliPath());
    live.hold("lock:export", "7f9c2ba4e88f827d616045507605853e");
    QTRY_COMPARE_WITH_TIMEOUT(live.window->summary().locks, 1, LiveWindow::patienceMs);
    QVERIFY(live.waitForScan());
    live.cli.ask({ "FLUSHALL" });
    QTRY_COMPARE_WITH_TIMEOUT(live.window->summary().tally.all.ended, 1, LiveWindow::patienceMs);
    QCOMPARE(live.window->summary().tally.problems, 0);
    live.action(ActionId::ShowIncidents)->trigger();
    const auto* list = live.part<QTreeWidget>("incidents");
    QTRY_VERIFY_WITH_TIMEOUT(live.part<QWidget>("visitIncident")->isVisible(), LiveWindow::patienceMs);
    QCOMPARE(findingRows(list).size(), 1);
    QCOMPARE(timelineRowsWith(list, u"Flush: lock:export – lost in a flush."_s).size(), 1);
    keepPicture(live.host->shell, u"problems-lost"_s);
}

QTEST_MAIN(WindowMemoryTest)
#include "tst_windowmemory.moc"
