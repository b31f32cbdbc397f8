// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/problempanel.h"

#include "assessment/problemtext.h"
#include "common/presentation.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/style/icons.h"
#include "common/widgets/elidedlabel.h"
#include "common/widgets/plaintip.h"
#include "problems/problemrow.h"
#include "trace/traceconsent.h"

#include <QBoxLayout>
#include <QToolButton>

namespace lockscope {

namespace {

constexpr qsizetype mostProblemRows = 4;
constexpr qsizetype mostCompactProblemRows = 3;
constexpr int roomForHolderLines = 560; // pixels

QToolButton* problemFooterButton(const char* name, QWidget* parent)
{
    auto* button = new QToolButton(parent);
    button->setObjectName(QString::fromLatin1(name));
    button->setAutoRaise(true);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    return button;
}

/// Clients seem to wait for a lock whose holder and waiters no trace has looked for.
bool needsTrace(const Problem& problem)
{
    return problem.isContended && std::ranges::any_of(problem.locks, [](const SharedLock& lock) {
        return !lock->extras->evidence || !lock->extras->evidence->isTraced();
    });
}

} // namespace

ProblemPanel::ProblemPanel(const Session& session, QAction* exportAction, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_column(new QVBoxLayout)
    , m_question(new QWidget(this))
    , m_consent(new TraceConsent(session.trace().flow(), m_question))
    , m_summary(new ElidedLabel(this))
    , m_offer(problemFooterButton("diagnoseNow", this))
    , m_next(problemFooterButton("moreProblems", this))
    , m_suspects(problemFooterButton("otherSuspects", this))
    , m_export(problemFooterButton("exportIncidentButton", this))
{
    setAccessibleName(tr("Problems"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    for (qsizetype i = 0; i < mostProblemRows; ++i) {
        m_rows += new ProblemRow(m_target, this);
        m_column->addWidget(m_rows.constLast());
    }
    auto* question = new QVBoxLayout(m_question);
    question->setContentsMargins(8, 4, 8, 0);
    question->addWidget(m_consent);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(m_column);
    layout->addWidget(m_question);
    layout->addLayout(buildFooter(exportAction));
    const SessionTrace& trace = session.trace();
    connect(&trace.flow(), &TraceFlow::changed, this, &ProblemPanel::refresh);
    connect(&trace.flow(), &TraceFlow::changed, this, &ProblemPanel::startIfSafe, Qt::QueuedConnection);
    connect(&trace.problems(), &ProblemWatch::changed, this, &ProblemPanel::refresh);
    connect(&trace, &SessionTrace::refusalChanged, this, &ProblemPanel::refresh);
    connect(&session, &Session::momentChanged, this, &ProblemPanel::refresh);
    connect(&Presentation::instance(), &Presentation::changed, this, &ProblemPanel::refresh);
    refresh();
}

QLayout* ProblemPanel::buildFooter(QAction* exportAction)
{
    m_summary->setObjectName(QStringLiteral("problemSummary"));
    m_summary->setMuted(true);
    m_offer->setAutoRaise(false);
    m_offer->setIcon(themedIcon(QStringLiteral("trace")));
    m_offer->setText(tr("Run MONITOR to diagnose"));
    m_offer->setToolTip(tr("Starts a trace now. MONITOR slows the server and shows Lockscope all commands. If the "
                           "safety check finds a risk, Lockscope asks first."));
    m_suspects->setToolTip(tr("Show all possibly stuck locks in the table"));
    m_export->setDefaultAction(exportAction);
    connect(m_offer, &QToolButton::clicked, this, &ProblemPanel::diagnoseNow);
    connect(m_suspects, &QToolButton::clicked, this, &ProblemPanel::suspectsWanted);
    connect(m_next, &QToolButton::clicked, this, [this] {
        m_first += std::ranges::count_if(m_rows, [](const QWidget* row) { return !row->isHidden(); });
        refresh();
    });
    auto* footer = new QHBoxLayout;
    footer->setContentsMargins(10, 3, 8, 0);
    footer->setSpacing(4);
    footer->addWidget(m_summary, 1);
    for (QWidget* button : { m_offer, m_next, m_suspects, m_export })
        footer->addWidget(button);
    return footer;
}

void ProblemPanel::setRoom(int height)
{
    if ((std::exchange(m_room, height) < roomForHolderLines) != (height < roomForHolderLines))
        refresh();
}

void ProblemPanel::askToDiagnose()
{
    m_hasConsent = false;
    m_session.trace().diagnose();
    m_consent->focusStartWhenReady();
}

void ProblemPanel::diagnoseNow()
{
    m_session.trace().diagnose();
    m_hasConsent = m_session.trace().flow().step() == TraceFlow::Step::Measuring;
    refresh();
}

void ProblemPanel::startIfSafe()
{
    TraceFlow& flow = m_session.trace().flow();
    if (flow.step() == TraceFlow::Step::Measuring || !std::exchange(m_hasConsent, false))
        return;
    if (m_session.trace().problems().isDiagnosing() && !flow.offersForce())
        flow.start(false);
    refresh();
}

void ProblemPanel::focusFirstProblem()
{
    if (m_rows.constFirst()->isVisible())
        m_rows.constFirst()->setFocus(Qt::ShortcutFocusReason);
}

void ProblemPanel::refresh()
{
    const SessionTrace& trace = m_session.trace();
    const TraceFlow::Step step = trace.flow().step();
    const bool isDiagnosing = trace.problems().isDiagnosing();
    if (isDiagnosing || step != TraceFlow::Step::Idle)
        m_isLatestTrace = isDiagnosing;
    const bool isAsking = isDiagnosing && step != TraceFlow::Step::Running && !m_hasConsent;
    const bool isCompact = m_room < roomForHolderLines;
    m_question->setVisible(m_isLatestTrace && !m_hasConsent && (isDiagnosing || trace.flow().error()));
    const auto total = qsizetype(trace.problems().diagnosis().problems.size());
    if (m_first >= total)
        m_first = 0;
    const qsizetype most = !isCompact ? mostProblemRows : isAsking ? 0 : mostCompactProblemRows;
    const qsizetype count = std::min(total - m_first, most);
    showRows(count, isCompact);
    showFooter(count);
    // The problems are those of the present.
    setVisible(m_session.deployment() && !m_session.past());
}

void ProblemPanel::showRows(qsizetype count, bool isCompact)
{
    const ProblemReport& report = m_session.trace().problems().diagnosis();
    for (qsizetype i = 0; i < m_rows.size(); ++i) {
        if (i < count)
            m_rows.at(i)->showProblem(report.problems[size_t(m_first + i)], report.takenAt, isCompact);
        m_rows.at(i)->setVisible(i < count);
    }
}

void ProblemPanel::showFooter(qsizetype shownProblems)
{
    const SessionTrace& trace = m_session.trace();
    const ProblemReport& report = trace.problems().diagnosis();
    const auto others = qsizetype(report.problems.size()) - shownProblems;
    QStringList limits; // they can name servers
    for (const BlindSpot& spot : Presentation::isOn() ? QList<BlindSpot>() : report.coverage.blindSpots()) {
        if (spot.kind != BlindSpot::Kind::NotAssessed)
            limits += spot.message;
    }
    const bool offersTrace = trace.refusal().isEmpty() && trace.flow().step() == TraceFlow::Step::Idle
        && (report.wasTraced ? std::ranges::any_of(report.problems, needsTrace) : !report.problems.empty());
    const QString summary = diagnosisSummary(report);
    if (offersTrace)
        m_summary->setText(tr("A trace of up to 45 s names holders and waiters, but slows the server."));
    else if (report.coverage.isComplete() || limits.isEmpty())
        m_summary->setText(summary);
    else
        m_summary->setText(tr("%1 (%2)", "result and its limit").arg(summary, limits.constFirst()));
    m_summary->setToolTip(plainTip((QStringList { summary } + limits).join(u'\n')));
    m_offer->setVisible(offersTrace);
    m_next->setText(tr("%Ln more", "problems", int(others)));
    m_next->setVisible(others > 0 && shownProblems > 0);
    m_suspects->setText(tr("%Ln possibly stuck", "locks", int(report.otherSuspects)));
    m_suspects->setVisible(report.otherSuspects > 0 && !offersTrace);
    m_export->setVisible(!report.problems.empty());
}

} // namespace lockscope
