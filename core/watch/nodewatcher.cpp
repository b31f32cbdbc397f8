// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/nodewatcher.h"

#include "connections/observedserver.h"
#include "errors/diagnosis.h"
#include "redis/link/linkkeepalive.h"
#include "redis/link/linkoptions.h"
#include "redis/serverprobe.h"
#include "redis/servertroubles.h"
#include "redis/topology/neighbourcheck.h"
#include "watch/holds/holdhistory.h"
#include "watch/listening/notifyflags.h"
#include "watch/scanning/passinterval.h"

#include <QCoreApplication>
#include <QPointer>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

constexpr auto pulseInterval = 1s;
/// A longer time between two pulses is a stall (SIGSTOP, suspend, swapping), not a scheduling delay.
constexpr auto longestPulseInterval = 4s;
constexpr int pulsesPerCheck = 5;
/// Of more, each is looked at the more rarely: what is asked of all of them together stays the same.
constexpr int mostDatabasesAtFullPace = 16;
/// A little less than a pulse: the next one tells that this one had no answer.
constexpr auto answerPatience = 900ms;
/// A shorter wait for a reply can be due to a slow link or a busy computer.
constexpr auto shortestServerStall = 1900ms;
constexpr auto retryDelay = 500ms;
constexpr auto neighbourPatience = 1500ms;
/// In less time nobody changes his role and his data.
constexpr auto longLook = 300ms;
/// For what the server refuses: it may have been allowed meanwhile.
constexpr auto refusalDelay = 60s;
constexpr auto subscribePatience = 3s;
/// After a gap, key spaces up to this size are read as fast as the server answers: the table is right again the sooner.
constexpr qint64 quickRecoveryKeys = 200'000;
constexpr qint64 tinyKeySpace = 1'000;
constexpr auto overloadDelay = 500ms;
/// A single look outlives so many links that the server has closed: at most two for each command that a proxy answers
/// so.
constexpr int mostLinksOfALook = 12;
/// Whoever empties databases all day must not keep us looking all day.
constexpr auto flushInterval = 1s;

/// All that a watch asks costs the server little: waiting for longer would only hide that it is gone.
Milliseconds patienceOf(const WatchOptions& options)
{
    return options.follow ? LinkKeepalive::patience(options.commandTimeout) : options.commandTimeout;
}

ConnectionOptions connectionOptions(const WatchOptions& options, const char* role)
{
    ConnectionOptions result = linkOptions(QByteArray("lockscope-") + role, options.commandTimeout);
    result.commandTimeout = patienceOf(options);
    result.reconnect = true; // as long as handleLinkLost() wants it
    result.backoffLimit = 500ms;
    result.findsClosedCommands = true;
    result.standsBackFor = options.standsBackFor;
    return result;
}

/// Whether the server refuses or delays the writes of holders, or does not receive them from its master.
bool preventsRenewals(const Error& error)
{
    using enum Trouble;
    constexpr std::array troubles { WritesPaused, OutOfMemory, TooFewReplicas, SavingFails, AppendingFails,
        ReplicaCutOff, ReplicaWithoutData };
    return std::ranges::find(troubles, troubleOf(error)) != troubles.end();
}

ChangeFeed::Options hearingOptions(const WatchOptions& options, LockTracker& tracker, qint32 ownDatabase)
{
    const auto isLock = [&tracker, ownDatabase](qint32 database, QByteArrayView key) {
        return database == ownDatabase && (tracker.knows(key) || tracker.isMarked(key));
    };
    return { options.listen, options.enableNotifications, neededNotifyClasses(tracker.registry(), options.families),
        options.matches, isLock };
}

} // namespace

NodeWatcher::NodeWatcher(const ConnectionSpec& spec, const std::shared_ptr<const CommandGate>& gate,
    WatchOptions options, const Clock& clock, LockTracker& tracker, QObject* parent)
    : QObject(parent)
    , m_options(std::move(options))
    , m_clock(clock)
    , m_tracker(tracker)
    , m_gap(tracker)
    , m_connection(spec, gate, connectionOptions(m_options, "watch"))
    , m_verifier(m_connection, clock, tracker, m_options)
    , m_roleCheck(m_connection, clock, tracker)
    , m_replica(m_connection, clock, patienceOf(m_options))
    , m_passes(m_connection, clock, tracker, m_verifier.queue(), m_verifier.settled(), m_options.matches)
    , m_search(m_connection, clock, {})
    , m_feed(m_connection, gate, connectionOptions(m_options, "events"),
          hearingOptions(m_options, tracker, spec.database), [this](const KeyEvent& event) { handleEvent(event); })
{
    connect(&m_connection, &Connection::ready, this, &NodeWatcher::handleReady);
    connect(&m_connection, &Connection::lost, this, &NodeWatcher::handleLinkLost);
    connect(&m_feed, &ChangeFeed::subscribed, this, &NodeWatcher::handleSubscribed);
    connect(&m_feed, &ChangeFeed::lost, this, &NodeWatcher::handleDeafness);
    connect(&m_feed, &ChangeFeed::flushed, this, &NodeWatcher::handleFlush);
    connect(&m_feed, &ChangeFeed::changed, this, &NodeWatcher::handleHearingChanged);
    connect(&m_verifier, &LockVerifier::feedPauseChanged, &m_feed, &ChangeFeed::setPaused);
    m_feed.setPrefetch([this](std::span<const QByteArrayView> keys) { m_tracker.prefetch(keys); });
    if (!m_options.follow) // in a cluster, each direct read costs a redirect on the other masters
        m_passes.preferDirectReads();
    if (spec.scanOnReplica)
        m_passes.useReplica(m_replica);
    m_search.setHandlers(
        [this](QByteArrayView key) {
            ChangeHints hints;
            hints.wasSkipped = true; // so it is screened like the keys of a pass
            m_verifier.queue().request(key, VerifyQueue::Priority::Visible, hints);
        },
        [](const Status& /*status*/) {}); // whatever it did not find, the pass will
    connect(&m_roleCheck, &ServerRoleCheck::changed, this, [this] {
        if (m_roleCheck.isSettled() && std::exchange(m_isPassOwed, false))
            concludeLook();
        else
            Q_EMIT statusChanged();
    });
    connect(&m_replica, &ScanReplica::changed, this, &NodeWatcher::statusChanged);
    connectJobs();
    connect(&m_passes, &PassRunner::completed, this, &NodeWatcher::handlePassCompleted);
    connect(&m_passes, &PassRunner::backfilled, this, &NodeWatcher::statusChanged);
    connect(&m_passes, &PassRunner::failed, this, &NodeWatcher::handlePassFailed);
    connect(&m_verifier, &LockVerifier::readFailed, this, &NodeWatcher::handleReadFailure);
    connect(&m_verifier, &LockVerifier::refused, this, &NodeWatcher::handleRefusal);
    connect(&m_verifier.polls(), &PollWatch::obstacleChanged, this, &NodeWatcher::statusChanged);
    connect(&m_verifier, &LockVerifier::changed, this, [this] {
        m_barrier.update();
        if (m_tracker.hasUnexplained() && !m_isClockAsked && m_connection.isReady())
            readClock();
    });
    connect(&m_verifier.lossCheck(), &LossCheck::flushed, this, &NodeWatcher::handleFlush);
    connect(&m_feed, &ChangeFeed::flushed, this, [this] {
        m_tracker.losses().noteFlush(m_clock.now());
        m_verifier.lossCheck().sample();
    });
    connect(&m_verifier.lossCheck(), &LossCheck::settled, this, [this] {
        if (std::exchange(m_awaitsLossCheck, false) && m_probed && !m_passes.isRunning())
            handlePassCompleted();
    });
    m_tracker.doubtClock(m_options.follow);
    m_tracker.setReadOnce(!m_options.follow);
    connect(&m_verifier, &LockVerifier::overloaded, this, &NodeWatcher::handleOverload);
    for (QTimer* timer : { &m_probeTimer, &m_passTimer, &m_subscribeTimer, &m_flushTimer }) {
        timer->setSingleShot(true);
        timer->setTimerType(Qt::PreciseTimer);
    }
    connect(&m_probeTimer, &QTimer::timeout, this, &NodeWatcher::probe);
    connect(&m_passTimer, &QTimer::timeout, this, &NodeWatcher::startOrPostponePass);
    connect(&m_subscribeTimer, &QTimer::timeout, this, [this] { startPass(true); });
    connect(&m_flushTimer, &QTimer::timeout, this, &NodeWatcher::lookForFlush);
    connect(&m_pulseTimer, &QTimer::timeout, this, &NodeWatcher::pulse);
}

NodeWatcher::~NodeWatcher()
{
    blockSignals(true);
    m_pulseTimer.stop(); // nobody is left to read a gap
    stop();
}

void NodeWatcher::start()
{
    m_link = LinkState::Connecting;
    // In the next turn, so that whoever starts us is told of a failure after start() has returned.
    QTimer::singleShot(0, this, [this] {
        if (m_link == LinkState::Connecting)
            m_connection.open();
    });
}

void NodeWatcher::stop()
{
    openGapIfStalled();
    for (QTimer* timer : { &m_probeTimer, &m_passTimer, &m_subscribeTimer, &m_flushTimer, &m_pulseTimer })
        timer->stop();
    m_link = LinkState::Closed;
    m_isPassOwed = false;
    m_roleCheck.end();
    m_probed = false;
    m_passes.abort();
    m_catchUp.stop();
    m_search.stop();
    m_replica.stop();
    m_verifier.stop();
    m_feed.stop();
    m_connection.close();
}

void NodeWatcher::giveUp(const Error& error)
{
    stop();
    m_linkError = error;
    Q_EMIT statusChanged();
    Q_EMIT failed(error);
}

void NodeWatcher::connectJobs()
{
    connect(&m_jobs, &JobWatch::changed, &m_verifier, &LockVerifier::changed);
    connect(&m_jobRecords, &JobRecordWatch::changed, &m_verifier, &LockVerifier::changed);
    connect(&m_jobRecords, &JobRecordWatch::changed, this, &NodeWatcher::statusChanged);
    connect(&m_jobQueues, &JobQueueWatch::changed, &m_verifier, &LockVerifier::changed);
    connect(&m_jobQueues, &JobQueueWatch::changed, this, &NodeWatcher::statusChanged);
    if (m_options.follow)
        m_passes.observeKeys([this](QByteArrayView key) { m_jobQueues.noteKey(key); });
}

void NodeWatcher::handleReady()
{
    m_link = LinkState::Ready;
    m_wasReady = true;
    m_linkError.reset();
    m_readError.reset();
    m_permissionError.reset();
    m_verifier.start();
    m_verifier.queue().serverClock().reset();
    readClock();
    readFingerprints();
    probe();
    Q_EMIT statusChanged();
}

void NodeWatcher::probe()
{
    probeServer(
        m_connection, [this](const Result<ServerFacts>& facts) { handleFacts(facts); },
        ChangeFeed::needsConfig(m_options.listen));
}

void NodeWatcher::handleFacts(const Result<ServerFacts>& facts)
{
    if (m_link != LinkState::Ready || !m_connection.isReady())
        return; // the link is lost: it will be probed again
    if (!facts) {
        handleSlowProbe(facts.error());
        return;
    }
    if (!facts->troubles.isEmpty() && facts->troubles.first().trouble == Trouble::Sentinel) {
        giveUp(facts->troubles.first());
        return;
    }
    const auto& troubles = facts->troubles;
    const auto node = std::ranges::find(troubles, Trouble::ClusterNode, &Error::trouble);
    if ((!m_options.leadsOn && !m_options.isQuorumMember) || node == troubles.end())
        return watchHere(*facts);
    Error part = *node;
    if (m_options.isQuorumMember)
        part.detail = QCoreApplication::translate(
            "lockscope::Watch", "masters in the same cluster do not form a Redlock quorum");
    const auto decide = [self = QPointer(this), facts = *facts, part](bool isOnlyPart) {
        if (!self || self->m_link != LinkState::Ready || !self->m_connection.isReady())
            return;
        if (isOnlyPart)
            self->giveUp(part);
        else
            self->watchHere(facts);
    };
    if (m_options.isQuorumMember) {
        m_connection.send({ "CLUSTER", "INFO" },
            [decide](const Result<ReplyView>& reply) { decide(!reply || !isWholeCluster(reply->bytes())); });
        return;
    }
    const bool isDirect = m_connection.spec().endpoint().via.isEmpty(); // a tunnel takes longer to open
    new NeighbourCheck(m_connection,
        isDirect ? std::min<Milliseconds>(m_options.commandTimeout, neighbourPatience) : m_options.commandTimeout,
        decide);
}

void NodeWatcher::watchHere(const ServerFacts& facts)
{
    m_keyCount = facts.keysInDatabase;
    m_probed = true;
    m_roleCheck.begin(facts);
    const bool isSplitWanted = m_options.maySplitScan && facts.roundTrip >= slowLinkRoundTrip;
    m_passes.allowSplit(isSplitWanted ? facts.traits().scanCursor() : ScanCursor::Opaque);
    m_isNoTouchOn = false;
    requestNoTouch(m_connection, facts, [this](bool isOn) {
        m_isNoTouchOn = isOn;
        updateReadEffect();
    });
    if (!m_options.follow) {
        startPass(true);
        return;
    }
    m_feed.begin(facts);
    m_pulsedAt = steadyNow();
    m_pulseTimer.start(pulseInterval);
    if (m_feed.isWaiting())
        m_subscribeTimer.start(subscribePatience);
    else
        startPass(true);
}

/// The server has stood still for longer than we wait, and not long enough for the link to be given up.
void NodeWatcher::handleSlowProbe(const Error& error)
{
    if (!m_options.follow) {
        giveUp(error);
        return;
    }
    m_readError = error;
    m_probeTimer.start(retryDelay);
    Q_EMIT statusChanged();
}

void NodeWatcher::handleLinkLost(const Error& error)
{
    if (m_link == LinkState::Closed)
        return;
    openGapIfStalled();
    const bool wasReady = m_link == LinkState::Ready;
    m_link = LinkState::Lost;
    m_linkError = error;
    m_probed = m_isSilent = false;
    const bool isCutOff = wasReady && error.kind == ErrorKind::ConnectionLost && !error.command.isEmpty();
    const bool goesOn = m_options.follow || (isCutOff && ++m_cutLinks < mostLinksOfALook);
    if (isFinal(error) || !goesOn) {
        giveUp(error);
        return;
    }
    if (!m_options.follow)
        m_link = LinkState::Connecting; // the look has not begun yet
    m_roleCheck.end();
    if (wasReady)
        openGap(lastHeardMs());
    if (wasReady && m_options.follow)
        m_tracker.markAllStale(); // including those that an unfinished scan has confirmed
    for (QTimer* timer : { &m_probeTimer, &m_passTimer, &m_subscribeTimer, &m_flushTimer, &m_pulseTimer })
        timer->stop();
    m_passes.abort();
    m_catchUp.stop();
    m_search.stop();
    m_replica.stop();
    m_verifier.stop();
    Q_EMIT statusChanged();
}

void NodeWatcher::handleSubscribed()
{
    m_subscribeTimer.stop();
    // Whatever was read before the subscription stood may have changed unheard.
    if (m_probed)
        startPass(true);
    Q_EMIT statusChanged();
}

void NodeWatcher::handleDeafness(qint64 heardUntilMs)
{
    if (m_link == LinkState::Closed)
        return;
    openGapIfStalled();
    confirmHeardUntil(heardUntilMs);
    m_gap.open(heardUntilMs);
    m_awaitsLossCheck = false;
    m_passes.abort();
    m_passTimer.stop();
    if (m_probed)
        m_subscribeTimer.start(subscribePatience);
    Q_EMIT statusChanged();
}

void NodeWatcher::handleHearingChanged()
{
    m_verifier.setHearing(m_feed.mode());
    if (m_subscribeTimer.isActive() && !m_feed.isWaiting() && !hearsEverything())
        startPass(true); // there is nothing to wait for
    else if (m_gap.isWhole() && m_probed)
        schedulePass(passInterval());
    Q_EMIT statusChanged();
}

void NodeWatcher::handleFlush()
{
    if (!m_probed || m_flushTimer.isActive())
        return;
    const auto wait = std::chrono::ceil<Milliseconds>(m_flushPassAt + flushInterval - m_clock.now());
    m_flushTimer.start(std::max<Milliseconds>(wait, 0ms));
}

void NodeWatcher::lookForFlush()
{
    m_flushPassAt = m_clock.now();
    m_connection.send({ "DBSIZE" }, [this](const Result<ReplyView>& reply) {
        // Of how many keys are left depends how fast we may look.
        if (reply)
            m_keyCount = reply->toInteger();
        if (m_passes.isRunning())
            m_passAgain = true;
        else
            startPass(!m_gap.isWhole()); // names are enough to tell what is gone
    });
}

void NodeWatcher::handleOverload()
{
    if (m_link != LinkState::Ready || (!m_gap.isWhole() && !m_passes.isRunning()))
        return; // a pass is to come anyway
    openGapIfStalled();
    openGap(m_clock.wallNow().toMSecsSinceEpoch());
    m_awaitsLossCheck = false;
    m_passes.abort();
    schedulePass(overloadDelay);
    Q_EMIT statusChanged();
}

void NodeWatcher::setLimits(const LoadBudget::Limits& limits)
{
    m_verifier.budget().setLimits(limits);
    m_rarity = std::max(limits.databases / mostDatabasesAtFullPace, 1);
    Q_EMIT statusChanged();
}

void NodeWatcher::updateReadEffect()
{
    const ServerFacts& facts = m_roleCheck.facts();
    m_passes.setReadEffect(m_isNoTouchOn ? ReadEffect::None : readEffectOf(facts), facts.memoryPolicy.endsWith("lfu"));
    m_verifier.polls().setServer(m_isNoTouchOn, facts.role == "slave", facts.memoryPolicy);
    m_verifier.queue().setKeepsIdleTimes(m_isNoTouchOn);
    m_verifier.setValkey(facts.flavour == "valkey");
}

void NodeWatcher::refresh(bool deep)
{
    m_isDeepWanted = m_isDeepWanted || deep;
    if (!m_probed)
        return;
    if (m_passes.isRunning() && !deep)
        m_passAgain = true;
    else
        startPass(true);
}

bool NodeWatcher::isIdle()
{
    const bool isComplete = m_probed && m_gap.isWhole() && !stalledSinceMs();
    const bool isScanning = m_passes.isRunning() || m_flushTimer.isActive();
    const bool isReadingLocks
        = m_verifier.queue().backlog() > 0 || m_verifier.lossCheck().isDeferring() || m_isClockAsked;
    const bool isReadingJobs = m_jobRecords.isReading() || m_jobQueues.isReading();
    return isComplete && !m_feed.isSubscribing() && !isScanning && !isReadingLocks && !isReadingJobs;
}

void NodeWatcher::markChanges(UniqueFunction<void(Status)> handler)
{
    if (m_feed.mode() == ListenMode::Notifications)
        return m_feed.markNotifications(std::move(handler));
    if (m_feed.mode() == ListenMode::Tracking)
        return m_feed.markTracking(std::move(handler));

    refresh();
    handler(Status());
}

void NodeWatcher::markReplies(UniqueFunction<void(Status)> handler)
{
    if (m_roleCheck.facts().canEvict())
        m_roleCheck.ask();
    m_connection.send({ "PING" }, [handler = std::move(handler)](const Result<ReplyView>& reply) mutable {
        handler(reply ? Status() : fail(reply.error()));
    });
}

void NodeWatcher::examineAnew()
{
    m_gap.doubt();
    if (m_probed)
        startPass(true);
}

void NodeWatcher::lookFor(const QByteArray& glob)
{
    m_sought = glob;
    searchFirst();
}

/// The server finds names much faster than we read what they hold.
void NodeWatcher::searchFirst()
{
    m_search.stop();
    if (m_sought.isEmpty() || m_gap.wasEverWhole() || !m_passes.isRunning() || m_keyCount <= qint64(smallKeySpace))
        return;
    m_search.setGlobs({ m_sought });
    m_search.start(m_options.pace, quint64(m_keyCount));
}

void NodeWatcher::startPass(bool thorough)
{
    if (!m_probed)
        return;
    m_passTimer.stop();
    m_subscribeTimer.stop();
    m_passAgain = m_awaitsLossCheck = false;
    const bool quickStart = !m_gap.wasEverWhole() && m_keyCount >= 0 && m_keyCount <= quickStartKeys;
    // So few keys stay within the budget by the time between two passes alone; holding them back would only make a
    // change that no event told of (SWAPDB) be seen later.
    const bool isTiny = m_keyCount >= 0 && m_keyCount <= tinyKeySpace;
    const bool recovering = m_gap.isOpen() && m_keyCount >= 0 && m_keyCount <= quickRecoveryKeys;
    m_verifier.budget().setLifted(recovering || quickStart || isTiny);
    // Who was made a replica has forgotten his locks: that has to be known before they are missed.
    if (m_gap.wasEverWhole())
        m_roleCheck.ask();
    const bool areReadsHarmless = m_isNoTouchOn || readEffectOf(m_roleCheck.facts()) == ReadEffect::None;
    m_passMark = m_verifier.dropped().beginScan();
    m_passes.start(m_options.pace, thorough || m_isDeepWanted,
        m_options.deep || m_isDeepWanted || (m_options.isDeepIfHarmless && areReadsHarmless));
    searchFirst();
    Q_EMIT statusChanged();
}

void NodeWatcher::startOrPostponePass()
{
    const SteadyTime scannedAt = m_passes.progress().completedAt.value_or(SteadyTime());
    const auto sinceScan = std::chrono::duration_cast<Milliseconds>(m_clock.now() - scannedAt);
    const Milliseconds postponement = scanPostponement(m_tracker.triage().takeLeftToScan(), m_keyCount, sinceScan);
    const bool isUpToDate = m_gap.isWhole() && hearsEverything() && !m_readError;
    if (!isUpToDate || postponement == 0ms)
        return startPass(!m_gap.isWhole());

    schedulePass(std::min(passInterval(), postponement));
    m_passes.checkSilentChanges([this](bool mayHaveChanged) {
        if (mayHaveChanged && m_connection.isReady() && m_gap.isWhole() && !m_passes.isRunning())
            startPass(false);
    });
}

void NodeWatcher::schedulePass(Milliseconds wait)
{
    // Whoever asks again and again must not push it back for ever.
    const bool comesEarlier = m_passTimer.isActive() && m_passTimer.remainingTimeAsDuration() <= wait;
    if (!m_passes.isRunning() && m_options.follow && !comesEarlier)
        m_passTimer.start(wait);
}

Milliseconds NodeWatcher::passInterval() const
{
    if (hearsEverything())
        return restWhenQuiet(restAfterPass(m_passes.lastDuration(), m_keyCount, m_rarity), m_quietPasses);
    return m_rarity * restWhilePolling(m_options.pace, m_keyCount, m_options.probesEagerly);
}

void NodeWatcher::handlePassCompleted()
{
    // Whoever looks only once is not told "complete" before it is known who answered, and that he still does.
    // The same reply counts the evictions, which even the shortest scan can cause.
    const bool needsConfirmation = m_passes.lastDuration() > longLook || m_roleCheck.facts().canEvict();
    if (!m_options.follow && !m_isConfirmed && needsConfirmation) {
        m_isConfirmed = true;
        m_roleCheck.confirm();
    }
    if (!m_options.follow && !m_roleCheck.isSettled()) {
        m_isPassOwed = true;
        return;
    }
    // One round trip later the locks that the pass found missing have left the table.
    if (m_verifier.lossCheck().isDeferring()) {
        m_awaitsLossCheck = true;
        return;
    }
    m_readError.reset();
    m_tracker.completePass();
    if (m_options.follow) {
        m_jobs.start();
        m_jobRecords.start();
        m_jobQueues.start();
    } else {
        m_tracker.reviewAllHolds();
    }
    m_isDeepWanted = false;
    m_verifier.dropped().forgetExcessBefore(m_passMark);
    if (isScanningOnReplica())
        m_verifier.dropped().forgetBefore(m_passMark); // such a pass skips no key
    const quint64 deferred = m_verifier.dropped().total();
    if (m_options.follow)
        m_passes.backfill(std::exchange(m_deferredBefore, deferred) != deferred || !hearsEverything());
    m_roleCheck.notePass();
    if (!m_gap.isWhole())
        m_verifier.lossCheck().pulse(false); // the replication offset that includes the locks just found
    m_verifier.budget().setLifted(false);
    m_quietPasses = m_gap.isWhole() ? m_quietPasses + 1 : 0;
    m_gap.close();
    Q_EMIT statusChanged();
    Q_EMIT passCompleted();
    if (m_passAgain)
        startPass(true);
    else
        schedulePass(passInterval());
}

/// The server was a master at first: what was seen is neither its old data nor its new.
void NodeWatcher::concludeLook()
{
    if (m_roleCheck.isDemoted() && !std::exchange(m_isLookRepeated, true))
        startPass(true);
    else
        handlePassCompleted();
}

void NodeWatcher::handlePassFailed(const Error& error)
{
    if (m_link != LinkState::Ready || error.kind == ErrorKind::ConnectionLost || error.kind == ErrorKind::Cancelled)
        return; // handleLinkLost() decides
    if (isFinal(error) || !m_options.follow) {
        giveUp(error);
        return;
    }
    m_readError = error;
    const bool isRefused = error.kind == ErrorKind::NotSupported || error.kind == ErrorKind::Server;
    schedulePass(isRefused ? Milliseconds(refusalDelay) : Milliseconds(retryDelay));
    Q_EMIT statusChanged();
}

void NodeWatcher::fillStatus(WatchStatus& status) const
{
    status.link = m_link;
    status.wasReady = m_wasReady;
    status.error = m_linkError ? m_linkError : m_readError;
    m_feed.fillStatus(status);
    // Nothing is heard before the way is chosen, nor without a link, nor until the subscription stands.
    if (!m_options.follow || !m_probed || (m_subscribeTimer.isActive() && m_feed.isWaiting()))
        status.listening = ListenMode::None;
    if (!status.error)
        status.error = m_permissionError;
    status.completeness = m_passes.progress();
    status.troubles = m_roleCheck.troubles();
    status.completeness.complete = m_gap.isWhole() && !status.hidingTrouble();
    if (m_connection.spec().scanOnReplica)
        status.scan = m_replica.source();
    status.gapOpen = m_gap.isOpen();
    status.gapSinceMs = m_gap.sinceMs();
    if (const std::optional<qint64> sinceMs = stalledSinceMs(); sinceMs && m_gap.isWhole()) {
        status.completeness.complete = false;
        status.gapOpen = true; // the next pulse opens it
        status.gapSinceMs = *sinceMs;
    }
    if (m_isSilent)
        status.silentSince = m_connection.silentSince(answerPatience);
    const ServerFacts& facts = m_roleCheck.facts();
    status.serverFlavour = facts.flavour;
    status.serverVersion = facts.version;
    status.serverRole = facts.role;
    status.identity = observedServer(facts);
    status.errors = m_roleCheck.errorCounts();
    status.clockOffset = m_verifier.queue().serverClock().offset();
    status.roundTrip = m_roundTrip;
    status.fingerprints = m_served.fingerprints;
    status.fingerprintsRefused = m_served.refused;
    status.budgetKeysPerSecond = m_verifier.budget().keysPerSecond();
    status.budgetBytesPerSecond = m_verifier.budget().bytesPerSecond();
    status.clientEvidence = m_verifier.clientEvidence();
    status.connections = m_verifier.connections();
    status.pollingObstacle = m_verifier.pollingObstacle();
    status.verifyBacklog = m_verifier.queue().backlog();
    status.possible = m_tracker.possibleCount();
    status.nonLocks = m_tracker.nonLocks().count();
    status.possibleSample = m_tracker.possibleSample();
    if (m_options.holds)
        addEarlierAges(status.possibleSample, m_options.holds->earlier());
    status.stalledJobs = m_jobRecords.stalledJobs() + m_jobQueues.stalledJobs();
    status.unreadQueues = m_jobQueues.unreadQueues();
    status.partlyReadQueues = m_jobQueues.partlyReadQueues();
    status.unreadable = m_tracker.unreadable().count();
    status.unreadableKeys = m_tracker.unreadable().names();
    status.sampledOut = m_passes.sampledOut();
    status.refusal = m_tracker.refusal();
    status.elsewhere.clear();
    // Where all are watched there are no others. Else one place tells of its server for all: there may be hundreds.
    const QList<qint32>& watched = m_options.databases.numbers;
    const bool isFirst = watched.isEmpty() || watched.first() == m_connection.spec().database;
    if (!m_options.databases.all && isFirst) {
        for (auto database = facts.databases.cbegin(); database != facts.databases.cend(); ++database)
            status.elsewhere.append({ database.key(), database.value() });
    }
    status.eventsTotal = m_eventsTotal;
    status.eventsMerged = m_verifier.queue().merged();
    status.eventsDeferred = m_verifier.dropped().total();
    status.hasDroppedChanges = m_verifier.dropped().mayHideLocks();
    status.pollInterval
        = status.listening == ListenMode::Polling ? passInterval() + m_passes.lastDuration() : Milliseconds(0);
}

TrafficCounters NodeWatcher::traffic() const
{
    TrafficCounters sum = m_connection.traffic();
    sum += m_feed.traffic();
    return sum;
}

void NodeWatcher::handleEvent(const KeyEvent& event)
{
    ++m_eventsTotal;
    m_quietPasses = 0;
    if (m_probed && !stalledSinceMs())
        m_verifier.handleEvent(event, m_gap.isWhole());
}

void NodeWatcher::handleReadFailure(const Error& error)
{
    if (!m_options.follow) {
        giveUp(error);
        return;
    }
    m_tracker.noteInterruption();
    // A pass with holes in it is none.
    m_passes.abort();
    confirmUnchangedLocks(lastHeardMs());
    m_gap.doubt();
    m_readError = error;
    schedulePass(retryDelay);
    Q_EMIT statusChanged();
}

void NodeWatcher::handleRefusal(const Error& error)
{
    if (!m_permissionError)
        m_permissionError = error;
}

void NodeWatcher::noteSilence()
{
    if (m_connection.silentSince(shortestServerStall))
        m_tracker.noteInterruption();

    const bool isSilent = m_connection.silentSince(answerPatience).has_value();
    if (std::exchange(m_isSilent, isSilent) != isSilent)
        Q_EMIT statusChanged();
}

std::optional<qint64> NodeWatcher::stalledSinceMs() const
{
    const auto elapsed = std::chrono::duration_cast<Milliseconds>(steadyNow() - m_pulsedAt);
    if (!m_pulseTimer.isActive() || elapsed <= longestPulseInterval)
        return {};
    return m_clock.wallNow().toMSecsSinceEpoch() - elapsed.count();
}

void NodeWatcher::openGapIfStalled()
{
    if (const std::optional<qint64> sinceMs = stalledSinceMs())
        openGap(*sinceMs);
}

void NodeWatcher::openGap(qint64 sinceMs)
{
    confirmUnchangedLocks(sinceMs);
    m_gap.open(sinceMs);
}

void NodeWatcher::confirmUnchangedLocks(qint64 latestMs)
{
    if (hearsEverything())
        confirmHeardUntil(std::min(latestMs, m_feed.heardUntilMs(m_feed.mode())));
}

void NodeWatcher::confirmHeardUntil(qint64 heardUntilMs)
{
    if (!m_gap.isWhole())
        return;
    // A change that was announced after the last reply may have been lost together with its read.
    const qint64 agoMs = m_clock.wallNow().toMSecsSinceEpoch() - std::min(heardUntilMs, lastHeardMs());
    m_verifier.confirmUnchanged(m_clock.now() - Milliseconds(std::clamp<qint64>(agoMs, 0, maximumTtlMs)));
}

/// Notifications carry no time, so those that were buffered during the stall would all be dated now. A new
/// subscription discards them, and a scan closes the gap.
void NodeWatcher::recoverFromStall()
{
    openGapIfStalled();
    for (QTimer* timer : { &m_probeTimer, &m_passTimer, &m_subscribeTimer, &m_flushTimer, &m_pulseTimer })
        timer->stop();
    m_probed = m_isSilent = m_awaitsLossCheck = false;
    m_roleCheck.end();
    m_passes.abort();
    m_catchUp.stop();
    m_search.stop();
    m_feed.stop();
    probe();
    Q_EMIT statusChanged();
}

void NodeWatcher::pulse()
{
    if (stalledSinceMs()) {
        recoverFromStall();
        return;
    }
    m_pulsedAt = steadyNow();
    updateReadEffect(); // the eviction policy can change
    m_feed.takeFacts(m_roleCheck.facts());
    noteSilence();
    followDroppedChanges();
    if (std::ranges::any_of(m_roleCheck.facts().troubles, preventsRenewals))
        m_tracker.noteInterruption();
    m_connection.send({ "DBSIZE" }, [this, sentAt = m_pulsedAt](const Result<ReplyView>& reply) {
        if (reply || isRefusal(reply.error()))
            m_roundTrip = steadyNow() - sentAt;
        else
            m_tracker.noteInterruption(); // such as BUSY or LOADING
        noteSilence();
        if (reply)
            handleKeyCount(reply->toInteger());
    });
    // Without SCAN, no pass finds the named key.
    if (m_readError && m_readError->command == "SCAN" && !m_options.namedKey.isEmpty())
        m_verifier.queue().request(m_options.namedKey, VerifyQueue::Priority::Visible, { .wasSkipped = true });
    const bool isCheck = ++m_pulses % pulsesPerCheck == 0;
    // The answer names all databases. They take turns: what one of them is told of the server is told for all.
    const bool isOurTurn = isCheck && (m_pulses / pulsesPerCheck + m_connection.spec().database) % m_rarity == 0;
    // A diagnosis reports the evictions between its start and its end, so their count must be recent.
    const bool countsEvictions
        = m_roleCheck.facts().canEvict() && (m_pulses + m_connection.spec().database) % m_rarity == 0;
    if (isOurTurn || countsEvictions)
        m_roleCheck.ask();
    m_verifier.lossCheck().pulse(isOurTurn && m_tracker.store().size() > 0);
    if (isCheck) {
        m_feed.recheck();
        readClock();
        lookForReleaseScript();
    } else if (!m_verifier.queue().serverClock().isPrecise()) {
        readClock();
    }
}

void NodeWatcher::followDroppedChanges()
{
    const bool hasDropped = m_verifier.dropped().mayHideLocks();
    if (std::exchange(m_hadDroppedChanges, hasDropped) != hasDropped)
        Q_EMIT statusChanged();

    const auto keys = quint64(std::max<qint64>(m_keyCount, 0));
    if (!m_probed || !m_catchUp.takeTurn(keys))
        return;
    if (!isScanningOnReplica())
        m_catchUp.start(m_options.pace, keys);
    else if (m_gap.isWhole() && !m_passes.isRunning())
        startPass(false); // the operator wants no SCAN on the master
}

void NodeWatcher::readFingerprints()
{
    m_probedScripts = 0;
    probeFingerprints(m_connection, m_tracker.registry(), [this](const ServedLibraries& served) {
        m_served = served;
        m_tracker.setServed(served.families);
    });
}

/// redis-py loads its script with the first release, which comes after the reconnection if the server has restarted.
void NodeWatcher::lookForReleaseScript()
{
    const ServerFacts& facts = m_roleCheck.facts();
    const qint64 scripts = facts.scripts + facts.evictedScripts;
    const bool isSettled = m_served.refused || m_served.families.test(redisPyReleaseBit);
    if (isSettled || std::exchange(m_probedScripts, scripts) == scripts || scripts <= 0)
        return;

    probeFingerprints(m_connection, m_tracker.registry(), [this](const ServedLibraries& served) {
        if (!served.families.test(redisPyReleaseBit))
            return;

        m_served = served;
        m_tracker.setServed(served.families);
        refresh(false); // keys that were read as data may be its locks
    });
}

void NodeWatcher::readClock()
{
    m_isClockAsked = true;
    m_connection.send({ "TIME" }, [this, sentAt = m_clock.now()](const Result<ReplyView>& reply) {
        m_isClockAsked = false;
        if (!reply || reply->size() != 2) {
            m_tracker.explainDeadlines(Milliseconds(0));
            return; // without the right to ask, our own clock has to do
        }
        const qint64 serverMs = reply->at(0).toInteger() * 1000 + reply->at(1).toInteger() / 1000;
        const Milliseconds jump = m_verifier.queue().serverClock().jumpBy(sentAt, m_clock.now(), serverMs);
        m_tracker.explainDeadlines(jump);
        m_verifier.queue().serverClock().note(sentAt, m_clock.now(), serverMs);
        if (jump.count() != 0)
            refresh(); // locks at rest would keep what was reckoned for a minute
    });
}

void NodeWatcher::handleKeyCount(qint64 keys)
{
    // FLUSHDB, FLUSHALL and SWAPDB announce nothing; a sudden change of the number of keys gives most of them away.
    const qint64 before = std::exchange(m_keyCount, keys);
    if (keys == 0 && before > 0 && m_tracker.store().size() > 0)
        m_verifier.lossCheck().sample();
    const bool sudden = std::abs(keys - before) > before / 5 + 10;
    if (before >= 0 && sudden && m_gap.isWhole() && !m_passes.isRunning())
        startPass(false);
}

} // namespace lockscope

#include "moc_nodewatcher.cpp"
