// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/assessment.h"
#include "operations/release/releasecandidate.h"

#include <array>

namespace lockscope {

/// Whether a holder still runs, in the order of the harm that a release can do. Dead needs positive evidence.
enum class HolderState : quint8 { Dead, Unknown, Live };
inline constexpr std::array holderStates { HolderState::Dead, HolderState::Unknown, HolderState::Live };

/// Why a lock of a batch starts unchecked.
enum class ReleaseRisk : quint8 {
    None,
    LiveHolder,
    ConnectedName, ///< a connection has the name in the token; it belongs to the holder, a sibling or a successor
    Leader,
    PossibleLock,
};

/// Whether the selected holder has renewed the lock since it was selected.
[[nodiscard]] bool isRenewedSinceSelection(const ReleaseCandidate& candidate);
/// The verdict on the candidate's hold, with the latest evidence and read.
[[nodiscard]] Assessment verdictOfCandidate(const ReleaseCandidate& candidate);
[[nodiscard]] HolderState holderStateOf(const ReleaseCandidate& candidate);

/// The locks of one process, or those whose tokens identify no process, and whose holders had the same name and state
/// at first.
struct HolderGroup {
    QByteArray process; ///< processKeyOf(); empty if the holders are unidentified
    QList<qsizetype> locks {}; ///< indexes of candidates
    std::array<qsizetype, holderStates.size()> locksByState {}; ///< by the evidence of each lock alone
    QString name {}; ///< what the Holder column of the lock list shows for all these locks; may be empty
    bool hasConnectedName = false; ///< of one lock; always false without `process`

    /// Live if one lock shows that, and dead only if all do.
    [[nodiscard]] HolderState state() const;
};

struct HolderCount {
    qsizetype holders = 0; ///< an unidentified holder counts once for each lock
    qsizetype locks = 0;
};

/// Groups the locks of a batch by holder, and unchecks those that are risky to release unless the operator has decided
/// about them. The groups never change. A value without I/O.
class BatchHolders {
public:
    BatchHolders() = default; ///< has no groups, and update() does nothing
    explicit BatchHolders(QList<ReleaseCandidate>& candidates);

    /// Call after the candidate at `index` has been read.
    void update(QList<ReleaseCandidate>& candidates, qsizetype index);

    /// Dead holders come first, and live holders last.
    [[nodiscard]] const QList<HolderGroup>& groups() const { return m_groups; }
    [[nodiscard]] qsizetype groupAt(qsizetype index) const { return m_locks.at(index).group; }
    [[nodiscard]] HolderState stateAt(qsizetype index) const;
    [[nodiscard]] ReleaseRisk riskAt(qsizetype index) const;
    [[nodiscard]] HolderCount count(HolderState state) const;

private:
    struct Lock {
        qsizetype group = 0;
        HolderState state = HolderState::Unknown;
        ReleaseRisk risk = ReleaseRisk::None; ///< apart from a live holder
        bool hasConnectedName = false;
        bool hasOtherHolder = false; ///< the operator has selected a new holder, to which the group does not apply
    };

    void noteConnectedName(QList<ReleaseCandidate>& candidates, qsizetype index);
    void uncheckIfRisky(ReleaseCandidate& candidate, qsizetype index) const;

    QList<HolderGroup> m_groups;
    QList<Lock> m_locks;
};

} // namespace lockscope
