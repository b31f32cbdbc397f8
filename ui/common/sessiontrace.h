// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/suggestedcommand.h"
#include "deployment/problemwatch.h"
#include "problemlines/tracedcauses.h"
#include "problems/problemtally.h"

#include <optional>

namespace lockscope {

class NextHolders;
class Session;

/// The trace and the problems of one tab. GUI thread.
class SessionTrace final : public QObject {
    Q_OBJECT
public:
    /// `session` owns it.
    explicit SessionTrace(Session* session);

    [[nodiscard]] TraceFlow& flow() const { return *m_flow; }
    [[nodiscard]] ProblemWatch& problems() const { return *m_problems; }
    [[nodiscard]] NextHolders& nextHolders() const { return *m_nextHolders; }
    /// The count that every part of the window shows. It is always about the present.
    [[nodiscard]] const ProblemTally& tally() const { return m_tally; }
    /// As tally() while a trace runs, and then as of its end.
    [[nodiscard]] const ProblemTally& tracedTally() const { return m_tracedTally; }
    void setQuietSince(qint64 wallMs); ///< see ProblemTally::quietSinceMs
    /// The latest cause that the answer line had for each group, also after the line has dropped it.
    [[nodiscard]] const std::vector<TracedCause>& causes() const { return m_causes; }
    void noteCauses(const QList<TracedCause>& causes);
    /// The latest traces that ran to their end.
    [[nodiscard]] const QList<CompleteDiagnosis>& completeDiagnoses() const { return m_completeDiagnoses; }
    /// Why no trace can start now, translated; empty if one can.
    [[nodiscard]] QString refusal() const;
    /// Asks for consent to trace this lock, or all locks if it is null. Does nothing if there is a refusal.
    void prepare(const LockRecord* lock);
    void diagnose(); ///< as prepare(), for a diagnosis
    /// `find` returns the table's record, or null.
    void setLockFinder(std::function<const LockRecord*(LockId)> find) { m_findLock = std::move(find); }
    /// The same hold with the latest evidence; null if it has ended. Valid until the next delta.
    [[nodiscard]] const LockRecord* latest(const LockRecord& hold) const;
    /// Whether the table has listed this hold, and has dropped or replaced it since.
    [[nodiscard]] bool hasEnded(const LockRecord& hold) const;

Q_SIGNALS:
    void refusalChanged();
    void tallyChanged();
    void causeChanged(); ///< a cause has another state

private:
    void followRefusal();
    void countProblems();
    void followTracedTally();
    void noteCompleteDiagnosis();
    [[nodiscard]] QList<qint32> watchedDatabases() const;

    const Session& m_session;
    TraceFlow* m_flow;
    ProblemWatch* m_problems;
    NextHolders* m_nextHolders;
    std::function<const LockRecord*(LockId)> m_findLock;
    QString m_refusal;
    ProblemCounter m_counter;
    ProblemTally m_tally;
    ProblemTally m_tracedTally;
    std::optional<SteadyTime> m_traceEndedAt;
    std::vector<TracedCause> m_causes;
    QList<CompleteDiagnosis> m_completeDiagnoses;
    qint64 m_quietSinceMs = 0;
    QTimer m_firstCheck; // runs until the first check is complete
};

} // namespace lockscope
