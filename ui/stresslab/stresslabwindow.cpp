// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/stresslabwindow.h"

#include "base/files/savefile.h"
#include "base/text/bytetext.h"
#include "common/clipboard.h"
#include "common/presentation.h"
#include "common/settings.h"
#include "common/style/buttonroles.h"
#include "common/style/icons.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaindialog.h"
#include "common/widgets/savedialog.h"
#include "common/widgets/separatorline.h"
#include "common/widgets/viewsetup.h"
#include "errors/errortext.h"
#include "lab/like/stressliketext.h"
#include "lab/report/stresshtml.h"
#include "lab/report/stressjson.h"
#include "lab/report/stressjunit.h"
#include "lab/report/stressprogramtext.h"
#include "lab/stressprogramtest.h"
#include "lab/stresstrial.h"
#include "stresslab/comparepage.h"
#include "stresslab/faultbuttons.h"
#include "stresslab/labsetupparts.h"
#include "stresslab/lockfield.h"
#include "stresslab/programdetails.h"
#include "stresslab/programform.h"
#include "stresslab/runview.h"

#include <QComboBox>
#include <QFileInfo>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QMessageBox>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollArea>
#include <QStackedWidget>

#include <algorithm>
#include <tuple>

namespace lockscope {

namespace {

constexpr int narrowestTwoColumnSetup = 900;
constexpr int widestLabColumn = 1080;
constexpr int progressSteps = 1000;
constexpr QMargins labPageMargins { widePaneMargin, paneMargin, widePaneMargin, paneMargin };

/// `hold: …` as a sentence.
QString sentence(QString text)
{
    text = capitalized(text);
    return text.isEmpty() || text.endsWith(QLatin1Char('.')) ? text : QString(text + QLatin1Char('.'));
}

/// Lines that span a wide screen are hard to read.
QWidget* centeredLabColumn(QWidget* column, const QMargins& margins)
{
    column->setMaximumWidth(widestLabColumn);
    auto* page = new QWidget;
    addParts(paddedLayout<QHBoxLayout>(page, margins, 0), { boxStretch(), { column, 1 }, boxStretch() });
    return page;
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
    , m_pages(new QStackedWidget(this))
    , m_message(new MessageStrip(this))
    , m_start(new QPushButton(tr("&Start"), this))
    , m_stop(new QPushButton(tr("Stop"), this))
    , m_copy(new QPushButton(tr("Cop&y as command"), this))
    , m_export(new QPushButton(tr("&Export"), this))
    , m_back(new QPushButton(themedIcon(QStringLiteral("back")), tr("New test"), this))
    , m_again(new QPushButton(tr("Run again"), this))
    , m_showResult(new QPushButton(tr("Last result"), this))
    , m_showComparison(new QPushButton(tr("Co&mpare"), this))
    , m_timeline(new QPushButton(tr("&Open the history"), this))
    , m_progress(new QProgressBar(this))
{
    setObjectName(QStringLiteral("stressLab"));
    setWindowTitle(tr("Stress lab"));
    m_pages->addWidget(buildQuestion());
    QWidget* result = makeScrollable(centeredLabColumn(m_view, labPageMargins));
    result->setAccessibleName(tr("Test result"));
    result->setFocusPolicy(Qt::StrongFocus); // its cards take no focus, but must scroll by keyboard
    m_pages->addWidget(result);
    m_compare->setContentsMargins(labPageMargins);
    m_pages->addWidget(makeScrollable(m_compare));
    m_message->setClosable(true);
    addParts(flushLayout<QVBoxLayout>(this, 0), { buildControls(), m_message, { m_pages, 1 } });
    wire();
    m_setup->restore(m_settings.bytes(Setting::StressLab));
    updateState();
}

StressLabWindow::~StressLabWindow()
{
    m_run.reset();
    m_programTest.reset();
    if (m_like) // its scaled timings are not the user's settings
        m_setup->setSubject(LabSubject::Program);
    m_settings.setValue(Setting::StressLab, m_setup->saved());
}

QWidget* StressLabWindow::buildQuestion()
{
    QFormLayout* server = labparts::form();
    labparts::addRow(server, tr("Server:"), { m_setup->serverChoice() });
    m_serverRow = new QWidget;
    m_serverRow->setLayout(server);
    m_start->setDefault(true);
    markPrimary(m_start);
    auto* buttons = addParts(new QHBoxLayout, { m_start, m_copy, boxStretch(), m_showResult, m_showComparison });

    auto* column = new QWidget;
    addParts(flushLayout<QVBoxLayout>(column, 12),
        { m_setup, m_serverRow, m_setup->serverNote(), buttons, m_setup->options(), boxStretch(1) });

    auto* area = new QScrollArea;
    setUpScrolling(area, tr("Run settings"));
    area->setWidget(centeredLabColumn(column, labPageMargins));
    return area;
}

void StressLabWindow::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    m_setup->setTwoColumns(width() >= narrowestTwoColumnSetup);
}

void StressLabWindow::showPage(Page page)
{
    m_pages->setCurrentIndex(int(page));
    updateState();
}

QWidget* StressLabWindow::buildControls()
{
    auto* box = new QWidget(this);
    m_progress->setRange(0, progressSteps);
    m_progress->setTextVisible(false);
    m_progress->setMaximumHeight(8);
    m_progress->setMaximumWidth(240);
    m_progress->setAccessibleName(tr("Progress of the run"));
    m_start->setToolTip(tr("Start the run (Ctrl+Enter)"));
    m_stop->setToolTip(tr("Stop the load, undo all faults, and remove the keys (Ctrl+.)"));
    auto* menu = new QMenu(m_export);
    menu->addAction(tr("Readable report (&HTML)…"), this, [this] { chooseExport(QStringLiteral("html")); });
    menu->addAction(tr("Full data (&JSON)…"), this, [this] { chooseExport(QStringLiteral("json")); });
    menu->addAction(tr("Test results (J&Unit XML)…"), this, [this] { chooseExport(QStringLiteral("xml")); });
    m_copy->setToolTip(tr("Copy the lockscope-cli command that runs these settings"));
    m_export->setMenu(menu);

    m_back->setFlat(true);
    markPrimary(m_again);

    auto* buttons = addParts(
        new QHBoxLayout, { m_back, boxStretch(1), { m_progress, 1 }, m_stop, m_timeline, m_export, m_again });
    buttons->setContentsMargins(controlSpacing, controlSpacing, paneMargin, controlSpacing);
    buttons->setSpacing(controlSpacing);
    addParts(flushLayout<QVBoxLayout>(box, 0), { buttons, separatorLine(box) });
    return box;
}

void StressLabWindow::wire()
{
    connect(m_setup, &LabSetup::changed, this, &StressLabWindow::followSetup);
    connect(m_setup, &LabSetup::submitted, this, &StressLabWindow::start);
    connect(m_view->programDetails(), &ProgramDetails::triggerWanted, this, [this] {
        m_setup->setSubject(LabSubject::Program);
        showPage(Page::Question);
        m_setup->programForm()->focusTrigger();
    });
    connect(m_view->programDetails(), &ProgramDetails::workPicked, this, [this](const QString& pattern) {
        m_setup->setSubject(LabSubject::Program);
        m_setup->programForm()->setWork(pattern);
        start();
    });
    connect(m_copy, &QPushButton::clicked, this, &StressLabWindow::copyCommand);
    connect(m_compare, &ComparePage::runningChanged, this, &StressLabWindow::updateState);
    connect(m_start, &QPushButton::clicked, this, &StressLabWindow::start);
    connect(m_again, &QPushButton::clicked, this, &StressLabWindow::start);
    connect(m_back, &QPushButton::clicked, this, [this] { showPage(Page::Question); });
    connect(m_showResult, &QPushButton::clicked, this, [this] { showPage(Page::Result); });
    connect(m_showComparison, &QPushButton::clicked, this, [this] { showPage(Page::Comparison); });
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
    if (isRunning() || m_compare->isRunning())
        return m_message->showMessage(Tone::Warning, tr("Stop the current run before you test another lock."));

    StressConfig config = plan.load;
    config.timeout = m_setup->config().timeout;
    config.runsChecks = !plan.isRunnable;
    m_like.reset();
    m_setup->setConfig(config);
    m_setup->setSubject(LabSubject::LiveLock);
    m_setup->setLiveLock(displayText(plan.timings.name));
    m_setup->setOptionsShown(!plan.isRunnable);

    m_like = std::make_unique<const LikePlan>(plan);
    showPage(Page::Question);
    showLikePlan();
}

void StressLabWindow::showLikePlan()
{
    const QString lines = likeSummary(*m_like);
    if (m_like->isRunnable)
        m_message->showMessage(Tone::Info, tr("The form has the lock's timings. Click Start to test them."), lines);
    else
        m_message->showMessage(Tone::Warning, tr("Enter the lock's TTL and hold time, and click Start."), lines);
}

void StressLabWindow::followSetup()
{
    const bool isAboutOtherLock = m_like
        && (m_setup->subject() != LabSubject::LiveLock || m_setup->liveLock() != displayText(m_like->timings.name));
    if (isAboutOtherLock) { // the plan's scaled timings must not stay hidden in the form
        m_like.reset();
        StressConfig usual;
        usual.timeout = m_setup->config().timeout;
        m_setup->setConfig(usual);
    } else if (m_like && !m_like->describes(m_setup->config())) {
        m_like.reset();
        m_setup->setRunsChecks(true); // only the plan had turned them off
        m_setup->setSubject(LabSubject::Strategy);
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
    if (usable || m_setup->isBlank())
        m_message->clear();
    else if (usable.error().kind == ErrorKind::Usage)
        m_message->showMessage(Tone::Warning, sentence(usable.error().detail));
    else
        m_message->showMessage(
            Tone::Warning, sentence(errorMessage(usable.error())), sentence(errorHint(usable.error())));

    const bool isBusy = isRunning() || m_compare->isRunning();
    const bool isReady = usable && !m_setup->isBlank();
    m_compare->setBusy(isRunning() || !usable);
    m_start->setEnabled(!isBusy && isReady);
    m_again->setEnabled(!isBusy && isReady);
    m_copy->setEnabled(isReady && (m_like || m_setup->subject() != LabSubject::LiveLock));
    if (window()->focusWidget() == m_stop && !isRunning())
        m_pages->currentWidget()->setFocus();
    m_stop->setEnabled(isRunning());
    m_export->setEnabled(m_report || m_programReport);
    m_back->setEnabled(!isBusy);
    m_setup->setEnabled(!isBusy);
    m_serverRow->setEnabled(!isBusy);

    const auto page = Page(m_pages->currentIndex());
    m_back->parentWidget()->setVisible(page != Page::Question);
    m_stop->setVisible(isRunning());
    m_progress->setVisible(isRunning());
    m_again->setVisible(page == Page::Result && !isRunning());
    m_export->setVisible(page == Page::Result);
    m_timeline->setVisible(page == Page::Result && !m_recording.isEmpty());
    m_showResult->setVisible(m_report || m_programReport);
    m_showComparison->setVisible(m_setup->usesServerChoice());
    m_serverRow->setVisible(m_setup->usesServerChoice());
}

void StressLabWindow::start()
{
    const bool isConfirming = std::ranges::any_of(findChildren<QMessageBox*>(), &QWidget::isVisible);
    if (!m_start->isEnabled() || isConfirming)
        return;
    if (m_setup->subject() == LabSubject::Program)
        return confirmProgram();

    const auto lacksPlan
        = [this] { return m_setup->subject() == LabSubject::LiveLock && !(m_like && m_like->isRunnable); };
    if (lacksPlan())
        Q_EMIT likeWanted(m_like ? m_like->timings.name : m_setup->lockField()->name());
    if (!lacksPlan())
        startLoad();
}

void StressLabWindow::confirmProgram()
{
    const ProgramConfig config = m_setup->program();
    const auto effectsOf
        = [](const ProgramConfig& of) { return std::tie(of.command, of.folder, of.trigger, of.redisPort); };
    if (effectsOf(config) == effectsOf(m_confirmedProgram))
        return startProgram(config);

    auto* box = deletedOnClose(new QMessageBox(
        QMessageBox::Warning, tr("Test a program"), programWarningText(config), QMessageBox::Cancel, this));
    const QPushButton* const run = box->addButton(tr("Run the program"), QMessageBox::AcceptRole);
    box->setDefaultButton(QMessageBox::Cancel);
    connect(run, &QPushButton::clicked, this, [this, config] { startProgram(config); });
    box->open();
}

void StressLabWindow::startProgram(const ProgramConfig& config)
{
    Result<std::unique_ptr<ProgramTest>> test = ProgramTest::start(config);
    if (!test)
        return m_message->showError(test.error());
    m_confirmedProgram = config;
    m_programTest = std::move(*test);

    connect(
        m_programTest.get(), &ProgramTest::progressed, this, [this] { m_view->show(m_programTest->report(), false); });
    connect(m_programTest.get(), &ProgramTest::finished, this, [this] {
        m_programReport = m_programTest->report();
        m_programTest->setParent(this);
        m_programTest.release()->deleteLater(); // this is its own signal
        m_view->show(*m_programReport, true);
        m_setup->programForm()->offerLines(*m_programReport);
        updateState();
        Q_EMIT runEnded();
    });
    m_view->beginProgram(config);
    beginRun();
}

void StressLabWindow::beginRun()
{
    m_report.reset();
    m_programReport.reset();
    m_recording.clear();
    m_progress->setRange(0, 0);
    showPage(Page::Result);
    m_stop->setFocus();
}

void StressLabWindow::startLoad()
{
    m_config = m_setup->config();
    m_config.recordingFile = nextRecording();
    const LikePlan* const like = m_like && m_like->describes(m_config) ? m_like.get() : nullptr;
    Result<std::unique_ptr<StressTrial>> run = StressTrial::create(m_config, like);
    if (!m_setup->check() || !run)
        return updateState();
    m_settings.setValue(Setting::StressLab, m_setup->saved());
    m_run = std::move(*run);
    connect(&m_run->mainRun(), &StressRun::progressed, this, &StressLabWindow::pull);
    connect(m_run.get(), &StressTrial::finished, this, &StressLabWindow::onFinished);
    m_view->begin(m_config, like);
    beginRun();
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
    if (m_programTest)
        m_programTest->stop();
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

QByteArray StressLabWindow::exported(const QString& file) const
{
    if (file.endsWith(u".html"))
        return m_report ? stressReportToHtml(*m_report) : programReportToHtml(*m_programReport);
    if (file.endsWith(u".xml"))
        return m_report ? stressReportToJUnit(*m_report, {}) : programReportToJUnit(*m_programReport, {});
    return (m_report ? stressReportToJson(*m_report, true) : programReportToJson(*m_programReport)) + '\n';
}

void StressLabWindow::exportTo(const QString& file)
{
    if (!m_report && !m_programReport)
        return;
    if (const Status saved = saveFile(file, exported(file)); saved)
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
    } else if (event->key() == Qt::Key_Escape && !isRunning() && !m_compare->isRunning()) {
        close();
    } else {
        QWidget::keyPressEvent(event);
    }
}

} // namespace lockscope
