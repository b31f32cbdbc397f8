// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/recording.h"

#include <functional>

namespace lockscope {

/// What a watch told, told again: first everything that lived at a moment, then each change. Records and events are
/// those of the past (recordedlock.h): tokens are shownPrint(), times pastTime().
class Replay final : public Recording::Visitor {
public:
    /// `delta` is what changed until `atMs` and since the last step; false stops.
    using Step = std::function<bool(const LockDelta& delta, qint64 atMs)>;
    Replay(qint64 sinceMs, Step step);

    /// Runs through the recording; answers until when something is known.
    qint64 run(Recording& recording, qint64 untilMs);
    /// What is known of the holder of a token, during a step and until the next call; null: nothing.
    [[nodiscard]] const RecordedHolder* holderOf(const QByteArray& token) const;

    void onSegment(std::shared_ptr<EntryReader> reader, bool goesOn, qint64 knownUntilMs) override;
    [[nodiscard]] bool wantsMore() const override { return m_wantsMore; }
    void onStatus(const WatchStatus& status) override;
    void onName(quint32 slot, bool isSame) override;
    void onLock(quint32 slot) override;
    void onGone(quint32 slot) override;
    void onEvent(const RecordedEvent& event) override;
    void onGap(const RecordedGap& gap) override;
    void onStateEnds() override;

private:
    /// Who is in a slot, as the steps have told.
    struct Tenant {
        quint32 generation = 0;
        qint32 database = 0;
        QByteArray key;
        FamilyId family = FamilyId::None;
        SharedLock lock; ///< null: none that is live
    };

    void follow();
    void finishStep();
    void tellAll();
    void end(quint32 slot);
    [[nodiscard]] FamilyId familyOf(const QByteArray& name);

    const qint64 m_sinceMs;
    const Step m_step;
    std::shared_ptr<EntryReader> m_reader;
    SlotTable<Tenant> m_tenants;
    QHash<QByteArray, FamilyId> m_families;
    LockDelta m_delta;
    qint64 m_stepMs = 0; // the time of what is in m_delta
    bool m_hasBegun = false; // the first step was told
    bool m_hasNewStatus = false; // that no step has told yet
    bool m_inState = false;
    bool m_goesOn = false;
    bool m_wantsMore = true;
};

} // namespace lockscope
