// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/recentchanges.h"

#include "base/heap.h"
#include "base/lookup.h"
#include "locks/renewedtoken.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

// Thirty bits of these last for half a year; what they leave out makes no difference to a difference.
constexpr Milliseconds cueUnit = 16ms;
// A lock that was acquired longer ago than this is not news, but only new to us.
constexpr auto newsLimit = 2s;
// The watch sees a release within this, or the key is another lock by now.
constexpr auto forcedLimit = 10s;

quint32 cueTime(SteadyTime at) { return quint32(at.time_since_epoch() / cueUnit) << 2; }

} // namespace

void RecentChanges::changed(const LockRecord* before, const LockRecord& now, SteadyTime at)
{
    if (!before) {
        // Also where an older tenant of the slot left a mark.
        const bool isNews = now.acquiredAt != unknownTime && at - now.acquiredAt < newsLimit;
        note(now.id.slot, isNews ? RecentChange::Kind::Acquired : RecentChange::Kind::None, at);
    } else if (before->hasToken && now.hasToken && !continuesToken(*before, now)) {
        note(now.id.slot, RecentChange::Kind::HandedOver, at);
    }
}

void RecentChanges::note(quint32 slot, RecentChange::Kind kind, SteadyTime at)
{
    if (slot >= m_cues.size()) {
        if (kind == RecentChange::Kind::None)
            return;
        growSparingly(m_cues, slot + 1);
    }
    m_cues[slot] = kind == RecentChange::Kind::None ? 0 : cueTime(at) | quint32(kind);
}

RecentChange RecentChanges::cue(quint32 slot, SteadyTime now) const
{
    const quint32 packed = slot < m_cues.size() ? m_cues[slot] : 0;
    if (packed == 0)
        return {};
    return { RecentChange::Kind(packed & 3), cueUnit * qint64((cueTime(now) - (packed & ~quint32(3))) >> 2) };
}

void RecentChanges::ended(const LockRecord& last, SteadyTime at)
{
    LockEnding ending { last, LockEnd::Unknown, at };
    if (const auto forced = m_forced.constFind({ last.database, last.key }); forced != m_forced.constEnd()) {
        if (at - *forced < forcedLimit)
            ending.how = LockEnd::Forced;
        m_forced.erase(forced);
    }
    m_endings.insert_or_assign(last.id.slot, std::move(ending));
}

void RecentChanges::explain(const LockEvent& event)
{
    const LockEnd how = keyHoldEndOf(event).value_or(LockEnd::Unknown);
    if (how == LockEnd::Unknown || event.kind == LockEventKind::HolderChanged || m_endings.empty())
        return;
    const auto found = m_endings.find(event.id.slot);
    if (found != m_endings.end() && found->second.last.id == event.id && found->second.how == LockEnd::Unknown) {
        found->second.how = how;
        found->second.certain = event.certain;
        found->second.hold = event.inGap ? HoldSummary() : event.hold;
    }
}

void RecentChanges::noteForced(qint32 database, const QByteArray& key, SteadyTime at)
{
    const auto found = std::find_if(m_endings.begin(), m_endings.end(),
        [&](const auto& pair) { return pair.second.last.database == database && pair.second.last.key == key; });
    if (found != m_endings.end() && (found->second.how != LockEnd::Expired || !found->second.certain)) {
        found->second.how = LockEnd::Forced;
        found->second.certain = true;
        return;
    }
    m_forced.removeIf([at](const auto& entry) { return at - entry.value() >= forcedLimit; });
    m_forced.insert({ database, key }, at);
}

const LockEnding* RecentChanges::ending(quint32 slot) const { return findValue(m_endings, slot); }

void RecentChanges::clear()
{
    m_cues.clear();
    m_endings.clear();
    m_forced.clear();
}

QString lockEndText(LockEnd how)
{
    switch (how) {
    case LockEnd::Released:
        return QCoreApplication::translate("lockscope::LockColumns", "released");
    case LockEnd::Expired:
        return QCoreApplication::translate("lockscope::LockColumns", "expired");
    case LockEnd::Evicted:
        return QCoreApplication::translate("lockscope::LockColumns", "evicted");
    case LockEnd::Forced:
        return QCoreApplication::translate("lockscope::LockColumns", "forced");
    case LockEnd::Lost:
        return QCoreApplication::translate("lockscope::LockColumns", "lost");
    case LockEnd::HandedOver:
    case LockEnd::StillHeld:
    case LockEnd::Unknown:
        break;
    }
    return QCoreApplication::translate("lockscope::LockColumns", "ended");
}

QString lockEndText(const LockEnding& ending)
{
    const QString word = lockEndText(ending.how);
    return ending.certain || ending.how == LockEnd::Unknown ? word : word + QLatin1Char('?');
}

} // namespace lockscope
