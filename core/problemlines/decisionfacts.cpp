// SPDX-License-Identifier: GPL-3.0-or-later
#include "problemlines/decisionfacts.h"

#include "assessment/assessmenttext.h"
#include "assessment/ledger/processlabels.h"
#include "base/durationtext.h"
#include "base/measuredtext.h"
#include "locks/evidence/contention.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

struct DecisionText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Monitor)
};

/// Why the lead about an open hold would remain after the declaration of `role`; empty if nothing says so.
QString openHoldContradiction(const Lead& lead, LockRole role)
{
    if (role == LockRole::Leader && lead.cause != LeadCause::Standbys) {
        return DecisionText::tr(
            "A leader renews its lock, but this lock is not being renewed. The group would still be worth checking.");
    }
    if ((role == LockRole::Throttle || role == LockRole::Schedule) && lead.ttlMs < 0)
        return DecisionText::tr(
            "This role needs a TTL, but the key has none. The group would still be worth checking.");
    return {};
}

} // namespace

QString roleContradiction(const QByteArray& key, LockRole role, const ProblemReport& report)
{
    const QByteArray pattern = groupPatternOf(key);
    for (const GroupSummary& group : report.groups) {
        // The holds of a queued job end by release too. A leader releases its lock once, when it shuts down.
        if (role == LockRole::QueuedJob || group.glob != pattern || group.holdP50Ms < 0
            || group.releases <= std::max<qint64>(group.expiries, 1))
            continue;
        return DecisionText::tr("This group behaves like a mutex: clients have released its locks %L1 times, usually "
                                "after %2. This role can hide a stuck lock.")
            .arg(group.releases)
            .arg(measuredLengthText(group.holdP50Ms));
    }
    for (const GroupSummary& group : report.groups) {
        if (group.glob == pattern && group.result == GroupResult::Unverified && isAboutOpenHolds(group.lead.cause))
            return openHoldContradiction(group.lead, role);
    }
    return {};
}

QString tracedHolderName(const QByteArray& token, const std::optional<TraceReport>& trace)
{
    if (!trace)
        return {};
    const quint64 id = traceTokenId(token);
    for (const TracedLock& lock : trace->locks) {
        const auto holder = std::ranges::find(lock.holders, id, &TracedHolder::tokenId);
        if (holder != lock.holders.end() && holder->certainty == TraceCertainty::Observed)
            return clientNameText(holder->client, ClientDetail::Short);
    }
    // A short hold may have ended before the report was made.
    const auto acquired = std::ranges::find(trace->story, id, &StoryEvent::tokenId);
    if (acquired != trace->story.end())
        return acquired->client;

    // A trace that ended before the acquisition may have seen the process wait, or hold another lock.
    const QString process = uuidProcessOf(token);
    if (process.isEmpty() || !trace->contention)
        return {};
    const QList<TracedClient>& seen = trace->contention->processes;
    const auto client = std::ranges::find(seen, process, &TracedClient::process);
    return client == seen.end() || client->address.isEmpty() ? QString()
                                                             : clientNameText(*client, ClientDetail::Process);
}

} // namespace lockscope
