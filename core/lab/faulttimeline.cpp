// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/faulttimeline.h"
#include "lab/model/labtime.h"
#include "lab/model/stresstext.h"
#include "lab/referee/referee.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr size_t mostMarks = 10'000;

} // namespace

FaultTimeline::FaultTimeline(const RunPlan& plan, FaultContext& context)
    : m_plan(plan)
    , m_context(context)
{
}

FaultTimeline::~FaultTimeline() { stop(); }

void FaultTimeline::start()
{
    for (int fault = 0; fault < m_plan.config.faults.size(); ++fault)
        arm(spec(fault).at.count() * millisecond, fault, 0);
}

void FaultTimeline::fire(const FaultSpec& fault)
{
    if (m_isStopped)
        return;
    endByName(fault.name); // this one takes its place
    FaultSpec fired = fault;
    fired.at = Milliseconds(m_plan.now() / millisecond);
    fired.every = Milliseconds(0);
    m_fired.push_back(std::move(fired));
    begin(faultCount() - 1, 0);
}

void FaultTimeline::endByName(const QByteArray& name)
{
    for (const Active& active : std::vector<Active>(m_active)) {
        if (spec(active.fault).name == name)
            end(active.fault);
    }
}

const FaultSpec& FaultTimeline::spec(int fault) const
{
    const auto planned = int(m_plan.config.faults.size());
    return fault < planned ? m_plan.config.faults.at(fault) : m_fired[size_t(fault - planned)];
}

void FaultTimeline::arm(qint64 at, int fault, quint64 number)
{
    const qint64 wait = std::max<qint64>(0, (at - m_plan.now()) / millisecond);
    QTimer::singleShot(
        Milliseconds(wait), Qt::PreciseTimer, &m_timers, [this, fault, number] { begin(fault, number); });
}

// Negative usual lengths are multiples of the TTL: a pause has to outlive the lease to show anything.
qint64 FaultTimeline::lengthOf(int fault) const
{
    const FaultFacts& facts = findFault(spec(fault).name)->facts();
    if (facts.isInstant)
        return 0;
    if (spec(fault).length.count() > 0)
        return spec(fault).length.count() * millisecond;
    return facts.usualLength.count() < 0 ? 2 * m_plan.ttlNs : facts.usualLength.count() * millisecond;
}

FaultOccurrence FaultTimeline::occurrence(const Active& active, bool isStopping)
{
    return { spec(active.fault), active.fault, active.number, lengthOf(active.fault), m_marks[active.mark],
        isStopping };
}

void FaultTimeline::begin(int fault, quint64 number)
{
    if (m_isStopped)
        return;
    end(fault); // the one before, if it goes on
    if (m_marks.size() < mostMarks) {
        FaultMark mark;
        mark.name = spec(fault).name;
        mark.text = spec(fault).text();
        mark.from = m_plan.now();
        if (!m_courses.contains(fault))
            m_courses.insert(fault, { mark.from, false });
        m_marks.push_back(std::move(mark));
        m_active.push_back({ fault, m_marks.size() - 1, number });
        publishDelays();
        findFault(spec(fault).name)->begin(m_context, occurrence(m_active.back()));
        const qint64 length = lengthOf(fault);
        if (findFault(spec(fault).name)->facts().isInstant)
            end(fault);
        else if (length > 0)
            QTimer::singleShot(Milliseconds(length / millisecond), Qt::PreciseTimer, &m_timers, [this, fault, number] {
                const auto ended
                    = [&](const Active& active) { return active.fault == fault && active.number == number; };
                if (std::any_of(m_active.begin(), m_active.end(), ended))
                    end(fault);
            });
    }
    if (spec(fault).every.count() > 0)
        arm((spec(fault).at.count() + qint64(number + 1) * spec(fault).every.count()) * millisecond, fault, number + 1);
}

void FaultTimeline::end(int fault)
{
    const auto found = std::ranges::find(m_active, fault, &Active::fault);
    if (found == m_active.end())
        return;
    const Active active = *found;
    m_active.erase(found);
    m_courses[fault].hasEnded = true;
    undo(active, false);
}

void FaultTimeline::undo(const Active& active, bool isStopping)
{
    findFault(spec(active.fault).name)->end(m_context, occurrence(active, isStopping));
    m_marks[active.mark].until = m_plan.now();
    publishDelays();
}

void FaultTimeline::publishDelays()
{
    bool isDisrupted = false;
    qint64 roundTrip = 0;
    for (const Active& active : m_active) {
        const FaultSpec& fault = spec(active.fault);
        const Fault& kind = *findFault(fault.name);
        if (const std::optional<Milliseconds> added = kind.addedRoundTrip(occurrence(active)))
            roundTrip = std::max<qint64>(roundTrip, added->count() * millisecond);
        else
            isDisrupted = isDisrupted || kind.facts().needsSandbox || faultNeedsProxy(m_plan.config, fault);
    }
    m_plan.addedRoundTripNs = roundTrip;
    if (isDisrupted)
        m_plan.disruptedUntil = std::numeric_limits<qint64>::max();
    else if (m_plan.isDisrupted())
        m_plan.disruptedUntil = m_plan.now();
}

void FaultTimeline::stop()
{
    m_isStopped = true;
    for (const Active& active : std::exchange(m_active, {}))
        undo(active, true);
}

void FaultTimeline::noteFailover(int node, qint64 from, const QByteArray& to)
{
    if (m_isStopped || m_marks.size() >= mostMarks)
        return;
    FaultMark mark;
    mark.name = "failover";
    mark.text = "failover:node=" + QByteArray::number(node) + ",to=" + to;
    mark.from = std::max<qint64>(0, from);
    mark.until = m_plan.now();
    mark.node = node;
    m_marks.push_back(std::move(mark));
}

void FaultTimeline::noteGrant(qint64 at)
{
    for (FaultMark& mark : m_marks) {
        if (mark.recovered < 0 && mark.until >= 0 && at >= mark.until)
            mark.recovered = at;
    }
}

QMap<int, qint64> FaultTimeline::firstHits(std::vector<ClientHit> hits) const
{
    std::ranges::sort(hits, {}, &ClientHit::at);

    QMap<int, qint64> times;
    for (auto course = m_courses.cbegin(); course != m_courses.cend(); ++course) {
        const int fault = course.key();
        const auto found = std::ranges::find_if(hits, [&](const ClientHit& hit) {
            return hit.fault == spec(fault).name && hit.length == lengthOf(fault) && hit.at >= course->firstBegan;
        });
        if (found != hits.end()) {
            times.insert(fault, found->at);
            hits.erase(found);
        }
    }
    return times;
}

qint64 FaultTimeline::timeToTestPause(int fault) const
{
    return std::min<qint64>(lengthOf(fault), m_plan.ttlNs + m_plan.config.retry.most.count() * millisecond);
}

qint64 FaultTimeline::timeToTestCrash() const
{
    return orphanLimit(m_plan) + m_plan.config.retry.most.count() * millisecond;
}

bool FaultTimeline::isPlayingOut(std::vector<ClientHit> hits, qint64 now, qint64 limit) const
{
    const QMap<int, qint64> hitTimes = firstHits(std::move(hits));
    const qint64 recovery = second + m_plan.config.retry.most.count() * millisecond;

    for (int fault = 0; fault < faultCount() && now < limit; ++fault) {
        if (spec(fault).every.count() > 0)
            continue;

        // A fault that has yet to begin, or to reach its client, may do so at any moment.
        const qint64 earliest = std::max<qint64>(now, spec(fault).at.count() * millisecond);
        qint64 start = m_courses.contains(fault) ? m_courses.value(fault).firstBegan : earliest;
        if (findFault(spec(fault).name)->facts().onset == FaultFacts::Onset::ClientHit)
            start = hitTimes.value(fault, earliest);

        qint64 length = lengthOf(fault);
        qint64 needed = spec(fault).name == "pause-client" ? timeToTestPause(fault) : length;
        if (spec(fault).name == "crash-client") {
            length = std::max(length, timeToTestCrash());
            needed = m_plan.ttlNs;
        }
        if (start + needed < limit && now < start + length + recovery)
            return true;
    }
    return false;
}

void FaultTimeline::reportMissed(std::vector<ClientHit> hits, const OracleCounts& oracle, StressReport& report) const
{
    const bool hasViolation = oracle.violations() > 0;
    const bool hasOrphanEnded = oracle.orphanWorst > 0;
    const QMap<int, qint64> hitTimes = firstHits(std::move(hits));
    for (int fault = 0; fault < faultCount(); ++fault) {
        const bool isPause = spec(fault).name == "pause-client";
        const bool isCrash = spec(fault).name == "crash-client";
        const bool isManual = fault >= m_plan.config.faults.size();
        if (isManual && !isPause && !isCrash)
            continue;

        const FaultFacts::Onset onset = findFault(spec(fault).name)->facts().onset;
        const auto course = m_courses.constFind(fault);
        QString note;
        if (course == m_courses.constEnd() || (onset == FaultFacts::Onset::End && !course->hasEnded))
            note = StressText::tr("The fault %1 was never injected, because the run ended first. Run the test for "
                                  "longer, or set 'at=' to an earlier time.");
        else if (onset == FaultFacts::Onset::ClientHit && !hitTimes.contains(fault))
            note = StressText::tr("The fault %1 was never injected, because its target client did not acquire a lock "
                                  "before the run ended. Use a longer run or fewer clients.");
        else if (isPause && !hasViolation && hitTimes.value(fault) + timeToTestPause(fault) > report.elapsed)
            note = StressText::tr("The fault %1 was not tested, because the run ended during the pause, before another "
                                  "client could take the lock. Use a longer run or a shorter TTL.");
        else if (isCrash && !hasViolation && !hasOrphanEnded
            && hitTimes.value(fault) + timeToTestCrash() > report.elapsed)
            note = StressText::tr("The fault %1 was not tested, because the run ended while the crashed client's lock "
                                  "could still expire. Use a longer run or a shorter TTL.");
        else
            continue;
        report.faultsNotInjected.append(QString::fromUtf8(spec(fault).text()));
        report.notes.append(note.arg(report.faultsNotInjected.constLast()));
    }
}

} // namespace lockscope

#include "moc_faulttimeline.cpp"
