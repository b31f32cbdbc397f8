// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

namespace lockscope {

// The lab counts its times in nanoseconds since the run began.
constexpr qint64 millisecond = 1'000'000;
constexpr qint64 second = 1'000'000'000;

} // namespace lockscope
