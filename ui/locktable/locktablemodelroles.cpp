// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/locktablemodel.h"

#include "common/plaintip.h"
#include "locktable/lockcolumns.h"

// What views ask the model for, cell by cell.

namespace lockscope {

namespace {

QVariant cellData(const LockRecord& lock, LockColumn column, int role, LinkState link, SteadyTime now)
{
    switch (role) {
    case Qt::DisplayRole:
        return lockCellText(lock, column, now);
    case Qt::ToolTipRole:
        return lockCellTip(lock, column, link, now);
    case Qt::AccessibleTextRole:
        return lockSentence(lock, now);
    case Qt::TextAlignmentRole:
        return QVariant::fromValue(lockColumnInfo(column).alignment);
    case LockTableModel::LockIdRole:
        return QVariant::fromValue(lock.id);
    default:
        return {};
    }
}

// The same for a row whose lock has ended.
QVariant endedCellData(const LockEnding& ending, LockColumn column, int role, SteadyTime now)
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
    return cellData(ending.last, column, role, LinkState::Ready, ending.at);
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
        return QVariant::fromValue(lockColumnInfo(column).alignment);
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
        return endedCellData(*end, LockColumn(index.column()), role, now());
    if (lock && role == Qt::DisplayRole && index.column() == int(LockColumn::Owner) && isOwn(*lock))
        return ownHolderText();
    const std::optional<LockRecord> annotated = lock ? traced(*lock) : std::nullopt;
    lock = annotated ? &*annotated : lock;
    const bool isExplained = role == Qt::ToolTipRole || role == Qt::AccessibleTextRole;
    if (const QString why = lock && isExplained && index.column() == int(LockColumn::State) ? notice(*lock) : QString();
        !why.isEmpty()) {
        const QString text = tr("Alert: %1").arg(why) + QLatin1Char('\n') + lockSentence(*lock, now());
        return role == Qt::ToolTipRole ? plainTip(text) : text;
    }
    return lock ? cellData(*lock, LockColumn(index.column()), role, link(), now()) : QVariant();
}

void LockTableModel::multiData(const QModelIndex& index, QModelRoleDataSpan roleDataSpan) const
{
    const LockRecord* lock = index.isValid() ? recordAt(index.row()) : nullptr;
    if (!lock) {
        for (QModelRoleData& item : roleDataSpan)
            item.setData(data(index, item.role()));
        return;
    }
    const LockEnding* end = ending(index.row());
    const SteadyTime now = this->now();
    const auto column = LockColumn(index.column());
    const std::optional<LockRecord> annotated = traced(*lock);
    lock = annotated ? &*annotated : lock;
    for (QModelRoleData& item : roleDataSpan) {
        if (!end && item.role() == Qt::DisplayRole && column == LockColumn::Owner && isOwn(*lock)) {
            item.setData(ownHolderText());
            continue;
        }
        item.setData(
            end ? endedCellData(*end, column, item.role(), now) : cellData(*lock, column, item.role(), link(), now));
    }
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
        return QVariant::fromValue(lockColumnInfo(column).alignment);
    default:
        return {};
    }
}

} // namespace lockscope
