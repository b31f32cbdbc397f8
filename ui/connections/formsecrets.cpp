// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/formsecrets.h"

#include "connections/masterpasswords.h"
#include "connections/secretstore.h"

namespace lockscope {

FormSecrets::FormSecrets(const SavedConnection& stored, SecretStore& secrets, QObject* parent)
    : QObject(parent)
    , m_stored(stored)
    , m_secrets(secrets)
{
}

bool FormSecrets::isSupported() const { return m_secrets.isSupported(); }

bool FormSecrets::hasStoredPassword() const
{
    return !m_stored.id.isEmpty() && m_stored.passwordSource == PasswordSource::Keychain;
}

void FormSecrets::store(SavedConnection connection, const Typed& typed)
{
    if (connection.id.isEmpty()) {
        if (m_newId.isEmpty())
            m_newId = newConnectionId();
        connection.id = m_newId;
    }
    if (typed.sentinelPassword.isEmpty()) {
        if (!connection.hasSentinelPassword && (m_stored.hasSentinelPassword || m_hasWrittenSentinelPassword))
            forgetSecret(m_secrets, connection.sentinelSecretId());
        return storePassword(connection, typed.password);
    }
    Q_EMIT waitBegan(PasswordSource::Keychain);
    m_hasWrittenSentinelPassword = true;
    m_secrets.write(
        connection.sentinelSecretId(), typed.sentinelPassword, this, [this, connection, typed](const Status& status) {
            Q_EMIT waitEnded();
            if (status)
                storePassword(connection, typed.password);
            else
                Q_EMIT sentinelPasswordFailed(status.error());
        });
}

void FormSecrets::storePassword(const SavedConnection& connection, const Secret& typed)
{
    const bool usesKeychain = connection.passwordSource == PasswordSource::Keychain;
    if (!usesKeychain && hasStoredPassword())
        forgetSecret(m_secrets, connection.id);
    if (!usesKeychain || typed.isEmpty())
        return Q_EMIT stored(connection);
    const auto finish = [this, connection](const Status& status) {
        Q_EMIT waitEnded();
        if (!status)
            return Q_EMIT passwordFailed(status.error());
        Q_EMIT passwordWritten();
        Q_EMIT stored(connection);
    };
    Q_EMIT waitBegan(PasswordSource::Keychain);
    complete(connection, typed, [this, id = connection.id, finish](const Result<Secret>& password) {
        if (password)
            m_secrets.write(id, *password, this, finish);
        else
            finish(fail(password.error()));
    });
}

void FormSecrets::complete(
    const SavedConnection& connection, const Secret& typed, UniqueFunction<void(Result<Secret>)> handler)
{
    if (!hasStoredPassword() || !hasOwnPasswords(typed))
        return handler(typed);
    auto merge = [connection, typed, handler = std::move(handler)](const Result<Secret>& kept) mutable {
        if (kept || kept.error().serverCode == "NOTFOUND")
            handler(completePasswords(connection.specs, typed, kept.value_or(Secret())));
        else
            handler(fail(kept.error()));
    };
    m_secrets.read(m_stored.id, this, std::move(merge));
}

void FormSecrets::keep(const SavedConnection& saved)
{
    m_stored = saved;
    m_newId.clear();
}

void FormSecrets::discard()
{
    if (!m_newId.isEmpty())
        forgetSecret(m_secrets, m_newId);
    if (m_hasWrittenSentinelPassword && !m_stored.hasSentinelPassword) {
        SavedConnection abandoned;
        abandoned.id = m_stored.id.isEmpty() ? m_newId : m_stored.id;
        forgetSecret(m_secrets, abandoned.sentinelSecretId());
    }
}

void FormSecrets::resolve(
    SavedConnection connection, const Typed& typed, const std::function<void(const OpenedConnection&)>& handler)
{
    const auto finish = [this, handler](const OpenedConnection& opened) {
        Q_EMIT waitEnded();
        handler(opened);
    };
    connection.specs.first().sentinelPassword = typed.sentinelPassword;
    if (typed.password.isEmpty() && connection.id.isEmpty() && connection.passwordSource == PasswordSource::Keychain)
        connection.passwordSource = PasswordSource::None;
    Q_EMIT waitBegan(connection.passwordSource);
    if (typed.password.isEmpty())
        return openSaved(connection, m_secrets, this, finish);
    complete(connection, typed.password, [this, connection, typed, finish](const Result<Secret>& password) {
        const QString note = password ? QString() : password.error().detail;
        addSentinelPassword(
            connection, { choiceOf(connection, password.value_or(typed.password)), note }, m_secrets, this, finish);
    });
}

} // namespace lockscope
