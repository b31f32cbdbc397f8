// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/answerreport.h"

#include "assessment/assessmenttext.h"
#include "assessment/problemtext.h"
#include "assessment/results/leadtext.h"
#include "assessment/storytext.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "locks/status/omissiontext.h"
#include "reports/diagnosis/matchreport.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

struct AnswerReportWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Search)
};

constexpr qsizetype mostBriefMatches = 5;
constexpr qsizetype mostBriefStoryLines = 10;
constexpr qsizetype mostUnrelatedProblems = 4;

QString searchedPlacesText(const QueryAnswer& answer)
{
    QStringList databases;
    for (const qint32 database : answer.scannedDatabases)
        databases += QString::number(database);
    QStringList sentences { answer.query.mayBeName()
            ? AnswerReportWords::tr("Searched: the held and observed locks, with their job names and fields.")
            : AnswerReportWords::tr("Searched: the held and observed locks.") };
    if (!databases.isEmpty())
        sentences += AnswerReportWords::tr("Also the key names and waiters' channels (databases: %1).")
                         .arg(databases.join(u", "));
    if (answer.query.mayBeName())
        sentences += AnswerReportWords::tr("Job queues were only sampled.");
    sentences += answer.recordedSinceMs > 0
        ? AnswerReportWords::tr("Also the recording since %1.").arg(wallTimeText(answer.recordedSinceMs))
        : AnswerReportWords::tr("There is no recording of earlier holds.");
    return sentences.join(u' ');
}

} // namespace

QString noMatchText(const QueryAnswer& answer, const ProblemReport& report)
{
    if (answer.matchedAs != MatchedAs::Nothing || !report.problems.empty() || !report.polledKeys.isEmpty())
        return {};
    return AnswerReportWords::tr("No lock was seen that matches \"%1\" (%2 observed).")
        .arg(displayText(answer.query.text()), evidenceAgeText(report.duration));
}

QStringList searchLines(const QueryAnswer& answer, const ProblemReport& report, bool isFull, bool listsMatches)
{
    if (answer.matchedAs == MatchedAs::Nothing)
        return { searchedPlacesText(answer) };
    // The report itself names a key or the groups of a pattern, unless they were not in use.
    if (answer.matchedAs != MatchedAs::Name && !report.groups.isEmpty())
        return {};
    QStringList lines { AnswerReportWords::tr("Keys that match \"%1\":").arg(displayText(answer.query.text())) };
    for (const QStringList matches = matchLines(
             answer.matches, report.databases, isFull ? QueryMatcher::mostMatches : mostBriefMatches, report.takenAtMs);
         const QString& line : matches)
        lines += u"   " + line;
    if (!listsMatches)
        lines.clear();

    const auto elsewhere = std::ranges::find_if(
        answer.matches, [&report](const LockMatch& match) { return !report.databases.contains(match.database); });
    const bool areOthersNamed = std::ranges::any_of(report.coverage.blindSpots(), isOtherDatabasesSpot);
    if (elsewhere != answer.matches.end() && !report.databases.isEmpty() && !areOthersNamed)
        lines += AnswerReportWords::tr("Database %1 was not diagnosed. To include it, add --db all.")
                     .arg(elsewhere->database);
    if (report.groups.isEmpty() && answer.matches.value(0).exists && !answer.matches.value(0).isLock
        && answer.matchedAs == MatchedAs::Name && elsewhere != answer.matches.begin())
        lines += AnswerReportWords::tr(
            "None of these keys was recognized as a lock. To treat one as a lock, pass its key.");
    if (answer.matchedAs == MatchedAs::Key && answer.query.mayBeName() && !answer.matches.value(0).isLock)
        lines
            += AnswerReportWords::tr("The argument was taken as an exact key. To search for it as a name, use --name.");
    return lines;
}

QStringList answerStoryLines(const QueryAnswer& answer, const ProblemReport& report, bool isFull)
{
    const QList<QByteArray> keys = report.problems.empty() ? report.groups.value(0).keys : report.problems.front().keys;
    LockStory story = answer.story;
    const auto isOfKeys = [&keys](const StoryEvent& event) { return keys.contains(event.key); };
    if (!isFull && std::ranges::any_of(std::as_const(story), isOfKeys))
        story.removeIf([&](const StoryEvent& event) { return !event.key.isEmpty() && !isOfKeys(event); });
    QStringList lines = storyLines(story, isFull ? mostStoryEvents : mostBriefStoryLines);
    // The lines of a single lock do not name it.
    const auto isOfFirstKey
        = [&story](const StoryEvent& event) { return event.key.isEmpty() || event.key == story.constFirst().key; };
    if (!story.isEmpty() && answer.matches.size() > 1 && std::ranges::all_of(std::as_const(story), isOfFirstKey))
        lines.prepend(displayText(story.constFirst().key));
    return lines;
}

QString unrelatedHeading(const QueryAnswer& answer)
{
    return AnswerReportWords::tr("Not related to \"%1\" (run diagnose without an argument for details):")
        .arg(displayText(answer.query.text()));
}

QStringList unrelatedLines(const QueryAnswer& answer, bool isFull)
{
    const ProblemReport& other = answer.unrelated;
    QStringList lines;
    qsizetype omitted = 0;
    for (const Problem& problem : other.problems) {
        if (problem.severity == TraceSeverity::Info && !isFull)
            continue;
        if (!isFull && lines.size() >= mostUnrelatedProblems)
            ++omitted;
        else
            lines += QStringLiteral("%1  %2  %3")
                         .arg(problemKindTitle(problem.kind), problemSubject(problem), problemSummary(problem));
    }
    const QList<GroupSummary> leads = leadsOf(other, isFull ? QueryMatcher::mostMatches : mostShownLeads);
    for (const GroupSummary& lead : leads) {
        const LeadText text = leadText(lead, other);
        lines += QStringLiteral("%1  %2  %3").arg(AnswerReportWords::tr("Unverified"), text.subject, text.facts);
    }
    omitted += countResults(other).unverified - leads.size();
    if (omitted > 0)
        lines += AnswerReportWords::tr("and %1 more").arg(omitted);
    return lines;
}

} // namespace lockscope
