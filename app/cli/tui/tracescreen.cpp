// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/tracescreen.h"

#include "base/text/bytetext.h"
#include "cli/output/clitext.h"
#include "cli/output/linebreaks.h"
#include "cli/tui/boardcolumns.h"
#include "deployment/traceflow.h"
#include "errors/errortext.h"
#include "reports/tracetext.h"

#include <algorithm>
#include <array>

namespace lockscope::cli {

namespace {

using TraceStep = TraceFlow::Step;

constexpr std::array traceScreenSeconds { 1, 3, 10, 30, 60, 300 };
constexpr int mostTraceScreenLocks = 200;

Milliseconds steppedTraceDuration(Milliseconds current, int direction)
{
    const auto at = std::ranges::lower_bound(traceScreenSeconds, int(current.count() / 1000));
    const int index = int(at - traceScreenSeconds.begin()) + direction;
    return std::chrono::seconds(traceScreenSeconds[size_t(std::clamp(index, 0, int(traceScreenSeconds.size()) - 1))]);
}

int traceScrollStep(TerminalInput::Kind kind)
{
    using Kind = TerminalInput::Kind;
    if (kind == Kind::Down || kind == Kind::WheelDown)
        return 1;
    if (kind == Kind::Up || kind == Kind::WheelUp)
        return -1;
    return kind == Kind::PageDown ? 10 : kind == Kind::PageUp ? -10 : 0;
}

/// Continuation lines keep the indentation, so that the tree stays readable on a narrow terminal.
QList<LockAnswer> wrappedTraceLines(const QList<LockAnswer>& lines, int width)
{
    QList<LockAnswer> result;
    for (const LockAnswer& line : lines) {
        const QString text = line.text.trimmed();
        const int indent = std::min(int(line.text.indexOf(text)), width / 2);
        const int hanging = indent > 0 ? 4 : 0;
        if (line.text.size() <= width / 2 || wrapped(text, width - indent).size() == 1) {
            result += LockAnswer { {}, QString(indent, u' ') + text, line.style };
            continue;
        }
        int margin = indent;
        for (const QString& part : wrapped(text, std::max(width - indent - hanging, 2)))
            result += LockAnswer { {}, QString(std::exchange(margin, indent + hanging), u' ') + part, line.style };
    }
    return result;
}

} // namespace

TraceScreen::TraceScreen(TraceFlow& flow)
    : m_flow(flow)
{
}

bool TraceScreen::takeForConsent(const TerminalInput& input)
{
    if (input.is(U'y') || (input.is(U'F') && m_flow.offersForce()))
        m_flow.start(input.is(U'F'));
    else if (input.is(U'+') || input.is(U'-'))
        m_flow.setDuration(steppedTraceDuration(m_flow.request().duration, input.is(U'+') ? 1 : -1));
    else
        return false;
    return true;
}

bool TraceScreen::take(const TerminalInput& input)
{
    const TraceStep step = m_flow.step();
    if (const int lines = traceScrollStep(input.kind); lines != 0) {
        m_top = std::max(0, m_top + lines);
        return true;
    }
    if (step == TraceStep::Running && input.kind == TerminalInput::Kind::Escape) {
        m_flow.cancel();
        return true;
    }
    if (step == TraceStep::Idle && input.is(U't')) {
        const TraceScope scope = m_flow.request().scope;
        m_flow.prepare(scope.key, scope.databases);
        m_top = 0;
        return true;
    }
    return (step == TraceStep::Measuring || step == TraceStep::AwaitingConsent) && takeForConsent(input);
}

QList<LockAnswer> TraceScreen::consentLines() const
{
    if (m_flow.step() == TraceStep::Measuring)
        return { { {}, Cli::tr("Measuring the server's traffic and free memory\u2026"), TextStyle::Faint } };
    QList<LockAnswer> lines;
    const QStringList load = tracePreflightText(m_flow.preflight(), m_flow.request()).split(u'\n');
    for (const QString& line : load)
        lines << LockAnswer { {}, line } << LockAnswer {};
    for (const QString& risk : m_flow.preflight().risks)
        lines << LockAnswer { {}, risk, TextStyle::Bad } << LockAnswer {};
    for (const QString& warning : m_flow.preflight().warnings)
        lines << LockAnswer { {}, warning, TextStyle::Warning } << LockAnswer {};
    QString question = Cli::tr("Press y to start the trace.");
    if (m_flow.needsForce())
        question = Cli::tr("The server's current load makes a trace risky. Press F to trace anyway.");
    else if (m_flow.offersForce())
        question = Cli::tr("Press y to continue without MONITOR, or F to skip the load check and run MONITOR.");
    return lines << LockAnswer { {}, question, TextStyle::Strong };
}

QList<LockAnswer> TraceScreen::reportLines(int width) const
{
    if (!m_flow.report())
        return {};
    const TraceReport& report = *m_flow.report();
    QHash<QString, TextStyle> headings;
    for (const TraceFinding& finding : report.findings) {
        headings.insert(traceFindingHeading(finding),
            std::array { TextStyle::Strong, TextStyle::Warning, TextStyle::Bad }[size_t(finding.severity)]);
    }
    QList<LockAnswer> lines;
    const QStringList texts = traceToText(report, width, mostTraceScreenLocks).trimmed().split(u'\n');
    for (const QString& text : texts)
        lines += LockAnswer { {}, text, headings.value(text, TextStyle::Plain) };
    return lines;
}

QString TraceScreen::progressText(int width) const
{
    const qint64 totalMs = m_flow.request().duration.count();
    const qint64 doneMs = m_flow.report() ? std::min(m_flow.report()->durationMs, totalMs) : 0;
    const int cells = std::max(width / 2, 1);
    const auto filled = qsizetype(doneMs * cells / totalMs);
    return QStringLiteral("[%1%2] %3")
        .arg(QString(filled, u'#'), QString(cells - filled, u'.'),
            Cli::tr("Tracing: %1 of %2 s").arg(doneMs / 1000).arg(totalMs / 1000));
}

QStringList TraceScreen::keys() const
{
    if (m_flow.step() == TraceStep::Running)
        return { Cli::tr("Up Down scroll"), Cli::tr("Esc cancel"), Cli::tr("q quit") };
    if (m_flow.step() == TraceStep::Idle)
        return { Cli::tr("t trace again"), Cli::tr("Up Down scroll"), Cli::tr("Esc back"), Cli::tr("q quit") };
    QStringList list { Cli::tr("+ - duration"), Cli::tr("Esc back"), Cli::tr("q quit") };
    if (m_flow.step() == TraceStep::AwaitingConsent)
        list.prepend(m_flow.needsForce() ? Cli::tr("F force") : Cli::tr("y start"));
    return list;
}

void TraceScreen::draw(Terminal& terminal, bool isProduction)
{
    const int width = terminal.size().width();
    const int room = terminal.size().height() - 3;
    const TraceStep step = m_flow.step();
    const std::optional<QByteArray>& key = m_flow.request().scope.key;
    const QString title = key ? Cli::tr("Trace of %1").arg(displayText(*key)) : Cli::tr("Trace of all locks");
    terminal.write(0, 0, width, (isProduction ? Cli::tr("PRODUCTION: ") : QString()) + title, TextStyle::Bar);
    if (step == TraceStep::Running)
        terminal.write(1, 0, width, progressText(width), TextStyle::Strong);
    QList<LockAnswer> lines;
    if (m_flow.error())
        lines << LockAnswer { {}, errorNote(*m_flow.error()), TextStyle::Bad } << LockAnswer {};
    if (step == TraceStep::Measuring || step == TraceStep::AwaitingConsent)
        lines += consentLines();
    else if (!m_flow.error()) // the report would belong to an earlier trace
        lines += reportLines(width);
    lines = wrappedTraceLines(lines, width);
    m_top = std::clamp(m_top, 0, std::max(0, int(lines.size()) - room));
    for (int i = 0; i < room && m_top + i < lines.size(); ++i)
        terminal.write(i + 2, 0, width, lines.at(m_top + i).text, lines.at(m_top + i).style);
    const QString place = lines.size() > room
        ? QStringLiteral(" %1-%2/%3").arg(m_top + 1).arg(m_top + room).arg(lines.size())
        : QString();
    const int keyCells = width - int(place.size());
    terminal.write(room + 2, 0, keyCells, keysText(keys(), keyCells), TextStyle::Bar);
    terminal.write(room + 2, keyCells, int(place.size()), place, TextStyle::Bar);
}

} // namespace lockscope::cli
