// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/connection.h"
#include "redis/serverfacts.h"

namespace lockscope {

/// Which keys a read makes less likely to be evicted, at the expense of all others.
enum class ReadEffect : quint8 { None, KeysWithTtl, AllKeys };

/// The effect of a read without CLIENT NO-TOUCH. An unknown policy counts as the worst case.
[[nodiscard]] ReadEffect readEffectOf(const ServerFacts& facts);

/// Sends HELLO unless its reply is already known. Calls `next` exactly once, also after an error, and possibly before
/// returning.
void identifyServer(
    Connection& connection, UniqueFunction<void()> next = [] {});

/// Sends CLIENT NO-TOUCH ON if `facts` or a noted greeting show that this is safe. For connections that only read, and
/// need to know the result; others use ConnectionOptions::keepsIdleTimes. `handler` learns whether the mode is on,
/// before the handler of any later command is called. A refusal is not an error.
void requestNoTouch(Connection& connection, const ServerFacts& facts, UniqueFunction<void(bool)> handler);

} // namespace lockscope
