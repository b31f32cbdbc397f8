// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/facts/keyjournal.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qint64 journalCounterSeconds = 600;

/// The probes of every Lockscope process cause errors with these codes, and the counters do not name the client.
bool isAlsoCausedByProbes(const QByteArray& code) { return code == "ERR" || code == "NOPERM"; }

/// The samples exclude the probes of this process, but neither those of another Lockscope process nor replies in
/// transit. Those raise a count once, so errors count only if they recur. A count that falls starts again.
qint64 recurringErrors(const QList<ErrorCounts>& samples, const QByteArray& code)
{
    qint64 count = 0;
    int rises = 0;
    for (qsizetype i = 1; i < samples.size(); ++i) {
        const qint64 added = samples.at(i).byCode.value(code) - samples.at(i - 1).byCode.value(code);
        count = added < 0 ? 0 : count + added;
        rises = added < 0 ? 0 : rises + int(added > 0);
    }
    return rises > 1 ? count : 0;
}

/// CONFIG RESETSTAT, like a restart, makes earlier samples useless.
bool wereCountersReset(const ErrorCounts& before, const ErrorCounts& now)
{
    for (auto it = before.byCode.begin(); it != before.byCode.end(); ++it) {
        if (now.byCode.value(it.key()) < *it && !isAlsoCausedByProbes(it.key()))
            return true;
    }
    return now.uptimeSeconds < before.uptimeSeconds || now.evictedKeys < before.evictedKeys;
}

} // namespace

void KeyJournal::take(const LockDelta& delta)
{
    for (const LockEvent& event : delta.events)
        takeEvent(event);
    takeCounters(delta.status);
}

void KeyJournal::takeEvent(const LockEvent& event)
{
    const std::optional<HoldEnd> ending = holdEndOf(event);
    if (!ending)
        return;

    if (m_recent.size() >= leastKeys)
        m_older = std::exchange(m_recent, {});
    const std::pair place(event.database, event.key);
    QList<HoldEndFacts>& holds = (m_pinnedKey == event.key ? m_pinned : m_recent)[place];
    if (holds.isEmpty())
        holds = m_older.take(place);

    if (holds.size() >= mostEndedHolds)
        holds.removeFirst();
    // A hold that ended during a gap may have ended long before it was missed.
    const bool hasLength = event.hold.heldMs >= 0 && !event.inGap;
    // A token that application data has replaced was not released.
    holds.append({ event.overwritten ? HoldEnd::Unknown : *ending, event.atMs,
        hasLength ? std::optional(event.hold.heldMs) : std::nullopt, hasLength && event.hold.isExact(),
        event.overwritten || (event.certain && !event.inGap) });
}

void KeyJournal::takeCounters(const WatchStatus& status)
{
    for (const NodeStatus& node : status.nodes) {
        if (!node.isMember) {
            m_samples.remove(node.name);
            continue;
        }
        if (node.errors.uptimeSeconds < 0)
            continue;

        const ErrorCounts& now = node.errors;
        QList<ErrorCounts>& samples = m_samples[node.name];
        if (!samples.isEmpty() && samples.constLast().uptimeSeconds == now.uptimeSeconds)
            continue;
        if (!samples.isEmpty() && wereCountersReset(samples.constLast(), now))
            samples.clear();
        samples.append(now);
        while (now.uptimeSeconds - samples.constFirst().uptimeSeconds > journalCounterSeconds)
            samples.removeFirst();
    }

    // After a failover, the node has the name of its new master.
    if (m_samples.size() > status.nodes.size()) {
        m_samples.removeIf([&status](const auto& entry) {
            return std::ranges::count(status.nodes, entry.key(), &NodeStatus::name) == 0;
        });
    }
}

QList<HoldEndFacts> KeyJournal::lastHolds(qint32 database, const QByteArray& key) const
{
    const std::pair place(database, key);
    return m_pinnedKey == key ? m_pinned.value(place) : m_recent.value(place, m_older.value(place));
}

std::optional<ServerEvents> KeyJournal::serverEvents() const
{
    if (m_samples.isEmpty())
        return {};

    ServerEvents events { .evictions = 0 };
    for (const QList<ErrorCounts>& samples : m_samples) {
        if (samples.size() < 2)
            return {};
        const ErrorCounts& first = samples.constFirst();
        const ErrorCounts& last = samples.constLast();
        events.periodMs = std::max(events.periodMs, (last.uptimeSeconds - first.uptimeSeconds) * 1000);
        if (first.evictedKeys < 0)
            events.evictions.reset();
        else if (events.evictions)
            *events.evictions += last.evictedKeys - first.evictedKeys;

        for (auto it = last.byCode.begin(); it != last.byCode.end(); ++it) {
            const qint64 added = isAlsoCausedByProbes(it.key()) ? recurringErrors(samples, it.key())
                                                                : *it - first.byCode.value(it.key());
            // The first call of a script fails once before the client sends its text. Lockscope's actions do that too.
            const bool isScriptLoading = it.key() == "NOSCRIPT" && added <= last.scripts - first.scripts;
            if (added > 0 && !isScriptLoading && it.key() != "ERRORSTATS_DISABLED")
                events.errors[it.key()] += added;
        }
    }
    return events;
}

} // namespace lockscope
