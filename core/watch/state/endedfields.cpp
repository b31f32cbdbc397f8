// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/endedfields.h"

#include "locks/lockage.h"
#include "watch/state/fieldowners.h"
#include "watch/state/lockdeadlines.h"

#include <algorithm>

namespace lockscope {

namespace {

LockRecord recordOfField(const LockRecord& record, const LockHolder& field, SteadyTime deadline)
{
    LockRecord one = recordOfHolder(record, field.token);
    if (field.since != unknownTime) {
        one.firstSeen = field.since;
        setAcquired(one, field.since);
    }
    one.deadline = deadline;
    one.renewals = 0;

    // A field that was renewed has lived for longer than its lease.
    const auto life = std::chrono::duration_cast<Milliseconds>(deadline - one.firstSeen);
    one.lease = record.lease.count() > 0 ? std::min<Milliseconds>(life, record.lease) : life;
    return one;
}

} // namespace

std::vector<EndedField> endedFieldsOf(const LockStore::Slot& slot, const LockReading& now, SteadyTime readAt)
{
    const LockRecord& record = slot.record();
    // The TTLs of readers are those of other keys. Of very many holders, only some are read.
    const bool isPartlyRead = now.holderCount > 0 || record.extras->holderCount > 0;
    if (record.type != KeyType::Hash || !record.extras->holders || record.mode == LockMode::Read || isPartlyRead)
        return {};

    std::vector<EndedField> ended;
    for (const LockHolder& field : *record.extras->holders) {
        if (field.ttlMs < 0 || std::ranges::contains(now.holders, field.token, &LockHolder::token))
            continue;

        const SteadyTime deadline = slot.verifiedAt + Milliseconds(std::min(field.ttlMs, maximumTtlMs));
        // The server measured the TTL a little before its reply arrived.
        const auto error = socketSkew + std::chrono::microseconds(slot.uncertaintyUs);
        EndEvidence evidence;
        evidence.isDue = deadline - error <= readAt;
        evidence.isStale = record.state == LockState::Stale;
        ended.push_back({ recordOfField(record, field, deadline), decideEnding(evidence) });
    }
    return ended;
}

bool endsBesideOtherFields(const LockStore::Slot& slot, const LockReading& now, SteadyTime readAt)
{
    const auto isOwn = [&slot](const EndedField& field) { return field.hold.token == slot.record().token; };
    const auto remains = [&now](const LockHolder& field) {
        return std::ranges::contains(now.holders, field.token, &LockHolder::token);
    };
    return std::ranges::any_of(endedFieldsOf(slot, now, readAt), isOwn)
        && std::ranges::any_of(listedHolders(slot.record()), remains);
}

} // namespace lockscope
