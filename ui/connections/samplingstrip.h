// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

class QAction;
class QWidget;

namespace lockscope {

class Session;

/// Creates the line that says how many keys sampling has skipped, with a button for `deepScan`. It is hidden while no
/// key is skipped, and stays closed until the next connection once the operator closes it. `parent` owns it.
[[nodiscard]] QWidget* makeSamplingStrip(const Session& session, QAction* deepScan, QWidget* parent);

} // namespace lockscope
