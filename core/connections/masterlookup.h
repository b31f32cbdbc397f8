// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "base/result.h"
#include "redis/connectionuri.h"

#include <QFuture>
#include <QObject>

namespace lockscope {

struct SavedConnections;

using FoundMasters = Result<QList<ConnectionSpec>>;

/// Whether `servers` lead to masters at other addresses, which a saved production connection may have.
[[nodiscard]] bool mayLeadToProduction(const QList<ConnectionSpec>& servers, const SavedConnections& book);

/// Asks the Sentinels or the Cluster nodes of `servers` for their masters; reads only. Runs in the thread of `owner`,
/// whose destruction cancels the future. Errors: why the masters are still unknown after `timeout`.
[[nodiscard]] QFuture<FoundMasters> lookUpMasters(
    const QList<ConnectionSpec>& servers, Milliseconds timeout, QObject* owner);

} // namespace lockscope
