// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace lockscope {

struct LockRecord;

/// What a key is taken for.
enum class Verdict : quint8 {
    None, ///< nothing speaks for a lock
    Possible, ///< something does, and too much speaks against it
    Lock,
};

/// From this confidence on a key is called a lock.
inline constexpr float leastLockConfidence = 0.5F;
[[nodiscard]] constexpr Verdict verdictAt(float confidence)
{
    if (confidence <= 0)
        return Verdict::None;
    return confidence < leastLockConfidence ? Verdict::Possible : Verdict::Lock;
}

/// What its name, value, type and lease make of it by themselves. That the operator named a pattern which it matches
/// (`--match`) is no evidence here: whoever ends locks by a pattern must not end what is only called like them.
[[nodiscard]] Verdict verdictOf(const LockRecord& record);
/// Whether it is shown as something that may be a lock, not as one: here an exact name counts.
[[nodiscard]] bool isPossible(const LockRecord& record);
/// What speaks against a lock, for people; empty where nothing does.
[[nodiscard]] QString doubtText(const LockRecord& record);

} // namespace lockscope
