// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/trialqueue.h"

#include "base/async/singleshot.h"
#include "lab/checks/moves.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Many libraries accept only whole seconds.
constexpr Milliseconds adapterTrialTtl { 1000 };
constexpr Milliseconds strategyTrialTtl { 250 };
/// An undecided trial is repeated until its TTL would exceed this.
constexpr Milliseconds longestTrialTtl { 8000 };
constexpr int mostUntimedRepetitions = 2;
/// An untimed trial that has run for this long is probably waiting for the timeout of an adapter that hangs.
constexpr Milliseconds stalledTrialAge { 10'000 };
constexpr qsizetype mostExcusedTrials = 4;

Task<> warmUpAndRun(Trial& trial, Trial::Script script)
{
    co_await schedules::warmUp(trial);
    co_await script(trial);
}

} // namespace

TrialQueue::TrialQueue(const StressConfig& config, CheckServers& servers, const LockProfile& profile)
    : m_config(config)
    , m_servers(servers)
    , m_profile(profile)
    , m_pool(config, servers.specs(), servers.prefix())
{
    setUpSingleShot(m_advance, this, &TrialQueue::advance);
}

void TrialQueue::add(Order order)
{
    m_jobs.push_back({ std::move(order), 0, {}, {} });
    m_advance.start(0);
}

void TrialQueue::advance()
{
    m_jobs.remove_if([](const Job& job) { return job.order.isWanted && !job.order.isWanted(); });
    for (Job& job : m_jobs) {
        if (!job.run && hasRoomFor(job))
            start(job);
    }

    // A trial makes room by stalling too, which no event reports.
    const bool isAnyWaiting = std::ranges::any_of(m_jobs, [](const Job& job) { return !job.run; });
    if (isAnyWaiting && !m_advance.isActive())
        m_advance.start(stalledTrialAge / 10);
}

// Timed trials mostly sleep, so more of them run at once. The limits bound the number of processes and sockets.
bool TrialQueue::hasRoomFor(const Job& job) const
{
    int limit = job.isTimed() ? 6 : 2;
    if (!m_config.usesAdapter())
        limit = std::max(4, 24 / m_config.masterCount());
    else if (m_startsSlowly)
        limit /= 2;

    const auto isRival = [&job](const Job& other) { return other.run && other.isTimed() == job.isTimed(); };
    const auto isStalledRival = [&isRival, now = steadyNow()](const Job& other) {
        return isRival(other) && !other.isTimed() && now - other.startedAt >= stalledTrialAge;
    };

    // Otherwise the timeouts of an adapter that hangs after each fault would add up.
    const qsizetype excused = std::min<qsizetype>(std::ranges::count_if(m_jobs, isStalledRival), mostExcusedTrials);
    return std::ranges::count_if(m_jobs, isRival) - excused < limit;
}

Milliseconds TrialQueue::shortTtl(const Job& job) const
{
    const Milliseconds first = m_config.usesAdapter() ? adapterTrialTtl : strategyTrialTtl;
    return first * (1 << job.repetitions);
}

void TrialQueue::start(Job& job)
{
    // A reused client may carry the effects of an earlier fault, so no verdict against a lock rests on one.
    const bool needsNewClients = job.suspicion.has_value() || (job.repetitions > 0 && !job.isTimed());
    const Milliseconds timedTtl = m_profile.hasLongFixedTtl() ? m_config.ttl : shortTtl(job);
    Trial::Clients clients;
    for (const PlannedTrial::Ttl ttl : std::as_const(job.order.trial.clients))
        clients.push_back(
            m_pool.take(ttl == PlannedTrial::Ttl::Long ? longCheckTtl(m_config.ttl) : timedTtl, needsNewClients));

    Trial::Script script = job.order.trial.script;
    if (!job.order.isSurvey)
        script = [script](Trial& trial) { return warmUpAndRun(trial, script); };
    job.startedAt = steadyNow();
    job.run = std::make_unique<Trial>(m_servers, m_profile, std::move(clients), 1 << job.repetitions);
    job.run->start(std::move(script), [this, &job](TrialOutcome outcome) { onEnd(job, std::move(outcome)); });
}

void TrialQueue::onEnd(Job& job, TrialOutcome outcome)
{
    for (auto& client : job.run->takeReusableClients())
        m_pool.giveBack(std::move(client));
    job.run.reset();
    m_advance.start(0);

    const std::optional<TrialOutcome> concluded = conclude(job, std::move(outcome));
    if (!concluded) {
        ++job.repetitions;
        return;
    }

    const Order order = std::move(job.order);
    m_jobs.remove_if([&job](const Job& other) { return &other == &job; });
    if (!order.isWanted || order.isWanted())
        order.onOutcome(*concluded);
}

std::optional<TrialOutcome> TrialQueue::conclude(Job& job, TrialOutcome outcome) const
{
    using Kind = TrialOutcome::Kind;
    if (outcome.kind == Kind::Passed || outcome.kind == Kind::NotTested)
        return outcome;

    if (outcome.kind == Kind::Wrong) {
        const bool isPlainRemark = onlyDelays(outcome.mistake) && !job.isTimed();
        if (job.order.isSurvey || isPlainRemark)
            return outcome;
        if (job.suspicion)
            return job.suspicion->mistake == outcome.mistake ? job.suspicion : outcome;
        job.suspicion = std::move(outcome);
        return std::nullopt;
    }

    const bool canRepeat = job.isTimed() ? shortTtl(job) < longestTrialTtl : job.repetitions < mostUntimedRepetitions;
    if (canRepeat)
        return std::nullopt;
    outcome.kind = Kind::NotTested;
    outcome.isUndecided = true;
    return outcome;
}

} // namespace lockscope
