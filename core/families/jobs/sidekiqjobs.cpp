// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/jobs/jobstore.h"
#include "redis/link/connection.h"

#include <algorithm>
#include <deque>
#include <memory>

// Sidekiq has no record for each job, so all scheduled, retrying, queued and running jobs have to be searched.

namespace lockscope {

namespace {

constexpr qint64 jobsPerPage = 100;
constexpr int mostJobCommands = 500;
constexpr qsizetype mostJobBytes = 8'000'000;
/// The search for private queues covers about this many thousand keys.
constexpr int mostPrivateQueuePages = 200;

/// A reliable fetcher keeps the jobs of a killed process in that process's own list, and requeues them later.
bool isPrivateSidekiqQueue(QByteArrayView name)
{
    return name.startsWith("queue:sq|") || name.startsWith("working:queue:") || name.startsWith("uniquejobs:working:");
}

/// Adds the value of every member `jid`, also where the JSON is nested in a string. A `jid` among a job's arguments
/// only makes a lock look legitimate.
void addJobIds(QSet<QByteArray>& ids, QByteArrayView payload)
{
    constexpr QByteArrayView member = "\"jid";
    const auto isSyntax = [](char c) { return c == '"' || c == '\\' || c == ':' || c == ' '; };
    const auto isEnd = [](char c) { return c == '"' || c == '\\'; };
    for (qsizetype at = payload.indexOf(member); at >= 0; at = payload.indexOf(member, at + 1)) {
        const QByteArrayView rest = payload.sliced(at + member.size());
        const auto* begin = std::ranges::find_if_not(rest, isSyntax);
        ids.insert(QByteArray(begin, std::find_if(begin, rest.end(), isEnd) - begin));
    }
}

class SidekiqSearch final : public std::enable_shared_from_this<SidekiqSearch> {
public:
    SidekiqSearch(Connection& connection, JobSearch search, UniqueFunction<void(FoundJobs)> handler)
        : m_connection(connection)
        , m_prefix(std::move(search.prefix))
        , m_sought(std::move(search.ids))
        , m_handler(std::move(handler))
    {
    }

    void readNext()
    {
        // Only a scan finds the private queues, so they are the last resort.
        if (!m_sources.empty() && m_sources.front().kind == Kind::PrivateQueueNames
            && (!m_hasSeenSidekiq || m_ids.contains(m_sought) || m_scannedPages++ >= mostPrivateQueuePages))
            m_sources.pop_front();
        if (m_sources.empty())
            return m_handler({ m_hasSeenSidekiq ? std::optional(m_ids) : std::nullopt, m_commands });
        if (m_commands - m_scannedPages >= mostJobCommands || m_bytes > mostJobBytes)
            return m_handler({ std::nullopt, m_commands });
        ++m_commands;
        m_connection.send(commandFor(m_sources.front()), [self = shared_from_this()](const Result<ReplyView>& reply) {
            if (reply && self->take(*reply))
                self->readNext();
            else
                self->m_handler({ std::nullopt, self->m_commands });
        });
    }

private:
    enum class Kind : quint8 { TimedJobs, QueueNames, Queue, ProcessNames, RunningJobs, PrivateQueueNames };
    struct Source {
        Kind kind = Kind::TimedJobs;
        QByteArray name {};
        qint64 offset = 0;
        QByteArray cursor = "0";
    };

    /// Ranges begin at the end at which no job is removed, so that a removal cannot hide another job.
    [[nodiscard]] Command commandFor(const Source& source) const
    {
        const QByteArray key = m_prefix + source.name;
        const qint64 last = source.offset + jobsPerPage - 1;
        if (source.kind == Kind::TimedJobs)
            return { "ZRANGE", key, QByteArray::number(-last - 1), QByteArray::number(-source.offset - 1) };
        if (source.kind == Kind::Queue)
            return { "LRANGE", key, QByteArray::number(source.offset), QByteArray::number(last) };
        // The glob matches both `queue:sq` and `working:`.
        if (source.kind == Kind::PrivateQueueNames)
            return { "SCAN", source.cursor, "MATCH", "*[qw][uo][er][uk][ei][:n][sg][q:]*", "COUNT", "1000" };
        return { source.kind == Kind::RunningJobs ? "HSCAN" : "SSCAN", key, source.cursor, "COUNT",
            QByteArray::number(jobsPerPage) };
    }

    /// False if the reply is not a complete page.
    [[nodiscard]] bool take(const ReplyView& reply)
    {
        Source source = m_sources.front();
        m_sources.pop_front();
        const bool isRange = source.kind == Kind::TimedJobs || source.kind == Kind::Queue;
        const ReplyView page = isRange ? reply : reply.size() == 2 ? reply.at(1) : ReplyView();
        if (!page.isArray())
            return false;
        for (const ReplyView element : page) {
            if (!element.hasBytes())
                return false;
            takeElement(source.kind, element.bytes());
        }
        source.offset += page.size();
        if (!isRange)
            source.cursor = reply.at(0).toByteArray();
        if (isRange ? page.size() == jobsPerPage : source.cursor != "0")
            m_sources.push_front(source);
        return true;
    }

    void takeElement(Kind kind, QByteArrayView bytes)
    {
        m_bytes += bytes.size();
        m_hasSeenSidekiq = m_hasSeenSidekiq || kind == Kind::QueueNames || kind == Kind::ProcessNames;
        if (kind == Kind::QueueNames) {
            m_sources.push_front({ Kind::Queue, "queue:" + bytes.toByteArray() });
        } else if (kind == Kind::ProcessNames) {
            // Older versions of Sidekiq use the second name.
            for (const char* suffix : { ":work", ":workers" })
                m_sources.push_front({ Kind::RunningJobs, bytes.toByteArray() + suffix });
        } else if (kind == Kind::PrivateQueueNames) {
            if (bytes.startsWith(m_prefix) && isPrivateSidekiqQueue(bytes.sliced(m_prefix.size())))
                m_sources.push_back({ Kind::Queue, bytes.sliced(m_prefix.size()).toByteArray() });
        } else {
            addJobIds(m_ids, bytes);
        }
    }

    Connection& m_connection;
    const QByteArray m_prefix;
    const QSet<QByteArray> m_sought;
    UniqueFunction<void(FoundJobs)> m_handler;
    // In the order in which a job passes through them.
    std::deque<Source> m_sources { { Kind::TimedJobs, "schedule" }, { Kind::TimedJobs, "retry" },
        { Kind::QueueNames, "queues" }, { Kind::ProcessNames, "processes" }, { Kind::PrivateQueueNames } };
    QSet<QByteArray> m_ids;
    qsizetype m_bytes = 0;
    int m_commands = 0;
    int m_scannedPages = 0;
    bool m_hasSeenSidekiq = false;
};

void searchSidekiqJobs(Connection& connection, JobSearch search, UniqueFunction<void(FoundJobs)> handler)
{
    std::make_shared<SidekiqSearch>(connection, std::move(search), std::move(handler))->readNext();
}

} // namespace

JobStore sidekiqJobStore() { return { .name = "sidekiq", .search = searchSidekiqJobs }; }

} // namespace lockscope
