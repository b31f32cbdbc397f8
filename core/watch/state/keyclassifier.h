// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/names/keymarks.h"
#include "watch/lockexaminer.h"
#include "watch/scanning/keycounter.h"
#include "watch/scanning/possiblesample.h"
#include "watch/state/behaviourevidence.h"
#include "watch/state/lockstore.h"
#include "watch/state/releasecycles.h"
#include "watch/state/similarkeys.h"
#include "watch/state/storewalk.h"

#include <functional>
#include <memory>

namespace lockscope {

class HoldHistory;

/// Decides which keys of one database belong in the table: by their family, the operator's marks, similar keys and
/// their behavior. Counts the possible locks. No I/O; one thread.
class KeyClassifier {
public:
    struct Options {
        bool possible = false; ///< possible locks belong in the table too
        bool explicitMatch = false; ///< the operator's patterns have selected all keys that are read
        QList<FamilyId> families {}; ///< only these; empty: all
        bool observesRenewals = true; ///< false for a single scan
        KeyMarks marks {};
        const FamilyRegistry* registry = &FamilyRegistry::instance(); ///< outlives the classifier
        QByteArray namedKey {}; ///< see WatchOptions
        std::shared_ptr<HoldHistory> holds {}; ///< keeps the keys that were used as locks; null: the classifier's own
        bool samplesAllPossible = false; ///< see WatchOptions
        QByteArrayList exactMatches {}; ///< the keys of the patterns that have no wildcard
    };
    using KnownTest = std::function<bool(const QByteArray& key)>;
    using SlotTest = std::function<bool(const LockStore::Slot&)>;

    /// `isKnown`: whether a key is in the table.
    KeyClassifier(Options options, KnownTest isKnown);
    ~KeyClassifier();
    Q_DISABLE_COPY_MOVE(KeyClassifier)

    void setDatabase(qint32 database) { m_database = database; }
    void setRegistry(const FamilyRegistry& registry);
    void setServed(const FamilySet& families);
    void setMarks(const KeyMarks& marks) { m_options.marks = marks; }
    /// As in KeyCrowds.
    void setReadsScreened(bool areScreened) { m_possibleSample.setReadsScreened(areScreened); }
    /// Sets Options::samplesAllPossible. Returns true if the keys have to be classified again for that.
    bool sampleAllPossible(bool all) { return m_possibleSample.keepCrowds(all); }

    [[nodiscard]] const FamilyRegistry& registry() const { return *m_options.registry; }
    [[nodiscard]] const LockExaminer& examiner() const { return m_examiner; }
    [[nodiscard]] bool wantsAllFamilies() const { return m_options.families.isEmpty(); }
    /// The family as which a key that is not known could be listed or counted; None if there is none.
    [[nodiscard]] FamilyId familyOf(const KeyReading& reading) const;
    /// Whether the key is read because of a pattern with a wildcard.
    [[nodiscard]] bool isSelectedByPattern(QByteArrayView key) const;
    /// Whether the operator has marked this key, Lockscope has acquired it, or clients have used it as a lock.
    [[nodiscard]] bool isMarked(QByteArrayView key) const;
    [[nodiscard]] bool isMarkedAsData(QByteArrayView key) const;

    /// Call for every reading of a value, before classify(). `known` may be null. True if the key's renewals
    /// have just become evidence, so that a known key has to be classified again.
    bool observeRenewal(const KeyReading& reading, const LockRecord* known);
    /// Call for every notification or invalidation.
    void observeChange(QByteArrayView key, KeyVerb verb, SteadyTime now);
    /// Call for every reading that found no key.
    void observeMissing(const KeyReading& reading);
    /// Whether further holds could show that this possible lock is a lock.
    [[nodiscard]] bool mayProveLock(QByteArrayView key) const { return m_cycles.isFollowed(key); }
    /// Completes `look`. False: the key does not belong in the table, or not yet.
    [[nodiscard]] bool classify(LockLook& look, const LockRecord* known);
    /// Whether the latest reading revealed a lock that already existed.
    [[nodiscard]] bool isNewlyEvident() const { return m_isNewlyEvident; }

    /// Without the keys that only their values suggest, which are no reason to read or scan more often.
    [[nodiscard]] const KeyCounter& possible() const { return m_possible; }
    /// Of all possible locks.
    [[nodiscard]] quint64 possibleCount() const;
    void countPossible(const QByteArray& key, Verdict verdict);
    /// The scan has seen a key that need not be read again.
    void confirmPossible(QByteArrayView key);
    void forgetPossible(QByteArrayView key);
    [[nodiscard]] QList<PossibleLock> possibleSample() const;
    /// The keys that match an explicit pattern, and are neither locks nor possible locks.
    [[nodiscard]] KeyCounter& nonLocks() { return m_nonLocks; }
    [[nodiscard]] const KeyCounter& nonLocks() const { return m_nonLocks; }
    void countNonLock(const QByteArray& key);

    /// Keys whose verdict depends on similar keys. Classify them again once a scan has seen all keys.
    [[nodiscard]] std::vector<QByteArray> takePostponed();

    /// Restarts both of the following searches.
    void beginScan();
    /// One step of the search for takeKeysWithSharedTokens(). Returns whether it was the last one.
    bool matchSharedTokens(LockStore& store);
    /// Possible locks that contain the token of a lock in `store`. They have to be read again. Completes the search.
    [[nodiscard]] std::vector<QByteArray> takeKeysWithSharedTokens(LockStore& store);
    /// One step of correcting the family of own locks whose shared tokens reveal their library. Returns whether it was
    /// the last one.
    bool findRegistries(LockStore& store, const SlotTest& isOwn);
    /// Also completes findRegistries().
    void endScan(LockStore& store, const SlotTest& isOwn);

private:
    class RegistrySearch;
    /// What a pattern adds to a key that is no lock by itself.
    enum class Selection : quint8 {
        None,
        Counted, ///< a possible lock whose value looks like data
        Listed, ///< a possible lock that belongs in the table
    };

    [[nodiscard]] std::optional<KeyMark> markOf(const KeySample& sample) const;
    [[nodiscard]] bool weighScript(LockLook& look, bool isRecognised) const;
    [[nodiscard]] Selection weighSelection(LockLook& look, bool isRecognised) const;
    [[nodiscard]] bool admit(LockLook& look, bool isListedAsPossible);
    [[nodiscard]] bool weighLoneValue(LockLook& look) const;
    [[nodiscard]] bool admitByValue(LockLook& look);
    [[nodiscard]] bool waitsForScan(const LockLook& look) const;
    [[nodiscard]] bool askCompany(LockLook& look);
    [[nodiscard]] bool weighUse(LockLook& look, bool isRecognised, bool isSelected);
    [[nodiscard]] bool weighBehaviour(LockLook& look, bool isRecognised);
    void nameRegistry(LockLook& look) const;

    Options m_options;
    const KnownTest m_isKnown;
    LockExaminer m_examiner;
    const std::shared_ptr<HoldHistory> m_holds;
    FamilySet m_served;
    qint32 m_database = 0;
    SimilarKeys m_similar;
    BehaviourEvidence m_behaviour;
    ReleaseCycles m_cycles;
    StoreWalk m_tokenWalk;
    std::vector<QByteArray> m_keysWithSharedTokens; // that m_tokenWalk has found
    QSet<size_t> m_registries; // of Spring Integration
    std::unique_ptr<RegistrySearch> m_registrySearch; // null unless it has begun in this scan
    KeyCounter m_possible;
    KeyCounter m_nonLocks;
    PossibleSample m_possibleSample;
    bool m_isCompanyKnown = false; // a scan has seen all keys
    bool m_isNewlyEvident = false;
};

} // namespace lockscope
