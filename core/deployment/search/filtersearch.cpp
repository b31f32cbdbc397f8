// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/search/filtersearch.h"

#include "assessment/search/queryanswer.h"
#include "assessment/storytext.h"
#include "base/config/typedbytes.h"
#include "recording/search/eventstory.h"
#include "reports/diagnosis/answerreport.h"
#include "reports/diagnosis/matchreport.h"
#include "table/filtersyntax.h"
#include "table/lockrows.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

struct FilterSearchText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Search)
};

constexpr Milliseconds longestKeySearch { 10'000 };
/// In bytes. A shorter text is the start of a word, and would match most keys.
constexpr qsizetype shortestSearchText = 3;

QString searchResultLine(const LockMatch& match, const LockStory& story, const QList<qint32>& databases)
{
    QString ending;
    for (const StoryEvent& event : story) {
        if (event.key == match.key && event.database == match.database && event.step != StoryStep::ReleasedFree)
            ending = event.step >= StoryStep::Released ? storyEventText(event) : QString();
    }
    if (!match.isLock && databases.contains(match.database))
        ending = FilterSearchText::tr("not recognized as a lock");
    const QString line = matchLines({ match }, databases, 1).value(0);
    return ending.isEmpty() || match.isHeld ? line : QString(line.chopped(1) + u", " + ending + u')');
}

} // namespace

std::optional<LockQuery> queryOfFilter(const QString& filter)
{
    QStringList words;
    for (const QList<FilterClause> clauses = parseFilterClauses(filter); const FilterClause& clause : clauses) {
        if (clause.isNegated || !clause.error.isEmpty()
            || (clause.field != FilterField::Text && clause.field != FilterField::Key))
            return {};
        const bool isQuoted = clause.value.size() > 1 && clause.value.startsWith(u'"') && clause.value.endsWith(u'"');
        words += isQuoted ? clause.value.mid(1).chopped(1) : clause.value;
    }
    const QByteArray text = words.join(u' ').toUtf8();
    return text.size() < shortestSearchText ? std::nullopt : std::optional(LockQuery::ofArgument(text));
}

QByteArrayList keysTypedIn(const QString& filter)
{
    QByteArrayList keys = readingsOf(filter.trimmed().toUtf8());
    if (const std::optional<LockQuery> query = queryOfFilter(filter))
        keys += readingsOf(query->text());
    return keys;
}

bool namesAnotherKey(const QString& filter, const QByteArray& key)
{
    const std::optional<LockQuery> query = queryOfFilter(filter);
    const QByteArray text = query ? query->text() : filter.trimmed().toUtf8();
    const bool isCondition = !query && !key.contains(text);
    if (isCondition || text.contains('*') || keysTypedIn(filter).contains(key))
        return false;

    const auto isKeySyntax = [](char c) { return c == ':' || c == '/' || (c >= '0' && c <= '9'); };
    return key.startsWith(text) || std::ranges::any_of(text, isKeySyntax);
}

void findExcludedLocks(ExcludedLockSearch& job)
{
    constexpr qsizetype mostFound = 100;
    constexpr quint32 sliceSize = 256;
    for (quint32 begin = 0, end = 1; begin < end; begin += sliceSize) {
        const auto reading = job.all.rows->lockForReading();
        end = job.all.rows->slotEnd();
        for (quint32 slot = begin; slot < std::min(end, begin + sliceSize) && job.found.size() < mostFound; ++slot) {
            const LockRecord* lock = job.all.rows->at(slot);
            if (lock && job.query.fit(lock->key) != NameFit::None && !job.filter.accepts(*lock, job.all.now))
                job.found += *lock;
        }
    }
}

FilterSearch::FilterSearch(
    Deployment* deployment, const LockQuery& query, const QString& recording, QList<LockRecord> listed)
    : m_query(query)
    , m_listed(std::move(listed))
    , m_lookup(deployment && m_listed.isEmpty()
              ? std::make_unique<NameLookup>(*deployment, query, recording, longestKeySearch)
              : std::make_unique<NameLookup>(query, recording))
{
}

void FilterSearch::setHeld(QList<LockRecord> listed, QList<LockRecord> excluded)
{
    m_listed = std::move(listed);
    m_excluded = std::move(excluded);
}

void FilterSearch::take(const std::vector<LockEvent>& events)
{
    for (const LockEvent& event : events) {
        if (m_query.fit(event.key) == NameFit::None)
            continue;
        m_latest.removeIf(
            [&event](const StoryEvent& known) { return known.key == event.key && known.database == event.database; });
        if (m_latest.size() == QueryMatcher::mostMatches)
            m_latest.removeFirst();
        const std::optional<HoldEnd> end = event.kind == LockEventKind::HolderChanged ? std::nullopt : holdEndOf(event);
        m_latest.append({ .step = end ? storyStepOf(*end) : StoryStep::Found,
            .atMs = event.atMs,
            .database = event.database,
            .key = event.key,
            .isCertain = event.certain });
    }
}

bool FilterSearch::isRunning() const { return m_lookup->isSearchingServers() || m_lookup->isSearchingRecording(); }

FilterSearch::Answer FilterSearch::answer(const QList<qint32>& databases) const
{
    const bool isFinal = !isRunning();
    const FoundKeys keys = m_lookup->keys();
    const RecordedMatches recorded = m_lookup->recorded();
    QueryMatcher matcher(m_query);
    for (const QList<LockRecord> held = m_listed + m_excluded; const LockRecord& lock : held)
        matcher.takeHeld(lock, 0);
    for (const QList<LockMatch> found = keys.matches + recorded.matches; const LockMatch& match : found)
        matcher.add(match);
    for (const StoryEvent& event : m_latest) {
        matcher.add({ .database = event.database,
            .key = event.key,
            .fit = m_query.fit(event.key),
            .isLock = true,
            .lastHeldMs = event.atMs });
    }
    const LockStory story = recorded.story + m_latest;
    Answer result;
    for (const QList<LockMatch> matches = matcher.matches(); const LockMatch& match : matches) {
        // The table may have more rows than were passed.
        const auto isOfKey = [&match](const StoryEvent& event) { return event.key == match.key; };
        const auto latest = std::find_if(story.crbegin(), story.crend(), isOfKey);
        const bool isOpen = latest != story.crend() ? latest->step < StoryStep::Released
                                                    : match.lastHeldMs >= std::max<qint64>(recorded.lastMs, 1);
        const bool hasRow = match.isHeld || (!m_listed.isEmpty() && isOpen);
        const auto isMatch
            = [&match](const LockRecord& lock) { return lock.key == match.key && lock.database == match.database; };
        if (hasRow && std::ranges::none_of(m_excluded, isMatch))
            continue;
        result.matches += match;
        result.lines += searchResultLine(match, story, databases);
    }
    const QueryAnswer looked {
        .query = m_query, .scannedDatabases = keys.databases, .recordedSinceMs = recorded.firstMs
    };
    result.places = isFinal ? searchLines(looked, {}, false).join(u' ') : FilterSearchText::tr("Searching…");
    if (isFinal && !(keys.isComplete && recorded.isComplete))
        result.places += u' ' + FilterSearchText::tr("The search is incomplete.");
    return result;
}

} // namespace lockscope
