// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

namespace lockscope {

/// Replaces the traceTokenId() of a guessable secret in trace reports and in the ledger. The evidence file stores these
/// IDs, and they are as easy to reverse as fingerprints. All secrets of a key therefore count as one shared token.
inline constexpr quint64 secretTokenId = 1;

} // namespace lockscope
