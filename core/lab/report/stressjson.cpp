// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/report/stressjson.h"

#include "base/text/bytetext.h"
#include "base/text/jsonwriter.h"
#include "base/version.h"
#include "lab/like/stressliketext.h"
#include "lab/report/stresscommandline.h"
#include "lab/report/stressprogramtext.h"

#include <QSysInfo>
#include <QThread>

#include <array>

namespace lockscope {

namespace {

class ReportWriter {
public:
    explicit ReportWriter(const StressReport& report)
        : m_report(report)
    {
    }
    QByteArray write(bool withHistory);

private:
    void count(const char* name, quint64 value) { m_writer.field(name, qint64(value)); }
    void text(const char* name, const QString& value) { m_writer.field(name, value); }
    /// Nanoseconds as milliseconds; null for what did not come.
    void time(const char* name, qint64 ns)
    {
        if (ns < 0 || ns == std::numeric_limits<qint64>::max())
            m_writer.field(name, std::nullopt);
        else
            m_writer.field(name, double(ns / 1000) / 1000.0); // NOLINT(bugprone-integer-division): whole microseconds
    }
    void latencies(const char* name, const Histogram& histogram);
    void party(const char* name, const ViolationParty& party);
    void violation(const Violation& violation);
    void violations();
    void adapter();
    void like();
    void counters();
    void oracles();
    void linearizability();
    void faults();
    void servers();
    void samples();
    void lanes();

    const StressReport& m_report;
    JsonWriter m_writer;
};

void ReportWriter::latencies(const char* name, const Histogram& histogram)
{
    const LatencySummary summary = LatencySummary::of(histogram);
    m_writer.beginObject(name);
    for (const auto& [field, value] : { std::pair { "p50", summary.p50 }, std::pair { "p90", summary.p90 },
             std::pair { "p99", summary.p99 }, std::pair { "p999", summary.p999 }, std::pair { "max", summary.max } }) {
        time(field, summary.count > 0 ? value * 1000 : -1);
    }
    count("count", summary.count);
    m_writer.endObject();
}

void ReportWriter::party(const char* name, const ViolationParty& party)
{
    if (party.client < 0)
        return m_writer.field(name, std::nullopt);
    m_writer.beginObject(name);
    m_writer.field("client", party.client);
    m_writer.bytes("token", party.token);
    m_writer.field("section", party.section);
    if (party.entered > 0) {
        time("invoked_ms", party.invoked);
        time("entered_ms", party.entered);
        time("left_ms", party.left);
        time("lease_end_ms", party.leaseEnd);
    }
    m_writer.endObject();
}

void ReportWriter::violation(const Violation& violation)
{
    m_writer.beginObject();
    m_writer.field("kind", violationName(violation.kind));
    m_writer.field("cause", causeName(violation.cause));
    m_writer.bytes("key", violation.key);
    party("first", violation.first);
    party("second", violation.second);
    m_writer.field("culprit", violation.culprit < 0 ? std::nullopt : std::optional<qint64>(violation.culprit));
    time("from_ms", violation.from);
    time("until_ms", violation.until);
    m_writer.endObject();
}

void ReportWriter::violations()
{
    m_writer.field("verdict", stressVerdictName(m_report.verdict()));
    count("violation_count", m_report.violationCount());
    m_writer.array("violations", m_report.violations, [&](const Violation& one) { violation(one); });
}

void ReportWriter::adapter()
{
    m_writer.fieldOrNull("adapter_name", m_report.adapterName);
    count("late_grants", m_report.oracle.lateGrants);
    m_writer.objects("habits", m_report.habits, [&](const LockHabit& habit) {
        text("kind", QString::fromLatin1(habit.kind));
        text("evidence", habit.evidence);
        text("fix", habit.fix);
    });
}

void ReportWriter::like()
{
    const LikePlan& plan = m_report.like->plan;
    const LockTimings& timings = plan.timings;
    const auto observed
        = [](Milliseconds time) { return time.count() > 0 ? std::optional<qint64>(time.count()) : std::nullopt; };

    m_writer.field("proposed_ttl_ms", observed(plan.proposedTtl.value_or(Milliseconds(0))));
    m_writer.beginObject("like");
    m_writer.bytes("group", timings.name);
    m_writer.field("db", timings.database);
    m_writer.field("ttl_ms", observed(timings.ttl));
    m_writer.field("renewed", timings.isRenewed);
    m_writer.field("released_holds", timings.releasedHolds);
    m_writer.field("expired_holds", timings.expiredHolds);
    m_writer.field("longest_hold_ms", observed(timings.longestHold));
    m_writer.field("lower_bound", plan.isLowerBound());
    m_writer.field("waiters", timings.waiters);
    m_writer.field("time_divisor", plan.divisor);

    const StressReport* const proposed = plan.comparedTtl ? m_report.like->compared.get() : &m_report;
    m_writer.fieldOrNull(
        "proposed_verdict", plan.proposedTtl && proposed ? QString(stressVerdictName(proposed->verdict())) : QString());
    m_writer.array("summary", likeResultLines(m_report));
    m_writer.endObject();
}

void ReportWriter::counters()
{
    const StressCounters& counters = m_report.counters;
    count("sections", counters.sections);
    m_writer.field("sections_per_s", m_report.sectionsPerSecond());
    latencies("acquire_ms", m_report.acquire);
    latencies("wait_ms", m_report.wait);
    latencies("release_ms", m_report.release);
    latencies("acquire_service_ms", m_report.acquireService);
    latencies("handover_ms", m_report.handover);
    count("attempts", counters.attempts);
    count("refused", counters.refused);
    count("failed_attempts", counters.failedAttempts);
    count("interrupted_attempts", counters.interruptedAttempts());
    count("timeouts", counters.timeouts);
    count("unfinished_waits", counters.unfinishedWaits);
    count("unfinished_holds", counters.cutHolds);
    count("stalled_keys", m_report.stalledKeys);
    count("lost", counters.lost);
    count("errors", counters.errors);
    count("indeterminate", counters.indeterminate);
    count("renewals", counters.renewals);
    count("crashes", counters.crashes);
    count("planned", counters.planned);
}

void ReportWriter::oracles()
{
    const OracleCounts& oracle = m_report.oracle;
    count("overlaps", oracle.overlaps);
    count("fenced_overlaps", oracle.fencedOverlaps);
    count("lost_updates", oracle.lostUpdates);
    count("stale_writes_blocked", oracle.staleWritesBlocked);
    count("stale_writes_landed", oracle.staleWritesLanded);
    // The lab cannot see which key an adapter's release or renewal affected.
    for (const auto& [name, value] : { std::pair { "foreign_deletes", oracle.foreignDeletes },
             std::pair { "foreign_renewals", oracle.foreignRenewals } }) {
        m_writer.field(name, m_report.config.usesAdapter() ? std::nullopt : std::optional(qint64(value)));
    }
    count("fence_regressions", oracle.fenceRegressions);
    count("orphans", oracle.orphans);
    count("stuck_orphans", oracle.stuckOrphans);
    time("orphan_worst_ms", oracle.orphanWorst);
    m_writer.beginObject("lease_overrun");
    count("count", m_report.counters.overruns);
    m_writer.field("total_ms", double(m_report.counters.overrunTotal) / 1000.0);
    m_writer.field("worst_ms", double(m_report.counters.overrunWorst) / 1000.0);
    m_writer.endObject();
    m_writer.field("fairness", m_report.counters.sections > 0 ? std::optional(m_report.fairness) : std::nullopt);
    count("starved_clients", m_report.starvedClients);
    m_writer.field("longest_wait_ms", double(m_report.longestWait) / 1000.0);
}

void ReportWriter::linearizability()
{
    static constexpr QLatin1StringView names[] = { QLatin1StringView("not_checked"), QLatin1StringView("linearizable"),
        QLatin1StringView("violated"), QLatin1StringView("undecided") };
    const LinearizabilityVerdict& verdict = m_report.linearizability;
    m_writer.beginObject("linearizability");
    m_writer.field("verdict", names[size_t(verdict.kind)]);
    count("operations", verdict.operations);
    m_writer.field("complete", verdict.complete);
    m_writer.field("check_ms", double(verdict.microseconds) / 1000.0);
    if (verdict.kind == LinearizabilityVerdict::Kind::Violated) {
        m_writer.bytes("key", verdict.key);
        m_writer.array("counter_example", verdict.counterExample);
    }
    m_writer.endObject();
}

void ReportWriter::faults()
{
    m_writer.objects("faults", m_report.faults, [&](const FaultMark& fault) {
        m_writer.field("fault", QByteArrayView(fault.text));
        time("from_ms", fault.from);
        time("until_ms", fault.until);
        time("recovered_ms", fault.recovered);
        m_writer.field("client", fault.client < 0 ? std::nullopt : std::optional<qint64>(fault.client));
        m_writer.field("node", fault.node < 0 ? std::nullopt : std::optional<qint64>(fault.node));
    });
}

void ReportWriter::servers()
{
    m_writer.objects("servers", m_report.servers, [&](const QMap<QString, QString>& server) {
        for (auto it = server.begin(); it != server.end(); ++it)
            text(it.key().toLatin1().constData(), it.value());
    });
    m_writer.beginObject("versions");
    text("lockscope", productVersion());
    text("qt", QString::fromLatin1(qVersion()));
    text("system", QSysInfo::prettyProductName());
    text("kernel", QSysInfo::kernelVersion());
    count("cores", quint64(QThread::idealThreadCount()));
    m_writer.endObject();
}

void ReportWriter::samples()
{
    m_writer.objects("samples", m_report.samples, [&](const StressSample& sample) {
        time("at_ms", sample.at);
        count("sections", sample.sections);
        count("refused", sample.refused);
        count("planned", sample.planned);
        m_writer.field("wait_p50_ms", double(sample.waitP50) / 1000.0);
        m_writer.field("wait_p99_ms", double(sample.waitP99) / 1000.0);
        m_writer.field("acquire_p50_ms", double(sample.acquireP50) / 1000.0);
        m_writer.field("acquire_p99_ms", double(sample.acquireP99) / 1000.0);
        count("waiting", quint64(std::max(sample.waiting, 0)));
        count("violations", sample.violations);
    });
}

void ReportWriter::lanes()
{
    static constexpr QLatin1StringView kinds[] = { QLatin1StringView("waiting"), QLatin1StringView("holding"),
        QLatin1StringView("paused"), QLatin1StringView("crashed") };
    m_writer.objects("lanes", m_report.lanes, [&](const LaneSpan& span) {
        m_writer.field("client", span.client);
        m_writer.field("key", span.key);
        m_writer.field("state", kinds[size_t(span.kind)]);
        time("from_ms", span.from);
        time("until_ms", span.until);
    });
}

QByteArray ReportWriter::write(bool withHistory)
{
    m_writer.beginObject();
    counters();
    violations();
    writeLockChecks(m_writer, m_report.checks);
    count("checks_elapsed_ms", quint64(m_report.checksElapsedMs));
    oracles();
    linearizability();
    if (m_report.config.usesAdapter())
        adapter();
    if (m_report.like)
        like();
    faults();
    m_writer.array("faults_not_injected", m_report.faultsNotInjected);
    m_writer.field("keys_left", m_report.keysLeft < 0 ? std::nullopt : std::optional(m_report.keysLeft));
    m_writer.field("interrupted", m_report.interrupted);
    time("elapsed_ms", m_report.elapsed);
    m_writer.timeField("started_at", m_report.startedAt.toMSecsSinceEpoch());
    m_writer.array("notes", m_report.notes);
    servers();
    writeStressConfig(m_writer, m_report.config);
    if (withHistory) {
        samples();
        lanes();
        m_writer.beginArray("history");
        QByteArray json = m_writer.take();
        for (size_t i = 0; i < m_report.history.size(); ++i)
            json += (i > 0 ? "," : "") + m_report.history[i];
        m_writer.endArray();
        m_writer.endObject();
        return json + m_writer.take();
    }
    m_writer.endObject();
    return m_writer.take();
}

void writeCheckStep(JsonWriter& writer, const CheckStep& step)
{
    static constexpr std::array kinds { "operation", "fault", "wait" };

    writer.beginObject();
    writer.field("kind", QLatin1StringView(kinds.at(size_t(step.kind))));
    writer.fieldOrNull("client", checkClientName(step.client));
    writer.field("text", step.text);
    writer.fieldOrNull("command", step.command);
    writer.field("wrong", step.isWrong);
    if (step.isPrinted)
        writer.field("printed", true);
    writer.endObject();
}

} // namespace

void writeLockChecks(JsonWriter& writer, const QList<LockCheck>& checks)
{
    writer.objects("checks", checks, [&](const LockCheck& check) {
        writer.field("name", QByteArrayView(check.name));
        if (!check.key.isEmpty())
            writer.bytes("key", check.key);
        writer.field("title", check.title);
        writer.field("result", checkResultName(check.result));
        writer.fieldOrNull("cause", check.cause);
        writer.fieldOrNull("fix", check.fix);
        writer.array("steps", check.steps, writeCheckStep);
    });
}

void writeStressConfig(JsonWriter& writer, const StressConfig& config)
{
    const auto count = [&](const char* name, quint64 value) { writer.field(name, qint64(value)); };
    writer.beginObject("config");
    writer.field("strategy", QByteArrayView(config.strategy));
    if (config.usesAdapter()) {
        writer.array(
            "adapter", config.adapter, [&](const QString& word) { writer.string(displayText(word.toUtf8())); });
    }
    count("clients", quint64(config.clients));
    count("keys", quint64(config.keys));
    count("ttl_ms", quint64(config.ttl.count()));
    writer.beginArray("hold_ms");
    writer.integer(config.hold.least.count());
    writer.integer(config.hold.most.count());
    writer.endArray();
    count("duration_ms", quint64(config.duration.count()));
    count("sections", quint64(config.sections));
    writer.field("rate", config.rate);
    count("wait_ms", quint64(config.wait.count()));
    writer.beginArray("retry_ms");
    writer.integer(config.retry.least.count());
    writer.integer(config.retry.most.count());
    writer.endArray();
    count("connections", quint64(config.connections));
    count("threads", quint64(config.threads));
    writer.field("renew", config.renew);
    writer.field("checks", config.runsChecks);
    writer.field("stop_at_violation", config.stopAtViolation);
    count("timeout_ms", quint64(config.timeout.count()));
    count("readers", quint64(config.readers));
    count("permits", quint64(config.permits));
    writer.array("faults", config.faults, [&](const FaultSpec& fault) { writer.string(QByteArrayView(fault.text())); });
    writer.array("servers", config.servers, [&](const ConnectionSpec& server) { writer.string(server.redactedUri()); });
    writer.endObject();
    writer.field("seed", QString::number(config.seed)); // 64 bits: more than a JSON number keeps
}

QByteArray stressReportToJson(const StressReport& report, bool withHistory)
{
    return ReportWriter(report).write(withHistory);
}

QByteArray programReportToJson(const ProgramReport& report)
{
    const auto count
        = [](std::optional<Milliseconds> time) { return time ? std::optional<qint64>(time->count()) : std::nullopt; };
    return jsonObject([&](JsonWriter& writer) {
        writer.field("result", checkResultName(report.result()));
        writer.field("summary", programHeadline(report));
        writer.fieldOrNull("unfinished_wait", programWaiterText(report));
        writer.field("runs", report.runs);
        writer.field("elapsed_ms", report.elapsedMs);
        writer.field("program_exit_code", report.exitCode);
        const bool showsOutput = !report.obstacle.isEmpty();
        writer.fieldOrNull("program_output", showsOutput ? report.output.join(u'\n') : QString());
        writer.fieldOrNull("trigger_output", showsOutput ? report.triggerOutput.join(u'\n') : QString());
        writer.fieldOrNull("last_commands", report.commands.join(u'\n'));
        writer.fieldOrNull("advice", programAdviceText(report));
        writer.fieldOrNull("next_command", report.nextRun ? programCommandLine(*report.nextRun) : QString());

        writer.beginArray("holder_lines");
        if (report.advice == ProgramAdvice::Work) {
            for (const ProgramHolderLine& line : report.holderLines)
                writer.string(line.text);
        }
        writer.endArray();

        writer.array("untested_groups", report.untestedGroups,
            [&](const QByteArray& group) { writer.string(displayText(group)); });

        writer.objects("locks", report.locks, [&](const ProgramLock& lock) {
            writer.bytes("key", lock.key);
            writer.field("db", lock.database);
            writer.field("reason", lock.reason);
            writer.field("ttl_ms", count(lock.ttl));
            writer.field("held_ms", count(lock.held));
        });

        writeLockChecks(writer, report.checks);
    });
}

} // namespace lockscope
