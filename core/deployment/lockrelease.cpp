// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/lockrelease.h"

#include "base/async/singleshot.h"
#include "deployment/pacedrelease.h"

#include <QElapsedTimer>

#include <algorithm>

namespace lockscope {

namespace {

/// Not a whole second, so that the reads do not always fall into the windows of a PollWatch.
constexpr auto turn = 1150ms;
constexpr qsizetype looksATurn = 10;
constexpr qsizetype mostLooksInFlight = 256;
constexpr qsizetype mostLooksAtOnce = 32;
constexpr qsizetype largestBulkPart = 100;
constexpr qsizetype mostFollowedReleases = 256; // each one is polled
constexpr auto shortestProgressPause = 100ms;
constexpr int restAfterProgress = 10; // times as long as the listeners of changed() took
constexpr int restAfterRoutineReport = 150; // likewise
constexpr Milliseconds longestRoutineRest = 5s;

bool isSameTarget(const ForceReleaseTarget& a, const ForceReleaseTarget& b)
{
    return a.key == b.key && a.place == b.place && a.expectedToken == b.expectedToken && a.anyToken == b.anyToken
        && a.clientId == b.clientId && a.clientAddress == b.clientAddress && a.members == b.members;
}

/// Whether every target was confirmed. Both lists are in the order of the review.
bool areAmongConfirmed(const QList<ForceReleaseTarget>& targets, const QList<ForceReleaseTarget>& confirmed)
{
    qsizetype matched = 0;
    for (const ForceReleaseTarget& one : confirmed)
        matched += matched < targets.size() && isSameTarget(one, targets.at(matched)) ? 1 : 0;
    return matched == targets.size();
}

bool hasUnknownEnd(const ReleaseCandidate& candidate)
{
    return candidate.result && candidate.result->outcome == ReleaseOutcome::OutcomeUnknown;
}

bool isCheckingConnection(const LockRelease& release)
{
    return release.step() == LockRelease::Step::Checking && release.review().act().act == LockAct::KillConnection;
}

QList<PreviewedLock> previewedLocksOf(const ReleaseReview& review)
{
    QList<PreviewedLock> locks;
    locks.reserve(review.count());
    for (qsizetype i = 0; i < review.count(); ++i)
        locks.append({ review.at(i).seen.key, review.at(i).seen.database });
    return locks;
}

} // namespace

LockRelease::LockRelease(Deployment& deployment, ReleaseReview review, const Options& options, QObject* parent)
    : QObject(parent)
    , m_deployment(&deployment)
    , m_review(std::move(review))
    , m_options(options)
{
    connect(&m_turn, &QTimer::timeout, this, &LockRelease::lookInTurn);
    if (options.isWatched)
        m_turn.start(turn);
    setUpSingleShot(m_progress, shortestProgressPause, this, &LockRelease::emitProgress);
    if (isLargeBulk())
        chooseSamples();
}

qsizetype LockRelease::sentCount() const { return m_sender ? m_sender->done() : 0; }

QList<QByteArray> LockRelease::keysUnderWay() const
{
    QList<QByteArray> keys;
    if (m_step == Step::Sending || m_isHandingBack) {
        for (const ForceReleaseTarget& target : m_isHandingBack ? m_review.handBackTargets() : m_confirmed)
            keys += target.key;
    }
    return keys;
}

void LockRelease::searchCounters()
{
    if (!m_deployment || m_review.count() == 0 || std::exchange(m_areCountersAsked, true))
        return;
    onFinished(
        m_deployment->findCounters(previewedLocksOf(m_review)), this, [this](const Result<ResourceCounters>& found) {
            m_review.setCounters(found.value_or(ResourceCounters { .isComplete = false }));
            reportProgress();
        });
}

void LockRelease::prepareFollow()
{
    if (!m_deployment || m_options.followWindow.count() == 0 || m_review.act().act != LockAct::Release)
        return;
    if (!m_followTicket)
        m_followTicket = std::make_shared<const char>();
    m_deployment->prepareFollow({ previewedLocksOf(m_review).mid(0, mostFollowedReleases), m_followTicket });
}

void LockRelease::lookAtAll()
{
    for (qsizetype i = 0; i < m_review.count(); ++i)
        m_queued.append(i);
    lookAtQueued();
}

void LockRelease::followRepeatableHolds()
{
    m_repeatable.clear();
    for (qsizetype i = 0; i < m_review.count(); ++i) {
        if (m_review.needsFollowing(i))
            m_repeatable.append(i);
    }
    if (!m_repeatable.isEmpty())
        m_turn.start(turn);
}

void LockRelease::recheckRepeatableHolds()
{
    m_turn.stop();
    lookAgainAt(m_repeatable);
}

void LockRelease::lookAgainAt(const QList<qsizetype>& indexes)
{
    for (const qsizetype index : indexes) {
        m_review.setPending(index);
        if (m_asked.contains(index) && m_review.at(index).watch)
            m_outdated.insert(index);
    }
    Q_EMIT changed();
    m_queued += indexes;
    lookAtQueued();
}

void LockRelease::lookAtQueued()
{
    // Each reply starts further reads, so the dialog does not have to start them all while it opens.
    const qsizetype limit = std::min(m_asked.size() + mostLooksAtOnce, mostLooksInFlight);
    while (!m_queued.isEmpty() && m_asked.size() < limit && !m_isLeft)
        lookAt(m_queued.takeFirst());
}

/// A full read lists the server's clients, which is too expensive for every lock. One lock of a library shows what the
/// server permits, and one lock of a process shows whether that process is connected.
void LockRelease::chooseSamples()
{
    QSet<int> families;
    for (qsizetype i = 0; i < m_review.count(); ++i) {
        if (const int family = int(m_review.at(i).seen.family); !families.contains(family)) {
            families.insert(family);
            m_samples.insert(i);
        }
    }

    qsizetype processes = 0;
    for (const HolderGroup& group : m_review.holders().groups()) {
        const bool mayBeConnected = group.state == Liveness::Unknown || group.state == Liveness::Silent;
        if (!group.process.isEmpty() && mayBeConnected && processes++ < mostWeighed)
            m_samples.insert(group.locks.constFirst());
    }
}

/// A listener may go through all locks, so reporting each reply would take quadratic time.
void LockRelease::reportProgress()
{
    if (!isLargeBulk())
        Q_EMIT changed();
    else if (m_step == Step::Deciding && m_asked.isEmpty())
        emitProgress();
    else if (!m_progress.isActive())
        m_progress.start();
}

void LockRelease::emitProgress()
{
    m_progress.stop();
    QElapsedTimer took;
    took.start();
    Q_EMIT changed();
    const Milliseconds cost(took.elapsed());
    m_progress.setInterval(std::max(shortestProgressPause, cost * restAfterProgress));
    m_routineReportDue = SystemClock::instance().now() + std::min(cost * restAfterRoutineReport, longestRoutineRest);
}

void LockRelease::lookAt(qsizetype index)
{
    if (!m_deployment || m_asked.contains(index))
        return;
    const InspectRequest request = m_review.nextRequest(index);
    const ReleaseCandidate& candidate = m_review.at(index);
    m_asked.insert(index);
    // What is known beside the lock changes seldom: the first look reads it, and that at a new holder. Whose connection
    // it is may change at any time.
    const bool isKill = isCheckingConnection(*this);
    const bool isWeighed = (!candidate.impact || isKill) && !candidate.result
        && (m_review.count() <= mostWeighed || m_samples.contains(index));
    if (!isWeighed) {
        onFinished(m_deployment->inspect(request), this, [this, index, isKill](const Result<LockInspection>& seen) {
            // A routine read that was in flight at the confirmation has no client list.
            if (!isKill && isCheckingConnection(*this)) {
                m_asked.remove(index);
                return lookAt(index);
            }
            take(index, seen);
        });
        return;
    }
    onFinished(m_deployment->assess(request), this, [this, index](const Result<ReleaseImpact>& impact) {
        if (m_step == Step::Deciding || m_step == Step::Checking) {
            m_asked.remove(index);
            m_review.setImpact(index, impact);
            if (m_samples.remove(index) && impact && impact->seen.exists)
                m_review.setServerFacts(impact->seen.family, *impact);
            return onLooked(index, true);
        }
        take(index, impact ? Result<LockInspection>(impact->seen) : fail(impact.error()));
    });
}

void LockRelease::take(qsizetype index, const Result<LockInspection>& seen)
{
    m_asked.remove(index);
    if (m_step == Step::Deciding || m_step == Step::Checking) {
        const auto state = [this, index] {
            const ReleaseCandidate& lock = m_review.at(index);
            return std::tuple(
                lock.look, lock.found.ttlMs < 0, lock.found.writes.count, m_review.forecast(index).outcome);
        };
        const auto before = state();
        m_review.setLook(index, seen);
        return onLooked(index, state() != before);
    }
    // An answer that comes after the act was sent must not change what was decided.
    if (m_step == Step::Done && seen && hasUnknownEnd(m_review.at(index))) {
        m_review.setAfterwards(index, *seen);
        reportProgress();
    }
}

void LockRelease::onLooked(qsizetype index, bool isNews)
{
    // Only the first read of a named key shows whether the key has to be watched.
    const bool lacksWatch = m_step == Step::Deciding && m_review.lacksWatch(index) && m_review.forecast(index).isSent();
    if (m_outdated.remove(index) || lacksWatch) {
        m_review.setPending(index);
        return lookAt(index);
    }
    lookAtQueued();

    if (m_step == Step::Checking && m_queued.isEmpty() && m_review.allLooked()) {
        m_step = Step::Deciding;
        const QList<ForceReleaseTarget> targets = m_review.targets();
        const bool maySkip = m_options.isBulk && m_review.count() > 1 && !targets.isEmpty();
        const bool isComplete = targets.size() == m_confirmed.size();
        const bool needsAnswer = !m_review.unconfirmedWrites().isEmpty();
        if (!needsAnswer && (maySkip || isComplete) && areAmongConfirmed(targets, m_confirmed)) {
            m_confirmed = targets;
            return send();
        }
        m_differs = true;
        isNews = true;
    }
    if (isNews || !isLargeBulk() || SystemClock::instance().now() >= m_routineReportDue)
        reportProgress();
}

void LockRelease::lookInTurn()
{
    const SteadyTime now = SystemClock::instance().now();
    const qsizetype count = m_options.isWatched ? m_review.count() : m_repeatable.size();
    qsizetype looks = 0;
    if (!m_queued.isEmpty())
        return;
    for (qsizetype asked = 0; asked < count && looks < looksATurn; ++asked) {
        const qsizetype position = m_next % count;
        m_next = position + 1;
        const qsizetype i = m_options.isWatched ? position : m_repeatable.at(position);
        const ReleaseCandidate& candidate = m_review.at(i);
        const bool isDue = m_step == Step::Deciding
            ? now - candidate.found.at >= turn / 2
            : m_step == Step::Done && hasUnknownEnd(candidate) && !candidate.result->afterwards;
        if (!isDue || m_asked.contains(i))
            continue;
        lookAt(i);
        ++looks;
    }
}

void LockRelease::adopt(qsizetype index)
{
    m_differs = false;
    decide([index](ReleaseReview& review) {
        review.adopt(index);
        review.setPending(index);
    });
    lookAt(index);
}

void LockRelease::tryAgain()
{
    if (!mayTryAgain())
        return;
    m_failure.reset();
    m_differs = false;
    m_step = Step::Deciding;
    m_review.beginAnew();
    prepareFollow();
    Q_EMIT changed();
    lookAtAll();
}

bool LockRelease::mayTryAgain() const
{
    if (m_step != Step::Done || m_isFollowing || m_isHandingBack)
        return false;

    const auto isLeft = [](const ForceReleaseResult& result) {
        const bool isGone = result.afterwards && !result.afterwards->exists;
        return !isAchieved(result.outcome) && !isGone;
    };
    for (qsizetype i = 0; i < m_review.count(); ++i) {
        if (std::ranges::any_of(m_review.at(i).results(), isLeft))
            return true;
    }
    return false;
}

void LockRelease::confirm(const Order& order)
{
    if (m_step != Step::Deciding || !m_deployment || !m_review.isReady(order.reason))
        return;
    // The operator may have just learned that the holder is alive, so its other locks wait for the answer too.
    if (!m_review.unconfirmedWrites().isEmpty()) {
        m_differs = true;
        Q_EMIT changed();
        return;
    }
    prepareFollow();
    m_order = order;
    m_differs = false;
    m_confirmed = m_review.targets();
    const SteadyTime now = SystemClock::instance().now();
    QList<qsizetype> unsure;
    for (qsizetype i = 0; i < m_review.count(); ++i) {
        const ReleaseCandidate& candidate = m_review.at(i);
        // Where no token can be compared, the look right before is all that protects another holder or connection.
        const bool isBlind = (!candidate.seen.hasToken && m_review.aim() != ReleaseAim::Whoever)
            || m_review.act().act == LockAct::KillConnection;
        // The reads of a large batch are always old. The check before each release protects those locks.
        const bool mayBeWritten
            = candidate.found.writes.state != KeyWrites::State::Unasked && m_review.needsFollowing(i);
        const bool isOutdated = m_options.isWatched && !isLargeBulk() && (candidate.isStale(now) || mayBeWritten);
        if ((isBlind || isOutdated) && m_review.forecast(i).isSent())
            unsure.append(i);
    }
    if (unsure.isEmpty())
        return send();
    m_step = Step::Checking;
    lookAgainAt(unsure);
}

/// A client that has joined a shared lock since the preview is no next holder. The release does not wait for these
/// reads, but still follows them, because it first saves the old values on the same connection.
void LockRelease::readSharedHolders()
{
    m_sharedHolders.clear();
    if (!m_followTicket)
        return;

    for (qsizetype i = 0; i < std::min(m_review.count(), mostFollowedReleases); ++i) {
        const LockInspection& lock = m_review.at(i).found;
        if (lock.mode != LockMode::Read && lock.mode != LockMode::Semaphore)
            continue;

        const InspectRequest request { lock.key, { m_review.at(i).seen.database, {} } };
        onFinished(m_deployment->inspect(request), this, [this, i](const Result<LockInspection>& seen) {
            if (seen)
                m_sharedHolders.insert(i, seen->holders);
        });
    }
}

void LockRelease::send()
{
    readSharedHolders();

    ForceReleaseRequest request { m_confirmed, m_order.reason.trimmed(), m_order.ticket.trimmed() };
    request.evenIfLost = m_review.isAccepted(ReleaseCaution::NoWayBack);
    request.batch = m_confirmed.size() > 1 ? newAuditBatch() : 0;
    m_step = Step::Sending;
    m_sender = new PacedRelease(*m_deployment, request, m_order.perSecond, this);
    if (m_options.isBulk)
        m_sender->setLargestPart(largestBulkPart);
    connect(m_sender, &PacedRelease::progressed, this, &LockRelease::reportProgress);
    connect(m_sender, &PacedRelease::finished, this, &LockRelease::onSent);
    Q_EMIT changed();
    m_sender->start();
}

void LockRelease::onSent()
{
    PacedRelease* sender = m_sender;
    sender->deleteLater();
    const QList<ForceReleaseResult> results = sender->results();
    const bool isNothingDone = std::all_of(results.begin(), results.end(), [](const ForceReleaseResult& result) {
        return result.outcome == ReleaseOutcome::Refused || result.outcome == ReleaseOutcome::NotSent;
    });
    m_step = Step::Done;
    if (sender->failure() && isNothingDone) {
        m_failure = sender->failure();
        m_review.setFailure(*m_failure);
        Q_EMIT failed(*m_failure);
        Q_EMIT changed();
        return endIfLeft();
    }
    m_review.setResults(results);
    Q_EMIT acted(m_review.results());
    follow();
    Q_EMIT changed();
    endIfLeft();
}

void LockRelease::leave()
{
    m_isLeft = true;
    m_turn.stop();
    endIfLeft();
}

void LockRelease::endIfLeft()
{
    if (m_isLeft && m_step != Step::Sending && !m_isFollowing && !m_isHandingBack)
        Q_EMIT over();
}

void LockRelease::stop()
{
    if (m_step == Step::Checking) {
        m_step = Step::Deciding;
        Q_EMIT changed();
    }
    if (m_sender)
        m_sender->stop();
    if (std::exchange(m_isFollowing, false))
        Q_EMIT changed();
}

/// Also where nobody looks any more: the audit log keeps what was seen.
void LockRelease::follow()
{
    FollowRequest request;
    request.window = m_options.followWindow;
    request.since = SystemClock::instance().now();
    const QList<qsizetype> followed = m_review.releasedIndexes().mid(0, m_options.isBulk ? mostFollowedReleases : -1);
    for (const qsizetype index : followed) {
        const ReleaseCandidate& candidate = m_review.at(index);
        const ForceReleaseResult& result = *candidate.result;
        // Without a token, the members that have stayed would pass for the next holder.
        if (result.target.members && result.token.isEmpty())
            continue;
        FollowRequest::Lock lock { candidate.seen.key, result.token, {}, result.auditId, result.target.place,
            result.target.family };
        const QByteArrayList released = m_review.holdersAt(index);
        const std::vector<LockHolder> holders = m_sharedHolders.value(index, candidate.found.holders);
        for (const LockHolder& holder : holders) {
            if (!released.isEmpty() && !released.contains(holder.token))
                lock.others.append(holder.token);
        }
        // A leftover on a minority of the masters was released, and the quorum's holder stays.
        if (!candidate.found.nodes.isEmpty() && !released.isEmpty() && !released.contains(candidate.found.token))
            lock.others.append(candidate.found.token);
        request.locks.append(lock);
    }
    if (request.locks.isEmpty() || !m_deployment || m_options.followWindow.count() == 0)
        return;
    m_isFollowing = true;
    m_followedUntil = request.since + request.window;
    onFinished(m_deployment->follow(request), this, [this](const Result<QList<NextHolder>>& next) {
        m_isFollowing = false;
        m_followTicket.reset();
        m_review.setNext(next ? *next : QList<NextHolder>());
        Q_EMIT changed();
        endIfLeft();
    });
}

void LockRelease::handBack()
{
    const ForceReleaseRequest request { m_review.handBackTargets(), m_order.reason.trimmed(),
        m_order.ticket.trimmed() };
    if (!m_deployment || request.targets.isEmpty())
        return;
    m_isHandingBack = true;
    onFinished(m_deployment->forceRelease(request), this, [this](const Result<QList<ForceReleaseResult>>& results) {
        m_isHandingBack = false;
        if (results) {
            m_review.replaceResults(*results);
            Q_EMIT acted(*results);
        } else {
            Q_EMIT failed(results.error());
        }
        Q_EMIT changed();
        endIfLeft();
    });
    Q_EMIT changed();
}

} // namespace lockscope
