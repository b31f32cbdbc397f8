// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QLabel;
class QTreeWidget;

namespace lockscope {

class MessageStrip;
struct ClientList;
struct PageSection;

/// Who held the locks of one group and, if a trace shows it, who waited, with the explanation if there is one. It is as
/// tall as its rows, because its page scrolls. GUI thread.
class ClientTable final : public QWidget {
    Q_OBJECT
public:
    explicit ClientTable(QWidget* parent);

    /// Keeps the current row, so that a running trace does not disturb the keyboard.
    void showTable(const ClientList& list);
    [[nodiscard]] PageSection section() const; ///< what it shows, for an export

private:
    MessageStrip* m_explanation;
    QTreeWidget* m_rows;
    QLabel* m_notes;
};

} // namespace lockscope
