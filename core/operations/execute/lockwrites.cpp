// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/lockwrites.h"

#include "operations/execute/acquireflow.h"
#include "operations/execute/holdeffects.h"
#include "operations/execute/lockcleanup.h"
#include "operations/execute/quorumverdict.h"
#include "operations/inspect/holderselection.h"
#include "operations/model/actanswer.h"
#include "operations/model/leftovernote.h"
#include "operations/model/operationtext.h"

#include <algorithm>

namespace lockscope {

namespace {

using GrantHandler = LockRouter::Handler<AcquireGrant>;

WriteEffect effectOfAction(const ForceReleaseResult& result)
{
    const ForceReleaseTarget& target = result.target;
    if (!isAchieved(result.outcome) || target.act == LockAct::KillConnection)
        return {};
    if (target.members) {
        return { [release = target.members](const LockInspection& seen) {
            return !seen.exists || (seen.members && release.isVisibleIn(*seen.members));
        } };
    }
    if (result.outcome == ReleaseOutcome::AlreadyGone)
        return absenceOfHold(target.anyToken ? QByteArray() : target.expectedToken);

    switch (target.act) {
    case LockAct::Release:
        return absenceOfHold(target.anyToken ? result.token : target.expectedToken);
    case LockAct::TakeOver:
    case LockAct::HandBack:
        return presenceOfHold(target.newToken);
    case LockAct::Shorten:
    case LockAct::AddTtl:
        return { [target, isUnneeded = result.outcome == ReleaseOutcome::Unneeded](const LockInspection& seen) {
            const qint64 ttlMs = describeHolder(seen, target.expectedToken).ttlMs;
            const bool isShortEnough = ttlMs <= target.ttlMs || (isUnneeded && target.act == LockAct::AddTtl);
            return absenceOfHold(target.expectedToken).isVisibleIn(seen) || (ttlMs >= 0 && isShortEnough);
        } };
    case LockAct::KillConnection:
        break;
    }
    return {};
}

/// Deducts the time of the check from the validity.
Result<AcquireGrant> grantAfterCheck(Result<AcquireGrant> grant)
{
    if (!grant)
        return grant;

    grant->validity = std::min(grant->validity, std::chrono::ceil<Milliseconds>(grant->validUntil - steadyNow()));
    if (grant->validity <= Milliseconds(0))
        return fail(leaseOver(1));
    return grant;
}

AcquireRequest withWaitUntil(AcquireRequest request, SteadyTime deadline)
{
    request.wait = std::max(std::chrono::ceil<Milliseconds>(deadline - steadyNow()), Milliseconds(0));
    return request;
}

/// Fails an acquisition with `cause`, once its lock is gone from the current master or that cannot be confirmed.
void abandonAcquisition(LockWriter& writer, LockCleanup::Plan plan, Milliseconds ttl, Error cause, GrantHandler done)
{
    plan.lock.leaseEnd = steadyNow() + writer.timeout();
    auto cleaned = [token = plan.lock.token, ttl, cause = std::move(cause), done = std::move(done)](
                       const Status& released) mutable {
        if (!released && released.error().kind != ErrorKind::NotHeld)
            return done(fail(withLeftoverNote(cause, { token }, ttl)));

        if (cause.kind == ErrorKind::OutcomeUnknown)
            cause.detail += OperationText::tr("; the lock is not held by this request");
        done(fail(cause));
    };
    (new LockCleanup(writer, std::move(plan), std::move(cleaned)))->start();
}

/// What a replaced master says about the lock is irrelevant.
void rereadOnNewMaster(LockRouter& router, ForceReleaseResult result, LockRouter::Handler<ForceReleaseResult> done)
{
    const InspectRequest request { result.target.key, result.target.place };
    router.inspect(
        request, [result = std::move(result), done = std::move(done)](const Result<LockInspection>& seen) mutable {
            result.afterwards = seen ? std::optional(*seen) : std::nullopt;
            done(std::move(result));
        });
}

} // namespace

void writeAcquisition(
    LockWriter& writer, const AcquireRequest& request, const std::function<bool()>& isCanceled, GrantHandler done)
{
    const SteadyTime deadline = steadyNow() + request.wait;
    const auto leftover = std::make_shared<AcquireLeftover>();
    const auto send = [request, deadline, isCanceled, leftover](LockTarget& target, GrantHandler replied) {
        if (isCanceled())
            replied(fail(ErrorKind::Cancelled));
        else
            target.acquire(withWaitUntil(request, deadline), std::move(replied), leftover);
    };
    const auto effectOf = [](const AcquireGrant& grant) {
        WriteEffect effect = presenceOfHold(grant.token);
        effect.validUntil = grant.validUntil;
        effect.isCancelable = true;
        effect.isAmbiguousIn = [grant](const LockInspection& seen) {
            return mayBeOtherClientsHold(seen, grant.token, grant.deadline());
        };
        return effect;
    };

    auto checked = [&writer, request, deadline, isCanceled, leftover, done = std::move(done)](
                       Result<AcquireGrant> grant, const WriteCheck& check) mutable {
        LockCleanup::Plan plan { .lock = { request.key, grant ? grant->token : leftover->token, request.place },
            .isSent = !grant,
            .isCanceled = isCanceled() };

        // The failed attempt has cleaned up only the master that it was sent to.
        if (!grant && !leftover->token.isEmpty() && writer.canFailOver())
            return abandonAcquisition(writer, std::move(plan), request.ttl, leftover->cause, std::move(done));
        if (check.isConfirmed())
            return done(grantAfterCheck(std::move(grant)));
        if (check.state == WriteCheck::State::Missing)
            return writeAcquisition(writer, withWaitUntil(request, deadline), isCanceled, std::move(done));

        // If the new master could not be read, the token there may be another client's.
        plan.isSent = !isCanceled() && !writer.isFailingOver();
        plan.lock.deadline = grant->deadline();
        Error error = check.error();
        if (isCanceled())
            error.detail = OperationText::tr("the request was canceled during the check for a failover");
        if (check.state != WriteCheck::State::Ambiguous && !isTokenOfMany(grant->token))
            return abandonAcquisition(writer, std::move(plan), request.ttl, error, std::move(done));

        error.detail += OperationText::tr("; Lockscope has released nothing, because the token may be shared");
        done(fail(error));
    };
    writer.write<AcquireGrant>(
        { writer.router().routeTo(request.key, request.place, request.wait), send, effectOf }, std::move(checked));
}

void writeExtension(LockWriter& writer, const ExtendRequest& request, GrantHandler done)
{
    const auto send
        = [request](LockTarget& target, GrantHandler replied) { target.extend(request, std::move(replied)); };
    const auto effectOf = [isRenewal = request.isRenewal](const AcquireGrant& grant) {
        // A TTL does not show which extension has set it, and a second extension is harmless.
        WriteEffect effect = presenceOfHold(grant.token);
        effect.isVisibleIn = [](const LockInspection& /*seen*/) { return false; };
        effect.validUntil = grant.validUntil;
        return isRenewal ? WriteEffect() : effect;
    };

    auto checked
        = [&writer, request, done = std::move(done)](Result<AcquireGrant> grant, const WriteCheck& check) mutable {
              if (check.isConfirmed())
                  done(grantAfterCheck(std::move(grant)));
              else if (check.state == WriteCheck::State::Missing)
                  writeExtension(writer, request, std::move(done));
              else
                  done(fail(check.error()));
          };
    writer.write<AcquireGrant>(
        { writer.router().routeTo(request.key, request.place), send, effectOf }, std::move(checked));
}

void writeRelease(LockWriter& writer, const ReleaseRequest& request, LockRouter::Handler<void> done)
{
    // "Not held" needs the check too: the successor of that master may still have the hold.
    struct Reply {
        Status status;
    };
    const auto send = [request](LockTarget& target, LockRouter::Handler<Reply> replied) {
        target.release(request, [replied = std::move(replied)](const Status& status) mutable {
            if (status || status.error().kind == ErrorKind::NotHeld)
                replied(Reply { status });
            else
                replied(fail(status.error()));
        });
    };
    const auto effectOf = [request](const Reply& /*reply*/) {
        WriteEffect effect = absenceOfHold(request.token);
        if (request.leaseEnd)
            effect.isAmbiguousIn = [request](const LockInspection& seen) {
                return mayBeOtherClientsHold(seen, request.token, request.deadline);
            };
        return effect;
    };

    auto checked
        = [&writer, request, done = std::move(done)](const Result<Reply>& reply, const WriteCheck& check) mutable {
              if (check.isConfirmed())
                  done(reply ? reply->status : fail(reply.error()));
              else if (check.state == WriteCheck::State::Missing)
                  writeRelease(writer, request, std::move(done));
              else
                  done(fail(check.error()));
          };
    writer.write<Reply>({ writer.router().routeTo(request.key, request.place), send, effectOf }, std::move(checked));
}

void writeCleanup(LockWriter& writer, const ReleaseRequest& request, LockRouter::Handler<void> done)
{
    const SteadyTime leaseEnd = request.leaseEnd.value_or(SteadyTime());
    auto cleaned = [token = request.token, leaseEnd, done = std::move(done)](const Status& released) mutable {
        if (released || released.error().kind == ErrorKind::NotHeld || released.error().kind == ErrorKind::Expired)
            return done(released);

        const auto left = std::chrono::ceil<Milliseconds>(leaseEnd - steadyNow());
        done(fail(withLeftoverNote(released.error(), { token }, left)));
    };
    (new LockCleanup(writer, { request }, std::move(cleaned)))->start();
}

void writeAction(LockWriter& writer, const ForceReleaseTarget& target, const ActContinuity& continuity,
    UniqueFunction<void(ForceReleaseResult)> done)
{
    LockRouter& router = writer.router();
    const auto send
        = [&router, target, continuity](LockTarget& there, LockRouter::Handler<ForceReleaseResult> replied) {
              auto forward = [&router, asked = there.anyMaster().spec().endpoint(), replied = std::move(replied)](
                                 ForceReleaseResult result) mutable {
                  // The router follows a redirect only if it gets the refusal as an error.
                  if (result.outcome == ReleaseOutcome::Refused && result.error && result.nodes.isEmpty())
                      replied(fail(*result.error));
                  else if (result.outcome == ReleaseOutcome::OutcomeUnknown && router.map().indexOf(asked) < 0)
                      rereadOnNewMaster(router, std::move(result), std::move(replied));
                  else
                      replied(std::move(result));
              };
              there.forceRelease(target, std::move(forward), continuity);
          };

    auto checked = [target, done = std::move(done)](Result<ForceReleaseResult> reply, const WriteCheck& check) mutable {
        ForceReleaseResult result = reply ? std::move(*reply) : ForceReleaseResult();
        if (!reply) {
            result.target = target;
            result.outcome = ReleaseOutcome::Refused;
            result.error = reply.error();
        } else if (!check.isConfirmed()) {
            result.noteFailover(check.error());
            result.afterwards = check.onNewMaster;
        }
        done(std::move(result));
    };
    writer.write<ForceReleaseResult>(
        { router.routeTo(target.key, target.place), send, effectOfAction }, std::move(checked));
}

void watchAfterRelease(LockWriter& writer, const FollowRequest::Lock& lock, SteadyTime since, Milliseconds window,
    UniqueFunction<void(NextHolder)> done)
{
    const auto watch = [lock, since, window](LockTarget& target, LockRouter::Handler<NextHolder> seen) {
        target.follow(lock, since, window, std::move(seen));
    };
    const auto effectOf = [token = lock.released](const NextHolder& next) {
        const bool hasReturnedByItself = next.isAcquired() && next.token == token;
        return hasReturnedByItself ? WriteEffect() : absenceOfHold(token);
    };

    auto checked
        = [key = lock.key, done = std::move(done)](const Result<NextHolder>& seen, const WriteCheck& check) mutable {
              if (seen && check.isConfirmed())
                  return done(*seen);

              NextHolder unknown;
              unknown.key = key;
              unknown.error = seen ? check.error() : seen.error();
              unknown.metFailover = !check.isConfirmed();
              done(std::move(unknown));
          };
    writer.write<NextHolder>({ writer.router().routeTo(lock.key, lock.place), watch, effectOf }, std::move(checked));
}

} // namespace lockscope
