// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/savedconnections.h"

namespace lockscope {

/// One connection of another program's export.
struct ImportedConnection {
    SavedConnection connection; ///< with an id of its own; `specs` without passwords
    Secret password;
    Secret sentinelPassword; ///< empty unless it differs from the master's
    QStringList notes; ///< what could not be taken over, for people
    bool isUsable = false; ///< else `notes` says why not, and `specs` may be empty
};

/// What an export holds.
struct ConnectionImport {
    QString program; ///< whose export it is
    QList<ImportedConnection> connections;
};

/// Reads an export of RedisInsight (JSON), RESP.app (`connections.json`), Another Redis Desktop Manager (`.ano`) or
/// Tiny RDM (YAML, also in its zip), or a list of Lockscope itself, its file as well as `connections --json`; as
/// plainText() reads it. Tolerates missing and odd fields; any bytes are safe. What cannot be understood is never read
/// as the unsafe answer: the entry is read-only or not usable then, and a note names the word. Errors: Usage (none of
/// these, or where the text goes wrong), NotSupported (more than 10 000 connections).
[[nodiscard]] Result<ConnectionImport> parseConnectionExport(const QByteArray& bytes);
/// The same of a file. Errors: Unreadable too.
[[nodiscard]] Result<ConnectionImport> readConnectionExport(const QString& path);

} // namespace lockscope
