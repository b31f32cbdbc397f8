// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/armdialog.h"

#include "common/style/icons.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/environmentstrip.h"
#include "common/widgets/messagestrip.h"
#include "deployment/deployment.h"
#include "operations/typedconfirmation.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace lockscope {

namespace {
constexpr int armDialogWidth = 520;
constexpr int armMinuteMs = 60'000;
} // namespace

ArmDialog::ArmDialog(Deployment* deployment, QWidget* parent)
    : EnterSafeDialog(parent)
    , m_deployment(deployment)
    , m_reason(new QLineEdit(this))
    , m_duration(new QComboBox(this))
    , m_message(new MessageStrip(this))
    , m_arm(new QPushButton(themedIcon(QStringLiteral("arm")), tr("En&able writes"), this))
    , m_cancel(new QPushButton(tr("&Cancel"), this))
{
    build();
    connect(m_reason, &QLineEdit::textChanged, this, &ArmDialog::updateButtons);
    connect(m_arm, &QPushButton::clicked, this, &ArmDialog::arm);
    connect(m_cancel, &QPushButton::clicked, this, &QDialog::reject);
    updateButtons();
}

QString ArmDialog::reason() const { return m_reason->text().trimmed(); }

void ArmDialog::build()
{
    setWindowTitle(tr("Enable writes"));
    setMinimumWidth(armDialogWidth);
    auto* strip = new EnvironmentStrip(this);
    strip->setEnvironment(m_deployment->writeAccess().environment, m_deployment->title());
    auto* explanation = new QLabel(tr("Allows this tab to modify locks on this server for the selected duration. Each "
                                      "action still requires confirmation. The reason is recorded in the audit log."),
        this);
    explanation->setWordWrap(true);
    m_reason->setPlaceholderText(tr("for example: INC-118, stuck deploy lock"));
    m_reason->setAccessibleName(tr("Reason"));
    for (const int minutes : { 2, 5, 10 })
        m_duration->addItem(tr("%Ln minutes", nullptr, minutes), minutes * armMinuteMs);
    m_duration->setAccessibleName(tr("Duration"));
    m_arm->setAutoDefault(false);
    m_cancel->setDefault(true);
    auto* form = new QFormLayout;
    form->addRow(tr("&Reason (required):"), m_reason);
    form->addRow(tr("&For:"), m_duration);
    auto* buttons = addParts(new QHBoxLayout, { boxStretch(), m_arm, m_cancel });
    addParts(new QVBoxLayout(this), { strip, explanation, form, m_message, buttons });
    m_reason->setFocus();
}

void ArmDialog::keyPressEvent(QKeyEvent* event)
{
    if (isConfirmationKey(*event))
        m_arm->click();
    else
        EnterSafeDialog::keyPressEvent(event);
}

void ArmDialog::arm()
{
    if (!m_deployment || m_busy)
        return;
    m_busy = true;
    updateButtons();
    m_message->clear();
    ArmRequest request;
    request.reason = m_reason->text().trimmed();
    request.duration = Milliseconds(m_duration->currentData().toInt());
    onFinished(m_deployment->arm(request), this, [this](const Result<WriteAccess>& armed) {
        m_busy = false;
        updateButtons();
        if (armed)
            accept();
        else
            m_message->showError(armed.error());
    });
}

void ArmDialog::updateButtons()
{
    m_reason->setEnabled(!m_busy);
    m_duration->setEnabled(!m_busy);
    m_arm->setEnabled(m_deployment && !m_busy && !m_reason->text().trimmed().isEmpty());
}

} // namespace lockscope
