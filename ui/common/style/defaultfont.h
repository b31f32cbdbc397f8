// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFont>

namespace lockscope {

/// Returns `desktopFont` if a desktop has chosen it. In place of Qt's fallback, returns Roboto if that is installed.
/// Needs a QGuiApplication.
[[nodiscard]] QFont windowFont(const QFont& desktopFont);
/// Applies windowFont() to the application. A desktop's font is left alone, so that it can still change. GUI thread.
void useWindowFont();

} // namespace lockscope
