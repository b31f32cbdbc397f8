// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/applicationdata.h"

#include "assessment/holdfacts.h"
#include "families/heuristics/plainfamily.h"
#include "families/model/tokenshape.h"
#include "families/model/valuekind.h"
#include "locks/names/namewords.h"

namespace lockscope {

namespace {

/// `1` is also the most common constant token, and a longer number may be a random one.
bool isCounterValue(QByteArrayView value, const ValueSense& sense)
{
    constexpr qsizetype longestCounter = 12;
    return value == QByteArrayView("0") || (sense.kind == ValueKind::Number && value.size() <= longestCounter);
}

} // namespace

bool isCounterOrDocument(QByteArrayView value)
{
    const ValueSense sense = valueSenseOf(value);
    if (sense.namesHolder || sense.recordsLock)
        return false;
    return isCounterValue(value, sense) || sense.kind == ValueKind::Data
        || (sense.kind == ValueKind::Text && value.size() > maximumShapeBytes);
}

bool hasDataValue(const LockRecord& lock)
{
    return !lock.hasToken || (lock.type == KeyType::String && isCounterOrDocument(lock.token));
}

bool holdsApplicationData(const LockRecord& lock)
{
    const HoldEvidence& evidence = evidenceIn(lock);
    return evidence.holdsData
        || (std::ranges::any_of(evidence.findings, &TraceFinding::isDataCollision) && hasDataValue(lock));
}

bool isKeyWithoutHolder(const LockRecord& lock)
{
    return (lock.extras->evidence && holdsApplicationData(lock))
        || (lock.type == KeyType::List && isQueueOfFreeLock(lock));
}

bool mayHoldApplicationData(const LockRecord& lock)
{
    if (!lock.hasToken || lock.type != KeyType::String || hasLockLikeName(lock.key))
        return false;
    if (lock.extras->isMarked || knownRoleOf(lock.key, lock.family).source != RoleSource::Observed)
        return false;

    const ValueSense sense = valueSenseOf(lock.token);
    const bool mayBeSetting = !lock.hasDeadline() && (sense.kind == ValueKind::Word || sense.kind == ValueKind::Text);
    // After a refusal, DataCollision has compared the number with what the clients offer, such as their process IDs.
    const bool mayBeCounter = isCounterValue(lock.token, sense) && evidenceIn(lock).refusals == 0;
    return (sense.kind == ValueKind::Data || ((mayBeSetting || mayBeCounter) && !nameSuggestsWork(lock.key)))
        && !sense.namesHolder;
}

} // namespace lockscope
