// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/liveview.h"

#include "base/async/singleshot.h"
#include "base/durationtext.h"
#include "base/text/cellwidth.h"
#include "cli/output/clitext.h"
#include "cli/output/linebreaks.h"
#include "cli/output/locktext.h"
#include "cli/output/statusarea.h"
#include "cli/output/terminalstyle.h"
#include "cli/session/session.h"
#include "cli/session/terminalprompt.h"

#include <poll.h>
#include <termios.h>
#include <unistd.h>

namespace lockscope::cli {

namespace {

constexpr Milliseconds liveUpdateInterval { 250 };
/// With thousands of problems, the updates must leave the time to the observation.
constexpr int restAfterLiveUpdate = 10;

bool isInputEchoed()
{
    termios mode {};
    return ::tcgetattr(STDIN_FILENO, &mode) == 0 && (mode.c_lflag & ECHO) != 0;
}

bool isLineTypedAhead()
{
    pollfd input { STDIN_FILENO, POLLIN, 0 };
    return ::poll(&input, 1, 0) > 0;
}

/// Of text that the terminal wraps by itself.
qsizetype wrappedRowCount(const QString& text, int cells)
{
    qsizetype rows = 0;
    for (const QStringList lines = text.split(u'\n'); const QString& line : lines)
        rows += std::max(cellWidth(line) - 1, 0) / cells + 1;
    return rows;
}

} // namespace

LiveView::LiveView(Session& session, Content content)
    : m_session(session)
    , m_content(std::move(content))
{
    setUpSingleShot(m_timer, &m_timer, [this] { update(); });
}

LiveView::~LiveView() { m_session.showStatus({}); }

bool LiveView::isPossible(const Session& session)
{
    return !session.invocation().quiet && TerminalStyle::of(session.streams().err).canRewriteLine;
}

void LiveView::show(const QString& activity, Milliseconds limit)
{
    m_activity = activity;
    m_limit = limit;
    m_begin = steadyNow();

    // A job in the background may return to the foreground.
    if (::isatty(STDERR_FILENO) == 1 && !m_timer.isActive())
        m_timer.start(liveUpdateInterval);
}

void LiveView::finishOnEnter(const std::function<void()>& handler)
{
    m_enter.emplace([this, handler] {
        // The echo of Enter has moved the cursor from the first line of the view to the second.
        if (m_isDrawn && isPossible(m_session) && isInputEchoed())
            m_session.streams().err->write(eraseAreaBytes(1));
        handler();
    });
}

void LiveView::stop()
{
    m_timer.stop();
    m_enter.reset();
}

QString LiveView::statusLine() const
{
    const QString elapsed = wholeSecondsText(std::chrono::floor<std::chrono::seconds>(steadyNow() - m_begin));
    const QString limit = wholeSecondsText(std::chrono::round<std::chrono::seconds>(m_limit));
    const QString status = m_limit.count() > 0 ? QStringLiteral("%1 (%2 / %3)").arg(m_activity, elapsed, limit)
                                               : QStringLiteral("%1 (%2)").arg(m_activity, elapsed);
    return m_enter && m_enter->isAwaited() ? QString(status + u"  " + Cli::tr("Press Enter to finish.")) : status;
}

void LiveView::update()
{
    const SteadyTime start = steadyNow();
    m_isDrawn = isPossible(m_session);
    if (m_isDrawn) {
        QStringList lines = m_content(terminalSizeOf(m_session.streams().err).width() - 1);
        if (!lines.isEmpty())
            lines += QString();
        if (!m_remark.isEmpty())
            lines += m_remark;

        // The cursor rests in an empty first line, where the echo of a key overwrites nothing.
        m_session.showStatus(u'\n' + (lines << statusLine()).join(u'\n'));
    }

    const auto spent = std::chrono::duration_cast<Milliseconds>(steadyNow() - start);
    m_timer.start(std::max(liveUpdateInterval, restAfterLiveUpdate * spent));
}

std::optional<QByteArray> LiveView::ask(const QStringList& explanation, const QString& question)
{
    m_timer.stop();
    m_session.showStatus({});
    m_isDrawn = false;
    QIODevice* terminal = m_session.streams().err;
    const QSize size = terminalSizeOf(terminal);
    const int cells = size.width() - 1;

    QStringList lines;
    for (const QString& text : explanation)
        lines += wrapped(text, cells);

    // The content gets the rows that the explanation, an empty line, the question and the cursor leave.
    const QString prompt = withSafeBreaks(question, size.width());
    const qsizetype room = size.height() - lines.size() - wrappedRowCount(prompt + u"yes", size.width()) - 2;
    QStringList content = isPossible(m_session) && room > 0 ? m_content(cells).mid(0, room) : QStringList();
    for (QString& line : content)
        line = cellWidth(line) > cells ? fitted(line, cells) : line;
    if (!content.isEmpty())
        lines = (content << QString()) + lines;
    terminal->write(lines.join(u'\n').toUtf8() + '\n');

    const bool willEcho = isInputEchoed() && !isLineTypedAhead();
    std::optional<QByteArray> answer = TerminalPrompt().ask(m_session, question, TerminalPrompt::Echo::On);
    if (answer && !willEcho)
        terminal->write("\n");

    const QString echo = willEcho ? QString::fromUtf8(answer.value_or(QByteArray())) : QString();
    const qsizetype rows = lines.size() + wrappedRowCount(prompt + echo, size.width());
    if (isPossible(m_session) && rows < size.height() && terminalSizeOf(terminal) == size)
        terminal->write(eraseAreaBytes(rows));
    return answer;
}

} // namespace lockscope::cli
