// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertrules.h"

namespace lockscope {

/// Replaces every HTTP URL in a hook's output, and the secret parts (credentials, path, query) of the URLs among its
/// arguments. A webhook's URL is its password, and the output goes to logs and to the state file.
[[nodiscard]] QByteArray withoutHookSecrets(const QByteArray& output, const QStringList& command);
/// The hook's program for messages; a URL written in its place is masked.
[[nodiscard]] QString hookProgramText(const AlertHook& hook);
/// The folder of the hooks that are installed with the running program; empty if there is none.
[[nodiscard]] QString bundledHookFolder();
/// The program that a hook starts. A name without a slash is searched for in `PATH`, and then among the bundled hooks.
/// Reads the file system.
[[nodiscard]] QString hookProgram(const AlertHook& hook);
/// One error for each hook whose program does not exist or is not executable. Reads the file system.
[[nodiscard]] QList<AlertFileFault> missingHookPrograms(const QList<AlertHook>& hooks);
/// The interval of a hook without a `repeat` setting. The shipped Alertmanager hook needs one, also in a rules file
/// written before the setting existed; for other hooks it is 0.
[[nodiscard]] Milliseconds defaultHookRepeat(const QStringList& command);

} // namespace lockscope
