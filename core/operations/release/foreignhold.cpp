// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/foreignhold.h"

#include "operations/inspect/holderselection.h"
#include "operations/inspect/oldvaluereader.h"
#include "operations/model/serveridentity.h"

#include <QPointer>

namespace lockscope {

namespace {

using ForeignHoldHandler = LockRouter::Handler<std::optional<ForeignHold>>;

/// A value that the server refuses prevents the undo, but not the release.
void saveForeignHold(LockTarget& target, const ForceReleaseTarget& lock, ForeignHoldHandler done)
{
    auto identified = [target = QPointer(&target), lock, done = std::move(done)](
                          const Result<QList<ServerIdentity>>& servers) mutable {
        if (!target)
            return done(fail(ErrorKind::Cancelled));

        ForeignHold hold { lock.family, {}, servers.value_or(QList<ServerIdentity>()) };
        hold.value.state = OldValueState::Unreadable;
        target->readOldValue(lock, [hold, done = std::move(done)](const Result<OldValue>& value) mutable {
            if (!value && interruptsSaving(value.error()))
                return done(fail(value.error()));
            hold.value = value.value_or(hold.value);
            done(std::optional(std::move(hold)));
        });
    };
    readIdentities(target.masters(), std::move(identified));
}

} // namespace

void readForeignHold(LockRouter& router, const ReleaseRequest& request, ForeignHoldHandler done)
{
    if (isTokenOfLockscope(request.token))
        return done(std::optional<ForeignHold>());

    const auto read = [request](LockTarget& target, ForeignHoldHandler replied) {
        auto inspected = [target = QPointer(&target), request, replied = std::move(replied)](
                             const Result<LockInspection>& seen) mutable {
            if (!seen || !target)
                return replied(fail(seen ? makeError(ErrorKind::Cancelled) : seen.error()));
            if (!isForeignHold(*seen, request.token))
                return replied(std::optional<ForeignHold>());
            saveForeignHold(*target, { request.key, seen->family, request.token }, std::move(replied));
        };
        target.inspect(request.key, std::move(inspected), { request.token });
    };

    auto finished = [done = std::move(done)](Result<std::optional<ForeignHold>> hold) mutable {
        const ErrorKind kind = hold ? ErrorKind::Internal : hold.error().kind;
        if (hold || interruptsSaving(hold.error()) || kind == ErrorKind::Cancelled || kind == ErrorKind::Permission)
            done(std::move(hold));
        else
            done(std::optional<ForeignHold>());
    };
    router.perform<std::optional<ForeignHold>>(router.routeTo(request.key, request.place), read, std::move(finished));
}

} // namespace lockscope
