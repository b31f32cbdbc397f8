// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"
#include "base/secret.h"

namespace lockscope {

/// The first line of a small file without its line end, for --password-file and --token-file; `-` is standard input.
/// Read as plainText() has it; a line that is no text stays as it is, and so do blanks. Blocks while it reads. Errors:
/// Unreadable, with the file's name; also where the first line is empty and another one is not.
[[nodiscard]] Result<Secret> readSecretFile(const QString& path);

/// What may be wrong with a password that a server has refused, though nobody sees it: a blank or a quote at its end,
/// another encoding. Tells nothing else of it. Empty: nothing.
[[nodiscard]] QString secretDoubt(const Secret& secret);

} // namespace lockscope
