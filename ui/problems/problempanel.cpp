// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/problempanel.h"

#include "assessment/problemtext.h"
#include "common/presentation.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/traceadvice.h"
#include "common/widgets/elidedlabel.h"
#include "common/widgets/plaintip.h"
#include "common/widgets/taborder.h"
#include "problemlines/outlinetext.h"
#include "trace/traceconsent.h"

#include <QBoxLayout>
#include <QToolButton>

namespace lockscope {

ProblemPanel::ProblemPanel(const Session& session, QWidget* totals, QAction* exportAction, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_totals(totals)
    , m_line(new QHBoxLayout)
    , m_question(new QWidget(this))
    , m_consent(new TraceConsent(session.trace().flow(), m_question))
    , m_summary(new ElidedLabel(this))
    , m_export(new QToolButton(this))
{
    setAccessibleName(tr("Problems"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    m_summary->setObjectName(QStringLiteral("problemSummary"));
    m_export->setObjectName(QStringLiteral("exportIncidentButton"));
    m_export->setAutoRaise(true);
    m_export->setDefaultAction(exportAction);
    m_line->setSpacing(8);
    m_line->addStrut(fontMetrics().height() + 10); // the buttons come and go
    m_line->addWidget(totals);
    m_line->addWidget(m_summary, 1);
    m_line->addWidget(m_export);
    auto* question = new QVBoxLayout(m_question);
    question->setContentsMargins(0, 0, 0, 0);
    question->addWidget(m_consent);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(10, 0, 8, 3);
    layout->setSpacing(2);
    layout->addLayout(m_line);
    layout->addWidget(m_question);
    orderTabs(layout);
    const SessionTrace& trace = session.trace();
    connect(&trace.flow(), &TraceFlow::changed, this, &ProblemPanel::refresh);
    connect(&trace.problems(), &ProblemWatch::changed, this, &ProblemPanel::refresh);
    connect(&trace, &SessionTrace::refusalChanged, this, &ProblemPanel::refresh);
    connect(&trace, &SessionTrace::tallyChanged, this, &ProblemPanel::refresh);
    connect(&session, &Session::momentChanged, this, &ProblemPanel::refresh);
    connect(&Presentation::instance(), &Presentation::changed, this, &ProblemPanel::refresh);
    refresh();
}

void ProblemPanel::addBanner(QWidget* banner) { m_line->insertWidget(m_line->indexOf(m_summary), banner); }

void ProblemPanel::resizeEvent(QResizeEvent*)
{
    // In a narrow line, the answer needs the room.
    m_totals->setVisible(width() >= 100 * fontMetrics().horizontalAdvance(u'0'));
    showSummary();
}

void ProblemPanel::askToDiagnose()
{
    m_session.trace().diagnose();
    m_consent->focusStartWhenReady();
}

void ProblemPanel::diagnoseNow()
{
    m_session.trace().diagnose();
    m_isUnasked = true;
    m_consent->start();
    refresh();
}

void ProblemPanel::refresh()
{
    const SessionTrace& trace = m_session.trace();
    const TraceFlow::Step step = trace.flow().step();
    const bool isDiagnosing = trace.problems().isDiagnosing();
    if (isDiagnosing || step != TraceFlow::Step::Idle)
        m_isLatestTrace = isDiagnosing;
    // During an outage, the banner already has the error.
    const bool showsError = trace.flow().error() && trace.refusal().isEmpty();
    m_isUnasked = m_isUnasked && m_consent->isStartPending();
    m_question->setVisible(m_isLatestTrace && !m_isUnasked && (isDiagnosing || showsError));
    // The progress joins the line, so that no row moves when the trace ends.
    if (const bool isInLine = step == TraceFlow::Step::Running; isInLine != (m_line->indexOf(m_question) >= 0)) {
        (isInLine ? layout() : m_line)->removeWidget(m_question);
        (isInLine ? m_line : static_cast<QBoxLayout*>(layout()))->addWidget(m_question, isInLine ? 2 : 0);
    }
    showSummary();
    // The problems are those of the present.
    setVisible(m_session.deployment() && !m_session.past());
}

void ProblemPanel::showSummary()
{
    const SessionTrace& trace = m_session.trace();
    const ProblemReport& report = trace.problems().diagnosis();
    // A trace that has just started has no report yet.
    const bool isTracing = trace.problems().isDiagnosing() && trace.flow().step() == TraceFlow::Step::Running;
    QStringList limits; // they can name servers
    for (const BlindSpot& spot : Presentation::isOn() ? QList<BlindSpot>() : report.coverage.blindSpots()) {
        if (spot.kind != BlindSpot::Kind::NotAssessed && !(isTracing && spot.kind == BlindSpot::Kind::TraceNotRun))
            limits += spot.message;
    }
    const ProblemTally& tally = trace.tally();
    const bool canTrace
        = trace.refusal().isEmpty() && !isTraceRefused(trace) && trace.flow().step() == TraceFlow::Step::Idle;
    m_export->setVisible(tally.problems + tally.all.past() > 0 && !isTracing);
    AnswerSetting setting { limits.value(0), !m_totals->isHidden(), canTrace };
    // The tooltip has the limits, so a sentence that would be cut off leaves them out.
    const auto widthOf = [](const QWidget* part) { return part->isHidden() ? 0 : part->sizeHint().width(); };
    const int room = width() - widthOf(m_totals) - widthOf(m_export) - 4 * m_line->spacing();
    if (!setting.limit.isEmpty() && fontMetrics().horizontalAdvance(answerLine(tally, report, setting)) > room)
        setting.limit = tr("Some checks are missing; see the tooltip.");
    m_summary->setText(answerLine(tally, report, setting));
    m_summary->setMuted(tally.quietSinceMs == 0);
    m_summary->setToolTip(plainTip((QStringList { tallySentence(tally) } + limits).join(u'\n')));
}

} // namespace lockscope
