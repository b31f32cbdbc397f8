// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/lockconfirmation.h"

#include <QAbstractItemModel>

namespace lockscope {

class NextHolders;

/// The holders of a batch, with their locks as children. A cell's text is computed only when a view asks for it. GUI
/// thread.
class ReleaseListModel final : public QAbstractItemModel {
    Q_OBJECT
public:
    enum Column : quint8 { Name, Database, Holder, Token, Remaining, Waiting, State };
    static constexpr int columns = State + 1;

    /// `review` is grouped by holder. It and `names`, which may be null, outlive the model.
    ReleaseListModel(const ReleaseReview& review, const NextHolders* names, QObject* parent);

    /// Call after the review has changed. Resets the model if a lock has moved to another row. `validity` is from
    /// readValidity().
    void refresh(Milliseconds validity);
    void setEditable(bool isEditable) { m_isEditable = isEditable; }
    /// Until then the Status column is hidden, so the evidence begins with any status that a check box does not imply.
    void setSent(bool isSent) { m_isSent = isSent; }
    [[nodiscard]] bool knowsWaiters() const { return m_knowsWaiters; }
    [[nodiscard]] QModelIndex indexOfLock(qsizetype lock, Column column = Name) const;
    /// The indexes in the review of the row's lock, or of all locks of the row's holder.
    [[nodiscard]] QList<qsizetype> locksAt(const QModelIndex& index) const;

    [[nodiscard]] QModelIndex index(int row, int column, const QModelIndex& parent = {}) const override;
    [[nodiscard]] QModelIndex parent(const QModelIndex& child) const override;
    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& /*parent*/ = {}) const override { return columns; }
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex& index) const override;
    bool setData(const QModelIndex& index, const QVariant& value, int role) override;

Q_SIGNALS:
    void exclusionWanted(const QList<qsizetype>& locks, bool isExcluded);

private:
    [[nodiscard]] QVariant holderData(const HolderGroup& group, Column column, int role) const;
    [[nodiscard]] QVariant lockData(qsizetype lock, Column column, int role) const;
    [[nodiscard]] QString lockText(qsizetype lock, Column column) const;
    [[nodiscard]] QString holderProgressText(const HolderGroup& group) const;
    [[nodiscard]] QString unusualStatusText(const QModelIndex& index) const;

    const ReleaseReview& m_review;
    const NextHolders* m_names;
    QList<HolderGroup> m_groups; ///< as of the last refresh()
    Milliseconds m_validity = usualReadValidity;
    mutable QHash<qsizetype, QString> m_progressTexts; ///< by the first lock of a group, until the next refresh()
    mutable QHash<qsizetype, QString> m_unusualTexts; ///< like m_progressTexts
    bool m_isEditable = true;
    bool m_isSent = false;
    bool m_knowsWaiters = false;
};

} // namespace lockscope
