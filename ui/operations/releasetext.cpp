// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/releasetext.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "common/locktext.h"
#include "errors/errortext.h"
#include "operations/release/acttext.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

struct ReleaseWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::ReleaseReview)
};

constexpr int maximumTokenCharacters = 60;

QString doneText(const ForceReleaseResult& result)
{
    switch (result.target.act) {
    case LockAct::Shorten:
        return ReleaseWords::tr("The TTL was shortened to %1.").arg(durationText(Milliseconds(result.target.ttlMs)));
    case LockAct::AddTtl:
        return ReleaseWords::tr("The lock now has a TTL of %1.").arg(durationText(Milliseconds(result.target.ttlMs)));
    case LockAct::TakeOver:
        return ReleaseWords::tr(
            "You hold the lock with the token %2 and a TTL of %1. You can hand the lock back before it expires.")
            .arg(durationText(Milliseconds(result.target.ttlMs)),
                tokenText(result.target.newToken, maximumTokenCharacters));
    case LockAct::HandBack:
        return ReleaseWords::tr("The lock was returned to its previous holder.");
    case LockAct::KillConnection:
        return ReleaseWords::tr("The connection %1 was closed. The lock is unchanged, and the client may reconnect.")
            .arg(displayText(result.target.clientAddress));
    case LockAct::Release:
        break;
    }
    return {};
}

QString refusedText(const ForceReleaseResult& result)
{
    const QString text = shownOutcome(result) == ReleaseOutcome::NotSent
        ? ReleaseWords::tr("Not sent: the server is unreachable.")
        : ReleaseWords::tr("Refused; nothing was deleted.");
    if (!result.error)
        return text;
    return text + QLatin1Char(' ') + errorNote(*result.error);
}

QString unknownText(const ForceReleaseResult& result)
{
    if (result.metFailover)
        return ReleaseWords::tr("Outcome unknown: %1.").arg(result.error->detail);
    QString text = ReleaseWords::tr(
        "Outcome unknown: the command was sent, but the reply was lost. The command is not retried.");
    text += QLatin1Char(' ');
    if (!result.afterwards)
        return text
            + ReleaseWords::tr("The key could not be read after the action. Check the key before you continue.");
    if (!result.afterwards->exists)
        return text + ReleaseWords::tr("A later check found that the key is gone.");
    if (result.afterwards->token == result.target.expectedToken)
        return text + ReleaseWords::tr("A later check found that the lock was still held with the same token.");
    return text
        + ReleaseWords::tr("A later check found another holder: %1.")
              .arg(tokenText(result.afterwards->token, maximumTokenCharacters));
}

QString outcomeWord(ReleaseOutcome outcome)
{
    switch (outcome) {
    case ReleaseOutcome::Done:
        return ReleaseWords::tr("done");
    case ReleaseOutcome::Unneeded:
        return ReleaseWords::tr("nothing to do");
    case ReleaseOutcome::NotSent:
        return ReleaseWords::tr("not sent");
    case ReleaseOutcome::Released:
        return ReleaseWords::tr("released");
    case ReleaseOutcome::AlreadyGone:
        return ReleaseWords::tr("already gone");
    case ReleaseOutcome::HolderChanged:
        return ReleaseWords::tr("holder changed");
    case ReleaseOutcome::Refused:
        return ReleaseWords::tr("refused");
    case ReleaseOutcome::OutcomeUnknown:
        break;
    }
    return ReleaseWords::tr("outcome unknown");
}

QString outcomeSentences(const ForceReleaseResult& result)
{
    switch (result.outcome) {
    case ReleaseOutcome::Done:
        return doneText(result);
    case ReleaseOutcome::Unneeded:
        return ReleaseWords::tr("No change was needed. The lock already has a suitable TTL.");
    case ReleaseOutcome::NotSent:
        return ReleaseWords::tr("Not sent: the batch was stopped before it reached this lock.");
    case ReleaseOutcome::Released:
        return ReleaseWords::tr("Released. %1").arg(afterReleaseText(result));
    case ReleaseOutcome::AlreadyGone:
        return ReleaseWords::tr("The lock was already gone; nothing was deleted.");
    case ReleaseOutcome::HolderChanged:
        if (result.error)
            return ReleaseWords::tr("Not released: %1.").arg(result.error->detail);
        return ReleaseWords::tr("Not released: the lock is now held with another token (%1).")
            .arg(tokenText(result.token, maximumTokenCharacters));
    case ReleaseOutcome::Refused:
        return refusedText(result);
    case ReleaseOutcome::OutcomeUnknown:
        break;
    }
    return unknownText(result);
}

} // namespace

ReleaseOutcome shownOutcome(const ForceReleaseResult& result)
{
    // A write whose answer was lost is of unknown outcome: where nobody answered, it has never left.
    const bool isUnsent = result.outcome == ReleaseOutcome::Refused && result.error && isNoAnswer(*result.error);
    return isUnsent ? ReleaseOutcome::NotSent : result.outcome;
}

QString afterReleaseText(const ForceReleaseResult& result)
{
    if (result.next)
        return nextHolderText(*result.next);
    return result.target.isOneOfSeveral ? ReleaseWords::tr("The row remains as long as the lock has other holders.")
                                        : ReleaseWords::tr("The row disappears when the server confirms the change.");
}

QString releaseResultText(const ForceReleaseResult& result)
{
    if (result.outcome == ReleaseOutcome::Done || !result.mayBeTakenOver())
        return outcomeSentences(result);
    return outcomeSentences(result) + QLatin1Char(' ')
        + ReleaseWords::tr("The lock may now have your token %1.")
              .arg(tokenText(result.target.newToken, maximumTokenBytes));
}

QString releaseResultLines(const QList<ForceReleaseResult>& results)
{
    constexpr qsizetype maximumLines = 5;
    constexpr int maximumKeyCharacters = 80;
    QStringList lines;
    for (const ForceReleaseResult& result : results.first(std::min(results.size(), maximumLines)))
        lines.append(
            displayText(result.target.key, maximumKeyCharacters) + QStringLiteral(": ") + releaseResultText(result));
    if (results.size() > maximumLines)
        lines.append(QStringLiteral("…"));
    return lines.join(QLatin1Char('\n'));
}

QString releaseSummary(const QList<ForceReleaseResult>& results)
{
    QStringList parts;
    for (const ReleaseOutcome outcome : { ReleaseOutcome::Released, ReleaseOutcome::Done, ReleaseOutcome::Unneeded,
             ReleaseOutcome::AlreadyGone, ReleaseOutcome::HolderChanged, ReleaseOutcome::Refused,
             ReleaseOutcome::NotSent, ReleaseOutcome::OutcomeUnknown }) {
        const auto count = std::count_if(results.begin(), results.end(),
            [outcome](const ForceReleaseResult& result) { return shownOutcome(result) == outcome; });
        if (count > 0)
            parts += ReleaseWords::tr("%L1 %2", "a number of locks and their outcome")
                         .arg(count)
                         .arg(outcomeWord(outcome));
    }
    return parts.join(QStringLiteral(", "));
}

QList<ForceReleaseResult> checkedOutcomes(const ReleaseReview& review)
{
    QList<ForceReleaseResult> outcomes = review.results();
    for (qsizetype i = 0; i < review.count(); ++i) {
        if (!review.at(i).result && !review.at(i).excluded)
            outcomes += review.expectedOutcomesAt(i);
    }
    return outcomes;
}

QString holderWarning(Liveness state, bool isBatch)
{
    switch (state) {
    case Liveness::Gone:
        return isBatch ? ReleaseWords::tr("The holders of the checked locks appear to have stopped.")
                       : ReleaseWords::tr("The holder appears to have stopped.");
    case Liveness::Silent:
        return isBatch ? ReleaseWords::tr("Silent holders may still be running, and are not notified.")
                       : ReleaseWords::tr("The holder may still be running.");
    case Liveness::Alive:
        return isBatch ? ReleaseWords::tr("Some checked locks have live holders, which will keep running.")
                       : ReleaseWords::tr("The holder is alive and will keep running.");
    case Liveness::Unknown:
        break;
    }
    return isBatch ? ReleaseWords::tr("Holders in an unknown state may still be running, and are not notified.")
                   : ReleaseWords::tr("The holder may still be running.");
}

QString releaseOutcomeWord(const ForceReleaseResult& result) { return outcomeWord(shownOutcome(result)); }

} // namespace lockscope
