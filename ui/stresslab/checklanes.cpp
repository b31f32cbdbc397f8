// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/checklanes.h"

#include "common/style/stylemetrics.h"
#include "common/style/theme.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/tonelabel.h"
#include "stresslab/resultparts.h"

#include <QLabel>
#include <QPainter>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int checkLaneWidth = 28;
constexpr int checkRowPadding = 6;
constexpr double checkMarkRadius = 4.5;
constexpr double checkBarWidth = 14;

double checkLaneCenter(int client) { return (client + 0.5) * checkLaneWidth; }

} // namespace

CheckLanes::CheckLanes(const QList<CheckStep>& steps, QWidget* parent)
    : QWidget(parent)
    , m_steps(steps)
{
    setAccessibleName(tr("Counterexample"));
    for (const CheckStep& step : m_steps)
        m_laneCount = std::max(m_laneCount, step.client + 1);

    const int heading = fontMetrics().height();
    auto* layout = paddedLayout<QVBoxLayout>(this, { m_laneCount * checkLaneWidth + controlSpacing, heading, 0, 0 }, 0);
    for (qsizetype index = 0; index < m_steps.size(); ++index) {
        m_rows += makeRow(index);
        layout->addWidget(m_rows.last());
    }
}

QWidget* CheckLanes::makeRow(qsizetype index)
{
    const CheckStep& step = m_steps.at(index);
    auto* row = new QWidget(this);
    const Tone tone = step.isWrong ? Tone::Danger : Tone::Neutral;
    QLabel* number = mutedLabel(QString::number(index + 1));
    number->setFixedWidth(fontMetrics().horizontalAdvance(QStringLiteral("00")));
    QLabel* command = labparts::code(step.command, tone);
    QLabel* text = new ToneLabel(step.text, tone);
    if (step.isWrong)
        makeBold(text);

    // The columns have the same widths in every row, whatever their texts.
    for (QLabel* label : { command, text }) {
        QSizePolicy policy = label->sizePolicy();
        policy.setHorizontalPolicy(QSizePolicy::Ignored);
        label->setSizePolicy(policy);
    }
    for (QLabel* label : { number, command, text })
        label->setAlignment(Qt::AlignLeading | Qt::AlignTop);

    addParts(paddedLayout<QHBoxLayout>(row, { 0, checkRowPadding, 0, checkRowPadding }, 14),
        { number, { command, 1 }, { text, 1 } });
    return row;
}

QList<CheckLanes::Hold> CheckLanes::holds() const
{
    QList<Hold> holds;
    for (qsizetype index = 0; index < m_steps.size(); ++index) {
        const CheckStep& step = m_steps.at(index);
        const auto open = std::ranges::find_if(
            holds, [&](const Hold& hold) { return hold.client == step.client && hold.until == m_steps.size(); });
        if (step.hold == CheckStep::Hold::Ends && open != holds.end())
            open->until = index;
        else if (step.hold == CheckStep::Hold::Begins && open == holds.end() && step.client >= 0)
            holds.append({ step.client, index, m_steps.size() });
    }
    return holds;
}

int CheckLanes::centerOf(qsizetype step) const
{
    return step < m_rows.size() ? m_rows.at(step)->y() + checkRowPadding + fontMetrics().height() / 2 : height();
}

void CheckLanes::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    painter.setPen(currentColors().window);
    for (const QWidget* row : std::as_const(m_rows))
        painter.drawLine(row->geometry().bottomLeft(), row->geometry().bottomRight());

    painter.setRenderHint(QPainter::Antialiasing);
    paintLanes(painter);
    for (qsizetype index = 0; index < m_steps.size(); ++index)
        paintStep(painter, index);
}

void CheckLanes::paintLanes(QPainter& painter) const
{
    const ThemeColors& colors = currentColors();
    const int heading = fontMetrics().height();
    for (int client = 0; client < m_laneCount; ++client) {
        painter.setPen(colors.text);
        painter.drawText(
            QRect(client * checkLaneWidth, 0, checkLaneWidth, heading), Qt::AlignCenter, checkClientName(client));
        painter.setPen(colors.border);
        painter.drawLine(QPointF(checkLaneCenter(client), heading), QPointF(checkLaneCenter(client), height()));
    }

    painter.setPen(Qt::NoPen);
    painter.setBrush(colors.accent);
    const QList<Hold> bars = holds();
    for (const Hold& hold : bars) {
        const double top = centerOf(hold.from) - checkBarWidth / 2;
        const double bottom = centerOf(hold.until) + checkBarWidth / 2;
        painter.drawRoundedRect(
            QRectF(checkLaneCenter(hold.client) - checkBarWidth / 2, top, checkBarWidth, bottom - top), 4, 4);
    }
}

/// An operation is a circle and a fault is a square. A step of no single client crosses all lanes.
void CheckLanes::paintStep(QPainter& painter, qsizetype index) const
{
    const ThemeColors& colors = currentColors();
    const CheckStep& step = m_steps.at(index);
    const bool isFault = step.kind == CheckStep::Kind::Fault;
    const double y = centerOf(index);

    if (step.client < 0 || step.kind == CheckStep::Kind::Wait) {
        painter.setPen(QPen(step.isWrong ? colors.danger : isFault ? colors.warning : colors.muted, 1.5, Qt::DashLine));
        painter.drawLine(QPointF(2, y), QPointF(m_laneCount * checkLaneWidth - 2, y));
        return;
    }

    painter.setPen(QPen(colors.text, 1));
    painter.setBrush(step.isWrong ? colors.danger : isFault ? colors.warning : colors.base);
    const QRectF mark(
        checkLaneCenter(step.client) - checkMarkRadius, y - checkMarkRadius, 2 * checkMarkRadius, 2 * checkMarkRadius);
    if (isFault)
        painter.drawRect(mark);
    else
        painter.drawEllipse(mark);
}

} // namespace lockscope
