// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/secretstore.h"

#include <QHash>

namespace lockscope {

/// A secret service in memory.
class MemorySecretStore final : public SecretStore {
public:
    [[nodiscard]] bool isSupported() const override { return isBuiltIn; }
    void read(const QString& id, QObject* guard, UniqueFunction<void(Result<Secret>)> handler) override
    {
        const auto found = secrets.constFind(id);
        answer<Result<Secret>>(guard, std::move(handler),
            !isRunning                    ? Result<Secret>(fail(noSecretService()))
                : found == secrets.cend() ? Result<Secret>(fail(noSuchSecret()))
                                          : Result<Secret>(*found));
    }
    void write(const QString& id, const Secret& secret, QObject* guard, UniqueFunction<void(Status)> handler) override
    {
        if (isRunning)
            secrets.insert(id, secret);
        answer<Status>(guard, std::move(handler), isRunning ? Status() : fail(noSecretService()));
    }
    void remove(const QString& id, QObject* guard, UniqueFunction<void(Status)> handler) override
    {
        if (isRunning)
            secrets.remove(id);
        answer<Status>(guard, std::move(handler), isRunning ? Status() : fail(noSecretService()));
    }

    bool isBuiltIn = true;
    bool isRunning = true; ///< false: as if no secret service were there
    QHash<QString, Secret> secrets;

private:
    /// In a later turn of the event loop, as the real one does.
    template <typename Answer> static void answer(QObject* guard, UniqueFunction<void(Answer)> handler, Answer result)
    {
        const auto kept = std::make_shared<UniqueFunction<void(Answer)>>(std::move(handler));
        QMetaObject::invokeMethod(
            guard, [kept, result] { (*kept)(result); }, Qt::QueuedConnection);
    }
};

} // namespace lockscope
