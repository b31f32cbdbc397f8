// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "reports/diagnosis/holdperiod.h"
#include "reports/diagnosis/lockclients.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QPushButton;
class QScrollArea;
class QToolButton;
class QVBoxLayout;

namespace lockscope {

class ClientTable;
class MessageStrip;
class Session;
class SessionTrace;
class TraceFindingCard;
struct PageReport;
struct Problem;

/// The clients and findings of some locks in the session's trace, and the buttons that ask for a new trace and stop
/// it. A single key is traced with its wait chain; anything else needs a trace of all locks. Without a trace, it
/// lists the holders that tokens name. GUI thread.
class TracePanel final : public QWidget {
    Q_OBJECT
public:
    /// `session` outlives it.
    explicit TracePanel(const Session& session, QWidget* parent = nullptr);

    [[nodiscard]] QWidget* buttons() const { return m_buttons; } ///< for the page to place and own
    void setLocks(const LockSelection& locks);
    /// The recorded holds of the locks; `chart` may be null.
    void setHolds(const SharedHoldChart& chart, const HoldPeriod& figures);
    [[nodiscard]] const LockClients& clients() const { return m_clients; }
    /// Asks for consent to another trace of these locks, unless a trace is running.
    void offerTrace();
    [[nodiscard]] bool hasDeadlock() const; ///< among the findings about these locks
    /// Whether a finding that has not ended is shown with a fix that `advice` contains.
    [[nodiscard]] bool givesAdvice(const QString& advice) const;
    /// The verdict that the page's card shows for its lock; empty if it shows none.
    void setPageVerdict(const QString& verdict);
    /// Appends the tables and the findings, in the order in which they are shown.
    void addTo(PageReport& report) const;
    [[nodiscard]] bool canSave() const;
    /// Asks for a file's name, and calls exportTo().
    void askForFile(bool isHtml);
    void askForNames(); ///< asks for a file in /etc/hosts format that names the traced hosts
    [[nodiscard]] bool showsTrace() const { return shownReport() != nullptr; }
    /// Saves the report as HTML if the name ends in `.html` or `.htm`, otherwise as JSON. The page shows the outcome.
    void exportTo(const QString& path);
    /// Reads a file in hosts format in the background. The page shows the outcome.
    void loadNames(const QString& path);

Q_SIGNALS:
    void clientsShown();
    void findingsShown();
    void traceRequested(); ///< with the Diagnose button

private:
    struct Card {
        const TraceFinding* finding;
        const Problem* problem; ///< without a finding
        TraceSeverity severity;
    };

    void buildButtons();
    [[nodiscard]] QWidget* buildResults();
    [[nodiscard]] QWidget* buildOffer();
    void markOfferedKey();
    [[nodiscard]] const TraceReport* shownReport() const;
    [[nodiscard]] bool isSelected(qint32 database, const QList<QByteArray>& keys) const;
    [[nodiscard]] QString ageNote() const; ///< empty unless the table of clients is old
    [[nodiscard]] QString originText() const;
    void refreshControls();
    void refreshReport();
    void followEndings();
    void showSummary(const TraceReport& report);
    void showClients();
    void showFindings(const TraceReport& report);
    void showCards(const QList<Card>& findings, const TraceReport& report);
    void showOffer();

    const Session& m_session;
    SessionTrace& m_trace;
    LockSelection m_locks;
    SharedHoldChart m_chart;
    HoldPeriod m_figures;
    LockClients m_clients;
    QString m_namesFile;
    QString m_pageVerdict;
    QList<quint64> m_marked; // TracedLock::id
    QList<qint64> m_endings; // Problem::endedAtMs of each finding of a finished trace
    QStringList m_fixes; // of the current findings that are shown
    QWidget* m_buttons;
    QPushButton* m_stop;
    QPushButton* m_find;
    MessageStrip* m_message;
    QLabel* m_origin; // where the results come from, or why there are none
    QToolButton* m_summaryFold;
    MessageStrip* m_summary;
    QScrollArea* m_findings;
    QVBoxLayout* m_resultColumn; // the tables and the cards
    QVBoxLayout* m_tableColumn;
    QList<ClientTable*> m_tables;
    QVBoxLayout* m_cardColumn;
    QList<TraceFindingCard*> m_cards;
    QLabel* m_moreFindings;
    QWidget* m_offer;
    QComboBox* m_offeredKeys;
};

} // namespace lockscope
