// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>

class QLayout;
class QWidget;

namespace lockscope {

/// Lets Tab go through a layout as it is read, whatever order its widgets were made in; last, once all is in it. The
/// buttons of a QDialogButtonBox come after the rest: made as they stand, or Tab never leaves them (Qt 6.4).
void orderTabs(const QLayout* layout);
/// The widgets that orderTabs() would chain, in reading order.
[[nodiscard]] QList<QWidget*> tabStops(const QLayout* layout);

} // namespace lockscope
