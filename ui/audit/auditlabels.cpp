// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/auditlabels.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "operations/model/restorable.h"

#include <QCoreApplication>

namespace lockscope {

Tone auditOutcomeTone(const QString& outcome)
{
    static const QStringList well { QStringLiteral("released"), QStringLiteral("restored"), QStringLiteral("done"),
        QStringLiteral("armed"), QStringLiteral("acquired"), QStringLiteral("extended") };
    static const QStringList idle { QStringLiteral("already_gone"), QStringLiteral("holder_changed"),
        QStringLiteral("key_exists"), QStringLiteral("expired"), QStringLiteral("not_sent"), QStringLiteral("taken"),
        QStringLiteral("not_held") };
    if (well.contains(outcome))
        return Tone::Positive;
    if (idle.contains(outcome))
        return Tone::Info;
    return outcome == QLatin1StringView("refused") ? Tone::Danger : Tone::Warning;
}

namespace {

struct AuditLabelWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Audit)
};

QString bareRestoreOutcomeText(const RestoreResult& result)
{
    switch (result.outcome) {
    case RestoreOutcome::Restored:
        return result.ttlMs < 0
            ? AuditLabelWords::tr("Restored without a TTL, like the original lock.")
            : AuditLabelWords::tr("Restored. The lock expires in %1.").arg(durationText(Milliseconds(result.ttlMs)));
    case RestoreOutcome::Possible:
        if (result.isTtlChange)
            return AuditLabelWords::tr("The lock is unchanged, so its previous TTL can be restored.");
        if (result.isOneHolder)
            return AuditLabelWords::tr("This holder's lock can be restored without affecting the other holders.");
        return result.ttlMs < 0 ? AuditLabelWords::tr("The key is free. The lock will be restored without a TTL.")
                                : AuditLabelWords::tr("The key is free. The lock will be restored with a TTL of %1.")
                                      .arg(durationText(Milliseconds(result.ttlMs)));
    case RestoreOutcome::KeyExists:
        if (result.isTtlChange)
            return AuditLabelWords::tr(
                "The lock has been renewed, released or acquired again since its TTL was changed.");
        if (result.isOneHolder)
            return AuditLabelWords::tr(
                "The lock was acquired again after its release, so it cannot be restored for this holder.");
        return AuditLabelWords::tr("The lock has a new holder, so it will not be changed.");
    case RestoreOutcome::Expired:
        return AuditLabelWords::tr("The lock would already have expired, so there is nothing to restore.");
    case RestoreOutcome::Refused:
        return AuditLabelWords::tr("Refused; nothing was changed.");
    case RestoreOutcome::OutcomeUnknown:
        break;
    }
    return AuditLabelWords::tr("Outcome unknown: the reply was lost, and the command is not retried. Check the lock.");
}

} // namespace

QString restoreOutcomeText(const RestoreResult& result)
{
    const QString text = bareRestoreOutcomeText(result);
    return result.caution.isEmpty() ? text : QString(text + u' ' + result.caution);
}

QString undoReason(const QString& reason)
{
    return reason.isEmpty() ? QString() : AuditLabelWords::tr("undo: %1").arg(reason);
}

qint64 auditEntryCount(const AuditEntry& entry)
{
    qint64 count = 0;
    for (const auto& [outcome, entries] : entry.batchOutcomes)
        count += entries;
    return std::max<qint64>(count, 1);
}

QString auditKeysText(const AuditEntry& entry, int longestKey)
{
    const QString key = displayText(entry.key, longestKey);
    const qint64 count = auditEntryCount(entry);
    return count == 1 ? key : AuditLabelWords::tr("Batch of %L1: %2, …").arg(count).arg(key);
}

QString auditOutcomesText(const AuditEntry& entry)
{
    if (auditEntryCount(entry) == 1)
        return auditOutcomeTitle(entry.outcome);
    QStringList parts;
    for (const auto& [outcome, entries] : entry.batchOutcomes)
        parts += QStringLiteral("%L1 %2").arg(entries).arg(auditOutcomeTitle(outcome));
    return parts.join(QStringLiteral(", "));
}

QString whyNoRestore(const AuditEntry& entry)
{
    if (entry.action == QLatin1StringView(auditaction::writeArmed))
        return AuditLabelWords::tr("This action did not delete anything");
    if (entry.restoredBy > 0)
        return AuditLabelWords::tr("Already restored (see entry %1)").arg(entry.restoredBy);
    switch (entry.oldValueState) {
    case OldValueState::None:
        return AuditLabelWords::tr("The entry has no saved value");
    case OldValueState::TooLarge:
        return AuditLabelWords::tr("The previous value was too large to save");
    case OldValueState::Unreadable:
        return AuditLabelWords::tr("The previous value could not be read before the action");
    case OldValueState::Kept:
        break;
    }
    if (entry.error == unsavedValueNote)
        return AuditLabelWords::tr("The lock changed hands after its value was saved");
    if (!changedNothing(entry))
        return {};
    return AuditLabelWords::tr("The action did not change anything");
}

} // namespace lockscope
