// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/facts/reportfacts.h"

#include "assessment/results/groupresults.h"
#include "assessment/search/queryanswer.h"
#include "families/heuristics/plainfamily.h"
#include "locks/changes/lockmirror.h"

#include <algorithm>
#include <ranges>

namespace lockscope {

namespace {

/// Adds each key once, until there are `most`.
void addFactSubject(QList<FactSubject>& subjects, const FactSubject& added, qsizetype most = mostFactSheets)
{
    const auto known = std::ranges::find_if(
        subjects, [&added](const FactSubject& one) { return one.database == added.database && one.key == added.key; });
    if (known == subjects.end() && subjects.size() < most)
        subjects.append(added);
    else if (known != subjects.end() && !known->lock)
        known->lock = added.lock;
}

/// The first key of each problem and lead, which the text of a report shows.
QList<FactSubject> leadingFactSubjects(const ProblemReport& report, const QList<GroupSummary>& leads)
{
    QList<FactSubject> subjects;
    const auto addProblems = [&](bool areWarnings) {
        for (const Problem& problem : report.problems) {
            const std::optional<LockPlace> place = factPlaceOf(problem);
            if (!place || areWarnings != (problem.severity != TraceSeverity::Info))
                continue;
            const bool hasHold
                = !problem.hasEnded() && !problem.locks.empty() && problem.locks.front()->key == place->second;
            addFactSubject(subjects, { place->first, place->second, hasHold ? problem.locks.front() : SharedLock() },
                mostFactSheets - std::min(leads.size(), mostShownLeads));
        }
    };

    addProblems(true);
    for (const GroupSummary& lead : leads) {
        if (!lead.keys.isEmpty())
            addFactSubject(subjects, { lead.database, lead.keys.first() });
    }
    addProblems(false);
    return subjects;
}

void addFurtherFactSubjects(QList<FactSubject>& subjects, const ProblemReport& report, const QList<GroupSummary>& leads)
{
    const auto addKeys = [&subjects](qint32 database, const QList<QByteArray>& keys) {
        for (qsizetype i = 0; i < keys.size() && subjects.size() < mostFactSheets; ++i)
            addFactSubject(subjects, { database, keys.at(i) });
    };
    for (const Problem& problem : report.problems)
        addKeys(problem.database, problem.keys);
    for (const GroupSummary& lead : leads)
        addKeys(lead.database, lead.keys);
}

/// The records of a problem have the ages from memory, which those of the watch may lack.
void addHoldsOfProblems(QList<FactSubject>& subjects, const ProblemReport& report)
{
    for (const Problem& problem : report.problems) {
        for (const SharedLock& lock : problem.locks) {
            if (problem.isCurrent() && lock->id.isValid())
                addFactSubject(subjects, { lock->database, lock->key, lock }, subjects.size());
        }
    }
}

void addCurrentHolds(QList<FactSubject>& subjects, const LockMirror& locks)
{
    QHash<LockPlace, FactSubject*> wanted;
    for (FactSubject& subject : subjects) {
        if (!subject.lock)
            wanted.insert({ subject.database, subject.key }, &subject);
    }
    if (wanted.isEmpty())
        return;

    locks.each([&wanted](const SharedLock& lock) {
        if (FactSubject* subject = wanted.value({ lock->database, lock->key }))
            subject->lock = lock;
    });
}

} // namespace

std::optional<LockPlace> factPlaceOf(const Problem& problem)
{
    if (!problem.values.shownKey.isEmpty() && (problem.locks.empty() || !problem.isAboutCurrentHolds()))
        return LockPlace(problem.database, problem.values.shownKey);
    if (!problem.locks.empty())
        return LockPlace(problem.locks.front()->database, problem.locks.front()->key);
    return problem.keys.isEmpty() ? std::nullopt : std::optional(LockPlace(problem.database, problem.keys.first()));
}

std::optional<LockPlace> namedPlaceOf(const QueryAnswer& answer, const ProblemReport& report)
{
    const LockQuery& query = answer.query;
    const auto match = std::ranges::find(answer.matches, query.text(), &LockMatch::key);
    if (answer.matchedAs == MatchedAs::Key && match != answer.matches.end())
        return LockPlace(match->database, match->key);

    const bool looksLikeKey = query.kind() == LockQuery::Kind::KeyOrName && answer.matchedAs != MatchedAs::Name
        && (query.text().contains(':') || hasLockLikeName(query.text()));
    if (query.kind() == LockQuery::Kind::Key || looksLikeKey)
        return LockPlace(report.databases.value(0), query.text());
    return {};
}

QList<FactSubject> factSubjectsOf(const ProblemReport& report, const QueryAnswer* answer, const LockMirror* locks)
{
    const QList<GroupSummary> leads = leadsOf(report, mostFactSheets);
    const QList<FactSubject> leading = leadingFactSubjects(report, leads);

    QList<FactSubject> subjects;
    if (const std::optional<LockPlace> named = answer ? namedPlaceOf(*answer, report) : std::nullopt)
        subjects.append({ .database = named->first, .key = named->second, .isNamed = true });
    for (qsizetype i = 0; answer && i < answer->matches.size(); ++i) {
        const LockMatch& match = answer->matches.at(i);
        addFactSubject(subjects, { match.database, match.key }, mostFactSheets - leading.size());
    }
    for (const FactSubject& subject : leading)
        addFactSubject(subjects, subject);
    addFurtherFactSubjects(subjects, report, leads);

    addHoldsOfProblems(subjects, report);
    if (locks)
        addCurrentHolds(subjects, *locks);
    return subjects;
}

FactSheet factSheetOf(const FactSubject& subject, FactSources common)
{
    common.key = subject.key;
    common.database = subject.database;
    common.lock = subject.lock ? &*subject.lock : nullptr;
    common.reading = subject.reading ? &*subject.reading : nullptr;
    common.isReadingSizeOnly = subject.isReadingSizeOnly;
    return factSheetOf(common);
}

QList<FactSheet> factSheetsOf(const QList<FactSubject>& subjects, const ProblemReport& report, const TraceReport* trace,
    const KeyJournal* journal)
{
    const FactSources common { .now = { report.takenAt, report.takenAtMs }, .trace = trace, .journal = journal };
    return subjects | std::views::transform([&](const FactSubject& subject) { return factSheetOf(subject, common); })
        | std::ranges::to<QList<FactSheet>>();
}

} // namespace lockscope
