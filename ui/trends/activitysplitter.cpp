// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/activitysplitter.h"

#include "trends/activitypane.h"

#include <QCursor>
#include <QJsonObject>
#include <QLayout>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int leastActivityPercent = 10;
constexpr int mostActivityPercent = 90;
constexpr int activityPercentStep = 5;

} // namespace

ActivitySplitter::ActivitySplitter(QWidget* list, ActivityPane* pane)
    : QSplitter(Qt::Vertical)
    , m_list(list)
    , m_pane(pane)
{
    setChildrenCollapsible(false);
    addWidget(list);
    addWidget(pane);
    setStretchFactor(0, 1);

    connect(pane, &ActivityPane::rowsChanged, this, &ActivitySplitter::followRows);
    connect(pane, &ActivityPane::periodChanged, this, &ActivitySplitter::choicesChanged);
    connect(pane, &ActivityPane::foldClicked, this, &ActivitySplitter::toggleFold);
    connect(pane, &ActivityPane::expandClicked, this, [this] { setExpanded(!m_isExpanded); });
    connect(pane, &ActivityPane::resizeRequested, this,
        [this](int steps) { choosePercent(m_percent + steps * activityPercentStep); });
    connect(this, &QSplitter::splitterMoved, this,
        [this] { choosePercent(qRound(100.0 * m_pane->height() / std::max(height(), 1))); });
}

void ActivitySplitter::setExpanded(bool isExpanded)
{
    if (std::exchange(m_isExpanded, isExpanded) == isExpanded)
        return;

    arrange();
    Q_EMIT expandedChanged(isExpanded);
}

void ActivitySplitter::toggleFold()
{
    m_hasRows = m_pane->hasRows();
    m_isCollapsed = m_pane->form() != ActivityPane::Form::HeaderOnly;
    setExpanded(!m_isCollapsed && m_hasRows && !hasRoomForBoth());
    arrange();
    Q_EMIT choicesChanged();
}

void ActivitySplitter::choosePercent(int percent)
{
    m_percent = std::clamp(percent, leastActivityPercent, mostActivityPercent);
    arrange();
    Q_EMIT choicesChanged();
}

bool ActivitySplitter::hasRoomForBoth() const { return height() >= m_pane->leastOpenHeight() * 5 / 2; }

int ActivitySplitter::openHeight() const { return std::max(height() * m_percent / 100, m_pane->leastOpenHeight()); }

void ActivitySplitter::followRows()
{
    // The user may be about to click that row of the list.
    const bool wouldCoverPointer = m_list->underMouse() && mapFromGlobal(QCursor::pos()).y() >= height() - openHeight();
    m_hasRows = m_pane->hasRows() && (m_hasRows || !wouldCoverPointer);
    arrange();
}

void ActivitySplitter::arrange()
{
    using Form = ActivityPane::Form;
    const bool isOpen = !m_isCollapsed && m_hasRows && hasRoomForBoth();
    m_pane->setForm(m_isExpanded ? Form::Expanded : isOpen ? Form::BelowList : Form::HeaderOnly);
    m_pane->layout()->activate(); // its maximum height depends on its form
    m_list->setHidden(m_isExpanded);
    handle(1)->setEnabled(isOpen);

    const int wanted = isOpen ? openHeight() : m_pane->headerHeight();
    if (!m_isExpanded && wanted != m_pane->height())
        setSizes({ height() - handleWidth() - wanted, wanted });
}

void ActivitySplitter::resizeEvent(QResizeEvent* event)
{
    QSplitter::resizeEvent(event);
    arrange();
}

QJsonObject ActivitySplitter::choices() const
{
    QJsonObject stored;
    if (m_percent != defaultPercent)
        stored.insert(u"percent", m_percent);
    if (m_isCollapsed)
        stored.insert(u"collapsed", true);
    if (m_pane->period() != ActivityPeriod::TwoMinutes)
        stored.insert(u"period", int(m_pane->period()));
    return stored;
}

void ActivitySplitter::setChoices(const QJsonObject& stored)
{
    m_percent = std::clamp(stored.value(u"percent").toInt(defaultPercent), leastActivityPercent, mostActivityPercent);
    m_isCollapsed = stored.value(u"collapsed").toBool();
    if (const int period = stored.value(u"period").toInt(); period >= 0 && period < activityPeriodCount)
        m_pane->setPeriod(ActivityPeriod(period));
    arrange();
}

} // namespace lockscope
