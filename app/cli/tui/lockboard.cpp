// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/lockboard.h"

#include "assessment/problemtext.h"
#include "assessment/results/leadtext.h"
#include "base/async/singleshot.h"
#include "base/async/workerpool.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "cli/output/clitext.h"
#include "cli/output/locktext.h"
#include "cli/session/pastoptions.h"
#include "cli/tui/boardtexts.h"
#include "cli/tui/pastplayer.h"
#include "cli/tui/problemlines.h"
#include "cli/tui/trendlines.h"
#include "locks/status/health.h"
#include "locks/status/omissiontext.h"
#include "table/lockorder.h"

namespace lockscope::cli {

namespace {

constexpr auto drawnSoon = 200ms;
constexpr auto drawnAnyway = 1000ms;
constexpr int statusLines = 3; // title, status, counts
constexpr int mostProblemLines = 4;
constexpr qint64 jumpMs = 10'000;
constexpr int wheelRows = 3;

TextStyle rowStyle(const LockRecord& lock)
{
    if (blocksClients(lock))
        return TextStyle::Bad;
    return lockSeverity(lock) > 0 ? TextStyle::Warning : TextStyle::Plain;
}

} // namespace

LockBoard::LockBoard(const TableChoice& choice, Deployment& deployment)
    : LockBoard(choice, &deployment, nullptr, deployment.title())
{
}

LockBoard::LockBoard(const TableChoice& choice, PastPlayer& player, QString title)
    : LockBoard(choice, nullptr, &player, std::move(title))
{
    connect(&player, &PastPlayer::told, this, [this](const LockDelta& delta) { take(LockDelta(delta)); });
    connect(&player, &PastPlayer::changed, this, &LockBoard::draw);
}

LockBoard::LockBoard(const TableChoice& choice, Deployment* deployment, PastPlayer* player, QString title)
    : m_choice(choice)
    , m_deployment(deployment)
    , m_player(player)
    , m_title(std::move(title))
    , m_filter(choice.typedFilter)
    , m_sort(choice.sort.value_or(LockSort { LockColumn::State, Qt::DescendingOrder }))
{
    setUpSingleShot(m_soon, drawnSoon, this, &LockBoard::draw);
    connect(&m_tick, &QTimer::timeout, this, &LockBoard::draw);
    m_tick.start(drawnAnyway);
    connect(&m_terminal, &Terminal::pressed, this, &LockBoard::onPressed);
    connect(&m_table, &BoardTable::changed, this, &LockBoard::draw);
    connect(&m_trends, &BoardTrends::sampled, this, &LockBoard::refreshActivity);
    m_trace.setDeployment(deployment);
    m_problems.followDeployment();
    connect(&m_trace, &TraceFlow::changed, this, &LockBoard::draw);
    connect(&m_trace, &TraceFlow::reportChanged, this, &LockBoard::draw);
    connect(&m_problems, &ProblemWatch::changed, &m_soon, qOverload<>(&QTimer::start));
    arrange();
}

LockBoard::~LockBoard() = default;

SteadyTime LockBoard::now() const { return m_player ? pastTime(m_player->nowMs()) : SystemClock::instance().now(); }

QByteArray LockBoard::results() const
{
    return m_results + (m_undoable ? m_undoable->results() : QByteArray())
        + (m_page ? m_page->results() : QByteArray());
}

void LockBoard::fitSize()
{
    m_terminal.fitSize();
    draw();
}

void LockBoard::stopProcess()
{
    m_trace.suspend([this] { m_terminal.stopProcess(); });
}

void LockBoard::take(LockDelta&& delta)
{
    m_status = delta.status;
    for (const Announcement& announcement : std::as_const(delta.announcements.received)) {
        if (!isOwnAnnouncement(announcement))
            m_notice = Cli::tr("Announced: %1").arg(announcementText(announcement));
    }
    if (m_deployment) {
        m_problems.take(delta);
        m_trends.take(delta);
    }
    m_table.take(std::move(delta), now());
    if (!m_soon.isActive())
        m_soon.start();
}

void LockBoard::arrange()
{
    const QString text = m_isStuckOnly ? QString(m_filter + QStringLiteral(" stuck:")) : m_filter;
    const LockFilter filter = LockFilter::parse(text);
    if (m_deployment)
        m_deployment->lookFor(filter.soughtKeys());
    m_table.arrange(filter, m_sort, now());
}

void LockBoard::onPressed(const TerminalInput& input)
{
    m_notice.clear();
    if (input.is(U'l' & 0x1f)) {
        m_terminal.repaint();
    } else if (m_menu) {
        takeForMenu(input.withViKeys());
    } else if (m_filterLine) {
        takeForFilter(input);
    } else if (m_traceScreen ? m_traceScreen->take(input.withViKeys()) : m_page && m_page->take(input)) {
        // The problems appear above the table while a diagnosis runs.
        if (m_problems.isDiagnosing() && m_trace.step() == TraceFlow::Step::Running)
            m_traceScreen.reset();
    } else if (input.is(U'q') || input.is(U'Q')) {
        Q_EMIT endWanted();
    } else if (input.is(U'?') || input.is(U'h')) {
        openHelp();
    } else if (m_traceScreen) {
        if (input.kind == TerminalInput::Kind::Escape)
            closeTrace();
    } else if (m_deployment && (input.is(U't') || input.is(U'T'))) {
        openTrace(input.is(U'T'));
    } else if (m_page) {
        if (input.kind == TerminalInput::Kind::Escape || input.kind == TerminalInput::Kind::Left
            || input.kind == TerminalInput::Kind::Backspace)
            closePage();
    } else if (m_player ? !takeForPast(input) : !takeForSelection(input)) {
        takeForTable(input.withViKeys());
    }
    draw();
}

void LockBoard::takeForFilter(const TerminalInput& input)
{
    using Kind = TerminalInput::Kind;
    if (input.kind == Kind::Up || input.kind == Kind::Down)
        return moveBy(input);
    if (input.kind == Kind::Enter || input.kind == Kind::Escape) {
        if (input.kind == Kind::Escape)
            m_filter = m_filterBefore;
        m_filterLine.reset();
        if (input.kind == Kind::Enter && m_table.view().rowCount() == 0)
            return openPage();
    } else if (m_filterLine->take(input)) {
        m_filter = m_filterLine->text();
    }
    arrange();
}

bool LockBoard::takeForPast(const TerminalInput& input)
{
    using Kind = TerminalInput::Kind;
    if (input.is(U' '))
        m_player->pause(!m_player->isPaused());
    else if (input.is(U'.'))
        m_player->step();
    else if (input.kind == Kind::Left || input.kind == Kind::Right)
        m_player->jump(input.kind == Kind::Left ? -jumpMs : jumpMs);
    else if (input.is(U'<') || input.is(U'>'))
        m_player->jump(input.is(U'<') ? -6 * jumpMs : 6 * jumpMs);
    else if (input.is(U'+') || input.is(U'-'))
        m_player->setSpeed(input.is(U'+') ? m_player->speed() * 2 : m_player->speed() / 2);
    else
        return false;
    return true;
}

bool LockBoard::takeForSelection(const TerminalInput& input)
{
    const LockView& view = m_table.view();
    if (input.is(U'x')) {
        if (const LockRecord* lock = m_table.chosen())
            m_selection.toggle(*lock);
        m_table.moveBy(1);
    } else if (input.is(U'a')) {
        if (!m_selection.toggleAll(view))
            m_notice = Cli::tr("At most %1 locks can be selected. Narrow the list with the filter first.")
                           .arg(BoardSelection::mostLocks);
    } else if (input.kind == TerminalInput::Kind::Escape && m_selection.count() > 0) {
        m_selection.clear();
    } else if (input.is(U'r') && m_selection.count() > 0) {
        // Never falls back to the row under the cursor, even if all selected locks have just ended.
        if (const QList<LockRecord> locks = m_selection.locks(view); !locks.isEmpty())
            showPage(std::make_unique<LockPage>(*m_deployment, locks, m_status, view.filter()));
        if (m_page)
            (void)m_page->take(input);
    } else if (input.is(U'u') && m_undoable) {
        m_page = std::move(m_undoable);
        (void)m_page->take(input);
    } else if (input.is(U'u')) {
        m_notice = Cli::tr("There is no force-release to undo.");
    } else {
        return false;
    }
    return true;
}

void LockBoard::takeForTable(const TerminalInput& input)
{
    using Kind = TerminalInput::Kind;
    if (input.kind == Kind::Enter)
        return openPage();
    if (input.kind == Kind::Click || input.kind == Kind::DoubleClick)
        return click(input.cell, input.kind == Kind::DoubleClick);
    if (input.kind == Kind::Escape && m_problems.isDiagnosing())
        return m_trace.cancel();
    if (input.kind == Kind::Escape) {
        m_filter.clear();
        m_isStuckOnly = false;
        return arrange();
    }
    if (input.kind != Kind::Character)
        return moveBy(input);
    switch (input.character) {
    case U'/':
        m_filterBefore = m_filter;
        m_filterLine = LineEditor(m_filter);
        return;
    case U'!':
        m_isStuckOnly = !m_isStuckOnly;
        return arrange();
    case U'd':
        return diagnose();
    case U'p':
        return openProblems();
    case U's':
        return openSort();
    case U'g':
        return openGroups(m_grouping);
    case U' ':
        return m_table.setStill(!m_table.isStill(), now());
    case U'r':
        openPage();
        if (m_page)
            (void)m_page->take(input);
        return;
    default:
        return;
    }
}

void LockBoard::moveBy(const TerminalInput& input)
{
    using Kind = TerminalInput::Kind;
    const int page = std::max(1, m_terminal.size().height() - topLines() - 2);
    switch (input.kind) {
    case Kind::Up:
        return m_table.moveBy(-1);
    case Kind::Down:
        return m_table.moveBy(1);
    case Kind::PageUp:
        return m_table.moveBy(-page);
    case Kind::PageDown:
        return m_table.moveBy(page);
    case Kind::WheelUp:
        return m_table.moveBy(-wheelRows);
    case Kind::WheelDown:
        return m_table.moveBy(wheelRows);
    case Kind::Home:
        return m_table.choose(0);
    case Kind::End:
        return m_table.choose(m_table.view().rowCount() - 1);
    default:
        return;
    }
}

void LockBoard::click(QPoint cell, bool isDouble)
{
    if (cell.y() == topLines() - 1) {
        int left = gutter();
        for (const BoardColumn& column : shownColumns()) {
            left += column.width + boardColumnGap;
            if (cell.x() < left)
                return sortBy(column.column);
        }
    }
    const qsizetype row
        = m_table.visibleRows(m_terminal.size().height() - topLines() - 1).first + cell.y() - topLines();
    if (cell.y() < topLines() || row >= m_table.view().rowCount())
        return;
    const bool wasChosen = row == m_table.chosenRow();
    m_table.choose(row);
    if (wasChosen || isDouble)
        openPage();
}

void LockBoard::openPage()
{
    const LockRecord* lock = m_table.chosen();
    if (lock && m_player)
        showPage(std::make_unique<LockPage>(*lock));
    else if (lock)
        showPage(std::make_unique<LockPage>(*m_deployment, *lock, m_status, m_table.view().filter()));
    else if (const LockRecord* ended = m_table.view().recordAt(m_table.chosenRow()); ended && m_deployment)
        showPage(std::make_unique<LockPage>(*m_deployment, ended->key)); // somebody else may have it by now
    else if (m_deployment && m_table.view().rowCount() == 0 && !m_filter.trimmed().isEmpty())
        showPage(std::make_unique<LockPage>(*m_deployment, m_filter.trimmed().toUtf8()));
}

void LockBoard::showPage(std::unique_ptr<LockPage> page)
{
    m_page = std::move(page);
    connect(m_page.get(), &LockPage::changed, this, &LockBoard::draw);
    connect(m_page.get(), &LockPage::changed, this, &LockBoard::changed);
    m_page->setCommandTarget(m_commandTarget);
}

/// What was sent goes on until its outcome is known.
void LockBoard::closePage()
{
    if (m_page->isSending())
        return;
    if (m_page->isBatch() && !m_page->results().isEmpty())
        m_selection.clear();
    if (m_page->canRestore())
        std::swap(m_page, m_undoable);
    if (m_page)
        m_results += m_page->results();
    m_page.reset();
}

void LockBoard::openTrace(bool ofAllLocks)
{
    const LockRecord* lock = m_table.chosen();
    m_traceScreen.emplace(m_trace);
    if (m_page && m_page->isBatch())
        ofAllLocks = true;
    if (m_page && !ofAllLocks)
        m_trace.prepare(m_page->key(), { m_page->database().value_or(m_status.database) });
    else if (lock && !ofAllLocks)
        m_trace.prepare(lock->key, { lock->database });
    else
        m_trace.prepare({}, m_status.databases.isEmpty() ? QList<qint32> { m_status.database } : m_status.databases);
}

void LockBoard::closeTrace()
{
    m_traceScreen.reset();
    m_trace.cancel();
}

void LockBoard::diagnose()
{
    if (!m_deployment || m_trace.step() == TraceFlow::Step::Running)
        return;
    m_traceScreen.emplace(m_trace);
    m_wasDiagnosed = true;
    m_problems.diagnose(m_status.databases.isEmpty() ? QList<qint32> { m_status.database } : m_status.databases);
}

void LockBoard::openProblems()
{
    if (!m_deployment)
        return;
    const ProblemReport& report = m_problems.diagnosis();
    QStringList lines;
    for (const QList<LockAnswer> all = problemLines(report, qsizetype(report.problems.size()));
         const LockAnswer& line : all)
        lines += line.text;
    m_menuProblems = report.problems;
    m_menuKind = MenuKind::Problems;
    m_menu.emplace(answerText(report), lines);
}

void LockBoard::openProblem(const Problem& problem)
{
    QList<LockRecord> locks;
    for (const SharedLock& lock : problem.locks) {
        if (lock->id.isValid())
            locks += *lock;
    }
    if (problem.keys.isEmpty())
        return;
    if (locks.isEmpty())
        showPage(std::make_unique<LockPage>(*m_deployment, problem.keys.first()));
    else if (locks.size() == 1 || problem.kind == ProblemKind::Deadlock) // one release breaks a cycle
        showPage(std::make_unique<LockPage>(*m_deployment, locks.first(), m_status, LockFilter()));
    else
        showPage(std::make_unique<LockPage>(*m_deployment, locks, m_status, LockFilter()));
}

void LockBoard::openHelp()
{
    m_menuKind = MenuKind::Help;
    m_menu.emplace(Cli::tr("Keys"), helpLines(m_player != nullptr));
}

void LockBoard::openSort()
{
    QStringList titles;
    for (int i = 0; i < lockColumnCount; ++i)
        titles += columnTitle(LockColumn(i), true);
    m_menuKind = MenuKind::Sort;
    m_menu.emplace(Cli::tr("Sort by (select the same column again to reverse)"), titles, int(m_sort.column));
}

void LockBoard::openGroups(LockGrouping grouping)
{
    m_grouping = grouping;
    LockGroupJob job;
    job.rows = m_table.view().rows();
    job.grouping = grouping;
    job.now = now();
    runInPool<LockGroupJob>(this, std::move(job), groupLocks, [this](const LockGroupJob& done) {
        const std::vector<LockGroup>& groups = done.result.groups;
        QStringList lines;
        m_groupWords.clear();
        for (const LockGroup& group : groups) {
            int depth = 0;
            for (int parent = group.parent; parent >= 0; parent = groups[size_t(parent)].parent)
                ++depth;
            const quint64 endless = group.counts.withoutTtl;
            lines += groupLine(QString::number(group.counts.locks),
                endless > 0 ? QString::number(endless) : QStringLiteral("-"),
                QString(depth * 2, QLatin1Char(' ')) + displayText(group.name));
            m_groupWords += lockGroupWord(group, done.grouping);
        }
        m_menuKind = MenuKind::Groups;
        const QString title = done.grouping == LockGrouping::Holder ? Cli::tr("HOLDER") : Cli::tr("NAMES");
        m_menu.emplace(groupLine(Cli::tr("LOCKS"), Cli::tr("NO TTL"), title), lines);
        draw();
    });
}

void LockBoard::openActivity()
{
    m_menuKind = MenuKind::Activity;
    m_menuGroups.clear();
    m_menu.emplace(QString(), QStringList());
    refreshActivity();
}

void LockBoard::refreshActivity()
{
    if (!m_menu || m_menuKind != MenuKind::Activity)
        return;

    const TrendLines menu = trendLines(m_trends.table(), m_menuGroups, m_terminal.size().width());
    const qsizetype chosen = m_menu->isEmpty() ? 0 : menu.places.indexOf(m_menuGroups.at(m_menu->chosen()));
    m_menu->update(menu.header, menu.lines, std::max(int(chosen), 0));
    m_menuGroups = menu.places;
    m_groupWords = menu.filters;
    draw();
}

void LockBoard::takeForMenu(const TerminalInput& input)
{
    using Kind = TerminalInput::Kind;
    if (m_menu->take(input))
        return;
    if (input.kind == Kind::Enter)
        return chooseFromMenu();
    if (input.kind == Kind::Tab && m_menuKind == MenuKind::Groups && m_grouping == LockGrouping::Prefix && m_deployment)
        return openActivity();
    if (input.kind == Kind::Tab && (m_menuKind == MenuKind::Groups || m_menuKind == MenuKind::Activity))
        return openGroups(m_grouping == LockGrouping::Holder ? LockGrouping::Prefix : LockGrouping::Holder);
    m_menu.reset();
}

void LockBoard::chooseFromMenu()
{
    const int chosen = m_menu->chosen();
    const bool isEmpty = m_menu->isEmpty();
    m_menu.reset();
    if (m_menuKind == MenuKind::Sort)
        return sortBy(LockColumn(chosen));
    if (m_menuKind == MenuKind::Problems && !isEmpty)
        return openProblem(m_menuProblems.at(size_t(chosen)));
    if ((m_menuKind != MenuKind::Groups && m_menuKind != MenuKind::Activity) || isEmpty)
        return;
    m_filter = m_groupWords.at(chosen);
    arrange();
}

void LockBoard::sortBy(LockColumn column)
{
    const bool isReversed = m_sort.column == column && m_sort.order == Qt::AscendingOrder;
    m_sort = { column, isReversed ? Qt::DescendingOrder : Qt::AscendingOrder };
    arrange();
}

void LockBoard::draw()
{
    m_soon.stop();
    m_table.follow(now());
    m_selection.follow(m_table.view());
    m_terminal.clear();
    m_terminal.setCursor({});
    if (m_menu) {
        m_menu->draw(m_terminal,
            m_menuKind == MenuKind::Help           ? Cli::tr("press any key to go back")
                : m_menuKind == MenuKind::Problems ? Cli::tr("Enter open   Esc back")
                : m_menuKind == MenuKind::Sort     ? Cli::tr("Enter sort   Esc back")
                : m_deployment ? Cli::tr("Enter open   Tab show holders, names or activity   Esc back")
                               : Cli::tr("Enter open   Tab group by holder or name   Esc back"));
    } else if (m_traceScreen) {
        m_traceScreen->draw(m_terminal, m_deployment->writeAccess().environment == Environment::Production);
    } else if (m_page) {
        if (m_page->lock().isValid())
            m_page->follow(m_table.view().record(m_page->lock()));
        m_page->draw(m_terminal, now(), m_player ? m_player->nowMs() : QDateTime::currentMSecsSinceEpoch());
        if (m_deployment && !isCurrent(healthOf(m_status)))
            m_terminal.write(1, 0, m_terminal.size().width(), linkText(m_status), TextStyle::Bad);
    } else {
        drawTable();
    }
    if (!m_terminal.show())
        m_soon.start(); // as soon as it has taken the last picture
}

void LockBoard::drawTable()
{
    const QSize size = m_terminal.size();
    const int room = std::min(mostProblemLines, size.height() / 8);
    QList<LockAnswer> problems = problemLines(m_problems.diagnosis(), room);
    if (m_wasDiagnosed && m_problems.diagnosis().wasTraced)
        problems += resultLines(m_problems.diagnosis(), room - problems.size());
    m_problemLines = int(problems.size());
    for (int i = 0; i < m_problemLines; ++i)
        m_terminal.write(statusLines + i, 0, size.width(), problems.at(i).text, problems.at(i).style);

    const QStringList remarks = m_player ? QStringList() : omissionRemarks(m_status).mid(0, room);
    m_remarkLines = int(remarks.size());
    for (int i = 0; i < m_remarkLines; ++i)
        m_terminal.write(statusLines + m_problemLines + i, 0, size.width(), remarks.at(i));

    const std::vector<BoardColumn> columns = shownColumns();
    const RowRun rows = m_table.visibleRows(std::max(1, size.height() - topLines() - 1));
    drawTop(size.width());
    int left = gutter();
    m_terminal.write(topLines() - 1, 0, size.width(), {}, TextStyle::Bar);
    for (const BoardColumn& column : columns) {
        const bool isSorted = column.column == m_sort.column;
        const QString arrow = m_sort.order == Qt::AscendingOrder ? QStringLiteral("\u2191") : QStringLiteral("\u2193");
        const QString title
            = isSorted ? QString(columnTitle(column.column, true) + arrow) : columnTitle(column.column, true);
        const int width = column.width + (isSorted ? 1 : 0);
        m_terminal.write(topLines() - 1, left, width, fitted(title, width, column.isRightAligned),
            isSorted ? TextStyle::Marked : TextStyle::Bar);
        left += column.width + boardColumnGap;
    }
    std::vector<LockId> visible;
    for (qsizetype i = 0; i < rows.count; ++i) {
        drawRow(topLines() + int(i), rows.first + i, columns);
        if (const LockRecord* lock = m_table.view().recordAt(rows.first + i))
            visible.push_back(lock->id);
    }
    if (m_deployment && visible != m_visible) {
        m_visible = visible;
        m_deployment->setVisibleLocks(visible);
    }
    drawBottom(rows);
}

void LockBoard::drawRow(int line, qsizetype row, const std::vector<BoardColumn>& columns)
{
    const LockView& view = m_table.view();
    const bool isGhost = view.isGhost(row);
    const LockRecord& lock = *view.recordAt(row);
    const bool isChosen = row == m_table.chosenRow();
    const int width = m_terminal.size().width();
    const TextStyle style = isChosen ? TextStyle::Bar : isGhost ? TextStyle::Faint : TextStyle::Plain;
    QString text = QString(m_selection.contains(lock.id) ? QStringLiteral("*") : QString()).leftJustified(gutter());
    for (const BoardColumn& column : columns) {
        const bool isEnding = isGhost && column.column == LockColumn::State;
        const QString cell = isEnding ? endingText(view.ending(row)) : boardCell(lock, column.column, m_status, now());
        text += fitted(cell, column.width, column.isRightAligned) + QString(boardColumnGap, QLatin1Char(' '));
    }
    m_terminal.write(line, 0, width, text.left(text.size() - boardColumnGap), style);
    const bool hasState = !columns.empty() && columns.front().column == LockColumn::State;
    if (hasState && !isGhost && !isChosen && rowStyle(lock) != TextStyle::Plain)
        m_terminal.write(
            line, gutter(), columns.front().width, boardCell(lock, LockColumn::State, m_status, now()), rowStyle(lock));
}

int LockBoard::topLines() const { return statusLines + m_problemLines + m_remarkLines + 1; }

int LockBoard::gutter() const { return m_selection.count() > 0 ? 2 : 0; }

std::vector<BoardColumn> LockBoard::shownColumns() const
{
    return boardColumns(m_terminal.size().width() - gutter(), m_choice.columns, m_status);
}

QStringList LockBoard::tableKeys() const
{
    if (m_player)
        return { Cli::tr("Space pause"), Cli::tr(". next"), Cli::tr("Left/Right seek 10 s"), Cli::tr("+ - speed"),
            Cli::tr("Enter details"), Cli::tr("/ filter"), Cli::tr("? help"), Cli::tr("q quit") };
    if (m_selection.count() > 0)
        return { Cli::tr("r release %1 selected").arg(m_selection.count()), Cli::tr("x select"), Cli::tr("a all"),
            Cli::tr("Esc deselect"), Cli::tr("? help"), Cli::tr("q quit") };
    QStringList keys { Cli::tr("Enter details"), Cli::tr("r release"), Cli::tr("t trace"), Cli::tr("/ filter"),
        Cli::tr("x select"), Cli::tr("! stuck"), Cli::tr("s sort"), Cli::tr("g groups"), Cli::tr("Space pause"),
        Cli::tr("? help"), Cli::tr("q quit") };
    if (m_problemLines > 0)
        keys.insert(2, Cli::tr("p problems  d diagnose"));
    else
        keys.insert(4, Cli::tr("d diagnose"));
    if (m_undoable)
        keys.prepend(Cli::tr("u restore"));
    return keys;
}

/// Of the past its moment, of the present how it is heard.
QString LockBoard::stateText() const
{
    if (m_player) {
        const QString pace = m_player->isAtEnd() ? Cli::tr("end of the recording")
            : m_player->isPaused()               ? Cli::tr("paused")
            : m_player->speed() == 1             ? Cli::tr("real time")
                                                 : Cli::tr("%1× speed").arg(m_player->speed());
        return wallTimeText(m_player->nowMs()) + QStringLiteral(" - ") + pace;
    }
    const QString still = m_table.isStill() ? QString(Cli::tr("PAUSED, %1 changes pending (press Space to resume)",
                                                          nullptr, pluralCount(m_table.heldBack()))
                                                          .arg(m_table.heldBack())
                              + QStringLiteral(" - "))
                                            : QString();
    const QString diagnosing = m_problems.isDiagnosing()
        ? QString(Cli::tr("DIAGNOSING (press Esc to stop)") + QStringLiteral(" - "))
        : QString();
    return still + diagnosing + linkText(m_status);
}

QString LockBoard::countText() const
{
    const LockView& view = m_table.view();
    QString text = m_player ? foundText(m_status, view.totalCount()) : completenessText(m_status, view.totalCount());
    if (!view.filter().isEmpty())
        text = Cli::tr("%1 matching (total: %2)").arg(view.rowCount() - view.ghostCount()).arg(text);
    if (view.stuckCount() > 0 && !m_isStuckOnly)
        text = Cli::tr("%1 possibly stuck (!)").arg(view.stuckCount()) + QStringLiteral(" - ") + text;
    return m_player ? text : QString(text + scanSourceText(m_status));
}

void LockBoard::drawTop(int width)
{
    if (m_player) {
        m_terminal.write(0, 0, width, Cli::tr("HISTORY  %1").arg(m_title), TextStyle::Marked);
    } else {
        const WriteAccess access = m_deployment->writeAccess();
        // Until a server has taken it for a user, a word before the @ may be a password.
        const QString title = m_status.wasReached() ? m_title : QString();
        const QString place = access.environment == Environment::Production ? Cli::tr("PRODUCTION: ") : QString();
        m_terminal.write(0, 0, width, place + title + QStringLiteral("  ") + serverText(m_status),
            place.isEmpty() ? TextStyle::Strong : TextStyle::Bad);
    }
    const bool isWell = m_player
        || (m_status.link == LinkState::Ready && !m_status.silentSince && !m_status.gapOpen && !m_table.isStill());
    m_terminal.write(1, 0, width, stateText(), isWell ? TextStyle::Plain : TextStyle::Warning);
    m_terminal.write(2, 0, width, countText(), m_table.view().stuckCount() > 0 ? TextStyle::Warning : TextStyle::Plain);
}

/// The filter while it is typed, else the keys; and how much there is.
void LockBoard::drawBottom(const RowRun& rows)
{
    const QSize size = m_terminal.size();
    const qsizetype all = m_table.view().rowCount();
    const QString place = all > rows.count
        ? QStringLiteral(" %1-%2/%3").arg(rows.first + 1).arg(rows.first + rows.count).arg(all)
        : QString();
    const int width = size.width() - cellWidth(place);
    const int line = size.height() - 1;
    const bool isNothing = all == 0 && m_deployment;
    if (isNothing && m_filter.trimmed().isEmpty() && healthOf(m_status) == Health::Live)
        m_terminal.write(topLines() + 1, 0, size.width(),
            m_isStuckOnly ? Cli::tr("No locks appear to be stuck.")
                          : Cli::tr("No locks are held. New locks appear here."));
    else if (const QStringList errors = LockFilter::parse(m_filter).errors(); !errors.isEmpty())
        m_terminal.write(topLines() + 1, 0, size.width(), errors.first(), TextStyle::Warning);
    else if (isNothing && !m_filter.trimmed().isEmpty())
        m_terminal.write(topLines() + 1, 0, size.width(),
            m_status.completeness.complete
                ? Cli::tr("No locks match. Press Enter to look up the key '%1' on the server").arg(m_filter.trimmed())
                : Cli::tr("No locks match yet. The scan is still in progress"));
    if (m_filterLine) {
        const auto [text, cursor] = m_filterLine->window(width - 2);
        m_terminal.write(line, 0, width, QLatin1Char('/') + text);
        m_terminal.setCursor(QPoint(cursor + 1, line));
    } else if (!m_notice.isEmpty()) {
        m_terminal.write(line, 0, width, m_notice, TextStyle::Marked);
    } else {
        const QString chosen = m_filter + (m_isStuckOnly ? QStringLiteral(" stuck:") : QString());
        const QString filter = chosen.trimmed().isEmpty() || m_selection.count() > 0
            ? QString()
            : Cli::tr("[%1] Esc all   ").arg(chosen.trimmed());
        m_terminal.write(line, 0, width, filter + keysText(tableKeys(), width - cellWidth(filter)), TextStyle::Bar);
    }
    if (!place.isEmpty())
        m_terminal.write(line, width, cellWidth(place), place, TextStyle::Bar);
}

} // namespace lockscope::cli
