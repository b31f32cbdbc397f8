// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/report/stresswording.h"

#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "lab/like/stressliketext.h"
#include "lab/model/fault.h"
#include "lab/model/labtime.h"
#include "lab/model/stresstext.h"

#include <QLocale>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

constexpr std::array violationSentences {
    QT_TRANSLATE_NOOP("lockscope::Stress", "Both clients were inside the critical section at the same time."),
    QT_TRANSLATE_NOOP("lockscope::Stress", "The second client overwrote an update that it had not read."),
    QT_TRANSLATE_NOOP("lockscope::Stress", "The second client deleted a lock held by the first client."),
    QT_TRANSLATE_NOOP("lockscope::Stress", "The second client extended a lock that it no longer held."),
    QT_TRANSLATE_NOOP("lockscope::Stress", "A new fencing token was not greater than a previously issued token."),
    QT_TRANSLATE_NOOP("lockscope::Stress", "An orphaned lock did not expire at the end of its lease."),
};
static_assert(violationSentences.size() == size_t(ViolationKind::Orphan) + 1);

QString labSettingText(Milliseconds time)
{
    const qint64 ms = time.count();
    return ms > 0 && ms % 1000 == 0 ? StressText::tr("%1 s").arg(QLocale().toString(ms / 1000))
                                    : StressText::tr("%1 ms").arg(QLocale().toString(ms));
}

/// The configured length of the last pause before the violation, preferably of one that hit a client involved in it.
std::optional<Milliseconds> pauseBefore(const StressReport& report, const Violation& violation)
{
    const FaultMark* pause = nullptr;
    const auto isInvolved = [&violation](const FaultMark& mark) {
        return mark.client == violation.first.client || mark.client == violation.second.client;
    };
    for (const FaultMark& mark : report.faults) {
        if (mark.name == "pause-client" && mark.from <= violation.from
            && (!pause || isInvolved(mark) || !isInvolved(*pause)))
            pause = &mark;
    }
    if (!pause)
        return std::nullopt;
    const Milliseconds length = parseFault(pause->text).value_or(FaultSpec()).length;
    return length.count() > 0 ? length : 2 * report.config.ttl;
}

QString violationCauseAndFix(const StressReport& report, const Violation& violation)
{
    const QString ttl = labSettingText(report.config.ttl);
    switch (violation.cause) {
    case ViolationCause::ClientPaused:
        if (const std::optional<Milliseconds> pause = pauseBefore(report, violation))
            return StressText::tr(
                "A client paused for %1, which is longer than the lock's TTL of %2. Use fencing tokens.")
                .arg(labSettingText(*pause), ttl);
        return StressText::tr("A client paused for longer than the lock's TTL of %1. Use fencing tokens.").arg(ttl);
    case ViolationCause::LeaseTooShort:
        return StressText::tr("A client kept working after its lease expired. Raise the TTL, or renew the lock.");
    case ViolationCause::RefusalIgnored:
        return StressText::tr("A client proceeded even though the server refused the lock request. Check the reply to "
                              "the acquire command.");
    case ViolationCause::ClockJumped:
        return StressText::tr("A clock jump caused a client to treat an expired lease as valid. Use a monotonic clock "
                              "and fencing tokens.");
    case ViolationCause::DeletedByAnother:
        return StressText::tr(
            "A client deleted another client's lock. Check the token and delete the key in a single script.");
    case ViolationCause::RenewedForAnother:
        return StressText::tr(
            "A client renewed a lock that it no longer held. Check the token and renew the lock in a single script.");
    case ViolationCause::ServerLostData:
        return StressText::tr("The server lost an active lock during a restart or failover. Use Redlock with "
                              "persistence, or a consensus store.");
    case ViolationCause::NoLease:
        return StressText::tr(
            "A lock outlived its holder because it had no TTL. Acquire the lock with a single SET NX PX command.");
    case ViolationCause::GrantedTwice:
        if (report.config.usesAdapter())
            return StressText::tr("Two clients were granted the same lock. Make sure that your code checks the reply "
                                  "to the acquire command, and that only the holder can release the lock.");
        return StressText::tr("Two clients were granted the same lock. Acquire the lock atomically, and check whether "
                              "the server is evicting keys.");
    case ViolationCause::Unknown:
        break;
    }
    return violationSentence(violation.kind) + u' ' + StressText::tr("The cause could not be determined.");
}

QString untestedLoadSentence(const StressReport& report)
{
    if (report.counters.cutHolds == 0)
        return StressText::tr("The lock was not tested, because no critical section was checked.");
    return StressText::tr("The lock was not tested, because the run ended before any hold did. Run it for longer than "
                          "the hold time of %1, or divide the TTL and the hold time by the same number.")
        .arg(labSettingText(report.config.hold.most));
}

QString heldLoadSentence(const StressReport& report)
{
    if (!report.faultsNotInjected.isEmpty())
        return StressText::tr(
            "Some of the requested faults were not tested: %1. The rest of the run caused no violations.")
            .arg(report.faultsNotInjected.join(QStringLiteral("; ")));

    if (const QStringList unfinished = faultsCutShort(report); !unfinished.isEmpty())
        return StressText::tr("The run ended before these faults did: %1. It caused no violations until then. Use a "
                              "longer run to test the recovery.")
            .arg(unfinished.join(QStringLiteral("; ")));

    const quint64 checked = report.counters.sections - report.oracle.lateGrants;
    if (report.like || report.missingCheck() || countChecks(report.checks, CheckResult::Failed) > 0)
        return StressText::tr("No violations in %1 critical sections.", nullptr, pluralCount(checked))
            .arg(QLocale().toString(checked));
    return StressText::tr("%1 passed: no violations in %2 critical sections.", nullptr, pluralCount(checked))
        .arg(report.adapterName.isEmpty() ? QString::fromLatin1(report.config.strategy) : report.adapterName,
            QLocale().toString(checked));
}

} // namespace

QStringList faultsCutShort(const StressReport& report)
{
    // The elapsed time includes the wait for the clients to stop, when the faults have already been undone.
    const qint64 duration = report.config.duration.count() * millisecond;
    const qint64 end = report.config.waitsForFaults ? report.elapsed : std::min(report.elapsed, duration);

    QStringList texts;
    for (const FaultSpec& fault : report.config.faults) {
        const FaultFacts& facts = findFault(fault.name)->facts();
        const Milliseconds length = fault.length.count() > 0 ? fault.length : facts.usualLength;
        const bool hasPlannedEnd = !facts.isInstant && length.count() > 0;
        const bool hitsClient = facts.onset == FaultFacts::Onset::ClientHit;
        if (hasPlannedEnd && !hitsClient && (fault.at + length).count() * millisecond > end)
            texts += QString::fromUtf8(fault.text());
    }
    return texts;
}

QString stressHeadline(const StressReport& report)
{
    if (QString answer = report.like ? likeHeadline(report) : QString(); !answer.isEmpty() && report.checks.isEmpty())
        return answer;
    if (const LockCheck* const missing = report.missingCheck())
        return StressText::tr("The lock has not passed, because the check '%1' could not run. %2")
            .arg(QLatin1StringView(missing->name), missing->cause);

    const auto failed = std::ranges::find(report.checks, CheckResult::Failed, &LockCheck::result);
    if (failed == report.checks.end())
        return loadSentence(report);
    return failedChecksSentence(report.checks) + u' ' + failed->cause;
}

QString loadSentence(const StressReport& report)
{
    switch (report.verdict()) {
    case StressVerdict::NotTested:
        return untestedLoadSentence(report);
    case StressVerdict::Stalled:
        return report.stallText();
    case StressVerdict::Held:
        return heldLoadSentence(report);
    case StressVerdict::Violated:
        break;
    }
    if (report.violations.empty())
        return StressText::tr("No valid order of operations can explain the lock service's replies.");
    // Later violations are often consequences of the first.
    const auto known = std::ranges::find_if(
        report.violations, [](const Violation& one) { return one.cause != ViolationCause::Unknown; });
    return violationCauseAndFix(report, known == report.violations.end() ? report.violations.front() : *known);
}

QString unprovokedMistakeSentence(const StressReport& report)
{
    if (report.verdict() != StressVerdict::Held || countChecks(report.checks, CheckResult::Failed) == 0)
        return {};
    return StressText::tr("The load did not provoke the mistake that the checks found. The lock is still unsafe.");
}

QString oracleText(const OracleCounts& counts)
{
    QStringList parts;
    const auto add = [&parts](const char* text, quint64 count) {
        if (count > 0)
            parts.append(QCoreApplication::translate("lockscope::StressLab", text, nullptr, pluralCount(count)));
    };

    add(QT_TRANSLATE_N_NOOP("lockscope::StressLab", "%Ln overlaps"), counts.overlaps);
    add(QT_TRANSLATE_N_NOOP("lockscope::StressLab", "%Ln lost updates"), counts.lostUpdates);
    add(QT_TRANSLATE_N_NOOP("lockscope::StressLab", "%Ln stale writes"), counts.staleWritesLanded);
    add(QT_TRANSLATE_N_NOOP("lockscope::StressLab", "%Ln deletions of another client's lock"), counts.foreignDeletes);
    add(QT_TRANSLATE_N_NOOP("lockscope::StressLab", "%Ln renewals of another client's lock"), counts.foreignRenewals);
    add(QT_TRANSLATE_N_NOOP("lockscope::StressLab", "%Ln fencing token regressions"), counts.fenceRegressions);
    add(QT_TRANSLATE_N_NOOP("lockscope::StressLab", "%Ln orphans"), counts.stuckOrphans);
    return parts.join(QStringLiteral(", "));
}

QString violationsText(const StressReport& report)
{
    QStringList kinds { oracleText(report.oracle) };
    if (report.linearizability.kind == LinearizabilityVerdict::Kind::Violated)
        kinds += StressText::tr("1 linearizability violation");
    kinds.removeAll(QString());

    QStringList faults;
    for (const FaultMark& fault : report.faults) {
        if (!report.faultsNotInjected.contains(QString::fromUtf8(fault.text)))
            faults += QString::fromLatin1(fault.name);
    }
    faults.removeDuplicates();

    const QString separator = QStringLiteral(", ");
    if (faults.isEmpty())
        return kinds.join(separator);
    return StressText::tr("%1 under %2").arg(kinds.join(separator), faults.join(separator));
}

QString violationSentence(ViolationKind kind) { return StressText::tr(violationSentences.at(size_t(kind))); }

QString failedChecksSentence(const QList<LockCheck>& checks)
{
    const int failed = countChecks(checks, CheckResult::Failed);
    return failed == 0 ? QString()
                       : StressText::tr("The lock failed %1 of the %2 checks.").arg(failed).arg(checks.size());
}

QString checkCountsText(const QList<LockCheck>& checks)
{
    QStringList parts;
    const auto add = [&](CheckResult result, const QString& text) {
        if (const int count = countChecks(checks, result); count > 0)
            parts += text.arg(count);
    };
    add(CheckResult::Failed, StressText::tr("%1 failed"));
    add(CheckResult::Passed, StressText::tr("%1 passed"));
    add(CheckResult::Remark, StressText::tr("%1 with a remark"));
    add(CheckResult::NotTested, StressText::tr("%1 not tested"));
    return parts.join(QStringLiteral(", "));
}

QString checkHeading(const LockCheck& check)
{
    const bool hasFinding = check.result == CheckResult::Remark && !check.finding.isEmpty();
    return hasFinding ? check.finding : check.title;
}

QString checkTitleText(const LockCheck& check)
{
    constexpr int longestKey = 80;
    const QString heading = checkHeading(check);
    return check.key.isEmpty() ? heading : QStringLiteral("%1: %2").arg(displayText(check.key, longestKey), heading);
}

QString checkResultText(CheckResult result)
{
    switch (result) {
    case CheckResult::Passed:
        return StressText::tr("passed");
    case CheckResult::Failed:
        return StressText::tr("FAILED");
    case CheckResult::Remark:
        return StressText::tr("remark");
    case CheckResult::NotTested:
        break;
    }
    return StressText::tr("not tested");
}

QStringList checkDetailLines(const LockCheck& check)
{
    QStringList lines;
    for (const CheckStep& step : check.steps) {
        const QString command = step.command.isEmpty() ? QString() : QStringLiteral("  [%1]").arg(step.command);
        lines += QString::number(lines.size() + 1) + QStringLiteral(". ") + step.text + command;
    }
    return lines + checkExplanationLines(check);
}

QStringList checkExplanationLines(const LockCheck& check)
{
    QStringList lines;
    if (!check.cause.isEmpty())
        lines += check.result == CheckResult::NotTested ? check.cause : StressText::tr("Cause: %1").arg(check.cause);
    if (!check.fix.isEmpty())
        lines += StressText::tr("Fix: %1").arg(check.fix);
    return lines;
}

} // namespace lockscope
