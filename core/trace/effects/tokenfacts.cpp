// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/effects/tokenfacts.h"

#include "assessment/holdidentity.h"
#include "assessment/ledger/processlabels.h"
#include "families/model/ownerfield.h"
#include "families/model/ownerhints.h"
#include "families/model/tokenshape.h"
#include "families/model/valuekind.h"
#include "families/publictoken.h"
#include "locks/evidence/tracereport.h"
#include "locks/keysample.h"

#include <charconv>
#include <utility>

namespace lockscope {

namespace {

TokenShape tracedShapeOf(std::string_view value)
{
    return value.size() < 4 || value.size() > size_t(maximumShapeBytes) ? TokenShape::None
                                                                        : tokenShape(traceBytes(value));
}

bool isGeneratedToken(std::string_view value, TokenShape shape)
{
    if (shape != TokenShape::None && shape != TokenShape::Json)
        return true;
    if (value.size() < 4 || value.size() > size_t(maximumShapeBytes))
        return false;
    const ValueSense sense = valueSenseOf(traceBytes(value));
    return sense.kind == ValueKind::Random || sense.kind == ValueKind::Holder || sense.namesHolder;
}

void readTokenProcess(TokenFacts& facts, std::string_view token, TokenShape shape)
{
    if (shape == TokenShape::TimeUuid) {
        if (const std::optional<TimeUuid> uuid = decodeTimeUuid(traceBytes(token))) {
            // The second half consists of the clock sequence and the node.
            facts.process = traceHash(token.substr(token.size() - (token.size() == 32 ? 16 : 17)));
            facts.createdUs = uuid->createdAt.toMSecsSinceEpoch() * traceMillisecond;
        }
    } else if (shape == TokenShape::HostAndPid) {
        if (const std::optional<HostAndPid> process = decodeHostAndPid(traceBytes(token)))
            facts.process = traceHash(traceView(process->host)) * 31 + traceHash(traceView(process->pid));
    }
}

} // namespace

TokenFacts TokenFacts::of(std::string_view token, KeyType type, qint64 timeUs)
{
    constexpr size_t uuidSize = 36;
    TokenFacts facts { traceTokenId(traceBytes(token)) };
    // BullMQ's string tokens have the same form, but count jobs.
    if (type != KeyType::String && token.size() > uuidSize + 1 && token[uuidSize] == ':'
        && isDashedUuid(traceBytes(token.substr(0, uuidSize)))) {
        const auto [end, error]
            = std::from_chars(token.data() + uuidSize + 1, token.data() + token.size(), facts.thread);
        facts.owner = error == std::errc() ? traceHash(token.substr(0, size_t(end - token.data()))) : 0;
        facts.instance = facts.owner != 0 ? quint32(traceHash(token.substr(0, uuidSize))) | 1U : 0;
    }
    const TokenShape shape = facts.owner != 0 ? TokenShape::Uuid : tracedShapeOf(token);
    readTokenProcess(facts, token, shape);
    facts.isGenerated = isGeneratedToken(token, shape);
    const TokenScope scope = tokenScopeOf(traceBytes(token), type);
    facts.isDistinct = scope != TokenScope::Shared;
    facts.isUnique = identifiesHold(scope);
    facts.isSecond
        = scope == TokenScope::Holder && facts.owner == 0 && valueSenseOf(traceBytes(token)).kind == ValueKind::Time;

    const bool mayBeRewritten = type == KeyType::String && timeUs > 0 && shape != TokenShape::Hex;
    if (const QByteArrayList parts
        = mayBeRewritten ? holdPartsOf(traceBytes(token).toByteArray(), timeUs / traceMillisecond) : QByteArrayList();
        !parts.isEmpty())
        facts.holdId = traceTokenId(parts.join('0'));
    return facts;
}

void noteTokenProcess(TracePeer& peer, const TokenFacts& facts, std::string_view key, std::string_view token)
{
    // The version 1 UUIDs of one process can differ in every part.
    const quint64 process = facts.instance != 0 ? facts.instance : (facts.createdUs == 0 ? facts.process : 0);
    if (std::exchange(peer.process, process) == process || process == 0)
        return;

    const PublicToken published(FamilyId::None, traceBytes(key).toByteArray(), traceBytes(token).toByteArray());
    if (!published)
        return;

    const std::optional<HostAndPid> named = facts.instance == 0 ? decodeHostAndPid(traceBytes(token)) : std::nullopt;
    const QString name = named ? ownerText(published.allowed(
                             { { "host", QString::fromUtf8(named->host) }, { "pid", QString::fromUtf8(named->pid) } }))
                               : uuidProcessOf(traceBytes(token));
    peer.hasSeveralProcesses = peer.hasSeveralProcesses || (!peer.processName.isEmpty() && peer.processName != name);
    peer.processName = name;
}

bool looksLikeLockToken(std::string_view value) { return isGeneratedToken(value, tracedShapeOf(value)); }

bool mayBeLockValue(std::string_view value)
{
    if (value.size() > size_t(maximumTokenBytes))
        return false;
    const ValueSense sense = valueSenseOf(traceBytes(value));
    return sense.namesHolder || (sense.kind != ValueKind::Data && sense.kind != ValueKind::Text)
        || looksLikeLockToken(value);
}

bool isUnlockedValue(std::string_view value)
{
    return value.size() <= 16 && valueSenseOf(traceBytes(value)).kind == ValueKind::Off;
}

} // namespace lockscope
