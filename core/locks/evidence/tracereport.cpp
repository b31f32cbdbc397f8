// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/evidence/tracereport.h"

#include "base/lookup.h"
#include "base/text/bytetext.h"
#include "base/text/programtext.h"
#include "locks/evidence/processname.h"
#include "locks/evidence/unseenrelease.h"

#include <QCoreApplication>
#include <QHash>

#include <algorithm>
#include <array>
#include <string_view>

namespace lockscope {

namespace {

struct FindingKindRow {
    TraceFinding::Kind kind;
    const char* name;
    const char* title;
    const char* fix;
};

constexpr FindingKindRow findingKindRows[] = {
    { TraceFinding::Kind::Deadlock, "deadlock", QT_TRANSLATE_NOOP("lockscope::Trace", "Deadlock"),
        QT_TRANSLATE_NOOP("lockscope::Trace",
            "If thread dumps confirm the deadlock, restart one of these clients or force-release one of the locks. "
            "To prevent deadlocks, always acquire locks in the same order, and set a timeout on each wait.") },
    { TraceFinding::Kind::ForeignRelease, "foreign_release",
        QT_TRANSLATE_NOOP("lockscope::Trace", "Release of another client's lock"),
        QT_TRANSLATE_NOOP("lockscope::Trace",
            "Use a unique token for each acquisition, and release the lock only if the acquisition succeeded. To "
            "release it, use a script that checks the token before deleting the key.") },
    { TraceFinding::Kind::WorkOutlastsTtl, "work_outlasts_ttl",
        QT_TRANSLATE_NOOP("lockscope::Trace", "Work outlasts the TTL"),
        QT_TRANSLATE_NOOP("lockscope::Trace",
            "Raise the TTL, or renew the lock during the work. Use a fencing token if overlaps can corrupt data.") },
    { TraceFinding::Kind::NonAtomicRelease, "non_atomic_release",
        QT_TRANSLATE_NOOP("lockscope::Trace", "Non-atomic release"),
        QT_TRANSLATE_NOOP("lockscope::Trace",
            "Check the token and delete the key atomically: use a Lua script, DELEX IFEQ (Redis 8.4) or DELIFEQ "
            "(Valkey 9).") },
    { TraceFinding::Kind::NonAtomicAcquire, "non_atomic_acquire",
        QT_TRANSLATE_NOOP("lockscope::Trace", "Non-atomic acquire"),
        QT_TRANSLATE_NOOP("lockscope::Trace", "Acquire the lock with one command: SET key token NX PX milliseconds.") },
    { TraceFinding::Kind::BusyRetry, "busy_retry", QT_TRANSLATE_NOOP("lockscope::Trace", "Busy retry"),
        QT_TRANSLATE_NOOP(
            "lockscope::Trace", "Wait at least 10 ms between attempts, with exponential backoff and jitter.") },
    { TraceFinding::Kind::LostLock, "lost_lock", QT_TRANSLATE_NOOP("lockscope::Trace", "Lost lock"),
        QT_TRANSLATE_NOOP("lockscope::Trace",
            "Check whether the work ran twice. Make the holder stop its work when a renewal fails.") },
    { TraceFinding::Kind::FailedRelease, "failed_release", QT_TRANSLATE_NOOP("lockscope::Trace", "Failed release"),
        QT_TRANSLATE_NOOP("lockscope::Trace",
            "Release the lock on every code path, with the key and token that acquired it. Check for a serializer or "
            "key prefix that only one of the commands uses, and for a release from another thread.") },
    { TraceFinding::Kind::SeveralHolders, "several_holders", QT_TRANSLATE_NOOP("lockscope::Trace", "Several holders"),
        QT_TRANSLATE_NOOP("lockscope::Trace",
            "Check whether the work runs twice. If it does, restart all but one of these clients. Renew the lock with "
            "a script that checks the token, and stop the work when that check fails.") },
    { TraceFinding::Kind::MissedWakeup, "missed_wakeup", QT_TRANSLATE_NOOP("lockscope::Trace", "Missed wake-up"),
        QT_TRANSLATE_NOOP("lockscope::Trace",
            "Check that notifications reach the waiting clients, especially through a proxy. Make them retry after a "
            "timeout no longer than the TTL, because an expiry sends no notification and a notification can be lost. "
            "If they still wait, restart them.") },
    { TraceFinding::Kind::SilentHolder, "silent_holder", QT_TRANSLATE_NOOP("lockscope::Trace", "Silent holder"),
        QT_TRANSLATE_NOOP("lockscope::Trace",
            "Check whether the holder is still running before you force-release the lock. A "
            "longer trace can detect a holder that renews the lock infrequently.") },
    { TraceFinding::Kind::Blocking, "blocking", QT_TRANSLATE_NOOP("lockscope::Trace", "Blocking"),
        QT_TRANSLATE_NOOP("lockscope::Trace",
            "Check the holder's log or a thread dump, and restart the holder only if its work is hung or over. A "
            "release could "
            "let a second worker run concurrently.") },
    { TraceFinding::Kind::Abandoned, "abandoned", QT_TRANSLATE_NOOP("lockscope::Trace", "Abandoned"),
        QT_TRANSLATE_NOOP(
            "lockscope::Trace", "Confirm that the holder's work has stopped, and then release the lock.") },
    { TraceFinding::Kind::Contention, "contention", QT_TRANSLATE_NOOP("lockscope::Trace", "Contention"),
        QT_TRANSLATE_NOOP("lockscope::Trace",
            "If the waits are too long, shorten the critical section or use finer-grained locks.") },
};

constexpr bool hasRowForEachFindingKind()
{
    for (size_t i = 0; i < std::size(findingKindRows); ++i) {
        if (size_t(findingKindRows[i].kind) != i)
            return false;
    }
    return std::size(findingKindRows) == size_t(TraceFinding::Kind::Contention) + 1;
}
static_assert(hasRowForEachFindingKind());

/// The window shows a finding beside the lock's card, and right after a diagnosis. The fix must neither contradict the
/// card nor advise another trace.
QString findingFixInWindow(const TraceFinding& finding)
{
    if (finding.kind == TraceFinding::Kind::SilentHolder)
        return QCoreApplication::translate("lockscope::Trace",
            "Check whether the holder is still running before you force-release the lock, because the holder may renew "
            "the lock infrequently.");
    if (finding.kind == TraceFinding::Kind::Blocking && finding.severity == TraceSeverity::Info)
        return QCoreApplication::translate("lockscope::Trace",
            "No action is needed if the other clients are standby processes, or may skip their work.");
    return traceKindFix(finding.kind);
}

class BlockingTreeBuilder {
public:
    explicit BlockingTreeBuilder(const TraceReport& report)
        : m_locks(report.locks)
        , m_visits(size_t(report.locks.size()), Visit::Never)
    {
        for (qsizetype i = 0; i < m_locks.size(); ++i)
            m_indexOf.insert(m_locks[i].id, i);
    }

    [[nodiscard]] QList<BlockingRow> rows()
    {
        for (qsizetype i = 0; i < m_locks.size(); ++i)
            add(i, 0);
        return m_rows;
    }

private:
    enum class Visit : quint8 { Never, Open, Done };
    static constexpr int deepest = 40;

    void add(qsizetype lock, int depth)
    {
        Visit& visit = m_visits[size_t(lock)];
        if (visit == Visit::Open)
            m_rows.append({ depth, lock, -1, true });
        if (visit != Visit::Never || depth > deepest)
            return;
        visit = Visit::Open;
        m_rows.append({ depth, lock, -1, false });
        const QList<TracedWaiter>& waiters = m_locks[lock].waiters;
        for (qsizetype i = 0; i < waiters.size(); ++i) {
            m_rows.append({ depth + 1, lock, i, false });
            for (const quint64 id : waiters[i].heldLocks) {
                if (const qsizetype held = m_indexOf.value(id, -1); held >= 0)
                    add(held, depth + 2);
            }
        }
        visit = Visit::Done;
    }

    const QList<TracedLock>& m_locks;
    std::vector<Visit> m_visits;
    QHash<quint64, qsizetype> m_indexOf;
    QList<BlockingRow> m_rows;
};

} // namespace

void TracedGroup::add(const TracedGroup& more, bool isSameTraffic)
{
    for (const auto total :
        { &TracedGroup::acquisitions, &TracedGroup::releases, &TracedGroup::expiries, &TracedGroup::refusals,
            &TracedGroup::waitTotalMs, &TracedGroup::overwritten, &TracedGroup::removed, &TracedGroup::ongoing,
            &TracedGroup::unlistedHolds, &TracedGroup::plainWrites, &TracedGroup::failedCommands })
        this->*total = isSameTraffic ? std::max(this->*total, more.*total) : this->*total + more.*total;
    waitMaxMs = std::max(waitMaxMs, more.waitMaxMs);
    waitBound = std::max(waitBound, more.waitBound);
}

void TraceReport::setStop(TraceStop reason, const QString& detail)
{
    using Kind = BlindSpot::Kind;
    stop = reason;
    stopDetail = detail;
    const bool isInput = reason == TraceStop::TruncatedInput || reason == TraceStop::MalformedInput;
    const Kind kind = isInput ? Kind::UnparsedInput
                              : (reason == TraceStop::MonitorRefused ? Kind::TraceNotRun : Kind::TraceStopped);
    if (reason != TraceStop::MalformedInput || !coverage.has(kind))
        coverage.add({ kind, detail.endsWith(u'.') ? detail.chopped(1) : detail });
    if (reason != TraceStop::MonitorRefused)
        return;

    // Without MONITOR, clients that poll are invisible. One server's refusal also ends the trace on the others.
    for (QList<TracedLock>* list : { &locks, &stalledKeys, &otherFields }) {
        for (TracedLock& lock : *list)
            lock.isWaiterCountExact = false;
    }
}

bool TraceReport::hasWarnings() const
{
    return std::ranges::any_of(
        findings, [](const TraceFinding& finding) { return finding.severity != TraceSeverity::Info; });
}

const TracedLock* TraceReport::find(qint32 database, const QByteArray& key) const
{
    return findWhere(locks, [&](const TracedLock& lock) { return lock.database == database && lock.key == key; });
}

QList<BlockingRow> blockingTree(const TraceReport& report) { return BlockingTreeBuilder(report).rows(); }

quint64 traceTokenId(QByteArrayView token)
{
    // FNV-1a, because the value must not depend on the standard library or the process.
    quint64 hash = 0xcbf29ce484222325U;
    for (const char byte : token)
        hash = (hash ^ quint8(byte)) * 0x100000001b3U;
    return hash == 0 ? 1 : hash;
}

QLatin1StringView traceKindName(TraceFinding::Kind kind)
{
    return QLatin1StringView(findingKindRows[size_t(kind)].name);
}

QLatin1StringView traceSeverityName(TraceSeverity severity)
{
    static constexpr std::array names { "info", "warning", "critical" };
    return QLatin1StringView(names[size_t(severity)]);
}

QLatin1StringView traceCertaintyName(TraceCertainty certainty)
{
    return QLatin1StringView(certainty == TraceCertainty::Observed ? "observed" : "probable");
}

QLatin1StringView traceStopName(TraceStop stop)
{
    static constexpr std::array names { "", "cancelled", "suspended", "byte_limit", "output_buffer", "memory",
        "latency", "connection_lost", "monitor_refused", "truncated_input", "malformed_input", "check_refused" };
    static_assert(names.size() == size_t(TraceStop::CheckRefused) + 1);
    return QLatin1StringView(names[size_t(stop)]);
}

QString traceKindTitle(TraceFinding::Kind kind)
{
    return QCoreApplication::translate("lockscope::Trace", findingKindRows[size_t(kind)].title);
}

QString dataCollisionFix()
{
    return QCoreApplication::translate("lockscope::Trace",
        "Give the lock a key of its own, for example with the prefix lock:. A release would delete the data.");
}

QString traceFindingFix(const TraceFinding& finding)
{
    if (finding.isReleaseUnseen)
        return unseenReleaseFix();
    if (!finding.isDataCollision)
        return isWindowProgram() ? findingFixInWindow(finding) : traceKindFix(finding.kind);
    if (finding.kind != TraceFinding::Kind::LostLock)
        return dataCollisionFix();
    return QCoreApplication::translate("lockscope::Trace",
        "If that write stores data, give the lock its own key. Otherwise, add NX. Check whether the work ran twice.");
}

QString traceKindFix(TraceFinding::Kind kind)
{
    return QCoreApplication::translate("lockscope::Trace", findingKindRows[size_t(kind)].fix);
}

QString tracedCountText(qint64 count, bool isExact)
{
    return isExact ? QString::number(count) : QCoreApplication::translate("lockscope::Trace", "at least %1").arg(count);
}

QString tracedKeyText(qint32 database, const QByteArray& key)
{
    constexpr int widest = 120;
    const QString text = displayText(key, widest);
    return database == 0
        ? text
        : QCoreApplication::translate("lockscope::Trace", "%1 (db %2)").arg(text, QString::number(database));
}

QByteArray TracedClient::ip() const
{
    if (address.startsWith("unix:"))
        return address;

    const QByteArray bare = address.left(address.lastIndexOf(':'));
    return bare.startsWith('[') && bare.endsWith(']') ? bare.sliced(1, bare.size() - 2) : bare;
}

QString clientNameText(const TracedClient& client, ClientDetail detail)
{
    constexpr int widest = 64;
    QStringList names { displayText(client.host.toUtf8(), widest), displayText(client.name, widest) };
    names.removeAll(QString());
    names.removeDuplicates();
    if (detail == ClientDetail::Short && !names.isEmpty())
        return names.constLast();

    // The socket path is the same for all clients, so only the thread tells them apart.
    const bool isSocket = client.address.startsWith("unix:");
    const bool isProcess = detail == ClientDetail::Process;
    QStringList parts { names.join(u'/'),
        isSocket ? QCoreApplication::translate("lockscope::Trace", "Unix socket client")
                 : displayText(isProcess ? client.ip() : client.address, widest) };
    if (detail == ClientDetail::Library)
        parts += displayText(client.library, widest);

    const bool needsThread = detail == ClientDetail::Library || (isSocket && !isProcess && client.name.isEmpty());
    if (needsThread && !client.thread.isEmpty())
        parts += QCoreApplication::translate("lockscope::Trace", "thread %1").arg(displayText(client.thread));

    parts.removeAll(QString());
    if (parts.isEmpty()) // stored evidence can lack the address
        return QCoreApplication::translate("lockscope::Trace", "unknown client");

    const QString first = parts.takeFirst();
    const QString name = parts.isEmpty() ? first : QStringLiteral("%1 (%2)").arg(first, parts.join(u", "));
    return isProcess ? placedProcessName(name, displayText(client.process.toUtf8(), widest)) : name;
}

} // namespace lockscope
