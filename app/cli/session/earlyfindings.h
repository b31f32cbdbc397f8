// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/results/groupresults.h"
#include "cli/session/earlyfacts.h"
#include "problems/observationperiod.h"

#include <QSet>
#include <QSocketNotifier>
#include <QTimer>

namespace lockscope::cli {

class Session;

/// Prints the first facts, each warning and the first leads of a running diagnosis once on standard error, as soon as
/// the diagnosis has them, and lets Enter finish the diagnosis. It prints nothing unless standard error is a terminal.
class EarlyFindings {
public:
    /// Both outlive this object.
    EarlyFindings(Session& session, DiagnosisFeed& feed);
    Q_DISABLE_COPY_MOVE(EarlyFindings)
    ~EarlyFindings() = default;

    /// Prints what is new, and continues to do so until pause().
    void resume();
    /// Keeps the terminal free for a question or for the report.
    void pause();
    /// Lets Enter finish the period until pause(), if standard input is a terminal. No question may be open.
    void acceptEnter();
    /// Translated, for the status line: how to finish, and the results so far.
    [[nodiscard]] QString status() const;

private:
    void showWarnings(const ProblemReport& report);
    void showLeads(const ProblemReport& report);

    Session& m_session;
    ObservationPeriod& m_period;
    EarlyFacts m_facts;
    QTimer m_timer;
    QSet<std::pair<int, LockPlace>> m_shown; // problem kind and lock
    QSet<LockPlace> m_shownLeads;
    std::optional<QSocketNotifier> m_input;
    ResultCounts m_counts;
    int m_lines = 0;
};

} // namespace lockscope::cli
