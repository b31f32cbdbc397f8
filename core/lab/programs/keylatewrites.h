// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/keyexclusion.h"

namespace lockscope {

/// The schedules in which a holder's lease ends before one of its releases or renewals. One thread.
class KeyLateWrites {
public:
    /// `exclusion` has found a lock. The results go to `checks`. All arguments outlive this object.
    KeyLateWrites(ProgramContext& context, const ProgramHold& hold, const ProgramHold& twin, const ProgramPlan& plan,
        const KeyExclusion& exclusion, ProgramChecks& checks);

    [[nodiscard]] ProgramCheck checkOf(qsizetype write) const;
    /// `write` is one of ProgramHold::ownWrites(). The check is skipped if the lock cannot pass to another holder.
    Task<> examine(qsizetype write);
    /// Why that is so for a lock without a TTL.
    [[nodiscard]] static QString noSuccessorText();

private:
    /// What a run did about a lock whose deadline has passed.
    enum class Takeover : quint8 {
        Missed, ///< the run did not reach the lock
        Refused,
        Made,
    };

    /// Returns what repeatMissedRuns() expects.
    Task<QString> passDeadline(qsizetype write);
    /// Leaves only `held` on the server, with its times in the past. Returns whether it contains any.
    Task<bool> placeAged(SnapshotKey held);
    Task<Takeover> awaitTakeover(ProgramRun& successor);
    Task<bool> sparesLiveHolder(qsizetype write);
    Task<Takeover> offerAged(SnapshotKey held);
    [[nodiscard]] QString leaseEndText() const;

    [[nodiscard]] bool isAlike(const ProgramStep& step, qsizetype index) const;
    Task<bool> runUpTo(ProgramRun& run, qsizetype index);
    /// From the acquisition, with a margin.
    [[nodiscard]] Milliseconds timeToReach(qsizetype index) const;
    void planEnd(ProgramRun& run, qsizetype index) const;
    Task<> endLease();
    [[nodiscard]] bool mayDependOnTime(bool hasReadClock) const;

    // The schedules return what repeatMissedRuns() expects.
    Task<QString> delayWrite(qsizetype write, bool isRepeat);
    [[nodiscard]] QString missOfRival(const ProgramRun& rival, ProgramCheck check);
    Task<> moveRivalToOtherHost(const ProgramRun& former, const ProgramRun& rival);
    void judgeDelayedWrite(ProgramCheck check, const ProgramRun& former, const ProgramRun& rival, bool hasReadClock);

    [[nodiscard]] QList<qsizetype> readsBefore(qsizetype write) const;
    Task<QString> delayRead(qsizetype read, qsizetype write);
    void convictAfterRead(ProgramCheck check, const ProgramRun& former, const ProgramStep& read);

    ProgramContext& m_context;
    const ProgramHold& m_hold;
    const ProgramHold& m_twin;
    const ProgramKey m_key;
    const ProgramPlan& m_plan;
    const KeyExclusion& m_exclusion;
    ProgramChecks& m_checks;
    std::optional<bool> m_hasDeadline; ///< whether runs take the lock over after a time in its value; empty: not tried
    bool m_isRivalOnOtherHost = false; ///< the lab has changed the host name in the latest rival's token
    std::optional<ProgramStep> m_successor; ///< gave a rival the lock, which the delayed write then left alone
};

} // namespace lockscope
