// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/timeline/timelinenotes.h"

#include "assessment/advice/contentioncause.h"
#include "assessment/assessmenttext.h"
#include "assessment/results/leadtext.h"
#include "assessment/results/sameproblem.h"
#include "assessment/thresholds.h"
#include "families/lockrole.h"
#include "problemlines/problemcells.h"
#include "reports/diagnosis/contentionreport.h"
#include "reports/diagnosis/pagereport.h"
#include "reports/diagnosis/polledreport.h"
#include "reports/diagnosisreport.h"
#include "trends/activitytext.h"

#include <QMultiHash>

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

/// Of each kind, beside the leads of the latest report.
constexpr qsizetype mostTimelineNotes = 500;
/// A doubt about a hold that is gone within this time was only the wait for its next sign of life.
constexpr qint64 shortestKeptLeadMs = 15'000;
/// More expiries of one group than these within this time are a series.
constexpr qsizetype mostRareExpiries = 4;
constexpr qint64 expirySeriesSpanMs = 3'600'000;

template <typename Note> void dropOldestNotes(QList<Note>& notes)
{
    if (notes.size() > mostTimelineNotes)
        notes.remove(0, notes.size() - mostTimelineNotes);
}

bool areLeadsOfOneGroup(const NotedLead& one, const NotedLead& other)
{
    return one.group.database == other.group.database && one.group.glob == other.group.glob;
}

bool isLeadContinuedBy(const NotedLead& known, const NotedLead& lead, qint64 nowMs)
{
    const bool continues = lead.isEvent ? known.group.lead.cause == lead.group.lead.cause
                                        : known.isListed || nowMs - known.listedUntilMs <= problemGraceMs;
    return known.atMs != 0 && known.isEvent == lead.isEvent && continues;
}

/// `known`: the notes of the group's expiries, the latest first. Returns how many of them `lead` replaces. A rare
/// expiry replaces none, because an operator needs its time to find the work that ran twice.
qsizetype notesJoinedByExpiry(const NotedLead& lead, const QList<NotedLead*>& known)
{
    const NotedLead& latest = *known.constFirst();
    const bool isSameEvent = Milliseconds(lead.atMs - latest.atMs) <= threshold::commonDeadline;
    const auto isRecent = [&lead](const NotedLead* one) { return lead.atMs - one->atMs <= expirySeriesSpanMs; };
    if (isSameEvent || (latest.isSeries && isRecent(&latest)))
        return 1;

    const qsizetype recent = std::ranges::count_if(known, isRecent);
    return recent >= mostRareExpiries ? recent : 0;
}

/// Empties the notes that `lead` continues, and returns the earliest of them. `known`: the candidates, the latest
/// first.
NotedLead takeContinuedNote(NotedLead& lead, const QList<NotedLead*>& known)
{
    if (known.isEmpty())
        return {};
    if (lead.group.lead.cause != LeadCause::Expiries)
        return std::exchange(*known.constFirst(), NotedLead());

    const qsizetype joined = notesJoinedByExpiry(lead, known);
    if (joined == 0) {
        lead.earlierExpiries = known.constFirst()->group.lead.count;
        return {};
    }

    NotedLead earliest;
    for (qsizetype i = 0; i < joined; ++i)
        earliest = std::exchange(*known.at(i), NotedLead());
    lead.earlierExpiries = earliest.earlierExpiries;
    lead.isSeries = earliest.isSeries || joined > 1;
    return earliest;
}

/// `atMs` is 0 if the report does not date the lead.
NotedLead notedLeadOf(const GroupSummary& group, const ProblemReport& report)
{
    using enum LeadCause;
    const Lead& lead = group.lead;
    const LeadText text = leadText(group, report);
    NotedLead noted { .group = group, .subject = text.subject, .facts = text.facts, .isListed = true };

    if (const Problem* remark = lead.cause == Remark ? remarkOf(report, group) : nullptr) {
        noted.isEvent = remark->hasEnded();
        noted.atMs = remark->hasEnded() ? remark->endedAtMs : remark->startedAtMs;
    } else if (isAboutOpenHolds(lead.cause) || lead.cause == JobMissing) {
        noted.atMs = report.takenAtMs - lead.durationMs;
    } else {
        noted.isEvent = isAboutPastEvents(lead.cause) || lead.cause == JobFailed || lead.cause == JobRepeated;
        noted.atMs = lead.lastMs != 0 ? lead.lastMs : lead.diagnosedMs;
    }
    return noted;
}

/// Tells a holder that died from work that outlasts its TTL, and how long the lock then stayed free.
void addExpiryFacts(NotedLead& lead, const NotedLead& earlier, const LockAccount& account, qint64 nowMs)
{
    const LockAccount::Totals* totals = account.totalsOf(lead.group.database, lead.group.keys.value(0));
    if (lead.group.lead.cause != LeadCause::Expiries || !totals || totals->lapses.lastMs != lead.atMs)
        return;

    lead.wasRenewed = totals->lapses.wasRenewed && totals->lapses.count == 1;
    const bool wasFollowed = earlier.atMs == lead.atMs ? earlier.isListed : nowMs - lead.atMs <= 3000;
    if (earlier.atMs == lead.atMs && earlier.acquiredAgainMs != 0)
        lead.acquiredAgainMs = earlier.acquiredAgainMs;
    else if (wasFollowed && !totals->hasOtherKeys && totals->lastAcquiredMs >= lead.atMs)
        lead.acquiredAgainMs = totals->lastAcquiredMs;
}

/// The lead names all keys of its group that have expired, the latest first.
void nameSingleExpiry(NotedLead& noted, const ProblemReport& report)
{
    if (noted.group.lead.cause != LeadCause::Expiries || noted.expiries() > 1 || noted.group.keys.size() <= 1)
        return;
    // The keys of pooled groups are not in that order.
    if (groupPatternOf(noted.group.keys.constFirst()) != groupPatternOf(noted.group.keys.constLast()))
        return;
    noted.group.keys.resize(1);
    noted.subject = leadText(noted.group, report).subject;
}

/// A lock that has had its slow holds from the start has not slowed down. The logs forget the time before a long spell,
/// so one that is `noted` stays a slowdown until its end is noted.
bool isSpellASlowdown(const GroupTrend& trend, const LockTrends& trends, const QList<NotedSlowdown>& noted)
{
    const auto isThisSpell = [&trend](const NotedSlowdown& known) {
        return known.isSpell && known.slowdown.isOngoing && known.group.place == trend.place
            && known.slowdown.fromMs == trend.slow.fromMs;
    };
    const auto isChangeWithin
        = [&](ActivityPeriod period) { return trend.slow.isChangeIn(trends.log(period), trend.place); };

    return std::ranges::any_of(noted, isThisSpell)
        || (trend.slow.isOngoing()
            && (isChangeWithin(ActivityPeriod::TwoMinutes) || isChangeWithin(ActivityPeriod::QuarterHour)));
}

/// A spell ends only when its slow holds have left the live ones, which is long after the last of them.
qint64 lastSlowHoldOfSpellMs(const GroupTrend& trend, const ActivityLog& log)
{
    const qint64 barMs = activityBarMs(log.period());
    for (qint64 agoMs = 0; agoMs < barMs * activityBarCount; agoMs += barMs) {
        if (log.latest(trend.place, agoMs + barMs).sums.lengths.atLeast(trend.slow.slowMs / 2).count() > 0)
            return std::max(std::min(log.endMs() - agoMs, trend.slow.endedMs), trend.slow.fromMs);
    }
    return trend.slow.endedMs;
}

/// The phrase of a problem that is over may say only how it ended.
QString diagnosedProblemSentence(const Problem& problem, const CardContext& context)
{
    const QString sentence = problemSentence(problem, context);
    return problem.isCurrent() ? sentence : labeledPageLine(problemKindTitle(problem.kind), sentence);
}

void addDiagnosedRemarks(NotedDiagnosis& noted, const Incident& incident)
{
    const Contention contention = explainedContention(incident.diagnosis);
    noted.waits = contentionSentences(contention);
    for (const ContentionGroup& group : contention.groups)
        noted.keys += group.topKey.key;

    for (const PolledKey& key : incident.diagnosis.polledKeys)
        noted.polled += polledKeyText(key);

    noted.remarks = incidentRemarks(incident);
    for (const std::vector<SharedLock>& holds : incident.diagnosis.youngWithoutTtl)
        noted.keys += holds.front()->key;
    for (const PossibleLock& possible : incident.possibleLocks)
        noted.keys += possible.key;
}

QStringList recentSlowdownSentences(QList<NotedSlowdown> slowdowns, qint64 nowMs)
{
    std::stable_sort(slowdowns.begin(), slowdowns.end(),
        [](const NotedSlowdown& a, const NotedSlowdown& b) { return a.slowdown.untilMs > b.slowdown.untilMs; });

    const ActivityTable table;
    QStringList sentences;
    for (const NotedSlowdown& noted : std::as_const(slowdowns)) {
        Slowdown slowdown = noted.slowdown;
        slowdown.isOngoing = noted.isCurrentAt(nowMs);
        const ActivityRow row { .group = noted.group, .slowdown = slowdown };
        if (!noted.isSpell && nowMs - noted.slowdown.untilMs <= threshold::mistakeLifetime.count())
            sentences += ActivityRowText(table, row).slowdownSentence();
    }
    return sentences;
}

} // namespace

bool NotedSlowdown::overlaps(const NotedSlowdown& other) const
{
    // A spell ends only when its slow holds have left the live ones.
    const qint64 slackMs = isSpell != other.isSpell ? liveHoldsMs : 0;
    return group.place == other.group.place && slowdown.fromMs <= other.slowdown.untilMs + slackMs
        && other.slowdown.fromMs <= slowdown.untilMs + slackMs;
}

bool NotedSlowdown::isCurrentAt(qint64 nowMs) const
{
    // A slowdown needs usual holds to end, which a lock that is paused or no longer used lacks.
    constexpr qint64 longestPauseMs = 60'000;
    return slowdown.isOngoing && nowMs - slowdown.untilMs <= longestPauseMs + 2 * slowdown.slowMs;
}

void TimelineNotes::take(const LockDelta& delta, const EvidenceMoment& now)
{
    m_server.take(delta.status, now);
    for (const LockEvent& event : delta.events) {
        if (event.kind == LockEventKind::Gap)
            m_server.takeGap(event.sinceMs, event.atMs);
    }
    m_announcements += delta.announcements.received;
    dropOldestNotes(m_announcements);
}

void TimelineNotes::followLeads(const ProblemReport& report, const LockAccount& account, qint64 nowMs)
{
    QMultiHash<LockPlace, NotedLead*> byGroup;
    for (NotedLead& known : m_leads)
        byGroup.insert({ known.group.database, known.group.glob }, &known);

    QList<NotedLead> listed;
    for (const QList<GroupSummary> leads = leadsOf(report, report.groups.size()); const GroupSummary& group : leads) {
        NotedLead lead = notedLeadOf(group, report);
        QList<NotedLead*> known = byGroup.values({ group.database, group.glob });
        known.removeIf([&](const NotedLead* one) { return !isLeadContinuedBy(*one, lead, nowMs); });
        const NotedLead earlier = takeContinuedNote(lead, known);

        const bool isSameState = !lead.isEvent && earlier.group.lead.cause == group.lead.cause;
        if (earlier.atMs != 0 && (isSameState || lead.atMs == 0))
            lead.atMs = earlier.atMs;
        lead.atMs = lead.atMs != 0 ? lead.atMs : nowMs;
        lead.listedFromMs = earlier.listedFromMs != 0 ? earlier.listedFromMs : nowMs;
        lead.listedUntilMs = nowMs;
        addExpiryFacts(lead, earlier, account, nowMs);
        nameSingleExpiry(lead, report);
        listed += lead;
    }

    m_leads.removeIf([](const NotedLead& continued) { return continued.atMs == 0; });
    // A hold whose renewal was overdue, and which has now expired, is one event.
    m_leads.removeIf([&listed](const NotedLead& gone) {
        const auto isItsEnd = [&gone](const NotedLead& lead) {
            return lead.isEvent && lead.atMs >= gone.listedFromMs && areLeadsOfOneGroup(lead, gone);
        };
        const bool wasBrief = gone.listedUntilMs - gone.listedFromMs < shortestKeptLeadMs;
        return gone.isListed && !gone.isEvent && (wasBrief || std::ranges::any_of(std::as_const(listed), isItsEnd));
    });
    for (NotedLead& gone : m_leads)
        gone.isListed = false;
    dropOldestNotes(m_leads);
    m_leads += listed;
}

void TimelineNotes::noteSlowdown(NotedSlowdown noted)
{
    const auto saysAsMuch = [&noted](const NotedSlowdown& known) {
        const bool isUnchanged = !known.slowdown.isOngoing && known.slowdown.untilMs == noted.slowdown.untilMs;
        return known.overlaps(noted) && (known.isSpell == noted.isSpell ? isUnchanged : noted.isSpell);
    };
    if (std::ranges::any_of(std::as_const(m_slowdowns), saysAsMuch))
        return;

    noted.group.slowdowns.clear();
    m_slowdowns.removeIf([&noted](const NotedSlowdown& known) { return known.overlaps(noted); });
    m_slowdowns += noted;
}

void TimelineNotes::followSlowdowns(const LockTrends& trends, qint64 nowMs)
{
    for (const ActivityLog::Entry& entry : trends.log(ActivityPeriod::TwoMinutes).entries()) {
        for (const Slowdown& slowdown : entry.group.slowdowns) {
            if (entry.group.role == LockRole::Mutex)
                noteSlowdown({ entry.group, slowdown });
        }
    }

    for (const GroupTrend& trend : trends.groups()) {
        const SlowSpell& spell = trend.slow;
        if (spell.fromMs == 0 || trend.holds.hasLeader || !isSpellASlowdown(trend, trends, m_slowdowns))
            continue;
        const Slowdown slowdown { .fromMs = spell.fromMs,
            .untilMs = spell.isOngoing() ? nowMs : lastSlowHoldOfSpellMs(trend, trends.log(ActivityPeriod::TwoMinutes)),
            .usualMs = std::max<qint64>(spell.usualMs, 1),
            .slowMs = spell.slowMs,
            .isOngoing = spell.isOngoing() };
        noteSlowdown({ { trend.place, trend.firstKey, trend.hasOtherKeys }, slowdown, true });
    }
    dropOldestNotes(m_slowdowns);
}

NotedDiagnosis TimelineNotes::addDiagnosis(Incident incident, qint64 fromMs, qint64 untilMs)
{
    incident.slowdowns = recentSlowdownSentences(m_slowdowns, untilMs);
    const ProblemReport& report = incident.diagnosis;
    NotedDiagnosis noted { .fromMs = fromMs,
        .untilMs = untilMs,
        .observedMs = report.duration.count(),
        .headline = incidentFirstLine(incident),
        .currentProblems = report.counts().current,
        .isAllClear
        = answerOf(report) == Answer::Working && report.coverage.isComplete() && report.polledKeys.isEmpty() };

    // Only an all-clear needs the remark that it is incomplete.
    const CheckOutcome outcome = incident.outcome();
    const QString verdict = shortAnswerText(report, outcome.problems);
    noted.verdict = answerOf(report) == Answer::Working ? outcome.qualified(verdict) : verdict;

    const CardContext context { .now = report.takenAt, .report = &report, .isForWindow = true };
    QStringList past;
    QStringList hazards;
    for (const std::vector<Problem>* problems : { &report.problems, &report.settled }) {
        for (const Problem& problem : *problems) {
            if (problem.severity == TraceSeverity::Info)
                continue;
            QStringList& current = problem.isHazard() ? hazards : noted.problems;
            (problem.isCurrent() ? current : past) += diagnosedProblemSentence(problem, context);
            noted.keys += problem.keys.mid(0, 2);
        }
    }
    noted.hazards = hazards.size();
    noted.problems += hazards + past;
    for (const QList<GroupSummary> leads = leadsOf(report, report.groups.size()); const GroupSummary& lead : leads) {
        noted.leads += leadSentence(lead, report);
        noted.keys += lead.keys.mid(0, 1);
    }
    addDiagnosedRemarks(noted, incident);

    m_diagnoses += noted;
    dropOldestNotes(m_diagnoses);
    return noted;
}

} // namespace lockscope
