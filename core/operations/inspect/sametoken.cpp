// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/sametoken.h"

#include <set>

namespace lockscope {

namespace {

constexpr auto pageKeys = "1000";
/// One script sets and extends all keys of a lock, so their TTLs differ only by the time between our reads.
constexpr qint64 sameLeaseMs = 1000;

class SameTokenScan : public std::enable_shared_from_this<SameTokenScan> {
public:
    SameTokenScan(Connection& connection, const QByteArray& key, const QByteArray& token,
        UniqueFunction<void(QByteArrayList, bool isComplete)> handler)
        : m_connection(connection)
        , m_key(key)
        , m_token(token)
        , m_handler(std::move(handler))
    {
    }

    void readPage(const QByteArray& cursor)
    {
        ++m_awaited;
        m_connection.send({ "SCAN", cursor, "COUNT", pageKeys },
            [self = shared_from_this()](const Result<ReplyView>& reply) { self->takePage(reply); });
    }

private:
    void takePage(const Result<ReplyView>& reply)
    {
        const ReplyView keys = reply ? reply->at(1) : ReplyView();
        m_seen += keys.size();
        const QByteArray cursor = reply ? reply->at(0).toByteArray() : QByteArray("0");
        ++m_awaited;
        m_connection.send({ "PTTL", m_key }, [self = shared_from_this()](const Result<ReplyView>& ttl) {
            self->m_ttlMs = ttl ? ttl->toInteger(-2) : -2;
            self->m_ttlAt = steadyNow();
            self->answered();
        });
        for (ReplyView found : keys) {
            if (found.hasBytes() && found.bytes() != m_key)
                screen(found.toByteArray());
        }
        // Behind this page's reads, so that each page costs one round trip.
        if (cursor != "0" && m_seen < mostSearchedKeys)
            readPage(cursor);
        else
            m_isComplete = reply && cursor == "0";
        answered();
    }
    /// PTTL does not count as an access, so other keys keep their idle time and their place in the eviction order.
    void screen(const QByteArray& key)
    {
        ++m_awaited;
        m_connection.send({ "PTTL", key }, [self = shared_from_this(), key](const Result<ReplyView>& ttl) {
            if (ttl && self->hasSameLease(ttl->toInteger(-2)))
                self->compare(key);
            self->answered();
        });
    }
    [[nodiscard]] bool hasSameLease(qint64 ttlMs) const
    {
        if (m_ttlMs < 0 || ttlMs < 0)
            return false;
        const qint64 stalledMs = std::chrono::duration_cast<Milliseconds>(steadyNow() - m_ttlAt).count();
        return std::abs(ttlMs - m_ttlMs) <= sameLeaseMs + stalledMs;
    }
    void compare(const QByteArray& key)
    {
        ++m_awaited;
        // One byte more than the token has: a longer value only begins like it.
        m_connection.send({ "GETRANGE", key, "0", QByteArray::number(m_token.size()) },
            [self = shared_from_this(), key](const Result<ReplyView>& value) {
                if (value && value->bytes() == self->m_token)
                    self->m_found.insert(key); // SCAN may name a key twice
                self->answered();
            });
    }
    void answered()
    {
        if (--m_awaited == 0)
            m_handler(QByteArrayList(m_found.begin(), m_found.end()), m_isComplete);
    }

    Connection& m_connection;
    const QByteArray m_key;
    const QByteArray m_token;
    UniqueFunction<void(QByteArrayList, bool isComplete)> m_handler;
    std::set<QByteArray> m_found;
    qint64 m_ttlMs = -2; ///< of the lock's own key, read with each page
    SteadyTime m_ttlAt {};
    qsizetype m_seen = 0;
    int m_awaited = 0;
    bool m_isComplete = false;
};

} // namespace

void findSameToken(Connection& connection, const QByteArray& key, const QByteArray& token,
    UniqueFunction<void(QByteArrayList, bool isComplete)> handler)
{
    std::make_shared<SameTokenScan>(connection, key, token, std::move(handler))->readPage("0");
}

} // namespace lockscope
