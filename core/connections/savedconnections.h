// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"
#include "connections/passwordcommand.h"
#include "locks/status/databasechoice.h"
#include "locks/status/listenmode.h"
#include "redis/connectionuri.h"
#include "redis/environment.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonObject>
#include <QList>

#include <functional>
#include <optional>

namespace lockscope {

/// Texts of the saved connections. Their context is the bare name: all versions of lupdate agree on that one.
class ConnectionText {
    Q_DECLARE_TR_FUNCTIONS(ConnectionText)
};

/// Where the password of a saved connection comes from.
enum class PasswordSource : quint8 {
    None, ///< the server wants none
    Ask, ///< asked when the server wants one
    Keychain, ///< the desktop's secret service, under the connection's id
    Command, ///< the first line that a program prints
};
inline constexpr int passwordSourceCount = int(PasswordSource::Command) + 1;
[[nodiscard]] QLatin1StringView passwordSourceName(PasswordSource source); ///< `none`, `ask`, `keychain`, `command`
[[nodiscard]] std::optional<PasswordSource> passwordSourceByName(QStringView name);

/// An entry as the file has it, without passwords: what nobody has changed goes back as it was written, what this
/// version does not know included. No part of a connection's value.
struct ConnectionEntry {
    QJsonObject written;
    friend bool operator==(const ConnectionEntry&, const ConnectionEntry&) { return true; }
};

/// One connection that is kept under a name. A value; holds no password.
struct SavedConnection {
    QString id; ///< never changes; the name of its secret
    QString name; ///< never empty
    QString group; ///< folder, `a/b` for one in another; empty: none
    QList<ConnectionSpec> specs; ///< one; several are the independent masters of one quorum
    Environment environment = Environment::Unspecified;
    bool readOnly = false;
    PasswordSource passwordSource = PasswordSource::Ask;
    QStringList passwordCommand; ///< program and arguments, run without a shell
    QString note;
    qint64 lastUsedMs = 0; ///< epoch; 0: never
    ConnectionEntry entry; ///< empty: not from a file
    Milliseconds passwordRefresh
        = defaultPasswordRefresh; ///< how often the password command runs; 0: only on rejection
    bool hasSentinelPassword = false; ///< in the secret service, under sentinelSecretId()
    DatabaseChoice databases {}; ///< to watch; none: the database of the URI
    QList<QByteArray> matches {}; ///< key patterns, as for --match
    ListenChoice listen = ListenChoice::Auto; ///< change detection, as for --listen; Auto: the program's default
    QString recorder {}; ///< the address of a shared recorder, as for --recorder; empty: none

    [[nodiscard]] QString sentinelSecretId() const { return id + QLatin1StringView("/sentinel"); }
    [[nodiscard]] QStringList uris() const; ///< without passwords
    friend bool operator==(const SavedConnection&, const SavedConnection&) = default;
};
[[nodiscard]] QString newConnectionId();
/// What the table calls the way to the server: `Standalone`, `Unix socket`, `Sentinel`…
[[nodiscard]] QString topologyTitle(const SavedConnection& connection);
/// One line of a text that anybody may have written, fit to be shown: nothing in it hides, turns it round or is obeyed.
[[nodiscard]] QString cleanLine(const QString& text);
/// Slashes without blanks or empty names between them.
[[nodiscard]] QString cleanGroup(const QString& group);

/// All saved connections, in the operator's order. A value.
struct SavedConnections {
    QList<SavedConnection> connections;
    QStringList faults; ///< of entries that could not be read, for people
    QStringList doubts; ///< of entries that are used, though not all of them was understood
    QJsonArray unread; ///< those entries; written back as they are, without passwords
    QJsonObject root; ///< the file without its entries; what is not known here is written back, too

    [[nodiscard]] const SavedConnection* byId(const QString& id) const; ///< null: none
    /// By name, or by `GROUP/NAME` where a name stands twice. Errors: Usage, naming what there is.
    [[nodiscard]] Result<SavedConnection> find(const QString& name) const;
    [[nodiscard]] QStringList groups() const; ///< sorted, each once
    [[nodiscard]] int indexOf(const QString& id) const; ///< -1: none
    void put(const SavedConnection& connection); ///< replaces the one with its id, or appends
};

/// Reads the file's text, as any editor saves it; passwords in URIs are dropped. Where a word or a field is not
/// understood that may guard something, the connection is read-only until it is mended. Errors: Unreadable (no JSON, or
/// another shape), NotSupported (of a later version).
[[nodiscard]] Result<SavedConnections> parseSavedConnections(const QByteArray& text);
[[nodiscard]] QByteArray connectionBookText(const SavedConnections& book);

/// The file of the saved connections. Every change reads it anew under a lock and replaces it atomically, so that
/// several windows and programs keep each other's changes. Blocks while it reads or writes a small file.
class SavedConnectionsFile {
public:
    /// Empty: the standard file, `lockscope/connections.json` in the configuration folder.
    explicit SavedConnectionsFile(const QString& path = {});

    [[nodiscard]] const QString& path() const { return m_path; }
    /// An absent file is an empty book. Writes nothing: a password in the file is left out of the book, and so out of
    /// the file at the next update. Errors: as parseSavedConnections.
    [[nodiscard]] Result<SavedConnections> load() const;
    using Change = std::function<void(SavedConnections&)>;
    /// Answers the book as it is then. A file that cannot be read is left as it is. Waits up to five seconds for
    /// another program that changes it. Errors: as load(), and Storage.
    Result<SavedConnections> update(const Change& change) const;
    /// The same without waiting, for threads that must not. Nothing: another program is changing it; try again soon.
    [[nodiscard]] std::optional<Result<SavedConnections>> tryUpdate(const Change& change) const;
    /// Renames a damaged file and answers its new name. Errors: Storage.
    [[nodiscard]] Result<QString> setAside() const;

private:
    [[nodiscard]] Result<SavedConnections> write(const Change& change) const;

    QString m_path;
};

/// The table of `lockscope-cli connections --json`.
[[nodiscard]] QByteArray connectionListJson(const SavedConnections& book);

} // namespace lockscope
