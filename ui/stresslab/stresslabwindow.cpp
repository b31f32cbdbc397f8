// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/stresslabwindow.h"

#include "base/errortext.h"
#include "base/files/savefile.h"
#include "common/clipboard.h"
#include "common/presentation.h"
#include "common/settings.h"
#include "common/style/icons.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/savedialog.h"
#include "common/widgets/viewsetup.h"
#include "lab/like/stressliketext.h"
#include "lab/report/stresshtml.h"
#include "lab/report/stressjson.h"
#include "lab/report/stressjunit.h"
#include "lab/stresstrial.h"
#include "stresslab/comparepage.h"
#include "stresslab/faultbuttons.h"
#include "stresslab/runview.h"

#include <QComboBox>
#include <QFileInfo>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollArea>
#include <QTabWidget>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int sideWidth = 380;
constexpr int narrowestTwoColumnSetup = 900; // in a tab of its own
constexpr int narrowestLabWithSide = 1260;
constexpr int widestServerChoice = 420;
constexpr int progressSteps = 1000;

/// `hold: …` as a sentence.
QString sentence(QString text)
{
    text = capitalized(text);
    return text.isEmpty() || text.endsWith(QLatin1Char('.')) ? text : QString(text + QLatin1Char('.'));
}

/// On a small screen a page may be larger than its place; the window must not be.
QWidget* makeScrollable(QWidget* page)
{
    auto* area = new QScrollArea;
    area->setWidgetResizable(true);
    area->setFrameShape(QFrame::NoFrame);
    area->setAccessibleName(page->accessibleName());
    area->setFocusPolicy(Qt::NoFocus);
    area->setWidget(page);
    return area;
}

} // namespace

StressLabWindow::StressLabWindow(Settings& settings, QWidget* parent)
    : QWidget(parent)
    , m_settings(settings)
    , m_setup(new LabSetup)
    , m_view(new RunView)
    , m_compare(new ComparePage([this] { return m_setup->config(); }))
    , m_tabs(new QTabWidget(this))
    , m_message(new MessageStrip(this))
    , m_start(new QPushButton(themedIcon(QStringLiteral("resume")), tr("&Start"), this))
    , m_stop(new QPushButton(tr("Stop"), this))
    , m_copy(new QPushButton(tr("Cop&y as command"), this))
    , m_export(new QPushButton(themedIcon(QStringLiteral("copy")), tr("&Export"), this))
    , m_timeline(m_view->verdict()->addButton(tr("&Open the history")))
    , m_progress(new QProgressBar(this))
{
    setObjectName(QStringLiteral("stressLab"));
    setWindowTitle(tr("Stress lab"));
    m_tabs->setDocumentMode(true);
    m_tabs->addTab(makeScrollable(m_view), tr("&Run"));
    m_tabs->addTab(makeScrollable(m_compare), tr("Co&mpare"));
    m_side = buildSide();
    m_body = new QHBoxLayout;
    m_body->setSpacing(18);
    m_body->addWidget(m_side, 1);
    m_body->addWidget(m_tabs, 1);
    addParts(paddedLayout<QVBoxLayout>(this, { 12, 10, 12, 10 }, 4), { buildControls(), m_message, { m_body, 1 } });
    wire();
    m_setup->restore(m_settings.bytes(Setting::StressLab));
    updateState();
}

StressLabWindow::~StressLabWindow()
{
    m_run.reset();
    m_settings.setValue(Setting::StressLab, m_setup->saved());
}

QWidget* StressLabWindow::buildSide()
{
    auto* area = new QScrollArea(this);
    setUpScrolling(area, tr("Run settings"));
    area->setWidget(m_setup);
    area->setMaximumWidth(sideWidth);
    return area;
}

void StressLabWindow::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    const bool isNarrow = width() < narrowestLabWithSide;
    m_setup->setTwoColumns(isNarrow && width() >= narrowestTwoColumnSetup);
    if (isNarrow == (m_tabs->indexOf(m_side) >= 0))
        return;
    if (isNarrow) {
        m_body->removeWidget(m_side);
        m_side->setMaximumWidth(QWIDGETSIZE_MAX);
        m_tabs->insertTab(0, m_side, tr("Settings"));
        if (m_runs == 0 && !m_compare->isRunning())
            m_tabs->setCurrentIndex(0);
    } else {
        m_tabs->removeTab(0);
        m_side->setMaximumWidth(sideWidth);
        m_body->insertWidget(0, m_side, 1);
        m_side->show();
    }
}

QWidget* StressLabWindow::buildControls()
{
    auto* box = new QWidget(this);
    m_progress->setRange(0, progressSteps);
    m_progress->setTextVisible(false);
    m_progress->setMaximumHeight(8);
    QSizePolicy policy = m_progress->sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    m_progress->setSizePolicy(policy);
    m_progress->setAccessibleName(tr("Progress of the run"));
    m_start->setToolTip(tr("Start the run (Ctrl+Enter)"));
    m_stop->setToolTip(tr("Stop the load, undo all faults, and remove the keys (Ctrl+.)"));
    auto* menu = new QMenu(m_export);
    menu->addAction(tr("Readable report (&HTML)…"), this, [this] { chooseExport(QStringLiteral("html")); });
    menu->addAction(tr("Full data (&JSON)…"), this, [this] { chooseExport(QStringLiteral("json")); });
    menu->addAction(tr("Test results (J&Unit XML)…"), this, [this] { chooseExport(QStringLiteral("xml")); });
    m_copy->setToolTip(tr("Copy the lockscope-cli command that runs these settings"));
    m_export->setMenu(menu);
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    auto* label = new QLabel(tr("Server:"));
    label->setBuddy(m_setup->serverChoice());
    m_setup->serverChoice()->setMaximumWidth(widestServerChoice);
    addParts(buttons, { label, { m_setup->serverChoice(), 1 } });
    for (QPushButton* button : { m_start, m_stop, m_copy, m_export }) {
        button->setAutoDefault(false);
        buttons->addWidget(button);
    }
    buttons->insertStretch(buttons->indexOf(m_copy));
    auto* layout = addParts(flushLayout<QVBoxLayout>(box, 4), { buttons, m_setup->serverNote() });
    m_setup->serverNote()->hide(); // the first choice is a sandbox
    layout->addWidget(m_progress);
    return box;
}

void StressLabWindow::wire()
{
    connect(m_setup, &LabSetup::changed, this, &StressLabWindow::followSetup);
    connect(m_copy, &QPushButton::clicked, this, &StressLabWindow::copyCommand);
    connect(m_compare, &ComparePage::runningChanged, this, &StressLabWindow::updateState);
    connect(m_start, &QPushButton::clicked, this, &StressLabWindow::start);
    connect(m_stop, &QPushButton::clicked, this, &StressLabWindow::stop);
    connect(m_timeline, &QPushButton::clicked, this, [this] { Q_EMIT recordingWanted(m_recording); });
    connect(m_view->faultButtons(), &FaultButtons::fireRequested, this, &StressLabWindow::fire);
    connect(m_view->faultButtons(), &FaultButtons::endRequested, this, [this](const QByteArray& name) {
        if (m_run)
            m_run->mainRun().endFault(name);
    });
}

void StressLabWindow::setConnection(const LabConnection& connection) { m_setup->setConnection(connection); }

void StressLabWindow::setLike(const LikePlan& plan)
{
    if (m_run || m_compare->isRunning())
        return m_message->showMessage(Tone::Warning, tr("Stop the current run before you test another lock."));

    StressConfig config = plan.load;
    config.timeout = m_setup->config().timeout;
    config.runsChecks = !plan.isRunnable;
    m_like.reset();
    m_setup->setConfig(config);

    m_like = std::make_unique<const LikePlan>(plan);
    m_tabs->setCurrentIndex(0);
    updateState();
    showLikePlan();
}

void StressLabWindow::showLikePlan()
{
    const QString lines = likePlanLines(*m_like).join(u'\n');
    if (m_like->isRunnable)
        m_message->showMessage(Tone::Info, tr("The form has the lock's timings. Click Start to test them."), lines);
    else
        m_message->showMessage(Tone::Warning, tr("Enter the lock's TTL and hold time, and click Start."), lines);
}

void StressLabWindow::followSetup()
{
    if (m_like && !m_like->describes(m_setup->config())) {
        m_like.reset();
        m_setup->setRunsChecks(true); // only the plan had turned them off
    }
    updateState();
}

void StressLabWindow::copyCommand()
{
    const QString command = m_setup->commandLine();
    copyText(command);
    m_message->showMessage(Tone::Positive, tr("The command was copied."), Presentation::isOn() ? QString() : command);
}

void StressLabWindow::updateState()
{
    const Status usable = m_setup->check();
    if (usable)
        m_message->clear();
    else if (usable.error().kind == ErrorKind::Usage)
        m_message->showMessage(Tone::Warning, sentence(usable.error().detail));
    else
        m_message->showMessage(
            Tone::Warning, sentence(errorMessage(usable.error())), sentence(errorHint(usable.error())));
    const bool isComparing = m_compare->isRunning();
    m_compare->setBusy(m_run != nullptr || !usable);
    m_start->setEnabled(!m_run && !isComparing && usable);
    m_copy->setEnabled(usable.has_value());
    m_stop->setEnabled(m_run != nullptr);
    m_progress->setVisible(m_run != nullptr);
    m_export->setEnabled(!m_run && m_report);
    m_timeline->setVisible(!m_recording.isEmpty());
    m_setup->setEnabled(!m_run && !isComparing);
    m_setup->serverChoice()->setEnabled(!m_run && !isComparing);
}

void StressLabWindow::start()
{
    if (m_run || m_compare->isRunning())
        return;
    m_config = m_setup->config();
    m_config.recordingFile = nextRecording();
    const LikePlan* const like = m_like && m_like->describes(m_config) ? m_like.get() : nullptr;
    Result<std::unique_ptr<StressTrial>> run = StressTrial::create(m_config, like);
    if (!m_setup->check() || !run)
        return updateState();
    m_settings.setValue(Setting::StressLab, m_setup->saved());
    m_report.reset();
    m_recording.clear();
    m_run = std::move(*run);
    connect(&m_run->mainRun(), &StressRun::progressed, this, &StressLabWindow::pull);
    connect(m_run.get(), &StressTrial::finished, this, &StressLabWindow::onFinished);
    m_tabs->setCurrentIndex(m_tabs->count() - 2); // Run
    m_view->begin(m_config);
    m_progress->setRange(0, 0);
    updateState();
    m_run->start();
}

/// Whoever still looks at the last one must not see another instead.
QString StressLabWindow::nextRecording()
{
    constexpr int mostKept = 3;
    const auto file = [this](int run) { return m_recordings.filePath(QStringLiteral("run-%1.lockrec").arg(run)); };
    QFile::remove(file(++m_runs - mostKept));
    return file(m_runs);
}

void StressLabWindow::stop()
{
    if (m_run)
        m_run->stop();
}

void StressLabWindow::pull()
{
    const std::shared_ptr<const StressProgress> progress = m_run ? m_run->mainRun().progress() : nullptr;
    if (!progress)
        return;
    showProgress(*progress);
    m_view->show(*progress);
}

void StressLabWindow::showProgress(const StressProgress& progress)
{
    const bool isMeasured = progress.stage == StressProgress::Stage::Running && progress.elapsed > 0;
    m_progress->setRange(0, isMeasured ? progressSteps : 0);
    if (!isMeasured)
        return;
    const double bySections
        = m_config.sections > 0 ? double(progress.counters.sections) / double(m_config.sections) : 0;
    const double byTime = double(progress.elapsed) / (double(m_config.duration.count()) * 1e6);
    m_progress->setValue(int(std::min(1.0, std::max(bySections, byTime)) * progressSteps));
}

void StressLabWindow::onFinished()
{
    pull();
    const auto result = m_run->result();
    m_run.release()->deleteLater(); // this may be its own signal
    m_progress->setRange(0, progressSteps);
    m_progress->setValue(result ? progressSteps : 0);
    if (result) {
        m_report = *result;
        if (QFileInfo::exists(m_config.recordingFile))
            m_recording = m_config.recordingFile;
        m_view->show(*m_report);
        m_compare->addRun(*m_report);
    } else {
        m_view->showError(result.error());
    }
    updateState();
    Q_EMIT runEnded();
}

void StressLabWindow::fire(const FaultSpec& fault)
{
    if (!m_run)
        return;
    if (const Status fired = m_run->mainRun().fireFault(fault); !fired)
        m_message->showMessage(Tone::Warning, fired.error().detail);
}

void StressLabWindow::chooseExport(const QString& suffix)
{
    const QString filter = suffix == u"html" ? tr("HTML (*.html)")
        : suffix == u"xml"                   ? tr("JUnit XML (*.xml)")
                                             : tr("JSON (*.json)");
    openSaveDialog(this, { tr("Export the report"), filter, suffix, QStringLiteral("stress-report.") + suffix },
        [this](const QString& file) { exportTo(file); });
}

void StressLabWindow::exportTo(const QString& file)
{
    if (!m_report)
        return;
    const QByteArray bytes = file.endsWith(u".html") ? stressReportToHtml(*m_report)
        : file.endsWith(u".xml")                     ? stressReportToJUnit(*m_report, {})
                                                     : QByteArray(stressReportToJson(*m_report, true) + '\n');
    if (const Status saved = saveFile(file, bytes); saved)
        m_message->showMessage(Tone::Positive, tr("The report was exported."), file);
    else
        m_message->showError(saved.error());
}

void StressLabWindow::closeEvent(QCloseEvent* event)
{
    stop(); // nobody would see the load
    m_compare->stop();
    QWidget::closeEvent(event);
}

void StressLabWindow::keyPressEvent(QKeyEvent* event)
{
    const bool isControl = event->modifiers().testFlag(Qt::ControlModifier);
    if (isControl && (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)) {
        if (m_compare->isVisibleTo(this))
            m_compare->startButton()->click();
        else if (m_start->isEnabled())
            start();
    } else if (isControl && event->key() == Qt::Key_Period) {
        stop();
        m_compare->stop();
    } else if (event->key() == Qt::Key_Escape && !m_run && !m_compare->isRunning()) {
        close();
    } else {
        QWidget::keyPressEvent(event);
    }
}

} // namespace lockscope
