// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/earlyfindings.h"

#include "assessment/assessmenttext.h"
#include "assessment/problemtext.h"
#include "assessment/results/leadtext.h"
#include "cli/output/clitext.h"
#include "cli/output/terminalstyle.h"
#include "cli/session/session.h"
#include "cli/session/terminalprompt.h"
#include "deployment/diagnosisfeed.h"
#include "reports/diagnosis/wordwrap.h"

#include <array>

#include <termios.h>
#include <unistd.h>

namespace lockscope::cli {

namespace {

constexpr Milliseconds earlyFindingInterval { 250 };
/// More would push the question about MONITOR off the screen.
constexpr int mostEarlyFindings = 12;
/// With thousands of problems, the assessment must leave the time to the observation.
constexpr int restAfterAssessment = 10;

/// The echo of Enter has moved the cursor below the status line.
void eraseEchoedLine(Session& session)
{
    if (termios mode {}; ::tcgetattr(STDIN_FILENO, &mode) == 0 && (mode.c_lflag & ECHO) != 0)
        session.streams().err->write("\r\x1b[K\x1b[A\x1b[K");
}

/// Breaks the note between words, and keeps its subject whole.
void noteFinding(Session& session, const QString& text, const QString& subject)
{
    const QString prefix = QStringLiteral("lockscope-cli: ");
    WordWrap wrap(TerminalStyle::of(session.streams().err).width);
    wrap.keepWhole(subject);
    session.note(wrap.line(prefix, text).mid(prefix.size()).chopped(1));
}

} // namespace

EarlyFindings::EarlyFindings(Session& session, DiagnosisFeed& feed)
    : m_session(session)
    , m_period(feed.period())
    , m_facts(session, feed)
{
    m_timer.setSingleShot(true);
    QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] { resume(); });
}

void EarlyFindings::resume()
{
    if (!TerminalStyle::of(m_session.streams().err).canRewriteLine)
        return;
    const SteadyTime start = steadyNow();
    std::optional<QueryAnswer> answer;
    const ProblemReport report = m_period.report(&answer);
    m_counts = countResults(report);
    m_facts.show(report, answer ? &*answer : nullptr);
    showWarnings(report);
    showLeads(report);
    m_timer.start(std::max(
        earlyFindingInterval, restAfterAssessment * std::chrono::duration_cast<Milliseconds>(steadyNow() - start)));
}

void EarlyFindings::pause()
{
    m_timer.stop();
    m_input.reset();
}

void EarlyFindings::acceptEnter()
{
    // A background job that reads its terminal is stopped.
    const auto isInForeground = [this] { return TerminalStyle::of(m_session.streams().err).canRewriteLine; };
    if (m_input || !TerminalPrompt::isPossible() || !isInForeground())
        return;
    QSocketNotifier* input = &m_input.emplace(STDIN_FILENO, QSocketNotifier::Read);
    QObject::connect(input, &QSocketNotifier::activated, input, [this, input, isInForeground] {
        input->setEnabled(false);
        std::array<char, 4096> line {};
        if (isInForeground() && ::read(STDIN_FILENO, line.data(), line.size()) > 0) {
            eraseEchoedLine(m_session);
            m_period.finish();
        }
    });
}

QString EarlyFindings::status() const
{
    const QString counts = resultCountsText(m_counts);
    return m_input && m_input->isEnabled() ? QString(Cli::tr("Press Enter to finish.") + u' ' + counts) : counts;
}

void EarlyFindings::showLeads(const ProblemReport& report)
{
    for (const QList<GroupSummary> leads = leadsOf(report); const GroupSummary& lead : leads) {
        const LockPlace group(lead.database, lead.glob);
        if (m_shownLeads.size() >= mostShownLeads || m_shownLeads.contains(group))
            continue;
        m_shownLeads.insert(group);
        const LeadText text = leadText(lead, report);
        noteFinding(m_session, Cli::tr("unverified so far: %1  %2").arg(text.subject, text.facts), text.subject);
    }
}

void EarlyFindings::showWarnings(const ProblemReport& report)
{
    for (const Problem& problem : report.problems) {
        const bool isEarlier
            = problem.hasEnded() && (problem.remembered || problem.resolution != Resolution::HoldEnded);
        if (problem.severity == TraceSeverity::Info || isEarlier || m_lines >= mostEarlyFindings)
            continue;
        // A problem that gains locks is not new.
        const qsizetype before = m_shown.size();
        const QList<QByteArray> keys = problem.keys.isEmpty() ? QList { QByteArray() } : problem.keys;
        for (const QByteArray& key : keys)
            m_shown.insert({ int(problem.kind), { problem.database, key } });
        if (m_shown.size() - before == keys.size() && m_lines++ < mostEarlyFindings) {
            noteFinding(m_session,
                Cli::tr("found so far: %1  %2  %3")
                    .arg(problemKindTitle(problem.kind), problemSubject(problem), problemSummary(problem)),
                problemSubject(problem));
        }
    }
}

} // namespace lockscope::cli
