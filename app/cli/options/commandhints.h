// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"

#include <QStringList>

namespace lockscope::cli {

// Usage errors that point to what the user probably meant. A hint never runs a command.

/// Whether other tools remove something with this word: `del`, `unlock`, `rm` and so on.
[[nodiscard]] bool isRemovalWord(const QString& word);
/// Points to force-release.
[[nodiscard]] std::unexpected<Error> releaseWithoutToken();
[[nodiscard]] std::unexpected<Error> unknownCommand(const QString& typed, const QStringList& commands);
/// `typed` includes its dashes; `known` does not.
[[nodiscard]] std::unexpected<Error> unknownOption(const QString& typed, const QStringList& known);

} // namespace lockscope::cli
