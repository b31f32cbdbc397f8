// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/lockmeter.h"

#include "alerts/criticalproblems.h"
#include "assessment/assessment.h"
#include "assessment/holdage.h"
#include "assessment/judgeddelta.h"
#include "assessment/rules/expiryevidence.h"
#include "audit/auditplace.h"
#include "base/version.h"
#include "families/familyregistry.h"
#include "locks/holdend.h"
#include "locks/status/coverage.h"

#include <algorithm>

namespace lockscope {

namespace {

using Kind = MetricsWriter::Kind;

constexpr size_t lockStateCount = size_t(LockState::Minority) + 1;

double secondsOf(SteadyTime::duration time)
{
    return double(std::chrono::duration_cast<Milliseconds>(time).count()) / 1000;
}

void writeHookMetrics(MetricsWriter& writer, const QList<HookCounts>& hooks)
{
    constexpr qsizetype mostHooks = 40; // keeps the page below LockMeter::mostBytes
    const auto write = [&](Kind kind, const char* name, const char* help, quint64 HookCounts::*field) {
        writer.begin(kind, name, help);
        for (const HookCounts& hook : hooks.mid(0, mostHooks))
            writer.sample(double(hook.*field), { { "hook", hook.hook.toUtf8() } });
    };
    write(Kind::Counter, "lockscope_hook_runs", "Hook runs, including retries and repeats.", &HookCounts::runs);
    write(Kind::Counter, "lockscope_hook_failures", "Hook runs that failed.", &HookCounts::failures);
    write(Kind::Counter, "lockscope_hook_dropped", "Messages that were never delivered.", &HookCounts::dropped);
    write(Kind::Gauge, "lockscope_hook_queued", "Messages waiting for delivery or a retry.", &HookCounts::queued);
}

void writeBlindSpotMetrics(MetricsWriter& writer, const Coverage& coverage)
{
    using Spot = BlindSpot::Kind;
    writer.begin(Kind::Gauge, "lockscope_blind_spot", "Whether the lock list has a blind spot of this kind.");
    for (const Spot kind : { Spot::UnreachableNode, Spot::PartialDeployment, Spot::Replica, Spot::ScanUnfinished,
             Spot::Gap, Spot::UnreadableKeys, Spot::SampledKeys, Spot::DatabasesLeftOut }) {
        const QLatin1StringView name = blindSpotName(kind);
        writer.sample(coverage.has(kind), { { "kind", { name.data(), name.size() } } });
    }
}

void writeProblemMetrics(MetricsWriter& writer, const std::array<quint64, problemKindCount>& locks)
{
    writer.begin(Kind::Gauge, "lockscope_problem_locks", "Locks with a problem of this kind.");
    for (size_t kind = 0; kind < locks.size(); ++kind) {
        const QLatin1StringView name = problemKindName(ProblemKind(kind));
        writer.sample(double(locks[kind]), { { "kind", { name.data(), name.size() } } });
    }
}

/// The label matches that of `lockscope_alert_locks`, so that a Prometheus rule can skip what an alert already reports.
void writeCriticalProblemMetrics(MetricsWriter& writer, const ProblemReport& problems)
{
    writer.begin(
        Kind::Gauge, "lockscope_critical_problems", "Critical problems, by the default alert rule that covers them.");
    for (const auto& [condition, count] : criticalProblemCounts(problems)) {
        const QLatin1StringView name = alertConditionName(condition);
        writer.sample(double(count), { { "rule", { name.data(), name.size() } } });
    }

    writer.begin(Kind::Gauge, "lockscope_critical_problem_start_timestamp_seconds",
        "Start of the latest critical problem of stuck locks; 0 if there is none.");
    for (const auto& [condition, startMs] : latestCriticalStarts(problems)) {
        const QLatin1StringView name = alertConditionName(condition);
        writer.sample(double(startMs) / 1000, { { "rule", { name.data(), name.size() } } });
    }
}

} // namespace

/// Of one family now.
struct LockMeter::Present {
    std::array<quint64, lockStateCount> byState {};
    Milliseconds oldest { 0 }; ///< the greatest age of its locks
    qint64 waiters = -1; ///< -1: nobody knows
    Milliseconds oldestUnexpected { 0 }; ///< of the locks whose role does not explain a long hold
    quint64 unexpectedWithoutTtl = 0; ///< likewise

    void countUnlessExpected(const LockRecord& lock, Milliseconds age, SteadyTime now)
    {
        const bool lacksTtl = lock.state == LockState::NoTtl;
        // The role is looked up last, because few locks can change the result.
        if ((age <= oldestUnexpected && !lacksTtl) || isLongHoldNormal(lock, now))
            return;
        oldestUnexpected = std::max(oldestUnexpected, age);
        unexpectedWithoutTtl += lacksTtl ? 1 : 0;
    }
};

size_t LockMeter::placeOf(FamilyId family)
{
    quint8& place = m_places[size_t(family)];
    if (place == 0 && m_counts.size() < mostFamilies) {
        const QLatin1StringView name = FamilyRegistry::instance().name(family);
        m_counts.push_back({ name.isEmpty() ? QByteArray("unknown") : QByteArray(name.data(), name.size()) });
        place = quint8(m_counts.size());
    } else if (place == 0) {
        m_counts.back().family = "other";
        place = quint8(mostFamilies);
    }
    return place - 1U;
}

void LockMeter::count(const LockEvent& event)
{
    if (event.kind == LockEventKind::Gap) {
        ++m_gaps;
        return;
    }
    m_holds.count(event);
    Counts& counts = m_counts[placeOf(event.family)];
    const bool isAcquisition = event.kind == LockEventKind::Acquired || event.kind == LockEventKind::HolderChanged;
    counts.acquisitions += isAcquisition ? 1 : 0;
    m_unreadHolds += isAcquisition && event.unread ? 1 : 0;
    counts.releases += event.kind == LockEventKind::Released ? 1 : 0;
    if (holdEndOf(event) == HoldEnd::Expired) {
        ++counts.expiries;
        counts.unexpectedExpiries += rules::isExpiryIntended(event, event.hold) ? 0 : 1;
    }
    if (isLoss(event)) {
        ++counts.losses;
        ++m_lossesByCause[size_t(event.loss)];
    } else if (event.loss != LossCause::None) {
        ++m_possibleLosses;
    }
}

/// Permits and readers come and go without events. Expiries and losses count keys, and fields with a TTL of their own.
void LockMeter::countImplied(const HoldChange& change)
{
    const HeldInterval& held = change.held;
    const bool isCounted = held.hasEnded() ? held.ended == HoldEnd::Released && !change.cause.inGap : held.isFromKnown;
    if (!change.isImplied || !isCounted)
        return;

    LockEvent event = change.cause;
    event.kind = held.hasEnded() ? LockEventKind::Released : LockEventKind::Acquired;
    event.loss = LossCause::None;
    event.hold = { .heldMs = held.lengthMs(), .isStartKnown = held.isFromKnown && !held.isPartlyUnobserved() };
    count(event);
}

void LockMeter::take(const LockDelta& delta)
{
    const JudgedDelta judged(delta);
    m_locks.apply(judged.get());
    for (const LockEvent& event : judged.get().events)
        count(event);
    m_sharedHolds.take(
        judged.get(), EvidenceMoment::of(m_clock), [this](const HoldChange& change) { countImplied(change); },
        [](qint32 /*database*/, const QByteArray& /*key*/, LockMode mode) {
            return mode == LockMode::Semaphore || mode == LockMode::Read;
        });
    m_eventsMissed += judged.get().eventsDropped;
    m_announcedEnds += quint64(std::ranges::count(judged.get().announcements.ends, false, &AnnouncedEnd::isAudited));
}

bool LockMeter::concerns(const AuditEntry& entry) const
{
    return !status().nodes.isEmpty() && wasSentTo(entry, addressedServers(status()));
}

void LockMeter::writeFamilies(MetricsWriter& writer)
{
    std::array<Present, mostFamilies> present;
    std::array<quint64, problemKindCount> problems {};
    const SteadyTime now = m_clock.now();
    m_locks.each([&](const SharedLock& lock) {
        Present& family = present[placeOf(lock->family)];
        ++family.byState[size_t(lock->state)];
        if (const Assessment verdict = mayHaveProblem(*lock) ? assess(*lock, now) : Assessment();
            verdict.problem && verdict.severity != TraceSeverity::Info)
            ++problems[size_t(*verdict.problem)];
        if (lock->state != LockState::Minority) {
            const Milliseconds age = holdAgeOf(*lock, now).length;
            family.oldest = std::max(family.oldest, age);
            family.countUnlessExpected(*lock, age, now);
        }
        if (lock->extras->waiters >= 0)
            family.waiters = std::max<qint64>(family.waiters, 0) + lock->extras->waiters;
    });
    writeProblemMetrics(writer, problems);
    writer.begin(Kind::Gauge, "lockscope_locks", "Live locks.");
    for (size_t i = 0; i < m_counts.size(); ++i) {
        for (size_t state = 0; state < lockStateCount; ++state) {
            const quint64 locks = present[i].byState[state];
            const QLatin1StringView name = lockStateName(LockState(state));
            if (locks > 0 || LockState(state) == LockState::Held)
                writer.sample(
                    double(locks), { { "family", m_counts[i].family }, { "state", { name.data(), name.size() } } });
        }
    }
    writer.begin(Kind::Gauge, "lockscope_oldest_hold_seconds", "Age of the oldest held lock.");
    for (size_t i = 0; i < m_counts.size(); ++i)
        writer.sample(secondsOf(present[i].oldest), { { "family", m_counts[i].family } });
    writer.begin(Kind::Gauge, "lockscope_waiters", "Number of waiters, for libraries that expose them.");
    for (size_t i = 0; i < m_counts.size(); ++i) {
        if (present[i].waiters >= 0)
            writer.sample(double(present[i].waiters), { { "family", m_counts[i].family } });
    }
    writeUnexpected(writer, present);
    const auto writeCounter = [&](const char* name, const char* help, quint64 Counts::*field) {
        writer.begin(Kind::Counter, name, help);
        for (const Counts& counts : m_counts)
            writer.sample(double(counts.*field), { { "family", counts.family } });
    };
    writeCounter("lockscope_acquisitions", "Total lock acquisitions.", &Counts::acquisitions);
    writeCounter("lockscope_releases", "Total locks released or deleted.", &Counts::releases);
    writeCounter("lockscope_expiries", "Total locks that expired while held.", &Counts::expiries);
    writeCounter("lockscope_losses", "Held locks that the server evicted, or lost in a restart, failover or flush.",
        &Counts::losses);
    // increase() misses the first loss of a series that starts at 1.
    for (const QByteArray& family : FamilyRegistry::instance().names() + QList<QByteArray> { "other" }) {
        const auto isCounted = [&family](const Counts& counts) { return counts.family == family; };
        if (std::none_of(m_counts.begin(), m_counts.end(), isCounted))
            writer.sample(0, { { "family", family } });
    }
}

/// For alerts: without the holds and expiries that are normal for a lock's role.
void LockMeter::writeUnexpected(MetricsWriter& writer, std::span<const Present> present) const
{
    writer.begin(Kind::Gauge, "lockscope_oldest_unexpected_hold_seconds",
        "Age of the oldest lock whose role does not explain a long hold.");
    for (size_t i = 0; i < m_counts.size(); ++i)
        writer.sample(secondsOf(present[i].oldestUnexpected), { { "family", m_counts[i].family } });
    writer.begin(Kind::Gauge, "lockscope_unexpected_no_ttl_locks", "Locks whose role does not explain a missing TTL.");
    for (size_t i = 0; i < m_counts.size(); ++i)
        writer.sample(double(present[i].unexpectedWithoutTtl), { { "family", m_counts[i].family } });
    writer.begin(Kind::Counter, "lockscope_unexpected_expiries", "Total expiries of locks that should be released.");
    for (const Counts& counts : m_counts)
        writer.sample(double(counts.unexpectedExpiries), { { "family", counts.family } });
}

void LockMeter::writeEndings(MetricsWriter& writer) const
{
    writer.begin(Kind::Counter, "lockscope_lost_locks", "Held locks that the server lost, by cause.");
    for (const LossCause cause : { LossCause::Eviction, LossCause::Restart, LossCause::Failover, LossCause::Flush }) {
        const QLatin1StringView name = lossCauseName(cause);
        writer.sample(double(m_lossesByCause[size_t(cause)]), { { "cause", { name.data(), name.size() } } });
    }
    writer.begin(
        Kind::Counter, "lockscope_ambiguous_endings", "Holds that were probably released, but may have been lost.");
    writer.sample(double(m_possibleLosses));
    writer.begin(Kind::Counter, "lockscope_unread_holds", "Holds that ended before their holder could be read.");
    writer.sample(double(m_unreadHolds));
}

void LockMeter::writeWatch(MetricsWriter& writer) const
{
    const auto write = [&writer](Kind kind, const char* name, const char* help, double value) {
        writer.begin(kind, name, help);
        writer.sample(value);
    };
    const WatchStatus& status = m_locks.status();
    const auto answering = std::count_if(status.nodes.begin(), status.nodes.end(),
        [](const NodeStatus& node) { return node.isMember && node.isAnswering(); });
    // Of a cluster one master is enough, of independent ones a quorum.
    const bool isUp = status.isAnswering() || (status.link == LinkState::Ready && status.quorum == 0 && answering > 0);
    write(Kind::Gauge, "lockscope_up", "Whether the Redis servers are responding.", isUp);
    const Coverage coverage = coverageOf(status);
    write(Kind::Gauge, "lockscope_complete", "Whether the lock list is complete.", coverage.isComplete());
    writeBlindSpotMetrics(writer, coverage);
    write(Kind::Gauge, "lockscope_sampled_out_keys", "Number of keys that sampling has skipped.",
        double(status.sampledOut));
    write(
        Kind::Gauge, "lockscope_servers", "Number of Redis servers in this deployment.", double(status.memberCount()));
    write(Kind::Gauge, "lockscope_servers_up", "Number of responding servers.", double(answering));
    write(Kind::Gauge, "lockscope_server_troubles", "Number of detected server problems.",
        double(status.troubles.size()));
    write(Kind::Gauge, "lockscope_unreadable_keys", "Number of keys that this Redis user cannot read.",
        double(status.unreadable));
    write(Kind::Gauge, "lockscope_possible_locks", "Number of possible locks, which are not counted as locks.",
        double(status.possible));
    write(Kind::Counter, "lockscope_gaps", "Total periods in which changes could not be received.", double(m_gaps));
    write(Kind::Counter, "lockscope_events_missed", "Total lock events that were missed.", double(m_eventsMissed));
    write(Kind::Gauge, "lockscope_events_per_second", "Change events received per second.", status.eventsPerSecond);
    write(Kind::Gauge, "lockscope_commands_per_second", "Commands that Lockscope sends per second.",
        status.commandsPerSecond);
    write(Kind::Gauge, "lockscope_traffic_bytes_per_second", "Bytes that Lockscope sends and receives per second.",
        status.bytesPerSecond);
}

/// Of an operator's rules he knows the names himself: only here a label may say which keys are meant.
void LockMeter::writeAlerts(MetricsWriter& writer, const AlertJudge& judge)
{
    const QHash<QString, qint64> firing = judge.firingByRule();
    writer.begin(Kind::Gauge, "lockscope_alert_locks", "Locks for which an alert rule fires.");
    for (const AlertRule& rule : judge.rules()) {
        const QLatin1StringView severity = alertSeverityName(rule.severity);
        if (rule.isOn)
            writer.sample(double(firing.value(rule.name)),
                { { "rule", rule.name.toUtf8() }, { "severity", { severity.data(), severity.size() } } });
    }
}

QByteArray LockMeter::text(MetricsForm form, const Beside& beside)
{
    MetricsWriter writer(form);
    write(writer, beside);
    return writer.finish();
}

void LockMeter::write(MetricsWriter& writer, const Beside& beside)
{
    writer.begin(Kind::Gauge, "lockscope_build_info", "The version of Lockscope.");
    writer.sample(1, { { "version", productVersion().toLatin1() } });
    writeWatch(writer);
    writeFamilies(writer);
    writeEndings(writer);
    m_holds.write(writer);
    writer.begin(Kind::Counter, "lockscope_forced_ends", "Total force-releases, audited locally or announced.");
    writer.sample(double(beside.forcedEnds + m_announcedEnds));
    if (beside.problems)
        writeCriticalProblemMetrics(writer, *beside.problems);
    if (beside.alerts)
        writeAlerts(writer, *beside.alerts);
    if (!beside.hooks.isEmpty())
        writeHookMetrics(writer, beside.hooks);
    if (beside.recorder) {
        writer.begin(Kind::Gauge, "lockscope_recording", "Whether the recording is being written.");
        writer.sample(beside.recorder->isWriting);
        writer.begin(Kind::Gauge, "lockscope_recording_bytes", "The size of the recording.");
        writer.sample(double(beside.recorder->fileBytes));
        writer.begin(Kind::Counter, "lockscope_recorded_events", "Events that were recorded.");
        writer.sample(double(beside.recorder->events));
    }
}

} // namespace lockscope
