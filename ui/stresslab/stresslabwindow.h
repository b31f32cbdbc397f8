// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "stresslab/labsetup.h"

#include <QTemporaryDir>

#include <memory>

class QProgressBar;
class QStackedWidget;

namespace lockscope {

struct LikePlan;
class ComparePage;
class MessageStrip;
class ProgramTest;
class RunView;
class Settings;
class StressTrial;

/// The Stress page: it asks what to test, and then shows the result. A test runs on a sandbox or, where that is
/// allowed, on the servers of the current connection.
class StressLabWindow final : public QWidget {
    Q_OBJECT
public:
    enum class Page : quint8 { Question, Result, Comparison };

    /// `settings` outlives it.
    explicit StressLabWindow(Settings& settings, QWidget* parent = nullptr);
    ~StressLabWindow() override; ///< stops what runs, and waits for its clean-up

    void setConnection(const LabConnection& connection);
    /// Fills in the form for "Test this lock". The plan applies until the user changes its timings. During a run, it
    /// only shows a message.
    void setLike(const LikePlan& plan);
    void showPage(Page page);
    /// Asks for confirmation before it runs a program for the first time.
    void start();
    void stop(); ///< the report follows
    [[nodiscard]] bool isRunning() const { return m_run || m_programTest; }
    /// Of the last run; null before its end, or where it failed.
    [[nodiscard]] const std::shared_ptr<const StressReport>& report() const { return m_report; }
    /// Writes it; the dialog for the file's name ends here. `.html` for people, `.xml` for JUnit, else JSON.
    void exportTo(const QString& file);

    [[nodiscard]] LabSetup* setup() const { return m_setup; }
    [[nodiscard]] RunView* view() const { return m_view; }
    [[nodiscard]] ComparePage* comparison() const { return m_compare; }
    [[nodiscard]] MessageStrip* message() const { return m_message; }
    [[nodiscard]] QPushButton* startButton() const { return m_start; }
    [[nodiscard]] QPushButton* stopButton() const { return m_stop; }
    [[nodiscard]] QPushButton* timelineButton() const { return m_timeline; }

Q_SIGNALS:
    void runEnded(); ///< report() is that of the run, or null
    void likeWanted(const QByteArray& name); ///< a key or a glob; the receiver calls setLike() at once
    void recordingWanted(const QString& file); ///< to be shown in the time line

protected:
    void closeEvent(QCloseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    [[nodiscard]] QWidget* buildQuestion();
    [[nodiscard]] QWidget* buildControls();
    void wire();
    void followSetup();
    void updateState();
    void showLikePlan();
    void copyCommand();
    void startLoad();
    void confirmProgram();
    void startProgram(const ProgramConfig& config);
    void beginRun();
    [[nodiscard]] QByteArray exported(const QString& file) const;
    void pull();
    void onFinished();
    [[nodiscard]] QString nextRecording();
    void showProgress(const StressProgress& progress);
    void fire(const FaultSpec& fault);
    void chooseExport(const QString& suffix);

    Settings& m_settings;
    LabSetup* m_setup;
    RunView* m_view;
    ComparePage* m_compare;
    QStackedWidget* m_pages; // by Page
    QWidget* m_serverRow = nullptr;
    MessageStrip* m_message; // what is wrong with the setup
    QPushButton* m_start;
    QPushButton* m_stop;
    QPushButton* m_copy;
    QPushButton* m_export;
    QPushButton* m_back;
    QPushButton* m_again;
    QPushButton* m_showResult;
    QPushButton* m_showComparison;
    QPushButton* m_timeline;
    QProgressBar* m_progress;
    StressConfig m_config; // of the run
    QTemporaryDir m_recordings;
    QString m_recording;
    int m_runs = 0;
    std::shared_ptr<const StressReport> m_report;
    std::unique_ptr<const LikePlan> m_like; // null unless the form has the timings of a live lock
    std::unique_ptr<StressTrial> m_run;
    ProgramConfig m_confirmedProgram;
    std::optional<ProgramReport> m_programReport;
    std::unique_ptr<ProgramTest> m_programTest;
};

} // namespace lockscope
