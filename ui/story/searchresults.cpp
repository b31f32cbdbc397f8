// SPDX-License-Identifier: GPL-3.0-or-later
#include "story/searchresults.h"

#include "base/async/workerpool.h"
#include "base/text/bytetext.h"
#include "common/session.h"
#include "common/style/icons.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "locktable/locktablemodel.h"

#include <QLabel>
#include <QListWidget>

namespace lockscope {

SearchResults::SearchResults(const Session& session, const LockTableModel& table, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_table(table)
    , m_list(new QListWidget(this))
    , m_places(textLabel({}, this))
{
    m_list->setObjectName(QStringLiteral("searchResults"));
    m_list->setAccessibleName(tr("Other matches"));
    m_list->setToolTip(tr("Click a match to see what happened to it"));
    m_list->setTextElideMode(Qt::ElideMiddle);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->viewport()->setCursor(Qt::PointingHandCursor);
    m_places->setForegroundRole(QPalette::PlaceholderText);
    addParts(paddedLayout<QVBoxLayout>(this, { 8, 0, 8, 4 }, 2), { m_list, m_places });
    m_next.setSingleShot(true);
    connect(&m_next, &QTimer::timeout, this, &SearchResults::readTable);
    connect(&session, &Session::deploymentChanged, this, [this] { setText(m_text); });
    connect(&m_progress, &QTimer::timeout, this, &SearchResults::refresh);
    for (const auto chosen : { &QListWidget::clicked, &QListWidget::activated })
        connect(m_list, chosen, this, [this](const QModelIndex& index) { choose(index.row()); });
    hide();
}

void SearchResults::setRecording(const QString& file)
{
    m_recording = file;
    setText(m_text);
}

void SearchResults::setText(const QString& text)
{
    m_text = text;
    m_query = queryOfFilter(text);
    ++m_latestRead;
    Q_EMIT matchesChanged(0, 0);
    m_choosesFirst = false;
    m_search.reset();
    m_progress.stop();
    m_next.start(Milliseconds(400));
    hide();
}

void SearchResults::chooseFirst()
{
    m_choosesFirst = true;
    readTable();
}

void SearchResults::takeEvents(const std::vector<LockEvent>& events)
{
    if (m_search)
        m_search->take(events);
}

void SearchResults::readTable()
{
    constexpr int mostListedRows = 100;
    constexpr qsizetype locksPerRestMs = 100; // each read compares every key with the name
    m_next.stop();
    if (!m_query)
        return;
    // A list that changes its height would move the rows that the user aims at.
    if (m_table.isArranging() || (m_search && m_table.isStill()))
        return m_next.start();
    QList<LockRecord> listed;
    for (int row = 0; row < std::min(m_table.rowCount(), mostListedRows); ++row) {
        if (const LockRecord* lock = m_table.recordAt(row); lock && !m_table.isGhost(row))
            listed += *lock;
    }
    m_choosesFirst = m_choosesFirst && listed.isEmpty();
    runInPool<ExcludedLockSearch>(this, { m_table.census(), LockFilter::parse(m_text), *m_query }, &findExcludedLocks,
        [this, listed, number = ++m_latestRead](const ExcludedLockSearch& job) {
            if (number != m_latestRead)
                return;
            if (!m_search)
                m_search = std::make_unique<FilterSearch>(m_session.deployment(), job.query, m_recording, listed);
            m_search->setHeld(listed, job.found);
            m_progress.start(Milliseconds(150));
            m_next.start(Milliseconds(500 + m_table.totalCount() / locksPerRestMs));
        });
}

void SearchResults::refresh()
{
    constexpr int mostVisibleMatches = 3;
    if (!m_search || !m_query)
        return;
    const bool isFinal = !m_search->isRunning();
    const WatchStatus& status = m_session.shownStatus();
    const FilterSearch::Answer answer
        = m_search->answer(status.databases.isEmpty() ? QList { status.database } : status.databases);
    const bool hasRows = m_table.rowCount() > 0;
    m_matches = answer.matches;
    Q_EMIT matchesChanged(m_matches.size(), std::ranges::count(answer.matches, true, &LockMatch::isHeld));
    QStringList lines = answer.lines;
    if (isFinal && lines.isEmpty() && !hasRows && !m_recording.isEmpty() && m_query->mayBeName())
        lines += tr("Search the recorded holders for \"%1\"").arg(displayText(m_query->text()));
    // The rows stay, and with them the selection, the scroll position and a click in progress.
    while (m_list->count() > lines.size())
        delete m_list->takeItem(m_list->count() - 1);
    for (int row = 0; row < lines.size(); ++row) {
        QListWidgetItem* item = row < m_list->count() ? m_list->item(row) : new QListWidgetItem(m_list);
        item->setIcon(themedIcon(m_matches.isEmpty() ? QStringLiteral("holder") : QStringLiteral("history")));
        item->setText(lines.at(row));
    }
    m_list->setFixedHeight(
        std::min(m_list->count(), mostVisibleMatches) * m_list->sizeHintForRow(0) + 2 * m_list->frameWidth() + 2);
    m_list->setHidden(lines.isEmpty());
    m_places->setText(answer.places);
    m_places->setHidden(hasRows);
    setHidden(hasRows && lines.isEmpty());
    if (!isFinal)
        return;
    m_progress.stop();
    if (std::exchange(m_choosesFirst, false) && !m_matches.isEmpty())
        choose(0);
}

void SearchResults::choose(int row)
{
    // A held lock is selected like any row. A key that was never recorded has no history, but the details can read it.
    if (const LockMatch match = m_matches.value(row); row < m_matches.size())
        Q_EMIT keyChosen(match.key, match.database, match.isHeld || match.lastHeldMs == 0);
    else if (m_query)
        Q_EMIT holderChosen(QString::fromUtf8(m_query->text()));
}

} // namespace lockscope
