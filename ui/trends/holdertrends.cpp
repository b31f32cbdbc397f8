// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/holdertrends.h"

#include "families/model/ownerhints.h"

#include <QSet>

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

/// How long an idle process keeps its trend, and how long a missed acquisition affects the rates.
constexpr qint64 holderMemorySeconds = 60;

} // namespace

void countHolderAcquisitions(HolderCensus& census)
{
    for (const auto& events : std::exchange(census.events, {})) {
        for (const LockEvent& event : *events) {
            census.hasUnreadHolds = census.hasUnreadHolds || event.unread;
            const bool beginsHold = event.kind == LockEventKind::Acquired || event.kind == LockEventKind::HolderChanged;
            if (!beginsHold || !event.hasToken)
                continue;
            if (const QByteArray process = processKeyOf(event.family, event.token); !process.isEmpty())
                ++census.acquisitions[process];
        }
    }
}

void HolderTrends::add(const HolderCensus& census)
{
    for (auto count = census.acquisitions.cbegin(); count != census.acquisitions.cend(); ++count)
        m_acquisitions[count.key()] += count.value();
    if (census.hasUnreadHolds)
        noteMissedAcquisitions();
}

void HolderTrends::noteMissedAcquisitions() { m_inexactSeconds = holderMemorySeconds; }

void HolderTrends::sample(const QList<ListSection>& sections, const ActivityTrend& all, qint64 endMs)
{
    const qint64 elapsed = m_endMs == 0 ? 1 : (endMs - m_endMs + 500) / 1000;
    if (all.seconds().empty() || endMs == m_endMs)
        return;
    m_endMs = endMs;
    const qint64 seconds = std::clamp<qint64>(elapsed, 1, ActivityTrend::mostSeconds);
    m_inexactSeconds -= seconds;

    QSet<QByteArray> holding;
    for (const ListSection& section : sections) {
        const bool isProcess
            = section.group.kind == ListGroup::Kind::Holder && section.group.name.startsWith(processKeyPrefix);
        if (!isProcess || section.held == 0)
            continue;
        holding.insert(section.group.name);
        if (m_holders.size() < mostHolders && !m_holders.contains(section.group.name))
            m_holders.insert(section.group.name, {});
    }

    const QHash<QByteArray, qint64> acquisitions = std::exchange(m_acquisitions, {});
    const ActivitySecond& latest = all.seconds().back();
    for (auto holder = m_holders.begin(); holder != m_holders.end(); ++holder) {
        const qint64 count = acquisitions.value(holder.key());
        const ActivitySecond second { .acquisitions = float(count) / float(seconds),
            .isObserved = latest.isObserved,
            .isHeld = holding.contains(holder.key()),
            .isCounted = latest.isCounted };
        for (qint64 ago = seconds - 1; ago >= 0; --ago)
            holder->activity.append(second, endMs - ago * 1000);
        holder->idleSeconds = second.isHeld || count > 0 ? 0 : holder->idleSeconds + seconds;
    }
    m_holders.removeIf([](const auto& holder) { return holder.value().idleSeconds > holderMemorySeconds; });
}

const ActivityTrend* HolderTrends::activityOf(const QByteArray& process) const
{
    const auto holder = m_holders.constFind(process);
    return holder == m_holders.cend() ? nullptr : &holder->activity;
}

} // namespace lockscope
