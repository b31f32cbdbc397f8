// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/suspicion.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

using std::chrono::duration_cast;

constexpr int identityCharacters = 60;

/// Carries tr() for the texts of this file that people read.
struct SuspicionText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Suspicions)
};

QString ago(SteadyTime then, SteadyTime now) { return durationText(duration_cast<Milliseconds>(now - then)); }

// A counting semaphore is a number that stays: it has no holder that could be stuck.
bool mayLackTtl(const LockRecord& record) { return record.mode == LockMode::Semaphore && !record.hasToken; }

int noTtlScore(const LockRecord& record)
{
    if (record.hasDeadline() || mayLackTtl(record))
        return 0;
    return 30 + int(30 * record.confidence);
}

bool isRenewedSince(const LockRecord& record, SteadyTime since)
{
    return record.extras->rhythm && record.extras->rhythm->lastBeat > since;
}

int linkScore(const LockRecord& record, SuspicionKind kind)
{
    if (!record.extras->doubts || record.extras->doubts->link != HolderLink::Gone)
        return 0;
    const bool isRenewed = isRenewedSince(record, record.extras->doubts->goneSince);
    if (kind == SuspicionKind::RenewedWithoutHolder)
        return isRenewed ? 75 : 0;
    return isRenewed ? 0 : 60;
}

int heldScore(const LockRecord& record)
{
    if (!record.extras->doubts || record.extras->doubts->usualHoldMs == 0)
        return 0;
    return std::min(
        80, 30 + 10 * int(record.extras->doubts->holdFactorLog2 > 2 ? record.extras->doubts->holdFactorLog2 - 2 : 0));
}

int beatScore(const LockRecord& record)
{
    if (!record.extras->rhythm || record.extras->rhythm->overdue == 0)
        return 0;
    // A job that renews after each item has no fixed period. A pause matters once it has used half of the lease.
    const RenewalRhythm& rhythm = *record.extras->rhythm;
    const Milliseconds lease
        = std::min<Milliseconds>(record.lease, duration_cast<Milliseconds>(record.deadline - rhythm.lastBeat));
    if (record.hasDeadline() && (2 * qint64(rhythm.overdue) + 1) * rhythm.periodMs < lease.count())
        return 0;
    constexpr std::array scores { 0, 20, 50 };
    return record.extras->rhythm->overdue < scores.size() ? scores[record.extras->rhythm->overdue] : 70;
}

/// Nearly all are.
bool isAboveSuspicion(const LockRecord& record)
{
    return record.hasDeadline() && !record.extras->rhythm && !record.extras->doubts;
}

int scoreOf(const LockRecord& record, SuspicionKind kind)
{
    switch (kind) {
    case SuspicionKind::NoTtl:
        return noTtlScore(record);
    case SuspicionKind::RenewedWithoutHolder:
    case SuspicionKind::HolderGone:
        return linkScore(record, kind);
    case SuspicionKind::HeldLong:
        return heldScore(record);
    case SuspicionKind::MissedBeats:
        break;
    }
    return beatScore(record);
}

QString noTtlText(const LockRecord& record, SteadyTime now)
{
    const QString held = durationText(record.heldFor(now));
    switch (record.heldBound(now)) {
    case HeldBound::AtLeast:
        return SuspicionText::tr(
            "The lock has no TTL and never expires, even if its holder crashes. It has been held for at least %1.")
            .arg(held);
    case HeldBound::AtMost:
        return SuspicionText::tr(
            "The lock has no TTL and never expires, even if its holder crashes. It has been held for at most %1.")
            .arg(held);
    case HeldBound::Exact:
        break;
    }
    return SuspicionText::tr(
        "The lock has no TTL and never expires, even if its holder crashes. It has been held for %1.")
        .arg(held);
}

QString missedText(const RenewalRhythm& rhythm, SteadyTime now)
{
    return SuspicionText::tr("The lock was being renewed every %1, but renewals have stopped. Last renewal: %2 ago. "
                             "Missed renewals: %3. The lock will expire unless it is renewed again.")
        .arg(durationText(Milliseconds(rhythm.periodMs)), ago(rhythm.lastBeat, now))
        .arg(rhythm.overdue);
}

QString heldLongText(const LockRecord& record, SteadyTime now)
{
    const LockDoubts& doubts = *record.extras->doubts;
    if (doubts.holdLength() == HoldLength::LongForItsTtl)
        return SuspicionText::tr("The lock has been held for %1 without a renewal. It expires in %2.")
            .arg(durationText(record.heldFor(now)), durationText(record.remaining(now)));
    return SuspicionText::tr(
        "The lock has been held for %1. Locks matching %3 are usually held for at most %4 (sample size: %2).")
        .arg(durationText(record.heldFor(now)))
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
    if (isRenewedSince(record, doubts.goneSince))
        result += QLatin1Char(' ')
            + SuspicionText::tr("However, the lock was renewed %1 ago, possibly from another connection.")
                  .arg(ago(record.extras->rhythm->lastBeat, now));
    else
        result += QLatin1Char(' ')
            + SuspicionText::tr("This can also happen if the client has reconnected under a different name.");
    return result;
}

} // namespace

QLatin1StringView suspicionName(SuspicionKind kind)
{
    switch (kind) {
    case SuspicionKind::NoTtl:
        return QLatin1StringView("no_ttl");
    case SuspicionKind::RenewedWithoutHolder:
        return QLatin1StringView("renewed_without_holder");
    case SuspicionKind::HolderGone:
        return QLatin1StringView("holder_gone");
    case SuspicionKind::HeldLong:
        return QLatin1StringView("held_long");
    case SuspicionKind::MissedBeats:
        break;
    }
    return QLatin1StringView("missed_beats");
}

bool isSuspectedOf(const LockRecord& record, SuspicionKind kind) { return scoreOf(record, kind) > 0; }

std::vector<Suspicion> suspicionsOf(const LockRecord& record)
{
    std::vector<Suspicion> result;
    if (isAboveSuspicion(record))
        return result;
    for (int kind = 0; kind < suspicionKindCount; ++kind) {
        if (const int score = scoreOf(record, SuspicionKind(kind)); score > 0)
            result.push_back({ SuspicionKind(kind), score });
    }
    std::stable_sort(
        result.begin(), result.end(), [](const Suspicion& a, const Suspicion& b) { return a.score > b.score; });
    return result;
}

// Each suspicion takes its share of what the others have left of innocence.
int suspicionScore(const LockRecord& record)
{
    if (isAboveSuspicion(record))
        return 0;
    int innocence = 10000;
    for (int kind = 0; kind < suspicionKindCount; ++kind)
        innocence = innocence * (100 - scoreOf(record, SuspicionKind(kind))) / 100;
    return 100 - innocence / 100;
}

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
    return record.extras->rhythm ? missedText(*record.extras->rhythm, now) : QString();
}

QString rhythmText(const LockRecord& record, SteadyTime now)
{
    if (!record.extras->rhythm)
        return SuspicionText::tr("no renewal observed");
    const RenewalRhythm& rhythm = *record.extras->rhythm;
    if (rhythm.periodMs == 0)
        return SuspicionText::tr("renewed %1 ago; too few renewals to determine an interval")
            .arg(ago(rhythm.lastBeat, now));
    QString result = SuspicionText::tr("renewed every %1, most recently %2 ago")
                         .arg(durationText(Milliseconds(rhythm.periodMs)), ago(rhythm.lastBeat, now));
    if (rhythm.missed > 0)
        result += SuspicionText::tr(", %1 missed").arg(rhythm.missed);
    return result;
}

} // namespace lockscope
