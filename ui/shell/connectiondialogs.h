// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tab/deploymenttab.h"

namespace lockscope {

class ConnectionEditor;
class ConnectionsDialog;

/// Opens the connection form and the list of saved connections for the shell. GUI thread.
class ConnectionDialogs final : public QObject {
    Q_OBJECT
public:
    using TabOpener = std::function<DeploymentTab*()>;

    /// `services` and `tabs`, the shell's list, outlive it. `openTab` adds an unconnected tab to `shell`.
    ConnectionDialogs(
        const DeploymentTab::Services& services, const QList<DeploymentTab*>& tabs, TabOpener openTab, QWidget* shell);

    /// Opens the form to change the server of `tab`, after asking about its held locks. If `tab` is null, the chosen
    /// server gets a new tab.
    void openForm(DeploymentTab* tab);
    /// Opens the form to save the connection that `tab` uses.
    void offerToSave(DeploymentTab& tab);
    /// Shows the saved connections. The one that the user chooses gets a new tab.
    ConnectionsDialog* openSaved();
    void closeAll();

private:
    /// False: the form shows why the connection was not saved.
    [[nodiscard]] bool save(ConnectionEditor& form, const SavedConnection& connection) const;
    void updateTabs() const; ///< after the saved connections have changed

    const DeploymentTab::Services& m_services;
    const QList<DeploymentTab*>& m_tabs;
    const TabOpener m_openTab;
    QWidget* m_shell;
    QPointer<ConnectionEditor> m_form;
    QPointer<ConnectionsDialog> m_saved;
};

} // namespace lockscope
