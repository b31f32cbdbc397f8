// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/recordedtrends.h"

#include "families/lockrole.h"

#include <map>
#include <numeric>

namespace lockscope {

namespace {

constexpr qint64 recordedStepMs = RecordedActivity::stepSeconds * 1000;

/// The summarized period, and which of its seconds the recorder observed.
class RecordedPeriod {
public:
    RecordedPeriod(const LockHistory& history, qint64 nowMs)
        : m_fromMs(std::clamp(history.firstMs, nowMs - RecordedTrends::mostSeconds * 1000, nowMs))
        , m_stepCount((nowMs - m_fromMs) / recordedStepMs + 1)
        , m_observedBefore(size_t(m_stepCount * RecordedActivity::stepSeconds + 1), 0)
    {
        const auto fill = [this](qint64 firstMs, qint64 endMs, qint64 value) {
            const auto first = m_observedBefore.begin() + 1;
            std::fill(first + secondOf(firstMs), first + secondOf(std::max(firstMs, endMs)), value);
        };
        fill(history.firstMs, history.lastMs, 1);
        for (const RecordedGap& gap : history.gaps)
            fill(gap.sinceMs, gap.untilMs == 0 ? untilMs() : gap.untilMs, 0);
        std::partial_sum(m_observedBefore.begin(), m_observedBefore.end(), m_observedBefore.begin());
    }

    [[nodiscard]] qint64 fromMs() const { return m_fromMs; }
    [[nodiscard]] qint64 untilMs() const { return m_fromMs + m_stepCount * recordedStepMs; }
    [[nodiscard]] size_t stepCount() const { return size_t(m_stepCount); }
    [[nodiscard]] bool overlaps(qint64 first, qint64 last) const { return first < untilMs() && last >= m_fromMs; }
    [[nodiscard]] qint64 secondOf(qint64 ms) const { return (std::clamp(ms, m_fromMs, untilMs()) - m_fromMs) / 1000; }
    [[nodiscard]] size_t stepOf(qint64 ms) const
    {
        return size_t(std::min(secondOf(ms) / RecordedActivity::stepSeconds, m_stepCount - 1));
    }
    /// The number of observed seconds from `first` up to, but without, `end`.
    [[nodiscard]] qint64 observed(qint64 first, qint64 end) const
    {
        return first < end ? m_observedBefore[size_t(end)] - m_observedBefore[size_t(first)] : 0;
    }

private:
    const qint64 m_fromMs;
    const qint64 m_stepCount;
    std::vector<qint64> m_observedBefore;
};

struct RecordedGroupSums {
    RecordedGroup group {};
    std::vector<qint32> heldChanges {}; ///< by step, so that a long hold costs no more than a short one
    qint64 nextSecond = 0; ///< the first that the rhythm does not contain yet
};

using AllRecordedSums = std::map<LockPlace, RecordedGroupSums>; // a map keeps the addresses of its values

RecordedGroupSums& recordedSumsOf(
    AllRecordedSums& all, const RecordedPeriod& period, qint32 database, const QByteArray& key)
{
    LockPlace place(database, groupPatternOf(key));
    if (qsizetype(all.size()) >= LockAccount::mostGroups && !all.contains(place))
        place = {};
    RecordedGroupSums& sums = all[place];
    if (sums.heldChanges.empty()) {
        sums.heldChanges.resize(period.stepCount() + 1);
        sums.group.activity.steps.resize(period.stepCount());
        sums.group.firstKey = key;
    }
    sums.group.hasOtherKeys = sums.group.hasOtherKeys || key != sums.group.firstKey;
    return sums;
}

void addRecordedHold(RecordedGroupSums& sums, const RecordedPeriod& period, const HeldInterval& hold)
{
    ++sums.heldChanges[period.stepOf(hold.fromMs)];
    --sums.heldChanges[period.stepOf(std::max(hold.fromMs, hold.untilMs)) + 1];
    if (!hold.isFromKnown || hold.fromMs < period.fromMs())
        return;
    RecordedActivity& activity = sums.group.activity;
    ++activity.steps[period.stepOf(hold.fromMs)].acquisitions;
    if (const qint64 second = period.secondOf(hold.fromMs); second >= sums.nextSecond) {
        activity.rhythm.addIdle(period.observed(std::exchange(sums.nextSecond, second + 1), second));
        activity.rhythm.addActive(hold.fromMs);
    }
}

void addRecordedIncident(AllRecordedSums& all, const RecordedPeriod& period, const RecordedIncident& incident)
{
    const qint64 endMs = std::max(incident.endedMs, incident.lastSeenMs);
    if (!period.overlaps(incident.startedMs, endMs))
        return;
    for (const QByteArray& key : incident.keys) {
        std::vector<ActivitySecond>& steps = recordedSumsOf(all, period, incident.database, key).group.activity.steps;
        for (size_t step = period.stepOf(incident.startedMs); step <= period.stepOf(endMs); ++step)
            steps[step].urgency = std::max(steps[step].urgency, urgencyOf(incident));
    }
}

RecordedGroup finishedRecordedGroup(RecordedGroupSums sums, const RecordedPeriod& period)
{
    RecordedActivity& activity = sums.group.activity;
    activity.untilMs = period.untilMs();
    activity.rhythm.addIdle(period.observed(sums.nextSecond, period.secondOf(period.untilMs())));
    activity.steps.resize(period.stepCount());
    sums.heldChanges.resize(period.stepCount());
    qint32 held = 0;
    for (size_t i = 0; i < period.stepCount(); ++i) {
        const qint64 first = qint64(i) * RecordedActivity::stepSeconds;
        const qint64 observed = period.observed(first, first + RecordedActivity::stepSeconds);
        held += sums.heldChanges[i];
        ActivitySecond& step = activity.steps[i];
        step.acquisitions /= float(std::max<qint64>(observed, 1));
        step.isObserved = step.isCounted = observed > 0;
        step.isHeld = held > 0;
    }
    return std::move(sums.group);
}

} // namespace

Urgency urgencyOf(const RecordedIncident& incident)
{
    // The problem disappeared while its hold continued, and a declaration explains why.
    const KnownRole known = knownRoleOf(incident.keys.value(0), FamilyId::None);
    if (incident.kind == ProblemKind::Blocking && incident.ending == HoldEnd::Unknown
        && known.source == RoleSource::Declared && known.role != LockRole::Mutex)
        return Urgency::WorthChecking;
    Problem problem;
    problem.kind = incident.kind;
    problem.isContended = incident.wasContended && !incident.isUnconfirmed;
    problem.rule = incident.rule == ruleName(Rule::WritesRefused) ? Rule::WritesRefused : problem.rule;
    return urgencyOf(problem);
}

RecordedTrends recordedTrendsOf(const LockHistory& history, const QList<RecordedIncident>& incidents, qint64 nowMs)
{
    if (history.firstMs == 0)
        return {};
    const RecordedPeriod period(history, nowMs);
    AllRecordedSums all;
    std::vector<RecordedGroupSums*> byLock(history.locks.size(), nullptr);
    for (const HeldInterval& hold : history.intervals) {
        if (!period.overlaps(hold.fromMs, hold.untilMs))
            continue;
        RecordedGroupSums*& sums = byLock[hold.lock];
        if (!sums)
            sums = &recordedSumsOf(all, period, history.locks[hold.lock].database, history.locks[hold.lock].key);
        addRecordedHold(*sums, period, hold);
    }
    for (const RecordedIncident& incident : incidents)
        addRecordedIncident(all, period, incident);
    RecordedTrends trends { period.fromMs(), {}, finishedRecordedGroup({}, period).activity };
    for (auto& [place, sums] : all)
        trends.groups.insert(place, finishedRecordedGroup(std::move(sums), period));
    return trends;
}

} // namespace lockscope
