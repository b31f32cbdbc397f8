// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of the connection form that reach a server: Connect and Test.
#include "connections/connectioneditor.h"

#include "common/widgets/formarea.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/taborder.h"
#include "connections/connectionfields.h"
#include "connections/connectiontest.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QLineEdit>
#include <QProcess>
#include <QPushButton>
#include <QTimer>

namespace lockscope {

void ConnectionEditor::offerConnect(const ConnectOptions& options)
{
    setWindowTitle(tr("Connect"));
    m_name->setPlaceholderText(tr("only needed if you save the connection; for example, orders-production"));
    m_environment->setToolTip(
        tr("This setting is saved for this server. Production is read-only unless you enable writes."));
    // Ticking the box automatically would make it impossible to enable writes on production later.
    m_readOnlyTouched = true;
    m_readOnly->setChecked(m_readOnly->isChecked() || options.isAlwaysReadOnly);
    m_readOnly->setEnabled(!options.isAlwaysReadOnly);
    m_saveButton->setText(tr("&Save and connect"));
    m_saveButton->setDefault(false);
    m_saveButton->setVisible(options.canSave);
    m_connectButton = m_buttons->addButton(tr("&Connect"), QDialogButtonBox::ApplyRole);
    m_connectButton->setDefault(true);
    connect(m_connectButton, &QPushButton::clicked, this, [this] {
        Result<SavedConnection> connection = described();
        if (!connection)
            return check();
        connection->name.clear(); // suggested commands must not refer to a name that was never saved
        connection->group.clear();
        connectTo(*connection);
    });
    m_environmentOf = options.environmentOf;
    // The environment of the current connection may come from the command line, and is kept.
    if (m_connection.environment != Environment::Unspecified)
        m_recalledUris = m_connection.uris();
    connect(m_environment, &QComboBox::activated, this, [this] { m_isEnvironmentChosen = true; });
    connect(m_fields, &ConnectionFields::changed, this, &ConnectionEditor::recallEnvironment);
    recallEnvironment();
    orderTabs(layout());
    m_fields->offerRecentUris(options.recentUris);
    check();
}

void ConnectionEditor::recallEnvironment()
{
    SavedConnection typed;
    typed.specs = m_fields->specs().value_or(QList<ConnectionSpec>());
    if (!m_environmentOf || typed.specs.isEmpty() || typed.uris() == m_recalledUris)
        return;
    m_recalledUris = typed.uris();
    Environment environment = m_environmentOf(typed.specs);
    // Typing the address after choosing Production must not remove the protection.
    if (m_isEnvironmentChosen)
        environment = stricterOf(environment, Environment(m_environment->currentData().toInt()));
    m_environment->setCurrentIndex(m_environment->findData(int(environment)));
}

void ConnectionEditor::connectToSaved(const SavedConnection& connection)
{
    // Its passwords now belong to the saved connection: Cancel must not remove them.
    m_connection = connection;
    m_newId.clear();
    connectTo(connection);
}

void ConnectionEditor::showSaveError(const Error& error)
{
    m_message->showMessage(Tone::Danger, tr("The connection was not saved."), error.detail);
}

void ConnectionEditor::connectTo(const SavedConnection& connection)
{
    resolve(connection, [this](const OpenedConnection& opened) {
        if (isHidden()) // canceled while waiting for the password
            return;
        accept();
        Q_EMIT connectRequested(opened.choice, opened.note);
    });
}

void ConnectionEditor::resolve(SavedConnection connection, const std::function<void(const OpenedConnection&)>& handler)
{
    const auto finish = [this, handler](const OpenedConnection& opened) {
        endWait();
        handler(opened);
    };
    takeSentinelPassword(connection);
    if (!typedPassword().isEmpty()) {
        beginWait(connection.passwordSource);
        withPassword(connection, [this, connection, finish](const Result<Secret>& password) {
            const QString note = password ? QString() : password.error().detail;
            addSentinelPassword(connection, { choiceOf(connection, password.value_or(typedPassword())), note },
                m_secrets, this, finish);
        });
        return;
    }
    if (connection.id.isEmpty() && connection.passwordSource == PasswordSource::Keychain)
        connection.passwordSource = PasswordSource::None;
    beginWait(connection.passwordSource);
    openSaved(connection, m_secrets, this, finish);
}

void ConnectionEditor::test()
{
    const Result<QList<ConnectionSpec>> specs = m_fields->specs();
    if (!specs)
        return;
    SavedConnection connection = m_connection;
    connection.specs = *specs;
    connection.passwordSource = source();
    connection.passwordCommand = QProcess::splitCommand(m_command->text());
    resolve(connection, [this](const OpenedConnection& opened) { runTest(opened.choice, opened.note); });
}

void ConnectionEditor::runTest(const ConnectionChoice& choice, const QString& note)
{
    m_test->showNote(note);
    m_test->run(choice.masters());
    m_area->makeRoom();
    QTimer::singleShot(0, this, [this] { m_area->ensureWidgetVisible(m_test); });
}

} // namespace lockscope
