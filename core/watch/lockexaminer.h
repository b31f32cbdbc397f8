// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/familyregistry.h"
#include "families/model/lockholders.h"
#include "watch/scanning/keyreading.h"

namespace lockscope {

/// When a lease ends by the local clock, as one reading measured it.
struct LeaseEnd {
    SteadyTime at = noDeadline;
    SteadyTime pokeAt = noDeadline; ///< when the first of several holders may drop out; else `at`
    std::chrono::microseconds uncertainty { 0 }; ///< ±
};
[[nodiscard]] LeaseEnd leaseEndOf(const KeyReading& reading, const LeaseTimes& times);

/// Whether the value was read, and is short enough for a token.
[[nodiscard]] inline bool isTokenKnown(const KeyReading& reading)
{
    return reading.hasValue && reading.sample.value.size() <= maximumTokenBytes;
}

/// A reading with what its family makes of it.
struct LockLook {
    const KeyReading& reading;
    const ChangeHints& hints;
    FamilyMatch match;
    LockReading lock;
    LeaseEnd deadline;
};

/// Tells whose lock a reading shows, and who holds it. No state but what it was told of the server; one thread.
class LockExaminer {
public:
    /// `registry` outlives it; `families`: only these, none: all; `namedKeys`: those that the operator named exactly.
    explicit LockExaminer(const FamilyRegistry& registry, QList<FamilyId> families = {}, QByteArrayList namedKeys = {});

    void setServed(const FamilySet& families) { m_served = families; }
    void setRegistry(const FamilyRegistry& registry) { m_registry = &registry; }
    /// Completes a look at a key that is there, of a lock that is known already or not (null). False: it is no lock, or
    /// nobody holds it.
    [[nodiscard]] bool examine(LockLook& look, const LockRecord* known) const;
    /// Completes a look at a key that is a lock because somebody said so, whatever it holds.
    void examineMarked(LockLook& look) const;
    /// Completes a look at a key that the operator has marked, with its members as the holders. Returns false and
    /// changes nothing unless FamilyRegistry::recogniseMarked() matches.
    [[nodiscard]] bool examineMembers(LockLook& look) const;
    /// `known`: its habits count as evidence.
    [[nodiscard]] FamilyMatch recognise(const KeyReading& reading, const LockRecord* known) const;
    /// The same for a key that is not known, and also if it lacks only a TTL.
    [[nodiscard]] FamilyMatch recogniseNew(const KeyReading& reading) const;
    /// What a key would be if the operator had named it.
    [[nodiscard]] FamilyMatch recogniseAsNamed(const KeyReading& reading) const;
    /// Completes a look with this match. False: nobody holds the key.
    [[nodiscard]] bool examineAs(LockLook& look, const FamilyMatch& match) const;
    [[nodiscard]] bool isNamed(QByteArrayView key) const;
    [[nodiscard]] bool wants(FamilyId family) const { return m_families.isEmpty() || m_families.contains(family); }

private:
    [[nodiscard]] LockReading readAs(FamilyId family, const KeyReading& reading) const;
    [[nodiscard]] bool isStill(LockLook& look, const LockRecord& known) const;

    const FamilyRegistry* m_registry;
    const QList<FamilyId> m_families;
    FamilySet m_served;
    const QByteArrayList m_namedKeys;
};

} // namespace lockscope
