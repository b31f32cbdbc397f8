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

void readAwaitedHold(Connection& connection, const Clock& clock, const FamilyRegistry& registry, const QByteArray& key,
    const std::shared_ptr<OwnLockReads>& reads)
{
    const auto inspected = [reads, key](const Result<LockInspection>& seen) {
        constexpr float leastConfidence = 0.5F;
        if (seen && seen->exists && seen->key == key) {
            const FamilyId library = seen->confidence >= leastConfidence ? seen->family : FamilyId::None;
            reads->evidence.hold = AwaitedHold { keyTypeByName(seen->type), library, seen->token };
        }
        reads->finishOne();
    };

    // The type is evidence even if the inspection is denied, or comes too late.
    ++reads->awaited;
    connection.send(
        { "TYPE", key }, [&connection, &clock, &registry, key, reads, inspected](const Result<ReplyView>& reply) {
            if (!reply && isRefusal(reply.error()))
                reads->evidence.hold = AwaitedHold { KeyType::Other };
            if (!reply || reply->bytes() == "none")
                return reads->finishOne();

            reads->evidence.hold = AwaitedHold { keyTypeByName(reply->bytes()) };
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
