// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/keytype.h"
#include "locks/lockrecord.h"

namespace lockscope {

/// A hold of a key that is about to be acquired, as evidence of what the key's clients expect. A value.
struct SeenHold {
    KeyType type = KeyType::String;
    FamilyId family = FamilyId::None; ///< None if the hold could not be read, or its library is only a guess
    QByteArray token {};
    bool canBeTakenOver = false;
};

/// Below this confidence, the library of a hold is only a guess.
inline constexpr float leastSeenHoldConfidence = 0.5F;

/// No value if the record has only a key, and no hold was read.
[[nodiscard]] inline std::optional<SeenHold> seenHoldOf(const LockRecord& record)
{
    if (record.family == FamilyId::None && record.token.isEmpty())
        return std::nullopt;
    const FamilyId family = record.confidence >= leastSeenHoldConfidence ? record.family : FamilyId::None;
    return SeenHold { record.type, family, record.token };
}

} // namespace lockscope
