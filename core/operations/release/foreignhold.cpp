// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/foreignhold.h"

#include "errors/diagnosis.h"
#include "locks/lockrecord.h"
#include "operations/inspect/holderselection.h"
#include "operations/inspect/oldvaluereader.h"
#include "operations/model/serveridentity.h"
#include "operations/restore/savedttl.h"

#include <QDateTime>
#include <QPointer>

#include <algorithm>

namespace lockscope {

namespace {

using ForeignHoldHandler = LockRouter::Handler<std::optional<ForeignHold>>;

ForeignHold unsavedHold(FamilyId family)
{
    ForeignHold hold { family, {}, {} };
    hold.value.state = OldValueState::Unreadable;
    return hold;
}

/// The undo of an extension is that of `shorten`: it sets the former TTL.
OldValue ttlBeforeExtension(const LockInspection& seen, const ForeignChange& change, Milliseconds newTtl)
{
    ForceReleaseTarget lock { change.key, seen.family, change.token };
    lock.act = LockAct::Shorten;
    lock.ttlMs = newTtl.count();
    return canUndoTtlChange(lock) ? savedTtlValue(lock, seen) : OldValue();
}

/// The router repeats the read after a redirect, and after a proxy has closed the connection at an unknown command.
bool isWorthAnotherRead(const Error& error)
{
    return error.serverCode == "MOVED" || error.serverCode == "ASK" || error.kind == ErrorKind::ConnectionLost
        || error.kind == ErrorKind::Cancelled;
}

/// A value that cannot be read prevents the undo, but not the change, because a job may depend on that.
void saveForeignHold(
    LockTarget& target, const LockInspection& seen, const ForeignChange& change, ForeignHoldHandler done)
{
    auto identified = [target = QPointer(&target), seen, change, done = std::move(done)](
                          const Result<QList<ServerIdentity>>& servers) mutable {
        if (!target)
            return done(fail(ErrorKind::Cancelled));

        ForeignHold hold = unsavedHold(seen.family);
        hold.servers = servers.value_or(QList<ServerIdentity>());
        if (change.newTtl) {
            hold.value = ttlBeforeExtension(seen, change, *change.newTtl);
            return done(std::optional(std::move(hold)));
        }

        const ForceReleaseTarget lock { change.key, seen.family, change.token };
        target->readOldValue(lock, [hold, done = std::move(done)](const Result<OldValue>& value) mutable {
            if (!value && isWorthAnotherRead(value.error()))
                return done(fail(value.error()));
            hold.value = value.value_or(hold.value);
            done(std::optional(std::move(hold)));
        });
    };
    readIdentities(target.masters(), std::move(identified));
}

/// The change of a string needs fewer commands than an inspection.
bool forbidsOnlyInspection(const Error& error)
{
    return error.kind == ErrorKind::Permission
        || (error.kind == ErrorKind::NotSupported && troubleOf(error) == Trouble::None);
}

/// Whether the hold, which was read since `askedAt`, expires when Lockscope's own does. The token alone proves nothing:
/// an application can use the same one, and a secret one is not stored.
bool hasTakenExpiry(const LockInspection& seen, const ForeignChange& change, SteadyTime askedAt)
{
    // The stored time is an upper bound, which a slow reply raises.
    constexpr auto mostEarlier = 2s;
    constexpr auto mostLater = 250ms;
    if (change.takenUntilMs.value_or(0) == 0)
        return change.takenUntilMs.has_value();

    const SteadyTime now = steadyNow();
    const SteadyTime taken = now + Milliseconds(*change.takenUntilMs - QDateTime::currentMSecsSinceEpoch());
    const SteadyTime earliest = taken - mostEarlier;
    const SteadyTime latest = taken + mostLater;
    const auto fitsTtl = [&](qint64 ttlMs) {
        const Milliseconds ttl(std::min(ttlMs, maximumTtlMs));
        return ttlMs >= 0 && askedAt + ttl <= latest && now + ttl >= earliest;
    };
    if (!seen.nodes.isEmpty())
        return std::ranges::any_of(seen.nodes,
            [&](const NodeLook& node) { return node.exists && node.token == change.token && fitsTtl(node.ttlMs); });
    if (seen.keyDeadline)
        return *seen.keyDeadline >= earliest - (now - askedAt) && *seen.keyDeadline <= latest + (now - askedAt);
    return fitsTtl(seen.ttlMs);
}

/// An inspection waits for every master of a quorum, and a job's own lock could expire meanwhile.
bool mayExpireDuringRead(const LockRouter& router, const ForeignChange& change)
{
    constexpr qint64 longestReadMs = 10'000;
    return change.newTtl && change.takenUntilMs && router.map().isQuorumGroup()
        && *change.takenUntilMs - QDateTime::currentMSecsSinceEpoch() < longestReadMs;
}

} // namespace

void readForeignHold(LockRouter& router, const ForeignChange& change, ForeignHoldHandler done)
{
    if (isTokenOfLockscope(change.token) || mayExpireDuringRead(router, change))
        return done(std::optional<ForeignHold>());

    const auto read = [change](LockTarget& target, ForeignHoldHandler replied) {
        auto inspected = [target = QPointer(&target), change, askedAt = steadyNow(), replied = std::move(replied)](
                             const Result<LockInspection>& seen) mutable {
            if (!seen || !target)
                return replied(fail(seen ? makeError(ErrorKind::Cancelled) : seen.error()));
            if (!isForeignHold(*seen, change.token, hasTakenExpiry(*seen, change, askedAt)))
                return replied(std::optional<ForeignHold>());
            saveForeignHold(*target, *seen, change, std::move(replied));
        };
        target.inspect(change.key, std::move(inspected), { change.token });
    };

    auto finished = [isTaken = change.takenUntilMs.has_value(), done = std::move(done)](
                        Result<std::optional<ForeignHold>> hold) mutable {
        if (hold || interruptsSaving(hold.error()) || hold.error().kind == ErrorKind::Cancelled)
            return done(std::move(hold));
        if (isTaken || !forbidsOnlyInspection(hold.error()))
            return done(std::optional<ForeignHold>());

        ForeignHold unread = unsavedHold(FamilyId::None);
        unread.isUnread = true;
        done(std::optional(std::move(unread)));
    };
    router.perform<std::optional<ForeignHold>>(router.routeTo(change.key, change.place), read, std::move(finished));
}

} // namespace lockscope
