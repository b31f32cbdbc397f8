// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/restorelistmodel.h"

#include "audit/auditlabels.h"
#include "base/text/bytetext.h"
#include "common/style/icons.h"
#include "common/widgets/plaintip.h"
#include "deployment/restorebatch.h"
#include "errors/errortext.h"

namespace lockscope {

namespace {

constexpr int longestBatchRestoreKey = 120;

QString restoreDetailsText(const RestoreItem& item)
{
    if (!item.result)
        return {};
    if (!item.result->error)
        return restoreOutcomeText(*item.result);
    if (item.isSkippedForLaterHolder())
        return item.result->error->detail;
    const QString error = errorMessage(*item.result->error);
    return item.wasAttempted ? QString(restoreOutcomeText(*item.result) + u' ' + error) : error;
}

} // namespace

RestoreListModel::RestoreListModel(RestoreBatch& batch)
    : m_batch(batch)
{
    connect(&batch, &RestoreBatch::changed, this, &RestoreListModel::updateAll);
}

void RestoreListModel::checkAll()
{
    for (qsizetype row = 0; row < m_batch.items().size(); ++row)
        m_batch.select(row, true);
    updateAll();
}

void RestoreListModel::updateAll() { Q_EMIT dataChanged(index(0, Key), index(rowCount() - 1, State)); }

int RestoreListModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : int(m_batch.items().size());
}

int RestoreListModel::columnCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : int(ColumnCount); }

QVariant RestoreListModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    return section == Key ? tr("Key") : tr("State");
}

QVariant RestoreListModel::data(const QModelIndex& cell, int role) const
{
    if (!cell.isValid())
        return {};

    const RestoreItem& item = m_batch.items().at(cell.row());
    const bool isKey = cell.column() == Key;
    if (role == Qt::DisplayRole)
        return isKey ? displayText(item.lock.key, longestBatchRestoreKey) : stateText(item);
    if (role == Qt::ToolTipRole)
        return plainTip(isKey ? displayText(item.lock.key) : restoreDetailsText(item));
    if (role == Qt::CheckStateRole && isKey && item.canSend())
        return int(item.isSelected ? Qt::Checked : Qt::Unchecked);
    if (role == Qt::DecorationRole && !isKey)
        return stateIcon(item);
    return {};
}

Qt::ItemFlags RestoreListModel::flags(const QModelIndex& cell) const
{
    const bool isCheckable = cell.column() == Key && m_batch.step() != RestoreBatch::Step::Sending
        && m_batch.items().at(cell.row()).canSend();
    return QAbstractTableModel::flags(cell).setFlag(Qt::ItemIsUserCheckable, isCheckable);
}

bool RestoreListModel::setData(const QModelIndex& cell, const QVariant& value, int role)
{
    if (role != Qt::CheckStateRole || !flags(cell).testFlag(Qt::ItemIsUserCheckable))
        return false;
    m_batch.select(cell.row(), value.toInt() == Qt::Checked);
    Q_EMIT dataChanged(cell, cell);
    return true;
}

bool RestoreListModel::isLeftOver(const RestoreItem& item) const
{
    return m_batch.step() == RestoreBatch::Step::Done && item.has(RestoreOutcome::Possible);
}

QString RestoreListModel::stateText(const RestoreItem& item) const
{
    if (!item.result)
        return tr("Checking…");
    if (item.lock.isUnconfirmed && item.has(RestoreOutcome::Possible))
        return item.result->ttlMs < 0 ? tr("Release unconfirmed. The restored lock would never expire.")
                                      : tr("Release unconfirmed.");
    return isLeftOver(item) ? tr("Not sent.") : restoreDetailsText(item);
}

QVariant RestoreListModel::stateIcon(const RestoreItem& item) const
{
    if (!item.result)
        return {};
    const bool succeeds = item.has(RestoreOutcome::Possible) || item.has(RestoreOutcome::Restored);
    const bool isGood = succeeds && item.result->caution.isEmpty() && !isLeftOver(item);
    return themedIcon(isGood ? QStringLiteral("check") : QStringLiteral("warning"));
}

} // namespace lockscope
