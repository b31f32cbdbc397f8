// SPDX-License-Identifier: GPL-3.0-or-later
#include "monitor/locktreeitem.h"

#include "common/figure.h"
#include "common/locktext.h"
#include "common/presentation.h"
#include "common/widgets/plaintip.h"
#include "locktable/lockcolumns.h"
#include "locktable/locktablemodel.h"
#include "monitor/locktree.h"
#include "monitor/rowfacts.h"
#include "monitor/trendpaint.h"
#include "problems/problemsubject.h"

#include <QRegularExpression>

namespace lockscope {

namespace {

/// A narrow column omits the address, so that the name stays whole.
QString fittedHolderText(QString text, const QTreeWidget& tree)
{
    static const QRegularExpression address(QStringLiteral(R"( \([^()]*\))"));
    const bool fits = tree.fontMetrics().horizontalAdvance(text)
        <= tree.columnWidth(LockTreeItem::Holder) - 2 * LockTreeItem::padding;
    return fits ? text : text.remove(address);
}

} // namespace

FindingRowText LockTreeItem::findingText() const
{
    FindingRowText text = findingRowText(row, sources.report, !Presentation::isOn());
    text.evidence = withQuietSince(text.evidence, row, group());
    return text;
}

const LockRecord* LockTreeItem::heldLock() const { return row.lock ? sources.table.record(row.lock->id) : nullptr; }

LockSubject LockTreeItem::subject() const
{
    if (row.problem)
        return subjectOfProblem(*row.problem);
    if (row.lock)
        return { .locks = { { row.lock->key, row.lock->database } } };
    const GroupTrend* trend = group();
    const QByteArray key = row.lead ? row.lead->keys.value(0) : trend ? trend->firstKey : QByteArray();
    const bool isOneKey = row.lead ? row.lead->keys.size() == 1 : trend && !trend->hasOtherKeys;
    return { .locks = { { key, row.place.first } }, .pattern = isOneKey ? QByteArray() : row.place.second };
}

int LockTreeItem::heightOf(OutlineRow::Kind kind, const QFontMetrics& metrics)
{
    return kind == OutlineRow::Kind::Problem ? 2 * metrics.height() + 14 : metrics.height() + 9;
}

bool LockTreeItem::operator<(const QTreeWidgetItem& other) const
{
    return rank < static_cast<const LockTreeItem&>(other).rank;
}

// The rows follow the table at every paint, but the census is older, so an expanded group counts its own rows.
QString LockTreeItem::heldCountText() const
{
    const auto countOf = [this](const OutlineRow& one) -> qint64 {
        return !one.lock ? one.count : sources.table.record(one.lock->id) ? 1 : 0;
    };
    qint64 held = isExpanded() || (!group()->hasOtherKeys && row.children.isEmpty()) ? 0 : row.count;
    qint64 listed = held;
    for (int i = 0; isExpanded() && i < childCount(); ++i)
        listed += countOf(static_cast<const LockTreeItem*>(child(i))->row);
    for (qsizetype i = 0; isExpanded() && i < row.children.size(); ++i)
        held += countOf(row.children.at(i));
    const QString text
        = (row.hasProblemRow ? LockTree::tr("%L1 more held") : LockTree::tr("%L1 held")).arg(std::max(held, listed));
    // No row is added while the user aims at one.
    return held > listed ? LockTree::tr("%1 (%L2 not listed)").arg(text).arg(held - listed) : text;
}

QString LockTreeItem::statusText() const
{
    QString hold;
    if (const LockRecord* lock = heldLock()) {
        hold = LockTree::tr("held %1").arg(lockCellText(*lock, LockColumn::Held, sources.table.now()));
        // The badge of a problem names the state of its locks.
        const bool isNamed = parent() && static_cast<const LockTreeItem*>(parent())->row.problem;
        if (const Tone tone = lockTone(*lock); tone == Tone::Neutral || (tone != Tone::Info && !isNamed))
            hold = lockStanding(*lock).word + u" \u00b7 " + hold;
    }
    const GroupTrend* trend = group();
    if (!trend)
        return hold.isEmpty() && row.lock ? LockTree::tr("ended") : hold;
    const SelectedPeriod& period = sources.period;
    const std::optional<double> rate = !period.isSet()
        ? trend->activity.currentRate()
        : trend->activity.rate(std::max<qint64>((period.untilMs - period.fromMs) / 1000, 1),
            std::max<qint64>((sources.trends.endMs() - period.untilMs) / 1000, 0));
    return groupRowStatus(row, *trend, hold.isEmpty() ? heldCountText() : hold,
        rate.value_or(0) > 0 ? acquisitionRateText(rate) : QString());
}

QString LockTreeItem::cellText(int column) const
{
    if (isFinding()) {
        const FindingRowText text = findingText();
        return QStringList { text.headline, text.evidence, {}, {}, isOutdated ? QString() : text.action }.value(column);
    }
    if (row.kind == OutlineRow::Kind::More && column == Name)
        return row.count > 0 ? LockTree::tr("%L1 more…").arg(row.count) : LockTree::tr("Show in the table");
    const auto lockCell
        = [this](const LockRecord& lock, LockColumn of) { return lockCellText(lock, of, sources.table.now()); };
    if (column == Name)
        return group() ? groupRowName(*group()) : row.lock ? lockCell(*row.lock, LockColumn::Key) : QString();
    if (column == Status)
        return statusText();
    const LockRecord* lock = heldLock();
    if (!lock || column == Timeline)
        return {};
    if (column != Holder)
        return lockCell(*lock, column == Token ? LockColumn::Token : LockColumn::Remaining);
    // The table shows the token in place of an unknown holder.
    const QString holder = sources.table.isOwn(*lock) ? ownHolderText() : lockCell(*lock, LockColumn::Owner);
    return holder == lockCell(*lock, LockColumn::Token) && !Presentation::isOn() ? unknownFigure() : holder;
}

QString LockTreeItem::explanation(int column) const
{
    if (column == Timeline)
        return group() ? laneSentence(group()->activity, sources.trends.span()) : statusText();
    if (isFinding() && column != Ttl) {
        const QString text = findingRowExplanation(row, sources.report, !Presentation::isOn());
        return QString(text + u'\n' + withQuietSince({}, row, group())).trimmed();
    }
    if (column != Name)
        return cellText(column);
    const QString summary = QString(cellText(Name) + u'\n' + statusText()).trimmed();
    return heldLock() ? QString(summary + u'\n' + lockSentence(*heldLock(), sources.table.now())) : summary;
}

QVariant LockTreeItem::data(int column, int role) const
{
    switch (role) {
    case Qt::DisplayRole:
        return column == Holder ? fittedHolderText(cellText(column), *treeWidget()) : cellText(column);
    case Qt::AccessibleTextRole:
        return column == Name || column == Timeline ? explanation(column) : cellText(column);
    case Qt::ToolTipRole:
        return plainTip(explanation(column));
    case Qt::SizeHintRole:
        return QSize(0, heightOf(row.kind, treeWidget()->fontMetrics()));
    default:
        return {};
    }
}

} // namespace lockscope
