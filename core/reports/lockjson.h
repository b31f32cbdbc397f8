// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/text/jsonwriter.h"
#include "locks/changes/lockdelta.h"
#include "locks/status/coverage.h"
#include "locks/status/discovery.h"
#include "operations/model/lockoperation.h"
#include "recording/recording.h"

#include <QJsonObject>

namespace lockscope {

struct FactSheet;

// The JSON of docs/reference/json.md, one place for the CLI, the clipboard and exports. The forms that answer bytes
// are one compact document without a line end and are written in one sweep; the others are the same thing as an object.

/// One lock as it stands now. A lock whose deadline has just passed and is being read again is still `held`, with
/// nothing left.
[[nodiscard]] QJsonObject lockToJson(const LockRecord& record, const WatchStatus& status, const Clock& clock);
/// `{"locks":[…],"server":{…},"possible":…,"unreadable":…,"unreadable_keys":[…],"dbs_left_out":[…],
/// "dbs_with_keys":[{db, keys}…],"taken_at":…}` in pieces of moderate size; the completeness of the picture stands in
/// `server`. `possible` counts keys that may be locks, `unreadable_keys` names the first of those that this user may
/// not read, `dbs_with_keys` the databases that were not asked for.
/// `complete` and `blind_spots` state `coverage`, which defaults to that of the snapshot's status.
void writeSnapshotJson(
    const LockSnapshot& snapshot, const JsonWriter::Sink& sink, const std::optional<Coverage>& coverage = {});
/// The same of a moment of the past: `token` is null and `token_fingerprint` stands beside it. On top `as_of`,
/// `complete`, and `gap` (`{since, until, reason}` or null), where nothing, or not all, was recorded.
void writePastJson(const PastLocks& past, const JsonWriter::Sink& sink, const std::optional<Coverage>& coverage = {});
/// One event of `watch`, including `source` (`notification`, `tracking`, `verify`, `pass`) and `certain`: false where
/// `event` is a conclusion, for a read found the lock gone or in other hands and nobody said how that came.
/// `isPast`: it comes out of a recording; `token` is null, and `token_fingerprint` stands beside it.
[[nodiscard]] QByteArray eventToJson(const LockEvent& event, const WatchStatus& status, bool isPast = false);
/// `{"at":…,"event":"left_out","count":…,"total":…}` where the stream of events has a hole: more came than were kept.
[[nodiscard]] QByteArray leftOutToJson(quint64 events, quint64 sinceStart, const Clock& clock);
/// What a look found: the lock's fields as far as one read tells them, and on top `exists`, `held`, `value_bytes`,
/// `idle_s`, `rule`, `free_permits`, `waiters_reason`, `first_waiters` (`[{token}]`, the head of an exact queue) and
/// `liveness` and `problem`, which take ReleaseImpact::known into account if it is given, and
/// `auxiliary`, the keys that the family keeps beside the lock: `[{key, role, type, ttl_ms}]`. A sheet is
/// written as `facts`.
[[nodiscard]] QByteArray inspectionToJson(
    const LockInspection& inspection, const SharedLock& known = {}, const FactSheet* facts = nullptr);
/// `{"proposals":[{match, family, confidence, count, no_ttl, purity, share, examples}…],"server":{…},"complete":…,
/// "keys_scanned":…,"keys_expected":…,"keys_read":…,"taken_at":…}`; an example that is no UTF-8 is `{"key_base64":…}`.
[[nodiscard]] QByteArray discoveryToJson(const DiscoveryReport& report);
/// `{"key":…,"family":…,"outcome":…,"token":…,"act":…,"next_holder":{kind, token, after_ms, watched_ms} or null,
/// "error":…}`; other acts than `release` have `old_ttl_ms`, `take-over` its `operator_token` besides; `left` names
/// keys of other cluster slots that were left alone.
[[nodiscard]] QByteArray releaseResultToJson(const ForceReleaseResult& result);
/// `{"error":{"code":…,"message":…,"hint":…}}`
[[nodiscard]] QByteArray errorToJson(const Error& error);

} // namespace lockscope
