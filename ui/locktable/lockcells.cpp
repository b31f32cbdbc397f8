// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/lockcells.h"

#include "common/widgets/plaintip.h"
#include "locktable/lockcolumns.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

void LockCells::update(const LockDelta& delta)
{
    m_link = delta.status.link;
    m_nodes = delta.status.nodes;
    if (delta.reset) {
        m_firstFamily.reset();
        m_hasSeveralFamilies = m_knowsHolder = false;
    }
    m_knowsHolder = m_knowsHolder
        || std::ranges::any_of(delta.changed, [](const SharedLock& lock) { return !lock->extras->owner.isEmpty(); });

    // Once set, the flag stays, so that a short-lived lock does not make a column come and go.
    if (m_hasSeveralFamilies || delta.changed.empty())
        return;
    m_firstFamily = m_firstFamily.value_or(delta.changed.front()->family);
    m_hasSeveralFamilies
        = std::ranges::any_of(delta.changed, [this](const SharedLock& lock) { return lock->family != m_firstFamily; });
}

QString LockCells::nodeName(const LockRecord& lock) const
{
    return lock.node < m_nodes.size() ? m_nodes.at(lock.node).name : QString();
}

QVariant LockCells::ofLock(const LockRecord& lock, LockColumn column, int role, SteadyTime now) const
{
    const bool standsForRow = column == LockColumn::State || column == LockColumn::Key;
    if (role == Qt::AccessibleTextRole && standsForRow && ownHoldOf(lock.id) != 0)
        return QString(ownStateText() + u", " + lockSentence(lock, now));
    return ofRecord(lock, column, role, now);
}

QVariant LockCells::ofRecord(const LockRecord& lock, LockColumn column, int role, SteadyTime now) const
{
    switch (role) {
    case Qt::DisplayRole:
        return listCellText(lock, column, now, nodeName(lock));
    case Qt::ToolTipRole:
        return lockCellTip(lock, column, m_link, now);
    case Qt::AccessibleTextRole:
        if (column == LockColumn::State || column == LockColumn::Key) // these cells stand for their row
            return lockSentence(lock, now);
        return QCoreApplication::translate("lockscope::LockTableModel", "%1: %2", "column title and value")
            .arg(lockColumnTitle(column), listCellText(lock, column, now, nodeName(lock)));
    case Qt::TextAlignmentRole:
        return QVariant::fromValue(lockColumnAlignment(column));
    default:
        return {};
    }
}

QVariant LockCells::ofEnded(const LockEnding& ending, LockColumn column, int role, SteadyTime now) const
{
    switch (role) {
    case Qt::DisplayRole:
        if (column == LockColumn::State)
            return lockEndText(ending);
        if (column == LockColumn::Remaining)
            return QStringLiteral("–");
        if (column == LockColumn::Held && ending.hold.isStartKnown)
            return endedHoldText(ending.hold);
        break;
    case Qt::ToolTipRole:
        return plainTip(lockEndSentence(ending, now));
    case Qt::AccessibleTextRole:
        return lockEndSentence(ending, now);
    default:
        break;
    }
    return ofRecord(ending.last, column, role, ending.at);
}

QVariant LockCells::ofBrief(const BriefRows::Row& row, LockColumn column, int role, SteadyTime now) const
{
    if (role == Qt::DisplayRole && column == LockColumn::Held)
        return briefAgeText(*row.hold, row.at, row.ending != nullptr);
    if (row.ending)
        return ofEnded(*row.ending, column, role, now);

    if (role == Qt::ToolTipRole && column == LockColumn::State) {
        return plainTip(QCoreApplication::translate("lockscope::LockTableModel",
            "Short-lived locks are refreshed once a second, so this hold may have ended."));
    }
    return ofRecord(*row.hold, column, role, row.at);
}

QVariant LockCells::ofMatch(const ExtraRow& match, LockColumn column, int role)
{
    if (role == Qt::DisplayRole)
        return column == LockColumn::Key ? match.text : QString();
    if (role == Qt::ToolTipRole)
        return plainTip(match.text);
    return role == Qt::AccessibleTextRole ? match.text : QVariant();
}

QVariant LockCells::ofHeader(LockColumn column, int role)
{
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
