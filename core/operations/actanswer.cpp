// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/actanswer.h"

#include "base/bytetext.h"
#include "operations/operationtext.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

QString declinedText(QByteArrayView word, qint64 count)
{
    if (word == QByteArrayView("shared"))
        return OperationText::tr("%1 holders share the lease of this key: setting it would end the others, too")
            .arg(count);
    if (word == QByteArrayView("reader"))
        return OperationText::tr(
            "this holder is a reader: in its place you would keep out writers only, and other readers would get in");
    if (word == QByteArrayView("split"))
        return OperationText::tr("the key that says when the lock ends lies in another slot of the cluster");
    return {};
}

Error wrongTypeError(const QByteArray& type)
{
    Error error = makeError(ErrorKind::Server,
        OperationText::tr("the key is a %1, which this lock family never leaves").arg(displayText(type)));
    error.serverCode = "WRONGTYPE";
    return error;
}

bool isScriptRefusal(const Error& error)
{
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
        OperationText::tr("this action needs a Lua script, and the server does not allow EVAL. Without scripts, "
                          "Lockscope can only release a lock that is a token in a string key. Enable EVAL (+eval for "
                          "an ACL user), or release the lock from its application"));
}

QString partOfLockText()
{
    return OperationText::tr(
        "no lock, but a key that a library keeps beside one: end the lock itself, and it goes or stays as that library "
        "wants it");
}

ActCall actCall(const LockFamily& family, const ForceReleaseTarget& target, bool otherSlots)
{
    ActCall call = actCall(family, target.act,
        { target.key, target.expectedToken, target.anyToken, target.ttlMs, target.newToken, otherSlots });
    if (target.act == LockAct::Release && !otherSlots)
        call.keys += target.together;
    return call;
}

void refuseAct(ForceReleaseResult& result, ErrorKind kind, const QString& detail)
{
    result.outcome = ReleaseOutcome::Refused;
    result.error = makeError(kind, detail);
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
    } else if (word == QByteArrayView("counts")) {
        refuseAct(result, ErrorKind::NotSupported,
            OperationText::tr("this is no lock: the number %1 in it counts something, as its name or the keys beside "
                              "it say. Whoever deletes or changes it takes away what others wait for")
                .arg(displayText(result.token)));
        result.token.clear();
    } else if (const QString why = declinedText(word, reply.at(1).toInteger()); !why.isEmpty()) {
        refuseAct(result, ErrorKind::NotSupported, why);
        result.token.clear();
    } else if (word == QByteArrayView("type")) {
        setActFailure(result, wrongTypeError(result.token));
        result.token.clear();
    } else {
        result.error
            = makeError(ErrorKind::OutcomeUnknown, OperationText::tr("the script was answered with something unknown"));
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
    return (seen.holders.empty() && seen.token == token)
        || std::any_of(seen.holders.begin(), seen.holders.end(),
            [&token](const LockHolder& holder) { return holder.token == token; });
}

Status checkActTarget(const ForceReleaseTarget& target, const ActRecipe& recipe)
{
    const auto wrong = [](const char* text) { return fail(ErrorKind::Usage, OperationText::tr(text)); };
    const bool kills = target.act == LockAct::KillConnection;
    if (!kills && !recipe.isPossible())
        return fail(ErrorKind::NotSupported, QCoreApplication::translate("lockscope::Recipes", recipe.obstacle));
    if (target.act != LockAct::Release && target.anyToken)
        return wrong(QT_TRANSLATE_NOOP("lockscope::Operations", "this act needs the token that holds the lock"));
    if (kills && (target.clientId <= 0 || target.clientAddress.isEmpty()))
        return wrong(QT_TRANSLATE_NOOP("lockscope::Operations", "closing a connection needs its id and address"));
    const bool endless = target.act == LockAct::HandBack && target.ttlMs == -1;
    if (needsTtl(target.act) && !endless && target.ttlMs < 1)
        return wrong(QT_TRANSLATE_NOOP("lockscope::Operations", "the TTL must be at least 1 ms"));
    const bool swaps = target.act == LockAct::TakeOver || target.act == LockAct::HandBack;
    if (swaps && (target.newToken.isEmpty() || target.newToken == target.expectedToken))
        return wrong(QT_TRANSLATE_NOOP("lockscope::Operations", "taking over needs another token than the holder's"));
    return {};
}

Error splitError(const QList<QByteArray>& others)
{
    QStringList names;
    for (const QByteArray& key : others)
        names.append(displayText(key, 80));
    Error error = makeError(ErrorKind::NotSupported,
        OperationText::tr("in this cluster these keys of the lock lie in other slots, so one script cannot do it all: "
                          "%1. It can be done "
                          "for the lock's own key alone; what these keep then stays, and who waits there is not woken")
            .arg(names.join(QStringLiteral(", "))));
    error.serverCode = "CROSSSLOT";
    return error;
}

} // namespace lockscope
