// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

#include <functional>

class QAbstractItemView;

namespace lockscope {

/// Copy and Delete are keys of the table of locks in the whole window. In a panel with a list of its own they would be
/// aimed at a lock that is not meant: there Copy is for the entry of that list, and Delete does nothing.
class ListKeys final : public QObject {
    Q_OBJECT
public:
    /// `copy` copies the current entry, if there is one. `panel` is the list's parent, near or far, and owns this.
    ListKeys(QWidget* panel, QAbstractItemView* list, std::function<void()> copy);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    const QAbstractItemView* m_list;
    std::function<void()> m_copy;
};

} // namespace lockscope
