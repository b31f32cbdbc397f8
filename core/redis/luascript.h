// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/connection.h"

#include <functional>

namespace lockscope {

/// A Lua script with the SHA1 that EVALSHA names it by. Made once, at start-up or on first use.
class LuaScript {
public:
    explicit LuaScript(QByteArray source);
    [[nodiscard]] const QByteArray& source() const { return m_source; }
    [[nodiscard]] const QByteArray& sha1() const { return m_sha1; } ///< 40 hexadecimal digits
    /// A copy for which runScript() tries EVAL first, so that it runs even if nobody reads a NOSCRIPT reply.
    [[nodiscard]] LuaScript asText() const;
    [[nodiscard]] bool isSentAsText() const { return m_isSentAsText; }

private:
    QByteArray m_source;
    QByteArray m_sha1;
    bool m_isSentAsText = false;
};

/// EVALSHA; where that proves that nothing ran (NOSCRIPT, there is no right to EVALSHA, or it is known to be closed
/// here), once EVAL, unless `isWanted` says that nobody waits for it any more. What was awaited when a link ended may
/// have run, and is not sent again. `handler` is called exactly once. `onSent` is called right after each EVALSHA or
/// EVAL is queued, so that the caller can pipeline commands behind it.
void runScript(Connection& connection, const LuaScript& script, const QList<QByteArray>& keys,
    const QList<QByteArray>& arguments, ReplyHandler handler, Milliseconds timeout = Milliseconds(0),
    std::function<bool()> isWanted = {}, const std::function<void()>& onSent = {});

} // namespace lockscope
