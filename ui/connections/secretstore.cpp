// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/secretstore.h"

#include "base/logging.h"
#include "connections/keychaintask.h"
#include "connections/savedconnections.h"

#include <QCoreApplication>
#include <QEventLoopLocker>
#include <QTimer>

#include <memory>

#include <qt6keychain/keychain.h>

namespace lockscope {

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
        handler(done.map([](const Secret&) {}));
    });
}

void KeychainSecretStore::remove(const QString& id, QObject* guard, UniqueFunction<void(Status)> handler)
{
    auto* job = new QKeychain::DeletePasswordJob(program());
    holdProgram(job, m_patience.inAll);
    KeychainTask::run(job, id, m_patience, guard, [handler = std::move(handler)](const Result<Secret>& done) mutable {
        handler(done.map([](const Secret&) {}));
    });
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
