// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/lockincidents.h"
#include "assessment/problemreport.h"

#include <deque>

namespace lockscope {

/// Selects from the problem log what the conditions `lost`, `lease-expired` and `trace-finding` report. The log alone
/// decides what is a problem, but it names only some keys, and no holders. A rule's filter needs both, so this class
/// keeps the holds that have just ended until the log has seen them too. Memory is bounded. No I/O; one thread.
class ProblemSelection {
public:
    /// Every event, in order. `locks`: the table before the event.
    void take(const LockEvent& event, const LockMirror& locks, const AlertMoment& moment);
    /// Returns each lost or expired hold once, and the locks of a trace's finding for as long as the report has it.
    [[nodiscard]] std::vector<LockIncident> select(const ProblemReport& report, const LockMirror& locks);

private:
    struct EndedHold {
        LockIncident incident {};
        qint64 atMs = 0; ///< of the event
    };

    void selectLosses(const ProblemReport& report, std::vector<LockIncident>& selected);
    void selectExpiries(const Problem& streak, std::vector<LockIncident>& selected);
    void selectHolds(std::deque<EndedHold>& holds, const Problem& streak, const QByteArray& pool,
        std::vector<LockIncident>& selected);
    void forgetUnselected(SteadyTime before);

    std::vector<LockIncident> m_losses;
    QHash<LockPlace, std::deque<EndedHold>> m_expiries; // by lock group, oldest first
    size_t m_expiryCount = 0;
};

} // namespace lockscope
