// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/connector.h"
#include "tab/windowcontext.h"

namespace lockscope {

class ArmStrip;
class BannerArea;
class ConnectionStrip;
class FramedWindows;
class NotificationQuestion;
class PasswordForm;
class StatusItem;
class WindowFrame;

/// Which server the window is connected to, whether it may write there, and what is wrong: joins the connector to the
/// strips that say so, to the window's title and frame, and to the operator's actions. GUI thread.
class ConnectionControl final : public QObject {
    Q_OBJECT
public:
    /// `held`: as Connector's.
    ConnectionControl(
        const WindowContext& context, DeploymentFactory factory, HeldLocks& held, const Connector::Options& options);
    ~ConnectionControl() override;

    // Widgets for the window to place.
    [[nodiscard]] ConnectionStrip* server() const { return m_server; }
    [[nodiscard]] StatusItem* statusItem() const { return m_statusItem; }
    [[nodiscard]] PasswordForm* passwordForm() const { return m_passwordForm; } ///< takes the place of the Locks page
    [[nodiscard]] ArmStrip* armStrip() const { return m_armStrip; }
    void addBanners(BannerArea& area) const;

    [[nodiscard]] Connector& connector() const { return *m_connector; }
    /// The file that is shown while no server is watched; empty: none.
    void setRecording(const QString& file);

Q_SIGNALS:
    void failed(const lockscope::Error& error); ///< and is on screen

private:
    void wireActions();
    void wireSession();
    void followDeployment();
    void showFailure(const Error& error);
    void refresh();
    void showTrouble();
    void showWriteAccess();
    void showTitle();
    [[nodiscard]] QWidget* makeArmDialog();

    const WindowContext m_context;
    QString m_recording;
    Connector* m_connector;
    ConnectionStrip* m_server;
    StatusItem* m_statusItem;
    ArmStrip* m_armStrip;
    WindowFrame* m_windowFrame;
    FramedWindows* m_framedWindows;
    MessageStrip* m_trouble; // goes when it is over
    QStringList m_causes; // of m_trouble, even while it is closed
    QStringList m_closedCauses;
    MessageStrip* m_rights; // what the server does not allow
    NotificationQuestion* m_question;
    PasswordForm* m_passwordForm;
    bool m_needsPassword = false;
};

} // namespace lockscope
