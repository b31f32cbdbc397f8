// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/coverage.h"

namespace lockscope {

/// A size limit of the analysis that cost information. Limits that only shorten a count mark that count instead.
enum class TraceLimit : quint8 {
    Keys, ///< locks without waiters or findings were dropped
    NotableKeys,
    Arguments,
    Members,
    Holders,
    Readings,
    Subscribers,
    Channels, ///< the server refused to list them
    WaitGraph,
    ReportedLocks, ///< locks without waiters were left out of the report
    ReportedContendedLocks,
    Findings, ///< findings that the report's locks imply
    Mistakes, ///< findings that nothing else in the report shows
};
inline constexpr size_t traceLimitCount = size_t(TraceLimit::Mistakes) + 1;

/// What a report admits after reaching the limit. Translated.
[[nodiscard]] BlindSpot traceLimitSpot(TraceLimit limit);

} // namespace lockscope
