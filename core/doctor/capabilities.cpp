// SPDX-License-Identifier: GPL-3.0-or-later
#include "doctor/capabilities.h"

#include "doctor/check.h"
#include "doctor/doctortext.h"
#include "doctor/rights.h"
#include "operations/inspect/rightsneeded.h"
#include "watch/listening/notifyflags.h"

namespace lockscope {

namespace {

Words commandInfo() { return { "COMMAND", "INFO", "eval", "publish", "dump", "restore", "set", "monitor", "object" }; }
Words trackingCommand() { return { "CLIENT", "TRACKING", "OFF" }; }
Words clientListCommand() { return { "CLIENT", "LIST", "TYPE", "master" }; } // never long
Words scanCommand() { return { "SCAN", "0", "COUNT", "1" }; }
Words publishCommand() { return { "PUBLISH", "lockscope-doctor", "m" }; }
Words invalidationsCommand() { return { "SUBSCRIBE", "__redis__:invalidate" }; }
Words dumpCommand(const NodeAnswers& node) { return { "DUMP", keyOf(node) }; }
Words restoreCommand(const NodeAnswers& node) { return { "RESTORE", keyOf(node), "1", "v" }; }
Words setCommand(const NodeAnswers& node) { return { "SET", keyOf(node), "v", "NX", "PX", "1" }; }
Words monitorCommand() { return { "MONITOR" }; }
Words idleTimeCommand(const NodeAnswers& node) { return { "OBJECT", "IDLETIME", keyOf(node) }; }
Words configSetCommand() { return { "CONFIG", "SET", "notify-keyspace-events", "" }; }

struct CapabilityVerdict {
    CapabilityState state = CapabilityState::Unknown;
    QString reason;
};

/// Of a command that was sent.
CapabilityVerdict tried(const NodeAnswers& node, const Words& command)
{
    const Result<KeptReply>& answer = node.answer(command);
    if (answer)
        return { CapabilityState::Available, {} };
    switch (answer.error().kind) {
    case ErrorKind::Permission:
    case ErrorKind::Server:
    case ErrorKind::NotSupported:
        return { CapabilityState::Missing, refusalText(answer.error()) };
    default:
        return { CapabilityState::Unknown, refusalText(answer.error()) };
    }
}

/// Of a command that is not sent, for it would change something: by what the server says of it.
CapabilityVerdict judged(const NodeAnswers& node, const Words& command)
{
    const Result<KeptReply>& dry = node.answer(dryRun(node, command));
    if (dry && dry->bytes == "OK")
        return { CapabilityState::Available, {} };
    if (dry)
        return { CapabilityState::Missing, serverText(dry->bytes) };
    const Words asked = commandInfo();
    const qsizetype index = asked.indexOf(command.first().toLower());
    if (const Result<KeptReply>& info = node.answer(asked); info && index >= 2) {
        if (info->at(size_t(index - 2)).items.empty())
            return { CapabilityState::Missing, DoctorText::tr("the server does not support this command") };
        // Servers without users let everybody do what they have.
        if (const Result<KeptReply>& who = node.answer(whoAmICommand()); !who && who.error().kind == ErrorKind::Server)
            return { CapabilityState::Available, {} };
    }
    return { CapabilityState::Unknown,
        DoctorText::tr("this permission cannot be checked in advance: ACL DRYRUN is not available (%1)")
            .arg(refusalText(dry.error())) };
}

/// The messages of the libraries that are here, each on a channel of its own.
QList<Words> wakeUpCommands(const NodeAnswers& node)
{
    QList<Words> commands = operatorCommands(node);
    commands.removeIf([](const Words& command) { return command.first() != "PUBLISH"; });
    return commands;
}

CapabilityVerdict publishingOf(const NodeAnswers& node)
{
    CapabilityVerdict verdict = judged(node, publishCommand());
    // Of this channel nobody needs anything.
    const Result<KeptReply>& dry = node.answer(dryRun(node, publishCommand()));
    if (dry && rightMissing(publishCommand(), dry->bytes).startsWith(QLatin1Char('&')))
        verdict = { CapabilityState::Available, {} };
    for (const Words& command : wakeUpCommands(node)) {
        if (verdict.state == CapabilityState::Available)
            verdict = judged(node, command);
    }
    return verdict;
}

/// What a user may not subscribe to is as good as not there. Only a clear no counts: most servers let everybody listen.
CapabilityVerdict ifHeard(const NodeAnswers& node, const CapabilityVerdict& verdict, const Words& subscription)
{
    const Result<KeptReply>& dry = node.answer(dryRun(node, subscription));
    const bool isDenied = dry && dry->bytes != "OK";
    return isDenied && verdict.state == CapabilityState::Available
        ? CapabilityVerdict { CapabilityState::Missing, serverText(dry->bytes) }
        : verdict;
}

CapabilityVerdict notificationsOf(const NodeAnswers& node)
{
    const ServerSetting flags = node.setting("notify-keyspace-events");
    if (!flags.value)
        return { CapabilityState::Unknown,
            flags.error ? refusalText(*flags.error) : DoctorText::tr("the server does not support this setting") };
    const QByteArray needed = withChannels(chooseChannels(node.scope().matches, *flags.value),
        neededNotifyClasses(*node.scope().registry, node.scope().families));
    const QByteArray missing = missingNotifyClasses(needed, *flags.value);
    if (missing.isEmpty())
        return ifHeard(node, { CapabilityState::Available, {} }, subscribeCommand(node));
    return { CapabilityState::Missing,
        DoctorText::tr("notify-keyspace-events \"%1\" lacks the flags %2")
            .arg(serverText(*flags.value), QString::fromLatin1(missing)) };
}

/// The list as it grows.
class Capabilities {
public:
    void add(const char* name, const QString& title, const CapabilityVerdict& verdict, const QString& consequence,
        bool isNeeded = false)
    {
        const bool isThere = verdict.state == CapabilityState::Available;
        m_list.append({ name, title, verdict.state, verdict.reason, isThere ? QString() : consequence, isNeeded });
    }
    [[nodiscard]] QList<Capability> take() { return std::move(m_list); }

private:
    QList<Capability> m_list;
};

QString nextEar(const CapabilityVerdict& tracking)
{
    return tracking.state == CapabilityState::Available
        ? DoctorText::tr("changes are detected with CLIENT TRACKING, so releases and expirations are inferred")
        : DoctorText::tr(
            "if CLIENT TRACKING is also denied, Lockscope falls back to polling and may miss short-lived locks");
}

void addListening(Capabilities& list, const NodeAnswers& node)
{
    const CapabilityVerdict tracking = ifHeard(node, tried(node, trackingCommand()), invalidationsCommand());
    const CapabilityVerdict configGet = tried(node, settingCommand("notify-keyspace-events"));
    const CapabilityVerdict configSet
        = configGet.state == CapabilityState::Missing ? configGet : judged(node, configSetCommand());
    list.add("config_get", QStringLiteral("CONFIG GET"), configGet,
        DoctorText::tr("the doctor command runs fewer checks, and Lockscope cannot tell whether notifications are "
                       "enabled until an event arrives; %1")
            .arg(nextEar(tracking)),
        true);
    list.add(
        "config_set", QStringLiteral("CONFIG SET"), configSet, DoctorText::tr("Lockscope cannot enable notifications"));
    const CapabilityVerdict notifications = notificationsOf(node);
    list.add("notifications", DoctorText::tr("keyspace notifications"), notifications, nextEar(tracking));
    list.add("tracking", QStringLiteral("CLIENT TRACKING"), tracking,
        DoctorText::tr("without notifications, Lockscope falls back to polling and may miss short-lived locks"),
        notifications.state != CapabilityState::Available);
}

void addReading(Capabilities& list, const NodeAnswers& node)
{
    list.add("info", QStringLiteral("INFO"), tried(node, infoCommand()),
        DoctorText::tr("the server's version, role, memory usage and replicas are unknown"), true);
    list.add("scan", QStringLiteral("SCAN"), tried(node, scanCommand()),
        DoctorText::tr("locks cannot be listed; only individual keys can be inspected"), true);
    list.add("time", QStringLiteral("TIME"),
        node.clock ? CapabilityVerdict { CapabilityState::Available, {} }
                   : CapabilityVerdict { node.clockRefusal ? CapabilityState::Missing : CapabilityState::Unknown,
                       node.clockRefusal ? refusalText(*node.clockRefusal) : QString() },
        DoctorText::tr("absolute expiry times may be wrong because Lockscope assumes that the server's clock matches "
                       "the local clock"));
    list.add("client_list", QStringLiteral("CLIENT LIST"), tried(node, clientListCommand()),
        DoctorText::tr("Lockscope cannot check whether a holder is still connected"), true);
    list.add("monitor", QStringLiteral("MONITOR"), judged(node, monitorCommand()),
        DoctorText::tr("traces are unavailable, so diagnoses cannot identify clients or find deadlocks"));
    list.add("object", QStringLiteral("OBJECT IDLETIME"), judged(node, idleTimeCommand(node)),
        DoctorText::tr("without a trace, clients that poll a lock cannot be detected, and fewer lock ages are known"));
    list.add("script_exists", QStringLiteral("SCRIPT EXISTS"), tried(node, fingerprintCommand(*node.scope().registry)),
        DoctorText::tr("lock libraries can be identified only from keys, not from scripts"));
    list.add("slowlog", QStringLiteral("SLOWLOG"), tried(node, { "SLOWLOG", "LEN" }),
        DoctorText::tr("slow scripts cannot be detected"));
    if (node.isCluster())
        list.add("cluster", QStringLiteral("CLUSTER INFO"), tried(node, { "CLUSTER", "INFO" }),
            DoctorText::tr("the cluster state is unknown"));
}

void addActing(Capabilities& list, const NodeAnswers& node)
{
    const CapabilityVerdict eval = node.scope().mayWrite ? tried(node, scriptProbe()) : judged(node, scriptProbe());
    list.add("eval", QStringLiteral("EVAL"), eval,
        DoctorText::tr(
            "locks cannot be extended, and only locks stored as strings can be released (using WATCH and MULTI)"),
        node.scope().mayEverWrite);
    list.add("set", QStringLiteral("SET"), judged(node, setCommand(node)), DoctorText::tr("locks cannot be acquired"),
        node.scope().mayEverWrite);
    list.add("publish", QStringLiteral("PUBLISH"), publishingOf(node),
        DoctorText::tr(
            "force-release is unavailable for libraries that use Pub/Sub, because their waiters cannot be notified"));
    list.add("dump", QStringLiteral("DUMP"), judged(node, dumpCommand(node)),
        DoctorText::tr("a force-release cannot be undone, because the deleted value cannot be saved in the audit log"));
    list.add("restore", QStringLiteral("RESTORE"), judged(node, restoreCommand(node)),
        DoctorText::tr("force-released locks cannot be restored"));
    list.add("acl", QStringLiteral("ACL WHOAMI"), tried(node, whoAmICommand()),
        DoctorText::tr(
            "the audit log omits the Redis user, and missing permissions are detected only when a command fails"));
    const Words dry = dryRun(node, setCommand(node));
    list.add("acl_dryrun", QStringLiteral("ACL DRYRUN"),
        dry.isEmpty()
            ? CapabilityVerdict { CapabilityState::Unknown, DoctorText::tr("the current Redis user is unknown") }
            : tried(node, dry),
        DoctorText::tr("missing permissions are detected only when a command fails, so Lockscope cannot disable "
                       "unavailable actions in advance"));
}

} // namespace

QList<Words> capabilityNeeds(const NodeAnswers& node)
{
    QList<Words> wanted { infoCommand(), settingCommand("notify-keyspace-events"), trackingCommand(),
        clientListCommand(), scanCommand(), fingerprintCommand(*node.scope().registry), { "SLOWLOG", "LEN" },
        whoAmICommand(), commandInfo() };
    if (node.scope().mayWrite)
        wanted.append(scriptProbe());
    if (node.isCluster())
        wanted.append(Words { "CLUSTER", "INFO" });
    if (!node.answer(whoAmICommand()))
        return wanted;
    const QList<Words> judgedOnly { scriptProbe(), setCommand(node), publishCommand(), dumpCommand(node),
        restoreCommand(node), configSetCommand(), subscribeCommand(node), invalidationsCommand(), monitorCommand(),
        idleTimeCommand(node) };
    for (const Words& command : judgedOnly + wakeUpCommands(node))
        wanted.append(dryRun(node, command));
    return wanted;
}

NodeCapabilities capabilitiesOf(const NodeAnswers& node)
{
    NodeCapabilities result;
    result.node = node.name();
    result.flavour = node.facts().flavour;
    result.version = node.facts().version;
    result.role = node.facts().role;
    Capabilities list;
    addReading(list, node);
    addListening(list, node);
    addActing(list, node);
    result.capabilities = list.take();
    return result;
}

} // namespace lockscope
