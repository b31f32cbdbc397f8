// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/memberreader.h"

#include "families/jobs/jobstore.h"
#include "families/structurereader.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qint64 memberReadBudgetBytes = 256 * 1024;

bool isScannedType(KeyType type) { return type == KeyType::Hash || type == KeyType::Set; }

KeyMembers firstMembersOf(const KeySample& sample, std::vector<KeyElement> elements)
{
    // A scan has no order, but two reads of one content must be equal.
    if (isScannedType(sample.type))
        std::ranges::sort(elements, {}, &KeyElement::name);

    qsizetype bytes = 0;
    for (const KeyElement& element : elements)
        bytes += element.name.size() + element.value.size();
    const bool isSmall = std::ssize(elements) <= maximumShownMembers && bytes <= maximumWholeMemberBytes;
    const bool isWhole = isSmall && !elements.empty() && elements.size() == sample.size;

    elements.resize(std::min(elements.size(), size_t(maximumShownMembers)));
    for (size_t i = 0; !isWhole && i < elements.size(); ++i) {
        elements[i].name = elements[i].name.left(maximumTokenBytes + 1);
        elements[i].value = elements[i].value.left(maximumTokenBytes + 1);
    }
    return { sample.key, sample.type, sample.size, std::move(elements), isWhole, sample.serverMs };
}

/// A server cannot cut a member without a script, so the average size decides how many are requested.
qint64 affordableMemberCount(const KeySample& sample, qint64 bytes)
{
    const qint64 each = std::max<qint64>(bytes / std::max<qint64>(qint64(sample.size), 1), 1);
    // Such members can neither be released nor be shown in full, and a scan returns more than it is asked for.
    if (bytes > maximumLockBytes && each > maximumWholeMemberBytes)
        return 0;
    return std::min<qint64>(memberReadBudgetBytes / each, maximumShownMembers);
}

Command firstMembersCommand(const KeySample& sample, qint64 count)
{
    constexpr qint64 countForOneScan = 1000; // a hash table can have many empty buckets
    const QByteArray last = QByteArray::number(count - 1);
    if (sample.type == KeyType::List)
        return { "LRANGE", sample.key, "0", last };
    if (sample.type == KeyType::SortedSet)
        return { "ZRANGE", sample.key, "0", last, "WITHSCORES" };
    const QByteArray scanned = QByteArray::number(quint64(count) >= sample.size ? countForOneScan : count);
    return { sample.type == KeyType::Hash ? "HSCAN" : "SSCAN", sample.key, "0", "COUNT", scanned };
}

/// Ends before a member that the connection has dropped for its length.
std::vector<KeyElement> membersInReply(KeyType type, ReplyView reply)
{
    const bool hasPairs = type == KeyType::Hash || type == KeyType::SortedSet;
    std::vector<KeyElement> elements;
    KeyElement next;
    bool isName = true;
    for (const ReplyView item : isScannedType(type) ? reply.at(1) : reply) {
        if (item.isTooLong())
            break;
        if (isName)
            next.name = item.toByteArray();
        else if (type == KeyType::Hash)
            next.value = item.toByteArray();
        else
            next.score = item.toByteArray().toDouble();
        isName = !hasPairs || !isName;
        if (isName)
            elements.push_back(next);
    }
    return elements;
}

} // namespace

std::optional<KeyMembers> membersInSample(const KeySample& sample)
{
    // The sample of a large sorted set is from its end, and a long value is only a placeholder.
    const bool lacksFirst
        = sample.elements.empty() || (sample.type == KeyType::SortedSet && sample.size > sample.elements.size());
    const auto isPlaceholder = [](const KeyElement& field) { return field.value.size() > maximumTokenBytes; };
    if (sample.size > 0 && (lacksFirst || std::ranges::any_of(sample.elements, isPlaceholder)))
        return {};
    return firstMembersOf(sample, sample.elements);
}

void readFirstMembers(
    Connection& connection, const KeySample& sample, qint64 bytes, UniqueFunction<void(KeyMembers)> handler)
{
    const qint64 count = affordableMemberCount(sample, bytes);
    // A job's payload is never read.
    if (count == 0 || (sample.type == KeyType::Hash && isAsynqTaskKey(sample.key))) {
        handler(firstMembersOf(sample, {}));
        return;
    }
    connection.send(firstMembersCommand(sample, count),
        [sample, handler = std::move(handler)](const Result<ReplyView>& reply) mutable {
            handler(firstMembersOf(sample, reply ? membersInReply(sample.type, *reply) : std::vector<KeyElement>()));
        });
}

} // namespace lockscope
