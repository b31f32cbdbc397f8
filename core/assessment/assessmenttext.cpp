// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/assessmenttext.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "families/model/ownerhints.h"
#include "locks/suspicion.h"

#include <QCoreApplication>

#include <array>

namespace lockscope {

namespace {

struct AssessmentText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Assessment)
};

constexpr int widestClientName = 64;
constexpr qsizetype mostNamedWaiters = 5;
/// A trace reports twice a second, so an older report belongs to a trace that has ended.
constexpr std::chrono::seconds currentTrace { 3 };

QString evidenceAgo(SteadyTime then, SteadyTime now)
{
    return evidenceAgeText(std::chrono::duration_cast<Milliseconds>(now - then));
}

QString goneText(const LockRecord& record, const Assessment& verdict, SteadyTime now)
{
    const LockDoubts* doubts = record.extras->doubts.get();
    if (record.extras->evidence && record.extras->evidence->isHolderGone)
        return AssessmentText::tr("The holder is gone: its pod no longer exists.");
    if (doubts && doubts->link == HolderLink::Gone) {
        return AssessmentText::tr("The holder is gone: its connection (%1) was last seen %2 ago.")
            .arg(displayText(doubts->identity, widestClientName), evidenceAgo(doubts->lastConnected, now));
    }
    return AssessmentText::tr("The holder is gone: its connection closed, and the lock has not been renewed for %1.")
        .arg(evidenceAgeText(verdict.quietFor));
}

QString unknownLivenessText(const LockRecord& record, const Assessment& verdict)
{
    const LockDoubts* doubts = record.extras->doubts.get();
    if (record.state == LockState::Stale)
        return AssessmentText::tr("Unknown: this lock's state could not be confirmed with the server.");
    if (verdict.lastSign != unknownTime)
        return AssessmentText::tr("The holder's status is unknown: it was last active %1 ago.")
            .arg(evidenceAgeText(verdict.quietFor));
    if (doubts && doubts->link == HolderLink::Connected) {
        return AssessmentText::tr("The holder (client %1) is probably still connected. No renewal was observed.")
            .arg(displayText(doubts->identity, widestClientName));
    }
    return AssessmentText::tr("The holder's status is unknown: no renewal was observed.");
}

QString abandonedPhrase(const Assessment& verdict)
{
    const QString quiet = evidenceAgeText(verdict.quietFor);
    switch (verdict.cause) {
    case Assessment::Cause::HolderGone:
        return verdict.waiters > 0
            ? AssessmentText::tr("the holder is gone, and %n clients are waiting", nullptr, verdict.waiters)
            : AssessmentText::tr("the holder is gone");
    case Assessment::Cause::RenewalsStopped:
        return AssessmentText::tr("renewals stopped at least %1 ago").arg(quiet);
    case Assessment::Cause::LongerThanPeers:
        return AssessmentText::tr("held much longer than similar locks, no renewal for at least %1").arg(quiet);
    case Assessment::Cause::NoTtl:
    case Assessment::Cause::None:
        break;
    }
    return AssessmentText::tr("held for at least %1 with no TTL and no activity").arg(evidenceAgeText(verdict.heldFor));
}

} // namespace

QString problemKindTitle(ProblemKind kind)
{
    static constexpr std::array titles { QT_TRANSLATE_NOOP("lockscope::Assessment", "Deadlock"),
        QT_TRANSLATE_NOOP("lockscope::Assessment", "Blocking"),
        QT_TRANSLATE_NOOP("lockscope::Assessment", "Lease too short"),
        QT_TRANSLATE_NOOP("lockscope::Assessment", "Abandoned"), QT_TRANSLATE_NOOP("lockscope::Assessment", "Misuse") };
    static_assert(titles.size() == problemKindCount);
    return AssessmentText::tr(titles[size_t(kind)]);
}

QString evidenceAgeText(Milliseconds age)
{
    return age < std::chrono::seconds(1) ? AssessmentText::tr("less than 1 s") : wholeSecondsText(age);
}

QString clientNameText(const TracedClient& client)
{
    TracedClient brief = client;
    brief.library.clear();
    // The thread is all that tells the clients of a Unix socket apart.
    if (!client.name.isEmpty() || !client.address.startsWith("unix:"))
        brief.thread.clear();
    return tracedClientText(brief);
}

QString shortClientName(const TracedClient& client)
{
    const QByteArray name = client.name.isEmpty() ? client.host.toUtf8() : client.name;
    return name.isEmpty() ? clientNameText(client) : displayText(name, widestClientName);
}

QString tracedOwnerText(const TracedHolder& holder, const QString& ownerByToken)
{
    QString text = clientNameText(holder.client);
    if (holder.certainty == TraceCertainty::Probable)
        text = AssessmentText::tr("probably %1").arg(text);
    if (ownerByToken.isEmpty())
        return text;
    // A narrow column shows only the beginning, and a Unix socket address identifies nobody.
    return (holder.client.address.startsWith("unix:") && holder.client.name.isEmpty() ? QStringLiteral("%2 \u00b7 %1")
                                                                                      : QStringLiteral("%1 \u00b7 %2"))
        .arg(text, ownerByToken);
}

QString holderName(const LockRecord& record)
{
    const QString byToken
        = record.hasToken ? ownerText(FamilyRegistry::instance().ownerHints(record.family, record.token)) : QString();
    const HoldEvidence* evidence = record.extras->evidence.get();
    if (evidence && !evidence->holders.isEmpty())
        return tracedOwnerText(evidence->holders.first(), byToken);
    const LockDoubts* doubts = record.extras->doubts.get();
    const bool isLinked = byToken.isEmpty() && doubts && doubts->link != HolderLink::Unknown;
    return isLinked ? displayText(doubts->identity, widestClientName) : byToken;
}

QString livenessText(const LockRecord& record, const Assessment& verdict, SteadyTime now)
{
    const QString quiet = evidenceAgeText(verdict.quietFor);
    switch (verdict.liveness) {
    case Liveness::Alive:
        return verdict.wasRenewed ? AssessmentText::tr("The holder is alive: it renewed the lock %1 ago.").arg(quiet)
                                  : AssessmentText::tr("The holder is alive: it checked its lock %1 ago.").arg(quiet);
    case Liveness::Silent:
        if (verdict.lastSign != unknownTime && verdict.renewalInterval.count() > 0) {
            return AssessmentText::tr("The holder is silent: it renewed the lock every %1, but stopped %2 ago.")
                .arg(durationText(verdict.renewalInterval), quiet);
        }
        return AssessmentText::tr("The holder is silent: no renewal for at least %1. It may still be working.")
            .arg(quiet);
    case Liveness::Gone:
        return goneText(record, verdict, now);
    case Liveness::Unknown:
        break;
    }
    return unknownLivenessText(record, verdict);
}

QString waitersText(const LockRecord& record, const Assessment& verdict, SteadyTime now)
{
    if (verdict.waiters < 0 && verdict.isContended)
        return AssessmentText::tr(
            "Clients are probably waiting: they keep accessing the key, but the lock has not changed.");
    if (verdict.waiters <= 0)
        return verdict.waiters < 0 ? QString() : AssessmentText::tr("No waiters detected.");
    const HoldEvidence* evidence = record.extras->evidence.get();
    if (!evidence || evidence->waiters.isEmpty())
        return AssessmentText::tr("%1 waiting").arg(verdict.waiters);
    QStringList names;
    for (const TracedClient& waiter : evidence->waiters.mid(0, mostNamedWaiters))
        names += clientNameText(waiter);
    if (verdict.waiters > names.size())
        names += QStringLiteral("\u2026");
    const QString list = names.join(QStringLiteral(", "));
    if (now - evidence->waitersSeenAt <= currentTrace)
        return AssessmentText::tr("%1 waiting: %2").arg(QString::number(verdict.waiters), list);
    return AssessmentText::tr("%1 waiting (last seen %2 ago): %3")
        .arg(QString::number(verdict.waiters), evidenceAgo(evidence->waitersSeenAt, now), list);
}

QString problemPhrase(const Assessment& verdict)
{
    if (!verdict.problem)
        return {};
    const QString held = evidenceAgeText(verdict.heldFor);
    switch (*verdict.problem) {
    case ProblemKind::Deadlock:
        return AssessmentText::tr("the holders are waiting for each other");
    case ProblemKind::Blocking:
        if (verdict.waiters < 0)
            return AssessmentText::tr("clients are probably waiting, same holder for at least %1").arg(held);
        return verdict.isAgeInferred
            ? AssessmentText::tr("%n clients waiting, same holder for about %1", nullptr, verdict.waiters).arg(held)
            : AssessmentText::tr("%n clients waiting, same holder for at least %1", nullptr, verdict.waiters).arg(held);
    case ProblemKind::LeaseTooShort:
        return AssessmentText::tr("the lock expires while its holder is still working");
    case ProblemKind::Abandoned:
        return abandonedPhrase(verdict);
    case ProblemKind::Misuse:
        break;
    }
    return verdict.finding ? traceKindTitle(verdict.finding->kind) : QString();
}

QStringList evidenceTexts(const LockRecord& record, const Assessment& verdict, SteadyTime now)
{
    QStringList texts;
    const HoldEvidence* evidence = record.extras->evidence.get();
    for (const TraceFinding& finding : evidence ? evidence->findings : QList<TraceFinding>())
        texts += finding.evidence;
    for (const Suspicion& suspicion : suspicionsOf(record))
        texts += suspicionEvidence(record, suspicion.kind, now);
    if (!evidence)
        return texts;
    if (verdict.isAgeInferred && verdict.problem) {
        texts += AssessmentText::tr("The lock's age is an estimate. It assumes that the holder requested the same TTL "
                                    "(%1) as the other clients.")
                     .arg(durationText(evidence->lease));
    }
    if (evidence->isExtendedByOthers)
        texts += AssessmentText::tr(
            "Failed attempts to acquire the lock appear to extend its TTL, so the lock will not expire.");
    if (verdict.waiters > 0 && evidence->doWaitersOnlyRead)
        texts += AssessmentText::tr("The waiters only read the key. None of them tried to acquire the lock.");
    if (evidence->holders.size() == 1 && !evidence->holders.first().isConnected.value_or(true)
        && verdict.liveness != Liveness::Gone && verdict.liveness != Liveness::Alive)
        texts += AssessmentText::tr(
            "The holder's connection has closed, but the holder may be using a different connection.");
    if (evidence->isTraced() && now - evidence->tracedUntil > currentTrace) {
        texts += AssessmentText::tr("The last trace of this lock ended %1 ago.")
                     .arg(evidenceAgo(evidence->tracedUntil, now));
    }
    return texts;
}

} // namespace lockscope
