// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/lockchronicle.h"

#include "assessment/advice/tracerefusal.h"
#include "assessment/nextsteps.h"
#include "assessment/problemtext.h"
#include "assessment/results/leadtext.h"
#include "assessment/storytext.h"
#include "assessment/thresholds.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "base/text/shortkey.h"
#include "errors/errortext.h"
#include "recording/historytext.h"
#include "recording/search/recordedstory.h"
#include "reports/diagnosis/holdchart.h"
#include "reports/diagnosis/mutexstory.h"
#include "reports/diagnosis/pastincidents.h"
#include "reports/diagnosis/storyparties.h"
#include "watch/discovery/keytemplate.h"

#include <QCoreApplication>
#include <QSet>

#include <algorithm>

namespace lockscope {

namespace {

struct ChronicleText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Story)
};

constexpr qsizetype mostChronicleWaiters = 40;
constexpr qint64 shortestChronicleMs = 20;
/// Two mishaps are drawn together only if the later one keeps at least this fraction of the width.
constexpr qint64 widestChronicleFactor = 12;

QString fixOfDoubleRun(const LockStory& story, bool isProven)
{
    const auto has = [&story](StoryStep step) { return std::ranges::count(story, step, &StoryEvent::step) > 0; };
    QStringList fixes;
    if (has(StoryStep::Expired) && isProven)
        fixes += traceKindFix(TraceFinding::Kind::WorkOutlastsTtl);
    else if (has(StoryStep::Expired))
        fixes += ChronicleText::tr("If the work can take longer than the TTL, renew the lock or raise the TTL. A trace "
                                   "shows whether a holder returns to its expired lock.");
    if (has(StoryStep::Deleted))
        fixes += traceKindFix(TraceFinding::Kind::ForeignRelease);
    return fixes.isEmpty() ? traceKindFix(TraceFinding::Kind::LostLock) : fixes.join(u' ');
}

/// 0 if the watch still observes the problem.
qint64 lastEvidenceMs(const Problem& problem, const TraceReport* trace)
{
    if (problem.hasEnded())
        return problem.endedAtMs;
    if (problem.remembered)
        return problem.remembered->lastSeenMs;
    return problem.finding && trace && trace->isFinal ? trace->startedMs + trace->durationMs : 0;
}

/// A trace of all locks has no story, so its clients are only in the chart.
bool namesFewerHolds(const LockStory& story, const StoryParties& parties, const HoldChart& chart)
{
    const auto named = std::ranges::count_if(story, [&parties](const StoryEvent& event) {
        return event.step <= StoryStep::Acquired && !event.client.isEmpty()
            && parties.value(event.client).kind != StoryParty::Kind::Unidentified;
    });
    const qint64 firstMs = story.value(0).atMs;
    return named < std::ranges::count_if(
               chart.traced, [firstMs](const LaneHold& hold) { return hold.fromMs >= firstMs; });
}

class ChronicleWriter {
public:
    explicit ChronicleWriter(const ChronicleSources& sources)
        : m_sources(sources)
        , m_focusMs(sources.focusMs)
    {
    }

    [[nodiscard]] LockChronicle write()
    {
        findProblem();
        if (m_focusMs == 0 && !m_sources.selection.isEverything() && !(m_problem && m_problem->isAboutCurrentHolds()))
            focusOnLatestMishap();
        if (m_sources.history)
            m_finder.addPlaces(*m_sources.history);
        if (m_sources.trace)
            m_finder.addPlaces(*m_sources.trace);
        if (m_sources.history)
            addRecordedHolds(*m_sources.history);
        addTraces();
        addTracedSpans();
        addTracedParties();
        const StoryParties parties
            = nameStoryParties(m_result.story, m_parties, m_sources.hidesClients, m_sources.chart);
        const LockStory& story = m_result.story;
        for (const StoryEvent& event : story)
            m_endMs = std::max({ m_endMs, event.atMs, event.untilMs });
        m_result.lanes
            = storyLanes(story, parties, m_endMs, !story.isEmpty() && expectsRelease(story[0].database, story[0].key));
        m_result.focusMs = m_overlap ? m_overlap->fromMs : m_focusMs != 0 ? m_focusMs : m_endMs;
        choosePeriod();
        if (m_sources.selection.isEverything() || !tellMistake())
            tellLatestHold();
        else
            tellLaterExpiries();
        m_result.omitsTracedHolds = m_sources.chart && m_result.urgency <= Urgency::WorthChecking
            && namesFewerHolds(story, parties, *m_sources.chart);
        return m_result;
    }

private:
    [[nodiscard]] bool isSelected(qint32 database, const QByteArray& key) const
    {
        return m_sources.selection.accepts(key, database, {});
    }

    [[nodiscard]] bool namesSelected(qint32 database, const QList<QByteArray>& keys) const
    {
        return std::ranges::any_of(keys, [&](const QByteArray& key) { return isSelected(database, key); });
    }

    void findProblem();
    [[nodiscard]] bool expectsRelease(qint32 database, const QByteArray& key) const;
    [[nodiscard]] QList<LockStory> tracedStories() const;
    [[nodiscard]] qint64 latestRecordedMishapMs(qint64 afterMs) const;
    void focusOnLatestMishap();
    void addRecordedHolds(const LockHistory& history);
    void addTraces();
    void addTracedSpans();
    void addTracedParties();
    [[nodiscard]] QString admit(const TracedClient& client);
    void addTracedHolders(const TraceReport& trace);
    void addTracedWaiters(const TraceReport& trace);
    void choosePeriod();
    /// These three return false if they have nothing to tell.
    [[nodiscard]] bool tellMistake();
    [[nodiscard]] bool tellDoubleRun();
    [[nodiscard]] bool tellIncidentOrLead();
    void tellLatestHold();
    void tellLaterExpiries();
    void tellMishapAfterTrace(const StoryEvent& proof);
    void widenPeriodTo(const StoryEvent& proof);

    const ChronicleSources& m_sources;
    const Problem* m_problem = nullptr;
    const HoldOverlap* m_overlap = nullptr; // the recorded one that is nearest to the focus
    LockStory m_earlierRun; // a traced double run before the mishap at the focus; its last event is the proof
    PartyFinder m_finder;
    StoryParties m_parties; // by StoryEvent::client
    QSet<std::pair<qint32, QByteArray>> m_keysOfSeveralLocks; // with their databases
    qint64 m_focusMs;
    qint64 m_endMs = 0;
    qint64 m_toldUntilMs = 0; // the end of what the sentence is about; 0: the present
    LockChronicle m_result;
};

void ChronicleWriter::findProblem()
{
    if (!m_sources.report)
        return;
    for (const Problem& problem : m_sources.report->problems) {
        if (!m_problem && problem.severity != TraceSeverity::Info && namesSelected(problem.database, problem.keys)
            && (m_focusMs == 0 || m_focusMs >= problem.startedAtMs))
            m_problem = &problem;
    }
}

bool ChronicleWriter::expectsRelease(qint32 database, const QByteArray& key) const
{
    LockRole role = knownRoleOf(key, FamilyId::None).role;
    const QByteArray pattern = groupPatternOf(key);
    for (const QList<GroupSummary> groups = m_sources.report ? m_sources.report->groups : QList<GroupSummary>();
         const GroupSummary& group : groups) {
        // A watch alone takes a job that always outlasts its TTL for a throttle.
        const bool isDoubtful = group.roleSource == RoleSource::Observed && group.result < GroupResult::Working;
        if (group.database == database && group.glob == pattern && !isDoubtful)
            role = group.role;
    }
    return role == LockRole::Mutex || role == LockRole::Leader;
}

/// The later ones are the more complete.
QList<LockStory> ChronicleWriter::tracedStories() const
{
    QList<LockStory> stories;
    for (const RecordedIncident& incident : m_sources.incidents)
        stories += incident.story;
    for (size_t i = 0; m_sources.report && i < m_sources.report->problems.size(); ++i) {
        if (const std::shared_ptr<const RecordedIncident>& known = m_sources.report->problems[i].remembered)
            stories += known->story;
    }
    if (const TraceReport* trace = m_sources.trace) {
        for (const TraceFinding& finding : trace->findings)
            stories += finding.story;
        stories += trace->story;
    }
    for (LockStory& story : stories)
        story.removeIf(
            [this](const StoryEvent& event) { return !event.isTraced || !isSelected(event.database, event.key); });
    stories.removeAll(LockStory());
    return stories;
}

/// A proven double run says more than the other mishaps of its trace, but it must not hide what happened afterwards.
void ChronicleWriter::focusOnLatestMishap()
{
    LockStory run;
    qint64 tracedUntilMs = 0;
    for (const QList<LockStory> stories = tracedStories(); const LockStory& story : stories) {
        for (qsizetype i = 0; i < story.size(); ++i) {
            if (story[i].overlapMs > 0 && (run.isEmpty() || story[i].atMs >= run.constLast().atMs)) {
                run = story.first(i + 1);
                tracedUntilMs = story.constLast().atMs;
            }
        }
    }
    m_focusMs = latestRecordedMishapMs(run.isEmpty() ? 0 : tracedUntilMs + threshold::slack.count());
    if (m_focusMs != 0)
        m_earlierRun = run;
    else if (!run.isEmpty())
        m_focusMs = run.constLast().atMs;
}

/// 0 if there is none after `afterMs`.
qint64 ChronicleWriter::latestRecordedMishapMs(qint64 afterMs) const
{
    qint64 latestMs = 0;
    const LockHistory* history = m_sources.history;
    if (!history || history->intervals.empty())
        return latestMs;
    if (!history->overlaps.empty() && history->overlaps.back().fromMs > afterMs)
        return history->overlaps.back().fromMs;
    const RecordedName& name = history->locks[history->intervals.back().lock];
    const bool isExpiryMishap = expectsRelease(name.database, name.key);
    for (const HeldInterval& held : history->intervals) {
        if (held.ended == HoldEnd::Expired
                ? isExpiryMishap
                : held.ended == HoldEnd::Forced || held.ended == HoldEnd::Evicted || held.ended == HoldEnd::Lost)
            latestMs = std::max(latestMs, held.untilMs);
    }
    // A force-release that was undone is not the end of the story.
    for (const RestoredHold& restored : history->restores)
        latestMs = std::max(latestMs, restored.fromMs);
    return latestMs > afterMs ? latestMs : 0;
}

void ChronicleWriter::addRecordedHolds(const LockHistory& history)
{
    // The holds that are nearest to the focus, whenever they began.
    const qint64 focusMs = m_focusMs != 0 ? m_focusMs : history.lastMs;
    std::vector<std::pair<qint64, qsizetype>> nearest;
    for (auto i = qsizetype(history.intervals.size()) - 1; i >= 0; --i) {
        const HeldInterval& held = history.intervals[size_t(i)];
        nearest.emplace_back(std::max<qint64>({ held.fromMs - focusMs, focusMs - held.untilMs, 0 }), -i);
    }
    m_result.isExcerpt = std::ssize(nearest) > mostChronicleHolds;
    if (m_result.isExcerpt) {
        std::nth_element(nearest.begin(), nearest.begin() + mostChronicleHolds, nearest.end());
        m_result.completeFromMs = focusMs - nearest[mostChronicleHolds].first;
        m_result.completeUntilMs = focusMs + nearest[mostChronicleHolds].first;
        nearest.resize(mostChronicleHolds);
    }
    std::ranges::sort(nearest, std::greater(), &std::pair<qint64, qsizetype>::second);
    LockHistory part;
    part.owners = history.owners;
    part.tokenPrefixes = history.tokenPrefixes;
    part.gaps = history.gaps;
    part.acts = history.acts;
    part.restores = history.restores;
    for (const auto& [distance, index] : nearest) {
        HeldInterval held = history.intervals[size_t(-index)];
        part.locks.push_back(history.locks[std::exchange(held.lock, quint32(part.locks.size()))]);
        m_endMs = std::max(m_endMs, held.untilMs);
        const HistoryHolder holder = history.holderOf(held);
        const StoryParty party = m_finder.ofHolder(holder.owner);
        m_parties.insert(holderText(holder), party);
        if (party.kind == StoryParty::Kind::Lock)
            m_keysOfSeveralLocks.insert({ part.locks.back().database, part.locks.back().key });
        part.intervals.push_back(held);
    }
    std::erase_if(part.gaps, [this](const RecordedGap& gap) { return m_result.isExcerpt && gap.sinceMs > m_endMs; });
    m_result.story = storyOf(part);
    for (const HoldOverlap& overlap : history.overlaps) {
        if (overlap.fromMs < m_result.story.value(0).atMs || overlap.fromMs > m_endMs)
            continue;
        for (StoryEvent& event : m_result.story) {
            if (event.step != StoryStep::Acquired || event.atMs != overlap.fromMs
                || event.client != holderText(history.holderOf(overlap.second)))
                continue;
            event.overlapMs = std::max<qint64>(overlap.untilMs - overlap.fromMs, 1);
            event.other = holderText(history.holderOf(overlap.first));
            if (!m_overlap || std::abs(overlap.fromMs - focusMs) < std::abs(m_overlap->fromMs - focusMs))
                m_overlap = &overlap;
        }
    }
}

/// A history that begins after a trace lacks the end of the trace's last holds, which would then last forever.
/// `tracedUntilMs`: the end of the trace, if it is later than the story's last event.
LockStory withEndsBefore(const LockHistory* history, LockStory traced, qint64 tracedUntilMs = 0)
{
    if (!history || history->intervals.empty() || traced.isEmpty())
        return traced;

    const qint64 endMs = std::max({ tracedUntilMs, traced.constLast().atMs, traced.constLast().untilMs });
    const auto beginsLater = [endMs](const HeldInterval& held) {
        return held.isFromKnown && held.fromMs > endMs + threshold::slack.count();
    };
    if (!std::ranges::all_of(history->intervals, beginsLater))
        return traced;

    QMap<std::pair<qint32, QByteArray>, StoryEvent> open;
    for (const StoryEvent& event : std::as_const(traced)) {
        if (event.step <= StoryStep::Acquired)
            open.insert({ event.database, event.key }, event);
        else if (event.step >= StoryStep::Released && event.step != StoryStep::UsedLate
            && event.step != StoryStep::Failed)
            open.remove({ event.database, event.key });
    }
    for (const StoryEvent& start : std::as_const(open)) {
        traced.append({ .step = StoryStep::Gap,
            .atMs = endMs,
            .untilMs = endMs,
            .database = start.database,
            .key = start.key,
            .client = start.client });
    }
    return traced;
}

void ChronicleWriter::addTraces()
{
    const qint64 firstMs = m_result.story.value(0).atMs;
    const qint64 lastMs = m_endMs;
    const auto isShown = [&](qint64 fromMs, qint64 untilMs) {
        return !m_result.isExcerpt || (fromMs <= lastMs && untilMs >= firstMs);
    };
    const TraceReport* trace = m_sources.trace;
    const bool isTraceShown = trace && isShown(trace->startedMs, trace->startedMs + trace->durationMs);
    if (isTraceShown)
        addTracedHolders(*trace);

    LockStory ofFields;
    for (const QList<LockStory> stories = tracedStories(); const LockStory& story : stories) {
        if (!isShown(story.constFirst().atMs, story.constLast().atMs))
            continue;
        LockStory whole;
        LockStory fields;
        for (const StoryEvent& event : story)
            (m_keysOfSeveralLocks.contains({ event.database, event.key }) ? fields : whole) += event;
        m_result.story = mergedStory(m_result.story, withEndsBefore(m_sources.history, whole));
        ofFields = mergedStory(ofFields, fields);
    }

    // Only the recording follows every lock in such a key, so a trace adds to its holds, and does not replace them.
    ofFields.removeIf([](const StoryEvent& event) {
        using enum StoryStep;
        return event.step != Refused && event.step != Failed && event.step != UsedLate && event.step != ReleasedFree;
    });
    m_result.story += ofFields;
    orderStory(m_result.story);
    if (m_sources.history)
        m_result.story = withOneHolderAtATime(m_result.story, mutexKeysOf(*m_sources.history) - m_keysOfSeveralLocks);

    if (isTraceShown)
        addTracedWaiters(*trace);
}

void ChronicleWriter::addTracedSpans()
{
    QList<StorySpan>& spans = m_result.tracedSpans;
    for (const QList<LockStory> stories = tracedStories(); const LockStory& story : stories) {
        for (const StoryEvent& event : story) {
            if (event.step == StoryStep::Refused)
                spans.append({ StorySpan::Kind::Waiting, event.atMs, std::max(event.atMs, event.untilMs) });
            else if (event.overlapMs > 0)
                spans.append({ StorySpan::Kind::Overlap, event.atMs - event.overlapMs, event.atMs });
        }
    }
    if (!m_sources.trace)
        return;

    const qint64 endMs = m_sources.trace->startedMs + m_sources.trace->durationMs;
    for (const TracedLock& lock : m_sources.trace->locks) {
        for (const TracedWaiter& waiter : lock.waiters) {
            if (waiter.isWaiting && isSelected(lock.database, lock.key))
                spans.append({ StorySpan::Kind::Waiting, endMs - waiter.waitingMs, endMs });
        }
    }
}

/// Returns the client's name in the story.
QString ChronicleWriter::admit(const TracedClient& client)
{
    QString name = clientNameText(client, ClientDetail::Library);
    m_parties.insert(name, m_finder.ofClient(client));
    return name;
}

void ChronicleWriter::addTracedParties()
{
    for (const StoryEvent& event : std::as_const(m_result.story)) {
        // A recorded event may have taken its client from a trace.
        if (!event.client.isEmpty() && !m_parties.contains(event.client))
            m_parties.insert(event.client, m_finder.ofEvent(event));
    }
}

/// Most locks have no story in a trace's report, but it knows their last holders.
void ChronicleWriter::addTracedHolders(const TraceReport& trace)
{
    const qint64 endMs = trace.startedMs + trace.durationMs;
    qsizetype count = 0;
    for (const TracedLock& lock : trace.locks) {
        if (lock.holders.isEmpty() || !isSelected(lock.database, lock.key)
            || m_keysOfSeveralLocks.contains({ lock.database, lock.key })
            || (lock.waiters.isEmpty() && m_sources.selection.isEverything()) || ++count > mostChronicleHolds)
            continue;
        LockStory holds;
        for (const TracedHolder& holder : lock.holders) {
            holds.append({ .step = lock.isHeldExact ? StoryStep::Acquired : StoryStep::Found,
                .atMs = endMs - lock.heldMs.value_or(lock.observedMs),
                .database = lock.database,
                .key = lock.key,
                .client = admit(holder.client),
                .isCertain = holder.certainty == TraceCertainty::Observed,
                .isTraced = true });
        }
        // The recording has each holder of a shared lock, and a trace does not say which is which.
        const auto isOfLock = [&lock](const StoryEvent& event) { return event.key == lock.key; };
        if (holds.size() == 1 || std::ranges::none_of(std::as_const(m_result.story), isOfLock)) {
            m_result.story = mergedStory(m_result.story, withEndsBefore(m_sources.history, holds, endMs));
            m_endMs = std::max(m_endMs, endMs);
        }
    }
}

void ChronicleWriter::addTracedWaiters(const TraceReport& trace)
{
    const qint64 endMs = trace.startedMs + trace.durationMs;
    LockStory waits;
    for (const TracedLock& lock : trace.locks) {
        for (const QList<TracedWaiter> waiters
             = isSelected(lock.database, lock.key) ? lock.waiters : QList<TracedWaiter>();
             const TracedWaiter& waiter : waiters) {
            const StoryEvent wait { .step = StoryStep::Refused,
                .atMs = endMs - waiter.waitingMs,
                .untilMs = waiter.isWaiting ? endMs : 0,
                .count = std::max<qint64>(waiter.attempts, 1),
                .database = lock.database,
                .key = lock.key,
                .client = admit(waiter.client),
                .isTraced = true };
            if (waits.size() == mostChronicleWaiters)
                break;
            // A story counts the refusals of all waiters as one event.
            m_result.story.removeIf([&wait](const StoryEvent& event) {
                return event.step == StoryStep::Refused && event.key == wait.key && event.client == wait.client
                    && std::max(event.atMs, event.untilMs) >= wait.atMs;
            });
            waits += wait;
        }
    }
    m_result.story += waits;
    orderStory(m_result.story, m_result.story.size());
}

/// The holds that led to the event at the focus, and what followed; without a focus, the whole story.
void ChronicleWriter::choosePeriod()
{
    const LockStory& story = m_result.story;
    if (story.isEmpty())
        return;
    qint64 fromMs = story.constFirst().atMs;
    qint64 untilMs = m_endMs;
    if (m_focusMs != 0) {
        const auto distance = [this](const StoryEvent& event) {
            return std::tuple(
                event.key.isEmpty(), std::abs(event.atMs - m_focusMs), -event.overlapMs, -int(event.step));
        };
        const auto focus = std::ranges::min_element(story, {}, distance);
        int holds = focus->overlapMs > 0 ? 2 : 1;
        for (qsizetype i = focus - story.begin(); i >= 0 && holds > 0; --i) {
            if (story[i].key == focus->key && story[i].step <= StoryStep::Acquired && --holds == 0)
                fromMs = story[i].atMs;
        }
        const auto isEnding = [&focus](const StoryEvent& event) {
            return event.key == focus->key && event.step >= StoryStep::Released;
        };
        const auto ending = std::find_if(focus, story.end(), isEnding);
        const qint64 endedMs = ending == story.end() ? m_endMs : ending->atMs;
        untilMs = std::min(endedMs + (endedMs - fromMs) / (focus->overlapMs > 0 ? 4 : 1), m_endMs);
    }
    const qint64 marginMs = std::max((untilMs - fromMs) / 25, (shortestChronicleMs - (untilMs - fromMs)) / 2);
    m_result.fromMs = fromMs - marginMs;
    m_result.untilMs = untilMs + marginMs;
}

bool ChronicleWriter::tellMistake()
{
    m_toldUntilMs = m_focusMs;
    if (!m_earlierRun.isEmpty()) {
        tellMishapAfterTrace(m_earlierRun.constLast());
        return true;
    }
    if (m_overlap && !m_sources.hidesClients) {
        m_result.sentence = capitalized(overlapText(*m_sources.history, *m_overlap)) + u'.';
        m_result.urgency = Urgency::Blocking;
        m_toldUntilMs = m_overlap->untilMs;
        return true;
    }
    const bool isStuck = m_problem && m_problem->isAboutCurrentHolds();
    if (!isStuck && tellDoubleRun())
        return true;
    if (!m_problem)
        return tellIncidentOrLead();
    m_toldUntilMs = isStuck ? 0 : lastEvidenceMs(*m_problem, m_sources.trace);
    m_result.urgency = urgencyOf(*m_problem);
    m_result.isAboutCurrentHolds = isStuck;
    if (m_sources.hidesClients) {
        m_result.sentence = problemTitle(*m_problem);
        return true;
    }
    m_result.sentence = ChronicleText::tr("%1: %2.").arg(problemTitle(*m_problem), problemSummary(*m_problem));
    CommandTarget target;
    target.isTraceRefused = isTraceRefused(m_sources.trace);
    const NextStep step = nextSteps(*m_problem, target, 1).value(0);
    m_result.fix = step.text.chopped(step.warning.size()).trimmed(); // the warning is about a command
    return true;
}

bool ChronicleWriter::tellDoubleRun()
{
    LockStory shown = m_result.story;
    shown.removeIf(
        [this](const StoryEvent& event) { return event.atMs < m_result.fromMs || event.atMs > m_result.untilMs; });
    const bool isProven
        = std::ranges::any_of(std::as_const(shown), [](const StoryEvent& event) { return event.overlapMs > 0; });
    m_result.sentence = doubleRunText(shown);
    if (m_result.sentence.isEmpty() || (!isProven && !expectsRelease(shown.at(0).database, shown.at(0).key)))
        return false;
    m_result.urgency = isProven ? Urgency::Blocking : Urgency::Warning;
    m_result.fix = fixOfDoubleRun(shown, isProven);
    return true;
}

void ChronicleWriter::tellMishapAfterTrace(const StoryEvent& proof)
{
    LockStory later = m_result.story;
    later.removeIf([this](const StoryEvent& event) {
        return event.atMs < m_result.fromMs || event.atMs > m_result.untilMs || (event.isTraced && event.overlapMs > 0);
    });
    m_result.sentence = doubleRunText(later);
    if (m_result.sentence.isEmpty())
        tellLatestHold();
    const QString time = wallSecondText(proof.atMs);
    m_result.sentence += u' '
        + (m_sources.hidesClients || proof.client.isEmpty() || proof.other.isEmpty()
                ? ChronicleText::tr("Earlier, at %1, a trace saw two clients rely on %2 at the same time.")
                      .arg(time, displayText(proof.key))
                : ChronicleText::tr("Earlier, at %1, a trace saw %2 and %3 rely on %4 at the same time.")
                      .arg(time, displayText(proof.client.toUtf8()), displayText(proof.other.toUtf8()),
                          displayText(proof.key)));
    m_result.urgency = Urgency::Blocking;
    m_result.fix = fixOfDoubleRun(m_earlierRun, true);
    widenPeriodTo(proof);
}

void ChronicleWriter::widenPeriodTo(const StoryEvent& proof)
{
    qint64 fromMs = proof.atMs;
    int holds = 2;
    for (auto event = m_earlierRun.crbegin(); event != m_earlierRun.crend() && holds > 0; ++event) {
        if (event->key == proof.key && event->step <= StoryStep::Acquired) {
            fromMs = event->atMs;
            --holds;
        }
    }
    const qint64 lengthMs = m_result.untilMs - fromMs;
    if (fromMs >= m_result.story.value(0).atMs
        && lengthMs <= widestChronicleFactor * (m_result.untilMs - m_result.fromMs))
        m_result.fromMs = std::min(m_result.fromMs, fromMs - lengthMs / 25);
}

bool ChronicleWriter::tellIncidentOrLead()
{
    for (const RecordedIncident& incident : m_sources.incidents) {
        if (m_focusMs < incident.startedMs || m_focusMs > std::max(incident.lastSeenMs, incident.endedMs))
            continue;
        m_toldUntilMs = std::max(incident.lastSeenMs, incident.endedMs);
        m_result.sentence
            = ChronicleText::tr("%1, from %2 to %3.")
                  .arg(pastIncidentTitle(incident), wallSecondText(incident.startedMs), wallSecondText(m_toldUntilMs));
        m_result.urgency = Urgency::Warning;
        return true;
    }
    for (qsizetype i = 0; m_sources.report && m_sources.focusMs == 0 && i < m_sources.report->groups.size(); ++i) {
        const GroupSummary& group = m_sources.report->groups.at(i);
        if (group.result != GroupResult::Unverified || !namesSelected(group.database, group.keys))
            continue;
        const LeadText text = leadText(group, *m_sources.report);
        // The facts may be those of another key than the selected one.
        const QString facts
            = group.keys.size() > 1 ? ChronicleText::tr("Lock group %1: %2").arg(text.subject, text.facts) : text.facts;
        m_result.sentence = m_sources.hidesClients ? urgencyText(Urgency::WorthChecking) : facts;
        m_result.fix = m_sources.hidesClients ? QString() : QString(text.innocent + u' ' + text.decision);
        m_result.urgency = Urgency::WorthChecking;
        return true;
    }
    return false;
}

/// A sentence about the past must not read as if nothing had gone wrong since.
void ChronicleWriter::tellLaterExpiries()
{
    const LockHistory* history = m_sources.history;
    if (!history || m_toldUntilMs == 0)
        return;
    qint64 count = 0;
    const HeldInterval* latest = nullptr;
    for (const HeldInterval& held : history->intervals) {
        if (held.ended != HoldEnd::Expired || held.untilMs <= m_toldUntilMs + threshold::slack.count())
            continue;
        ++count;
        latest = latest && latest->untilMs > held.untilMs ? latest : &held;
    }
    if (latest && expectsRelease(history->locks[latest->lock].database, history->locks[latest->lock].key)) {
        m_result.sentence += u'\n'
            + ChronicleText::tr("Later holds that expired: %L1, most recently at %2.")
                  .arg(count)
                  .arg(wallTimeText(latest->untilMs));
    }
}

QString lockChangeSentence(const StoryEvent& event)
{
    const QString key = displayText(event.key);
    const QString time = wallTimeText(event.atMs);
    const bool isOrdinary = event.isCertain && event.other.isEmpty() && event.overlapMs <= 0;
    if (isOrdinary && event.step == StoryStep::Found)
        return ChronicleText::tr("%1 was already held at %2.").arg(key, time);
    if (isOrdinary && event.step == StoryStep::Acquired)
        return ChronicleText::tr("%1 was acquired at %2.").arg(key, time);
    if (isOrdinary && event.step == StoryStep::Released)
        return ChronicleText::tr("%1 was released at %2.").arg(key, time);
    if (isOrdinary && event.step == StoryStep::Expired)
        return ChronicleText::tr("%1 expired at %2.").arg(key, time);
    return ChronicleText::tr("%1 changed at %2: %3.").arg(key, time, storyEventText(event));
}

void ChronicleWriter::tellLatestHold()
{
    m_result.sentence = ChronicleText::tr("No hold was recorded in this period.");
    for (const StoryEvent& event : std::as_const(m_result.story)) {
        const bool isChange = event.step <= StoryStep::Acquired || event.step >= StoryStep::Released;
        if (isChange && !event.key.isEmpty() && event.atMs <= (m_focusMs != 0 ? m_focusMs : m_endMs))
            m_result.sentence = lockChangeSentence(event);
    }
    if (m_sources.history && !m_sources.history->intervals.empty()) {
        const auto& holds = m_sources.history->intervals;
        QString totals = ChronicleText::tr("The history has %Ln holds.", nullptr, pluralCount(std::ssize(holds)));
        if (const auto expired = std::ranges::count(holds, HoldEnd::Expired, &HeldInterval::ended); expired > 0)
            totals += u' ' + ChronicleText::tr("%Ln holds expired.", nullptr, pluralCount(expired));
        m_result.sentence = totals
            + (m_focusMs != 0 && m_focusMs < m_result.story.value(0).atMs ? QString()
                                                                          : QString(u' ' + m_result.sentence));
    }
}

} // namespace

LockChronicle lockChronicle(const ChronicleSources& sources) { return ChronicleWriter(sources).write(); }

LockSelection selectionOfKeys(const QByteArrayList& keys, qint32 database)
{
    LockSelection selection;
    if (!keys.isEmpty())
        selection.database = database;
    if (keys.size() == 1)
        selection.key = keys.first();
    else
        std::ranges::transform(keys, std::back_inserter(selection.matches), globEscaped);
    return selection;
}

} // namespace lockscope
