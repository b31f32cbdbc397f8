// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/locktablemodel.h"

#include "common/widgets/plaintip.h"
#include "locktable/lockcolumns.h"

// What views ask the model for, cell by cell.

namespace lockscope {

namespace {

QVariant cellData(const LockTableModel& model, const LockRecord& lock, LockColumn column, int role, SteadyTime now)
{
    switch (role) {
    case Qt::DisplayRole:
        return lockCellText(lock, column, now, model.nodeName(lock));
    case Qt::ToolTipRole:
        return lockCellTip(lock, column, model.link(), now);
    case Qt::AccessibleTextRole:
        if (column == LockColumn::State) // the first cell stands for its row
            return lockSentence(lock, now);
        return LockTableModel::tr("%1: %2", "column title and value")
            .arg(lockColumnTitle(column), lockCellText(lock, column, now, model.nodeName(lock)));
    case Qt::TextAlignmentRole:
        return QVariant::fromValue(lockColumnAlignment(column));
    case LockTableModel::LockIdRole:
        return QVariant::fromValue(lock.id);
    default:
        return {};
    }
}

// The same for a row whose lock has ended.
QVariant endedCellData(
    const LockTableModel& model, const LockEnding& ending, LockColumn column, int role, SteadyTime now)
{
    switch (role) {
    case Qt::DisplayRole:
        if (column == LockColumn::State)
            return lockEndText(ending);
        if (column == LockColumn::Remaining)
            return QStringLiteral("–");
        break;
    case Qt::ToolTipRole:
        return plainTip(lockEndSentence(ending, now));
    case Qt::AccessibleTextRole:
        return lockEndSentence(ending, now);
    default:
        break;
    }
    return cellData(model, ending.last, column, role, ending.at);
}

} // namespace

static QVariant briefCellData(const BriefLocks::Group& group, LockColumn column, int role)
{
    switch (role) {
    case Qt::DisplayRole:
        return briefCellText(group, column);
    case Qt::ToolTipRole:
        return plainTip(briefSentence(group));
    case Qt::AccessibleTextRole:
        return briefSentence(group);
    case Qt::TextAlignmentRole:
        return QVariant::fromValue(lockColumnAlignment(column));
    default:
        return {};
    }
}

QVariant LockTableModel::data(const QModelIndex& index, int role) const
{
    if (const BriefLocks::Group* group = index.isValid() ? briefAt(index.row()) : nullptr)
        return briefCellData(*group, LockColumn(index.column()), role);
    const LockRecord* lock = index.isValid() ? recordAt(index.row()) : nullptr;
    if (const LockEnding* end = lock ? ending(index.row()) : nullptr)
        return endedCellData(*this, *end, LockColumn(index.column()), role, now());
    if (lock && role == Qt::DisplayRole && index.column() == int(LockColumn::Owner) && isOwn(*lock))
        return ownHolderText();
    return lock ? cellData(*this, *lock, LockColumn(index.column()), role, now()) : QVariant();
}

Qt::ItemFlags LockTableModel::flags(const QModelIndex& index) const
{
    const Qt::ItemFlags flags = QAbstractTableModel::flags(index);
    const bool isLock = index.isValid() && recordAt(index.row()) && !isGhost(index.row());
    return isLock ? flags : flags & ~Qt::ItemIsSelectable;
}

QVariant LockTableModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || section < 0 || section >= lockColumnCount)
        return {};
    const auto column = LockColumn(section);
    switch (role) {
    case Qt::DisplayRole:
    case Qt::AccessibleTextRole:
        return lockColumnTitle(column);
    case Qt::ToolTipRole:
        return lockColumnTip(column);
    case Qt::TextAlignmentRole:
        return QVariant::fromValue(lockColumnAlignment(column));
    default:
        return {};
    }
}

} // namespace lockscope
