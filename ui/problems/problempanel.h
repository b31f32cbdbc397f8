// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/suggestedcommand.h"

#include <QWidget>

class QToolButton;
class QVBoxLayout;

namespace lockscope {

class ElidedLabel;
class ProblemRow;
class Session;
class TraceConsent;

/// The worst problems of a deployment, above the table, with the question and the progress of Diagnose. Without
/// problems it is one line. It only displays the session's ProblemWatch. GUI thread.
class ProblemPanel final : public QWidget {
    Q_OBJECT
public:
    /// `session` and `exportAction` outlive it.
    ProblemPanel(const Session& session, QAction* exportAction, QWidget* parent);

    void setCommandTarget(const CommandTarget& target) { m_target = target; } ///< of copied commands
    /// The height of the page in pixels. In a low page, the panel has fewer and lower rows.
    void setRoom(int height);
    /// Shows the server's load and asks for consent.
    void askToDiagnose();
    /// Diagnoses with consent already given. If the safety check has anything to report, the panel asks anyway.
    void diagnoseNow();
    void focusFirstProblem();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    [[nodiscard]] QLayout* buildStatusLine(QAction* exportAction);
    void startIfSafe();
    void refresh();
    void showRows(qsizetype count, bool isCompact);
    [[nodiscard]] qsizetype rowOf(const QWidget* widget) const; ///< -1 if no row contains it
    void focusRow(qsizetype row, const QString& buttonName); ///< or its first button, if that one is disabled
    void showStatusLine(qsizetype shownProblems);

    const Session& m_session;
    CommandTarget m_target;
    QVBoxLayout* m_column;
    QList<ProblemRow*> m_rows;
    QWidget* m_question; // holds m_consent, which shows itself for any trace
    TraceConsent* m_consent;
    ElidedLabel* m_summary;
    QToolButton* m_offer;
    QToolButton* m_next;
    QToolButton* m_export;
    qsizetype m_first = 0; // the index of the first problem on screen
    int m_room = QWIDGETSIZE_MAX;
    bool m_hasConsent = false;
    bool m_isLatestTrace = false; // so its error belongs here
};

} // namespace lockscope
