// SPDX-License-Identifier: GPL-3.0-or-later
#include "doctor/doctorpage.h"

#include "base/files/savefile.h"
#include "common/clipboard.h"
#include "common/locktext.h"
#include "common/selectedperiod.h"
#include "common/style/icons.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/savedialog.h"
#include "common/widgets/viewsetup.h"
#include "common/widgets/wraplayout.h"
#include "doctor/capabilitycard.h"
#include "doctor/findingcard.h"
#include "reports/doctorjson.h"
#include "reports/doctorreporttext.h"

#include <QKeyEvent>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollArea>
#include <QStackedWidget>
#include <QToolButton>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int verdictIconSize = 22;

} // namespace

DoctorPage::DoctorPage(const Session& session, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_message(new MessageStrip(this))
    , m_progress(new QProgressBar(this))
    , m_pages(new QStackedWidget(this))
    , m_area(new QScrollArea(this))
{
    setObjectName(QStringLiteral("doctorPage"));
    setUpScrolling(m_area, tr("Findings"));
    m_area->setFocusPolicy(Qt::NoFocus);
    m_pages->addWidget(buildEmpty());
    m_pages->addWidget(m_area);
    m_progress->setTextVisible(false);
    m_progress->setMaximumHeight(6);
    m_progress->setAccessibleName(tr("Progress of the checks"));
    m_message->setClosable(true);
    addParts(flushLayout<QVBoxLayout>(this, 0), { buildHeader(), m_message, m_progress, { m_pages, 1 } });
    connect(&session, &Session::deploymentChanged, this, &DoctorPage::beginAnew);
    connect(&session, &Session::statusChanged, this, &DoctorPage::followLink);
    beginAnew();
    followLink();
}

QWidget* DoctorPage::buildHeader()
{
    auto* header = new QWidget(this);
    m_verdictIcon = new QLabel(header);
    m_verdictIcon->setFixedSize(verdictIconSize, verdictIconSize);
    m_headline = textLabel({}, header);
    m_headline->setObjectName(QStringLiteral("doctorHeadline"));
    makeBold(m_headline);
    scaleFont(m_headline, 1.25);
    m_verdict = new QLabel(header);
    makeNote(m_verdict);
    m_verdict->setAccessibleName(tr("Result"));
    m_again = new QPushButton(tr("Check &again"), header);
    m_copy = new QPushButton(tr("&Copy as text"), header);
    m_export = new QPushButton(tr("&Export\u2026"), header);
    m_again->setToolTip(tr("Run the checks again (F5)"));
    connect(m_again, &QPushButton::clicked, this, [this] { m_running ? cancel() : examine(); });
    connect(m_copy, &QPushButton::clicked, this, [this] {
        copyText(doctorReportText(*m_report, m_session.deployment() ? m_session.deployment()->title() : QString()));
    });
    connect(m_export, &QPushButton::clicked, this, &DoctorPage::chooseFile);
    auto* top = spacedLayout<QHBoxLayout>(controlSpacing);
    addParts(top, { m_verdictIcon, { m_headline, 1 } });
    for (QPushButton* button : { m_copy, m_export, m_again })
        top->addWidget(button);

    m_filters = buildFilters();
    addParts(paddedLayout<QVBoxLayout>(header, { paneMargin, controlSpacing, paneMargin, controlSpacing }, 6),
        { top, m_verdict, m_filters });
    return header;
}

QWidget* DoctorPage::buildFilters()
{
    auto* filters = new QWidget(this);
    auto* layout = new WrapLayout(filters, { 6, 6 });
    for (int i = severityCount - 1; i >= 0; --i) {
        auto* toggle = new QToolButton(filters);
        toggle->setCheckable(true);
        toggle->setChecked(Severity(i) >= Severity::Unknown); // what needs no fix starts folded
        toggle->setAutoRaise(true);
        toggle->setIcon(themedIcon(severityIcon(Severity(i))));
        toggle->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        toggle->setToolTip(tr("Show or hide findings in this category: %1").arg(severityTitle(Severity(i))));
        connect(toggle, &QToolButton::toggled, this, &DoctorPage::applyFilters);
        m_toggles[size_t(i)] = toggle;
        layout->addWidget(toggle);
    }
    return filters;
}

QWidget* DoctorPage::buildEmpty()
{
    m_emptyText = new QLabel;
    makePlaceholder(m_emptyText);
    m_emptyText->setMargin(40);
    return m_emptyText;
}

void DoctorPage::beginAnew()
{
    const Deployment* deployment = m_session.deployment();
    m_servers.clear();
    m_isOutdated = false;
    m_report.reset();
    m_running = false;
    ++m_run;
    m_message->clear();
    if (deployment) {
        connect(deployment, &Deployment::examinationProgressed, this, [this](int done, int parts) {
            m_progress->setRange(0, parts);
            m_progress->setValue(done);
        });
    }
    showReport();
}

void DoctorPage::followLink()
{
    const WatchStatus& status = m_session.status();
    const bool isReady = status.link == LinkState::Ready;
    // The empty name stands for the deployment, whose nodes may not be known yet.
    QStringList servers(isReady ? 1 : 0);
    for (const NodeStatus& node : status.nodes) {
        if (isReady && node.isMember && node.isUp())
            servers += node.name;
    }
    const bool hasChanged = std::exchange(m_servers, servers) != servers;
    m_isOutdated = m_report && (m_isOutdated || hasChanged);
    m_hasChanged = m_hasChanged || hasChanged;
    if (hasChanged && isReady && isVisible() && !m_running)
        examine();
    else
        updateState();
}

void DoctorPage::examine()
{
    if (!m_session.deployment() || m_running)
        return;
    m_running = true;
    m_hasChanged = false;
    m_message->clear();
    m_progress->setRange(0, 0);
    onFinished(m_session.deployment()->examine({}), this, [this, run = ++m_run](const Result<DoctorReport>& report) {
        if (run == m_run)
            receive(report);
    });
    updateState();
}

void DoctorPage::cancel()
{
    if (!m_running)
        return;
    ++m_run;
    m_running = false;
    if (m_session.deployment())
        m_session.deployment()->cancelExamination();
    updateState();
}

void DoctorPage::receive(const Result<DoctorReport>& report)
{
    m_running = false;
    if (report) {
        m_report = *report;
        m_isOutdated = m_hasChanged;
        showReport();
        if (m_isOutdated && isVisible() && !m_servers.isEmpty())
            examine();
    } else {
        // What was found before stays, with its time.
        m_message->showError(report.error());
        updateState();
    }
}

void DoctorPage::showReport()
{
    m_cards.clear();
    m_sections.fill(nullptr);
    auto* content = new QWidget;
    auto* layout = paddedLayout<QVBoxLayout>(content, { paneMargin, 0, paneMargin, paneMargin }, 0);
    m_area->setWidget(content);
    if (m_report) {
        for (int severity = severityCount - 1; severity >= 0; --severity)
            addSection(Severity(severity));
        addCapabilities();
    }
    layout->addStretch(1);
    for (int i = 0; m_report && i < severityCount; ++i) {
        m_toggles[size_t(i)]->setText(tr("%1: %2").arg(severityTitle(Severity(i))).arg(m_report->counts()[size_t(i)]));
        m_toggles[size_t(i)]->setVisible(m_report->counts()[size_t(i)] > 0);
    }
    applyFilters();
    updateState();
}

void DoctorPage::addSection(Severity severity)
{
    auto* section = new QWidget;
    auto* layout = flushLayout<QVBoxLayout>(section, 0);
    bool any = false;
    for (const Finding& finding : std::as_const(m_report->findings)) {
        if (finding.severity != severity)
            continue;
        // Where there is one server only, it need not be said again and again.
        const bool isPlain = m_report->nodes.size() == 1 && finding.nodes.value(0) == m_report->nodes.first().node;
        m_cards.append(new FindingCard(finding, !isPlain, section));
        layout->addWidget(m_cards.last());
        any = true;
    }
    if (!any) {
        delete section;
        return;
    }
    m_sections[size_t(severity)] = section;
    m_area->widget()->layout()->addWidget(section);
}

void DoctorPage::addCapabilities()
{
    auto* cards = new QWidget;
    auto* layout = flushLayout<QVBoxLayout>(cards, controlSpacing);
    bool lacksPermission = false;
    for (const NodeCapabilities& node : std::as_const(m_report->nodes)) {
        layout->addWidget(new CapabilityCard(node));
        lacksPermission |= std::ranges::contains(node.capabilities, CapabilityState::Missing, &Capability::state);
    }

    auto* fold = new QToolButton;
    m_area->widget()->layout()->addWidget(foldSection(fold, tr("Permissions and affected features"), cards));
    fold->setChecked(lacksPermission);
}

void DoctorPage::setShown(Severity severity, bool shown) { m_toggles[size_t(severity)]->setChecked(shown); }

void DoctorPage::applyFilters()
{
    for (size_t i = 0; i < m_sections.size(); ++i) {
        if (m_sections[i])
            m_sections[i]->setVisible(m_toggles[i]->isChecked());
    }
}

void DoctorPage::updateState()
{
    const LinkState link = m_session.status().link;
    const bool isReady = m_session.deployment() && link == LinkState::Ready;
    const bool isAwaited = m_session.deployment() && (link == LinkState::Connecting || link == LinkState::Lost);
    m_again->setText(m_running ? tr("&Stop") : m_report ? tr("Check &again") : tr("Run chec&ks"));
    m_again->setEnabled(m_running || isReady);
    m_copy->setEnabled(m_report.has_value());
    m_export->setEnabled(m_report.has_value());
    m_progress->setVisible(m_running);
    m_pages->setCurrentIndex(m_report ? Findings : Empty);
    m_filters->setVisible(m_report.has_value());
    m_verdictIcon->setVisible(m_report.has_value());
    m_verdict->setVisible(m_report.has_value());
    m_emptyText->setText(m_running ? tr("Checking the server and its keys…")
            : isReady              ? tr("The checks have not run yet. They are read-only and take a few seconds.")
            : isAwaited ? tr("The server is not responding. The checks will run as soon as it is available again.")
                        : tr("Connect to a server to run the checks."));
    m_headline->setText(tr("Server checks"));
    if (!m_report)
        return;

    m_area->widget()->setEnabled(!m_isOutdated);
    const bool isUnknown = m_isOutdated || (!m_report->coverage.isComplete() && m_report->worst() < Severity::Unknown);
    const Severity worst = isUnknown ? Severity::Unknown : m_report->worst();
    const Tone tone = severityTone(worst);
    m_verdictIcon->setPixmap(
        tintedPixmap(severityIcon(worst), tone == Tone::Neutral ? currentColors().muted : currentColors().tone(tone),
            verdictIconSize, devicePixelRatioF()));
    m_headline->setText(headline(worst));
    const QString checkedAt = wallSecondText(m_report->takenAtMs);
    m_verdict->setText(m_isOutdated
            ? tr("Outdated: a server has been disconnected or replaced since the checks ran at %1.").arg(checkedAt)
            : tr("Checked at %1.").arg(checkedAt));
}

QString DoctorPage::headline(Severity worst) const
{
    if (m_isOutdated)
        return tr("The results are out of date");

    const auto counts = m_report->counts();
    const auto fixes = int(counts[size_t(Severity::Serious)] + counts[size_t(Severity::Warning)]);
    if (fixes > 0)
        return tr("%Ln things to fix", nullptr, fixes);
    return worst == Severity::Unknown ? tr("Some checks are incomplete") : tr("Nothing to fix");
}

void DoctorPage::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    if ((!m_report || m_isOutdated) && !m_running && m_session.status().link == LinkState::Ready)
        examine();
}

void DoctorPage::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange && m_verdictIcon)
        updateState();
}

void DoctorPage::keyPressEvent(QKeyEvent* event)
{
    switch (event->key()) {
    case Qt::Key_Escape:
        m_running ? cancel() : event->ignore();
        return;
    case Qt::Key_F5:
        examine();
        return;
    case Qt::Key_Down:
        return moveFocus(1);
    case Qt::Key_Up:
        return moveFocus(-1);
    default:
        QWidget::keyPressEvent(event);
    }
}

void DoctorPage::moveFocus(int step)
{
    QList<FindingCard*> shown;
    for (FindingCard* card : std::as_const(m_cards)) {
        if (card->isVisibleTo(this))
            shown.append(card);
    }
    if (shown.isEmpty())
        return;
    const qsizetype now = shown.indexOf(qobject_cast<FindingCard*>(focusWidget()));
    const qsizetype next = now < 0 ? 0 : qBound(qsizetype(0), now + step, shown.size() - 1);
    shown.at(next)->setFocus(Qt::TabFocusReason);
    m_area->ensureWidgetVisible(shown.at(next));
}

Status DoctorPage::saveTo(const QString& file) const
{
    if (!m_report)
        return fail(ErrorKind::Usage);
    const bool isJson = file.endsWith(QLatin1StringView(".json"));
    const QByteArray bytes = isJson
        ? doctorToJson(*m_report) + '\n'
        : doctorReportText(*m_report, m_session.deployment() ? m_session.deployment()->title() : QString()).toUtf8();
    return saveFile(file, bytes);
}

void DoctorPage::chooseFile()
{
    const SaveRequest request { tr("Save the findings"), tr("Text (*.txt);;JSON (*.json)"), QStringLiteral("txt"),
        QStringLiteral("lockscope-doctor.txt") };
    openSaveDialog(this, request, [this](const QString& file) {
        if (const Status saved = saveTo(file); !saved)
            m_message->showError(saved.error());
    });
}

} // namespace lockscope
