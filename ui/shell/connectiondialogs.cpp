// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/connectiondialogs.h"

#include "common/settings.h"
#include "common/widgets/plaindialog.h"
#include "connections/connectioneditor.h"
#include "connections/connectionsdialog.h"
#include "connections/connector.h"
#include "locks/status/health.h"
#include "memory/markfile.h"
#include "operations/heldlocksquestion.h"

namespace lockscope {

namespace {

/// The form starts with the current connection, or else with the most recent one.
SavedConnection connectionToPropose(const ConnectionChoice& current, const Settings& settings)
{
    SavedConnection connection = connectionOf(current);
    if (parseConnectionUri(storableUri(current.spec)))
        return connection;
    connection.specs = parseConnectionUris(settings.recentUris().value(0)).value_or(QList<ConnectionSpec>());
    connection.listen = settings.listenChoice();
    return connection;
}

/// Another server gets its own tab, unless this tab's connection does not work.
bool mayReconnect(DeploymentTab& tab, const ConnectionChoice& choice)
{
    const bool isSameServer
        = MarkFile::serverName(tab.connector().choice().masters()) == MarkFile::serverName(choice.masters());
    const Health health = tab.summary().health;
    return isSameServer || !tab.deployment() || health == Health::Disconnected || health == Health::Failed;
}

} // namespace

ConnectionDialogs::ConnectionDialogs(
    const DeploymentTab::Services& services, const QList<DeploymentTab*>& tabs, TabOpener openTab, QWidget* shell)
    : QObject(shell)
    , m_services(services)
    , m_tabs(tabs)
    , m_openTab(std::move(openTab))
    , m_shell(shell)
{
}

void ConnectionDialogs::openForm(DeploymentTab* tab)
{
    Settings* settings = &m_services.settings;
    const Result<SavedConnections> book = m_services.book.load();
    // As a child of its tab, the form cannot outlive the tab.
    auto* form = deletedOnClose(
        new ConnectionEditor(connectionToPropose(tab ? tab->connector().choice() : ConnectionChoice(), *settings),
            book ? book->groups() : QStringList(), m_services.secrets, tab ? tab : m_shell));
    form->offerConnect({ settings->recentUris(), m_services.options.alwaysReadOnly, true,
        [settings](const QList<ConnectionSpec>& masters) { return settings->environmentOf(masters); } });
    connect(form, &ConnectionEditor::saveRequested, this, [this, form](SavedConnection connection) {
        connection.lastUsedMs = SystemClock::instance().wallNow().toMSecsSinceEpoch();
        if (save(*form, connection))
            form->connectToSaved(connection);
    });
    connect(form, &ConnectionEditor::connectRequested, this,
        [this, tab, settings](const ConnectionChoice& choice, const QString& note) {
            if (choice.savedName.isEmpty())
                settings->setListenChoice(choice.listen);
            DeploymentTab* target = tab && mayReconnect(*tab, choice) ? tab : m_openTab();
            afterHeldLocks(*target->heldLocks(), target, [target, choice, note] {
                target->connector().connectTo(choice);
                target->connector().showPasswordNote(note);
            });
        });
    m_form = form;
    form->open();
}

void ConnectionDialogs::offerToSave(DeploymentTab& tab)
{
    const Result<SavedConnections> book = m_services.book.load();
    auto* form = deletedOnClose(new ConnectionEditor(
        connectionToSave(tab.connector().choice()), book ? book->groups() : QStringList(), m_services.secrets, &tab));
    connect(form, &ConnectionEditor::saveRequested, this, [this, form](const SavedConnection& connection) {
        if (!save(*form, connection))
            return;
        form->accept();
        updateTabs();
    });
    m_form = form;
    form->open();
}

bool ConnectionDialogs::save(ConnectionEditor& form, const SavedConnection& connection) const
{
    const auto saved = m_services.book.tryUpdate([&connection](SavedConnections& book) { book.put(connection); });
    if (!saved)
        form.showSaveError(
            makeError(ErrorKind::Storage, tr("Another program is updating the connections. Try again.")));
    else if (!*saved)
        form.showSaveError(saved->error());
    else if (m_saved)
        m_saved->reload();
    return saved && saved->has_value();
}

void ConnectionDialogs::updateTabs() const
{
    for (const DeploymentTab* tab : m_tabs)
        tab->connector().followSavedConnections();
}

ConnectionsDialog* ConnectionDialogs::openSaved()
{
    // A dialog that was closed may not have been deleted yet.
    if (!m_saved || m_saved->isHidden()) {
        m_saved = deletedOnClose(new ConnectionsDialog(m_services.book, m_services.secrets, m_shell));
        connect(m_saved, &ConnectionsDialog::chosen, this,
            [this](const ConnectionChoice& choice, const QString& note) { m_openTab()->connectNoted(choice, note); });
        connect(m_saved, &ConnectionsDialog::saved, this, &ConnectionDialogs::updateTabs);
        connect(m_saved, &ConnectionsDialog::otherRequested, this, [this] {
            m_saved->accept();
            openForm(nullptr);
        });
    }
    m_saved->show();
    m_saved->raise();
    m_saved->activateWindow();
    return m_saved;
}

void ConnectionDialogs::closeAll()
{
    if (m_form)
        m_form->close();
    if (!m_saved)
        return;
    for (QDialog* dialog : m_saved->findChildren<QDialog*>())
        dialog->close();
    m_saved->close();
}

} // namespace lockscope
