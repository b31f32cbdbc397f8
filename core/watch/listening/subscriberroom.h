// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/connection.h"
#include "redis/serverfacts.h"

#include <optional>

namespace lockscope {

/// The default hard limit in `client-output-buffer-limit pubsub`.
inline constexpr qint64 usualSubscriberBufferBytes = qint64(32) * 1024 * 1024;

/// Whether a subscriber that stops reading could make this server refuse writes or evict locks. `bufferBytes` is its
/// hard buffer limit; 0: none. With `wasShort`, a little more must be free, so that the answer does not alternate.
[[nodiscard]] bool lacksRoomForSubscriber(const ServerFacts& facts, qint64 bufferBytes, bool wasShort = false);

/// Follows whether one server has the memory to buffer changes for a stalled subscriber. Lives in the thread of its
/// connection.
class SubscriberRoom {
public:
    /// `connection` outlives this object. `onChanged` is called when isUndecided() or shortage() has changed.
    SubscriberRoom(Connection& connection, UniqueFunction<void()> onChanged);

    /// The facts of a new connection. Does not call `onChanged`.
    void begin(const ServerFacts& facts);
    /// Later facts.
    void take(const ServerFacts& facts);
    /// Reads the buffer limit again, if it matters.
    void recheck();

    /// The first decision awaits the buffer limit.
    [[nodiscard]] bool isUndecided() const { return m_isUndecided; }
    /// The buffer limit in bytes (0: none) while the server has no room for it; otherwise empty.
    [[nodiscard]] const std::optional<qint64>& shortage() const { return m_shortage; }

private:
    [[nodiscard]] bool readsBufferLimit() const
    {
        return m_isConfigReadable && (m_facts.memoryLimitBytes > 0 || readsMemoryLimit());
    }
    [[nodiscard]] bool readsMemoryLimit() const { return m_isInfoRefused && m_facts.memoryLimitBytes < 0; }
    [[nodiscard]] bool decide();
    void receiveLimit(const Result<ReplyView>& reply);

    Connection& m_connection;
    UniqueFunction<void()> m_onChanged;
    ServerFacts m_facts;
    std::optional<qint64> m_bufferBytes; ///< empty until it was read
    std::optional<qint64> m_shortage;
    qint64 m_configuredLimitBytes = 0; ///< maxmemory by CONFIG GET; 0: none or unknown
    bool m_isInfoRefused = false;
    bool m_isConfigReadable = false;
    bool m_isUndecided = false;
    bool m_hasDecided = false;
};

} // namespace lockscope
