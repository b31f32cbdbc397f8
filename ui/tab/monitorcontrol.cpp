// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/monitorcontrol.h"

#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/widgets/messagestrip.h"
#include "locktable/locktableview.h"
#include "monitor/groupdeclarer.h"
#include "monitor/locktree.h"
#include "monitor/trendsampler.h"
#include "monitor/trendstrip.h"
#include "tab/tablecontrol.h"

#include <QPushButton>

namespace lockscope {

MonitorControl::MonitorControl(const WindowContext& context, TableControl& table)
    : QObject(context.window)
    , m_context(context)
    , m_sampler(new TrendSampler(context.session, *table.model(), this))
    , m_strip(new TrendStrip(m_sampler->trends(), context.window))
    , m_tree(new LockTree(
          { context.session.trace().problems().diagnosis(), *table.model(), m_sampler->trends() }, context.window))
    , m_periodStrip(new MessageStrip(context.window))
    , m_declarer(new GroupDeclarer(context.session, context.window))
{
    // The table holds the past while the tab shows it.
    const auto refreshTree = [this, view = table.view()] {
        if (!m_context.session.past() && !view->isPaused())
            m_tree->refresh();
    };
    connect(m_sampler, &TrendSampler::sampled, this, refreshTree);
    // The brief holds of the latest sample have ended by now, and others have begun.
    connect(&context.session.trace().problems(), &ProblemWatch::changed, m_sampler, &TrendSampler::recount);
    connect(&context.session.trace().problems(), &ProblemWatch::changed, this, refreshTree);
    connect(m_sampler, &TrendSampler::sampled, this, &MonitorControl::refreshStrip);
    connect(m_sampler, &TrendSampler::sampled, this,
        [this] { m_context.session.trace().setQuietSince(m_sampler->trends().activity().quietSinceMs()); });
    connect(&context.session.trace(), &SessionTrace::tallyChanged, this, &MonitorControl::refreshStrip);
    connect(m_tree, &LockTree::periodSelected, this, &MonitorControl::selectPeriod);
    connect(&context.session, &Session::deploymentChanged, this, [this] {
        m_tree->forget();
        m_tree->refresh();
        selectPeriod({});
    });
    QPushButton* clear = m_periodStrip->addButton(tr("Clear period"));
    clear->setObjectName(QStringLiteral("clearPeriod"));
    connect(clear, &QPushButton::clicked, this, [this] { selectPeriod({}); });
}

const SelectedPeriod& MonitorControl::period() const { return m_tree->period(); }

void MonitorControl::refreshStrip()
{
    m_strip->refresh(m_context.session.trace().tally(), m_context.session.status(), m_sampler->isRateExact());
}

void MonitorControl::selectPeriod(const SelectedPeriod& period)
{
    m_tree->setPeriod(period);
    if (period.isSet())
        m_periodStrip->showMessage(
            Tone::Info, tr("Group rates, the history and the Incidents page show %1.").arg(period.text()));
    else
        m_periodStrip->clear();
    Q_EMIT periodChanged();
}

} // namespace lockscope
