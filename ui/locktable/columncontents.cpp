// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/columncontents.h"

#include "base/async/singleshot.h"
#include "common/figure.h"
#include "locktable/grouprows.h"
#include "locktable/locktablemodel.h"
#include "locktable/widerowpaint.h"

#include <QScrollBar>
#include <QTableView>

#include <array>

namespace lockscope {

namespace {

constexpr std::array measuredLockColumns { LockColumn::State, LockColumn::Key, LockColumn::Family, LockColumn::Owner,
    LockColumn::Waiters };
constexpr qint64 columnMeasuringPauseMs = 400;

} // namespace

ColumnContents::ColumnContents(QTableView* view)
    : QObject(view)
    , m_view(view)
{
    setUpSingleShot(m_timer, this, &ColumnContents::measure);

    const QAbstractItemModel* model = view->model();
    connect(model, &QAbstractItemModel::dataChanged, this, &ColumnContents::measureSoon);
    connect(model, &QAbstractItemModel::rowsInserted, this, &ColumnContents::measureSoon);
    connect(model, &QAbstractItemModel::rowsRemoved, this, &ColumnContents::measureSoon);
    connect(model, &QAbstractItemModel::layoutChanged, this, &ColumnContents::measureSoon);
    connect(view->verticalScrollBar(), &QScrollBar::valueChanged, this, &ColumnContents::measureSoon);
    connect(model, &QAbstractItemModel::modelReset, this, [this] {
        m_widths.clear();
        measureSoon();
    });
}

std::optional<int> ColumnContents::textWidth(LockColumn column) const
{
    const auto width = m_widths.constFind(int(column));
    return width == m_widths.cend() ? std::nullopt : std::optional(*width);
}

void ColumnContents::measureSoon()
{
    if (m_timer.isActive())
        return;

    const qint64 pauseLeft = m_sinceMeasured.isValid() ? columnMeasuringPauseMs - m_sinceMeasured.elapsed() : 0;
    m_timer.start(int(std::max<qint64>(pauseLeft, 0)));
}

void ColumnContents::measure()
{
    bool hasGrown = false;
    const int rowCount = m_view->model()->rowCount();
    const int bottom = m_view->viewport()->height();
    for (int row = std::max(m_view->rowAt(0), 0); row < rowCount && m_view->rowViewportPosition(row) < bottom; ++row)
        hasGrown = measureRow(row) || hasGrown;

    if (!m_widths.isEmpty())
        m_sinceMeasured.start();

    if (hasGrown)
        Q_EMIT changed();
}

bool ColumnContents::measureRow(int row)
{
    const auto* model = static_cast<const LockTableModel*>(m_view->model());
    if (const ListSection* group = model->rows().groupAt(row)) {
        const GroupRows& groups = model->groupRows();
        const bool hasLongerName = measureText(LockColumn::Key, groups.name(*group), keyIndentOf(*model, row));
        const QString holder
            = group->group.isHolder() ? QString() : groups.figure(*group, LockColumn::Owner, model->now());
        return measureText(LockColumn::Owner, holder) || hasLongerName;
    }

    // The text of a search result spans all columns.
    if (!model->recordAt(row))
        return false;

    bool hasGrown = false;
    for (const LockColumn column : measuredLockColumns) {
        const int indent = column == LockColumn::Key ? keyIndentOf(*model, row) : 0;
        hasGrown = measureText(column, model->index(row, int(column)).data().toString(), indent) || hasGrown;
    }
    return hasGrown;
}

bool ColumnContents::measureText(LockColumn column, const QString& text, int indent)
{
    // The advance is rounded, and a text that lacks a fraction of a pixel is elided.
    const int width
        = text.isEmpty() || text == unknownFigure() ? 0 : m_view->fontMetrics().horizontalAdvance(text) + 1 + indent;
    if (width <= m_widths.value(int(column), -1))
        return false;

    m_widths.insert(int(column), width);
    return true;
}

} // namespace lockscope
