// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/announcedhistory.h"

#include "recording/historytext.h"
#include "recording/restoredholds.h"

#include <QCoreApplication>
#include <QSet>

#include <algorithm>

namespace lockscope {

namespace {

/// The recording's clock follows the wall clock only to this precision.
constexpr qint64 recordedClockErrorMs = 2000;
/// Between the intent in the audit log and the announcement of the same action.
constexpr qint64 longestAnnouncedActionMs = 60'000;

AuditEntry announcedEntry(const Announcement& announcement, const AnnouncedLock& lock)
{
    AuditEntry entry;
    entry.isAnnounced = true;
    entry.atMs = lock.endedMs != 0 ? lock.endedMs : announcement.receivedMs;
    entry.osUser = announcement.user;
    entry.host = announcement.host;
    entry.database = announcement.database;
    entry.action = announcedActionName(announcement.action);
    entry.key = lock.key;
    entry.tokenFingerprint = lock.fingerprint;
    entry.reason = announcement.reason;
    entry.ticket = announcement.ticket;
    if (lock.endedMs != 0)
        entry.outcome = QLatin1StringView(announcement.action == AnnouncedAction::ForceRelease ? "released" : "done");
    return entry;
}

bool mayHaveBeenForced(HoldEnd end)
{
    return end == HoldEnd::Released || end == HoldEnd::HandedOver || end == HoldEnd::Forced || end == HoldEnd::Unknown;
}

bool isAlreadyAudited(const AuditEntry& announced, const QList<AuditEntry>& actions)
{
    return std::ranges::any_of(actions, [&announced](const AuditEntry& entry) {
        return !entry.isAnnounced && entry.action == announced.action && entry.key == announced.key
            && entry.osUser == announced.osUser && entry.host == announced.host
            && std::abs(entry.atMs - announced.atMs) <= longestAnnouncedActionMs;
    });
}

/// `shiftMs` is added to the announcement's times. Returns whether the announcement belongs to the incident.
bool noteAnnouncedLock(
    RecordedIncident& incident, const Announcement& announcement, const AnnouncedLock& lock, qint64 shiftMs)
{
    const auto hold = std::ranges::find_if(incident.holds, [&lock, shiftMs](const IncidentHold& one) {
        return one.key == lock.key && one.fingerprint == lock.fingerprint
            && (lock.endedMs == 0 || one.endedMs == lock.endedMs + shiftMs);
    });
    if (incident.holds.isEmpty() ? !incident.keys.contains(lock.key) : hold == incident.holds.end())
        return false;
    AuditEntry entry = announcedEntry(announcement, lock);
    entry.atMs += shiftMs;
    if (entry.atMs < incident.startedMs || entry.atMs > std::max(incident.endedMs, incident.lastSeenMs))
        return false;
    if (!isAlreadyAudited(entry, incident.actions))
        incident.actions.append(entry);
    if (lock.endedMs == 0 || hold == incident.holds.end() || !mayHaveBeenForced(hold->ending))
        return true;
    hold->ending = HoldEnd::Forced;
    if (hold->forcedBy.isEmpty())
        hold->forcedBy = announcement.user + u'@' + announcement.host;
    if (incident.endedMs != 0)
        incident.ending = HoldEnd::Forced;
    return true;
}

} // namespace

void noteAnnouncedEnds(LockHistory& history, const QList<Announcement>& announcements)
{
    struct Match {
        AuditEntry entry;
        HeldInterval* nearest = nullptr; ///< several holds may have had the token
    };
    QMultiHash<QByteArray, Match> byKey;
    for (const Announcement& announcement : announcements) {
        for (const AnnouncedLock& lock : announcement.locks) {
            if (lock.endedMs != 0)
                byKey.insert(lock.key, { announcedEntry(announcement, lock) });
        }
    }
    if (byKey.isEmpty())
        return;
    for (HeldInterval& held : history.intervals) {
        const RecordedName& name = history.locks[held.lock];
        if (!mayHaveBeenForced(held.ended) || held.isUnread)
            continue;
        for (auto [match, last] = byKey.equal_range(name.key); match != last; ++match) {
            const AuditEntry& entry = match->entry;
            const qint64 bestMs
                = match->nearest ? std::abs(match->nearest->untilMs - entry.atMs) : recordedClockErrorMs;
            if (entry.database == name.database && std::abs(held.untilMs - entry.atMs) < bestMs
                && entry.tokenFingerprint == holderFingerprint(history.holderOf(held)))
                match->nearest = &held;
        }
    }
    for (const Match& match : std::as_const(byKey)) {
        if (!match.nearest || match.nearest->act != 0)
            continue;
        match.nearest->ended = HoldEnd::Forced;
        match.nearest->act = quint32(history.acts.size());
        history.acts.append(match.entry);
    }
}

void noteAnnouncedRestores(LockHistory& history, const QList<Announcement>& announcements)
{
    QList<AuditEntry> entries;
    for (const Announcement& announcement : announcements) {
        if (announcement.action != AnnouncedAction::Restore)
            continue;
        for (const AnnouncedLock& lock : announcement.locks)
            entries += announcedEntry(announcement, lock);
    }
    noteRestores(history, entries);
}

void noteAnnouncedActions(RecordedIncident& incident, const QList<Announcement>& announcements)
{
    for (const Announcement& announcement : announcements) {
        for (qsizetype i = 0; announcement.database == incident.database && i < announcement.locks.size(); ++i) {
            if (!noteAnnouncedLock(incident, announcement, announcement.locks[i], 0) && incident.clockSetByMs != 0)
                noteAnnouncedLock(incident, announcement, announcement.locks[i], incident.clockSetByMs);
        }
    }
    std::ranges::stable_sort(incident.actions, {}, &AuditEntry::atMs);
}

QList<AuditEntry> announcedActionsOn(const QList<Announcement>& announcements, qint32 database, const QByteArray& key)
{
    QList<AuditEntry> entries;
    for (const Announcement& announcement : announcements) {
        for (const AnnouncedLock& lock : announcement.locks) {
            if (announcement.database == database && lock.key == key)
                entries.append(announcedEntry(announcement, lock));
        }
    }
    return entries;
}

void addAnnouncedActions(QList<AuditEntry>& actions, const QList<AuditEntry>& announced)
{
    for (const AuditEntry& entry : announced) {
        if (!isAlreadyAudited(entry, actions))
            actions.append(entry);
    }
    std::stable_sort(actions.begin(), actions.end(), [](const auto& a, const auto& b) { return a.atMs < b.atMs; });
}

QList<AuditEntry> announcedTakeOvers(const QList<Announcement>& announcements)
{
    QList<AuditEntry> takeOvers;
    QSet<std::pair<qint32, QByteArray>> superseded;
    for (qsizetype i = announcements.size() - 1; i >= 0; --i) {
        const Announcement& one = announcements[i];
        for (const AnnouncedLock& lock : one.locks) {
            const std::pair place(one.database, lock.key);
            if ((lock.endedMs == 0 && one.action != AnnouncedAction::HandBack) || superseded.contains(place))
                continue;
            superseded.insert(place);
            if (one.action == AnnouncedAction::TakeOver)
                takeOvers.prepend(announcedEntry(one, lock));
        }
    }
    return takeOvers;
}

QString recordedAnnouncementText(const Announcement& announcement)
{
    const auto isUnmatched = [](const AnnouncedLock& lock) { return lock.endedMs == 0; };
    if (!announcement.endsHolds() || !std::ranges::all_of(announcement.locks, isUnmatched))
        return announcementText(announcement);
    // The remark comes first, where a long reason cannot push it out of sight.
    return QCoreApplication::translate("lockscope::Announcements", "announced, but not observed: %1")
        .arg(announcementText(announcement));
}

} // namespace lockscope
