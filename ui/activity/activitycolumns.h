// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "activity/activitymodel.h"

class QWidget;

namespace lockscope {

/// The width in pixels at which `view` shows the usual texts of a column in full, in the current language.
[[nodiscard]] int activityColumnWidth(ActivityColumn column, const QWidget& view);

} // namespace lockscope
