// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/secretstore.h"

#include "base/logging.h"
#include "connections/keychaintask.h"
#include "connections/savedconnections.h"

#include <QCoreApplication>
#include <QEventLoopLocker>
#include <QTimer>

#include <memory>

#ifndef LOCKSCOPE_NO_KEYCHAIN
#include <qt6keychain/keychain.h>
#endif

namespace lockscope {

#ifdef LOCKSCOPE_NO_KEYCHAIN

namespace {

template <typename Handler> void refuseWithoutKeychain(QObject* guard, Handler handler)
{
    QTimer::singleShot(0, guard, [kept = std::make_shared<Handler>(std::move(handler))] {
        (*kept)(fail(ErrorKind::NotSupported,
            QCoreApplication::translate("lockscope::SecretStore", "this build of Lockscope has no keychain support")));
    });
}

} // namespace

bool KeychainSecretStore::isSupported() const { return false; }

void KeychainSecretStore::read(const QString& /*id*/, QObject* guard, UniqueFunction<void(Result<Secret>)> handler)
{
    refuseWithoutKeychain(guard, std::move(handler));
}

void KeychainSecretStore::write(
    const QString& /*id*/, const Secret& /*secret*/, QObject* guard, UniqueFunction<void(Status)> handler)
{
    refuseWithoutKeychain(guard, std::move(handler));
}

void KeychainSecretStore::remove(const QString& /*id*/, QObject* guard, UniqueFunction<void(Status)> handler)
{
    refuseWithoutKeychain(guard, std::move(handler));
}

#else

namespace {

QString program() { return QStringLiteral("org.lockscope.Lockscope"); }

/// Writing and removing go on when whoever wanted them is gone, and must not be cut off by the end of the program.
void holdProgram(QKeychain::Job* job, std::chrono::milliseconds patience)
{
    const auto lock = std::make_shared<std::unique_ptr<QEventLoopLocker>>(std::make_unique<QEventLoopLocker>());
    QObject::connect(job, &QKeychain::Job::finished, job, [lock] { lock->reset(); });
    QTimer::singleShot(patience, job, [lock] { lock->reset(); });
}

} // namespace

bool KeychainSecretStore::isSupported() const { return true; }

void KeychainSecretStore::read(const QString& id, QObject* guard, UniqueFunction<void(Result<Secret>)> handler)
{
    auto* job = new QKeychain::ReadPasswordJob(program());
    KeychainTask::run(job, id, m_patience, guard, std::move(handler));
}

void KeychainSecretStore::write(
    const QString& id, const Secret& secret, QObject* guard, UniqueFunction<void(Status)> handler)
{
    auto* job = new QKeychain::WritePasswordJob(program());
    job->setBinaryData(secret.reveal());
    holdProgram(job, m_patience.inAll);
    KeychainTask::run(job, id, m_patience, guard, [handler = std::move(handler)](const Result<Secret>& done) mutable {
        handler(done.transform([](const Secret&) {}));
    });
}

void KeychainSecretStore::remove(const QString& id, QObject* guard, UniqueFunction<void(Status)> handler)
{
    auto* job = new QKeychain::DeletePasswordJob(program());
    holdProgram(job, m_patience.inAll);
    KeychainTask::run(job, id, m_patience, guard, [handler = std::move(handler)](const Result<Secret>& done) mutable {
        handler(done.transform([](const Secret&) {}));
    });
}

#endif

Error noSecretService()
{
    return makeError(ErrorKind::NotSupported,
        QCoreApplication::translate("lockscope::SecretStore", "no keychain (Secret Service) is running"));
}

Error noSuchSecret()
{
    Error error = makeError(ErrorKind::Storage,
        QCoreApplication::translate("lockscope::SecretStore", "the keychain has no password for this connection"));
    error.serverCode = "NOTFOUND";
    return error;
}

void forgetSecret(SecretStore& secrets, const QString& id)
{
    secrets.remove(id, qApp, [](const Status& status) {
        if (!status && status.error().serverCode != "NOTFOUND")
            qCWarning(logUi).noquote() << "a password that is not wanted any more stays:" << status.error().detail;
    });
}

void forgetSecrets(SecretStore& secrets, const SavedConnection& connection)
{
    if (connection.passwordSource == PasswordSource::Keychain)
        forgetSecret(secrets, connection.id);
    if (connection.hasSentinelPassword)
        forgetSecret(secrets, connection.sentinelSecretId());
}

} // namespace lockscope
