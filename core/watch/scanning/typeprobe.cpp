// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/typeprobe.h"

#include "base/text/globpattern.h"

namespace lockscope {

namespace {

/// Redis 5 has no TYPE option, and other servers count differently when they filter.
constexpr int mostUselessTwins = 32;

} // namespace

void TypeProbe::sendBefore(Connection& connection, const QByteArray& cursor, const QByteArray& count)
{
    const TypeFilter* filter = m_source && m_misses < mostUselessTwins ? m_source() : nullptr;
    if (!filter)
        return;
    const QByteArray type = keyTypeName(filter->type).latin1();
    connection.send({ "SCAN", cursor, "MATCH", filter->glob, "COUNT", count, "TYPE", type },
        [this, filter = *filter](const Result<ReplyView>& reply) {
            if (!reply || reply->size() != 2 || !reply->at(1).isArray()) {
                m_misses = reply || isRefusal(reply.error()) ? mostUselessTwins : m_misses;
                return;
            }
            Page twin { filter, reply->at(0).toByteArray() };
            for (ReplyView key : reply->at(1))
                twin.keys.insert(key.toByteArray());
            m_twin = std::move(twin);
        });
}

void TypeProbe::beginPage(QByteArrayView cursor)
{
    m_page = std::exchange(m_twin, {});
    if (m_page && !cursor.isEmpty())
        m_misses = m_page->cursor == cursor ? 0 : m_misses + 1;
    if (m_page && m_page->cursor != cursor)
        m_page.reset();
}

std::optional<KeyType> TypeProbe::excludedType(QByteArrayView key) const
{
    if (!m_page || !globMatches(m_page->filter.glob, key)
        || m_page->keys.contains(QByteArray::fromRawData(key.data(), key.size())))
        return {};
    return m_page->filter.type;
}

} // namespace lockscope
