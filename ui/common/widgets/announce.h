// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

class QString;
class QWidget;

namespace lockscope {

/// Tells a screen reader about news in `widget`, wherever the focus is. `text` is its accessible name. GUI thread.
void announce(QWidget& widget, const QString& text);

} // namespace lockscope
