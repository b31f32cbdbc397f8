// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/options/invocation.h"
#include "cli/options/option.h"

#include <vector>

namespace lockscope::cli {

/// The options that every command has.
[[nodiscard]] std::vector<Option> sharedOptions(Invocation& invocation);
// Its three parts, each of which has a help page.
[[nodiscard]] std::vector<Option> connectionOptions(Invocation& invocation);
[[nodiscard]] std::vector<Option> scanningOptions(Invocation& invocation);
[[nodiscard]] std::vector<Option> generalOptions(Invocation& invocation);

// Options that several commands have.
[[nodiscard]] Option databasesOption(Invocation& invocation); ///< one or many
[[nodiscard]] Option oneDatabaseOption(Invocation& invocation); ///< only one is taken
[[nodiscard]] Option budgetOption(Invocation& invocation);
/// `--deep`: disables sampling.
[[nodiscard]] Option deepOption(Invocation& invocation);
[[nodiscard]] Option listenOption(Invocation& invocation);
[[nodiscard]] Option armOption(Invocation& invocation);
[[nodiscard]] Option reasonOption(Invocation& invocation);
[[nodiscard]] std::vector<Option> tokenOptions(Invocation& invocation, std::optional<QByteArray>& token);
[[nodiscard]] std::vector<Option> confirmationOptions(Invocation& invocation); ///< --dry-run, --yes
/// Whether a write that needs confirmation has its --arm and its --yes. One error names both. Errors: NotArmed, Usage.
[[nodiscard]] Status checkWriteConsent(const Invocation& invocation);

/// Once all options are read: looks up servers, passwords, families and databases. Also reads `$LOCKSCOPE_URI`,
/// `$REDISCLI_AUTH`, `$LOCKSCOPE_AUDIT_FILE`, `$LOCKSCOPE_ENVIRONMENT`. Errors: Usage, Unreadable, Storage.
[[nodiscard]] Status settleTargets(Invocation& invocation);
/// A copy of `shared`, which has `--deployment` options, for the saved connection `name`. The connection's password
/// command is not run. Errors: as settleTargets().
[[nodiscard]] Result<Invocation> settleDeployment(const Invocation& shared, const QString& name);
/// The servers that the options or `$LOCKSCOPE_URI` name, with only the passwords that their URIs contain. Errors:
/// Usage.
[[nodiscard]] Result<QList<ConnectionSpec>> addressedSpecs(const TypedTargets& typed);
/// Whether an option, the URI or the saved connection states the database, instead of leaving it at its default.
[[nodiscard]] bool isDatabaseChosen(const Invocation& invocation);
/// Uses the key patterns of the saved connection unless --match was given.
void applySavedPatterns(Invocation& invocation);

} // namespace lockscope::cli
