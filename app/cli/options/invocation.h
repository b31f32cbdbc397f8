// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/options/clientoptions.h"
#include "cli/options/rawargument.h"
#include "connections/givenpassword.h"
#include "deployment/livedeployment.h"
#include "families/familyfilewatcher.h"

#include <QStringList>

#include <memory>
#include <optional>

namespace lockscope::cli {

/// What the options say of servers and families, before it is looked up.
struct TypedTargets {
    QStringList uris;
    bool defaultsToSandbox = false; ///< if no option names a server, instead of `$LOCKSCOPE_URI`
    std::optional<QString> kube;
    std::optional<QString> kubeSecret;
    std::optional<QString> recorder; ///< from --recorder, or else from the saved connection
    std::optional<Milliseconds> timeout;
    std::optional<QString> connection;
    QStringList deployments; ///< saved connections that are each settled by settleDeployment()
    ClientOptions client;
    CredentialOptions credentials;
    std::optional<QString> environment;
    bool readOnly = false;
    QString databases;
    QStringList families;
    QString familiesFile;
};

/// What follows for a command if it reaches a server that is saved as production without naming that connection.
enum class SavedProductionUse : quint8 {
    None, ///< the command does not connect to the server
    Apply, ///< the server counts as production
    ApplyToForeignHold, ///< only for a hold that Lockscope did not acquire; see reopenAsProduction()
};

/// What the command line says to every command, and what those that act on locks have in common.
struct Invocation {
    QString command;
    QStringList arguments; ///< after the command: the key
    bool isKeyExact = false; ///< the key came from `--key`, and has no other reading
    qsizetype exactKeyCount = 0; ///< of a command with several keys: how many of the last arguments came from `--key`

    // What the command is like.
    bool mayWrite = false; ///< its job is to write to the server
    bool offersWrites = false; ///< it may open the terminal UI, where an operator can release locks
    SavedProductionUse savedProductionUse = SavedProductionUse::Apply;
    bool isForOwnLock = false; ///< its family is plain or redlock
    bool worksInOneDatabase = false; ///< nobody has to guess which lock of that name was meant
    bool scansDatabases = false; ///< the databases and key patterns of a saved connection apply
    bool needsRecorder = false; ///< the command fails if a recorder is named and cannot be used
    bool needsGoodFamilies = true; ///< a families file with faults is told, and one that was named ends the command

    TypedTargets typed;
    std::shared_ptr<FamilyFileWatcher> families; ///< loaded
    DeploymentOptions deployment;
    QString keychainConnection; ///< saved, and its password is where we do not read it; empty: none such
    QString savedProduction; ///< the production connection that has this server's address, if it applies; else empty
    std::optional<Error> unknownProduction; ///< why the saved connections cannot tell whether this is production
    DatabaseChoice savedDatabases; ///< of the saved connection
    QList<QByteArray> savedMatches; ///< of the saved connection
    bool isListenGiven = false; ///< --listen replaces the method of the saved connection
    bool json = false;
    bool isWide = false; ///< tables are not fitted to the terminal
    bool quiet = false;
    bool verbose = false;
    QStringList remarks; ///< about what was typed, to be said before the command runs
    QStringList notes; ///< like `remarks`, but --quiet hides them

    // What acts on locks.
    QString reason;
    QString ambiguousTtl; ///< as typed, if --ttl has no unit; else empty
    bool arm = false; ///< production: this command may write
    bool dryRun = false;
    bool yes = false;

    [[nodiscard]] bool isWriting() const { return (mayWrite && !dryRun) || deployment.watch.enableNotifications; }
    [[nodiscard]] QByteArray key() const { return argumentBytes(arguments.value(0)); }
};

/// Scripts take and release locks of their own without end; an act that somebody gives a reason for is recorded.
[[nodiscard]] inline std::optional<QString> auditReason(const Invocation& invocation)
{
    return invocation.reason.isEmpty() ? std::nullopt : std::optional(invocation.reason);
}

} // namespace lockscope::cli
