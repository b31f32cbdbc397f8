// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QBoxLayout;
class QToolButton;

namespace lockscope {

class ElidedLabel;
class Session;
class TraceConsent;

/// The line above the locks: the totals, the answer if there is no problem, and the progress of Diagnose, whose
/// question opens below it. It only displays the session's ProblemWatch. GUI thread.
class ProblemPanel final : public QWidget {
    Q_OBJECT
public:
    /// `session` and `exportAction` outlive it. It takes ownership of `totals`.
    ProblemPanel(const Session& session, QWidget* totals, QAction* exportAction, QWidget* parent);

    /// Puts `banner` after the totals, and takes ownership of it. It must not be higher than a flat button.
    void addBanner(QWidget* banner);

    /// Shows the server's load and asks for consent.
    void askToDiagnose();
    /// Diagnoses with consent already given. If the safety check has anything to report, the panel asks anyway.
    void diagnoseNow();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();
    void showSummary();

    const Session& m_session;
    QWidget* m_totals;
    QBoxLayout* m_line;
    QWidget* m_question; // holds m_consent, which shows itself for any trace
    TraceConsent* m_consent;
    ElidedLabel* m_summary;
    QToolButton* m_export;
    bool m_isUnasked = false; // diagnoseNow() waits for the load check
    bool m_isLatestTrace = false; // so its error belongs here
};

} // namespace lockscope
