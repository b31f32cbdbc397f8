// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QVariant>
#include <QWidget>

namespace lockscope {

/// The accessible names, tool tips and texts of all visible widgets in `place`, one per line.
inline QString namesIn(const QWidget& place)
{
    QStringList texts;
    for (const QWidget* widget : place.findChildren<QWidget*>()) {
        if (widget->isVisible())
            texts << widget->accessibleName() << widget->toolTip() << widget->property("text").toString();
    }
    return texts.join(u'\n');
}

} // namespace lockscope
