// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/locktraces.h"

#include "base/durationtext.h"
#include "operations/lockoperation.h"
#include "reports/tracetext.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

struct LockTraceText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Trace)
};

constexpr qsizetype mostListedTraceClients = 5;

bool endsTracedHold(LockEventKind kind)
{
    return kind == LockEventKind::Released || kind == LockEventKind::Expired || kind == LockEventKind::Evicted
        || kind == LockEventKind::Forgotten;
}

void nameTracedClients(TracedLock& lock, const HostNames& names)
{
    for (TracedHolder& holder : lock.holders)
        holder.client.host = names.nameOf(holder.client.address);
    for (TracedWaiter& waiter : lock.waiters)
        waiter.client.host = names.nameOf(waiter.client.address);
}

void keepEarlierHolders(TracedLock& lock, const QList<TracedHolder>& earlierHolders)
{
    for (const TracedHolder& earlier : earlierHolders) {
        if (!lock.tokenIds.contains(earlier.tokenId))
            continue;
        const auto current = std::ranges::find(lock.holders, earlier.tokenId, &TracedHolder::tokenId);
        if (current == lock.holders.end())
            lock.holders.append(earlier);
        else if (current->certainty == TraceCertainty::Probable && earlier.certainty == TraceCertainty::Observed)
            *current = earlier;
    }
}

/// Whole seconds, so that a line that is refreshed several times a second stays readable.
QString traceAgeText(qint64 thenMs, qint64 nowMs)
{
    const qint64 seconds = std::max<qint64>(nowMs - thenMs, 0) / 1000;
    if (seconds >= 60)
        return durationText(std::chrono::seconds(seconds));
    return seconds == 0 ? LockTraceText::tr("less than 1 s") : LockTraceText::tr("%1 s").arg(seconds);
}

QString earlierOwnerText(const TracedHolder& holder, const QString& ownerByToken)
{
    QString text = tracedClientText(holder.client);
    if (holder.certainty == TraceCertainty::Probable)
        text = LockTraceText::tr("probably %1").arg(text);
    if (ownerByToken.isEmpty())
        return text;
    // A narrow column shows only the beginning, and a Unix socket address identifies nobody.
    return (holder.client.address.startsWith("unix:") ? QStringLiteral("%2 · %1") : QStringLiteral("%1 · %2"))
        .arg(text, ownerByToken);
}

QString tracedHolderSentence(const TracedHolder& holder, qint64 nowMs)
{
    const QString client = tracedClientText(holder.client);
    const QString certainty
        = holder.certainty == TraceCertainty::Observed ? LockTraceText::tr("observed") : LockTraceText::tr("probable");
    if (holder.lastRenewedMs > 0) {
        return LockTraceText::tr("%1 renewed this lock %2 ago (%3).")
            .arg(client, traceAgeText(holder.lastRenewedMs, nowMs), certainty);
    }
    if (holder.lastActiveMs > 0) {
        return LockTraceText::tr("%1 holds this lock and last used it %2 ago (%3).")
            .arg(client, traceAgeText(holder.lastActiveMs, nowMs), certainty);
    }
    return LockTraceText::tr("%1 holds this lock (%2).").arg(client, certainty);
}

} // namespace

void LockTraces::add(const TraceReport& report)
{
    QHash<QByteArray, QList<TraceFinding>> problems;
    for (const TraceFinding& finding : report.findings) {
        if (finding.severity == TraceSeverity::Info)
            continue;
        for (const QByteArray& key : finding.keys)
            problems[key].append(finding);
    }
    const QHash<Place, Entry> previous = m_entries;
    // A live report can list a lock that a later one omits.
    m_entries.removeIf([](const auto& entry) { return !entry.value().trace.isFinal; });
    const SteadyTime now = SystemClock::instance().now();
    for (const TracedLock& lock : report.locks) {
        const Place place(lock.database, lock.key);
        if (lock.state == TracedLock::State::Free)
            m_entries.remove(place);
        // A trace that ended before it could read the lock does not contradict an earlier one.
        if (lock.state != TracedLock::State::Held || lock.tokenIds.isEmpty())
            continue;
        LockTrace trace { lock, problems.value(lock.key), report.startedMs + report.durationMs, report.isFinal,
            report.stop != TraceStop::MonitorRefused };
        const Entry before = previous.value(place);
        const QList<TracedHolder>& earlier = before.trace.isFinal ? before.trace.lock.holders : before.earlierHolders;
        keepEarlierHolders(trace.lock, earlier);
        m_entries.insert(place, { trace, now, earlier });
    }
}

bool LockTraces::dropEnded(const LockDelta& delta)
{
    const qsizetype before = m_entries.size();
    if (before == 0)
        return false;
    for (const LockEvent& event : delta.events) {
        const auto entry = m_entries.constFind({ event.database, event.key });
        if (entry != m_entries.cend() && endsTracedHold(event.kind) && event.atMs >= entry->trace.observedUntilMs)
            m_entries.erase(entry);
    }
    for (const SharedLock& lock : delta.changed) {
        const auto entry = m_entries.constFind({ lock->database, lock->key });
        // A record that was read before the report arrived may show an earlier holder.
        if (entry != m_entries.cend() && lock->verifiedAt > entry->addedAt && !find(*lock))
            m_entries.erase(entry);
    }
    return m_entries.size() != before;
}

void LockTraces::applyNames(const HostNames& names)
{
    for (Entry& entry : m_entries)
        nameTracedClients(entry.trace.lock, names);
}

bool LockTraces::hasWaiters() const
{
    return std::any_of(
        m_entries.begin(), m_entries.end(), [](const Entry& entry) { return !entry.trace.lock.waiters.isEmpty(); });
}

std::optional<LockTrace> LockTraces::match(
    const Place& place, const QByteArray& token, const std::vector<LockHolder>& holders) const
{
    const auto entry = m_entries.constFind(place);
    if (entry == m_entries.cend())
        return {};
    QList<quint64> current { traceTokenId(token) };
    for (const LockHolder& holder : holders)
        current.append(traceTokenId(holder.token));
    LockTrace trace = entry->trace;
    trace.lock.tokenIds.removeIf([&current](quint64 id) { return !current.contains(id); });
    if (trace.lock.tokenIds.isEmpty())
        return {};
    // A holder with an unknown token could be any of those that have left.
    const bool areAllHolding = trace.lock.tokenIds.size() == entry->trace.lock.tokenIds.size();
    trace.lock.holders.removeIf([&](const TracedHolder& holder) {
        return holder.tokenId == 0 ? !areAllHolding : !current.contains(holder.tokenId);
    });
    return trace;
}

std::optional<LockTrace> LockTraces::find(const LockRecord& record) const
{
    if (isEmpty() || !record.hasToken)
        return {};
    const Place place(record.database, record.key);
    return record.extras->holders ? match(place, record.token, *record.extras->holders)
                                  : match(place, record.token, {});
}

std::optional<LockTrace> LockTraces::find(const LockInspection& inspection) const
{
    if (!inspection.exists || !inspection.held || !inspection.hasToken)
        return {};
    return match({ inspection.database, inspection.key }, inspection.token, inspection.holders);
}

std::optional<LockRecord> LockTraces::annotated(const LockRecord& record) const
{
    const std::optional<LockTrace> trace = find(record);
    if (!trace || record.extras->evidence)
        return {};
    LockRecord shown = record;
    if (!trace->lock.holders.isEmpty())
        shown.extras.set(&LockExtras::owner, earlierOwnerText(trace->lock.holders.first(), record.extras->owner));
    // The watch's own count is newer, but it misses clients that poll.
    if (const auto waiters = qint32(trace->lock.waiters.size()); waiters > std::max(record.extras->waiters, 0))
        shown.extras.set(&LockExtras::waiters, waiters);
    return shown;
}

void applyHostNames(TraceReport& report, const HostNames& names)
{
    for (TracedLock& lock : report.locks)
        nameTracedClients(lock, names);
    for (TraceFinding& finding : report.findings) {
        for (QList<TracedClient>* clients : { &finding.clients, &finding.victims }) {
            for (TracedClient& client : *clients)
                client.host = names.nameOf(client.address);
        }
        for (DeadlockStep& step : finding.cycle)
            step.client.host = names.nameOf(step.client.address);
    }
}

QStringList tracedHolderSentences(const LockTrace& trace, qint64 nowMs)
{
    const QList<TracedHolder>& holders = trace.lock.holders;
    QStringList lines;
    for (qsizetype i = 0; i < std::min(holders.size(), mostListedTraceClients); ++i)
        lines += tracedHolderSentence(holders[i], nowMs);
    if (holders.size() > mostListedTraceClients)
        lines += LockTraceText::tr("Total holders identified: %1").arg(holders.size());
    if (holders.isEmpty())
        lines += LockTraceText::tr("The trace did not identify the holder. The holder may still be running.");
    return lines;
}

QStringList tracedContextLines(const LockTrace& trace, qint64 nowMs)
{
    const QList<TracedWaiter>& waiters = trace.lock.waiters;
    QStringList lines;
    for (qsizetype i = 0; i < std::min(waiters.size(), mostListedTraceClients); ++i)
        lines += LockTraceText::tr("Waiter: %1").arg(tracedClientText(waiters[i].client));
    if (waiters.size() > mostListedTraceClients)
        lines += LockTraceText::tr("Total waiters: %1").arg(waiters.size());
    if (!trace.seesWaiters)
        lines += LockTraceText::tr("MONITOR did not run, so waiters that poll are not visible.");
    for (const TraceFinding& problem : trace.problems)
        lines += LockTraceText::tr("Finding: %1").arg(traceFindingHeading(problem));
    if (trace.isFinal && trace.seesWaiters) {
        lines += LockTraceText::tr("The trace ended %1 ago, so later activity is not shown.")
                     .arg(traceAgeText(trace.observedUntilMs, nowMs));
    }
    return lines;
}

} // namespace lockscope
