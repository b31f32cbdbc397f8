// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/releasecandidate.h"

#include "assessment/holdidentity.h"
#include "base/randomtoken.h"
#include "families/model/ownerfield.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr auto oldestLook = std::chrono::seconds(2);

/// Of one lock whose holders were released one by one.
ForceReleaseResult summedUp(const QList<ForceReleaseResult>& results)
{
    for (const ReleaseOutcome outcome : { ReleaseOutcome::OutcomeUnknown, ReleaseOutcome::Refused,
             ReleaseOutcome::NotSent, ReleaseOutcome::Released }) {
        const auto found = std::ranges::find(results, outcome, &ForceReleaseResult::outcome);
        if (found != results.end())
            return *found;
    }
    return results.first();
}

} // namespace

const SharedTokenCheck::Answer& SharedTokenCheck::answerFor(
    const QByteArray& token, KeyType type, FamilyId family) const
{
    const bool isKnown = m_latest && m_latest->type == type && m_latest->family == family && m_latest->token == token;
    if (!isKnown) {
        const TokenScope scope = tokenScopeOf(token, type, family);
        const bool namesOnlyProcess = scope == TokenScope::Random && token.size() <= maximumTokenBytes
            && hasRandomWord(token) && !hasRandomWordOfHold(token);
        // Lockscope writes a new token for each of its own holds.
        const bool isOwnToken = token.contains('@') && isSignedToken(token);
        const bool canRepeat = (!identifiesHold(scope) || namesOnlyProcess) && !isOwnToken;
        m_latest = Answer { token, type, family, scope == TokenScope::Shared, canRepeat };
    }
    return *m_latest;
}

bool SharedTokenCheck::isShared(const QByteArray& token, KeyType type, FamilyId family) const
{
    return answerFor(token, type, family).isShared;
}

bool SharedTokenCheck::canRepeat(const QByteArray& token, KeyType type, FamilyId family) const
{
    return answerFor(token, type, family).canRepeat;
}

bool ReleaseCandidate::canRepeat(const QByteArray& token) const
{
    const auto isRandom = [](const OwnerField& field) { return hasRandomWordOfHold(field.value); };
    if (!tokenParts.isEmpty() || std::ranges::any_of(ownerFields.value(token), isRandom))
        return false;
    return tokenCheck.canRepeat(token, seen.type, family());
}

bool ReleaseCandidate::isStale(SteadyTime now) const
{
    const bool read = look != Look::Pending && look != Look::Failed;
    return !read || now - found.at > oldestLook;
}

bool ReleaseCandidate::hasNewOwner(const QByteArray& token) const
{
    return !haveSameOwner(ownerFields.value(token), found.ownerFields.value(token));
}

void ReleaseCandidate::setResults(const QList<ForceReleaseResult>& results)
{
    holderResults = results;
    result = summedUp(results);
}

QList<ForceReleaseResult> ReleaseCandidate::results() const
{
    QList<ForceReleaseResult> all;
    all.reserve(holderResults.size());
    for (const ForceReleaseResult& one : holderResults) {
        const bool isUpdated = result && one.target.key == result->target.key
            && one.target.expectedToken == result->target.expectedToken;
        all.append(isUpdated ? *result : one);
    }
    return all;
}

LockRecord recordWithoutHold(const QByteArray& key, qint32 database)
{
    LockRecord record;
    record.key = key;
    record.database = database;
    record.state = LockState::Stale;
    record.firstSeen = record.verifiedAt = SystemClock::instance().now();
    return record;
}

bool isWithoutHold(const LockRecord& record)
{
    return !record.id.isValid() && record.state == LockState::Stale && record.hasToken && record.token.isNull();
}

bool offersHolderChoice(const ReleaseCandidate& candidate)
{
    if (candidate.members)
        return !candidate.result;
    const std::vector<LockHolder>& holders = candidate.found.holders;
    if (candidate.result || candidate.look == ReleaseCandidate::Look::Failed || holders.empty())
        return false;
    return holders.size() > 1 || (candidate.chosen && !candidate.chosen->contains(holders.front().token));
}

} // namespace lockscope
