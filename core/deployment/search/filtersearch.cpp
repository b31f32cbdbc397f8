// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/search/filtersearch.h"

#include "assessment/search/queryanswer.h"
#include "reports/diagnosis/answerreport.h"
#include "reports/diagnosis/matchreport.h"
#include "reports/diagnosis/storyreport.h"
#include "table/filtersyntax.h"
#include "table/lockrows.h"

#include <QCoreApplication>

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
        if (event.key == match.key && event.database == match.database)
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

void findExcludedLocks(ExcludedLockSearch& job)
{
    constexpr qsizetype mostFound = 100;
    for (quint32 slot = 0; slot < job.all.rows->slotEnd() && job.found.size() < mostFound; ++slot) {
        const LockRecord* lock = job.all.rows->at(slot);
        if (lock && job.query.fit(lock->key) != NameFit::None && !job.filter.accepts(*lock, job.all.now))
            job.found += *lock;
    }
}

FilterSearch::FilterSearch(Deployment* deployment, const LockQuery& query, const QString& recording,
    QList<LockRecord> listed, QList<LockRecord> excluded)
    : m_query(query)
    , m_listed(std::move(listed))
    , m_excluded(std::move(excluded))
    , m_lookup(deployment && m_listed.isEmpty()
              ? std::make_unique<NameLookup>(*deployment, query, recording, longestKeySearch)
              : std::make_unique<NameLookup>(query, recording))
{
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
    Answer result;
    for (const QList<LockMatch> matches = matcher.matches(); const LockMatch& match : matches) {
        // The table may have more rows than were passed.
        const auto isOfKey = [&match](const StoryEvent& event) { return event.key == match.key; };
        const auto latest = std::find_if(recorded.story.crbegin(), recorded.story.crend(), isOfKey);
        const bool isOpen = latest != recorded.story.crend() && latest->step < StoryStep::Released;
        const bool hasRow = match.isHeld || (!m_listed.isEmpty() && (isOpen || match.lastHeldMs >= recorded.lastMs));
        const auto isMatch
            = [&match](const LockRecord& lock) { return lock.key == match.key && lock.database == match.database; };
        if (hasRow && std::ranges::none_of(m_excluded, isMatch))
            continue;
        result.matches += match;
        result.lines += searchResultLine(match, recorded.story, databases);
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
