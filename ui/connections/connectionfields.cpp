// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/connectionfields.h"

#include "common/settings.h"
#include "common/style/icons.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/formrow.h"
#include "common/widgets/labels.h"
#include "common/widgets/plaindialog.h"
#include "common/widgets/plaintip.h"
#include "connections/kubefields.h"
#include "connections/masterpasswords.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFileDialog>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QRegularExpression>
#include <QSpinBox>
#include <QToolButton>

#include <ranges>

namespace lockscope {

namespace {

constexpr int highestPort = 65535;
constexpr int highestDatabase = 1'000'000;

QString joined(const QList<ConnectionSpec>& specs)
{
    const auto uris = specs | std::views::transform(storableUri) | std::ranges::to<QStringList>();
    return uris.join(QLatin1Char(' '));
}

/// A lone word before the `@` goes to the user's field or, as a pasted password, to the password's: there the operator
/// sees what it was taken for.
Result<QList<ConnectionSpec>> parsed(const QString& text)
{
    Result<QList<ConnectionSpec>> specs = parseConnectionUris(text);
    if (!specs)
        return specs;
    for (ConnectionSpec& spec : *specs) {
        if (!spec.isLoneWord)
            continue;
        const Secret word = spec.password;
        spec.settleLoneWord();
        if (std::exchange(spec.isLoneWord, false))
            spec.password = word;
    }
    return specs;
}

QWidget* row(std::initializer_list<QWidget*> widgets)
{
    auto* holder = new QWidget;
    auto* layout = flushLayout<QHBoxLayout>(holder);
    for (QWidget* widget : widgets)
        layout->addWidget(widget, qobject_cast<QLineEdit*>(widget) ? 1 : 0);
    return holder;
}

} // namespace

ConnectionFields::ConnectionFields(QWidget* parent)
    : QWidget(parent)
    , m_form(new QFormLayout(this))
    , m_advanced(new QWidget(this))
    , m_advancedForm(new QFormLayout(m_advanced))
    , m_uri(new QLineEdit(this))
    , m_way(new QComboBox(this))
    , m_host(new QLineEdit(this))
    , m_port(new QSpinBox(this))
    , m_path(new QLineEdit(this))
    , m_nodes(new QLineEdit(this))
    , m_master(new QLineEdit(this))
    , m_sentinelLogin(new QCheckBox(tr("The Sentinels have their own credentials"), this))
    , m_sentinelUser(new QLineEdit(this))
    , m_sentinelPassword(new QLineEdit(this))
    , m_database(new QSpinBox(this))
    , m_user(new QLineEdit(this))
    , m_scan(new QCheckBox(tr("Scan on a repl&ica to reduce load on the master"), this))
    , m_ssh(new QLineEdit(this))
    , m_sshNote(new QLabel(this))
    , m_tls(new QCheckBox(tr("Encrypt with T&LS"), this))
    , m_serverName(new QLineEdit(this))
    , m_insecure(new QCheckBox(tr("Accept an&y certificate (insecure)"), this))
{
    build();
    connect(m_uri, &QLineEdit::textEdited, this, &ConnectionFields::readUri);
    connect(m_uri, &QLineEdit::editingFinished, this, &ConnectionFields::tidyUri);
    for (QLineEdit* edit : { m_host, m_nodes })
        connect(edit, &QLineEdit::textEdited, this, [this, edit](const QString& text) {
            const bool isPasted = qAbs(text.size() - edit->property("last").toInt()) > 1;
            edit->setProperty("last", int(text.size()));
            if (isPasted)
                spreadPasted(text);
        });
    connect(m_way, &QComboBox::currentIndexChanged, this, [this] {
        showRows();
        readFields();
    });
    connect(m_ssh, &QLineEdit::textChanged, this, [this](const QString& text) {
        showFormRow(m_advancedForm, m_sshNote, !m_ssh->isHidden() && !text.isEmpty());
        m_sshGiven = m_sshGiven || !m_updating;
    });
    connect(m_user, &QLineEdit::textChanged, this, [this] { m_userGiven = m_userGiven || !m_updating; });
    for (QLineEdit* edit : { m_host, m_path, m_nodes, m_master, m_sentinelUser, m_user, m_ssh, m_caFile, m_certFile,
             m_keyFile, m_serverName })
        connect(edit, &QLineEdit::textChanged, this, &ConnectionFields::readFields);
    for (QSpinBox* box : { m_port, m_database })
        connect(box, &QSpinBox::valueChanged, this, &ConnectionFields::readFields);
    for (QCheckBox* box : { m_sentinelLogin, m_scan, m_tls, m_insecure })
        connect(box, &QCheckBox::toggled, this, [this] {
            showRows();
            readFields();
        });
    setSpecs({ *parseConnectionUri(QStringLiteral("redis://127.0.0.1:6379/0")) });
}

void ConnectionFields::build()
{
    m_form->setContentsMargins(0, 0, 0, 0);
    m_form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    for (const QString& title : { tr("Standalone"), tr("Unix socket"), tr("Sentinel"), tr("Cluster"),
             tr("Quorum of independent masters"), tr("Sandbox") })
        m_way->addItem(title);
    m_uri->setPlaceholderText(
        tr("paste an address: redis://user:password@host:port/db, host:port or a redis-cli command"));
    addClearButton(m_uri);
    m_uri->setObjectName(QStringLiteral("uri"));
    m_host->setObjectName(QStringLiteral("host"));
    m_port->setRange(1, highestPort);
    m_port->setAccessibleName(tr("Port"));
    m_database->setRange(0, highestDatabase);
    m_nodes->setPlaceholderText(tr("host:port, host:port"));
    m_nodes->setObjectName(QStringLiteral("nodes"));
    m_master->setPlaceholderText(tr("the master name configured in Sentinel, for example mymaster"));
    m_user->setPlaceholderText(tr("default"));
    m_user->setObjectName(QStringLiteral("user"));
    m_serverName->setPlaceholderText(tr("default: the host name"));
    m_host->setAccessibleName(tr("Host"));
    auto* portLabel = new QLabel(tr("&Port:"), this);
    portLabel->setBuddy(m_port);
    m_hostRow = row({ m_host, portLabel, m_port });
    m_form->addRow(tr("&URI:"), m_uri);
    m_form->addRow(tr("&Kind:"), m_way);
    m_form->addRow(tr("&Host:"), m_hostRow);
    addFile(m_form, tr("Socket &path:"), m_path, tr("Unix socket"));
    m_form->addRow(tr("&Nodes:"), m_nodes);
    m_form->addRow(tr("&Master name:"), m_master);
    addSentinelRows();
    m_userRow = new QWidget(this);
    (new QVBoxLayout(m_userRow))->setContentsMargins(0, 0, 0, 0);
    m_form->addRow(tr("Us&er:"), m_userRow);
    qobject_cast<QLabel*>(m_form->labelForField(m_userRow))->setBuddy(m_user);
    m_user->setAccessibleName(tr("Username"));
    addAdvancedRows();
    addBareRow(m_form, m_tls);
    addFile(m_form, tr("CA certi&ficate:"), m_caFile, tr("CA certificate"));
    addFile(m_form, tr("Client certificate:"), m_certFile, tr("Client certificate"));
    addFile(m_form, tr("Client key:"), m_keyFile, tr("Client key"));
    m_form->addRow(tr("Server name (SNI):"), m_serverName);
    addBareRow(m_form, m_insecure);
    m_caFile->setPlaceholderText(tr("default: system certificates"));
    m_tlsRows
        = { m_caFile->parentWidget(), m_certFile->parentWidget(), m_keyFile->parentWidget(), m_serverName, m_insecure };
    m_pathRow = m_path->parentWidget();
}

void ConnectionFields::addAdvancedRows()
{
    m_advancedForm->setContentsMargins(0, 0, 0, 0);
    m_advancedForm->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    m_ssh->setPlaceholderText(tr("user@host or an alias from your SSH configuration; default: no SSH"));
    m_ssh->setObjectName(QStringLiteral("ssh"));
    m_sshNote->setText(tr("Uses this machine's ssh client, your SSH agent and ~/.ssh/config."));
    m_ssh->setToolTip(plainTip(tr("All traffic goes through SSH. The SSH login must work without interactive prompts. "
                                  "Host names and addresses are resolved on the SSH host.")));
    makeNote(m_sshNote);
    m_scan->setObjectName(QStringLiteral("scan"));
    m_scan->setToolTip(tr("Locks found on a replica are confirmed on the master before they are shown. If the replica "
                          "is unreachable or lagging, Lockscope notifies you and scans the master instead."));
    m_advancedForm->addRow(tr("&Database:"), m_database);
    m_advancedForm->addRow(tr("SSH tunnel:"), m_ssh);
    addBareRow(m_advancedForm, m_sshNote);
    m_kube = new KubeFields(this);
    m_advancedForm->addRow(tr("Kubernetes:"), m_kube);
    connect(m_kube, &KubeFields::changed, this, [this] {
        // The proposed local address says nothing about the target.
        if (!m_kube->target().isEmpty() && m_host->text() == u"127.0.0.1" && m_port->value() == 6379)
            m_host->clear();
        showRows();
        readFields();
    });
    addBareRow(m_advancedForm, m_scan);
}

bool ConnectionFields::hasAdvancedValues() const
{
    return m_database->value() != 0 || !m_ssh->text().isEmpty() || m_scan->isChecked() || !m_kube->target().isEmpty();
}

void ConnectionFields::placePasswords(QLayout* beside, QWidget* below)
{
    auto* line = addParts(new QHBoxLayout, { { m_user, 2 }, { beside, 3 } });
    auto* column = static_cast<QVBoxLayout*>(m_userRow->layout());
    addParts(column, { line, below });
}

void ConnectionFields::addSentinelRows()
{
    m_sentinelLogin->setObjectName(QStringLiteral("sentinelLogin"));
    m_sentinelUser->setObjectName(QStringLiteral("sentinelUser"));
    m_sentinelUser->setPlaceholderText(tr("default"));
    m_sentinelPassword->setObjectName(QStringLiteral("sentinelPassword"));
    m_sentinelPassword->setEchoMode(QLineEdit::Password);
    m_sentinelPassword->setPlaceholderText(tr("saved in the desktop keychain"));
    addBareRow(m_form, m_sentinelLogin);
    m_form->addRow(tr("Sentinel user:"), m_sentinelUser);
    m_form->addRow(tr("Sentinel password:"), m_sentinelPassword);
}

void ConnectionFields::offerRecentUris(const QStringList& uris)
{
    m_uri->selectAll();
    m_uri->setFocus();
    if (uris.isEmpty())
        return;
    auto* menu = new QMenu(this);
    menu->setObjectName(QStringLiteral("recentUris"));
    for (const QString& uri : uris) {
        connect(
            menu->addAction(QString(uri).replace(u'&', QStringLiteral("&&"))), &QAction::triggered, this, [this, uri] {
                m_uri->setText(uri);
                readUri(uri);
            });
    }
    QAction* open = m_uri->addAction(themedIcon(QStringLiteral("history")), QLineEdit::TrailingPosition);
    open->setText(tr("Recent servers"));
    open->setShortcut(Qt::ALT | Qt::Key_Down);
    open->setShortcutContext(Qt::WidgetShortcut);
    connect(
        open, &QAction::triggered, menu, [this, menu] { menu->popup(m_uri->mapToGlobal(m_uri->rect().bottomLeft())); });
}

void ConnectionFields::setSentinelPasswordStored()
{
    m_sentinelLogin->setChecked(true);
    m_sentinelPassword->setPlaceholderText(tr("password stored; type here to replace it"));
}

bool ConnectionFields::hasSentinelCredentials() const { return way() == Way::Sentinel && m_sentinelLogin->isChecked(); }

Secret ConnectionFields::sentinelPassword() const
{
    return hasSentinelCredentials() ? Secret(m_sentinelPassword->text().toUtf8()) : Secret();
}

void ConnectionFields::addFile(QFormLayout* form, const QString& label, QLineEdit*& edit, const QString& title)
{
    if (edit == nullptr)
        edit = new QLineEdit(this);
    auto* choose = new QToolButton(this);
    choose->setText(tr("Choose\u2026"));
    choose->setAccessibleName(tr("Choose: %1").arg(title));
    QLineEdit* target = edit;
    connect(choose, &QToolButton::clicked, this, [this, target, title] {
        auto* dialog = deletedOnClose(new QFileDialog(window(), title, target->text()));
        dialog->setFileMode(QFileDialog::ExistingFile);
        connect(dialog, &QFileDialog::fileSelected, target, &QLineEdit::setText);
        dialog->open();
    });
    form->addRow(label, row({ edit, choose }));
    if (auto* buddy = qobject_cast<QLabel*>(form->labelForField(edit->parentWidget())))
        buddy->setBuddy(edit);
    edit->setAccessibleName(title);
}

void ConnectionFields::setSpecs(const QList<ConnectionSpec>& specs)
{
    m_specs = specs;
    for (ConnectionSpec& spec : m_specs)
        spec.forgetPasswords();
    m_isGood = !m_specs.isEmpty();
    m_uri->setText(joined(m_specs));
    m_uri->setCursorPosition(0);
    showFields();
    Q_EMIT changed();
}

Result<QList<ConnectionSpec>> ConnectionFields::specs() const
{
    if (!m_isGood)
        return fail(m_error);
    return m_specs;
}

void ConnectionFields::readUri(const QString& text)
{
    Result<QList<ConnectionSpec>> specs = parsed(text);
    m_isGood = specs.has_value();
    if (!specs) {
        m_error = specs.error();
        Q_EMIT changed();
        return;
    }
    const Secret password = joinPasswords(*specs);
    const Secret ofSentinels = specs->constFirst().sentinelPassword;
    for (ConnectionSpec& spec : *specs)
        spec.forgetPasswords();
    m_specs = std::move(*specs);
    if (!ofSentinels.isEmpty())
        m_sentinelPassword->setText(QString::fromUtf8(ofSentinels.reveal()));
    showFields();
    if (!password.isEmpty())
        Q_EMIT passwordPasted(password);
    // Pasted in one go; while it is typed, the line stays as it is until it is left.
    if ((!password.isEmpty() || !ofSentinels.isEmpty()) && qAbs(text.size() - m_uri->property("last").toInt()) > 1)
        tidyUri();
    m_uri->setProperty("last", int(m_uri->text().size()));
    Q_EMIT changed();
}

/// A whole address in the place of a host fills all fields, as it does in the line above.
void ConnectionFields::spreadPasted(const QString& text)
{
    static const QRegularExpression whole(QStringLiteral("://|^\\S+:[0-9]+$|\\s\\S*[-=:]"));
    const bool isList = way() != Way::Server && !text.contains(QLatin1StringView("://"));
    if (isList || !text.contains(whole) || !parsed(text))
        return;
    m_uri->setText(text);
    readUri(text);
    tidyUri();
}

void ConnectionFields::tidyUri()
{
    if (m_isGood && m_uri->text() != joined(m_specs))
        m_uri->setText(joined(m_specs));
}

ConnectionFields::Way ConnectionFields::way() const { return Way(m_way->currentIndex()); }

QString ConnectionFields::nodesText() const
{
    QStringList texts;
    for (const ConnectionSpec& spec : m_specs) {
        for (const Endpoint& node : spec.endpoints) {
            Endpoint endpoint = node;
            endpoint.via.clear();
            endpoint.host.replace(QLatin1Char('%'), QLatin1StringView("%25")); // as in a URI
            texts.append(endpoint.text());
        }
    }
    return texts.join(QStringLiteral(", "));
}

void ConnectionFields::showFields()
{
    m_updating = true;
    const ConnectionSpec spec = m_specs.value(0);
    const Way way = m_specs.size() > 1        ? Way::Quorum
        : spec.topology == Topology::Sentinel ? Way::Sentinel
        : spec.topology == Topology::Cluster  ? Way::Cluster
        : spec.topology == Topology::Sandbox  ? Way::Sandbox
        : spec.link == LinkKind::Unix         ? Way::Socket
                                              : Way::Server;
    m_way->setCurrentIndex(int(way));
    m_host->setText(spec.endpoint().port == 0 ? QString() : spec.endpoint().host);
    m_port->setValue(spec.endpoint().port == 0 ? 6379 : spec.endpoint().port);
    m_path->setText(spec.endpoint().path);
    m_nodes->setText(nodesText());
    m_master->setText(spec.sentinelMaster);
    m_sentinelUser->setText(spec.sentinelUser);
    if (!spec.sentinelUser.isEmpty() || !m_sentinelPassword->text().isEmpty())
        m_sentinelLogin->setChecked(true);
    m_database->setValue(spec.database);
    m_user->setText(spec.user);
    m_scan->setChecked(spec.scanOnReplica);
    m_ssh->setText(kubeTargetOf(spec.endpoint()) ? QString() : spec.endpoint().via);
    m_kube->setSpec(spec);
    m_sshGiven = false;
    m_userGiven = false;
    m_tls->setChecked(spec.link == LinkKind::Tls);
    m_caFile->setText(spec.tls.caCertificateFile);
    m_certFile->setText(spec.tls.certificateFile);
    m_keyFile->setText(spec.tls.keyFile);
    m_serverName->setText(spec.tls.serverName);
    m_insecure->setChecked(spec.tls.insecure);
    showRows();
    m_updating = false;
}

void ConnectionFields::showRows()
{
    const Way shown = way();
    const bool isNetwork = shown != Way::Socket && shown != Way::Sandbox;
    showFormRow(m_form, m_hostRow, shown == Way::Server);
    showFormRow(m_form, m_pathRow, shown == Way::Socket);
    showFormRow(m_form, m_nodes, shown == Way::Sentinel || shown == Way::Cluster || shown == Way::Quorum);
    showFormRow(m_form, m_master, shown == Way::Sentinel);
    showFormRow(m_form, m_sentinelLogin, shown == Way::Sentinel);
    showFormRow(m_form, m_sentinelUser, hasSentinelCredentials());
    showFormRow(m_form, m_sentinelPassword, hasSentinelCredentials());
    showFormRow(m_advancedForm, m_database, shown != Way::Sandbox);
    showFormRow(m_form, m_userRow, shown != Way::Sandbox);
    showFormRow(m_advancedForm, m_scan, isNetwork);
    showFormRow(m_advancedForm, m_ssh, isNetwork);
    showFormRow(m_advancedForm, m_kube, isNetwork);
    m_host->setPlaceholderText(
        m_kube->target().isEmpty() ? QString() : tr("default: the Redis port of the Kubernetes target"));
    showFormRow(m_advancedForm, m_sshNote, isNetwork && !m_ssh->text().isEmpty());
    showFormRow(m_form, m_tls, isNetwork);
    for (QWidget* field : std::as_const(m_tlsRows))
        showFormRow(m_form, field, isNetwork && m_tls->isChecked());
}

/// The masters of a quorum may each be behind another host, which one field cannot show.
QString ConnectionFields::viaOf(const Endpoint& endpoint) const
{
    for (const ConnectionSpec& spec : m_specs) {
        for (const Endpoint& known : spec.endpoints) {
            if (!m_sshGiven && !kubeTargetOf(known) && known.host == endpoint.host && known.port == endpoint.port)
                return known.via;
        }
    }
    return m_ssh->text().trimmed();
}

/// Nor can one field show the users that they may have of their own.
QString ConnectionFields::userOf(const Endpoint& endpoint) const
{
    for (const ConnectionSpec& spec : m_specs) {
        const Endpoint known = spec.endpoint();
        if (!m_userGiven && known.host == endpoint.host && known.port == endpoint.port)
            return spec.user;
    }
    return m_user->text().trimmed();
}

Result<QList<Endpoint>> ConnectionFields::nodes() const
{
    QList<Endpoint> endpoints;
    static const QRegularExpression separators(QStringLiteral("[\\s,;]+"));
    const QString scheme
        = way() == Way::Sentinel ? QStringLiteral("redis-sentinel://%1?master=m") : QStringLiteral("redis://%1");
    for (const QString& node : m_nodes->text().split(separators, Qt::SkipEmptyParts)) {
        const Result<ConnectionSpec> spec = parseConnectionUri(scheme.arg(node));
        if (!spec)
            return fail(spec.error());
        Endpoint endpoint = spec->endpoint();
        endpoint.via = viaOf(endpoint);
        endpoints.append(endpoint);
    }
    if (endpoints.isEmpty())
        return fail(ErrorKind::Usage, tr("enter at least one node as host:port"));
    if (way() == Way::Quorum && endpoints.size() < 2)
        return fail(ErrorKind::Usage, tr("a quorum requires several masters: host:port, host:port, host:port"));
    return endpoints;
}

/// Applies the Kubernetes fields, and validates the result as a URI.
Result<QList<ConnectionSpec>> ConnectionFields::throughKube(QList<ConnectionSpec> specs) const
{
    if (Endpoint& first = specs.first().endpoints.first(); first.host.isEmpty() && !m_kube->target().isEmpty())
        first.port = 0;
    return withKube(specs, m_kube->target(), {})
        .and_then([](const QList<ConnectionSpec>& reached) { return parsed(joined(reached)); })
        .and_then([this](const QList<ConnectionSpec>& read) { return withKube(read, {}, m_kube->secret()); });
}

Status ConnectionFields::checkFields()
{
    // Starts from what is there, so that what has no field here is kept.
    ConnectionSpec spec = m_specs.value(0);
    const Way chosen = way();
    spec.topology = chosen == Way::Sentinel ? Topology::Sentinel
        : chosen == Way::Cluster            ? Topology::Cluster
        : chosen == Way::Sandbox            ? Topology::Sandbox
                                            : Topology::Standalone;
    const bool isNetwork = chosen != Way::Socket && chosen != Way::Sandbox;
    spec.link = !isNetwork ? LinkKind::Unix : m_tls->isChecked() ? LinkKind::Tls : LinkKind::Tcp;
    spec.scanOnReplica = isNetwork && m_scan->isChecked();
    spec.user = chosen == Way::Sandbox ? QString() : m_user->text().trimmed();
    spec.isLoneWord = false;
    spec.database = chosen == Way::Sandbox ? 0 : m_database->value();
    spec.sentinelMaster = chosen == Way::Sentinel ? m_master->text().trimmed() : QString();
    spec.sentinelUser = hasSentinelCredentials() ? m_sentinelUser->text().trimmed() : QString();
    if (chosen != Way::Sandbox)
        spec.sandbox = {};
    spec.tls = {};
    if (spec.link == LinkKind::Tls)
        spec.tls = { m_caFile->text().trimmed(), m_certFile->text().trimmed(), m_keyFile->text().trimmed(),
            m_serverName->text().trimmed(), m_insecure->isChecked() };
    QList<ConnectionSpec> specs;
    if (chosen == Way::Server) {
        spec.endpoints
            = { Endpoint { m_host->text().trimmed(), quint16(m_port->value()), {}, m_ssh->text().trimmed() } };
    } else if (chosen == Way::Socket) {
        spec.endpoints = { Endpoint { {}, 0, m_path->text() } };
        if (!m_path->text().startsWith(QLatin1Char('/')))
            return fail(ErrorKind::Usage, tr("a Unix socket path must begin with '/'"));
    } else if (chosen == Way::Sandbox) {
        spec.endpoints.clear();
    } else {
        const Result<QList<Endpoint>> endpoints = nodes();
        if (!endpoints)
            return fail(endpoints.error());
        spec.endpoints = *endpoints;
    }
    if (chosen == Way::Quorum) {
        for (const Endpoint& endpoint : std::as_const(spec.endpoints)) {
            ConnectionSpec master = spec;
            master.endpoints = { endpoint };
            master.user = userOf(endpoint);
            specs.append(master);
        }
    } else {
        specs.append(spec);
    }
    Result<QList<ConnectionSpec>> checked = isNetwork ? throughKube(specs) : parsed(joined(specs));
    if (!checked)
        return fail(checked.error());
    m_specs = std::move(*checked);
    return {};
}

void ConnectionFields::readFields()
{
    if (m_updating)
        return;
    const Status status = checkFields();
    m_isGood = status.has_value();
    if (status)
        m_uri->setText(joined(m_specs));
    else
        m_error = status.error();
    m_uri->setProperty("last", int(m_uri->text().size()));
    Q_EMIT changed();
}

} // namespace lockscope
