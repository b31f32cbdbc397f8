// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/search/querymatcher.h"

#include "assessment/advice/applicationdata.h"
#include "assessment/search/storednames.h"
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "families/heuristics/plainfamily.h"
#include "families/lockrole.h"
#include "families/separatelocks.h"
#include "locks/names/keypattern.h"

#include <QDateTime>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

/// Beyond this, the worse half is dropped. A key that fits by itself still concerns the query then.
constexpr qsizetype mostKeptMatches = 4000;

/// A lock's queue is part of that lock, and is all that remains of a free lock.
QByteArray queueOfAskedLock(const LockQuery& query) { return FamilyRegistry::instance().queueLeftBy(query.text()); }

auto rankOfMatch(const LockMatch& match)
{
    return std::tuple(match.isLock, match.fit, match.isHeld, match.hasWaiters, match.lastHeldMs,
        !match.isLock && hasLockLikeName(match.key), -match.key.size());
}

} // namespace

QLatin1StringView matchedAsName(MatchedAs matched)
{
    static constexpr std::array names { "key", "pattern", "name", "nothing" };
    return QLatin1StringView(names[size_t(matched)]);
}

QueryMatcher::QueryMatcher(LockQuery query)
    : m_query(std::move(query))
{
}

void QueryMatcher::add(const LockMatch& match)
{
    if (match.fit == NameFit::None)
        return;
    if (m_matches.size() >= mostKeptMatches) {
        for (const QList<LockMatch> dropped = ranked().mid(mostKeptMatches / 2); const LockMatch& one : dropped) {
            if (!m_query.isKey(one.key))
                m_matches.remove({ one.database, one.key });
        }
    }
    LockMatch& known = m_matches[{ match.database, match.key }];
    const bool isNews = match.fit > known.fit || (match.isLock && !known.isLock);
    if (match.fit > known.fit) {
        known.database = match.database;
        known.key = match.key;
        known.fit = match.fit;
        known.storedName = match.storedName;
    }
    known.isLock = known.isLock || match.isLock;
    known.isHeld = known.isHeld || match.isHeld;
    known.exists = known.exists || match.exists;
    known.hasWaiters = known.hasWaiters || match.hasWaiters;
    known.lastHeldMs = std::max(known.lastHeldMs, match.lastHeldMs);
    if (!isNews)
        return;
    m_bestFit = std::max(m_bestFit, known.fit);
    if (known.isLock)
        m_bestLockFit = std::max(m_bestLockFit, known.fit);
    if (m_query.isKey(known.key))
        m_databasesOfKey.insert(known.database);
    if (m_groups.size() < mostKeptMatches) {
        NameFit& groupFit = m_groups[{ known.database, groupPatternOf(known.key) }];
        groupFit = std::max(groupFit, known.fit);
    }
}

void QueryMatcher::addLock(LockMatch match, qint64 heldMs)
{
    match.isLock = true;
    match.lastHeldMs = heldMs;
    add(match);
}

void QueryMatcher::take(const LockDelta& delta)
{
    m_databases = delta.status.databases.isEmpty() ? QList { delta.status.database } : delta.status.databases;
    for (const LockEvent& event : delta.events) {
        if (event.kind != LockEventKind::Gap)
            addLock(matchOf(m_query, event.database, event.key, storedNamesOf(event.family, event.token)), event.atMs);
    }
    for (const SharedLock& lock : delta.changed) {
        LockMatch match = matchOf(m_query, *lock);
        match.isLock = !isPossible(*lock);
        match.exists = !match.isLock;
        add(match);
    }
}

void QueryMatcher::takeHeld(const LockRecord& lock, qint64 nowMs)
{
    LockMatch match = matchOf(m_query, lock);
    match.exists = true;
    match.isHeld = !isKeyWithoutHolder(lock);
    match.isLock = !isPossible(lock);
    match.lastHeldMs = match.isHeld ? nowMs : 0;
    add(match);
}

void QueryMatcher::take(const TraceReport& report)
{
    for (const QList<TracedLock>& locks : { report.locks, report.stalledKeys }) {
        for (const TracedLock& lock : locks) {
            // A trace lists the key that it was asked about, even if it does not exist.
            if (lock.state == TracedLock::State::Held || lock.hasActivity() || lock.releases + lock.expiries > 0)
                addLock(matchOf(m_query, lock.database, lock.key, {}), 0);
        }
    }
    for (const StoryEvent& event : report.story) {
        // A script can also refuse a client while the key is free.
        const bool wasHeld = event.step != StoryStep::Refused && event.step != StoryStep::Failed
            && event.step != StoryStep::UsedLate && event.step != StoryStep::ReleasedFree
            && event.step != StoryStep::Gap;
        LockMatch match = matchOf(m_query, event.database, event.key, { { "lock", displayText(event.field) } });
        match.lastHeldMs = wasHeld ? std::max(event.atMs, event.untilMs) : 0;
        match.isLock = !event.field.isEmpty();
        add(match);
    }
}

void QueryMatcher::take(const Recollection& memory)
{
    for (const RememberedGroup& group : memory.groups) {
        for (const QList<QByteArray> keys = group.keys + group.expiredKeys; const QByteArray& key : keys)
            addLock(matchOf(m_query, group.database, key, {}), 0);
    }
}

MatchedAs QueryMatcher::matchedAs() const
{
    const auto isExamined = [this](qint32 database) { return m_databases.isEmpty() || m_databases.contains(database); };
    if (std::ranges::any_of(m_databasesOfKey, isExamined))
        return MatchedAs::Key;
    if (m_bestFit == NameFit::None)
        return MatchedAs::Nothing;
    return m_query.mayBeName()                   ? MatchedAs::Name
        : m_query.kind() == LockQuery::Kind::Key ? MatchedAs::Key
                                                 : MatchedAs::Pattern;
}

bool QueryMatcher::isWanted(const LockMatch& match) const
{
    if (matchedAs() == MatchedAs::Key)
        return m_query.isKey(match.key);
    // Data that has the name must not hide a lock that has a part of it.
    return match.fit != NameFit::None && match.fit >= (match.isLock ? m_bestLockFit : m_bestFit);
}

bool QueryMatcher::concerns(qint32 database, const QByteArray& key) const
{
    if (matchedAs() == MatchedAs::Key && key.contains(m_query.text()) && key == queueOfAskedLock(m_query))
        return true;

    const NameFit fit = std::max(m_query.fit(key), m_matches.value({ database, key }).fit);
    return isWanted({ .database = database, .key = key, .fit = fit, .isLock = true });
}

bool QueryMatcher::concerns(const LockRecord& lock) const
{
    LockMatch match = matchOf(m_query, lock);
    match.isLock = true;
    // The key may have matched through the name of another field.
    return isWanted(match) || (!hasSeparateLocks(lock) && concerns(lock.database, lock.key));
}

bool QueryMatcher::concernsGroup(qint32 database, const QByteArray& pattern) const
{
    if (isBarePattern(pattern) && m_query.kind() != LockQuery::Kind::Pattern && pattern != m_query.text())
        return false;
    if (matchedAs() == MatchedAs::Key)
        return m_databasesOfKey.contains(database)
            && (pattern == m_query.text() || pattern == groupPatternOf(m_query.text()));
    const NameFit fit = m_groups.value({ database, pattern });
    return (fit != NameFit::None && fit >= m_bestLockFit) || concerns(database, pattern);
}

QList<LockMatch> QueryMatcher::ranked() const
{
    QList<LockMatch> all = m_matches.values();
    std::ranges::sort(all, [](const LockMatch& one, const LockMatch& other) {
        const auto order = rankOfMatch(one) <=> rankOfMatch(other);
        return std::is_neq(order) ? std::is_gt(order)
                                  : std::tie(one.key, one.database) < std::tie(other.key, other.database);
    });
    return all;
}

QList<LockMatch> QueryMatcher::matches() const
{
    QList<LockMatch> all = ranked();
    all.removeIf([this](const LockMatch& match) { return !isWanted(match); });
    return all.mid(0, mostMatches);
}

} // namespace lockscope
