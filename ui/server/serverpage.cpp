// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/serverpage.h"

#include "base/durationtext.h"
#include "common/figure.h"
#include "common/livetext.h"
#include "common/locktext.h"
#include "common/style/icons.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/viewsetup.h"
#include "doctor/doctorpage.h"
#include "server/rateplot.h"
#include "server/serverfactstext.h"

#include <QComboBox>
#include <QDateTime>
#include <QFormLayout>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLocale>
#include <QProgressBar>
#include <QScrollArea>
#include <QSplitter>
#include <QStackedWidget>
#include <QToolButton>

#include <ranges>

namespace lockscope {

namespace {

constexpr int ticksPerReport = 2;
constexpr std::array spans { 1, 5, 15 }; // minutes
constexpr int narrowServerPage = 860; // the facts go below the checks

qint64 nowMs() { return QDateTime::currentMSecsSinceEpoch(); }

QLabel* makeValue(const QString& name)
{
    QLabel* label = textLabel(unknownFigure());
    label->setAccessibleName(name);
    return label;
}

} // namespace

ServerPage::ServerPage(const Session& session, RateHistory& history, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_history(history)
    , m_message(new MessageStrip(this))
{
    setObjectName(QStringLiteral("serverPage"));
    setWindowTitle(tr("Server"));
    // One scroll area holds the facts and the counters, so that the page itself never needs to scroll.
    auto* body = new QWidget;
    addParts(
        paddedLayout<QVBoxLayout>(body, { widePaneMargin, tightMargin, widePaneMargin, paneMargin }, controlSpacing),
        { buildSection(tr("Server"), Address, Latency), buildLibraries(), buildCounters(), buildRates(),
            boxStretch(1) });
    auto* area = new QScrollArea(this);
    setUpScrolling(area, tr("Server details"));
    area->setWidget(body);
    m_halves = new QSplitter(this);
    m_halves->setChildrenCollapsible(false);
    m_checks = new DoctorPage(session, this);
    m_halves->addWidget(m_checks);
    m_halves->addWidget(area);
    m_message->setDismissible(true);
    addParts(flushLayout<QVBoxLayout>(this, 0), { m_message, { m_halves, 1 } });
    connect(&m_timer, &QTimer::timeout, this, &ServerPage::tick);
    connect(&session, &Session::deploymentChanged, this, &ServerPage::beginAnew);
    connect(&session, &Session::statusChanged, this, [this] {
        if (isVisible())
            refresh();
    });
    refresh();
}

QWidget* ServerPage::buildRates()
{
    auto* header = new QWidget;
    m_pausedNote = new QLabel(header);
    m_pausedNote->setForegroundRole(QPalette::PlaceholderText);
    m_span = new QComboBox(header);
    m_span->setAccessibleName(tr("Time range of the plots"));
    for (const int minutes : spans)
        m_span->addItem(tr("Last %n minutes", nullptr, minutes), minutes);
    m_span->setCurrentIndex(1);
    m_pause = new QToolButton(header);
    m_pause->setText(tr("Pause"));
    m_pause->setIcon(themedIcon(QStringLiteral("pause")));
    m_pause->setCheckable(true);
    m_pause->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_pause->setToolTip(tr("Pause the plots without stopping data collection (Space)"));
    addParts(flushLayout<QHBoxLayout>(header), { m_span, m_pause, { m_pausedNote, 1 } });
    connect(m_span, &QComboBox::currentIndexChanged, this, &ServerPage::draw);
    connect(m_pause, &QToolButton::toggled, this, &ServerPage::setPaused);

    auto* rates = new QWidget;
    addParts(flushLayout<QVBoxLayout>(rates, controlSpacing), { header, buildPlots() });
    auto* fold = new QToolButton;
    fold->setObjectName(QStringLiteral("serverRates"));
    return foldSection(fold, tr("Rates"), rates);
}

QWidget* ServerPage::buildCounters()
{
    auto* facts = new QWidget;
    auto* layout = flushLayout<QVBoxLayout>(facts, 2);
    layout->addWidget(buildSection(tr("Completeness"), Locks, ClientList));
    m_progress = new QProgressBar;
    m_progress->setTextVisible(false);
    m_progress->setMaximumHeight(8);
    m_progress->setAccessibleName(tr("Scan progress"));
    addParts(layout, { m_progress, buildSection(tr("Lockscope load"), Load, Events) });

    auto* fold = new QToolButton;
    fold->setObjectName(QStringLiteral("serverCounters"));
    return foldSection(fold, tr("Scans and load"), facts);
}

QWidget* ServerPage::buildSection(const QString& title, Row first, Row last)
{
    const std::array<QString, rowCount> titles { tr("Address:"), tr("Version:"), tr("Role:"), tr("Memory policy:"),
        tr("Memory:"), tr("Clients:"), tr("Round trip:"), tr("Lock list:"), tr("Progress:"), tr("Scan:"), tr("Gap:"),
        tr("Change detection:"), tr("Connections:"), tr("Current:"), tr("Budget:"), tr("To verify:"), tr("Events:") };
    auto* section = new QWidget;
    auto* form = new QFormLayout(section);
    form->setContentsMargins(0, 0, 0, 0);
    form->setVerticalSpacing(4);
    form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    form->addRow(headingLabel(title));
    for (int row = first; row <= last; ++row) {
        m_values[size_t(row)] = makeValue(titles[size_t(row)]);
        form->addRow(mutedLabel(titles[size_t(row)]), m_values[size_t(row)]);
    }
    return section;
}

QWidget* ServerPage::buildLibraries()
{
    m_libraries = makeValue(tr("Lock libraries that have used this server"));
    auto* section = new QWidget;
    auto* layout = flushLayout<QVBoxLayout>(section, 2);
    auto* heading = headingLabel(tr("Lock libraries seen"));
    heading->setToolTip(tr("Libraries are detected from the scripts that the server has cached since it started "
                           "(SCRIPT EXISTS). Library versions cannot be determined this way."));
    addParts(layout, { heading, m_libraries });
    return section;
}

QWidget* ServerPage::buildPlots()
{
    const std::array<QString, rateCount> titles { tr("Lock events"), tr("Commands sent"), tr("Bytes sent and received"),
        tr("Round trip") };
    const std::array<QString, rateCount> tips { tr("Notifications per second for watched keys"),
        tr("Commands sent by Lockscope per second"), tr("Bytes sent and received by Lockscope per second"),
        tr("Time from sending a command to receiving its reply") };
    auto* grid = new QWidget;
    auto* layout = new QGridLayout(grid);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(10);
    for (int i = 0; i < rateCount; ++i) {
        m_plots[size_t(i)] = new RatePlot(Rate(i), titles[size_t(i)], tips[size_t(i)]);
        layout->addWidget(m_plots[size_t(i)], i, 0);
    }
    auto* empty = new QLabel(tr("No metrics yet. Metrics appear one second after Lockscope connects."));
    makePlaceholder(empty);
    m_plotPages = new QStackedWidget;
    m_plotPages->addWidget(empty);
    m_plotPages->addWidget(grid);
    return m_plotPages;
}

void ServerPage::beginAnew()
{
    m_report.reset();
    m_asking = false;
    m_message->clear();
    setPaused(false);
    refresh();
}

void ServerPage::focusChecks() { m_checks->setFocus(); }

void ServerPage::setPaused(bool paused)
{
    if (paused == isPaused())
        return;
    m_pausedAtMs = paused ? std::optional(nowMs()) : std::nullopt;
    m_pause->setChecked(paused);
    m_pause->setText(paused ? tr("Resume") : tr("Pause"));
    m_pause->setIcon(themedIcon(paused ? QStringLiteral("resume") : QStringLiteral("pause")));
    m_pausedNote->setText(paused ? tr("paused at %1").arg(wallTimeText(*m_pausedAtMs)) : QString());
    draw();
}

void ServerPage::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    m_timer.start(std::chrono::seconds(1));
    m_ticks = 0;
    refresh();
    askServer();
    draw();
}

void ServerPage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    const Qt::Orientation orientation = width() < narrowServerPage ? Qt::Vertical : Qt::Horizontal;
    if (orientation == m_halves->orientation() && event->oldSize().isValid())
        return;
    m_halves->setOrientation(orientation);
    m_halves->setSizes({ 12'000, 7'000 }); // the splitter scales them
}

void ServerPage::hideEvent(QHideEvent* event)
{
    QWidget::hideEvent(event);
    m_timer.stop();
}

void ServerPage::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Space)
        setPaused(!isPaused());
    else if (event->key() == Qt::Key_Escape)
        close(); // returns to the Locks page
    else
        QWidget::keyPressEvent(event);
}

void ServerPage::tick()
{
    if (++m_ticks % ticksPerReport == 0)
        askServer();
    // A server where nothing happens sends no new status: its rates are known all the same.
    m_history.note(m_session.status(), nowMs());
    refresh();
    if (!isPaused())
        draw();
}

void ServerPage::askServer()
{
    if (!m_session.deployment() || m_asking || m_session.status().link != LinkState::Ready)
        return;
    m_asking = true;
    onFinished(m_session.deployment()->inspectServer(), this,
        [this, asked = m_session.deployment()](const Result<ServerFacts>& report) {
            if (asked != m_session.deployment())
                return;
            m_asking = false;
            if (!report) {
                m_message->showError(report.error());
                return;
            }
            m_message->clear();
            m_report = *report;
            m_history.noteRoundTrip(std::chrono::duration<double, std::milli>(report->roundTrip).count());
            refresh();
        });
}

void ServerPage::refresh()
{
    const WatchStatus& status = m_session.status();
    const SteadyTime now = SystemClock::instance().now();
    const QLocale locale;
    const auto nodes = status.nodes | std::views::transform(&NodeStatus::name) | std::ranges::to<QStringList>();
    const QString address = nodes.isEmpty() ? unknownFigure() : nodes.join(QStringLiteral(", "));
    set(Address, tr("%1, db %2").arg(address, QString::number(status.database)));
    set(Name, serverNameText(status, m_report));
    set(Role, serverRoleText(status, m_report));
    set(Policy, m_report ? memoryPolicyText(*m_report) : unknownFigure());
    set(Memory, m_report ? memoryText(*m_report) : unknownFigure());
    set(Clients, m_report ? clientsText(*m_report) : unknownFigure());
    set(Latency,
        m_report ? tr("%1 ms").arg(
            locale.toString(std::chrono::duration<double, std::milli>(m_report->roundTrip).count(), 'f', 2))
                 : unknownFigure());
    set(Locks, pictureText(status, now));
    set(Pass, passText(status));
    set(Scan, scanSourceText(status));
    set(Gap, gapText(status));
    set(Listening, listeningText(status));
    set(ClientList, clientEvidenceText(status.clientEvidence));
    set(Load,
        tr("%1 commands/s, %2/s")
            .arg(locale.toString(status.commandsPerSecond, 'f', status.commandsPerSecond < 10 ? 1 : 0),
                locale.formattedDataSize(qint64(status.bytesPerSecond), 1, QLocale::DataSizeSIFormat)));
    set(Budget, budgetText(status));
    set(Backlog, locale.toString(qulonglong(status.verifyBacklog)));
    set(Events, tr("%1 since startup").arg(locale.toString(qulonglong(status.eventsTotal))));
    const Completeness& whole = status.completeness;
    m_progress->setVisible(whole.passRunning && whole.keysExpected > 0);
    m_progress->setRange(0, 1000);
    if (whole.keysExpected > 0)
        m_progress->setValue(int(qMin(1.0, double(whole.keysScanned) / double(whole.keysExpected)) * 1000));
    const QStringList libraries = fingerprintLines(status);
    setLiveText(m_libraries,
        status.fingerprintsRefused ? tr("The server does not permit SCRIPT EXISTS.")
            : libraries.isEmpty()  ? tr("No known lock scripts were cached when Lockscope connected.")
                                   : libraries.join(QLatin1Char('\n')));
}

qint64 ServerPage::spanMs() const { return m_span->currentData().toLongLong() * 60'000; }

void ServerPage::draw()
{
    m_plotPages->setCurrentIndex(m_history.samples().size() < 2 ? 0 : 1);
    if (!isVisible() || m_plotPages->currentIndex() == 0)
        return;
    ++m_draws;
    const qint64 end = m_pausedAtMs.value_or(nowMs());
    for (RatePlot* plot : m_plots)
        plot->draw(m_history, spanMs(), end);
}

void ServerPage::set(Row row, const QString& text) { setLiveText(m_values[row], text); }

} // namespace lockscope
