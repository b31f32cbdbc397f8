// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/recordfields.h"

#include <QByteArray>

namespace lockscope {

/// What a string key's value is, told from its bytes alone.
enum class ValueKind : quint8 {
    Empty,
    Off, ///< `0`, `false`, `unlocked`: says that nobody has it
    Mark, ///< `1`, `true`, `OK`: says that somebody has it
    Number,
    Time, ///< seconds or milliseconds since 1970, or a date
    Random, ///< an identifier that a program made up
    Holder, ///< a short name with a number, or host and process: who has it
    State, ///< `locked`, `enabled`: how something is, and not who has it
    Word,
    Text, ///< with blanks, an address, a path
    Data, ///< an object, a list, a page, serialised by whomever
};

/// A record with more fields is a lock only if its key has a lock-like name.
inline constexpr int mostNamelessFields = 6;

struct ValueSense {
    ValueKind kind = ValueKind::Empty;
    bool isWrapped = false; ///< one text as some language serialises it; `kind` is that of the text
    bool namesHolder = false; ///< Data: a small object with a field for its holder
    bool recordsLock = false; ///< Data: an object with a few fields, of which one is specific to locks
    bool isProcess = false; ///< Holder: a host and a process ID, unlike an address or a reference such as `user:42`
    bool hasRandomPart = false; ///< a UUID or a time in milliseconds with a prefix or a suffix: `web-1:UUID`
    bool isStamped = false; ///< `TIME-RANDOM`, which programs generate for tokens that need not be secret
    bool saysLocked = false; ///< `LOCK`, `locked`, `locked by …`, `acquired`
    bool saysBusy = false; ///< `running`, `processing`, `in_progress`

    /// Whether the value identifies one holder so specifically that two programs do not pick it by chance.
    [[nodiscard]] bool isUnique() const { return kind == ValueKind::Random || isProcess || hasRandomPart; }
    /// Whether the value has a random part, and is therefore probably not used for another hold.
    [[nodiscard]] bool isGenerated() const { return kind == ValueKind::Random || hasRandomPart || isStamped; }
};
[[nodiscard]] ValueSense valueSenseOf(QByteArrayView value);

/// What a value of kind Data contains. This costs a pass over the value, so callers ask only for promising names.
struct RecordSense {
    RecordFields fields {};
    bool isOpaque = false; ///< a short object in a binary serialization format
};
[[nodiscard]] RecordSense recordSenseOf(QByteArrayView value);

} // namespace lockscope
