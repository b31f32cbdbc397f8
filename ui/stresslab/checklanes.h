// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressreport.h"

#include <QWidget>

namespace lockscope {

/// The counterexample of a check: a row for each step, and beside the rows a lane for each client, in which a bar shows
/// while that client believes that it holds the lock. GUI thread.
class CheckLanes final : public QWidget {
    Q_OBJECT
public:
    /// From the step that begins a hold to the step that ends it, which is steps.size() if none does.
    struct Hold {
        int client = 0;
        qsizetype from = 0;
        qsizetype until = 0;
    };

    explicit CheckLanes(const QList<CheckStep>& steps, QWidget* parent = nullptr);

    [[nodiscard]] int laneCount() const { return m_laneCount; }
    [[nodiscard]] QList<Hold> holds() const;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    [[nodiscard]] QWidget* makeRow(qsizetype index);
    [[nodiscard]] int centerOf(qsizetype step) const; ///< in pixels from the top
    void paintLanes(QPainter& painter) const;
    void paintStep(QPainter& painter, qsizetype index) const;

    const QList<CheckStep> m_steps;
    QList<QWidget*> m_rows; // by step
    int m_laneCount = 1;
};

} // namespace lockscope
