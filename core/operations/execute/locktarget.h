// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/uniquefunction.h"
#include "families/familyregistry.h"
#include "locks/oldvalue.h"
#include "operations/execute/actcontinuity.h"
#include "operations/model/quorumround.h"

#include <optional>
#include <set>

namespace lockscope {

struct AcquireLeftover;

/// The masters that have a lock's key: one server, or all of a quorum in the order of the URIs, as redsync v4 uses it.
/// Reads, takes, extends and ends a lock there, each in one atomic step a master. Nothing is retried except refused
/// acquires within their `wait`; a lost answer of a write is OutcomeUnknown. Every handler is called exactly once.
/// Lives in the engine thread.
class LockTarget final : public QObject {
    Q_OBJECT
public:
    template <typename T> using Handler = UniqueFunction<void(Result<T>)>;

    /// Masters and clock outlive it. On a quorum those whose connection is not ready count as failed.
    explicit LockTarget(
        QList<Connection*> masters, const Clock& clock = SystemClock::instance(), QObject* parent = nullptr);
    ~LockTarget() override;

    [[nodiscard]] const QList<Connection*>& masters() const { return m_masters; }
    [[nodiscard]] bool isQuorum() const { return m_masters.size() > 1; }
    /// The first that can be reached.
    [[nodiscard]] Connection& anyMaster() const;
    /// Opens what is not open, and calls when the server can be talked to, or with why not. Of a quorum: when every
    /// master is ready or has failed to be, or a moment after a quorum is ready.
    void whenReachable(Milliseconds patience, UniqueFunction<void(Status)> task);

    /// Errors of a quorum: NoQuorum where so many do not answer that nothing can be said. What is not there may be
    /// elsewhere where the server has only a part of the locks: then that is the error. `holders`: as in
    /// InspectRequest.
    void inspect(const QByteArray& key, Handler<LockInspection> handler, const QByteArrayList& holders = {});
    void assess(const QByteArray& key, Handler<ReleaseImpact> handler, bool findsOtherKeys = true,
        const QByteArrayList& holders = {});
    /// What `restore` would need, from a master that has what an act on the target would end.
    void readOldValue(const ForceReleaseTarget& target, Handler<OldValue> handler);
    /// Watches for the next holder until `window` after `since`; ends at the latest with this object.
    void follow(const FollowRequest::Lock& lock, SteadyTime since, Milliseconds window,
        UniqueFunction<void(NextHolder)> handler);

    /// Errors: Taken (after `wait`), OutcomeUnknown, ReadOnly, Permission…; of a quorum NoQuorum (masters failed that
    /// could have decided) and Expired (it came too late). Where an answer was lost, a token of our own making is
    /// released by compare-and-delete as soon as the link is back; one that the caller chose is left alone, since it
    /// may be in use. Only OK as the answer of SET NX counts as taken. If a release is unconfirmed, the error has a
    /// leftover note. `leftover` may be null, and is filled before the handler gets an error.
    void acquire(
        const AcquireRequest& request, Handler<AcquireGrant> handler, std::shared_ptr<AcquireLeftover> leftover = {});
    /// Errors: NotHeld (gone, or another token); of a quorum Expired (gone, or the answers came too late) and NoQuorum.
    /// There the lease of those who agreed is prolonged in any case, and who has lost the lock does not get it again.
    void extend(const ExtendRequest& request, Handler<AcquireGrant> handler);
    /// Errors: as extend(). Deleted by whoever has it with this token; a quorum of deletions is success.
    void release(const ReleaseRequest& request, Handler<void> handler);
    /// The target's act on every master, with a result for each where there are several. A take-over that too few of
    /// them grant is undone there. `continuity` applies only to a single master.
    void forceRelease(const ForceReleaseTarget& target, UniqueFunction<void(ForceReleaseResult)> handler,
        const ActContinuity& continuity = {});

    /// Instead of all that there are; outlives this object.
    void useFamilies(const FamilyRegistry& registry) { m_registry = &registry; }
    /// Ends every follow() now, with what was seen until then.
    void cancelFollows();
    /// For the shutdown: acquires that wait end with Cancelled at once, those under way when what they took is
    /// released.
    void cancelAcquires();
    /// No acquire is under way, and none has left something to release.
    [[nodiscard]] bool isIdle() const;

Q_SIGNALS:
    void idle(); ///< isIdle() turned true

private:
    struct ActRound;

    void confirmGone(Handler<void> handler);
    void askHolders(QuorumRound::Question question, Handler<std::vector<RoundAnswer>> handler);
    void inspectAndExtend(const ExtendRequest& request, Handler<AcquireGrant> handler);
    void releaseOwn(const ReleaseRequest& request, const FamilyRegistry& registry, Handler<void> handler);
    void inspectAndRelease(const ReleaseRequest& request, Handler<void> handler);
    void releaseSeen(const ReleaseRequest& request, const LockInspection& seen, Handler<void> handler);
    void undoTakeOver(const std::shared_ptr<ActRound>& round);

    const QList<Connection*> m_masters;
    const Clock& m_clock;
    const FamilyRegistry* m_registry = &FamilyRegistry::instance();
    std::set<const Connection*> m_known; // have been ready once
    std::optional<SteadyTime> m_wholeSince; // the server has all locks there are: it was asked
};

} // namespace lockscope
