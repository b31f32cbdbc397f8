// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/taborder.h"

#include <QDialogButtonBox>
#include <QLayout>
#include <QScrollArea>
#include <QSplitter>

namespace lockscope {

namespace {

void collectTabStops(QWidget* widget, QList<QWidget*>& found)
{
    if (qobject_cast<QDialogButtonBox*>(widget))
        return; // it orders its buttons itself, and stands before them in the chain
    if (widget->focusPolicy() & Qt::TabFocus)
        found.append(widget);
    if (const auto* splitter = qobject_cast<QSplitter*>(widget)) {
        for (int i = 0; i < splitter->count(); ++i)
            collectTabStops(splitter->widget(i), found);
    } else if (const auto* area = qobject_cast<QScrollArea*>(widget); area && area->widget()) {
        collectTabStops(area->widget(), found);
    } else if (widget->layout()) {
        found += tabStops(widget->layout());
    }
}

} // namespace

QList<QWidget*> tabStops(const QLayout* layout)
{
    QList<QWidget*> found;
    for (int i = 0; layout && i < layout->count(); ++i) {
        QLayoutItem* item = layout->itemAt(i);
        if (item->widget())
            collectTabStops(item->widget(), found);
        else
            found += tabStops(item->layout());
    }
    return found;
}

void orderTabs(const QLayout* layout)
{
    const QList<QWidget*> widgets = tabStops(layout);
    for (qsizetype i = 1; i < widgets.size(); ++i)
        QWidget::setTabOrder(widgets.at(i - 1), widgets.at(i));
}

} // namespace lockscope
