// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/traceconsent.h"

#include "base/text/bytetext.h"
#include "common/style/buttonroles.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/messagestrip.h"
#include "deployment/traceflow.h"
#include "reports/tracetext.h"

#include <QCheckBox>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QSpinBox>

namespace lockscope {

TraceConsent::TraceConsent(TraceFlow& flow, QWidget* parent)
    : QWidget(parent)
    , m_flow(flow)
    , m_load(new MessageStrip(this))
    , m_risks(new MessageStrip(this))
    , m_force(new QCheckBox(this))
    , m_duration(new QSpinBox(this))
    , m_start(new QPushButton(this))
    , m_cancel(new QPushButton(tr("Cancel"), this))
{
    m_force->setObjectName(QStringLiteral("forceTrace"));
    m_start->setObjectName(QStringLiteral("startTrace"));
    markPrimary(m_start);
    m_cancel->setObjectName(QStringLiteral("cancelTrace"));
    auto* layout = addParts(flushLayout<QVBoxLayout>(this), { m_load, m_risks, m_force });
    layout->addLayout(buildControls());
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);

    connect(m_duration, &QSpinBox::valueChanged, this,
        [this](int seconds) { m_flow.setDuration(std::chrono::seconds(seconds)); });
    connect(m_force, &QCheckBox::toggled, this, &TraceConsent::refresh);
    connect(m_start, &QPushButton::clicked, this, &TraceConsent::start);
    connect(m_cancel, &QPushButton::clicked, &flow, &TraceFlow::cancel);
    connect(&flow, &TraceFlow::changed, this, [this] {
        if (std::exchange(m_isStartPending, false) && !m_flow.offersForce() && m_flow.preflight().warnings.isEmpty())
            m_flow.start(false);
        refresh();
    });
    refresh();
}

QLayout* TraceConsent::buildControls()
{
    m_duration->setRange(1, int(longestTraceDuration.count() / 1000));
    m_duration->setSuffix(tr(" s"));
    m_duration->setAccessibleName(tr("Duration of the trace"));
    m_duration->setKeyboardTracking(false);
    auto* label = new QLabel(tr("Duration:"), this);
    label->setBuddy(m_duration);
    for (QPushButton* button : { m_start, m_cancel })
        button->setAutoDefault(true);
    return addParts(new QHBoxLayout, { label, m_duration, boxStretch(1), m_start, m_cancel });
}

void TraceConsent::focusStartWhenReady() { m_focusFrom = window()->focusWidget(); }

void TraceConsent::start()
{
    m_duration->interpretText(); // on some platforms, a click does not take the focus from the field
    m_isStartPending = m_flow.step() == TraceFlow::Step::Measuring;
    m_flow.start(m_force->isChecked());
    refresh();
}

void TraceConsent::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape && m_flow.step() != TraceFlow::Step::Running)
        m_flow.cancel();
    else
        QWidget::keyPressEvent(event);
}

void TraceConsent::refresh()
{
    using Step = TraceFlow::Step;
    const Step step = m_flow.step();
    const bool isAsking = step == Step::AwaitingConsent;
    const bool isMeasuring = step == Step::Measuring;
    const bool isPreparing = isAsking || isMeasuring;
    // The previous question stays during a new check, so that Start does not move away in the middle of a click.
    if (isAsking)
        m_load->showMessage(Tone::Info, question(), tracePreflightText(m_flow.preflight(), m_flow.request()));
    else if (!isPreparing)
        m_load->clear();
    else if (m_load->isHidden() || m_load->text() != question())
        m_load->showMessage(Tone::Neutral, question(), tr("Measuring the server's traffic and free memory…"));
    const QString risks = (m_flow.preflight().risks + m_flow.preflight().warnings).join(u'\n');
    if (isAsking && m_flow.needsForce())
        m_risks->showMessage(Tone::Danger, tr("Running a trace now is risky."), risks);
    else if (isAsking && !risks.isEmpty())
        m_risks->showMessage(Tone::Warning, risks);
    else if (!isMeasuring)
        m_risks->clear();

    // An override applies to the question on screen, and never to a later one.
    const bool offersForce = isAsking && m_flow.offersForce();
    m_force->setText(m_flow.needsForce() ? tr("Diagnose despite the risk") : tr("Run MONITOR without the load check"));
    m_force->setChecked(offersForce && m_force->isChecked());
    m_force->setEnabled(offersForce);
    m_force->setVisible(offersForce || (isMeasuring && !m_force->isHidden()));
    const QSignalBlocker blocker(m_duration);
    if (const int seconds = int(m_flow.request().duration.count() / 1000); seconds != m_duration->value())
        m_duration->setValue(seconds);
    const bool canStart = isMeasuring || !m_flow.needsForce() || m_force->isChecked();
    // A disabled button would pass the focus to Cancel, and the user's Space with it.
    if (m_start->hasFocus() && !canStart) {
        setFocus();
        m_focusFrom = this;
    }
    m_start->setEnabled(canStart);
    m_start->setText(m_isStartPending ? tr("Checking the load…") : tr("Start"));
    setVisible(isPreparing);
    if (!isPreparing)
        m_focusFrom = nullptr;
    else if (isAsking && m_focusFrom && std::exchange(m_focusFrom, nullptr) == window()->focusWidget()) {
        (m_start->isEnabled() ? static_cast<QWidget*>(m_start) : m_force)->setFocus(Qt::TabFocusReason);
        // The style marks the focus only with this attribute, which setFocus() clears in Qt 6.12.
        window()->setAttribute(Qt::WA_KeyboardFocusChange);
    }
}

QString TraceConsent::question() const
{
    constexpr int longestAskedKey = 80;
    const std::optional<QByteArray>& key = m_flow.request().scope.key;
    return key ? tr("Diagnose %1?").arg(displayText(*key, longestAskedKey)) : tr("Diagnose all locks?");
}

} // namespace lockscope
