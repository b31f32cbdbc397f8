// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QStringView>

#include <optional>

namespace lockscope {

/// A duration as people type it: `250ms`, `90s`, `5m`, `1.5h`, `7d`; a bare number counts as so many `bareUnit`.
/// Nothing where it is none, is negative, or is longer than a century.
[[nodiscard]] std::optional<Milliseconds> typedDuration(QStringView text, Milliseconds bareUnit);

} // namespace lockscope
