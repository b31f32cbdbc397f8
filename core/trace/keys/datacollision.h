// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/keysample.h"
#include "trace/effects/lockeffect.h"

#include <optional>

namespace lockscope {

/// Compares what a key stores with what its clients write to acquire it. It keeps no values. No I/O. Not thread-safe.
class DataCollision {
public:
    /// `hasAcquired`: the effect made its client the key's holder.
    void noteEffect(const LockEffect& effect, bool hasAcquired);
    /// `sample`: null if the key does not exist.
    void noteReading(const KeySample* sample);

    /// Whether the key stores another type than its clients write, or a counter or document that none of them can have
    /// written.
    [[nodiscard]] bool isEvident() const;
    /// See TracedLock::areTimesOffered.
    [[nodiscard]] std::optional<bool> areTimesOffered() const { return m_areTimesOffered; }
    /// Whether the stored value could be data, whatever the clients offer.
    [[nodiscard]] bool hasDataValue() const { return m_isData || (m_storedType && m_storedType != KeyType::String); }

private:
    void noteOffer(const LockEffect& effect);
    void noteString(std::string_view value, bool hasTtl);
    [[nodiscard]] bool differsFromAllOffers() const;

    std::optional<KeyType> m_offeredType;
    std::optional<bool> m_areTimesOffered;
    std::optional<KeyType> m_storedType; // empty if the key is free, unknown or evidently a lock
    std::optional<bool> m_areOffersTimed; // each attempt has set a TTL; empty before the first
    bool m_hasFlagOffers = false;
    bool m_hasDigitOffers = false; // including times and long random numbers
    bool m_hasNumberOffers = false; // that could be counters
    bool m_hasDocumentOffers = false;
    bool m_isNumber = false; // of the stored string
    bool m_isZero = false;
    bool m_isPermanent = false; // it has no TTL
    bool m_isData = false; // the stored string is a counter or a document
    bool m_hasTokenOffers = false;
    bool m_hasOtherOffers = false;
    bool m_isIncremented = false;
    bool m_isDecremented = false;
};

} // namespace lockscope
