// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/wraplayout.h"

namespace lockscope {

WrapLayout::WrapLayout(QWidget* parent, QSize gap)
    : QLayout(parent)
    , m_gap(gap)
{
    setContentsMargins(0, 0, 0, 0);
}

WrapLayout::~WrapLayout() { qDeleteAll(m_items); }

QSize WrapLayout::minimumSize() const
{
    QSize size(0, 0);
    for (const QLayoutItem* item : m_items)
        size = size.expandedTo(item->sizeHint());
    return size.grownBy(contentsMargins());
}

void WrapLayout::setGeometry(const QRect& rect)
{
    QLayout::setGeometry(rect);
    arrange(rect, true);
}

int WrapLayout::arrange(const QRect& rect, bool moves) const
{
    const QRect room = rect.marginsRemoved(contentsMargins());
    const int rowHeight = minimumSize().shrunkBy(contentsMargins()).height();
    QPoint at = room.topLeft();
    for (QLayoutItem* item : m_items) {
        if (item->isEmpty())
            continue;
        const int width = item->sizeHint().width();
        if (at.x() > room.left() && at.x() + width > room.left() + room.width())
            at = { room.left(), at.y() + rowHeight + m_gap.height() };
        if (moves)
            item->setGeometry({ at, QSize(width, rowHeight) });
        at.rx() += width + m_gap.width();
    }
    return at.y() + rowHeight + contentsMargins().bottom() - rect.top();
}

} // namespace lockscope
