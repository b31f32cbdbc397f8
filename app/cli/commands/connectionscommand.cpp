// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/lookup.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "cli/commands/commands.h"
#include "cli/options/commandhints.h"
#include "cli/output/locktext.h"
#include "cli/session/session.h"
#include "cli/session/sharedoptions.h"
#include "connections/connectionimport.h"
#include "connections/kubeaccess.h"
#include "connections/unreadproduction.h"

#include <QFileInfo>
#include <QSet>

#include <algorithm>
#include <array>
#include <vector>

namespace lockscope::cli {

namespace {

using ConnectionRow = std::array<QString, 4>;

QString listText(const SavedConnections& book)
{
    std::vector<ConnectionRow> rows { { Cli::tr("NAME"), Cli::tr("ENVIRONMENT"), Cli::tr("PASSWORD"),
        Cli::tr("SERVER") } };
    for (const SavedConnection& connection : book.connections) {
        const QString path
            = connection.group.isEmpty() ? connection.name : connection.group + QLatin1Char('/') + connection.name;
        const QString environment = connection.environment == Environment::Unspecified
            ? QStringLiteral("-")
            : QString(environmentName(connection.environment));
        const bool usesSecret = !connection.specs.isEmpty() && !connection.specs.constFirst().kubeSecret.isEmpty();
        const QString password
            = usesSecret ? QStringLiteral("kube-secret") : QString(passwordSourceName(connection.passwordSource));
        rows.push_back({ displayText(path.toUtf8()), environment, password,
            displayText(connection.uris().join(QLatin1Char(' ')).toUtf8()) });
    }
    std::array<int, 3> widths {};
    for (const ConnectionRow& row : rows) {
        for (size_t i = 0; i < widths.size(); ++i)
            widths[i] = std::max(widths[i], cellWidth(row[i]));
    }
    QString text;
    for (const ConnectionRow& row : rows) {
        for (size_t i = 0; i < widths.size(); ++i)
            text += fitted(row[i], widths[i]) + QStringLiteral("  ");
        text += row.back() + QLatin1Char('\n');
    }
    return text;
}

/// What makes one saved connection the same as another.
QStringList identityOf(const SavedConnection& connection)
{
    return QStringList { connection.name, connection.group } + connection.uris();
}

/// What an export holds is saved; what is there already stays as it is.
Result<int> importConnections(Session& session, const QString& file)
{
    const Result<ConnectionImport> import = readConnectionExport(file);
    if (!import)
        return fail(import.error());
    SavedConnections added;
    int known = 0;
    int unusable = 0;
    const Result<SavedConnections> saved = SavedConnectionsFile().update([&](SavedConnections& book) {
        QSet<QStringList> present;
        for (const SavedConnection& connection : std::as_const(book.connections))
            present.insert(identityOf(connection));
        for (const ImportedConnection& imported : import->connections) {
            const QStringList identity = identityOf(imported.connection);
            if (!imported.isUsable) {
                ++unusable;
            } else if (present.contains(identity)) {
                ++known;
            } else {
                present.insert(identity);
                book.put(imported.connection);
                added.connections.append(imported.connection);
            }
        }
    });
    if (!saved)
        return fail(saved.error());
    bool hasPasswords = false;
    for (const ImportedConnection& imported : import->connections) {
        hasPasswords = hasPasswords || !imported.password.isEmpty();
        for (const QString& note : imported.notes)
            session.complain(imported.connection.name + QStringLiteral(": ") + note);
    }
    if (hasPasswords)
        session.note(Cli::tr("passwords were not imported, so you will be prompted for them. Delete the export file "
                             "when you no longer need it"));
    if (session.invocation().json)
        session.write(connectionListJson(added) + '\n');
    else
        session.writeLine(Cli::tr("imported from %1: %2 connections saved, %3 already present, %4 unusable", nullptr,
            pluralCount(added.connections.size()))
                              .arg(import->program)
                              .arg(added.connections.size())
                              .arg(known)
                              .arg(unusable));
    return session.exitStatus(unusable > 0 && added.connections.isEmpty() && known == 0 ? 1 : 0);
}

/// The connection that `connections add PATH` describes, without passwords.
Result<SavedConnection> typedConnection(const Invocation& invocation, const QString& path, bool isWritable)
{
    const Result<QList<ConnectionSpec>> specs = addressedSpecs(invocation.typed);
    if (!specs)
        return fail(specs.error());
    SavedConnection connection;
    connection.id = newConnectionId();
    connection.name = cleanLine(path.section(u'/', -1));
    connection.group = cleanGroup(path.section(u'/', 0, -2));
    if (connection.name.isEmpty() || path.contains(u"://"))
        return usage(Cli::tr("expected a connection name, such as orders or shop/orders"));
    connection.specs = *specs;
    // The environment belongs to this cluster, not to whichever context is current later.
    if (const Status pinned = prepareKube(connection.specs, KubePreparation::Context); !pinned)
        return fail(pinned.error());
    for (ConnectionSpec& spec : connection.specs) {
        spec.settleLoneWord();
        spec.forgetPasswords();
    }
    connection.environment = invocation.deployment.environment;
    connection.readOnly
        = invocation.deployment.readOnly || (connection.environment == Environment::Production && !isWritable);
    connection.matches = invocation.deployment.watch.matches;
    if (invocation.typed.recorder) {
        // A saved connection is used from any folder.
        const QString& address = *invocation.typed.recorder;
        connection.recorder = address.contains(u"://") ? address : QFileInfo(address).absoluteFilePath();
    }
    if (const CredentialOptions& credentials = invocation.typed.credentials; credentials.passwordCommand) {
        connection.passwordSource = PasswordSource::Command;
        connection.passwordCommand = passwordCommandOfText(*credentials.passwordCommand);
        connection.passwordRefresh = credentials.passwordRefresh.value_or(defaultPasswordRefresh);
    }
    return connection;
}

int reportChange(Session& session, const SavedConnection& connection, const QString& text)
{
    SavedConnections changed;
    changed.connections = { connection };
    if (session.invocation().json)
        session.write(connectionListJson(changed) + '\n');
    else
        session.writeLine(text.arg(displayText(connection.name.toUtf8())));
    return session.exitStatus(0);
}

bool hasTypedAddress(const Invocation& invocation) { return !invocation.typed.uris.isEmpty() || invocation.typed.kube; }

/// Changes only `read_only`, so any other option has to agree with what is saved. Errors: Usage, Unreadable.
Result<SavedConnection> writableConnection(
    SavedConnection saved, const SavedConnection& typed, const Invocation& invocation)
{
    if (hasTypedAddress(invocation) && saved.uris() != typed.uris())
        return usage(Cli::tr("the connection with this name has another address: %1. Omit the address to make that "
                             "connection writable, or choose another name")
                         .arg(displayText(saved.uris().join(u' ').toUtf8())));

    const bool changesSetting = (invocation.typed.environment && typed.environment != saved.environment)
        || (!typed.matches.isEmpty() && typed.matches != saved.matches)
        || (!typed.recorder.isEmpty() && typed.recorder != saved.recorder)
        || (!typed.passwordCommand.isEmpty() && typed.passwordCommand != saved.passwordCommand);
    if (changesSetting)
        return usage(Cli::tr("a connection with this name already exists with other settings. Pass only --writable to "
                             "make it writable, or remove it first"));

    // While its environment is in doubt, `read_only` is all that protects a connection.
    SavedConnections alone;
    alone.connections = { saved };
    if (const Status known = checkProductionIsKnown(saved.specs, alone); !known)
        return fail(known.error());

    saved.readOnly = false;
    return saved;
}

/// What `connections add` saves, given the connection that has its name; `existing` may be null. Errors: Usage.
Result<SavedConnection> connectionToSave(
    const SavedConnection* existing, const SavedConnection& typed, const Invocation& invocation, bool isWritable)
{
    if (existing && isWritable)
        return writableConnection(*existing, typed, invocation);
    if (existing)
        return usage(Cli::tr("a connection with this name already exists. Remove it first, or choose another name"));
    if (!hasTypedAddress(invocation))
        return usage(Cli::tr("no connection has this name. To add one, pass its address with --uri"));
    return typed;
}

Result<int> addConnection(Session& session, const QString& path, bool isWritable)
{
    const Result<SavedConnection> connection = typedConnection(session.invocation(), path, isWritable);
    if (!connection)
        return fail(connection.error());
    Result<SavedConnection> stored = connection;
    const Result<SavedConnections> saved = SavedConnectionsFile().update([&](SavedConnections& book) {
        const SavedConnection* existing = findWhere(book.connections, [&connection](const SavedConnection& other) {
            return other.name == connection->name && other.group == connection->group;
        });
        // Without an address, the name can only mean a saved connection, as it does for --connection.
        if (const Result<SavedConnection> named = book.find(path); named && !hasTypedAddress(session.invocation()))
            existing = book.byId(named->id);
        stored = connectionToSave(existing, *connection, session.invocation(), isWritable);
        if (stored)
            book.put(*stored);
    });
    if (!saved || !stored)
        return fail(saved ? stored.error() : saved.error());
    if (stored->id != connection->id)
        return reportChange(session, *stored, Cli::tr("connection %1 is now writable"));
    if (connection->passwordSource == PasswordSource::Ask && connection->specs.constFirst().kubeSecret.isEmpty()
        && !session.invocation().deployment.specs.constFirst().password.isEmpty())
        session.note(Cli::tr("the password was not saved, so you will be prompted for it. To avoid the prompt, use "
                             "--password-command when you add the connection"));
    if (connection->readOnly && !session.invocation().deployment.readOnly)
        session.note(Cli::tr("production connections are saved as read-only. To allow releases with --arm, repeat "
                             "this command with --writable"));
    return reportChange(session, *connection, Cli::tr("added connection %1"));
}

Result<int> removeConnection(Session& session, const QString& path)
{
    Result<SavedConnection> found = fail(ErrorKind::Usage);
    const Result<SavedConnections> saved = SavedConnectionsFile().update([&](SavedConnections& book) {
        found = book.find(path);
        if (found)
            book.connections.removeAt(book.indexOf(found->id));
    });
    if (!saved || !found)
        return fail(saved ? found.error() : saved.error());
    if (found->passwordSource == PasswordSource::Keychain || found->hasSentinelPassword)
        session.note(Cli::tr("the password remains in the desktop keychain, which lockscope-cli cannot change"));
    return reportChange(session, *found, Cli::tr("removed connection %1"));
}

class ConnectionsCommand final : public Command {
public:
    ConnectionsCommand()
        : Command({ "connections", CommandGroup::Deployment, Argument::Words, "[add NAME | remove NAME]",
            Cli::tr("list, add, remove or import saved connections"),
            { { QStringLiteral("lockscope-cli connections"), Cli::tr("list the names that --connection accepts") },
                { QStringLiteral("lockscope-cli connections add shop --uri redis://db-1 --environment production"),
                    Cli::tr("save a connection, including any --read-only, --match and --password-command options") },
                { QStringLiteral("lockscope-cli connections --json > connections.json"),
                    Cli::tr("export the connections without passwords, to share them with a colleague") } } })
    {
        invocation().savedProductionUse = SavedProductionUse::None;
        add({ "import", "FILE",
            Cli::tr("import connections (without passwords) from an export file; supports RedisInsight, RESP.app, "
                    "Another Redis Desktop Manager, Tiny RDM and the output of connections --json"),
            text(m_importFile) });
        add({ "writable", "",
            Cli::tr("save a connection as writable, or make a saved one writable; each write to production still "
                    "requires --arm"),
            flag(m_isWritable) });
    }
    [[nodiscard]] QString moreHelp() const override
    {
        return Cli::tr("\nThe connections are saved in\n%1\n").arg(SavedConnectionsFile().path());
    }
    [[nodiscard]] Status check() override;
    [[nodiscard]] Result<int> run(Session& session) override;

private:
    QString m_importFile;
    bool m_isWritable = false;
};

Status ConnectionsCommand::check()
{
    const QStringList& words = invocation().arguments;
    if (m_isWritable && (words.value(0) != u"add" || invocation().typed.readOnly))
        return usage(Cli::tr("--writable requires 'connections add', and cannot be used together with --read-only"));
    if (words.isEmpty() || words == QStringList { QStringLiteral("list") })
        return {};
    const bool isAdding = words.first() == u"add";
    const bool isChange = (isAdding || isRemovalWord(words.first())) && words.size() == 2 && m_importFile.isEmpty();
    if (!isChange || (isAdding && !m_isWritable && !hasTypedAddress(invocation())))
        return usage(Cli::tr("expected 'connections add NAME --uri URI' or 'connections remove NAME'"));
    return {};
}

Result<int> ConnectionsCommand::run(Session& session)
{
    if (const QStringList& words = invocation().arguments; words.size() == 2)
        return words.first() == u"add" ? addConnection(session, words.last(), m_isWritable)
                                       : removeConnection(session, words.last());
    if (!m_importFile.isEmpty())
        return importConnections(session, m_importFile);
    const Result<SavedConnections> book = SavedConnectionsFile().load();
    if (!book)
        return fail(book.error());
    for (const QString& fault : book->faults + book->doubts)
        session.complain(fault);
    if (invocation().json)
        session.write(connectionListJson(*book) + '\n');
    else if (book->connections.isEmpty())
        session.note(Cli::tr("there are no saved connections; to add one, run 'connections add NAME --uri URI'"));
    else
        session.writeReport(listText(*book).toUtf8());
    return session.exitStatus(0);
}

} // namespace

CommandPointer makeConnectionsCommand() { return std::make_unique<ConnectionsCommand>(); }

} // namespace lockscope::cli
