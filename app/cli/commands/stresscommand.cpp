// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/durationtext.h"
#include "base/files/savefile.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "cli/commands/adaptercheck.h"
#include "cli/commands/commands.h"
#include "cli/commands/comparison.h"
#include "cli/output/stressverdict.h"
#include "cli/session/session.h"
#include "lab/report/stresshtml.h"
#include "lab/report/stressjson.h"
#include "lab/report/stresstoken.h"
#include "lab/stressrun.h"

#include <QTimer>

namespace lockscope::cli {

namespace {

constexpr Milliseconds progressInterval { 500 };
constexpr size_t violationsShown = 5;

QString milliseconds(qint64 microseconds) { return QString::number(double(microseconds) / 1000.0, 'f', 2); }

/// One `stress`, from the start to the report.
class Stress final : public QObject {
public:
    /// The report goes to `outFile`, too; empty: to none.
    Stress(Session& session, StressRun& run, QString outFile)
        : m_session(session)
        , m_run(run)
        , m_outFile(std::move(outFile))
    {
    }
    [[nodiscard]] Result<int> run(std::optional<StressVerdict> expected);

private:
    void showProgress();
    void clearProgress();
    [[nodiscard]] Status writeFile(const StressReport& report);
    [[nodiscard]] QString text(const StressReport& report) const;
    [[nodiscard]] static QString mastersLine(const StressReport& report);
    [[nodiscard]] static QString latencyLine(const char* name, const Histogram& histogram);
    [[nodiscard]] static QString violationLine(const Violation& violation);
    [[nodiscard]] static QString verdictLines(const StressReport& report);

    Session& m_session;
    StressRun& m_run;
    const QString m_outFile;
    bool m_hasProgress = false;
};

Result<int> Stress::run(std::optional<StressVerdict> expected)
{
    QEventLoop loop;
    connect(&m_run, &StressRun::finished, &loop, &QEventLoop::quit);
    connect(&m_session.signalWatcher(), &SignalWatcher::terminationRequested, &m_run, &StressRun::stop);
    QTimer pace;
    connect(&pace, &QTimer::timeout, this, &Stress::showProgress);
    if (m_session.streams().outIsTerminal && !m_session.invocation().json && !m_session.invocation().quiet)
        pace.start(progressInterval);
    m_run.start();
    loop.exec(); // a signal stops the run, and its report still comes
    pace.stop();
    clearProgress();
    const auto result = m_run.result();
    if (!result)
        return fail(ErrorKind::Internal);
    if (!*result)
        return fail(result->error());
    const StressReport& report = ***result;
    if (const Status written = writeFile(report); !written)
        return fail(written.error());
    m_session.write(m_session.invocation().json ? stressReportToJson(report, false) + '\n' : text(report).toUtf8());
    for (const QString& note : report.notes)
        m_session.note(note);
    if (expected == StressVerdict::Violated && report.verdict() == StressVerdict::Held)
        m_session.note(Cli::tr("A violation was expected, but none occurred."));
    return m_session.exitStatus(stressExitStatus(report.verdict(), expected, !report.faultsNotInjected.isEmpty()));
}

void Stress::showProgress()
{
    const std::shared_ptr<const StressProgress> progress = m_run.progress();
    if (!progress)
        return;
    const QString line = Cli::tr("%1 s  %2 sections  %3/s  wait p99 %4 ms  %5 waiting  %6 violations")
                             .arg(double(progress->elapsed) / 1e9, 0, 'f', 1)
                             .arg(progress->counters.sections)
                             .arg(progress->sectionsPerSecond, 0, 'f', 0)
                             .arg(milliseconds(progress->wait.p99))
                             .arg(progress->waiting)
                             .arg(progress->oracle.violations());
    m_hasProgress = true;
    m_session.streams().err->write("\r" + line.toUtf8() + "\x1b[K");
}

void Stress::clearProgress()
{
    if (m_hasProgress)
        m_session.streams().err->write("\r\x1b[K");
}

Status Stress::writeFile(const StressReport& report)
{
    if (m_outFile.isEmpty())
        return {};
    const QByteArray bytes = m_outFile.endsWith(QLatin1StringView(".html")) ? stressReportToHtml(report)
                                                                            : stressReportToJson(report, true) + '\n';
    return saveFile(m_outFile, bytes);
}

/// Whom Sentinel or the cluster has led to; what URIs name by themselves is known.
QString Stress::mastersLine(const StressReport& report)
{
    QStringList masters;
    for (const QMap<QString, QString>& server : report.servers)
        masters.append(server.value(QStringLiteral("endpoint")));
    const QString topology = report.servers.first().value(QStringLiteral("topology"));
    if (topology == QLatin1StringView("sentinel"))
        return Cli::tr("deployment behind Sentinel, master %1\n").arg(masters.first());
    if (topology == QLatin1StringView("cluster"))
        return Cli::tr("cluster with masters %1\n").arg(masters.join(QStringLiteral(", ")));
    return {};
}

QString Stress::latencyLine(const char* name, const Histogram& histogram)
{
    const LatencySummary summary = LatencySummary::of(histogram);
    const auto shown
        = [&summary](qint64 value) { return summary.count > 0 ? milliseconds(value) : QStringLiteral("-"); };
    return QStringLiteral("%1  p50 %2  p90 %3  p99 %4  p99.9 %5  max %6 ms\n")
        .arg(QString::fromLatin1(name).leftJustified(8), shown(summary.p50), shown(summary.p90), shown(summary.p99),
            shown(summary.p999), shown(summary.max));
}

QString Stress::violationLine(const Violation& violation)
{
    const auto party = [](const ViolationParty& one) {
        if (one.client >= 0 && one.token.isEmpty())
            return QString::number(one.client);
        return one.client < 0 ? QStringLiteral("-")
                              : QStringLiteral("%1 (%2)").arg(QString::number(one.client), shortToken(one.token));
    };
    return QStringLiteral("  %1 (%2) %3  %4, %5  %6 to %7 ms\n")
        .arg(violationName(violation.kind), causeName(violation.cause), displayText(violation.key, 40),
            party(violation.first), party(violation.second), milliseconds(violation.from / 1000),
            violation.until < 0 ? QStringLiteral("…") : milliseconds(violation.until / 1000));
}

QString Stress::text(const StressReport& report) const
{
    const StressCounters& counters = report.counters;
    QString text = verdictLines(report);
    for (const QString& fault : report.faultsNotInjected)
        text += Cli::tr("NOT INJECTED: %1\n").arg(fault);
    text += Cli::tr("%1: %2 sections in %3 s, %4/s\n", nullptr, pluralCount(counters.sections))
                .arg(QString::fromLatin1(report.config.strategy))
                .arg(counters.sections)
                .arg(double(report.elapsed) / 1e9, 0, 'f', 2)
                .arg(report.sectionsPerSecond(), 0, 'f', 0);
    if (!report.adapterName.isEmpty())
        text += Cli::tr("library: %1\n").arg(report.adapterName);
    text += mastersLine(report) + latencyLine("acquire", report.acquire) + latencyLine("wait", report.wait)
        + latencyLine("release", report.release);
    text += Cli::tr("%1 attempts, %2 refused, %3 timeouts, %4 lost, %5 errors, %6 with unknown outcome\n")
                .arg(counters.attempts)
                .arg(counters.refused)
                .arg(counters.timeouts)
                .arg(counters.lost)
                .arg(counters.errors)
                .arg(counters.indeterminate);
    if (counters.failedAttempts + counters.interruptedAttempts() + counters.unfinishedWaits > 0)
        text += Cli::tr("failed attempts: %1, interrupted attempts: %2, clients still waiting at the end: %3\n")
                    .arg(counters.failedAttempts)
                    .arg(counters.interruptedAttempts())
                    .arg(counters.unfinishedWaits);
    text += Cli::tr("fairness index %1, longest wait %2 ms, seed %3\n")
                .arg(counters.sections > 0 ? QString::number(report.fairness, 'f', 3) : QStringLiteral("-"))
                .arg(milliseconds(report.longestWait))
                .arg(report.config.seed);
    if (report.oracle.staleWritesBlocked > 0)
        text += Cli::tr("fencing blocked %1 stale writes that would otherwise have succeeded\n", nullptr,
            pluralCount(report.oracle.staleWritesBlocked))
                    .arg(report.oracle.staleWritesBlocked);
    for (const LockHabit& habit : report.habits)
        text += Cli::tr("anti-pattern (%1): %2\n  fix: %3\n")
                    .arg(QString::fromLatin1(habit.kind), habit.evidence, habit.fix);
    return text;
}

QString Stress::verdictLines(const StressReport& report)
{
    if (report.verdict() == StressVerdict::Stalled)
        return Cli::tr("STALLED: %1\n").arg(report.stallText());
    if (report.verdict() == StressVerdict::NotTested)
        return Cli::tr("NOT TESTED: no critical section was checked\n");
    if (report.violationCount() == 0)
        return Cli::tr("no violation\n");
    const OracleCounts& oracle = report.oracle;
    const quint64 named = oracle.overlaps + oracle.lostUpdates + oracle.foreignDeletes + oracle.stuckOrphans;
    // The lab does not count the deletions of an adapter.
    const QString deletions = report.config.usesAdapter()
        ? QString()
        : Cli::tr("%1 deletions of another client's lock, ").arg(oracle.foreignDeletes);
    QString text = Cli::tr("VIOLATED: %1 overlaps, %2 lost updates, %3%4 orphans, %5 other violations (%6 in total)\n")
                       .arg(oracle.overlaps)
                       .arg(oracle.lostUpdates)
                       .arg(deletions)
                       .arg(oracle.stuckOrphans)
                       .arg(report.violationCount() - named)
                       .arg(report.violationCount());
    for (size_t i = 0; i < std::min(report.violations.size(), violationsShown); ++i)
        text += violationLine(report.violations[i]);
    for (const QString& line : report.linearizability.counterExample)
        text += QStringLiteral("  ") + line + QLatin1Char('\n');
    return text;
}

/// `5`, `5ms..20ms`
Option::Reader durationRange(DurationRange& place, const DurationRule& rule)
{
    return [&place, rule](const QString& typed) -> Status {
        const QStringList ends = typed.split(QStringLiteral(".."));
        const Result<Milliseconds> least = readDuration(ends.first(), rule);
        const Result<Milliseconds> most = readDuration(ends.last(), rule);
        if (!least || !most || ends.size() > 2 || *most < *least)
            return usage(
                Cli::tr("expected a duration or a range such as 5ms..20ms, up to %1").arg(durationText(rule.most)));
        place = { *least, *most };
        return {};
    };
}

class StressCommand final : public Command {
public:
    StressCommand();
    [[nodiscard]] QString moreHelp() const override;
    [[nodiscard]] Status takeRest(const QStringList& rest) override;
    [[nodiscard]] Status check() override;
    [[nodiscard]] Result<int> run(Session& session) override;

private:
    void addLoad();
    void addLocks();
    void addReports();
    void addAdapter();
    [[nodiscard]] Status settleAdapter();
    [[nodiscard]] Status checkComparison() const;

    StressConfig m_config; ///< without the servers until check()
    QString m_strategy;
    QList<QByteArray> m_compared; ///< strategies; none: one run
    std::optional<int> m_repeats;
    std::optional<Milliseconds> m_duration;
    QString m_outFile;
    QString m_expected;
    bool m_usesAdapter = false;
    bool m_checksAdapter = false;
};

StressCommand::StressCommand()
    : Command({ "stress", CommandGroup::Deployment, Argument::None, "[--adapter -- COMMAND...]",
        Cli::tr("test a locking strategy under load and faults"),
        { { QStringLiteral("lockscope-cli stress --uri sandbox: --strategy lua --duration 5s"),
              Cli::tr("run the test on a temporary, isolated server") },
            { QStringLiteral("lockscope-cli stress --uri sandbox: --compare set-nx,lua --duration 2s --repeats 2"),
                Cli::tr("compare two strategies under the same load") } } })
{
    addLoad();
    addLocks();
    addReports();
    addAdapter();
}

void StressCommand::addAdapter()
{
    add({ "adapter", "", Cli::tr("test your own lock code: each client runs the COMMAND given after --"),
        flag(m_usesAdapter) });
    add({ "check-adapter", "", Cli::tr("run the COMMAND given after -- in a sandbox and check it for protocol errors"),
        flag(m_checksAdapter) });
}

Status StressCommand::takeRest(const QStringList& rest)
{
    if (!rest.join(u' ').isValidUtf16())
        return usage(Cli::tr("the command after -- is not valid UTF-8"));
    m_config.adapter = rest;
    return {};
}

Status StressCommand::settleAdapter()
{
    if (!m_usesAdapter && !m_checksAdapter)
        return m_config.adapter.isEmpty() ? Status()
                                          : usage(Cli::tr("--adapter is required when a command is given after --"));
    if (m_config.adapter.isEmpty())
        return usage(Cli::tr("put -- before the adapter's command: lockscope-cli stress %1 -- %2")
                         .arg(m_checksAdapter ? QStringLiteral("--check-adapter") : QStringLiteral("--adapter"),
                             QStringLiteral("COMMAND [ARGUMENT...]")));
    if (!m_strategy.isEmpty())
        return usage(Cli::tr("--adapter and --strategy cannot be used together; to run both, use --compare"));
    const bool hasRunOptions = !m_compared.isEmpty() || !m_expected.isEmpty() || !m_outFile.isEmpty()
        || !m_config.historyFile.isEmpty() || !m_config.recordingFile.isEmpty();
    if (m_checksAdapter && hasRunOptions)
        return usage(Cli::tr("--check-adapter cannot be used with --compare, --expect, --out, --history or --record"));
    m_config.strategy = adapterStrategyName;
    if (!m_compared.isEmpty() && !m_compared.contains(m_config.strategy))
        m_compared.prepend(m_config.strategy);
    return {};
}

void StressCommand::addLoad()
{
    add({ "clients", "N", Cli::tr("number of virtual clients (default: 16)"), number(m_config.clients) });
    add({ "keys", "N", Cli::tr("number of shared locks (default: 4)"), number(m_config.keys) });
    add({ "hold", "TIME[..TIME]", Cli::tr("how long each client holds a lock (default: 0)"),
        durationRange(m_config.hold, { Milliseconds(1), Milliseconds(0), Milliseconds(86'400'000) }) });
    add({ "duration", "TIME", Cli::tr("stop after this duration (in seconds if no unit is given; default: 10s)"),
        duration(m_duration, { Milliseconds(1000) }) });
    add({ "sections", "N", Cli::tr("stop after this many critical sections"), number(m_config.sections) });
    add({ "rate", "N", Cli::tr("start this many critical sections per second, regardless of latency"),
        rate(m_config.rate) });
    add({ "connections", "N",
        Cli::tr("number of connections; set this equal to --clients to give each client its own connection"),
        number(m_config.connections) });
    add({ "threads", "N", Cli::tr("number of client threads"), number(m_config.threads) });
    add({ "fault", "NAME[:P=V,...]",
        Cli::tr("inject a fault, with optional parameters such as at=5s, for=2s or every=10s; can be specified more "
                "than once"),
        [this](const QString& typed) -> Status {
            const Result<FaultSpec> fault = parseFault(typed.toUtf8());
            if (!fault)
                return fail(fault.error());
            m_config.faults.append(*fault);
            return {};
        },
        true });
    add({ "stop-at-violation", "", Cli::tr("stop at the first violation"), flag(m_config.stopAtViolation) });
    add({ "seed", "N", Cli::tr("random seed; the same seed produces the same schedule"),
        [this](const QString& typed) -> Status {
            m_config.seed = typed.toULongLong();
            return m_config.seed > 0 ? Status() : usage(Cli::tr("expected a whole number of at least 1"));
        } });
}

void StressCommand::addLocks()
{
    QStringList strategies;
    for (const StressChoice& choice : stressStrategies())
        strategies += QString::fromLatin1(choice.name);
    add({ "strategy", "NAME", Cli::tr("locking strategy (default: set-nx)"), oneWord(strategies, m_strategy) });
    add({ "compare", "NAME,...",
        Cli::tr("run several strategies one after another under the same load and compare them"),
        [this](const QString& typed) -> Status {
            for (const QString& name : typed.split(QLatin1Char(','), Qt::SkipEmptyParts))
                m_compared.append(name.trimmed().toUtf8());
            return m_compared.isEmpty() ? usage(Cli::tr("expected at least two strategies: A,B")) : Status();
        } });
    add({ "repeats", "N", Cli::tr("number of runs per strategy for --compare (default: 5)"), number(m_repeats) });
    add({ "ttl", "TIME", Cli::tr("TTL of each lock (default: 10s)"),
        duration(m_config.ttl, { Milliseconds(1), Milliseconds(1) }) });
    add({ "wait", "TIME", Cli::tr("how long a client waits for a lock (default: 10s)"), duration(m_config.wait) });
    add({ "renew", "", Cli::tr("renew the lock at intervals of one third of its TTL"), flag(m_config.renew) });
    add({ "retry", "TIME[..TIME]", Cli::tr("delay between attempts for clients that poll (default: 50ms..250ms)"),
        durationRange(m_config.retry, { Milliseconds(1), Milliseconds(1), Milliseconds(60'000) }) });
    add({ "readers", "PERCENT",
        Cli::tr("percentage of read-only critical sections for the read-write strategy (default: 80)"),
        number(m_config.readers) });
    add({ "permits", "N", Cli::tr("number of concurrent holders for the semaphore strategy (default: 3)"),
        number(m_config.permits) });
}

void StressCommand::addReports()
{
    add({ "out", "FILE", Cli::tr("write the report to FILE.json or FILE.html"), [this](const QString& file) -> Status {
             m_outFile = file;
             const bool isKnown
                 = file.endsWith(QLatin1StringView(".json")) || file.endsWith(QLatin1StringView(".html"));
             return isKnown ? Status() : usage(Cli::tr("expected FILE.json or FILE.html"));
         } });
    add({ "history", "FILE",
        Cli::tr(
            "write every operation to a file, one JSON object per line (or in Jepsen format if the name ends in .edn)"),
        text(m_config.historyFile) });
    add({ "expect", "VERDICT",
        Cli::tr("expected verdict: 'held' (no violations, the default) or 'violated'. The exit code is nonzero if the "
                "actual verdict differs"),
        oneWord({ QStringLiteral("held"), QStringLiteral("violated") }, m_expected) });
    add({ "record", "FILE", Cli::tr("save the run's critical sections as a recording; to open it, run lockscope FILE"),
        text(m_config.recordingFile) });
}

QString StressCommand::moreHelp() const
{
    QString text = QLatin1Char('\n') + Cli::tr("Strategies:") + QLatin1Char('\n');
    const auto line = [&text](const QString& name, const QString& summary) {
        text += QStringLiteral("  ") + name.leftJustified(22) + summary + QLatin1Char('\n');
    };
    for (const StressChoice& choice : stressStrategies()) {
        line(QString::fromLatin1(choice.name), choice.summary);
        line({}, Cli::tr("guarantees: %1").arg(choice.promises));
        line({}, Cli::tr("does not: %1").arg(choice.doesNot));
    }
    text += QLatin1Char('\n') + Cli::tr("Faults:") + QLatin1Char('\n');
    for (const StressChoice& choice : stressFaults()) {
        line(QString::fromLatin1(choice.name), choice.summary);
        if (choice.needsSandbox)
            line({}, Cli::tr("requires --uri sandbox:"));
    }
    return text;
}

Status StressCommand::checkComparison() const
{
    if (m_compared.isEmpty())
        return m_repeats ? usage(Cli::tr("--repeats requires --compare")) : Status();
    const QString other = !m_strategy.isEmpty() ? QStringLiteral("strategy")
        : !m_config.historyFile.isEmpty()       ? QStringLiteral("history")
        : !m_config.recordingFile.isEmpty()     ? QStringLiteral("record")
                                                : QString();
    if (!other.isEmpty())
        return usage(Cli::tr("--compare and --%1 cannot be used together").arg(other));
    if (m_outFile.endsWith(QLatin1StringView(".html")))
        return usage(Cli::tr("a comparison can be saved only as JSON: --out FILE.json"));
    return {};
}

Status StressCommand::check()
{
    if (const Status adapter = settleAdapter(); !adapter)
        return adapter;
    if (const Status comparison = checkComparison(); !comparison)
        return comparison;
    const DeploymentOptions& deployment = invocation().deployment;
    if (!m_strategy.isEmpty())
        m_config.strategy = m_strategy.toUtf8();
    // With a number of sections the time is only what it may take at the most.
    m_config.duration = m_duration.value_or(Milliseconds(m_config.sections > 0 ? 600'000 : 10'000));
    m_config.timeout = deployment.timeout;
    m_config.readOnly = deployment.readOnly;
    m_config.servers = deployment.specs;
    if (m_checksAdapter && !m_config.isSandbox()) {
        ConnectionSpec sandbox;
        sandbox.topology = Topology::Sandbox;
        m_config.servers = { sandbox };
    }
    m_config.production = deployment.environment == Environment::Production && !m_config.isSandbox();
    return m_compared.isEmpty() ? checkConfig(m_config) : checkPlan({ m_config, m_compared, m_repeats.value_or(5) });
}

Result<int> StressCommand::run(Session& session)
{
    if (m_checksAdapter)
        return runAdapterCheck(session, m_config);
    std::optional<StressVerdict> expected;
    if (!m_expected.isEmpty())
        expected = m_expected == u"violated" ? StressVerdict::Violated : StressVerdict::Held;
    m_config.servers = invocation().deployment.specs; // with a password that was asked for
    if (!m_compared.isEmpty())
        return runComparison(session, { m_config, m_compared, m_repeats.value_or(5) }, m_outFile, expected);
    const Result<std::unique_ptr<StressRun>> run = StressRun::create(m_config);
    if (!run)
        return fail(run.error());
    return Stress(session, **run, m_outFile).run(expected);
}

} // namespace

CommandPointer makeStressCommand() { return std::make_unique<StressCommand>(); }

} // namespace lockscope::cli
