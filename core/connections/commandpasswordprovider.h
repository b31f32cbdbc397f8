// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/savedconnections.h"

namespace lockscope {

/// A provider that runs `command` again when a server rejects the password, and every `refreshInterval` (0: never)
/// while a connection is open. `initial` is what the command printed first. The command runs as a child process of a
/// helper thread; destroying the provider kills it. Any thread.
[[nodiscard]] std::shared_ptr<PasswordProvider> makeCommandPasswordProvider(const QStringList& command,
    const Secret& initial, Milliseconds refreshInterval, Milliseconds timeout = passwordCommandTimeout);
/// If `provider` runs a command, makes that command and its interval the password source of `connection`.
void describePasswordCommand(const PasswordProvider& provider, SavedConnection& connection);

} // namespace lockscope
