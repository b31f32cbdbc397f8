// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/announcement.h"
#include "problems/recordedincident.h"
#include "recording/lockhistory.h"

// Applies stored announcements to what was recorded. Only an ending that the recorder has matched with an announcement
// changes. Pure functions, for any thread.

namespace lockscope {

/// Call it after noteForcedEnds(), because an entry of the audit log takes precedence. It may be called repeatedly.
void noteAnnouncedEnds(LockHistory& history, const QList<Announcement>& announcements);
/// As noteRestores(), for the restores of other operators.
void noteAnnouncedRestores(LockHistory& history, const QList<Announcement>& announcements);
/// Adds the announcements about the incident's holds to its actions, unless these already have them from the audit log.
void noteAnnouncedActions(RecordedIncident& incident, const QList<Announcement>& announcements);
/// The announcements about one lock as entries, oldest first.
[[nodiscard]] QList<AuditEntry> announcedActionsOn(
    const QList<Announcement>& announcements, qint32 database, const QByteArray& key);
/// Adds those of `announced` that `actions` does not have from the audit log, and sorts all by time.
void addAnnouncedActions(QList<AuditEntry>& actions, const QList<AuditEntry>& announced);
/// The take-overs that the recorder saw, except those that a later release, take-over or hand-back has superseded.
/// Oldest first.
[[nodiscard]] QList<AuditEntry> announcedTakeOvers(const QList<Announcement>& announcements);
/// announcementText() of a stored announcement, with a remark if it claims endings that the recorder did not see.
[[nodiscard]] QString recordedAnnouncementText(const Announcement& announcement);

} // namespace lockscope
