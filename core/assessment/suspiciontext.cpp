// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/suspiciontext.h"

#include "assessment/holdage.h"
#include "base/durationtext.h"
#include "base/measuredtext.h"
#include "base/text/bytetext.h"
#include "families/libraryhabits.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

using std::chrono::duration_cast;

constexpr int identityCharacters = 60;

struct SuspicionText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Suspicions)
};

QString ago(SteadyTime then, SteadyTime now) { return durationText(duration_cast<Milliseconds>(now - then)); }

QString noTtlText(const LockRecord& record, SteadyTime now)
{
    return SuspicionText::tr(
        "The lock has no TTL and never expires, even if its holder crashes. It has been held for %1.")
        .arg(holdAgeInWords(holdAgeOf(record, now), durationText));
}

QString missedText(const LockRecord& record, SteadyTime now)
{
    const RenewalRhythm& rhythm = *record.extras->rhythm;
    // An alert keeps the last record of a lock that no longer exists.
    if (record.hasDeadline() && record.deadline < now) {
        return SuspicionText::tr("The lock was being renewed every %1, but renewals have stopped. Last renewal: %2 "
                                 "ago. Its TTL has since elapsed.")
            .arg(measuredLengthText(rhythm.periodMs), ago(rhythm.lastBeat, now));
    }
    return SuspicionText::tr("The lock was being renewed every %1, but renewals have stopped. Last renewal: %2 ago. "
                             "Missed renewals: %3. The lock will expire unless it is renewed again.")
        .arg(measuredLengthText(rhythm.periodMs), ago(rhythm.lastBeat, now))
        .arg(rhythm.overdue);
}

QString heldLongText(const LockRecord& record, SteadyTime now)
{
    const LockDoubts& doubts = *record.extras->doubts;
    const QString age = holdAgeInWords(holdAgeOf(record, now), durationText);
    if (doubts.holdLength() == HoldLength::LongForItsTtl && certainHabitsOf(record).renewal == Renewal::Manual)
        return SuspicionText::tr("The lock has been held for %1. It expires in %2.")
            .arg(age, durationText(record.remaining(now)));
    if (doubts.holdLength() == HoldLength::LongForItsTtl)
        return SuspicionText::tr("The lock has been held for %1 without a renewal. It expires in %2.")
            .arg(age, durationText(record.remaining(now)));
    return SuspicionText::tr(
        "The lock has been held for %1. Locks matching %3 are usually held for at most %4 (sample size: %2).")
        .arg(age)
        .arg(doubts.usualHolds)
        .arg(displayText(doubts.pattern, identityCharacters), durationText(Milliseconds(doubts.usualHoldMs)));
}

QString linkText(const LockRecord& record, SteadyTime now)
{
    const LockDoubts& doubts = *record.extras->doubts;
    QString result = SuspicionText::tr(
        "The token refers to connection %1 (%2), which no longer exists. The connection was last seen %3 ago.")
                         .arg(displayText(doubts.identity, identityCharacters),
                             displayText(doubts.address, identityCharacters), ago(doubts.lastConnected, now));
    if (record.extras->rhythm && record.extras->rhythm->lastBeat > doubts.goneSince)
        result += QLatin1Char(' ')
            + SuspicionText::tr("However, the lock was renewed %1 ago, possibly from another connection.")
                  .arg(ago(record.extras->rhythm->lastBeat, now));
    else
        result += QLatin1Char(' ')
            + SuspicionText::tr("This can also happen if the client has reconnected under a different name.");
    return result;
}

} // namespace

QString suspicionEvidence(const LockRecord& record, SuspicionKind kind, SteadyTime now)
{
    switch (kind) {
    case SuspicionKind::NoTtl:
        // A release and a new acquisition with the same token look like one write.
        return record.ageDoubt == AgeDoubt::Rewritten
            ? SuspicionText::tr("The lock has no TTL and never expires, even if its holder crashes. Its age is "
                                "unknown, because the key has been written again with the same token.")
            : noTtlText(record, now);
    case SuspicionKind::RenewedWithoutHolder:
    case SuspicionKind::HolderGone:
        return record.extras->doubts ? linkText(record, now) : QString();
    case SuspicionKind::HeldLong:
        return record.extras->doubts ? heldLongText(record, now) : QString();
    case SuspicionKind::MissedBeats:
        break;
    }
    return record.extras->rhythm ? missedText(record, now) : QString();
}

QString rhythmText(const LockRecord& record, SteadyTime now)
{
    if (const LockDoubts* doubts = record.extras->doubts.get(); doubts && doubts->hasInferredStop())
        return SuspicionText::tr("by the TTL, stopped renewing about %1 ago").arg(ago(doubts->inferredStopAt, now));
    if (!record.extras->rhythm && certainHabitsOf(record).renewal == Renewal::Manual)
        return SuspicionText::tr("the library does not renew this lock by itself");
    if (!record.extras->rhythm)
        return SuspicionText::tr("no renewal observed");
    const RenewalRhythm& rhythm = *record.extras->rhythm;
    if (rhythm.periodMs == 0)
        return SuspicionText::tr("renewed %1 ago; too few renewals to determine an interval")
            .arg(ago(rhythm.lastBeat, now));
    QString result = SuspicionText::tr("renewed every %1, most recently %2 ago")
                         .arg(measuredLengthText(rhythm.periodMs), ago(rhythm.lastBeat, now));
    if (rhythm.missed > 0)
        result += SuspicionText::tr(", %1 missed").arg(rhythm.missed);
    return result;
}

} // namespace lockscope
