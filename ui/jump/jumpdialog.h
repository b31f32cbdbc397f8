// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "jump/jumpplace.h"

#include <QDialog>

class QLineEdit;
class QTreeWidget;

namespace lockscope {

/// Finds a command, a saved connection or a view by a few letters, and opens a pasted link. It does not search locks,
/// but can pass the text to the search field of a tab. GUI thread.
class JumpDialog final : public QDialog {
    Q_OBJECT

public:
    JumpDialog(QList<JumpPlace> places, QList<JumpTab> tabs, QWidget* parent);

Q_SIGNALS:
    void linkChosen(const QString& link); ///< when the dialog is closed already

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void showRows();
    void addPlaces(const QString& typed, int fromNearness, int toNearness);
    void add(JumpPlace row);
    void go();

    const QList<JumpPlace> m_places;
    const QList<JumpTab> m_tabs;
    QLineEdit* m_edit;
    QTreeWidget* m_list;
    std::vector<JumpPlace> m_rows; // as in the list
    QIcon m_noIcon; // keeps the titles in line
};

} // namespace lockscope
