// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/keys/passedtoken.h"

#include "trace/keys/keytrace.h"

#include <algorithm>

namespace lockscope {

namespace {

/// A script that receives a number and uses no other key renews the lock.
bool mayBeReleaseByToken(const LockEffect& effect)
{
    return effect.kind == LockEffect::Kind::ReleaseIf
        || (effect.kind == LockEffect::Kind::Check && !effect.servesOtherWork
            && (!effect.hasTtlArgument || !effect.isSoleKey));
}

StepDetail originAfterRefusal(KeyWaits& waits, const TokenTrail& trail, qint64 nowUs)
{
    if (!waits.takeUnusedRefusal(trail.token.id))
        return StepDetail::ReusedToken;
    return nowUs - trail.lastUs <= longestRoundTripUs ? StepDetail::JustRefusedToken : StepDetail::RefusedToken;
}

} // namespace

PassedToken takePassedToken(KeyTrace& trace, const LockEffect& effect, const TokenFacts& token)
{
    using enum LockEffect::Kind;
    if (effect.hasNoToken || (token.id == 0 && effect.argumentIds.empty()))
        return {};

    const LockEffect::Kind kind = effect.kind;
    const quint64 id = effect.isTokenGuessed ? 0 : token.id;
    const bool writes = kind == Attempt || kind == Grant || kind == Overwrite || kind == Replace;
    if (writes || effect.asksToAcquire || effect.isAcquiringScript)
        return { .id = id, .isConstant = id != 0 && !token.isDistinct };

    const std::vector<TracedHold>& holds = trace.holds();
    for (const TracedHold& hold : holds) {
        if (hold.token.id == token.id && token.id != 0)
            return { .id = token.id, .isConstant = !token.isDistinct };
        if (hold.token.isDistinct && std::ranges::count(effect.argumentIds, hold.token.id) > 0)
            return { .id = hold.token.id };
    }

    // A script that succeeds with another value derives the stored token from it.
    const TokenTrail* trail = trace.waits().trail(token.id);
    const bool hasKnownHolder = !holds.empty() && holds.front().isCertain && holds.front().token.id != 0;
    if (kind == Renew || kind == Release)
        return { .id = hasKnownHolder && !trail ? 0 : id };
    if (effect.isRead())
        return { .id = id };
    if (const quint64 former = trail ? 0 : trace.mistakes().formerTokenIn(effect, token))
        return {
            .id = former, .origin = StepDetail::FormerToken, .isConstant = former == token.id && !token.isDistinct
        };
    if (id == 0 || (trail && trail->isAmbiguous))
        return { .id = id };

    const StepDetail origin
        = trail ? originAfterRefusal(trace.waits(), *trail, effect.timeUs) : StepDetail::UnseenToken;

    // On another connection, an unseen token can be that of a hold from before the trace.
    const bool isOfHolder = hasKnownHolder
        && (trail ? isSameHost(holds.front().peers.latest(), effect.peer())
                  : holds.front().peers.contains(effect.peer()));
    return { .id = id,
        .origin = origin,
        .isWrongRelease = isOfHolder && origin != StepDetail::JustRefusedToken && mayBeReleaseByToken(effect) };
}

} // namespace lockscope
