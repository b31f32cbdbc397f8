// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/plural.h"
#include "doctor/checks/checks.h"
#include "doctor/doctortext.h"

#include <algorithm>
#include <map>

namespace lockscope {

namespace {

constexpr auto slowRoundTrip = 100ms;
constexpr qint64 slowScriptUs = 100'000;
constexpr qint64 longStallMs = 500;
constexpr auto slowlogLength = "64";

QString millisecondsText(SteadyTime::duration duration)
{
    return QString::number(std::chrono::duration<double, std::milli>(duration).count(), 'f', 2);
}

/// Scripts in the slow log; what they were called with is not looked at: it may hold tokens.
struct SlowScripts {
    int entries = 0; ///< of the slow log
    int scripts = 0;
    qint64 worstUs = 0;
};

bool isScript(QByteArray command)
{
    command = command.toLower();
    return command.startsWith("eval") || command.startsWith("fcall");
}

SlowScripts slowScriptsOf(const KeptReply& log)
{
    SlowScripts slow;
    for (const KeptReply& entry : log.items) {
        ++slow.entries;
        if (!isScript(entry.at(3).at(0).bytes))
            continue;
        ++slow.scripts;
        slow.worstUs = std::max(slow.worstUs, entry.at(2).toInteger());
    }
    return slow;
}

struct SlowCommand {
    QByteArray name;
    int count = 0;
    qint64 worstUs = 0;
};

/// Commands of other clients in the slow log, except scripts; the slowest first. Arguments may hold tokens and are
/// ignored.
std::vector<SlowCommand> slowCommandsOf(const KeptReply& log)
{
    std::map<QByteArray, SlowCommand> byName;
    for (const KeptReply& entry : log.items) {
        const QByteArray name = entry.at(3).at(0).bytes.toUpper();
        if (isScript(name) || entry.at(5).bytes.startsWith("lockscope"))
            continue;
        SlowCommand& command = byName[name];
        command = { name, command.count + 1, std::max(command.worstUs, entry.at(2).toInteger()) };
    }
    std::vector<SlowCommand> commands;
    for (const auto& [name, command] : byName)
        commands.push_back(command);
    std::ranges::stable_sort(commands, std::greater(), &SlowCommand::worstUs);
    return commands;
}

void judgeSlowCommands(const std::vector<SlowCommand>& commands, FindingList& findings)
{
    constexpr size_t mostNamed = 5;
    if (commands.empty())
        return;
    QStringList parts;
    for (size_t i = 0; i < std::min(commands.size(), mostNamed); ++i)
        parts += DoctorText::tr("%1 (slow calls: %2; slowest: %3 ms)")
                     .arg(serverText(commands[i].name), QString::number(commands[i].count),
                         QString::number(double(commands[i].worstUs) / 1000, 'f', 1));
    Finding& finding = findings.add(commands.front().worstUs > slowScriptUs ? Severity::Warning : Severity::Info,
        DoctorText::tr("Slow commands were found in the slow log"), parts.join(QStringLiteral(", ")));
    finding.why
        = DoctorText::tr("The server runs one command at a time, so a slow command delays every lock operation.");
    finding.mend = DoctorText::tr("Find the client in the slow log. Replace KEYS with SCAN, and read or delete large "
                                  "values in batches.");
    finding.commands = { QStringLiteral("SLOWLOG GET 64") };
}

/// How long an operation on a lock takes, and what has held up the server.
class LatencyCheck final : public Check {
public:
    [[nodiscard]] QByteArray name() const override { return "latency"; }
    [[nodiscard]] QList<Words> needs(const NodeAnswers& /*node*/) const override
    {
        return { slowlog(), latest(), settingCommand("slowlog-log-slower-than"),
            settingCommand("latency-monitor-threshold") };
    }
    void judge(const NodeAnswers& node, FindingList findings) const override
    {
        judgeRoundTrip(node, findings);
        if (const Result<KeptReply>& log = node.answer(slowlog()); log)
            judgeScripts(node, slowScriptsOf(*log), findings);
        else
            findings.addUnreadable(DoctorText::tr("Slow scripts"), { "SLOWLOG", "GET" }, log.error());
        if (const Result<KeptReply>& log = node.answer(slowlog()); log)
            judgeSlowCommands(slowCommandsOf(*log), findings);
        if (const Result<KeptReply>& events = node.answer(latest()); events)
            judgeStalls(node, *events, findings);
        else
            findings.addUnreadable(DoctorText::tr("Server stalls"), latest(), events.error());
    }

private:
    static Words slowlog() { return { "SLOWLOG", "GET", slowlogLength }; }
    static Words latest() { return { "LATENCY", "LATEST" }; }
    static void judgeRoundTrip(const NodeAnswers& node, FindingList& findings)
    {
        if (node.roundTrips.empty())
            return;
        std::vector<SteadyTime::duration> sorted = node.roundTrips;
        std::sort(sorted.begin(), sorted.end());
        const SteadyTime::duration median = sorted[sorted.size() / 2];
        const bool isSlow = median > slowRoundTrip;
        Finding& finding = findings.add(isSlow ? Severity::Warning : Severity::Ok,
            isSlow ? DoctorText::tr("Server latency is high") : DoctorText::tr("Server latency is low"),
            DoctorText::tr("latency of %1 PINGs: minimum %2 ms, median %3 ms, maximum %4 ms")
                .arg(sorted.size())
                .arg(millisecondsText(sorted.front()), millisecondsText(median), millisecondsText(sorted.back())));
        if (!isSlow)
            return;
        finding.why = DoctorText::tr("High latency leaves the holder less time to use a lock. A lock with a short TTL "
                                     "may expire before the client learns that it has acquired the lock.");
        finding.mend = DoctorText::tr("Check server and network load, and keep TTLs well above the latency.");
    }
    static void judgeScripts(const NodeAnswers& node, const SlowScripts& slow, FindingList& findings)
    {
        const std::optional<QByteArray> threshold = node.setting("slowlog-log-slower-than").value;
        if (threshold && threshold->startsWith('-')) {
            Finding& finding = findings.add(Severity::Info, DoctorText::tr("Slow scripts are not logged"),
                QStringLiteral("slowlog-log-slower-than ") + serverText(*threshold));
            finding.why = DoctorText::tr("A running script blocks all other commands, including lock operations.");
            finding.mend = DoctorText::tr("Configure the slow log to record commands that take longer than 10 ms.");
            finding.commands = { QStringLiteral("CONFIG SET slowlog-log-slower-than 10000") };
            return;
        }
        const bool isSlow = slow.worstUs > slowScriptUs;
        Finding& finding = findings.add(isSlow ? Severity::Warning
                : slow.scripts > 0             ? Severity::Info
                                               : Severity::Ok,
            slow.scripts > 0 ? DoctorText::tr("The slow log contains scripts")
                             : DoctorText::tr("The slow log contains no scripts"),
            slow.scripts > 0
                ? DoctorText::tr("scripts account for %1 of the %2 most recent entries; the slowest took %3 ms",
                    nullptr, pluralCount(slow.entries))
                      .arg(slow.scripts)
                      .arg(slow.entries)
                      .arg(QString::number(double(slow.worstUs) / 1000, 'f', 1))
                : DoctorText::tr("%1 entries", nullptr, pluralCount(slow.entries)).arg(slow.entries));
        if (slow.scripts == 0)
            return;
        finding.why = DoctorText::tr("A running script blocks all other commands, including lock operations.");
        finding.mend = DoctorText::tr("Find the script and split it into smaller steps.");
        finding.commands = { QStringLiteral("SLOWLOG GET 64") };
    }
    /// The monitor is off unless somebody has switched it on.
    static void judgeSilence(const ServerSetting& threshold, FindingList& findings)
    {
        if (!threshold.value) {
            findings.addUnreadable(DoctorText::tr("Server stalls"), settingCommand("latency-monitor-threshold"),
                threshold.error.value_or(makeError(ErrorKind::NotSupported)));
        } else if (*threshold.value != "0") {
            findings.add(Severity::Ok, DoctorText::tr("No stalls were recorded"), QStringLiteral("LATENCY LATEST"));
        } else {
            Finding& finding = findings.add(Severity::Info, DoctorText::tr("Stall monitoring is disabled"),
                QStringLiteral("latency-monitor-threshold 0"));
            finding.why = DoctorText::tr("TTLs keep counting down while the server is stalled. Renewals arrive late, "
                                         "and locks expire while still in use.");
            finding.mend = DoctorText::tr("Enable monitoring of stalls longer than 100 ms.");
            finding.commands = { QStringLiteral("CONFIG SET latency-monitor-threshold 100") };
        }
    }
    static void judgeStalls(const NodeAnswers& node, const KeptReply& events, FindingList& findings)
    {
        qint64 worst = 0;
        QByteArray worstEvent;
        for (const KeptReply& event : events.items) {
            if (event.at(3).toInteger() > worst) {
                worst = event.at(3).toInteger();
                worstEvent = event.at(0).bytes;
            }
        }
        if (events.items.empty())
            return judgeSilence(node.setting("latency-monitor-threshold"), findings);
        Finding& finding = findings.add(worst > longStallMs ? Severity::Warning : Severity::Info,
            DoctorText::tr("The server has experienced stalls"),
            DoctorText::tr("LATENCY LATEST: up to %1 ms (event: %2)").arg(worst).arg(serverText(worstEvent)));
        finding.why = DoctorText::tr("TTLs keep counting down while the server is stalled. Renewals arrive late, and "
                                     "locks expire while still in use.");
        finding.mend
            = DoctorText::tr("Investigate the cause of the stalls, and use TTLs that exceed the longest stall.");
        finding.commands = { QStringLiteral("LATENCY DOCTOR") };
    }
};

} // namespace

std::unique_ptr<Check> makeLatencyCheck() { return std::make_unique<LatencyCheck>(); }

} // namespace lockscope
