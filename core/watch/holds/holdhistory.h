// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockevent.h"
#include "watch/holds/earlierholds.h"
#include "watch/holds/usedlockkeys.h"
#include "watch/holds/usualrenewal.h"

#include <QByteArray>
#include <QHash>

#include <array>
#include <atomic>
#include <functional>
#include <mutex>
#include <optional>
#include <vector>

namespace lockscope {

/// What was known about a hold when it ended.
enum class HoldClass : quint8 {
    Usual,
    /// Long, with no earlier holds to compare it with. The locks that one dead process left behind may be deleted
    /// together, so of such holds that overlap, only one is learned.
    Doubtful,
    /// Reported as much longer than its peers. Not learned, unless many follow one another without a usual hold between
    /// them: then the workload has changed.
    TooLong,
    /// Like TooLong, but no client was seen waiting. Also learned once several of about this length have ended at
    /// different times: they are the slow tail of the workload, such as retried jobs.
    Slow,
};

/// A hold that ended before its deadline, and was not lost by the server.
struct FinishedHold {
    LockEvent release;
    Milliseconds held { 0 };
    HoldClass kind = HoldClass::Usual;
};

/// How long locks with similar names are usually held: one histogram for each job (peerPatternOf()).
/// It keeps at most 1024 patterns of a quarter of a kilobyte each and drops those that are not used. Old holds fade as
/// new ones arrive. Thread-safe: the engine learns while other threads read and add.
class HoldHistory {
public:
    static constexpr quint32 fewestHolds = 3; ///< that a hold is compared with
    static constexpr size_t maximumPatterns = 1024;
    static constexpr int jsonVersion = 1;

    struct Usual {
        Milliseconds limit { 0 }; ///< p99 of the released holds or their slow tail, rounded up by at most a fifth
        Milliseconds secondLongest { 0 }; ///< 0 with fewer than two holds
        quint32 holds = 0; ///< released ones; may be 0
        /// So many of these locks expire that the application probably never releases them (throttles, deduplication).
        bool isLeftToExpire = false;
        QByteArray pattern;
        std::optional<UsualRenewal> renewal {}; ///< empty if none was seen, or the locks differ in their TTL
    };

    /// Learns a hold. `endedMs`: wall clock; needed unless the hold is usual.
    void note(QByteArrayView key, Milliseconds held, HoldClass kind = HoldClass::Usual, qint64 endedMs = 0);
    /// Passes the hold to the screen, which may call note() later. Without a screen, learns the hold at once.
    void offer(FinishedHold hold);
    /// Empty: none. Like offer(), only in the engine's thread.
    void setScreen(std::function<void(FinishedHold)> screen) { m_screen = std::move(screen); }
    [[nodiscard]] EarlierHolds& earlier() { return m_earlier; }
    /// Saved, loaded and cleared together with the hold times.
    [[nodiscard]] UsedLockKeys& lockKeys() { return m_lockKeys; }
    void noteExpiry(QByteArrayView key);
    /// Learns how the key's group renews. The first call for a group replaces what was loaded, and later ones keep the
    /// longest period. Only news counts as a change.
    void noteRenewal(QByteArrayView key, const UsualRenewal& seen);
    /// False if usual() has a renewal for no key. Takes no lock.
    [[nodiscard]] bool knowsRenewals() const { return m_knowsRenewals; }
    /// Nothing if no hold of such a key has ended or was steadily renewed yet.
    [[nodiscard]] std::optional<Usual> usual(QByteArrayView key);

    /// What was learned between two calls of newsSince().
    struct News {
        quint64 revision = 0; ///< for the next call
        bool concernsAll = false; ///< the history was loaded or cleared
        QList<QByteArray> patterns {}; ///< that are held, and whose usual hold may have changed
    };
    /// `isHeld` says whether a lock of a pattern is held now, and must not call the history. The history keeps such
    /// patterns when it makes room.
    [[nodiscard]] News newsSince(quint64 revision, const std::function<bool(QByteArrayView)>& isHeld);

    /// Forgets everything that was learned, but not the earlier holds.
    void clear();
    /// Grows with everything that is learned.
    [[nodiscard]] quint64 changes() const;
    /// A JSON document. It contains key patterns, and no tokens.
    [[nodiscard]] QByteArray toJson() const;
    /// Adds what toJson() wrote. False if the text is not such a document; nothing is added then.
    [[nodiscard]] bool addFromJson(const QByteArray& text);

private:
    static constexpr int bucketsPerOctave = 4;
    static constexpr int bucketCount = 34 * bucketsPerOctave; ///< up to half a year
    struct Pattern {
        QByteArray name;
        std::array<quint16, bucketCount> counts {};
        quint32 total = 0;
        quint32 expiries = 0;
        quint64 changedAt = 0; ///< the value of m_changes
        qint64 lastUnusualMs = 0; ///< when the last hold that was not usual and was counted ended
        quint8 tooLongInARow = 0;
        quint8 tailBucket = 0; ///< the longest hold of the slow tail; 0: none
        qint64 lastSlowMs = 0; ///< when the last slow hold ended
        std::array<quint8, 8> slowBuckets {}; ///< of the latest slow holds that are not learned yet; 0: unused
        std::optional<UsualRenewal> renewal {};
        bool isRenewalSeen = false; ///< by this process
        bool used = false; ///< since the last search for room
        bool isFormerGroup = false; ///< a version up to 0.9.0 has learned the holds of all its jobs under this name

        [[nodiscard]] bool isLeftToExpire() const { return expiries >= 2 && expiries * 20 > total; }
    };

    [[nodiscard]] static int bucketOf(Milliseconds held);
    [[nodiscard]] static Milliseconds upperEnd(int bucket);
    /// The upper end of the bucket that remains highest without the `skipped` longest holds.
    [[nodiscard]] static Milliseconds longestWithout(const Pattern& pattern, quint32 skipped);
    /// Whether the hold was learned as a part of the slow tail.
    [[nodiscard]] static bool noteSlowHold(Pattern& pattern, Milliseconds held, qint64 endedMs);
    static void fade(Pattern& pattern);
    [[nodiscard]] Pattern& patternFor(const QByteArray& name);
    /// The key's own pattern, or that of its former group until its own has enough holds. Null if there is neither.
    [[nodiscard]] Pattern* learnedPatternOf(QByteArrayView key);
    void makeRoom(const QByteArray& name);

    std::function<void(FinishedHold)> m_screen;
    EarlierHolds m_earlier;
    UsedLockKeys m_lockKeys;
    std::atomic<bool> m_knowsRenewals = false;
    mutable std::mutex m_mutex; // guards all that follows
    std::vector<Pattern> m_patterns;
    QHash<QByteArray, size_t> m_index;
    size_t m_hand = 0; ///< where the search for room continues
    quint64 m_changes = 0;
    quint64 m_replacedAt = 0; ///< the value of m_changes when the history was last loaded or cleared
    bool m_hasFormerGroups = false; ///< if not, a key needs only one pattern
};

} // namespace lockscope
