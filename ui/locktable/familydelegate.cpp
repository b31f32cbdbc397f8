// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/familydelegate.h"

#include "common/style/familyicon.h"
#include "common/style/icons.h"
#include "common/style/theme.h"
#include "locktable/lockcolumns.h"

#include <QPainter>

namespace lockscope {

namespace {

constexpr int familyIconSize = 16;

} // namespace

void FamilyDelegate::paintCell(
    QPainter& painter, const QStyleOptionViewItem& option, const QModelIndex&, const Cell& cell) const
{
    const qreal ratio = painter.device()->devicePixelRatioF();
    const QPoint at(cell.rect.left(), cell.rect.top() + (cell.rect.height() - familyIconSize) / 2);
    painter.drawPixmap(at, tintedPixmap(familyIcon(cell.lock.family), currentColors().muted, familyIconSize, ratio));
    drawCellText(painter, option,
        { lockFamilyText(cell.lock.family), cell.rect.adjusted(iconSpace, 0, 0, 0),
            Qt::AlignLeading | Qt::AlignVCenter });
}

} // namespace lockscope
