// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"
#include "cli/options/invocation.h"
#include "redis/writeaccess.h"

#include <QFuture>

#include <optional>

// A server that is saved as production stays so if a command reaches it by its address.

namespace lockscope::cli {

class Session;

/// Looks for the addressed server among the saved connections, and follows Invocation::savedProductionUse. Call it
/// again whenever the address changes. --environment overrides it, and so does the named connection's own environment.
void applySavedProduction(Invocation& invocation);
/// The same for the server's other addresses (see lookUpProduction()), if the command can write. Call it before the
/// command runs. Errors: why those addresses are unknown, if a saved production connection could have one of them; and
/// those of checkProductionConsent().
[[nodiscard]] Status applySavedMasters(Session& session, Invocation& invocation);
/// The same lookup without waiting, for a deployment that reconnects by itself; no value if the environment is decided.
[[nodiscard]] std::optional<QFuture<Result<QString>>> beginProductionLookup(
    const Invocation& invocation, QObject* owner);
/// Applies the saved production connection that the lookup has found.
void treatAsSaved(Invocation& invocation, const QString& name);
/// Errors: Invocation::unknownProduction for a command that writes; Usage for --enable-notifications without --arm.
[[nodiscard]] Status checkProductionConsent(const Invocation& invocation);
/// What --arm asks of a deployment with this access. No value if the command needs no writes enabled.
[[nodiscard]] std::optional<ArmRequest> armRequestOf(const Invocation& invocation, const WriteAccess& access);

/// Whether a release or an extension must first be sent with `refusesForeignHold`.
[[nodiscard]] bool guardsForeignHolds(const Invocation& invocation);
/// After such a refusal: opens the session again, as production and with writes enabled. Errors: `refusal` without
/// --arm, Invocation::unknownProduction, and those of Session::open().
[[nodiscard]] Status reopenAsProduction(Session& session, const Error& refusal);

/// Adds the saved connection to a NotArmed error, because the command line does not show why it is production.
[[nodiscard]] Error withSavedProduction(Error error, const Invocation& invocation);

} // namespace lockscope::cli
