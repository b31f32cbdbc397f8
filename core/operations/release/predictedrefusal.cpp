// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/predictedrefusal.h"

#include "operations/inspect/holderselection.h"
#include "operations/model/actanswer.h"
#include "operations/model/operationtext.h"

#include <algorithm>

namespace lockscope {

namespace {

/// The guards are found in the script's source, so that a new family needs no second description of them.
std::optional<Error> scriptGuardRefusal(
    const LockFamily& family, const ForceReleaseTarget& target, const LockInspection& lock, bool isSplit)
{
    const QByteArray source = family.actRecipe(target.act).luaSource;
    const qint64 holders = qint64(std::max<quint64>(lock.holderCount, lock.holders.size()));
    const std::pair<const char*, bool> guards[] = { { "split", isSplit }, { "shared", holders > 1 },
        { "reader", describeHolder(lock, target.expectedToken).mode == LockMode::Read } };
    for (const auto& [word, applies] : guards) {
        if (applies && source.contains(QByteArray("return {'" + QByteArray(word) + '\'')))
            return makeError(ErrorKind::NotSupported, declinedText(word, holders));
    }
    return std::nullopt;
}

} // namespace

std::optional<Error> predictedRefusal(
    const ForceReleaseTarget& target, const LockInspection& lock, const ReleaseImpact* impact)
{
    if (target.act == LockAct::KillConnection && !lock.nodes.isEmpty())
        return makeError(ErrorKind::NotSupported,
            OperationText::tr("to close a client connection, connect directly to the master that serves the client"));
    if (target.act == LockAct::KillConnection)
        return std::nullopt;
    const LockFamily& family = actingFamily(FamilyRegistry::instance(), target.family);
    if (target.act == LockAct::HandBack) {
        if (const Status valid = checkActTarget(target, family.actRecipe(target.act)); !valid)
            return valid.error();
    }
    const QByteArrayList otherSlots
        = impact && impact->isCluster ? keysOfOtherSlots(family, target.key) : QByteArrayList();
    if (!otherSlots.isEmpty() && !target.partly)
        return splitError(otherSlots);
    const std::optional<KeyType> type = target.family == FamilyId::None ? KeyType::String : family.keyType();
    if (type && !target.members && !lock.type.isEmpty() && keyTypeByName(lock.type) != *type)
        return wrongTypeError(lock.type);
    if (target.act != LockAct::Release) {
        if (std::optional<Error> refusal = scriptGuardRefusal(family, target, lock, !otherSlots.isEmpty()))
            return refusal;
    }
    // In a quorum, the impact describes only one of the masters.
    if (impact && impact->isReadOnlyReplica && lock.nodes.isEmpty()) {
        Error refusal = errorFromReply("READONLY You can't write against a read only replica.", lock.node);
        refusal.elsewhere = impact->masterOfReplica;
        return refusal;
    }
    return std::nullopt;
}

std::optional<Error> refusalWithoutScripts(
    FamilyId family, const QByteArray& key, LockAct act, const ReleaseImpact& impact)
{
    if (!impact.scriptsDisabled || act == LockAct::KillConnection)
        return std::nullopt;
    if (act != LockAct::Release || !actingFamily(FamilyRegistry::instance(), family).releaseTransaction(key))
        return scriptRequiredError();
    if (!impact.transactionsDisabled)
        return std::nullopt;
    return makeError(ErrorKind::Permission,
        OperationText::tr("the token cannot be checked atomically because the server allows neither scripts (EVAL) nor "
                          "transactions (WATCH, MULTI and EXEC). Enable scripts or transactions, or release the lock "
                          "from the application that holds it"));
}

} // namespace lockscope
