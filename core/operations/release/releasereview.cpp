// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/releasereview.h"

#include "assessment/holdidentity.h"
#include "families/familyregistry.h"
#include "families/model/lockholders.h"
#include "families/model/ownerfield.h"
#include "families/model/ownerhints.h"
#include "families/publictoken.h"
#include "operations/inspect/inspectionrecord.h"
#include "operations/inspect/writetracker.h"
#include "operations/model/actanswer.h"
#include "operations/release/acttext.h"
#include "operations/release/firstguard.h"
#include "operations/release/guardedhold.h"
#include "operations/release/holdcondition.h"
#include "operations/release/memberplan.h"

#include <QSet>

#include <algorithm>

namespace lockscope {

namespace {

/// Two looks at a lock that names no holder: whether anything tells them apart.
bool isSameValue(const LockInspection& one, const LockInspection& other)
{
    return one.type == other.type && one.valueBytes == other.valueBytes && one.freePermits == other.freePermits;
}

/// A holder that writes the same token for each hold may return with it, and only this guard tells the holds apart.
void guardEndedHold(ReleaseCandidate& candidate, bool isPreviewed)
{
    const LockRecord& seen = candidate.seen;
    const bool isSoleHolder = seen.hasToken && !candidate.isNamed && listedHolders(seen).size() < 2;
    const bool canReturn = isPreviewed || !candidate.tokenParts.isEmpty()
        || candidate.tokenCheck.canRepeat(seen.token, seen.type, candidate.family());
    if (isSoleHolder && canReturn) {
        HoldGuard& guard = candidate.guards[seen.token];
        guard.isWritten = guard.isWritten && guard.isBroken;
        guard.isBroken = true;
    }
}

/// The deadline in a value is recognized only until it passes, so the first read that finds one defines the parts.
void keepTokenParts(ReleaseCandidate& candidate)
{
    const LockInspection& found = candidate.found;
    if (candidate.tokenParts.isEmpty() && found.type == "string" && isHeldWith(found, candidate.seen.token))
        candidate.tokenParts = holdPartsOf(found.token, found.atMs);
}

/// Whether a key without a TTL has to be watched even if no preview is shown.
bool needsWatchWithoutTtl(const ReleaseCandidate& candidate)
{
    const LockRecord& lock = candidate.seen;
    const bool isStrict = candidate.condition || candidate.expectedDeadline || candidate.hasSharedToken();
    if (!isStrict || lock.hasDeadline() || (hasOwnToken(lock) && !needsContinuity(candidate)))
        return false;

    // Other holders and application data also write to a structure, so a write to it is weaker evidence.
    const bool storesTimes
        = std::ranges::any_of(listedHolders(lock), [](const LockHolder& one) { return one.storedMs > 0; });
    return lock.type == KeyType::String || (needsContinuity(candidate) && !storesTimes);
}

bool hasWatchTicket(const ReleaseCandidate& candidate) { return candidate.watch != nullptr; }

/// The newest read, for the preview of this holder. Whether its key can be watched matters only if it has a guard.
LockInspection shownHolderOf(const ReleaseCandidate& candidate, const QByteArray& token)
{
    LockInspection shown = describeHolder(candidate.found, token);
    if (!candidate.guards.contains(token))
        shown.writes = {};
    return shown;
}

/// The first read of a selected holder defines the hold. Later reads are compared with it.
void keepFirstOwners(ReleaseCandidate& candidate, const QByteArrayList& tokens)
{
    for (const QByteArray& token : tokens) {
        const auto fields = candidate.found.ownerFields.constFind(token);
        if (fields != candidate.found.ownerFields.cend() && !candidate.ownerFields.contains(token))
            candidate.ownerFields.insert(token, *fields);
    }
}

/// Equal for the holds of one process, and for holds with one token.
QByteArray holderOfGuard(const ReleaseCandidate& candidate, const QByteArray& token)
{
    const QByteArray process = processKeyOf(candidate.family(), token);
    return process.isEmpty() ? token : process;
}

/// A holder renews its locks at different times, and one confirmation must suffice for all of them.
void acceptWritesOf(const QSet<QByteArray>& holders, QList<ReleaseCandidate>& candidates)
{
    for (ReleaseCandidate& candidate : candidates) {
        for (auto guard = candidate.guards.begin(); guard != candidate.guards.end(); ++guard) {
            const bool isAsked = !candidate.excluded && guard->onWrite == HoldGuard::OnWrite::Ask;
            if (isAsked && holders.contains(holderOfGuard(candidate, guard.key())))
                guard->onWrite = HoldGuard::OnWrite::Accept;
        }
    }
}

/// Returns the keys of the locks whose writes were not accepted before.
QSet<QByteArray> acceptWritesToSelection(QList<ReleaseCandidate>& candidates)
{
    QSet<QByteArray> keys;
    for (ReleaseCandidate& candidate : candidates) {
        for (HoldGuard& guard : candidate.guards) {
            if (candidate.excluded || guard.onWrite != HoldGuard::OnWrite::Ask)
                continue;
            guard.onWrite = HoldGuard::OnWrite::Accept;
            keys += candidate.seen.key;
        }
    }
    return keys;
}

/// The holders of the lock's unconfirmed writes. Every holder writes a shared token, so that stands for one lock only.
QSet<QByteArray> unconfirmedWritersOf(const ReleaseCandidate& candidate)
{
    QSet<QByteArray> writers;
    for (auto guard = candidate.guards.cbegin(); guard != candidate.guards.cend(); ++guard) {
        if (guard->needsConfirmation())
            writers += candidate.hasSharedToken() ? candidate.seen.key : holderOfGuard(candidate, guard.key());
    }
    return writers;
}

/// The guard of a hold whose writes so far no longer count.
HoldGuard withoutPastWrites(HoldGuard guard)
{
    guard.isWritten = false;
    guard.writtenAt = unknownTime;
    return guard;
}

/// Whether the newest read, which the guards have not seen yet, shows a further write of a written hold.
bool isWrittenOnceMore(const ReleaseCandidate& candidate)
{
    for (auto guard = candidate.guards.cbegin(); guard != candidate.guards.cend(); ++guard) {
        if (guard->needsConfirmation()
            && guardAfterRead(withoutPastWrites(*guard), candidate.found, guard.key()).isWritten)
            return true;
    }
    return false;
}

/// Carries what the last check before an action has found over to another attempt.
void noteOutcome(HoldGuard& guard, const ForceReleaseResult& result)
{
    const bool hasChanged = result.outcome == ReleaseOutcome::HolderChanged;
    if (!hasChanged && result.outcome != ReleaseOutcome::AlreadyGone)
        return;

    guard.isWritten = hasChanged && result.error && result.token == result.target.expectedToken;
    guard.isBroken = guard.isBroken || !guard.isWritten || guard.onWrite != HoldGuard::OnWrite::Ask;
}

} // namespace

ReleaseReview::ReleaseReview(const QList<LockRecord>& locks, qsizetype maximum, bool severalDatabases)
{
    const QList<LockRecord> taken = locks.mid(0, maximum);
    const bool namesDatabase = severalDatabases
        || std::any_of(taken.begin(), taken.end(), [](const LockRecord& lock) { return lock.database != 0; });
    m_candidates.reserve(taken.size());
    for (const LockRecord& lock : taken) {
        ReleaseCandidate& candidate = m_candidates.emplace_back();
        candidate.seen = lock;
        candidate.namesDatabase = namesDatabase;
    }
}

ReleaseReview ReleaseReview::ofKeys(const QList<NamedHold>& holds)
{
    ReleaseReview review(QList<LockRecord> {});
    for (const NamedHold& hold : holds) {
        ReleaseCandidate candidate;
        candidate.seen.key = hold.key;
        candidate.seen.database = -1;
        candidate.seen.token = hold.token.value_or(QByteArray());
        candidate.seen.hasToken = hold.token.has_value();
        candidate.expectedDeadline = hold.deadline;
        candidate.isNamed = true;
        review.m_candidates.append(candidate);
    }
    return review;
}

bool ReleaseReview::needsRead(qsizetype index) const
{
    // A listing has neither the values of hash fields nor the operator's marks.
    const LockFamily& family = actingFamily(FamilyRegistry::instance(), at(index).family());
    return m_planner.isGuarded(at(index)) || family.hasOwnerFields() || family.isPlainCollection();
}

/// No value if the writes to the key do not matter.
std::optional<WatchUse> ReleaseReview::neededWatch(const ReleaseCandidate& candidate) const
{
    const bool isAlone = count() == 1;
    const WatchUse fallback = isAlone ? WatchUse::Untracked : WatchUse::UntrackedFew;
    if (candidate.result)
        return {};
    // Only the first read shows whether the lock has a TTL, and the preview gives the age from that read.
    if (candidate.isNamed)
        return m_planner.isPreviewed() ? std::optional(fallback) : std::nullopt;
    if (!m_planner.isGuarded(candidate))
        return {};

    if (needsWatchWithoutTtl(candidate))
        return isAlone ? WatchUse::Always : WatchUse::Untracked;
    if (m_planner.mayRepeatInPreview(candidate))
        return isAlone && !candidate.seen.hasDeadline() ? WatchUse::Always : fallback;
    return needsContinuity(candidate) ? std::optional(WatchUse::Never) : std::nullopt;
}

bool ReleaseReview::lacksWatch(qsizetype index) const
{
    const ReleaseCandidate& candidate = at(index);
    const std::optional<WatchUse> needed = neededWatch(candidate);
    return needed && (!candidate.watch || candidate.watchUse < *needed);
}

InspectRequest ReleaseReview::nextRequest(qsizetype index)
{
    ReleaseCandidate& candidate = m_candidates[index];
    const std::optional<WatchUse> needed = neededWatch(candidate);
    const bool isFirstWatch = needed && !candidate.watch && std::ranges::none_of(m_candidates, hasWatchTicket);
    if (needed && !candidate.watch)
        candidate.watch = std::make_shared<const char>();
    candidate.watchUse = std::max(candidate.watchUse, needed.value_or(WatchUse::Never));

    // Without a preview, WATCH alone serves a single lock.
    const bool needsTracking = needed && (m_planner.isPreviewed() || needed != WatchUse::Always);
    // The tracking that began before the scan narrows to the selected keys.
    const bool followsScan = isFirstWatch && m_tracking && m_tracking->precedesScan;
    if (followsScan || (needsTracking && !m_tracking)) {
        QByteArrayList keys;
        for (const ReleaseCandidate& one : std::as_const(m_candidates))
            keys.append(one.seen.key);
        m_tracking
            = std::make_shared<const TrackingScope>(TrackingScope { trackingPrefixesOf(std::move(keys)), followsScan });
    }

    return { candidate.seen.key, { candidate.seen.database, {} }, candidate.result ? nullptr : candidate.watch,
        m_planner.includesOtherKeys(), candidate.seen.hasToken ? m_planner.meantTokens(candidate) : QByteArrayList(),
        m_tracking, candidate.watchUse };
}

bool ReleaseReview::needsFollowing(qsizetype index) const
{
    const ReleaseCandidate& candidate = at(index);
    const bool canReturn = m_planner.mayRepeatInPreview(candidate) || !candidate.tokenParts.isEmpty();
    return canReturn && (forecast(index).isSent() || unconfirmedWriteAt(index));
}

QList<qsizetype> ReleaseReview::unconfirmedWrites() const
{
    QList<qsizetype> indexes;
    for (qsizetype i = 0; i < count(); ++i) {
        if (unconfirmedWriteAt(i))
            indexes.append(i);
    }
    return indexes;
}

void ReleaseReview::answerWrites(const QList<qsizetype>& indexes, bool isConfirmed)
{
    QSet<QByteArray> confirmedHolders;
    for (const qsizetype index : indexes) {
        ReleaseCandidate& candidate = m_candidates[index];
        for (auto guard = candidate.guards.begin(); guard != candidate.guards.end(); ++guard) {
            if (!guard->needsConfirmation())
                continue;
            guard->onWrite = isConfirmed ? HoldGuard::OnWrite::Accept : HoldGuard::OnWrite::Refuse;
            guard->isBroken = !isConfirmed;
            // Every holder writes a shared token, so that confirms no other lock.
            if (isConfirmed && !candidate.hasSharedToken())
                confirmedHolders += holderOfGuard(candidate, guard.key());
        }
        if (!isConfirmed && candidate.look == ReleaseCandidate::Look::Same)
            judgeLook(candidate, candidate.found);
    }

    if (!confirmedHolders.isEmpty())
        acceptWritesOf(confirmedHolders, m_candidates);
}

bool ReleaseReview::keepsBeingWritten(qsizetype index) const
{
    const ReleaseCandidate& candidate = at(index);
    return m_rewritten.contains(index) || candidate.found.writes.state == KeyWrites::State::Lost
        || !m_acknowledgedWriters.isEmpty();
}

void ReleaseReview::acknowledgeWrites(const QList<qsizetype>& indexes)
{
    QList<qsizetype> lasting;
    QSet<QByteArray> writers;
    for (const qsizetype index : indexes) {
        if (keepsBeingWritten(index))
            lasting += index;
        writers += unconfirmedWritersOf(at(index));
    }
    answerWrites(lasting, true);
    // Many holders that renew in turn would need a question each, so the second further question covers them all.
    const bool isLastQuestion = !lasting.isEmpty() && !m_acknowledgedWriters.isEmpty();
    if (isLastQuestion)
        writers += acceptWritesToSelection(m_candidates);
    m_acknowledgedWriters += writers;

    for (const qsizetype index : indexes) {
        for (HoldGuard& guard : m_candidates[index].guards) {
            if (guard.needsConfirmation())
                guard = withoutPastWrites(guard);
        }
    }
}

void ReleaseReview::withdrawWriteConfirmations()
{
    for (ReleaseCandidate& candidate : m_candidates) {
        for (auto guard = candidate.guards.begin(); guard != candidate.guards.end(); ++guard) {
            if (guard->onWrite == HoldGuard::OnWrite::Accept)
                guard->onWrite = HoldGuard::OnWrite::Ask;

            // The writes that acknowledgeWrites() has set aside count again.
            const bool wasAcknowledged = m_acknowledgedWriters.contains(candidate.seen.key)
                || m_acknowledgedWriters.contains(holderOfGuard(candidate, guard.key()));
            const bool mayBeWritten
                = guard->writes > 0 || guard->furtherWrites > 0 || !candidate.found.writes.isKnown();
            if (wasAcknowledged && mayBeWritten && guard->onWrite == HoldGuard::OnWrite::Ask && !guard->isBroken)
                guard->isWritten = true;
        }
    }
    m_acknowledgedWriters.clear();
}

ReleaseReview ReleaseReview::withWritesConfirmed() const
{
    ReleaseReview confirmed = *this;
    confirmed.answerWrites(unconfirmedWrites(), true);
    return confirmed;
}

/// Once a read has shown that a hold ended, the same token belongs to another hold.
void ReleaseReview::updateGuards(ReleaseCandidate& candidate) const
{
    const bool isPreviewedLeftover
        = m_planner.isPreviewed() && candidate.isTokenGiven && isOnSomeMaster(candidate.found, candidate.seen.token);
    if (!mayBeHeldWith(candidate.found, candidate.seen.token) && !isPreviewedLeftover)
        guardEndedHold(candidate, m_planner.isPreviewed());
    if (!m_planner.isGuarded(candidate))
        return;

    for (const QByteArray& token : m_planner.meantTokens(candidate)) {
        if (!candidate.guards.contains(token))
            candidate.guards.insert(token, firstGuardOf(candidate, token, m_planner.isPreviewed()));
    }
    for (auto guard = candidate.guards.begin(); guard != candidate.guards.end(); ++guard) {
        *guard = guardAfterRead(*guard, candidate.found, guard.key());
        // The next read may rely on the count of writes only if that count covers this read.
        guard->watch = candidate.found.writes.isKnown() ? candidate.watch : nullptr;
    }
}

void ReleaseReview::noteEnded(qsizetype index) { guardEndedHold(m_candidates[index], m_planner.isPreviewed()); }

bool ReleaseReview::allLooked() const
{
    return !std::ranges::contains(m_candidates, ReleaseCandidate::Look::Pending, &ReleaseCandidate::look);
}

bool ReleaseReview::finished() const
{
    return std::any_of(m_candidates.begin(), m_candidates.end(),
        [](const ReleaseCandidate& candidate) { return candidate.result.has_value(); });
}

void ReleaseReview::setExcluded(qsizetype index, bool excluded)
{
    m_candidates[index].excluded = excluded;
    m_candidates[index].isExclusionChosen = true;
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
    candidate.watchedReads += found.writes.state == KeyWrites::State::Unasked ? 0 : 1;
    // Only the first look searches for the other keys of the lock; they are those of this token.
    if (found.together.isEmpty() && found.hasToken && before.hasToken && found.token == before.token)
        found.together = before.together;
    if (!found.exists) {
        updateGuards(candidate);
        candidate.look = Look::Gone;
        return;
    }
    // What a later read finds has not been previewed.
    const bool isFirstRead = before.type.isEmpty();
    if (isFirstRead && beginsWithMembers(candidate))
        previewMembers(candidate);
    if (candidate.isNamed)
        showFirst(candidate);
    if (found.isMarkedCollection && !candidate.members && !candidate.isTokenGiven && !candidate.isPicked)
        candidate.chosen = QByteArrayList();
    if (isWrittenOnceMore(candidate))
        m_rewritten += index;
    judgeLook(candidate, before);
    m_holders.update(m_candidates, index);
}

bool ReleaseReview::beginsWithMembers(const ReleaseCandidate& candidate) const
{
    const LockRecord& seen = candidate.seen;
    const LockInspection& found = candidate.found;
    if (!m_givenMembers || count() != 1 || !hasReleasableMembers(found) || found.key != seen.key)
        return false;

    const bool isBoundToHold = candidate.condition || candidate.expectedDeadline;
    const bool wasString = !candidate.isNamed && seen.type == KeyType::String && seen.hasToken && !isWithoutHold(seen);
    // A script that names one holder of a busy set has seen no preview, and must not fail because of the others.
    const bool namesOneHolder = found.isMarkedCollection && m_planner.isUnattended() && m_givenMembers == 1;
    return !isBoundToHold && !wasString && !namesOneHolder;
}

/// Without a preview, "any token" can only mean the sole member.
void ReleaseReview::previewMembers(ReleaseCandidate& candidate) const
{
    LockRecord shown = recordOf(candidate.found);
    shown.id = candidate.seen.id;
    shown.database = candidate.seen.database;
    candidate.seen = shown;
    candidate.isNamed = false;
    candidate.members = candidate.found.members;

    const bool meansAll
        = aim() == ReleaseAim::AllShown || (aim() == ReleaseAim::Whoever && candidate.members->size == 1);
    candidate.chosen = meansAll ? candidate.members->names() : QByteArrayList();
}

void ReleaseReview::judgeLook(ReleaseCandidate& candidate, const LockInspection& before) const
{
    const LockInspection& found = candidate.found;
    if (candidate.members) {
        const bool isSame = hasReleasableMembers(found) && found.members->hasSameContent(*candidate.members);
        candidate.look = isSame ? ReleaseCandidate::Look::Same : ReleaseCandidate::Look::HolderChanged;
        return;
    }
    const QByteArrayList meant = candidate.chosen || aim() == ReleaseAim::AllShown
        ? m_planner.meantTokens(candidate)
        : QByteArrayList { candidate.seen.token };
    keepTokenParts(candidate);
    keepFirstOwners(candidate, meant);
    updateGuards(candidate);
    const auto held = std::ranges::find_if(meant, [&](const QByteArray& token) {
        return mayBeHeldWith(found, token) && !candidate.hasNewOwner(token)
            && !(m_planner.isGuarded(candidate) && candidate.guards.value(token).isBroken);
    });
    const bool hasHold = !isWithoutHold(candidate.seen);
    const bool isSame = candidate.seen.hasToken ? hasHold && found.hasToken && (meant.isEmpty() || held != meant.end())
                                                : !found.hasToken && (!before.exists || isSameValue(before, found));
    candidate.look = isSame ? ReleaseCandidate::Look::Same : ReleaseCandidate::Look::HolderChanged;
    const auto isMatch = [&](const QByteArray& token) { return candidate.condition->isMetBy(found, token); };
    candidate.isUnmatched
        = isSame && candidate.condition && (meant.isEmpty() ? !isMatch({}) : std::ranges::none_of(meant, isMatch));
    // What was known beside the lock was known of its holder.
    const QByteArray holder = held != meant.end() ? *held : found.token;
    if (candidate.impact && (isSame || found.hasToken) && mayBeHeldWith(candidate.impact->seen, holder))
        candidate.impact->seen = shownHolderOf(candidate, holder);
    else
        candidate.impact.reset();
}

/// The impact was read for the lock's first holder, and must describe the selected ones.
void ReleaseReview::focusImpact(ReleaseCandidate& candidate)
{
    if (!candidate.impact)
        return;
    // These are about the script of a family, and about a dump of the key.
    if (candidate.members) {
        candidate.impact->missingRights.clear();
        candidate.impact->oldValue = OldValueState::Kept;
    }
    const QByteArrayList meant = m_planner.meantTokens(candidate);
    candidate.impact->seen = shownHolderOf(candidate, meant.value(0, candidate.found.token));
    candidate.impact->releasesTogether = !m_planner.otherKeysOf(candidate).isEmpty();
    if (!candidate.impact->clientList.isEmpty())
        candidate.impact->evidence = evidenceForHolders(*candidate.impact, meant);
    m_planner.confirmClient(candidate.impact->evidence.clients);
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
        return setLook(index, std::unexpected(impact.error()));
    setLook(index, impact->seen);
    m_candidates[index].impact = *impact;
    focusImpact(m_candidates[index]);
    m_holders.update(m_candidates, index);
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
    m_rewritten.remove(index);
    candidate.adopted = true;
    candidate.isExclusionChosen = true;
    candidate.condition.reset();
    candidate.isUnmatched = false;
    candidate.expectedDeadline.reset();
    candidate.guards.clear();
    candidate.tokenParts.clear();
    candidate.ownerFields = candidate.found.ownerFields;
    candidate.isPicked = false;
    candidate.watch.reset();
    candidate.watchUse = WatchUse::Never;
    candidate.watchedReads = 0;
    // Of several new holders, none is a target until the operator selects it.
    const bool needsChoice = candidate.found.holders.size() > 1 || candidate.found.isMarkedCollection;
    candidate.chosen = needsChoice ? std::optional(QByteArrayList()) : std::nullopt;
    if (std::exchange(candidate.members, nullptr) && hasReleasableMembers(candidate.found)) {
        candidate.members = candidate.found.members;
        candidate.chosen = QByteArrayList();
    }
    candidate.impact.reset();
    candidate.look = ReleaseCandidate::Look::Same;
    m_accepted = {};
}

void ReleaseReview::choose(qsizetype index, const QByteArrayList& tokens)
{
    using Look = ReleaseCandidate::Look;
    ReleaseCandidate& candidate = m_candidates[index];
    candidate.chosen = tokens;
    candidate.isPicked = candidate.found.exists;
    LockRecord& seen = candidate.seen;
    const bool areTokens = !candidate.members || candidate.found.isMarkedCollection;
    if (areTokens && !tokens.isEmpty() && tokens.first() != seen.token) {
        seen.token = tokens.first();
        seen.extras.set(&LockExtras::owner, ownerText(PublicToken(seen.family, seen.key, seen.token).ownerHints()));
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
    candidate.guards.clear();
    candidate.tokenParts.clear();
    candidate.seen.token = token;
    candidate.seen.hasToken = true;
    candidate.isTokenGiven = true;
    const std::optional<ReleaseImpact> impact = candidate.impact;
    candidate.watchedReads = 0; // the writes count from the first read, whichever holder is meant
    setLook(index, LockInspection(candidate.found));
    candidate.impact = impact;
    focusImpact(candidate);
}

void ReleaseReview::setAct(const ReleaseAct& act)
{
    m_planner.setAct(act);
    for (ReleaseCandidate& candidate : m_candidates) {
        if (candidate.impact)
            candidate.impact->releasesTogether = !m_planner.otherKeysOf(candidate).isEmpty();
    }
}

QStringList ReleaseReview::warningsAt(qsizetype index) const
{
    const ReleaseCandidate& candidate = at(index);
    QStringList warnings;
    if (candidate.seen.hasToken && !candidate.members
        && (candidate.family() == FamilyId::None || candidate.hasSharedToken()))
        warnings += sharedTokenText(candidate.family(), candidate.seen.token, candidate.found.ownerFields);
    if (!candidate.guards.isEmpty())
        warnings += unguardedText(candidate.found);
    warnings.removeAll(QString());

    return warnings.isEmpty() || m_planner.forecast(candidate).isSent() ? warnings : QStringList();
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

QList<ForceReleaseTarget> ReleaseReview::targets() const
{
    QList<ForceReleaseTarget> targets;
    for (const ReleaseCandidate& candidate : m_candidates) {
        if (m_planner.forecast(candidate).isSent())
            targets += m_planner.targetsOf(candidate);
    }
    return targets;
}

qsizetype ReleaseReview::targetCount() const
{
    return std::count_if(m_candidates.begin(), m_candidates.end(),
        [this](const ReleaseCandidate& candidate) { return m_planner.forecast(candidate).isSent(); });
}

QList<ForceReleaseResult> ReleaseReview::expectedOutcomes() const
{
    QList<ForceReleaseResult> outcomes;
    for (qsizetype i = 0; i < count(); ++i)
        outcomes += expectedOutcomesAt(i);
    return outcomes;
}

bool ReleaseReview::isReady(const QString& reason) const
{
    return allLooked() && !reason.trimmed().isEmpty() && targetCount() > 0 && !lacksYes();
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
    for (qsizetype i = 0; i < std::min(indexes.size(), next.size()); ++i) {
        ReleaseCandidate& candidate = m_candidates[indexes.at(i)];
        if (!next.at(i).metFailover) {
            candidate.result->next = next.at(i);
            continue;
        }

        candidate.result->noteFailover(*next.at(i).error);
        for (ForceReleaseResult& holder : candidate.holderResults) {
            if (holder.outcome == ReleaseOutcome::Released)
                holder.noteFailover(*next.at(i).error);
        }
    }
}

QList<ForceReleaseResult> ReleaseReview::results() const
{
    // Results are large, and the window asks for those of a whole batch after each change.
    qsizetype total = 0;
    for (const ReleaseCandidate& candidate : m_candidates)
        total += candidate.holderResults.size();

    QList<ForceReleaseResult> results;
    results.reserve(total);
    for (const ReleaseCandidate& candidate : m_candidates)
        results += candidate.results();
    return results;
}

QList<ForceReleaseResult> ReleaseReview::outcomes() const
{
    QList<ForceReleaseResult> outcomes;
    for (qsizetype i = 0; i < count(); ++i) {
        const bool isUnsent = !at(i).result && forecast(i).isSent();
        for (ForceReleaseResult result : at(i).result ? at(i).results() : expectedOutcomesAt(i)) {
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
        if (!m_planner.forecast(candidate).isSent())
            continue;
        const qsizetype targets = m_planner.targetsOf(candidate).size();
        if (next + targets > results.size())
            return;
        // A copy in another cluster slot has a result of its own, so it was not left behind.
        QList<ForceReleaseResult> own = results.mid(next, targets);
        const QByteArrayList sent = m_planner.otherKeysOf(candidate) + QByteArrayList { candidate.seen.key };
        for (ForceReleaseResult& result : own)
            result.left.removeIf([&sent](const QByteArray& key) { return sent.contains(key); });
        candidate.setResults(own);
        next += targets;
    }
}

void ReleaseReview::replaceResults(const QList<ForceReleaseResult>& results)
{
    for (const ForceReleaseResult& result : results) {
        for (ReleaseCandidate& candidate : m_candidates) {
            if (candidate.isMeantBy(result.target.key, result.target.place))
                candidate.setResults({ result });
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
        target.guard.reset(); // it describes the former hold
        target.ownerFields.clear();
        target.tokenParts.clear();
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
        for (const ForceReleaseResult& result : std::as_const(candidate.holderResults)) {
            if (result.target.guard)
                noteOutcome(candidate.guards[result.target.expectedToken], result);
        }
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
        if (!m_planner.forecast(candidate).isSent())
            continue;
        ForceReleaseResult result;
        result.outcome = ReleaseOutcome::Refused;
        result.error = error;
        candidate.holderResults.clear();
        for (const ForceReleaseTarget& target : m_planner.targetsOf(candidate)) {
            result.target = target;
            candidate.holderResults.append(result);
        }
        candidate.result = candidate.holderResults.constFirst();
    }
}

} // namespace lockscope
