// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/keys/tracedevent.h"

namespace lockscope {

class KeyTrace;

/// Finds out where the effect's token comes from. Call this before `trace` applies the effect. Marks the token's latest
/// refusal as used. No I/O.
[[nodiscard]] PassedToken takePassedToken(KeyTrace& trace, const LockEffect& effect, const TokenFacts& token);

} // namespace lockscope
