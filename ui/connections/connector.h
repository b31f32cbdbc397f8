// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/style/theme.h"
#include "connections/connectionchoice.h"

#include <QObject>
#include <QPointer>

namespace lockscope {

class SavedConnectionsFile;
class HeldLocks;
class MessageStrip;
struct SavedConnection;
struct SavedConnections;
class SecretStore;
class Session;
class Settings;

/// Connects a tab to its server: fetches the password, makes the deployment, owns it, puts it into the
/// session, and remembers what was chosen.
class Connector final : public QObject {
    Q_OBJECT
public:
    struct Options {
        const SavedConnectionsFile& book;
        SecretStore& secrets;
        bool alwaysReadOnly = false; ///< no dialog can lift it
        bool rememberConnections = true;
    };
    /// All outlive it. `notice` tells what went wrong; before `held` locks are left behind, the operator is asked.
    Connector(DeploymentFactory factory, Settings& settings, Session& session, HeldLocks& held, MessageStrip& notice,
        const Options& options, QWidget* window);
    ~Connector() override;

    [[nodiscard]] const ConnectionChoice& choice() const { return m_choice; }
    void setVerifyRate(int keysPerSecond); ///< from now on, for every connection

    void connectTo(const ConnectionChoice& choice);
    void connectNoted(const ConnectionChoice& choice, const QString& note);
    void connectSaved(const SavedConnection& connection, const ConnectionChoice& wanted);
    /// After a question where locks are held that would be left behind.
    void changeTo(const SavedConnection& connection, const DatabaseChoice& databases = {});
    [[nodiscard]] QList<SavedConnection> savedConnections() const; ///< read anew; none where that fails
    void connectWithCredentials(const QString& user, const Secret& password);
    void watchOnly(const QList<QByteArray>& matches);
    /// If `production` shares a server with this connection, reconnects as production at once and says so.
    void protectLike(const ConnectionChoice& production);
    /// After the saved connections have changed: takes the name under which this connection is saved now, and protects
    /// the tab if a saved production connection shares a server with it.
    void followSavedConnections();
    void protect(); ///< reconnects as production at once and says so
    void refuseLink(const QString& servers); ///< explains why a link to a Kubernetes target is not followed
    void showPasswordNote(const QString& note); ///< why the password is missing; empty: it is not

Q_SIGNALS:
    void aboutToConnect();
    void renamed(); ///< ConnectionChoice::savedName has changed without a new connection
    void failed(const lockscope::Error& error); ///< the deployment could not be made, or has given up

private:
    void connectKnown(ConnectionChoice choice, const QString& note);
    [[nodiscard]] bool isSavedAsProduction(const ConnectionChoice& choice) const;
    [[nodiscard]] bool mayBeSavedAsProduction(const SavedConnections& saved) const; ///< by another address
    void protectSavedMasters(); ///< those that are saved by another address
    void retryProtection(const Error& error);
    void permitWrites();
    void connectAfterKubectl();
    void adopt(std::unique_ptr<Deployment> deployment);
    void followOrFail(const Error& error);
    void remember(const QList<ConnectionSpec>& masters);

    DeploymentFactory m_factory;
    Settings& m_settings;
    Session& m_session;
    HeldLocks& m_held;
    MessageStrip& m_notice;
    const Options m_options;
    QWidget* m_window;
    ConnectionChoice m_choice;
    bool m_hasSentinelRefused = false; ///< the last failure: typed credentials are for the Sentinels
    bool m_areMastersKnown = false; ///< to the current deployment
    bool m_explainsWithheldWrites = false; ///< in the notice
    int m_verifyRate;
    std::unique_ptr<Deployment> m_deployment;
    std::unique_ptr<QObject> m_preparation; ///< owns the kubectl that the current choice waits for
};

} // namespace lockscope
