// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/ownlockevidence.h"

#include "families/fingerprintprobe.h"
#include "operations/inspect/lockinspector.h"

#include <memory>

namespace lockscope {

namespace {

struct OwnLockReads {
    OwnLockEvidence evidence;
    UniqueFunction<void(OwnLockEvidence)> handler;
    int awaited = 1; ///< one more than the pending reads, until all are sent

    void finishOne()
    {
        if (--awaited == 0)
            handler(std::move(evidence));
    }
};

bool allowsTakeOver(const FamilyRegistry& registry, const LockInspection& seen)
{
    const bool hasOneExclusiveHolder = seen.hasToken && seen.holders.size() <= 1
        && (seen.mode == LockMode::Exclusive || seen.mode == LockMode::Write);
    return seen.family != FamilyId::None && seen.noLock.isEmpty() && hasOneExclusiveHolder
        && registry.family(seen.family).actRecipe(LockAct::TakeOver).isPossible();
}

/// An inspection skips a value that is too long for a token.
void readAwaitedValue(Connection& connection, const QByteArray& key, const std::shared_ptr<OwnLockReads>& reads)
{
    connection.send(
        { "GETRANGE", key, "0", QByteArray::number(maximumTokenBytes) }, [reads](const Result<ReplyView>& value) {
            if (value && reads->evidence.hold)
                reads->evidence.hold->token = value->toByteArray();
        });
}

void readAwaitedHold(Connection& connection, const Clock& clock, const FamilyRegistry& registry, const QByteArray& key,
    const std::shared_ptr<OwnLockReads>& reads)
{
    const auto inspected = [&registry, reads, key](const Result<LockInspection>& seen) {
        if (seen && seen->exists && seen->key == key) {
            const FamilyId library = seen->confidence >= leastSeenHoldConfidence ? seen->family : FamilyId::None;
            const QByteArray value
                = seen->token.isEmpty() && reads->evidence.hold ? reads->evidence.hold->token : seen->token;
            reads->evidence.hold
                = SeenHold { keyTypeByName(seen->type), library, value, allowsTakeOver(registry, *seen) };
        }
        reads->finishOne();
    };

    // The type is evidence even if the inspection is denied, or comes too late.
    ++reads->awaited;
    connection.send(
        { "TYPE", key }, [&connection, &clock, &registry, key, reads, inspected](const Result<ReplyView>& reply) {
            if (!reply && isRefusal(reply.error()))
                reads->evidence.hold = SeenHold { KeyType::Other };
            if (!reply || reply->bytes() == "none")
                return reads->finishOne();

            reads->evidence.hold = SeenHold { keyTypeByName(reply->bytes()) };
            if (reply->bytes() == "string")
                readAwaitedValue(connection, key, reads);
            inspectLock(connection, clock, key, inspected, registry);
        });
}

void readKeySurroundings(Connection& connection, const FamilyRegistry& registry, const QByteArray& key,
    const std::shared_ptr<OwnLockReads>& reads)
{
    for (const QList<QByteArrayList> commands = relatedKeyReads(registry, key);
         const QByteArrayList& command : commands) {
        ++reads->awaited;
        connection.send(Command(command), [reads, command](const Result<ReplyView>& reply) {
            if (reply) {
                const bool isNumber = reply->kind() == ReplyKind::Integer;
                reads->evidence.replies.insert(
                    command, isNumber ? QByteArray::number(reply->toInteger()) : reply->toByteArray());
            }
            reads->finishOne();
        });
    }

    // Last, because a proxy may close the connection at SCRIPT.
    ++reads->awaited;
    probeFingerprints(connection, registry, [reads](const ServedLibraries& served) {
        reads->evidence.served = served.families;
        reads->finishOne();
    });
}

} // namespace

void readOwnLockEvidence(Connection& connection, const Clock& clock, const FamilyRegistry& registry,
    const OwnLockQuestion& question, const OwnLockEvidence& known, UniqueFunction<void(OwnLockEvidence)> handler)
{
    const auto reads = std::make_shared<OwnLockReads>(OwnLockReads { known, std::move(handler) });
    if (question.readsHold)
        readAwaitedHold(connection, clock, registry, question.key, reads);
    if (question.readsSurroundings)
        readKeySurroundings(connection, registry, question.key, reads);
    reads->finishOne();
}

} // namespace lockscope
