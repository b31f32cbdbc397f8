// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/holdguards.h"

#include "assessment/holdidentity.h"
#include "operations/inspect/holderselection.h"
#include "operations/model/actanswer.h"
#include "operations/model/operationtext.h"
#include "operations/release/holdcondition.h"
#include "redis/link/linkwaiter.h"

#include <QPointer>

namespace lockscope {

namespace {

constexpr size_t mostWatchedKeys = 256;
constexpr Milliseconds watchCleanupInterval { 1000 };

ForceReleaseResult guardResult(const ForceReleaseTarget& target, ReleaseOutcome outcome, std::optional<Error> error)
{
    ForceReleaseResult result;
    result.target = target;
    result.outcome = outcome;
    result.token = target.expectedToken;
    result.error = std::move(error);
    return result;
}

/// A guard exists because the token is not trusted to identify the hold, whatever it looks like.
HoldIdentity guardedIdentity(const HoldGuard& guard)
{
    return { .tokenIds = { 0 }, .scope = TokenScope::Holder, .deadline = guard.deadline, .storedMs = guard.storedMs };
}

} // namespace

HoldGuard holdGuardOf(const LockInspection& lock, const QByteArray& token)
{
    const auto holder = std::ranges::find(lock.holders, token, &LockHolder::token);
    const qint64 ttlMs = describeHolder(lock, token).ttlMs;
    return { .deadline = ttlMs < 0 ? noDeadline : lock.at + Milliseconds(std::min(ttlMs, maximumTtlMs)),
        .storedMs = holder == lock.holders.end() ? 0 : holder->storedMs };
}

bool fitsGuard(const HoldGuard& guard, const LockInspection& lock, const QByteArray& token)
{
    if (guard.isBroken || !lock.exists || !mayBeHeldWith(lock, token))
        return false;
    const HoldGuard now = holdGuardOf(lock, token);
    // A TTL of centuries is capped, so that its deadline moves with the clock.
    const auto isEndless = [&lock](SteadyTime end) { return end > lock.at + Milliseconds(maximumTtlMs / 2); };
    const bool hasNothingToCompare = guard.storedMs == 0
        && (!guard.deadline
            || (isEndless(*guard.deadline) && isEndless(*now.deadline)
                && (guard.deadline == noDeadline) == (now.deadline == noDeadline)));
    return hasNothingToCompare || compareHolds(guardedIdentity(guard), guardedIdentity(now)) == Sameness::Same;
}

struct HoldGuards::Watch {
    QList<QPointer<Connection>> links; ///< one for each master
    QByteArray key;
    qsizetype awaited = 0; ///< replies to WATCH, and later to EXEC
    UniqueFunction<void()> opened;
    Writes writes = Writes::None;
    bool isAsked = false; ///< EXEC ends a WATCH, so its reply also serves the key's other holders
    std::vector<UniqueFunction<void(Writes)>> askers;

    void note(Writes more)
    {
        if (writes != Writes::Some && more != Writes::None)
            writes = more;
        if (--awaited > 0)
            return;
        if (UniqueFunction<void()> next = std::move(opened))
            next();
        for (UniqueFunction<void(Writes)>& asker : std::exchange(askers, {}))
            asker(writes);
    }
};

HoldGuards::HoldGuards(LockRouter& router, const EvidenceSource& evidence, Milliseconds timeout)
    : m_router(router)
    , m_evidence(evidence)
    , m_timeout(timeout)
{
    connect(&m_cleanup, &QTimer::timeout, this, &HoldGuards::closeUnused);
}

HoldGuards::~HoldGuards()
{
    // Pending handlers run now, while the members still exist.
    qDeleteAll(findChildren<LinkWaiter*>(Qt::FindDirectChildrenOnly));
    qDeleteAll(findChildren<Connection*>(Qt::FindDirectChildrenOnly));
}

void HoldGuards::watch(const InspectRequest& request, UniqueFunction<void()> next)
{
    if (!request.watch || m_watches.contains(request.watch) || m_watches.size() >= mostWatchedKeys) {
        next();
        return;
    }
    const auto watch = std::make_shared<Watch>();
    watch->key = request.key;
    watch->opened = std::move(next);
    watch->awaited = 1;
    m_watches.emplace(request.watch, watch);
    m_cleanup.start(watchCleanupInterval);
    using Masters = QList<Connection*>;
    const LockRouter::Act<Masters> arrive
        = [](LockTarget& target, LockRouter::Handler<Masters> answered) { answered(target.masters()); };
    m_router.perform<Masters>(m_router.routeTo(request.key, request.place), arrive,
        [this, watch, key = request.key](const Result<Masters>& masters) {
            if (masters)
                open(watch, *masters, key);
            watch->note(watch->links.isEmpty() ? Writes::Unknown : Writes::None);
        });
}

void HoldGuards::open(const std::shared_ptr<Watch>& watch, const QList<Connection*>& masters, const QByteArray& key)
{
    for (const Connection* master : masters) {
        if (!master->isReady())
            continue;
        Connection* link = master->makeAnother(this);
        watch->links.append(link);
        ++watch->awaited;
        const auto start = [watch, link, key](const Status& ready) {
            if (!ready) {
                watch->note(Writes::Unknown);
                return;
            }
            link->send({ "WATCH", key },
                [watch](const Result<ReplyView>& reply) { watch->note(reply ? Writes::None : Writes::Unknown); });
        };
        new LinkWaiter(*link, m_timeout, LinkWaiter::Until::FirstFailure, start, this);
        link->open();
    }
}

void HoldGuards::askForWrites(const WatchTicket& ticket, UniqueFunction<void(Writes)> handler)
{
    const auto found = m_watches.find(ticket);
    if (found == m_watches.end() || found->second->opened) {
        handler(Writes::Unknown);
        return;
    }
    const std::shared_ptr<Watch> watch = found->second;
    watch->askers.push_back(std::move(handler));
    ++watch->awaited;
    if (!std::exchange(watch->isAsked, true) && watch->writes == Writes::None) {
        for (const QPointer<Connection>& link : std::as_const(watch->links)) {
            ++watch->awaited;
            // A reconnection has dropped the WATCH.
            if (!link || link->traffic().reconnects > 0) {
                watch->note(Writes::Unknown);
                continue;
            }
            link->send({ "MULTI" }, [](const Result<ReplyView>& /*reply*/) {});
            link->send({ "EXEC" }, [watch](const Result<ReplyView>& reply) {
                watch->note(!reply ? Writes::Unknown : reply->isArray() ? Writes::None : Writes::Some);
            });
            // The server reads this together with EXEC, so the key stays watched until the action.
            link->send({ "WATCH", watch->key }, [](const Result<ReplyView>& /*reply*/) {});
        }
    }
    watch->note(Writes::None);
}

std::optional<ForceReleaseResult> HoldGuards::resultOfLook(
    const ForceReleaseTarget& target, const Result<LockInspection>& seen) const
{
    if (!seen)
        return guardResult(target, ReleaseOutcome::Refused, seen.error());
    if (!seen->exists)
        return guardResult(target, ReleaseOutcome::AlreadyGone, {});
    if (!target.anyToken && !mayBeHeldWith(*seen, target.expectedToken)) {
        ForceReleaseResult changed = guardResult(target, ReleaseOutcome::HolderChanged, {});
        changed.token = seen->token;
        return changed;
    }
    const HoldCondition* condition = target.guard->condition.get();
    ReleaseImpact impact;
    impact.seen = *seen;
    if (condition && m_evidence)
        m_evidence(impact);
    if (!target.anyToken
        && (!fitsGuard(*target.guard, *seen, target.expectedToken)
            || (condition && !condition->isContinuedBy(impact.known))))
        return guardResult(target, ReleaseOutcome::HolderChanged, retakenError());
    if (condition && !condition->isMetBy(*seen, target.expectedToken, impact.known))
        return guardResult(target, ReleaseOutcome::Refused, unmetConditionError());
    return {};
}

void HoldGuards::check(const ForceReleaseTarget& target, Handler handler)
{
    if (!target.guard) {
        handler(ActContinuity());
        return;
    }
    auto looked = [this, target, handler = std::move(handler)](const Result<LockInspection>& seen) mutable {
        if (std::optional<ForceReleaseResult> result = resultOfLook(target, seen)) {
            handler(tl::unexpected(std::move(*result)));
            return;
        }
        ActContinuity continuity;
        // The release of one holder can change the TTL of the key that it shares with the others.
        if (target.guard->deadline && !target.isOneOfSeveral)
            continuity.keyDeadline = seen->keyDeadline;
        if (target.guard->watch)
            checkWrites(target, continuity, std::move(handler));
        else
            handler(continuity);
    };
    m_router.inspect({ target.key, target.place }, std::move(looked));
}

void HoldGuards::checkWrites(const ForceReleaseTarget& target, ActContinuity continuity, Handler handler)
{
    auto answered = [this, target, continuity, handler = std::move(handler)](Writes writes) mutable {
        if (writes == Writes::Some) {
            handler(tl::unexpected(guardResult(target, ReleaseOutcome::HolderChanged, retakenError())));
        } else if (writes == Writes::Unknown && target.guard->needsWatch) {
            handler(tl::unexpected(guardResult(target, ReleaseOutcome::Refused,
                makeError(ErrorKind::Usage,
                    OperationText::tr("the lock may have been reacquired with the same token, and its key could not be "
                                      "watched (WATCH). To release the lock anyway, select it without a filter")))));
        } else {
            const auto watch = m_watches.find(target.guard->watch);
            if (writes == Writes::None && !target.isOneOfSeveral && watch->second->links.size() == 1)
                continuity.watcher = watch->second->links.first();
            handler(continuity);
        }
    };
    askForWrites(target.guard->watch, std::move(answered));
}

void HoldGuards::closeUnused()
{
    std::erase_if(m_watches, [](const auto& entry) {
        const auto& [ticket, watch] = entry;
        if (!ticket.expired() || watch->awaited > 0)
            return false;
        for (const QPointer<Connection>& link : std::as_const(watch->links))
            delete link;
        return true;
    });
    if (m_watches.empty())
        m_cleanup.stop();
}

} // namespace lockscope
