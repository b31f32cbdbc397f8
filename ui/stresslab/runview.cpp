// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/runview.h"

#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "common/figure.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/badge.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/plaintip.h"
#include "common/widgets/shortening.h"
#include "common/widgets/viewsetup.h"
#include "errors/errortext.h"
#include "lab/like/stressliketext.h"
#include "lab/report/stresscommandline.h"
#include "lab/report/stressoutcome.h"
#include "lab/report/stressprogramtext.h"
#include "lab/report/stresswording.h"
#include "lab/stressrun.h"
#include "stresslab/checksview.h"
#include "stresslab/faultbuttons.h"
#include "stresslab/labfigures.h"
#include "stresslab/labplot.h"
#include "stresslab/labtext.h"
#include "stresslab/lanesview.h"
#include "stresslab/programdetails.h"
#include "stresslab/resultparts.h"
#include "stresslab/violationdetails.h"
#include "stresslab/violationmodel.h"

#include <QHeaderView>
#include <QLabel>
#include <QLocale>
#include <QPushButton>
#include <QShortcut>
#include <QSplitter>
#include <QTableView>
#include <QToolButton>

#include <algorithm>
#include <limits>

namespace lockscope {

namespace {

constexpr int narrowestPlotRow = 820;
constexpr int longestKeyInVerdict = 80;
constexpr double shortestSample = 0.02; // seconds: the last one may be a remnant
constexpr double hole = std::numeric_limits<double>::quiet_NaN();

QToolButton* makeButton(const QString& text, const QString& tip)
{
    auto* button = new QToolButton;
    button->setText(text);
    button->setToolTip(tip);
    button->setAccessibleName(tip);
    return button;
}

/// Both from µs, without the unit: the title has it.
QString millisecondsPair(qint64 first, qint64 second)
{
    const auto text = [](qint64 us) { return QLocale().toString(double(us) / 1000, 'f', us < 10'000 ? 2 : 0); };
    return text(first) + QStringLiteral(" / ") + text(second);
}

QWidget* testedTtlCard(const TestedTtl& ttl)
{
    const TestResult result = testResultOf(ttl.verdict);
    auto* badge = new Badge;
    labparts::showResult(*badge, result, labparts::toneOf(result));
    makeBold(badge);
    QLabel* price = textLabel(ttl.price);
    makeNote(price);

    QWidget* card = labparts::card();
    addParts(flushLayout<QVBoxLayout>(card, 6), { badge, textLabel(ttl.result), price, boxStretch() });
    return card;
}

/// The load had no violation, although the strategy is known to be unsafe.
bool isBugUnprovoked(const StressReport& report)
{
    const auto isUnsafe
        = [&report](const StressChoice& choice) { return choice.name == report.config.strategy && !choice.isSafe; };
    return report.verdict() == StressVerdict::Held && countChecks(report.checks, CheckResult::Failed) == 0
        && std::ranges::any_of(stressStrategies(), isUnsafe);
}

} // namespace

RunView::RunView(QWidget* parent)
    : QWidget(parent)
    , m_verdict(new ResultHeading(this))
    , m_ttls(new QWidget(this))
    , m_checks(new ChecksView(this))
    , m_program(new ProgramDetails(this))
    , m_figures(new LabFigures(this))
    , m_buttons(new FaultButtons(this))
    , m_throughput(new LabPlot(tr("Throughput"), tr("Critical sections entered per second"), LabPlot::Scale::Linear,
          { tr("sections/s") }, this))
    , m_latency(new LabPlot(tr("Acquire, ms"), tr("Median and p99 latency of successful acquisition attempts"),
          LabPlot::Scale::Logarithmic, { tr("p50"), tr("p99") }, this))
    , m_contention(new LabPlot(tr("Contention"),
          tr("Number of waiting clients, and failed attempts per second (lock already held)"),
          LabPlot::Scale::TwoLinear, { tr("waiting"), tr("refused/s") }, this))
    , m_lanes(new LanesView(this))
    , m_model(new ViolationModel(this))
    , m_table(new QTableView(this))
    , m_details(new ViolationDetails(this))
    , m_follow(makeButton(tr("Live"), tr("Follow the latest data (End)")))
    , m_zoomIn(makeButton(QStringLiteral("+"), tr("Zoom in (+)")))
    , m_zoomOut(makeButton(QStringLiteral("−"), tr("Zoom out (−)")))
    , m_previous(makeButton(QStringLiteral("◂"), tr("Previous violation (P)")))
    , m_next(makeButton(QStringLiteral("▸"), tr("Next violation (N)")))
    , m_lanesTitle(headingLabel({}))
    , m_load(new QWidget(this))
    , m_clientsFold(new QToolButton)
    , m_metricsFold(new QToolButton)
{
    auto* below = new QSplitter(Qt::Vertical, this);
    below->setChildrenCollapsible(false);
    below->addWidget(buildLanes());
    m_violations = buildViolations();
    below->addWidget(m_violations);
    m_violations->hide();
    below->setStretchFactor(0, 3);
    below->setStretchFactor(1, 2);

    auto* metrics = new QWidget;
    m_foldedMetrics = addParts(flushLayout<QVBoxLayout>(metrics, 10), { buildPlots() });
    m_openFigures = addParts(new QVBoxLayout, { m_figures });
    m_metrics = foldSection(m_metricsFold, tr("Throughput and latency"), metrics);

    flushLayout<QVBoxLayout>(m_ttls, 6);
    addParts(flushLayout<QVBoxLayout>(m_load, 8),
        { m_buttons, foldSection(m_clientsFold, tr("Clients and violations"), below) });
    addParts(paddedLayout<QVBoxLayout>(this, { 0, paneMargin, 0, 0 }, 8),
        { m_verdict, m_ttls, m_checks, m_program, m_openFigures, m_load, m_checks->passedSection(), m_metrics,
            boxStretch(1) });
    wire();
}

QWidget* RunView::buildPlots()
{
    auto* box = new QWidget;
    m_plots = flushLayout<QHBoxLayout>(box, 14);
    for (LabPlot* plot : { m_throughput, m_latency, m_contention }) {
        plot->setFixedHeight(plot->sizeHint().height());
        m_plots->addWidget(plot, 1);
    }
    return box;
}

// Without room for their legends, the plots are stacked.
void RunView::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    const bool isNarrow = width() < narrowestPlotRow;
    if (isNarrow == (m_plots->direction() == QBoxLayout::TopToBottom))
        return;
    m_plots->setDirection(isNarrow ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
}

QWidget* RunView::buildLanes()
{
    m_follow->setCheckable(true);
    m_follow->setChecked(true);
    auto* top = spacedLayout<QHBoxLayout>(4);
    addParts(top, { m_lanesTitle, boxStretch() });
    for (QToolButton* button : { m_previous, m_next, m_zoomOut, m_zoomIn, m_follow })
        top->addWidget(button);
    auto* box = new QWidget;
    addParts(flushLayout<QVBoxLayout>(box, 4), { top, { m_lanes, 1 } });
    return box;
}

QWidget* RunView::buildViolations()
{
    m_table->setModel(m_model);
    m_table->setAccessibleName(tr("Violations"));
    setUpTable(m_table);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    QHeaderView* header = m_table->horizontalHeader();
    header->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    const int character = m_table->fontMetrics().averageCharWidth();
    for (const auto& [column, characters] :
        { std::pair(ViolationColumn::Time, 11), std::pair(ViolationColumn::Kind, 24),
            std::pair(ViolationColumn::Cause, 18), std::pair(ViolationColumn::Clients, 10) })
        header->resizeSection(int(column), character * characters);
    header->setStretchLastSection(true);
    fitColumnsToText(m_table, { int(ViolationColumn::Key) });
    m_table->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    auto* left = new QWidget;
    addParts(paddedLayout<QVBoxLayout>(left, { 0, tightMargin, 0, 0 }, 4),
        { headingLabel(tr("Violations")), { m_table, 1 } });
    auto* splitter = new QSplitter;
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(left);
    splitter->addWidget(m_details);
    splitter->setStretchFactor(0, 3);
    splitter->setStretchFactor(1, 2);
    splitter->setSizes({ 540, 380 });
    splitter->setMinimumHeight(190);
    return splitter;
}

void RunView::wire()
{
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
        [this](const QModelIndex& now) { showCurrent(now.row()); });
    connect(m_table, &QTableView::activated, this, [this](const QModelIndex& index) { openViolation(index.row()); });
    connect(m_table, &QTableView::clicked, this, [this](const QModelIndex& index) { showCurrent(index.row()); });
    connect(m_model, &QAbstractItemModel::dataChanged, this,
        [this] { m_details->show(m_model->at(m_table->currentIndex().row())); });
    connect(m_follow, &QToolButton::clicked, this, [this] {
        m_lanes->follow();
        m_follow->setChecked(true);
    });
    connect(m_lanes, &LanesView::followingChanged, m_follow, &QToolButton::setChecked);
    connect(m_zoomIn, &QToolButton::clicked, this, [this] { m_lanes->zoom(1 / TimeAxis::zoomStep); });
    connect(m_zoomOut, &QToolButton::clicked, this, [this] { m_lanes->zoom(TimeAxis::zoomStep); });
    // Only where no text is typed.
    for (QWidget* place : std::initializer_list<QWidget*> { m_lanes, m_table }) {
        for (const auto& [key, by] : { std::pair(Qt::Key_P, -1), std::pair(Qt::Key_N, 1) }) {
            auto* shortcut = new QShortcut(key, place);
            shortcut->setContext(Qt::WidgetShortcut);
            connect(shortcut, &QShortcut::activated, this, [this, by = by] { stepViolation(by); });
        }
    }
    connect(m_previous, &QToolButton::clicked, this, [this] { stepViolation(-1); });
    connect(m_next, &QToolButton::clicked, this, [this] { stepViolation(1); });
}

void RunView::begin(const StressConfig& config, const LikePlan* like)
{
    const RunScale scale = like ? RunScale { like->divisor, like->timings.name } : RunScale();
    m_lanes->setScale(scale);
    m_model->setScale(scale);
    m_details->setScale(scale);
    const QString subject = config.usesAdapter() ? testedCommandLine({ .command = config.adapter })
                                                 : QString::fromLatin1(config.strategy);
    m_verdict->setSubject(like ? QString() : subject);

    m_program->hide();
    m_isOver = false;
    m_ttls->hide();
    m_load->show();
    m_metrics->show();
    placeFigures(like != nullptr);
    for (QToolButton* fold : { m_clientsFold, m_metricsFold })
        fold->setChecked(hasChosenLoad(config) && !like);

    m_checks->setChecks({});
    m_figures->clear();
    m_lanes->clear();
    setViolations({}, {});
    m_buttons->setRun(config, true);
    m_buttons->setVisible(!like);
    for (LabPlot* plot : { m_throughput, m_latency, m_contention })
        plot->clear();
    m_verdict->setToolTip({});
    m_verdict->showMessage(Tone::Info, tr("Preparing servers, connections and clients…"));
}

/// The throughput is part of a strategy's result. In the test of a live lock's timings, it only describes the method.
void RunView::placeFigures(bool areFolded)
{
    for (QBoxLayout* place : { m_foldedMetrics, m_openFigures })
        place->removeWidget(m_figures);
    (areFolded ? m_foldedMetrics : m_openFigures)->insertWidget(0, m_figures);
    m_figures->setVisible(true);
}

void RunView::drawPlots(const std::vector<StressSample>& samples, const std::vector<FaultMark>& faults, qint64 elapsed)
{
    LabPlot::Curve throughput;
    LabPlot::Curve p50;
    LabPlot::Curve p99;
    LabPlot::Curve waiting;
    LabPlot::Curve refused;
    qint64 before = 0;
    for (const StressSample& sample : samples) {
        const double seconds = double(sample.at - std::exchange(before, sample.at)) / 1e9;
        if (seconds < shortestSample)
            continue;
        const double at = double(sample.at) / 1e9;
        const auto add = [at](LabPlot::Curve& curve, double value) {
            curve.times.append(at);
            curve.values.append(value);
        };
        add(throughput, double(sample.sections) / seconds);
        add(p50, sample.sections > 0 ? double(sample.acquireP50) / 1000 : hole);
        add(p99, sample.sections > 0 ? double(sample.acquireP99) / 1000 : hole);
        add(waiting, sample.waiting);
        add(refused, double(sample.refused) / seconds);
    }
    const double end = double(elapsed) / 1e9;
    const bool any = !throughput.values.isEmpty();
    const QString dash = unknownFigure();
    m_throughput->draw({ throughput }, faults, end, any ? tr("%1/s").arg(countText(throughput.values.last())) : dash);
    m_latency->draw({ p50, p99 }, faults, end,
        any && !samples.empty() && samples.back().sections > 0
            ? millisecondsPair(samples.back().acquireP50, samples.back().acquireP99)
            : dash);
    m_contention->draw(
        { waiting, refused }, faults, end, any ? tr("%1 waiting").arg(countText(waiting.values.last())) : dash);
}

void RunView::setViolations(const std::vector<Violation>& violations, const std::vector<LaneScene>& scenes)
{
    if (m_model->rowCount() == 0 && !violations.empty())
        m_clientsFold->setChecked(true);
    m_model->setViolations(violations, scenes);
    const bool isEmpty = violations.empty();
    m_violations->setHidden(isEmpty);
    for (QToolButton* button : { m_previous, m_next })
        button->setEnabled(!isEmpty);
    if (isEmpty)
        showCurrent(-1);
}

void RunView::show(const StressProgress& progress)
{
    if (m_isOver)
        return;
    m_checks->setChecks(progress.checks);
    showVerdict(progress);
    if (progress.stage == StressProgress::Stage::Preparing)
        return;
    m_figures->show(progress);
    drawPlots(progress.samples, progress.faults, progress.elapsed);
    m_lanes->addProgress(progress);
    setViolations(progress.violations, progress.scenes);
    m_buttons->setMarks(progress.faults);
}

void RunView::show(const StressReport& report)
{
    m_isOver = true;
    showTestedTtls(report);
    m_checks->setChecks(report.checks);
    m_figures->show(report);
    drawPlots(report.samples, report.faults, report.elapsed);
    setViolations(report.violations, report.scenes);
    m_buttons->setRun(report.config, false);
    m_buttons->hide();
    showVerdict(report);

    // A violation that the user has opened during the run stays open.
    if (!report.violations.empty() && !m_table->selectionModel()->hasSelection()) {
        m_table->selectRow(0);
        showCurrent(0);
    }
}

void RunView::beginProgram(const ProgramConfig& config)
{
    m_ttls->hide();
    m_load->hide();
    m_metrics->hide();
    m_figures->hide();
    m_verdict->setToolTip({});
    m_verdict->setSubject(testedCommandLine(config));
    show(ProgramReport(), false);
}

void RunView::show(const ProgramReport& report, bool isFinal)
{
    m_checks->setChecks(report.checks);
    m_program->setVisible(isFinal);
    if (!isFinal)
        return m_verdict->showMessage(Tone::Info, programProgressText(report));

    m_program->setReport(report);
    showVerdict(report);
}

void RunView::showVerdict(const ProgramReport& report)
{
    const bool isSettled = report.result() == CheckResult::Passed && report.advice == ProgramAdvice::None;
    if (report.result() != CheckResult::Failed)
        return m_verdict->showResult(
            testResultOf(report), isSettled ? Tone::Positive : Tone::Warning, programHeadline(report));

    // The cards give the causes, so the title only counts them.
    QByteArrayList keys;
    for (const LockCheck& check : report.checks) {
        if (check.result == CheckResult::Failed && !keys.contains(check.key))
            keys += check.key;
    }
    const int mistakes = countChecks(report.checks, CheckResult::Failed);
    const QString key = displayText(keys.constFirst(), longestKeyInVerdict);
    const QString title = keys.size() > 1 ? tr("%1 locks have mistakes").arg(keys.size())
        : mistakes > 1                    ? tr("%1 has %2 mistakes").arg(key, QString::number(mistakes))
                                          : tr("%1 has one mistake").arg(key);
    m_verdict->showResult(TestResult::Failed, Tone::Danger, title, report.obstacle);
}

void RunView::showTestedTtls(const StressReport& report)
{
    delete m_ttls->findChild<QWidget*>(QString(), Qt::FindDirectChildrenOnly);
    m_ttls->setVisible(report.like != nullptr);
    if (!report.like)
        return;

    auto* content = new QWidget(m_ttls);
    auto* cards = new QHBoxLayout;
    const QList<TestedTtl> tested = testedTtls(report);
    for (const TestedTtl& ttl : tested)
        cards->addWidget(testedTtlCard(ttl), 1);

    QLabel* method = textLabel(likeMethodText(report.like->plan));
    if (report.like->plan.divisor > 1)
        method->setText(method->text() + u' '
            + tr("Under Clients and violations, the times are converted back to those of the real lock."));
    QWidget* fold = foldSection(new QToolButton, tr("Method: the timings were tested, not your code"), method);
    addParts(flushLayout<QVBoxLayout>(content, 8), { cards, fold });
    m_ttls->layout()->addWidget(content);
}

void RunView::showError(const Error& error)
{
    m_isOver = true;
    m_buttons->setRun({}, false);
    if (error.kind == ErrorKind::Cancelled)
        m_verdict->showResult(
            TestResult::NotTested, Tone::Neutral, tr("The run was stopped before any load was generated."));
    else if (error.kind == ErrorKind::Adapter) // the detail continues with the adapter's standard error
        m_verdict->showResult(TestResult::NotTested, Tone::Danger,
            tr("The adapter failed: %1").arg(error.detail.section(u'\n', 0, 0)),
            error.detail.section(u'\n', 1).trimmed());
    else if (error.kind == ErrorKind::Timeout) // the usual hint names an option of the CLI
        m_verdict->showResult(TestResult::NotTested, Tone::Danger, capitalized(errorMessage(error)),
            tr("The server may be blocked or stopped. Try a longer timeout."));
    else
        m_verdict->showResult(
            TestResult::NotTested, Tone::Danger, capitalized(errorMessage(error)), capitalized(errorHint(error)));
}

void RunView::showVerdict(const StressProgress& progress)
{
    const QString failed = failedChecksSentence(progress.checks);
    if (progress.checks.size() < progress.checksPlanned)
        m_verdict->showMessage(failed.isEmpty() ? Tone::Info : Tone::Danger,
            tr("Checking the lock: %1 of %2 finished…").arg(progress.checks.size()).arg(progress.checksPlanned));
    if (progress.stage == StressProgress::Stage::Preparing)
        return;

    const QString sections = tr("%1 sections", nullptr, pluralCount(progress.counters.sections))
                                 .arg(countText(double(progress.counters.sections)));
    const QString stage = progress.stage == StressProgress::Stage::Checking
        ? tr("Checking linearizability…")
        : tr("Clients waiting: %1 of %2. Clients holding a lock: %3.")
              .arg(countText(progress.waiting), countText(progress.clients), countText(progress.holding));
    if (!failed.isEmpty())
        m_verdict->showMessage(Tone::Danger, failed, stage);
    else if (progress.oracle.violations() == 0)
        m_verdict->showMessage(Tone::Info, tr("No violations so far in %1.").arg(sections), stage);
    else
        m_verdict->showMessage(
            Tone::Danger, tr("Safety violation: %1 detected in %2.").arg(oracleText(progress.oracle), sections), stage);
}

QString RunView::detailsOf(const StressReport& report)
{
    if (report.like && !report.interrupted)
        return (QStringList(likeSummary(report.like->plan)) + report.notes).join(u' ');

    const QString sections = tr("%1 sections", nullptr, pluralCount(report.counters.sections))
                                 .arg(countText(double(report.counters.sections)));
    QStringList details;
    if (report.oracle.staleWritesBlocked > 0)
        details.append(tr("Fencing blocked %1 stale writes.", nullptr, pluralCount(report.oracle.staleWritesBlocked))
                           .arg(countText(double(report.oracle.staleWritesBlocked))));
    if (report.interrupted)
        details.append(tr("The run was stopped early."));
    if (report.keysLeft == 0)
        details.append(tr("No keys were left behind."));
    for (const LockHabit& habit : report.habits)
        details.append(tr("Anti-pattern: %1 %2").arg(habit.evidence, habit.fix));
    details.append(report.notes);
    const StressVerdict verdict = report.verdict();
    const bool hasFailedCheck = countChecks(report.checks, CheckResult::Failed) > 0;
    if (hasFailedCheck)
        details.prepend(tr("Load: %1").arg(loadSentence(report)) + u' ' + unprovokedMistakeSentence(report));
    else if (verdict == StressVerdict::Held)
        details.prepend(
            tr("This is not proof of safety. The result applies only to this load, these faults and this seed."));
    if (verdict == StressVerdict::Violated)
        details.prepend(tr("Safety violation: %1, detected in %2.").arg(violationsText(report), sections));
    if (isBugUnprovoked(report))
        details.prepend(tr("This strategy is unsafe, but this load did not provoke its bug. Click Load example."));
    else if (testResultOf(StressOutcome::of(report)) == TestResult::Passed && !report.checks.isEmpty())
        details.append(leaseLimitsText());
    return details.join(u' ');
}

void RunView::showVerdict(const StressReport& report)
{
    const TestResult result = testResultOf(StressOutcome::of(report));
    const Tone tone = isBugUnprovoked(report) ? Tone::Warning : labparts::toneOf(result);

    // The headline of a load names the cause, so the title first says what went wrong.
    const bool isAboutLoad = !report.like && countChecks(report.checks, CheckResult::Failed) == 0;
    QString text = stressHeadline(report);
    if (isAboutLoad && report.oracle.overlaps > 0)
        text.prepend(tr("Two clients held the lock at once.") + u' ');
    m_verdict->showResult(result, tone, text, detailsOf(report));

    QStringList tip { tr("Seed %1.").arg(report.config.seed) };
    // The operations have long tokens, which would bury the verdict.
    if (report.linearizability.kind == LinearizabilityVerdict::Kind::Violated)
        tip += tr("The lock service's replies are inconsistent with every possible ordering of these operations: %1.")
                   .arg(report.linearizability.counterExample.join(QStringLiteral("; ")));
    m_verdict->setToolTip(plainTip(tip.join(u'\n')));
}

void RunView::showCurrent(int row)
{
    const Violation* violation = m_model->at(row);
    m_details->show(violation);
    m_lanesTitle->setText(violation ? tr("Clients during violation %1").arg(row + 1) : tr("Clients"));
    if (violation)
        m_lanes->showViolation(*violation, m_model->scene(row));
}

void RunView::openViolation(int row)
{
    if (!m_model->at(row))
        return;
    m_table->selectRow(row);
    showCurrent(row);
    m_lanes->setFocus();
}

void RunView::stepViolation(int by)
{
    const int count = m_model->rowCount();
    if (count == 0)
        return;
    const int now = m_table->currentIndex().isValid() ? m_table->currentIndex().row() : (by > 0 ? -1 : count);
    m_table->selectRow(std::clamp(now + by, 0, count - 1));
}

} // namespace lockscope
