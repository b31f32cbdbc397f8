// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "base/result.h"
#include "redis/connectionuri.h"

#include <QFuture>
#include <QObject>

namespace lockscope {

struct SavedConnections;

/// The name of a saved production connection; empty if there is none.
using FoundProduction = Result<QString>;

/// Whether `servers` may have other addresses that a saved production connection has.
[[nodiscard]] bool mayLeadToProduction(const QList<ConnectionSpec>& servers, const SavedConnections& book);
/// Whether `servers` are Sentinels or Cluster nodes, which must be asked for their masters.
[[nodiscard]] bool hasIndirectMasters(const QList<ConnectionSpec>& servers);

/// Asks the masters of `servers` for their other addresses, and for those of their replication partners and cluster
/// nodes, and looks for these in `book`; reads only. Saved sockets and Sentinels are asked only if they could add an
/// address of these masters, without credentials, and for at most a second. Runs in the thread of `owner`, whose
/// destruction cancels the future. Errors: why the masters are unknown, or why none has replied, after `timeout`.
[[nodiscard]] QFuture<FoundProduction> lookUpProduction(
    const QList<ConnectionSpec>& servers, const SavedConnections& book, Milliseconds timeout, QObject* owner);

} // namespace lockscope
