// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/contention.h"
#include "problemlines/tracedcauses.h"
#include "recording/holdsums.h"

#include <QSet>

#include <span>

// The clients of some locks, as their page shows them. Texts are translated plain text. Pure functions, for any thread.
namespace lockscope {

class ActivityLog;
struct HoldChart;
struct HoldPeriod;
struct ProblemReport;

/// Gives clients their names, or in presentation mode their numbers. A value.
class ClientNamer {
public:
    ClientNamer() = default;
    /// Numbers the clients of `chart` as its lanes, and others after those. `chart` may be null.
    ClientNamer(const HoldChart* chart, bool hidesClients);

    [[nodiscard]] QString nameOf(const QString& client);

private:
    QStringList m_numbered;
    bool m_hidesClients = false;
};

struct ClientRow {
    enum Column : quint8 { Name, Holds, Median, TimeHeld, Waited, LongestWait, Refusals, GaveUp, columnCount };

    QStringList cells {}; ///< by Column; tokens say nothing about the last four
    double heldShare = 0; ///< of the time for which any client held the locks
    bool isSlow = false; ///< the explanation names this client as the slow one
};

struct ClientList {
    QList<ClientRow> rows {};
    QString explanation {}; ///< with its next step; empty if LockClients::sentence has it, or if there is none
    QStringList notes {};
};

/// What a trace says about some locks.
struct LockClients {
    QList<ClientList> lists {}; ///< one for each lock group; empty if MONITOR saw no client use the locks
    ChartPeriod period {}; ///< of the trace
    QString sentence {}; ///< why clients wait for the first group; empty for all locks, or if a problem explains it
    bool isSentencePast = false; ///< its cause has ended, so the sentence has its own time
    QString waited {}; ///< `7.9 s in 12 s`; empty if the sums include other locks
    QString longestWait {}; ///< `longest 610 ms`; empty if nobody waited
    QSet<std::pair<qint32, QByteArray>> chainKeys {}; ///< the locks in their wait chains, with their databases
};

/// The groups with clients that used these locks. For all locks, those in which clients waited.
[[nodiscard]] QList<ContentionGroup> contentionGroupsOf(const Contention& contention, const LockSelection& locks);

/// `problems`: as for explainedContention(). `causes` are those of the answer line; one that has eased replaces what
/// the sums of its trace suggest.
[[nodiscard]] LockClients tracedLockClients(const TraceReport& trace, const ProblemReport& problems,
    const LockSelection& locks, ClientNamer namer, std::span<const TracedCause> causes = {});

/// Says how old the table of a trace that ended at `untilMs` is, and offers a new diagnosis unless one has just been
/// completed. Empty for a recent table.
[[nodiscard]] QString oldClientsNote(qint64 untilMs, qint64 nowMs, bool wasJustDiagnosed);

/// The holders that tokens name during a period of the chart. It has no rows if they name nobody.
[[nodiscard]] ClientList tokenClients(const HoldChart& chart, const HoldPeriod& figures, ClientNamer namer);

struct SlowdownNote {
    QString sentence {}; ///< empty without a slowdown
    qint64 fromMs = 0;
};
/// The latest slowdown that the Activity pane knows for these locks in this period. A key gets none from its group.
[[nodiscard]] SlowdownNote slowdownNoteOf(
    const ActivityLog& log, const LockSelection& locks, const ChartPeriod& period);

} // namespace lockscope
