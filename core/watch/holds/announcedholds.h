// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/hashedkey.h"
#include "locks/lockrecord.h"
#include "watch/listening/keyevent.h"

#include <QHash>
#include <QVarLengthArray>

#include <array>
#include <optional>
#include <span>
#include <vector>

namespace lockscope {

/// A hold that the server announced, but that ended before its key could be read.
struct UnreadHold {
    SteadyTime from {};
    KeyVerb verb = KeyVerb::Ignored; ///< how it ended; Ignored with client tracking, which does not say
    SteadyTime until {};
    bool isAmbiguous = false; ///< the two messages may not be the start and the end of one hold
};

/// When a hold that was read has ended, by the arrival of the server's messages.
struct HoldTiming {
    SteadyTime until {};
    bool isAmbiguous = false; ///< see HoldSummary
    SteadyTime from = unknownTime; ///< set only if the hold began before its LockRecord::acquiredAt
};

/// The holds of one key whose end a read has proven.
struct SeenEnds {
    SteadyTime::duration shortestHold = SteadyTime::duration::max();
    SteadyTime::duration longestHold {};
    SteadyTime latest = unknownTime; ///< unknown if there was none
};

/// What the server announced for each key since the key was last read. A read returns only the current holder, so this
/// is the only trace of holds that are shorter than a round trip. No I/O; one thread.
class AnnouncedHolds {
public:
    /// What the table has for the key.
    enum class Known : quint8 { Nothing, Holder, StaleHolder };

    /// Call for keys that are or may be locks.
    void note(QByteArrayView key, KeyVerb verb, Known known, SteadyTime now);
    /// The notification that ended the known holder's hold. KeyVerb::Ignored: that hold had ended unannounced.
    [[nodiscard]] std::optional<KeyVerb> endOfKnown(QByteArrayView key) const;
    /// Replies and notifications use different sockets, so their order is unknown when they arrive close together.
    /// An end was announced while the read that returned the known holder was in flight.
    void noteOvertakenRead(QByteArrayView key) { entryOf(key).isReadOvertaken = true; }
    /// An end was announced so soon after the known holder was first read that it may be the previous holder's.
    void noteEarlyEnd(QByteArrayView key) { entryOf(key).isEndEarly = true; }
    /// Whether endOfKnown() may belong to the hold before or after the known one.
    [[nodiscard]] bool isEndAmbiguous(QByteArrayView key) const;
    /// When client tracking first named the key.
    [[nodiscard]] std::optional<SteadyTime> firstTouch(QByteArrayView key) const;

    /// When the known holder's end was announced; empty if it was not. `sentAt` and `receivedAt` are those of the read
    /// that found the key missing or, if `isReplaced`, with another holder.
    [[nodiscard]] std::optional<HoldTiming> timingOfKnown(
        QByteArrayView key, SteadyTime sentAt, SteadyTime receivedAt, bool isReplaced) const;

    /// The arrival of the messages of client tracking since the key was last read; only the first ones of a long burst.
    [[nodiscard]] std::span<const SteadyTime> touchesOf(QByteArrayView key) const;
    /// Whether notifications have announced the end of the known holder, and then an acquisition that has not ended.
    [[nodiscard]] bool isReopened(QByteArrayView key) const;
    /// Whether other holds lie between the known holder and a new one.
    [[nodiscard]] bool hasUnread(QByteArrayView key, bool countsTouches) const;
    /// The known holder is gone. Returns the holds that came and went after it. `countsTouches`: every write of this
    /// lock was an acquisition or a release.
    [[nodiscard]] std::vector<UnreadHold> takeAfterEnd(QByteArrayView key, bool countsTouches);
    /// A new holder was read. Returns the holds that came and went before it.
    [[nodiscard]] std::vector<UnreadHold> takeBeforeHolder(QByteArrayView key, bool countsTouches);
    /// A key that is not in the table does not exist. Returns its holds; without `isKnownName` only those with a TTL.
    [[nodiscard]] std::vector<UnreadHold> takeOfMissing(QByteArrayView key, bool isKnownName, SteadyTime now);
    /// The known holder was read again. `isAfterEnd`: the read was sent after the announced end.
    /// Returns how many announced holds this leaves unexplained.
    [[nodiscard]] quint32 confirmHolder(QByteArrayView key, bool isAfterEnd);
    /// The known holder was replaced, with no other hold in between.
    void noteHandover(QByteArrayView key);
    void forget(QByteArrayView key);
    void clear() { m_parts = {}; }

    /// Remembers, for a few thousand keys, that the key was a lock of this family.
    void rememberName(QByteArrayView key, FamilyId family);
    [[nodiscard]] FamilyId familyOfName(QByteArrayView key) const; ///< None: not remembered
    /// A read has shown the key absent or with another value, after a hold of this length. Remembered like the names.
    void noteSeenEnd(QByteArrayView key, SteadyTime::duration held, SteadyTime end);
    [[nodiscard]] SeenEnds seenEndsOf(QByteArrayView key) const { return findName(key).seen; }

private:
    struct Entry {
        std::optional<KeyVerb> endOfKnown;
        SteadyTime endOfKnownAt {}; ///< of that notification, or of the carried touch
        SteadyTime carriedFrom {}; ///< the touch before the carried one
        std::optional<SteadyTime> openedAt; ///< of the announced hold that has not ended
        std::vector<UnreadHold> ended;
        bool hasTtl = false;
        bool isLeftOver = false; ///< the only touch was followed by a read that found nothing
        bool hasCarry = false; ///< see withCarriedTouch()
        bool isReadOvertaken = false;
        bool isEndEarly = false;
        quint32 touches = 0;
        QVarLengthArray<SteadyTime, 2> touchTimes; ///< of the first touches
        SteadyTime lastTouch {};

        [[nodiscard]] SteadyTime touchAt(quint32 index) const; ///< `index` is below `touches`
        void clearTouches(bool keepsLast);
    };
    struct Name {
        quint32 hash = 0;
        FamilyId family = FamilyId::None;
        SeenEnds seen {};
    };

    static constexpr size_t partCount = 31; ///< odd, because QHash selects a bucket by the low bits of the same hash

    [[nodiscard]] static size_t partOf(const HashedKey& key) { return qHash(key) % partCount; }
    [[nodiscard]] const Entry* find(QByteArrayView key) const;
    [[nodiscard]] Entry* find(QByteArrayView key) { return const_cast<Entry*>(std::as_const(*this).find(key)); }
    [[nodiscard]] Entry& entryOf(QByteArrayView key);
    [[nodiscard]] static quint32 countOf(const Entry& entry) { return entry.touches + (entry.hasCarry ? 1 : 0); }
    [[nodiscard]] static Entry withCarriedTouch(const Entry& entry);
    static void noteTouch(Entry& entry, SteadyTime now);
    [[nodiscard]] static std::vector<UnreadHold> take(Entry& entry, quint32 firstTouch, quint32 pairs);
    [[nodiscard]] Name& nameOf(QByteArrayView key); ///< displaces another key
    [[nodiscard]] Name findName(QByteArrayView key) const;
    void dropIfEmpty(QByteArrayView key, const Entry& entry);

    // Growing or clearing one table of all keys would block the thread for a tenth of a second.
    std::array<QHash<HashedKey, Entry>, partCount> m_parts;
    std::vector<Name> m_names; // direct-mapped by hash; empty until the first lock ends
};

} // namespace lockscope
