// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressprogram.h"

#include <QWidget>

class QLabel;
class QToolButton;

namespace lockscope {

/// What follows the checks of a program: the next test to run, the program's output, and the method. GUI thread.
class ProgramDetails final : public QWidget {
    Q_OBJECT
public:
    explicit ProgramDetails(QWidget* parent = nullptr);

    /// The folds are open if nothing could be judged, because they then have the only clues.
    void setReport(const ProgramReport& report);

Q_SIGNALS:
    void triggerWanted();
    void workPicked(const QString& pattern); ///< for ProgramConfig::work

private:
    void showAdvice(const ProgramReport& report);

    QWidget* m_adviceCard;
    QWidget* m_advice = nullptr;
    QToolButton* m_outputFold;
    QLabel* m_output;
    QToolButton* m_methodFold;
    QLabel* m_method;
};

} // namespace lockscope
