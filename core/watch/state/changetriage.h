// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"
#include "watch/discovery/nameshapes.h"
#include "watch/scanning/passinterval.h"
#include "watch/state/verifyqueue.h"

#include <vector>

namespace lockscope {

/// Decides which changed keys are read first, and which are left to a scan:
///
/// 1. Known and likely locks are read at once, whatever else changes. So are the forms of name that have had locks,
///    within their share of the read budget.
/// 2. Other keys are read ahead of the flood while their form of name stays within its share of the read budget.
/// 3. The rest is the flood. It gets what remains of the budget, and is dropped once it would wait for a second.
///
/// Reads teach it which forms store data, and which type their keys have. Forms that store data share one part of the
/// budget, so a cache cannot displace the other forms however many names it has.
///
/// A lock with an ordinary name is recognized only by its content, which a hold that is shorter than a read never
/// shows. The triage therefore also learns which exact forms (`seat:7`, `seat:8`) belong to locks. Memory is bounded.
/// No I/O; one thread.
class ChangeTriage {
public:
    static constexpr qsizetype mostForms = 2 * NameShapes::mostWords;

    /// What a read has shown.
    enum class Content : quint8 { Lock, NoLock };

    /// Where the reads wait.
    struct Room {
        const VerifyQueue& queue;
        const LoadBudget& budget;
        size_t backlogLimit = 0; ///< the most keys that may wait in `queue`

        [[nodiscard]] bool hasPlace(VerifyQueue::Priority priority) const;
    };

    /// `clock` outlives it.
    explicit ChangeTriage(const Clock& clock)
        : m_clock(clock)
    {
    }

    /// The priority of the read for this change. Empty if there is no room for the read.
    [[nodiscard]] std::optional<VerifyQueue::Priority> admit(
        QByteArrayView key, WrittenType written, bool isLikelyLock, const Room& room);
    /// Call for the read of a key that was not known as a lock. `type`: Other if the read has not shown it.
    void noteRead(QByteArrayView key, WrittenType written, KeyType type, Content content);
    /// Whether the recent reads of such keys have found hardly any lock.
    [[nodiscard]] bool storesData(QByteArrayView key, WrittenType written);
    /// The type to ask for first. Other: a structure whose type and size have to be asked for before it is read.
    [[nodiscard]] KeyType expectedTypeOf(QByteArrayView key, WrittenType written);

    /// A key was read as a lock that is stored in a hash. Returns how many earlier holds of its exact form may have
    /// been missed, as far as they were counted.
    [[nodiscard]] quint32 noteHashLock(QByteArrayView key, FamilyId family);
    /// A key was read and is not a lock. From now on, its exact form says nothing about its keys.
    void noteData(QByteArrayView key);
    /// A key changed again or was deleted before its first change could be read.
    void noteOutrun(QByteArrayView key);
    /// Call it when a key was found missing. Returns whether to read it again at once, in order to meet its next
    /// hold. Each exact form has a fixed number of such reads.
    [[nodiscard]] bool takeProbe(QByteArrayView key);
    [[nodiscard]] FamilyId familyOf(QByteArrayView key) const; ///< None unless the exact form belongs to locks
    /// Hash if the exact form belongs to locks, or if its probes try that type now; otherwise String.
    [[nodiscard]] KeyType probedTypeOf(QByteArrayView key) const;

    /// A key can become a lock without an announcement, so the next scan must not be postponed.
    void requireScan() { m_leftToScan = LeftToScan::PossibleLocks; }
    /// What was left since the previous call.
    [[nodiscard]] LeftToScan takeLeftToScan() { return std::exchange(m_leftToScan, LeftToScan::Nothing); }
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

    /// Only numbers and identifiers vary. A Form also lets words vary, which is too loose to name a library.
    struct ExactForm {
        size_t hash = 0;
        FamilyId family = FamilyId::None;
        bool isData = false;
        quint8 outruns = 0;
        quint8 probesLeft = 0; ///< after the latest outrun
    };

    [[nodiscard]] Form& formOf(QByteArrayView key, WrittenType written);
    /// Counts a write. Returns whether the form is still within its share.
    [[nodiscard]] bool takeShare(Form& form, WrittenType written, const LoadBudget& budget);
    [[nodiscard]] ExactForm& exactFormOf(QByteArrayView key);
    [[nodiscard]] const ExactForm* findCandidate(QByteArrayView key) const;
    [[nodiscard]] bool hasRoomForForm(QByteArrayView key) const;

    const Clock& m_clock;
    NameShapes m_shapes;
    QHash<size_t, Form> m_forms;
    RecentCount m_writtenDataForms;
    RecentCount m_writtenLockForms;
    RecentCount m_writtenOtherForms;
    RecentCount m_elementWrites; ///< to forms that have had no lock
    LeftToScan m_leftToScan = LeftToScan::Nothing;
    std::vector<ExactForm> m_exactForms; // direct-mapped by hash
    bool m_hasCandidates = false; // until then, a busy cache needs no lookup of exact forms for its changes
};

} // namespace lockscope
