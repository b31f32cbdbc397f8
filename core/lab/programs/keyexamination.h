// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/keydaemonrun.h"
#include "lab/programs/keyschedule.h"
#include "lab/programs/scheduleverdict.h"

namespace lockscope {

/// The schedules for one key of a program: whether the key is a lock, and then its checks. One thread.
class KeyExamination : private KeyUnderTest {
public:
    explicit KeyExamination(const KeyUnderTest& key)
        : KeyUnderTest(key)
    {
    }

    /// The plan of the disturbed runs. `hold` and `twin` come from two undisturbed runs.
    [[nodiscard]] static ProgramPlan planRuns(
        const ProgramContext& context, const ProgramHold& hold, const ProgramHold& twin, const ProgramWork& work);

    /// Call it once. Returns the positions that failed. To confirm failures, pass those and their checks; other runs
    /// are then left out.
    Task<SchedulePositions> run(QByteArrayList suspects, SchedulePositions positions);
    [[nodiscard]] const KeyExclusion& exclusion() const { return m_exclusion; }
    /// Whether a refused run omitted a line of the holders, or one of their writes to another key.
    [[nodiscard]] bool showsProtectedWork() const;
    /// Call it only if the key is a lock.
    [[nodiscard]] ProgramLock lock() const;
    /// Whether the key is known not to be a lock.
    [[nodiscard]] bool isData() const;

private:
    /// A confirmation runs only `positions`.
    Task<SchedulePositions> runSchedule(SchedulePositions positions, bool isConfirmation);
    /// For a run that was refused at `attempt`, and that the lab may have had to end.
    void noteWaiter(const ProgramTrace& run, const ProgramStep& attempt);
    void noteEarlyDeadline();
    void noteUnseenWrites();
    /// Whether holders write a key after the release that they have only read during the hold, unlike a refused run.
    [[nodiscard]] bool writesBackAfterRelease() const;
    /// With `hasDeadline`, a time in the value also ends the lease.
    void checkLease(const ProgramTrace& run, bool hasDeadline);

    // The schedules return what repeatMissedRuns() expects.
    Task<QString> crashBeforeTtl();
    void judgeCrash(const ProgramStep& acquisition, const ProgramTrace& successor, bool isAged);
    Task<> signalWaiter();
    Task<> checkOutages(bool isConfirmation);
    /// Returns whether the program worked without its lock.
    bool judgeOutage(const ScheduleOutcome& outcome);
    void judgeOutageOfTakeover(const ScheduleOutcome& outcome);

    KeyExclusion m_exclusion { *this };
    KeySchedule m_schedule { *this, m_exclusion };
    KeyDaemonRun m_daemonRun { *this };
    std::optional<std::chrono::seconds> m_waiterDuration; ///< as in ProgramLock
};

} // namespace lockscope
