// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertgrouper.h"
#include "alerts/visibilityalerts.h"

#include <QJsonObject>

namespace lockscope {

// The format in which a judge leaves its state to the next one. Times are stored as durations, so that setting the
// clock in between changes none of them.

/// The findings of `subjects` point into `groups`, so this can be moved but must not be copied.
struct AlertMemory {
    std::list<AlertGroup> groups; ///< newest first, without members
    std::vector<AlertSubject> subjects;
    VisibilityAlerts::Memory visibility;
    QList<ServerIdentity> servers; ///< empty in the files of version 0.5.0 and earlier
};

/// JSON without tokens.
[[nodiscard]] QByteArray alertMemoryJson(const AlertGrouper& grouper, const AlertSubjects& subjects,
    const QList<AlertRule>& rules, const VisibilityAlerts::Memory& visibility, const WatchStatus& status,
    const QList<ServerIdentity>& servers, const AlertMoment& moment);
/// AlertMemory::servers alone.
[[nodiscard]] QList<ServerIdentity> serversOfAlertMemory(const QJsonObject& memory);
/// Skips the findings of rules that are missing from `rules` or turned off.
[[nodiscard]] AlertMemory alertMemoryFrom(
    const QJsonObject& memory, const QList<AlertRule>& rules, const AlertMoment& moment);

} // namespace lockscope
