// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/savedproduction.h"

#include "base/text/bytetext.h"
#include "cli/options/option.h"
#include "cli/output/clitext.h"
#include "cli/session/session.h"
#include "connections/locklink.h"
#include "connections/masterlookup.h"
#include "connections/savedconnections.h"
#include "connections/unreadproduction.h"

namespace lockscope::cli {

namespace {

bool namesItsEnvironment(const Invocation& invocation, const SavedConnections& book)
{
    if (!invocation.typed.connection)
        return false;
    const Result<SavedConnection> named = book.find(*invocation.typed.connection);
    return named && named->environment != Environment::Unspecified;
}

bool isEnvironmentDecided(const Invocation& invocation)
{
    return invocation.savedProductionUse == SavedProductionUse::None || invocation.typed.environment
        || invocation.deployment.environment == Environment::Production || !invocation.savedProduction.isEmpty();
}

/// A command that only reads is not affected.
void treatAsUnknown(Invocation& invocation, Error cause)
{
    cause.detail
        = Cli::tr("%1. Lockscope cannot tell whether this server is saved as production, so it refuses writes. "
                  "Fix the file, or add --environment production, staging or development")
              .arg(cause.detail);
    invocation.unknownProduction = std::move(cause);
}

Status lookForSavedMasters(Session& session, Invocation& invocation)
{
    const std::optional<QFuture<FoundProduction>> lookup = beginProductionLookup(invocation, &session);
    if (!lookup)
        return {};

    const FoundProduction found = session.await(*lookup);
    if (found && !found->isEmpty())
        treatAsSaved(invocation, *found);
    if (found)
        return {};

    // A server that refuses this connection also refuses that of the command, which explains it better.
    const ErrorKind kind = found.error().kind;
    if (hasIndirectMasters(invocation.deployment.specs) || kind == ErrorKind::Timeout || kind == ErrorKind::Cancelled)
        return fail(found.error());
    return {};
}

} // namespace

void treatAsSaved(Invocation& invocation, const QString& name)
{
    invocation.savedProduction = cleanLine(name);
    if (invocation.savedProductionUse == SavedProductionUse::Apply)
        invocation.deployment.environment = Environment::Production;
}

std::optional<QFuture<FoundProduction>> beginProductionLookup(const Invocation& invocation, QObject* owner)
{
    if (isEnvironmentDecided(invocation))
        return {};
    const DeploymentOptions& deployment = invocation.deployment;
    const Result<SavedConnections> book = SavedConnectionsFile().load();
    if (!book || !mayLeadToProduction(deployment.specs, *book) || namesItsEnvironment(invocation, *book))
        return {};
    return lookUpProduction(deployment.specs, *book, deployment.timeout, owner);
}

void applySavedProduction(Invocation& invocation)
{
    if (isEnvironmentDecided(invocation))
        return;
    const Result<SavedConnections> book = SavedConnectionsFile().load();
    if (book && namesItsEnvironment(invocation, *book))
        return;

    const QList<ConnectionSpec>& specs = invocation.deployment.specs;
    if (const SavedConnection* saved = book ? savedProductionFor(specs, *book) : nullptr)
        treatAsSaved(invocation, saved->name);
    else if (const Status known = checkProductionIsKnown(specs, book); !known)
        treatAsUnknown(invocation, known.error());
}

Status applySavedMasters(Session& session, Invocation& invocation)
{
    invocation.offersWrites = invocation.offersWrites && session.streams().outIsTerminal;
    const bool canWrite = invocation.mayWrite || invocation.isWriting() || invocation.offersWrites;
    if (canWrite) {
        if (const Status looked = lookForSavedMasters(session, invocation); !looked)
            return looked;
    }
    if (const Status consent = checkProductionConsent(invocation); !consent)
        return consent;

    if (invocation.unknownProduction && (invocation.offersWrites || (invocation.mayWrite && invocation.dryRun))) {
        session.complain(invocation.unknownProduction->detail);
        invocation.deployment.readOnly = invocation.deployment.readOnly || invocation.offersWrites;
    }
    return {};
}

Status checkProductionConsent(const Invocation& invocation)
{
    const bool enablesNotifications = invocation.deployment.watch.enableNotifications;
    const bool mayChangeOwnLock = invocation.savedProductionUse == SavedProductionUse::ApplyToForeignHold;
    if (invocation.unknownProduction && invocation.isWriting() && !mayChangeOwnLock)
        return fail(*invocation.unknownProduction);
    if (!enablesNotifications || invocation.deployment.environment != Environment::Production || invocation.arm)
        return {};

    const QString refusal = Cli::tr("--enable-notifications changes the server's configuration, which requires --arm "
                                    "in production. Add --arm, or remove the option");
    return usage(withSavedProduction(makeError(ErrorKind::NotArmed, refusal), invocation).detail);
}

std::optional<ArmRequest> armRequestOf(const Invocation& invocation, const WriteAccess& access)
{
    // Elsewhere --arm has nothing to do, so that one script fits all environments.
    const bool needsWrites = invocation.isWriting() || invocation.offersWrites;
    if (!invocation.arm || invocation.dryRun || !needsWrites || !access.needsArming())
        return {};

    ArmRequest request { .reason = invocation.reason, .forGood = true };
    if (request.reason.isEmpty())
        request.reason = QStringLiteral("lockscope-cli %1 %2").arg(invocation.command, displayText(invocation.key()));
    return request;
}

bool guardsForeignHolds(const Invocation& invocation)
{
    const bool mayBeProduction = !invocation.savedProduction.isEmpty() || invocation.unknownProduction;
    return mayBeProduction && invocation.deployment.environment != Environment::Production;
}

Status reopenAsProduction(Session& session, const Error& refusal)
{
    if (const std::optional<Error>& unknown = session.invocation().unknownProduction)
        return fail(*unknown);
    if (!session.invocation().arm)
        return fail(refusal);
    session.invocation().deployment.environment = Environment::Production;
    return session.open();
}

Error withSavedProduction(Error error, const Invocation& invocation)
{
    if (error.kind != ErrorKind::NotArmed || invocation.savedProduction.isEmpty())
        return error;
    const QString cause
        = Cli::tr("this server is saved as the production connection '%1'").arg(invocation.savedProduction);
    error.detail = error.detail.isEmpty() ? cause : QString(cause + QStringLiteral("; ") + error.detail);
    return error;
}

} // namespace lockscope::cli
