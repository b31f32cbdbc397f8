// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/model/actanswer.h"

#include "base/text/bytetext.h"
#include "families/model/ownerfield.h"
#include "operations/model/memberscript.h"
#include "operations/model/operationtext.h"
#include "redis/scriptprobe.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

QString declinedText(QByteArrayView word, qint64 count)
{
    if (word == QByteArrayView("shared"))
        return OperationText::tr("%1 holders share this key's TTL, so changing it would affect all of them").arg(count);
    if (word == QByteArrayView("reader"))
        return OperationText::tr(
            "this holder is a reader, so taking over its lock would block writers but not other readers");
    if (word == QByteArrayView("split"))
        return OperationText::tr("the key that stores the lock's expiry time is in another cluster slot");
    return {};
}

Error wrongTypeError(const QByteArray& type)
{
    Error error = makeError(ErrorKind::Server,
        OperationText::tr("the key is of type %1, which this library never uses").arg(displayText(type)));
    error.serverCode = "WRONGTYPE";
    return error;
}

bool isScriptRefusal(const Error& error)
{
    if (isProvenScriptRefusal(error))
        return true;
    // Without a server code the connection was closed at the command, which does not prove that nothing ran.
    if (error.command != "EVAL" || error.serverCode.isEmpty())
        return false;
    if (error.kind == ErrorKind::NotSupported)
        return !error.detail.contains(QLatin1StringView("from script"));
    return error.serverCode == "NOPERM" && error.detail.contains(QLatin1StringView("'eval'"), Qt::CaseInsensitive);
}

Error scriptRequiredError()
{
    return makeError(ErrorKind::Permission,
        OperationText::tr("this action requires a Lua script, but the server does not allow EVAL. Without scripts, "
                          "Lockscope can release only locks that store a token in a string key. Enable EVAL (+eval for "
                          "an ACL user), or release the lock from the application that holds it"));
}

Error retakenError()
{
    return makeError(ErrorKind::Taken,
        OperationText::tr("the lock was renewed or acquired again with the same token after you selected it"));
}

Error newOwnerError()
{
    return makeError(
        ErrorKind::Taken, OperationText::tr("the hash field no longer names the holder that you selected"));
}

QString partOfLockText()
{
    return OperationText::tr("this key only stores auxiliary data for a lock. Release the lock itself, and Lockscope "
                             "will update the auxiliary keys just as the library would");
}

ActCall actCall(const LockFamily& family, const ForceReleaseTarget& target, bool otherSlots)
{
    if (target.members)
        return memberReleaseCall(target);
    return actCall(family, target.act,
        { target.key, target.expectedToken, target.anyToken, target.ttlMs, target.newToken, otherSlots });
}

void refuseAct(ForceReleaseResult& result, ErrorKind kind, const QString& detail)
{
    result.outcome = ReleaseOutcome::Refused;
    result.error = makeError(kind, detail);
}

void setRetaken(ForceReleaseResult& result)
{
    result.outcome = ReleaseOutcome::HolderChanged;
    result.token = result.target.expectedToken;
    result.error = retakenError();
}

void readActOutcome(ForceReleaseResult& result, const ReplyView& reply)
{
    const QByteArrayView word = reply.at(0).bytes();
    result.token = reply.at(1).toByteArray();
    if (word == QByteArrayView("released")) {
        result.outcome = ReleaseOutcome::Released;
    } else if (word == QByteArrayView("done") || word == QByteArrayView("unneeded")) {
        result.outcome = word == QByteArrayView("done") ? ReleaseOutcome::Done : ReleaseOutcome::Unneeded;
        result.oldTtlMs = reply.at(2).toInteger(-1);
    } else if (word == QByteArrayView("gone")) {
        result.outcome = ReleaseOutcome::AlreadyGone;
    } else if (word == QByteArrayView("changed")) {
        result.outcome = ReleaseOutcome::HolderChanged;
    } else if (word == QByteArrayView("retaken")) {
        setRetaken(result);
    } else if (word == QByteArrayView("new owner")) {
        setRetaken(result);
        result.error = newOwnerError();
    } else if (word == QByteArrayView("new content")) {
        setRetaken(result);
        result.error = newContentError();
    } else if (word == QByteArrayView("counts")) {
        refuseAct(result, ErrorKind::NotSupported,
            OperationText::tr("this key is not a lock: its name or related keys indicate that its value (%1) is a "
                              "counter. Deleting or changing the key would affect the clients that depend on it")
                .arg(displayText(result.token)));
        result.token.clear();
    } else if (const QString why = declinedText(word, reply.at(1).toInteger()); !why.isEmpty()) {
        refuseAct(result, ErrorKind::NotSupported, why);
        result.token.clear();
    } else if (word == QByteArrayView("type")) {
        setActFailure(result, wrongTypeError(result.token));
        result.token.clear();
    } else {
        result.error = makeError(ErrorKind::OutcomeUnknown, OperationText::tr("unexpected reply from the script"));
    }
}

void setActFailure(ForceReleaseResult& result, const Error& error)
{
    const bool unknown = error.kind == ErrorKind::OutcomeUnknown;
    result.outcome = unknown ? ReleaseOutcome::OutcomeUnknown : ReleaseOutcome::Refused;
    result.error = error;
}

const LockFamily& actingFamily(const FamilyRegistry& registry, FamilyId family)
{
    return registry.family(family == FamilyId::None ? registry.byName("plain") : family);
}

bool isHeldWith(const LockInspection& seen, const QByteArray& token)
{
    if (seen.type == "string" && isRenewedValue(token, seen.token, seen.atMs))
        return true;
    return (seen.holders.empty() && seen.token == token)
        || std::ranges::contains(seen.holders, token, &LockHolder::token);
}

Status checkActTarget(const ForceReleaseTarget& target, const ActRecipe& recipe)
{
    const auto wrong = [](const char* text) { return fail(ErrorKind::Usage, OperationText::tr(text)); };
    const bool kills = target.act == LockAct::KillConnection;
    if (!kills && !recipe.isPossible())
        return fail(ErrorKind::NotSupported, QCoreApplication::translate("lockscope::Recipes", recipe.obstacle));
    if (target.act != LockAct::Release && target.anyToken)
        return wrong(QT_TRANSLATE_NOOP("lockscope::Operations", "this action requires the holder's token"));
    if (kills && (target.clientId <= 0 || target.clientAddress.isEmpty()))
        return wrong(
            QT_TRANSLATE_NOOP("lockscope::Operations", "the client ID and address are required to close a connection"));
    const bool endless = target.act == LockAct::HandBack && target.ttlMs == -1;
    if (needsTtl(target.act) && !endless && target.ttlMs < 1)
        return wrong(QT_TRANSLATE_NOOP("lockscope::Operations", "the TTL must be at least 1 ms"));
    const bool swaps = target.act == LockAct::TakeOver || target.act == LockAct::HandBack;
    if (swaps && (target.newToken.isEmpty() || target.newToken == target.expectedToken))
        return wrong(QT_TRANSLATE_NOOP(
            "lockscope::Operations", "to take over a lock, use a token that differs from the current holder's"));
    return {};
}

Error splitError(const QList<QByteArray>& others)
{
    QStringList names;
    for (const QByteArray& key : others)
        names.append(displayText(key, 80));
    Error error = makeError(ErrorKind::NotSupported,
        OperationText::tr("these related keys are in other cluster slots, so they cannot be updated atomically with "
                          "the lock: %1. You can apply the action to the lock key alone. In that case, the related "
                          "keys will be left unchanged and waiters will not be notified")
            .arg(names.join(QStringLiteral(", "))));
    error.serverCode = "CROSSSLOT";
    return error;
}

} // namespace lockscope
