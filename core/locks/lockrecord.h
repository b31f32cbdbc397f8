// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "locks/keytype.h"
#include "locks/lockdoubts.h"
#include "locks/renewalrhythm.h"
#include "locks/verdict.h"

#include <QByteArray>
#include <QMetaType>
#include <QSharedData>
#include <QString>

#include <algorithm>
#include <memory>
#include <type_traits>
#include <utility>
#include <vector>

namespace lockscope {

/// Names one lock for as long as it is watched: a slot of the store and the generation of its tenant. A slot is used
/// again; the generation then tells that it is another lock.
struct LockId {
    quint32 slot = 0;
    quint32 generation = 0; ///< 0: no lock

    [[nodiscard]] bool isValid() const { return generation != 0; }
    friend bool operator==(const LockId&, const LockId&) = default;
    friend size_t qHash(const LockId& id, size_t seed = 0) noexcept
    {
        return ::qHash((quint64(id.generation) << 32) | id.slot, seed);
    }
};

/// Index into the family registry (families/familyregistry.h).
enum class FamilyId : quint8 { None = 0 };

enum class LockMode : quint8 { Exclusive, Read, Write, Semaphore };

enum class LockState : quint8 {
    Held, ///< alive, with a deadline
    NoTtl, ///< alive and will never expire by itself
    Due, ///< its local deadline has passed; the server was asked and has not answered yet
    Stale, ///< not known any more: the connection was lost since, the server cannot tell, or too few masters are heard
    Quorum, ///< of independent masters: enough of them name the same holder
    Minority, ///< too few do or could: nobody holds it, whatever a client believes
};
/// `held`, `no_ttl`, `due`, `stale`, `quorum`, `minority`: the JSON field `state`.
[[nodiscard]] QLatin1StringView lockStateName(LockState state);
[[nodiscard]] QLatin1StringView lockModeName(LockMode mode);

/// How the true age of a hold relates to the age that is shown.
enum class HeldBound : quint8 { Exact, AtLeast, AtMost };
/// `exact`, `at_least`, `at_most`: the JSON field `held_bound`.
[[nodiscard]] QLatin1StringView heldBoundName(HeldBound bound);

/// Why a lock may be younger than its age says. Lists and alerts use such an age; a release does not.
enum class AgeDoubt : quint8 {
    None,
    Scripts, ///< before Redis 7.2, a string that a script stores inherits the idle time of a reused object
    Save, ///< a key that is written during a background save keeps its old idle time
    FormerLfu, ///< the idle time may be an access counter that an LFU policy has left
    Unchecked, ///< the server facts that would exclude these causes are not available
    Rewritten, ///< the key was written again with the same token, which may have been a new acquisition
};

/// Deadline of a lock without TTL; sorts behind all others.
inline constexpr SteadyTime noDeadline = SteadyTime::max();
/// "Not known", for acquiredAt.
inline constexpr SteadyTime unknownTime = SteadyTime::min();

/// Longer TTLs (libraries write centuries for "for ever") count as this: clocks and dates must not overflow.
inline constexpr qint64 maximumTtlMs = 100LL * 365 * 24 * 3600 * 1000;

/// A TTL above maximumTtlMs is capped, so its deadline seems to move with every reading.
[[nodiscard]] inline bool isCappedDeadline(SteadyTime deadline, SteadyTime now)
{
    return deadline != noDeadline && deadline - now > Milliseconds(maximumTtlMs / 100 * 99);
}

/// One of several holders (readers, permits), or the one of a lock that counts re-entries.
struct LockHolder {
    QByteArray token;
    qint64 ttlMs = -1; ///< what was left when the record was verified; -1: the key's own TTL, or none
    qint64 count = 1; ///< how often this holder has entered
    LockMode mode = LockMode::Exclusive;
    qint64 storedMs = 0; ///< this holder's acquisition time as the key stores it, ms since the epoch; 0: not stored
    /// `storedMs` on the local clock. Without it, when this holder was first seen, if it joined a known lock.
    SteadyTime since = unknownTime;

    /// Ignores the acquisition time, which recordings do not keep.
    friend bool operator==(const LockHolder& a, const LockHolder& b)
    {
        return a.token == b.token && a.ttlMs == b.ttlMs && a.count == b.count && a.mode == b.mode;
    }
};

/// What one of several independent masters says of a lock.
struct LockVote {
    bool exists = false; ///< it has the key
    bool hasToken = false;
    bool isStale = false; ///< as it was when the master was last reached
    QByteArray token;
    SteadyTime deadline = noDeadline; ///< of the key on this master

    friend bool operator==(const LockVote&, const LockVote&) = default;
};

/// Who votes for whom, in a quorum group.
struct LockVotes {
    std::vector<LockVote> byNode; ///< indexed as WatchStatus::nodes
    int quorum = 0;
    int winning = 0; ///< votes for the record's token, stale ones included
    bool isSplit = false; ///< two holders or more, none of them with a quorum

    friend bool operator==(const LockVotes&, const LockVotes&) = default;
};

struct HoldEvidence;

/// What only some locks have, so that the others need no room for it.
struct LockExtras {
    QString owner; ///< what the token tells of its holder, for people; empty where it tells nothing
    QString job; ///< the name of the job that the lock protects, if its library stores one; also part of `owner`
    /// Where a trace has seen the process that the token names; may be empty. It is only displayed, before `owner`.
    QString tracedHost;
    /// The hosts that traces saw holding this key before, ready for display. Only set if `owner` is empty.
    QString earlierHosts;
    /// All holders, where there can be several or one counts; null where `token` says it all.
    std::shared_ptr<const std::vector<LockHolder>> holders;
    quint64 holderCount = 0; ///< of all, where there are more than `holders`, which were read; else 0
    std::shared_ptr<const RenewalRhythm> rhythm; ///< how this holder renews; null while no renewal was seen
    std::shared_ptr<const LockDoubts> doubts; ///< what is known or odd beside; null where that is nothing
    const char* doubt = nullptr; ///< what speaks against a lock; translatable, context lockscope::Doubts
    std::shared_ptr<const LockVotes> votes; ///< in a quorum group: who votes for whom; else null
    std::shared_ptr<const HoldEvidence> evidence; ///< from traces and earlier watches; null if there is none
    /// The start of an earlier hold that has probably continued as this one. Only shownAgeOf() reads it.
    SteadyTime presumedSince = unknownTime;
    qint32 waiters = -1; ///< -1: not known
    qint32 deadlineErrorMs = 0; ///< ± of the deadline, which a slow reply shifts; may be 0 below half a second
    bool isMarked = false; ///< the operator has marked the key as a lock
    bool hasMixedAges = false; ///< its members store very different times, so some holders may be alive and others not

    friend bool operator==(const LockExtras&, const LockExtras&) = default; ///< by address, but for the owner
};

/// One word for all of a lock's extras: reads as an empty set of them where there are none. A value, shared until it
/// is changed.
class SharedExtras {
public:
    [[nodiscard]] const LockExtras* operator->() const { return m_node ? &m_node->extras : &none(); }
    [[nodiscard]] const LockExtras& operator*() const { return m_node ? m_node->extras : none(); }
    template <typename T> void set(T LockExtras::*member, std::type_identity_t<T> value)
    {
        if ((**this).*member == value)
            return;
        if (!m_node)
            m_node = new Node;
        m_node->extras.*member = std::move(value);
        if (std::as_const(m_node)->extras == none())
            m_node.reset();
    }

private:
    struct Node : QSharedData {
        LockExtras extras;
    };
    [[nodiscard]] static const LockExtras& none()
    {
        static const LockExtras nothing;
        return nothing;
    }

    QSharedDataPointer<Node> m_node;
};

/// From 0 to 1 in steps of half a percent, in one byte. Rounded down: what misses a threshold goes on missing it.
class Confidence {
public:
    Confidence(float value = 0)
        : m_steps(quint8(std::clamp(value, 0.0F, 1.0F) * steps + tolerance))
    {
    }
    operator float() const { return float(m_steps) / steps; }

private:
    static constexpr int steps = 200;
    static constexpr float tolerance = 0.01F; // 0.9F is a little less than nine tenths

    quint8 m_steps;
};

/// The length of a lease in half the room: to the millisecond up to 24 days, then in minutes, rounded up.
class LeaseLength {
public:
    LeaseLength() = default;
    template <typename Rep, typename Period>
    LeaseLength(std::chrono::duration<Rep, Period> length)
        : m_value(length < limit
                ? quint32(std::max<qint64>(std::chrono::duration_cast<Milliseconds>(length).count(), 0))
                : inMinutes | quint32(std::chrono::ceil<std::chrono::minutes>(length).count()))
    {
    }
    operator Milliseconds() const
    {
        return Milliseconds((m_value & inMinutes) != 0 ? 60'000 * qint64(m_value & ~inMinutes) : qint64(m_value));
    }
    [[nodiscard]] qint64 count() const { return Milliseconds(*this).count(); } ///< milliseconds
    friend bool operator==(LeaseLength, LeaseLength) = default;

private:
    static constexpr quint32 inMinutes = 1U << 31U;
    static constexpr Milliseconds limit { qint64(inMinutes) };

    quint32 m_value = 0;
};

/// One live lock as the watch knows it. A value; bytes are implicitly shared. A million of them are kept: what few
/// locks have belongs into the extras.
struct LockRecord {
    LockId id;
    QByteArray key;
    QByteArray token; ///< the holder's token; meaningless unless hasToken
    SharedExtras extras;
    SteadyTime deadline = noDeadline; ///< when the lease ends by the local steady clock
    SteadyTime firstSeen {}; ///< when we first saw this holder
    SteadyTime acquiredAt = unknownTime; ///< when it was seen to be acquired, or is known to have been
    SteadyTime verifiedAt {}; ///< when the server last confirmed token and TTL, or that neither had changed
    LeaseLength lease; ///< longest TTL seen for this holder: the full length of its countdown bar
    quint32 renewals : 27 = 0; ///< seen extensions by the same holder
    /// The token repeats, and a release and an acquisition would have looked like one of the renewals. This qualifies
    /// the age that is shown; unlike `ageDoubt`, it changes no verdict.
    bool mayHideHandovers : 1 = false;
    AgeDoubt ageDoubt : 3 = AgeDoubt::None;
    bool isReadOnce : 1 = false; ///< listed without change detection, so nothing is known after `verifiedAt`
    qint32 database = 0;
    quint16 node = 0; ///< index into WatchStatus::nodes; in a quorum group the first one that votes for `token`
    FamilyId family = FamilyId::None;
    Confidence confidence;
    LockMode mode : 2 = LockMode::Exclusive;
    KeyType type : 3 = KeyType::String;
    LockState state : 3 = LockState::Held;
    bool hasToken : 1 = true;
    Verdict ownVerdict : 2 = Verdict::Lock; ///< as verdictOf() tells it
    /// `acquiredAt` is the creation time of the token. A client may create its token before it waits for the lock.
    bool isAcquiredAtEarliest : 1 = false;
    quint32 packedIdle : 20 = 0; ///< use idleSeconds() and setIdleSeconds()

    [[nodiscard]] bool hasDeadline() const { return deadline != noDeadline; }
    /// What is left of the lease at `now`, never negative; unspecified without a deadline.
    [[nodiscard]] Milliseconds remaining(SteadyTime now) const
    {
        return std::chrono::duration_cast<Milliseconds>(deadline > now ? deadline - now : SteadyTime::duration::zero());
    }
    /// It ran out while nobody could look: the lock is over, or was renewed.
    [[nodiscard]] bool hasUnknownEnd(SteadyTime now) const
    {
        return state == LockState::Stale && hasDeadline() && deadline <= now;
    }
    /// OBJECT IDLETIME of the key at `firstSeen`; -1: unknown.
    [[nodiscard]] qint64 idleSeconds() const
    {
        return (packedIdle & idleInMinutes) != 0 ? qint64(packedIdle & ~idleInMinutes) * 60 : qint64(packedIdle) - 1;
    }
    /// Keeps seconds up to six days, then whole minutes. Negative: unknown.
    void setIdleSeconds(qint64 seconds)
    {
        packedIdle = seconds < qint64(idleInMinutes) - 1
            ? quint32(std::max<qint64>(seconds + 1, 0))
            : idleInMinutes | quint32(std::min<qint64>(seconds / 60, idleInMinutes - 1));
    }
    /// The last access to the key before `firstSeen`. An acquisition is an access, so the hold began no later.
    [[nodiscard]] SteadyTime idleSince() const
    {
        // The server subtracts whole seconds and can report up to one too many, which matters for young locks only.
        const qint64 idle = idleSeconds();
        return firstSeen - std::chrono::seconds(idle < 60 ? std::max<qint64>(idle - 1, 0) : idle);
    }
    /// The latest time at which the hold can have begun.
    [[nodiscard]] SteadyTime surelyHeldSince() const
    {
        return acquiredAt == unknownTime || isAcquiredAtEarliest ? idleSince() : acquiredAt;
    }
    /// The start of the age that is shown, filtered and sorted. heldBound() qualifies it.
    [[nodiscard]] SteadyTime heldSince() const { return hasUpperBound() ? acquiredAt : surelyHeldSince(); }
    /// The age. If the lock is unconfirmed or was read only once, this is the age at the last confirmation.
    [[nodiscard]] Milliseconds heldFor(SteadyTime now) const { return ageSince(heldSince(), now); }
    /// The lower bound of the age: less than heldFor() only if the bound is HeldBound::AtMost.
    [[nodiscard]] Milliseconds surelyHeldFor(SteadyTime now) const { return ageSince(surelyHeldSince(), now); }
    [[nodiscard]] HeldBound heldBound(SteadyTime /*now*/) const
    {
        if (!hasUpperBound())
            return HeldBound::AtLeast;
        return isAcquiredAtEarliest ? HeldBound::AtMost : HeldBound::Exact;
    }
    /// False if heldFor() rests on evidence that can overstate the age; `ageDoubt` says why.
    [[nodiscard]] bool isAgeProven() const
    {
        return ageDoubt == AgeDoubt::None || (hasUpperBound() && isAcquiredAtEarliest);
    }
    /// Whether the age may include earlier holds that had the same token.
    [[nodiscard]] bool mayBeSeveralHolds() const { return mayHideHandovers || ageDoubt == AgeDoubt::Rewritten; }
    /// Whether the age stops growing at `verifiedAt`.
    [[nodiscard]] bool isAgeFrozen() const { return state == LockState::Stale || isReadOnce; }
    /// The true age may exceed heldFor().
    [[nodiscard]] bool mayBeHeldLonger(SteadyTime now) const { return heldBound(now) == HeldBound::AtLeast; }

    static constexpr quint32 idleInMinutes = 1U << 19U; ///< a flag in `packedIdle`

private:
    /// The shown age of an unconfirmed lock stands still while its true age may grow.
    [[nodiscard]] bool hasUpperBound() const { return acquiredAt != unknownTime && state != LockState::Stale; }
    [[nodiscard]] Milliseconds ageSince(SteadyTime start, SteadyTime now) const
    {
        const SteadyTime until = isAgeFrozen() ? std::min(now, std::max(verifiedAt, start)) : now;
        return std::chrono::duration_cast<Milliseconds>(until - start);
    }
};

/// A record that the watch and its consumers own together, in any thread: one million locks are kept once, not once a
/// room. Nobody changes it any more; a change is another record.
class SharedLock {
public:
    /// The count of its owners takes the room that a record leaves free at its end.
    struct Node : LockRecord {
        explicit Node(LockRecord value)
            : LockRecord(std::move(value))
        {
        }
        Q_DISABLE_COPY(Node)

        mutable QAtomicInt ref { 0 };
    };
    static_assert(sizeof(Node) <= 120); // of a million each byte is a megabyte

    SharedLock() = default;
    // Implicit both ways, so that it is used like the record that it stands for.
    SharedLock(LockRecord record)
        : m_node(new Node(std::move(record)))
    {
    }
    explicit SharedLock(const QExplicitlySharedDataPointer<Node>& node)
        : m_node(node)
    {
    }
    operator const LockRecord&() const { return *m_node; }
    [[nodiscard]] const LockRecord& operator*() const { return *m_node; }
    [[nodiscard]] const LockRecord* operator->() const { return m_node.data(); }
    [[nodiscard]] explicit operator bool() const { return bool(m_node); }

private:
    QExplicitlySharedDataPointer<Node> m_node;
};

} // namespace lockscope

Q_DECLARE_METATYPE(lockscope::LockId)
