// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/lockwrites.h"

#include "base/text/bytetext.h"
#include "operations/execute/quorumverdict.h"
#include "operations/inspect/holderselection.h"
#include "operations/model/actanswer.h"
#include "operations/model/operationtext.h"

#include <algorithm>
#include <variant>

namespace lockscope {

namespace {

using GrantHandler = LockRouter::Handler<AcquireGrant>;

WriteEffect presenceOfHold(const QByteArray& token)
{
    return { [token](const LockInspection& seen) { return seen.exists && isHeldWith(seen, token); } };
}

WriteEffect absenceOfHold(const QByteArray& token)
{
    return { [token](const LockInspection& seen) {
        const bool hasOnlyOtherHolders = seen.hasToken && !token.isEmpty() && !mayBeHeldWith(seen, token);
        return !seen.exists || !seen.held || hasOnlyOtherHolders;
    } };
}

WriteEffect effectOfAction(const ForceReleaseResult& result)
{
    const ForceReleaseTarget& target = result.target;
    if (result.outcome != ReleaseOutcome::Released && result.outcome != ReleaseOutcome::Done)
        return {};

    switch (target.act) {
    case LockAct::Release:
        return absenceOfHold(target.anyToken ? result.token : target.expectedToken);
    case LockAct::TakeOver:
    case LockAct::HandBack:
        return presenceOfHold(target.newToken);
    case LockAct::Shorten:
    case LockAct::AddTtl:
        return { [target](const LockInspection& seen) {
            const qint64 ttlMs = describeHolder(seen, target.expectedToken).ttlMs;
            return absenceOfHold(target.expectedToken).isVisibleIn(seen) || (ttlMs >= 0 && ttlMs <= target.ttlMs);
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

/// The release may go to the old master too, so its reply does not prove that no lock is left.
void abandonGrant(LockRouter& router, const AcquireGrant& grant, bool namesToken, Error error, GrantHandler done)
{
    if (namesToken)
        error.detail
            += OperationText::tr("; if the lock was acquired anyway, its token is %1").arg(displayText(grant.token));

    const auto release = [grant](LockTarget& target, LockRouter::Handler<void> replied) {
        target.release({ grant.key, grant.token, grant.place }, std::move(replied));
    };
    router.perform<void>(router.routeTo(grant.key, grant.place), release,
        [error, done = std::move(done)](const Status& /*released*/) mutable { done(fail(error)); });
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
    const auto send = [request, deadline, isCanceled](LockTarget& target, GrantHandler replied) {
        if (isCanceled())
            replied(fail(ErrorKind::Cancelled));
        else
            target.acquire(withWaitUntil(request, deadline), std::move(replied));
    };
    const auto effectOf = [](const AcquireGrant& grant) {
        return WriteEffect { presenceOfHold(grant.token).isVisibleIn, grant.validUntil, true };
    };

    auto checked = [&writer, request, deadline, isCanceled, done = std::move(done)](
                       Result<AcquireGrant> grant, const WriteCheck& check) mutable {
        if (check.isConfirmed())
            return done(grantAfterCheck(std::move(grant)));
        if (check.state == WriteCheck::State::Missing)
            return writeAcquisition(writer, withWaitUntil(request, deadline), isCanceled, std::move(done));

        Error error = check.error();
        if (isCanceled())
            error.detail = OperationText::tr("the request was canceled during the check for a failover");
        abandonGrant(writer.router(), *grant, request.token.isEmpty(), error, std::move(done));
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
        const auto never = [](const LockInspection& /*seen*/) { return false; };
        return isRenewal ? WriteEffect() : WriteEffect { never, grant.validUntil };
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
    using Released = std::monostate;
    const auto send = [request](LockTarget& target, LockRouter::Handler<Released> replied) {
        target.release(request, [replied = std::move(replied)](const Status& status) mutable {
            replied(status ? Result<Released>() : fail(status.error()));
        });
    };
    const auto effectOf = [token = request.token](Released /*reply*/) { return absenceOfHold(token); };

    auto checked
        = [&writer, request, done = std::move(done)](const Result<Released>& reply, const WriteCheck& check) mutable {
              if (check.isConfirmed())
                  return done(reply ? Status() : fail(reply.error()));

              const bool isSameHold = check.onNewMaster
                  && !actingFamily(FamilyRegistry::instance(), check.onNewMaster->family).isSharedToken(request.token);
              if (isSameHold)
                  writeRelease(writer, request, std::move(done));
              else
                  done(fail(check.error()));
          };
    writer.write<Released>({ writer.router().routeTo(request.key, request.place), send, effectOf }, std::move(checked));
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
