// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/fieldttl.h"

#include "families/familyregistry.h"

#include <algorithm>

namespace lockscope {

namespace {

bool isLockHash(const QByteArray& key, const StructureReading& hash)
{
    KeySample sample;
    sample.key = key;
    sample.type = KeyType::Hash;
    sample.elements = hash.elements;
    sample.size = hash.size;
    sample.ttlMs = hash.ttlMs;
    return !sample.elements.empty() && FamilyRegistry::instance().recognise(sample).id != FamilyId::None;
}

/// `ttls` has one entry for each field.
void takeFieldTtls(StructureReading& hash, ReplyView ttls)
{
    constexpr qint64 missingField = -2;
    auto field = hash.elements.begin();
    for (const ReplyView ttl : ttls)
        (field++)->ttlMs = ttl.toInteger(-1);

    // The holder is kept, because a hold shorter than two round trips could otherwise never be read. But its field may
    // have had a TTL of its own, so the TTL of the key says nothing about it.
    const auto isMissing = [](const KeyElement& one) { return one.ttlMs == missingField; };
    const bool isWholeHash = hash.size <= hash.elements.size();
    if (hash.ttlMs >= 0 && isWholeHash && std::ranges::all_of(hash.elements, isMissing)) {
        hash.hasEnded = true;
        hash.ttlMs = 0;
        for (KeyElement& released : hash.elements)
            released.ttlMs = -1;
        return;
    }

    const size_t expired = std::erase_if(hash.elements, isMissing);
    hash.size -= std::min<quint64>(hash.size, expired);
}

} // namespace

void readFieldTtls(Connection& connection, const QByteArray& key, StructureReading hash, bool asking,
    UniqueFunction<void(StructureReading)> handler)
{
    if (connection.hasRefused("HPTTL") || !isLockHash(key, hash))
        handler(std::move(hash));
    else
        readLockFieldTtls(connection, key, std::move(hash), asking, std::move(handler));
}

void readLockFieldTtls(Connection& connection, const QByteArray& key, StructureReading hash, bool asking,
    UniqueFunction<void(StructureReading)> handler)
{
    if (connection.hasRefused("HPTTL") || hash.elements.empty()) {
        handler(std::move(hash));
        return;
    }
    QByteArrayList words { "HPTTL", key, "FIELDS", QByteArray::number(qsizetype(hash.elements.size())) };
    for (const KeyElement& field : hash.elements)
        words.append(field.name);
    if (asking)
        sendAsking(connection);
    connection.send(
        Command(words), [hash = std::move(hash), handler = std::move(handler)](const Result<ReplyView>& reply) mutable {
            if (reply && size_t(reply->size()) == hash.elements.size())
                takeFieldTtls(hash, *reply);
            else if (!reply && isNoAnswer(reply.error()))
                hash.error = reply.error();
            handler(std::move(hash));
        });
}

void applyFieldTtls(const LockFamily& family, const KeySample& sample, LockReading& reading)
{
    const auto expires = [](const KeyElement& field) { return field.ttlMs >= 0; };
    if (std::none_of(sample.elements.begin(), sample.elements.end(), expires))
        return;
    for (LockHolder& holder : reading.holders) {
        // A holder that owns the whole hash has its token in the value of a field.
        const QByteArrayList names = family.holderStorage(holder.token).names;
        const auto field = std::find_if(sample.elements.begin(), sample.elements.end(), [&](const KeyElement& element) {
            return names.isEmpty() ? element.value == holder.token : element.name == names.first();
        });
        if (field != sample.elements.end() && expires(*field) && (holder.ttlMs < 0 || field->ttlMs < holder.ttlMs))
            holder.ttlMs = field->ttlMs;
    }
}

} // namespace lockscope
