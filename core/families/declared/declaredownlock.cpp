// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/declared/declaredownlock.h"

#include "base/randomtoken.h"
#include "families/model/operatortoken.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr const char* ownLockIsOnePermit = QT_TRANSLATE_NOOP("lockscope::OwnLocks",
    "this lock admits several holders, so one more would keep nobody out, and a string would make its clients fail "
    "with WRONGTYPE");

constexpr const char* ownLockMayBeOneField = QT_TRANSLATE_NOOP("lockscope::OwnLocks",
    "if each field of this hash is a separate lock, clients will ignore your field, and its TTL will also apply to "
    "their locks");

/// Of the most specific pattern that matches; -1 if none does.
int matchedLiteralBytes(const FamilyDeclaration& declared, const QByteArray& key)
{
    int most = -1;
    for (const NamePattern& pattern : declared.keys) {
        if (pattern.matches(key))
            most = std::max(most, pattern.literalBytes());
    }
    return declared.role == LockRole::None ? -1 : most;
}

/// A short shipped pattern, such as `lock:*`, also matches the locks of other applications.
NameClaim declaredNameClaim(const FamilyDeclaration& declared, int literalBytes)
{
    constexpr int unusualBytes = 7;
    constexpr int distinctiveBytes = 11;
    if (!declared.isShipped)
        return literalBytes > 0 ? NameClaim::Declared : NameClaim::None;
    if (literalBytes >= distinctiveBytes)
        return NameClaim::Certain;
    const bool hasWarning = literalBytes > 0 && !declared.acquireWarning.isEmpty();
    return literalBytes >= unusualBytes || hasWarning ? NameClaim::Possible : NameClaim::None;
}

const char* declaredOwnLockObstacle(const FamilyDeclaration& declared)
{
    if (declared.type == KeyType::String)
        return declared.valueUnitMs > 0 ? ownLockIsDeadline : nullptr;
    if (declared.mode == LockMode::Semaphore || declared.mode == LockMode::Read)
        return ownLockIsOnePermit;

    // A shipped declaration names only the fields that identify a record, and not all that its application reads.
    const bool isIncomplete = declared.isShipped || declared.countMarksHeld;
    const bool hasSeparateLocks = declared.holder == HolderPlace::Fields && !declared.holderField.isEmpty();
    const bool hasNoRoom = declared.holder == HolderPlace::Field && declared.valueUnitMs > 0;
    return isIncomplete || hasSeparateLocks || hasNoRoom ? ownLockOfWrongType : nullptr;
}

/// Every candidate is an operator's token, which tells an own lock from a lock of the application.
QByteArray newDeclaredToken(const DeclaredTokenCheck& hasForm)
{
    const QByteArray signature = signatureOf(signedToken()).toByteArray();
    const QByteArray uuid = markedOperatorUuid();
    const QByteArrayList candidates { "lockscope-" + signature + ':' + randomToken().first(16), uuid,
        QByteArray(uuid).replace("-", ""), markedOperatorBytes(20).toHex(), markedOperatorBytes(32).toHex(),
        markedOperatorBytes(18).toBase64(), uuid + ":1" };
    const auto fitting = std::find_if(candidates.begin(), candidates.end(), hasForm);
    return fitting == candidates.end() ? candidates.first() : *fitting;
}

OwnLockFormat declaredHashFormat(const FamilyDeclaration& declared)
{
    OwnLockFormat format;
    if (declared.holder == HolderPlace::Field) {
        format.arguments = { declared.holderField };
        if (!declared.countField.isEmpty())
            format.arguments += declared.countField;
        format.create = "for i, name in ipairs(args) do redis.call('HSET', key, name, i == 1 and token or 1) end";
        format.holds = "redis.call('HGET', key, args[1]) == token";
        format.remove = "redis.call('HDEL', key, unpack(args))";
        return format;
    }

    format.create = "redis.call('HSET', key, token, 1)";
    format.holds = "redis.call('HEXISTS', key, token) == 1";
    format.isShared = "redis.call('HLEN', key) > " + QByteArray::number(declared.ignoredFields.size() + 1);
    if (declared.valueUnitMs > 0)
        format.renew = "redis.call('HSET', key, token, deadline(" + QByteArray::number(declared.valueUnitMs) + "))";
    format.remove = "redis.call('HDEL', key, token)";
    return format;
}

OwnLockFormat declaredCollectionFormat(const FamilyDeclaration& declared)
{
    if (declared.type == KeyType::Set) {
        return { .create = "redis.call('SADD', key, token)",
            .holds = "redis.call('SISMEMBER', key, token) == 1",
            .isShared = "redis.call('SCARD', key) > 1",
            .remove = "redis.call('SREM', key, token)" };
    }
    if (declared.type == KeyType::SortedSet) {
        const QByteArray score = declared.scoreUnitMs > 0
            ? QByteArray("deadline(" + QByteArray::number(declared.scoreUnitMs) + ')')
            : QByteArray("now()");
        return { .holds = "redis.call('ZSCORE', key, token)",
            .isShared = "redis.call('ZCARD', key) > 1",
            .renew = "redis.call('ZADD', key, " + score + ", token)",
            .remove = "redis.call('ZREM', key, token)" };
    }
    return { .create = "redis.call('LPUSH', key, token)",
        .holds = "redis.call('LINDEX', key, 0) == token or redis.call('LINDEX', key, -1) == token",
        .remove = "redis.call('LREM', key, 1, token)" };
}

} // namespace

OwnLockRule declaredOwnLockRule(
    const FamilyDeclaration& declared, const QByteArray& key, const DeclaredTokenCheck& hasForm)
{
    const int literalBytes = matchedLiteralBytes(declared, key);
    OwnLockRule rule { .claim = declaredNameClaim(declared, literalBytes),
        .literalBytes = literalBytes,
        .obstacle = declaredOwnLockObstacle(declared) };
    if (rule.obstacle)
        return rule;

    rule.doubt = declared.acquireWarning.isEmpty() ? nullptr : declared.acquireWarning.constData();
    if (declared.type == KeyType::String) {
        const bool storesOnlyTimes = rule.claim != NameClaim::None
            && (hasForm("1800000000") || hasForm("1800000000000")) && !hasForm("18000") && !hasForm("180000000a");
        if (storesOnlyTimes && !rule.doubt)
            rule.doubt = ownLockMayBeDeadline;
        rule.isDoubtAdvisory = !storesOnlyTimes;
        return rule;
    }

    OwnLockFormat format
        = declared.type == KeyType::Hash ? declaredHashFormat(declared) : declaredCollectionFormat(declared);
    format.type = declared.type;
    format.newToken = [hasForm] { return newDeclaredToken(hasForm); };
    format.persistsRest = !declared.hasTtl.value_or(false);
    rule.format = std::move(format);
    const bool mayBeOneField = declared.holder == HolderPlace::Fields && !declared.countInValue && hasForm("resource");
    if (mayBeOneField && !rule.doubt)
        rule.doubt = ownLockMayBeOneField;
    rule.isDoubtAdvisory = !mayBeOneField;
    return rule;
}

int declaredOwnLockFit(const FamilyDeclaration& declared, const QByteArray& key, const QByteArray& token)
{
    const int literalBytes = matchedLiteralBytes(declared, key);
    if (literalBytes < 0)
        return 0;

    // The pattern `*` justifies a wake-up, but not the deletion of other keys.
    if (declared.type == KeyType::String)
        return literalBytes > 0 || declared.auxiliary.empty() ? literalBytes + 1 : 0;

    // This outranks a declared string, but not the token of a format that `--family` has chosen.
    if (declaredOwnLockObstacle(declared) || !isOperatorToken(token))
        return 0;
    return fitByToken / 2 + literalBytes;
}

} // namespace lockscope
