// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/discovery/nameshapes.h"
#include "watch/scanning/passinterval.h"
#include "watch/state/verifyqueue.h"

namespace lockscope {

/// Decides which changed keys are read first, and which are left to a scan:
///
/// 1. Known and likely locks are read at once, whatever else changes. So are the forms of name that have had locks,
///    within their share of the read budget.
/// 2. Other keys are read ahead of the flood while their form of name stays within its share of the read budget.
/// 3. The rest is the flood. It gets what remains of the budget, and is dropped once it would wait for a second.
///
/// Reads teach it which forms store data, and which type their keys have. Forms that store data share one part of the
/// budget, so a cache cannot displace the other forms however many names it has. Memory is bounded. No I/O; one thread.
class ChangeTriage {
public:
    static constexpr qsizetype mostForms = 2 * NameShapes::mostWords;

    /// What a read has shown.
    enum class Content : quint8 { Lock, NoLock };

    /// All arguments outlive it. `backlogLimit`: the most keys that may wait in `queue`.
    ChangeTriage(const Clock& clock, const VerifyQueue& queue, const LoadBudget& budget, size_t backlogLimit);

    /// The priority of the read for this change. Empty if there is no room for the read.
    [[nodiscard]] std::optional<VerifyQueue::Priority> admit(
        QByteArrayView key, WrittenType written, bool isLikelyLock);
    /// Call for the read of a key that was not known as a lock. `type`: Other if the read has not shown it.
    void noteRead(QByteArrayView key, WrittenType written, KeyType type, Content content);
    /// Whether the recent reads of such keys have found hardly any lock.
    [[nodiscard]] bool storesData(QByteArrayView key, WrittenType written);
    /// The type to ask for first. Other: a structure whose type and size have to be asked for before it is read.
    [[nodiscard]] KeyType expectedTypeOf(QByteArrayView key, WrittenType written);

    /// A key can become a lock without an announcement, so the next scan must not be postponed.
    void requireScan() { m_leftToScan = LeftToScan::PossibleLocks; }
    /// What was left since the previous call.
    [[nodiscard]] LeftToScan takeLeftToScan() { return std::exchange(m_leftToScan, LeftToScan::Nothing); }
    [[nodiscard]] quint64 dropped() const { return m_dropped; } ///< changes of unlikely locks, ever
    [[nodiscard]] qsizetype formCount() const { return m_forms.size(); }

private:
    /// Counts within the current second and the one before it.
    struct RecentCount {
        qint64 second = 0;
        quint32 current = 0;
        quint32 previous = 0;

        void add(qint64 now);
        [[nodiscard]] quint32 highest() const { return std::max(current, previous); }
    };
    struct Form {
        RecentCount writes;
        quint8 dataScore = 0; ///< rises with each read that finds no lock
        quint8 stringReads = 0; ///< so many structures have to be read before the form counts as free of strings
        bool hasLocks = false; ///< a read has found a lock, and the form has not been found to store data since
        KeyType type = KeyType::String; ///< of the latest structure; Other if that was no lock

        [[nodiscard]] bool storesData() const;
    };

    [[nodiscard]] Form& formOf(QByteArrayView key, WrittenType written);
    /// Counts a write. Returns whether the form is still within its share.
    [[nodiscard]] bool takeShare(Form& form, WrittenType written);
    [[nodiscard]] bool hasRoom(VerifyQueue::Priority priority) const;

    const Clock& m_clock;
    const VerifyQueue& m_queue;
    const LoadBudget& m_budget;
    const size_t m_backlogLimit;
    NameShapes m_shapes;
    QHash<size_t, Form> m_forms;
    RecentCount m_writtenDataForms;
    RecentCount m_writtenLockForms;
    RecentCount m_writtenOtherForms;
    RecentCount m_elementWrites; ///< to forms that have had no lock
    LeftToScan m_leftToScan = LeftToScan::Nothing;
    quint64 m_dropped = 0;
};

} // namespace lockscope
