// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/leadtext.h"

#include "assessment/advice/contentioncause.h"
#include "assessment/advice/faultyholds.h"
#include "assessment/advice/librarysetting.h"
#include "assessment/assessmenttext.h"
#include "assessment/checkoutcome.h"
#include "assessment/pooledkeys.h"
#include "assessment/problemtext.h"
#include "assessment/thresholds.h"
#include "base/durationtext.h"
#include "base/measuredtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "locks/names/keypattern.h"
#include "locks/status/possiblelock.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

struct LeadWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Assessment)
};

QString leadSpan(qint64 ms) { return evidenceAgeText(Milliseconds(ms)); }

QString withExpiryDetails(const QString& count, const Lead& lead)
{
    QStringList facts { count };
    if (lead.usualMs > 0)
        facts += LeadWords::tr("The TTL was %1.").arg(durationText(Milliseconds(lead.usualMs)));
    if (lead.lastMs > 0)
        facts += LeadWords::tr("Latest expiry: %1.").arg(wallSecondText(lead.lastMs));
    return facts.join(u' ');
}

/// `Lead::total` counts the expiries, and `Lead::count` the errors.
QString errorRepliesFacts(const Lead& lead)
{
    return withExpiryDetails(
               LeadWords::tr("%n holds expired instead of being released.", nullptr, pluralCount(lead.total)), lead)
        + u' ' + LeadWords::tr("A holder's script read the key, but did not delete it.") + u' '
        + LeadWords::tr(
            "The server also sent %n replies with error %1, for unknown keys.", nullptr, pluralCount(lead.count))
              .arg(displayText(lead.errorCode));
}

LeadText failingLeadText(const Lead& lead)
{
    if (lead.cause == LeadCause::RejectedAttempts && !lead.errorCode.isEmpty()) {
        return { {}, LeadWords::tr("%n lock commands returned an error.", nullptr, pluralCount(lead.count)),
            LeadWords::tr("A single error can come from a deployment or a manual command."),
            LeadWords::tr("Search the application's log for errors of its lock commands or scripts.") };
    }
    if (lead.cause == LeadCause::RejectedAttempts) {
        return { {},
            LeadWords::tr("The server rejected %n acquisitions, because the TTL was not a positive integer.", nullptr,
                pluralCount(lead.count)),
            LeadWords::tr("A client may compute its TTL from a deadline that had just passed."),
            LeadWords::tr("Search the application's log for \"invalid expire time\".") };
    }
    return { {}, errorRepliesFacts(lead),
        LeadWords::tr("The server does not say which keys caused the errors, so they may concern other commands."),
        LeadWords::tr("Search the application's log for errors of its lock commands or scripts.") };
}

LeadText unservedLeadText(const Lead& lead)
{
    if (lead.cause == LeadCause::WaitedWhileFree && lead.lacksPermits) {
        return { {},
            LeadWords::tr("Clients waited for at least %1 for a semaphore that has no permits.")
                .arg(leadSpan(lead.durationMs)),
            LeadWords::tr("The application may set the permits later, or in another database."),
            LeadWords::tr("Check whether the application sets the permits before it uses the semaphore.") };
    }
    if (lead.cause == LeadCause::WaitedWhileFree && lead.usualMs > 0) {
        return { {},
            LeadWords::tr("A client read a TTL of %1 when it was refused, and tried again only when that TTL ended. "
                          "The lock had been released, and was free for at least %2 of that time.")
                .arg(measuredLengthText(lead.usualMs), leadSpan(lead.durationMs)),
            LeadWords::tr("The client may run on a schedule whose period equals the TTL."),
            LeadWords::tr("Check whether the client sleeps for the TTL that it reads. If so, limit its pause between "
                          "attempts, or make sure that a release wakes it.") };
    }
    if (lead.cause == LeadCause::WaitedWhileFree) {
        return { {},
            LeadWords::tr("A client kept waiting for at least %1 after the lock had become free.")
                .arg(leadSpan(lead.durationMs)),
            LeadWords::tr("The client may have been paused, or may wait for a result rather than for the lock."),
            LeadWords::tr("Search the application's log for lock timeouts, and check that Pub/Sub messages reach "
                          "that client.")
                + u' '
                + LeadWords::tr(
                    "Without a message, a waiter sleeps until the TTL that it read has elapsed, or longer.") };
    }
    if (lead.cause == LeadCause::RefusedWhileFree) {
        return { {},
            LeadWords::tr("%n attempts were refused although nobody held the lock.", nullptr, pluralCount(lead.count)),
            LeadWords::tr("The script may also test another key, such as a queue of waiters."),
            LeadWords::tr("Check whether the lock's queue begins with a client that no longer runs.") };
    }
    return { {},
        LeadWords::tr("%n waits ended without the lock after repeated attempts.", nullptr, pluralCount(lead.count))
            + u' ' + LeadWords::tr("Longest wait: at least %1.").arg(measuredLengthText(lead.durationMs)),
        LeadWords::tr("The application may be designed to skip its work after a timeout."),
        LeadWords::tr("Check what the application does when it cannot acquire the lock, and compare its wait limit "
                      "with the length of a hold.") };
}

LeadText unbalancedLeadText(const Lead& lead, bool wasJustDiagnosed)
{
    if (lead.cause == LeadCause::StrayReleases) {
        return { {}, LeadWords::tr("%n releases found the lock already free.", nullptr, pluralCount(lead.count)),
            LeadWords::tr("Some applications release a lock twice to be safe."),
            LeadWords::tr("Check whether the lock is released before its work has ended.") };
    }
    if (lead.cause == LeadCause::ReleasedEarly) {
        return { {},
            LeadWords::tr("At %1, a holder released this lock after %2, and at once acquired %3 again, which it had "
                          "held inside this lock. It then continued without this lock.")
                .arg(wallSecondText(lead.lastMs), measuredLengthText(lead.durationMs), lead.name),
            LeadWords::tr("The remaining work may need only the inner lock."),
            LeadWords::tr("Check whether a retry or an error handler releases the lock before its work has ended.") };
    }
    if (lead.cause == LeadCause::NeverAcquired) {
        return { {},
            LeadWords::tr("Clients sent %n releases, but no client was seen to acquire such a lock.", nullptr,
                pluralCount(lead.count)),
            LeadWords::tr("The application may delete these keys as a precaution."),
            LeadWords::tr("Check whether the code that starts the work acquires the lock, and under the same key.") };
    }
    const QString count
        = LeadWords::tr("%1 of %n holds expired instead of being released.", nullptr, pluralCount(lead.total))
              .arg(lead.count);
    QString facts = withExpiryDetails(count, lead);
    if (!lead.errorCode.isEmpty())
        facts += u' '
            + LeadWords::tr("The server also sent replies with error %1, which may concern other keys.")
                  .arg(displayText(lead.errorCode));
    return { {}, facts,
        LeadWords::tr("A holder may have been restarted, or the application may leave this lock to expire."),
        lead.holdFault != HoldFault::None ? holdFaultAdvice(lead.holdFault)
            : wasJustDiagnosed
            ? LeadWords::tr("Check whether the work outlasts the TTL.")
            : LeadWords::tr("Check whether the work outlasts the TTL. A longer diagnosis may show that.") };
}

QString stalledJobFact(const Lead& lead)
{
    if (lead.cause == LeadCause::JobFailed)
        return LeadWords::tr("A job lost its lock or lease while it ran, and failed at %1.")
            .arg(wallSecondText(lead.lastMs));
    if (lead.cause == LeadCause::JobUnlocked)
        return LeadWords::tr("A job is listed as running, but its lock or lease has expired.");
    if (lead.cause == LeadCause::JobUnclaimed) {
        return LeadWords::tr("A job has held this lock since %1, but a worker later reported no running jobs.")
            .arg(wallSecondText(lead.lastMs));
    }
    return LeadWords::tr("A job lost its lock or lease while it ran, and was queued again.");
}

LeadText stalledJobLeadText(const Lead& lead)
{
    QStringList facts { stalledJobFact(lead) };
    if (!lead.name.isEmpty())
        facts += LeadWords::tr("Name: %1.").arg(lead.name);
    if (lead.count > 1)
        facts += LeadWords::tr("Stalled jobs: at least %1.").arg(lead.count);
    if (lead.cause == LeadCause::JobUnclaimed) {
        return { {}, facts.join(u' '), LeadWords::tr("Another worker may be running the job."),
            LeadWords::tr("Check whether that job is running.") };
    }
    return { {}, facts.join(u' '), LeadWords::tr("The job's worker may have been restarted."),
        LeadWords::tr("Check whether the worker was killed, or whether the job blocks it for longer than the TTL.") };
}

QString openHoldFacts(const Lead& lead, const QByteArray& key)
{
    const QString age = leadSpan(lead.durationMs);
    QStringList facts;
    if (lead.count > 1) {
        facts += LeadWords::tr("At least %n holds are old, including %1.", nullptr, pluralCount(lead.count))
                     .arg(displayText(key));
    }
    facts += (lead.cause == LeadCause::PossibleLock
            ? LeadWords::tr("This key may be a lock, and has not changed for at least %1.")
            : lead.cause == LeadCause::RenewalOverdue
            ? LeadWords::tr("The lock has not been renewed for at least %1, and a renewal is overdue.")
            : lead.cause >= LeadCause::RenewedBeyondPeers
            ? LeadWords::tr("The key has been held and renewed for at least %1.")
            : lead.cause == LeadCause::JobMissing
            ? LeadWords::tr("The lock has been held for at least %1, and its job was not found.")
            : LeadWords::tr("The lock has been held for at least %1, with no sign of its holder."))
                 .arg(age);
    if (lead.isOfCrowd)
        facts += LeadWords::tr("More than %1 keys have similar names.").arg(mostSimilarKeys);
    if (!lead.isAgeProven)
        facts += LeadWords::tr("The hold may be younger, because its start was not observed.");
    if (!lead.name.isEmpty())
        facts += LeadWords::tr("Name: %1.").arg(lead.name);
    if (lead.total > 0)
        facts += LeadWords::tr("Refused attempts: %1.").arg(lead.total);
    if (lead.usualMs > 0)
        facts += LeadWords::tr("Other holds took up to %1.").arg(measuredLengthText(lead.usualMs));
    facts += lead.ttlMs < 0 ? LeadWords::tr("The key has no TTL.")
                            : LeadWords::tr("The key expires in %1.").arg(leadSpan(lead.ttlMs));
    return facts.join(u' ');
}

LeadText inferredStopLeadText(const Lead& lead, const QByteArray& key)
{
    QStringList facts;
    if (lead.count > 1) {
        facts
            += LeadWords::tr("At least %n locks are no longer renewed, including %1.", nullptr, pluralCount(lead.count))
                   .arg(displayText(key));
    }
    facts += LeadWords::tr("By its TTL, the lock was last renewed at about %1. Similar locks are renewed every %2.")
                 .arg(wallSecondText(lead.lastMs), durationText(Milliseconds(lead.inferredPeriodMs)));
    return { {}, facts.join(u' '),
        LeadWords::tr("The holder may be paused, or may use a shorter TTL than similar locks."),
        LeadWords::tr("Check whether that job is running.") };
}

LeadText nobodyServedLeadText(const Lead& lead)
{
    return { {},
        LeadWords::tr(
            "%n attempts were refused within %1, and the lock was never released.", nullptr, pluralCount(lead.total))
            .arg(leadSpan(lead.durationMs)),
        LeadWords::tr("One long job may hold the lock, and keep it by writing a new value."),
        LeadWords::tr("Check whether the holder is running and making progress.") };
}

LeadText standbyLeadText()
{
    return { {}, LeadWords::tr("The renewals are on time, and other clients keep trying or reading."),
        LeadWords::tr("Those clients may be standbys or dashboards."),
        LeadWords::tr("If they are standbys, declare the role leader. Otherwise, check the holder's progress.") };
}

LeadText openHoldLeadText(const Lead& lead, const QByteArray& key)
{
    if (lead.cause == LeadCause::NobodyServed)
        return nobodyServedLeadText(lead);
    if (lead.inferredPeriodMs > 0)
        return inferredStopLeadText(lead, key);
    if (lead.cause == LeadCause::Standbys)
        return standbyLeadText();

    LeadText text { {}, openHoldFacts(lead, key), LeadWords::tr("A running job and a killed one look the same."),
        LeadWords::tr("Check whether that job is running.") };
    if (lead.cause == LeadCause::PossibleLock) {
        text.innocent = LeadWords::tr("The key may be ordinary data, or its holder may still be working.");
        text.decision = LeadWords::tr("Check whether the application uses this key as a lock.");
    } else if (lead.cause == LeadCause::RenewalOverdue) {
        text.innocent = LeadWords::tr("The holder may be paused, or may use a shorter TTL than its library's default.");
    } else if (lead.cause == LeadCause::RefusingHold && Milliseconds(lead.durationMs) < threshold::blockingHold) {
        // Without a refusal, the clients may only be reading the lock.
        text.decision = lead.total > 0
            ? LeadWords::tr("Clients are kept out. Observe for longer to see whether the lock changes hands, "
                            "or check whether its holder is running.")
            : LeadWords::tr("Clients may be waiting. Observe for longer to see whether the lock changes hands, "
                            "or check whether its holder is running.");
    } else if (lead.cause == LeadCause::JobMissing) {
        text.innocent = LeadWords::tr("The job may be stored where Lockscope does not look.");
    } else if (lead.cause == LeadCause::ManySilentHolds) {
        text.innocent = LeadWords::tr("The application may keep these keys on purpose. If so, declare their role.");
    } else if (lead.cause == LeadCause::RenewedBeyondPeers) {
        text.innocent = LeadWords::tr("The key looks like a heartbeat, and its client may be meant to stay.");
        text.decision = LeadWords::tr("Check whether that client waits for a lock that it never gets.");
    } else if (lead.cause == LeadCause::WaitersUnseen) {
        text.innocent = LeadWords::tr("Nobody may be waiting, but waiters cannot be detected on this server.");
        text.decision = LeadWords::tr("Check whether the holder's work makes progress, and whether clients wait.");
    }
    return text;
}

LeadText stoppedLeadText(const Lead& lead)
{
    return { {},
        LeadWords::tr("This lock was acquired every %1 until %2, but has not been acquired for at least %3.")
            .arg(durationText(Milliseconds(lead.usualMs)), wallSecondText(lead.lastMs), leadSpan(lead.durationMs)),
        LeadWords::tr("The job may have been paused, or may have no work to do."),
        LeadWords::tr(
            "Check whether the job's process is running, and whether its threads wait inside that process.") };
}

LeadText remarkLeadText(const Problem* problem)
{
    return { {},
        problem ? LeadWords::tr("%1: %2.").arg(problemKindTitle(problem->kind), problemSummary(*problem)) : QString(),
        LeadWords::tr("This may be normal for the application."),
        LeadWords::tr("Check whether the application expects this behavior.") };
}

bool isDecidedByDiagnosis(LeadCause cause)
{
    return cause == LeadCause::Expiries || cause == LeadCause::StrayReleases || cause == LeadCause::Standbys;
}

QString leadCommand(const GroupSummary& group, const CommandTarget& target)
{
    const LeadCause cause = group.lead.cause;
    if (group.keys.isEmpty() || target.isLastDiagnosis())
        return {};
    if ((isAboutOpenHolds(cause) && !isDecidedByDiagnosis(cause)) || cause == LeadCause::JobMissing
        || cause == LeadCause::JobUnclaimed) {
        // `show` would only advise the same diagnosis again.
        if (group.keys.contains(target.diagnosedKey))
            return {};
        return SuggestedCommand("show").key(group.keys.first()).database(group.database).text(target);
    }
    if (!isDecidedByDiagnosis(cause) || target.hasJustDiagnosed(group.keys.first()))
        return {};
    // The next hold of the group may have another key.
    const QByteArray subject = group.glob.isEmpty() || isBarePattern(group.glob) ? group.keys.first() : group.glob;
    return SuggestedCommand("diagnose").key(subject).option("duration", "3m").database(group.database).text(target);
}

LeadText commonStopText(const GroupSummary& group)
{
    const Lead& lead = group.lead;
    return { LeadWords::tr("%1 lock groups").arg(lead.stoppedGroups),
        LeadWords::tr(
            "These groups stopped together at about %1, and have not been acquired since. They include %2, %3.")
            .arg(wallSecondText(lead.commonStopMs), displayText(group.pattern), lead.otherStopped),
        LeadWords::tr("The application may have been shut down on purpose."),
        LeadWords::tr("Check whether its workers are running, and whether they finished their last jobs.") };
}

QString presentAnswerText(const ProblemReport& report, const ProblemCounts& problems, bool followsNews)
{
    const ResultCounts groups = countResults(report);
    if (problems.current > 0)
        return LeadWords::tr("%n problems found.", nullptr, pluralCount(problems.current));
    if (groups.unverified > 0)
        return unverifiedText(groups);
    if (report.counts().past() > 0)
        return noCurrentProblemsText(report.coverage.isComplete());
    if (groups.total() == 0 && !report.polledKeys.isEmpty())
        return LeadWords::tr("No problem was proven.");
    if (groups.total() == 0) {
        return report.duration.count() > 0
            ? LeadWords::tr("No lock activity was seen in %1.").arg(evidenceAgeText(report.duration))
            : LeadWords::tr("No lock activity was seen.");
    }
    if (followsNews)
        return {};
    return report.coverage.isComplete() ? LeadWords::tr("No problems found.")
                                        : LeadWords::tr("No problems found so far.");
}

} // namespace

LeadText leadText(const GroupSummary& lead, const ProblemReport& report, const CommandTarget& target)
{
    if (lead.lead.stoppedGroups > 0)
        return commonStopText(lead);
    using enum LeadCause;
    const LeadCause cause = lead.lead.cause;
    const bool wasJustDiagnosed = target.hasJustDiagnosed(lead.keys.value(0));
    LeadText text = cause <= ErrorReplies ? failingLeadText(lead.lead)
        : cause <= GaveUp                 ? unservedLeadText(lead.lead)
        : cause <= NeverAcquired          ? unbalancedLeadText(lead.lead, wasJustDiagnosed)
        : cause <= JobUnclaimed           ? stalledJobLeadText(lead.lead)
        : cause == Overdue                ? stoppedLeadText(lead.lead)
        : cause == Remark                 ? remarkLeadText(remarkOf(report, lead))
                                          : openHoldLeadText(lead.lead, lead.keys.value(0));
    if (wasJustDiagnosed && cause == RefusingHold)
        text.decision = LeadWords::tr("Check whether the holder is running and making progress.");
    if (lead.lead.diagnosedMs > 0)
        text.facts += u' ' + LeadWords::tr("Seen by the diagnosis of %1.").arg(wallSecondText(lead.lead.diagnosedMs));
    if (!lead.lead.setting.isEmpty())
        text.decision += u' ' + ttlSettingAdvice(lead.lead.setting);
    const bool isOneKey = lead.keys.size() == 1 || (lead.pattern.isEmpty() && !lead.keys.isEmpty());
    // The pattern is a key if the watch saw only that one, but job records and memory can add other keys to the lead.
    const QByteArray& group = lead.keys.size() > 1 && !lead.glob.isEmpty() ? lead.glob : lead.pattern;
    const QByteArray pool = cause == Expiries ? sharedPoolOf(lead.keys) : QByteArray();
    text.subject = displayText(!pool.isEmpty() ? pool : isOneKey ? lead.keys.first() : group);
    if (lead.database != 0)
        text.subject = LeadWords::tr("%1 (db %2)").arg(text.subject, QString::number(lead.database));
    text.command = leadCommand(lead, target);
    text.needsDiagnosis = !text.command.isEmpty() && isDecidedByDiagnosis(cause);
    return text;
}

QString openHoldPhrase(const Lead& lead)
{
    switch (lead.stoppedGroups > 0 ? LeadCause::Overdue : lead.cause) {
    case LeadCause::JobMissing:
        return LeadWords::tr("the job that holds the lock was not found");
    case LeadCause::RenewalOverdue:
        return LeadWords::tr("a renewal is overdue");
    case LeadCause::PossibleLock:
        return LeadWords::tr("the key may be a lock, and does not change");
    case LeadCause::RenewedBeyondPeers:
    case LeadCause::WaitersUnseen:
    case LeadCause::Standbys:
        return LeadWords::tr("the key is renewed, but never released");
    case LeadCause::RefusingHold:
    case LeadCause::SilentHold:
    case LeadCause::ManySilentHolds:
        return LeadWords::tr("no sign of the holder");
    default:
        return {};
    }
}

QString answerText(const ProblemReport& report, const QString& slowdown)
{
    const CheckOutcome outcome = outcomeOfDiagnosis(report, { .needsTrace = false });
    const QString text = answerText(report, outcome.problems, slowdown);
    // The other answers are no all-clear anyway.
    return answerOf(report) == Answer::Working ? outcome.qualified(text) : text;
}

QString answerText(const ProblemReport& report, const ProblemCounts& problems, const QString& slowdown)
{
    QString news;
    if (problems.current == 0 || !report.hasCurrentHarm()) {
        const QString cause = leadingCauseText(explainedContention(report));
        news = cause.isEmpty() ? slowdown : cause;
    }

    QStringList sentences { news, presentAnswerText(report, problems, !news.isEmpty()) };
    if (problems.current == 0 && report.coverage.has(BlindSpot::Kind::WaitersUnseen))
        sentences += LeadWords::tr("Waiters cannot be detected on this server.");
    sentences += pastProblemsText(problems);
    sentences.removeAll(QString());
    return sentences.join(u' ');
}

QString shortAnswerText(const ProblemReport& report, const ProblemCounts& problems)
{
    const bool hasCauseOfWaits = !leadingCauseText(explainedContention(report)).isEmpty();
    const QString text = presentAnswerText(report, problems, hasCauseOfWaits);
    return text.isEmpty() ? LeadWords::tr("No problem was proven, but clients had to wait.") : text;
}

QString unverifiedText(const ResultCounts& counts)
{
    return LeadWords::tr(
        "No problem was proven, but %1 of %n lock groups could not be verified.", nullptr, pluralCount(counts.total()))
        .arg(counts.unverified);
}

QString resultCountsText(const ResultCounts& counts)
{
    QStringList parts;
    if (counts.working > 0)
        parts += LeadWords::tr("%1 worked normally", "lock groups").arg(counts.working);
    if (counts.expected > 0)
        parts += LeadWords::tr("%1 showed no unusual hold", "lock groups").arg(counts.expected);
    if (counts.unverified > 0)
        parts += LeadWords::tr("%1 could not be verified", "lock groups").arg(counts.unverified);
    return parts.isEmpty() ? QString() : LeadWords::tr("Lock groups: %1.").arg(parts.join(QStringLiteral(", ")));
}

} // namespace lockscope
