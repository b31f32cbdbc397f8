// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/holdguards.h"

#include "operations/inspect/holderselection.h"
#include "operations/model/actanswer.h"
#include "operations/model/operationtext.h"
#include "redis/link/linkwaiter.h"

#include <QPointer>

namespace lockscope {

namespace {

/// Two readings of one deadline differ by the latency of the link.
constexpr Milliseconds deadlineTolerance { 1000 };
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

std::optional<ForceReleaseResult> resultOfLook(const ForceReleaseTarget& target, const Result<LockInspection>& seen)
{
    if (!seen)
        return guardResult(target, ReleaseOutcome::Refused, seen.error());
    if (!seen->exists)
        return guardResult(target, ReleaseOutcome::AlreadyGone, {});
    if (!mayBeHeldWith(*seen, target.expectedToken)) {
        ForceReleaseResult changed = guardResult(target, ReleaseOutcome::HolderChanged, {});
        changed.token = seen->token;
        return changed;
    }
    if (!isSameHold(*target.guard, *seen, target.expectedToken))
        return guardResult(target, ReleaseOutcome::HolderChanged, retakenError());
    return {};
}

} // namespace

HoldGuard holdGuardOf(const LockInspection& lock, const QByteArray& token)
{
    const auto holder = std::ranges::find(lock.holders, token, &LockHolder::token);
    if (holder != lock.holders.end() && holder->storedMs > 0)
        return { .storedMs = holder->storedMs };
    const qint64 ttlMs = describeHolder(lock, token).ttlMs;
    return { .deadline = ttlMs < 0 ? noDeadline : lock.at + Milliseconds(std::min(ttlMs, maximumTtlMs)) };
}

bool isSameHold(const HoldGuard& guard, const LockInspection& lock, const QByteArray& token)
{
    if (guard.isBroken || !lock.exists || !mayBeHeldWith(lock, token))
        return false;
    const HoldGuard now = holdGuardOf(lock, token);
    if (guard.storedMs > 0)
        return now.storedMs == guard.storedMs;
    if (!guard.deadline || !now.deadline || guard.deadline == now.deadline)
        return true;
    return guard.deadline != noDeadline && now.deadline != noDeadline
        && std::chrono::abs(*guard.deadline - *now.deadline) <= deadlineTolerance;
}

Error retakenError()
{
    return makeError(ErrorKind::Taken,
        OperationText::tr("the lock was reacquired or renewed with the same token after you selected it"));
}

struct HoldGuards::Watch {
    QList<QPointer<Connection>> links; ///< one for each master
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

HoldGuards::HoldGuards(LockRouter& router, Milliseconds timeout)
    : m_router(router)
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
        }
    }
    watch->note(Writes::None);
}

void HoldGuards::check(const ForceReleaseTarget& target, Handler handler)
{
    if (!target.guard) {
        handler(std::nullopt);
        return;
    }
    auto looked = [this, target, handler = std::move(handler)](const Result<LockInspection>& seen) mutable {
        if (std::optional<ForceReleaseResult> result = resultOfLook(target, seen); result || !target.guard->watch) {
            handler(std::move(result));
            return;
        }
        askForWrites(target.guard->watch, [target, handler = std::move(handler)](Writes writes) mutable {
            if (writes == Writes::Some)
                handler(guardResult(target, ReleaseOutcome::HolderChanged, retakenError()));
            else if (writes == Writes::Unknown && target.guard->needsWatch)
                handler(guardResult(target, ReleaseOutcome::Refused,
                    makeError(ErrorKind::Usage,
                        OperationText::tr(
                            "the age of the lock cannot be verified: its token may have been reused, and the key could "
                            "not be watched (WATCH). Release the lock without an age condition"))));
            else
                handler(std::nullopt);
        });
    };
    m_router.inspect({ target.key, target.place }, std::move(looked));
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
