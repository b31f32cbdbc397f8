// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/summedhistory.h"

#include <QMultiHash>
#include <QSet>

#include <algorithm>

namespace lockscope {

namespace {

/// When operators acted on each key.
class ActionTimes {
public:
    ActionTimes(const QList<AuditEntry>& audited, const QList<Announcement>& announced)
    {
        for (const AuditEntry& entry : audited)
            add(entry.key, entry.atMs, std::max(entry.atMs, entry.outcomeAtMs));
        for (const Announcement& announcement : announced) {
            for (const AnnouncedLock& lock : announcement.locks)
                add(lock.key, lock.endedMs, lock.endedMs);
        }
    }

    [[nodiscard]] bool mayHaveEnded(const QByteArray& key, const HeldInterval& held) const
    {
        // This must exceed the clock errors that isForcedReleaseOf() and noteAnnouncedEnds() allow.
        constexpr qint64 marginMs = 10'000;
        for (auto [action, end] = m_byKey.equal_range(key); action != end; ++action) {
            if (action->overlaps(held.fromMs - marginMs, held.untilMs + marginMs))
                return true;
        }
        return false;
    }

private:
    void add(const QByteArray& key, qint64 fromMs, qint64 untilMs) { m_byKey.insert(key, { fromMs, untilMs }); }

    QMultiHash<QByteArray, ChartPeriod> m_byKey;
};

SummedHistory readSummed(
    Recording& recording, const HistoryQuery& query, const ActionTimes& actions, const QSet<TokenPrint>& keptTokens)
{
    const SummedPeriod always { .keepsLengths = false };
    LargeVector<HoldStatistics> sums;
    const auto take = [&](const RecordedName& name, const HeldInterval& held) {
        if (actions.mayHaveEnded(name.key, held))
            return false;
        if (held.lock >= sums.size())
            sums.resize(size_t(held.lock) + 1);
        sums[held.lock].add(held, always);
        return true;
    };
    LockHistory history = remainingHistoryOf(recording, query, take, keptTokens);
    return { std::move(history), std::move(sums) };
}

} // namespace

SummedHistory summedHistoryOf(Recording& recording, const HistoryQuery& query, HistoryGrouping grouping,
    const QList<AuditEntry>& audited, const QList<Announcement>& announced)
{
    if (grouping == HistoryGrouping::Holder || !query.holder.isEmpty())
        return { historyOf(recording, query) };

    const ActionTimes actions(audited, announced);
    SummedHistory summed = readSummed(recording, query, actions, {});
    if (summed.history.overlaps.empty())
        return summed;

    // An overlap names its holders, which any segment may describe. Overlaps are rare, so they get a second read.
    QSet<TokenPrint> overlapping;
    for (const HoldOverlap& overlap : summed.history.overlaps)
        overlapping << overlap.first << overlap.second;
    summed = SummedHistory();
    return readSummed(recording, query, actions, overlapping);
}

} // namespace lockscope
