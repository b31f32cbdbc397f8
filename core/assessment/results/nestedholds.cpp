// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/nestedholds.h"

#include "assessment/holdidentity.h"
#include "assessment/thresholds.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Most tokens are used once, so the table is simply emptied when it is full.
constexpr qsizetype mostNestingHolders = 1000;
constexpr qsizetype mostEarlyReleases = 10;

bool outlastsOuterHold(const NestedHolds::EarlyRelease& release, qint64 nowMs)
{
    return nowMs - release.atMs > release.outerHeldMs + threshold::sameWork.count();
}

} // namespace

void NestedHolds::take(const LockEvent& event)
{
    if (event.kind == LockEventKind::Gap)
        m_holders.clear();
    else if (event.hasToken && event.kind == LockEventKind::Acquired)
        takeAcquisition(event);
    else if (event.hasToken && event.kind >= LockEventKind::Released && event.kind != LockEventKind::LostTtl)
        takeEnding(event, qHash(event.token, size_t(event.database)));
}

void NestedHolds::takeAcquisition(const LockEvent& event)
{
    if (m_holders.size() >= mostNestingHolders)
        m_holders.clear();
    Holder& holder = m_holders[qHash(event.token, size_t(event.database))];
    EarlyRelease& locks = holder.locks;
    const bool isInsideOuter = holder.outerSinceMs != 0 && holder.outerReleasedMs == 0 && event.key != locks.outer;
    const bool continuesInner = holder.outerReleasedMs != 0 && event.key == locks.inner
        && Milliseconds(event.atMs - holder.outerReleasedMs) <= threshold::sameWork;
    if (isInsideOuter)
        locks.inner = event.key;
    else if (continuesInner && tokenScopeOf(event.token, KeyType::String, event.family) != TokenScope::Shared)
        locks.atMs = event.atMs;
    else if (locks.atMs == 0 || event.key == locks.outer)
        holder = { { event.database, event.key }, event.atMs };
}

void NestedHolds::takeEnding(const LockEvent& event, size_t token)
{
    if (!m_holders.contains(token))
        return;
    Holder& holder = m_holders[token];
    EarlyRelease& locks = holder.locks;
    if (locks.atMs != 0 && event.key == locks.inner) {
        if (outlastsOuterHold(locks, event.atMs))
            m_ended = QList { locks } + m_ended.mid(0, mostEarlyReleases - 1);
        m_holders.remove(token);
    } else if (event.key == locks.outer && event.kind == LockEventKind::Released && !locks.inner.isEmpty()) {
        holder.outerReleasedMs = event.atMs;
        locks.outerHeldMs = event.atMs - holder.outerSinceMs;
    } else if (event.key == locks.outer) {
        m_holders.remove(token);
    }
}

bool NestedHolds::isUndecided(qint64 nowMs) const
{
    return std::ranges::any_of(m_holders,
        [nowMs](const Holder& holder) { return holder.locks.atMs != 0 && !outlastsOuterHold(holder.locks, nowMs); });
}

QList<NestedHolds::EarlyRelease> NestedHolds::earlyReleases(qint64 nowMs) const
{
    QList<EarlyRelease> all = m_ended;
    for (const Holder& holder : m_holders) {
        if (holder.locks.atMs != 0 && outlastsOuterHold(holder.locks, nowMs))
            all += holder.locks;
    }
    all.removeIf(
        [nowMs](const EarlyRelease& one) { return Milliseconds(nowMs - one.atMs) > threshold::mistakeLifetime; });
    return all;
}

} // namespace lockscope
