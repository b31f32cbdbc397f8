// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/restore/laterholders.h"

#include "operations/inspect/savedholder.h"
#include "operations/model/restorable.h"

#include <QCoreApplication>
#include <QSet>

namespace lockscope {

namespace {

constexpr qsizetype mostNamedLaterHolders = 3;

QString fingerprintActedOn(const AuditEntry& entry)
{
    return entry.outcomeFingerprint.isEmpty() ? entry.tokenFingerprint : entry.outcomeFingerprint;
}

bool isOfSameDeployment(const AuditEntry& earlier, const AuditEntry& later)
{
    const ServerIdentity first = earlier.servers.value(0);
    const ServerIdentity second = later.servers.value(0);
    const bool areIdentified = !first.runId.isEmpty() && !second.runId.isEmpty();
    return earlier.server == later.server || (areIdentified && isSameServer(first, second));
}

LaterHolders auditedLaterHolders(const AuditOldValue& released, bool hadOtherHolders)
{
    const AuditEntry& entry = released.entry;
    LaterHolders holders;
    if (entry.aftermath && entry.aftermath->afterMs >= 0)
        holders.append({ entry.aftermath->nextFingerprint });

    static const QStringList outcomesWithHolder { QStringLiteral("released"), QStringLiteral("done"),
        QStringLiteral("extended"), QStringLiteral("unneeded"), QStringLiteral("holder_changed") };
    for (const AuditEntry& later : released.laterEntries) {
        const QString fingerprint = fingerprintActedOn(later);
        const bool isAcquisition = later.outcome == u"acquired";
        const bool mayBeEarlierHolder = hadOtherHolders && fingerprint != fingerprintActedOn(entry);
        const bool foundNewHolder
            = !mayBeEarlierHolder && !fingerprint.isEmpty() && outcomesWithHolder.contains(later.outcome);
        if ((isAcquisition || foundNewHolder) && isOfSameDeployment(entry, later))
            holders.append({ fingerprint });
    }
    return holders;
}

QStringList namesOfLaterHolders(const LaterHolders& holders)
{
    QSet<QString> named;
    QStringList names;
    for (const LaterHolder& holder : holders) {
        if (holder.fingerprint.isEmpty() || named.contains(holder.fingerprint))
            continue;
        if (names.size() == mostNamedLaterHolders)
            return names << QStringLiteral("…");

        named.insert(holder.fingerprint);
        names += QStringLiteral("%1 #%2").arg(holder.name, holder.fingerprint).trimmed();
    }
    return names;
}

} // namespace

QString laterHolderCaution(const AuditOldValue& released, const LaterHolders& observed)
{
    if (!takesLockAway(released.entry))
        return {};

    const std::optional<SavedHolder> saved = decodeSavedHolder(released.payload);
    const bool isShared = saved && saved->sharing == HolderStorage::Sharing::Limited;
    LaterHolders holders = observed + auditedLaterHolders(released, isShared);

    // The other elements of such a key never excluded this holder.
    if (saved && saved->sharing == HolderStorage::Sharing::Independent) {
        const QString own = fingerprintActedOn(released.entry);
        holders.removeIf([&own](const LaterHolder& holder) { return holder.fingerprint != own; });
    }
    if (holders.isEmpty())
        return {};

    const QStringList names = namesOfLaterHolders(holders);
    const QString who = names.isEmpty() ? QCoreApplication::translate("lockscope::Restore", "an unidentified client")
                                        : names.join(QStringLiteral(", "));
    return QCoreApplication::translate("lockscope::Restore",
        "Since its release, the lock has been held by %1. The original hold was interrupted, and a restore hides that "
        "from its holder.")
        .arg(who);
}

} // namespace lockscope
