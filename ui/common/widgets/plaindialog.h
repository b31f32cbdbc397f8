// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDialog>

namespace lockscope {

/// Returns `window`, which now deletes itself when it is closed.
template <typename Window> Window* deletedOnClose(Window* window)
{
    window->setAttribute(Qt::WA_DeleteOnClose);
    return window;
}

/// Has an empty column, and goes with its window or when it is closed.
[[nodiscard]] QDialog* makePlainDialog(const QString& name, const QString& title, QWidget* parent);

} // namespace lockscope
