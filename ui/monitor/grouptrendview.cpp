// SPDX-License-Identifier: GPL-3.0-or-later
#include "monitor/grouptrendview.h"

#include "common/clipboard.h"
#include "common/lockrequest.h"
#include "common/style/theme.h"
#include "common/widgets/listkeys.h"
#include "monitor/trendpaint.h"

#include <QApplication>
#include <QHeaderView>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>

namespace lockscope {

namespace {

LockSubject subjectOfGroup(const GroupTrend& group)
{
    return { .locks = { { group.firstKey, group.place.first } },
        .pattern = group.hasOtherKeys ? group.name() : QByteArray() };
}

} // namespace

GroupTrendView::GroupTrendView(GroupTrendModel& model, QWidget* parent)
    : QTreeView(parent)
    , m_model(model)
{
    setObjectName(QStringLiteral("groupTrends"));
    setAccessibleName(tr("Lock groups"));
    setModel(&model);
    setRootIsDecorated(false);
    setUniformRowHeights(true);
    setAllColumnsShowFocus(true);
    // A selection would hide the colors of the row, and the filter already shows what was chosen.
    setSelectionMode(NoSelection);
    setTextElideMode(Qt::ElideMiddle);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    header()->setSectionsMovable(false);
    header()->setSectionResizeMode(QHeaderView::Fixed);
    connect(this, &QTreeView::clicked, this, &GroupTrendView::choose);
    connect(this, &QTreeView::doubleClicked, this, [this](const QModelIndex& index) {
        if (const GroupTrend* group = m_model.groupAt(index.row()))
            sendLockRequest(*this, LockRequest::Action::History, subjectOfGroup(*group));
    });
    new ListKeys(this, this, [this] {
        if (const GroupTrend* group = m_model.groupAt(currentIndex().row()))
            copyBytes(group->name());
    });
}

int GroupTrendView::heightFor(int room) const
{
    const int count = m_model.rowCount();
    const int frame = header()->sizeHint().height() + 2 * frameWidth();
    const int rowHeight = count > 0 ? std::max(sizeHintForRow(0), 1) : 1;
    const int rows = std::min(count, (room - frame) / rowHeight);
    return rows > 0 && rows >= std::min(count, 2) ? frame + rows * rowHeight : 0;
}

void GroupTrendView::choose(const QModelIndex& index)
{
    if (const GroupTrend* group = m_model.groupAt(index.row()); group && !group->name().isEmpty())
        Q_EMIT groupChosen(group->name());
}

// Widths depend on the window alone, so that changing values never move a column.
void GroupTrendView::resizeEvent(QResizeEvent* event)
{
    using Model = GroupTrendModel;
    QTreeView::resizeEvent(event);
    const int unit = fontMetrics().horizontalAdvance(u'0');
    const bool isNarrow = width() < 130 * unit;
    int rest = viewport()->width();
    for (const auto& [column, characters] : { std::pair(Model::Role, 18), std::pair(Model::Status, 19),
             std::pair(Model::Held, 7), std::pair(Model::Rate, 9), std::pair(Model::Trend, 13),
             std::pair(Model::UsualHold, 11), std::pair(Model::Waiting, 8) }) {
        const bool isHidden = isNarrow && (column == Model::Trend || column == Model::UsualHold);
        setColumnHidden(column, isHidden);
        if (!isHidden) {
            setColumnWidth(column, characters * unit);
            rest -= characters * unit;
        }
    }
    setColumnHidden(Model::Timeline, rest < 30 * unit);
    const int name = rest < 30 * unit ? rest : std::min(rest / 2, 48 * unit);
    setColumnWidth(Model::Group, name);
    setColumnWidth(Model::Timeline, rest - name);
}

QRect GroupTrendView::chartArea(GroupTrendModel::Column column, const QRect& row) const
{
    return QRect(columnViewportPosition(column), row.y(), columnWidth(column), row.height()).adjusted(5, 3, -5, -3);
}

void GroupTrendView::drawRow(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const
{
    QTreeView::drawRow(painter, option, index);
    const GroupTrend* group = m_model.groupAt(index.row());
    if (!group)
        return;
    const LockTrends& trends = m_model.trends();
    if (!isColumnHidden(GroupTrendModel::Trend)) {
        paintRateSparkline(*painter, chartArea(GroupTrendModel::Trend, option.rect), trends.span(),
            currentColors().info, group->activity);
    }
    if (isColumnHidden(GroupTrendModel::Timeline))
        return;
    const QRect area = chartArea(GroupTrendModel::Timeline, option.rect);
    if (const SelectedPeriod& period = m_model.period(); period.isSet()) {
        const auto xOf = [&](qint64 ms) {
            const qint64 offset = (trends.endMs() - ms) * area.width() / (trends.span() * 1000);
            return area.right() + 1 - int(std::clamp<qint64>(offset, 0, area.width()));
        };
        const int left = xOf(period.fromMs);
        painter->fillRect(
            left, option.rect.y(), xOf(period.untilMs) - left, option.rect.height(), currentColors().border);
    }
    paintVerdictTimeline(*painter, area, trends.span(), group->activity);
}

qint64 GroupTrendView::timeAt(int x) const
{
    const QRect area = chartArea(GroupTrendModel::Timeline, viewport()->rect());
    const int width = std::max(area.width(), 1);
    return m_model.trends().endMs()
        - std::clamp(area.right() + 1 - x, 0, width) * m_model.trends().span() * 1000 / width;
}

SelectedPeriod GroupTrendView::draggedPeriod(int x) const
{
    if (std::abs(x - m_dragFromX.value_or(x)) < QApplication::startDragDistance())
        return {};
    return { std::min(m_dragFromMs, timeAt(x)), std::max(m_dragFromMs, timeAt(x)) };
}

void GroupTrendView::mousePressEvent(QMouseEvent* event)
{
    const int x = event->position().toPoint().x();
    if (event->button() != Qt::LeftButton || columnAt(x) != GroupTrendModel::Timeline)
        return QTreeView::mousePressEvent(event);
    m_dragFromX = x;
    m_dragFromMs = timeAt(x);
}

void GroupTrendView::mouseMoveEvent(QMouseEvent* event)
{
    if (m_dragFromX)
        m_model.setPeriod(draggedPeriod(event->position().toPoint().x()));
    else
        QTreeView::mouseMoveEvent(event);
}

void GroupTrendView::mouseReleaseEvent(QMouseEvent* event)
{
    if (!m_dragFromX)
        return QTreeView::mouseReleaseEvent(event);
    const SelectedPeriod period = draggedPeriod(event->position().toPoint().x());
    m_dragFromX.reset();
    Q_EMIT periodSelected(period);
}

void GroupTrendView::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        choose(currentIndex());
    else
        QTreeView::keyPressEvent(event);
}

void GroupTrendView::contextMenuEvent(QContextMenuEvent* event)
{
    const QModelIndex index = event->reason() == QContextMenuEvent::Mouse ? indexAt(event->pos()) : currentIndex();
    const GroupTrend* group = m_model.groupAt(index.row());
    if (!group || group->name().isEmpty())
        return;
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(tr("Filter the table"), this, [this, name = group->name()] { Q_EMIT groupChosen(name); });
    menu->addAction(tr("History"), this,
        [this, subject = subjectOfGroup(*group)] { sendLockRequest(*this, LockRequest::Action::History, subject); });
    menu->addAction(tr("This is normal…"), this,
        [this, key = group->firstKey, role = group->role] { Q_EMIT normalRequested(key, role); });
    menu->popup(event->globalPos());
}

} // namespace lockscope
