// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/config/typedbytes.h"
#include "base/durationtext.h"
#include "base/files/savefile.h"
#include "cli/commands/adaptercheck.h"
#include "cli/commands/commands.h"
#include "cli/commands/comparison.h"
#include "cli/commands/lockobservation.h"
#include "cli/commands/stressjob.h"
#include "cli/commands/stressprogramjob.h"
#include "cli/options/unitoptions.h"
#include "cli/output/texttable.h"
#include "cli/session/session.h"
#include "lab/like/stresslike.h"
#include "lab/report/stressjunit.h"
#include "lab/stressrun.h"

#include <QSet>

#include <algorithm>

namespace lockscope::cli {

namespace {

Error savedProductionRefusal(const Invocation& invocation)
{
    return makeError(ErrorKind::NotSupported,
        Cli::tr("this server is saved as the production connection '%1', so stress tests are not allowed. Use --uri "
                "sandbox: instead, or --environment staging if the server is not in production")
            .arg(invocation.savedProduction));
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
    /// Like Command::add(), but remembers whether the option was given.
    void add(Option option);
    /// The first of these options that was given; empty if none was.
    [[nodiscard]] QString firstGiven(std::initializer_list<const char*> names) const;
    void addGeneral();
    void addStrategies();
    void addLoad();
    void addLocks();
    void addReports();
    void addProgram();
    void addAdapter();
    void addLike();
    [[nodiscard]] Status selectProgramSandbox();
    [[nodiscard]] Status settleProgram();
    [[nodiscard]] Status settleAdapter();
    [[nodiscard]] Status checkComparison() const;
    [[nodiscard]] Status checkLike() const;
    void noteDefaultSandbox();
    [[nodiscard]] Result<int> runLab(Session& session);
    [[nodiscard]] Result<int> runLike(Session& session);

    StressConfig m_config; ///< without the servers until check()
    ProgramConfig m_program;
    QString m_strategy;
    QList<QByteArray> m_compared; ///< strategies; none: one run
    std::optional<int> m_repeats;
    std::optional<Milliseconds> m_duration;
    std::optional<QByteArray> m_like;
    Milliseconds m_observation { 20'000 };
    StressOutputs m_outputs;
    QString m_expected;
    QString m_section; ///< of the options that add() receives next
    QSet<QByteArray> m_given;
    bool m_skipsChecks = false;
    bool m_usesAdapter = false;
    bool m_checksAdapter = false;
};

StressCommand::StressCommand()
    : Command({ "stress", CommandGroup::Deployment, Argument::None, "[--program|--adapter -- COMMAND...]",
        Cli::tr("check a lock for mistakes, and test it under load"),
        { { QStringLiteral("lockscope-cli stress --work exported --program -- ./export.sh"),
              Cli::tr("test the lock of a job that prints \"exported\" when it does its work") },
            { QStringLiteral("lockscope-cli stress --uri sandbox: --strategy lua --duration 5s"),
                Cli::tr("run the test on a temporary, isolated server") },
            { QStringLiteral("lockscope-cli stress --uri sandbox: --compare set-nx,lua --duration 2s --repeats 2"),
                Cli::tr("compare two strategies under the same load") } } })
{
    invocation().typed.defaultsToSandbox = true;
    addGeneral();

    m_section = Cli::tr("Test an unmodified program");
    addProgram();
    m_section = Cli::tr("Test a lock library through an adapter");
    addAdapter();
    m_section = Cli::tr("Test or compare built-in strategies");
    addStrategies();
    m_section = Cli::tr("Find a TTL for a lock that is in use");
    addLike();

    m_section = Cli::tr("Load and results (not with --program)");
    addLoad();
    addLocks();
    addReports();
}

void StressCommand::add(Option option)
{
    option.read = [this, name = option.name, read = std::move(option.read)](const QString& typed) {
        m_given.insert(name);
        return read(typed);
    };
    option.section = m_section;
    Command::add(std::move(option));
}

QString StressCommand::firstGiven(std::initializer_list<const char*> names) const
{
    const auto* const given = std::ranges::find_if(names, [this](const char* name) { return m_given.contains(name); });
    return given == names.end() ? QString() : QString::fromLatin1(*given);
}

void StressCommand::addGeneral()
{
    add({ "yes", "", Cli::tr("do not ask for confirmation"), flag(invocation().yes) });
    add({ "duration", "TIME",
        Cli::tr("stop after this duration (in seconds if no unit is given; default: 10s, or up to 2m until each "
                "one-time fault has played out); with --program, end each run this long after its first Redis command, "
                "or after its trigger"),
        duration(m_duration, { Milliseconds(1000) }) });
    add({ "out", "FILE", Cli::tr("write the report to FILE.json or FILE.html"), [this](const QString& file) -> Status {
             m_outputs.reportFile = file;
             const bool isKnown
                 = file.endsWith(QLatin1StringView(".json")) || file.endsWith(QLatin1StringView(".html"));
             return isKnown ? Status() : usage(Cli::tr("expected FILE.json or FILE.html"));
         } });
    add({ "junit", "FILE", Cli::tr("write the results of the checks and the load to FILE as JUnit XML"),
        text(m_outputs.junitFile) });
    add({ "fail-on-findings", "",
        Cli::tr("exit with code 4 if any check fails, and with code 5 after a remark or an anti-pattern"),
        flag(m_outputs.expectation.failsOnFindings) });
}

void StressCommand::addProgram()
{
    add({ "program", "",
        Cli::tr("run the unmodified COMMAND given after -- many times on a private server, and test its locks; the "
                "address is in $REDIS_URL and replaces {url}"),
        [this](const QString&) { return selectProgramSandbox(); } });
    add({ "trigger", "COMMAND", Cli::tr("with --program, run this shell command to give each run a request or a job"),
        text(m_program.trigger) });
    add({ "work", "REGEX",
        Cli::tr("with --program, a printed line that matches this pattern shows that the protected work was done"),
        text(m_program.work) });
    add({ "redis-port", "PORT",
        Cli::tr("with --program, the loopback port of the private server (default: any free port)"),
        number(m_program.redisPort, 1, 65535) });
    add({ "ignore", "GLOB",
        Cli::tr("with --program, never test keys that match this pattern; can be specified more than once; --match "
                "selects keys instead"),
        [this](const QString& glob) -> Status {
            m_program.ignores.append(patternOfTyped(argumentBytes(glob)));
            return {};
        },
        true });
}

/// Precedes the lookup of servers, which would read $LOCKSCOPE_URI, or run kubectl or a password command.
Status StressCommand::selectProgramSandbox()
{
    TypedTargets& typed = invocation().typed;
    const QStringList sandbox { QStringLiteral("sandbox:") };
    if (typed.connection || typed.kube || typed.kubeSecret || (!typed.uris.isEmpty() && typed.uris != sandbox))
        return usage(
            Cli::tr("a program is always tested on one private server; remove --uri, --connection and --kube"));
    typed.uris = sandbox;
    return {};
}

Status StressCommand::settleProgram()
{
    const QByteArrayList allowed { "program", "trigger", "work", "redis-port", "ignore", "yes", "duration", "out",
        "junit", "fail-on-findings" };
    for (const Option& option : options()) {
        if (m_given.contains(option.name) && !allowed.contains(option.name))
            return usage(Cli::tr("--program and --%1 cannot be used together").arg(QLatin1StringView(option.name)));
    }
    if (m_config.adapter.isEmpty())
        return usage(
            Cli::tr("put -- before the program's command: lockscope-cli stress --program -- COMMAND [ARGUMENT...]"));
    if (m_given.contains("trigger") && m_program.trigger.trimmed().isEmpty())
        return usage(Cli::tr("--trigger needs a command"));
    if (m_given.contains("work") && m_program.work.isEmpty())
        return usage(Cli::tr("--work needs a pattern"));

    const DeploymentOptions& deployment = invocation().deployment;
    if (deployment.readOnly)
        return fail(ErrorKind::ReadOnly, name());
    m_program.command = m_config.adapter;
    m_program.duration = m_duration;
    m_program.matches = deployment.watch.matches;
    m_program.production = deployment.environment == Environment::Production;
    return checkProgramConfig(m_program);
}

void StressCommand::addAdapter()
{
    add({ "adapter", "", Cli::tr("test your own lock code: each client runs the COMMAND given after --"),
        flag(m_usesAdapter) });
    add({ "check-adapter", "",
        Cli::tr("run the COMMAND given after -- in a sandbox and check it for protocol errors; writes no files"),
        flag(m_checksAdapter) });
}

void StressCommand::addLike()
{
    add({ "like", "KEY",
        Cli::tr("observe this lock's group without writing, test its TTL and hold times on a sandbox, and propose a "
                "TTL; replaces --ttl, --hold and --renew"),
        [this, readKey = bytes(m_like)](const QString& typed) {
            invocation().typed.defaultsToSandbox = false; // the server is only read
            return readKey(typed);
        } });
    add({ "observe", "TIME", Cli::tr("longest observation time for --like (default: 20s)"),
        duration(m_observation, { Milliseconds(1000), Milliseconds(1000), Milliseconds(86'400'000) }) });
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
        return m_config.adapter.isEmpty()
            ? Status()
            : usage(Cli::tr("--program or --adapter is required when a command is given after --"));
    if (m_config.adapter.isEmpty())
        return usage(Cli::tr("put -- before the adapter's command: lockscope-cli stress %1 -- %2")
                         .arg(m_checksAdapter ? QStringLiteral("--check-adapter") : QStringLiteral("--adapter"),
                             QStringLiteral("COMMAND [ARGUMENT...]")));
    if (!m_strategy.isEmpty())
        return usage(Cli::tr("--adapter and --strategy cannot be used together; to run both, use --compare"));
    const QString runOption = firstGiven({ "compare", "expect", "out", "junit", "history", "record" });
    if (m_checksAdapter && !runOption.isEmpty())
        return usage(Cli::tr("--check-adapter and --%1 cannot be used together").arg(runOption));
    m_config.strategy = adapterStrategyName;
    if (!m_compared.isEmpty() && !m_compared.contains(m_config.strategy))
        m_compared.prepend(m_config.strategy);
    return {};
}

void StressCommand::addLoad()
{
    add({ "clients", "N", Cli::tr("number of virtual clients (default: 16)"), number(m_config.clients) });
    add({ "keys", "N", Cli::tr("number of shared locks (default: 4)"), number(m_config.keys) });
    add({ "hold", "TIME[..TIME]", Cli::tr("how long each client holds a lock (default: 1ms..5ms)"),
        durationRange(m_config.hold, { Milliseconds(1), Milliseconds(0), Milliseconds(86'400'000) }) });
    add({ "sections", "N", Cli::tr("stop after this many critical sections"), number(m_config.sections) });
    add({ "rate", "N", Cli::tr("start this many critical sections per second, regardless of latency"),
        rate(m_config.rate) });
    add({ "connections", "N",
        Cli::tr("number of connections; set this equal to --clients to give each client its own connection; not with "
                "--adapter"),
        number(m_config.connections) });
    add({ "threads", "N", Cli::tr("number of client threads; not with --adapter"), number(m_config.threads) });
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

void StressCommand::addStrategies()
{
    QStringList strategies;
    for (const StressChoice& choice : stressStrategies())
        strategies += QString::fromLatin1(choice.name);
    add({ "strategy", "NAME", Cli::tr("locking strategy (default: set-nx)"), oneWord(strategies, m_strategy) });
    add({ "compare", "NAME,...",
        Cli::tr("run several strategies, and any adapter, one after another under the same load and compare them"),
        [this](const QString& typed) -> Status {
            for (const QString& name : typed.split(QLatin1Char(','), Qt::SkipEmptyParts))
                m_compared.append(name.trimmed().toUtf8());
            return m_compared.isEmpty() ? usage(Cli::tr("expected at least two strategies: A,B")) : Status();
        } });
    add({ "repeats", "N", Cli::tr("number of runs per strategy for --compare (default: 5)"), number(m_repeats) });
    add({ "readers", "PERCENT",
        Cli::tr("percentage of read-only critical sections for the read-write strategy (default: 80)"),
        number(m_config.readers) });
    add({ "permits", "N", Cli::tr("number of concurrent holders for the semaphore strategy (default: 3)"),
        number(m_config.permits) });
}

void StressCommand::addLocks()
{
    add(ttlOption(invocation(), m_config.ttl, Cli::tr("TTL of each lock (default: 10s)"), TtlWarning::None));
    add(waitOption(invocation(), m_config.wait, Cli::tr("how long a client waits for a lock (default: 10s)")));
    add({ "renew", "", Cli::tr("renew the lock at intervals of one third of its TTL"), flag(m_config.renew) });
    add({ "retry", "TIME[..TIME]", Cli::tr("delay between attempts for clients that poll (default: 50ms..250ms)"),
        durationRange(m_config.retry, { Milliseconds(1), Milliseconds(1), Milliseconds(60'000) }) });
}

void StressCommand::addReports()
{
    add({ "no-checks", "", Cli::tr("run only the load, without checking the lock's properties first"),
        flag(m_skipsChecks) });
    add({ "history", "FILE",
        Cli::tr("write every operation to a file, one JSON object per line (or in Jepsen format if the name ends in "
                ".edn); not with --compare"),
        text(m_config.historyFile) });
    add({ "expect", "VERDICT",
        Cli::tr("exit with code 0 only for this verdict: 'held' (no violations, and every fault was injected) or "
                "'violated'"),
        oneWord({ QStringLiteral("held"), QStringLiteral("violated") }, m_expected) });
    add({ "record", "FILE",
        Cli::tr("save the run's critical sections as a recording; to open it, run lockscope FILE; not with --compare"),
        text(m_config.recordingFile) });
}

QString StressCommand::moreHelp() const
{
    QString text = QLatin1Char('\n') + Cli::tr("Strategies:") + QLatin1Char('\n');
    const auto line = [&text](const QString& name, const QString& summary) {
        text += hangingLines(QStringLiteral("  ") + name, summary, 24, 80);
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
    const QString other = firstGiven({ "strategy", "history", "record" });
    if (!other.isEmpty())
        return usage(Cli::tr("--compare and --%1 cannot be used together").arg(other));
    if (m_outputs.reportFile.endsWith(QLatin1StringView(".html")))
        return usage(Cli::tr("a comparison can be saved only as JSON: --out FILE.json"));
    return {};
}

Status StressCommand::checkLike() const
{
    if (!m_like)
        return m_given.contains("observe") ? usage(Cli::tr("--observe requires --like")) : Status();
    if (m_like->isEmpty())
        return usage(Cli::tr("--like requires the key of a lock"));

    const QString other
        = firstGiven({ "strategy", "ttl", "hold", "renew", "permits", "compare", "adapter", "check-adapter" });
    return other.isEmpty() ? Status() : usage(Cli::tr("--like and --%1 cannot be used together").arg(other));
}

void StressCommand::noteDefaultSandbox()
{
    const TypedTargets& typed = invocation().typed;
    if (typed.uris.isEmpty() && !typed.kube && !typed.connection && !m_like && !m_checksAdapter)
        invocation().notes += Cli::tr("the test runs on a sandbox. To send the load to your own server, name it with "
                                      "--uri or --connection; $LOCKSCOPE_URI is not used");
}

Status StressCommand::check()
{
    if (m_given.contains("program"))
        return settleProgram();
    for (const char* option : { "ignore", "trigger", "work", "redis-port" }) {
        if (m_given.contains(option))
            return usage(Cli::tr("--%1 requires --program").arg(QLatin1StringView(option)));
    }
    if (const Status like = checkLike(); !like)
        return like;
    if (const Status adapter = settleAdapter(); !adapter)
        return adapter;
    if (const Status comparison = checkComparison(); !comparison)
        return comparison;
    const DeploymentOptions& deployment = invocation().deployment;
    if (!m_strategy.isEmpty())
        m_config.strategy = m_strategy.toUtf8();
    m_config.duration = m_duration.value_or(defaultStressDuration(m_config.sections));
    m_config.waitsForFaults = !m_duration && m_config.sections == 0;
    m_config.runsChecks = !m_skipsChecks;
    m_config.timeout = deployment.timeout;
    m_config.readOnly = deployment.readOnly && !m_like;
    m_config.servers = deployment.specs;
    if (m_like || (m_checksAdapter && !m_config.isSandbox())) {
        ConnectionSpec sandbox;
        sandbox.topology = Topology::Sandbox;
        m_config.servers = { sandbox };
    }
    noteDefaultSandbox();
    invocation().mayWrite = !m_config.isSandbox();
    m_config.production = deployment.environment == Environment::Production && !m_config.isSandbox();
    if (m_config.production && !invocation().savedProduction.isEmpty())
        return fail(savedProductionRefusal(invocation()));

    if (!m_expected.isEmpty())
        m_outputs.expectation.verdict = m_expected == u"violated" ? StressVerdict::Violated : StressVerdict::Held;
    m_outputs.expectation.isComparison = !m_compared.isEmpty();
    m_outputs.expectation.isOwnExperiment
        = !firstGiven({ "hold", "fault", "duration", "sections", "expect", "compare" }).isEmpty();
    return m_compared.isEmpty() ? checkConfig(m_config) : checkPlan({ m_config, m_compared, m_repeats.value_or(5) });
}

Result<int> StressCommand::run(Session& session)
{
    // The masters behind a Sentinel or a cluster were still unknown in check().
    if (!invocation().savedProduction.isEmpty() && !m_config.isSandbox())
        return fail(savedProductionRefusal(invocation()));

    if (m_given.contains("program"))
        return runProgramJob(session, m_program, m_outputs);
    if (m_checksAdapter)
        return runAdapterCheck(session, m_config);
    if (m_outputs.junitFile.isEmpty())
        return runLab(session);

    if (const Status possible = canSaveFile(m_outputs.junitFile); !possible)
        return fail(possible.error());
    Result<int> code = runLab(session);
    if (!code) // the run's own error matters more than a failure to save it
        std::ignore = saveFile(m_outputs.junitFile, stressErrorToJUnit(m_config, code.error()));
    return code;
}

Result<int> StressCommand::runLike(Session& session)
{
    const Result<LockTimings> timings = observeLockTimings(session, *m_like, m_observation);
    if (!timings)
        return fail(timings.error());
    const LikePlan plan = planLike(*timings);

    StressConfig config = m_config;
    config.servers = plan.load.servers;
    config.strategy = plan.load.strategy;
    config.ttl = plan.load.ttl;
    config.hold = plan.load.hold;
    config.renew = plan.load.renew;
    config.permits = plan.load.permits;
    config.runsChecks = plan.load.runsChecks;

    const auto takeUnlessGiven = [&](auto member, std::initializer_list<const char*> options) {
        if (firstGiven(options).isEmpty())
            config.*member = plan.load.*member;
    };
    takeUnlessGiven(&StressConfig::clients, { "clients" });
    takeUnlessGiven(&StressConfig::keys, { "keys" });
    takeUnlessGiven(&StressConfig::retry, { "retry" });
    takeUnlessGiven(&StressConfig::duration, { "duration", "sections" });
    return runStressJob(session, config, m_outputs, &plan);
}

Result<int> StressCommand::runLab(Session& session)
{
    if (m_like)
        return runLike(session);

    m_config.servers = invocation().deployment.specs; // with a password that was asked for
    if (!m_compared.isEmpty())
        return runComparison(session, { m_config, m_compared, m_repeats.value_or(5) }, m_outputs);
    return runStressJob(session, m_config, m_outputs);
}

} // namespace

CommandPointer makeStressCommand() { return std::make_unique<StressCommand>(); }

} // namespace lockscope::cli
