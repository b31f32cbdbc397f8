// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/restore/publicentry.h"

#include "families/publictoken.h"
#include "operations/inspect/auditedhold.h"
#include "operations/restore/savedttl.h"

namespace lockscope {

namespace {

/// If the log has no token, the worst case is assumed. That is no short number, whose fingerprint is never logged.
QByteArray savedTokenOrCode(const AuditEntry& entry)
{
    const QByteArray token = savedTokenOf(entry);
    return token.isEmpty() ? QByteArrayLiteral("K7Q2-9XPA") : token;
}

} // namespace

QByteArray savedTokenOf(const AuditEntry& entry)
{
    const std::optional<SavedTtl> ttlChange = decodeSavedTtl(entry.shortSavedValue);
    return ttlChange ? ttlChange->token : dumpedString(entry.shortSavedValue);
}

AuditEntry withoutSecretFingerprints(AuditEntry entry)
{
    const bool hasOwnToken = entry.savedBytes == 0
        && (entry.action == QLatin1StringView(auditaction::acquire)
            || entry.action == QLatin1StringView(auditaction::extend)
            || entry.action == QLatin1StringView(auditaction::release));
    // The size of a set or a hash says nothing about one member, but a library generates its own tokens.
    const bool isString = entry.type.isEmpty() || entry.type == u"none" || entry.type == u"string";
    const bool hasLongToken
        = isString ? entry.savedBytes > AuditEntry::longestShortValue : !entry.family.startsWith(u"plain");
    const FamilyId family = FamilyRegistry::instance().byName(entry.family.toUtf8());
    if (hasOwnToken || hasLongToken || PublicToken(family, entry.key, savedTokenOrCode(entry)))
        return entry;

    entry.tokenFingerprint.clear();
    entry.outcomeFingerprint.clear();
    if (entry.aftermath)
        entry.aftermath->nextFingerprint.clear();
    return entry;
}

} // namespace lockscope
