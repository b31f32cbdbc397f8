// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QByteArray>
#include <QHash>

#include <array>
#include <mutex>
#include <optional>
#include <vector>

namespace lockscope {

/// How long locks with similar names are usually held: one histogram for each key pattern (locks/keypattern.h). It
/// keeps at most 1024 patterns of a quarter of a kilobyte each and drops those that are not used. Old holds fade as new
/// ones arrive. Thread-safe: the engine learns while the watch session saves.
class HoldHistory {
public:
    static constexpr quint32 fewestHolds = 3; ///< that a hold is compared with
    static constexpr size_t maximumPatterns = 1024;
    static constexpr int jsonVersion = 1;

    struct Usual {
        Milliseconds limit { 0 }; ///< p99 of the released holds, rounded up by at most a fifth
        Milliseconds secondLongest { 0 }; ///< 0 with fewer than two holds
        quint32 holds = 0; ///< released ones; may be 0
        /// So many of these locks expire that the application probably never releases them (throttles, deduplication).
        bool isLeftToExpire = false;
        QByteArray pattern;
    };

    /// A hold that was observed from acquisition to release. `wasSuspected`: it was reported as too long. One such
    /// hold is an incident and is ignored; a second one shows that long holds are normal, and is learned.
    void note(QByteArrayView key, Milliseconds held, bool wasSuspected = false);
    void noteExpiry(QByteArrayView key);
    /// Nothing if no hold of such a key has ended yet.
    [[nodiscard]] std::optional<Usual> usual(QByteArrayView key);
    [[nodiscard]] size_t patternCount() const;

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
        bool hasIgnoredOutlier = false;
        bool used = false; ///< since the last search for room
    };

    [[nodiscard]] static int bucketOf(Milliseconds held);
    [[nodiscard]] static Milliseconds upperEnd(int bucket);
    /// The upper end of the bucket that remains highest without the `skipped` longest holds.
    [[nodiscard]] static Milliseconds longestWithout(const Pattern& pattern, quint32 skipped);
    static void fade(Pattern& pattern);
    [[nodiscard]] Pattern& patternFor(const QByteArray& name);
    void makeRoom(const QByteArray& name);

    mutable std::mutex m_mutex; // guards all that follows
    std::vector<Pattern> m_patterns;
    QHash<QByteArray, size_t> m_index;
    size_t m_hand = 0; ///< where the search for room continues
    quint64 m_changes = 0;
};

} // namespace lockscope
