// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/sums/clientsums.h"

#include "trace/effects/tracepeer.h"

#include <algorithm>

namespace lockscope {

void PeriodSum::add(const PeriodSum& more)
{
    count += more.count;
    totalUs += more.totalUs;
    longestUs = std::max(longestUs, more.longestUs);
}

void ClientSums::add(const ClientSums& more)
{
    holds.add(more.holds);
    repeats += more.repeats;
    earlierHolds.add(more.earlierHolds);
    waits.add(more.waits);
    bound = std::max(bound, more.bound);
    refusals += more.refusals;
    abandonedWaits += more.abandonedWaits;
    causedWaitUs += more.causedWaitUs;

    if (more.fastRetries > fastRetries)
        fastRetryUs = more.fastRetryUs;
    fastRetries += more.fastRetries;
}

qint64 ClientSums::waitedUsDuring(qint64 heldUs) const
{
    return qint64(double(waits.totalUs) * double(heldUs) / double(std::max<qint64>(allHeldUs(), 1)));
}

ContentionFigures ClientSums::figures() const
{
    return { .holds = holds.count(),
        .heldMs = holds.totalUs() / traceMillisecond,
        .holdP50Ms = holds.medianUs() / traceMillisecond,
        .holdMaxMs = holds.longestUs() / traceMillisecond,
        .earlierHeldMs = earlierHolds.totalUs / traceMillisecond,
        .earlierMaxMs = earlierHolds.longestUs / traceMillisecond,
        .waits = waits.count,
        .waitedMs = waits.totalUs / traceMillisecond,
        .waitMaxMs = waits.longestUs / traceMillisecond,
        .bound = bound,
        .refusals = refusals,
        .abandonedWaits = abandonedWaits };
}

} // namespace lockscope
