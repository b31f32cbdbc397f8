// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/ledger/processlabels.h"

#include "families/model/tokenshape.h"
#include "locks/evidence/holdevidence.h"
#include "locks/evidence/processname.h"
#include "locks/evidence/tracerequest.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostProcessLabels = 2000;
constexpr qsizetype uuidProcessLength = 8;

TracedClient unplacedProcess(const TracedClient& client) { return { {}, {}, {}, {}, {}, {}, client.process }; }

} // namespace

QString uuidProcessOf(QByteArrayView token)
{
    constexpr qsizetype uuidLength = 36;
    const bool namesThread
        = token.size() > uuidLength + 1 && token[uuidLength] == ':' && isDashedUuid(token.first(uuidLength));
    return namesThread ? QString::fromLatin1(token.first(uuidProcessLength)) : QString();
}

QString processPlaceText(TracedClient process)
{
    process.process.clear();
    return process.address.isEmpty() ? QString() : clientNameText(process, ClientDetail::Process);
}

bool ProcessLabels::add(const QList<TracedClient>& processes)
{
    bool hasChanged = false;
    for (const TracedClient& seen : processes) {
        // A host name and a process ID return after a restart, and then perhaps at another address.
        if (seen.process.size() != uuidProcessLength)
            continue;

        if (m_processes.size() >= mostProcessLabels && !m_processes.contains(seen.process))
            m_processes.erase(m_processes.cbegin());

        // A process keeps its address, so a second one belongs to a proxy.
        const TracedClient known = m_processes.value(seen.process, seen);
        TracedClient merged = known.ip() == seen.ip() ? known : unplacedProcess(seen);
        if (!merged.address.isEmpty()) {
            merged.name = seen.name.isEmpty() ? known.name : seen.name;
            merged.host = seen.host.isEmpty() ? known.host : seen.host;
        }
        hasChanged = std::exchange(m_processes[seen.process], merged) != merged || hasChanged;
    }
    return hasChanged;
}

void ProcessLabels::applyNames(const HostNames& names)
{
    for (TracedClient& client : m_processes) {
        // A later name may be that of another pod, which has inherited the address.
        if (std::ranges::any_of(names.podsAt(client.address), &HostNames::Pod::isRelay))
            client = unplacedProcess(client);
        else if (client.host.isEmpty() && !client.address.isEmpty() && names.podsAt(client.address).isEmpty())
            client.host = names.nameOf(client.address);
    }
}

SharedLock ProcessLabels::labelled(const SharedLock& lock) const
{
    // Some job queues write strings of the same form.
    if (m_processes.isEmpty() || lock->type == KeyType::String || !lock->hasToken)
        return lock;

    const QString place = processPlaceText(m_processes.value(uuidProcessOf(lock->token)));
    if (place.isEmpty())
        return lock;

    LockRecord record = *lock;
    record.extras.set(&LockExtras::tracedHost, place);
    return record;
}

QString labelledHolder(const LockRecord& lock, const QString& name)
{
    const bool isTraced = lock.extras->evidence && !lock.extras->evidence->holders.isEmpty();
    return isTraced || name.isEmpty() ? name : placedProcessName(lock.extras->tracedHost, name);
}

} // namespace lockscope
