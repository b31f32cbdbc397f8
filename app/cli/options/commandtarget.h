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

} // namespace lockscope::cli
