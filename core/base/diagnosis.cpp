// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/diagnosis.h"

#include <QCoreApplication>

#include <array>

namespace lockscope {

namespace {

/// Texts are English originals, translated when they are shown. `%1` is the command, `%2` the address that helps.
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
    { "sentinel",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "this is a Sentinel: it has no locks, and knows where they are"),
        nullptr, QT_TRANSLATE_NOOP("lockscope::Diagnosis", "connect through it: %2") },
    { "cluster_node",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "this is one node of a cluster, and has only a part of its locks"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "the locks of this node are shown"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "connect to the whole cluster: %2") },
    { "key_elsewhere",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "this is one node of a cluster, and the key lives on another one"),
        nullptr, QT_TRANSLATE_NOOP("lockscope::Diagnosis", "nothing was changed; connect to the whole cluster: %2") },
    { "replica_without_data",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "this is a replica that has not got its data yet: what it does not show may be held all the same"),
        nullptr, QT_TRANSLATE_NOOP("lockscope::Diagnosis", "ask its master, %2") },
    { "replica_cut_off",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "this is a replica that has lost its master: it shows old locks, and lacks new ones"),
        nullptr, QT_TRANSLATE_NOOP("lockscope::Diagnosis", "look whether its master runs, %2, and ask that one") },
    { "several_servers",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "connections to this address reach different servers: each shows only its own locks"),
        nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "connect to each server by its own address, past the balancer") },
    { "data_lost",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "the server came back without locks that were held: they are free, while their holders may still work"),
        nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "look after the work of those holders before others begin the same; doctor tells what a restart forgets") },
    { "read_only_replica",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "this is a replica: locks are taken and released on its master"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "locks can be looked at"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "connect to its master, %2") },
    { "saving_fails",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "the server refuses writes because saving its data fails"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "locks can be looked at, and end with their TTL"),
        QT_TRANSLATE_NOOP(
            "lockscope::Diagnosis", "make room on its disk and save again; until then this lets writes through"),
        "CONFIG SET stop-writes-on-bgsave-error no\nBGSAVE" },
    { "appending_fails",
        QT_TRANSLATE_NOOP(
            "lockscope::Diagnosis", "the server refuses writes because it cannot write its append-only file"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "locks can be looked at, and end with their TTL"),
        QT_TRANSLATE_NOOP(
            "lockscope::Diagnosis", "make room on its disk: it goes on by itself as soon as it can write") },
    { "too_few_replicas",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "the server refuses writes because it has too few good replicas"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "locks can be looked at, and end with their TTL"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "bring the replicas back; until then this lets writes through"),
        "CONFIG SET min-replicas-to-write 0" },
    { "out_of_memory", QT_TRANSLATE_NOOP("lockscope::Diagnosis", "the server's memory is full: no lock can be taken"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "locks can still be released, and end with their TTL"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "free memory, or raise the limit as far as the machine allows; this tells what is in use"),
        "INFO memory" },
    { "writes_paused",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "writes are paused, as for a failover: no lock can be taken or released until that ends"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "locks can be looked at"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "wait, or end the pause"), "CLIENT UNPAUSE" },
    { "loading", QT_TRANSLATE_NOOP("lockscope::Diagnosis", "the server is loading its data"), nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "wait until it has; acquire --wait does so by itself") },
    { "master_down",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "this replica has lost its master, and shows no old data"), nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "look whether its master runs, %2, and ask that one") },
    { "cluster_down", QT_TRANSLATE_NOOP("lockscope::Diagnosis", "the cluster does not serve this part of its keys"),
        nullptr, QT_TRANSLATE_NOOP("lockscope::Diagnosis", "bring the failed nodes back; this tells which"),
        "CLUSTER NODES" },
    { "too_many_clients", QT_TRANSLATE_NOOP("lockscope::Diagnosis", "the server takes no more clients"), nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "trying again and again makes it worse: end clients that nobody needs, or raise the limit, on a "
            "connection that is open already"),
        "CLIENT LIST\nCONFIG SET maxclients NUMBER" },
    { "protected_mode",
        QT_TRANSLATE_NOOP(
            "lockscope::Diagnosis", "the server lets in only what comes from its own machine (protected mode)"),
        nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "set a password there, or go through ssh: ssh=HOST in the URI") },
    { "tls_wanted", QT_TRANSLATE_NOOP("lockscope::Diagnosis", "this port speaks TLS"), nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "write rediss:// instead of redis://") },
    { "closed_at_once", QT_TRANSLATE_NOOP("lockscope::Diagnosis", "the connection was closed before the first answer"),
        nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "a port that wants TLS does so: try rediss://; or a balancer stands there, and no server behind it") },
    { "told_out_of_reach",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "the servers named an address that cannot be reached from here"),
        nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "%2 named it: reach it as they do, through ssh (ssh=HOST in the URI), or let them announce an address "
            "that is known here (cluster-announce-ip, replica-announce-ip)") },
    { "password_rejected",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "the server rejected the password from the password command"),
        nullptr,
        QT_TRANSLATE_NOOP(
            "lockscope::Diagnosis", "check the user name, and that the command prints a valid password") },
    { "sentinel_credentials", QT_TRANSLATE_NOOP("lockscope::Diagnosis", "authentication with the Sentinel failed"),
        nullptr,
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "if the Sentinels have their own credentials, set sentinel_username and sentinel_password in the URI, or "
            "use --sentinel-password-file") },
    { "command_missing", QT_TRANSLATE_NOOP("lockscope::Diagnosis", "%1 is not to be had here"), nullptr, nullptr },
    { "closed_at_command",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "the connection is closed at %1, so that it is not to be had here"),
        nullptr, nullptr },
} };

QString diagnosisText(const char* text)
{
    return text ? QCoreApplication::translate("lockscope::Diagnosis", text) : QString();
}

Trouble misconfiguration(const Error& error)
{
    // "MISCONF Errors writing to the AOF file: …", else it is about snapshots.
    return error.detail.contains(QLatin1StringView("AOF")) ? Trouble::AppendingFails : Trouble::SavingFails;
}

/// Some proxies have words of their own for what they do not pass on.
bool saysThatCommandIsMissing(const Error& error)
{
    static const QLatin1StringView unsupported("unsupported command");
    const bool isRefusal = error.kind == ErrorKind::Server
        && (error.detail.startsWith(unsupported) || error.detail.startsWith(QLatin1StringView("ERR ") + unsupported));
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
    { " SCAN ",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "a lock whose name is known can be looked at all the same: show KEY"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "locks cannot be searched without it: connect to the server itself, past what stands between") },
    { " EVAL EVALSHA SCRIPT LOAD ",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "locks can be looked at, and end with their TTL"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "locks can be neither renewed nor released without scripts: connect to the server itself, past what stands "
            "between") },
    { " PSUBSCRIBE SUBSCRIBE CLIENT TRACKING CLIENT ID ",
        QT_TRANSLATE_NOOP("lockscope::Diagnosis", "the keys are read again and again instead"),
        QT_TRANSLATE_NOOP("lockscope::Diagnosis",
            "to hear changes at once, connect to the server itself, past what stands between") },
};
constexpr const char* anyLoss = QT_TRANSLATE_NOOP(
    "lockscope::Diagnosis", "a proxy refuses it, or it was renamed: connect to the server itself, or have it allowed");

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
    return diagnosisText(QT_TRANSLATE_NOOP("lockscope::Diagnosis", "which INFO replication names"));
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
    diagnosis.what = diagnosisText(told.what).replace(QLatin1StringView("%1"), QString::fromLatin1(error.command));
    diagnosis.works = diagnosisText(told.works);
    diagnosis.next
        = diagnosisText(told.next).replace(QLatin1StringView("%2"), addressThatHelps(error, diagnosis.trouble));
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

} // namespace lockscope
