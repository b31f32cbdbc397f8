// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMap>
#include <QString>

// A server counts the error replies to all its clients, and Lockscope's probes cause ERR and NOPERM replies too. This
// tally covers every connection of the process. `endpoint` is Endpoint::text(). Any thread.

namespace lockscope {

/// Counts one error reply that this process has received. `reply` begins with the error code.
void noteOwnError(const QString& endpoint, QByteArrayView reply);

/// The server's counts by error code, less the ERR and NOPERM replies to this process. Replies that are in transit on
/// another connection make a result slightly too high or too low, until the next call.
[[nodiscard]] QMap<QByteArray, qint64> withoutOwnErrors(const QString& endpoint, QMap<QByteArray, qint64> counts);

} // namespace lockscope
