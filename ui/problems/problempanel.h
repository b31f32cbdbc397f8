// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QTimer>
#include <QWidget>

class QLabel;

namespace lockscope {

class Session;
class TraceConsent;

/// The line between the problems and the locks: what the rows of the problems do not say, and the question and the
/// progress of Diagnose. After a notice, the line keeps its height for a while, so that a notice that comes and goes
/// does not move the list. GUI thread.
class ProblemPanel final : public QWidget {
    Q_OBJECT
public:
    /// `session` outlives it.
    ProblemPanel(const Session& session, QWidget* parent);

    /// `hasRows`: the list of problems is not empty. `quietGroups` is from quietGroupsText().
    void setBesideRows(bool hasRows, const QString& quietGroups);

    /// Shows the server's load and asks for consent.
    void askToDiagnose();
    /// Diagnoses with consent already given. If the safety check has anything to report, the panel asks anyway.
    void diagnoseNow();

private:
    void refresh();
    void showSummary();
    void keepSummaryHeight();

    const Session& m_session;
    QWidget* m_question; // holds m_consent, which shows itself for any trace
    TraceConsent* m_consent;
    QLabel* m_summary;
    QTimer m_calm; // runs while m_summary is higher than its text
    QString m_quietGroups;
    bool m_hasRows = false;
    bool m_isUnasked = false; // diagnoseNow() waits for the load check
    bool m_isLatestTrace = false; // so its error belongs here
};

} // namespace lockscope
