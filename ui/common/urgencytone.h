// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/style/theme.h"
#include "problems/problemtally.h"

namespace lockscope {

/// Red is reserved for problems that block clients, and what is only worth checking has no color.
[[nodiscard]] inline Tone urgencyTone(Urgency urgency)
{
    return urgency == Urgency::Blocking ? Tone::Danger : urgency == Urgency::Warning ? Tone::Warning : Tone::Neutral;
}

} // namespace lockscope
