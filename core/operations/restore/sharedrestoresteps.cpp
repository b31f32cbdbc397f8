// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/restore/sharedrestoresteps.h"

#include "operations/execute/announcer.h"

#include <algorithm>
#include <ranges>

namespace lockscope {

namespace {

using RestoreEnding = SharedRestoreSteps::Ending;

void writeRestoreIntents(
    AuditWriter& audit, const QList<AuditIntent>& intents, UniqueFunction<void(QList<Result<qint64>>)> handler)
{
    audit.appendIntents(
        intents, [count = intents.size(), handler = std::move(handler)](const Result<QList<qint64>>& ids) mutable {
            QList<Result<qint64>> replies;
            for (qsizetype i = 0; i < count; ++i)
                replies.append(ids ? Result<qint64>(ids->at(i)) : fail(ids.error()));
            handler(std::move(replies));
        });
}

void announceRestores(LockRouter& router, const QList<RestoreEnding>& endings)
{
    std::vector<RestoreEnding> groups;
    for (const RestoreEnding& ending : endings) {
        const Announcement& own = ending.announcement;
        const auto group = std::ranges::find_if(groups, [&](const RestoreEnding& other) {
            return other.place == ending.place && other.announcement.database == own.database
                && other.announcement.reason == own.reason && other.announcement.ticket == own.ticket;
        });
        if (group == groups.end())
            groups.push_back(ending);
        else
            group->announcement.locks += own.locks;
    }

    for (RestoreEnding& group : groups)
        announce(router, group.place, std::move(group.announcement));
}

void writeRestoreEndings(LockRouter& router, AuditWriter& audit, const QList<RestoreEnding>& endings,
    UniqueFunction<void(QList<Status>)> handler)
{
    announceRestores(router, endings);

    const auto outcomes
        = endings | std::views::transform(&RestoreEnding::outcome) | std::ranges::to<QList<AuditOutcome>>();
    audit.appendOutcomes(
        outcomes, [count = outcomes.size(), handler = std::move(handler)](const Status& written) mutable {
            handler(QList<Status>(count, written));
        });
}

} // namespace

SharedRestoreSteps::SharedRestoreSteps(LockRouter& router, AuditWriter& audit)
    : m_reads(std::bind_front(&AuditWriter::readOldValues, &audit))
    , m_intents(std::bind_front(&writeRestoreIntents, std::ref(audit)))
    , m_endings(std::bind_front(&writeRestoreEndings, std::ref(router), std::ref(audit)))
{
}

SharedRestoreSteps::~SharedRestoreSteps() { m_endings.flush(); }

void SharedRestoreSteps::readOldValue(qint64 id, UniqueFunction<void(Result<AuditOldValue>)> handler)
{
    m_reads.add(id, std::move(handler));
}

void SharedRestoreSteps::compare(
    const FormerServers& servers, const AuditEntry& entry, UniqueFunction<void(bool isOurs)> handler)
{
    const auto running = std::ranges::find_if(m_comparisons, [&](const Comparison& other) {
        return other.masters == servers.masters && other.entry.server == entry.server
            && other.entry.servers == entry.servers;
    });
    if (running != m_comparisons.end())
        return running->handlers.push_back(std::move(handler));

    const auto added = m_comparisons.insert(m_comparisons.end(), Comparison { servers.masters, entry });
    added->handlers.push_back(std::move(handler));
    servers.compare(entry, &m_context, [this, added, alive = QPointer(&m_context)](bool isOurs) {
        if (!alive)
            return;
        auto handlers = std::move(added->handlers);
        m_comparisons.erase(added);
        for (auto& waiting : handlers)
            waiting(isOurs);
    });
}

void SharedRestoreSteps::findLaterHolders(const AuditEntry& entry, UniqueFunction<void(LaterHolders)> handler)
{
    if (m_laterHolders)
        m_laterHolders->add(entry, std::move(handler));
    else
        handler({});
}

void SharedRestoreSteps::recordIntent(AuditIntent intent, UniqueFunction<void(Result<qint64>)> handler)
{
    m_intents.add(std::move(intent), std::move(handler));
}

void SharedRestoreSteps::recordEnding(Ending ending, UniqueFunction<void(Status)> handler)
{
    m_endings.add(std::move(ending), std::move(handler));
}

} // namespace lockscope
