// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressprogram.h"
#include "lab/programs/holderroutine.h"

namespace lockscope {

/// What the options and the earlier runs say about the course of a run. A value.
struct ProgramPlan {
    bool hasTrigger = false;
    bool hasWork = false;
    std::optional<Milliseconds> duration {};
    Milliseconds connection = programlimits::connection; ///< until the first command
    Milliseconds runLimit = programlimits::firstRun; ///< from the first command, if there is no trigger
    Milliseconds triggerDelay { 0 }; ///< from the start until the first try
    Milliseconds startup { 0 }; ///< from the start until the first run had its locks
    std::optional<QSet<ProgramKey>> releasedKeys {}; ///< by the first run

    // For the experiments on one key.
    QByteArray attempt {}; ///< the shape of the attempt to acquire; empty for an undisturbed run
    QSet<QByteArray> usualShapes {}; ///< of an undisturbed run
    Milliseconds needed { 0 }; ///< from the attempt, until an event may end the run
    SteadyTime::duration activeTime {}; ///< from the acquisition, until holders had shown all of their work
    bool exitsUnaided = false;
    bool isSynchronous = false; ///< holders had finished when their trigger ended
    HolderRoutine routine {};
};

/// How one try of the trigger ended.
enum class TriggerEnd : quint8 {
    Succeeded,
    Failed, ///< the request may have arrived
    Unreachable, ///< some connection was refused, so a lock that is tried afterward is not tried for this trigger
    Undelivered, ///< its only connection was refused, so no lock is tried for it
    Unusable, ///< the shell could not run the command
};
[[nodiscard]] TriggerEnd triggerEndOf(const QString& command, int exitCode, const QStringList& output);

/// Decides when a run starts its trigger, and when the run ends. No I/O and no clock.
class ProgramPace {
public:
    ProgramPace(ProgramPlan plan, SteadyTime start);

    /// The program has sent this step, which may yet be failed.
    void noteCommand(const ProgramStep& step, bool mayTryLock);
    void noteAcquisition(const ProgramKey& key, SteadyTime now);
    void noteRelease(const ProgramKey& key, SteadyTime now);
    void noteShortenedTtl(const ProgramKey& key, SteadyTime now);
    void noteProgramOutput(SteadyTime now) { m_printedAt = now; }
    void noteWork(SteadyTime now);
    /// The lab has kept the program waiting for this long, which does not count towards the run's limit.
    void noteDelay(SteadyTime::duration delay) { m_delay += delay; }
    void noteTriggerStart(SteadyTime now);
    void noteTriggerEnd(TriggerEnd end, SteadyTime now);

    /// Empty while the trigger runs, and if it must not be tried again.
    [[nodiscard]] std::optional<SteadyTime> nextTrigger() const;
    [[nodiscard]] SteadyTime deadline() const;

    [[nodiscard]] bool isTriggerRunning() const { return m_tries > 0 && !m_triggerEnd; }
    /// Whether the last try has failed without any sign that it reached the program.
    [[nodiscard]] bool hasTriggerFailed() const;
    /// Whether the program has done all that it will do for the trigger.
    [[nodiscard]] bool isAnswered() const;
    /// The ProgramPlan::triggerDelay that saves the next run from tries that come too early.
    [[nodiscard]] Milliseconds nextTriggerDelay() const { return m_nextTriggerDelay; }

private:
    struct Hold {
        SteadyTime since {};
        bool isReleased = false;
    };

    void noteQueue(const ProgramStep& step);
    void noteEffect();
    [[nodiscard]] SteadyTime afterStartup(SteadyTime earliest) const;
    [[nodiscard]] SteadyTime endOfAttempt() const;
    [[nodiscard]] SteadyTime endWithoutTrigger() const;
    [[nodiscard]] SteadyTime endWithRunningTrigger() const;
    [[nodiscard]] SteadyTime endAfterTrigger() const;
    [[nodiscard]] bool awaitsRelease() const;

    ProgramPlan m_plan;
    SteadyTime m_start;
    SteadyTime m_printedAt {};
    SteadyTime m_lastMatchAt {};
    std::optional<SteadyTime> m_connectedAt;
    SteadyTime::duration m_delay {};
    std::optional<SteadyTime> m_attemptedAt;
    std::optional<SteadyTime> m_retriedAt;
    QHash<ProgramKey, Hold> m_holds; ///< the first of each key
    std::optional<ProgramKey> m_queue; ///< to which the trigger has added a job
    bool m_hasFetched = false;

    int m_tries = 0;
    Milliseconds m_nextTriggerDelay;

    // Since the latest try began.
    SteadyTime m_triggeredAt {};
    SteadyTime m_triggerEndedAt {};
    std::optional<TriggerEnd> m_triggerEnd;
    bool m_hasEffect = false; ///< a lock was tried for it, or the work was printed
    std::optional<SteadyTime> m_acquiredAt;
    std::optional<SteadyTime> m_releasedAt;
    std::optional<SteadyTime> m_workedAt;
};

} // namespace lockscope
