// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/search/filtersearch.h"

#include "assessment/search/queryanswer.h"
#include "reports/diagnosis/answerreport.h"
#include "reports/diagnosis/matchreport.h"
#include "reports/diagnosis/storyreport.h"
#include "table/filtersyntax.h"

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
    return ending.isEmpty() ? line : QString(line.chopped(1) + u", " + ending + u')');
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

FilterSearch::FilterSearch(
    Deployment* deployment, const LockQuery& query, const QString& recording, QList<LockRecord> listed)
    : m_query(query)
    , m_listed(std::move(listed))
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
    for (const LockRecord& lock : m_listed)
        matcher.takeHeld(lock, 0);
    for (const QList<LockMatch> found = keys.matches + recorded.matches; const LockMatch& match : found)
        matcher.add(match);
    Answer result;
    for (const QList<LockMatch> matches = matcher.matches(); const LockMatch& match : matches) {
        // The table may have more rows than were passed.
        const auto isOfKey = [&match](const StoryEvent& event) { return event.key == match.key; };
        const auto latest = std::find_if(recorded.story.crbegin(), recorded.story.crend(), isOfKey);
        const bool isOpen = latest != recorded.story.crend() && latest->step < StoryStep::Released;
        if (match.isHeld || (!m_listed.isEmpty() && (isOpen || match.lastHeldMs >= recorded.lastMs)))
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
