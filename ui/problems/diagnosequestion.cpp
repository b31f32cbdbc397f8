// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/diagnosequestion.h"

#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/taborder.h"
#include "trace/traceconsent.h"

namespace lockscope {

DiagnoseQuestion::DiagnoseQuestion(const Session& session, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_consent(new TraceConsent(session.trace().flow(), this))
{
    setAccessibleName(tr("Diagnose"));
    orderTabs(
        addParts(paddedLayout<QVBoxLayout>(this, { paneMargin, tightMargin, paneMargin, paneMargin }), { m_consent }));

    const SessionTrace& trace = session.trace();
    connect(&trace.flow(), &TraceFlow::changed, this, &DiagnoseQuestion::refresh);
    connect(&session, &Session::momentChanged, this, &DiagnoseQuestion::refresh);
    refresh();
}

void DiagnoseQuestion::askToDiagnose()
{
    m_session.trace().diagnose();
    m_consent->focusStartWhenReady();
    refresh();
}

void DiagnoseQuestion::diagnoseNow()
{
    m_session.trace().diagnose();
    m_isUnasked = true;
    m_consent->start();
    refresh();
}

void DiagnoseQuestion::refresh()
{
    const SessionTrace& trace = m_session.trace();
    const TraceFlow::Step step = trace.flow().step();
    const bool isAsking = step == TraceFlow::Step::Measuring || step == TraceFlow::Step::AwaitingConsent;

    m_isUnasked = m_isUnasked && m_consent->isStartPending();
    if (step == TraceFlow::Step::Measuring && isHidden())
        m_consent->focusStartWhenReady();
    setVisible(isAsking && !m_isUnasked && !m_session.past());

    if (step != TraceFlow::Step::Idle) {
        m_isErrorDue = true;
        return;
    }

    // During an outage, the message about the connection already has the error.
    const std::optional<Error>& error = trace.flow().error();
    if (error && std::exchange(m_isErrorDue, false) && trace.refusal().isEmpty())
        Q_EMIT failed(*error);
}

} // namespace lockscope
