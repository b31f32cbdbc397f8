// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/incidentitem.h"

#include "common/figure.h"
#include "common/locktext.h"
#include "common/selectedperiod.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/labels.h"
#include "common/widgets/plaintip.h"
#include "deployment/problemwatch.h"

#include <QPainter>

namespace lockscope {

namespace {

constexpr QMargins incidentBadgeMargins { tightMargin, tightMargin, tightMargin, tightMargin };
constexpr int incidentBadgePadding = 7;

} // namespace

IncidentItem::IncidentItem(QTreeWidget* list, const ProblemWatch& problems)
    : QTreeWidgetItem(list)
    , m_problems(problems)
{
}

void IncidentItem::setEntry(const ProblemListEntry& entry)
{
    m_entry = entry;
    m_row.reset();
}

const IncidentRow& IncidentItem::row() const
{
    if (!m_row)
        m_row = incidentRow(m_entry, m_problems.diagnosis(), QDateTime::currentMSecsSinceEpoch());
    return *m_row;
}

QVariant IncidentItem::data(int column, int role) const
{
    if (role == Qt::DisplayRole)
        return cellText(IncidentColumn(column));
    if (role == toneRole)
        return int(row().tone);
    if (role == Qt::ToolTipRole && column == IncidentLocks)
        return plainTip(row().locks);
    if (role == Qt::ForegroundRole && !row().isOngoing)
        return QBrush(currentColors().muted);
    if (role == Qt::FontRole && column == IncidentLocks && row().isOngoing) {
        return boldFont(treeWidget()->font());
    }
    return QTreeWidgetItem::data(column, role);
}

QString IncidentItem::cellText(IncidentColumn column) const
{
    switch (column) {
    case IncidentVerdict:
        return row().verdict;
    case IncidentLocks:
        return row().locks;
    case IncidentStart:
        return m_entry.startedMs == 0 ? unknownFigure() : wallSecondText(m_entry.startedMs);
    case IncidentDuration:
        return row().duration.isEmpty() ? unknownFigure() : row().duration;
    case IncidentState:
        break;
    }
    return row().state.isEmpty() ? unknownFigure() : row().state;
}

void IncidentVerdictDelegate::paint(
    QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const
{
    option.widget->style()->drawControl(QStyle::CE_ItemViewItem, &option, painter, option.widget);

    const ThemeColors& colors = currentColors();
    const Tone tone = toneOfCard(CardTone(index.data(IncidentItem::toneRole).toInt()));
    QRect badge = option.rect;
    badge.setWidth(std::min(badge.width(), sizeHint(option, index).width()));
    badge -= incidentBadgeMargins;

    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(Qt::NoPen);
    painter->setBrush(tone == Tone::Neutral ? colors.window : colors.ground(tone));
    painter->drawRoundedRect(badge, 5, 5);
    painter->setPen(tone == Tone::Neutral ? colors.muted : colors.tone(tone));
    painter->drawText(badge, Qt::AlignCenter, index.data().toString());
    painter->restore();
}

QSize IncidentVerdictDelegate::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const
{
    const QSize badge(option.fontMetrics.horizontalAdvance(index.data().toString()) + 2 * incidentBadgePadding,
        option.fontMetrics.height() + 4);
    return badge.grownBy(incidentBadgeMargins);
}

} // namespace lockscope
