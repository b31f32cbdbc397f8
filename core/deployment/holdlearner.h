// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "deployment/forcedendings.h"
#include "watch/holds/holdhistory.h"

namespace lockscope {

/// Keeps force-released holds out of the usual hold times. Each finished hold waits until the audit log, which other
/// Lockscope processes write too, has been checked for it. Engine thread.
class HoldLearner final : public QObject {
public:
    /// Becomes the screen of `history` until it is destroyed. `status` names the nodes; an empty `auditFile` is the
    /// default location.
    HoldLearner(std::shared_ptr<HoldHistory> history, const QString& auditFile, std::function<WatchStatus()> status);
    ~HoldLearner() override;
    Q_DISABLE_COPY_MOVE(HoldLearner)

private:
    void check();
    void learn();

    const std::shared_ptr<HoldHistory> m_history;
    const std::function<WatchStatus()> m_status;
    ForcedEndings m_forced;
    QTimer m_batch;
    std::vector<FinishedHold> m_waiting;
    std::vector<FinishedHold> m_checked; // while the log is being read for them
    LockDelta m_releases; // the events of m_checked
};

} // namespace lockscope
