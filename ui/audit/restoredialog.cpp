// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/restoredialog.h"

#include "audit/auditlabels.h"
#include "base/text/bytetext.h"
#include "common/locktext.h"
#include "common/sentacts.h"
#include "common/session.h"
#include "common/style/buttonroles.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/environmentstrip.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/taborder.h"
#include "errors/errortext.h"
#include "operations/release/releasechallenge.h"
#include "operations/typedconfirmation.h"
#include "reports/audittext.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QTimer>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int restoreDialogWidth = 600;
constexpr auto nextLook = std::chrono::seconds(1);

/// A sentence for a window: the command line's options say nothing there.
QString withoutOptions(QString reason)
{
    static const QRegularExpression option(QStringLiteral(" \\(--[a-z-]+\\)"));
    reason.remove(option);
    return capitalized(reason);
}

QLayout* restoredLockFacts(const AuditEntry& entry, QWidget* dialog)
{
    auto* facts = new QFormLayout;
    const auto add = [&](const QString& title, const QString& value) {
        facts->addRow(mutedLabel(title, dialog), textLabel(value, dialog));
    };

    add(RestoreDialog::tr("Key"), displayText(entry.key));
    add(RestoreDialog::tr("Fingerprint"),
        entry.outcomeFingerprint.isEmpty() ? entry.tokenFingerprint : entry.outcomeFingerprint);
    add(RestoreDialog::tr("Released"),
        RestoreDialog::tr("%1 by %2, reason: %3")
            .arg(wallTimeText(entry.atMs), displayText(entry.osUser.toUtf8()), displayText(entry.reason.toUtf8())));
    add(RestoreDialog::tr("Server"),
        QStringLiteral("%1, db %2").arg(displayText(entry.server.toUtf8()), QString::number(entry.database)));
    return facts;
}

} // namespace

RestoreDialog::RestoreDialog(const Session& session, const AuditEntry& entry, QWidget* parent)
    : EnterSafeDialog(parent)
    , m_deployment(session.deployment())
    , m_sentActs(session.sentActs())
    , m_auditId(entry.id)
    , m_key(entry.key)
    , m_strip(new EnvironmentStrip(this))
    , m_message(new MessageStrip(this))
    , m_elsewhere(new QCheckBox(this))
    , m_reason(new QLineEdit(this))
    , m_confirmationHint(textLabel({}, this))
    , m_confirmation(new TypedConfirmation(this))
    , m_missing(new QLabel(this))
    , m_restore(new QPushButton(tr("Re&store"), this))
    , m_close(new QPushButton(tr("&Cancel"), this))
{
    build(entry);
    connect(m_reason, &QLineEdit::textChanged, this, &RestoreDialog::updateButtons);
    connect(m_elsewhere, &QCheckBox::toggled, this, &RestoreDialog::look);
    connect(m_confirmation, &QLineEdit::textChanged, this, &RestoreDialog::updateButtons);
    connect(m_restore, &QPushButton::clicked, this, &RestoreDialog::restore);
    connect(m_close, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_deployment, &Deployment::writeAccessChanged, this, &RestoreDialog::updateButtons);
    look();
}

void RestoreDialog::build(const AuditEntry& entry)
{
    setWindowTitle(tr("Restore a lock"));
    setMinimumWidth(restoreDialogWidth);
    m_strip->setEnvironment(m_deployment->writeAccess().environment, m_deployment->title());
    QLabel* explanation
        = textLabel(tr("Restores the lock with its previous value and remaining TTL, unless another client has "
                       "acquired the lock. The original holder is not notified and may no longer be running."),
            this);
    m_reason->setAccessibleName(tr("Reason"));
    m_reason->setPlaceholderText(tr("for example: the worker was still running"));
    m_reason->setText(undoReason(entry.reason));
    m_reason->selectAll();
    m_elsewhere->hide();
    m_confirmationHint->setText(
        tr("To restore the lock although it has had another holder, type this part of the key: %1")
            .arg(distinctiveKeyPart(m_key)));
    m_confirmationHint->hide();
    m_confirmation->setObjectName(QStringLiteral("despiteLaterHolder"));
    m_confirmation->setAccessibleName(m_confirmationHint->text());
    m_confirmation->hide();
    m_restore->setAutoDefault(false);
    m_close->setDefault(true);
    markPrimary(m_restore);
    makeNote(explanation);

    auto* form = new QFormLayout;
    form->setRowWrapPolicy(QFormLayout::WrapAllRows);
    form->addRow(tr("&Reason (required):"), m_reason);
    auto* buttons = addParts(new QHBoxLayout, { { m_missing, 1 }, m_restore, m_close });
    addParts(new QVBoxLayout(this),
        { m_strip, dialogHeading(tr("Restore a lock"), this), explanation, restoredLockFacts(entry, this), m_message,
            m_elsewhere, m_confirmationHint, m_confirmation, boxStretch(), form, buttons });
    orderTabs(layout());
    m_reason->setFocus();
}

bool RestoreDialog::isLaterHolderConfirmed() const
{
    return m_confirmation->text().trimmed().compare(distinctiveKeyPart(m_key), Qt::CaseInsensitive) == 0;
}

RestoreRequest RestoreDialog::request(bool planOnly) const
{
    RestoreRequest asked { m_auditId, m_reason->text().trimmed(), m_elsewhere->isChecked(), planOnly };
    asked.despiteLaterHolder = planOnly || isLaterHolderConfirmed();
    return asked;
}

void RestoreDialog::look()
{
    if (!m_deployment || m_busy || m_finished)
        return;
    m_busy = true;
    updateButtons();
    onFinished(
        m_deployment->restore(request(true)), this, [this](const Result<RestoreResult>& plan) { showPlan(plan); });
}

void RestoreDialog::showPlan(const Result<RestoreResult>& plan)
{
    m_busy = false;
    m_possible = plan && plan->outcome == RestoreOutcome::Possible;
    if (!plan && isNoAnswer(plan.error())) {
        m_message->showMessage(
            Tone::Warning, tr("The server is not responding. Retrying…"), errorMessage(plan.error()));
        QTimer::singleShot(nextLook, this, &RestoreDialog::look);
        return updateButtons();
    }
    if (!plan && plan.error().kind == ErrorKind::Usage)
        m_message->showMessage(Tone::Warning, withoutOptions(plan.error().detail));
    else if (!plan)
        m_message->showError(plan.error());
    else
        m_message->showMessage(
            m_possible && plan->caution.isEmpty() ? Tone::Info : Tone::Warning, restoreOutcomeText(*plan));
    if (!plan && plan.error().kind == ErrorKind::Usage && m_elsewhere->isHidden())
        offerElsewhere();
    m_confirmationHint->setVisible(m_possible && plan->hasLaterHolder);
    m_confirmation->setVisible(m_possible && plan->hasLaterHolder);
    growWindow(*this);
    // The least height, to which growWindow() goes, would squeeze the facts and the message that name the holder.
    if (!m_confirmation->isHidden()) {
        layout()->activate();
        resize(width(), std::max(height(), layout()->totalHeightForWidth(width())));
    }
    updateButtons();
}

/// Where all that speaks against it is that the entry is of another server.
void RestoreDialog::offerElsewhere()
{
    RestoreRequest here = request(true);
    here.onOtherServer = true;
    onFinished(m_deployment->restore(here), this, [this](const Result<RestoreResult>& plan) {
        if (!plan || plan->outcome != RestoreOutcome::Possible)
            return;
        m_elsewhere->setText(tr("Restore on &this server anyway: %1, db %2")
                                 .arg(displayText(plan->server.toUtf8()), QString::number(plan->database)));
        m_elsewhere->show();
        growWindow(*this);
    });
}

void RestoreDialog::keyPressEvent(QKeyEvent* event)
{
    if (isConfirmationKey(*event))
        m_restore->click();
    else
        EnterSafeDialog::keyPressEvent(event);
}

void RestoreDialog::restore()
{
    if (!m_deployment || m_busy || !m_possible)
        return;
    m_busy = true;
    updateButtons();

    // The window learns of the restore even if this dialog is closed before the reply.
    onFinished(m_sentActs.await(m_deployment->restore(request(false)), m_key), &m_sentActs,
        [acts = &m_sentActs, id = m_auditId, self = QPointer(this)](const Result<RestoreResult>& result) {
            if (result && result->outcome == RestoreOutcome::Restored)
                Q_EMIT acts->restored({ id });
            if (self)
                self->showResult(result);
        });
}

void RestoreDialog::showResult(const Result<RestoreResult>& result)
{
    m_busy = false;
    // The holder has come since the plan, so a new plan names it and asks for the confirmation.
    if (result && result->outcome == RestoreOutcome::Refused && result->hasLaterHolder && m_confirmation->isHidden())
        return look();
    m_finished = result.has_value();
    if (!result) {
        m_message->showError(result.error());
    } else {
        const bool well = result->outcome == RestoreOutcome::Restored && result->caution.isEmpty();
        QStringList details = result->error ? QStringList { errorMessage(*result->error) } : QStringList();
        for (const AuditNodeResult& node : auditNodes(*result))
            details += displayText(node.node.toUtf8()) + QStringLiteral(": ")
                + auditOutcomeTitle(QString::fromUtf8(node.outcome));
        m_message->showMessage(
            well ? Tone::Positive : Tone::Warning, restoreOutcomeText(*result), details.join(QLatin1Char('\n')));
    }
    updateButtons();
}

void RestoreDialog::updateButtons()
{
    const bool refused = !m_deployment || m_deployment->isReadOnly();
    const bool reasoned = !m_reason->text().trimmed().isEmpty();
    const bool isAccepted = m_confirmation->isHidden() || isLaterHolderConfirmed();
    // While it only looks, the operator may type: taking the focus away would leave it on a button.
    m_reason->setEnabled(!m_finished && !(m_busy && m_possible));
    m_elsewhere->setEnabled(!m_busy && !m_finished);
    m_confirmation->setEnabled(m_reason->isEnabled());
    m_restore->setVisible(!m_finished);
    m_restore->setEnabled(!m_busy && !m_finished && m_possible && !refused && reasoned && isAccepted);
    QString missing;
    if (m_busy)
        missing = tr("Waiting for the server's reply");
    else if (refused && m_deployment && m_deployment->writeAccess().needsArming())
        missing = tr("This production connection is read-only. Enable writes first.");
    else if (refused)
        missing = tr("This connection is read-only");
    m_missing->setText(m_finished ? QString() : missing);
    m_close->setText(m_finished ? tr("&Close") : tr("&Cancel"));
}

} // namespace lockscope
