// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/screenroom.h"

#include <QScreen>
#include <QWidget>

namespace lockscope {

namespace {

/// A window learns its own only when it is on screen; the usual desktops draw none that is higher.
constexpr int titleBarHeight = 40;

} // namespace

QSize fitToScreen(const QWidget& window, QSize wanted)
{
    return wanted.boundedTo(window.screen()->availableSize() - QSize(0, titleBarHeight));
}

} // namespace lockscope
