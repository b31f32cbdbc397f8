// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/assessment.h"
#include "operations/release/releasecandidate.h"

namespace lockscope {

/// Why a lock of a batch starts unchecked.
enum class ReleaseRisk : quint8 {
    None,
    LiveHolder,
    Connected, ///< the holder's process still runs, or a connection has the name in the token
    PausedRenewals, ///< renewals are late or have stopped, but the holder is not known to be gone
    NotStopped, ///< not gone, while another selected holder has stopped or is gone, or its own renewal is not yet due
    Leader,
    PossibleLock,
};

/// Whether the selected holder has renewed the lock since it was selected.
[[nodiscard]] bool isRenewedSinceSelection(const ReleaseCandidate& candidate);
/// The verdict on the candidate's hold, with the latest evidence and read.
[[nodiscard]] Assessment verdictOfCandidate(const ReleaseCandidate& candidate);
/// Greater for the state in which a release can do more harm.
[[nodiscard]] int releaseHarmOf(Liveness state);

/// One row of a batch: the locks that have one state and, as far as is known, one holder.
struct HolderGroup {
    QByteArray process {}; ///< processKeyOf(); empty if the tokens name no process
    QString name {}; ///< empty if the holder is not identified
    Liveness state = Liveness::Unknown;
    QList<qsizetype> locks {}; ///< indexes of candidates
    QString evidence {}; ///< for `state`; translated
};

/// Groups the locks of a batch by holder and state, and unchecks those that are risky to release unless the operator
/// has decided about them. It never checks a lock. A value without I/O; one thread.
class BatchHolders {
public:
    BatchHolders() = default; ///< is empty, and update() does nothing
    explicit BatchHolders(QList<ReleaseCandidate>& candidates);

    /// Call after the candidate at `index` has been read, or has got a later record.
    void update(QList<ReleaseCandidate>& candidates, qsizetype index);

    [[nodiscard]] bool isEmpty() const { return m_locks.isEmpty(); }
    /// At first, stopped holders come first and live holders last. A lock whose state changes moves to another group,
    /// and the groups keep their order. The reference is valid until the next update().
    [[nodiscard]] const QList<HolderGroup>& groups() const;
    /// A process that its token names is alive if any of its locks is.
    [[nodiscard]] Liveness stateAt(qsizetype index) const;
    /// Why the lock was unchecked; None if it was not, or only by the operator.
    [[nodiscard]] ReleaseRisk riskAt(qsizetype index) const { return m_locks.at(index).risk; }
    /// For the holders whose renewals are missing, or else for all. It has no influence on what is checked.
    [[nodiscard]] ClosedConnections closedConnections() const;

private:
    struct Lock {
        QByteArray process {}; ///< empty if the token names none
        QByteArray holder {}; ///< equal for the locks that may share a row
        QString name {};
        SharedLock hold {}; ///< the newest evidence
        Assessment verdict {}; ///< of `hold`, without its finding
        ReleaseRisk ownRisk = ReleaseRisk::None; ///< of the key, whoever holds it
        ReleaseRisk risk = ReleaseRisk::None;
        bool showsLife = false; ///< it is alive, or its process renews a lock that may not be selected
        bool isConnected = false; ///< at any time since the dialog opened
        bool isAdopted = false; ///< the operator has selected a new holder
        mutable qsizetype row = -1; ///< in the latest groups()
    };
    struct Process {
        QList<qsizetype> locks {};
        qsizetype aliveLocks = 0;
        bool isConnected = false;
        bool isGone = false; ///< by one of its locks, when the dialog opened
    };

    void noteEvidence(const ReleaseCandidate& candidate, qsizetype index);
    [[nodiscard]] bool isHolderGone(qsizetype index) const;
    [[nodiscard]] bool hasHolderStopped(qsizetype index) const;
    [[nodiscard]] bool isConnected(qsizetype index) const;
    [[nodiscard]] ReleaseRisk presentRiskAt(qsizetype index) const;
    void uncheckIfRisky(ReleaseCandidate& candidate, qsizetype index, ReleaseRisk risk);
    [[nodiscard]] QString evidenceOf(const HolderGroup& group) const;

    QList<Lock> m_locks;
    QHash<QByteArray, Process> m_processes;
    mutable QList<HolderGroup> m_groups;
    mutable bool m_areGroupsCurrent = false;
};

} // namespace lockscope
