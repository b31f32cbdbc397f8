// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/unreadproduction.h"

#include "connections/locklink.h"
#include "connections/savedconnections.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Only the address of an entry can show that it is about another server.
bool isEntryOfOtherServers(const QJsonObject& entry, const QList<ConnectionSpec>& servers)
{
    const QStringList uris = entry.value(u"uris").toVariant().toStringList();
    const Result<QList<ConnectionSpec>> specs = parseConnectionUris(uris.join(u' '));
    return specs && !entry.contains(u"kube") && !shareServer(servers, *specs);
}

/// A misspelled `environment` field makes a connection read-only, and is named as a doubt.
QString environmentDoubtOf(const SavedConnection& saved)
{
    if (!saved.readOnly || saved.environment != Environment::Unspecified)
        return {};
    SavedConnections alone;
    alone.connections = { saved };
    const Result<SavedConnections> read = parseSavedConnections(connectionBookText(alone));
    return read ? read->doubts.value(0) : QString();
}

} // namespace

Status checkProductionIsKnown(const QList<ConnectionSpec>& servers, const Result<SavedConnections>& book)
{
    if (std::ranges::contains(servers, Topology::Sandbox, &ConnectionSpec::topology))
        return {};
    if (!book)
        return fail(book.error());

    const auto unreadable = [](const QString& fault) {
        return fail(ErrorKind::Unreadable, SavedConnectionsFile().path() + QStringLiteral(": ") + fault);
    };
    for (qsizetype i = 0; i < book->unread.size(); ++i) {
        if (!isEntryOfOtherServers(book->unread.at(i).toObject(), servers))
            return unreadable(book->faults.value(i));
    }
    for (const SavedConnection& saved : book->connections) {
        const QString doubt = shareServer(servers, saved.specs) ? environmentDoubtOf(saved) : QString();
        if (!doubt.isEmpty())
            return unreadable(doubt);
    }
    return {};
}

} // namespace lockscope
