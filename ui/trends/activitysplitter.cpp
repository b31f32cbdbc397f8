// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/activitysplitter.h"

#include "trends/activitypane.h"

#include <QCursor>
#include <QHeaderView>
#include <QJsonObject>
#include <QLayout>
#include <QTableView>

#include <algorithm>
#include <cstdlib>

namespace lockscope {

namespace {

constexpr double leastActivityPercent = 10;
constexpr double mostActivityPercent = 90;
constexpr int activityPercentStep = 5;
constexpr int activityPercentBelowLongList = 32;
constexpr int leastListRoom = 3;
constexpr qint64 crowdedListWaitsMs = 15'000;

} // namespace

ActivitySplitter::ActivitySplitter(QWidget* list, const QTableView& rows, ActivityPane* pane)
    : QSplitter(Qt::Vertical)
    , m_list(list)
    , m_rows(rows)
    , m_pane(pane)
    , m_listRoom(leastListRoom)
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
        [this](int steps) { choosePercent(shownPercent() + steps * activityPercentStep); });
    connect(this, &QSplitter::splitterMoved, this, [this] { choosePercent(shownPercent()); });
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

void ActivitySplitter::choosePercent(double percent)
{
    m_percent = std::clamp(percent, leastActivityPercent, mostActivityPercent);
    arrange(true);
    Q_EMIT choicesChanged();
}

bool ActivitySplitter::hasRoomForBoth() const { return height() >= m_pane->leastOpenHeight() * 5 / 2; }

double ActivitySplitter::shownPercent() const { return 100.0 * m_pane->height() / std::max(height(), 1); }

int ActivitySplitter::openHeight() const
{
    const int listHeight = m_rows.horizontalHeader()->sizeHint().height()
        + m_listRoom * m_rows.verticalHeader()->defaultSectionSize() + 2 * m_rows.frameWidth();
    const int room = std::max(height() - handleWidth() - listHeight, height() * activityPercentBelowLongList / 100);
    const int automatic = std::min(room, m_pane->fullHeight());
    return std::max(m_percent > 0 ? qRound(height() * m_percent / 100) : automatic, m_pane->leastOpenHeight());
}

/// The pane may take spare room at once. The list gets room back only for rows that it has had for a while, so that
/// locks that come and go do not move the divider back and forth.
void ActivitySplitter::followList()
{
    const int rows = std::max(m_rows.model()->rowCount(), leastListRoom);
    const int fittingRows = m_rows.viewport()->height() / m_rows.verticalHeader()->defaultSectionSize();
    const bool hasWaited = std::abs(m_pane->endMs() - m_listFittedMs) >= crowdedListWaitsMs;
    m_fewestRows = m_fewestRows > 0 ? std::min(m_fewestRows, rows) : rows;
    m_listRoom = hasWaited ? m_fewestRows : std::min(std::max(m_listRoom, fittingRows), rows);

    if (rows <= fittingRows || hasWaited) {
        m_listFittedMs = m_pane->endMs();
        m_fewestRows = 0;
    }
}

/// The user may be about to click that row. A pointer that rests below the last row does not keep the pane closed.
bool ActivitySplitter::wouldCoverPointedRow() const
{
    const QPoint pointer = QCursor::pos();
    const bool isOnRow = m_list->underMouse() && m_rows.rowAt(m_rows.viewport()->mapFromGlobal(pointer).y()) >= 0;
    return isOnRow && mapFromGlobal(pointer).y() >= height() - openHeight();
}

void ActivitySplitter::followRows()
{
    followList();
    m_hasRows = m_pane->hasRows() && (m_hasRows || !wouldCoverPointedRow());
    arrange();
}

void ActivitySplitter::arrange(bool isUsersChoice)
{
    using Form = ActivityPane::Form;
    const bool wasOpen = m_pane->form() == Form::BelowList;
    const bool keepsUsersHeight = wasOpen && m_percent > 0;
    const bool isOpen = !m_isCollapsed && (m_hasRows || keepsUsersHeight) && hasRoomForBoth();
    m_pane->setForm(m_isExpanded ? Form::Expanded : isOpen ? Form::BelowList : Form::HeaderOnly);
    m_pane->layout()->activate(); // its maximum height depends on its form
    m_list->setHidden(m_isExpanded);
    handle(1)->setEnabled(isOpen);

    // Groups that come and go must not move or cover the row under the pointer.
    const bool isListAimedAt = openHeight() > m_pane->height() ? wouldCoverPointedRow() : m_list->underMouse();
    const bool isAimedAt = m_pane->underMouse() || (isListAimedAt && m_percent == 0);
    const bool leavesListRoom = height() - m_pane->height() > 2 * m_pane->headerHeight();
    const bool staysStill = isAimedAt && !isUsersChoice && wasOpen && leavesListRoom;
    const int wanted = !isOpen ? m_pane->headerHeight() : staysStill ? m_pane->height() : openHeight();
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
    if (m_percent > 0)
        stored.insert(u"percent", qRound(m_percent));
    if (m_isCollapsed)
        stored.insert(u"collapsed", true);
    if (m_pane->period() != ActivityPeriod::TwoMinutes)
        stored.insert(u"period", int(m_pane->period()));
    return stored;
}

void ActivitySplitter::setChoices(const QJsonObject& stored)
{
    const double percent = stored.value(u"percent").toInt();
    m_percent = percent > 0 ? std::clamp(percent, leastActivityPercent, mostActivityPercent) : 0;
    m_isCollapsed = stored.value(u"collapsed").toBool();
    if (const int period = stored.value(u"period").toInt(); period >= 0 && period < activityPeriodCount)
        m_pane->setPeriod(ActivityPeriod(period));
    arrange(true);
}

} // namespace lockscope
