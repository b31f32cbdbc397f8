// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/text/jsonwriter.h"
#include "locks/status/watchstatus.h"

namespace lockscope {

// Parts of the JSON of lockjson.h.

/// One instant in both clocks, so that all times of a document agree.
struct JsonInstant {
    SteadyTime steady;
    qint64 wallMs = 0;

    [[nodiscard]] qint64 wallOf(SteadyTime time) const
    {
        return wallMs + std::chrono::duration_cast<Milliseconds>(time - steady).count();
    }
};

struct OwnerHint;

/// The field `owner`.
void writeOwner(JsonWriter& json, const QList<OwnerHint>& hints);
void writeFamily(JsonWriter& json, FamilyId family);
/// Null where it is not known.
void writeToken(JsonWriter& json, const char* name, bool known, const QByteArray& token);
/// Names as text; one that is no UTF-8 as an object of its own.
void writeKeys(JsonWriter& json, const char* name, const QList<QByteArray>& keys);
/// Nothing for what never ends; never more than maximumTtlMs.
[[nodiscard]] std::optional<qint64> ttlOrNull(qint64 ttlMs);
/// What diagnose() makes of it, for programs: `trouble` and `commands`.
void writeTrouble(JsonWriter& json, const Error& error);
/// The field `server`: what was asked, how complete the picture is, and how each node fares.
void writeServer(JsonWriter& json, const WatchStatus& status, const JsonInstant& now);
/// What may be a lock, and what could not be looked at: `possible`, `unreadable`…
void writeOmissions(JsonWriter& json, const WatchStatus& status);

} // namespace lockscope
