// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

// What has become of a problem. Values and pure functions, for any thread.

namespace lockscope {

enum class ProblemState : quint8 {
    Current,
    Ended, ///< evidence shows that the problem is over
    NotSeenAgain, ///< nothing confirms the problem any more, and nothing shows that it is over
};
/// `current`, `ended`, `not_seen_again`: the JSON field `state`.
[[nodiscard]] QLatin1StringView problemStateName(ProblemState state);

/// Why a problem is no longer current.
enum class Resolution : quint8 {
    HoldEnded, ///< its holds have ended, or it was a single event
    ReleasedInTime, ///< the holds of its group no longer expire
    Declared, ///< a declared role explains it
    Recovered, ///< the server accepts the commands again
    Succeeded, ///< the vacant lock of a leader has a new holder
    Renewed, ///< the holder renews its lock again
    NotSeen,
};
inline constexpr int resolutionCount = int(Resolution::NotSeen) + 1;
/// `hold_ended`, `released_in_time`, `declared`, `recovered`, `succeeded`, `renewed`, `not_seen`: the JSON field
/// `resolution`.
[[nodiscard]] QLatin1StringView resolutionName(Resolution resolution);
/// Translated, in lower case: `holds are released in time again`. Empty for HoldEnded, because HoldEnd says more.
[[nodiscard]] QString resolutionText(Resolution resolution);

/// How the holds of one lock group have expired. It decides how many releases show that a short lease is fixed.
struct ExpiryRecord {
    qint64 count = 0;
    qint64 lastMs = 0; ///< wall clock
    qint64 leaseMs = 0; ///< of the latest expired hold; 0 if unknown
    qint64 mostReleasesBetween = 0; ///< two successive expiries
};

/// Warnings and critical problems, by state.
struct ProblemCounts {
    qsizetype current = 0;
    qsizetype ended = 0;
    qsizetype notSeenAgain = 0;

    [[nodiscard]] qsizetype past() const { return ended + notSeenAgain; }
    friend bool operator==(const ProblemCounts&, const ProblemCounts&) = default;
};
/// A translated sentence, for a report whose problems are all over. `isComplete`: its coverage is.
[[nodiscard]] QString noCurrentProblemsText(bool isComplete);
/// Translated sentences: `Ended problems: 2. Problems not seen again: 1.` Empty if there are none.
[[nodiscard]] QString pastProblemsText(const ProblemCounts& counts);

} // namespace lockscope
