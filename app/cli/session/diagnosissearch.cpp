// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/diagnosissearch.h"

#include "cli/output/clitext.h"
#include "cli/session/pastoptions.h"
#include "cli/session/remoterecorder.h"
#include "deployment/diagnosisfeed.h"
#include "families/heuristics/plainfamily.h"
#include "memory/earliersightings.h"
#include "memory/recordingplace.h"
#include "problems/recordedincident.h"

namespace lockscope::cli {

namespace {

/// A recorder that has written within this time before the diagnosis leaves no gap worth showing.
constexpr qint64 recorderLagMs = 5000;

/// The recording, with the clients that earlier traces have identified.
LockStory rememberedStory(const RecordedMatches& recorded, const ProblemReport& report)
{
    LockStory story = recorded.story;
    for (const Problem& problem : report.problems) {
        const LockStory& stored = problem.remembered ? problem.remembered->story
            : problem.finding                        ? problem.finding->story
                                                     : recorded.story;
        if (stored.value(0).isTraced)
            story = mergedStory(story, stored);
    }
    const qint64 startMs = report.takenAtMs - report.duration.count();
    story.removeIf(
        [startMs](const StoryEvent& event) { return event.step == StoryStep::Gap && event.atMs >= startMs; });
    const qint64 knownMs = std::max(recorded.lastMs, story.isEmpty() ? 0 : story.constLast().atMs);
    if (!story.isEmpty() && knownMs < startMs - recorderLagMs)
        story.append({ .step = StoryStep::Gap, .atMs = knownMs, .untilMs = startMs });
    return story;
}

} // namespace

LockQuery narrowedQuery(Session& session, const LockQuery& query)
{
    // Any other key may be data that only shares its name with the job, such as a queue.
    if (query.kind() != LockQuery::Kind::KeyOrName || !hasLockLikeName(query.text()))
        return query;
    DeploymentOptions& options = session.invocation().deployment;
    const bool watchesLocks = std::exchange(options.watchLocks, false);
    const Status opened = session.open();
    options.watchLocks = watchesLocks;
    // An error recurs in the diagnosis, which reports it.
    const LockQuery exact(query.text(), LockQuery::Kind::Key);
    const Result<FoundKeys> found
        = opened.and_then([&] { return session.await(session.deployment().findKeys(exact, options.timeout)); });
    return found && !found->matches.isEmpty() ? exact : query;
}

DiagnosisSearch::DiagnosisSearch(Session& session, DiagnosisFeed& feed, const QString& recording, Milliseconds limit)
    : m_session(session)
    , m_feed(feed)
{
    const QueryMatcher* matcher = feed.period().matcher();
    if (!matcher)
        return;
    QString path = recording;
    if (matcher->query().mayBeName() && session.recorder().client()) {
        const SteadyTime start = steadyNow();
        MirrorPeriod newest;
        newest.mostBytes = mostUnaskedRecordingBytes;
        path = session.recorder().recording(newest);
        feed.period().extend(std::chrono::duration_cast<Milliseconds>(steadyNow() - start));
    }
    m_lookup.emplace(session.deployment(), matcher->query(),
        path.isEmpty() ? existingRecording(session.invocation().deployment.specs) : path, limit);
}

void DiagnosisSearch::collect()
{
    if (!m_lookup)
        return;
    for (const QList<LockMatch> found = m_lookup->keys().matches + m_lookup->recorded().matches;
         const LockMatch& match : found)
        m_feed.period().matcher()->add(match);
}

ProblemReport DiagnosisSearch::report(std::shared_ptr<const QueryAnswer>& answer)
{
    collect();
    std::optional<QueryAnswer> found;
    ProblemReport report = m_feed.period().report(&found);
    // A past lock must not displace a present one that fits the name less well, so memory is searched last.
    if (found && found->matchedAs == MatchedAs::Nothing) {
        addEarlierSightings(
            *m_feed.period().matcher(), m_session.invocation().deployment.specs, *m_session.recall({}, {}));
        report = m_feed.period().report(&found);
    }
    if (!found || !m_lookup)
        return report;
    const FoundKeys keys = m_lookup->keys();
    const RecordedMatches recorded = m_lookup->recorded();
    found->scannedDatabases = keys.databases;
    found->recordedSinceMs = recorded.firstMs;
    found->story = m_feed.story(rememberedStory(recorded, report));
    if (!keys.isComplete && found->matchedAs != MatchedAs::Key)
        report.coverage.add({ BlindSpot::Kind::NotChecked, Cli::tr("not all key names were searched for the name") });
    if (!recorded.isComplete)
        report.coverage.add({ BlindSpot::Kind::NotChecked, Cli::tr("not all of the recording was searched"), false });
    answer = std::make_shared<const QueryAnswer>(std::move(*found));
    return report;
}

} // namespace lockscope::cli
