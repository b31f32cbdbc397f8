// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/trial.h"

#include "base/async/singleshot.h"
#include "lab/model/stresstext.h"

#include <algorithm>

namespace lockscope {

namespace {

/// A quorum client may return before its slowest master has replied.
constexpr Milliseconds stragglerLimit { 100 };
constexpr Milliseconds inFlightLimit { 500 };
constexpr Milliseconds longestTrialNap { 1000 };
constexpr Milliseconds trialHeartbeat { 50 };

QString lockCallText(const LockCall& call)
{
    if (call.phase == LockPhase::Acquire) {
        return call.isYes()  ? StressText::tr("%1 acquires the lock.")
            : call.isError() ? StressText::tr("%1 tries to acquire the lock, and reports an error.")
                             : StressText::tr("%1 tries to acquire the lock, and is refused.");
    }
    if (call.phase == LockPhase::Renew) {
        return call.isYes()  ? StressText::tr("%1 renews the lock, and reports success.")
            : call.isError() ? StressText::tr("%1 tries to renew the lock, and reports an error.")
                             : StressText::tr("%1 tries to renew the lock, and reports it as lost.");
    }
    return call.isYes()  ? StressText::tr("%1 releases the lock, and reports success.")
        : call.isError() ? StressText::tr("%1 tries to release the lock, and reports an error.")
                         : StressText::tr("%1 tries to release the lock, and reports it as lost.");
}

CheckStep::Hold holdAfterCall(const LockCall& call)
{
    if (call.phase == LockPhase::Acquire)
        return call.isYes() ? CheckStep::Hold::Begins : CheckStep::Hold::Unchanged;
    const bool isKept = call.phase == LockPhase::Renew && (call.isYes() || call.isError());
    return isKept ? CheckStep::Hold::Unchanged : CheckStep::Hold::Ends;
}

} // namespace

Trial::Trial(CheckServers& servers, const LockProfile& profile, Clients clients, int patience)
    : m_servers(servers)
    , m_profile(profile)
    , m_patience(patience)
    , m_clients(std::move(clients))
    , m_tag(servers.newTag())
{
    for (size_t i = 0; i < m_clients.size(); ++i) {
        m_actors.push_back({ .client = i });
        m_clients[i]->proxy().clearLog();
        m_clients[i]->observe([this] { wake(); });
    }

    m_wakeUp.setTimerType(Qt::PreciseTimer);
    setUpSingleShot(m_wakeUp, this, &Trial::resume);

    connect(&m_heartbeat, &QTimer::timeout, this, [this] {
        m_runningTimeAtBeat = runningTime();
        m_lastBeatAt = steadyNow();
    });
    m_heartbeat.start(trialHeartbeat);
}

Trial::~Trial()
{
    for (const auto& client : m_clients)
        client->observe({});
    m_clients.clear();
}

void Trial::start(Script script, std::function<void(TrialOutcome)> onEnd)
{
    m_script = std::move(script);
    m_onEnd = std::move(onEnd);
    m_task.emplace(run());
    m_task->start();
    wake();
}

Task<> Trial::run()
{
    const auto areReady = [this] {
        return std::ranges::all_of(m_clients, [](const auto& client) { return client->greeting().has_value(); });
    };
    co_await waitUntil(areReady, SteadyTime::max());
    co_await m_script(*this);
    m_hasPassed = true;

    if (m_openCalls == 0) {
        for (int actor = 0; actor < actorCount(); ++actor)
            thaw(Actor(actor));
        co_await releaseAll();
        m_isClean = m_openCalls == 0;
    }
    const TrialOutcome passed;
    co_await end(passed);
}

void Trial::resume()
{
    for (const auto& client : m_clients) {
        if (!client->failure() || m_outcome)
            continue;
        m_outcome.emplace();
        if (m_hasPassed)
            break;
        m_outcome->kind = TrialOutcome::Kind::NotTested;
        m_outcome->failure = client->failure();
        m_outcome->text = StressText::tr("The adapter failed during this check, and was restarted: %1")
                              .arg(client->failure()->detail.section(u'\n', 0, 0));
    }

    if (!m_outcome)
        return std::exchange(m_suspended, {}).resume();
    if (m_onEnd)
        std::exchange(m_onEnd, {})(*m_outcome);
}

Trial::Clients Trial::takeReusableClients()
{
    Clients reusable;
    for (auto& client : std::exchange(m_clients, {})) {
        client->observe({});
        if (m_isClean && !client->proxy().hasServerDown())
            reusable.push_back(std::move(client));
    }
    return reusable;
}

Milliseconds Trial::ttl(Actor actor) const
{
    const Milliseconds requested = client(actor).ttl();
    if (m_profile.hasRequestedTtl)
        return requested;
    return m_profile.fixedTtl.value_or(std::min(requested, m_profile.measuredTtl.value_or(requested)));
}

void Trial::addThread(Actor actor)
{
    const ActorState& sibling = state(actor);
    const ActorState thread { sibling.client, sibling.thread + 1, sibling.sharing };
    m_actors.insert(m_actors.begin() + int(actor) + 1, thread);
}

LockCallPtr Trial::begin(Actor actor, LockPhase phase, Milliseconds wait)
{
    ActorState& who = m_actors[size_t(actor)];
    if (phase == LockPhase::Acquire)
        who.tag = m_tag;
    if (phase == LockPhase::Release)
        who.mayHold = false;
    who.firstUnshown = proxy(actor).log().size();

    auto call = std::make_shared<LockCall>();
    call->actor = actor;
    call->phase = phase;
    call->tag = who.tag;
    call->sentAt = steadyNow();
    call->firstCommand = who.firstUnshown;

    ++m_openCalls;
    const AdapterRequest request { phase, m_servers.prefix() + who.tag, who.thread, wait };
    client(actor).request(request, who.sharing, [this, call](const AdapterReply& reply) {
        const ProxiedCommands commands = proxy(call->actor).log().subspan(call->firstCommand);
        call->reply = reply;
        call->repliedAt = steadyNow();
        call->lastCommandAt = commands.empty() ? call->sentAt : commands.back()->sentAt;
        if (call->phase == LockPhase::Acquire && call->isYes())
            m_actors[size_t(call->actor)].mayHold = true;
        --m_openCalls;
        wake();
    });
    return call;
}

Task<> Trial::finish(LockCallPtr call)
{
    StepProxy& traffic = proxy(call->actor);
    const auto hasReplied = [&call] { return call->reply.has_value(); };
    const auto isSettled = [&traffic] { return traffic.isIdle() || traffic.isWithholding(); };
    co_await waitUntil(hasReplied, SteadyTime::max()); // the client enforces the timeout
    co_await waitUntil(isSettled, steadyNow() + stragglerLimit);

    const ProxiedCommands commands = traffic.log().subspan(call->firstCommand);
    std::const_pointer_cast<LockCall>(call)->commands = int(commands.size());
    if (call->phase == LockPhase::Acquire) {
        for (const auto& command : commands)
            m_fallbackKeys += possibleKeys(command->words);
        std::ranges::sort(m_fallbackKeys);
        m_fallbackKeys.resize(std::unique(m_fallbackKeys.begin(), m_fallbackKeys.end()) - m_fallbackKeys.begin());
    }

    const int lane = int(call->actor);
    m_steps.append({ CheckStep::Kind::Operation, lane, lockCallText(*call).arg(checkClientName(lane)),
        takeCommandsText(call->actor), holdAfterCall(*call) });
}

Task<LockCallPtr> Trial::perform(Actor actor, LockPhase phase)
{
    const LockCallPtr call = begin(actor, phase);
    co_await finish(call);
    co_return call;
}

QString Trial::takeCommandsText(Actor actor)
{
    const ProxiedCommands log = proxy(actor).log();
    const size_t first = std::exchange(m_actors[size_t(actor)].firstUnshown, log.size());
    return proxiedCommandsText(log.subspan(first), state(actor).tag, client(actor).ttl());
}

void Trial::switchKey()
{
    m_tag = m_servers.newTag();
    m_fallbackKeys.clear();
}

Task<> Trial::releaseAll()
{
    for (int actor = 0; actor < actorCount(); ++actor) {
        if (state(Actor(actor)).mayHold)
            co_await perform(Actor(actor), LockPhase::Release);
    }
}

Task<> Trial::startOver()
{
    co_await releaseAll();
    m_steps.clear();
    switchKey();
}

Task<KeySnapshot> Trial::readKeys(bool shortensTtls) { return visitKeys(shortensTtls, Milliseconds(0)); }

Task<> Trial::expireKeys(Milliseconds time) { co_await visitKeys(false, time); }

Task<KeySnapshot> Trial::visitKeys(bool shortensTtls, Milliseconds expiresWithin)
{
    // A command that is still on its way would be attributed to whoever acts next. A blocking one may never return.
    const auto isQuiet = [this] {
        return std::ranges::all_of(m_clients, [](const auto& client) { return client->proxy().hasNothingInFlight(); });
    };
    co_await waitFor(isQuiet, inFlightLimit * m_patience);

    const CheckServers::Selection selection { m_tag, m_fallbackKeys, shortensTtls, expiresWithin };
    const auto read = [this, &selection](const auto& handler) { m_servers.readKeys(selection, handler); };
    co_return co_await askSandbox<KeySnapshot>(read);
}

void Trial::freeze(Actor actor)
{
    proxy(actor).stop();
    client(actor).setPaused(true);
}

void Trial::thaw(Actor actor)
{
    if (proxy(actor).isWithholding())
        client(actor).setPaused(false);
    proxy(actor).heal();
}

Task<bool> Trial::waitUntil(std::function<bool()> condition, SteadyTime deadline)
{
    Suspension suspension(m_suspended);
    while (!condition()) {
        const SteadyTime now = steadyNow();
        if (now >= deadline)
            co_return false;

        const bool isAlreadyWoken = m_wakeUp.isActive() && m_wakeUp.interval() == 0;
        if (!isAlreadyWoken)
            m_wakeUp.start(std::chrono::ceil<Milliseconds>(std::min(deadline, now + longestTrialNap) - now));
        co_await suspension;
    }
    co_return true;
}

Task<bool> Trial::waitFor(std::function<bool()> condition, Milliseconds limit)
{
    const auto isMet = [&condition] { return condition(); };
    const SteadyTime::duration end = runningTime() + limit;
    while (!isMet() && runningTime() < end)
        co_await waitUntil(isMet, steadyNow() + (end - runningTime()));
    co_return isMet();
}

SteadyTime::duration Trial::runningTime() const
{
    return m_runningTimeAtBeat + std::min<SteadyTime::duration>(steadyNow() - m_lastBeatAt, 2 * trialHeartbeat);
}

Task<> Trial::sleepUntil(SteadyTime time)
{
    const auto never = [] { return false; };
    co_await waitUntil(never, time);
}

void Trial::noteFault(Actor actor, const QString& text)
{
    m_steps.append(
        { CheckStep::Kind::Fault, int(actor), text.arg(checkClientName(int(actor))), takeCommandsText(actor) });
}

Trial::End Trial::convict(Mistake mistake, const QString& detail)
{
    m_steps.last().isWrong = true;
    return end({ TrialOutcome::Kind::Wrong, mistake, detail, m_steps, {} });
}

Trial::End Trial::undecided(const QString& reason)
{
    const QString text = reason.isEmpty()
        ? StressText::tr("The clients did not finish their steps within the lock's lifetime, even with longer TTLs. "
                         "The machine may be overloaded.")
        : reason;
    return end({ TrialOutcome::Kind::Undecided, {}, text, {}, {} });
}

Trial::End Trial::notTested(const QString& reason)
{
    return end({ TrialOutcome::Kind::NotTested, {}, reason, {}, {} });
}

Trial::End Trial::endForSandbox(const Error& error)
{
    TrialOutcome outcome;
    outcome.kind = TrialOutcome::Kind::NotTested;
    outcome.text = StressText::tr("The sandbox failed: %1").arg(error.detail);
    outcome.failure = error;
    outcome.isUndecided = true;
    return end(outcome);
}

Trial::End Trial::end(TrialOutcome outcome)
{
    m_outcome = std::move(outcome);
    wake();
    return {};
}

} // namespace lockscope
