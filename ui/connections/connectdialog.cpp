// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/connectdialog.h"

#include "base/bytetext.h"
#include "base/textfile.h"
#include "common/formrow.h"
#include "common/messagestrip.h"
#include "common/settings.h"
#include "common/taborder.h"
#include "connections/keypatterntext.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QVBoxLayout>

namespace lockscope {

namespace {

constexpr int dialogWidth = 680;

/// What is odd in a pattern, or how it was understood where it is not as it was typed.
QString matchesNote(const QString& text)
{
    QStringList notes;
    for (const QByteArray& match : matchesOf(text)) {
        if (const QString doubt = typedDoubt(match); !doubt.isEmpty() && isUtf8(match))
            notes += displayText(match) + QStringLiteral(": ") + doubt;
        else if (!text.toUtf8().contains(match))
            notes += ConnectDialog::tr("Interpreted as %1").arg(displayText(match));
    }
    return notes.join(QLatin1Char('\n'));
}

/// How an address was understood that is not written as here.
QString addressNote(const QString& text, const QList<ConnectionSpec>& masters)
{
    static const QRegularExpression ours(QStringLiteral("^\\s*(rediss?(-sentinel|-cluster)?://|unix://|sandbox:)"));
    if (text.contains(ours))
        return {};
    QStringList uris;
    for (const ConnectionSpec& master : masters)
        uris += master.redactedUri();
    return ConnectDialog::tr("Interpreted as %1").arg(uris.join(QLatin1Char(' ')));
}

QString urisText(const QList<ConnectionSpec>& masters)
{
    QStringList uris;
    for (const ConnectionSpec& master : masters)
        uris += storableUri(master);
    return uris.join(QLatin1Char(' '));
}

/// What there is to begin with where nothing is connected yet.
QString firstUri(const QStringList& recentUris)
{
    return recentUris.isEmpty() ? QStringLiteral("redis://127.0.0.1:6379/0") : recentUris.first();
}

void addListenChoices(QComboBox* box, ListenChoice current)
{
    const auto add = [box](ListenChoice choice, const QString& text, const QString& tip) {
        box->addItem(text, int(choice));
        box->setItemData(box->count() - 1, tip, Qt::ToolTipRole);
    };
    add(ListenChoice::Auto, ConnectDialog::tr("Automatic"),
        ConnectDialog::tr("Uses keyspace notifications if they are enabled. Otherwise, falls back to client tracking "
                          "and then to polling."));
    add(ListenChoice::Notifications, ConnectDialog::tr("Keyspace notifications"),
        ConnectDialog::tr(
            "Reports whether each lock was released or expired. Falls back to polling if notifications are off."));
    add(ListenChoice::Tracking, ConnectDialog::tr("Client tracking"),
        ConnectDialog::tr("Puts the least load on the server and needs no CONFIG. Release and expiry are inferred."));
    add(ListenChoice::Poll, ConnectDialog::tr("Polling"),
        ConnectDialog::tr("Scans the keyspace repeatedly without subscribing. Short holds can be missed."));
    box->setCurrentIndex(box->findData(int(current)));
    box->setAccessibleName(ConnectDialog::tr("Change detection"));
}

} // namespace

ConnectDialog::ConnectDialog(
    const QStringList& recentUris, const ConnectionChoice& current, bool alwaysReadOnly, QWidget* parent)
    : QDialog(parent)
    , m_uri(new QComboBox(this))
    , m_password(new QLineEdit(this))
    , m_sentinelUser(new QLineEdit(this))
    , m_sentinelPassword(new QLineEdit(this))
    , m_databases(new QLineEdit(current.databases.text(), this))
    , m_matches(new QLineEdit(matchesText(current.matches), this))
    , m_uriNote(new QLabel(this))
    , m_matchesNote(new QLabel(this))
    , m_listen(new QComboBox(this))
    , m_readOnly(new QCheckBox(tr("&Read-only: refuse all writes"), this))
    , m_environment(new QComboBox(this))
    , m_environmentNote(new QLabel(this))
    , m_message(new MessageStrip(this))
{
    setWindowTitle(tr("Connect"));
    setMinimumWidth(dialogWidth);
    m_uri->setEditable(true);
    m_uri->addItems(recentUris);
    m_uri->setAccessibleName(tr("Connection URI"));
    m_environmentUris = urisText(current.masters());
    m_uri->setEditText(parseConnectionUri(m_environmentUris.section(QLatin1Char(' '), 0, 0)) ? m_environmentUris
                                                                                             : firstUri(recentUris));
    m_databases->setPlaceholderText(tr("for example 0,3-5 or all; default: from the URI"));
    m_password->setEchoMode(QLineEdit::Password);
    m_password->setPlaceholderText(tr("needed only if not in the URI; never stored"));
    m_matches->setPlaceholderText(tr("for example lock:* orders:lock:*; default: detect automatically"));
    addListenChoices(m_listen, current.listen);
    m_readOnly->setChecked(current.readOnly || alwaysReadOnly);
    m_readOnly->setEnabled(!alwaysReadOnly);
    buildEnvironment(current.environment);
    auto* forms = new QLabel(
        tr("redis://[user[:password]@]host[:port][/db]   rediss://…\nredis-sentinel://host[,host…]/[db]?master=NAME   "
           "redis-cluster://host[,host…]\nunix:///path/redis.sock   sandbox:?masters=3&workload=demo   "
           "…?ssh=[user@]host\nFor a Redlock, separate the URIs of the independent masters with spaces."),
        this);
    forms->setForegroundRole(QPalette::PlaceholderText);

    auto* buttons = new QDialogButtonBox(this);
    m_connect = buttons->addButton(tr("Co&nnect"), QDialogButtonBox::AcceptRole);
    m_connect->setDefault(true);
    QPushButton* sandbox = buttons->addButton(tr("Open the &sandbox"), QDialogButtonBox::ActionRole);
    buttons->addButton(QDialogButtonBox::Cancel);
    for (QLabel* note : { m_uriNote, m_matchesNote }) {
        note->setTextFormat(Qt::PlainText);
        note->setWordWrap(true);
        note->setForegroundRole(QPalette::PlaceholderText);
    }
    auto* form = m_form = new QFormLayout;
    form->addRow(tr("&URI:"), m_uri);
    addBareRow(form, m_uriNote);
    form->addRow(QString(), forms);
    form->addRow(tr("&Password:"), m_password);
    addSentinelRows();
    form->addRow(tr("&Databases:"), m_databases);
    form->addRow(tr("&Key patterns:"), m_matches);
    addBareRow(form, m_matchesNote);
    form->addRow(tr("C&hange detection:"), m_listen);
    form->addRow(tr("&Environment:"), m_environment);
    addBareRow(form, m_environmentNote);
    form->addRow(QString(), m_readOnly);
    auto* layout = new QVBoxLayout(this);
    layout->addLayout(form);
    layout->addWidget(m_message);
    layout->addWidget(buttons);
    orderTabs(layout);

    connect(m_uri, &QComboBox::editTextChanged, this, &ConnectDialog::check);
    for (QLineEdit* edit : { m_databases, m_matches })
        connect(edit, &QLineEdit::textChanged, this, &ConnectDialog::check);
    connect(buttons, &QDialogButtonBox::accepted, this, &ConnectDialog::choose);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(sandbox, &QPushButton::clicked, this, [this] {
        m_uri->setEditText(QStringLiteral("sandbox:?workload=demo"));
        choose();
    });
    check();
    m_uri->lineEdit()->selectAll();
    m_uri->setFocus();
}

Result<ConnectionChoice> ConnectDialog::choice() const
{
    const Result<QList<ConnectionSpec>> parsed = parseConnectionUris(m_uri->currentText());
    if (!parsed)
        return fail(parsed.error());
    QList<ConnectionSpec> specs = *parsed;
    for (ConnectionSpec& spec : specs) {
        if ((specs.size() == 1 || spec.wantsPassword()) && !m_password->text().isEmpty())
            spec.givePassword(Secret(m_password->text().toUtf8()));
        if (spec.topology == Topology::Sentinel && !m_sentinelUser->text().trimmed().isEmpty())
            spec.sentinelUser = m_sentinelUser->text().trimmed();
        if (spec.topology == Topology::Sentinel && !m_sentinelPassword->text().isEmpty())
            spec.sentinelPassword = Secret(m_sentinelPassword->text().toUtf8());
    }
    const Result<DatabaseChoice> databases = parseDatabaseChoice(m_databases->text());
    if (!databases)
        return fail(databases.error());
    ConnectionChoice result;
    result.spec = specs.takeFirst();
    result.furtherMasters = specs;
    result.readOnly = m_readOnly->isChecked();
    result.databases = *databases;
    result.listen = ListenChoice(m_listen->currentData().toInt());
    result.environment = environment();
    result.matches = matchesOf(m_matches->text());
    return result;
}

void ConnectDialog::addSentinelRows()
{
    m_sentinelUser->setObjectName(QStringLiteral("sentinelUser"));
    m_sentinelUser->setPlaceholderText(tr("default"));
    m_sentinelPassword->setObjectName(QStringLiteral("sentinelPassword"));
    m_sentinelPassword->setEchoMode(QLineEdit::Password);
    m_sentinelPassword->setPlaceholderText(tr("needed only if different from the master's password; never stored"));
    m_form->addRow(tr("Sentinel user:"), m_sentinelUser);
    m_form->addRow(tr("Sentinel password:"), m_sentinelPassword);
}

void ConnectDialog::buildEnvironment(Environment environment)
{
    const QList<std::pair<QString, Environment>> choices { { tr("Not specified"), Environment::Unspecified },
        { tr("Development"), Environment::Development }, { tr("Staging"), Environment::Staging },
        { tr("Production"), Environment::Production } };
    for (const auto& [text, value] : choices)
        m_environment->addItem(text, int(value));
    m_environment->setAccessibleName(tr("Environment"));
    m_environmentNote->setText(tr("Remembered for this server. Production is read-only unless you enable writes."));
    m_environmentNote->setWordWrap(true);
    m_environmentNote->setForegroundRole(QPalette::PlaceholderText);
    m_environment->setCurrentIndex(m_environment->findData(int(environment)));
}

void ConnectDialog::setEnvironments(std::function<Environment(const QList<ConnectionSpec>&)> environmentOf)
{
    m_environmentOf = std::move(environmentOf);
    check();
}

void ConnectDialog::recallEnvironment(const QList<ConnectionSpec>& masters)
{
    const QString uris = urisText(masters);
    if (!m_environmentOf || uris == m_environmentUris)
        return;
    m_environmentUris = uris;
    m_environment->setCurrentIndex(m_environment->findData(int(m_environmentOf(masters))));
}

Environment ConnectDialog::environment() const { return Environment(m_environment->currentData().toInt()); }

void ConnectDialog::showNote(QLabel* note, const QString& text)
{
    note->setText(text);
    showFormRow(m_form, note, !text.isEmpty());
}

void ConnectDialog::check()
{
    const Result<ConnectionChoice> wanted = choice();
    if (wanted)
        recallEnvironment(wanted->masters());
    m_connect->setEnabled(wanted.has_value());
    const Result<ConnectionSpec> address = parseConnectionUri(m_uri->currentText());
    for (QLineEdit* field : { m_sentinelUser, m_sentinelPassword })
        showFormRow(m_form, field, address && address->topology == Topology::Sentinel);
    showNote(m_uriNote, wanted ? addressNote(m_uri->currentText(), wanted->masters()) : QString());
    showNote(m_matchesNote, matchesNote(m_matches->text()));
    if (wanted)
        m_message->clear();
    else
        m_message->showMessage(Tone::Warning, wanted.error().detail);
}

void ConnectDialog::choose()
{
    const Result<ConnectionChoice> wanted = choice();
    if (!wanted) {
        check();
        return;
    }
    m_password->clear();
    m_sentinelPassword->clear();
    accept();
    Q_EMIT chosen(*wanted);
}

} // namespace lockscope
