// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/heuristics/plainfamily.h"
#include "families/model/valuekind.h"
#include "locks/names/namewords.h"

#include <QCoreApplication>

#include <algorithm>

// The rules by which PlainFamily classifies a string. They perform no I/O and are thread-safe.

namespace lockscope {

inline constexpr const char* valueIsData
    = QT_TRANSLATE_NOOP("lockscope::Doubts", "the value is data (an object, a list or text) rather than a token");
inline constexpr const char* valueIsNumber
    = QT_TRANSLATE_NOOP("lockscope::Doubts", "the value is a number, which may be a counter or a setting");
inline constexpr const char* nameIsOfSecret = QT_TRANSLATE_NOOP(
    "lockscope::Doubts", "the key name suggests a session, token, checksum or other data that only resembles a lock");

/// The longest TTL of a typical mutex. Caches, cooldowns and lockouts usually last longer.
inline constexpr qint64 longestBriefMs = 60'000;
/// The longest TTL at which a flag such as `1` is evidence of a lock if the name leaves room for doubt.
inline constexpr qint64 longestFlagMs = 7'200'000;

/// A string key and the classification of its value. `sample` must outlive this object.
struct StringEvidence {
    const KeySample& sample;
    ValueSense value;
    bool hasTtl = false;

    [[nodiscard]] bool isShaped() const { return value.isUnique() || value.kind == ValueKind::Holder; }
    [[nodiscard]] bool isMark() const { return value.kind == ValueKind::Mark || value.kind == ValueKind::Time; }
    [[nodiscard]] bool livesAtMost(qint64 ms) const
    {
        return hasTtl && std::max(sample.ttlMs, sample.longestTtlMs) <= ms;
    }
    [[nodiscard]] bool isShortLived() const { return livesAtMost(longestNamelessMs); }
};

[[nodiscard]] inline Recognition doubted(float confidence, const char* rule, const char* doubt)
{
    return { confidence, rule, doubt };
}

/// Whether nothing in the name suggests a lockout, a reservation, a physical lock or information about a lock.
[[nodiscard]] inline bool isUnambiguous(const NameSense& name)
{
    return !name.ofMeasure && !name.ofDescription && !name.ofOtherLock && !name.ofSubject;
}

/// Classifies a string whose name contains `word`, which is not LockWord::None.
[[nodiscard]] Recognition weighNamed(const StringEvidence& seen, LockWord word);
/// Classifies a string whose name has no word for a lock.
[[nodiscard]] Recognition weighNameless(const StringEvidence& seen);

} // namespace lockscope
