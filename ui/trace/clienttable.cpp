// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/clienttable.h"

#include "card/factrows.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/viewsetup.h"
#include "reports/diagnosis/contentionreport.h"

#include <QHeaderView>
#include <QLabel>
#include <QTreeWidget>

namespace lockscope {

ClientTable::ClientTable(QWidget* parent)
    : QWidget(parent)
    , m_explanation(new MessageStrip(this))
    , m_rows(new QTreeWidget(this))
    , m_totals(keyWrappingLabel(this))
{
    m_explanation->setObjectName(QStringLiteral("clientExplanation"));
    m_rows->setObjectName(QStringLiteral("clientRows"));
    setUpList(m_rows, tr("Clients"),
        { tr("Client"), tr("Holds"), tr("Median"), tr("Time held"), tr("Waits"), tr("Waited"), tr("Refusals") });
    m_rows->setAllColumnsShowFocus(true);
    m_rows->setTextElideMode(Qt::ElideMiddle);
    m_rows->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);

    QHeaderView* header = m_rows->header();
    header->setStretchLastSection(false);
    header->setMinimumSectionSize(fontMetrics().horizontalAdvance(u'0') * 8);
    header->setSectionResizeMode(QHeaderView::ResizeToContents);
    header->setSectionResizeMode(0, QHeaderView::Stretch);
    for (int column = 1; column < m_rows->columnCount(); ++column)
        m_rows->headerItem()->setTextAlignment(column, Qt::AlignRight | Qt::AlignVCenter);

    makeNote(m_totals);
    addParts(flushLayout<QVBoxLayout>(this), { m_explanation, m_rows, m_totals });
}

void ClientTable::showTable(const ContentionTable& table)
{
    const QList<QStringList> clients = table.rows.mid(1);
    while (m_rows->topLevelItemCount() > clients.size())
        delete m_rows->topLevelItem(m_rows->topLevelItemCount() - 1);

    for (int row = 0; row < clients.size(); ++row) {
        QTreeWidgetItem* item
            = row < m_rows->topLevelItemCount() ? m_rows->topLevelItem(row) : new QTreeWidgetItem(m_rows);
        for (int column = 0; column < m_rows->columnCount(); ++column) {
            item->setText(column, clients[row].value(column));
            item->setTextAlignment(column, (column == 0 ? Qt::AlignLeft : Qt::AlignRight) | Qt::AlignVCenter);
        }
    }

    const int rowsHeight = m_rows->topLevelItemCount() * m_rows->sizeHintForRow(0);
    m_rows->setFixedHeight(m_rows->header()->sizeHint().height() + rowsHeight + 2 * m_rows->frameWidth());
    m_totals->setText(table.heading);
    if (table.notes.isEmpty())
        m_explanation->clear();
    else
        m_explanation->showMessage(Tone::Info, table.notes.join(u'\n'));
}

} // namespace lockscope
