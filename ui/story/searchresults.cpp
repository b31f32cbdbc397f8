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
    m_typing.setSingleShot(true);
    connect(&m_typing, &QTimer::timeout, this, &SearchResults::start);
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
    ++m_latestStart;
    Q_EMIT matchesChanged(false);
    m_choosesFirst = false;
    m_search.reset();
    m_progress.stop();
    m_typing.start(std::chrono::milliseconds(400));
    hide();
}

void SearchResults::chooseFirst()
{
    m_choosesFirst = true;
    start();
}

void SearchResults::start()
{
    constexpr int mostListedRows = 100;
    m_typing.stop();
    if (!m_query)
        return;
    if (m_table.isArranging())
        return m_typing.start();
    QList<LockRecord> listed;
    for (int row = 0; row < std::min(m_table.rowCount(), mostListedRows); ++row) {
        if (const LockRecord* lock = m_table.recordAt(row); lock && !m_table.isGhost(row))
            listed += *lock;
    }
    m_choosesFirst = m_choosesFirst && listed.isEmpty();
    m_search.reset();
    runInPool<ExcludedLockSearch>(this, { m_table.census(), LockFilter::parse(m_text), *m_query }, &findExcludedLocks,
        [this, listed, number = ++m_latestStart](const ExcludedLockSearch& job) {
            if (number != m_latestStart)
                return;
            m_search
                = std::make_unique<FilterSearch>(m_session.deployment(), job.query, m_recording, listed, job.found);
            m_progress.start(std::chrono::milliseconds(150));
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
    Q_EMIT matchesChanged(!m_matches.isEmpty());
    QStringList lines = answer.lines;
    if (isFinal && lines.isEmpty() && !hasRows && !m_recording.isEmpty() && m_query->mayBeName())
        lines += tr("Search the recorded holders for \"%1\"").arg(displayText(m_query->text()));
    m_list->clear();
    for (const QString& line : std::as_const(lines))
        new QListWidgetItem(
            themedIcon(m_matches.isEmpty() ? QStringLiteral("holder") : QStringLiteral("history")), line, m_list);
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
