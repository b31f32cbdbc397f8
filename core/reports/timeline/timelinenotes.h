// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "locks/changes/lockdelta.h"
#include "reports/timeline/serverevents.h"
#include "trends/locktrends.h"

#include <QList>
#include <QStringList>

#include <algorithm>

// Times are wall clock, and texts are translated plain text.
namespace lockscope {

struct Incident;

/// A lead as it was last reported. A value.
struct NotedLead {
    GroupSummary group {};
    QString subject {}; ///< of its LeadText, like the next
    QString facts {};
    bool isEvent = false; ///< it is about something that has happened, and not about a state
    bool isListed = false; ///< in the latest report
    qint64 atMs = 0; ///< when the event last happened, or the state began
    qint64 listedFromMs = 0;
    qint64 listedUntilMs = 0;
    bool wasRenewed = false; ///< a hold that expired had been renewed
    qint64 acquiredAgainMs = 0; ///< of a group's only key, after its latest expiry; 0: not seen
    qint64 earlierExpiries = 0; ///< those of the lead's count that earlier notes of the group have
    bool isSeries = false; ///< of expiries, which further ones join

    /// How many expiries this note stands for, if the lead is about expiries.
    [[nodiscard]] qint64 expiries() const { return std::max<qint64>(group.lead.count - earlierExpiries, 1); }
};

/// A value.
struct NotedSlowdown {
    ActivityGroup group {};
    Slowdown slowdown {};
    bool isSpell = false; ///< made from a SlowSpell, which does not know the share of slow holds

    [[nodiscard]] bool overlaps(const NotedSlowdown& other) const;
    [[nodiscard]] bool isCurrentAt(qint64 nowMs) const;
};

/// The result of one diagnosis. A value; its texts can name clients, but no tokens.
struct NotedDiagnosis {
    qint64 fromMs = 0;
    qint64 untilMs = 0;
    qint64 observedMs = 0; ///< as `headline` says; without the time to start and to assess the trace
    QString headline {}; ///< the first line of the CLI's report
    QStringList problems {}; ///< one sentence for each, in the order of that report, like the next
    QStringList leads {};
    QStringList polled {}; ///< the rows of ProblemReport::polledKeys
    QStringList waits {}; ///< one for each group in which clients waited
    QStringList remarks {}; ///< see incidentRemarks()
    QByteArrayList keys {}; ///< that those name
    qsizetype currentProblems = 0; ///< the first of `problems`
    qsizetype hazards = 0; ///< the last of the current problems
    bool isAllClear = false;
    QString verdict {}; ///< one line, without what `headline` says about slowdowns and totals

    /// The current problems that come before the leads, and those that follow them.
    [[nodiscard]] QStringList harmSentences() const { return problems.mid(0, currentProblems - hazards); }
    [[nodiscard]] QStringList hazardSentences() const { return problems.mid(currentProblems - hazards, hazards); }
};

/// What the timeline needs of a watch, and no file has. It lasts as long as its window, and its memory is bounded.
/// No I/O and no clock; a value.
class TimelineNotes {
public:
    /// Every delta of one watch, in order. `now` is when it arrived.
    void take(const LockDelta& delta, const EvidenceMoment& now);
    /// Call both about once a second.
    void followLeads(const ProblemReport& report, const LockAccount& account, qint64 nowMs);
    void followSlowdowns(const LockTrends& trends, qint64 nowMs);
    /// `incident` has the final report of a diagnosis, and gets the slowdowns that the CLI would find.
    NotedDiagnosis addDiagnosis(Incident incident, qint64 fromMs, qint64 untilMs);

    [[nodiscard]] const ServerEventLog& server() const { return m_server; }
    [[nodiscard]] const QList<NotedLead>& leads() const { return m_leads; } ///< the listed ones last, in order of rank
    [[nodiscard]] const QList<NotedSlowdown>& slowdowns() const { return m_slowdowns; }
    [[nodiscard]] const QList<NotedDiagnosis>& diagnoses() const { return m_diagnoses; }
    [[nodiscard]] const QList<Announcement>& announcements() const { return m_announcements; }

private:
    void noteSlowdown(NotedSlowdown noted);

    ServerEventLog m_server;
    QList<NotedLead> m_leads;
    QList<NotedSlowdown> m_slowdowns;
    QList<NotedDiagnosis> m_diagnoses;
    QList<Announcement> m_announcements;
};

} // namespace lockscope
