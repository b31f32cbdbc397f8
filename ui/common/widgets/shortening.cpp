// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/shortening.h"

#include <QEvent>
#include <QHeaderView>
#include <QScrollBar>
#include <QTableView>
#include <QTreeView>

#include <algorithm>

namespace lockscope {

namespace {

constexpr const char* shortenedProperty = "isShortened";
constexpr const char* shortenedColumnsProperty = "shortenedColumns";

} // namespace

void markShortened(QWidget* widget) { widget->setProperty(shortenedProperty, true); }

bool isShortened(const QWidget& widget) { return widget.property(shortenedProperty).toBool(); }

void markShortenedColumns(QAbstractItemView* view, const QList<int>& columns)
{
    view->setProperty(shortenedColumnsProperty, QVariant::fromValue(columns));
}

bool isShortenedColumn(const QAbstractItemView& view, int column)
{
    return view.property(shortenedColumnsProperty).value<QList<int>>().contains(column);
}

QHeaderView* columnHeaderOf(const QAbstractItemView& view)
{
    if (const auto* table = qobject_cast<const QTableView*>(&view))
        return table->horizontalHeader();
    const auto* tree = qobject_cast<const QTreeView*>(&view);
    return tree ? tree->header() : nullptr;
}

ColumnFitter::ColumnFitter(QAbstractItemView* view)
    : QObject(view)
    , m_view(view)
{
    columnHeaderOf(*view)->setResizeContentsPrecision(0); // only the rows on screen are measured
    m_pending.setSingleShot(true);
    connect(&m_pending, &QTimer::timeout, this, &ColumnFitter::fit);

    const QAbstractItemModel* model = view->model();
    connect(model, &QAbstractItemModel::modelReset, this, &ColumnFitter::fitSoon);
    connect(model, &QAbstractItemModel::rowsInserted, this, &ColumnFitter::fitSoon);
    connect(model, &QAbstractItemModel::dataChanged, this, &ColumnFitter::fitSoon);
    connect(model, &QAbstractItemModel::layoutChanged, this, &ColumnFitter::fitSoon);
    connect(view->verticalScrollBar(), &QScrollBar::valueChanged, this, &ColumnFitter::fitSoon);
    if (const auto* tree = qobject_cast<QTreeView*>(view))
        connect(tree, &QTreeView::expanded, this, &ColumnFitter::fitSoon);
    view->installEventFilter(this);
}

void ColumnFitter::fitSoon()
{
    if (m_view->isVisible() && !m_pending.isActive())
        m_pending.start(0);
}

bool ColumnFitter::eventFilter(QObject* /*watched*/, QEvent* event)
{
    if (event->type() == QEvent::Show || event->type() == QEvent::Resize)
        m_pending.start(0);
    return false;
}

void ColumnFitter::fit()
{
    QHeaderView* header = columnHeaderOf(*m_view);
    for (int column = 0; column < header->count(); ++column) {
        if (header->isSectionHidden(column) || header->sectionResizeMode(column) != QHeaderView::Interactive)
            continue;

        const int cells = isShortenedColumn(*m_view, column) ? 0 : m_view->sizeHintForColumn(column);
        const int wanted = std::max(cells, header->isHidden() ? 0 : header->sectionSizeHint(column));
        if (wanted <= m_widest.value(column))
            continue;
        m_widest.insert(column, wanted);
        if (wanted > header->sectionSize(column))
            header->resizeSection(column, wanted);
    }
}

ColumnFitter* fitColumnsToText(QAbstractItemView* view, const QList<int>& shortened)
{
    markShortenedColumns(view, shortened);
    return new ColumnFitter(view);
}

} // namespace lockscope
