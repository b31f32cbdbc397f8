// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/run.h"

#include <optional>

namespace lockscope::cli {

/// `manual …`: man pages, completions and what these ask for. No value: it is none of that.
[[nodiscard]] std::optional<int> runManual(const QStringList& arguments, const Streams& streams);

} // namespace lockscope::cli
