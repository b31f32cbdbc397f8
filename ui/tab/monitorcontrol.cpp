// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/monitorcontrol.h"

#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/widgets/messagestrip.h"
#include "locktable/filterbar.h"
#include "monitor/groupdeclarer.h"
#include "monitor/grouptrendview.h"
#include "monitor/trendsampler.h"
#include "monitor/trendstrip.h"
#include "tab/tablecontrol.h"
#include "table/filterterms.h"

#include <QPushButton>

namespace lockscope {

MonitorControl::MonitorControl(const WindowContext& context, TableControl& table)
    : QObject(context.window)
    , m_context(context)
    , m_sampler(new TrendSampler(context.session, *table.model(), this))
    , m_model(new GroupTrendModel(m_sampler->trends(), this))
    , m_strip(new TrendStrip(m_sampler->trends(), context.registry.action(ActionId::ShowMonitor), context.window))
    , m_groups(new GroupTrendView(*m_model, context.window))
    , m_periodStrip(new MessageStrip(context.window))
    , m_declarer(new GroupDeclarer(context.session, context.window))
{
    connect(m_sampler, &TrendSampler::sampled, m_model, &GroupTrendModel::refresh);
    connect(m_sampler, &TrendSampler::sampled, this, &MonitorControl::refreshStrip);
    connect(m_sampler, &TrendSampler::sampled, this,
        [this] { m_context.session.trace().setQuietSince(m_sampler->trends().activity().quietSinceMs()); });
    connect(&context.session.trace(), &SessionTrace::tallyChanged, this, &MonitorControl::refreshStrip);
    connect(m_groups, &GroupTrendView::normalRequested, m_declarer, &GroupDeclarer::ask);
    connect(m_groups, &GroupTrendView::groupChosen, this, [filter = table.filterBar()](const QByteArray& pattern) {
        const QString term = keyPatternTerm(pattern);
        filter->setText(filter->text() == term ? QString() : term);
    });
    connect(m_groups, &GroupTrendView::periodSelected, this, &MonitorControl::selectPeriod);
    connect(&context.session, &Session::deploymentChanged, this, [this] { selectPeriod({}); });
    QPushButton* clear = m_periodStrip->addButton(tr("Clear period"));
    clear->setObjectName(QStringLiteral("clearPeriod"));
    connect(clear, &QPushButton::clicked, this, [this] { selectPeriod({}); });
}

void MonitorControl::refreshStrip()
{
    m_strip->refresh(m_context.session.trace().tally(), m_context.session.status(), m_sampler->isRateExact());
}

void MonitorControl::selectPeriod(const SelectedPeriod& period)
{
    m_model->setPeriod(period);
    if (period.isSet())
        m_periodStrip->showMessage(
            Tone::Info, tr("Group rates, the history and the Incidents page show %1.").arg(period.text()));
    else
        m_periodStrip->clear();
    Q_EMIT periodChanged();
}

} // namespace lockscope
