// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/holds/announcedholds.h"
#include "watch/holds/holdending.h"
#include "watch/lockexaminer.h"
#include "watch/state/lockstore.h"

namespace lockscope {

/// Whether the reading shows that the key does not exist, or is no longer visible.
[[nodiscard]] bool isKeyGone(const KeyReading& reading);

/// What the writes since the last read were, if the key still has the same token.
enum class SameToken : quint8 {
    SameHold, ///< there were none, or they were renewals
    Handover, ///< a release and an acquisition
    Unknown, ///< client tracking cannot tell a handover from renewals or from the writes of refused clients
};

/// Collects the evidence for decideEnding() in one database: announcements, deadlines and the server's losses. No I/O;
/// one thread.
class HoldEndings {
public:
    /// Whether notifications or client tracking announce every change.
    void setHearsChanges(bool hears) { m_hearsChanges = hears; }
    [[nodiscard]] AnnouncedHolds& announced() { return m_announced; }
    [[nodiscard]] LossEvidence& losses() { return m_losses; }
    [[nodiscard]] const LossEvidence& losses() const { return m_losses; }

    /// What is known about the end of the hold in `slot`. `fresh`: the lease of a new holder; null if there is none.
    [[nodiscard]] EndEvidence evidenceOf(
        const LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints, const LeaseEnd* fresh) const;
    /// When the hold in `slot` ended. Call it before the key's announcements are taken.
    [[nodiscard]] HoldTiming timingOf(const LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints,
        const EndEvidence& evidence) const;
    /// If the reading shows that the hold ended before its deadline without a notification: what is known about it.
    [[nodiscard]] std::optional<Disappearance> unexplainedEnd(
        const LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints) const;
    /// The reading has the token of the hold in `slot`. This is the one place that decides whether the hold continues.
    [[nodiscard]] SameToken judgeSameToken(
        const LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints) const;
    /// Removes the unread holds that may instead be the writes around one acquisition of `token`. Returns their number.
    [[nodiscard]] quint64 removeUnproven(
        std::vector<UnreadHold>& holds, QByteArrayView key, QByteArrayView token) const;
    /// A read has shown that the hold ended at `end`: its key was absent, or had another value.
    void noteSeenEnd(const LockRecord& record, SteadyTime end);
    /// The known holder was read again. Returns how many earlier holds can no longer be reported.
    [[nodiscard]] quint32 confirmHolder(const LockRecord& record, const ChangeHints& hints, const Clock& clock);
    /// Call for every ending that was decided.
    void noteEnding(const HoldEnding& ending, SteadyTime now);
    [[nodiscard]] quint64 forgotten() const { return m_forgotten; } ///< locks lost in restarts and failovers, ever

private:
    [[nodiscard]] SameToken judgeTouches(const LockStore::Slot& slot) const;
    [[nodiscard]] KeyVerb endingVerb(QByteArrayView key, KeyVerb latest) const;
    [[nodiscard]] bool endedAtDeadline(
        const LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints, const LeaseEnd* fresh) const;
    [[nodiscard]] Disappearance disappearanceOf(
        const LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints) const;

    AnnouncedHolds m_announced;
    LossEvidence m_losses;
    quint64 m_forgotten = 0;
    bool m_hearsChanges = false;
};

} // namespace lockscope
