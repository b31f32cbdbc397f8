// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

#include <QString>

#include <optional>

// The one age of a hold, which lists, filters, metrics, alerts and JSON are all based on. Pure functions, for any
// thread.

namespace lockscope {

/// What an age rests on.
enum class AgeSource : quint8 {
    Watch, ///< how long this watch has seen the hold
    IdleTime, ///< OBJECT IDLETIME of the key
    Acquisition, ///< the acquisition was observed, or the lock stores its time
    Token, ///< the time at which the token was created
    Evidence, ///< a trace or an earlier observation
};

struct HoldAge {
    Milliseconds length { 0 }; ///< stands still while the lock is unconfirmed
    HeldBound bound = HeldBound::AtLeast;
    AgeSource source = AgeSource::Watch;
    bool isProven = true; ///< false: the hold may be younger. A release needs more; see provenAgesOf()
    bool isLastUse = false; ///< `length` is an unproven idle time, and no later use of the key is known

    /// False for a minimum below one second, which says nothing about the age.
    [[nodiscard]] bool isKnown() const { return bound != HeldBound::AtLeast || length >= std::chrono::seconds(1); }
};

/// Cheap enough to call for each row of a large list.
[[nodiscard]] HoldAge holdAgeOf(const LockRecord& record, SteadyTime now);
/// The age for people: holdAgeOf(), or the greater and unproven age of an earlier hold that has probably continued.
[[nodiscard]] HoldAge shownAgeOf(const LockRecord& record, SteadyTime now);
/// The age of one holder of `record`; empty if it is unknown. The key's age counts only for its exclusive holder.
[[nodiscard]] std::optional<HoldAge> holdAgeOf(const LockRecord& record, const LockHolder& holder, SteadyTime now);
/// The time from which holdAgeOf() counts. It sorts locks by age without depending on the current time.
[[nodiscard]] SteadyTime holdStartOf(const LockRecord& record);

/// How long the lock has not changed hands, as the rules count it. This is a lower bound, and unlike holdAgeOf(), it
/// includes evidence that is only presumed to be about this hold.
[[nodiscard]] Milliseconds timeWithoutHandover(const LockRecord& record, SteadyTime now);
/// Whether the lock is shared and traced. Its key outlives its holders, so only the trace tells that they stayed.
[[nodiscard]] bool isAgedOnlyByTrace(const LockRecord& record);
/// Whether the record is a tracedRecord(). Nothing observes its hold after the trace, so its ages stand still.
[[nodiscard]] bool isKnownOnlyToTrace(const LockRecord& record);
/// Whether a key without a TTL has been written again with the same token, which may have begun a new hold.
[[nodiscard]] bool isRewrittenWithoutTtl(const LockRecord& record);
/// Whether the age of a lock without a TTL is known only from an earlier reading, which was unproven.
[[nodiscard]] bool restsOnDoubtedEvidence(const LockRecord& record);

/// The ages that a hold can have. An age condition selects the hold for a release only if both limits meet it.
struct ProvenAges {
    Milliseconds least { 0 };
    Milliseconds greatest { 0 };
    AgeDoubt doubt = AgeDoubt::None; ///< why an observation does not count
};
/// `hold` has at most one holder. Evidence and estimates do not count. `isPolled`: the watch gets no notifications.
[[nodiscard]] ProvenAges provenAgesOf(const LockRecord& hold, SteadyTime now, bool isPolled);

using DurationFormat = QString (*)(Milliseconds);
/// `34 s`, `≥ 34 s` or `≤ 34 s`. An unproven age is `~ 34 s`, `~ 34 s+` if the hold may be much longer, or
/// `unknown (last used 34 s ago)`. Only an age below a second has tenths. It is `unknown` unless HoldAge::isKnown().
[[nodiscard]] QString holdAgeText(const HoldAge& age);
/// The same for a column, with another format of the length, such as durationText(). A last use is `idle 34 s`.
[[nodiscard]] QString holdAgeText(const HoldAge& age, DurationFormat format);
/// For a sentence or a screen reader, translated: `34 s`, `at least 34 s`, `probably at least 34 s` and so on.
[[nodiscard]] QString holdAgeInWords(const HoldAge& age, DurationFormat format);

} // namespace lockscope
