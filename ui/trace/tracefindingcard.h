// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/style/theme.h"
#include "connections/suggestedcommand.h"
#include "locks/evidence/tracereport.h"
#include "reports/diagnosis/pagereport.h"

#include <QWidget>

class QBoxLayout;
class QFormLayout;
class QLabel;

namespace lockscope {

class Badge;
class DeadlockGraph;
class LockActionBar;
struct Problem;

/// One finding: evidence, culprit, victim and fix, and the graph of a deadlock.
class TraceFindingCard final : public QWidget {
    Q_OBJECT
public:
    explicit TraceFindingCard(QWidget* parent);
    /// `ended` is the finding's problem if that is over, and otherwise null. `asOfMs` is the end of a finished trace by
    /// the wall clock, and 0 while the trace runs.
    void showFinding(
        const TraceFinding& finding, const TraceReport& report, const Problem* ended = nullptr, qint64 asOfMs = 0);
    /// For a problem without a finding or a hold. `now` is the time of its report.
    void showProblem(const Problem& problem, SteadyTime now, const CommandTarget& target);
    /// A finding about the lock of the page has no buttons, because the page has them. Call it after each change.
    /// `verdict` is that of the page's card, or empty. The finding then shows no other verdict on that lock's hold,
    /// and no advice that follows from one.
    void setPageKey(const std::optional<QByteArray>& key, const QString& verdict = {});
    [[nodiscard]] PageSection section() const; ///< what the card says, for an export

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void showHeading(const TraceFinding& finding, const Problem* ended, qint64 asOfMs);
    [[nodiscard]] QLabel* labelOf(QLabel* field) const;
    void setField(QLabel* field, const QString& text);

    Tone m_tone = Tone::Info;
    bool m_isAboutHold = false; // a finding about a hold that has not ended
    bool m_advisesOnHolder = false; // its fix follows from its verdict on that hold
    qint64 m_asOfMs = 0;
    Badge* m_heading;
    QLabel* m_evidence;
    QLabel* m_keys;
    QLabel* m_culprits;
    QLabel* m_victims;
    QLabel* m_fix;
    LockActionBar* m_actions;
    DeadlockGraph* m_graph;
    QFormLayout* m_form;
    QBoxLayout* m_columns;
};

} // namespace lockscope
