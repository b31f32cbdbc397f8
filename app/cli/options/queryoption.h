// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/options/invocation.h"
#include "cli/options/option.h"
#include "locks/names/lockquery.h"

// The argument of the commands that take a key, a pattern or a name.

namespace lockscope::cli {

/// `--name NAME`.
[[nodiscard]] Option nameOption(std::optional<QString>& name);
/// Errors: Usage, if there is also an argument, or the name has no letter or digit.
[[nodiscard]] Status checkNameOption(const Invocation& invocation, const std::optional<QString>& name);
/// No value without an argument, `--key` or `--name`.
[[nodiscard]] std::optional<LockQuery> lockQueryOf(const Invocation& invocation, const std::optional<QString>& name);

} // namespace lockscope::cli
