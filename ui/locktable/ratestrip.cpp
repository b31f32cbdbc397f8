// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/ratestrip.h"

#include "common/widgets/labels.h"
#include "locktable/grouprows.h"
#include "locktable/lockcelldelegate.h"
#include "locktable/locktablemodel.h"
#include "trends/activitytext.h"

#include <QHeaderView>
#include <QLabel>
#include <QPainter>
#include <QTableView>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

constexpr int rateStripBars = activityBarCount / 2;
constexpr int rateStripBarStep = 3;
constexpr int rateStripChartWidth = rateStripBars * rateStripBarStep;

void paintRateStripChart(QPainter& painter, const QRect& area, const ActivityTable& table, const ActivityRow& row)
{
    // Pairs are counted from the epoch, so that a finished bar keeps its height.
    const int shift = int(table.fromMs / table.barMs % 2);
    std::array<double, rateStripBars> rates {};
    for (int bar = shift; bar < activityBarCount; ++bar)
        rates[size_t((bar - shift) / 2)] += row.bars.at(bar).rate;

    QColor color = currentColors().info;
    color.setAlphaF(0.68F);
    const double highest = std::ranges::max(rates);
    for (int bar = 0; bar < rateStripBars; ++bar) {
        if (const double rate = rates[size_t(bar)]; rate > 0) {
            const int height = std::max(qRound(rate / highest * area.height()), 2);
            painter.fillRect(
                area.left() + bar * rateStripBarStep, area.bottom() + 1 - height, rateStripBarStep - 1, height, color);
        }
    }
}

} // namespace

RateStrip::RateStrip(QTableView& view, const LockTableModel& model)
    : m_view(view)
    , m_model(model)
    , m_title(mutedLabel(tr("Acquired, last 2 minutes"), view.horizontalHeader()))
{
    m_title->setObjectName(QStringLiteral("rateTitle"));
    m_title->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_title->setWordWrap(false);
    m_title->setAttribute(Qt::WA_TransparentForMouseEvents);
    m_title->hide();
}

int RateStrip::wantedWidth() const
{
    if (m_model.grouping() != ListGrouping::LockGroup)
        return 0;

    const int rate = m_view.fontMetrics().horizontalAdvance(u'0') * 10; // as wide as "≥ 2.5/min"
    return std::max(rateStripChartWidth + rate, m_title->sizeHint().width()) + 2 * LockCellDelegate::margin;
}

QRect RateStrip::rect() const
{
    const int width = wantedWidth();
    const int left = m_view.viewport()->width() - width;
    const bool hasRoom = width > 0 && m_view.horizontalHeader()->length() <= left;
    return hasRoom ? QRect(left, 0, width, m_view.viewport()->height()) : QRect();
}

void RateStrip::placeTitle()
{
    const QRect strip = rect();
    const int margin = LockCellDelegate::margin;
    if (!strip.isEmpty())
        m_title->setGeometry(strip.left() + margin, 0, strip.width() - 2 * margin, m_view.horizontalHeader()->height());
    m_title->setVisible(!strip.isEmpty());
}

/// A lock shows the activity of its group only if it is the whole group.
const ActivityRow* RateStrip::activityAt(int row) const
{
    const GroupRows& groups = m_model.groupRows();
    if (const ListSection* section = m_model.rows().sections().sectionAt(row))
        return section->row == row ? groups.activityOf(section->group) : nullptr;

    const LockRecord* lock = groups.hasActivity() ? m_model.recordAt(row) : nullptr;
    const ActivityRow* activity = lock ? groups.activityOf(listGroupOf(*lock, ListGrouping::LockGroup)) : nullptr;
    return activity && !activity->group.hasOtherKeys ? activity : nullptr;
}

void RateStrip::paintRow(QPainter& painter, int row, bool isSelected) const
{
    const int top = m_view.rowViewportPosition(row);
    const int height = m_view.rowHeight(row);
    const int columnsEnd = m_view.horizontalHeader()->length();
    if (isSelected)
        painter.fillRect(
            columnsEnd, top, m_view.viewport()->width() - columnsEnd, height, m_view.palette().highlight());

    const ActivityRow* activity = activityAt(row);
    if (!activity || activity->total.acquisitions == 0)
        return;

    const ActivityTable& table = m_model.groupRows().activity();
    const int margin = LockCellDelegate::margin;
    const QRect strip = rect();
    const QRect cell(strip.left() + margin, top, strip.width() - 2 * margin, height);
    paintRateStripChart(painter, { cell.left(), top + height / 4, rateStripChartWidth, height / 2 }, table, *activity);
    painter.setPen(currentColors().text);
    painter.drawText(
        cell, Qt::AlignRight | Qt::AlignVCenter | Qt::TextSingleLine, ActivityRowText(table, *activity).rate());
}

} // namespace lockscope
