// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"
#include "families/declared/familydeclaration.h"
#include "families/declared/nameindex.h"
#include "locks/names/keymarks.h"

#include <array>
#include <memory>
#include <vector>

namespace lockscope {

/// Of FamilyRegistry::recogniseWithLostTtl(); below that of every other rule.
inline constexpr float lostTtlConfidence = 0.1F;

class DeclaredFamily;

/// Families by id.
using FamilySet = NameIndex::Owners;
/// In a set of served families, the bit of FamilyId::None says that the server has cached redis-py's release script.
inline constexpr size_t redisPyReleaseBit = size_t(FamilyId::None);

struct FamilyMatch {
    FamilyId id = FamilyId::None; ///< None: no lock, or nobody knows
    Recognition recognition;
    Verdict own = Verdict::None; ///< without what the operator said of the key's name; None without a match
    bool isMarked = false; ///< the operator has marked the key as a lock
    bool isOnlyByValue = false; ///< a possible lock whose name and TTL say nothing for a lock
};

struct GroupMatch {
    const GroupDeclaration* group = nullptr; ///< lives as long as the registry; null: none
    qsizetype key = 0; ///< index of the pattern that matched
};

struct FamilyFingerprint {
    FamilyId family = FamilyId::None;
    ScriptFingerprint fingerprint;
};

/// A list of all families: the built-in ones, most specific first, and those that a families file declares. Immutable
/// and thread-safe; a changed file makes a new one. An id is never given to another name: a family that is declared no
/// longer keeps its name and its recipe, for the records that still speak of it, and is not asked any more.
class FamilyRegistry {
public:
    /// Another list of families, for tests.
    explicit FamilyRegistry(std::vector<std::unique_ptr<LockFamily>> families);

    [[nodiscard]] static const FamilyRegistry& builtIn();
    /// The newest that was installed, else builtIn(). Stays until the end of the process, also when a newer one comes.
    [[nodiscard]] static const FamilyRegistry& instance();
    /// From now on this is instance(). It must come from instance().withDeclared(), and from one thread. What is only
    /// tried, as for a preview, is never installed.
    static void install(std::shared_ptr<const FamilyRegistry> registry);
    /// This one with these declarations instead of those that it has. Errors: Usage, where the ids do not suffice.
    [[nodiscard]] Result<std::shared_ptr<const FamilyRegistry>> withDeclared(
        const std::vector<FamilyDeclaration>& declarations, const QList<OwnerPattern>& owners,
        const std::vector<GroupDeclaration>& groups = {}) const;
    /// A copy for the operations of one deployment, which also knows that deployment's marks. Never installed.
    [[nodiscard]] std::shared_ptr<const FamilyRegistry> withMarks(const KeyMarks& marks) const;
    /// Empty unless this registry comes from withMarks().
    [[nodiscard]] const KeyMarks& marks() const { return m_marks; }
    /// The match for a marked set or sorted set, whose members are its holders. No value for any other key, or if
    /// `unmarked`, the result of recognise(), identifies the key's library.
    [[nodiscard]] std::optional<FamilyMatch> recogniseMarked(
        const KeySample& sample, const FamilyMatch& unmarked) const;

    /// The best match, or FamilyId::None. Families whose scripts the server knows (`served`) are believed more easily.
    [[nodiscard]] FamilyMatch recognise(const KeySample& sample, const FamilySet& served = {}) const;
    /// A key beside this one that says what it is: whether a number counts something, whether a queue of waiters is all
    /// that is left of a lock. Whoever can asks whether it is there (KeySample::hasTellingKey). Empty: none, as of
    /// most.
    [[nodiscard]] QByteArray tellingKey(const KeySample& sample) const;
    /// Whether some family says that this key is one of its own and no lock.
    [[nodiscard]] bool isAuxiliary(QByteArrayView key, KeyType type) const;
    /// For a key that recognise() rejects: a possible lock if it would be a lock with a TTL. A client that crashes
    /// between SETNX and EXPIRE leaves such a key.
    [[nodiscard]] FamilyMatch recogniseWithLostTtl(const KeySample& sample, const FamilySet& served = {}) const;
    /// For a key that is no lock by itself: a match if it has redis-py's random token under a name that does not
    /// suggest data, and the server has cached the release script. The match is only a possible lock.
    [[nodiscard]] std::optional<FamilyMatch> recogniseByScript(const KeySample& sample, const FamilySet& served) const;
    /// What a key that was recognised as this family's says, with the number of all holders where only some were read.
    [[nodiscard]] LockReading read(FamilyId id, const KeySample& sample) const;
    /// The queue that may be left of a lock which is gone; empty: of none such a thing is left.
    [[nodiscard]] QByteArray queueLeftBy(const QByteArray& lock) const;
    /// LockFamily::lockKeyOf() of the first family that knows this name; empty if none does.
    [[nodiscard]] QByteArray lockKeyOf(const QByteArray& name) const;
    /// What the token of a lock of this family tells: the operator's patterns first, then the family itself. Each name
    /// once. None: nothing.
    [[nodiscard]] QList<OwnerHint> ownerHints(FamilyId id, const QByteArray& token) const;
    /// The fallback for an id that this registry does not know; id must not be None.
    [[nodiscard]] const LockFamily& family(FamilyId id) const;
    [[nodiscard]] QLatin1StringView name(FamilyId id) const; ///< empty for None
    [[nodiscard]] FamilyId byName(const QByteArray& name) const; ///< None if unknown, or declared no longer
    /// Whether a families file may not declare this name: it is that of a built-in family which is no declaration.
    [[nodiscard]] bool isReserved(const QByteArray& name) const;
    [[nodiscard]] QList<QByteArray> names() const; ///< built-in ones, then declared ones
    [[nodiscard]] std::vector<FamilyId> ids() const; ///< in the order of names()
    /// The scripts of all families.
    [[nodiscard]] QList<FamilyFingerprint> fingerprints() const;

    /// Those that are declared now, in the order of the file.
    [[nodiscard]] const QList<FamilyId>& declaredIds() const { return m_declaredIds; }
    /// Null for a built-in family, and for one that is declared no longer.
    [[nodiscard]] const DeclaredFamily* declared(FamilyId id) const;
    /// The role of all locks of a family that a file describes; no value if the file states none.
    [[nodiscard]] std::optional<LockRole> roleOf(FamilyId id) const;
    /// In the order of the file.
    [[nodiscard]] const std::vector<GroupDeclaration>& groups() const { return *m_groups; }
    /// Of several groups that match, the one whose pattern has the most literal bytes, and then the first.
    [[nodiscard]] GroupMatch groupOf(QByteArrayView key) const;
    /// Whether `role = none` applies to this key name. For a family, only patterns with literal bytes count.
    [[nodiscard]] bool isDeclaredAsData(QByteArrayView key) const;
    /// Whether a group declares this key a lock, and no family claims it as a part of another lock.
    [[nodiscard]] bool isDeclaredAsLock(QByteArrayView key, KeyType type) const;
    /// Whether a key of this name may be a lock of a declared family or group.
    [[nodiscard]] bool isDeclaredName(QByteArrayView key) const;
    /// Whether a shipped family names such keys and accepts tokens longer than maximumShapeBytes.
    [[nodiscard]] bool acceptsLongToken(QByteArrayView key) const { return m_longTokenNames.ownersOf(key).any(); }

private:
    FamilyRegistry();
    FamilyRegistry(const FamilyRegistry& other) = default;
    void indexByType();
    void indexNames();
    [[nodiscard]] FamilyMatch recogniseInGroup(const KeySample& sample, const FamilySet& served) const;
    [[nodiscard]] FamilyMatch bestMatch(const KeySample& sample, const FamilySet& served) const;
    [[nodiscard]] FamilyMatch recogniseBuiltIn(const KeySample& sample, const FamilySet& served) const;
    [[nodiscard]] FamilyMatch recogniseDeclared(const KeySample& sample, const FamilySet& served) const;

    std::vector<std::shared_ptr<const LockFamily>> m_families; // FamilyId is the index + 1
    size_t m_builtIn = 0; // how many of them come first
    // Of these the last, which are declarations as well: the operator's of the same name stands in the place of one.
    std::vector<std::shared_ptr<const LockFamily>> m_shipped;
    std::vector<const DeclaredFamily*> m_declared; // of these those that are declared now
    QList<FamilyId> m_declaredIds; // theirs
    QList<OwnerPattern> m_owners;
    KeyMarks m_marks;
    std::shared_ptr<const std::vector<GroupDeclaration>> m_groups = std::make_shared<std::vector<GroupDeclaration>>();
    NameIndex m_groupNames; // by their place in m_groups
    std::vector<std::optional<LockRole>> m_roles; // parallel to m_families
    // Indices of the built-in families but the fallback: by KeyType, and those of strings by the value's size.
    std::array<std::vector<quint8>, 6> m_byType;
    std::array<std::vector<quint8>, 66> m_bySize; // the last: all larger ones
    NameIndex m_names; // of the built-in families that are declarations, by their index; all others are of every name
    NameIndex m_longTokenNames; // of the shipped families that accept long tokens
    NameIndex m_declaredNames; // by their place in m_declared
    std::vector<const LockFamily*> m_withAuxiliaries; // those of m_families that are asked whether a key is one
};

} // namespace lockscope
