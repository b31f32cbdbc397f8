// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/monitorcontrol.h"

#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/traceadvice.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "locktable/trendsampler.h"
#include "problems/groupdeclarer.h"
#include "problems/problemlist.h"
#include "tab/tablecontrol.h"
#include "trends/trendstrip.h"

namespace lockscope {

MonitorControl::MonitorControl(const WindowContext& context, TableControl& table)
    : QObject(context.window)
    , m_context(context)
    , m_table(table)
    , m_sampler(new TrendSampler(context.session, *table.model(), this))
    , m_strip(new TrendStrip(m_sampler->trends(), context.window))
    , m_problems(new ProblemList(
          context.session.trace().problems().diagnosis(), *table.model(), m_sampler->trends(), context.window))
    , m_declarer(new GroupDeclarer(context.session, context.window))
{
    connect(m_sampler, &TrendSampler::sampled, this, &MonitorControl::refreshRows);
    // The brief holds of the latest sample have ended by now, and others have begun.
    connect(&context.session.trace().problems(), &ProblemWatch::changed, m_sampler, &TrendSampler::recount);
    connect(&context.session.trace().problems(), &ProblemWatch::changed, this, &MonitorControl::refreshRows);
    connect(m_sampler, &TrendSampler::sampled, this, &MonitorControl::refreshStrip);
    connect(m_sampler, &TrendSampler::sampled, this,
        [this] { m_context.session.trace().setQuietSince(m_sampler->trends().quietSinceMs()); });
    connect(&context.session.trace(), &SessionTrace::tallyChanged, this, &MonitorControl::refreshStrip);
    connect(&context.session, &Session::statusChanged, this, &MonitorControl::followCircumstances);
    connect(&context.session.trace().flow(), &TraceFlow::changed, this, &MonitorControl::followCircumstances);
    connect(
        m_problems, &ProblemList::diagnoseRequested, context.registry.action(ActionId::Diagnose), &QAction::trigger);
    connect(&context.session, &Session::momentChanged, this, &MonitorControl::refreshRows);
    connect(&context.session, &Session::deploymentChanged, this, [this] {
        m_problems->forget();
        refreshRows();
    });
}

void MonitorControl::refreshRows()
{
    // Problems and trends are those of the present.
    const bool showsPast = m_context.session.past().has_value();
    m_problems->setShowsPast(showsPast);
    const bool isPaused = m_table.view()->isPaused();
    m_problems->setPaused(isPaused);

    if (showsPast || !isPaused)
        m_table.model()->setTrends(showsPast ? nullptr : &m_sampler->trends(), m_problems->outline().standbys());
    if (!showsPast)
        m_problems->refresh();
}

void MonitorControl::followCircumstances()
{
    const SessionTrace& trace = m_context.session.trace();
    const bool canTrace
        = trace.refusal().isEmpty() && !isTraceRefused(trace) && trace.flow().step() == TraceFlow::Step::Idle;
    m_problems->setCircumstances(adviceTarget(trace), canTrace, isCurrent(healthOf(m_context.session.status())));
}

void MonitorControl::refreshStrip() { m_strip->refresh(m_context.session.trace().tally(), m_sampler->isRateExact()); }

} // namespace lockscope
