// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/memorybriefing.h"

#include "cli/output/clitext.h"
#include "cli/output/locktext.h"
#include "cli/session/liveview.h"
#include "cli/session/session.h"
#include "problems/incidentstate.h"
#include "problems/observationperiod.h"
#include "reports/diagnosis/pastincidents.h"

#include <algorithm>

namespace lockscope::cli {

namespace {

constexpr size_t mostBriefedItems = 4;

/// The watch of a name sees all locks, but the operator has asked about a few. `matcher` may be null.
Recall relatedRecall(Recall recall, const QueryMatcher* matcher)
{
    if (!matcher)
        return recall;
    const auto isAsked = [matcher](const auto& lock) { return matcher->concerns(lock.database, lock.key); };
    std::erase_if(recall.problems, [matcher](const Problem& problem) { return !isRelatedProblem(problem, *matcher); });
    recall.alerts.removeIf(
        [&](const Notice& alert) { return !alert.locks.isEmpty() && std::ranges::none_of(alert.locks, isAsked); });
    recall.takeOvers.removeIf(std::not_fn(isAsked));
    return recall;
}

/// The observation that follows decides whether a problem without a known end is current, has ended or is not seen
/// again, so the briefing must not decide that.
RecordedIncident briefedIncident(const Problem& problem)
{
    RecordedIncident incident = *problem.remembered;
    if (problem.state() == ProblemState::NotSeenAgain)
        incident.endedMs = 0;
    return incident;
}

/// The incident of a remembered problem, with the state that the report gives that problem.
RecordedIncident reportedIncident(const Problem& remembered, const ProblemReport& report)
{
    for (const std::vector<Problem>* list : { &report.problems, &report.settled }) {
        const auto same = std::ranges::find(*list, remembered.remembered, &Problem::remembered);
        if (same != list->end())
            return incidentOfRemembered(*same);
    }
    return *remembered.remembered;
}

/// The activity before the observation cannot change, and reading it takes every recorded hold of the period.
std::shared_ptr<const Recall> withActivityOf(const Recall& earlier, Recall latest)
{
    auto memory = std::make_shared<Recollection>(*latest.memory);
    memory->groups = earlier.memory->groups;
    for (const BlindSpot& gap : earlier.memory->gaps) {
        if (!memory->gaps.contains(gap))
            memory->gaps += gap;
    }

    latest.memory = std::move(memory);
    latest.slowdowns = earlier.slowdowns;
    return std::make_shared<const Recall>(std::move(latest));
}

QStringList briefedLines(const Recall& recall)
{
    constexpr int labelWidth = 9;
    const bool isRecorded = recall.has(MemorySource::Recorder) || recall.has(MemorySource::Recording);
    QStringList lines;
    for (size_t i = 0; i < std::min(recall.problems.size(), mostBriefedItems); ++i) {
        const Problem& problem = recall.problems[i];
        lines += (problem.remembered->isFromDiagnosis ? Cli::tr("Seen by an earlier diagnosis. %1")
                : problem.hasEnded()                  ? Cli::tr("Earlier incident from the recorder. %1")
                                                      : Cli::tr("Current incident from the recorder. %1"))
                     .arg(pastIncidentTitle(*problem.remembered));
        for (const auto& [label, text] : pastIncidentLines(briefedIncident(problem)))
            lines += u"   " + fitted(label, labelWidth) + u' ' + text;
    }
    if (recall.problems.size() > mostBriefedItems && isRecorded)
        lines += Cli::tr("The recorder has more incidents. Run history --incidents to list them.");
    for (qsizetype i = 0; i < std::min<qsizetype>(recall.alerts.size(), mostBriefedItems); ++i)
        lines += Cli::tr("The recorder's alert %1 is firing: %2").arg(recall.alerts[i].rule, recall.alerts[i].cause);
    return lines;
}

} // namespace

MemoryBriefing::MemoryBriefing(Session& session, ObservationPeriod& period, std::optional<qint64> sinceMs)
    : m_session(session)
    , m_period(period)
    , m_query { .extent = RecallQuery::Extent::Everything,
        .sinceMs = sinceMs,
        .observedSinceMs = QDateTime::currentMSecsSinceEpoch(),
        .needsSlowdowns = true }
{
}

void MemoryBriefing::brief()
{
    // A shared recorder's recording may take long to fetch, so it follows the incidents.
    const bool awaitsRecording = m_session.invocation().typed.recorder.has_value();
    RecallQuery query = m_query;
    query.needsGroups = !awaitsRecording;
    m_recall = m_session.recall(query, {});
    m_hasActivity = !awaitsRecording && m_recall->has(MemorySource::Recording);
    const bool isShared = m_recall->has(MemorySource::Recorder);
    Recall related = relatedRecall(*m_recall, m_period.matcher());

    // The live view and the report show these problems, with their present state.
    if (LiveView::isPossible(m_session) && !isShared)
        related.problems.clear();

    const QString text = briefedLines(related).join(u'\n');
    // Scripts read the incidents of `--recorder` from standard output.
    if (!text.isEmpty() && isShared && !m_session.invocation().json)
        m_session.writeLine(text + u'\n');
    else if (!text.isEmpty())
        m_session.note(text);
    if (awaitsRecording)
        update();
    else
        m_period.remember(m_recall->memory, m_recall->problems);
}

qint64 MemoryBriefing::sinceMs() const
{
    return m_query.sinceMs.value_or(m_query.observedSinceMs - defaultRecallPeriod.count());
}

void MemoryBriefing::update()
{
    RecallQuery query = m_query;
    query.needsGroups = !m_hasActivity;
    const std::shared_ptr<const Recall> latest
        = m_session.recall(query, Milliseconds(QDateTime::currentMSecsSinceEpoch() - sinceMs()));
    m_recall = m_hasActivity ? withActivityOf(*m_recall, *latest) : latest;

    // Of a shared recording that has arrived only in part, the next call gets more.
    const bool isFetched = m_recall->has(MemorySource::Recorder) && m_recall->memory->gaps.isEmpty();
    m_hasActivity = m_hasActivity || isFetched;
    m_period.remember(m_recall->memory, m_recall->problems);
}

void MemoryBriefing::addTo(Incident& incident) const
{
    const Recall related = relatedRecall(*m_recall, m_period.matcher());
    for (const Problem& problem : related.problems)
        incident.past.append(reportedIncident(problem, incident.diagnosis));
    incident.actions += related.takeOvers;

    // With --since, the operator asks about the past as well.
    if (!m_query.sinceMs)
        incident.scope.sinceMs = m_query.observedSinceMs;

    const QueryMatcher* matcher = m_period.matcher();
    for (const auto& [group, sentence] : m_recall->slowdowns) {
        if (!matcher || matcher->concernsGroup(group.first, group.second))
            incident.slowdowns += sentence;
    }
}

QString MemoryBriefing::recording() { return m_session.recall({}, std::chrono::hours(1))->recording; }

} // namespace lockscope::cli
