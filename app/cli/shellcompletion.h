// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

#include <optional>

namespace lockscope::cli {

/// The output of `manual bash|zsh|fish`, which is a completion script, and of `manual words LINE` and
/// `manual bash-words LINE [WORD]`, which the scripts call. `arguments` begins after `manual`. No value: another
/// request.
[[nodiscard]] std::optional<QString> completionOutput(const QStringList& arguments);

} // namespace lockscope::cli
