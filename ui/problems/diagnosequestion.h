// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/error.h"

#include <QWidget>

namespace lockscope {

class Session;
class TraceConsent;

/// Asks for consent to every trace of the tab, on any page. It is hidden once the trace runs, whose progress is in the
/// AnswerLine and on a lock's page. GUI thread.
class DiagnoseQuestion final : public QWidget {
    Q_OBJECT
public:
    /// `session` outlives it.
    DiagnoseQuestion(const Session& session, QWidget* parent);

    /// Shows the server's load and asks for consent.
    void askToDiagnose();
    /// Diagnoses with consent already given. If the safety check has anything to report, the question appears anyway.
    void diagnoseNow();

Q_SIGNALS:
    void failed(const lockscope::Error& error); ///< the load check or the trace of a diagnosis

private:
    void refresh();

    const Session& m_session;
    TraceConsent* m_consent;
    bool m_isUnasked = false; // diagnoseNow() waits for the load check
    bool m_isErrorDue = false; // the outcome of the latest trace has not been checked
};

} // namespace lockscope
