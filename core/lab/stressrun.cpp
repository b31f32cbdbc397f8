// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/stressrun.h"

#include "lab/model/fault.h"
#include "lab/model/strategyregistry.h"
#include "lab/model/stresstext.h"
#include "lab/stressrunthread.h"

#include <algorithm>
#include <ranges>

namespace lockscope {

namespace {

StressChoice strategyChoice(const StrategyFacts& facts)
{
    StressChoice choice;
    choice.name = facts.name;
    choice.summary = StressText::tr(facts.summary);
    choice.promises = StressText::tr(facts.promises);
    choice.doesNot = StressText::tr(facts.doesNot);
    choice.isSafe = facts.isSafe;
    choice.usesQuorum = facts.usesQuorum;
    choice.demonstration = facts.demonstration;
    return choice;
}

} // namespace

QList<StressChoice> stressStrategies()
{
    return strategies() | std::views::transform([](const auto& strategy) { return strategyChoice(strategy->facts()); })
        | std::ranges::to<QList<StressChoice>>();
}

StressChoice stressAdapterChoice() { return strategyChoice(findStrategy(adapterStrategyName)->facts()); }

QList<StressChoice> stressFaults()
{
    QList<StressChoice> choices;
    for (const auto& fault : faults()) {
        const FaultFacts& facts = fault->facts();
        StressChoice choice;
        choice.name = facts.name;
        choice.summary = StressText::tr(facts.summary);
        choice.needsSandbox = facts.needsSandbox;
        choice.needsProxy = facts.needsProxy;
        choice.isInstant = facts.isInstant;
        for (const FaultParameter& parameter : facts.parameters)
            choice.parameters.append(parameter.name);
        choices.append(choice);
    }
    return choices;
}

Result<std::unique_ptr<StressRun>> StressRun::create(const StressConfig& config)
{
    if (const Status usable = checkConfig(config); !usable)
        return fail(usable.error());
    return std::unique_ptr<StressRun>(new StressRun(config));
}

StressRun::StressRun(const StressConfig& config)
    : m_thread(std::make_unique<StressRunThread>(config))
{
    connect(m_thread.get(), &StressRunThread::progressed, this, &StressRun::progressed, Qt::QueuedConnection);
    connect(m_thread.get(), &StressRunThread::ended, this, &StressRun::finished, Qt::QueuedConnection);
}

StressRun::~StressRun()
{
    if (m_thread->isRunning()) {
        stop();
        stop();
    }
    m_thread->join();
}

void StressRun::start() { m_thread->start(); }

void StressRun::stop()
{
    m_thread->post([](StressDirector& director) { director.stop(); });
}

Status checkFire(const StressConfig& config, const FaultSpec& fault)
{
    if (const Status usable = checkFault(config, fault); !usable)
        return usable;
    const FaultFacts& wanted = findFault(fault.name)->facts();
    const bool needsProxy = faultNeedsProxy(config, fault);
    const auto brings = [&](const FaultSpec& spec) {
        return (faultNeedsProxy(config, spec) || !needsProxy)
            && (findFault(spec.name)->facts().needsReplica || !wanted.needsReplica);
    };
    if (config.proxied || (!needsProxy && !wanted.needsReplica)
        || std::any_of(config.faults.begin(), config.faults.end(), brings))
        return {};
    return fail(ErrorKind::Usage,
        StressText::tr("the %1 fault requires the proxy; enable the proxy before starting the run")
            .arg(QString::fromUtf8(fault.name)));
}

Status StressRun::fireFault(const FaultSpec& fault)
{
    if (const Status usable = checkFire(m_thread->config(), fault); !usable)
        return usable;
    m_thread->post([fault](StressDirector& director) { director.fireFault(fault); });
    return {};
}

void StressRun::endFault(const QByteArray& name)
{
    m_thread->post([name](StressDirector& director) { director.endFault(name); });
}

std::shared_ptr<const StressProgress> StressRun::progress() const { return m_thread->box().progress(); }

std::optional<Result<std::shared_ptr<const StressReport>>> StressRun::result() const
{
    return m_thread->box().result();
}

} // namespace lockscope
