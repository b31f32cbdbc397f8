// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/restore/publicentry.h"

#include "families/publictoken.h"
#include "operations/inspect/auditedhold.h"
#include "operations/restore/savedttl.h"

namespace lockscope {

namespace {

/// If the log has no token, the worst case is assumed.
QByteArray savedTokenOrCode(const AuditEntry& entry)
{
    const std::optional<SavedTtl> ttlChange = decodeSavedTtl(entry.shortSavedValue);
    const QByteArray token = ttlChange ? ttlChange->token : dumpedString(entry.shortSavedValue);
    return token.isEmpty() ? QByteArrayLiteral("593017") : token;
}

} // namespace

AuditEntry withoutSecretFingerprints(AuditEntry entry)
{
    const bool hasOwnToken = entry.savedBytes == 0
        && (entry.action == QLatin1StringView(auditaction::acquire)
            || entry.action == QLatin1StringView(auditaction::extend)
            || entry.action == QLatin1StringView(auditaction::release));
    const bool hasLongToken = entry.savedBytes > AuditEntry::longestShortValue;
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
