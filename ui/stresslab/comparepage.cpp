// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/comparepage.h"

#include "base/files/savefile.h"
#include "common/style/buttonroles.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/savedialog.h"
#include "common/widgets/viewsetup.h"
#include "lab/report/stressoutcome.h"
#include "stresslab/compareplot.h"
#include "stresslab/labsetupparts.h"

#include <QComboBox>
#include <QHeaderView>
#include <QLabel>
#include <QListWidget>
#include <QProgressBar>
#include <QPushButton>
#include <QSpinBox>
#include <QTableView>

#include <set>

namespace lockscope {

namespace {

constexpr int usualRepeats = 5;
constexpr int choiceWidth = 220;

QString violatedNames(const ComparisonReport& report)
{
    QStringList names;
    for (const ComparedStrategy& strategy : report.strategies) {
        if (strategy.violatedRuns() > 0)
            names.append(QString::fromLatin1(strategy.name));
    }
    return names.join(QStringLiteral(", "));
}

} // namespace

ComparePage::ComparePage(std::function<StressConfig()> load, QWidget* parent)
    : QWidget(parent)
    , m_load(std::move(load))
    , m_model(new CompareModel(this))
    , m_strategies(new QListWidget(this))
    , m_repeats(labparts::number(tr("Runs per strategy"), 1, 100))
    , m_start(new QPushButton(tr("&Compare"), this))
    , m_stop(new QPushButton(tr("Stop comp&aring"), this))
    , m_export(new QPushButton(tr("Export comparison…"), this))
    , m_progress(new QProgressBar(this))
    , m_message(new MessageStrip(this))
    , m_table(new QTableView(this))
    , m_figure(new QComboBox(this))
    , m_plot(new ComparePlot(this))
{
    m_repeats->setValue(usualRepeats);
    markPrimary(m_start);
    auto* body = spacedLayout<QHBoxLayout>(18);
    addParts(body, { buildChoice(), { buildResult(), 1 } });
    m_message->setDismissible(true);
    addParts(paddedLayout<QVBoxLayout>(this, { 0, controlSpacing, 0, 0 }, 8), { m_message, { body, 1 } });
    wire();
    updateState();
    redraw();
}

ComparePage::~ComparePage() = default;

QWidget* ComparePage::buildChoice()
{
    m_strategies->setAccessibleName(tr("Strategies to compare"));
    const QList<StressChoice> choices = stressStrategies() << stressAdapterChoice();
    for (const StressChoice& choice : choices) {
        auto* item = new QListWidgetItem(QString::fromLatin1(choice.name), m_strategies);
        item->setFlags(item->flags() | Qt::ItemIsUserCheckable);
        item->setCheckState(choice.name == "set-nx" || choice.name == "redlock" ? Qt::Checked : Qt::Unchecked);
        item->setToolTip(choice.summary);
    }
    m_progress->setTextVisible(false);
    m_progress->setMaximumHeight(8);
    m_progress->setAccessibleName(tr("Comparison progress"));
    auto* box = new QWidget(this);
    box->setFixedWidth(choiceWidth);
    auto* layout = labparts::section(box, tr("Strategies"));
    layout->addWidget(m_strategies, 1);
    auto* form = new QFormLayout;
    labparts::addRow(form, tr("Runs per strategy:"), { m_repeats });
    layout->addLayout(form);
    QLabel* note = labparts::note();
    note->setText(tr("All strategies use the same load and fault settings. Runs are interleaved so that changes in "
                     "machine load affect all strategies equally. Single-server strategies use only one master."));
    addParts(layout, { note, m_progress });
    for (QPushButton* button : { m_start, m_stop, m_export }) {
        button->setAutoDefault(false);
        layout->addWidget(button);
    }
    return box;
}

void ComparePage::buildTable()
{
    m_table->setModel(m_model);
    m_table->setAccessibleName(tr("Strategies and runs"));
    setUpTable(m_table, 9);
    m_table->setSelectionMode(QAbstractItemView::ExtendedSelection);
    QHeaderView* header = m_table->horizontalHeader();
    header->setSectionResizeMode(QHeaderView::ResizeToContents); // a few rows only
    header->setStretchLastSection(true);
}

QWidget* ComparePage::buildResult()
{
    buildTable();
    m_figure->setAccessibleName(tr("Metric to plot"));
    for (const CompareColumn column :
        { CompareColumn::Throughput, CompareColumn::AcquireP99, CompareColumn::Attempts, CompareColumn::Fairness })
        m_figure->addItem(m_model->headerData(int(column), Qt::Horizontal, Qt::DisplayRole).toString(), int(column));
    auto* top = new QHBoxLayout;
    top->addWidget(m_figure);
    QLabel* note = labparts::note();
    note->setText(tr("Values are means with 95% confidence intervals (Student's t-distribution). Select rows to show "
                     "only those rows in the chart."));
    top->addWidget(note, 1);
    auto* box = new QWidget(this);
    auto* layout = labparts::section(box, tr("Comparison results and this session's runs"));
    layout->addWidget(m_table, 2);
    layout->addSpacing(6);
    addParts(layout, { top, { m_plot, 3 } });
    return box;
}

void ComparePage::wire()
{
    connect(m_start, &QPushButton::clicked, this, &ComparePage::start);
    connect(m_stop, &QPushButton::clicked, this, &ComparePage::stop);
    connect(m_export, &QPushButton::clicked, this, &ComparePage::chooseExport);
    connect(m_strategies, &QListWidget::itemChanged, this, &ComparePage::updateState);
    connect(m_repeats, &QSpinBox::valueChanged, this, &ComparePage::updateState);
    connect(m_figure, &QComboBox::currentIndexChanged, this, &ComparePage::redraw);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, &ComparePage::redraw);
    connect(m_model, &QAbstractItemModel::rowsInserted, this, &ComparePage::redraw);
    connect(m_model, &QAbstractItemModel::modelReset, this, &ComparePage::redraw);
}

void ComparePage::choose(const QList<QByteArray>& strategies, int repeats)
{
    for (int i = 0; i < m_strategies->count(); ++i) {
        QListWidgetItem* item = m_strategies->item(i);
        item->setCheckState(strategies.contains(item->text().toLatin1()) ? Qt::Checked : Qt::Unchecked);
    }
    m_repeats->setValue(repeats);
}

ComparisonPlan ComparePage::plan() const
{
    ComparisonPlan plan;
    plan.load = m_load();
    plan.repeats = m_repeats->value();
    for (int i = 0; i < m_strategies->count(); ++i) {
        if (m_strategies->item(i)->checkState() == Qt::Checked)
            plan.strategies.append(m_strategies->item(i)->text().toLatin1());
    }
    return plan;
}

void ComparePage::setBusy(bool busy)
{
    m_isBusy = busy;
    updateState();
}

void ComparePage::updateState()
{
    int chosen = 0;
    for (int i = 0; i < m_strategies->count(); ++i)
        chosen += m_strategies->item(i)->checkState() == Qt::Checked ? 1 : 0;
    m_start->setEnabled(!m_comparison && !m_isBusy && chosen >= 2);
    m_start->setToolTip(m_isBusy
            ? tr("You cannot start a comparison while a test is running or the settings are invalid.")
            : chosen < 2 ? tr("Select at least two strategies")
                         : tr("%Ln runs", nullptr, chosen * m_repeats->value()));
    m_stop->setEnabled(m_comparison != nullptr);
    m_progress->setVisible(m_comparison != nullptr);
    m_export->setEnabled(!m_comparison && m_last);
    m_strategies->setEnabled(!m_comparison);
    m_repeats->setEnabled(!m_comparison);
}

void ComparePage::start()
{
    if (m_comparison || m_isBusy)
        return;
    Result<std::unique_ptr<StressComparison>> made = StressComparison::create(plan());
    if (!made)
        return m_message->showError(made.error());
    m_comparison = std::move(*made);
    connect(m_comparison.get(), &StressComparison::progressed, this, &ComparePage::showStep);
    connect(m_comparison.get(), &StressComparison::runEnded, this, &ComparePage::onRunEnded);
    connect(m_comparison.get(), &StressComparison::finished, this, &ComparePage::onFinished);
    m_progress->setRange(0, m_comparison->runsPlanned());
    m_progress->setValue(0);
    m_model->setComparison(m_comparison->report());
    updateState();
    Q_EMIT runningChanged();
    m_comparison->start();
}

void ComparePage::stop()
{
    if (m_comparison)
        m_comparison->stop();
}

void ComparePage::showStep()
{
    m_message->showMessage(Tone::Info,
        tr("Running test %1 of %2: %3")
            .arg(m_comparison->runsDone() + 1)
            .arg(m_comparison->runsPlanned())
            .arg(QString::fromLatin1(m_comparison->currentStrategy())));
}

void ComparePage::onRunEnded()
{
    m_progress->setValue(m_comparison->runsDone());
    m_model->setComparison(m_comparison->report());
}

void ComparePage::onFinished()
{
    m_last = m_comparison->report();
    const std::optional<Error> error = m_comparison->error();
    m_comparison.release()->deleteLater(); // this is its own signal
    m_model->setComparison(*m_last);
    if (error)
        m_message->showError(*error);
    else if (m_last->interrupted)
        m_message->showMessage(Tone::Neutral, tr("Stopped. The results include only completed runs."));
    else if (m_last->isViolated())
        m_message->showMessage(
            Tone::Danger, tr("Comparison finished. Strategies with violations: %1.").arg(violatedNames(*m_last)));
    else if (countChecks(StressOutcome::of(*m_last).checks, CheckResult::Failed) > 0)
        m_message->showMessage(
            Tone::Danger, tr("Comparison finished. A strategy failed its checks; run it alone for details."));
    else if (m_last->verdict() != StressVerdict::Held)
        m_message->showMessage(Tone::Warning, tr("Comparison finished. A strategy stalled or was not tested."));
    else
        m_message->showMessage(Tone::Positive, tr("Comparison finished. No strategy had violations."));
    updateState();
    Q_EMIT runningChanged();
}

void ComparePage::redraw()
{
    std::set<int> chosen;
    for (const QModelIndex& index : m_table->selectionModel()->selectedRows())
        chosen.insert(index.row());
    std::vector<ComparedRow> rows;
    for (int row = 0; row < m_model->rowCount(); ++row) {
        if (chosen.empty() || chosen.contains(row))
            rows.push_back(m_model->row(row));
    }
    m_plot->draw(rows, CompareColumn(m_figure->currentData().toInt()));
}

void ComparePage::chooseExport()
{
    const SaveRequest request { tr("Export the comparison"), tr("JSON (*.json)"), QStringLiteral("json"),
        QStringLiteral("stress-comparison.json") };
    openSaveDialog(this, request, [this](const QString& file) { exportTo(file); });
}

void ComparePage::exportTo(const QString& file)
{
    if (!m_last)
        return;
    const QByteArray bytes = comparisonToJson(*m_last) + '\n';
    if (const Status saved = saveFile(file, bytes); saved)
        m_message->showMessage(Tone::Positive, tr("The comparison was exported."), file);
    else
        m_message->showError(saved.error());
}

} // namespace lockscope
