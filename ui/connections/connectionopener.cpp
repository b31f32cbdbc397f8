// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/connectionopener.h"

#include "base/async/workerpool.h"
#include "connections/commandpasswordprovider.h"
#include "connections/masterpasswords.h"
#include "connections/passwordcommand.h"
#include "connections/secretstore.h"
#include "errors/errortext.h"

#include <algorithm>

namespace lockscope {

namespace {

struct CommandJob {
    QStringList command;
    Result<Secret> result;
};

QString noteOf(const SavedConnection& connection, const Error& error)
{
    // What the secret store says needs no title.
    return connection.passwordSource == PasswordSource::Keychain ? error.detail : errorMessage(error);
}

OpenedConnection opened(const SavedConnection& connection, const Result<Secret>& password)
{
    if (!password)
        return { choiceOf(connection), noteOf(connection, password.error()) };
    ConnectionChoice choice = choiceOf(connection, *password);
    if (connection.passwordSource == PasswordSource::Command) {
        choice.spec.passwordProvider
            = makeCommandPasswordProvider(connection.passwordCommand, *password, connection.passwordRefresh);
        for (ConnectionSpec& master : choice.furtherMasters)
            master.passwordProvider = choice.spec.passwordProvider;
    }
    return { choice, {} };
}

} // namespace

ConnectionChoice choiceOf(const SavedConnection& connection, const Secret& password)
{
    ConnectionChoice choice;
    QList<ConnectionSpec> specs = connection.specs;
    if (specs.isEmpty())
        return choice;
    for (ConnectionSpec& spec : specs) {
        const Secret own = passwordOfMaster(password, spec);
        if (spec.topology != Topology::Sandbox && !own.isEmpty())
            spec.givePassword(own);
    }
    choice.spec = specs.takeFirst();
    choice.furtherMasters = specs;
    choice.databases = connection.databases;
    choice.matches = connection.matches;
    choice.listen = connection.listen;
    choice.recorder = connection.recorder;
    choice.readOnly = connection.readOnly;
    choice.environment = connection.environment;
    choice.savedName = connection.group.isEmpty() ? connection.name : connection.group + u'/' + connection.name;
    return choice;
}

SavedConnection connectionOf(const ConnectionChoice& choice)
{
    SavedConnection connection;
    connection.passwordSource = PasswordSource::Ask;
    connection.environment = choice.environment;
    connection.readOnly = choice.readOnly;
    connection.databases = choice.databases;
    connection.matches = choice.matches;
    connection.listen = choice.listen;
    connection.recorder = choice.recorder;
    for (ConnectionSpec spec : choice.masters()) {
        spec.settleLoneWord();
        spec.forgetPasswords();
        connection.specs.append(spec);
    }
    return connection;
}

SavedConnection connectionToSave(const ConnectionChoice& choice)
{
    SavedConnection connection = connectionOf(choice);
    if (choice.spec.passwordProvider)
        describePasswordCommand(*choice.spec.passwordProvider, connection);
    return connection;
}

ConnectionChoice withCredentials(ConnectionChoice choice, const QString& user, const Secret& password)
{
    const ConnectionSpec refused = choice.spec;
    const auto replace = [&](ConnectionSpec& master) {
        const bool isSame = master.user == refused.user && master.password == refused.password;
        const bool hasNone = master.user.isEmpty() && master.password.isEmpty();
        if (!isSame && !hasNone)
            return;
        master.user = user;
        master.password = password;
        master.passwordProvider.reset();
        master.isLoneWord = false;
    };
    replace(choice.spec);
    std::ranges::for_each(choice.furtherMasters, replace);
    return choice;
}

ConnectionChoice withSentinelCredentials(ConnectionChoice choice, const QString& user, const Secret& password)
{
    if (choice.spec.password.isEmpty() && !choice.spec.hasSentinelCredentials())
        choice = withCredentials(choice, choice.spec.user.isEmpty() ? user : choice.spec.user, password);
    choice.spec.sentinelUser = user;
    choice.spec.sentinelPassword = password;
    return choice;
}

void addSentinelPassword(const SavedConnection& connection, OpenedConnection opened, SecretStore& secrets,
    QObject* guard, UniqueFunction<void(OpenedConnection)> handler)
{
    if (!connection.hasSentinelPassword || !opened.choice.spec.sentinelPassword.isEmpty()) {
        handler(std::move(opened));
        return;
    }
    secrets.read(connection.sentinelSecretId(), guard,
        [result = std::move(opened), done = std::move(handler)](const Result<Secret>& password) mutable {
            result.choice.spec.sentinelPassword = password.value_or(Secret());
            if (!password && result.note.isEmpty())
                result.note = password.error().detail;
            done(std::move(result));
        });
}

void openSaved(const SavedConnection& connection, SecretStore& secrets, QObject* guard,
    UniqueFunction<void(OpenedConnection)> handler)
{
    handler = [connection, store = &secrets, guard, done = std::move(handler)](OpenedConnection result) mutable {
        addSentinelPassword(connection, std::move(result), *store, guard, std::move(done));
    };
    switch (connection.passwordSource) {
    case PasswordSource::None:
    case PasswordSource::Ask:
        handler({ choiceOf(connection), {} });
        return;
    case PasswordSource::Keychain:
        secrets.read(
            connection.id, guard, [connection, handler = std::move(handler)](const Result<Secret>& password) mutable {
                handler(opened(connection, password));
            });
        return;
    case PasswordSource::Command:
        runInPool<CommandJob>(
            guard, CommandJob { connection.passwordCommand, Secret() },
            [](CommandJob& job) { job.result = runPasswordCommand(job.command); },
            [connection, handler = std::move(handler)](
                const CommandJob& job) mutable { handler(opened(connection, job.result)); });
        return;
    }
}

} // namespace lockscope
