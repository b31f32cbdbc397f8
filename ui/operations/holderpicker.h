// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/lockoperation.h"

#include <QWidget>

class QCheckBox;
class QListWidget;

namespace lockscope {

/// The holders of a shared lock, each with a check box that selects it for the action.
class HolderPicker final : public QWidget {
    Q_OBJECT
public:
    explicit HolderPicker(QWidget* parent = nullptr);

    /// Keeps the scroll position and the current row if the holders are the same as before. Emits no signal.
    void setHolders(const LockInspection& lock, const QByteArrayList& selected);
    /// The same for the previewed members of a collection, in their own order.
    void setMembers(const SharedMembers& members, const QByteArrayList& selected);

Q_SIGNALS:
    /// The operator changed the selection. The tokens are in the order of the list.
    void selectionChanged(const QByteArrayList& tokens);

private:
    void rebuild(const LockInspection& lock);
    void fitList();
    void showCount(quint64 total);
    [[nodiscard]] QByteArrayList checkedTokens() const;

    QCheckBox* m_all;
    QListWidget* m_list;
    QByteArrayList m_tokens; ///< of the rows
    SharedMembers m_members; ///< null if the rows are holders
};

} // namespace lockscope
