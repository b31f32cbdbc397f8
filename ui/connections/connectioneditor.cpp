// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/connectioneditor.h"

#include "common/style/buttonroles.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/environmentstrip.h"
#include "common/widgets/formarea.h"
#include "common/widgets/formrow.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/screenroom.h"
#include "common/widgets/taborder.h"
#include "common/widgets/viewsetup.h"
#include "common/widgets/windowframe.h"
#include "connections/connectionfields.h"
#include "connections/connectiontest.h"
#include "connections/dialogspacing.h"
#include "connections/formsecrets.h"
#include "connections/keypatterntext.h"
#include "connections/masterpasswords.h"
#include "connections/passwordwait.h"
#include "sharing/recorderaddress.h"

#include <QCheckBox>
#include <QComboBox>
#include <QCompleter>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QProcess>
#include <QPushButton>
#include <QTimer>
#include <QToolButton>

namespace lockscope {

namespace {

constexpr QSize editorSize { 720, 300 };

QString quotedCommand(const QStringList& command)
{
    QStringList words;
    for (QString word : command) {
        word.replace(QLatin1Char('"'), QStringLiteral("\"\"\""));
        const bool needsQuotes = word.contains(QLatin1Char(' ')) || word.isEmpty();
        words.append(needsQuotes ? QString(QLatin1Char('"') + word + QLatin1Char('"')) : word);
    }
    return words.join(QLatin1Char(' '));
}

/// The box's text field must directly follow it in the focus chain, or setTabOrder() breaks the chain (Qt 6.4).
QComboBox* editableComboBox(QWidget* parent)
{
    auto* box = new QComboBox(parent);
    box->setEditable(true);
    return box;
}

} // namespace

ConnectionEditor::ConnectionEditor(
    const SavedConnection& connection, const QStringList& groups, SecretStore& secrets, QWidget* parent)
    : QDialog(parent)
    , m_connection(connection)
    , m_secrets(new FormSecrets(connection, secrets, this))
    , m_strip(new EnvironmentStrip(this))
    , m_name(new QLineEdit(connection.name, this))
    , m_group(editableComboBox(this))
    , m_environment(new QComboBox(this))
    , m_readOnly(new QCheckBox(tr("&Read-only: refuse all writes"), this))
    , m_fields(new ConnectionFields(this))
    , m_source(new QComboBox(this))
    , m_password(new QLineEdit(this))
    , m_masterPasswords(new MasterPasswords(this))
    , m_command(new QLineEdit(quotedCommand(connection.passwordCommand), this))
    , m_sourceNote(new QLabel(this))
    , m_refresh(new QLineEdit(passwordRefreshText(connection.passwordRefresh), this))
    , m_databases(new QLineEdit(connection.databases.text(), this))
    , m_matches(new QLineEdit(matchesText(connection.matches), this))
    , m_matchesNote(new QLabel(this))
    , m_listen(new QComboBox(this))
    , m_recorder(new QLineEdit(connection.recorder, this))
    , m_note(new QLineEdit(connection.note, this))
    , m_area(new FormArea(this))
    , m_message(new MessageStrip(this))
    , m_wait(new PasswordWait(m_message, this))
    , m_test(new ConnectionTest(this))
{
    setWindowTitle(connection.id.isEmpty() ? tr("New connection") : tr("Edit connection"));
    if (!m_secrets->isSupported() && connection.id.isEmpty() && connection.passwordSource == PasswordSource::Keychain)
        m_connection.passwordSource = PasswordSource::Ask;
    build(groups);
    buildScope();
    layOut();
    m_frame = new WindowFrame(this);
    m_frame->reserveRoom();
    m_strip->reserveRoom();
    showConnection();
    wire();
    wireSecrets();
    showPasswordRows();
    environmentChosen();
    check();
    const int keychainNote = m_secrets->isSupported() ? 0 : 3 * fontMetrics().height();
    resize(fitToScreen(*this, editorSize + QSize(0, keychainNote)));
}

void ConnectionEditor::build(const QStringList& groups)
{
    m_environment->setObjectName(QStringLiteral("environment"));
    m_group->addItem(QString());
    m_group->addItems(groups);
    m_group->lineEdit()->setPlaceholderText(tr("optional; use a slash to nest groups, as in Europe/Shops"));
    const QList<std::pair<QString, Environment>> environments { { tr("Not specified"), Environment::Unspecified },
        { tr("Development"), Environment::Development }, { tr("Staging"), Environment::Staging },
        { tr("Production"), Environment::Production } };
    for (const auto& [text, value] : environments)
        m_environment->addItem(text, int(value));
    const QList<std::pair<QString, PasswordSource>> sources { { tr("Stored in the system keychain"),
                                                                  PasswordSource::Keychain },
        { tr("Ask when needed"), PasswordSource::Ask }, { tr("From a command"), PasswordSource::Command },
        { tr("No password"), PasswordSource::None } };
    for (const auto& [text, value] : sources) {
        // A connection that another build has saved keeps its source.
        if (value != PasswordSource::Keychain || m_secrets->isSupported() || m_connection.passwordSource == value)
            m_source->addItem(text, int(value));
    }
    m_password->setEchoMode(QLineEdit::Password);
    m_password->setObjectName(QStringLiteral("password"));
    m_password->setAccessibleName(tr("Password"));
    m_command->setAccessibleName(tr("Password command"));
    m_command->setPlaceholderText(tr("for example: pass show redis/orders"));
    m_name->setPlaceholderText(tr("for example orders-production"));
    m_name->setObjectName(QStringLiteral("name"));
    m_refresh->setObjectName(QStringLiteral("passwordRefresh"));
    m_refresh->setPlaceholderText(tr("for example: 10m, or off"));
    m_refresh->setToolTip(
        tr("How often the password command is rerun. Open connections reauthenticate with the new password."));
    makeNote(m_sourceNote);
}

void ConnectionEditor::buildScope()
{
    m_databases->setObjectName(QStringLiteral("databases"));
    m_databases->setPlaceholderText(tr("for example: 0,3-5 or all; default: the database above"));
    m_matches->setObjectName(QStringLiteral("matches"));
    m_matches->setPlaceholderText(tr("for example: lock:* jobs:*; default: detect locks automatically"));
    makeNote(m_matchesNote);
    const auto add = [this](ListenChoice choice, const QString& text, const QString& tip) {
        m_listen->addItem(text, int(choice));
        m_listen->setItemData(m_listen->count() - 1, tip, Qt::ToolTipRole);
    };
    add(ListenChoice::Auto, tr("Automatic"),
        tr("Uses keyspace notifications if they are enabled. Otherwise, falls back to client tracking "
           "and then to polling."));
    add(ListenChoice::Notifications, tr("Keyspace notifications"),
        tr("Reports whether each lock expired or was released. Falls back to polling if notifications are off."));
    add(ListenChoice::Tracking, tr("Client tracking"),
        tr("This method puts the least load on the server and does not require the CONFIG command. Releases and "
           "expirations are inferred."));
    add(ListenChoice::Poll, tr("Polling"),
        tr("Scans the keyspace repeatedly instead of subscribing to events. Briefly held locks may be missed."));
    m_listen->setObjectName(QStringLiteral("listen"));
    m_listen->setCurrentIndex(m_listen->findData(int(m_connection.listen)));
    m_recorder->setObjectName(QStringLiteral("recorder"));
    m_recorder->setPlaceholderText(tr("for example: ssh://ops-1/run/lockscope/orders.sock"));
}

void ConnectionEditor::layOutFields()
{
    m_passwordLabel = new QLabel(tr("Pass&word:"), this);
    m_passwordLabel->setBuddy(m_password);
    auto* password = addParts(new QHBoxLayout, { m_passwordLabel, { m_password, 1 } });
    m_fields->placePasswords(password, m_masterPasswords);
    auto* protection = addParts(new QHBoxLayout, { { m_environment, 1 }, { m_readOnly, 1 } });
    auto* environment = new QLabel(tr("En&vironment:"), this);
    environment->setBuddy(m_environment);
    auto* head = new QFormLayout;
    head->setSpacing(roomBetween);
    head->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    head->addRow(environment, protection);
    head->addRow(tr("N&ame:"), m_name);
    QWidget* advanced = layOutAdvanced();
    auto* body = paddedLayout<QVBoxLayout>(m_area->widget(), { paneMargin, paneMargin, paneMargin, 0 }, roomBetween);
    body->addWidget(m_fields);
    if (!m_secrets->isSupported()) {
        auto* note = new QLabel(tr("This build of Lockscope has no keychain support, so it stores no passwords. Enter "
                                   "the password when you connect, or use a password command."),
            this);
        makeNote(note);
        body->addWidget(note);
    }
    addParts(body, { head, { m_more, 0, Qt::AlignLeading }, advanced, boxStretch(0), { m_test, 1 } });
    alignLabels({ head, qobject_cast<QFormLayout*>(m_fields->layout()),
                    qobject_cast<QFormLayout*>(m_fields->advanced()->layout()), m_foot },
        m_area->widget());
}

QWidget* ConnectionEditor::layOutAdvanced()
{
    m_foot = new QFormLayout;
    m_foot->setSpacing(roomBetween);
    m_foot->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    m_foot->addRow(tr("Password source:"), m_source);
    // In one row: hidden ones of their own would keep the room between them.
    auto* secret = spacedLayout<QVBoxLayout>(roomBetween);
    addParts(secret, { m_command, m_sourceNote });
    m_foot->addRow(QString(), secret);
    m_foot->addRow(tr("Refresh interval:"), m_refresh);
    m_foot->addRow(tr("Databases to watch:"), m_databases);
    m_foot->addRow(tr("Key patterns:"), m_matches);
    addBareRow(m_foot, m_matchesNote);
    m_foot->addRow(tr("Change detection:"), m_listen);
    m_foot->addRow(tr("Shared recorder:"), m_recorder);
    m_foot->addRow(tr("&Group:"), m_group);
    m_foot->addRow(tr("N&ote:"), m_note);
    auto* advanced = new QWidget(this);
    addParts(flushLayout<QVBoxLayout>(advanced, roomBetween), { m_fields->advanced(), m_foot });
    m_more = new QToolButton(this);
    m_more->setObjectName(QStringLiteral("moreOptions"));
    setUpFold(m_more, tr("More options"), advanced);
    connect(m_more, &QToolButton::toggled, m_area, &FormArea::makeRoom);
    return advanced;
}

// An option that changes the connection must not be out of sight.
void ConnectionEditor::unfoldIfUsed()
{
    const bool isUsed = m_fields->hasAdvancedValues() || source() == PasswordSource::Command
        || !m_databases->text().isEmpty() || !m_matches->text().isEmpty() || !m_recorder->text().isEmpty()
        || ListenChoice(m_listen->currentData().toInt()) != ListenChoice::Auto;
    if (!std::exchange(m_hadAdvancedValues, isUsed) && isUsed)
        m_more->setChecked(true);
}

void ConnectionEditor::layOut()
{
    layOutFields();
    auto* buttons = m_buttons = new QDialogButtonBox(this);
    m_saveButton = buttons->addButton(tr("&Save"), QDialogButtonBox::AcceptRole);
    m_saveButton->setDefault(true);
    markPrimary(m_saveButton);
    m_testButton = buttons->addButton(tr("&Test the connection"), QDialogButtonBox::ActionRole);
    buttons->addButton(QDialogButtonBox::Cancel);
    auto* end = spacedLayout<QVBoxLayout>(roomBetween);
    end->setContentsMargins(paneMargin, roomBetween, paneMargin, paneMargin);
    addParts(end, { m_message, buttons });
    auto* layout = addParts(flushLayout<QVBoxLayout>(this, 0), { m_strip, { m_area, 1 }, end });
    orderTabs(layout);
    connect(buttons, &QDialogButtonBox::accepted, this, &ConnectionEditor::save);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_testButton, &QPushButton::clicked, this, &ConnectionEditor::test);
}

void ConnectionEditor::wire()
{
    connect(m_name, &QLineEdit::textChanged, this, &ConnectionEditor::check);
    for (QLineEdit* edit : { m_command, m_refresh, m_databases, m_matches, m_recorder })
        connect(edit, &QLineEdit::textChanged, this, &ConnectionEditor::check);
    connect(m_fields, &ConnectionFields::changed, this, &ConnectionEditor::check);
    connect(m_fields, &ConnectionFields::changed, this, &ConnectionEditor::showPasswordRows);
    connect(m_masterPasswords, &MasterPasswords::toggled, this, &ConnectionEditor::showPasswordRows);
    connect(m_fields, &ConnectionFields::passwordPasted, this, &ConnectionEditor::takePassword);
    connect(m_source, &QComboBox::currentIndexChanged, this, [this] {
        showPasswordRows();
        check();
    });
    connect(m_environment, &QComboBox::currentIndexChanged, this, [this] {
        environmentChosen();
        if (!m_readOnlyTouched)
            m_readOnly->setChecked(Environment(m_environment->currentData().toInt()) == Environment::Production);
    });
    connect(m_readOnly, &QCheckBox::clicked, this, [this] { m_readOnlyTouched = true; });
}

void ConnectionEditor::wireSecrets()
{
    connect(m_secrets, &FormSecrets::waitBegan, this, &ConnectionEditor::beginWait);
    connect(m_secrets, &FormSecrets::waitEnded, this, &ConnectionEditor::endWait);
    connect(m_secrets, &FormSecrets::stored, this, &ConnectionEditor::saveRequested);
    connect(m_secrets, &FormSecrets::passwordWritten, this, [this] {
        if (m_connectButton) // Connect still needs the passwords if saving fails
            return;
        m_password->clear();
        m_masterPasswords->clear();
    });
    connect(m_secrets, &FormSecrets::passwordFailed, this, [this](const Error& error) {
        m_message->showMessage(Tone::Danger, tr("The password could not be stored: %1").arg(error.detail),
            tr("Select another password source and save again."));
    });
    connect(m_secrets, &FormSecrets::sentinelPasswordFailed, this, [this](const Error& error) {
        m_message->showMessage(Tone::Danger, tr("The Sentinel password could not be saved: %1").arg(error.detail),
            tr("Clear the field and save again. Lockscope will ask for the password when it connects."));
    });
}

void ConnectionEditor::showConnection()
{
    m_group->setEditText(m_connection.group);
    m_environment->setCurrentIndex(m_environment->findData(int(m_connection.environment)));
    m_readOnly->setChecked(m_connection.readOnly);
    // What was said before stays, whatever environment is chosen now.
    m_readOnlyTouched = m_connection.readOnly || m_connection.environment == Environment::Production;
    m_source->setCurrentIndex(m_source->findData(int(m_connection.passwordSource)));
    if (!m_connection.specs.isEmpty())
        m_fields->setSpecs(m_connection.specs);
    else
        m_fields->offerRecentUris({}); // selects the default URI, so that typing replaces it
    if (m_connection.hasSentinelPassword)
        m_fields->setSentinelPasswordStored();
}

PasswordSource ConnectionEditor::source() const { return PasswordSource(m_source->currentData().toInt()); }

void ConnectionEditor::takePassword(const Secret& password)
{
    // The rows are there once the masters are known.
    showPasswordRows();
    m_masterPasswords->setPasswords(password);
    if (!hasOwnPasswords(password))
        m_password->setText(QString::fromUtf8(password.reveal()));
    const PasswordSource taker = m_secrets->isSupported() ? PasswordSource::Keychain : PasswordSource::Ask;
    m_source->setCurrentIndex(m_source->findData(int(taker)));
}

Secret ConnectionEditor::typedPassword() const
{
    if (source() != PasswordSource::Keychain && source() != PasswordSource::Ask)
        return {};
    return m_masterPasswords->areOwn() ? m_masterPasswords->passwords() : Secret(m_password->text().toUtf8());
}

Result<SavedConnection> ConnectionEditor::described() const
{
    SavedConnection connection = m_connection;
    const Result<QList<ConnectionSpec>> specs = m_fields->specs();
    if (!specs)
        return fail(specs.error());
    connection.specs = *specs;
    connection.name = m_name->text().simplified();
    connection.group = cleanGroup(m_group->currentText());
    connection.environment = Environment(m_environment->currentData().toInt());
    connection.readOnly = m_readOnly->isChecked();
    connection.note = m_note->text().trimmed();
    connection.passwordSource = source();
    connection.passwordCommand.clear();
    if (source() == PasswordSource::Command) {
        connection.passwordCommand = QProcess::splitCommand(m_command->text());
        if (connection.passwordCommand.isEmpty())
            return fail(ErrorKind::Usage, tr("enter the command that prints the password"));
        const QString interval = m_refresh->text().trimmed();
        const Result<Milliseconds> refresh
            = interval.isEmpty() ? defaultPasswordRefresh : parsePasswordRefresh(interval);
        if (!refresh)
            return fail(refresh.error());
        connection.passwordRefresh = *refresh;
    }
    const Result<DatabaseChoice> databases = parseDatabaseChoice(m_databases->text());
    if (!databases)
        return fail(databases.error());
    connection.databases = *databases;
    connection.matches = matchesOf(m_matches->text());
    connection.listen = ListenChoice(m_listen->currentData().toInt());
    connection.recorder = m_recorder->text().trimmed();
    if (const auto address = parseRecorderAddress(connection.recorder); !address && !connection.recorder.isEmpty())
        return fail(address.error());
    connection.hasSentinelPassword = m_fields->hasSentinelCredentials()
        && (m_connection.hasSentinelPassword || !m_fields->sentinelPassword().isEmpty());
    return connection;
}

Result<SavedConnection> ConnectionEditor::edited() const
{
    Result<SavedConnection> connection = described();
    if (connection && connection->name.isEmpty())
        return fail(ErrorKind::Usage, tr("enter a name for the connection"));
    return connection;
}

void ConnectionEditor::check()
{
    const Result<SavedConnection> connection = m_connectButton ? described() : edited();
    const Result<QList<ConnectionSpec>> specs = m_fields->specs();
    m_saveButton->setEnabled(connection && !connection->name.isEmpty() && !m_wait->isOn());
    if (m_connectButton) {
        m_connectButton->setEnabled(connection && !m_wait->isOn());
        // Enter must not discard a name.
        const bool saves = !m_saveButton->isHidden() && !m_name->text().trimmed().isEmpty();
        (saves ? m_saveButton : m_connectButton)->setDefault(true);
        markPrimary(saves ? m_saveButton : m_connectButton);
        unmarkPrimary(saves ? m_connectButton : m_saveButton);
    }
    unfoldIfUsed();
    m_matchesNote->setText(matchesNote(m_matches->text()));
    showFormRow(m_foot, m_matchesNote, !m_matchesNote->text().isEmpty());
    m_testButton->setEnabled(specs && !m_wait->isOn() && specs->first().topology != Topology::Sandbox);
    if (connection)
        m_message->clear();
    else
        m_message->showMessage(Tone::Warning, connection.error().detail);
    m_area->makeRoom();
}

void ConnectionEditor::showPasswordRows()
{
    const PasswordSource chosen = source();
    const bool takesOne = chosen == PasswordSource::Keychain || chosen == PasswordSource::Ask;
    // While the URI is no good, the masters are those of before.
    if (const Result<QList<ConnectionSpec>> specs = m_fields->specs())
        m_masterPasswords->setMasters(*specs);
    m_masterPasswords->setVisible(takesOne && m_masterPasswords->areSeveral());
    m_password->setEnabled(takesOne);
    m_password->setHidden(takesOne && m_masterPasswords->areOwn());
    m_passwordLabel->setHidden(m_password->isHidden());
    m_command->setVisible(chosen == PasswordSource::Command);
    showFormRow(m_foot, m_refresh, chosen == PasswordSource::Command);
    const bool isKept = m_connection.passwordSource == PasswordSource::Keychain && !m_connection.id.isEmpty();
    m_password->setPlaceholderText(chosen == PasswordSource::Ask ? tr("used for this session only; not stored")
            : !takesOne                                          ? m_source->currentText()
            : isKept                                             ? tr("password saved; type to replace it")
                                                                 : QString());
    switch (chosen) {
    case PasswordSource::Keychain:
        m_sourceNote->setText(
            tr("The password is not stored in the connections file. lockscope-cli cannot read the keychain, so use a "
               "password command instead if you also need this connection in the CLI."));
        break;
    case PasswordSource::Ask:
        m_sourceNote->setText(tr("The password is not stored. Lockscope asks for it when the server requires one."));
        break;
    case PasswordSource::Command:
        m_sourceNote->setText(
            tr("The command runs without a shell and must print the password as the first line of its output. The "
               "command itself is stored in the connections file, so do not include secrets in it."));
        break;
    case PasswordSource::None:
        m_sourceNote->setText(tr("The server accepts connections without a password."));
        break;
    }
}

void ConnectionEditor::environmentChosen()
{
    const auto environment = Environment(m_environment->currentData().toInt());
    m_strip->setEnvironment(environment);
    m_frame->setEnvironment(environment);
}

void ConnectionEditor::save()
{
    if (const Result<SavedConnection> connection = edited())
        m_secrets->store(*connection, { typedPassword(), m_fields->sentinelPassword() });
    else
        check();
}

void ConnectionEditor::offerConnect(const ConnectOptions& options)
{
    setWindowTitle(tr("Connect"));
    m_name->setPlaceholderText(tr("only needed if you save the connection; for example, orders-production"));
    m_environment->setToolTip(tr("Lockscope remembers this setting for this server. Production servers are read-only "
                                 "unless you enable writes."));
    // Ticking the box automatically would make it impossible to enable writes on production later.
    m_readOnlyTouched = true;
    m_readOnly->setChecked(m_readOnly->isChecked() || options.isAlwaysReadOnly);
    m_readOnly->setEnabled(!options.isAlwaysReadOnly);
    m_saveButton->setText(tr("&Save and connect"));
    m_saveButton->setDefault(false);
    m_saveButton->setVisible(options.canSave);
    m_connectButton = m_buttons->addButton(tr("&Connect"), QDialogButtonBox::ApplyRole);
    m_connectButton->setDefault(true);
    markPrimary(m_connectButton);
    unmarkPrimary(m_saveButton);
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
    m_connection = connection;
    m_secrets->keep(connection);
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
    connection.hasSentinelPassword = m_connection.hasSentinelPassword && m_fields->hasSentinelCredentials();
    m_secrets->resolve(connection, { typedPassword(), m_fields->sentinelPassword() }, handler);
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

void ConnectionEditor::beginWait(PasswordSource from)
{
    m_pressed = focusWidget();
    m_wait->begin(from);
    check();
}

void ConnectionEditor::endWait()
{
    m_wait->end();
    check();
    // Disabling the button has sent the focus to the next one, which is Cancel.
    if (m_pressed && qobject_cast<QPushButton*>(focusWidget()))
        m_pressed->setFocus();
}

void ConnectionEditor::keyPressEvent(QKeyEvent* event)
{
    const bool discards
        = event->key() == Qt::Key_Escape && std::ranges::any_of(findChildren<QLineEdit*>(), &QLineEdit::isModified);
    if (discards && !std::exchange(m_hasWarnedOfEscape, true))
        m_message->showMessage(Tone::Warning, tr("Press Esc again to discard your changes."));
    else
        QDialog::keyPressEvent(event);
}

void ConnectionEditor::reject()
{
    m_secrets->discard();
    QDialog::reject();
}

} // namespace lockscope
