// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/coverage.h"
#include "operations/model/safetysettings.h"
#include "operations/release/releasereview.h"
#include "table/lockfilter.h"

#include <QMap>

namespace lockscope {

/// The holds that an operator has selected for an action, which is the most that the action may affect. Decides for the
/// CLI, the terminal UI and the window which holders match a filter, whether their ages are proven, and how the safety
/// limit divides them into batches. A value; reads the safety settings when it is created.
class ReleaseSelection {
public:
    struct Rules {
        LockFilter filter {};
        bool includesPossible = false; ///< ofListing(): also select possible locks
        bool acceptsUnprovenAges = false; ///< an age condition matches the age that a list shows
        QByteArrayList patterns {}; ///< ofListing(): those that the listing was made with, as for --match
    };

    ReleaseSelection() = default; ///< selects nothing
    /// Every lock of a listing that the filter matches, ordered by key.
    [[nodiscard]] static ReleaseSelection ofListing(
        const QList<LockRecord>& locks, const WatchStatus& status, const Rules& rules, SteadyTime now);
    /// Rows that the operator picked from a table that shows `filter`, in their order.
    [[nodiscard]] static ReleaseSelection ofRows(
        const QList<LockRecord>& rows, const WatchStatus& status, const LockFilter& filter, SteadyTime now);
    /// Locks that the operator named. Unless `isOnlyNamed`, a single one includes the other keys of a multi-key lock.
    [[nodiscard]] static ReleaseSelection ofKeys(const QList<NamedHold>& holds, bool isOnlyNamed = false);

    /// For the window, which has no default limit: only a limit that the user has set divides the selection.
    void liftDefaultLimit();
    /// Without a limit, a larger selection is still divided, because a review keeps each lock's reads in memory.
    static constexpr int largestBatch = 50'000;

    /// `lock` with all holders that `seen` has read. A listing contains only a sample of a large lock's holders.
    [[nodiscard]] static LockRecord withAllHolders(LockRecord lock, const LockInspection& seen);

    [[nodiscard]] qsizetype count() const { return m_locks.size() + m_named.size(); } ///< without skipped locks
    [[nodiscard]] qsizetype leftCount() const { return count() - m_taken; } ///< not yet in a batch
    [[nodiscard]] qsizetype batchCount() const { return m_batches; } ///< taken so far
    [[nodiscard]] qsizetype limit() const { return m_safety.maximumLocksPerAct; } ///< locks per action
    [[nodiscard]] const QStringList& limitFaults() const { return m_safety.faults; } ///< why the limit is one lock
    /// Matching keys that were left out, and that Rules::includesPossible would select.
    [[nodiscard]] qsizetype possibleCount() const { return m_possible; }
    /// Matching keys that a list shows as possible locks, but that only their own name selects.
    [[nodiscard]] qsizetype onlyByNameCount() const { return m_onlyByName.size(); }
    /// The first few of those keys, for a message.
    [[nodiscard]] QString onlyByNameText() const;
    [[nodiscard]] qsizetype skippedCount() const { return m_skipped.size(); } ///< locks with an unproven age
    /// Whether the age of a selected lock was proven by its idle time.
    [[nodiscard]] bool usesIdleTime() const { return m_usesIdleTime; }
    /// What the selection may have missed: blind spots of the watch, unproven ages and unread holders.
    [[nodiscard]] const Coverage& coverage() const { return m_coverage; }

    /// Call after named locks were read. Without a token, all holders are meant, including those that were not read.
    void noteUnreadHolders(const ReleaseReview& review);

    /// The next locks, up to the safety limit. If every lock was skipped, the batch shows those locks and the reasons.
    [[nodiscard]] ReleaseReview nextBatch();
    /// All locks in one review, which checkLimit() must accept before it is sent.
    [[nodiscard]] ReleaseReview all() const;
    /// Errors: Usage if the review would act on more locks than the safety limit allows.
    [[nodiscard]] Status checkLimit(const ReleaseReview& review) const;

private:
    struct Selected {
        LockRecord lock;
        std::optional<QByteArrayList> holders {}; ///< empty: not restricted
        QString skipReason {};
        bool isByFilter = true; ///< false: the operator picked it although it does not match
    };

    ReleaseSelection(const WatchStatus& status, const Rules& rules, SteadyTime now);
    [[nodiscard]] bool matches(const LockRecord& lock) const;
    [[nodiscard]] bool mayBeAccidental(const LockRecord& lock) const;
    void add(const LockRecord& lock);
    [[nodiscard]] std::shared_ptr<const HoldCondition> conditionOf(const Selected& one) const;
    void addByAge(const LockRecord& lock, bool isPicked);
    void skipByAge(const LockRecord& lock, const QString& cause);
    void noteOmissions();
    [[nodiscard]] ReleaseReview reviewOf(const QList<Selected>& locks) const;

    Rules m_rules;
    SafetySettings m_safety;
    SteadyTime m_now {};
    bool m_hasSeveralDatabases = false;
    bool m_isPolled = false;
    bool m_includesOtherKeys = false;
    bool m_usesIdleTime = false;
    QList<NamedHold> m_named;
    QList<Selected> m_locks;
    QList<Selected> m_skipped;
    QList<Selected> m_presumed; ///< match only by evidence that may be about an earlier hold
    QMap<QString, QByteArrayList> m_unprovenAges; ///< the keys of `m_skipped`, by cause
    QByteArrayList m_unknownAges; ///< keys that do not match as listed, but might at their true age
    QByteArrayList m_onlyByName;
    QByteArrayList m_accidental; ///< matching keys that mayBeAccidental() has left out
    qsizetype m_possible = 0;
    qsizetype m_taken = 0;
    qsizetype m_batches = 0;
    Coverage m_coverage = Coverage::complete();
};

} // namespace lockscope
