// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "reports/facts/holdsteptext.h"

#include <QWidget>

class QGridLayout;
class QLabel;

namespace lockscope {

/// Shows one hold, step by step. It is hidden without steps. GUI thread.
class HoldStepView final : public QWidget {
    Q_OBJECT
public:
    explicit HoldStepView(QWidget* parent);

    void showSteps(const HoldStepTable& table);
    [[nodiscard]] const HoldStepTable& table() const { return m_table; }

private:
    struct Line {
        QLabel* time = nullptr;
        QLabel* client = nullptr;
        QLabel* command = nullptr;
        QLabel* outcome = nullptr;
    };

    void addLine();
    void placeLine(int index);

    HoldStepTable m_table;
    QGridLayout* m_grid;
    QLabel* m_title;
    QLabel* m_before; // the sentence about a hold that was already held
    QLabel* m_notes;
    QList<Line> m_lines;
    bool m_isStacked = false; // long client names have a line of their own, above the command
};

} // namespace lockscope
