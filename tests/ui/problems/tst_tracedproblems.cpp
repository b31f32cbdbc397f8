// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/traceflow.h"
#include "lockdetails/lockdetailspanel.h"
#include "past/recordingkeeper.h"
#include "problems/diagnosequestion.h"
#include "problems/incidentfile.h"
#include "support/buildpaths.h"
#include "support/tracefixture.h"
#include "trace/tracefindingcard.h"
#include "ui/listrows.h"
#include "ui/onscreen.h"
#include "ui/shell/shellfixture.h"

using namespace Qt::StringLiterals;

namespace lockscope {

/// Problems of keys that only a trace knows.
class TracedProblemsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anExhaustedSemaphoreIsInEveryView();
};

void TracedProblemsTest::anExhaustedSemaphoreIsInEveryView()
{
    constexpr int patience = 90'000;
    TraceFixture server(cliPath());
    server.client.run({ "SET", "uploads", "0" });
    TracedApplication subscriber(server.server->port());
    subscriber.run({ "SUBSCRIBE", "redisson_sc:{uploads}" });
    const ShellFixture window;
    DeploymentTab* tab = window.shell->openAddress({ server.server->tcpSpec() });
    QTRY_COMPARE_WITH_TIMEOUT(tab->summary().health, TabHealth::Live, patience);
    tab->findChild<DiagnoseQuestion*>()->diagnoseNow();
    const auto row = [tab] { return problemRowOf(*tab, "uploads"); };
    QTRY_VERIFY_WITH_TIMEOUT(row() && row()->row.problem->rule == Rule::NoFreePermit, patience);
    tab->findChild<TraceFlow*>()->finishEarly();
    const QString incidents = incidentFileOf(tab->findChild<RecordingKeeper*>()->file());
    QTRY_COMPARE_WITH_TIMEOUT(readIncidents(incidents).value().value(0).keys, QByteArrayList { "uploads" }, patience);

    QVERIFY(triggerRowAction(*tab, row(), u"Look up the key"_s));
    QTRY_VERIFY_WITH_TIMEOUT(tab->details()->unlisted(), patience);
    server.client.run({ "SET", "lock:other", "7f9c2ba4e88f827d616045507605853e", "PX", "600000" });
    QTRY_COMPARE_WITH_TIMEOUT(tab->model()->totalCount(), 1, patience);
    QVERIFY(tab->details()->unlisted());
    // Equal readings of a counter do not add up to a hold.
    const SteadyTime firstSeen = tab->details()->lock().value_or(LockRecord()).firstSeen;
    QTRY_VERIFY_WITH_TIMEOUT(tab->details()->lock().value_or(LockRecord()).firstSeen > firstSeen, patience);
    keepPicture(*window.shell, u"semaphore-row"_s);

    QVERIFY(triggerRowAction(*tab, row(), u"History"_s));
    QTRY_VERIFY(tab->findChild<TraceFindingCard*>());
    QCOMPARE(tab->findChild<TraceFindingCard*>()->accessibleName(), u"Blocking"_s);
    keepPicture(*window.shell, u"semaphore-evidence"_s);
}

} // namespace lockscope

QTEST_MAIN(lockscope::TracedProblemsTest)
#include "deployment/traceflow.h"
#include "tst_tracedproblems.moc"
