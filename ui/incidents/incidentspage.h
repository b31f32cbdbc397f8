// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"
#include "redis/connectionuri.h"
#include "reports/timeline/timeline.h"

#include <QWidget>

#include <functional>

class QLabel;
class QPushButton;
class QSplitter;
class QTreeWidget;

namespace lockscope {

class AlertControl;
class CardView;
class IncidentItem;
class LiveCard;
class LockActionBar;
class MessageStrip;
class ProblemList;
class ProblemWatch;
class Session;
class Settings;
class TimelineExport;
class TimelineKeeper;
class TimelineReader;
class TimelineView;

/// The timeline of a deployment, with the card and the steps of the selected entry. GUI thread.
class IncidentsPage final : public QWidget {
    Q_OBJECT
public:
    /// An empty `auditFile` is the default location. The references outlive the page.
    IncidentsPage(QString auditFile, const Session& session, Settings& settings, AlertControl& alerts,
        TimelineKeeper& timeline, ProblemList& answers, QWidget* parent);

    /// Empty: there is no recording. `isRecorded`: new incidents are added to it. The page also lists what diagnoses
    /// have found for `specs`, if there are any.
    void setRecording(const QString& file, bool isRecorded, const QList<ConnectionSpec>& specs = {});
    void readRecordingAgain(); ///< because older history has arrived
    void selectAlert(const QString& noticeId); ///< empty: the first alert
    void selectDiagnosis(); ///< the latest

Q_SIGNALS:
    void exportRequested(const lockscope::RecordedIncident& incident);
    /// The window shall show the locks as they were at this time.
    void momentWanted(qint64 ms);
    void succeeded(const QString& text); ///< a copy or an export, like the next
    void failed(const lockscope::Error& error);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void buildList();
    [[nodiscard]] QWidget* buildListPane();
    void buildCard(AlertControl& alerts);
    void buildEntryButtons(ProblemList& answers);
    [[nodiscard]] TimelineExport* buildExport();
    void showRead();
    void showList();
    void placeRows();
    void fitColumns();
    void showSelected();
    bool select(const std::function<bool(const TimelineEntry&)>& isWanted); ///< the first such entry, if there is one
    [[nodiscard]] IncidentItem* itemAt(int row) const;
    [[nodiscard]] TimelineEntry selected() const; ///< empty if there is none

    const ProblemWatch& m_problems;
    TimelineKeeper& m_keeper;
    TimelineReader* m_reader;
    QList<TimelineEntry> m_entries; // in the order of the rows
    QSet<QByteArray> m_unfolded;
    TimelineEntry m_shown; // whose card and buttons are shown
    MessageStrip* m_message;
    QLabel* m_empty;
    QSplitter* m_splitter;
    QTreeWidget* m_list;
    TimelineView* m_steps;
    CardView* m_card;
    LiveCard* m_live;
    LockActionBar* m_actions;
    TimelineExport* m_export = nullptr;
    QPushButton* m_silence = nullptr;
    QPushButton* m_visit = nullptr;
    QPushButton* m_unfold = nullptr;
    bool m_isRecorded = false;
    bool m_selectsFirst = true; // until the files are read, or the user has chosen an entry
};

} // namespace lockscope
