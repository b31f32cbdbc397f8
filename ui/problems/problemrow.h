// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "common/lockrequest.h"
#include "common/style/theme.h"
#include "connections/suggestedcommand.h"

#include <QWidget>

class QLabel;
class QToolButton;

namespace lockscope {

class Badge;
class ElidedLabel;
class LockActionBar;

/// One problem: its kind, what is wrong, its holder, and the actions on its locks.
class ProblemRow final : public QWidget {
    Q_OBJECT
public:
    /// `target` is what copied commands connect to, and outlives this object.
    ProblemRow(const CommandTarget& target, QWidget* parent);

    /// `isCompact` leaves the holder to the tool tip.
    void showProblem(const Problem& problem, SteadyTime now, bool isCompact);
    void setUsualHold(const QString& comparison); ///< may be empty
    [[nodiscard]] const Problem& problem() const { return m_problem; }

Q_SIGNALS:
    void normalRequested(const QByteArray& key, lockscope::LockRole role);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void fitToWidth();

    Problem m_problem;
    Badge* m_kind;
    ElidedLabel* m_summary;
    ElidedLabel* m_holder;
    QLabel* m_usual;
    QLabel* m_blocked;
    QToolButton* m_normal;
    LockActionBar* m_actions;
};

/// The problem's locks, and how many of them a release may take.
[[nodiscard]] LockSubject subjectOfProblem(const Problem& problem);

} // namespace lockscope
