// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracereport.h"
#include "locks/lockrecord.h"

#include <QHash>

namespace lockscope {

class HostNames;

/// The TracedClient::process of a token of the form `UUID:THREAD`; empty for other tokens.
[[nodiscard]] QString uuidProcessOf(QByteArrayView token);
/// The name of a client of Contention::processes without its process; empty if it has no address.
[[nodiscard]] QString processPlaceText(TracedClient process);
/// `name`, which is that of the lock's holder, after LockExtras::tracedHost unless a trace has named the hold's client.
[[nodiscard]] QString labelledHolder(const LockRecord& lock, const QString& name);

/// Remembers at which host traces have seen each such UUID, in order to name its later holds. That is no evidence
/// about a hold. Memory use is bounded. No I/O. Not thread-safe.
class ProcessLabels {
public:
    /// Takes Contention::processes, or the result of list(). Returns whether anything has changed.
    bool add(const QList<TracedClient>& processes);
    /// Names the hosts, and forgets those that turn out to be proxies.
    void applyNames(const HostNames& names);

    /// `lock` with LockExtras::tracedHost, if that is known.
    [[nodiscard]] SharedLock labelled(const SharedLock& lock) const;
    [[nodiscard]] QList<TracedClient> list() const { return m_processes.values(); }
    [[nodiscard]] bool isEmpty() const { return m_processes.isEmpty(); }

private:
    QHash<QString, TracedClient> m_processes; // without an address once they were seen through a proxy
};

} // namespace lockscope
