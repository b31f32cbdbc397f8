// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/acttext.h"

#include "base/durationtext.h"
#include "base/measuredtext.h"
#include "base/text/bytetext.h"
#include "errors/errortext.h"
#include "families/familyregistry.h"
#include "families/model/serialisedtext.h"
#include "families/model/tokenshape.h"
#include "operations/execute/transactionrelease.h"
#include "operations/model/actanswer.h"

#include <QCoreApplication>
#include <QStringList>

namespace lockscope {

namespace {

constexpr int maximumTokenCharacters = 48;
constexpr int maximumKeyCharacters = 80;

/// Carries tr() for the texts of this file that people read.
struct ImpactText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Impact)
};
/// Carries tr() for the texts of this file that people read.
struct RecipeText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Recipes)
};

const LockFamily& familyOf(FamilyId family) { return actingFamily(FamilyRegistry::instance(), family); }

QString shortened(const QByteArray& token)
{
    const QString quoted = redisCliQuoted(token);
    if (quoted.size() <= maximumTokenCharacters)
        return quoted;
    return quoted.left(maximumTokenCharacters / 2) + QChar(0x2026) + quoted.right(maximumTokenCharacters / 2 - 1);
}

QString actCommand(const ForceReleaseTarget& target)
{
    if (target.act == LockAct::KillConnection)
        return QStringLiteral("CLIENT KILL ID %1 ADDR %2").arg(target.clientId).arg(displayText(target.clientAddress));
    if (const auto transaction = familyOf(target.family).releaseTransaction(target.key);
        transaction && target.withoutScript)
        return transactionPreview(target, *transaction).join(QLatin1Char('\n'));
    const ActCall call = actCall(familyOf(target.family), target);
    QStringList words { QStringLiteral("EVAL"), redisCliQuoted(call.source), QString::number(call.keys.size()) };
    for (const QByteArray& key : call.keys)
        words += redisCliQuoted(key);
    for (qsizetype i = 0; i < call.arguments.size(); ++i) {
        const bool isToken = i == 0 || (i == 2 && target.act != LockAct::Release);
        const bool isNumber = i == 1;
        const QByteArray& argument = call.arguments.at(i);
        words += isToken ? shortened(argument) : isNumber ? QString::fromLatin1(argument) : redisCliQuoted(argument);
    }
    return words.join(QLatin1Char(' '));
}

ImpactLine fencingLine(const LockInspection& seen)
{
    const QString subject = ImpactText::tr("Fencing");
    if (seen.fence)
        return { subject,
            ImpactText::tr("The fencing counter is at %1. Resources that check fencing tokens will reject requests "
                           "from the old holder.")
                .arg(*seen.fence) };
    return { subject,
        ImpactText::tr("No protection: if the old holder is still running, two clients could write at once.") };
}

QString listed(const QList<QByteArray>& keys)
{
    constexpr qsizetype mostListed = 20;
    QStringList names;
    for (const QByteArray& key : keys.mid(0, mostListed))
        names.append(displayText(key, maximumKeyCharacters));
    if (keys.size() > mostListed)
        names.append(QStringLiteral("…"));
    return names.join(QStringLiteral(", "));
}

} // namespace

QString actTitle(LockAct act)
{
    switch (act) {
    case LockAct::Shorten:
        return ImpactText::tr("Shorten the TTL");
    case LockAct::AddTtl:
        return ImpactText::tr("Add the missing TTL");
    case LockAct::TakeOver:
        return ImpactText::tr("Take over temporarily");
    case LockAct::HandBack:
        return ImpactText::tr("Hand back");
    case LockAct::KillConnection:
        return ImpactText::tr("Close the holder's connection");
    case LockAct::Release:
        break;
    }
    return ImpactText::tr("Release");
}

QString actEffect(LockAct act, qint64 ttlMs)
{
    if (!needsTtl(act) || ttlMs < 0)
        return actTitle(act);
    return ImpactText::tr("%1 (new TTL: %2)").arg(actTitle(act), measuredLengthText(ttlMs));
}

QString actExplanation(FamilyId family, LockAct act)
{
    return RecipeText::tr(familyOf(family).actRecipe(act).explanation);
}

QString actObstacle(FamilyId family, LockAct act)
{
    const char* obstacle = familyOf(family).actRecipe(act).obstacle;
    return *obstacle ? RecipeText::tr(obstacle) : QString();
}

QString dangerText(FamilyId family)
{
    const FamilyFacts facts = familyOf(family).facts();
    return *facts.danger && facts.gentler
        ? QCoreApplication::translate("lockscope::Afterwards", facts.danger).remove(QLatin1Char('`'))
        : QString();
}

std::optional<LockAct> gentlerAct(FamilyId family) { return familyOf(family).facts().gentler; }

QString actCommands(const QList<ForceReleaseTarget>& targets)
{
    QStringList lines;
    for (const ForceReleaseTarget& target : targets)
        lines += actCommand(target);
    return lines.join(QLatin1Char('\n'));
}

QList<ImpactLine> ImpactLines::all() const
{
    QList<ImpactLine> lines { together, fencing, afterwards, sharedToken, unguarded, danger, cluster };
    lines.removeIf([](const ImpactLine& line) { return line.text.isEmpty(); });
    return lines;
}

QString sharedTokenText(FamilyId family, const QByteArray& token, const OwnerFieldsByToken& owners)
{
    const auto identifiesHold = [](const OwnerField& field) { return containsDashedUuid(field.value); };
    if (!familyOf(family).isSharedToken(token) || std::ranges::any_of(owners.value(token), identifiesHold))
        return {};
    return ImpactText::tr("Make sure that no other client has acquired the lock. Every holder of this lock writes the "
                          "same token, so the token check cannot distinguish a dead holder from a new one.");
}

QString unguardedText(const LockInspection& seen)
{
    // A later hold would have another expiry time.
    if (seen.writes.state != KeyWrites::State::Unavailable || seen.ttlMs >= 0)
        return {};
    return ImpactText::tr("Lockscope cannot watch this key for writes (CLIENT TRACKING, WATCH), and can check only the "
                          "token. If the holder acquires the lock again with the same token, that hold is not "
                          "detected.");
}

QString multiLockText(const LockInspection& seen)
{
    if (!seen.hasToken || !familyOf(seen.family).formsMultiLocks())
        return {};
    return ImpactText::tr("If this lock is part of a multi-lock, the other parts stay held. This filter selects all "
                          "locks of the thread: %1")
        .arg(QStringLiteral("holder:=") + displayText(seen.token));
}

ImpactLines impactLines(const ReleaseImpact& impact, LockAct act)
{
    const LockInspection& seen = impact.seen;
    if (!seen.exists)
        return {};
    ImpactLines lines;
    lines.fencing = fencingLine(seen);
    lines.afterwards = { ImpactText::tr("Afterwards"),
        QCoreApplication::translate("lockscope::Afterwards", familyOf(seen.family).facts().afterwards)
            .remove(QLatin1Char('`')) };
    if (act == LockAct::AddTtl || act == LockAct::Shorten)
        lines.afterwards.text = ImpactText::tr("the holder keeps the lock until the new TTL elapses");
    if (seen.hasToken)
        lines.sharedToken
            = { ImpactText::tr("Warning"), sharedTokenText(seen.family, seen.token, seen.ownerFields), true };
    lines.unguarded = { ImpactText::tr("Warning"), unguardedText(seen), true };
    if (const QString danger = dangerText(seen.family); !danger.isEmpty() && act != gentlerAct(seen.family))
        lines.danger = { ImpactText::tr("Danger"),
            ImpactText::tr("%1. Safer alternative: %2").arg(danger, actTitle(*gentlerAct(seen.family))), true };
    // The copies of one lock in other slots are then released one by one.
    const bool releasesCopies = impact.releasesTogether && seen.together.isEmpty();
    if (!seen.together.isEmpty() || releasesCopies) {
        const QString text = impact.releasesTogether
            ? ImpactText::tr("These keys have the same token and expiry time, and are released with this lock: %1.")
            : ImpactText::tr("These keys have the same token and expiry time, but are not selected: %1.");
        lines.together = { ImpactText::tr("Together"),
            text.arg(listed(releasesCopies ? impact.otherSlots : seen.together)), impact.releasesTogether };
    } else if (const QString others = multiLockText(seen); !others.isEmpty()) {
        lines.together = { ImpactText::tr("Together"), others };
    }
    if (impact.mayHaveMoreKeys) {
        const QString note = ImpactText::tr("The search for other keys of this lock was cut short.");
        lines.together.subject = ImpactText::tr("Together");
        lines.together.text = QString(lines.together.text + u' ' + note).trimmed();
    }
    if (!impact.otherSlots.isEmpty() && !releasesCopies)
        lines.cluster = { ImpactText::tr("Cluster"),
            ImpactText::tr("These related keys are in other cluster slots and cannot be updated atomically with the "
                           "lock: %1. The keys will be left unchanged, and waiters will not be notified.")
                .arg(listed(impact.otherSlots)),
            true };
    return lines;
}

QString releaseOutcomeText(ReleaseOutcome outcome)
{
    switch (outcome) {
    case ReleaseOutcome::Released:
        return ImpactText::tr("released");
    case ReleaseOutcome::Done:
        return ImpactText::tr("done");
    case ReleaseOutcome::Unneeded:
        return ImpactText::tr("nothing to do");
    case ReleaseOutcome::AlreadyGone:
        return ImpactText::tr("already gone");
    case ReleaseOutcome::HolderChanged:
        return ImpactText::tr("skipped: different holder");
    case ReleaseOutcome::Refused:
        return ImpactText::tr("refused");
    case ReleaseOutcome::NotSent:
        return ImpactText::tr("not sent");
    case ReleaseOutcome::OutcomeUnknown:
        break;
    }
    return ImpactText::tr("outcome unknown");
}

QString nodeLookText(const NodeLook& look)
{
    QString text = look.node + QStringLiteral(": ");
    if (look.error)
        return text + errorTitle(look.error->kind);
    if (!look.exists)
        return text + ImpactText::tr("nothing");
    text += look.hasToken ? displayToken(look.token, maximumTokenCharacters)
                          : ImpactText::tr("a value that is not a token");
    return text + QStringLiteral(", ")
        + (look.ttlMs < 0 ? ImpactText::tr("no TTL") : durationText(Milliseconds(look.ttlMs)));
}

QString nodeForecastText(const NodeForecast& forecast)
{
    const QString look = nodeLookText(forecast.look);
    switch (forecast.outcome) {
    case ReleaseOutcome::Released:
        return ImpactText::tr("%1 (to be released)").arg(look);
    case ReleaseOutcome::Done:
        return ImpactText::tr("%1 (will be changed)").arg(look);
    case ReleaseOutcome::AlreadyGone:
        return look;
    case ReleaseOutcome::Refused:
        return ImpactText::tr("%1 (unreachable)").arg(look);
    default:
        return QStringLiteral("%1 (%2)").arg(look, releaseOutcomeText(forecast.outcome));
    }
}

QString nodeReleaseText(const NodeRelease& release)
{
    QString text = release.node + QStringLiteral(": ") + releaseOutcomeText(release.outcome);
    if (release.outcome == ReleaseOutcome::HolderChanged)
        text += QStringLiteral(" (") + displayToken(release.token, maximumTokenCharacters) + QLatin1Char(')');
    if (release.error)
        text += QStringLiteral(": ") + errorMessage(*release.error);
    return text;
}

QString missingRightsText(const ReleaseImpact& impact, LockAct act)
{
    const QStringList missing = impact.missingRights.value(act);
    if (missing.isEmpty())
        return {};
    QStringList rules;
    for (const QString& right : missing)
        rules += QLatin1Char('\'') + right + QLatin1Char('\'');
    return ImpactText::tr("This user lacks the required access rights: %1 (to grant them, run ACL SETUSER %2 %3)")
        .arg(missing.join(QLatin1Char(' ')), displayText(impact.user, maximumTokenCharacters),
            rules.join(QLatin1Char(' ')));
}

QString nextHolderText(const NextHolder& next)
{
    const QString watched = measuredLengthText(next.watchedMs);
    const QString after = measuredLengthText(next.afterMs);
    QStringList hints;
    for (const OwnerHint& hint : next.owner.mid(0, 2)) {
        if (hint.name != "uuid") // the token shows it
            hints.append(QString::fromLatin1(hint.name) + QLatin1Char(' ') + hint.value);
    }
    QString who = displayToken(next.token, maximumTokenCharacters);
    if (!hints.isEmpty())
        who += QStringLiteral(" (") + hints.join(QStringLiteral(", ")) + QLatin1Char(')');
    switch (next.kind) {
    case NextHolder::Kind::Other:
        if (hints.isEmpty() && QByteArray::fromHex(next.token).toHex() == next.token)
            return ImpactText::tr("A client acquired the lock after %1. The token does not identify the client.")
                .arg(after);
        return ImpactText::tr("The lock was acquired by %2 after %1.").arg(after, who);
    case NextHolder::Kind::SameAgain:
        return ImpactText::tr("The old token was back after %1. Unless the server has restarted or failed over, its "
                              "holder is still running.")
            .arg(after);
    case NextHolder::Kind::Unidentified:
        if (next.token.isEmpty())
            return ImpactText::tr("A client acquired the lock within %1, but its token could not be read in time.")
                .arg(after);
        return ImpactText::tr("A client acquired the lock after %1. The token does not identify the client.")
            .arg(after);
    case NextHolder::Kind::Restored:
        return ImpactText::tr("The release was undone after %1.").arg(after);
    case NextHolder::Kind::Nobody:
        if (!next.isProven)
            return ImpactText::tr("Next holder: none seen within %1. A brief hold may have been missed.").arg(watched);
        return ImpactText::tr("No client acquired the lock within %1.").arg(watched);
    case NextHolder::Kind::Unknown:
        break;
    }
    return ImpactText::tr("The next holder is unknown because the lock could not be read.");
}

QString confirmationFingerprint(const QList<ForceReleaseTarget>& targets)
{
    if (targets.size() == 1 && !targets.first().anyToken && !targets.first().members)
        return tokenFingerprint(targets.first().expectedToken);
    QByteArray all;
    for (const ForceReleaseTarget& target : targets) {
        all += QByteArray::number(target.key.size()) + ':' + target.key;
        all += QByteArray::number(target.expectedToken.size()) + ':' + target.expectedToken;
    }
    return tokenFingerprint(all);
}

} // namespace lockscope
