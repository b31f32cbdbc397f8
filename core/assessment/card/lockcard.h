// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/cardparts.h"
#include "locks/evidence/shownhold.h"

// The one description of a lock, a group or a selection. Front ends only lay it out. Pure functions, for any thread.

namespace lockscope {

/// A value. No part repeats a value of another, except for the steps and the row.
struct LockCard {
    QString verdict {}; ///< `Blocking`, `Held`, `Unverified`
    CardTone tone = CardTone::Plain;
    QString subject {}; ///< the key, or the pattern of several; empty for unrelated keys
    QString count {}; ///< `200 locks`; empty for one lock
    QString reason {}; ///< a phrase or sentences; empty if the facts explain the verdict
    std::array<CardValue, cardFacts.size()> facts {};
    QList<CardEvidence> figures {}; ///< further facts; only the card of a group has them
    QStringList warnings {}; ///< sentences that bear on a release; no layout may fold them away
    CardStep next {};
    QList<CardStep> furtherSteps {}; ///< later batches, prevention and declarations
    qsizetype releaseCount = 0; ///< the locks that one of the steps advises to force-release
    QList<CardEvidence> evidence {};
    std::optional<Milliseconds> tracedAgo {}; ///< 0 while a trace runs; empty if none has seen the lock
    CardRow row {}; ///< set for problems and leads
    ShownHold shownHold = ShownHold::None;

    [[nodiscard]] const CardValue& fact(CardFact which) const { return facts.at(size_t(which)); }
    [[nodiscard]] CardValue& fact(CardFact which) { return facts.at(size_t(which)); }
    /// The count and the subject in one line.
    [[nodiscard]] QString title() const;

    friend bool operator==(const LockCard&, const LockCard&) = default;
};

[[nodiscard]] LockCard lockCard(const SharedLock& lock, const CardContext& context);
/// Of one or more locks. Takes some microseconds for each.
[[nodiscard]] LockCard selectionCard(std::span<const SharedLock> locks, const CardContext& context);
/// A problem that is not about current holds has no facts, unless its stuck hold has a supplied successor.
[[nodiscard]] LockCard problemCard(const Problem& problem, const CardContext& context);
/// `lead` is an unverified group of `context.report`, which must be set. `hold` is that of the lead's first key, and
/// may be null.
[[nodiscard]] LockCard leadCard(const GroupSummary& lead, const SharedLock& hold, const CardContext& context);
[[nodiscard]] ShownHold shownHoldOf(const Problem& problem);
[[nodiscard]] ShownHold shownHoldOf(const GroupSummary& lead);
/// Of a key without a hold: it does not exist, is not a lock, or was not read. The supplied facts say which.
[[nodiscard]] LockCard keyCard(qint32 database, const QByteArray& key, const CardContext& context);

} // namespace lockscope
