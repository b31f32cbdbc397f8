// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/command.h"
#include "redis/connectionuri.h"
#include "redis/link/passwordprovider.h"

#include <QTimer>

#include <functional>

namespace lockscope {

/// Keeps one ServerLink authenticated with the passwords of a PasswordProvider. Lives in the link's thread.
class LinkCredentials final : public QObject {
public:
    /// Sends the AUTH command on the link. The reply goes to accepted() or reauthenticationFailed(). Returns false if
    /// the link cannot send it now.
    using Sender = std::function<bool(const Command& auth)>;

    /// `spec` must have a password provider.
    LinkCredentials(const ConnectionSpec& spec, Sender send, QObject* parent);

    /// Whether `error` says that the server rejected the password. `isAuthReply`: the error is the reply to AUTH.
    [[nodiscard]] static bool isRejection(const Error& error, bool isAuthReply);

    void linkOpened();
    void linkReady(); ///< starts the scheduled re-authentication
    void linkDown();
    /// AUTH with the current password.
    [[nodiscard]] Command authCommand();
    void accepted();
    /// The server rejected the password during the handshake. Returns true if AUTH will be sent again, with a newly
    /// fetched password; false if this connection attempt has already done that.
    [[nodiscard]] bool retryLogin();
    /// The connection stays authenticated with its previous password; AUTH is repeated later.
    void reauthenticationFailed(const Error& error);
    /// The error to report for a rejected login. Once a password of the provider has worked, a rejection is temporary:
    /// the error is then of kind Connect, so that long-running commands keep reconnecting.
    [[nodiscard]] Error loginError(Error rejection) const;

private:
    void update();

    const std::shared_ptr<PasswordProvider> m_provider;
    const QByteArray m_user;
    const Sender m_send;
    QTimer m_timer;
    Secret m_sent;
    Secret m_accepted;
    quint64 m_awaitedFetch = 0; ///< no AUTH is sent before the provider has finished this fetch
    bool m_isLoginWaiting = false;
    bool m_hasRetriedLogin = false; ///< in this connection attempt
    bool m_isReady = false;
    bool m_isReauthenticating = false;
    bool m_wasRejected = false;
    bool m_isRejectionTemporary = false;
};

} // namespace lockscope
