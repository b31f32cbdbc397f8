// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/style/menupaint.h"

#include "common/style/shapepaint.h"
#include "common/style/theme.h"

#include <QPainter>
#include <QStyle>
#include <QStyleOption>

namespace lockscope {

void paintMenuPanel(const QStyleOption& menu, QPainter& painter)
{
    const ThemeColors& colors = currentColors();
    painter.fillRect(menu.rect, colors.buttonOutline);
    painter.fillRect(menu.rect.adjusted(1, 1, -1, -1), colors.base);
}

void paintMenuItem(const QStyle& base, const QStyleOptionMenuItem& item, QPainter& painter, const QWidget* widget)
{
    const ThemeColors& colors = currentColors();
    if (item.menuItemType == QStyleOptionMenuItem::Separator && item.text.isEmpty()) {
        painter.fillRect(item.rect.left(), item.rect.center().y(), item.rect.width(), 1, colors.border);
        return;
    }

    if (item.state.testFlag(QStyle::State_Selected) && item.state.testFlag(QStyle::State_Enabled)) {
        painter.fillRect(item.rect, colors.selection);
        paintSelectionBar(painter, item.rect);
    }

    QStyleOptionMenuItem label(item);
    label.state &= ~(QStyle::State_Selected | QStyle::State_Sunken);
    base.drawControl(QStyle::CE_MenuItem, &label, &painter, widget);
}

void paintMenuBarItem(const QStyle& style, const QStyleOptionMenuItem& item, QPainter& painter, const QWidget* widget)
{
    painter.fillRect(item.rect, currentColors().window);
    if (item.state.testFlag(QStyle::State_Selected))
        paintRoundedBox(painter, item.rect, { .fill = hoverShade(true) });

    const bool showsMnemonic = style.styleHint(QStyle::SH_UnderlineShortcut, &item, widget) != 0;
    const int flags
        = Qt::AlignCenter | Qt::TextSingleLine | (showsMnemonic ? Qt::TextShowMnemonic : Qt::TextHideMnemonic);
    style.drawItemText(&painter, item.rect, flags, item.palette, item.state.testFlag(QStyle::State_Enabled), item.text,
        QPalette::WindowText);
}

} // namespace lockscope
