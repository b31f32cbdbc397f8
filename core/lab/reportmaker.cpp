// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/reportmaker.h"
#include "lab/model/labtime.h"

#include "base/files/savefile.h"
#include "base/text/jsonwriter.h"
#include "lab/model/stresstext.h"
#include "lab/referee/ednhistory.h"
#include "lab/referee/linearizability.h"
#include "lab/runrecording.h"

#include <algorithm>
#include <cmath>

namespace lockscope {

namespace {

constexpr size_t historyInReport = 10'000;
constexpr size_t lanesInReport = 5'000;
constexpr const char* forgetfulFaults[] = { "restart-empty", "kill-master", "failover" };

/// Whether a fault of that name overlapped the time.
bool wasHit(const std::vector<FaultMark>& faults, const char* name, qint64 from, qint64 until)
{
    return std::any_of(faults.begin(), faults.end(), [&](const FaultMark& fault) {
        return fault.name == name && fault.from <= until && (fault.until < 0 || fault.until >= from);
    });
}

/// Whether a server forgot keys within that time.
bool lostItsData(const std::vector<FaultMark>& faults, qint64 from, qint64 until)
{
    return std::any_of(std::begin(forgetfulFaults), std::end(forgetfulFaults),
        [&](const char* name) { return wasHit(faults, name, from, until); });
}

ViolationCause causeOf(const Violation& violation, const std::vector<FaultMark>& faults, const RunPlan& plan)
{
    if (violation.cause != ViolationCause::Unknown)
        return violation.cause;
    const ViolationParty& first = violation.kind == ViolationKind::LostUpdate ? violation.second : violation.first;
    const qint64 since = first.invoked;
    const bool lostData = lostItsData(faults, since, violation.from);
    if (violation.kind == ViolationKind::FenceRegression)
        return lostData || lostItsData(faults, 0, violation.from) ? ViolationCause::ServerLostData
                                                                  : ViolationCause::GrantedTwice;
    if (violation.culprit >= 0)
        return ViolationCause::DeletedByAnother;
    // Not by the fault's mark: a client that waits stands still only once it is inside, which may be after it.
    if (first.wasPaused && violation.from >= first.leaseEnd)
        return ViolationCause::ClientPaused;
    if (plan.strategy->facts().heedsLease && wasHit(faults, "clock-jump", since, violation.from))
        return ViolationCause::ClockJumped;
    if (lostData)
        return ViolationCause::ServerLostData;
    if (violation.from >= first.leaseEnd)
        return ViolationCause::LeaseTooShort;
    return violation.kind == ViolationKind::Overlap ? ViolationCause::GrantedTwice : ViolationCause::Unknown;
}

QLatin1StringView phaseName(LockPhase phase)
{
    return phase == LockPhase::Acquire ? QLatin1StringView("acquire")
        : phase == LockPhase::Release  ? QLatin1StringView("release")
                                       : QLatin1StringView("renew");
}

QLatin1StringView outcomeName(LockOperation::Outcome outcome)
{
    return outcome == LockOperation::Outcome::Ok     ? QLatin1StringView("ok")
        : outcome == LockOperation::Outcome::Refused ? QLatin1StringView("refused")
                                                     : QLatin1StringView("unknown");
}

/// Libraries differ in what a refusal and the result of a release mean, so only an adapter's grants are evidence.
/// A library may retry within one call, so a grant that took longer than the TTL says nothing about its lease. Leaving
/// out those grants and the renewals can only remove constraints; the referee still checks renewals.
void keepAdapterEvidence(std::vector<LockOperation>& history, const LockModel& model)
{
    std::erase_if(history, [&model](const LockOperation& operation) {
        if (operation.phase != LockPhase::Acquire)
            return operation.phase == LockPhase::Renew;
        return operation.outcome != LockOperation::Outcome::Ok
            || operation.returned - operation.invoked >= model.ttlNs - model.slackNs;
    });
    for (LockOperation& operation : history) {
        if (operation.phase == LockPhase::Release && operation.outcome == LockOperation::Outcome::Refused)
            operation.outcome = LockOperation::Outcome::Ok;
    }
}

} // namespace

void classify(std::vector<Violation>& violations, const std::vector<FaultMark>& faults, const RunPlan& plan)
{
    for (Violation& violation : violations)
        violation.cause = causeOf(violation, faults, plan);
    // An update is lost for the reason why the two were inside together.
    for (Violation& lost : violations) {
        const auto isSame = [&lost](const Violation& other) {
            return other.kind == ViolationKind::Overlap && other.key == lost.key && other.from <= lost.from
                && other.hasParty(lost.second);
        };
        const auto overlap = std::find_if(violations.begin(), violations.end(), isSame);
        if (lost.kind == ViolationKind::LostUpdate && overlap != violations.end())
            lost.cause = overlap->cause;
    }
}

ReportMaker::ReportMaker(
    const RunPlan& plan, Referee& referee, const std::vector<std::unique_ptr<WorkerThread>>& threads)
    : m_plan(plan)
    , m_referee(referee)
    , m_threads(threads)
{
}

void ReportMaker::complete(StressReport& report, const std::atomic<bool>& endChecks) const
{
    report.config = m_plan.config;
    report.oracle = m_referee.counts();
    report.violations = m_referee.violations();
    classify(report.violations, report.faults, m_plan);
    addStats(report);
    addStalls(report);
    addFairness(report);
    std::vector<LockOperation> history;
    for (const auto& thread : m_threads) {
        thread->log().appendTo(history);
        report.linearizability.complete = report.linearizability.complete && thread->log().isComplete();
    }
    addHistory(report, history);
    if (!m_plan.config.recordingFile.isEmpty()) {
        const Status recorded = recordRun(m_plan, m_referee.sections(), report.startedAt, report.elapsed);
        if (!recorded) {
            report.notes.append(StressText::tr("The recording was not written: %1").arg(recorded.error().detail));
            report.fileError = recorded.error();
        }
    }
    cutLanes(report);
    if (m_plan.config.recording)
        checkHistory(report, std::move(history), endChecks);
    addNotes(report);
    if (m_plan.usesAdapter)
        addAdapterNotes(report);
}

void ReportMaker::addStats(StressReport& report) const
{
    for (const auto& thread : m_threads) {
        WorkerStats& stats = thread->stats();
        report.counters.add(stats.counters());
        stats.acquire.addTo(report.acquire);
        stats.acquireService.addTo(report.acquireService);
        stats.wait.addTo(report.wait);
        stats.release.addTo(report.release);
        stats.handover.addTo(report.handover);
    }
    report.longestWait = std::max(report.wait.max(), report.counters.longestUnfinishedWait);
}

/// A key has stalled if nobody acquired it for longer than a hold, the injected faults and an orphan's TTL explain.
void ReportMaker::addStalls(StressReport& report) const
{
    KeyProgress progress;
    qint64 longestPause = 0;
    for (const auto& thread : m_threads) {
        progress.merge(thread->stats().progress);
        std::vector<ClientHit> hits;
        thread->stats().copyHitsTo(hits);
        for (const ClientHit& hit : hits)
            longestPause = std::max(longestPause, hit.length);
    }
    const bool mayHaveOrphans = !report.faults.empty() || report.counters.indeterminate > 0;
    const qint64 explained = KeyProgress::slackNs + longestPause + (mayHaveOrphans ? m_plan.ttlNs : 0)
        + (m_plan.config.hold.most + m_plan.config.retry.most).count() * millisecond + 4 * report.release.max() * 1000;
    for (const KeyProgress::Stall& stall : progress.stalls()) {
        qint64 length = stall.until - stall.from;
        for (const FaultMark& fault : report.faults) {
            const qint64 end = fault.until < 0 ? stall.until : std::min(fault.until, stall.until);
            if (fault.client < 0 && fault.name != "latency")
                length -= std::max<qint64>(end - std::max(fault.from, stall.from), 0);
        }
        if (length <= explained)
            continue;
        ++report.stalledKeys;
        report.longestStall = std::max(report.longestStall, stall.until - stall.from);
    }
}

void ReportMaker::addFairness(StressReport& report) const
{
    double sum = 0;
    double squares = 0;
    quint64 clients = 0;
    for (const auto& thread : m_threads) {
        for (size_t i = 0; i < thread->stats().clientCount; ++i) {
            const double grants = thread->stats().grants[i].load(std::memory_order_relaxed);
            const bool wanted = thread->stats().firstWant[i].load(std::memory_order_relaxed);
            report.starvedClients += wanted && grants == 0 ? 1 : 0;
            clients += wanted ? 1 : 0;
            sum += grants;
            squares += grants * grants;
        }
    }
    report.fairness = squares > 0 ? sum * sum / (double(clients) * squares) : 1;
}

void ReportMaker::checkHistory(
    StressReport& report, std::vector<LockOperation> history, const std::atomic<bool>& endChecks) const
{
    const bool complete = report.linearizability.complete;
    LockModel model;
    model.ttlNs = m_plan.ttlNs;
    model.slackNs = m_plan.leaseSlackNs();
    model.hasLease = !m_plan.strategy->facts().takesNoLease;
    model.checksRefusals = !m_plan.strategy->facts().mayRefuseFreeLock;
    model.checksReleases = !m_plan.usesAdapter;
    if (m_plan.usesAdapter)
        keepAdapterEvidence(history, model);
    model.permits = m_plan.config.permits;
    const LinearizabilityChecker checker(
        model, [this](quint32 key) { return m_plan.keys[key]; },
        [this](const LockOperation& operation) { return describe(operation); });
    report.linearizability = checker.check(std::move(history), endChecks);
    report.linearizability.complete = complete;
}

QString ReportMaker::describe(const LockOperation& operation) const
{
    const auto time = [](qint64 ns) -> QString {
        return ns == LockOperation::never ? QStringLiteral("never")
                                          : QString::number(double(ns) / 1e6, 'f', 3) + QStringLiteral(" ms");
    };
    return QStringLiteral("client %1 %2 %3: %4, %5 to %6")
        .arg(operation.client)
        .arg(phaseName(operation.phase))
        .arg(m_plan.usesAdapter ? QStringLiteral("#%1").arg(operation.section)
                                : QString::fromLatin1(m_plan.token(operation.client, operation.section)))
        .arg(outcomeName(operation.outcome))
        .arg(time(operation.invoked), time(operation.returned));
}

QByteArray ReportMaker::json(const LockOperation& operation) const
{
    return jsonObject([&](JsonWriter& writer) {
        writer.field("client", operation.client);
        writer.field("section", operation.section);
        writer.field("key", operation.key);
        writer.field("op", phaseName(operation.phase));
        writer.field("outcome", outcomeName(operation.outcome));
        writer.field("from_us", operation.invoked / 1000);
        writer.field("to_us",
            operation.returned == LockOperation::never ? std::nullopt : std::optional(operation.returned / 1000));
        if (operation.mode == SectionMode::Read)
            writer.field("mode", QLatin1StringView("read"));
    });
}

void ReportMaker::addHistory(StressReport& report, std::vector<LockOperation>& history) const
{
    std::sort(history.begin(), history.end(), [](const LockOperation& a, const LockOperation& b) {
        return std::tie(a.invoked, a.client) < std::tie(b.invoked, b.client);
    });
    if (!m_plan.config.historyFile.isEmpty()) {
        SaveFile file(m_plan.config.historyFile);
        if (m_plan.config.historyFile.endsWith(QLatin1StringView(".edn"))) {
            writeEdnHistory(history, m_plan.config.clients, [&file](const QByteArray& line) { file.write(line); });
        } else {
            for (const LockOperation& operation : history)
                file.write(json(operation) + '\n');
        }
        if (const Status written = file.commit(); !written) {
            report.notes.append(StressText::tr("The history was not written: %1").arg(written.error().detail));
            report.fileError = written.error();
        }
    }
    size_t centre = history.size();
    if (!report.violations.empty()) {
        const qint64 at = report.violations.front().from;
        centre = size_t(std::lower_bound(history.begin(), history.end(), at,
                            [](const LockOperation& operation, qint64 time) { return operation.invoked < time; })
            - history.begin());
    }
    const size_t end = std::min(history.size(), centre + historyInReport / 2);
    for (size_t i = end > historyInReport ? end - historyInReport : 0; i < end; ++i)
        report.history.push_back(json(history[i]));
}

void ReportMaker::cutLanes(StressReport& report) const
{
    std::ranges::sort(report.lanes, {}, &LaneSpan::from);
    if (report.lanes.size() <= lanesInReport)
        return;
    auto last = report.lanes.end();
    if (!report.violations.empty()) {
        const qint64 at = report.violations.front().from;
        const auto centre = std::lower_bound(report.lanes.begin(), report.lanes.end(), at,
            [](const LaneSpan& span, qint64 time) { return span.from < time; });
        last = centre + std::min<ptrdiff_t>(report.lanes.end() - centre, ptrdiff_t(lanesInReport / 2));
    }
    const auto first = last - std::min<ptrdiff_t>(last - report.lanes.begin(), ptrdiff_t(lanesInReport));
    report.lanes = std::vector<LaneSpan>(first, last);
}

void ReportMaker::addAdapterNotes(StressReport& report) const
{
    for (const QString& error : std::as_const(m_threads.front()->stats().adapterErrors))
        report.notes.append(StressText::tr("The adapter reported an error during %1").arg(error));
    if (report.oracle.lateGrants > 0)
        report.notes.append(
            StressText::tr("%1 of %2 critical sections were not checked, because the lock may have expired before the "
                           "adapter reported acquiring it. Use a longer TTL or fewer clients.")
                .arg(report.oracle.lateGrants)
                .arg(report.counters.sections));
    if (report.verdict() == StressVerdict::Held && report.counters.refused == 0)
        report.notes.append(StressText::tr("Every attempt succeeded, so the lock was never contended. Use more "
                                           "clients, fewer keys or a longer hold time."));
}

void ReportMaker::addNotes(StressReport& report) const
{
    if (!report.linearizability.complete)
        report.notes.append(StressText::tr("Linearizability was checked for the first %1 operations only.")
                                .arg(report.linearizability.operations));
    if (report.linearizability.kind == LinearizabilityVerdict::Kind::Undecided)
        report.notes.append(
            StressText::tr("The linearizability check was inconclusive: there were too many concurrent operations."));
    const auto behind = qint64(report.counters.planned) - qint64(report.wait.count());
    if (m_plan.config.rate > 0 && behind > qint64(report.counters.planned) / 100)
        report.notes.append(
            StressText::tr("%1 of %2 scheduled critical sections did not run because no client acquired the lock for "
                           "them. The rate was too high, or there were too few clients.")
                .arg(behind)
                .arg(report.counters.planned));
    if (report.keysLeft > 0)
        report.notes.append(StressText::tr("%1 keys with the prefix %2 could not be removed.")
                                .arg(report.keysLeft)
                                .arg(QString::fromLatin1(m_plan.prefix)));
}

} // namespace lockscope
