// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tab/windowcontext.h"

namespace lockscope {

class Connector;
class DiagnoseQuestion;
class TableControl;
struct RecordedIncident;

/// Connects the question of a diagnosis to the Diagnose and Export incident actions, and to the table. GUI thread.
class ProblemControl final : public QObject {
    Q_OBJECT
public:
    /// `connector` and `table` outlive it.
    ProblemControl(const WindowContext& context, const Connector& connector, TableControl& table);

    [[nodiscard]] DiagnoseQuestion* question() const { return m_question; } ///< for the tab to place
    /// Asks for a file, and saves this incident of `recording` with the recorded holds of its locks.
    void exportRecorded(const RecordedIncident& incident, const QString& recording);

private:
    void followDeployment();
    void followStatus();
    void followProblems();
    void exportPresent();

    const WindowContext m_context;
    const Connector& m_connector;
    TableControl& m_table;
    DiagnoseQuestion* m_question;
    bool m_isDemoPending = false; // the demo is diagnosed once, as soon as its locks are listed
};

} // namespace lockscope
