// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/bytetext.h"
#include "base/plural.h"
#include "cli/commands.h"
#include "cli/locktext.h"
#include "cli/session.h"
#include "connections/connectionimport.h"

#include <QSet>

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
        rows.push_back(
            { displayText(path.toUtf8()), environment, QString(passwordSourceName(connection.passwordSource)),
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

class ConnectionsCommand final : public Command {
public:
    ConnectionsCommand()
        : Command(
            { "connections", CommandGroup::Deployment, Argument::None, "", Cli::tr("list or import saved connections"),
                { { QStringLiteral("lockscope-cli connections"), Cli::tr("list the names that --connection accepts") },
                    { QStringLiteral("lockscope-cli connections --json > connections.json"),
                        Cli::tr("export the connections without passwords, to share them with a colleague") } } })
    {
        add({ "import", "FILE",
            Cli::tr("import connections (without passwords) from a file exported by RedisInsight, RESP.app, Another "
                    "Redis Desktop Manager, Tiny RDM or connections --json"),
            text(m_importFile) });
    }
    [[nodiscard]] Result<int> run(Session& session) override;

private:
    QString m_importFile;
};

Result<int> ConnectionsCommand::run(Session& session)
{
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
        session.note(Cli::tr("there are no saved connections; you can create them in the Lockscope window"));
    else
        session.write(listText(*book).toUtf8());
    return session.exitStatus(0);
}

} // namespace

CommandPointer makeConnectionsCommand() { return std::make_unique<ConnectionsCommand>(); }

} // namespace lockscope::cli
