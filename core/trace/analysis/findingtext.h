// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/durationtext.h"
#include "locks/evidence/tracereport.h"
#include "trace/effects/tracepeer.h"

#include <QCoreApplication>

namespace lockscope {

// What the sources of trace findings share.

struct TraceFindingText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Trace)
};

inline constexpr qsizetype mostFindingNames = 20;
inline constexpr qsizetype mostFindingsOfKind = 50;

[[nodiscard]] inline QString tracedSpanText(qint64 us)
{
    if (us < 100 * traceMillisecond)
        return TraceFindingText::tr("%1 ms").arg(double(us) / 1000, 0, 'f', 1);
    return durationText(Milliseconds(us / traceMillisecond));
}

[[nodiscard]] inline QString tracedKeyText(const TracedLock& lock) { return tracedKeyText(lock.database, lock.key); }

/// Appends a key or client to a finding's list, unless the list already contains it. Returns false if the list is full.
template <typename T> bool addFindingName(QList<T>& list, const T& value)
{
    if (list.contains(value))
        return true;
    if (list.size() >= mostFindingNames)
        return false;
    list.append(value);
    return true;
}

inline void addFindingClient(TraceFinding& finding, const TracedClient& client)
{
    finding.hasMoreClients = !addFindingName(finding.clients, client) || finding.hasMoreClients;
}

inline void addFindingVictim(TraceFinding& finding, const TracedClient& client)
{
    finding.hasMoreVictims = !addFindingName(finding.victims, client) || finding.hasMoreVictims;
}

} // namespace lockscope
