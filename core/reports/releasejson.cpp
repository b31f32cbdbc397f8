// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/jsonwriter.h"
#include "errors/errortext.h"
#include "reports/lockjson.h"
#include "reports/serverjson.h"

#include <algorithm>

// What an act on a lock came to, and why something did not.

namespace lockscope {

namespace {

void writeError(JsonWriter& json, const Error& error)
{
    json.beginObject("error");
    json.field("code", errorName(error.kind));
    json.field("message", errorMessage(error));
    json.field("hint", errorHint(error));
    writeTrouble(json, error);
    json.endObject();
}

/// Whether the operator's token may hold the lock, at least on one master.
/// What a look found after an outcome that stayed unknown.
void writeAfterwards(JsonWriter& json, const std::optional<LockInspection>& seen)
{
    if (!seen)
        return json.field("afterwards", std::nullopt);
    json.beginObject("afterwards");
    json.field("exists", seen->exists);
    writeToken(json, "token", seen->exists && seen->hasToken, seen->token);
    json.field("ttl_ms", ttlOrNull(seen->ttlMs));
    json.endObject();
}

void writeActDetails(JsonWriter& json, const ForceReleaseResult& result)
{
    const bool leased = result.outcome == ReleaseOutcome::Done || result.outcome == ReleaseOutcome::Unneeded;
    json.field("old_ttl_ms", leased && result.oldTtlMs >= 0 ? std::optional(result.oldTtlMs) : std::nullopt);
    if (result.target.act == LockAct::TakeOver)
        writeToken(json, "operator_token", result.mayBeTakenOver(), result.target.newToken);
}

/// Keys of other slots that were left alone: only where there are some.
void writeLeft(JsonWriter& json, const QList<QByteArray>& keys)
{
    if (keys.isEmpty())
        return;
    json.objects("left", keys, [&](const QByteArray& key) { json.bytes("key", key); });
}

void writeNext(JsonWriter& json, const std::optional<NextHolder>& next)
{
    if (!next)
        return json.field("next_holder", std::nullopt);
    json.beginObject("next_holder");
    json.field("kind", nextHolderName(next->kind));
    writeToken(json, "token", !next->token.isEmpty(), next->token);
    json.field("after_ms", next->afterMs >= 0 ? std::optional(next->afterMs) : std::nullopt);
    json.field("watched_ms", next->watchedMs);
    json.endObject();
}

/// Of independent masters: what each one said.
void writeNodeResults(JsonWriter& json, const QList<NodeRelease>& nodes)
{
    if (nodes.isEmpty())
        return;
    json.objects("nodes", nodes, [&](const NodeRelease& node) {
        json.field("node", node.node);
        json.field("outcome", releaseOutcomeName(node.outcome));
        writeToken(json, "token", !node.token.isEmpty(), node.token);
        json.fieldOrNull("error", node.error ? errorMessage(*node.error) : QString());
    });
}

} // namespace

QByteArray releaseResultToJson(const ForceReleaseResult& result)
{
    return jsonObject([&](JsonWriter& json) {
        json.bytes("key", result.target.key);
        writeFamily(json, result.target.family);
        json.field("outcome", releaseOutcomeName(result.outcome));
        const bool tokenKnown = result.outcome == ReleaseOutcome::Released || result.outcome == ReleaseOutcome::Done
            || result.outcome == ReleaseOutcome::Unneeded || result.outcome == ReleaseOutcome::HolderChanged;
        writeToken(json, "token", tokenKnown, result.token);
        json.field("act", lockActName(result.target.act));
        if (result.target.act != LockAct::Release)
            writeActDetails(json, result);
        writeLeft(json, result.left);
        writeNodeResults(json, result.nodes);
        writeNext(json, result.next);
        writeAfterwards(json, result.afterwards);
        json.field("audit_id", result.auditId > 0 ? std::optional(result.auditId) : std::nullopt);
        json.fieldOrNull("no_way_back", result.noWayBack);
        if (result.error) {
            writeError(json, *result.error);
        } else {
            json.field("error", std::nullopt);
        }
    });
}

QByteArray errorToJson(const Error& error)
{
    return jsonObject([&](JsonWriter& json) { writeError(json, error); });
}

} // namespace lockscope
