// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/environment.h"

#include <QByteArrayList>
#include <QStringList>

#include <optional>

namespace lockscope {

struct ConnectionSpec;

/// The deployment that a suggested command must reach, and the safeguards that it must keep. A value without secrets.
struct CommandTarget {
    QString savedName; ///< `NAME` or `GROUP/NAME` of a saved connection; used instead of `uris`
    QStringList uris; ///< without passwords; several form a quorum
    int database = 0; ///< the one that the connection selects
    Environment environment = Environment::Unspecified;
    bool readOnly = false;
    QStringList passwordFiles; ///< absolute paths
    QString familiesFile; ///< absolute path; empty: the default
    QByteArrayList matches; ///< the globs of `--match`
    QStringList families; ///< the names of `--family`
    QString kube; ///< the value of `--kube`, with the pinned context; `uris` may then be empty
    QString kubeSecret; ///< the value of `--kube-secret`

    /// Whether the target says how to connect.
    [[nodiscard]] bool hasServer() const { return !uris.isEmpty() || !kube.isEmpty(); }
    /// A sandbox gets no URI, because its URI would start another server.
    [[nodiscard]] static CommandTarget of(const QList<ConnectionSpec>& masters);
    /// Uses the address of a node (`host:port` or a socket path) if the target names no server.
    [[nodiscard]] CommandTarget orNode(const QString& node) const;
};

/// Builds a `lockscope-cli` command line that an operator can paste into sh, bash, zsh or fish. More options can be
/// appended to the text. Every command that Lockscope suggests for a deployment is built here.
class SuggestedCommand {
public:
    explicit SuggestedCommand(const char* name);

    /// The command's KEY; any bytes. Call it before the options.
    SuggestedCommand& key(const QByteArray& key);
    SuggestedCommand& argument(const QByteArray& word);
    /// `name` is without dashes.
    SuggestedCommand& flag(const char* name);
    SuggestedCommand& option(const char* name, const QByteArray& value);
    /// A `--match` glob; any bytes.
    SuggestedCommand& match(const QByteArray& glob);
    /// Adds `--db` unless both the lock and the connection are in database 0.
    SuggestedCommand& database(int number);
    /// For commands that select many locks: keeps the target's `--match` and `--family`.
    SuggestedCommand& inScope();

    [[nodiscard]] QString text(const CommandTarget& target) const;

private:
    void addTarget(const CommandTarget& target);

    QStringList m_words; // quoted
    std::optional<int> m_database;
    bool m_isInScope = false;
};

} // namespace lockscope
