// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/tracetext.h"

#include "assessment/advice/contentioncause.h"
#include "assessment/assessmenttext.h"
#include "assessment/checkoutcome.h"
#include "assessment/results/urgency.h"
#include "assessment/traceproblems.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "errors/errortext.h"
#include "families/lockrole.h"
#include "reports/cardlines.h"
#include "reports/diagnosis/contentionreport.h"
#include "reports/diagnosis/wordwrap.h"

#include <QCoreApplication>
#include <QLocale>
#include <QSet>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

struct TraceText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Trace)
};

QString namingAdvice()
{
    return TraceText::tr("A lock may be unrecognized if neither its name nor its value suggests a lock. To name it, "
                         "use trace --key KEY, or run families --mark KEY lock.");
}

constexpr int widestTracedKey = 120;

QString tracedMsText(qint64 ms) { return durationText(Milliseconds(ms)); }
QString tracedList(const QStringList& items) { return items.join(QStringLiteral(", ")); }

QString traceLoadText(const TraceNodeLoad& load)
{
    if (load.error || load.commandsPerSecond < 0) {
        return TraceText::tr("%1: the load is unknown (%2)")
            .arg(load.node, load.error ? errorMessage(*load.error) : TraceText::tr("not reported by INFO"));
    }
    const QLocale locale;
    QStringList facts { TraceText::tr("%1 commands/s").arg(locale.toString(load.commandsPerSecond)) };
    if (load.inputBytesPerSecond >= 0)
        facts += TraceText::tr("%1/s").arg(locale.formattedDataSize(load.inputBytesPerSecond, 1));
    if (load.cpuPercent >= 0)
        facts += TraceText::tr("CPU %1%").arg(load.cpuPercent);
    const QString free = locale.formattedDataSize(load.freeBytes, 1);
    if (load.freeBytes < 0)
        facts += TraceText::tr("free memory unknown");
    else if (load.memoryLimitBytes > 0)
        facts += TraceText::tr("%1 of memory free (%2)").arg(free, displayText(load.evictionPolicy));
    else
        facts += TraceText::tr("≤ %1 of memory free").arg(free);
    return QStringLiteral("%1: %2").arg(load.node, tracedList(facts));
}

QString tracedLockText(const TracedLock& lock, bool isKeyWhole)
{
    QStringList facts;
    if (lock.database != 0)
        facts += TraceText::tr("db %1").arg(lock.database);
    if (lock.holdsData) {
        facts += TraceText::tr("stores application data, so no client holds it");
    } else if (lock.heldMs) {
        facts += (lock.isHeldExact ? TraceText::tr("held for %1") : TraceText::tr("held for at least %1"))
                     .arg(tracedMsText(*lock.heldMs));
        facts += lock.ttlMs ? TraceText::tr("TTL %1").arg(tracedMsText(*lock.ttlMs)) : TraceText::tr("no TTL");
    } else if (lock.state == TracedLock::State::Unknown) {
        facts += TraceText::tr("state unknown");
    } else {
        facts += lock.state == TracedLock::State::Free ? TraceText::tr("free") : TraceText::tr("held");
    }
    if (lock.idleSeconds > 0 && !lock.hasActivity())
        facts += TraceText::tr("idle for %1 before the trace").arg(tracedMsText(lock.idleSeconds * 1000));
    if (lock.acquisitions > 0)
        facts += TraceText::tr("acquisitions: %1").arg(lock.acquisitions);
    if (const qint64 errors = lock.wrongTypeCalls + lock.rejectedAttempts; errors > 0)
        facts += TraceText::tr("errors: %1").arg(errors);
    if (lock.renewals > 0)
        facts += TraceText::tr("renewals: %1").arg(lock.renewals);
    if (lock.onlyChecked && lock.waiterTotal() == 0)
        facts += TraceText::tr("clients keep reading the key, and may be waiting");
    if (lock.waiterTotal() > std::max<qint64>(lock.waiters.size(), lock.queued)
        || (!lock.isWaiterCountExact && !lock.waiters.isEmpty()))
        facts += TraceText::tr("total waiters: %1").arg(tracedCountText(lock.waiterTotal(), lock.isWaiterCountExact));
    if (lock.queued > 0)
        facts += TraceText::tr("clients subscribed or queued: %1").arg(lock.queued);
    return QStringLiteral("%1  %2").arg(displayText(lock.key, isKeyWhole ? 0 : widestTracedKey), tracedList(facts));
}

QString tracedHolderText(const TracedHolder& holder, qint64 nowMs)
{
    const bool isObserved = holder.certainty == TraceCertainty::Observed;
    QStringList facts { (isObserved ? TraceText::tr("holder %1") : TraceText::tr("probable holder %1"))
                            .arg(clientNameText(holder.client, ClientDetail::Library)) };
    if (holder.lastRenewedMs > 0)
        facts += TraceText::tr("renewed %1 ago").arg(tracedMsText(nowMs - holder.lastRenewedMs));
    else if (holder.lastActiveMs > 0)
        facts += TraceText::tr("last active %1 ago").arg(tracedMsText(nowMs - holder.lastActiveMs));
    if (holder.isConnected == false)
        facts += TraceText::tr("connection closed");
    return tracedList(facts);
}

QString tracedWaiterText(const TracedLock& lock, const TracedWaiter& waiter)
{
    QString style = TraceText::tr("attempts: %1").arg(waiter.attempts);
    if (waiter.style != TracedWaiter::Style::Polling)
        style = waiter.style == TracedWaiter::Style::Blocked ? TraceText::tr("blocked") : TraceText::tr("subscribed");
    if (!waiter.isWaiting) {
        return TraceText::tr("waiter %1 was refused, and may have moved on (%2)")
            .arg(clientNameText(waiter.client, ClientDetail::Library), style);
    }

    // The client has given up and started again, so none of its waits was that long.
    const bool hasSeveralWaits = waiter.attempts > 3 && lock.waitMaxMs > 0 && waiter.waitingMs > 2 * lock.waitMaxMs;
    const QString sentence = hasSeveralWaits ? TraceText::tr("waiter %1 has been kept out for at least %2 (%3)")
                                             : TraceText::tr("waiter %1 has waited at least %2 (%3)");
    return sentence.arg(clientNameText(waiter.client, ClientDetail::Library), tracedMsText(waiter.waitingMs), style);
}

/// The locks of one group that need no line of their own: nobody waits for them, and they are free or were not used.
struct QuietTracedLocks {
    qsizetype free = 0;
    qsizetype unused = 0;
    qint64 acquisitions = 0;
    bool isShown = false;

    [[nodiscard]] qsizetype count() const { return free + unused; }
};

bool isQuietTracedLock(const TracedLock& lock)
{
    if (lock.state == TracedLock::State::Free)
        return lock.waiters.isEmpty() && lock.queued <= 0;
    return lock.state == TracedLock::State::Held && !lock.hasActivity() && !lock.onlyChecked && !lock.holdsData
        && lock.wrongTypeCalls == 0;
}

QHash<LockPlace, QuietTracedLocks> quietTracedLocksOf(const TraceReport& report)
{
    QHash<LockPlace, QuietTracedLocks> groups;
    for (const TracedLock& lock : report.locks) {
        if (!isQuietTracedLock(lock))
            continue;
        QuietTracedLocks& group = groups[{ lock.database, groupPatternOf(lock.key) }];
        ++(lock.state == TracedLock::State::Free ? group.free : group.unused);
        group.acquisitions += lock.acquisitions;
    }
    return groups;
}

QString quietTracedLocksText(const LockPlace& group, const QuietTracedLocks& locks)
{
    QStringList facts;
    if (locks.unused > 0)
        facts += TraceText::tr("%n held locks without activity", nullptr, pluralCount(locks.unused));
    if (locks.free > 0)
        facts += TraceText::tr("%n free locks", nullptr, pluralCount(locks.free));
    if (locks.acquisitions > 0)
        facts += TraceText::tr("acquisitions: %1").arg(locks.acquisitions);
    return QStringLiteral("%1  %2").arg(tracedKeyText(group.first, group.second), tracedList(facts));
}

QString traceHeadingOf(const QString& title, TraceSeverity severity, TraceCertainty certainty)
{
    const std::array severities { TraceText::tr("info"), TraceText::tr("warning"), TraceText::tr("critical") };
    return QStringLiteral("%1 (%2, %3)")
        .arg(title, severities[size_t(severity)],
            certainty == TraceCertainty::Observed ? TraceText::tr("observed") : TraceText::tr("probable"));
}

QString traceSectionText(const QString& heading, const QList<std::pair<QString, QString>>& fields, int width)
{
    QString text = u'\n' + heading + u'\n';
    for (const auto& [label, value] : fields)
        text += WordWrap(width).line(
            QStringLiteral("  "), label.isEmpty() ? value : TraceText::tr("%1: %2").arg(label, value));
    return text;
}

bool blocksNobody(const TracedLock& lock)
{
    return lock.waiterTotal() == 0 && lock.queued <= 0 && lock.refusalsOnHold == 0 && !lock.onlyChecked
        && lock.wrongTypeCalls == 0;
}

/// The report without the locks that the filter omits.
TraceReport withTreeLocks(TraceReport report, const TreeFilter& filter)
{
    if (filter.isOnlyBlocking)
        report.locks.removeIf(
            [&filter](const TracedLock& lock) { return blocksNobody(lock) && lock.key != filter.namedKey; });
    return report;
}

QString tracedTreeText(const TraceReport& report, int mostLocks, bool areKeysWhole)
{
    constexpr qsizetype mostWaiters = 20;
    QString text;
    qsizetype shown = 0;
    qsizetype folded = 0;
    QHash<LockPlace, QuietTracedLocks> quietLocks = quietTracedLocksOf(report);
    const QList<BlockingRow> rows = blockingTree(report);
    for (const BlockingRow& row : rows) {
        if (row.depth == 0 && shown >= mostLocks)
            break;
        const TracedLock& lock = report.locks[row.lock];
        const QString indent(2 + 2 * row.depth, u' ');

        const LockPlace group(lock.database, isQuietTracedLock(lock) ? groupPatternOf(lock.key) : QByteArray());
        if (const auto quiet = quietLocks.find(group); quiet != quietLocks.end() && quiet->count() > 1) {
            if (std::exchange(quiet->isShown, true))
                continue;
            text += indent + quietTracedLocksText(group, *quiet) + u'\n';
            folded += quiet->count() - 1;
            ++shown;
            continue;
        }

        shown += row.waiter < 0 && !row.closesCycle ? 1 : 0;
        const QList<TracedWaiter>& waiters = lock.waiters;
        if (row.waiter >= mostWaiters && waiters[row.waiter].heldLocks.isEmpty()) {
            if (row.waiter == waiters.size() - 1)
                text += indent
                    + TraceText::tr("total waiters: %1")
                          .arg(tracedCountText(lock.waiterTotal(), lock.isWaiterCountExact))
                    + u'\n';
            continue;
        }
        const QStringList lines = traceRowText(report, row, areKeysWhole);
        for (qsizetype i = 0; i < lines.size(); ++i)
            text += indent + QString(i > 0 ? 2 : 0, u' ') + lines[i] + u'\n';
    }
    if (const qsizetype rest = report.locks.size() - shown - folded; rest > 0)
        text += u"  " + TraceText::tr("Locks not shown: %1. The JSON output lists all locks.").arg(rest) + u'\n';
    return text;
}

} // namespace

QString tracePreflightText(const TracePreflight& preflight, const TraceRequest& request)
{
    QStringList lines { TraceText::tr(
        "MONITOR slows the server for %1, and sends every command here. Values are discarded.")
                            .arg(wholeSecondsText(std::chrono::ceil<std::chrono::seconds>(request.duration))) };
    for (const TraceNodeLoad& load : preflight.nodes)
        lines += traceLoadText(load);
    const auto keepsBuffering
        = [](const TraceNodeLoad& load) { return load.bufferLimitBytes <= 0 && !load.shortestDeadline; };
    if (std::ranges::any_of(preflight.nodes, keepsBuffering))
        lines += TraceText::tr("If this machine becomes unreachable, the server may keep buffering the output.");
    return lines.join(u'\n');
}

QString traceNoticeText(const TracePreflight& preflight, const TraceRequest& request)
{
    qint64 commands = 0;
    for (const TraceNodeLoad& load : preflight.nodes)
        commands = commands < 0 || load.error || load.commandsPerSecond < 0 ? -1 : commands + load.commandsPerSecond;
    const QString limit = wholeSecondsText(std::chrono::ceil<std::chrono::seconds>(request.duration));
    return commands < 0
        ? TraceText::tr("MONITOR runs for up to %1; the load is unknown.").arg(limit)
        : TraceText::tr("MONITOR runs for up to %1, at %2 commands/s.").arg(limit, QLocale().toString(commands));
}

QString traceExtentText(const TraceReport& report)
{
    const QString locks = tracedCountText(report.locks.size(), report.omittedLocks == 0);
    if (report.stop == TraceStop::MonitorRefused)
        return TraceText::tr("MONITOR did not run. Locks found: %1.").arg(locks);
    return TraceText::tr("Traced for %1. Commands: %2. Locks: %3.")
        .arg(tracedMsText(report.durationMs), QLocale().toString(report.commands), locks);
}

QString traceSummaryText(const TraceReport& report, const ProblemReport& further)
{
    const CheckOutcome outcome = outcomeOfTrace(report, further);
    // Without MONITOR, a count of 0 would prove nothing.
    if (report.stop == TraceStop::MonitorRefused && outcome.problems.current == 0)
        return outcome.qualified(traceExtentText(report));
    return outcome.qualified(
        TraceText::tr("%1 Problems: %2.").arg(traceExtentText(report), QString::number(outcome.problems.current)));
}

QString traceHeadlineText(const TraceReport& report, const ProblemReport& further)
{
    const bool hasProblems = report.hasWarnings() || !further.problems.empty();
    const QString cause = hasProblems ? QString() : leadingCauseText(explainedContention(report, further));
    const QString summary = traceSummaryText(report, further);
    return cause.isEmpty() ? summary : QString(cause + u' ' + summary);
}

QString traceCoverageText(const TraceReport& report)
{
    if (report.stop != TraceStop::None && report.coverage.blindSpots().size() < 2)
        return TraceText::tr("The report is incomplete. %1").arg(report.stopDetail);
    if (!report.coverage.isComplete()) {
        const QString text = TraceText::tr("The report is incomplete: %1.").arg(report.coverage.summary());
        const bool namesStop = report.stopDetail.startsWith(report.coverage.blindSpots().constFirst().message);
        return namesStop || report.stopDetail.isEmpty() ? text : text + u' ' + report.stopDetail;
    }

    // A trace sees the commands for every key, including those that the scan has skipped.
    Coverage remarks = Coverage::complete();
    for (const QList<BlindSpot> spots = report.coverage.blindSpots(); const BlindSpot& spot : spots) {
        if (spot.kind != BlindSpot::Kind::SampledKeys || report.locks.isEmpty())
            remarks.add(spot);
    }
    return remarks.summary().isEmpty() ? QString() : TraceText::tr("Note: %1.").arg(remarks.summary());
}

QString traceFindingHeading(const TraceFinding& finding)
{
    QString title = traceKindTitle(finding.kind);
    if (finding.kind == TraceFinding::Kind::Blocking) {
        if (finding.severity == TraceSeverity::Info)
            title = urgencyText(Urgency::WorthChecking);
        else if (finding.mayBeNormalHold)
            title = problemTitle(ProblemKind::Blocking, Urgency::Warning);
    }
    return traceHeadingOf(title, finding.severity, finding.certainty);
}

QString traceProblemHeading(const Problem& problem)
{
    return traceHeadingOf(problemTitle(problem.kind, urgencyOf(problem)), problem.severity, problem.certainty);
}

QList<std::pair<QString, QString>> traceProblemFields(const Problem& problem, const ProblemReport& further)
{
    CardContext context;
    context.now = further.takenAt;
    const LockCard card = problemCard(problem, context);

    const QString title = problem.database == 0
        ? card.title()
        : TraceText::tr("%1 (db %2)").arg(card.title(), QString::number(problem.database));
    QList<std::pair<QString, QString>> fields { { {},
        card.reason.isEmpty() ? title : TraceText::tr("%1: %2").arg(title, card.reason) } };
    for (const QList<CardLine> lines = cardFactLines(card) + cardEvidenceLines(card, CardDetail::Brief);
         const CardLine& line : lines)
        fields.append({ line.label, line.text });

    // A report does not know the options with which a suggested command would reach the server.
    const bool needsCommand = !card.next.command.isEmpty() || card.next.text.isEmpty();
    fields.append(
        { TraceText::tr("Fix"), needsCommand ? TraceText::tr("Run diagnose for the next step.") : card.next.text });
    return fields;
}

QString traceFindingKeysText(const TraceFinding& finding)
{
    QStringList keys;
    for (const QByteArray& key : finding.keys)
        keys += tracedKeyText(finding.database, key);
    if (finding.keyTotal() == keys.size())
        return tracedList(keys);
    return TraceText::tr("%1, and others (total: %2)")
        .arg(tracedList(keys), tracedCountText(finding.keyTotal(), finding.isKeyCountExact));
}

QString traceFindingClientsText(const QList<TracedClient>& clients, bool hasMore)
{
    QStringList texts;
    for (const TracedClient& client : clients)
        texts += clientNameText(client, ClientDetail::Library);
    return hasMore && !texts.isEmpty() ? TraceText::tr("%1, and others").arg(tracedList(texts)) : tracedList(texts);
}

QList<std::pair<QString, QString>> traceFindingFields(const TraceFinding& finding)
{
    QList<std::pair<QString, QString>> fields { { {}, finding.evidence } };
    const bool isMistake
        = finding.kind > TraceFinding::Kind::Deadlock && finding.kind < TraceFinding::Kind::SilentHolder;
    if (isMistake && finding.count > 1)
        fields.append({ TraceText::tr("Occurrences"), tracedCountText(finding.count, finding.isKeyCountExact) });
    if (finding.cycle.isEmpty() && finding.keys.size() > 1)
        fields.append({ TraceText::tr("Keys"), traceFindingKeysText(finding) });
    if (isMistake && finding.clients.size() > 1)
        fields.append({ TraceText::tr("Clients"), traceFindingClientsText(finding.clients, finding.hasMoreClients) });
    if (isMistake && finding.victims.size() > 1)
        fields.append({ TraceText::tr("Victims"), traceFindingClientsText(finding.victims, finding.hasMoreVictims) });
    fields.append({ TraceText::tr("Fix"), finding.fix });
    return fields;
}

QStringList traceRowText(const TraceReport& report, const BlockingRow& row, bool isKeyWhole)
{
    const TracedLock& lock = report.locks[row.lock];
    if (row.waiter >= 0)
        return { tracedWaiterText(lock, lock.waiters[row.waiter]) };
    if (row.closesCycle)
        return { TraceText::tr("%1  closes the cycle").arg(tracedKeyText(lock.database, lock.key)) };
    QStringList lines { tracedLockText(lock, isKeyWhole) };
    for (const TracedHolder& holder : lock.holders)
        lines += tracedHolderText(holder, report.startedMs + report.durationMs);
    if (lock.holders.isEmpty() && lock.state == TracedLock::State::Held && !lock.holdsData)
        lines += TraceText::tr("holder unknown");
    return lines;
}

QStringList liveTraceLines(const TraceReport& report)
{
    constexpr qsizetype mostLines = 8;
    QStringList lines;
    QSet<LockPlace> groups;
    for (const TraceFinding& finding : report.findings) {
        const LockPlace group(finding.database, groupPatternOf(finding.keys.value(0)));
        if (finding.severity == TraceSeverity::Info || groups.contains(group) || lines.size() >= mostLines)
            continue;
        groups.insert(group);
        lines += TraceText::tr("%1: %2").arg(
            traceFindingHeading(finding), tracedKeyText(finding.database, finding.keys.value(0)));
    }

    if (report.durationMs > 0)
        lines += TraceText::tr("Locks seen: %1.").arg(tracedCountText(report.locks.size(), report.omittedLocks == 0));
    return lines;
}

QString traceToText(const TraceReport& report, int width, int mostLocks)
{
    // The terminal UI asks again for each report of a running trace.
    return traceToText(report, report.isFinal ? problemsBeyondFindings(report) : ProblemReport(), width, mostLocks);
}

QString traceToText(
    const TraceReport& report, const ProblemReport& further, int width, int mostLocks, const TreeFilter& filter)
{
    constexpr int mostContended = 3;
    constexpr size_t mostFurtherProblems = 10;
    QString text = WordWrap(width).line({}, traceHeadlineText(report, further));
    if (const QString coverage = traceCoverageText(report); !coverage.isEmpty())
        text += WordWrap(width).line({}, coverage);

    for (size_t i = 0; i < std::min(further.problems.size(), mostFurtherProblems); ++i) {
        const Problem& problem = further.problems[i];
        text += traceSectionText(traceProblemHeading(problem), traceProblemFields(problem, further), width);
    }
    if (further.problems.size() > mostFurtherProblems) {
        const int rest = pluralCount(qint64(further.problems.size() - mostFurtherProblems));
        text += u'\n' + TraceText::tr("%n more problems are in the JSON output.", nullptr, rest) + u'\n';
    }

    int contended = 0;
    const bool hasWarnings = report.hasWarnings() || further.hasWarnings();
    for (const TraceFinding& finding : report.findings) {
        // The tree shows the same.
        const bool isContention = finding.kind == TraceFinding::Kind::Contention && finding.cycle.isEmpty();
        if (isSupersededFinding(finding, further) || (isContention && (hasWarnings || ++contended > mostContended)))
            continue;
        text += traceSectionText(traceFindingHeading(finding), traceFindingFields(finding), width);
    }

    const QList<ContentionTable> tables = contentionTables(explainedContention(report, further), false);
    text += contentionText(filter.isOnlyBlocking ? withoutSingleRows(tables) : tables, width);

    const TraceReport listed = withTreeLocks(report, filter);
    if (!listed.locks.isEmpty())
        text += u'\n' + TraceText::tr("Blocking tree") + u'\n' + tracedTreeText(listed, mostLocks, width == 0);
    if (const qsizetype omitted = report.locks.size() - listed.locks.size(); omitted > 0)
        text += u'\n' + TraceText::tr("Locks that block nobody: %1. Use --verbose to show them.").arg(omitted) + u'\n';

    if (report.locks.isEmpty() && !report.coverage.isComplete())
        text += u'\n' + TraceText::tr("The trace found no locks, but it may have missed some.") + u'\n';
    else if (report.locks.isEmpty() && further.problems.empty())
        text += u'\n' + TraceText::tr("No locks were observed.") + u'\n' + WordWrap(width).line({}, namingAdvice());
    for (const QString& note : report.notes)
        text += u'\n' + WordWrap(width).line({}, note);
    return text;
}

} // namespace lockscope
