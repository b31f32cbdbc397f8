// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/diagnosismessage.h"

#include "common/presentation.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/widgets/messagestrip.h"
#include "incidents/timelinekeeper.h"

#include <QDateTime>
#include <QPushButton>

#include <utility>

namespace lockscope {

DiagnosisMessage::DiagnosisMessage(const Session& session, TimelineKeeper& timeline, QWidget* tab)
    : QObject(tab)
    , m_session(session)
    , m_timeline(timeline)
    , m_strip(new MessageStrip(tab))
{
    m_strip->setObjectName(QStringLiteral("diagnosisResult"));
    QPushButton* show = m_strip->addButton(tr("Show"));
    show->setObjectName(QStringLiteral("showDiagnosis"));
    connect(show, &QPushButton::clicked, this, [this] {
        m_strip->clear();
        Q_EMIT resultWanted();
    });

    // A change of the wall clock discards a trace, which the problems then never include.
    m_assessment.setSingleShot(true);
    m_assessment.setInterval(std::chrono::seconds(10));
    connect(&m_assessment, &QTimer::timeout, this, &DiagnosisMessage::showResult);

    const SessionTrace& trace = session.trace();
    connect(&trace.flow(), &TraceFlow::changed, this, &DiagnosisMessage::followStep);
    connect(&trace.flow(), &TraceFlow::reportChanged, this, &DiagnosisMessage::followReport);
    connect(&trace.problems(), &ProblemWatch::changed, this, &DiagnosisMessage::showOnceAssessed);
    connect(&trace, &SessionTrace::tallyChanged, this, &DiagnosisMessage::withdrawOutdatedResult);
    connect(&session, &Session::statusChanged, this, &DiagnosisMessage::showOnceAssessed);
    // The polled keys name clients.
    connect(&Presentation::instance(), &Presentation::changed, this, [this] { m_strip->clear(); });
    connect(&session, &Session::deploymentChanged, this, [this] {
        m_assessment.stop();
        m_strip->clear();
    });
}

void DiagnosisMessage::followStep()
{
    const SessionTrace& trace = m_session.trace();
    const bool isRunning = trace.flow().step() == TraceFlow::Step::Running && trace.problems().isDiagnosing();
    if (std::exchange(m_isRunning, isRunning) || !isRunning)
        return;

    m_fromMs = QDateTime::currentMSecsSinceEpoch();
    m_assessment.stop();
    m_strip->clear();
}

void DiagnosisMessage::followReport()
{
    const TraceReport* report = m_session.trace().problems().traceOfAllLocks();
    if (!m_isRunning || !report || !report->isFinal)
        return;

    m_untilMs = QDateTime::currentMSecsSinceEpoch();
    m_assessment.start();
}

void DiagnosisMessage::showOnceAssessed()
{
    const ProblemWatch& problems = m_session.trace().problems();
    const TraceReport* report = problems.traceOfAllLocks();
    if (m_assessment.isActive() && report && problems.diagnosis().takenAtMs >= m_untilMs
        && problems.diagnosis().duration.count() == report->durationMs)
        showResult();
}

/// A result without a problem must not stand beside a current one. The timeline keeps it.
void DiagnosisMessage::withdrawOutdatedResult()
{
    if (m_strip->tone() != Tone::Warning && m_session.trace().tally().problems > 0)
        m_strip->clear();
}

void DiagnosisMessage::showResult()
{
    m_assessment.stop();
    const NotedDiagnosis result = m_timeline.addDiagnosis(m_fromMs, m_untilMs);

    const Tone tone = result.currentProblems > 0 ? Tone::Warning : result.isAllClear ? Tone::Positive : Tone::Info;
    m_strip->showMessage(tone, result.verdict, Presentation::isOn() ? QString() : result.polled.join(u'\n'));
    m_strip->showTime(result.untilMs);
}

} // namespace lockscope
