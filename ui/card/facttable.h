// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>
#include <QWidget>

class QGridLayout;
class QLabel;

namespace lockscope {

/// A short table in a card, in the form of CardEvidence::table. GUI thread.
class FactTable final : public QWidget {
    Q_OBJECT

public:
    explicit FactTable(QWidget* parent);

    /// Reuses its labels while the table keeps its shape. An empty table hides the widget.
    void setTable(const QList<QStringList>& table);

private:
    void rebuild(const QList<QStringList>& table);

    QGridLayout* m_grid;
    QList<qsizetype> m_shape; // the number of cells in each row
    QList<QLabel*> m_cells; // row by row
};

} // namespace lockscope
