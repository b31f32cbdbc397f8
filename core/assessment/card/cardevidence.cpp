// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/card/cardevidence.h"

#include "assessment/advice/blockedholder.h"
#include "assessment/assessmenttext.h"
#include "assessment/card/cardwords.h"
#include "assessment/holdage.h"
#include "assessment/rules/rules.h"
#include "base/durationtext.h"
#include "base/measuredtext.h"
#include "families/familyregistry.h"
#include "families/model/ownerhints.h"
#include "families/publictoken.h"
#include "locks/lockage.h"

#include <QDateTime>

namespace lockscope {

namespace {

QString waiterNamesText(const JudgedHold& hold)
{
    constexpr qsizetype mostNames = 5;
    const QList<TracedClient>& waiters = evidenceIn(*hold.lock).waiters;
    if (hold.verdict.waiters <= 0 || waiters.isEmpty())
        return {};

    QStringList names;
    for (qsizetype i = 0; i < std::min(waiters.size(), mostNames); ++i)
        names += clientNameText(waiters.at(i));
    names.removeDuplicates(); // threads share the connections of a pool
    if (hold.verdict.waiters > names.size())
        names += QStringLiteral("\u2026");
    return names.join(QStringLiteral(", "));
}

QList<CardEvidence> evidenceNamingClients(const JudgedHold& hold)
{
    const LockRecord& lock = *hold.lock;
    QList<CardEvidence> lines;
    if (hold.verdict.isQueue && lock.hasToken) {
        const QString first = ownerText(PublicToken(lock).ownerHints());
        lines += sentenceEvidence(CardWords::tr("The first waiter is %1.").arg(first), true);
    }

    lines += CardEvidence { .label = hold.verdict.isOnlyRefused() ? CardWords::tr("Refused") : CardWords::tr("Waiting"),
        .text = waiterNamesText(hold),
        .topic = EvidenceTopic::WaiterNames };
    lines += sentenceEvidence(sharedAddressText(lock), false);
    if (!lock.extras->earlierHosts.isEmpty() && holderName(lock).isEmpty() && !hold.verdict.holdsData)
        lines += { CardWords::tr("Before"), CardWords::tr("held by %1").arg(lock.extras->earlierHosts), true };
    return lines;
}

QString storedDeadlineText(const LockRecord& lock)
{
    const std::optional<qint64> deadlineMs = storedDeadlineMs(lock);
    return deadlineMs ? CardWords::tr("%1, stored in the value")
                            .arg(QDateTime::fromMSecsSinceEpoch(*deadlineMs).toString(u"yyyy-MM-dd HH:mm:ss"))
                      : QString();
}

} // namespace

CardEvidence sentenceEvidence(const QString& text, bool isDecisive)
{
    return {
        .label = CardWords::tr("Evidence"), .text = text, .isDecisive = isDecisive, .topic = EvidenceTopic::Sentence
    };
}

QStringList holdWarnings(const JudgedHold& hold, const CardContext& context)
{
    const LockRecord& lock = *hold.lock;
    const Assessment& verdict = hold.verdict;
    QStringList warnings;
    if (rules::isTakenOver(lock) && !context.isOwn)
        warnings += CardWords::tr("An operator has taken this lock over with Lockscope.");
    if (verdict.isPresumed && !context.isOwn)
        warnings += CardWords::tr("The lock may have been acquired again with the same token since it was observed.");
    if (verdict.liveness != Liveness::Alive)
        warnings += ownerActivityText(lock, context.now);

    if (const QString blocked = blockedHolderEvidence(lock, verdict); verdict.problem && !blocked.isEmpty()) {
        warnings += context.disclosure == Disclosure::Nothing
            ? CardWords::tr("The holder may be a client that the trace saw blocked in a command.")
            : blocked;
    }
    warnings.removeAll(QString());
    return warnings;
}

QList<CardEvidence> holdEvidence(const JudgedHold& hold, const CardContext& context)
{
    const LockRecord& lock = *hold.lock;
    const Assessment& verdict = hold.verdict;
    QList<CardEvidence> lines { { CardWords::tr("Job"), lock.extras->job, true } };
    if (context.disclosure != Disclosure::Nothing)
        lines += evidenceNamingClients(hold);

    if (verdict.waiters > 0 && evidenceIn(lock).doWaitersOnlyRead) {
        lines += sentenceEvidence(
            CardWords::tr("The waiters only read the key. None of them tried to acquire the lock."), false);
    }
    // A presumed hold has a warning that gives the reason.
    const AgeDoubt ageDoubt = lock.mayHideHandovers ? AgeDoubt::Rewritten : AgeDoubt(lock.ageDoubt);
    if (!verdict.isPresumed && !holdAgeOf(lock, context.now).isProven && ageDoubt != AgeDoubt::None)
        lines += sentenceEvidence(CardWords::tr("The age is unproven: %1.").arg(ageDoubtText(ageDoubt)), false);

    // The deadline is a part of the token.
    if (context.disclosure == Disclosure::Tokens)
        lines += { CardWords::tr("Deadline"), storedDeadlineText(lock), context.isShort };
    if (verdict.hasInferredStop()) {
        lines += { CardWords::tr("Renewals"),
            CardWords::tr("usually every %1 for similar locks").arg(durationText(verdict.usualRenewalPeriod)), true };
    } else if (verdict.renewalInterval.count() > 0) {
        const bool areMissing = verdict.haveRenewalsStopped || verdict.haveRenewalsPaused;
        const QString every = areMissing ? CardWords::tr("every %1, then none") : CardWords::tr("every %1");
        const Milliseconds interval = verdict.renewalInterval;
        const QString length
            = interval < Milliseconds(100) ? measuredLengthText(interval.count()) : durationText(interval);
        lines += { CardWords::tr("Renewals"), every.arg(length), areMissing };
    }
    if (lock.family != FamilyId::None)
        lines += { CardWords::tr("Library"), FamilyRegistry::instance().name(lock.family) };

    lines.removeIf([](const CardEvidence& line) { return line.text.isEmpty(); });
    return lines;
}

} // namespace lockscope
