// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/assessmenttext.h"

#include "assessment/advice/blockedholder.h"
#include "assessment/rules/rules.h"
#include "assessment/suspiciontext.h"
#include "assessment/thresholds.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "families/familyregistry.h"
#include "families/model/ownerhints.h"
#include "families/publictoken.h"
#include "locks/evidence/processname.h"
#include "locks/holdend.h"
#include "locks/jobstate.h"
#include "locks/lockage.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

struct AssessmentText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Assessment)
};

constexpr int widestClientName = 64;
constexpr qsizetype mostNamedWaiters = 5;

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
        return AssessmentText::tr("The holder's status is unknown: the server has not confirmed this lock.");
    if (verdict.isLastSignEstimated) {
        return AssessmentText::tr("The holder's status is unknown: the lock was renewed within the last %1.")
            .arg(evidenceAgeText(verdict.quietFor));
    }
    if (verdict.lastSign != unknownTime)
        return AssessmentText::tr("The holder's status is unknown: it was last active %1 ago.")
            .arg(evidenceAgeText(verdict.quietFor));
    if (doubts && doubts->link == HolderLink::Connected && verdict.expectsNoRenewal) {
        return AssessmentText::tr("The holder (client %1) is probably still connected.")
            .arg(displayText(doubts->identity, widestClientName));
    }
    if (verdict.expectsNoRenewal)
        return AssessmentText::tr("The holder's status is unknown: a working holder does not touch this kind of lock.");
    if (doubts && doubts->link == HolderLink::Connected) {
        return AssessmentText::tr("The holder (client %1) is probably still connected. No renewal was observed.")
            .arg(displayText(doubts->identity, widestClientName));
    }
    return AssessmentText::tr("The holder's status is unknown: no renewal was observed.");
}

QString missingJobText()
{
    return AssessmentText::tr("The job that holds the lock is not queued, scheduled, retrying or running.");
}

struct RuleWording {
    Rule rule;
    const char* present;
    const char* past = present;
};

/// The rules whose phrases have no measurements.
constexpr std::array ruleWordings {
    RuleWording { Rule::WaitCycle, QT_TRANSLATE_NOOP("lockscope::Assessment", "the holders are waiting for each other"),
        QT_TRANSLATE_NOOP("lockscope::Assessment", "the holders waited for each other") },
    RuleWording { Rule::WorkOutlastsTtl, QT_TRANSLATE_NOOP("lockscope::Assessment", "the lock expires during the work"),
        QT_TRANSLATE_NOOP("lockscope::Assessment", "the lock expired during the work") },
    RuleWording { Rule::RepeatedExpiry,
        QT_TRANSLATE_NOOP("lockscope::Assessment", "holds repeatedly expire instead of being released"),
        QT_TRANSLATE_NOOP("lockscope::Assessment", "holds repeatedly expired instead of being released") },
    RuleWording { Rule::DroppedByServer,
        QT_TRANSLATE_NOOP("lockscope::Assessment", "the server dropped the lock while it was held") },
    RuleWording { Rule::LostLock,
        QT_TRANSLATE_NOOP("lockscope::Assessment", "the hold ended while its holder still relied on it") },
    RuleWording { Rule::LeaderExpired,
        QT_TRANSLATE_NOOP("lockscope::Assessment", "the leader stopped renewing, and its lock expired") },
    RuleWording { Rule::WritesRefused,
        QT_TRANSLATE_NOOP("lockscope::Assessment", "the server refuses writes, so no lock can be acquired"),
        QT_TRANSLATE_NOOP("lockscope::Assessment", "the server refused writes, so no lock could be acquired") },
    RuleWording { Rule::CommandErrors, QT_TRANSLATE_NOOP("lockscope::Assessment", "commands keep failing"),
        QT_TRANSLATE_NOOP("lockscope::Assessment", "commands kept failing") },
    RuleWording { Rule::RepeatedRun,
        QT_TRANSLATE_NOOP("lockscope::Assessment", "the scheduled job may have run more than once") },
    RuleWording { Rule::NeverReleased,
        QT_TRANSLATE_NOOP("lockscope::Assessment", "holds keep expiring, and no release was seen"),
        QT_TRANSLATE_NOOP("lockscope::Assessment", "holds kept expiring, and no release was seen") },
    RuleWording { Rule::WaitersOnFreeLock,
        QT_TRANSLATE_NOOP("lockscope::Assessment", "clients wait although the lock is free"),
        QT_TRANSLATE_NOOP("lockscope::Assessment", "clients waited although the lock was free") },
    RuleWording { Rule::NoFreePermit,
        QT_TRANSLATE_NOOP("lockscope::Assessment", "clients wait for a permit, and no holder returns one"),
        QT_TRANSLATE_NOOP("lockscope::Assessment", "clients waited for a permit, and no holder returned one") },
    RuleWording { Rule::InvalidTtl,
        QT_TRANSLATE_NOOP("lockscope::Assessment", "acquisitions fail because their TTL is invalid"),
        QT_TRANSLATE_NOOP("lockscope::Assessment", "acquisitions failed because their TTL was invalid") },
    RuleWording { Rule::RefusingKey,
        QT_TRANSLATE_NOOP("lockscope::Assessment", "the key keeps clients out, and may be a stuck lock"),
        QT_TRANSLATE_NOOP("lockscope::Assessment", "the key kept clients out, and may have been a stuck lock") },
    RuleWording { Rule::Saturated,
        QT_TRANSLATE_NOOP("lockscope::Assessment", "the lock is nearly always held, and most attempts are refused"),
        QT_TRANSLATE_NOOP("lockscope::Assessment", "the lock was nearly always held, and most attempts were refused") },
    RuleWording { Rule::LongWaits,
        QT_TRANSLATE_NOOP("lockscope::Assessment", "the lock changes hands, but clients wait long"),
        QT_TRANSLATE_NOOP("lockscope::Assessment", "the lock changed hands, but clients waited long") },
};

QString pastWaiterCountText(const Assessment& verdict)
{
    if (verdict.waiters <= 0)
        return AssessmentText::tr("clients were probably waiting");
    return verdict.isWaiterCountExact
        ? AssessmentText::tr("%n clients were waiting", nullptr, verdict.waiters)
        : AssessmentText::tr("at least %n clients were waiting", nullptr, verdict.waiters);
}

QString waiterCountText(const Assessment& verdict, Tense tense)
{
    // The count includes earlier traces, so it can exceed that of the fact sheet and of the table of groups.
    if (verdict.waiters > 0 && verdict.isOnlyRefused())
        return AssessmentText::tr("at least %n attempts refused during the hold", nullptr,
            pluralCount(std::max<qint64>(verdict.refusals, 1)));
    if (tense == Tense::Past)
        return pastWaiterCountText(verdict);

    // The hold continues, but its waiters may have left since a trace counted them.
    if (verdict.evidenceAge.count() > 0) {
        return AssessmentText::tr("%1 %2 ago", "waiters and a time span")
            .arg(pastWaiterCountText(verdict), evidenceAgeText(verdict.evidenceAge));
    }

    if (verdict.waiters <= 0)
        return AssessmentText::tr("clients are probably waiting");
    return verdict.isWaiterCountExact ? AssessmentText::tr("%n clients waiting", nullptr, verdict.waiters)
                                      : AssessmentText::tr("at least %n clients waiting", nullptr, verdict.waiters);
}

/// Empty unless the key keeps clients out although nobody holds the lock.
QString causeWithoutHolder(const Assessment& verdict, Tense tense)
{
    if (verdict.problem != ProblemKind::Blocking && verdict.problem != ProblemKind::Abandoned)
        return {};
    if (verdict.holdsData)
        return dataCollisionPhrase();
    if (!verdict.isQueue)
        return {};
    return (tense == Tense::Past ? AssessmentText::tr("the lock was free, but its queue did not move for at least %1")
                                 : AssessmentText::tr("the lock is free, but its queue has not moved for at least %1"))
        .arg(evidenceAgeText(verdict.heldFor));
}

QString rulePhrase(const Assessment& verdict, Tense tense)
{
    const bool isPast = tense == Tense::Past;
    const QString quiet = evidenceAgeText(verdict.quietFor);
    const QString held = evidenceAgeText(verdict.heldFor);
    const auto withWaiters = [&](const QString& cause) {
        return verdict.isContended
            ? AssessmentText::tr("%1, %2", "two facts").arg(cause, waiterCountText(verdict, tense))
            : cause;
    };
    if (const QString cause = causeWithoutHolder(verdict, tense); !cause.isEmpty())
        return withWaiters(cause);

    switch (verdict.rule) {
    case Rule::WaitCycle:
        if (!verdict.finding || verdict.finding->cycle.size() != 1)
            break;
        return isPast ? AssessmentText::tr("the holder waited for its own lock")
                      : AssessmentText::tr("the holder is waiting for its own lock");
    case Rule::HolderGone:
        return withWaiters(
            isPast ? AssessmentText::tr("the holder was gone") : AssessmentText::tr("the holder is gone"));
    case Rule::RenewalsStopped:
        return withWaiters((isPast ? AssessmentText::tr("the lock was not renewed for at least %1")
                                   : AssessmentText::tr("renewals stopped at least %1 ago"))
                               .arg(quiet));
    case Rule::NoTtl:
        return withWaiters(AssessmentText::tr("held for at least %1 with no TTL and no activity").arg(held));
    case Rule::LongerThanPeers:
        if (verdict.expectsNoRenewal)
            return AssessmentText::tr("held much longer than similar locks, for at least %1").arg(quiet);
        return AssessmentText::tr("held much longer than similar locks, no renewal for at least %1").arg(quiet);
    case Rule::NoHandover:
        return AssessmentText::tr("%1, same holder for at least %2").arg(waiterCountText(verdict, tense), held);
    default:
        break;
    }

    if (const auto wording = std::ranges::find(ruleWordings, verdict.rule, &RuleWording::rule);
        wording != ruleWordings.end())
        return AssessmentText::tr(isPast ? wording->past : wording->present);
    return verdict.finding ? traceKindTitle(verdict.finding->kind) : QString();
}

/// The IP address that the holder and all named waiters share; empty if there is none.
QByteArray hostOfAllClients(const HoldEvidence& evidence)
{
    if (evidence.holders.isEmpty() || evidence.waiters.isEmpty())
        return {};
    const auto hostOf = [](const TracedClient& client) { return client.address.left(client.address.lastIndexOf(':')); };
    const TracedClient& holder = evidence.holders.first().client;
    const bool isShared = !holder.address.startsWith("unix:")
        && std::ranges::all_of(
            evidence.waiters, [&](const TracedClient& one) { return hostOf(one) == hostOf(holder); });
    return isShared ? hostOf(holder) : QByteArray();
}

/// 0 if the verdict rests on the current observation. The phrase of a stuck hold dates its waiters by itself.
Milliseconds ageOfVerdict(const Assessment& verdict)
{
    if (verdict.finding)
        return verdict.findingAge > threshold::currentEvidence ? verdict.findingAge : Milliseconds(0);
    const bool isOfStuckHold = verdict.rule >= Rule::HolderGone && verdict.rule <= Rule::NoHandover;
    const bool restsOnTrace = (verdict.isContended && !isOfStuckHold) || verdict.rule == Rule::InvalidTtl;
    return restsOnTrace ? verdict.evidenceAge : Milliseconds(0);
}

} // namespace

QString problemKindTitle(ProblemKind kind)
{
    static constexpr std::array titles { QT_TRANSLATE_NOOP("lockscope::Assessment", "Deadlock"),
        QT_TRANSLATE_NOOP("lockscope::Assessment", "Blocking"),
        QT_TRANSLATE_NOOP("lockscope::Assessment", "Lease too short"),
        QT_TRANSLATE_NOOP("lockscope::Assessment", "Abandoned"), QT_TRANSLATE_NOOP("lockscope::Assessment", "Misuse"),
        QT_TRANSLATE_NOOP("lockscope::Assessment", "Lost"), QT_TRANSLATE_NOOP("lockscope::Assessment", "Contended"),
        QT_TRANSLATE_NOOP("lockscope::Assessment", "Failing") };
    static_assert(titles.size() == problemKindCount);
    return AssessmentText::tr(titles[size_t(kind)]);
}

QString evidenceAgeText(Milliseconds age)
{
    return age < std::chrono::seconds(1) ? AssessmentText::tr("less than 1 s") : wholeSecondsText(age);
}

QString tracedOwnerText(const TracedHolder& holder, const QString& ownerByToken, ClientDetail detail)
{
    TracedClient client = holder.client;
    client.process.clear(); // the token says more
    QString text = clientNameText(client, detail);
    if (holder.certainty == TraceCertainty::Probable)
        text = AssessmentText::tr("probably %1").arg(text);

    // A narrow column shows only the beginning, and a Unix socket address identifies nobody.
    const bool isAnonymous = holder.client.address.startsWith("unix:") && holder.client.name.isEmpty();
    return isAnonymous ? placedProcessName(ownerByToken, text) : placedProcessName(text, ownerByToken);
}

QString holderName(const LockRecord& record)
{
    if (isQueueOfFreeLock(record))
        return {};

    const QString byToken = ownerText(PublicToken(record).ownerHints());
    const HoldEvidence* evidence = record.extras->evidence.get();
    if (evidence && !evidence->holders.isEmpty())
        return tracedOwnerText(evidence->holders.first(), byToken);
    const LockDoubts* doubts = record.extras->doubts.get();
    const bool isLinked = byToken.isEmpty() && doubts && doubts->link != HolderLink::Unknown;
    return isLinked ? displayText(doubts->identity, widestClientName) : byToken;
}

QString ownerActivityText(const LockRecord& record, SteadyTime now)
{
    const SteadyTime seenAt = evidenceIn(record).ownerSeenAt;
    if (seenAt == unknownTime)
        return {};
    return AssessmentText::tr("The holder's process was still running %1 ago, when it acquired another lock.")
        .arg(evidenceAgo(seenAt, now));
}

QString livenessText(const LockRecord& record, const Assessment& verdict, SteadyTime now)
{
    if (verdict.holdsData)
        return AssessmentText::tr("No client holds this key as a lock. Its value is application data, unlike the "
                                  "values that clients write to acquire it.");
    if (verdict.isQueue)
        return AssessmentText::tr("No client holds the lock. Only the first waiter in its queue may acquire it.");
    if (jobStateOf(record) == JobState::Missing && verdict.liveness != Liveness::Alive)
        return missingJobText();
    const QString quiet = evidenceAgeText(verdict.quietFor);
    switch (verdict.liveness) {
    case Liveness::Alive:
        if (verdict.isLastSignEstimated)
            return AssessmentText::tr("The holder is alive: it renewed or reacquired the lock within the last %1.")
                .arg(quiet);
        return verdict.wasRenewed ? AssessmentText::tr("The holder is alive: it renewed the lock %1 ago.").arg(quiet)
                                  : AssessmentText::tr("The holder is alive: it checked its lock %1 ago.").arg(quiet);
    case Liveness::Silent:
        if (verdict.hasInferredStop()) {
            return AssessmentText::tr(
                "The holder is silent: by the TTL, its renewals stopped about %1 ago. It may still be working.")
                .arg(evidenceAgo(verdict.inferredStopAt, now));
        }
        if ((verdict.haveRenewalsStopped || verdict.haveRenewalsPaused) && verdict.renewalInterval.count() > 0) {
            const QString stopped
                = AssessmentText::tr("The holder is silent: it renewed the lock every %1, but stopped %2 ago.")
                      .arg(durationText(verdict.renewalInterval), quiet);
            return stopped + u' '
                + (isInSlowStep(record, verdict)
                        ? AssessmentText::tr("It is still connected, and may still be working on one slow step.")
                        : AssessmentText::tr("It may still be working."));
        }
        if (verdict.expectsNoRenewal) {
            return AssessmentText::tr("The holder is silent: no activity for at least %1. It may still be working, "
                                      "because a working holder does not touch this kind of lock.")
                .arg(quiet);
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
    const QString count = waiterCountNumber(verdict.waiters, verdict.isWaiterCountExact);
    if (verdict.isOnlyRefused() && (!evidence || evidence->waiters.isEmpty()))
        return AssessmentText::tr("No client was seen waiting. Refused attempts: at least %1.").arg(verdict.refusals);
    if (!evidence || evidence->waiters.isEmpty())
        return AssessmentText::tr("%1 waiting").arg(count);
    QStringList names;
    for (const TracedClient& waiter : evidence->waiters.mid(0, mostNamedWaiters))
        names += clientNameText(waiter);
    names.removeDuplicates(); // threads share the connections of a pool
    if (verdict.waiters > names.size())
        names += QStringLiteral("\u2026");
    const QString list = names.join(QStringLiteral(", "));
    if (verdict.isOnlyRefused())
        return AssessmentText::tr("%1 refused, and not known to wait: %2").arg(count, list);
    if (now - evidence->waitersSeenAt <= threshold::currentEvidence)
        return AssessmentText::tr("%1 waiting: %2").arg(count, list);
    return AssessmentText::tr("%1 waiting (last seen %2 ago): %3")
        .arg(count, evidenceAgo(evidence->waitersSeenAt, now), list);
}

QString waiterCountNumber(qint64 waiters, bool isExact)
{
    return (isExact ? QString() : QStringLiteral("\u2265")) + QString::number(waiters);
}

QString problemPhrase(const Assessment& verdict, Tense tense)
{
    // A deadlock lasts for as long as its holds, which the watch still sees.
    if (ageOfVerdict(verdict).count() > 0 && verdict.rule != Rule::WaitCycle)
        tense = Tense::Past;
    return verdict.problem ? withEvidenceAge(rulePhrase(verdict, tense), verdict) : QString();
}

QString withEvidenceAge(const QString& phrase, const Assessment& verdict)
{
    // A finding about earlier holds does not depend on which hold this is.
    if (verdict.isPresumed && (!verdict.finding || verdict.rule == Rule::WaitCycle))
        return AssessmentText::tr("%1 (presumed from an earlier observation)").arg(phrase);
    const Milliseconds age = ageOfVerdict(verdict);
    const bool restsOnAge = !verdict.finding && verdict.rule != Rule::RenewalsStopped
        && verdict.rule != Rule::HolderGone && verdict.rule != Rule::RefusingKey;
    if (age.count() == 0 && !verdict.isAgeProven && restsOnAge)
        return AssessmentText::tr("%1 (the age is unproven)").arg(phrase);
    return age.count() > 0 ? AssessmentText::tr("%1 (observed %2 earlier)").arg(phrase, evidenceAgeText(age)) : phrase;
}

QString dataCollisionPhrase() { return AssessmentText::tr("the lock's name collides with a key that stores data"); }

QString presumptionText()
{
    return AssessmentText::tr("Some of this evidence is from an earlier observation. The lock has the same token as "
                              "then, but it may have been released and acquired again.");
}

QString lostLockText(LossCause cause)
{
    return AssessmentText::tr(
        "The lock was %1. Another client may acquire it while the original holder is still working.")
        .arg(lossText(cause));
}

QString expiryStreakText(const ExpiryStreak& streak, FamilyId family)
{
    QString why = AssessmentText::tr("Similar locks were released before their TTL elapsed.");
    if (streak.evidence == ExpiryEvidence::MutexLibrary)
        why = AssessmentText::tr("The key looks like a %1 lock, so its holder is expected to release it explicitly.")
                  .arg(FamilyRegistry::instance().name(family));
    else if (streak.evidence == ExpiryEvidence::SameToken)
        why = AssessmentText::tr("The holder then acquired the lock again with the same token.");
    else if (streak.evidence == ExpiryEvidence::Contended)
        why = AssessmentText::tr("Another client acquired the lock immediately.");
    return AssessmentText::tr("The lock expired before it was released (TTL: %1; occurrences: %2). %3")
        .arg(durationText(streak.ttl), QString::number(streak.expiries), why);
}

QString waitCycleText(const QList<DeadlockStep>& cycle, Tense tense)
{
    const QString sentence = tense == Tense::Past ? AssessmentText::tr("%1 held %2 and waited for %3.")
                                                  : AssessmentText::tr("%1 holds %2 and waits for %3.");
    QStringList sentences;
    for (const DeadlockStep& step : cycle) {
        sentences += sentence.arg(clientNameText(step.client), displayText(step.holds, widestClientName),
            displayText(step.waitsFor, widestClientName));
    }
    return sentences.join(u' ');
}

QString storedFindingText(const TraceFinding& finding)
{
    if (!finding.cycle.isEmpty())
        return waitCycleText(finding.cycle);
    QStringList sentences;
    sentences += AssessmentText::tr("%1 (occurrences: %2).").arg(traceKindTitle(finding.kind)).arg(finding.count);
    QStringList names;
    for (const TracedClient& client : finding.clients.mid(0, mostNamedWaiters))
        names += clientNameText(client);
    if (!names.isEmpty())
        sentences += AssessmentText::tr("The clients include %1.").arg(names.join(QStringLiteral(", ")));
    return sentences.join(u' ');
}

QString withTraceAge(const QString& sentences, Milliseconds age)
{
    if (age <= threshold::currentEvidence || sentences.isEmpty())
        return sentences;
    return sentences + u' ' + AssessmentText::tr("An earlier trace observed this %1 ago.").arg(evidenceAgeText(age));
}

QString findingText(const TraceFinding& finding, SteadyTime now)
{
    if (finding.seenAt == unknownTime)
        return finding.evidence;
    return withTraceAge(finding.evidence, std::chrono::duration_cast<Milliseconds>(now - finding.seenAt));
}

QString sharedAddressText(const LockRecord& record)
{
    const QByteArray host = hostOfAllClients(evidenceIn(record));
    if (host.isEmpty())
        return {};
    return AssessmentText::tr("The holder and its waiters all connect from %1. If that is a proxy or sidecar, it "
                              "hides the holder's host, and waiters that reconnect may be counted as one.")
        .arg(displayText(host, widestClientName));
}

QStringList evidenceTexts(const LockRecord& record, const Assessment& verdict, SteadyTime now)
{
    QStringList texts;
    const HoldEvidence* evidence = record.extras->evidence.get();
    for (const TraceFinding& finding : evidence ? evidence->findings : QList<TraceFinding>())
        texts += findingText(finding, now);
    if (verdict.isQueue && record.hasToken)
        texts += AssessmentText::tr("The first waiter is %1.").arg(ownerText(PublicToken(record).ownerHints()));
    if (const QString blocked = blockedHolderEvidence(record, verdict); !blocked.isEmpty() && verdict.problem)
        texts += blocked;
    if (!verdict.isAgeProven && verdict.problem && record.ageDoubt != AgeDoubt::None)
        texts += AssessmentText::tr("The age is unproven: %1.").arg(ageDoubtText(record.ageDoubt));
    if (rules::isTakenOver(record))
        texts += AssessmentText::tr("An operator has taken this lock over with Lockscope.");
    if (jobStateOf(record) == JobState::Missing)
        texts += missingJobText();
    for (const Suspicion& suspicion : suspicionsOf(record))
        texts += suspicionEvidence(record, suspicion.kind, now);
    if (!evidence)
        return texts;
    if (evidence->ownerSeenAt != unknownTime && verdict.liveness != Liveness::Alive)
        texts += ownerActivityText(record, now);
    if (verdict.isPresumed)
        texts += presumptionText();
    if (verdict.estimatedAge.count() > 0 && verdict.problem) {
        texts += AssessmentText::tr("If the holder requested the same TTL as the other clients (%1), the lock was last "
                                    "acquired or renewed about %2 ago. This is an estimate.")
                     .arg(durationText(evidence->lease), evidenceAgeText(verdict.estimatedAge));
    }
    if (const QString shared = sharedAddressText(record); !shared.isEmpty())
        texts += shared;
    if (evidence->isExtendedByOthers)
        texts += AssessmentText::tr(
            "Failed attempts to acquire the lock appear to extend its TTL, so the lock will not expire.");
    if (verdict.waiters > 0 && evidence->doWaitersOnlyRead)
        texts += AssessmentText::tr("The waiters only read the key. None of them tried to acquire the lock.");
    if (evidence->holders.size() == 1 && !evidence->holders.first().isConnected.value_or(true)
        && verdict.liveness != Liveness::Gone && verdict.liveness != Liveness::Alive)
        texts += AssessmentText::tr(
            "The holder's connection has closed, but the holder may be using a different connection.");
    if (evidence->isTraced() && now - evidence->tracedUntil > threshold::currentEvidence) {
        texts += AssessmentText::tr("The last trace of this lock ended %1 ago.")
                     .arg(evidenceAgo(evidence->tracedUntil, now));
    }
    return texts;
}

} // namespace lockscope
