// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/faulttimeline.h"
#include "lab/model/labtime.h"
#include "lab/model/stresstext.h"

#include <algorithm>
#include <chrono>
#include <optional>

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
    begin(int(m_plan.config.faults.size() + qsizetype(m_fired.size())) - 1, 0);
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
    const auto found = std::find_if(
        m_active.begin(), m_active.end(), [fault](const Active& active) { return active.fault == fault; });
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

void FaultTimeline::reportMissed(std::vector<ClientHit> hits, StressReport& report) const
{
    std::sort(hits.begin(), hits.end(), [](const ClientHit& a, const ClientHit& b) { return a.at < b.at; });
    const auto takeHit = [&](int fault, qint64 since) {
        const auto found = std::find_if(hits.begin(), hits.end(), [&](const ClientHit& hit) {
            return hit.fault == spec(fault).name && hit.length == lengthOf(fault) && hit.at >= since;
        });
        if (found == hits.end())
            return std::optional<ClientHit>();
        const std::optional<ClientHit> hit = *found;
        hits.erase(found); // one hit is not evidence of two faults
        return hit;
    };
    // A pause that should outlast the lock tests nothing until the lock has expired.
    const qint64 ttlNs = std::chrono::nanoseconds(m_plan.config.ttl).count();
    const auto isUnfinishedPause = [&](const ClientHit& hit) {
        return hit.fault == "pause-client" && hit.length > ttlNs && hit.at + ttlNs > report.elapsed;
    };

    for (int fault = 0; fault < m_plan.config.faults.size(); ++fault) {
        const FaultFacts::Onset onset = findFault(spec(fault).name)->facts().onset;
        const auto course = m_courses.constFind(fault);
        QString note;
        if (course == m_courses.constEnd() || (onset == FaultFacts::Onset::End && !course->hasEnded))
            note = StressText::tr("The fault %1 was never injected, because the run ended first. Run the test for "
                                  "longer, or set 'at=' to an earlier time.");
        else if (onset != FaultFacts::Onset::ClientHit)
            continue;
        else if (const std::optional<ClientHit> hit = takeHit(fault, course->firstBegan); !hit)
            note = StressText::tr("The fault %1 was never injected, because its target client did not acquire a lock "
                                  "before the run ended. Use a longer run or fewer clients.");
        else if (isUnfinishedPause(*hit))
            note = StressText::tr("The fault %1 was not tested, because the run ended before the paused client's lock "
                                  "expired. Use a longer run or a shorter TTL.");
        else
            continue;
        report.faultsNotInjected.append(QString::fromUtf8(spec(fault).text()));
        report.notes.append(note.arg(report.faultsNotInjected.constLast()));
    }
}

} // namespace lockscope

#include "moc_faulttimeline.cpp"
