// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QAbstractTableModel>
#include <QCoreApplication>

namespace lockscope {

class RestoreBatch;
struct RestoreItem;

/// The locks of a RestoreBatch, with a check box for each one that can be sent. GUI thread.
class RestoreListModel final : public QAbstractTableModel {
    Q_DECLARE_TR_FUNCTIONS(lockscope::RestoreListModel)
public:
    enum Column : quint8 { Key, State, ColumnCount };

    /// `batch` outlives the model.
    explicit RestoreListModel(RestoreBatch& batch);

    void checkAll();

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    [[nodiscard]] QVariant data(const QModelIndex& cell, int role) const override;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex& cell) const override;
    bool setData(const QModelIndex& cell, const QVariant& value, int role) override;

private:
    void updateAll();
    [[nodiscard]] bool isLeftOver(const RestoreItem& item) const;
    [[nodiscard]] QString stateText(const RestoreItem& item) const;
    [[nodiscard]] QVariant stateIcon(const RestoreItem& item) const;

    RestoreBatch& m_batch;
};

} // namespace lockscope
