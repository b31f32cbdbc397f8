// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/columncontents.h"

#include "common/figure.h"
#include "locktable/locktablemodel.h"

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
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &ColumnContents::measure);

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
    // The text of a group or a search result spans several columns.
    const auto* model = static_cast<const LockTableModel*>(m_view->model());
    if (!model->recordAt(row) && !model->briefAt(row))
        return false;

    bool hasGrown = false;
    const QFontMetrics metrics = m_view->fontMetrics();
    for (const LockColumn column : measuredLockColumns) {
        const QString text = model->index(row, int(column)).data().toString();
        // The advance is rounded, and a text that lacks a fraction of a pixel is elided.
        const int width = text.isEmpty() || text == unknownFigure() ? 0 : metrics.horizontalAdvance(text) + 1;
        if (width > m_widths.value(int(column), -1)) {
            m_widths.insert(int(column), width);
            hasGrown = true;
        }
    }
    return hasGrown;
}

} // namespace lockscope
