// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/text/jsonwriter.h"
#include "recording/holdstatistics.h"

namespace lockscope {

// The JSON of what a recording tells (docs/reference/json.md).

/// `{"since":…,"until":…,"reason":…}`; null: none. A time that nobody knows is null.
void writeGap(JsonWriter& json, const char* name, const std::optional<RecordedGap>& gap);
/// One holder of one lock: `key db node family token_fingerprint owner mode from until ended renewals waiters_max
/// uncertain forced_by reason audit_id`. `until` is null while it is held.
[[nodiscard]] QByteArray heldToJson(const LockHistory& history, const HeldInterval& held);
/// A time of which nothing, or not all, is known: `{"gap":{since, until, reason},"blind_spots":[…]}`.
[[nodiscard]] QByteArray gapToJson(const RecordedGap& gap);
/// Several at once in a lock that is for one: `{"overlap":{key, db, first, second, from, until}}`, the holders by the
/// fingerprints of their tokens.
[[nodiscard]] QByteArray overlapToJson(const LockHistory& history, const HoldOverlap& overlap);
/// `{"name":…,"holds":…,"total_ms":…,"longest_ms":…,"waiters_max":…,"expired":…,"forced":…}`
[[nodiscard]] QByteArray statisticsToJson(const HoldStatistics& statistics);
/// Writes an array of `{"export":…,"key":…,"match":[…],"families":[…],"db":…}`.
void writeFilters(JsonWriter& json, const char* name, const QList<RecordedFilter>& filters);
/// `{"coverage":{"filters":[…],"polled":…,"unreadable_keys":…,"unread_holds":…},"complete":…,"blind_spots":[…]}`
[[nodiscard]] QByteArray coverageToJson(const LockHistory& history, const Coverage& coverage);

} // namespace lockscope
