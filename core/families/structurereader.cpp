// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/structurereader.h"

#include "families/fieldttl.h"
#include "families/jobs/jobstore.h"

#include <algorithm>
#include <cmath>

namespace lockscope {

namespace {

struct StructureCommands {
    Command size;
    Command elements;
};

StructureCommands commandsFor(const QByteArray& key, KeyType type)
{
    static const QByteArray most = QByteArray::number(maximumSampleElements);
    static const QByteArray last = QByteArray::number(maximumSampleElements - 1);
    static const QByteArray fromEnd = QByteArray::number(-maximumSampleElements);
    switch (type) {
    case KeyType::Hash:
        return { { "HLEN", key }, { "HSCAN", key, "0", "COUNT", most } };
    case KeyType::Set:
        return { { "SCARD", key }, { "SSCAN", key, "0", "COUNT", most } };
    case KeyType::SortedSet:
        // Scores are times nearly everywhere: whose is the latest holds the longest.
        return { { "ZCARD", key }, { "ZRANGE", key, fromEnd, "-1", "WITHSCORES" } };
    default:
        return { { "LLEN", key }, { "LRANGE", key, "0", last } };
    }
}

/// What says of a hash that it is a lock may be one field among thousands: the mode of Redisson's read-write lock among
/// its readers, the locks of Huey among the results of tasks.
Command tellingFieldsOf(const QByteArray& key)
{
    if (isHashOfLocksAndResults(key))
        return { "HSCAN", key, "0", "MATCH", "*.lock.*", "COUNT", "10000" };
    return { "HMGET", key, "mode" };
}

double sortedSetScore(QByteArrayView text)
{
    // What toDouble() reads otherwise than Redis writes it.
    if (text == "inf" || text == "-inf")
        return text.startsWith('-') ? -HUGE_VAL : HUGE_VAL;
    return text.toByteArray().toDouble();
}

/// Names, with what follows each where the type has pairs. Nothing if a name is longer than a token can be. A
/// longer hash value, such as the data of a session beside its lock, is replaced by a placeholder that is too long.
std::vector<KeyElement> elementsOf(KeyType type, ReplyView list)
{
    const bool pairs = type == KeyType::Hash || type == KeyType::SortedSet;
    std::vector<KeyElement> result;
    result.reserve(size_t(std::min<qsizetype>(list.size() / (pairs ? 2 : 1), maximumSampleElements)));
    bool isName = true;
    for (ReplyView item : list) {
        const bool isTooLong = item.isTooLong() || item.bytes().size() > maximumTokenBytes;
        if (isTooLong && isName)
            return {};
        if (isName && result.size() == size_t(maximumSampleElements))
            break;
        if (isName)
            result.push_back({ item.toByteArray() });
        else if (type == KeyType::Hash)
            result.back().value = isTooLong ? QByteArray(maximumTokenBytes + 1, '\0') : item.toByteArray();
        else
            result.back().score = sortedSetScore(item.bytes());
        isName = !pairs || !isName;
    }
    return result;
}

/// One look, in one round as a rule. A key with many bytes is asked for its size first. One with many elements is asked
/// for its size afterwards, and a hash also for what may not have been among the elements that came.
class StructureLook : public std::enable_shared_from_this<StructureLook> {
public:
    StructureLook(Connection& connection, const QByteArray& key, KeyType type, bool asking,
        UniqueFunction<void(StructureReading)> handler)
        : m_connection(connection)
        , m_key(key)
        , m_type(type)
        , m_asking(asking)
        , m_commands(commandsFor(key, type))
        , m_handler(std::move(handler))
    {
    }

    void readAll() { askElements(); }
    void readWithoutElements()
    {
        send(m_commands.size, [](StructureLook& look, ReplyView reply) { look.takeSize(reply); });
        askTtl();
    }
    /// `bytes` is what the key takes on the server: with few elements they are too large for holders.
    void readAfterSize(qint64 bytes)
    {
        send(m_commands.size, [bytes](StructureLook& look, ReplyView reply) {
            look.takeSize(reply);
            if (bytes / std::max<qint64>(reply.toInteger(), 1) <= maximumElementBytes)
                look.askElements();
            else
                look.askTtl();
        });
    }

private:
    /// The reader gets Nil in the place of an error, which is kept.
    template <typename Reader> void send(const Command& command, Reader reader)
    {
        if (m_asking)
            sendAsking(m_connection);
        m_connection.send(command, [look = shared_from_this(), reader](const Result<ReplyView>& reply) {
            if (!reply && !look->m_reading.error)
                look->m_reading.error = reply.error();
            reader(*look, reply ? *reply : ReplyView());
        });
    }
    void takeSize(ReplyView reply)
    {
        m_reading.size = quint64(std::max<qint64>(reply.toInteger(), 0));
        m_isSizeKnown = true;
    }
    void askElements()
    {
        send(m_commands.elements, [](StructureLook& look, ReplyView reply) { look.takeElements(reply); });
        askTtl();
    }
    void takeElements(ReplyView reply)
    {
        const bool isScan = m_type == KeyType::Hash || m_type == KeyType::Set;
        const bool hasPairs = m_type == KeyType::Hash || m_type == KeyType::SortedSet;
        const ReplyView items = isScan ? reply.at(1) : reply;
        m_reading.elements = elementsOf(m_type, items);

        // HLEN counts an expired field until the server reclaims it, but a complete HSCAN does not return it.
        const qsizetype count = items.size() / (hasPairs ? 2 : 1);
        const bool isComplete = isScan ? reply.at(0).bytes() == "0" : count < maximumSampleElements;
        if (isComplete) {
            m_reading.size = quint64(count);
            m_isSizeKnown = true;
        }
    }
    void askTtl()
    {
        send({ "PTTL", m_key }, [](StructureLook& look, ReplyView reply) {
            look.m_reading.keyTtlMs = look.m_reading.ttlMs = reply.toInteger(-2);
            look.askRest();
        });
    }
    void askRest()
    {
        if (m_reading.error)
            return finish();

        const bool isPart = !m_isSizeKnown || m_reading.size > m_reading.elements.size();
        const bool lacksFields = m_type == KeyType::Hash && isPart && !m_reading.elements.empty();
        if (m_isSizeKnown && !lacksFields)
            return finish();

        if (!m_isSizeKnown) {
            send(m_commands.size, [isLast = !lacksFields](StructureLook& look, ReplyView reply) {
                look.takeSize(reply);
                if (isLast)
                    look.finish();
            });
        }
        if (lacksFields) {
            send(tellingFieldsOf(m_key), [](StructureLook& look, ReplyView reply) {
                look.addTellingFields(reply);
                look.finish();
            });
        }
    }
    void addTellingFields(ReplyView reply)
    {
        std::vector<KeyElement> fields;
        if (reply.size() == 2)
            fields = elementsOf(KeyType::Hash, reply.at(1));
        else if (reply.at(0).hasBytes())
            fields.push_back({ "mode", reply.at(0).toByteArray() });
        for (KeyElement& field : fields) {
            std::erase_if(m_reading.elements, [&](const KeyElement& known) { return known.name == field.name; });
            m_reading.elements.insert(m_reading.elements.begin(), std::move(field));
        }
    }
    void finish()
    {
        if (m_type == KeyType::Hash && m_reading.ttlMs != -2 && !m_reading.error)
            readFieldTtls(m_connection, m_key, std::move(m_reading), m_asking, std::move(m_handler));
        else
            m_handler(std::move(m_reading));
    }

    Connection& m_connection;
    const QByteArray m_key;
    const KeyType m_type;
    const bool m_asking;
    const StructureCommands m_commands;
    UniqueFunction<void(StructureReading)> m_handler;
    StructureReading m_reading;
    bool m_isSizeKnown = false;
};

} // namespace

bool isHashOfLocksAndResults(QByteArrayView key) { return key.startsWith("huey.results."); }

void sendAsking(Connection& connection)
{
    connection.send({ "ASKING" }, [](const Result<ReplyView>& /*reply*/) {});
}

void readKeyKind(
    Connection& connection, const QByteArray& key, bool askMemory, UniqueFunction<void(KeyKind)> handler, bool asking)
{
    const auto kind = std::make_shared<KeyKind>();
    const auto send = [&connection, asking](const Command& command, ReplyHandler receive) {
        if (asking)
            sendAsking(connection);
        connection.send(command, std::move(receive));
    };
    if (askMemory) {
        send({ "MEMORY", "USAGE", key }, [kind](const Result<ReplyView>& reply) {
            kind->bytes = reply ? reply->toInteger(-1) : -1;
            const bool isElsewhere
                = !reply && (reply.error().serverCode == "MOVED" || reply.error().serverCode == "ASK");
            kind->memoryRefused
                = !reply && !isElsewhere && (isRefusal(reply.error()) || reply.error().kind == ErrorKind::ReadOnly);
        });
    }
    send({ "TYPE", key }, [kind, handler = std::move(handler)](const Result<ReplyView>& reply) mutable {
        if (reply) {
            kind->type = keyTypeByName(reply->bytes());
            kind->exists = reply->bytes() != "none";
        } else {
            kind->error = reply.error();
        }
        handler(std::move(*kind));
    });
}

void readStructure(Connection& connection, const QByteArray& key, KeyType type,
    UniqueFunction<void(StructureReading)> handler, bool asking, qint64 bytes)
{
    Q_ASSERT(type != KeyType::String && type != KeyType::Other);
    const auto look = std::make_shared<StructureLook>(connection, key, type, asking, std::move(handler));
    if (type == KeyType::Hash && isAsynqTaskKey(key))
        look->readWithoutElements();
    else if (bytes > maximumLockBytes)
        look->readAfterSize(bytes);
    else
        look->readAll();
}

bool isSameLease(qint64 firstTtlMs, qint64 secondTtlMs, Milliseconds elapsed)
{
    constexpr qint64 clockErrorMs = 10;
    if (firstTtlMs < 0 || secondTtlMs < 0)
        return firstTtlMs == secondTtlMs;
    return secondTtlMs <= firstTtlMs && firstTtlMs - secondTtlMs <= elapsed.count() + clockErrorMs;
}

} // namespace lockscope
