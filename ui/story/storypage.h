// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/selectedperiod.h"
#include "past/historyreader.h"
#include "problems/recordedincident.h"

#include <QTimer>
#include <QWidget>

class QBoxLayout;
class QComboBox;
class QLabel;
class QTabWidget;
class QTreeWidget;

namespace lockscope {

class CommandList;
class CurrentHold;
class ElidedLabel;
class HoldsPanel;
class LockTableModel;
class MessageStrip;
class Session;
class Settings;
class StoryView;
class TracePanel;

/// What happened to a lock, a group or all locks: one sentence, the lanes and the fix, above the events,
/// the holds, the commands and the trace. It reads the recording in a worker, and only while it is visible. GUI thread.
class StoryPage final : public QWidget {
    Q_OBJECT
public:
    /// `session`, `model` and `settings` outlive it. An empty `auditFile` is the default location.
    StoryPage(const Session& session, const LockTableModel& model, Settings& settings, const QString& auditFile,
        QWidget* parent);

    /// An empty `file` means that there is no recording. `isOpened`: the file is shown instead of a server.
    void setRecording(const QString& file, bool isOpened);
    /// While a period is set, it replaces the page's own choice.
    void setPeriod(const SelectedPeriod& period);
    /// `title` is plain text. `focusMs` is the time of interest by the wall clock; 0 leaves it to the chronicle.
    void showLocks(const LockSelection& locks, const QString& title, qint64 focusMs);
    void showHoldsOf(const QString& holder);
    /// Asks for consent to a trace if the latest one has nothing about the locks.
    void showTrace();
    /// The name's extension selects HTML or text. The page shows the outcome.
    void exportTo(const QString& file);

    [[nodiscard]] CurrentHold* currentHold() const { return m_current; }
    [[nodiscard]] HoldsPanel* holds() const { return m_holds; }

Q_SIGNALS:
    void momentWanted(qint64 ms, const lockscope::LockName& lock); ///< in the table
    void timeEntryWanted();

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    struct IncidentJob {
        QString recording;
        HistoryQuery query;
        QList<RecordedIncident> incidents {};
    };

    [[nodiscard]] QLayout* buildHeader();
    void buildEvents();
    void wireSources();
    [[nodiscard]] HistoryQuery query() const;
    void restart(); ///< after the query has changed
    void read();
    void takeHistory(const SharedHistory& history);
    void focusOn(qint64 ms);
    void refresh();
    void showEvents(const LockStory& story);

    const Session& m_session;
    HistoryReader* m_reader;
    NewestJob<IncidentJob> m_incidentReader;
    ElidedLabel* m_title;
    QComboBox* m_since;
    CurrentHold* m_current;
    MessageStrip* m_message;
    MessageStrip* m_sentence;
    StoryView* m_lanes;
    QLabel* m_fix;
    QTabWidget* m_tabs;
    QTreeWidget* m_events;
    HoldsPanel* m_holds;
    TracePanel* m_trace;
    CommandList* m_commands;
    QBoxLayout* m_body = nullptr; // the history and the card
    QTimer m_next;
    LockSelection m_locks;
    SelectedPeriod m_period;
    SharedHistory m_history;
    QList<RecordedIncident> m_incidents;
    qint64 m_focusMs = 0;
    bool m_isOpened = false;
    bool m_isRead = false;
    bool m_mayWiden = false; // to the entire recording, if the period has no hold
};

} // namespace lockscope
