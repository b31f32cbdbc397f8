// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "deployment/livedeployment.h"
#include "deployment/problemkeeper.h"
#include "locktable/locktablemodel.h"
#include "support/await.h"
#include "support/fakedeployment.h"
#include "tab/deploymenttab.h"

namespace lockscope {

inline constexpr int tabSettleLimitMs = 60'000;

/// Waits until the consumer of a real or fake deployment has taken every change so far.
[[nodiscard]] inline bool waitUntilDelivered(Deployment* deployment)
{
    if (const auto* fake = dynamic_cast<const FakeDeployment*>(deployment))
        return QTest::qWaitFor([fake] { return !fake->hasDelta(); }, tabSettleLimitMs);

    // After its first scan, the tab asks what memory knows. Recalls finish in order.
    auto* live = qobject_cast<LiveDeployment*>(deployment);
    return live && await(live->catchUp()) && await(live->recall({}));
}

/// Waits until the tab's rows and problem report reflect every change so far; see docs/testing.md. Returns false if
/// the tab cannot catch up.
[[nodiscard]] inline bool settleTab(const DeploymentTab& tab)
{
    const bool isConnected = QTest::qWaitFor([&tab] { return tab.deployment() != nullptr; }, tabSettleLimitMs);
    if (!isConnected || !waitUntilDelivered(tab.deployment()))
        return false;

    if (ProblemKeeper* log = tab.deployment()->problemLog()) {
        log->update(Milliseconds(tabSettleLimitMs));
        QCoreApplication::sendPostedEvents(); // the deployment announces the report
        QCoreApplication::sendPostedEvents(); // the tab shows it
    }

    // Rows that the user is aiming at must stay where they are.
    LockTableModel* model = tab.model();
    if (!model->isStill())
        model->settle();
    return QTest::qWaitFor([model] { return !model->isArranging(); }, tabSettleLimitMs);
}

} // namespace lockscope
