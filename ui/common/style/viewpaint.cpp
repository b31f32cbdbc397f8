// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/style/viewpaint.h"

#include "common/style/shapepaint.h"
#include "common/style/theme.h"

#include <QPainter>
#include <QStyleOption>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int sortArrowWidth = 12;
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

void paintHeaderSection(const QStyle& style, const QStyleOptionHeader& header, QPainter& painter, const QWidget* widget)
{
    paintHeaderGround(header, painter);

    const QColor ink = currentColors().muted;
    const int margin = style.pixelMetric(QStyle::PM_HeaderMargin, &header, widget);
    QRect room = header.rect.adjusted(margin, 0, -margin, -1);
    if (header.sortIndicator != QStyleOptionHeader::None) {
        // The arrow follows the title. Qt calls the indicator of an ascending order SortDown.
        room.setRight(room.right() - sortArrowWidth);
        const bool isLeading = !header.textAlignment.testAnyFlags(Qt::AlignRight | Qt::AlignHCenter);
        const int titleEnd = room.left() + header.fontMetrics.size(0, header.text).width();
        const int left = isLeading && header.icon.isNull() ? std::min(titleEnd, room.right()) : room.right();
        const QRect arrow(left + 3, room.top(), sortArrowWidth, room.height());
        paintChevron(painter, QStyle::visualRect(header.direction, header.rect, arrow),
            header.sortIndicator == QStyleOptionHeader::SortDown ? Qt::UpArrow : Qt::DownArrow, ink);
    }

    const auto paintTitle = [&](auto title) {
        title.rect = QStyle::visualRect(header.direction, header.rect, room);
        title.palette.setColor(QPalette::ButtonText, ink);
        if (title.textAlignment.testFlag(Qt::AlignTop))
            title.rect.setTop(title.rect.top() + 4);
        else
            title.textAlignment |= Qt::AlignVCenter;
        style.drawControl(QStyle::CE_HeaderLabel, &title, &painter, widget);
    };
    if (const auto* elided = qstyleoption_cast<const QStyleOptionHeaderV2*>(&header))
        paintTitle(*elided);
    else
        paintTitle(header);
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
