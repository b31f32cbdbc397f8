// SPDX-License-Identifier: GPL-3.0-or-later
#include "card/holdstepview.h"

#include "card/factrows.h"
#include "common/livetext.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "errors/errortext.h"

#include <QGridLayout>
#include <utility>

namespace lockscope {

namespace {

void showStepCell(QLabel* label, const QString& text, CardTone tone)
{
    setLiveText(label, text);
    setTextTone(*label, tone);
    label->setHidden(text.isEmpty());
}

} // namespace

HoldStepView::HoldStepView(QWidget* parent)
    : QWidget(parent)
    , m_grid(new QGridLayout)
    , m_title(keyWrappingLabel(this))
    , m_before(keyWrappingLabel(this))
    , m_notes(keyWrappingLabel(this))
{
    setObjectName(QStringLiteral("holdSteps"));
    m_grid->setHorizontalSpacing(8);
    m_grid->setVerticalSpacing(3);
    m_grid->setColumnStretch(3, 1);
    addParts(flushLayout<QVBoxLayout>(this, 4), { m_title, m_before, m_grid, m_notes });
    hide();
}

void HoldStepView::addLine()
{
    const Line line { keyWrappingLabel(this), keyWrappingLabel(this), keyWrappingLabel(this), keyWrappingLabel(this) };
    useFixedFontOnBaseline(*line.command);

    for (QLabel* cell : { line.time, line.client, line.command, line.outcome })
        scaleFont(cell, 0.92);

    // Only a long name and the outcome may take several lines.
    for (QLabel* cell : { line.time, line.command }) {
        cell->setWordWrap(false);
        cell->setMinimumWidth(0);
    }
    line.time->setAlignment(Qt::AlignTrailing | Qt::AlignTop);
    m_lines.append(line);
    placeLine(int(m_lines.size()) - 1);
}

void HoldStepView::placeLine(int index)
{
    const Line& line = m_lines.at(index);
    for (QLabel* cell : { line.time, line.client, line.command, line.outcome })
        m_grid->removeWidget(cell);

    const int row = 2 * index;
    const int commandRow = m_isStacked ? row + 1 : row;
    m_grid->addWidget(line.time, row, 0);
    m_grid->addWidget(line.client, row, m_isStacked ? 2 : 1, 1, m_isStacked ? 2 : 1);
    m_grid->addWidget(line.command, commandRow, 2);
    m_grid->addWidget(line.outcome, commandRow, 3);
}

void HoldStepView::showSteps(const HoldStepTable& table)
{
    m_table = table;
    setHidden(table.rows.isEmpty());

    QList<HoldStepRow> rows = table.rows;
    const QString before = rows.value(0).isBeforeTrace ? rows.takeFirst().outcome : QString();
    QStringList notes = table.notes;
    if (table.hasTokenLetters)
        notes.prepend(tr("Letters such as A stand for tokens."));
    if (!table.usual.isEmpty())
        notes += tr("Usual: %1").arg(table.usual);
    showStepCell(m_title, table.title, CardTone::Muted);
    showStepCell(m_before, capitalized(before), CardTone::Plain);
    showStepCell(m_notes, notes.join(u'\n'), CardTone::Muted);

    while (m_lines.size() < rows.size())
        addLine();

    constexpr int widestClientCharacters = 14;
    int clientWidth = 0;
    for (qsizetype i = 0; i < m_lines.size(); ++i) {
        const Line& line = m_lines.at(i);
        const HoldStepRow row = rows.value(i);
        showStepCell(line.time, row.time, CardTone::Muted);
        showStepCell(line.client, row.client, CardTone::Plain);
        showStepCell(line.command, row.command, CardTone::Plain);
        showStepCell(line.outcome, row.briefOutcome, row.tone);
        line.outcome->setToolTip(row.outcome == row.briefOutcome ? QString() : row.outcome);
        clientWidth = std::max(clientWidth, line.client->fontMetrics().horizontalAdvance(row.client) + 2);
    }

    const bool isStacked = clientWidth > widestClientCharacters * fontMetrics().horizontalAdvance(u'0');
    const bool hasOtherLayout = std::exchange(m_isStacked, isStacked) != isStacked;
    for (int i = 0; i < m_lines.size(); ++i) {
        m_lines.at(i).client->setMinimumWidth(isStacked ? 1 : clientWidth);
        m_lines.at(i).client->setMaximumWidth(isStacked ? QWIDGETSIZE_MAX : clientWidth);
        if (hasOtherLayout)
            placeLine(i);
    }
}

} // namespace lockscope
