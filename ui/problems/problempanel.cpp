// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/problempanel.h"

#include "common/presentation.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/plaintip.h"
#include "common/widgets/taborder.h"
#include "problemlines/outlinetext.h"
#include "trace/traceconsent.h"

#include <QLabel>

namespace lockscope {

ProblemPanel::ProblemPanel(const Session& session, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_question(new QWidget(this))
    , m_consent(new TraceConsent(session.trace().flow(), m_question))
    , m_summary(new QLabel(this))
{
    setAccessibleName(tr("Problems"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    m_summary->setObjectName(QStringLiteral("problemSummary"));
    m_summary->setContentsMargins(10, 5, 8, 6);
    makeNote(m_summary);
    paddedLayout<QVBoxLayout>(m_question, { 10, 3, 8, 3 })->addWidget(m_consent);
    orderTabs(addParts(flushLayout<QVBoxLayout>(this, 0), { m_summary, m_question }));

    constexpr std::chrono::minutes calmTime(2);
    m_calm.setSingleShot(true);
    m_calm.setInterval(calmTime);
    m_calm.callOnTimeout(this, [this] {
        m_summary->setMinimumHeight(0);
        showSummary();
    });

    const SessionTrace& trace = session.trace();
    connect(&trace.flow(), &TraceFlow::changed, this, &ProblemPanel::refresh);
    connect(&trace.problems(), &ProblemWatch::changed, this, &ProblemPanel::refresh);
    connect(&trace, &SessionTrace::refusalChanged, this, &ProblemPanel::refresh);
    connect(&trace, &SessionTrace::tallyChanged, this, &ProblemPanel::refresh);
    connect(&session, &Session::momentChanged, this, &ProblemPanel::refresh);
    connect(&Presentation::instance(), &Presentation::changed, this, &ProblemPanel::refresh);
    refresh();
}

void ProblemPanel::setBesideRows(bool hasRows, const QString& quietGroups)
{
    // The first or last row moves the list anyway.
    if (std::exchange(m_hasRows, hasRows) != hasRows)
        m_summary->setMinimumHeight(0);
    m_quietGroups = quietGroups;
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
    showSummary();
    // The problems are those of the present.
    setVisible(m_session.deployment() && !m_session.past());
}

void ProblemPanel::showSummary()
{
    const SessionTrace& trace = m_session.trace();
    const ProblemReport& report = trace.problems().diagnosis();
    const ProblemTally& tally = trace.tally();

    // A trace that has just started has no report yet.
    const bool isTracing = trace.problems().isDiagnosing() && trace.flow().step() == TraceFlow::Step::Running;
    QStringList limits; // they can name servers
    for (const QList<BlindSpot> spots = Presentation::isOn() ? QList<BlindSpot>() : report.coverage.blindSpots();
         const BlindSpot& spot : spots) {
        if (spot.kind != BlindSpot::Kind::NotAssessed && !(isTracing && spot.kind == BlindSpot::Kind::TraceNotRun))
            limits += spot.message;
    }

    const QString limit
        = Presentation::isOn() ? QString() : diagnosisLimitText(report.coverage, coverageOf(m_session.status()));
    m_summary->setText(answerLine(tally, { .limit = limit, .quietGroups = m_quietGroups, .hasRows = m_hasRows }));
    m_summary->setForegroundRole(tally.quietSinceMs == 0 ? QPalette::PlaceholderText : QPalette::WindowText);
    m_summary->setToolTip(plainTip((QStringList { tallySentence(tally) } + limits).join(u'\n')));
    keepSummaryHeight();
}

void ProblemPanel::keepSummaryHeight()
{
    // The label's answer is never below its minimum.
    const int kept = m_summary->minimumHeight();
    m_summary->setMinimumHeight(0);
    const int needed = m_summary->text().isEmpty() ? 0 : m_summary->heightForWidth(width());
    m_summary->setMinimumHeight(isVisible() ? std::max(kept, needed) : 0);
    m_summary->setHidden(std::max(needed, m_summary->minimumHeight()) == 0);

    if (needed >= kept)
        m_calm.stop();
    else if (!m_calm.isActive())
        m_calm.start();
}

} // namespace lockscope
