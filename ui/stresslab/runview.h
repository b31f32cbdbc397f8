// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/error.h"
#include "lab/model/stressreport.h"
#include "stresslab/resultheading.h"

#include <QWidget>

class QBoxLayout;
class QLabel;

class QTableView;
class QToolButton;

namespace lockscope {

struct LikePlan;
struct ProgramConfig;
struct ProgramReport;
class ChecksView;
class FaultButtons;
class LabFigures;
class LabPlot;
class LanesView;
class ProgramDetails;
class ViolationDetails;
class ViolationModel;

/// One run on screen, while it goes on and after: verdict, checks, figures, plots, lanes, violations.
class RunView final : public QWidget {
    Q_OBJECT
public:
    explicit RunView(QWidget* parent = nullptr);

    /// Empties everything for a run that begins. The metrics are folded unless the user has chosen the load.
    /// With `like`, the lanes and violations have the key and the times of that live lock.
    void begin(const StressConfig& config, const LikePlan* like = nullptr);
    void beginProgram(const ProgramConfig& config);
    void show(const ProgramReport& report, bool isFinal);
    void show(const StressProgress& progress);
    void show(const StressReport& report);
    void showError(const Error& error);
    /// Opens a violation on the lanes, and takes the focus there.
    void openViolation(int row);

    [[nodiscard]] ChecksView* checks() const { return m_checks; }
    [[nodiscard]] ProgramDetails* programDetails() const { return m_program; }
    [[nodiscard]] FaultButtons* faultButtons() const { return m_buttons; }
    [[nodiscard]] LanesView* lanes() const { return m_lanes; }
    [[nodiscard]] ViolationModel* violations() const { return m_model; }
    [[nodiscard]] QTableView* violationTable() const { return m_table; }
    [[nodiscard]] ViolationDetails* details() const { return m_details; }
    [[nodiscard]] ResultHeading* verdict() const { return m_verdict; }
    [[nodiscard]] LabFigures* figures() const { return m_figures; }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    [[nodiscard]] QWidget* buildPlots();
    [[nodiscard]] QWidget* buildLanes();
    [[nodiscard]] QWidget* buildViolations();
    void wire();
    void placeFigures(bool areFolded);
    void drawPlots(const std::vector<StressSample>& samples, const std::vector<FaultMark>& faults, qint64 elapsed);
    void setViolations(const std::vector<Violation>& violations, const std::vector<LaneScene>& scenes);
    void showVerdict(const StressProgress& progress);
    void showVerdict(const StressReport& report);
    void showVerdict(const ProgramReport& report);
    [[nodiscard]] static QString detailsOf(const StressReport& report);
    void showTestedTtls(const StressReport& report);
    void showCurrent(int row);
    void stepViolation(int by);

    ResultHeading* m_verdict;
    QWidget* m_ttls; // the present and the proposed TTL of a live lock
    ChecksView* m_checks;
    ProgramDetails* m_program;
    LabFigures* m_figures;
    FaultButtons* m_buttons;
    LabPlot* m_throughput;
    LabPlot* m_latency;
    LabPlot* m_contention;
    LanesView* m_lanes;
    ViolationModel* m_model;
    QTableView* m_table;
    ViolationDetails* m_details;
    QWidget* m_violations = nullptr; // the table and the details; hidden until there is a violation
    QToolButton* m_follow;
    QToolButton* m_zoomIn;
    QToolButton* m_zoomOut;
    QToolButton* m_previous;
    QToolButton* m_next;
    QLabel* m_lanesTitle;
    QWidget* m_load; // the faults, clients and violations, which a program's test does not have
    QWidget* m_metrics = nullptr;
    QToolButton* m_clientsFold;
    QToolButton* m_metricsFold;
    QBoxLayout* m_plots = nullptr;
    QBoxLayout* m_openFigures = nullptr;
    QBoxLayout* m_foldedMetrics = nullptr;
    bool m_isOver = false;
};

} // namespace lockscope
