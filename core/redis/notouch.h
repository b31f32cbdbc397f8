// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/connection.h"
#include "redis/serverfacts.h"

namespace lockscope {

/// Which keys a read makes less likely to be evicted, at the expense of all others.
enum class ReadEffect : quint8 { None, KeysWithTtl, AllKeys };

/// The effect of a read without CLIENT NO-TOUCH. An unknown policy counts as the worst case.
[[nodiscard]] ReadEffect readEffectOf(const ServerFacts& facts);

/// Sends CLIENT NO-TOUCH ON unless `facts` show a server older than 7.2. For connections that only read. `handler`
/// learns whether the mode is on, before the handler of any later command is called. A refusal is not an error.
void requestNoTouch(Connection& connection, const ServerFacts& facts, UniqueFunction<void(bool)> handler);

/// While it exists, commands sent on the connection do not count as an access, where the server allows that. For
/// connections that also write, because a write must count. Use it as a local variable around the send() calls.
class UntouchedReads {
public:
    explicit UntouchedReads(Connection& connection);
    ~UntouchedReads();
    Q_DISABLE_COPY_MOVE(UntouchedReads)

private:
    Connection& m_connection;
    const bool m_isSent;
};

} // namespace lockscope
