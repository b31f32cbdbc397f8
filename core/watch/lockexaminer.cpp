// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/lockexaminer.h"

#include "families/model/membertime.h"

#include <algorithm>

namespace lockscope {

LeaseEnd leaseEndOf(const KeyReading& reading, const LeaseTimes& times)
{
    const auto halfRoundTrip = (reading.receivedAt - reading.sentAt) / 2;
    const auto instantOf = [&](qint64 ttlMs) {
        // A TTL of centuries must not overflow the clock.
        const auto ttl = Milliseconds(std::min(ttlMs, maximumTtlMs));
        return ttlMs < 0 ? noDeadline : reading.receivedAt - halfRoundTrip + ttl;
    };
    LeaseEnd result;
    result.at = instantOf(times.ttlMs);
    result.pokeAt = instantOf(times.nextMs);
    // PTTL comes in whole milliseconds: it adds one to the uncertainty.
    if (times.ttlMs >= 0)
        result.uncertainty = std::chrono::duration_cast<std::chrono::microseconds>(halfRoundTrip) + 1ms;
    // A TTL that is not the key's was calculated from a stored time and the server's clock.
    if (times.ttlMs >= 0 && times.ttlMs != reading.sample.ttlMs)
        result.uncertainty += std::chrono::microseconds(reading.serverClockErrorUs);
    return result;
}

LockExaminer::LockExaminer(const FamilyRegistry& registry, QList<FamilyId> families, QByteArrayList namedKeys)
    : m_registry(&registry)
    , m_families(std::move(families))
    , m_namedKeys(std::move(namedKeys))
{
}

bool LockExaminer::isNamed(QByteArrayView key) const
{
    return std::ranges::any_of(m_namedKeys, [key](QByteArrayView named) { return named == key; });
}

FamilyMatch LockExaminer::recognise(const KeyReading& reading, const LockRecord* known) const
{
    KeySample sample = reading.sample;
    sample.explicitMatch = isNamed(sample.key);
    if (known) {
        sample.renewed = known->renewals > 0;
        sample.longestTtlMs = known->lease.count();
    }
    const FamilyMatch match = m_registry->recognise(sample, m_served);
    return wants(match.id) ? match : FamilyMatch();
}

FamilyMatch LockExaminer::recogniseNew(const KeyReading& reading) const
{
    KeySample sample = reading.sample;
    sample.explicitMatch = isNamed(sample.key);
    FamilyMatch match = m_registry->recognise(sample, m_served);
    if (match.id == FamilyId::None)
        match = m_registry->recogniseWithLostTtl(sample, m_served);
    return wants(match.id) ? match : FamilyMatch();
}

FamilyMatch LockExaminer::recogniseAsNamed(const KeyReading& reading) const
{
    KeySample sample = reading.sample;
    sample.explicitMatch = true;
    const FamilyMatch match = m_registry->recognise(sample, m_served);
    return wants(match.id) ? match : FamilyMatch();
}

bool LockExaminer::examineAs(LockLook& look, const FamilyMatch& match) const
{
    look.match = match;
    look.lock = readAs(match.id, look.reading);
    look.deadline = leaseEndOf(look.reading, leaseTimes(look.reading.sample.ttlMs, look.lock.holders));
    return look.lock.held;
}

LockReading LockExaminer::readAs(FamilyId family, const KeyReading& reading) const
{
    if (reading.sample.type == KeyType::String && !isTokenKnown(reading))
        return {}; // somebody holds it; who, cannot be read
    return m_registry->read(family, reading.sample);
}

bool LockExaminer::isStill(LockLook& look, const LockRecord& known) const
{
    if (known.type != look.reading.sample.type)
        return false;
    look.match
        = { known.family, { known.confidence, "", known.extras->doubt ? known.extras->doubt : "" }, known.ownVerdict };
    look.lock = readAs(known.family, look.reading);
    // A string that names nobody could have become anything.
    const bool isTelling = known.type != KeyType::String || !look.lock.holders.empty();
    return isTelling && look.lock.held && compareHolders(known, look.lock) != HolderChange::Replaced;
}

void LockExaminer::examineMarked(LockLook& look) const
{
    KeySample sample = look.reading.sample;
    sample.explicitMatch = true;
    look.match = m_registry->recognise(sample, m_served);
    if (look.match.id == FamilyId::None)
        look.match.id = m_registry->byName("plain");
    look.match.own = Verdict::Lock;
    look.match.recognition.confidence = std::max(look.match.recognition.confidence, leastLockConfidence);
    // Of a structure that no library writes it is not known who holds it.
    const bool isReadable
        = sample.type == KeyType::String || m_registry->family(look.match.id).keyType() == sample.type;
    look.lock
        = isReadable ? readAs(look.match.id, look.reading) : LockReading { .hasMixedAges = haveMixedAges(sample) };
    look.deadline = leaseEndOf(look.reading, leaseTimes(sample.ttlMs, look.lock.holders));
}

bool LockExaminer::examineMembers(LockLook& look) const
{
    KeySample sample = look.reading.sample;
    const std::optional<FamilyMatch> match
        = m_registry->recogniseMarked(sample, m_registry->recognise(sample, m_served));
    if (!match)
        return false;

    sample.isMarked = true;
    look.match = *match;
    look.lock = m_registry->read(match->id, sample);
    look.deadline = leaseEndOf(look.reading, leaseTimes(sample.ttlMs, look.lock.holders));
    return true;
}

bool LockExaminer::examine(LockLook& look, const LockRecord* known) const
{
    if (!known || !isStill(look, *known)) {
        look.match = recogniseNew(look.reading);
        return look.match.id != FamilyId::None && examineAs(look, look.match);
    }
    look.deadline = leaseEndOf(look.reading, leaseTimes(look.reading.sample.ttlMs, look.lock.holders));
    return look.lock.held;
}

} // namespace lockscope
