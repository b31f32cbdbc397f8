// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/possiblemodel.h"

#include "base/text/bytetext.h"
#include "table/possiblelist.h"

#include <algorithm>

namespace lockscope {

PossibleModel::PossibleModel(const Clock& clock, QObject* parent)
    : QAbstractTableModel(parent)
    , m_clock(clock)
{
}

void PossibleModel::setKeys(const QList<PossibleLock>& keys)
{
    const auto isSameKey = [](const PossibleLock& one, const PossibleLock& other) {
        return one.database == other.database && one.key == other.key;
    };
    if (std::ranges::equal(std::as_const(m_keys), keys, isSameKey)) {
        m_keys = keys;
        return;
    }

    beginResetModel();
    m_keys = keys;
    endResetModel();
}

int PossibleModel::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : int(m_keys.size()); }

int PossibleModel::columnCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : ColumnCount; }

QVariant PossibleModel::data(const QModelIndex& index, int role) const
{
    const bool isTip = role == Qt::ToolTipRole && index.column() == Doubt;
    if (role != Qt::DisplayRole && !isTip)
        return {};

    const PossibleLock& key = m_keys.at(index.row());
    switch (index.column()) {
    case Key:
        return displayText(key.key);
    case Database:
        return key.database;
    case Ttl:
        return possibleTtlText(key, m_clock.now());
    case Idle:
        return possibleIdleText(key, m_clock.now());
    default:
        return key.hold ? doubtText(*key.hold) : QString();
    }
}

QVariant PossibleModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    return QStringList { tr("Key"), tr("Database"), tr("TTL"), tr("Idle"), tr("Why it may not be a lock") }.value(
        section);
}

} // namespace lockscope
