// SPDX-License-Identifier: GPL-3.0-or-later
#include "memory/timelinepast.h"

#include "assessment/thresholds.h"
#include "audit/auditplace.h"
#include "memory/auditbook.h"
#include "recording/recording.h"
#include "trends/recordedactivity.h"

#include <algorithm>
#include <limits>

namespace lockscope {

namespace {

/// Passes the statuses of a recording to a log, and skips its locks.
class RecordedServerEvents final : public Recording::Visitor {
public:
    explicit RecordedServerEvents(qint64 untilMs)
        : m_untilMs(untilMs)
    {
    }

    void onSegment(std::shared_ptr<EntryReader> reader, bool goesOn, qint64 knownUntilMs) override
    {
        m_reader = std::move(reader);
        if (!goesOn && knownUntilMs > 0 && knownUntilMs < m_untilMs)
            m_log.interrupt(knownUntilMs);
    }
    void onStatus(const WatchStatus& status) override
    {
        if (wantsMore())
            m_log.take(status, { pastTime(m_reader->nowMs()), m_reader->nowMs() });
    }
    [[nodiscard]] bool wants(const RecordedName& /*name*/) override { return false; }
    [[nodiscard]] bool wantsMore() const override { return !m_reader || m_reader->nowMs() < m_untilMs; }

    [[nodiscard]] ServerEventLog& log() { return m_log; }

private:
    const qint64 m_untilMs;
    std::shared_ptr<EntryReader> m_reader;
    ServerEventLog m_log;
};

} // namespace

RecordedPast readRecordedPast(const QString& recording, qint64 untilMs)
{
    Result<Recording> opened = Recording::open(recording);
    if (!opened)
        return {};

    RecordedServerEvents visitor(untilMs != 0 ? untilMs : std::numeric_limits<qint64>::max());
    Recording::Place place;
    opened->visit({}, place, visitor);

    const qint64 endMs = untilMs != 0 ? untilMs : place.knownUntilMs;
    if (visitor.wantsMore() && place.knownUntilMs < endMs)
        visitor.log().interrupt(place.knownUntilMs);
    visitor.log().finish(endMs);

    RecordedPast past { visitor.log().events(endMs), visitor.log().servers() };
    const QList<ActivityRow> rows = recordedSlowdowns(recording, endMs - threshold::mistakeLifetime.count(), endMs);
    for (const ActivityRow& row : rows)
        past.slowdowns += NotedSlowdown { row.group, row.slowdown.value_or(Slowdown()) };
    return past;
}

Result<QList<AuditEntry>> readActionsOn(const QList<ServerIdentity>& servers, const QString& auditFile)
{
    constexpr int mostActions = 500;
    AuditQuery query;
    query.limit = mostActions;
    query.foldsBatches = true;
    for (const ServerIdentity& server : servers)
        query.nodes += server.node;
    query.nodes.removeAll(QString());
    query.nodes.removeDuplicates();

    // Without a node, the query would match the actions on every server.
    if (query.nodes.isEmpty())
        return QList<AuditEntry>();

    Result<QList<AuditEntry>> actions = AuditBook(auditFile).entriesNow(query);
    if (actions)
        actions->removeIf([&servers](const AuditEntry& entry) { return !wasSentTo(entry, servers); });
    return actions;
}

} // namespace lockscope
