// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "connections/suggestedcommand.h"
#include "families/model/rolenames.h"

#include <QTimer>
#include <QWidget>

class QToolButton;
class QVBoxLayout;

namespace lockscope {

class ElidedLabel;
class LeadRow;
class ProblemRow;
class Session;
class TraceConsent;
struct Problem;

/// The worst problems of a deployment, above the table, with the question and the progress of Diagnose. Without
/// problems and leads it is one line. It only displays the session's ProblemWatch. GUI thread.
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
    /// While the pointer aims at one of these widgets or at a problem, no problem row appears, disappears or moves.
    void keepInPlace(const QList<QWidget*>& below) { m_below = below; }
    /// Whether the pointer is over such a widget, and has moved in the last ten seconds.
    [[nodiscard]] bool isPointerAiming();

Q_SIGNALS:
    void normalRequested(const QByteArray& key, lockscope::LockRole role);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    [[nodiscard]] QLayout* buildStatusLine(QAction* exportAction);
    void startIfSafe();
    void refresh();
    void showLeads(qsizetype most);
    void showRows(qsizetype count, bool isCompact);
    /// Updates each row in place, and returns the indexes of the problems that have one.
    [[nodiscard]] QList<qsizetype> keepRows(bool isCompact);
    [[nodiscard]] qsizetype rowOf(const QWidget* widget) const; ///< -1 if no row contains it
    void focusRow(qsizetype row, const QString& buttonName); ///< or its first button, if that one is disabled
    /// `withoutRow` is the worst problem if it waits for a row; else null.
    void showStatusLine(qsizetype shownProblems, const Problem* withoutRow);

    const Session& m_session;
    CommandTarget m_target;
    QVBoxLayout* m_column;
    QList<ProblemRow*> m_rows;
    QList<LeadRow*> m_leads;
    QWidget* m_question; // holds m_consent, which shows itself for any trace
    TraceConsent* m_consent;
    ElidedLabel* m_summary;
    QToolButton* m_next;
    QToolButton* m_export;
    QList<QWidget*> m_below;
    QTimer m_kept; // refreshes while the rows are kept in place
    QPoint m_pointer;
    SteadyTime m_pointerMovedAt {};
    qsizetype m_first = 0; // the index of the first problem on screen
    int m_room = QWIDGETSIZE_MAX;
    bool m_hasConsent = false;
    bool m_isLatestTrace = false; // so its error belongs here
};

} // namespace lockscope
