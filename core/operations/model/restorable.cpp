// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/model/restorable.h"

#include "base/text/programtext.h"
#include "families/familyregistry.h"
#include "families/libraryhabits.h"

#include <QCoreApplication>

namespace lockscope {

QString restoreObstacle(FamilyId family, OldValueState value)
{
    const auto text = [](const char* words) { return QCoreApplication::translate("lockscope::Restore", words); };
    switch (value) {
    case OldValueState::TooLarge:
        return text(QT_TRANSLATE_NOOP("lockscope::Restore", "the value was too large to save"));
    case OldValueState::Unreadable:
        return text(QT_TRANSLATE_NOOP("lockscope::Restore",
            "the value could not be read before the action (for example, because DUMP was not permitted)"));
    case OldValueState::None:
        return text(QT_TRANSLATE_NOOP("lockscope::Restore", "there is no value to restore"));
    case OldValueState::Kept:
        break;
    }
    const char* obstacle = family == FamilyId::None ? "" : FamilyRegistry::instance().family(family).restoreObstacle();
    return *obstacle == '\0' ? QString() : text(obstacle);
}

namespace {

Error dataLossError(const QString& why)
{
    return makeError(ErrorKind::Usage,
        textForProgram(QCoreApplication::translate("lockscope::Restore",
                           "the key is not recognized as a lock, and %1. To continue, pass its KEY in a "
                           "terminal without --yes and type the confirmation, or mark it first with families --mark "
                           "KEY lock"),
            QCoreApplication::translate("lockscope::Restore",
                "the key is not recognized as a lock, and %1. To continue, select only this key and type the "
                "confirmation, or mark it as a lock"))
            .arg(why));
}

} // namespace

Error unsavableDataError(OldValueState value)
{
    const QString why = value == OldValueState::TooLarge
        ? QCoreApplication::translate("lockscope::Restore", "its value is too large to save for an undo")
        : QCoreApplication::translate(
            "lockscope::Restore", "its value cannot be read for an undo (for example, because DUMP is not permitted)");
    return dataLossError(why);
}

QString deniedUndoObstacle(const ReleaseImpact* facts)
{
    if (!facts || facts->deniedUndoCommand.isEmpty())
        return {};
    return QCoreApplication::translate("lockscope::Restore", "an undo needs %1, which is not permitted")
        .arg(QString::fromLatin1(facts->deniedUndoCommand));
}

std::optional<Error> missingUndoError(LockAct act, const LockInspection& key, const ReleaseImpact* facts)
{
    if (act == LockAct::AddTtl || act == LockAct::Shorten)
        return dataLossError(
            QCoreApplication::translate("lockscope::Restore", "its value cannot be restored after it expires"));

    // The holder of a hash or a set is put back without RESTORE.
    if (removesValue(act) && key.type == "string" && facts && !facts->deniedUndoCommand.isEmpty())
        return dataLossError(deniedUndoObstacle(facts));
    return std::nullopt;
}

bool isUnsavable(OldValueState value) { return value == OldValueState::TooLarge || value == OldValueState::Unreadable; }

// A new TTL deletes the value too, only later.
bool removesValue(LockAct act) { return act != LockAct::KillConnection; }

QString restoreCaution(FamilyId family)
{
    if (family == FamilyId::None || !habitsOf(family).stopsRenewingLostLock)
        return {};
    return QCoreApplication::translate("lockscope::Restore",
        "The holder stops renewing the lock if it attempted a renewal while the lock was gone. The restored lock then "
        "expires even if the holder is still working. Check that renewals resume, or stop the holder.");
}

QString unsavedValueObstacle()
{
    return QCoreApplication::translate(
        "lockscope::Restore", "the lock changed hands after its value was saved, so the removed value is unknown");
}

bool changedNothing(const AuditEntry& entry)
{
    static const QStringList outcomes { QStringLiteral("already_gone"), QStringLiteral("holder_changed"),
        QStringLiteral("refused"), QStringLiteral("not_sent"), QStringLiteral("key_exists"),
        QStringLiteral("unneeded") };
    const bool isFailedRelease = entry.action == QLatin1StringView(auditaction::release)
        && entry.oldValueState != OldValueState::None && !takesLockAway(entry);
    const bool isFailedExtension = entry.action == QLatin1StringView(auditaction::extend)
        && entry.oldValueState != OldValueState::None && !entry.outcome.isEmpty() && entry.outcome != u"extended"
        && entry.outcome != releaseOutcomeName(ReleaseOutcome::OutcomeUnknown);
    return isFailedRelease || isFailedExtension || outcomes.contains(entry.outcome);
}

bool takesLockAway(const AuditEntry& entry)
{
    // Only the release of another client's hold saves a value. Its other outcomes are the names of errors.
    if (entry.action == QLatin1StringView(auditaction::release)) {
        const bool mayHaveRun = entry.outcome.isEmpty() || entry.outcome == releaseOutcomeName(ReleaseOutcome::Released)
            || entry.outcome == releaseOutcomeName(ReleaseOutcome::OutcomeUnknown);
        return mayHaveRun && entry.oldValueState != OldValueState::None;
    }
    return entry.action == QLatin1StringView(auditaction::forceRelease)
        || entry.action == QLatin1StringView(auditaction::takeOver);
}

bool isUnconfirmedRelease(const AuditEntry& entry)
{
    const bool isConfirmed = entry.outcome == releaseOutcomeName(ReleaseOutcome::Released)
        || entry.outcome == releaseOutcomeName(ReleaseOutcome::Done);
    return takesLockAway(entry) && !isConfirmed && !changedNothing(entry);
}

QString unconfirmedReleaseCaution()
{
    return QCoreApplication::translate("lockscope::Restore",
        "The outcome of the release is unknown. If the holder has released the lock itself, a restore creates a lock "
        "that nobody holds.");
}

} // namespace lockscope
