// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/labverdict.h"

#include "base/text/plural.h"
#include "stresslab/labtext.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>

namespace lockscope {

namespace {

struct LabVerdict {
    Q_DECLARE_TR_FUNCTIONS(lockscope::LabVerdict)
};

QString settingText(Milliseconds time)
{
    const qint64 ms = time.count();
    return ms > 0 && ms % 1000 == 0 ? LabVerdict::tr("%1 s").arg(QLocale().toString(ms / 1000))
                                    : LabVerdict::tr("%1 ms").arg(QLocale().toString(ms));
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

QString causeAndFix(const StressReport& report, const Violation& violation)
{
    const QString ttl = settingText(report.config.ttl);
    switch (violation.cause) {
    case ViolationCause::ClientPaused:
        if (const std::optional<Milliseconds> pause = pauseBefore(report, violation))
            return LabVerdict::tr(
                "A client paused for %1, which is longer than the lock's TTL of %2. Use fencing tokens.")
                .arg(settingText(*pause), ttl);
        return LabVerdict::tr("A client paused for longer than the lock's TTL of %1. Use fencing tokens.").arg(ttl);
    case ViolationCause::LeaseTooShort:
        return LabVerdict::tr("A client kept working after its lease expired. Raise the TTL, or renew the lock.");
    case ViolationCause::RefusalIgnored:
        return LabVerdict::tr("A client proceeded even though the server refused the lock request. Check the reply to "
                              "the acquire command.");
    case ViolationCause::ClockJumped:
        return LabVerdict::tr("A clock jump caused a client to treat an expired lease as valid. Use a monotonic clock "
                              "and fencing tokens.");
    case ViolationCause::DeletedByAnother:
        return LabVerdict::tr(
            "A client deleted another client's lock. Check the token and delete the key in a single script.");
    case ViolationCause::RenewedForAnother:
        return LabVerdict::tr(
            "A client renewed a lock that it no longer held. Check the token and renew the lock in a single script.");
    case ViolationCause::ServerLostData:
        return LabVerdict::tr("The server lost an active lock during a restart or failover. Use Redlock with "
                              "persistence, or a consensus store.");
    case ViolationCause::NoLease:
        return LabVerdict::tr(
            "A lock outlived its holder because it had no TTL. Acquire the lock with a single SET NX PX command.");
    case ViolationCause::GrantedTwice:
        if (report.config.usesAdapter())
            return LabVerdict::tr("Two clients were granted the same lock. Make sure that your code checks the reply "
                                  "to the acquire command, and that only the holder can release the lock.");
        return LabVerdict::tr("Two clients were granted the same lock. Acquire the lock atomically, and check whether "
                              "the server is evicting keys.");
    case ViolationCause::Unknown:
        break;
    }
    return LabVerdict::tr("%1 Select the violation below to investigate the cause.")
        .arg(violationSentence(violation.kind));
}

} // namespace

QString verdictSentence(const StressReport& report)
{
    switch (report.verdict()) {
    case StressVerdict::NotTested:
        return LabVerdict::tr("The lock was not tested, because no critical section was checked.");
    case StressVerdict::Stalled:
        return report.stallText();
    case StressVerdict::Held:
        if (!report.faultsNotInjected.isEmpty())
            return LabVerdict::tr("No violations occurred, but some of the requested faults were not injected.");
        return LabVerdict::tr(
            "%1 passed: no violations in %2 critical sections.", nullptr, pluralCount(report.counters.sections))
            .arg(report.adapterName.isEmpty() ? QString::fromLatin1(report.config.strategy) : report.adapterName,
                countText(double(report.counters.sections - report.oracle.lateGrants)));
    case StressVerdict::Violated:
        break;
    }
    if (report.violations.empty())
        return LabVerdict::tr("No valid order of operations can explain the lock service's replies. Export the report "
                              "to see the operations.");
    // Later violations are often consequences of the first.
    const auto known = std::ranges::find_if(
        report.violations, [](const Violation& one) { return one.cause != ViolationCause::Unknown; });
    return causeAndFix(report, known == report.violations.end() ? report.violations.front() : *known);
}

} // namespace lockscope
