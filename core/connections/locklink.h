// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"
#include "redis/connectionuri.h"
#include "redis/environment.h"

#include <QList>

namespace lockscope {

struct SavedConnections;
struct SavedConnection;

/// What a link names: `lockscope://open?uri=URI&db=N&key=KEY`, with a URI for each master of a quorum and the key's
/// bytes percent-encoded. Anybody may have written one: it is an address, and never a command.
struct LockLink {
    /// Where, and nothing else: no user, no password, no files, nothing that weakens TLS.
    QList<ConnectionSpec> servers;
    int database = 0; ///< of the lock
    QByteArray key; ///< empty: only the servers are meant
    bool isProduction = false; ///< `&env=production`; a link can add this protection, but never remove it

    /// A key with long random text has its short form in it, because links are made for other people.
    [[nodiscard]] QString text() const;
    /// The addresses as people read them.
    [[nodiscard]] QString serversText() const;
};

/// Of these servers only what a link may tell. The sandbox has none: it ends with its program.
[[nodiscard]] LockLink lockLink(const QList<ConnectionSpec>& servers, int database, const QByteArray& key,
    Environment environment = Environment::Unspecified);
[[nodiscard]] bool isLockLink(QStringView text);
/// What a link says beyond addresses is left out. Errors: Usage, without a word of what stood there.
[[nodiscard]] Result<LockLink> parseLockLink(const QString& text);
/// Whether these are the servers of the link, whatever their user, password, database and options.
[[nodiscard]] bool leadsTo(const LockLink& link, const QList<ConnectionSpec>& servers);
/// The saved connection that leads to the same servers; null: none.
[[nodiscard]] const SavedConnection* savedFor(const LockLink& link, const SavedConnections& book);
/// Whether two connections have a server in common, whatever their users, databases and options.
[[nodiscard]] bool shareServer(const QList<ConnectionSpec>& one, const QList<ConnectionSpec>& other);
/// A saved production connection that shares a server with `servers`; null if there is none.
[[nodiscard]] const SavedConnection* savedProductionFor(
    const QList<ConnectionSpec>& servers, const SavedConnections& book);

} // namespace lockscope
