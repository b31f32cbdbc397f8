// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rehearsedlog.h"

#include "locks/holdend.h"

namespace lockscope {

namespace {

/// As in a recorder.
constexpr Milliseconds rehearsedReportInterval { 1000 };

} // namespace

void RehearsedLog::take(const LockDelta& delta, const LockMirror& locks, const AlertMoment& moment)
{
    // The rules about holds have their own scan. Assessing the holds again for each second of a day would take minutes.
    LockDelta events;
    events.status = delta.status;
    events.events = delta.events;

    // A recording does not store the summary of a hold with its end.
    for (LockEvent& event : events.events) {
        if (const SharedLock* lock = keyHoldEndOf(event) == HoldEnd::Expired ? locks.find(event.id) : nullptr)
            event.hold = HoldSummary::of(**lock, moment.now);
    }

    m_clock.moment = moment;
    m_log.take(events);
    m_nextReport = std::min(m_nextReport, moment.now + rehearsedReportInterval);
}

ProblemReport RehearsedLog::report(const AlertMoment& moment)
{
    m_clock.moment = moment;
    m_nextReport = SteadyTime::max();
    return m_log.update(nullptr, { moment.now, moment.wallMs });
}

} // namespace lockscope
