// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "reports/diagnosis/holdperiod.h"
#include "reports/diagnosis/lockclients.h"

#include <QWidget>

class QBoxLayout;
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
class TraceConsent;
class TraceFindingCard;

/// The clients and findings of some locks in the session's trace, with the consent and progress of a new trace. A
/// single key is traced with its wait chain; anything else needs a trace of all locks. Without a trace, it
/// lists the holders that tokens name. GUI thread.
class TracePanel final : public QWidget {
    Q_OBJECT
public:
    /// `session` outlives it.
    explicit TracePanel(const Session& session, QWidget* parent = nullptr);

    void setLocks(const LockSelection& locks);
    /// The recorded holds of the locks; `chart` may be null.
    void setHolds(const SharedHoldChart& chart, const HoldPeriod& figures);
    [[nodiscard]] const LockClients& clients() const { return m_clients; }
    /// Asks for consent to another trace if the latest one has nothing about these locks.
    void offerTrace();
    [[nodiscard]] bool hasDeadlock() const; ///< among the findings about these locks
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

private:
    [[nodiscard]] QLayout* buildHeader();
    [[nodiscard]] QWidget* buildResults();
    [[nodiscard]] QWidget* buildOffer();
    void prepare();
    void markOfferedKey();
    [[nodiscard]] const TraceReport* shownReport() const;
    [[nodiscard]] bool hasEvidence() const; ///< about m_locks
    [[nodiscard]] bool isSelected(qint32 database, const QList<QByteArray>& keys) const;
    [[nodiscard]] QString originText() const;
    void refreshControls();
    void refreshReport();
    void showSummary(const TraceReport& report);
    void showClients();
    void showFindings(const TraceReport& report);
    void showOffer();

    const Session& m_session;
    SessionTrace& m_trace;
    LockSelection m_locks;
    SharedHoldChart m_chart;
    HoldPeriod m_figures;
    LockClients m_clients;
    QString m_namesFile;
    QList<quint64> m_marked; // TracedLock::id
    QPushButton* m_find;
    QLabel* m_duration;
    QBoxLayout* m_header;
    MessageStrip* m_message;
    TraceConsent* m_consent;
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
