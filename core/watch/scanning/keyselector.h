// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/declared/nameindex.h"
#include "redis/notouch.h"
#include "watch/scanning/keysampler.h"
#include "watch/scanning/typeprobe.h"
#include "watch/state/locktracker.h"
#include "watch/state/readscreen.h"

#include <QSet>

namespace lockscope {

/// Chooses the keys of one database that are worth reading. Keys whose names suggest a lock are always read; the others
/// are sampled, and screened first where a read would change the eviction order. Engine thread.
class KeySelector final : public ReadScreen {
public:
    /// Databases of up to this many keys are not sampled.
    static constexpr quint64 smallDatabase = 20'000;
    /// Receives skipped keys that have to be read after all.
    using LateKeys = UniqueFunction<void(const std::vector<QByteArray>&)>;

    /// What the owner already knows about keys.
    struct Knowledge {
        UniqueFunction<const FamilyRegistry&()> registry;
        UniqueFunction<bool(QByteArrayView)> isMarked;
        UniqueFunction<bool(QByteArrayView)> isLock;
        UniqueFunction<KeyType(QByteArrayView)> typeOf; ///< of a lock
    };

    /// `isExplicit`: the operator named the keys, so all are read.
    KeySelector(Knowledge known, bool isExplicit, LateKeys onLateKeys);
    /// `tracker` outlives it.
    KeySelector(LockTracker& tracker, bool isExplicit, LateKeys onLateKeys);

    /// What a read on the master does to eviction, and whether that counts reads instead of timing them (LFU).
    void setReadEffect(ReadEffect effect, bool countsReads);
    [[nodiscard]] ReadEffect readEffect() const { return m_effect; }

    /// `keysExpected`: DBSIZE, or 0 if unknown. `isDeep`: nothing is sampled. `isFresh`: see KeySampler::beginScan().
    void beginScan(quint64 keysExpected, bool isDeep, bool isFresh);
    /// Whether to read a key that the scan returned. `excluded`: a type that the key is known not to have.
    [[nodiscard]] bool selects(QByteArrayView key, std::optional<KeyType> excluded = {});
    /// A declared key pattern that matches many keys, with the type of its library's locks; null if there is none.
    /// Matching keys of other types are sampled like any other key.
    [[nodiscard]] const TypeFilter* typeFilter() const;
    /// Whether every scan reads this key: it is a known lock, is marked, or has a name that suggests a lock.
    [[nodiscard]] bool isAlwaysRead(QByteArrayView key);
    /// The skipped keys of small groups; see KeySampler::takeSmallGroups().
    [[nodiscard]] std::vector<QByteArray> takeSmallGroups();
    /// See KeySampler::beginRescan().
    [[nodiscard]] bool beginRescan();
    [[nodiscard]] KeySampler& sampler() { return m_sampler; }

    [[nodiscard]] bool screens(QByteArrayView key, const ChangeHints& hints) override;
    [[nodiscard]] bool admits(QByteArrayView key, const KeyKind& kind, qint64 ttlMs, const ChangeHints& hints) override;
    void noteRead(QByteArrayView key, const ChangeHints& hints) override;

private:
    enum class Hint : quint8 {
        None,
        Form, ///< a library uses such names, but so do caches: a bare hash, for example
        Strong,
        Crowded, ///< only the crowded pattern suggests a lock, which is strong for keys of that pattern's type
    };
    struct TypedPattern {
        TypeFilter filter;
        quint32 matches = 0; ///< in this scan, while no pattern is crowded
    };
    void countPatterns(QByteArrayView key);
    [[nodiscard]] Hint nameHintOf(QByteArrayView key);
    [[nodiscard]] Hint hintOf(QByteArrayView key);
    void indexFamilies();

    Knowledge m_known;
    const bool m_isExplicit;
    LateKeys m_onLateKeys;
    KeySampler m_sampler;
    QSet<size_t> m_caughtUp; ///< hashes of the locks that only a dropped change has revealed
    const FamilyRegistry* m_indexed = nullptr; ///< whose key patterns `m_patterns` has
    NameIndex m_patterns; ///< its owners are Form, Strong, and from Crowded on, the entries of `m_typed`
    std::vector<TypedPattern> m_typed;
    std::optional<size_t> m_crowded; ///< in `m_typed`
    quint64 m_crowdedKeys = 0; ///< in this scan
    quint64 m_crowdedOfOtherType = 0;
    bool m_hasCatchAll = false; ///< a family of the user's matches every name
    ReadEffect m_effect = ReadEffect::None;
    quint64 m_unsampled = 0; ///< how many more keys of this scan are read without sampling
    bool m_countsReads = false;
    bool m_isSampling = false;
    bool m_isDeep = false;
    bool m_isRescan = false;
};

} // namespace lockscope
