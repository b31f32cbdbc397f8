// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/releasetext.h"

#include "base/durationtext.h"
#include "base/errortext.h"
#include "base/text/bytetext.h"
#include "common/locktext.h"
#include "operations/release/acttext.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int maximumTokenCharacters = 60;

QString doneText(const ForceReleaseResult& result)
{
    const auto text = [](const char* words) { return QCoreApplication::translate("lockscope::ReleaseReview", words); };
    switch (result.target.act) {
    case LockAct::Shorten:
        return text(QT_TRANSLATE_NOOP("lockscope::ReleaseReview", "The TTL was shortened to %1."))
            .arg(durationText(Milliseconds(result.target.ttlMs)));
    case LockAct::AddTtl:
        return text(QT_TRANSLATE_NOOP("lockscope::ReleaseReview", "The lock now has a TTL of %1."))
            .arg(durationText(Milliseconds(result.target.ttlMs)));
    case LockAct::TakeOver:
        return text(
            QT_TRANSLATE_NOOP("lockscope::ReleaseReview",
                "You hold the lock with the token %2 and a TTL of %1. You can hand the lock back before it expires."))
            .arg(durationText(Milliseconds(result.target.ttlMs)),
                tokenText(result.target.newToken, maximumTokenCharacters));
    case LockAct::HandBack:
        return text(QT_TRANSLATE_NOOP("lockscope::ReleaseReview", "The lock was returned to its previous holder."));
    case LockAct::KillConnection:
        return text(QT_TRANSLATE_NOOP("lockscope::ReleaseReview",
                        "The connection %1 was closed. The lock is unchanged, and the client may reconnect."))
            .arg(displayText(result.target.clientAddress));
    case LockAct::Release:
        break;
    }
    return {};
}

QString refusedText(const ForceReleaseResult& result)
{
    const QString text = shownOutcome(result) == ReleaseOutcome::NotSent
        ? QCoreApplication::translate("lockscope::ReleaseReview", "Not sent: the server is unreachable.")
        : QCoreApplication::translate("lockscope::ReleaseReview", "Refused; nothing was deleted.");
    if (!result.error)
        return text;
    return text + QLatin1Char(' ') + errorMessage(*result.error) + QStringLiteral(" (") + errorHint(*result.error)
        + QLatin1Char(')');
}

QString unknownText(const ForceReleaseResult& result)
{
    if (result.metFailover)
        return QCoreApplication::translate("lockscope::ReleaseReview", "Outcome unknown: %1.")
            .arg(result.error->detail);
    QString text = QCoreApplication::translate("lockscope::ReleaseReview",
        "Outcome unknown: the command was sent, but the reply was lost. The command is not retried.");
    text += QLatin1Char(' ');
    if (!result.afterwards)
        return text
            + QCoreApplication::translate("lockscope::ReleaseReview",
                "The key could not be read after the action. Check the key before you continue.");
    if (!result.afterwards->exists)
        return text
            + QCoreApplication::translate("lockscope::ReleaseReview", "A later check found that the key is gone.");
    if (result.afterwards->token == result.target.expectedToken)
        return text
            + QCoreApplication::translate(
                "lockscope::ReleaseReview", "A later check found that the lock was still held with the same token.");
    return text
        + QCoreApplication::translate("lockscope::ReleaseReview", "A later check found another holder: %1.")
              .arg(tokenText(result.afterwards->token, maximumTokenCharacters));
}

QString outcomeWord(ReleaseOutcome outcome)
{
    switch (outcome) {
    case ReleaseOutcome::Done:
        return QCoreApplication::translate("lockscope::ReleaseReview", "done");
    case ReleaseOutcome::Unneeded:
        return QCoreApplication::translate("lockscope::ReleaseReview", "nothing to do");
    case ReleaseOutcome::NotSent:
        return QCoreApplication::translate("lockscope::ReleaseReview", "not sent");
    case ReleaseOutcome::Released:
        return QCoreApplication::translate("lockscope::ReleaseReview", "released");
    case ReleaseOutcome::AlreadyGone:
        return QCoreApplication::translate("lockscope::ReleaseReview", "already gone");
    case ReleaseOutcome::HolderChanged:
        return QCoreApplication::translate("lockscope::ReleaseReview", "holder changed");
    case ReleaseOutcome::Refused:
        return QCoreApplication::translate("lockscope::ReleaseReview", "refused");
    case ReleaseOutcome::OutcomeUnknown:
        break;
    }
    return QCoreApplication::translate("lockscope::ReleaseReview", "outcome unknown");
}

} // namespace

ReleaseOutcome shownOutcome(const ForceReleaseResult& result)
{
    // A write whose answer was lost is of unknown outcome: where nobody answered, it has never left.
    const bool isUnsent = result.outcome == ReleaseOutcome::Refused && result.error && isNoAnswer(*result.error);
    return isUnsent ? ReleaseOutcome::NotSent : result.outcome;
}

QString releaseResultText(const ForceReleaseResult& result)
{
    switch (result.outcome) {
    case ReleaseOutcome::Done:
        return doneText(result);
    case ReleaseOutcome::Unneeded:
        return QCoreApplication::translate(
            "lockscope::ReleaseReview", "No change was needed. The lock already has a suitable TTL.");
    case ReleaseOutcome::NotSent:
        return QCoreApplication::translate(
            "lockscope::ReleaseReview", "Not sent: the batch was stopped before it reached this lock.");
    case ReleaseOutcome::Released:
        if (result.next)
            return QCoreApplication::translate("lockscope::ReleaseReview", "Released. %1")
                .arg(nextHolderText(*result.next));
        if (result.target.isOneOfSeveral)
            return QCoreApplication::translate(
                "lockscope::ReleaseReview", "Released. The row remains as long as the lock has other holders.");
        return QCoreApplication::translate(
            "lockscope::ReleaseReview", "Released. The row disappears when the server confirms the change.");
    case ReleaseOutcome::AlreadyGone:
        return QCoreApplication::translate(
            "lockscope::ReleaseReview", "The lock was already gone; nothing was deleted.");
    case ReleaseOutcome::HolderChanged:
        if (result.error)
            return QCoreApplication::translate("lockscope::ReleaseReview", "Not released: %1.")
                .arg(result.error->detail);
        return QCoreApplication::translate(
            "lockscope::ReleaseReview", "Not released: the lock is now held with another token (%1).")
            .arg(tokenText(result.token, maximumTokenCharacters));
    case ReleaseOutcome::Refused:
        return refusedText(result);
    case ReleaseOutcome::OutcomeUnknown:
        break;
    }
    return unknownText(result);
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
            parts += QStringLiteral("%1 %2").arg(count).arg(outcomeWord(outcome));
    }
    return parts.join(QStringLiteral(", "));
}

} // namespace lockscope
