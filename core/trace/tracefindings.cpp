// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/tracefindings.h"

#include "trace/blockingfindings.h"
#include "trace/findingtext.h"

#include <algorithm>
#include <map>

namespace lockscope {

namespace {

using FindingKind = TraceFinding::Kind;

QString incidentEvidence(const TraceFinding& finding, qint64 measureUs)
{
    const QString client = tracedClientText(finding.clients.first());
    const QString key = tracedKeyText(finding.keys.first());
    const QString victim = finding.victims.isEmpty() ? QString() : tracedClientText(finding.victims.first());
    switch (finding.kind) {
    case FindingKind::ForeignRelease:
        if (finding.severity == TraceSeverity::Info) {
            return TraceFindingText::tr("%1 deleted the lock %2, which %3 had acquired. The application may be "
                                        "transferring this lock intentionally, as job queues do.")
                .arg(client, key, victim);
        }
        return TraceFindingText::tr("%1 deleted the lock %2 while %3 held it. The token was not checked atomically.")
            .arg(client, key, victim);
    case FindingKind::WorkOutlastsTtl: {
        const QString late
            = TraceFindingText::tr("%1 tried to renew or release %2 up to %3 after the lock had expired.")
                  .arg(client, key, tracedSpanText(measureUs));
        return victim.isEmpty()
            ? late
            : late + u' ' + TraceFindingText::tr("%1 acquired the lock in the meantime.").arg(victim);
    }
    case FindingKind::NonAtomicRelease:
        return TraceFindingText::tr("%1 released %2 with separate GET and DEL commands, up to %3 apart. If the lock "
                                    "expires between the two commands, the DEL removes the next holder's lock.")
            .arg(client, key, tracedSpanText(measureUs));
    case FindingKind::NonAtomicAcquire:
        return TraceFindingText::tr("%1 acquired %2 without a TTL and set the TTL with a second command. If the client "
                                    "crashes in between, the lock never expires.")
            .arg(client, key);
    case FindingKind::BusyRetry:
        return TraceFindingText::tr("%1 tried to acquire %2 about %3 times per second.")
            .arg(client, key, QString::number(traceSecond / std::max<qint64>(measureUs, 1)));
    case FindingKind::Deadlock:
    case FindingKind::LostLock:
    case FindingKind::SilentHolder:
    case FindingKind::Blocking:
    case FindingKind::Abandoned:
    case FindingKind::Contention:
        break; // not the mistake of one client
    }
    return {};
}

/// One finding for each mistake and host, however many keys and connections it involves.
void addIncidentFindings(
    QList<TraceFinding>& findings, const std::vector<TracedLockSummary>& locks, const HostNames& names)
{
    struct Group {
        TraceFinding finding;
        qint64 measureUs = 0;
    };
    std::map<std::tuple<FindingKind, TraceSeverity, quint64>, Group> groups;
    for (const TracedLockSummary& summary : locks) {
        if (!summary.isSelected)
            continue;
        for (const TracedIncident& incident : summary.key->trace.mistakes().incidents()) {
            const auto [entry, isNew]
                = groups.try_emplace({ incident.kind, incident.severity, incident.culprit->host });
            auto& [finding, measureUs] = entry->second;
            finding.kind = incident.kind;
            finding.severity = incident.severity;
            finding.certainty = isNew ? incident.certainty : std::min(finding.certainty, incident.certainty);
            finding.count = (isNew ? 0 : finding.count) + incident.count;
            // The evidence describes the first client and key.
            measureUs = isNew ? incident.measureUs : measureUs;
            addFindingName(finding.keys, summary.lock.key);
            addFindingName(finding.clients, describeTracedPeer(*summary.node, *incident.culprit, names));
            for (const PeerRef& victim : incident.victims.all())
                addFindingName(finding.victims, describeTracedPeer(*summary.node, *victim, names));
        }
    }
    for (auto& [key, group] : groups) {
        group.finding.evidence = incidentEvidence(group.finding, group.measureUs);
        findings.append(group.finding);
    }
}

/// For leases that keep expiring although no holder has been seen to use its lock late.
void addOverrunFindings(
    QList<TraceFinding>& findings, const std::vector<TracedLockSummary>& locks, const HostNames& names)
{
    for (const TracedLockSummary& summary : locks) {
        const KeyMistakes& mistakes = summary.key->trace.mistakes();
        const TracedOverruns* overruns = mistakes.overruns();
        if (!overruns || !summary.isSelected
            || std::ranges::count(mistakes.incidents(), FindingKind::WorkOutlastsTtl, &TracedIncident::kind) > 0)
            continue;
        TraceFinding& finding = findings.emplace_back();
        finding.kind = FindingKind::WorkOutlastsTtl;
        finding.severity = TraceSeverity::Warning;
        finding.certainty = TraceCertainty::Probable;
        finding.keys = { summary.lock.key };
        finding.count = overruns->count;
        for (const PeerRef& holder : overruns->holders.all())
            addFindingName(finding.clients, describeTracedPeer(*summary.node, *holder, names));
        for (const PeerRef& waiter : overruns->waiters.all())
            addFindingName(finding.victims, describeTracedPeer(*summary.node, *waiter, names));
        finding.evidence = TraceFindingText::tr(
            "%1 repeatedly expired (TTL: %2) while other clients were waiting. The holders did not release the lock, "
            "so they were probably still working when the next client acquired it.")
                               .arg(tracedKeyText(summary.lock.key), tracedSpanText(overruns->leaseUs));
    }
}

TraceFinding cycleFinding(const std::vector<TracedLockSummary>& locks, const WaitCycle& cycle)
{
    TraceFinding finding;
    QStringList sentences;
    for (const WaitEdge& edge : cycle.edges) {
        const DeadlockStep step { locks[edge.wanted].lock.waiters[qsizetype(edge.waiter)].client,
            locks[edge.held].lock.key, locks[edge.wanted].lock.key };
        finding.cycle.append(step);
        finding.keys.append(step.holds);
        finding.clients.append(step.client);
        sentences += TraceFindingText::tr("%1 holds %2 and is waiting for %3.")
                         .arg(tracedClientText(step.client), tracedKeyText(step.holds), tracedKeyText(step.waitsFor));
    }
    for (const WaitEdge& edge : cycle.edges) {
        for (const TracedWaiter& waiter : locks[edge.held].lock.waiters) {
            if (!finding.clients.contains(waiter.client))
                addFindingName(finding.victims, waiter.client);
        }
    }
    sentences += TraceFindingText::tr("The wait cycle has lasted for at least %1.").arg(tracedSpanText(cycle.stallUs));
    finding.certainty = cycle.link == WaitEdge::Link::Thread ? TraceCertainty::Observed : TraceCertainty::Probable;
    if (cycle.link == WaitEdge::Link::Address) {
        sentences += TraceFindingText::tr("Several threads may share these addresses, so the cycle does not prove a "
                                          "deadlock. To confirm a deadlock, take thread dumps of the clients.");
        finding.cycle.clear();
    } else {
        if (cycle.link == WaitEdge::Link::Connection) {
            sentences
                += TraceFindingText::tr("This finding assumes that each connection is used by a single thread. If "
                                        "several threads share a connection, confirm the finding with thread dumps.");
        } else if (cycle.link == WaitEdge::Link::Process) {
            sentences += TraceFindingText::tr("This finding assumes that, in each process, the same thread holds one "
                                              "lock and waits for the other. Confirm the finding with thread dumps.");
        }
        finding.kind = FindingKind::Deadlock;
        finding.severity = TraceSeverity::Critical;
    }
    finding.evidence = sentences.join(u' ');
    return finding;
}

} // namespace

QList<TraceFinding> traceFindings(
    const std::vector<TracedLockSummary>& locks, const std::vector<WaitCycle>& cycles, const HostNames& names)
{
    QList<TraceFinding> findings;
    std::vector<bool> isExplained(locks.size());
    for (const WaitCycle& cycle : cycles) {
        if (std::ranges::none_of(cycle.edges, [&](const WaitEdge& edge) { return locks[edge.held].isSelected; }))
            continue;
        findings.append(cycleFinding(locks, cycle));
        for (const WaitEdge& edge : cycle.edges)
            isExplained[edge.held] = cycle.link != WaitEdge::Link::Address;
    }
    addIncidentFindings(findings, locks, names);
    addOverrunFindings(findings, locks, names);
    findings += blockingFindings(locks, isExplained);
    std::stable_sort(findings.begin(), findings.end(), [](const TraceFinding& a, const TraceFinding& b) {
        return std::tuple(b.severity, a.kind, b.count) < std::tuple(a.severity, b.kind, a.count);
    });
    std::map<FindingKind, qsizetype> counts;
    QList<TraceFinding> kept;
    for (TraceFinding& finding : findings) {
        finding.fix = traceKindFix(finding.kind);
        if (++counts[finding.kind] <= mostFindingsOfKind)
            kept.append(finding);
    }
    return kept;
}

} // namespace lockscope
