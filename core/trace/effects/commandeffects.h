// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/effects/lockeffect.h"
#include "trace/effects/monitorparser.h"

namespace lockscope {

/// What one command does to one key or member, regardless of the commands around it. The fields are those of
/// LockEffect, and the views point into the line.
struct CommandEffect {
    LockEffect::Kind kind = LockEffect::Kind::Invalidate;
    std::string_view key {};
    std::string_view token {};
    std::string_view expected {};
    std::string_view member {};
    KeyType type = KeyType::String; ///< Other if the command does not reveal which kind of collection the key is
    qint64 expiresUs = traceNever;
    LockEffect::TtlRule ttlRule = LockEffect::TtlRule::Always;
    bool isByDigest = false;
    bool testsWholeKey = false;
};

/// Replaces `effects` with those of a command that reads or changes keys; other commands have none. A command that is
/// missing arguments has none either, because the server rejected it.
void readCommandEffects(const MonitorLine& line, std::vector<CommandEffect>& effects);

/// The integer at the start of the text; 0 if there is none.
[[nodiscard]] qint64 monitorInteger(std::string_view text);
/// The expiry time that `amount` stands for in EXPIRE, PEXPIRE, EXPIREAT or PEXPIREAT.
[[nodiscard]] qint64 monitorExpiry(MonitorVerb verb, std::string_view amount, qint64 nowUs);

} // namespace lockscope
