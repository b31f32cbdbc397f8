// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/otherholder.h"

namespace lockscope {

/// The schedules that decide whether a key is a lock, and whether that lock excludes other runs. One thread.
class KeyExclusion : private KeyUnderTest {
public:
    explicit KeyExclusion(const KeyUnderTest& key)
        : KeyUnderTest(key)
        , m_otherHolder(key)
    {
    }

    /// Call it once, and first.
    Task<> checkExclusion();
    /// Whether another undisturbed run does what a refused run omitted. Work that has run out would stop a run too, and
    /// so would the locks that earlier runs have left on other servers.
    Task<bool> stillWorks();
    [[nodiscard]] static QString exhaustedWorkText();
    /// False if a refused run may have acquired the lock on other servers. Call it only if isLock().
    Task<bool> isDecidedByPrivateServer();

    /// Fails exclusion for a run that printed the work after its `attempt` had met the other holder.
    void convictOfWork(const ProgramStep& attempt, const WorkSighting& sighting);
    /// Work without an excuse blocks the check, so that the test cannot pass.
    void noteUnprovenWork(ProgramCheck check, const WorkSighting& sighting);
    /// Leaves the check undecided if a timer has ended the run, and returns whether that is so.
    bool noteSilence(ProgramCheck check, const ProgramTrace& run);
    /// For a refused run that did what a holder does, which the lab does not know to be the work.
    void noteRepeatedWork();

    /// Whether the rival looked at a value that may name an owner, and that all runs write.
    [[nodiscard]] bool mayShareOwner() const;

    [[nodiscard]] bool isLock() const { return m_isLock; }
    /// Not empty if the key is a lock.
    [[nodiscard]] const std::optional<ProgramRefusal>& refusal() const { return m_refusal; }
    [[nodiscard]] const ProgramTrace& rival() const { return m_rival; }
    [[nodiscard]] OtherHolder& otherHolder() { return m_otherHolder; }
    /// Whether the refused run omitted the printed work.
    [[nodiscard]] bool stopsWork() const { return m_stopsWork; }
    [[nodiscard]] bool needsWork() const { return m_needsWork; }
    [[nodiscard]] bool hasRunOutOfWork() const { return m_hasRunOutOfWork; }

private:
    /// The other keys that a run meets, by the shape of the step that they precede.
    using Placements = QHash<QByteArray, QList<SnapshotKey>>;

    Task<ProgramTrace> runAgainst(Placements placements);
    /// Returns what repeatMissedRuns() expects.
    Task<QString> tryAgainst(Placements placements, ProgramTrace& trace);
    [[nodiscard]] bool mayBeSwappedData() const;
    [[nodiscard]] bool hasEarlyQuorum() const { return m_context.hasEarlyQuorum && m_work.mayPrecedeReply(); }
    [[nodiscard]] bool mayIgnoreRefusal() const;
    [[nodiscard]] bool repeatsWritesOfHolder() const;
    [[nodiscard]] bool resetsDataOfHolder() const;
    Task<> checkIgnoredRefusal();
    Task<> checkWakeUp();
    void judgeExclusionByWrites();
    void noteSlowControl(const ProgramTrace& control);
    void noteUnfinishedRun(ProgramCheck check, SteadyTime::duration watched);

    OtherHolder m_otherHolder;
    ProgramTrace m_rival;
    std::optional<ProgramRefusal> m_refusal;
    bool m_isLock = false;
    bool m_stopsWork = false;
    bool m_needsWork = false;
    bool m_hasRunOutOfWork = false;
};

} // namespace lockscope
