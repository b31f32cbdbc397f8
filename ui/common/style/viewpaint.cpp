// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/style/viewpaint.h"

#include "common/style/shapepaint.h"
#include "common/style/theme.h"

#include <QPainter>
#include <QStyleOption>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int shortestScrollHandle = 28;

int scrollHandleLength(const QStyleOptionSlider& bar, int trackLength)
{
    const qint64 range = qint64(bar.maximum) - bar.minimum;
    if (range <= 0)
        return trackLength;

    const auto proportional = int(qint64(bar.pageStep) * trackLength / (range + bar.pageStep));
    return std::min(trackLength, std::max(proportional, shortestScrollHandle));
}

} // namespace

void paintHeaderGround(const QStyleOption& header, QPainter& painter)
{
    const ThemeColors& colors = currentColors();
    const QRect& rect = header.rect;
    painter.fillRect(rect, colors.base);
    painter.fillRect(rect.left(), rect.bottom(), rect.width(), 1, colors.border);

    // The edge of a column appears where the user can drag it.
    if (header.type == QStyleOption::SO_Header && header.state.testFlag(QStyle::State_MouseOver))
        painter.fillRect(rect.right(), rect.top() + 5, 1, rect.height() - 10, colors.buttonOutline);
}

void paintItemGround(const QStyleOptionViewItem& item, QPainter& painter)
{
    if (!item.state.testFlag(QStyle::State_Selected)) {
        if (item.backgroundBrush.style() != Qt::NoBrush)
            painter.fillRect(item.rect, item.backgroundBrush);
        return;
    }

    painter.fillRect(item.rect, currentColors().selection);
    if (item.rect.left() == 0)
        paintSelectionBar(painter, item.rect);
}

void paintTabGround(const QStyleOption& tab, QPainter& painter)
{
    const ThemeColors& colors = currentColors();
    const QRect underline(tab.rect.left(), tab.rect.bottom() - 1, tab.rect.width(), 2);
    if (tab.state.testFlag(QStyle::State_Selected))
        painter.fillRect(underline, colors.link);
    else if (tab.state.testFlag(QStyle::State_MouseOver) && tab.state.testFlag(QStyle::State_Enabled))
        painter.fillRect(underline, colors.buttonOutline);
}

QRect scrollBarPart(const QStyleOptionSlider& bar, QStyle::SubControl part)
{
    const bool isHorizontal = bar.orientation == Qt::Horizontal;
    const int track = isHorizontal ? bar.rect.width() : bar.rect.height();
    const int handle = scrollHandleLength(bar, track);
    const int start
        = QStyle::sliderPositionFromValue(bar.minimum, bar.maximum, bar.sliderPosition, track - handle, bar.upsideDown);
    const auto span = [&](int from, int length) {
        const QRect rect
            = isHorizontal ? QRect(from, 0, length, bar.rect.height()) : QRect(0, from, bar.rect.width(), length);
        return QStyle::visualRect(bar.direction, bar.rect, rect);
    };

    switch (part) {
    case QStyle::SC_ScrollBarGroove:
        return span(0, track);
    case QStyle::SC_ScrollBarSubPage:
        return span(0, start);
    case QStyle::SC_ScrollBarSlider:
        return span(start, handle);
    case QStyle::SC_ScrollBarAddPage:
        return span(start + handle, track - start - handle);
    default:
        return {};
    }
}

void paintScrollBar(const QStyleOptionSlider& bar, QPainter& painter)
{
    const ThemeColors& colors = currentColors();
    painter.fillRect(bar.rect, colors.base);
    if (bar.maximum <= bar.minimum)
        return;

    const bool isActive = bar.state.testAnyFlags(QStyle::State_MouseOver | QStyle::State_Sunken);
    const int inset = isActive ? 2 : 3;
    paintRoundedBox(painter, scrollBarPart(bar, QStyle::SC_ScrollBarSlider).adjusted(inset, inset, -inset, -inset),
        { .fill = isActive ? colors.fieldOutline : colors.buttonOutline, .radius = 3 });
}

} // namespace lockscope
