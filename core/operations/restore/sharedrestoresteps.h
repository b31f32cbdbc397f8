// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditwriter.h"
#include "locks/announcement.h"
#include "operations/execute/lockrouter.h"
#include "operations/restore/formerservers.h"
#include "operations/restore/groupedcalls.h"
#include "operations/restore/laterholders.h"

#include <list>

namespace lockscope {

/// The steps that concurrent restores take together, so that a batch does not need an audit transaction, a server check
/// and an announcement for each lock. Each handler is called once, unless this object is destroyed first. Engine
/// thread.
class SharedRestoreSteps {
public:
    struct Ending {
        AuditOutcome outcome;
        LockLocation place {};
        Announcement announcement {}; ///< without locks if nothing was restored
    };

    /// Both arguments outlive this object.
    SharedRestoreSteps(LockRouter& router, AuditWriter& audit);
    ~SharedRestoreSteps(); ///< passes the remaining outcomes to the audit log

    void readOldValue(qint64 id, UniqueFunction<void(Result<AuditOldValue>)> handler);
    /// FormerServers::compare(). Joins an identical comparison that is under way; no result is cached.
    void compare(const FormerServers& servers, const AuditEntry& entry, UniqueFunction<void(bool isOurs)> handler);
    /// Without a source, findLaterHolders() finds none.
    void setLaterHolderSource(LaterHolderSource source) { m_laterHolders.emplace(std::move(source)); }
    void findLaterHolders(const AuditEntry& entry, UniqueFunction<void(LaterHolders)> handler);
    /// `handler` gets the ID of the intent once it is on disk.
    void recordIntent(AuditIntent intent, UniqueFunction<void(Result<qint64>)> handler);
    /// Announces the restore and writes its outcome.
    void recordEnding(Ending ending, UniqueFunction<void(Status)> handler);

private:
    struct Comparison {
        QList<QPointer<Connection>> masters;
        AuditEntry entry;
        std::vector<UniqueFunction<void(bool)>> handlers {};
    };

    GroupedCalls<qint64, Result<AuditOldValue>> m_reads;
    GroupedCalls<AuditIntent, Result<qint64>> m_intents;
    GroupedCalls<Ending, Status> m_endings;
    std::optional<GroupedCalls<AuditEntry, LaterHolders>> m_laterHolders;
    std::list<Comparison> m_comparisons;
    QObject m_context; // the parent of the comparisons' own objects
};

} // namespace lockscope
