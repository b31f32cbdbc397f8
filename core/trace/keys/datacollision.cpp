// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/keys/datacollision.h"

#include "assessment/advice/applicationdata.h"
#include "families/model/tokencontents.h"
#include "trace/effects/tokenfacts.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr size_t longestFlagOffer = 4;

bool isNumberOffer(std::string_view value) { return value.find_first_not_of("0123456789.-") == std::string_view::npos; }

} // namespace

void DataCollision::noteOffer(const LockEffect& effect)
{
    // A script that only tested the key's existence does not reveal the type that it would write.
    if (effect.kind == LockEffect::Kind::Attempt || effect.type != KeyType::String)
        m_offeredType = effect.type == KeyType::Other ? effect.collection : effect.type;

    // Most random numbers are no times, or lie years in the past.
    if (effect.kind == LockEffect::Kind::Attempt && m_areTimesOffered.value_or(true)) {
        constexpr qint64 longestWaitMs = 86'400'000;
        const std::optional<TokenTime> time = timeInToken(traceBytes(effect.token));
        m_areTimesOffered = time && time->ms > effect.timeUs / traceMillisecond - longestWaitMs;
    }

    if (effect.kind == LockEffect::Kind::Attempt && !effect.hasNoToken && (m_isData || !m_areOffersTimed)) {
        const bool isData = isCounterOrDocument(traceBytes(effect.token));
        m_areOffersTimed = m_areOffersTimed.value_or(true) && effect.expiresUs != traceNever;
        m_hasFlagOffers = m_hasFlagOffers || effect.token.size() <= longestFlagOffer;
        m_hasDigitOffers = m_hasDigitOffers || isNumberOffer(effect.token);
        m_hasNumberOffers = m_hasNumberOffers || (isData && isNumberOffer(effect.token));
        m_hasDocumentOffers = m_hasDocumentOffers || (isData && !isNumberOffer(effect.token));
    }

    // Once a client has offered data itself, no later offer matters. A busy key is sampled, to keep the trace cheap.
    if (effect.hasNoToken || effect.token.empty() || m_hasOtherOffers || (m_hasTokenOffers && !m_isData))
        return;
    if (looksLikeLockToken(effect.token))
        m_hasTokenOffers = true;
    else if (effect.kind != LockEffect::Kind::Check)
        m_hasOtherOffers = isCounterOrDocument(traceBytes(effect.token));
}

void DataCollision::noteString(std::string_view value, bool hasTtl)
{
    m_isNumber = isNumberOffer(value);
    m_isPermanent = !hasTtl;
    m_isZero = value == "0";
    m_isData = isCounterOrDocument(traceBytes(value)) || (m_isIncremented && value == "1");
    m_storedType = !m_isData && looksLikeLockToken(value) ? std::nullopt : std::optional(KeyType::String);
}

void DataCollision::noteEffect(const LockEffect& effect, bool hasAcquired)
{
    using enum LockEffect::Kind;
    m_isIncremented = m_isIncremented || effect.verb == MonitorVerb::Increase;
    m_isDecremented = m_isDecremented || effect.verb == MonitorVerb::Decrease;
    const bool isOffer
        = effect.kind == Attempt || effect.kind == Grant || (effect.kind == Check && effect.asksToAcquire);
    if (isOffer)
        noteOffer(effect);
    if (effect.kind == Overwrite && effect.type == KeyType::String)
        noteString(effect.token, effect.expiresUs != traceNever || effect.ttlRule == LockEffect::TtlRule::Never);
    else if ((isOffer && hasAcquired) || effect.kind == Delete || effect.kind == Release)
        noteReading(nullptr);
}

void DataCollision::noteReading(const KeySample* sample)
{
    m_isData = false;
    m_storedType.reset();
    if (!sample)
        return;
    if (sample->type == KeyType::String)
        return noteString(traceView(sample->value), sample->ttlMs >= 0);
    // The lock of another library is no data.
    const auto namesThread = [sample](const KeyElement& element) {
        return TokenFacts::of(traceView(element.name), sample->type).owner != 0;
    };
    if (std::ranges::none_of(sample->elements, namesThread))
        m_storedType = sample->type;
}

/// Whether no attempt can have written the stored value, whatever the tokens look like.
bool DataCollision::differsFromAllOffers() const
{
    // Where the TTL does not tell them apart, a flag may be the first value of a lock that counts.
    if (!m_isPermanent || m_areOffersTimed != true)
        return m_isNumber && m_areOffersTimed.has_value() && !m_hasFlagOffers && !m_hasDigitOffers;

    const bool mayBeReleasedFlag = m_isZero && m_hasFlagOffers;
    const bool mayBeOffered = m_isNumber ? m_hasNumberOffers && !m_isIncremented : m_hasDocumentOffers;
    return !mayBeReleasedFlag && !mayBeOffered;
}

bool DataCollision::isEvident() const
{
    if (!m_storedType)
        return false;
    // Some commands, such as a count of members, fit every type except strings.
    const bool hasOtherType = m_offeredType && m_offeredType != m_storedType
        && (m_offeredType != KeyType::Other || m_storedType == KeyType::String);
    // The readers of some read-write locks count themselves in the key to which a writer writes its token.
    const bool countsReaders = m_storedType == KeyType::String && m_isIncremented && m_isDecremented;
    const bool isForeignValue = (m_hasTokenOffers && !m_hasOtherOffers) || differsFromAllOffers();
    return !countsReaders && (hasOtherType || (m_isData && isForeignValue));
}

} // namespace lockscope
