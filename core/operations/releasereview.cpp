// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/releasereview.h"

#include "base/bytetext.h"
#include "families/familyregistry.h"
#include "families/lockholders.h"
#include "families/ownerhints.h"
#include "locks/verdict.h"
#include "operations/actanswer.h"
#include "operations/acttext.h"
#include "operations/inspectionrecord.h"
#include "operations/predictedrefusal.h"
#include "operations/quorumverdict.h"
#include "operations/restorable.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

constexpr auto oldestLook = std::chrono::seconds(2);

/// Carries tr() for the texts of this file that people read.
struct ReviewText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::ReleaseReview)
};

/// In a quorum group: what is left of a holder that too few masters name.
bool isOnSomeMaster(const LockInspection& found, const QByteArray& token)
{
    return std::any_of(found.nodes.begin(), found.nodes.end(), [&token](const NodeLook& node) {
        return node.exists && node.hasToken && (node.token == token || node.holders.contains(token));
    });
}

/// Two looks at a lock that names no holder: whether anything tells them apart.
bool isSameValue(const LockInspection& one, const LockInspection& other)
{
    return one.type == other.type && one.valueBytes == other.valueBytes && one.freePermits == other.freePermits;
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

QString clientsText(const ReleaseCandidate& candidate)
{
    QStringList names;
    for (const ClientSeen& client : candidate.impact->evidence.clients)
        names.append(QString::number(client.id) + QLatin1Char(' ') + displayText(client.address));
    return ReviewText::tr("more than one connection could belong to the holder, so you must select one: %1")
        .arg(names.join(QStringLiteral(", ")));
}

/// A key that is neither a string nor a known kind of lock has no holder to compare a token with.
std::optional<Error> unknownStructureError(const ReleaseCandidate& candidate)
{
    const LockInspection& found = candidate.found;
    if (candidate.family() != FamilyId::None || found.type.isEmpty() || found.type == "string")
        return std::nullopt;
    Error error = wrongTypeError(found.type);
    error.detail
        = ReviewText::tr("Lockscope does not recognize this %1 as a lock and cannot identify its holder. If it "
                         "is a lock, declare its layout in families.conf")
              .arg(displayText(found.type));
    return error;
}

/// Of one lock whose holders were released one by one.
ForceReleaseResult summedUp(const QList<ForceReleaseResult>& results)
{
    for (const ReleaseOutcome outcome : { ReleaseOutcome::OutcomeUnknown, ReleaseOutcome::Refused,
             ReleaseOutcome::NotSent, ReleaseOutcome::Released }) {
        const auto found = std::find_if(results.begin(), results.end(),
            [outcome](const ForceReleaseResult& result) { return result.outcome == outcome; });
        if (found != results.end())
            return *found;
    }
    return results.first();
}

bool isUnneeded(const LockInspection& found, const ReleaseAct& act)
{
    return found.ttlMs >= 0
        && (act.act == LockAct::AddTtl || (act.act == LockAct::Shorten && found.ttlMs <= act.ttlMs));
}

/// Refines the outcome of a lock that is sent for one of its targets.
void predictOutcome(ForceReleaseResult& result, const LockInspection& found, const ReleaseAct& act)
{
    const ForceReleaseTarget& target = result.target;
    if (!found.nodes.isEmpty()) {
        for (const NodeForecast& node : forecastNodes(found.nodes, target))
            result.nodes.append({ node.look.node, node.outcome, node.look.token, node.look.error });
        sumUpAct(result);
    } else if (target.isOneOfSeveral && !target.anyToken && !mayBeHeldWith(found, target.expectedToken)) {
        result.outcome = ReleaseOutcome::HolderChanged;
    } else if (isUnneeded(describeHolder(found, target.expectedToken), act)) {
        result.outcome = ReleaseOutcome::Unneeded;
    }
}

/// The results of a lock's targets, with what was added to its summary since.
QList<ForceReleaseResult> resultsOfHolders(const ReleaseCandidate& candidate)
{
    QList<ForceReleaseResult> results = candidate.holderResults;
    for (ForceReleaseResult& result : results) {
        if (candidate.result && result.target.expectedToken == candidate.result->target.expectedToken)
            result = *candidate.result;
    }
    return results;
}

/// Why it may be no lock; empty where it surely is one. A pattern that somebody gave selects keys and is no evidence.
QString doubtOf(const ReleaseCandidate& candidate)
{
    if (candidate.mark == KeyMark::None)
        return ReviewText::tr("the key is marked as not a lock");
    if (candidate.mark == KeyMark::Lock || verdictOf(candidate.seen) == Verdict::Lock)
        return {};
    if (const QString doubt = doubtText(candidate.seen); !doubt.isEmpty())
        return doubt;
    return !candidate.found.doubt.isEmpty() ? candidate.found.doubt
                                            : ReviewText::tr("neither the name nor the value suggests a lock; the key "
                                                             "is treated as a lock only because you specified it");
}

} // namespace

bool ReleaseCandidate::isStale(SteadyTime now) const
{
    const bool read = look != Look::Pending && look != Look::Failed;
    return !read || now - found.at > oldestLook;
}

bool offersHolderChoice(const ReleaseCandidate& candidate)
{
    const std::vector<LockHolder>& holders = candidate.found.holders;
    if (candidate.result || candidate.look == ReleaseCandidate::Look::Failed || holders.empty())
        return false;
    return holders.size() > 1 || (candidate.chosen && !candidate.chosen->contains(holders.front().token));
}

ReleaseReview::ReleaseReview(const QList<LockRecord>& locks, qsizetype maximum, bool severalDatabases)
{
    const QList<LockRecord> taken = locks.mid(0, maximum);
    const bool namesDatabase = severalDatabases
        || std::any_of(taken.begin(), taken.end(), [](const LockRecord& lock) { return lock.database != 0; });
    for (const LockRecord& lock : taken) {
        ReleaseCandidate candidate;
        candidate.seen = lock;
        candidate.namesDatabase = namesDatabase;
        m_candidates.append(candidate);
    }
}

ReleaseReview ReleaseReview::ofKey(const QByteArray& key, const std::optional<QByteArray>& token)
{
    LockRecord record;
    record.key = key;
    record.database = -1;
    record.token = token.value_or(QByteArray());
    record.hasToken = token.has_value();
    ReleaseReview review({ record });
    review.m_candidates.first().isNamed = true;
    return review;
}

bool ReleaseReview::allLooked() const
{
    return std::none_of(m_candidates.begin(), m_candidates.end(),
        [](const ReleaseCandidate& candidate) { return candidate.look == ReleaseCandidate::Look::Pending; });
}

bool ReleaseReview::finished() const
{
    return std::any_of(m_candidates.begin(), m_candidates.end(),
        [](const ReleaseCandidate& candidate) { return candidate.result.has_value(); });
}

void ReleaseReview::setExcluded(qsizetype index, bool excluded)
{
    m_candidates[index].excluded = excluded;
    // Nobody has said yes to what was left out.
    if (!excluded)
        m_accepted = {};
}

void ReleaseReview::setPending(qsizetype index) { m_candidates[index].look = ReleaseCandidate::Look::Pending; }

void ReleaseReview::setLook(qsizetype index, const Result<LockInspection>& inspection)
{
    using Look = ReleaseCandidate::Look;
    ReleaseCandidate& candidate = m_candidates[index];
    candidate.error.reset();
    if (!inspection) {
        candidate.look = Look::Failed;
        candidate.error = inspection.error();
        return;
    }
    const LockInspection before = std::exchange(candidate.found, *inspection);
    LockInspection& found = candidate.found;
    // Only the first look searches for the other keys of the lock; they are those of this token.
    if (found.together.isEmpty() && found.hasToken && before.hasToken && found.token == before.token)
        found.together = before.together;
    if (!found.exists) {
        candidate.look = Look::Gone;
        return;
    }
    if (candidate.isNamed)
        showFirst(candidate);
    judgeLook(candidate, before);
}

void ReleaseReview::judgeLook(ReleaseCandidate& candidate, const LockInspection& before) const
{
    const LockInspection& found = candidate.found;
    const QByteArrayList meant = candidate.chosen || m_aim == ReleaseAim::AllShown
        ? meantTokens(candidate)
        : QByteArrayList { candidate.seen.token };
    const auto held = std::find_if(
        meant.begin(), meant.end(), [&found](const QByteArray& token) { return mayBeHeldWith(found, token); });
    const bool isSame = candidate.seen.hasToken ? found.hasToken && (meant.isEmpty() || held != meant.end())
                                                : !found.hasToken && (!before.exists || isSameValue(before, found));
    candidate.look = isSame ? ReleaseCandidate::Look::Same : ReleaseCandidate::Look::HolderChanged;
    // What was known beside the lock was known of its holder.
    const QByteArray holder = held != meant.end() ? *held : found.token;
    if (candidate.impact && (isSame || found.hasToken) && mayBeHeldWith(candidate.impact->seen, holder))
        candidate.impact->seen = describeHolder(found, holder);
    else
        candidate.impact.reset();
}

/// The impact was read for the lock's first holder, and must describe the selected ones.
void ReleaseReview::focusImpact(ReleaseCandidate& candidate)
{
    if (!candidate.impact)
        return;
    const QByteArrayList meant = meantTokens(candidate);
    candidate.impact->seen = describeHolder(candidate.found, meant.value(0, candidate.found.token));
    if (!candidate.impact->clientList.isEmpty())
        candidate.impact->evidence = evidenceForHolders(*candidate.impact, meant);
    // No other connection takes the place of the one that was chosen.
    const QList<ClientSeen>& clients = candidate.impact->evidence.clients;
    const auto chosen = std::find_if(
        clients.begin(), clients.end(), [this](const ClientSeen& client) { return client.id == m_act.client.id; });
    m_act.client = chosen == clients.end() ? ClientSeen() : *chosen;
}

QByteArrayList ReleaseReview::meantTokens(const ReleaseCandidate& candidate) const
{
    if (candidate.chosen)
        return *candidate.chosen;
    if (m_aim == ReleaseAim::AllShown)
        return shownTokens(candidate);
    if (m_aim == ReleaseAim::Shown)
        return { candidate.seen.token };
    return needsNamedHolders(candidate.found) ? holderTokens(candidate.found.holders) : QByteArrayList();
}

qsizetype ReleaseReview::keptHoldersAt(qsizetype index) const
{
    const LockInspection& found = at(index).found;
    const QByteArrayList meant = holdersAt(index);
    const auto count = qsizetype(std::max<quint64>(found.holderCount, found.holders.size()));
    if (count < 2)
        return 0;
    return count - std::count_if(meant.begin(), meant.end(), [&found](const QByteArray& token) {
        return mayBeHeldWith(found, token);
    });
}

const ReleaseImpact* ReleaseReview::serverFacts(const ReleaseCandidate& candidate) const
{
    if (candidate.impact)
        return &*candidate.impact;
    const auto facts = m_serverFacts.constFind(int(candidate.family()));
    return facts == m_serverFacts.cend() ? nullptr : &*facts;
}

/// Nobody was shown anything yet: what is there now is what the decision is about.
void ReleaseReview::showFirst(ReleaseCandidate& candidate)
{
    const LockRecord wanted = std::exchange(candidate.seen, recordOf(candidate.found));
    candidate.isNamed = false;
    candidate.seen.database = wanted.database;
    if (!wanted.hasToken)
        return;
    candidate.isTokenGiven = true;
    candidate.seen.hasToken = true;
    candidate.seen.token = wanted.token;
}

void ReleaseReview::setImpact(qsizetype index, const Result<ReleaseImpact>& impact)
{
    if (!impact)
        return setLook(index, tl::unexpected(impact.error()));
    setLook(index, impact->seen);
    m_candidates[index].impact = *impact;
    focusImpact(m_candidates[index]);
}

void ReleaseReview::setServerFacts(FamilyId family, ReleaseImpact impact)
{
    // Permissions for keys and channels differ from lock to lock.
    for (QStringList& rights : impact.missingRights)
        rights.removeIf([](const QString& right) { return !right.startsWith(QLatin1Char('+')); });
    m_serverFacts.insert(int(family), impact);
}

void ReleaseReview::adopt(qsizetype index)
{
    ReleaseCandidate& candidate = m_candidates[index];
    if (candidate.look != ReleaseCandidate::Look::HolderChanged)
        return;
    LockRecord fresh = recordOf(candidate.found);
    fresh.id = candidate.seen.id;
    fresh.database = candidate.seen.database;
    candidate.seen = fresh;
    candidate.adopted = true;
    // Of several new holders, none is a target until the operator selects it.
    candidate.chosen = candidate.found.holders.size() > 1 ? std::optional(QByteArrayList()) : std::nullopt;
    candidate.impact.reset();
    candidate.look = ReleaseCandidate::Look::Same;
    m_accepted = {};
}

void ReleaseReview::choose(qsizetype index, const QByteArrayList& tokens)
{
    using Look = ReleaseCandidate::Look;
    ReleaseCandidate& candidate = m_candidates[index];
    candidate.chosen = tokens;
    LockRecord& seen = candidate.seen;
    if (!tokens.isEmpty() && tokens.first() != seen.token) {
        seen.token = tokens.first();
        seen.extras.set(&LockExtras::owner, ownerText(FamilyRegistry::instance().ownerHints(seen.family, seen.token)));
    }
    if (candidate.look != Look::Same && candidate.look != Look::HolderChanged)
        return;
    judgeLook(candidate, candidate.found);
    focusImpact(candidate);
}

void ReleaseReview::expect(qsizetype index, const QByteArray& token)
{
    ReleaseCandidate& candidate = m_candidates[index];
    if (!candidate.found.exists)
        return;
    candidate.seen.token = token;
    candidate.seen.hasToken = true;
    candidate.isTokenGiven = true;
    const std::optional<ReleaseImpact> impact = candidate.impact;
    setLook(index, LockInspection(candidate.found));
    candidate.impact = impact;
    focusImpact(candidate);
}

void ReleaseReview::setAct(const ReleaseAct& act)
{
    m_act = act;
    // Only a release may end whoever holds it; anything else means the holder that was shown.
    if (act.act != LockAct::Release)
        m_aim = ReleaseAim::Shown;
}

std::optional<Error> ReleaseReview::obstacleFor(const ReleaseCandidate& candidate, LockAct act) const
{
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
        return makeError(ErrorKind::Usage, ReviewText::tr("This action applies to one holder. Select only one."));
    if (act == LockAct::HandBack && m_act.newToken.isEmpty()) {
        const auto taken = m_taken.constFind({ candidate.seen.database, candidate.seen.key });
        if (taken == m_taken.cend() || taken->operatorToken != candidate.seen.token)
            return makeError(ErrorKind::Usage, ReviewText::tr("This lock was not taken over from this window."));
    }
    if (act == LockAct::KillConnection && (!candidate.impact || candidate.impact->evidence.clients.isEmpty()))
        return makeError(ErrorKind::Usage, ReviewText::tr("The holder's connection cannot be identified."));
    return {};
}

QString ReleaseReview::obstacle(LockAct act) const
{
    if (act == LockAct::KillConnection && count() > 1)
        return ReviewText::tr("Select a single lock.");
    QString first;
    for (const ReleaseCandidate& candidate : m_candidates) {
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

ReleaseForecast ReleaseReview::forecast(const ReleaseCandidate& candidate) const
{
    using Look = ReleaseCandidate::Look;
    if (candidate.look == Look::Failed)
        return { ReleaseOutcome::Refused, candidate.error };
    if (candidate.look == Look::Gone)
        return { ReleaseOutcome::AlreadyGone };
    if (candidate.look == Look::Pending || candidate.excluded)
        return { ReleaseOutcome::NotSent };
    if (std::optional<Error> obstacle = obstacleFor(candidate, m_act.act))
        return { ReleaseOutcome::Refused, std::move(obstacle) };
    if (std::optional<Error> unknown = unknownStructureError(candidate))
        return { ReleaseOutcome::Refused, std::move(unknown) };
    if (candidate.chosen && candidate.chosen->isEmpty())
        return { ReleaseOutcome::Refused, makeError(ErrorKind::Usage, ReviewText::tr("No holder is selected.")) };
    if (lacksConnection())
        return { ReleaseOutcome::Refused, makeError(ErrorKind::Usage, clientsText(candidate)) };
    const bool isLeftover = candidate.isTokenGiven && isOnSomeMaster(candidate.found, candidate.seen.token);
    if (candidate.look == Look::HolderChanged && (!anyToken() || candidate.chosen) && !isLeftover)
        return { ReleaseOutcome::HolderChanged };
    if (!candidate.seen.hasToken && m_aim == ReleaseAim::Shown)
        return { ReleaseOutcome::Refused,
            makeError(ErrorKind::Usage,
                ReviewText::tr("the lock has no token, so it can only be released without a token check")) };
    if (std::optional<Error> refusal
        = predictedRefusal(commonTarget(candidate), candidate.found, serverFacts(candidate)))
        return { ReleaseOutcome::Refused, std::move(refusal) };
    // The key contains only holders that have expired.
    if (!candidate.found.held && candidate.found.type != "string")
        return { ReleaseOutcome::AlreadyGone };
    if (isUnneeded(candidate.found, m_act))
        return { ReleaseOutcome::Unneeded };
    return { m_act.act == LockAct::Release ? ReleaseOutcome::Released : ReleaseOutcome::Done };
}

QString ReleaseReview::cautionAt(qsizetype index, ReleaseCaution caution) const
{
    const ReleaseCandidate& candidate = m_candidates.at(index);
    if (!forecast(candidate).isSent())
        return {};
    if (caution == ReleaseCaution::MayBeNoLock)
        return doubtOf(candidate);
    if (m_act.act != LockAct::Release)
        return {};
    const std::optional<OldValueState> value = candidate.impact ? candidate.impact->oldValue : std::nullopt;
    return restoreObstacle(commonTarget(candidate), value.value_or(OldValueState::Kept));
}

QStringList ReleaseReview::cautions(ReleaseCaution caution) const
{
    QStringList reasons;
    for (qsizetype i = 0; i < count(); ++i) {
        const QString why = cautionAt(i, caution);
        if (!why.isEmpty() && !reasons.contains(why))
            reasons.append(why);
    }
    return reasons;
}

bool ReleaseReview::lacksYes() const
{
    return std::any_of(releaseCautions.begin(), releaseCautions.end(),
        [this](ReleaseCaution caution) { return !isAccepted(caution) && !cautions(caution).isEmpty(); });
}

ForceReleaseTarget ReleaseReview::commonTarget(const ReleaseCandidate& candidate) const
{
    ForceReleaseTarget target { candidate.seen.key, candidate.family(), candidate.seen.token };
    target.act = m_act.act;
    target.ttlMs = m_act.ttlMs;
    target.partly = m_act.partly;
    target.together = candidate.found.together;
    target.place.database = candidate.seen.database;
    target.isOneOfSeveral = candidate.found.holders.size() > 1;
    // In a quorum, only one master was asked. The others decide when the script arrives.
    const ReleaseImpact* facts = serverFacts(candidate);
    target.withoutScript = facts && facts->scriptsDisabled && candidate.found.nodes.isEmpty();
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

QList<ForceReleaseTarget> ReleaseReview::targetsOf(const ReleaseCandidate& candidate) const
{
    ForceReleaseTarget target = commonTarget(candidate);
    QByteArrayList tokens = meantTokens(candidate);
    if (tokens.isEmpty()) {
        // What names nobody cannot be compared: the look right before the act has to do.
        target.anyToken = !candidate.chosen;
        target.expectedToken.clear();
        return { target };
    }
    // Releasing a writer also removes its own read holds, so the writer goes last.
    if (candidate.found.mode == LockMode::Write && tokens.size() > 1 && tokens.removeOne(candidate.found.token))
        tokens.append(candidate.found.token);
    // One compared release for each holder: a holder that arrives in between keeps its part of the lock.
    target.isOneOfSeveral = target.isOneOfSeveral || tokens.size() > 1;
    QList<ForceReleaseTarget> targets(tokens.size(), target);
    for (qsizetype i = 0; i < tokens.size(); ++i)
        targets[i].expectedToken = tokens.at(i);
    return targets;
}

QList<ForceReleaseTarget> ReleaseReview::targets() const
{
    QList<ForceReleaseTarget> targets;
    for (const ReleaseCandidate& candidate : m_candidates) {
        if (forecast(candidate).isSent())
            targets += targetsOf(candidate);
    }
    return targets;
}

qsizetype ReleaseReview::targetCount() const
{
    return std::count_if(m_candidates.begin(), m_candidates.end(),
        [this](const ReleaseCandidate& candidate) { return forecast(candidate).isSent(); });
}

QList<qsizetype> ReleaseReview::releasedIndexes() const
{
    QList<qsizetype> indexes;
    for (qsizetype i = 0; i < count(); ++i) {
        if (at(i).result && at(i).result->outcome == ReleaseOutcome::Released)
            indexes.append(i);
    }
    return indexes;
}

void ReleaseReview::setNext(const QList<NextHolder>& next)
{
    const QList<qsizetype> indexes = releasedIndexes();
    for (qsizetype i = 0; i < std::min(indexes.size(), next.size()); ++i)
        m_candidates[indexes.at(i)].result->next = next.at(i);
}

QList<ForceReleaseResult> ReleaseReview::results() const
{
    QList<ForceReleaseResult> results;
    for (const ReleaseCandidate& candidate : m_candidates)
        results += resultsOfHolders(candidate);
    return results;
}

/// Whether an earlier target is another key of the same lock, and deletes this one too.
bool ReleaseReview::isReleasedEarlier(qsizetype index) const
{
    const ReleaseCandidate& later = at(index);
    if (m_act.act != LockAct::Release || later.found.together.isEmpty())
        return false;
    return std::any_of(m_candidates.begin(), m_candidates.begin() + index, [&](const ReleaseCandidate& earlier) {
        return earlier.seen.database == later.seen.database && earlier.found.together.contains(later.seen.key)
            && forecast(earlier).isSent();
    });
}

QList<ForceReleaseResult> ReleaseReview::expectedOutcomesAt(qsizetype index) const
{
    const ReleaseCandidate& candidate = at(index);
    const ReleaseForecast expected = forecast(candidate);
    QList<ForceReleaseResult> outcomes;
    for (const ForceReleaseTarget& target : targetsOf(candidate).mid(0, expected.isSent() ? -1 : 1)) {
        ForceReleaseResult result;
        result.target = target;
        result.outcome = expected.outcome;
        result.error = expected.error;
        result.token = describeHolder(candidate.found, target.expectedToken).token;
        if (expected.isSent() && isReleasedEarlier(index))
            result.outcome = ReleaseOutcome::AlreadyGone;
        else if (expected.isSent())
            predictOutcome(result, candidate.found, m_act);
        outcomes.append(result);
    }
    return outcomes;
}

QList<ForceReleaseResult> ReleaseReview::expectedOutcomes() const
{
    QList<ForceReleaseResult> outcomes;
    for (qsizetype i = 0; i < count(); ++i)
        outcomes += expectedOutcomesAt(i);
    return outcomes;
}

QList<ForceReleaseResult> ReleaseReview::outcomes() const
{
    QList<ForceReleaseResult> outcomes;
    for (qsizetype i = 0; i < count(); ++i) {
        const bool isUnsent = !at(i).result && forecast(i).isSent();
        for (ForceReleaseResult result : at(i).result ? resultsOfHolders(at(i)) : expectedOutcomesAt(i)) {
            if (isUnsent) {
                result.outcome = ReleaseOutcome::NotSent;
                result.nodes.clear();
            }
            outcomes.append(result);
        }
    }
    return outcomes;
}

void ReleaseReview::setResults(const QList<ForceReleaseResult>& results)
{
    qsizetype next = 0;
    for (ReleaseCandidate& candidate : m_candidates) {
        if (!forecast(candidate).isSent())
            continue;
        const qsizetype targets = targetsOf(candidate).size();
        if (next + targets > results.size())
            return;
        candidate.holderResults = results.mid(next, targets);
        candidate.result = summedUp(candidate.holderResults);
        next += targets;
    }
}

void ReleaseReview::replaceResults(const QList<ForceReleaseResult>& results)
{
    for (const ForceReleaseResult& result : results) {
        for (ReleaseCandidate& candidate : m_candidates) {
            if (!candidate.isMeantBy(result.target.key, result.target.place))
                continue;
            candidate.result = result;
            candidate.holderResults = { result };
        }
    }
}

QList<ForceReleaseTarget> ReleaseReview::handBackTargets() const
{
    QList<ForceReleaseTarget> targets;
    for (const ForceReleaseResult& result : results()) {
        if (result.target.act != LockAct::TakeOver || result.outcome != ReleaseOutcome::Done)
            continue;
        ForceReleaseTarget target = result.target;
        target.act = LockAct::HandBack;
        target.expectedToken = result.target.newToken;
        target.newToken = result.token;
        target.ttlMs = result.oldTtlMs;
        targets.append(target);
    }
    return targets;
}

void ReleaseReview::setAfterwards(qsizetype index, const LockInspection& seen)
{
    if (m_candidates.at(index).result)
        m_candidates[index].result->afterwards = seen;
}

void ReleaseReview::beginAnew()
{
    for (ReleaseCandidate& candidate : m_candidates) {
        candidate.result.reset();
        candidate.holderResults.clear();
        candidate.impact.reset();
        candidate.look = ReleaseCandidate::Look::Pending;
    }
    m_accepted = {};
}

void ReleaseReview::setFailure(const Error& error)
{
    for (ReleaseCandidate& candidate : m_candidates) {
        if (!forecast(candidate).isSent())
            continue;
        ForceReleaseResult result;
        result.outcome = ReleaseOutcome::Refused;
        result.error = error;
        candidate.holderResults.clear();
        for (const ForceReleaseTarget& target : targetsOf(candidate)) {
            result.target = target;
            candidate.holderResults.append(result);
        }
        candidate.result = candidate.holderResults.constFirst();
    }
}

bool ReleaseReview::isReady(const QString& reason) const
{
    return allLooked() && !reason.trimmed().isEmpty() && targetCount() > 0 && !lacksYes();
}

} // namespace lockscope
