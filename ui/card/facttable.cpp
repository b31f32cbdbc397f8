// SPDX-License-Identifier: GPL-3.0-or-later
#include "card/facttable.h"

#include "card/factrows.h"
#include "common/livetext.h"
#include "common/style/stylemetrics.h"

#include <QGridLayout>
#include <QLabel>

#include <utility>

namespace lockscope {

FactTable::FactTable(QWidget* parent)
    : QWidget(parent)
    , m_grid(new QGridLayout(this))
{
    m_grid->setContentsMargins(0, fineMargin, 0, fineMargin);
    m_grid->setHorizontalSpacing(12);
    m_grid->setVerticalSpacing(3);
    hide();
}

void FactTable::rebuild(const QList<QStringList>& table)
{
    qDeleteAll(std::exchange(m_cells, {}));
    const auto columns = int(table.value(0).size());
    for (int row = 0; row < table.size(); ++row) {
        for (int column = 0; column < table[row].size(); ++column) {
            m_cells += keyWrappingLabel(this);
            m_grid->addWidget(m_cells.constLast(), row, column, 1, table[row].size() == 1 ? columns : 1);
        }
    }
    // A table of several columns has short figures after its first one.
    for (int column = 0; column < m_grid->columnCount(); ++column)
        m_grid->setColumnStretch(column, column >= columns ? 0 : column == 0 ? columns - 1 : 1);
}

void FactTable::setTable(const QList<QStringList>& table)
{
    QList<qsizetype> shape;
    for (const QStringList& row : table)
        shape += row.size();
    if (std::exchange(m_shape, shape) != shape)
        rebuild(table);

    qsizetype cell = 0;
    for (qsizetype row = 0; row < table.size(); ++row) {
        for (const QString& text : table[row]) {
            QLabel* label = m_cells.at(cell++);
            setLiveText(label, text);
            setTextTone(*label, row == 0 || table[row].size() == 1 ? CardTone::Muted : CardTone::Plain);
        }
    }
    setAccessibleName(table.value(0).value(0));
    setHidden(table.isEmpty());
}

} // namespace lockscope
