// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/error.h"

#include <QStringList>

namespace lockscope {

/// What is wrong with a server, or with what stands before it, as far as an operator can act on it. Each has a row of
/// texts in diagnosis.cpp and a stable name for JSON; a test walks the enumeration.
enum class Trouble : quint8 {
    None,
    // Somebody else answers than was meant, or only a part.
    Sentinel,
    ClusterNode, ///< one node, watched as if it were the whole
    KeyElsewhere, ///< MOVED, ASK: the key lives on another node of the cluster
    ReplicaWithoutData, ///< it has not got its first copy yet, and answers as if there were no keys
    ReplicaCutOff, ///< it shows what it knew when it lost its master
    SeveralServers, ///< connections to one address lead to servers that know nothing of each other
    DataLost, ///< it was started again, or is another one, and lacks locks that were held
    // No lock can be taken or released at present, or none be seen.
    ReadOnlyReplica,
    SavingFails, ///< MISCONF: snapshots
    AppendingFails, ///< MISCONF: the append-only file
    TooFewReplicas, ///< NOREPLICAS
    OutOfMemory,
    WritesPaused, ///< CLIENT PAUSE … WRITE
    Loading,
    MasterDown, ///< a replica that refuses to serve old data
    ClusterDown,
    SlotMigrating, ///< TRYAGAIN: the keys of one command are on both nodes of a slot migration
    // Nobody gets in, or not so.
    TooManyClients,
    ProtectedMode,
    TlsWanted,
    ClosedAtOnce, ///< before the first answer
    ToldOutOfReach, ///< a Sentinel or a cluster named an address that does not answer here
    PasswordRejected, ///< the output of the password command, even after the command ran again
    SentinelCredentials, ///< a Sentinel requires credentials, or rejects them
    // Something stands between, or the server is no whole Redis.
    CommandMissing, ///< it answers that it does not know the command
    ClosedAtCommand, ///< it ends the connection at that command
    // The problem is on this machine.
    FileInUse, ///< another program writes the recording or the alert state
    NoRecording, ///< Error::elsewhere is the command that starts one
};
inline constexpr int troubleCount = int(Trouble::NoRecording) + 1;
/// `cluster_node`, `saving_fails`…; empty for None.
[[nodiscard]] QLatin1StringView troubleName(Trouble trouble);

/// A trouble in words, translated. Values of servers in them are as they came.
struct Diagnosis {
    Trouble trouble = Trouble::None;
    QString what; ///< one phrase
    QString works; ///< what can be done all the same; empty: nothing, or it goes without saying
    QString next; ///< what to do
    QStringList commands; ///< for redis-cli, as the server's documentation has them; with `next`
};

/// By what is said explicitly, else by the server's words.
[[nodiscard]] Trouble troubleOf(const Error& error);
/// The one place that turns a failure into cause, what works nevertheless, and the next step. Empty where there is no
/// more to say than the kind does.
[[nodiscard]] Diagnosis diagnose(const Error& error);

/// Whether a picture of the locks cannot be whole because of it.
[[nodiscard]] bool hidesLocks(Trouble trouble);

/// A trouble of a server that answers.
[[nodiscard]] Error makeTrouble(
    Trouble trouble, const QString& detail, const QString& endpoint, const QString& elsewhere = {});
/// Has the kind Taken, but its message and hint describe a file instead of a Redis lock.
[[nodiscard]] Error fileInUseError(const QString& detail);

} // namespace lockscope
