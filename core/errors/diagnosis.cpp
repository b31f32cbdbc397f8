// SPDX-License-Identifier: GPL-3.0-or-later
#include "errors/diagnosis.h"

#include "base/text/programtext.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <array>

namespace lockscope {

namespace {

/// Texts are English originals, translated when they are shown. `%1` is subjectOfTrouble(), `%2` the address that
/// helps.
struct TroubleFacts {
    const char* name = "";
    const char* what = nullptr;
    const char* works = nullptr;
    const char* next = nullptr;
    const char* commands = nullptr; ///< one a line; in no language but the server's
};

// In the order of Trouble.
constexpr std::array<TroubleFacts, troubleCount> troubleFacts { {
    {},
    { "sentinel", QT_TRANSLATE_NOOP("lockscope::Diagnosis", "this server is a Sentinel and stores no locks"), nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "connect through the Sentinel: %2") },
    { "cluster_node",
        QT_TRANSLATE_NOOP(
            "lockscope::Diagnosis", "this server is one node of a cluster and stores only some of the locks"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "only this node's locks are shown"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "if you connected through a forwarded port, use --kube or ssh=HOST to reach every node. Otherwise, connect "
            "to the whole cluster: %2") },
    { "key_elsewhere",
        QT_TRANSLATE_NOOP(
            "lockscope::Diagnosis", "this server is one node of a cluster, and the key is on another node"),
        nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "nothing was changed. Connect to the whole cluster: %2. If you connected through a forwarded port, use "
            "--kube or ssh=HOST to reach every node") },
    { "replica_without_data",
        QT_TRANSLATE_NOOP(
            "lockscope::Diagnosis", "this replica has not synchronized yet, so it may be missing some locks"),
        nullptr, QT_TRANSLATE_NOOP("lockscope::Diagnosis", "connect to its master, %2") },
    { "replica_cut_off",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "this replica is disconnected from its master, so its locks may be stale and new locks are not visible"),
        nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "check that the master (%2) is running, and connect to it") },
    { "several_servers",
        QT_TRANSLATE_NOOP(
            "lockscope::Diagnosis", "this address routes connections to different servers, each with its own locks"),
        nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "bypass the load balancer and connect to each server directly") },
    { "data_lost",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "the server restarted and lost %1. Other clients can now acquire a lost lock, even though its original "
            "holder may still be running"),
        nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "check whether the original holders are still running, because the same job could run twice. Run the "
            "doctor command to check the server's persistence settings") },
    { "read_only_replica",
        QT_TRANSLATE_NOOP(
            "lockscope::Diagnosis", "this server is a replica: locks are acquired and released on its master"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "locks can still be read"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "connect to its master, %2") },
    { "saving_fails",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "the server refuses writes because it cannot save its snapshot"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "locks can still be read, and they still expire after their TTL"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "free up disk space on the server and save the snapshot again. To allow writes in the meantime, run this "
            "command"),
        "CONFIG SET stop-writes-on-bgsave-error no\nBGSAVE" },
    { "appending_fails",
        QT_TRANSLATE_NOOP(
            "lockscope::Diagnosis", "the server refuses writes because it cannot write its append-only file"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "locks can still be read, and they still expire after their TTL"),
        QT_TRANSLATE_NOOP(
            "lockscope::Diagnosis", "free up disk space on the server; writes will resume automatically") },
    { "too_few_replicas",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "the server refuses writes because it has too few healthy replicas"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "locks can still be read, and they still expire after their TTL"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "bring the replicas back online. To allow writes in the meantime, run this command"),
        "CONFIG SET min-replicas-to-write 0" },
    { "out_of_memory",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "the server's memory is full, so no lock can be acquired"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "locks can still be released, and they still expire after their TTL"),
        QT_TRANSLATE_NOOP(
            "lockscope::Diagnosis", "free up memory or raise the memory limit. To see memory usage, run this command"),
        "INFO memory" },
    { "writes_paused",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "writes are paused (for example, during a failover), so no lock can be acquired or released until the "
            "pause ends"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "locks can still be read"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "wait for the pause to end, or cancel the pause"), "CLIENT UNPAUSE" },
    { "loading", QT_TRANSLATE_NOOP("lockscope::Diagnosis", "the server is loading its data"), nullptr,
        QT_TRANSLATE_NOOP(
            "lockscope::Diagnosis", "wait until loading finishes; acquire --wait does this automatically") },
    { "master_down",
        QT_TRANSLATE_NOOP(
            "lockscope::Diagnosis", "this replica is disconnected from its master and does not serve stale data"),
        nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "check that the master (%2) is running, and connect to it") },
    { "cluster_down", QT_TRANSLATE_NOOP("lockscope::Diagnosis", "no node in the cluster serves this key's slot"),
        nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "bring the failed nodes back online. To list them, run this command"),
        "CLUSTER NODES" },
    { "slot_migrating", QT_TRANSLATE_NOOP("lockscope::Diagnosis", "this key's slot is being migrated to another node"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "locks can still be read, and they still expire after their TTL"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "wait for the migration to finish. If it was interrupted, complete it with redis-cli --cluster fix") },
    { "too_many_clients", QT_TRANSLATE_NOOP("lockscope::Diagnosis", "the server has reached its client limit"), nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "use an existing connection to disconnect idle clients or raise the client limit. Retrying only adds load"),
        "CLIENT LIST\nCONFIG SET maxclients NUMBER" },
    { "protected_mode",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "the server accepts only local connections (protected mode)"),
        nullptr,
        QT_TRANSLATE_NOOP(
            "lockscope::Diagnosis", "set a password on the server, or connect through SSH with ssh=HOST in the URI") },
    { "tls_wanted", QT_TRANSLATE_NOOP("lockscope::Diagnosis", "this port requires TLS"), nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "use rediss:// instead of redis://") },
    { "closed_at_once",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "the connection was closed before the first reply was received"),
        nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "the port may require TLS (try rediss://), or it may belong to a load balancer with no backends") },
    { "told_out_of_reach",
        QT_TRANSLATE_NOOP(
            "lockscope::Diagnosis", "the servers announced an address that is unreachable from this machine"),
        nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "the address was announced by %2. Connect through Kubernetes (--kube) or SSH (ssh=HOST in the URI), or "
            "configure the servers to "
            "announce a reachable address (cluster-announce-ip, replica-announce-ip)") },
    { "password_rejected",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "the server rejected the password returned by the password command"),
        nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "check that the username is correct and that the command prints a valid password") },
    { "sentinel_credentials", QT_TRANSLATE_NOOP("lockscope::Diagnosis", "authentication with the Sentinel failed"),
        nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "if the Sentinels have their own credentials, set sentinel_username and sentinel_password in the URI, or "
            "use --sentinel-password-file") },
    { "command_missing", QT_TRANSLATE_NOOP("lockscope::Diagnosis", "%1 is not available on this server"), nullptr,
        nullptr },
    { "closed_at_command",
        QT_TRANSLATE_NOOP(
            "lockscope::Diagnosis", "%1 is not available: the connection closes when this command is sent"),
        nullptr, nullptr },
    { "file_in_use", QT_TRANSLATE_NOOP("lockscope::Diagnosis", "the file is in use"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "the file can still be read"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "to write to the file, first stop the program that is using it") },
    { "no_recording", QT_TRANSLATE_NOOP("lockscope::Diagnosis", "there is no recording for this server"), nullptr,
        QT_TRANSLATE_NOOP(
            "lockscope::Diagnosis", "to create one, run %2, or open the server in the Lockscope window") },
} };

/// The next step in the words of the window; null if it is the same as in the CLI.
const char* windowStepOf(Trouble trouble)
{
    switch (trouble) {
    case Trouble::ClusterNode:
        return QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "if you connected through a forwarded port, connect through Kubernetes or an SSH tunnel to reach every "
            "node. Otherwise, connect to the whole cluster: %2");
    case Trouble::KeyElsewhere:
        return QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "nothing was changed. Connect to the whole cluster: %2. If you connected through a forwarded port, connect "
            "through Kubernetes or an SSH tunnel to reach every node");
    case Trouble::DataLost:
        return QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "check whether the original holders are still running, because the same job could run twice. The Server "
            "page checks the server's persistence settings");
    case Trouble::Loading:
        return QT_TRANSLATE_NOOP("lockscope::Diagnosis", "wait until loading finishes");
    case Trouble::ToldOutOfReach:
        return QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "the address was announced by %2. Connect through Kubernetes or an SSH tunnel, or configure the servers to "
            "announce a reachable address (cluster-announce-ip, replica-announce-ip)");
    case Trouble::SentinelCredentials:
        return QT_TRANSLATE_NOOP(
            "lockscope::Diagnosis", "if the Sentinels have their own credentials, enter them in the connection form");
    default:
        return nullptr;
    }
}

QString diagnosisText(const char* text)
{
    return text ? QCoreApplication::translate("lockscope::Diagnosis", text) : QString();
}

Trouble misconfiguration(const Error& error)
{
    // "MISCONF Errors writing to the AOF file: …", else it is about snapshots.
    return error.detail.contains(QLatin1StringView("AOF")) ? Trouble::AppendingFails : Trouble::SavingFails;
}

/// Each server that can turn scripts off has its own message, such as Garnet's "Lua scripting support disabled".
bool saysThatScriptsAreOff(const Error& error)
{
    static const QRegularExpression refusal(
        QStringLiteral(R"(\b(lua|scripts?|scripting|eval|evalsha)\b.*\b(disabled|not (allowed|enabled|support)))"),
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression raisedByScript(QStringLiteral("user_script|from script|running script|script: "));

    const bool isScriptCommand = error.command.startsWith("EVAL") || error.command.startsWith("SCRIPT");
    return isScriptCommand && error.detail.contains(refusal) && !error.detail.contains(raisedByScript);
}

/// Some proxies have words of their own for what they do not pass on.
bool saysThatCommandIsMissing(const Error& error)
{
    static const QLatin1StringView unsupported("unsupported command");
    const bool isRefusal = error.kind == ErrorKind::Server
        && (error.detail.startsWith(unsupported) || error.detail.startsWith(QLatin1StringView("ERR ") + unsupported)
            || saysThatScriptsAreOff(error));
    return isRefusal || (error.kind == ErrorKind::NotSupported && !error.serverCode.isEmpty());
}

/// By the first word of the server, or by what stands behind ERR.
Trouble troubleByWords(const Error& error)
{
    static constexpr std::pair<const char*, Trouble> table[] = {
        { "MOVED", Trouble::KeyElsewhere },
        { "ASK", Trouble::KeyElsewhere },
        { "READONLY", Trouble::ReadOnlyReplica },
        { "NOREPLICAS", Trouble::TooFewReplicas },
        { "OOM", Trouble::OutOfMemory },
        { "LOADING", Trouble::Loading },
        { "MASTERDOWN", Trouble::MasterDown },
        { "CLUSTERDOWN", Trouble::ClusterDown },
        { "TRYAGAIN", Trouble::SlotMigrating },
        { "DENIED", Trouble::ProtectedMode },
    };
    for (const auto& [word, trouble] : table) {
        if (error.serverCode == word)
            return trouble;
    }
    if (error.serverCode == "MISCONF")
        return misconfiguration(error);
    if (error.detail.startsWith(QLatin1StringView("ERR max number of clients")))
        return Trouble::TooManyClients;
    // Only where it is known which one: a script's own error may say the same of a command within.
    return !error.command.isEmpty() && saysThatCommandIsMissing(error) ? Trouble::CommandMissing : Trouble::None;
}

/// What a missing command is needed for, and what goes on without it.
struct Loss {
    const char* commands; ///< that have it in common, each between blanks
    const char* works;
    const char* next;
};

constexpr Loss losses[] = {
    { " SCAN ", QT_TRANSLATE_NOOP("lockscope::Diagnosis", "you can still inspect a lock by name with 'show KEY'"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "locks cannot be listed without this command. Bypass the proxy and connect to the server directly") },
    { " EVAL EVALSHA SCRIPT LOAD ",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "locks can still be read, and they still expire after their TTL"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "bypass the proxy and connect to the server directly. Lockscope needs scripts to renew locks and to "
            "release most lock types") },
    { " PSUBSCRIBE SUBSCRIBE CLIENT TRACKING CLIENT ID ",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "Lockscope polls the keys instead"),
        QT_TRANSLATE_NOOP(
            "lockscope::Diagnosis", "for immediate updates, bypass the proxy and connect to the server directly") },
};
constexpr const char* anyLoss = QT_TRANSLATE_NOOP("lockscope::Diagnosis",
    "the command has been renamed or is blocked by a proxy. Allow the command, or connect to the server directly");

void addLoss(Diagnosis& diagnosis, const QByteArray& command)
{
    const QByteArray word = ' ' + command + ' ';
    for (const Loss& loss : losses) {
        if (QByteArrayView(loss.commands).contains(word)) {
            diagnosis.works = diagnosisText(loss.works);
            diagnosis.next = diagnosisText(loss.next);
            return;
        }
    }
    diagnosis.next = diagnosisText(anyLoss);
}

/// The command, or the number of locks that a restart has lost.
QString subjectOfTrouble(const Error& error)
{
    if (error.trouble != Trouble::DataLost)
        return QString::fromLatin1(error.command);
    return error.detail.isEmpty() ? diagnosisText(QT_TRANSLATE_NOOP("lockscope::Diagnosis", "some locks"))
                                  : error.detail;
}

/// Where the answer names no better address, what is known of the one that was asked has to do.
QString addressThatHelps(const Error& error, Trouble trouble)
{
    if (!error.elsewhere.isEmpty())
        return error.elsewhere;
    const QString place = error.endpoint.isEmpty() ? QStringLiteral("HOST:PORT") : error.endpoint;
    if (trouble == Trouble::ClusterNode || trouble == Trouble::KeyElsewhere)
        return QStringLiteral("redis-cluster://") + place;
    if (trouble == Trouble::Sentinel)
        return QStringLiteral("redis-sentinel://%1/?master=NAME").arg(place);
    return diagnosisText(QT_TRANSLATE_NOOP("lockscope::Diagnosis", "whose address is shown by INFO replication"));
}

} // namespace

QLatin1StringView troubleName(Trouble trouble) { return QLatin1StringView(troubleFacts[size_t(trouble)].name); }

Trouble troubleOf(const Error& error) { return error.trouble != Trouble::None ? error.trouble : troubleByWords(error); }

Diagnosis diagnose(const Error& error)
{
    Diagnosis diagnosis;
    diagnosis.trouble = troubleOf(error);
    if (diagnosis.trouble == Trouble::None)
        return diagnosis;
    const TroubleFacts& told = troubleFacts[size_t(diagnosis.trouble)];
    diagnosis.what = diagnosisText(told.what).replace(QLatin1StringView("%1"), subjectOfTrouble(error));
    diagnosis.works = diagnosisText(told.works);
    const char* windowStep = isWindowProgram() ? windowStepOf(diagnosis.trouble) : nullptr;
    diagnosis.next = diagnosisText(windowStep ? windowStep : told.next)
                         .replace(QLatin1StringView("%2"), addressThatHelps(error, diagnosis.trouble));
    if (told.commands)
        diagnosis.commands = QString::fromLatin1(told.commands).split(QLatin1Char('\n'));
    if (diagnosis.trouble == Trouble::CommandMissing || diagnosis.trouble == Trouble::ClosedAtCommand)
        addLoss(diagnosis, error.command);
    return diagnosis;
}

bool hidesLocks(Trouble trouble)
{
    return trouble >= Trouble::Sentinel && trouble < Trouble::DataLost && trouble != Trouble::KeyElsewhere;
}

Error makeTrouble(Trouble trouble, const QString& detail, const QString& endpoint, const QString& elsewhere)
{
    Error error = makeError(ErrorKind::Server, detail, endpoint);
    error.trouble = trouble;
    error.elsewhere = elsewhere;
    return error;
}

Error fileInUseError(const QString& detail)
{
    Error error = makeError(ErrorKind::Taken, detail);
    error.trouble = Trouble::FileInUse;
    return error;
}

} // namespace lockscope
