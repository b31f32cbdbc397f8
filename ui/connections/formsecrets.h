// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/connectionopener.h"

namespace lockscope {

/// Moves the passwords of one connection form to and from the secret store, and removes those of a connection that was
/// never saved. GUI thread; nothing blocks.
class FormSecrets final : public QObject {
    Q_OBJECT
public:
    /// What the form contains. An empty password leaves the stored one as it is.
    struct Typed {
        Secret password;
        Secret sentinelPassword;
    };

    /// `stored` is the connection as it is saved now; it has no id if it is new. `secrets` outlives this object.
    FormSecrets(const SavedConnection& stored, SecretStore& secrets, QObject* parent);

    /// False if this build has no keychain support.
    [[nodiscard]] bool isSupported() const;
    /// Gives a new connection its id and stores the passwords. Ends with stored() or one of the failure signals.
    void store(SavedConnection connection, const Typed& typed);
    /// The connection has been saved, so its passwords must stay.
    void keep(const SavedConnection& saved);
    /// The form was canceled: removes the passwords that no saved connection refers to.
    void discard();
    /// Completes `connection` with the typed passwords, or else with those of its password source.
    void resolve(
        SavedConnection connection, const Typed& typed, const std::function<void(const OpenedConnection&)>& handler);

Q_SIGNALS:
    void waitBegan(lockscope::PasswordSource source);
    void waitEnded();
    void passwordWritten();
    void stored(const lockscope::SavedConnection& connection);
    void passwordFailed(const lockscope::Error& error);
    void sentinelPasswordFailed(const lockscope::Error& error);

private:
    [[nodiscard]] bool hasStoredPassword() const;
    /// Adds the stored passwords of the masters whose fields were left empty.
    void complete(const SavedConnection& connection, const Secret& typed, UniqueFunction<void(Result<Secret>)> handler);
    void storePassword(const SavedConnection& connection, const Secret& typed);

    SavedConnection m_stored;
    SecretStore& m_secrets;
    QString m_newId; ///< under which the passwords of a new connection were written
    bool m_hasWrittenSentinelPassword = false;
};

} // namespace lockscope
