// SPDX-License-Identifier: GPL-3.0-or-later
#include "monitor/decisionfacts.h"

#include "assessment/assessmenttext.h"
#include "base/durationtext.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

struct DecisionText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Monitor)
};

QString usualLengthText(qint64 ms)
{
    return ms < 1000 ? DecisionText::tr("%1 ms").arg(ms) : durationText(Milliseconds(ms));
}

} // namespace

QString usualHoldComparison(const LockRecord& lock, const ProblemReport& report)
{
    const QString held = evidenceAgeText(assess(lock, report.takenAt).heldFor);
    const QByteArray pattern = groupPatternOf(lock.key);
    for (const GroupSummary& group : report.groups) {
        if (group.database == lock.database && group.glob == pattern && group.holdP50Ms >= 0)
            return DecisionText::tr("held ≥ %1; usually %2").arg(held, usualLengthText(group.holdP50Ms));
    }
    // Earlier sessions have left only a percentile.
    const LockDoubts* doubts = lock.extras->doubts.get();
    if (doubts && doubts->holdLength() == HoldLength::LongerThanPeers)
        return DecisionText::tr("held ≥ %1; usually at most %2").arg(held, usualLengthText(doubts->usualHoldMs));
    return {};
}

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
            .arg(usualLengthText(group.holdP50Ms));
    }
    return {};
}

ForceReleaseResult withNamedNextHolder(ForceReleaseResult result, const std::optional<TraceReport>& trace)
{
    if (!trace || !result.next || result.next->kind != NextHolder::Kind::Other)
        return result;
    NextHolder& next = *result.next;
    const quint64 token = traceTokenId(next.token);
    for (const TracedLock& lock : trace->locks) {
        const auto holder = std::ranges::find(lock.holders, token, &TracedHolder::tokenId);
        if (holder != lock.holders.end() && holder->certainty == TraceCertainty::Observed) {
            next.token = shortClientName(holder->client).toUtf8();
            next.owner.clear();
        }
    }
    return result;
}

} // namespace lockscope
