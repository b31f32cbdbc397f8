// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDialog>

namespace lockscope {

/// Has an empty column, and goes with its window or when it is closed.
[[nodiscard]] QDialog* makePlainDialog(const QString& name, const QString& title, QWidget* parent);

} // namespace lockscope
