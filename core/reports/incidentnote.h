// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditentry.h"
#include "locks/status/serverlineage.h"
#include "operations/model/lockoperation.h"
#include "recording/lockhistory.h"
#include "redis/environment.h"

namespace lockscope {

/// One holder's time, as a recording tells it.
struct NotedHold {
    QString fingerprint; ///< of the token; empty: nobody could read it
    QList<OwnerHint> owner;
    qint64 fromMs = 0; ///< wall clock
    qint64 untilMs = 0;
    HoldEnd ended = HoldEnd::StillHeld;
    bool isFromKnown = true; ///< false: the hold began at `fromMs` or earlier
    QString client {}; ///< the connection that a trace saw acquire the lock; may be empty
};

/// What a ticket should say of a lock: everything that is known of it at one moment. Tokens appear as fingerprints.
struct IncidentFacts {
    ReleaseImpact impact; ///< read at nowMs
    QString link; ///< lockscope://…; may be empty
    QList<AuditEntry> acts; ///< the result of incidentActs(); the note lists only those on this lock
    qint64 nowMs = 0; ///< wall clock; while the server does not answer, when all this was true last
    qint64 unansweredMs = 0; ///< wall clock: the server was asked then, and did not answer; 0: it did
    QList<NotedHold> holds {}; ///< who had it last, the newest last; none where nothing was recorded
    QString connectionName {}; ///< of the saved connection; may be empty
    Environment environment = Environment::Unspecified;
    QList<AuditEntry> announced {}; ///< actions on this lock that a recorder received, oldest first
};

/// The latest, the force-released and the longest holds of the last day, oldest first. No recording: none. Blocks while
/// it reads. Force-releases are recognized from `audited` and from the announcements beside the recording.
/// Holds on other servers than those of `lineage` are left out.
[[nodiscard]] QList<NotedHold> recordedHolds(const QString& recording, const QByteArray& key, int database,
    qint64 nowMs, const QList<AuditEntry>& audited = {}, const ServerLineage& lineage = {});

/// How far back a note goes.
inline constexpr Milliseconds notedPeriod = std::chrono::hours(24);
/// Sets the holds of the note's lock, and adds the actions that other operators announced to the recorder. Blocks.
void addRecordedFacts(IncidentFacts& facts, const QString& recording);

/// The newest actions on this key, on any server and in any database.
[[nodiscard]] AuditQuery incidentActs(const QByteArray& key);
/// Markdown, in the language of the program, with the short form of the key. What others wrote stays text in it: no
/// markup, no link, no mention.
[[nodiscard]] QString incidentNote(const IncidentFacts& facts);

/// Text that may quote others, as Markdown that shows all of it. It becomes code if `isCode` is set, or if anything in
/// it could be markup, a link or a mention.
[[nodiscard]] QString markdownText(const QString& text, bool isCode = false);
/// Text of others as Markdown that shows exactly this text.
[[nodiscard]] QString markdownCode(const QString& text);

} // namespace lockscope
