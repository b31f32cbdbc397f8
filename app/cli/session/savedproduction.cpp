// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/savedproduction.h"

#include "cli/output/clitext.h"
#include "cli/session/session.h"
#include "connections/locklink.h"
#include "connections/masterlookup.h"
#include "connections/savedconnections.h"

namespace lockscope::cli {

namespace {

bool namesItsEnvironment(const Invocation& invocation, const SavedConnections& book)
{
    if (!invocation.typed.connection)
        return false;
    const Result<SavedConnection> named = book.find(*invocation.typed.connection);
    return named && named->environment != Environment::Unspecified;
}

void treatAsSaved(Invocation& invocation, const SavedConnection& production)
{
    invocation.savedProduction = cleanLine(production.name);
    if (invocation.savedProductionUse == SavedProductionUse::Apply)
        invocation.deployment.environment = Environment::Production;
}

} // namespace

void applySavedProduction(Invocation& invocation)
{
    const DeploymentOptions& deployment = invocation.deployment;
    const bool onlyWarns = invocation.savedProductionUse == SavedProductionUse::Warn;
    if (invocation.typed.environment || deployment.environment == Environment::Production
        || (onlyWarns && !invocation.mayWrite))
        return;

    const Result<SavedConnections> book = SavedConnectionsFile().load();
    const SavedConnection* saved = book ? savedProductionFor(deployment.specs, *book) : nullptr;
    if (!saved || namesItsEnvironment(invocation, *book))
        return;

    if (!onlyWarns)
        treatAsSaved(invocation, *saved);
    else if (!invocation.typed.connection && deployment.environment == Environment::Unspecified)
        invocation.remarks += Cli::tr("this server is saved as the production connection '%1', but %2 needs --arm only "
                                      "with --connection or --environment production")
                                  .arg(cleanLine(saved->name), invocation.command);
}

Status applySavedMasters(Session& session)
{
    Invocation& invocation = session.invocation();
    const DeploymentOptions& deployment = invocation.deployment;
    const bool isDecided = invocation.typed.environment || deployment.environment == Environment::Production
        || !invocation.savedProduction.isEmpty();
    if (isDecided || invocation.savedProductionUse == SavedProductionUse::Warn)
        return {};

    const Result<SavedConnections> book = SavedConnectionsFile().load();
    if (!book || !mayLeadToProduction(deployment.specs, *book) || namesItsEnvironment(invocation, *book))
        return {};

    const FoundMasters masters = session.await(lookUpMasters(deployment.specs, deployment.timeout, &session));
    if (!masters)
        return fail(masters.error());
    if (const SavedConnection* saved = savedProductionFor(*masters, *book))
        treatAsSaved(invocation, *saved);
    return {};
}

bool guardsForeignHolds(const Invocation& invocation)
{
    return !invocation.savedProduction.isEmpty() && invocation.deployment.environment != Environment::Production;
}

Status reopenAsProduction(Session& session, const Error& refusal)
{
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
