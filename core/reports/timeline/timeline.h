// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "problemlines/answerentries.h"
#include "reports/diagnosis/problemlist.h"
#include "reports/timeline/timelinenotes.h"

#include <QSet>

#include <memory>

// What has happened to one deployment, as one list. Values and pure functions, for any thread. Times are wall clock.
namespace lockscope {

/// What a recording says about the time before a watch.
struct RecordedPast {
    QList<ServerEvent> events {};
    QList<ServerIdentity> servers {};
    QList<NotedSlowdown> slowdowns {};
};

/// What files contribute; see memory/timelinepast.h.
struct TimelinePast {
    QList<RecordedIncident> incidents {};
    QList<AuditEntry> actions {}; ///< from the audit log; one entry for a batch
    QList<Announcement> announcements {};
    RecordedPast recorded {};
};

struct TimelineEntry {
    /// Equal for the repetitions of one thing, and constant while an entry lasts and ends.
    QByteArray id {};
    qint64 atMs = 0; ///< when it began; never 0
    qint64 endedMs = 0; ///< 0 while it is current; `atMs` if it took no time
    AnswerRank rank = AnswerRank::Lead; ///< orders the current entries
    qsizetype count = 1; ///< of its repetitions, of which it describes the latest
    qint64 firstMs = 0; ///< when the first of them began, if there are several
    bool isNew = false; ///< since the last visit

    // One of these says what the entry is. A listed lead, and an outage with an alert, also have `finding`.
    std::shared_ptr<const ProblemListEntry> finding {};
    std::shared_ptr<const NotedLead> lead {};
    std::shared_ptr<const NotedSlowdown> slowdown {};
    std::shared_ptr<const ServerEvent> server {};
    std::shared_ptr<const AuditEntry> action {};
    std::shared_ptr<const NotedDiagnosis> diagnosis {};
    std::shared_ptr<const AnswerEntry> note {}; ///< of the answer line; it has an entry only while it is current

    [[nodiscard]] bool isCurrent() const { return endedMs == 0; }
    [[nodiscard]] bool isConnected() const { return server && server->kind == ServerEvent::Kind::Connected; }
};

/// When the user last saw the timeline.
struct TimelineVisit {
    qint64 atMs = 0;
    QSet<QByteArray> current {}; ///< the ids of the entries that were current then

    [[nodiscard]] static TimelineVisit of(const QList<TimelineEntry>& entries, qint64 nowMs);
};

/// The references are used only during buildTimeline().
struct TimelineSources {
    const ProblemReport& report;
    const TimelineNotes& notes; ///< that have followed `report`
    qint64 nowMs = 0;
    TimelinePast past {};
    QList<Notice> alerts {};
    QList<AnswerEntry> answers {};
    TimelineVisit visit {};
    QSet<QByteArray> unfolded {}; ///< the ids whose repetitions get an entry each
    bool omitsOperators = false; ///< their actions and diagnoses, which name people and clients
};

/// The current entries, the worst first, and then the others, the newest first. Each thing appears once.
[[nodiscard]] QList<TimelineEntry> buildTimeline(const TimelineSources& sources);

} // namespace lockscope
