// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/entersafedialog.h"

#include <QKeyEvent>

namespace lockscope {

void EnterSafeDialog::keyPressEvent(QKeyEvent* event)
{
    // What comes here no widget wanted; QDialog would press the default button.
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter)
        QDialog::keyPressEvent(event);
}

} // namespace lockscope
