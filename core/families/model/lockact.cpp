// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/lockact.h"

#include "families/model/lockfamily.h"
#include "redis/topology/topologymap.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr QLatin1StringView actNames[]
    = { QLatin1StringView("shorten"), QLatin1StringView("add-ttl"), QLatin1StringView("take-over"),
          QLatin1StringView("hand-back"), QLatin1StringView("release"), QLatin1StringView("kill-connection") };
static_assert(std::size(actNames) == lockActCount);

} // namespace

QLatin1StringView lockActName(LockAct act) { return actNames[size_t(act)]; }

std::optional<LockAct> lockActByName(QStringView name)
{
    for (size_t i = 0; i < std::size(actNames); ++i) {
        if (name == actNames[i])
            return LockAct(i);
    }
    return std::nullopt;
}

bool needsTtl(LockAct act)
{
    return act == LockAct::Shorten || act == LockAct::AddTtl || act == LockAct::TakeOver || act == LockAct::HandBack;
}

const char* leaseActExplanation(LockAct act)
{
    switch (act) {
    case LockAct::Shorten:
        return QT_TRANSLATE_NOOP("lockscope::Recipes",
            "Shortens the TTL if the lock is still held with this token. This action never extends the TTL. If the "
            "holder renews the lock, the TTL is reset to its full value.");
    case LockAct::AddTtl:
        return QT_TRANSLATE_NOOP("lockscope::Recipes",
            "Sets a TTL if the lock is still held with this token and has no TTL. The lock then expires "
            "automatically.");
    case LockAct::TakeOver:
        return QT_TRANSLATE_NOOP("lockscope::Recipes",
            "Replaces the holder's token with yours, so that no other client can acquire the lock while you "
            "investigate. The lock expires after the specified time, unless you hand it back earlier. The original "
            "holder keeps running and does not detect the change until it tries to renew or release the lock.");
    case LockAct::HandBack:
        return QT_TRANSLATE_NOOP("lockscope::Recipes",
            "Restores the previous token and the remaining TTL if the lock still has your token. If the original "
            "holder has already detected that it lost the lock, it will stop renewing, and the lock will expire.");
    case LockAct::KillConnection:
        return QT_TRANSLATE_NOOP("lockscope::Recipes",
            "Closes one client connection by ID and address. The lock remains until it expires. The client may "
            "reconnect immediately and continue as the holder.");
    case LockAct::Release:
        break;
    }
    return "";
}

QList<QByteArray> keysOfOtherSlots(const LockFamily& family, const QByteArray& key)
{
    QList<QByteArray> others;
    for (const QByteArray& touched : family.releaseKeys(key)) {
        if (clusterSlotOf(touched) != clusterSlotOf(key))
            others.append(touched);
    }
    return others;
}

ActCall actCall(const LockFamily& family, LockAct act, const ActSubject& subject)
{
    ActCall call { family.actRecipe(act).luaSource, family.releaseKeys(subject.key), { subject.expectedToken } };
    if (subject.otherSlots) {
        for (QByteArray& key : call.keys) {
            if (clusterSlotOf(key) != clusterSlotOf(subject.key))
                key = subject.key;
        }
    }
    if (act == LockAct::Release) {
        call.arguments.append(subject.anyToken ? "1" : "0");
    } else {
        call.arguments.append(QByteArray::number(subject.ttlMs));
        call.arguments.append(subject.newToken);
    }
    call.arguments += family.releaseArguments(subject.key);
    return call;
}

} // namespace lockscope
