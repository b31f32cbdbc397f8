// SPDX-License-Identifier: GPL-3.0-or-later
#include "story/searchresults.h"

#include "base/async/workerpool.h"
#include "common/session.h"
#include "common/style/icons.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "locktable/locktablemodel.h"

#include <QLabel>
#include <QToolButton>

namespace lockscope {

SearchResults::SearchResults(const Session& session, LockTableModel& table, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_table(table)
    , m_places(textLabel({}, this))
    , m_holders(new QToolButton(this))
{
    m_holders->setObjectName(QStringLiteral("searchHolders"));
    m_holders->setText(tr("Search the recorded holders"));
    m_holders->setIcon(themedIcon(QStringLiteral("holder")));
    m_holders->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_places->setForegroundRole(QPalette::PlaceholderText);
    addParts(paddedLayout<QHBoxLayout>(this, { controlSpacing, tightMargin, controlSpacing, tightMargin }, 8),
        { { m_places, 1 }, m_holders });
    m_next.setSingleShot(true);
    connect(&m_next, &QTimer::timeout, this, &SearchResults::readTable);
    connect(&session, &Session::deploymentChanged, this, [this] { setText(m_text); });
    connect(&m_progress, &QTimer::timeout, this, &SearchResults::refresh);
    connect(m_holders, &QToolButton::clicked, this, [this] {
        if (m_query)
            Q_EMIT holderChosen(QString::fromUtf8(m_query->text()));
    });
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
    Q_EMIT heldMatchesChanged(0);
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
    constexpr qsizetype locksPerRestMs = 100; // each read compares every key with the name
    m_next.stop();
    if (!m_query)
        return;
    if (m_table.isArranging())
        return m_next.start();
    const QList<LockRecord> listed = m_table.rows().firstListedLocks();
    m_choosesFirst = m_choosesFirst && listed.isEmpty();
    runInPool<ExcludedLockSearch>(this, { m_table.census(), LockFilter::parse(m_text), *m_query }, &findExcludedLocks,
        [this, listed, number = ++m_latestRead](const ExcludedLockSearch& job) {
            if (number != m_latestRead)
                return;
            if (!m_search)
                m_search = std::make_unique<FilterSearch>(m_session.deployment(), job.query, m_recording, listed);
            m_search->setHeld(listed, job.found);
            m_excluded = job.found;
            m_progress.start(Milliseconds(150));
            m_next.start(Milliseconds(500 + m_table.totalCount() / locksPerRestMs));
        });
}

void SearchResults::refresh()
{
    if (!m_search || !m_query)
        return;
    const bool isFinal = !m_search->isRunning();
    const WatchStatus& status = m_session.shownStatus();
    const FilterSearch::Answer answer
        = m_search->answer(status.databases.isEmpty() ? QList { status.database } : status.databases);

    QList<ExtraRow> rows;
    for (qsizetype i = 0; i < answer.matches.size(); ++i) {
        const LockMatch& match = answer.matches.at(i);
        const auto held = std::find_if(m_excluded.cbegin(), m_excluded.cend(),
            [&match](const LockRecord& lock) { return lock.key == match.key && lock.database == match.database; });
        rows.append({ .kind = ExtraRow::Kind::Match, .match = match, .text = answer.lines.at(i) });
        if (held != m_excluded.cend())
            rows.last().lock = { *held, LockEnd::Unknown, m_table.now() };
    }
    m_table.setMatches(rows);
    Q_EMIT heldMatchesChanged(std::ranges::count(answer.matches, true, &LockMatch::isHeld));

    m_places->setText(answer.places);
    m_holders->setVisible(isFinal && answer.matches.isEmpty() && !m_recording.isEmpty() && m_query->mayBeName());
    setHidden(m_table.liveRowCount() > 0 || m_table.rows().hasLockRows());
    if (!isFinal)
        return;
    m_progress.stop();
    if (std::exchange(m_choosesFirst, false) && !answer.matches.isEmpty()
        && !namesAnotherKey(m_text, answer.matches.constFirst().key))
        choose(answer.matches.constFirst());
}

void SearchResults::choose(const LockMatch& match)
{
    // A held lock is selected like any row. A key that was never recorded has no history, but the details can read it.
    Q_EMIT keyChosen(QByteArray(match.key), match.database, match.isHeld || match.lastHeldMs == 0);
}

} // namespace lockscope
