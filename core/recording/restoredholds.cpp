// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/restoredholds.h"

#include "recording/historytext.h"

#include <algorithm>
#include <cstdlib>

namespace lockscope {

namespace {

constexpr qint64 restoreClockErrorMs = 2000;
/// A watch that polls finds the restored lock only with its next scan.
constexpr qint64 restoreDetectionMs = 30'000;

struct RestoreMatch {
    const AuditEntry* entry = nullptr;
    const HeldInterval* nearest = nullptr;
    bool hasEarlierHold = false;

    /// Takes the holds of the entry's lock in the order of their beginning.
    void consider(const HeldInterval& held, const QString& print)
    {
        if (held.isUnread || (!entry->tokenFingerprint.isEmpty() && entry->tokenFingerprint != print))
            return;

        // The hold that was released has the same token, and may have begun only a moment before.
        const qint64 earliestMs = entry->atMs - (std::exchange(hasEarlierHold, true) ? restoreClockErrorMs : 0);
        const qint64 doneMs = std::max(entry->atMs, entry->outcomeAtMs);
        const bool isInTime = held.fromMs >= earliestMs && held.fromMs <= doneMs + restoreDetectionMs;
        if (isInTime && (!nearest || std::abs(held.fromMs - doneMs) < std::abs(nearest->fromMs - doneMs)))
            nearest = &held;
    }
};

} // namespace

void noteRestores(LockHistory& history, const QList<AuditEntry>& entries)
{
    QMultiHash<QByteArray, RestoreMatch> byKey;
    for (const AuditEntry& entry : entries) {
        const bool hasSucceeded = entry.isAnnounced || entry.outcome == u"restored";
        if (entry.action == QLatin1StringView(auditaction::restore) && hasSucceeded)
            byKey.insert(entry.key, { &entry });
    }
    if (byKey.isEmpty())
        return;

    for (const HeldInterval& held : history.intervals) {
        const RecordedName& name = history.locks[held.lock];
        for (auto [match, end] = byKey.equal_range(name.key); match != end; ++match) {
            if (match->entry->database == name.database)
                match->consider(held, holderFingerprint(history.holderOf(held)));
        }
    }

    for (const RestoreMatch& match : std::as_const(byKey)) {
        const AuditEntry& entry = *match.entry;
        if (const HeldInterval* held = match.nearest; held && restorerOf(history, *held).isEmpty())
            history.restores.insert(
                entry.key, { entry.database, held->holder, held->fromMs, entry.osUser + u'@' + entry.host });
    }
}

QString restorerOf(const LockHistory& history, const HeldInterval& held)
{
    const RecordedName& name = history.locks[held.lock];
    for (auto [restore, end] = history.restores.equal_range(name.key); restore != end; ++restore) {
        if (restore->database == name.database && restore->holder == held.holder && restore->fromMs == held.fromMs)
            return restore->by;
    }
    return {};
}

} // namespace lockscope
