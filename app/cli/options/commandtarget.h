// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/options/invocation.h"
#include "connections/suggestedcommand.h"

namespace lockscope::cli {

/// The target for commands that this invocation suggests. Call it after settleTargets().
[[nodiscard]] CommandTarget commandTarget(const Invocation& invocation);

/// Makes a read-only refusal name the saved connection if its setting, and not `--read-only`, is the cause.
[[nodiscard]] Error withReadOnlySource(Error error, const Invocation& invocation);

/// Adds that the password is in the keychain, which the CLI does not read, so that it does not look like a wrong one.
[[nodiscard]] Error withKeychainNote(Error error, const Invocation& invocation);

/// Names `--user` if the server has rejected the login of the default user. An alert's command has no user.
[[nodiscard]] Error withUserNote(Error error, const Invocation& invocation);

/// Gives `--uri` the login of `$LOCKSCOPE_URI`, if only the latter has a user and both name the same server in the same
/// way. Returns whether it did.
[[nodiscard]] bool borrowEnvironmentUser(Invocation& invocation);

} // namespace lockscope::cli
