// SPDX-License-Identifier: GPL-3.0-or-later
#include "monitor/locktreepaint.h"

#include "common/locktext.h"
#include "common/style/icons.h"
#include "common/urgencytone.h"
#include "common/widgets/messagestrip.h"
#include "locktable/locktablemodel.h"
#include "monitor/rowfacts.h"
#include "monitor/trendpaint.h"

#include <QDateTime>
#include <QHeaderView>
#include <QPainter>

namespace lockscope {

namespace {

using TreeColumn = LockTreeItem::Column;
constexpr int treePadding = LockTreeItem::padding;

/// The part of `row` from one column to another, without the padding.
QRect treeCells(const QTreeWidget& tree, const QRect& row, int first, int last)
{
    return { QPoint(tree.columnViewportPosition(first) + treePadding, row.top()),
        QPoint(tree.columnViewportPosition(last) + tree.columnWidth(last) - treePadding - 1, row.bottom()) };
}

int treeXOf(const QRect& lane, const LockTrends& trends, qint64 ms)
{
    const qint64 offset = (trends.endMs() - ms) * lane.width() / (trends.span() * 1000);
    return lane.right() + 1 - int(std::clamp<qint64>(offset, 0, std::max(lane.width(), 0)));
}

/// Returns the width of the text.
int paintTreeText(QPainter& painter, const QRect& area, const QString& text, const QColor& color,
    Qt::TextElideMode elision = Qt::ElideRight, Qt::Alignment alignment = Qt::AlignLeft)
{
    const QString shown = painter.fontMetrics().elidedText(text, elision, area.width());
    painter.setPen(color);
    painter.drawText(area, int(alignment | Qt::AlignVCenter) | Qt::TextSingleLine, shown);
    return painter.fontMetrics().horizontalAdvance(shown);
}

void paintTreeBox(QPainter& painter, const QRect& box, const QColor& ground, const QColor& border)
{
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(border);
    painter.setBrush(ground);
    painter.drawRoundedRect(QRectF(box).adjusted(0.5, 0.5, -0.5, -0.5), 4, 4);
    painter.setRenderHint(QPainter::Antialiasing, false);
}

void paintTreeFinding(QPainter& painter, const QRect& rect, QRect area, const LockTreeItem& item)
{
    constexpr int iconSize = 14;
    const ThemeColors& colors = currentColors();
    const QFontMetrics metrics = painter.fontMetrics();
    const FindingRowText text = item.findingText();
    const Tone tone = item.isOutdated ? Tone::Neutral : urgencyTone(text.urgency);
    // All badges have one width, so that all sentences start at the same place.
    const int widest = std::max({ metrics.horizontalAdvance(problemTitle(ProblemKind::Blocking, Urgency::Warning)),
        metrics.horizontalAdvance(problemTitle(ProblemKind::LeaseTooShort, Urgency::Warning)),
        metrics.horizontalAdvance(urgencyText(Urgency::WorthChecking)) });
    const int height = metrics.height() + (item.row.problem ? 7 : 4);
    const QRect badge(area.left(), rect.top() + (rect.height() - height + 1) / 2, widest + iconSize + 20, height);
    paintTreeBox(painter, badge, colors.ground(tone), colors.ground(tone));
    painter.drawPixmap(badge.left() + 6, badge.top() + (height - iconSize) / 2,
        tintedPixmap(tone == Tone::Neutral ? QStringLiteral("help") : toneIcon(tone), colors.tone(tone), iconSize,
            item.treeWidget()->devicePixelRatioF()));
    paintTreeText(painter, badge.adjusted(iconSize + 11, 0, 0, 0), text.badge, colors.tone(tone));
    area.setLeft(badge.right() + 12);
    const QColor color = item.isOutdated ? colors.muted : colors.text;
    if (item.row.lead) { // a long key must leave room for the facts
        const int width
            = paintTreeText(painter, area.adjusted(0, 0, -area.width() / 2, 0), text.headline, color, Qt::ElideMiddle);
        paintTreeText(painter, area.adjusted(width + 12, 0, 0, 0), text.evidence, colors.muted);
    } else {
        const int shift = text.evidence.isEmpty() ? 0 : metrics.height() / 2 + 1;
        paintTreeText(painter, area.translated(0, -shift), text.headline, color);
        paintTreeText(painter, area.translated(0, shift), text.evidence, colors.muted);
    }
    if (item.isOutdated)
        return;
    const QRect button = treeCells(*item.treeWidget(), badge, TreeColumn::Ttl, TreeColumn::Ttl).adjusted(-4, 0, 0, 0);
    const bool releases = item.row.problem && isReleaseMainAction(*item.row.problem);
    paintTreeBox(painter, button, colors.alternate, colors.border);
    paintTreeText(
        painter, button, text.action, releases ? colors.danger : colors.text, Qt::ElideRight, Qt::AlignHCenter);
}

void paintTreeCells(QPainter& painter, const QRect& rect, int left, const LockTreeItem& item)
{
    const ThemeColors& colors = currentColors();
    const auto cells = [&](int first, int last) { return treeCells(*item.treeWidget(), rect, first, last); };
    const LockRecord* lock = item.heldLock();
    QRect name = cells(TreeColumn::Name, TreeColumn::Name);
    name.setLeft(left);
    const bool hasEnded = item.isOutdated || (item.row.kind == OutlineRow::Kind::Lock && !lock);
    const QColor color = item.row.kind == OutlineRow::Kind::More ? colors.link : hasEnded ? colors.muted : colors.text;
    paintTreeText(painter, name, item.text(TreeColumn::Name), color, Qt::ElideMiddle);
    // Below a problem or lead, the badge already has the color.
    const bool isExplained = item.parent() && static_cast<const LockTreeItem*>(item.parent())->isFinding();
    const bool isQuiet = item.group() && item.group()->activity.quietSinceMs() != 0;
    const Tone tone = isQuiet ? Tone::Warning : lock && !isExplained ? lockTone(*lock) : Tone::Neutral;
    paintTreeText(painter, cells(TreeColumn::Status, lock ? TreeColumn::Status : TreeColumn::Ttl),
        item.text(TreeColumn::Status), tone == Tone::Info ? colors.muted : colors.tone(tone));
    for (const int column : { TreeColumn::Holder, TreeColumn::Token, TreeColumn::Ttl }) {
        paintTreeText(painter, cells(column, column), item.text(column),
            column == TreeColumn::Token ? colors.muted : colors.text, Qt::ElideRight,
            column == TreeColumn::Ttl ? Qt::AlignRight : Qt::AlignLeft);
    }
}

void paintTreeLane(QPainter& painter, const QRect& rect, const LockTreeItem& item)
{
    const LockTrends& trends = item.sources.trends;
    const QRect area = treeCells(*item.treeWidget(), rect, TreeColumn::Timeline, TreeColumn::Timeline);
    const int middle = rect.top() + rect.height() / 2;
    if (const SelectedPeriod& period = item.sources.period; period.isSet()) {
        const int left = treeXOf(area, trends, period.fromMs);
        painter.fillRect(
            left, rect.y(), treeXOf(area, trends, period.untilMs) - left, rect.height(), currentColors().infoGround);
    }
    if (const GroupTrend* group = item.group()) {
        paintVerdictTimeline(painter, { area.x(), middle - 5, area.width(), 10 }, trends.span(), group->activity,
            !item.row.hasProblemRow);
    } else if (const LockRecord* lock = item.heldLock()) {
        const qint64 heldMs = lock->heldFor(item.sources.table.now()).count();
        const int left = std::min(treeXOf(area, trends, trends.endMs() - heldMs), area.right() - 1);
        painter.fillRect(left, middle - 1, area.right() + 1 - left, 2, laneColor(lockTone(*lock)));
    }
}

class LockTreeHeader final : public QHeaderView {
public:
    LockTreeHeader(QTreeWidget& tree, const LockTrends& trends)
        : QHeaderView(Qt::Horizontal, &tree)
        , m_tree(tree)
        , m_trends(trends)
    {
    }

protected:
    void paintSection(QPainter* painter, const QRect& rect, int column) const override
    {
        const ThemeColors& colors = currentColors();
        painter->fillRect(rect, colors.alternate);
        painter->fillRect(rect.x(), rect.bottom(), rect.width(), 1, colors.border);
        QRect area = treeCells(m_tree, rect, column, column);
        if (column == TreeColumn::Timeline)
            return paintAxis(*painter, area);
        if (column == TreeColumn::Name)
            area.setLeft(m_tree.indentation() + 2);
        paintTreeText(*painter, area, m_tree.headerItem()->text(column), colors.muted, Qt::ElideRight,
            column == TreeColumn::Ttl ? Qt::AlignRight : Qt::AlignLeft);
    }

private:
    void paintAxis(QPainter& painter, const QRect& area) const
    {
        const auto label = [](qint64 ms, qint64 step) {
            return QDateTime::fromMSecsSinceEpoch(ms).toString(step < 60'000 ? u"HH:mm:ss" : u"HH:mm");
        };
        qint64 step = 0;
        int width = 0;
        for (const int seconds : { 10, 20, 30, 60, 120, 300, 600, 900, 1800, 3600 }) {
            step = seconds * 1000LL;
            width = fontMetrics().horizontalAdvance(label(0, step)) + 2;
            if (seconds * area.width() / m_trends.span() >= width * 3 / 2) // a label at the edge moves inward
                break;
        }
        const qint64 fromMs = std::max<qint64>(m_trends.endMs() - m_trends.span() * 1000, 0);
        for (qint64 ms = m_trends.endMs() / step * step; ms > fromMs; ms -= step) {
            const int x = treeXOf(area, m_trends, ms);
            painter.fillRect(x, area.bottom() - 4, 1, 4, currentColors().muted);
            const int left = std::max(std::min(x - width / 2, area.right() + 4 - width), area.left() - 4);
            paintTreeText(
                painter, { left, area.top(), width, area.height() - 4 }, label(ms, step), currentColors().muted);
        }
    }

    const QTreeWidget& m_tree;
    const LockTrends& m_trends;
};

} // namespace

qint64 treeTimeAt(const QTreeWidget& tree, const LockTrends& trends, int x)
{
    const QRect area = treeCells(tree, {}, TreeColumn::Timeline, TreeColumn::Timeline);
    const int width = std::max(area.width(), 1);
    return trends.endMs() - std::clamp(area.right() + 1 - x, 0, width) * trends.span() * 1000 / width;
}

void paintTreeRow(QPainter& painter, const QRect& rect, const LockTreeItem& item)
{
    const ThemeColors& colors = currentColors();
    const QTreeWidget& tree = *item.treeWidget();
    painter.save();
    painter.fillRect(rect, item.isSelected() ? colors.infoGround : colors.base);
    if (!item.parent())
        painter.fillRect(rect.x(), rect.y(), rect.width(), 1, colors.window);
    if (!item.row.children.isEmpty()) {
        QStyleOption arrow;
        arrow.initFrom(&tree);
        arrow.rect = QRect(2, rect.y(), tree.indentation(), rect.height());
        arrow.state |= item.isExpanded() ? QStyle::State_Children | QStyle::State_Open : QStyle::State_Children;
        tree.style()->drawPrimitive(QStyle::PE_IndicatorBranch, &arrow, &painter, &tree);
    }
    const int left = tree.indentation() * (item.parent() ? 2 : 1) + 2;
    if (item.isFinding())
        paintTreeFinding(
            painter, rect, treeCells(tree, rect, 0, TreeColumn::Token).adjusted(left - treePadding, 0, 0, 0), item);
    else
        paintTreeCells(painter, rect, left, item);
    if (!tree.isColumnHidden(TreeColumn::Timeline))
        paintTreeLane(painter, rect, item);
    if (tree.hasFocus() && tree.currentItem() == &item && tree.window()->testAttribute(Qt::WA_KeyboardFocusChange))
        paintTreeBox(painter, rect, Qt::transparent, colors.accent);
    painter.restore();
}

QHeaderView* makeTreeHeader(QTreeWidget& tree, const LockTrends& trends) { return new LockTreeHeader(tree, trends); }

} // namespace lockscope
