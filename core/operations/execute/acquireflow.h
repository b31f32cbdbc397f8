// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/uniquefunction.h"
#include "operations/inspect/ownlockevidence.h"
#include "operations/model/quorumround.h"

#include <QTimer>

#include <memory>

namespace lockscope {

class TurnWatch;

/// What is left of a TTL for the holder to rely on: less the time since `sentAt`, and less the drift of the clocks: 1 %
/// and, on one server, 2 ms; on several masters as redsync counts it.
[[nodiscard]] Milliseconds remainingValidity(
    Milliseconds ttl, SteadyTime sentAt, SteadyTime now, qsizetype masters = 1);
/// How long one round over several masters may take: 5 % of the TTL, as with redsync. A single one may take as long as
/// its connection lets it: 0.
[[nodiscard]] Milliseconds roundTime(Milliseconds ttl, qsizetype masters);

/// What a failed acquisition may have written.
struct AcquireLeftover {
    QByteArray token; ///< empty if there was nothing to release
    Error cause; ///< of the failure, without the result of the release
};

/// One acquire, on one server or on a quorum: (Checking →) (Counting →) Trying → Done where a quorum gave it in time;
/// otherwise Undoing → Pausing, and Polling until the lock may be free, as long as the request waits. What an unheard
/// master may have kept is released there when it can be heard again (Draining), after the caller has the answer. The
/// handler is called exactly once, at the latest by the destructor.
class AcquireFlow final : public QObject {
    Q_OBJECT
public:
    using Handler = UniqueFunction<void(Result<AcquireGrant>)>;

    /// `masters`, `clock` and `registry` outlive it. A master whose connection is not ready counts as one that failed.
    AcquireFlow(QList<Connection*> masters, const Clock& clock, const FamilyRegistry& registry,
        const AcquireRequest& request, Handler handler, QObject* parent);
    ~AcquireFlow() override;

    /// `leftover` may be null. It is filled before the handler gets an error.
    void start(std::shared_ptr<AcquireLeftover> leftover);
    /// Ends it with Cancelled; what was or will be taken is released first. Where nobody says within a second whether
    /// it was taken, with OutcomeUnknown.
    void cancel();

Q_SIGNALS:
    void finished(); ///< the handler was called and nothing is left to release

private:
    enum class State : quint8 { Checking, Counting, Trying, Undoing, Pausing, Polling, Draining, Done };

    void check(Connection& master, const OwnLockQuestion& question);
    void plan();
    void begin();
    void pause();
    void watchForTurn();
    void endPause();
    void onPolled(bool mayBeFree);
    void onReleaseAnnounced();
    void count();
    void onCounted(const std::vector<RoundAnswer>& answers);
    void attempt();
    void onTried(const std::vector<RoundAnswer>& answers);
    [[nodiscard]] AcquireGrant grantFrom(const std::vector<RoundAnswer>& answers, Milliseconds validity) const;
    void undo(const std::vector<RoundAnswer>& answers, Error error);
    void releaseLeftover(Connection& master);
    void startPatience(Milliseconds patience);
    void onReleased(const QByteArray& token, std::optional<qint64> answer);
    void onPatienceOver();
    void tryAgainOrReport();
    void reportUnanswered();
    void reportFailure(Error error);
    void report(Result<AcquireGrant> result);
    void drain();

    const QList<Connection*> m_masters;
    const Clock& m_clock;
    const FamilyRegistry& m_registry;
    AcquireRequest m_request;
    Handler m_handler;
    State m_state = State::Trying;
    const bool m_isOwnToken; // the token is ours alone: releasing it can hurt nobody
    bool m_isCancelled = false;
    bool m_isStale = false; // the last try came with a fencing number that somebody else has had meanwhile
    Connection* m_heldOn = nullptr; // a master on which the last try found a holder
    TurnWatch* m_turn; // a child
    bool m_isWoken = false; // a release was announced after the last try was sent
    OwnLockEvidence m_evidence;
    OwnLockPlan m_plan;
    SteadyTime m_nextTryAt {};
    int m_staleTries = 0;
    qint64 m_fence = 1; // of the current try; of one server a guess, until its counter is known
    Error m_error; // of the last try
    std::shared_ptr<AcquireLeftover> m_leftover;
    QByteArray m_writtenToken; // of the last try that needed a release
    QByteArrayList m_unconfirmed; // tokens that may remain, once for each master
    bool m_hasReleased = false; // a release has found the token
    SteadyTime m_cancelDeadline = noDeadline; // for the report
    SteadyTime m_sentAt {};
    SteadyTime m_giveUpAt {};
    int m_awaited = 0; // releases of the current try that the caller waits for
    int m_leftovers = 0; // all that are under way
    QTimer m_pause;
    QTimer m_patience; // of the caller, while nothing is heard
};

} // namespace lockscope
