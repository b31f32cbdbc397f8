// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/card/cardrow.h"

#include "assessment/assessmenttext.h"
#include "assessment/card/cardwords.h"
#include "assessment/card/holdvalues.h"
#include "assessment/pooledkeys.h"
#include "assessment/results/blockedclients.h"
#include "base/durationtext.h"
#include "base/text/plural.h"
#include "locks/jobstate.h"

namespace lockscope {

namespace {

QString blockedClientsCell(const Problem& problem)
{
    if (problem.waiters <= 0)
        return CardWords::tr("clients probably waiting");

    const QString counted = areClientsOnlyRefused(problem)
        ? CardWords::tr("%n clients refused", nullptr, problem.waiters)
        : CardWords::tr("%n clients waiting", nullptr, problem.waiters);
    const QString bounded = problem.isWaiterCountExact ? counted : QString(QStringLiteral("\u2265 ") + counted);
    if (!isWaiterCountOld(problem))
        return bounded;
    return CardWords::tr("%1, %2 ago").arg(bounded, evidenceAgeText(problem.verdict.evidenceAge));
}

/// A row has no room for an address beside a name.
QString rowHolderName(const Problem& problem, Disclosure disclosure)
{
    const LockRecord* lock = problem.representative();
    if (!lock || disclosure == Disclosure::Nothing)
        return {};
    const QList<TracedHolder>& traced = evidenceIn(*lock).holders;
    const bool wasObserved = !traced.isEmpty() && traced.first().certainty == TraceCertainty::Observed;
    if (!wasObserved)
        return cardHolderName(*lock);

    const TracedClient& client = traced.first().client;
    const bool isNamed = !client.name.isEmpty() || !client.host.isEmpty();
    return clientNameText(client, isNamed ? ClientDetail::Short : ClientDetail::Process);
}

QString holderCell(const Problem& problem, Disclosure disclosure)
{
    const Assessment& verdict = problem.verdict;
    if (jobStateOf(*problem.locks.front()) == JobState::Missing)
        return CardWords::tr("the job is gone");

    const QString name = rowHolderName(problem, disclosure);
    const QString holder = name.isEmpty() ? CardWords::tr("the holder") : name;
    if (verdict.liveness == Liveness::Gone)
        return CardWords::tr("%1 is gone").arg(holder);
    if (verdict.haveRenewalsStopped)
        return CardWords::tr("%1 stopped renewing").arg(holder);
    if (verdict.liveness == Liveness::Silent)
        return CardWords::tr("%1 is silent").arg(holder);
    return name.isEmpty() ? CardWords::tr("holder unknown") : name;
}

QString cellOfEvents(const Problem& problem)
{
    if (problem.verdict.holdsData)
        return CardWords::tr("the key stores data");
    if (problem.rule == Rule::DroppedByServer)
        return lossText(problem.values.loss);
    if (problem.rule == Rule::WritesRefused)
        return CardWords::tr("the server refuses writes");
    if (!problem.values.errorCode.isEmpty())
        return CardWords::tr("%1 errors").arg(QString::fromLatin1(problem.values.errorCode));
    if (problem.rule == Rule::LeaderExpired)
        return CardWords::tr("the leader stopped");
    if (problem.finding && problem.rule == Rule::Misuse)
        return traceKindTitle(problem.finding->kind);
    if (problem.finding && !problem.finding->victims.isEmpty())
        return CardWords::tr("holders overlapped");
    if (problem.kind == ProblemKind::LeaseTooShort || problem.rule == Rule::NeverReleased)
        return CardWords::tr("holds expire unreleased");
    return problem.isContended || problem.waiters > 0 ? blockedClientsCell(problem) : QString();
}

QString expiredHoldsCell(qint64 expired, qint64 ended)
{
    return CardWords::tr("%1 of %n holds expired", nullptr, pluralCount(ended)).arg(expired);
}

QString periodCell(const Problem& problem, const ProblemReport* report)
{
    if (problem.hasEnded())
        return CardWords::tr("until %1").arg(wallSecondText(problem.endedAtMs));

    // No group has the counts of a pool.
    const bool countsExpiries = report && problem.kind == ProblemKind::LeaseTooShort && !problem.keys.isEmpty()
        && poolOfExpiries(problem.keys).isEmpty();
    const QByteArray pattern = countsExpiries ? groupPatternOf(problem.keys.first()) : QByteArray();
    for (qsizetype i = 0; countsExpiries && i < report->groups.size(); ++i) {
        const GroupSummary& group = report->groups.at(i);
        if (group.database == problem.database && group.glob == pattern && group.expiries > 0)
            return expiredHoldsCell(group.expiries, group.endings());
    }

    if (problem.startedAtMs == 0)
        return {};
    const bool isOneEvent = problem.rule == Rule::DroppedByServer;
    return (isOneEvent ? CardWords::tr("at %1") : CardWords::tr("since %1")).arg(wallSecondText(problem.startedAtMs));
}

QString heldRowCell(const CardValue& held)
{
    return held.rowText.isEmpty() ? CardWords::tr("held %1").arg(held.text) : held.rowText;
}

} // namespace

CardRow problemRowOf(const Problem& problem, const LockCard& card, const CardContext& context)
{
    const CardValue& held = card.fact(CardFact::HeldFor);
    if (held.text.isEmpty() || problem.locks.empty() || problem.hasEnded())
        return { cellOfEvents(problem), periodCell(problem, context.report) };

    CardRow row { holderCell(problem, context.disclosure), heldRowCell(held),
        usualHoldNote(*problem.locks.front(), context.report) };
    if (problem.kind == ProblemKind::Deadlock) {
        const qsizetype clients = problem.finding ? problem.finding->cycle.size() : 0;
        row.who = clients > 1 ? CardWords::tr("%1 clients wait for each other").arg(clients)
                              : CardWords::tr("holders are waiting");
    } else if (problem.isContended && problem.kind == ProblemKind::Blocking) {
        row.who = blockedClientsCell(problem);
    }
    return row;
}

CardRow leadRowOf(const Lead& lead, const LockCard& card)
{
    if (const CardValue& held = card.fact(CardFact::HeldFor); !held.text.isEmpty())
        return { card.reason, heldRowCell(held) };
    if (lead.stoppedGroups > 0)
        return { CardWords::tr("stopped together"), CardWords::tr("at %1").arg(wallSecondText(lead.commonStopMs)) };

    const QString last = lead.lastMs > 0 ? CardWords::tr("last at %1").arg(wallSecondText(lead.lastMs)) : QString();
    if (lead.cause == LeadCause::Expiries)
        return { expiredHoldsCell(lead.count, lead.total), last };
    if (lead.cause <= LeadCause::ErrorReplies)
        return { CardWords::tr("commands failed"), last };
    if (lead.cause <= LeadCause::GaveUp)
        return { CardWords::tr("clients were not served"), last };
    if (lead.cause <= LeadCause::NeverAcquired)
        return { CardWords::tr("unexpected releases"), last };
    if (lead.cause <= LeadCause::JobMissing)
        return { CardWords::tr("a job stalled"), last };
    return { lead.cause == LeadCause::Overdue ? CardWords::tr("no longer acquired") : QString(), last };
}

} // namespace lockscope
