// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/checks/checkclient.h"
#include "lab/checks/checkservers.h"
#include "lab/checks/lockprofile.h"
#include "lab/checks/mistake.h"
#include "lab/checks/task.h"
#include "lab/model/lockcheck.h"

#include <QPointer>
#include <QTimer>

namespace lockscope {

/// A participant of a schedule: one thread of one client.
enum class Actor : int { A, B, C };

/// How one run of a schedule ended. A value.
struct TrialOutcome {
    enum class Kind : quint8 {
        Passed,
        Wrong,
        Undecided, ///< delays hid the result; another run may decide
        NotTested,
    };
    Kind kind = Kind::Passed;
    Mistake mistake = Mistake::RefusesFreeLock; ///< Wrong
    QString text; ///< Wrong: the mistake's detail; Undecided and NotTested: the reason
    QList<CheckStep> steps; ///< Wrong
    std::optional<Error> failure; ///< NotTested: a client or server failed
    bool isUndecided = false; ///< NotTested: see LockCheck::isUndecided
};

/// One request to a client.
struct LockCall {
    Actor actor = Actor::A;
    LockPhase phase = LockPhase::Acquire;
    QByteArray tag;
    SteadyTime sentAt;
    SteadyTime repliedAt;
    SteadyTime lastCommandAt; ///< before the reply
    std::optional<AdapterReply> reply;
    size_t firstCommand = 0; ///< in the proxy's log
    int commands = 0; ///< valid after Trial::finish()

    [[nodiscard]] bool isYes() const { return reply && reply->kind == AdapterReply::Kind::Yes; }
    [[nodiscard]] bool isError() const { return reply && reply->kind == AdapterReply::Kind::Error; }
};
using LockCallPtr = std::shared_ptr<const LockCall>;

/// One run of one schedule: its clients, its current lock, and the steps so far. One thread.
class Trial final : public QObject {
public:
    using Clients = std::vector<std::unique_ptr<CheckClient>>;
    using Script = std::function<Task<>(Trial&)>;
    /// Awaiting it ends the schedule.
    struct [[nodiscard]] End : std::suspend_always { };

    /// Each client is one actor, in order. `servers` and `profile` outlive the trial. `patience` is 1 at first, and
    /// doubles with each repetition.
    Trial(CheckServers& servers, const LockProfile& profile, Clients clients, int patience);
    ~Trial() override;
    Q_DISABLE_COPY_MOVE(Trial)

    /// `onEnd` is called once from the event loop, and may delete the trial.
    void start(Script script, std::function<void(TrialOutcome)> onEnd);
    /// After the end: the clients that another trial can use.
    [[nodiscard]] Clients takeReusableClients();

    [[nodiscard]] const LockProfile& profile() const { return m_profile; }
    [[nodiscard]] int patience() const { return m_patience; }
    [[nodiscard]] int serverCount() const { return int(m_servers.specs().size()); }
    [[nodiscard]] int actorCount() const { return int(m_actors.size()); }
    [[nodiscard]] CheckClient& client(Actor actor) const { return *m_clients[state(actor).client]; }
    [[nodiscard]] StepProxy& proxy(Actor actor) const { return client(actor).proxy(); }
    /// How long the actor's lock lives.
    [[nodiscard]] Milliseconds ttl(Actor actor) const;
    /// Inserts a further thread of the actor's client after it. Later actors move up.
    void addThread(Actor actor);
    void setSharing(Actor actor, LockSharing sharing) { m_actors[size_t(actor)].sharing = sharing; }

    /// Sends a request: `acquire` for the current lock, the others for the actor's latest one.
    LockCallPtr begin(Actor actor, LockPhase phase, Milliseconds wait = Milliseconds(0));
    /// Waits for the reply, and adds the step.
    Task<> finish(LockCallPtr call);
    Task<LockCallPtr> perform(Actor actor, LockPhase phase);
    /// Continues with a key that nobody has used.
    void switchKey();
    /// Releases what the actors hold, forgets the steps, and switches the key.
    Task<> startOver();
    Task<KeySnapshot> readKeys(bool shortensTtls = false);
    /// Deletes the lock's keys that would expire within `time`, on all servers.
    Task<> expireKeys(Milliseconds time);

    /// Stops the actor's process, and withholds its traffic.
    void freeze(Actor actor);
    void thaw(Actor actor);
    /// Returns whether `condition` became true in time. It is evaluated after each reply and any traffic.
    Task<bool> waitUntil(std::function<bool()> condition, SteadyTime deadline);
    /// Makes waitUntil() evaluate its condition again soon.
    void wake() { m_wakeUp.start(0); }
    /// Like waitUntil(), but `limit` is running time. Use this if a timeout is evidence of what a client does not do.
    Task<bool> waitFor(std::function<bool()> condition, Milliseconds limit);
    /// The trial's age without the stalls of its event loop, during which the proxies pass no traffic.
    [[nodiscard]] SteadyTime::duration runningTime() const;
    Task<> sleepUntil(SteadyTime time);
    Task<> sleep(Milliseconds length) { return sleepUntil(steadyNow() + length); }
    /// Passes a handler of Result<T> to `request`, and waits for its call. An error ends the schedule.
    template <typename T, typename Request> Task<T> askSandbox(Request request);

    /// Adds a step with the commands that the actor has sent since its last step. `%1` becomes the actor's name.
    void noteFault(Actor actor, const QString& text);
    void noteFault(const QString& text) { m_steps.append({ CheckStep::Kind::Fault, -1, text, {} }); }
    void noteWait(const QString& text) { m_steps.append({ CheckStep::Kind::Wait, -1, text, {} }); }
    void forgetLastStep() { m_steps.removeLast(); }

    /// The last step shows the mistake.
    End convict(Mistake mistake, const QString& detail = {});
    /// Without a reason, the machine's load is blamed.
    End undecided(const QString& reason = {});
    End notTested(const QString& reason);

private:
    struct ActorState {
        size_t client = 0;
        int thread = 0;
        LockSharing sharing {};
        QByteArray tag {};
        bool mayHold = false;
        size_t firstUnshown = 0; ///< in the proxy's log
    };
    struct Suspension : std::suspend_always {
        explicit Suspension(std::coroutine_handle<>& slot)
            : m_slot(slot)
        {
        }
        void await_suspend(std::coroutine_handle<> handle) { m_slot = handle; }
        std::coroutine_handle<>& m_slot;
    };

    [[nodiscard]] const ActorState& state(Actor actor) const { return m_actors[size_t(actor)]; }
    Task<> run();
    Task<> releaseAll();
    Task<KeySnapshot> visitKeys(bool shortensTtls, Milliseconds expiresWithin);
    [[nodiscard]] QString takeCommandsText(Actor actor);

    void resume();
    End end(TrialOutcome outcome);
    End endForSandbox(const Error& error);

    CheckServers& m_servers;
    const LockProfile& m_profile;
    const int m_patience;
    Clients m_clients;
    std::vector<ActorState> m_actors;
    QByteArray m_tag;
    QByteArrayList m_fallbackKeys;
    QList<CheckStep> m_steps;
    int m_openCalls = 0;

    Script m_script;
    std::function<void(TrialOutcome)> m_onEnd;
    std::optional<TrialOutcome> m_outcome;
    bool m_hasPassed = false; ///< only the cleanup remains
    bool m_isClean = false;
    QTimer m_wakeUp;
    QTimer m_heartbeat;
    SteadyTime m_lastBeatAt = steadyNow();
    SteadyTime::duration m_runningTimeAtBeat {};
    std::coroutine_handle<> m_suspended;
    std::optional<Task<>> m_task;
};

template <typename T, typename Request> Task<T> Trial::askSandbox(Request request)
{
    const auto result = std::make_shared<std::optional<Result<T>>>();
    request([self = QPointer<Trial>(this), result](const Result<T>& arrived) {
        *result = arrived;
        if (self)
            self->wake();
    });
    const auto hasArrived = [&result] { return result->has_value(); };
    co_await waitUntil(hasArrived, SteadyTime::max());

    const Result<T>& value = **result;
    if (!value)
        co_await endForSandbox(value.error());
    co_return *value;
}

} // namespace lockscope
