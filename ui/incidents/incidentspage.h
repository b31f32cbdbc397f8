// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"
#include "redis/connectionuri.h"
#include "reports/diagnosis/problemlist.h"

#include <QTimer>
#include <QWidget>

class QLabel;
class QPushButton;
class QSplitter;
class QTreeWidget;

namespace lockscope {

class AlertControl;
class AlertWatch;
class CardView;
class LiveCard;
class LockActionBar;
class MessageStrip;
class ProblemWatch;
class Session;
class Settings;
class TimelineView;

/// One list of the current problems, the leads and the past incidents, with the card and the timeline of the
/// selected one. It reads the incidents in a worker, and only while it is visible. GUI thread.
class IncidentsPage final : public QWidget {
    Q_OBJECT
public:
    /// An empty `auditFile` is the default location. `session`, `settings` and `alerts` outlive the page.
    IncidentsPage(QString auditFile, const Session& session, Settings& settings, AlertControl& alerts, QWidget* parent);

    /// Empty: there is no recording. `isRecorded`: new incidents are added to it. The page also lists what diagnoses
    /// have found for `specs`, if there are any.
    void setRecording(const QString& file, bool isRecorded, const QList<ConnectionSpec>& specs = {});
    void selectAlert(const QString& noticeId); ///< empty: the first alert

Q_SIGNALS:
    void exportRequested(const lockscope::RecordedIncident& incident);
    /// The window shall show the locks as they were at this time.
    void momentWanted(qint64 ms);

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void buildList();
    [[nodiscard]] QWidget* buildListPane();
    void buildCard(AlertControl& alerts);
    void reload();
    void showList();
    void showSelected();
    [[nodiscard]] ProblemListEntry selected() const; ///< empty if there is none

    const QString m_auditFile;
    const ProblemWatch& m_problems;
    const AlertWatch& m_alerts;
    QString m_recording;
    QList<ConnectionSpec> m_specs;
    QList<RecordedIncident> m_incidents;
    QList<ProblemListEntry> m_entries; // in the order of the rows
    ProblemListEntry m_shown; // whose card and buttons are shown
    MessageStrip* m_message;
    QLabel* m_empty;
    QSplitter* m_splitter;
    QTreeWidget* m_list;
    TimelineView* m_timeline;
    CardView* m_card;
    LiveCard* m_live;
    LockActionBar* m_actions;
    QPushButton* m_silence = nullptr;
    QList<QWidget*> m_incidentButtons;
    QTimer m_next;
    quint64 m_latestRead = 0; // the result of an earlier one is outdated
    bool m_isRecorded = false;
};

} // namespace lockscope
