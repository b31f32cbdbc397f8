// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/passwordform.h"

#include "common/presentation.h"
#include "common/style/buttonroles.h"
#include "common/style/characterwidth.h"
#include "common/style/theme.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/tonelabel.h"
#include "errors/diagnosis.h"
#include "errors/errortext.h"

#include <QEvent>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace lockscope {

namespace {

constexpr int passwordFormCharacters = 60;

/// Empty if the server has only asked for a password.
QString passwordRefusalText(const Error& error, bool isDefaultUser)
{
    const bool isOfPasswordCommand = error.trouble == Trouble::PasswordRejected;
    if (error.serverCode == "NOAUTH" && !isOfPasswordCommand)
        return {};
    if (error.serverCode == "WRONGPASS" && !isOfPasswordCommand)
        return isDefaultUser ? PasswordForm::tr("Wrong password")
                             : PasswordForm::tr("Wrong username or password, or the user is disabled");

    // The full message names the server.
    return Presentation::isOn() ? PasswordForm::tr("Authentication failed") : errorMessage(error);
}

} // namespace

PasswordForm::PasswordForm(QWidget* parent)
    : QWidget(parent)
    , m_heading(headingLabel({}, this))
    , m_server(textLabel({}, this))
    , m_user(new QLineEdit(this))
    , m_password(new QLineEdit(this))
    , m_reason(new ToneLabel({}, Tone::Danger, this))
{
    scaleFont(m_heading, 1.3);
    makeNote(m_server);
    m_reason->setObjectName(QStringLiteral("passwordError"));
    m_user->setPlaceholderText(tr("default"));
    m_user->setAccessibleName(tr("Username"));
    m_password->setEchoMode(QLineEdit::Password);
    m_password->setAccessibleName(tr("Password"));
    auto* connectButton = new QPushButton(tr("Co&nnect"), this);
    connectButton->setAutoDefault(true);
    markPrimary(connectButton);

    auto* box = new QWidget(this);
    box->setMinimumWidth(passwordFormCharacters * characterWidth(fontMetrics()));
    auto* form = new QFormLayout(box);
    form->addRow(m_heading);
    form->addRow(m_server);
    form->addRow(tr("&Username:"), m_user);
    form->addRow(tr("Pass&word:"), m_password);
    form->addRow(QString(), m_reason);
    form->addRow(addParts(new QHBoxLayout, { boxStretch(), connectButton }));
    addParts(new QVBoxLayout(this),
        { boxStretch(2), addParts(new QHBoxLayout, { boxStretch(1), box, boxStretch(1) }), boxStretch(3) });
    setFocusProxy(m_password);

    connect(connectButton, &QPushButton::clicked, this, &PasswordForm::submit);
    connect(m_user, &QLineEdit::returnPressed, m_password, qOverload<>(&QWidget::setFocus));
    connect(m_password, &QLineEdit::returnPressed, this, &PasswordForm::submit);
    connect(&Presentation::instance(), &Presentation::changed, this, &PasswordForm::showError);
    hide();
}

void PasswordForm::ask(const Error& error, const QString& user)
{
    m_error = error;
    m_isDefaultUser = user.isEmpty() || user == u"default";
    m_user->setText(user);
    m_password->clear();
    showError();
}

void PasswordForm::showError()
{
    const bool isOfSentinel = m_error.trouble == Trouble::SentinelCredentials;
    m_heading->setText(isOfSentinel ? tr("The Sentinel requires a password") : tr("The server requires a password"));
    m_server->setText(presentable(m_error.endpoint));

    m_reason->setText(passwordRefusalText(m_error, m_isDefaultUser));
    m_password->setAccessibleDescription(m_reason->text());
}

void PasswordForm::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        showError();
}

void PasswordForm::submit()
{
    const Secret password(m_password->text().toUtf8());
    m_password->clear();
    Q_EMIT given(m_user->text().trimmed(), password);
}

} // namespace lockscope
