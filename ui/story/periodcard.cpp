// SPDX-License-Identifier: GPL-3.0-or-later
#include "story/periodcard.h"

#include "common/style/stylemetrics.h"
#include "common/widgets/badge.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "reports/diagnosis/pagereport.h"
#include "story/holdpicture.h"
#include "story/holdtext.h"

#include <QEvent>

#include <algorithm>

namespace lockscope {

PeriodCard::PeriodCard(QWidget* parent)
    : QWidget(parent)
    , m_state(new Badge(this))
    , m_title(keyWrappingLabel(this))
    , m_period(keyWrappingLabel(this))
    , m_facts(new FactRows(this))
{
    constexpr int cardWidth = 320;
    setObjectName(QStringLiteral("periodCard"));
    // A width that followed the figures would move the chart.
    setMinimumWidth(cardWidth);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    makeBold(m_title);
    scaleFont(m_title, 1.1);
    makeNote(m_period);

    auto* heading = addParts(new QVBoxLayout, { m_title, m_period });
    heading->setSpacing(2);
    addParts(paddedLayout<QVBoxLayout>(this, { paneMargin, controlSpacing, paneMargin, tightMargin }, 8),
        { m_state, heading, m_facts });
}

QWidget* PeriodCard::stateBadge() const { return m_state; }

void PeriodCard::showPeriod(const QString& title, const HoldPicture& picture, const LockClients* traced, bool isInUse)
{
    m_state->setState(isInUse ? Tone::Info : Tone::Neutral, {}, isInUse ? tr("In use") : tr("History"));
    m_title->setText(title);

    // The axis has a margin after the latest hold, which can lie in the future.
    ChartPeriod period = picture.figures.period;
    if (picture.chart)
        period.untilMs = std::clamp(picture.chart->known.untilMs, period.fromMs, period.untilMs);
    m_period->setText(picture.chart ? periodHoldsText(picture.figures.holds, period) : QString());
    m_rows = picture.chart ? periodFacts(picture, traced) : QList<FactRows::Row>();
    m_facts->setRows(m_rows);
}

PageSection PeriodCard::section() const
{
    PageSection section { m_period->text() };
    for (const FactRows::Row& row : m_rows)
        section.lines += labeledPageLine(row.title, row.value.line());
    return section;
}

void PeriodCard::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::PaletteChange)
        m_facts->setRows(m_rows);
    QWidget::changeEvent(event);
}

} // namespace lockscope
