// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace lockscope::timeline {

// Measures of the time line, in pixels.
inline constexpr int gutter = 210; ///< names of the lanes
inline constexpr int rightMargin = 10;
inline constexpr int ruler = 28; ///< times, on top
inline constexpr int laneHeight = 20;

} // namespace lockscope::timeline
