// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QSize>

class QWidget;

namespace lockscope {

/// `wanted`, as far as the window's screen has room for it beside panels and a title bar.
[[nodiscard]] QSize fitToScreen(const QWidget& window, QSize wanted);

} // namespace lockscope
