// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/clienttable.h"

#include "card/factrows.h"
#include "common/style/theme.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/shortening.h"
#include "common/widgets/viewsetup.h"
#include "reports/diagnosis/lockclients.h"
#include "reports/diagnosis/pagereport.h"

#include <QHeaderView>
#include <QLabel>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QTreeWidget>

namespace lockscope {

namespace {

enum ClientRole : quint16 { HeldShareRole = Qt::UserRole, IsSlowRole };

/// Draws a bar before the share of the time held.
class HeldShareDelegate final : public QStyledItemDelegate {
public:
    explicit HeldShareDelegate(QObject* parent)
        : QStyledItemDelegate(parent)
    {
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        QStyledItemDelegate::paint(painter, option, index);
        QRectF bar(option.rect.left() + 16, option.rect.center().y() - 1, barWidth, 4);
        painter->fillRect(bar, currentColors().border);
        bar.setWidth(barWidth * index.data(HeldShareRole).toDouble());
        painter->fillRect(bar, index.data(IsSlowRole).toBool() ? currentColors().warning : currentColors().info);
    }

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        return QStyledItemDelegate::sizeHint(option, index) + QSize(barWidth + 28, 6);
    }

private:
    static constexpr int barWidth = 70;
};

} // namespace

ClientTable::ClientTable(QWidget* parent)
    : QWidget(parent)
    , m_explanation(new MessageStrip(this))
    , m_rows(new QTreeWidget(this))
    , m_notes(keyWrappingLabel(this))
{
    m_explanation->setObjectName(QStringLiteral("clientExplanation"));
    m_rows->setObjectName(QStringLiteral("clientRows"));
    setUpList(m_rows, tr("Clients"),
        { tr("Client"), tr("Holds"), tr("Median"), tr("Time held"), tr("Waited"), tr("Longest wait"), tr("Refusals"),
            tr("Gave up") });
    m_rows->setItemDelegateForColumn(ClientRow::TimeHeld, new HeldShareDelegate(m_rows));
    m_rows->setAllColumnsShowFocus(true);
    m_rows->setTextElideMode(Qt::ElideMiddle);
    m_rows->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);

    QHeaderView* header = m_rows->header();
    header->setStretchLastSection(false);
    header->setMinimumSectionSize(fontMetrics().horizontalAdvance(u'0') * 8);
    header->setSectionResizeMode(QHeaderView::ResizeToContents);
    header->setSectionResizeMode(0, QHeaderView::Stretch);
    markShortenedColumns(m_rows, { 0 });
    for (int column = 1; column < m_rows->columnCount(); ++column)
        m_rows->headerItem()->setTextAlignment(column, Qt::AlignRight | Qt::AlignVCenter);

    makeNote(m_notes);
    addParts(flushLayout<QVBoxLayout>(this), { m_explanation, m_rows, m_notes });
}

PageSection ClientTable::section() const
{
    PageSection section { tr("Clients"), { m_explanation->text(), m_notes->text() } };
    section.lines.removeAll(QString());
    for (int row = -1; row < m_rows->topLevelItemCount(); ++row) {
        const QTreeWidgetItem* item = row < 0 ? m_rows->headerItem() : m_rows->topLevelItem(row);
        QStringList& cells = section.table.emplace_back();
        for (int column = 0; column < m_rows->columnCount(); ++column) {
            if (!m_rows->isColumnHidden(column))
                cells += item->text(column);
        }
    }
    return section;
}

void ClientTable::showTable(const ClientList& list)
{
    while (m_rows->topLevelItemCount() > list.rows.size())
        delete m_rows->topLevelItem(m_rows->topLevelItemCount() - 1);

    for (int row = 0; row < list.rows.size(); ++row) {
        const ClientRow& client = list.rows[row];
        QTreeWidgetItem* item
            = row < m_rows->topLevelItemCount() ? m_rows->topLevelItem(row) : new QTreeWidgetItem(m_rows);
        for (int column = 0; column < ClientRow::columnCount; ++column) {
            item->setText(column, client.cells.value(column));
            item->setTextAlignment(column, (column == 0 ? Qt::AlignLeft : Qt::AlignRight) | Qt::AlignVCenter);
            m_rows->setColumnHidden(column, column >= client.cells.size());
        }

        QFont median = font();
        median.setBold(client.isSlow);
        item->setFont(ClientRow::Median, median);
        item->setData(ClientRow::TimeHeld, HeldShareRole, client.heldShare);
        item->setData(ClientRow::TimeHeld, IsSlowRole, client.isSlow);
    }

    const int rowsHeight = m_rows->topLevelItemCount() * m_rows->sizeHintForRow(0);
    m_rows->setFixedHeight(m_rows->header()->sizeHint().height() + rowsHeight + 2 * m_rows->frameWidth());
    m_notes->setText(list.notes.join(u' '));
    m_notes->setHidden(list.notes.isEmpty());
    if (list.explanation.isEmpty())
        m_explanation->clear();
    else
        m_explanation->showMessage(Tone::Neutral, list.explanation);
}

} // namespace lockscope
