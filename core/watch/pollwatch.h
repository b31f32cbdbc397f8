// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/watchstatus.h"
#include "watch/state/idleclock.h"
#include "watch/state/locktracker.h"
#include "watch/state/pollevidence.h"
#include "watch/state/verifyqueue.h"

#include <QObject>
#include <QTimer>

#include <bitset>
#include <map>

namespace lockscope {

/// Whether any change of the holder also moves the deadline, so that PTTL is enough to verify the lock.
[[nodiscard]] bool deadlineShowsChanges(const LockRecord& record);

/// Finds the locks that other clients poll (LockDoubts::isPolled()). Routine reads bring the idle time of each lock;
/// a bounded number of locks with a recent access are then sampled more often. Engine thread.
///
/// Without CLIENT NO-TOUCH, a read by another Lockscope resets the idle time too. Every Lockscope therefore sends
/// OBJECT REFCOUNT, which applications do not use, while it reads locks that have not changed. An access does not count
/// if INFO commandstats shows such a command from another connection at about that time. That counter does not name the
/// key. While it keeps changing, samples are therefore taken in a short window after each tick of the IdleClock, and
/// count if the window has no such command. The same windows fit between frequent renewals.
class PollWatch final : public QObject {
    Q_OBJECT
public:
    /// All references outlive this object. `isEager`: WatchOptions::probesEagerly.
    PollWatch(Connection& connection, const Clock& clock, LockTracker& tracker, VerifyQueue& queue, bool isEager);

    /// The connection is new. Conclusions are kept until new samples replace them.
    void reset();
    void stop() { m_windowTimer.stop(); }
    /// Valid until reset(). Waiters poll the master, so a replica's idle times do not show them.
    void setServer(bool isNoTouchOn, bool isReplica, const QByteArray& evictionPolicy);
    void setRoutine(Routine routine) { m_routine = routine; }
    [[nodiscard]] Routine routine() const { return m_routine; }

    /// Call for every reading of a lock, after the tracker has applied it to `record`.
    void observe(const LockRecord& record, const KeyReading& reading, const ChangeHints& hints);
    /// Tells other Lockscopes that this one is about to read the value of a lock that has not changed.
    void announceRead(const QByteArray& key);
    /// Requests the samples that are due. Call at least twice a second; never in a single scan.
    void sample();
    /// Whether a lock should be verified ahead of its turn, to learn its idle time. Each `true` uses up an allowance.
    [[nodiscard]] bool takeEarlyCheck(const LockStore::Slot& slot, SteadyTime now);
    /// False if takeEarlyCheck() will not want this lock before its record changes.
    [[nodiscard]] bool mayCheckEarly(const LockRecord& record) const;

    [[nodiscard]] PollingObstacle obstacle() const;
    /// True until the first sample().
    [[nodiscard]] bool isSingleScan() const { return m_sampledAt == SteadyTime(); }
    [[nodiscard]] bool follows(LockId id) const { return mayFollow(id) && m_followed.contains(id.slot); }
    /// Whether the idle time of this lock can show its waiters.
    [[nodiscard]] bool canObserve(const LockRecord& record) const;
    /// Whether the lock is being renewed, or was accessed shortly before it was found.
    [[nodiscard]] bool isActive(const LockRecord& record) const;

Q_SIGNALS:
    void changed(); ///< the tracker knows something new
    void obstacleChanged();

private:
    struct Followed {
        LockId id;
        QByteArray token;
        quint32 renewals = 0;
        PollEvidence evidence;
        bool wasPolled = false;
        bool awaitsRefCount = false;
        bool isInWindow = false; ///< the requested sample is timed by the IdleClock
    };

    [[nodiscard]] bool mayFollow(LockId id) const { return m_followedHint[id.slot % m_followedHint.size()]; }
    void consider(const LockRecord& record, const KeyReading& reading);
    void follow(const LockRecord& record, SteadyTime now, bool hadAccess);
    void askRefCount(const LockRecord& record);
    void readCounters();
    void receiveCounters(const Result<ReplyView>& reply, SteadyTime sentAt, qint64 ownAnnouncements);
    void checkForSave();
    void attribute(SteadyTime countedAt);
    void publish(Followed& followed, const LockRecord& record);
    [[nodiscard]] const LockRecord* recordOf(const Followed& followed);
    /// False if the lock need not be followed any more.
    [[nodiscard]] bool review(Followed& followed, SteadyTime now, int& allowance);
    [[nodiscard]] int budgetShare() const;
    [[nodiscard]] int sampleAllowance() const;
    [[nodiscard]] Milliseconds sampleInterval(const PollEvidence& evidence, SteadyTime now) const;
    void requestSample(const LockRecord& record);
    [[nodiscard]] bool isDisturbed(SteadyTime now) const;
    [[nodiscard]] bool needsWindow(const Followed& followed, const LockRecord& record, SteadyTime now) const;
    [[nodiscard]] IdleClock idleClock() const;
    void advanceWindow();
    void sampleInWindow();

    Connection& m_connection;
    const Clock& m_clock;
    LockTracker& m_tracker;
    VerifyQueue& m_queue;
    const bool m_isEager;
    std::map<quint32, Followed> m_followed; // by slot
    // Set for every followed slot, modulo its size. It spares most readings a search of the map, which is rarely
    // cached.
    std::bitset<16384> m_followedHint;
    quint32 m_nextSlot = 0; // where sample() continues
    Routine m_routine = Routine::Polled;
    SteadyTime m_sampledAt {};
    SteadyTime m_announcedAt {};
    SteadyTime m_countedAt {};
    SteadyTime m_undisturbedSince {}; // no other Lockscope has announced a read since
    SteadyTime m_disturbedAt {}; // when the announcement of another Lockscope was last noticed
    SteadyTime m_pausedAt {}; // when the announcements last left room for a window
    SteadyTime m_saveCheckedAt {};
    QTimer m_windowTimer;
    QByteArray m_evictionPolicy;
    PollingObstacle m_reportedObstacle = PollingObstacle::None;
    size_t m_windows = 0; // sampled so far
    bool m_isWindowOpen = false;
    bool m_wantsWindow = false; // as of the latest sample()
    bool m_isSaving = false;
    std::optional<qint64> m_otherAnnouncements;
    qint64 m_ownAnnouncements = 0;
    int m_earlyChecks = 0; // left until the next sample()
    int m_quietLocks = 0; // published, ever
    bool m_isNoTouchOn = false;
    bool m_isReplica = false;
    bool m_isCounting = false; // INFO is in flight
    bool m_hasCounters = true; // until a reply shows otherwise
    bool m_isInfoRefused = false;
    bool m_isRefCountRefused = false;
    bool m_sharesIntegers = false;
};

} // namespace lockscope
