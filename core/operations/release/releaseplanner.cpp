// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/releaseplanner.h"

#include "assessment/advice/applicationdata.h"
#include "base/lookup.h"
#include "base/text/bytetext.h"
#include "families/familyfilewatcher.h"
#include "families/familyregistry.h"
#include "families/model/lockholders.h"
#include "families/model/ownerfield.h"
#include "locks/verdict.h"
#include "operations/execute/quorumverdict.h"
#include "operations/model/actanswer.h"
#include "operations/model/restorable.h"
#include "operations/release/acttext.h"
#include "operations/release/guardedhold.h"
#include "operations/release/holdcondition.h"
#include "operations/release/memberplan.h"
#include "operations/release/predictedrefusal.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

/// Carries tr() for the texts of this file that people read.
struct ReviewText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::ReleaseReview)
};

QString clientsText(const ReleaseCandidate& candidate)
{
    QStringList names;
    for (const ClientSeen& client : candidate.impact->evidence.clients)
        names.append(QString::number(client.id) + QLatin1Char(' ') + displayText(client.address));
    return ReviewText::tr("more than one connection matches the holder, so you must select one: %1")
        .arg(names.join(QStringLiteral(", ")));
}

/// A key that is neither a string nor a known kind of lock has no holder to compare a token with.
std::optional<Error> unknownStructureError(const ReleaseCandidate& candidate)
{
    const LockInspection& found = candidate.found;
    // A set that was listed because of a mark is ordinary data again when the mark is removed.
    const bool isUnknown = candidate.family() == FamilyId::None || (found.family == FamilyId::None && found.isMarked)
        || (found.family == FamilyId::None
            && FamilyRegistry::instance().family(candidate.family()).isPlainCollection());
    if (!isUnknown || found.type.isEmpty() || found.type == "string")
        return std::nullopt;
    if (found.members)
        return unknownCollectionError(found.type);
    Error error = wrongTypeError(found.type);
    error.detail
        = ReviewText::tr("Lockscope does not recognize this %1 as a lock and cannot identify its holder. If it "
                         "is a lock, declare its layout in %2")
              .arg(displayText(found.type), standardFamilyFile());
    return error;
}

QString tooManyKeysText(qsizetype keys, qsizetype limit)
{
    return ReviewText::tr("%1 keys share this token and expiry time, but the limit is %2 keys per action. To release "
                          "only this key, select it with a filter or a pattern")
        .arg(keys)
        .arg(limit);
}

/// Needed only if the holder has changed although the token has not.
std::optional<Error> changeErrorOf(const ReleaseCandidate& candidate)
{
    const QByteArray& token = candidate.seen.token;
    const HoldGuard guard = candidate.guards.value(token);
    const bool isRetaken = guard.isBroken && isHeldWith(candidate.found, token);
    // A typed expiry time may have been computed on another machine.
    if (isRetaken && candidate.expectedDeadline.value_or(noDeadline) != noDeadline && candidate.found.ttlMs >= 0)
        return makeError(ErrorKind::Taken,
            ReviewText::tr(
                "the lock does not expire at the expected time. Either it was reacquired or renewed with the "
                "same token, or this computer's clock differs from that of the computer that printed the "
                "command. Run diagnose here to get a current command"));
    if (isRetaken)
        return guardError(guard, candidate.found.at);
    return candidate.hasNewOwner(token) && isHeldWith(candidate.found, token) ? std::optional(newOwnerError())
                                                                              : std::nullopt;
}

bool isUnneeded(const LockInspection& found, const ReleaseAct& act)
{
    return found.ttlMs >= 0
        && (act.act == LockAct::AddTtl || (act.act == LockAct::Shorten && found.ttlMs <= act.ttlMs));
}

/// Each key of a multi-key lock has its own token check, audit entry and undo.
QList<ForceReleaseTarget> otherKeyTargets(
    ForceReleaseTarget target, const QByteArrayList& keys, const QByteArray& token)
{
    QList<ForceReleaseTarget> targets;
    target.expectedToken = token;
    target.anyToken = false;
    // Keys that were found by their common expiry time have another one in a later hold.
    const bool comparesExpiry = target.guard && target.guard->onWrite == HoldGuard::OnWrite::Ask && !target.partly;
    target.guard = comparesExpiry ? std::optional(HoldGuard { .deadline = target.guard->deadline }) : std::nullopt;
    target.ownerFields.clear();
    target.tokenParts.clear();
    for (const QByteArray& key : keys) {
        target.key = key;
        targets.append(target);
    }
    return targets;
}

/// The copies of a lock that one script cannot reach in a cluster. A release ends each with a script of its own.
QByteArrayList copiesInOtherSlots(const ReleaseCandidate& candidate, const ReleaseAct& act, const ReleaseImpact* facts)
{
    if (!facts || !facts->isCluster || act.act != LockAct::Release || act.partly
        || candidate.family() == FamilyId::None)
        return {};
    const LockFamily& family = FamilyRegistry::instance().family(candidate.family());
    return family.parts(candidate.seen.key).isEmpty() ? QByteArrayList() : keysOfOtherSlots(family, candidate.seen.key);
}

/// Refines the outcome of a lock that is sent for one of its targets.
void predictOutcome(ForceReleaseResult& result, const LockInspection& found, const ReleaseAct& act)
{
    const ForceReleaseTarget& target = result.target;
    if (target.members)
        return;
    if (!found.nodes.isEmpty()) {
        for (const NodeForecast& node : forecastNodes(found.nodes, target))
            result.nodes.append({ node.look.node, node.outcome, node.look.token, node.look.error });
        sumUpAct(result);
    } else if (target.guard && !target.guard->permitsAction() && mayBeHeldWith(found, target.expectedToken)) {
        result.outcome = ReleaseOutcome::HolderChanged;
        result.error = guardError(*target.guard, found.at);
    } else if (target.isOneOfSeveral && !target.anyToken
        && (!mayBeHeldWith(found, target.expectedToken)
            || !haveSameOwner(target.ownerFields, found.ownerFields.value(target.expectedToken)))) {
        result.outcome = ReleaseOutcome::HolderChanged;
    } else if (isUnneeded(describeHolder(found, target.expectedToken), act)) {
        result.outcome = ReleaseOutcome::Unneeded;
    }
}

/// Why it may be no lock; empty where it surely is one. A pattern that somebody gave selects keys and is no evidence.
QString doubtOf(const ReleaseCandidate& candidate)
{
    if (candidate.mark == KeyMark::None)
        return ReviewText::tr("the key is marked as “not a lock”");
    const bool isKnown = candidate.impact && candidate.impact->known;
    if (holdsApplicationData(isKnown ? *candidate.impact->known : candidate.seen))
        return ReviewText::tr("the value is application data, unlike the values that clients write to acquire the key");
    const bool isUsedAsLock = candidate.impact && candidate.impact->isUsedAsLock;
    if (candidate.mark == KeyMark::Lock || verdictOf(candidate.seen) == Verdict::Lock || isUsedAsLock)
        return {};
    if (const QString doubt = doubtText(candidate.seen); !doubt.isEmpty())
        return doubt;
    return !candidate.found.doubt.isEmpty() ? candidate.found.doubt
                                            : ReviewText::tr("neither the name nor the value suggests a lock; the key "
                                                             "is treated as a lock only because you specified it");
}

bool mayBeApplicationData(const ReleaseCandidate& candidate)
{
    const bool isMarked
        = candidate.mark == KeyMark::Lock || candidate.found.isMarked || candidate.seen.extras->isMarked;
    return !isMarked && !doubtOf(candidate).isEmpty();
}

/// The family whose recipe releases the candidate.
FamilyId releasingFamily(const ReleaseCandidate& candidate, FamilyId chosen)
{
    const FamilyRegistry& registry = FamilyRegistry::instance();
    if (chosen == FamilyId::None || registry.declared(chosen)
        || actingFamily(registry, candidate.family()).releaseRecipe().kind != ReleaseKind::SharedForm)
        return candidate.family();

    const std::optional<ReleaseTransaction> steps = registry.family(chosen).releaseTransaction(candidate.seen.key);
    const bool onlyPublishes = steps && !steps->wakeUps.isEmpty() && steps->deletedKeys.isEmpty()
        && steps->siblingKeys.isEmpty() && std::ranges::none_of(steps->wakeUps, &WakeUp::isPush);
    return onlyPublishes ? chosen : candidate.family();
}

/// The holders that were shown; none where nothing names them.
QList<QByteArray> shownTokens(const ReleaseCandidate& candidate)
{
    QList<QByteArray> tokens = holderTokens(listedHolders(candidate.seen));
    if (tokens.isEmpty() && candidate.seen.hasToken)
        tokens.append(candidate.seen.token);
    else if (tokens.isEmpty() && candidate.found.freePermits)
        tokens.append(QByteArray::number(*candidate.found.freePermits));
    return tokens;
}

} // namespace

void ReleasePlanner::setAct(const ReleaseAct& act)
{
    m_act = act;
    if (act.act != LockAct::Release)
        m_aim = ReleaseAim::Shown;
}

void ReleasePlanner::confirmClient(const QList<ClientSeen>& clients)
{
    const auto chosen = std::ranges::find(clients, m_act.client.id, &ClientSeen::id);
    m_act.client = chosen == clients.end() ? ClientSeen() : *chosen;
}

void ReleasePlanner::setServerFacts(FamilyId family, ReleaseImpact impact)
{
    // Permissions for keys and channels differ from lock to lock.
    for (QStringList& rights : impact.missingRights)
        rights.removeIf([](const QString& right) { return !right.startsWith(QLatin1Char('+')); });
    m_serverFacts.insert(int(family), impact);
}

QByteArrayList ReleasePlanner::meantTokens(const ReleaseCandidate& candidate) const
{
    if (candidate.members && !candidate.found.isMarkedCollection)
        return {};
    if (candidate.chosen)
        return *candidate.chosen;
    if (m_aim == ReleaseAim::AllShown)
        return shownTokens(candidate);
    if (m_aim == ReleaseAim::Shown)
        return { candidate.seen.token };
    return needsNamedHolders(candidate.found) ? holderTokens(candidate.found.holders) : QByteArrayList();
}

bool ReleasePlanner::isGuarded(const ReleaseCandidate& candidate) const
{
    if (candidate.members) // the comparison of the content is the guard
        return false;
    if (candidate.isNamed || !candidate.seen.hasToken || (m_aim == ReleaseAim::Whoever && !candidate.chosen))
        return false;

    const bool hasEnded = candidate.guards.value(candidate.seen.token).isBroken;
    return candidate.condition || candidate.expectedDeadline || hasEnded || candidate.hasSharedToken()
        || mayRepeatInPreview(candidate);
}

bool ReleasePlanner::mayRepeatInPreview(const ReleaseCandidate& candidate) const
{
    // No shape of a token shows that it is new for each hold: a lock object can keep a random one for all of them.
    return m_isPreviewed && !candidate.members && candidate.seen.hasToken && !meantTokens(candidate).isEmpty();
}

std::optional<Error> ReleasePlanner::unconfirmedWrite(const ReleaseCandidate& candidate) const
{
    if (candidate.result || std::ranges::none_of(candidate.guards, &HoldGuard::needsConfirmation))
        return {};
    if (!isGuarded(candidate) || !forecastIfConfirmed(candidate).isSent())
        return {};

    for (const QByteArrayList tokens = meantTokens(candidate); const QByteArray& token : tokens) {
        const HoldGuard guard = candidate.guards.value(token);
        if (guard.needsConfirmation() && !candidate.hasNewOwner(token))
            return guardError(guard, candidate.found.at);
    }
    return {};
}

const ReleaseImpact* ReleasePlanner::serverFacts(const ReleaseCandidate& candidate) const
{
    if (candidate.impact)
        return &*candidate.impact;
    return findValue(m_serverFacts, int(candidate.family()));
}

std::optional<Error> ReleasePlanner::obstacleForMembers(const ReleaseCandidate& candidate, LockAct act) const
{
    if (act != LockAct::Release)
        return makeError(ErrorKind::NotSupported, ReviewText::tr("The members of this key can only be released."));
    const ReleaseImpact* facts = serverFacts(candidate);
    if (facts && facts->scriptsDisabled)
        return scriptRequiredError();
    return predictedRefusal(memberTarget(candidate), candidate.found, facts);
}

std::optional<Error> ReleasePlanner::obstacleFor(const ReleaseCandidate& candidate, LockAct act) const
{
    if (candidate.members)
        return obstacleForMembers(candidate, act);
    if (const QString obstacle = actObstacle(candidate.family(), act); !obstacle.isEmpty())
        return makeError(ErrorKind::NotSupported, obstacle);
    if (!candidate.found.noLock.isEmpty())
        return makeError(ErrorKind::NotSupported, candidate.found.noLock);
    if (const ReleaseImpact* facts = serverFacts(candidate)) {
        if (std::optional<Error> refusal = refusalWithoutScripts(candidate.family(), candidate.seen.key, act, *facts))
            return refusal;
        if (const QString missing = missingRightsText(*facts, act); !missing.isEmpty())
            return makeError(ErrorKind::Permission, missing);
    }
    const bool needsOneHolder = act == LockAct::TakeOver || act == LockAct::HandBack || act == LockAct::KillConnection;
    if (needsOneHolder && candidate.chosen && candidate.chosen->size() > 1)
        return makeError(
            ErrorKind::Usage, ReviewText::tr("This action applies to a single holder. Select only one holder."));
    if (act == LockAct::HandBack && m_act.newToken.isEmpty()) {
        const auto taken = m_taken.constFind({ candidate.seen.database, candidate.seen.key });
        if (taken == m_taken.cend() || taken->operatorToken != candidate.seen.token)
            return makeError(ErrorKind::Usage, ReviewText::tr("This window did not take over this lock."));
    }
    if (act == LockAct::KillConnection && (!candidate.impact || candidate.impact->evidence.clients.isEmpty()))
        return makeError(ErrorKind::Usage, ReviewText::tr("The holder's connection cannot be identified."));
    return {};
}

QString ReleasePlanner::obstacle(const QList<ReleaseCandidate>& candidates, LockAct act) const
{
    if (act == LockAct::KillConnection && candidates.size() > 1)
        return ReviewText::tr("Select a single lock.");
    QString first;
    for (const ReleaseCandidate& candidate : candidates) {
        const std::optional<Error> obstacle = obstacleFor(candidate, act);
        const bool isUnneeded
            = act == LockAct::AddTtl && candidate.look == ReleaseCandidate::Look::Same && candidate.found.ttlMs >= 0;
        if (!obstacle && !isUnneeded)
            return {};
        if (first.isEmpty())
            first = obstacle ? obstacle->detail : ReviewText::tr("The lock already has a TTL.");
    }
    return first;
}

ReleaseForecast ReleasePlanner::forecast(const ReleaseCandidate& candidate) const
{
    const std::optional<Error> write = unconfirmedWrite(candidate);
    const auto isReleasable = [&candidate](const QByteArray& token) {
        return candidate.guards.value(token).permitsAction() && mayBeHeldWith(candidate.found, token);
    };
    if (write && std::ranges::none_of(meantTokens(candidate), isReleasable))
        return { ReleaseOutcome::HolderChanged, write };
    return forecastIfConfirmed(candidate);
}

ReleaseForecast ReleasePlanner::forecastIfConfirmed(const ReleaseCandidate& candidate) const
{
    using Look = ReleaseCandidate::Look;
    if (candidate.look == Look::Failed)
        return { ReleaseOutcome::Refused, candidate.error };
    if (candidate.look == Look::Gone)
        return { ReleaseOutcome::AlreadyGone };
    if (candidate.look == Look::Pending || candidate.excluded)
        return { ReleaseOutcome::NotSent };
    if (!candidate.skipReason.isEmpty())
        return { ReleaseOutcome::Refused, makeError(ErrorKind::Usage, candidate.skipReason) };
    if (const qsizetype keys = otherKeysOf(candidate).size() + 1;
        keys > 1 && keys > m_keyLimit && copiesInOtherSlots(candidate, m_act, serverFacts(candidate)).isEmpty())
        return { ReleaseOutcome::Refused, makeError(ErrorKind::Usage, tooManyKeysText(keys, m_keyLimit)) };
    if (std::optional<Error> obstacle = obstacleFor(candidate, m_act.act))
        return { ReleaseOutcome::Refused, std::move(obstacle) };
    if (candidate.members)
        return memberForecast(candidate, m_isUnattended);
    if (std::optional<Error> unknown = unknownStructureError(candidate))
        return { ReleaseOutcome::Refused, std::move(unknown) };
    if (candidate.chosen && candidate.chosen->isEmpty())
        return { ReleaseOutcome::Refused, makeError(ErrorKind::Usage, ReviewText::tr("No holder is selected.")) };
    if (lacksConnection())
        return { ReleaseOutcome::Refused, makeError(ErrorKind::Usage, clientsText(candidate)) };
    const bool isLeftover = candidate.isTokenGiven && isOnSomeMaster(candidate.found, candidate.seen.token);
    if (candidate.look == Look::HolderChanged && (m_aim != ReleaseAim::Whoever || candidate.chosen) && !isLeftover)
        return { ReleaseOutcome::HolderChanged, changeErrorOf(candidate) };
    if (candidate.isUnmatched)
        return { ReleaseOutcome::Refused, unmetConditionError() };
    if (!candidate.seen.hasToken && m_aim == ReleaseAim::Shown)
        return { ReleaseOutcome::Refused,
            makeError(ErrorKind::Usage,
                ReviewText::tr("the lock has no token, so it can only be released without a token check")) };
    if (m_isUnattended && losesData(candidate))
        return { ReleaseOutcome::Refused, unsavableDataError(*candidate.impact->oldValue) };
    if (std::optional<Error> refusal
        = predictedRefusal(commonTarget(candidate), candidate.found, serverFacts(candidate)))
        return { ReleaseOutcome::Refused, std::move(refusal) };
    // The key contains only holders that have expired.
    if (!candidate.found.held && candidate.found.type != "string")
        return { ReleaseOutcome::AlreadyGone };
    if (isUnneeded(candidate.found, m_act))
        return { ReleaseOutcome::Unneeded };
    if (std::optional<Error> loss = m_isUnattended && mayBeApplicationData(candidate)
            ? missingUndoError(m_act.act, candidate.found, serverFacts(candidate))
            : std::nullopt)
        return { ReleaseOutcome::Refused, std::move(loss) };
    return { m_act.act == LockAct::Release ? ReleaseOutcome::Released : ReleaseOutcome::Done };
}

QString ReleasePlanner::cautionFor(const ReleaseCandidate& candidate, ReleaseCaution caution) const
{
    const std::optional<OldValueState> value = candidate.impact ? candidate.impact->oldValue : std::nullopt;
    QString why;
    if (caution == ReleaseCaution::MayBeNoLock)
        why = doubtOf(candidate);
    else if (candidate.members)
        why = deniedUndoObstacle(serverFacts(candidate));
    else if (m_act.act == LockAct::Release)
        why = restoreObstacle(candidate.family(), value.value_or(OldValueState::Kept));

    // The forecast comes last, because it costs the most and few locks need it.
    return why.isEmpty() || forecast(candidate).isSent() ? why : QString();
}

bool ReleasePlanner::losesData(const ReleaseCandidate& candidate) const
{
    if (candidate.members)
        return false;
    const bool lacksUndo = candidate.impact && isUnsavable(candidate.impact->oldValue.value_or(OldValueState::Kept));
    return removesValue(m_act.act) && lacksUndo && mayBeApplicationData(candidate);
}

ForceReleaseTarget ReleasePlanner::commonTarget(const ReleaseCandidate& candidate) const
{
    ForceReleaseTarget target { candidate.seen.key, candidate.family(), candidate.seen.token };
    target.act = m_act.act;
    target.ttlMs = m_act.ttlMs;
    target.partly = m_act.partly || !copiesInOtherSlots(candidate, m_act, serverFacts(candidate)).isEmpty();
    target.place.database = candidate.seen.database;
    target.isOneOfSeveral = candidate.found.holders.size() > 1;
    // In a quorum, only one master was asked. The others decide when the script arrives.
    const ReleaseImpact* facts = serverFacts(candidate);
    target.withoutScript = facts && facts->scriptsDisabled && candidate.found.nodes.isEmpty();
    if (m_act.act == LockAct::Release)
        target.family = releasingFamily(candidate, m_chosenFamily);
    // A confirmation covers only a loss that the preview has shown.
    target.mayBeData
        = removesValue(m_act.act) && mayBeApplicationData(candidate) && (m_isUnattended || !losesData(candidate));
    if (m_act.act == LockAct::HandBack && !m_act.newToken.isEmpty()) {
        target.newToken = m_act.newToken;
    } else if (m_act.act == LockAct::HandBack) {
        const TakenOver taken = m_taken.value({ candidate.seen.database, candidate.seen.key });
        target.newToken = taken.oldToken;
        target.ttlMs = taken.oldTtlMs;
    }
    if (m_act.act == LockAct::KillConnection) {
        target.clientId = m_act.client.id;
        target.clientAddress = m_act.client.address;
    }
    return target;
}

QList<ForceReleaseTarget> ReleasePlanner::targetsOf(const ReleaseCandidate& candidate) const
{
    if (candidate.members)
        return { memberTarget(candidate) };
    ForceReleaseTarget target = commonTarget(candidate);
    QByteArrayList tokens = meantTokens(candidate);
    if (tokens.isEmpty()) {
        // What names nobody cannot be compared: the look right before the act has to do.
        target.anyToken = !candidate.chosen;
        target.expectedToken.clear();
        if (candidate.condition && !candidate.seen.hasToken)
            target.guard = HoldGuard { .condition = candidate.condition };
        return QList { target } + otherKeyTargets(target, otherKeysOf(candidate), candidate.found.token);
    }
    // Releasing a writer also removes its own read holds, so the writer goes last.
    if (candidate.found.mode == LockMode::Write && tokens.size() > 1 && tokens.removeOne(candidate.found.token))
        tokens.append(candidate.found.token);
    // One compared release for each holder: a holder that arrives in between keeps its part of the lock.
    target.isOneOfSeveral = target.isOneOfSeveral || tokens.size() > 1;
    QList<ForceReleaseTarget> targets(tokens.size(), target);
    const bool meansLatestHolders = m_aim == ReleaseAim::Whoever && !candidate.chosen;
    const OwnerFieldsByToken& owners = meansLatestHolders ? candidate.found.ownerFields : candidate.ownerFields;
    for (qsizetype i = 0; i < tokens.size(); ++i) {
        targets[i].expectedToken = tokens.at(i);
        targets[i].ownerFields = owners.value(tokens.at(i));
        targets[i].tokenParts = candidate.tokenParts;
        if (isGuarded(candidate)) {
            targets[i].guard = candidate.guards.value(tokens.at(i));
            targets[i].guard->watch = candidate.watch;
            targets[i].guard->condition = candidate.condition;
        }
    }
    return targets + otherKeyTargets(targets.constFirst(), otherKeysOf(candidate), tokens.constFirst());
}

QByteArrayList ReleasePlanner::otherKeysOf(const ReleaseCandidate& candidate) const
{
    if (QByteArrayList copies = copiesInOtherSlots(candidate, m_act, serverFacts(candidate)); !copies.isEmpty())
        return copies;
    const bool isIncluded
        = m_keyLimit > 0 && m_act.act == LockAct::Release && candidate.found.token == candidate.seen.token;
    return isIncluded ? candidate.found.together : QByteArrayList();
}

QList<ForceReleaseResult> ReleasePlanner::expectedOutcomes(const ReleaseCandidate& candidate) const
{
    const ReleaseForecast expected = forecast(candidate);
    QList<ForceReleaseResult> outcomes;
    for (const ForceReleaseTarget& target : targetsOf(candidate).mid(0, expected.isSent() ? -1 : 1)) {
        ForceReleaseResult result;
        result.target = target;
        result.outcome = expected.outcome;
        result.error = expected.error;
        result.token = describeHolder(candidate.found, target.expectedToken).token;
        if (expected.isSent())
            predictOutcome(result, candidate.found, m_act);
        outcomes.append(result);
    }
    return outcomes;
}

} // namespace lockscope
