// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/possiblelock.h"

#include <QAbstractTableModel>

namespace lockscope {

/// Possible locks with their TTLs, idle times and doubts, and without their values. GUI thread.
class PossibleModel final : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Column : quint8 { Key, Database, Ttl, Idle, Doubt, ColumnCount };

    /// `clock` outlives the model.
    PossibleModel(const Clock& clock, QObject* parent);

    /// Resets the model unless the keys are the same, in the same order.
    void setKeys(const QList<PossibleLock>& keys);
    [[nodiscard]] const QList<PossibleLock>& keys() const { return m_keys; }

    [[nodiscard]] int rowCount(const QModelIndex& parent) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    const Clock& m_clock;
    QList<PossibleLock> m_keys;
};

} // namespace lockscope
