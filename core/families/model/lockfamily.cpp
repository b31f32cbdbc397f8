// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/lockfamily.h"

#include "base/randomtoken.h"
#include "families/model/ownerhints.h"
#include "families/model/ownlockrule.h"
#include "families/model/redispy.h"
#include "families/model/releasescripts.h"
#include "families/model/valuekind.h"

#include <QCoreApplication>

namespace lockscope {

LockReading LockFamily::read(const KeySample& sample) const
{
    return { LockMode::Exclusive, { { sample.value, -1, 1, LockMode::Exclusive } }, true, std::nullopt };
}

QList<OwnerHint> LockFamily::ownerHints(const QByteArray& token) const { return ownerHintsByShape(token); }

bool LockFamily::isAuxiliary(QByteArrayView /*key*/, KeyType /*type*/) const { return false; }

QList<AuxiliaryKey> LockFamily::auxiliaryKeys(const QByteArray& /*key*/) const { return {}; }

WaiterSource LockFamily::waiters(const QByteArray& /*key*/) const
{
    return { WaiterSource::Kind::None, {},
        QT_TRANSLATE_NOOP("lockscope::Waiters", "only a trace can find the waiters of this lock") };
}

bool LockFamily::spansKeys(QByteArrayView /*token*/) const { return false; }

bool LockFamily::isSharedToken(QByteArrayView token) const
{
    constexpr qsizetype longestFlag = 2; // a longer number may be a process ID
    const ValueSense value = valueSenseOf(token);
    if (value.kind == ValueKind::Number)
        return token.size() <= longestFlag;
    return value.kind == ValueKind::Empty || value.kind == ValueKind::Off || value.kind == ValueKind::Mark
        || value.kind == ValueKind::State || ((value.saysLocked || value.saysBusy) && value.kind == ValueKind::Word);
}

// These are declared families, which acquire with a plain SET NX.
bool LockFamily::createsFreshKey() const
{
    return name() == QLatin1StringView(redisPyFamily) || isBuiltOnRedisPy(name());
}

QByteArray LockFamily::excludingKey(const QByteArray& /*key*/) const { return {}; }

QByteArray LockFamily::fencingCounter(const QByteArray& /*key*/) const { return {}; }

EventMeaning LockFamily::meaningOf(QByteArrayView event) const
{
    if (event == "set" || event == "rename_to" || event == "restore" || event == "copy_to" || event == "move_to")
        return EventMeaning::Acquired;
    if (event == "expire" || event == "persist")
        return EventMeaning::Extended;
    return event == "del" || event == "expired" || event == "evicted" ? EventMeaning::Released : EventMeaning::Nothing;
}

QList<ScriptFingerprint> LockFamily::fingerprints() const { return {}; }

ReleaseRecipe LockFamily::releaseRecipe() const
{
    static const QByteArray source = compareAndDeleteScript();
    return { source, QT_TRANSLATE_NOOP("lockscope::Recipes", "Deletes the key if it still holds this token."),
        ReleaseKind::CompareAndDelete };
}

QList<QByteArray> LockFamily::releaseKeys(const QByteArray& key) const { return { key }; }

QList<QByteArray> LockFamily::releaseArguments(const QByteArray& /*key*/) const { return {}; }

std::optional<ReleaseTransaction> LockFamily::releaseTransaction(const QByteArray& key) const
{
    switch (releaseRecipe().kind) {
    case ReleaseKind::CompareAndDelete:
        return ReleaseTransaction();
    case ReleaseKind::SharedForm:
        return ReleaseTransaction { .wakeUps = sharedFormWakeUps(key), .isSharedForm = true };
    case ReleaseKind::OwnProtocol:
        break;
    }
    return std::nullopt;
}

HolderStorage LockFamily::holderStorage(const QByteArray& token) const { return { { token } }; }

ActRecipe LockFamily::actRecipe(LockAct act) const
{
    if (act == LockAct::Release) {
        const ReleaseRecipe recipe = releaseRecipe();
        return { recipe.luaSource, recipe.explanation };
    }
    if (act == LockAct::KillConnection)
        return { {}, leaseActExplanation(act) };
    return { stringActScript(act), leaseActExplanation(act) };
}

QByteArray LockFamily::operatorToken(const QByteArray& /*holder*/, const QByteArray& who) const
{
    return "lockscope-" + who + ':' + QByteArray::number(QCoreApplication::applicationPid()) + ':'
        + randomToken().first(16);
}

const char* LockFamily::restoreObstacle() const { return ""; }

OwnLockRule LockFamily::ownLockRule(const QByteArray& /*key*/) const
{
    return { .obstacle = keyType().value_or(KeyType::String) == KeyType::String ? nullptr : ownLockOfWrongType };
}

} // namespace lockscope
