// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/holderstorage.h"
#include "families/model/lockact.h"
#include "families/model/releasetransaction.h"
#include "locks/keysample.h"
#include "locks/lockrecord.h"

#include <QList>

#include <optional>
#include <vector>

namespace lockscope {

struct OwnLockRule;

struct Recognition {
    float confidence = 0; ///< 0: not of this family; from 0.9 on the shape alone is conclusive
    const char* rule = ""; ///< which rule matched, for the evidence line; translatable, context lockscope::Rules
    const char* doubt = ""; ///< what speaks against a lock; translatable, context lockscope::Doubts
    bool byCompany = false; ///< only true if no others with such names live for longer than locks
    float own = -1; ///< KeySample::explicitMatch: the confidence without what the operator said; -1: the same
    bool isWeak = false; ///< with `byCompany`: only true while very few keys have such a name

    [[nodiscard]] float ownConfidence() const { return own < 0 ? confidence : own; }
};

/// How long the values of strings are that a family is asked about, in bytes.
struct ValueSizes {
    qsizetype shortest = 0;
    qsizetype longest = maximumTokenBytes;
};

/// What a key of a family says: who holds the lock, and how.
struct LockReading {
    LockMode mode = LockMode::Exclusive;
    /// The live ones; the first is the one that the table shows. Empty where the family stores none (a plain counting
    /// semaphore) or nobody holds it at this moment (then `held` tells which).
    std::vector<LockHolder> holders {};
    bool held = true; ///< false: the key is there, but nobody has the lock
    std::optional<qint64> freePermits {}; ///< semaphores that store it
    qint64 sinceMs = 0; ///< when it was taken, by what the key stores, ms since the epoch; 0: not stored
    quint64 holderCount = 0; ///< where there are more than `holders`, which were read; else 0
    bool hasMixedAges = false; ///< LockExtras::hasMixedAges
};

/// Something that a token tells of its holder.
struct OwnerHint {
    QByteArray name; ///< `host`, `pid`, `thread`, `created_at`, `uuid`…: the fields of `owner` in JSON
    QString value;
    const char* rule = ""; ///< which rule decoded it
};

/// A key beside the lock that belongs to it.
struct AuxiliaryKey {
    QByteArray key;
    const char* role = ""; ///< `waiter queue`, `fencing counter`…; translatable, context lockscope::Roles
};

/// Where it can be seen who waits for a lock.
struct WaiterSource {
    enum class Kind : quint8 {
        None, ///< nowhere: `reason` says why
        List, ///< exact and in order: LLEN, LRANGE of `name`
        SortedSet, ///< exact and in order: ZCARD, ZRANGE of `name`
        Channel, ///< PUBSUB NUMSUB (and SHARDNUMSUB) of `name`: counts client programs, not their threads
    };
    Kind kind = Kind::None;
    QByteArray name;
    const char* reason = ""; ///< translatable, context lockscope::Waiters
    /// List and SortedSet: where those are subscribed who stand in no queue, to be counted besides; empty: nowhere.
    QByteArray channel {};
    /// List: the sorted set with the time at which each waiter loses its place, in ms since the epoch; empty: none.
    QByteArray deadlines {};
};

/// Where a library stores the name of the job that a lock protects. All empty: nowhere.
struct JobSource {
    QString name {}; ///< the lock's own key contains the name, so nothing has to be read
    QByteArray key {};
    KeyType type = KeyType::Hash; ///< Hash: `field` is a field. String: `field` is a member of a JSON object.
    QByteArray field {};
    QByteArray startField {}; ///< Hash: the field with the start of the current run, in ms since the epoch
};

/// What a notification says of a lock of a family, before anything is read.
enum class EventMeaning : quint8 {
    Nothing, ///< no change of holder or lease
    Acquired, ///< possibly: a holder came, or came once more (reentrancy)
    Extended, ///< the lease was set anew
    Released, ///< possibly: a holder left
};

/// A script that this library sends, by the SHA1 of its text: found in the server's script cache it proves that the
/// library has been here.
struct ScriptFingerprint {
    const char* sha1 = ""; ///< 40 lower-case hexadecimal digits
    const char* script = ""; ///< `acquire`, `release`…
    const char* version = ""; ///< library and version that it was taken from
};

/// What a release script does, where other code can do the same without it.
enum class ReleaseKind : quint8 {
    OwnProtocol, ///< only the script knows
    CompareAndDelete, ///< compareAndDeleteScript() without additions
    SharedForm, ///< sharedFormReleaseScript()
};

/// What a force-release has to do for a family: one atomic script. KEYS as releaseKeys() gives them, ARGV[1] the
/// expected token, ARGV[2] "1" for any token, ARGV[3…] as releaseArguments() gives them. It answers a flat array:
/// ["released", token] | ["gone"] | ["changed", token] | ["type", TYPE] | ["counts", value].
struct ReleaseRecipe {
    QByteArray luaSource;
    const char* explanation = ""; ///< what happens, for the dialog; translatable, context lockscope::Recipes
    ReleaseKind kind = ReleaseKind::OwnProtocol;
};

/// For the table of families in the documentation. English; Markdown in one line each.
struct FamilyFacts {
    const char* libraries = ""; ///< `redsync (Go)`
    const char* keys = ""; ///< what it leaves in Redis
    const char* token = ""; ///< what the token is, and what it tells
    const char* renewal = ""; ///< lease and renewal habits
    const char* afterwards = ""; ///< what a holder does that was force-released
    /// What a release sets off beyond that, and `gentler` spares: to be said before it. Empty: nothing. Translatable,
    /// context lockscope::Afterwards.
    const char* danger = "";
    std::optional<LockAct> gentler {}; ///< only with `danger`
};

/// One lock library: how to recognise what it leaves in Redis, and how to end it as the library would. Stateless, no
/// I/O, thread-safe.
class LockFamily {
public:
    virtual ~LockFamily() = default;
    [[nodiscard]] virtual QLatin1StringView name() const = 0; ///< `plain`: the JSON field `family`
    [[nodiscard]] virtual FamilyFacts facts() const = 0;
    /// The only type of keys that it has to be asked about; nothing: all. Never changes.
    [[nodiscard]] virtual std::optional<KeyType> keyType() const { return {}; }
    /// Of strings: the only ones that it has to be asked about. Never changes.
    [[nodiscard]] virtual ValueSizes valueSizes() const { return {}; }
    /// Is called for each key whose holder is new, of keyType() or any: then it looks at the type first.
    [[nodiscard]] virtual Recognition recognise(const KeySample& sample) const = 0;
    /// `sample` may have no elements even if its size is not 0, because the reads are not atomic. By default the value
    /// is the token of one exclusive holder.
    [[nodiscard]] virtual LockReading read(const KeySample& sample) const;
    /// By default what the token's shape alone tells.
    [[nodiscard]] virtual QList<OwnerHint> ownerHints(const QByteArray& token) const;
    /// Whether this key belongs to the family and is no lock itself; false by default. Decided by name and type alone.
    [[nodiscard]] virtual bool isAuxiliary(QByteArrayView key, KeyType type) const;
    /// False: isAuxiliary() is false of every key. Never changes.
    [[nodiscard]] virtual bool hasAuxiliaries() const { return true; }
    /// None by default.
    [[nodiscard]] virtual QList<AuxiliaryKey> auxiliaryKeys(const QByteArray& key) const;
    /// By default nowhere, because waiters ask again and again and store nothing.
    [[nodiscard]] virtual WaiterSource waiters(const QByteArray& key) const;
    /// `sample` was recognised. Nowhere by default.
    [[nodiscard]] virtual JobSource jobSource(const KeySample& /*sample*/) const { return {}; }
    /// The prefix of the keys in which the job that holds this lock can be looked up; no value if it cannot be.
    [[nodiscard]] virtual std::optional<QByteArray> jobStorePrefix(const QByteArray& /*key*/) const { return {}; }
    /// All keys that store copies of this one lock, including `key`, the preferred one first. Empty by default.
    [[nodiscard]] virtual QList<QByteArray> parts(const QByteArray& /*key*/) const { return {}; }
    /// Whether locks with the same holder and expiry time may be the parts of a multi-lock.
    [[nodiscard]] virtual bool formsMultiLocks() const { return false; }
    /// Whether each of its keys is a semaphore, even while no permit is held.
    [[nodiscard]] virtual bool isSemaphore() const { return false; }
    /// The key in which the next holder appears after a release of `key`.
    [[nodiscard]] virtual QByteArray nextHolderKey(const QByteArray& key) const { return key; }
    /// The key of the lock that the library's logs call `name`, if that is another key. Empty by default.
    [[nodiscard]] virtual QByteArray lockKeyOf(const QByteArray& /*name*/) const { return {}; }
    /// Whether the key also stores application data, so that an access to it need not concern the lock.
    [[nodiscard]] virtual bool storesOtherData() const { return false; }
    /// Whether a lock of this family may consist of several keys that contain this token. False by default.
    [[nodiscard]] virtual bool spansKeys(QByteArrayView token) const;
    /// Whether successive holders all write this token, so that comparing it cannot tell them apart. By default, true
    /// for flags and status words, such as `1` and `locked`.
    [[nodiscard]] virtual bool isSharedToken(QByteArrayView token) const;
    /// Whether a client writes the same token for each of its holds, although the token looks random.
    [[nodiscard]] virtual bool reusesToken() const { return false; }
    /// Whether every acquisition creates the key, and does not store a string from a script. Neither scripts nor
    /// background saves can then inflate the idle time.
    [[nodiscard]] virtual bool createsFreshKey() const;
    /// The key whose holders exclude the holders of `key`, such as the writer's key for readers; empty by default.
    [[nodiscard]] virtual QByteArray excludingKey(const QByteArray& key) const;
    /// The key whose TTL is the lease of this holder alone, if the lock's own key does not store it; empty by default.
    [[nodiscard]] virtual QByteArray holderLeaseKey(const QByteArray& /*key*/, const QByteArray& /*token*/) const
    {
        return {};
    }
    /// The counter of fencing tokens beside this lock; empty by default.
    [[nodiscard]] virtual QByteArray fencingCounter(const QByteArray& key) const;
    /// By the keyspace event's name (`set`, `hincrby`…). By default that of a string key.
    [[nodiscard]] virtual EventMeaning meaningOf(QByteArrayView event) const;
    /// None by default.
    [[nodiscard]] virtual QList<ScriptFingerprint> fingerprints() const;

    /// By default compare-and-delete of a string key.
    [[nodiscard]] virtual ReleaseRecipe releaseRecipe() const;
    /// The lock first; by default nothing else.
    [[nodiscard]] virtual QList<QByteArray> releaseKeys(const QByteArray& key) const;
    [[nodiscard]] virtual QList<QByteArray> releaseArguments(const QByteArray& key) const;
    /// The equivalent of releaseRecipe() without a script; no value if the release needs one. The default covers the
    /// scripts in releasescripts.h that have no wake-up code of their own.
    [[nodiscard]] virtual std::optional<ReleaseTransaction> releaseTransaction(const QByteArray& key) const;
    /// Where a key that is not a string stores this holder. By default in the element that is named like the token.
    [[nodiscard]] virtual HolderStorage holderStorage(const QByteArray& token) const;
    /// Whether the token alone may not identify a holder, so that an action also needs ownerFields(). Never changes.
    [[nodiscard]] virtual bool hasOwnerFields() const { return false; }
    /// The fields that an action compares in addition to each holder's token. `sample` may contain only some fields.
    [[nodiscard]] virtual OwnerFieldsByToken ownerFields(const KeySample& /*sample*/) const { return {}; }
    /// Whether this is the generic family of a hash, set or sorted set in which every element is a holder.
    [[nodiscard]] virtual bool isPlainCollection() const { return false; }
    /// Release: releaseRecipe(). KillConnection: never possible as a script. By default the others are those of a
    /// string key that holds the token.
    [[nodiscard]] virtual ActRecipe actRecipe(LockAct act) const;
    /// A fresh token for taking over from `holder`, in the form that the library writes, with as much of `who`
    /// (USER@HOST) as that allows. By default `lockscope-WHO:PID:RANDOM`.
    [[nodiscard]] virtual QByteArray operatorToken(const QByteArray& holder, const QByteArray& who) const;
    /// Why the old value of the lock's own key does not bring back a lock that was released; translatable, context
    /// lockscope::Restore. Empty by default: it does.
    [[nodiscard]] virtual const char* restoreObstacle() const;

    /// How `acquire` keeps this library out of `key`, which may be any key (ownlockrule.h). By default, the family
    /// claims no key, and its clients wait for any string unless they store another type.
    [[nodiscard]] virtual OwnLockRule ownLockRule(const QByteArray& key) const;
    /// Positive if an own lock with this key and token needs this family's format or release recipe. The family with
    /// the highest number renews and releases the lock. 0 by default.
    [[nodiscard]] virtual int ownLockFit(const QByteArray& /*key*/, const QByteArray& /*token*/) const { return 0; }
};

} // namespace lockscope
