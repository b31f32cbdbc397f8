// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/locktext.h"

#include "assessment/assessmenttext.h"
#include "assessment/holdage.h"
#include "assessment/results/urgency.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "common/figure.h"
#include "common/presentation.h"
#include "families/familyregistry.h"
#include "families/model/serialisedtext.h"
#include "locks/holdend.h"
#include "locks/verdict.h"
#include "table/lockorder.h"

#include <QCoreApplication>
#include <QDateTime>

namespace lockscope {

namespace {

struct LockWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::LockText)
};

QString ageText(SteadyTime since, SteadyTime now)
{
    return durationText(std::chrono::duration_cast<Milliseconds>(now - since));
}

QString heldReason(const LockRecord& record, SteadyTime now)
{
    return LockWords::tr("The key exists. Its remaining TTL is %1 (full TTL: %2).")
        .arg(durationText(record.remaining(now)), durationText(record.lease));
}

QString votesReason(const LockRecord& record)
{
    if (!record.extras->votes)
        return {};
    const LockVotes& votes = *record.extras->votes;
    const auto masters = qsizetype(votes.byNode.size());
    if (record.state == LockState::Quorum)
        return LockWords::tr("%1 of %2 masters report this holder; the quorum is %3.")
            .arg(votes.winning)
            .arg(masters)
            .arg(votes.quorum);
    if (record.state == LockState::Stale)
        return LockWords::tr(
            "Some masters are unreachable, so it is unknown whether the lock is held. At the last check, %1 of %2 "
            "masters reported this holder; the quorum is %3.")
            .arg(votes.winning)
            .arg(masters)
            .arg(votes.quorum);
    const QString tooFew = LockWords::tr(
        "Only %1 of %2 masters report this holder, but %3 are required. The lock is not held, even if a client "
        "believes that it holds the lock.")
                               .arg(votes.winning)
                               .arg(masters)
                               .arg(votes.quorum);
    if (!votes.isSplit)
        return tooFew;
    return tooFew + QLatin1Char(' ')
        + LockWords::tr(
            "Other masters report a different holder. No holder has a majority, and no client can acquire the lock "
            "until some of the keys expire or are released.");
}

} // namespace

Tone toneOfCard(CardTone tone)
{
    static constexpr std::array tones { Tone::Info, Tone::Neutral, Tone::Warning, Tone::Danger };
    return tones.at(size_t(tone));
}

Tone lockTone(const LockRecord& record) { return toneOfCard(lockVerdictOf(record).tone); }

QString lockStanding(const LockRecord& record)
{
    QString word = lockVerdictOf(record).word;
    if (record.extras->votes) // of independent masters
        word += QStringLiteral(" %1/%2").arg(record.extras->votes->winning).arg(record.extras->votes->byNode.size());
    return word;
}

QString lockStateReason(const LockRecord& record, LinkState link, SteadyTime now)
{
    switch (record.state) {
    case LockState::Held:
        return heldReason(record, now);
    case LockState::Quorum:
        return votesReason(record) + QLatin1Char(' ') + heldReason(record, now);
    case LockState::Minority:
        return votesReason(record);
    case LockState::NoTtl:
        return LockWords::tr(
            "The key has no TTL and never expires. If the holder is dead, the lock remains until it is deleted.");
    case LockState::Due:
        return LockWords::tr(
            "According to this machine's clock, the lock expired %1 ago. Waiting for the server to confirm.")
            .arg(ageText(record.deadline, now));
    case LockState::Stale:
        break;
    }
    if (record.extras->votes)
        return votesReason(record);
    const QString since = ageText(record.verifiedAt, now);
    if (link == LinkState::Ready)
        return LockWords::tr(
            "The server last confirmed this lock %1 ago. After that, the connection was interrupted or the server "
            "became unavailable. Checking again.")
            .arg(since);
    return LockWords::tr(
        "The connection is lost. The server last confirmed this lock %1 ago, so the lock may be gone or have a new "
        "holder.")
        .arg(since);
}

bool isLockDoubtful(const LockRecord& record)
{
    constexpr float conclusive = 0.9F; // as lockfamily.h has it
    return record.confidence < conclusive;
}

QString lockConfidenceText(const LockRecord& record)
{
    if (record.family == FamilyId::None)
        return LockWords::tr("No lock library was recognized. The key is listed because it matches your pattern.");
    const QString sure
        = (isPossible(record) ? LockWords::tr("This may be a %1 lock.") : LockWords::tr("This is probably a %1 lock."))
              .arg(FamilyRegistry::instance().name(record.family));
    if (const QString doubt = doubtText(record); !doubt.isEmpty())
        return sure + QLatin1Char(' ') + LockWords::tr("This key may not be a lock: %1.").arg(doubt);
    if (!isLockDoubtful(record))
        return sure;
    return sure + QLatin1Char(' ')
        + LockWords::tr(
            "This is inferred from the key's name and value. To confirm that the key is a lock, open the row's menu "
            "and choose Mark as › A lock.");
}

QString suspicionText(const LockRecord& record, SteadyTime now)
{
    QStringList lines;
    for (const Suspicion& suspicion : suspicionsOf(record))
        lines += suspicionEvidence(record, suspicion.kind, now);
    // A verdict can rest on other evidence, such as waiters or a stop together with other locks.
    if (lines.isEmpty() && assess(record, now).isWarning())
        return {};
    if (lines.isEmpty())
        return LockWords::tr("There is no evidence that this lock is stuck.");
    lines += LockWords::tr(
        "This evidence is not conclusive. Before you release the lock, contact the team responsible for the holder.");
    return lines.join(QLatin1Char('\n'));
}

QString lockWhyText(const LockRecord& record, LinkState link, SteadyTime now)
{
    QStringList lines { lockStateReason(record, link, now) };
    lines += LockWords::tr("The server confirmed the token and TTL %1 ago.").arg(ageText(record.verifiedAt, now));
    const Assessment verdict = assess(record, now);
    if (verdict.problem) {
        const QString title = isEarlyStop(verdict.rule, verdict)
            ? problemTitle(*verdict.problem, verdict.isContended ? Urgency::Blocking : Urgency::Warning, true)
            : problemKindTitle(*verdict.problem);
        lines.prepend(LockWords::tr("%1: %2", "kind of problem and its evidence").arg(title, problemPhrase(verdict)));
    }
    lines += LockWords::tr("Held for %1.").arg(heldText(record, now));
    lines += livenessText(record, verdict, now);
    lines += lockConfidenceText(record);
    return lines.join(QLatin1Char('\n'));
}

QString calmDurationText(Milliseconds duration)
{
    return duration < 10s ? durationText(duration) : wholeSecondsText(duration);
}

QString heldText(const LockRecord& record, SteadyTime now)
{
    return holdAgeInWords(shownAgeOf(record, now), calmDurationText);
}

QString heldText(Milliseconds held, HeldBound bound) { return holdAgeInWords({ held, bound }, calmDurationText); }

QString tokenText(const QByteArray& token, int maxCharacters)
{
    return Presentation::isOn() && !token.isEmpty() ? Presentation::word() : displayToken(token, maxCharacters);
}

QString lockEventTitle(const LockEvent& event)
{
    if (event.restored)
        return LockWords::tr("Restored");
    if (holdEndOf(event) == HoldEnd::Forced)
        return LockWords::tr("Force-released");
    if (event.loss != LossCause::None && (isLoss(event) || event.kind == LockEventKind::Released)) {
        QString loss = lossText(event.loss);
        if (!isLoss(event))
            return LockWords::tr("Released, or %1").arg(loss);
        return loss.replace(0, 1, loss.at(0).toUpper());
    }
    switch (event.kind) {
    case LockEventKind::Found:
        return LockWords::tr("Found");
    case LockEventKind::Acquired:
        return LockWords::tr("Acquired");
    case LockEventKind::Renewed:
        return LockWords::tr("Renewed");
    case LockEventKind::HolderChanged:
        return LockWords::tr("Holder changed");
    case LockEventKind::Released:
        return event.certain ? LockWords::tr("Released") : LockWords::tr("Probably released");
    case LockEventKind::Expired:
        return event.certain ? LockWords::tr("Expired") : LockWords::tr("Probably expired");
    case LockEventKind::Evicted:
        return LockWords::tr("Evicted");
    case LockEventKind::LostTtl:
        return LockWords::tr("Lost its TTL");
    case LockEventKind::Forgotten:
        return LockWords::tr("Lost on the server");
    case LockEventKind::Gap:
        break;
    }
    return LockWords::tr("Gap");
}

Tone lockEventTone(LockEventKind kind)
{
    switch (kind) {
    case LockEventKind::Acquired:
        return Tone::Positive;
    case LockEventKind::HolderChanged:
    case LockEventKind::Expired:
        return Tone::Warning;
    case LockEventKind::Evicted:
    case LockEventKind::LostTtl:
    case LockEventKind::Forgotten:
    case LockEventKind::Gap:
        return Tone::Danger;
    case LockEventKind::Found:
    case LockEventKind::Renewed:
    case LockEventKind::Released:
        break;
    }
    return Tone::Neutral;
}

} // namespace lockscope
