// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/selectedperiod.h"
#include "past/historyreader.h"
#include "problems/recordedincident.h"
#include "reports/diagnosis/holdchart.h"
#include "reports/diagnosis/holdevents.h"
#include "reports/diagnosis/lockchronicle.h"

#include <QTimer>
#include <QWidget>

class QBoxLayout;
class QComboBox;
class QLabel;
class QTabWidget;
class QToolButton;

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
struct PageReport;

/// What happened to a lock or a group: one sentence with its fix, and the chart, above the clients, the holds and
/// the commands. For all locks, it has only the clients and the holds. It reads the history in a worker, and only while
/// it is visible. GUI thread.
class StoryPage final : public QWidget {
    Q_OBJECT
public:
    /// `session`, `model` and `settings` outlive it. An empty `auditFile` is the default location.
    StoryPage(const Session& session, const LockTableModel& model, Settings& settings, const QString& auditFile,
        QWidget* parent);

    /// An empty `file` means that there is no recording. `isOpened`: the file is shown instead of a server.
    void setRecording(const QString& file, bool isOpened);
    void setUnrecordedSource(const UnrecordedSource& source);
    /// `title` is plain text. `focusMs` is the time of interest by the wall clock; 0 leaves it to the chronicle.
    /// The page opens with the last `periodMs`, if that is not 0 and has any hold.
    void showLocks(const LockSelection& locks, const QString& title, qint64 focusMs, qint64 periodMs = 0);
    /// The period with which other pages open; they widen it while it has few holds.
    void setUsualPeriod(qint64 ms) { m_usualMs = ms; }
    void showHoldsOf(const QString& holder);
    /// Asks for consent to a trace if the latest one has nothing about the locks.
    void showTrace();
    /// The name's extension selects HTML or text. The page shows the outcome.
    void exportTo(const QString& file);

    [[nodiscard]] CurrentHold* currentHold() const { return m_current; }
    [[nodiscard]] HoldsPanel* holds() const { return m_holds; }

Q_SIGNALS:
    void momentWanted(qint64 ms, const lockscope::LockName& lock); ///< in the table
    void preferencesWanted();

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    struct ChartJob {
        QString recording;
        HistoryQuery query;
        SharedHistory history {};
        std::optional<TraceReport> trace {};
        SharedHoldChart chart {}; ///< at first the previous one
        QList<RecordedIncident> incidents {};
    };
    /// Owns what `sources` points to.
    struct ChronicleJob {
        ChronicleSources sources {};
        SharedHoldChart chart {};
        std::optional<TraceReport> trace {};
        std::optional<ProblemReport> report {};
        LockChronicle chronicle {};
        HoldEvents events {};
    };
    static void makeChart(ChartJob& job);
    static void writeChronicle(ChronicleJob& job);

    [[nodiscard]] QLayout* buildHeader();
    [[nodiscard]] QWidget* buildCopy();
    [[nodiscard]] QWidget* buildExport();
    [[nodiscard]] PageReport report() const;
    void buildTabs();
    void wireSources();
    void wireChart();
    void choosePreset(qint64 leastMs);
    [[nodiscard]] qint64 presetMs() const; ///< 0: the entire recording
    [[nodiscard]] SelectedPeriod presetPeriod(const HoldChart& chart) const;
    [[nodiscard]] bool widenFor(const LockHistory& history);
    [[nodiscard]] HistoryQuery query() const;
    void restart(); ///< after the locks or the source have changed
    void readAgain(); ///< after the period has changed; the chart stays meanwhile
    void read();
    void takeHistory(const SharedHistory& history);
    void requestChart();
    void takeChart(const ChartJob& job);
    void focusOn(qint64 ms);
    void refresh();
    void showChronicle(const ChronicleJob& job);
    void showPreset(bool isZoomed);
    void showSentence(const LockChronicle& chronicle);
    void fitChart();
    void showCount();

    const Session& m_session;
    HistoryReader* m_reader;
    NewestJob<ChartJob> m_charting;
    NewestJob<ChronicleJob> m_writing;
    ElidedLabel* m_title;
    QComboBox* m_since;
    CurrentHold* m_current;
    MessageStrip* m_message;
    MessageStrip* m_sentence;
    StoryView* m_lanes;
    QTabWidget* m_tabs;
    HoldsPanel* m_holds;
    TracePanel* m_trace;
    CommandList* m_commands;
    QLabel* m_count;
    QToolButton* m_clear;
    QWidget* m_back = nullptr;
    QBoxLayout* m_body = nullptr; // the history and the card
    QTimer m_next;
    LockSelection m_locks;
    std::optional<SharedHistory> m_history; // the latest that was read for the period
    SharedHoldChart m_chart;
    QList<RecordedIncident> m_incidents;
    int m_preset = 0; // the item of `m_since` whose period is read, also while the chart shows only a part
    qint64 m_focusMs = 0;
    qint64 m_usualMs = 1; // the shortest period
    bool m_isOpened = false;
    bool m_isRead = false;
    bool m_isSentenceHeld = false; // a trace runs that began while the page was open
    bool m_isOpening = false; // the first history still chooses the period
    bool m_isPeriodRequested = false;
    bool m_isPresetChosen = false;
    bool m_isTimeRequested = false; // the page was opened for `m_focusMs`
};

} // namespace lockscope
