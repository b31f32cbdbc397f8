// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/sidekiqjobs.h"

#include "redis/link/connection.h"

#include <algorithm>
#include <deque>
#include <memory>

// If a sidekiq-unique-jobs lock has no TTL and is a minute old, its job is looked up every five minutes among Sidekiq's
// scheduled, retrying, queued and running jobs. The lock is abandoned if two searches, 12 s apart, miss the job.

namespace lockscope {

namespace {

constexpr qint64 jobsPerPage = 100;
constexpr int mostJobCommands = 500;
constexpr qsizetype mostJobBytes = 8'000'000;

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
    SidekiqSearch(Connection& connection, QByteArray prefix, UniqueFunction<void(SidekiqJobs)> handler)
        : m_connection(connection)
        , m_prefix(std::move(prefix))
        , m_handler(std::move(handler))
    {
    }

    void readNext()
    {
        if (m_sources.empty())
            return m_handler({ m_hasSeenSidekiq ? std::optional(m_ids) : std::nullopt, m_commands });
        if (m_commands >= mostJobCommands || m_bytes > mostJobBytes)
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
    enum class Kind : quint8 { TimedJobs, QueueNames, Queue, ProcessNames, RunningJobs };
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
        } else {
            addJobIds(m_ids, bytes);
        }
    }

    Connection& m_connection;
    const QByteArray m_prefix;
    UniqueFunction<void(SidekiqJobs)> m_handler;
    // In the order in which a job passes through them.
    std::deque<Source> m_sources { { Kind::TimedJobs, "schedule" }, { Kind::TimedJobs, "retry" },
        { Kind::QueueNames, "queues" }, { Kind::ProcessNames, "processes" } };
    QSet<QByteArray> m_ids;
    qsizetype m_bytes = 0;
    int m_commands = 0;
    bool m_hasSeenSidekiq = false;
};

} // namespace

void readSidekiqJobs(Connection& connection, const QByteArray& prefix, UniqueFunction<void(SidekiqJobs)> handler)
{
    std::make_shared<SidekiqSearch>(connection, prefix, std::move(handler))->readNext();
}

} // namespace lockscope
