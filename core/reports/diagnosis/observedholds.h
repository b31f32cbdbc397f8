// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/lockstory.h"
#include "locks/lockevent.h"
#include "reports/incidentnote.h"

namespace lockscope {

/// Lists the successive holds of one key from the events of a watch, to show who ran when. No I/O; one thread.
class ObservedHolds {
public:
    static constexpr qsizetype mostHolds = 100;

    /// Every event of that key, in order.
    void take(const LockEvent& event);
    /// Every changed record of that key, after the events of its delta, because readers and permits come and go without
    /// events. `nowMs`: wall clock.
    void take(const LockRecord& record, qint64 nowMs);
    /// The latest `mostHolds` holds, oldest first. A current hold lasts until `nowMs` (wall clock). `traced`
    /// is what a trace saw of the key, and names the clients.
    [[nodiscard]] QList<NotedHold> holds(qint64 nowMs, const LockStory& traced = {}) const;
    /// The events of the holds whose owner hints pass `isWanted`, without key and database.
    [[nodiscard]] LockStory story(const std::function<bool(const QList<OwnerHint>&)>& isWanted) const;
    /// Of the latest event; wall clock.
    [[nodiscard]] qint64 changedMs() const { return m_changedMs; }

private:
    struct Hold : NotedHold {
        quint64 tokenId = 0;
        quint32 tokenPrint = 0;
        qint64 ttlMs = 0;
        qint64 renewals = 0;
        qint64 firstRenewalMs = 0;
        qint64 lastRenewalMs = 0;
        QString forcedBy {};
        bool isEndCertain = true;
    };

    Hold& add(FamilyId family, const QByteArray* token, qint64 fromMs);

    QList<Hold> m_holds;
    qint64 m_changedMs = 0;
};

} // namespace lockscope
