// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/waiterreader.h"

#include <algorithm>

namespace lockscope {

namespace {

/// The commands for the waiters of several locks, all in one write.
class WaiterLook : public std::enable_shared_from_this<WaiterLook> {
public:
    WaiterLook(Connection& connection, std::vector<WaiterSource> sources,
        UniqueFunction<void(std::vector<WaiterReading>)> handler)
        : m_connection(connection)
        , m_sources(std::move(sources))
        , m_readings(m_sources.size())
        , m_handler(std::move(handler))
    {
    }

    /// `names`: how many waiters of each queue are read by name.
    void start(int names)
    {
        std::vector<size_t> withChannel;
        for (size_t index = 0; index < m_sources.size(); ++index) {
            const WaiterSource::Kind kind = m_sources[index].kind;
            if (kind == WaiterSource::Kind::List || kind == WaiterSource::Kind::SortedSet)
                askQueue(index, names);
            if (!channelOf(index).isEmpty())
                withChannel.push_back(index);
        }

        if (!withChannel.empty())
            askChannels(withChannel);
        finishStep();
    }

private:
    [[nodiscard]] const QByteArray& channelOf(size_t index) const
    {
        const WaiterSource& source = m_sources[index];
        return source.kind == WaiterSource::Kind::Channel ? source.name : source.channel;
    }

    template <typename Reader> void send(const Command& command, Reader reader)
    {
        ++m_pendingSteps;
        m_connection.send(command, [look = shared_from_this(), reader](const Result<ReplyView>& reply) {
            reader(reply);
            look->finishStep();
        });
    }

    void finishStep()
    {
        if (--m_pendingSteps == 0)
            m_handler(std::move(m_readings));
    }

    void addCount(size_t index, qint64 count)
    {
        m_readings[index].count = std::max<qint64>(m_readings[index].count, 0) + count;
    }

    void askQueue(size_t index, int names)
    {
        const WaiterSource& source = m_sources[index];
        const bool isSorted = source.kind == WaiterSource::Kind::SortedSet;
        send({ isSorted ? "ZCARD" : "LLEN", source.name }, [this, index](const Result<ReplyView>& reply) {
            if (reply)
                addCount(index, reply->toInteger());
            else
                m_readings[index].error = reply.error();
        });
        if (names <= 0)
            return;

        send({ isSorted ? "ZRANGE" : "LRANGE", source.name, "0", QByteArray::number(names - 1) },
            [this, index](const Result<ReplyView>& reply) {
                for (const ReplyView waiter : reply ? *reply : ReplyView()) {
                    const QByteArrayView name = waiter.bytes();
                    m_readings[index].first.append(name.first(qMin(name.size(), maximumTokenBytes)).toByteArray());
                }
            });
    }

    void askChannels(const std::vector<size_t>& indexes)
    {
        askSubscribers(indexes, false);

        // Servers before 7.0 have no sharded channels. Repeated refusals would look like errors of the application.
        if (!m_connection.hasRefused("PUBSUB SHARDNUMSUB"))
            askSubscribers(indexes, true);
    }

    void askSubscribers(const std::vector<size_t>& indexes, bool areSharded)
    {
        QByteArrayList words { "PUBSUB", areSharded ? "SHARDNUMSUB" : "NUMSUB" };
        for (const size_t index : indexes)
            words.append(channelOf(index));

        send(Command(words), [this, indexes, areSharded](const Result<ReplyView>& reply) {
            // A cluster node accepts channels of any slots, but a proxy in front of it may not.
            const bool spansSlots = !reply && reply.error().serverCode == "CROSSSLOT" && indexes.size() > 1;
            for (size_t i = 0; i < indexes.size(); ++i) {
                if (reply)
                    addCount(indexes[i], reply->at(qsizetype(2 * i + 1)).toInteger());
                else if (spansSlots)
                    askSubscribers({ indexes[i] }, areSharded);
                else if (!areSharded)
                    m_readings[indexes[i]].error = reply.error();
            }
        });
    }

    Connection& m_connection;
    const std::vector<WaiterSource> m_sources;
    std::vector<WaiterReading> m_readings;
    UniqueFunction<void(std::vector<WaiterReading>)> m_handler;
    int m_pendingSteps = 1; // start() is the first
};

} // namespace

void readWaiters(
    Connection& connection, const WaiterSource& source, int names, UniqueFunction<void(WaiterReading)> handler)
{
    auto takeOnly = [handler = std::move(handler)](
                        std::vector<WaiterReading> readings) mutable { handler(std::move(readings.front())); };
    std::make_shared<WaiterLook>(connection, std::vector { source }, std::move(takeOnly))->start(names);
}

void countWaiters(Connection& connection, const std::vector<WaiterSource>& sources,
    UniqueFunction<void(std::vector<WaiterReading>)> handler)
{
    std::make_shared<WaiterLook>(connection, sources, std::move(handler))->start(0);
}

} // namespace lockscope
