// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/fingerprintprobe.h"
#include "watch/jobqueuewatch.h"
#include "watch/jobrecordwatch.h"
#include "watch/jobwatch.h"
#include "watch/listening/changefeed.h"
#include "watch/notificationbarrier.h"
#include "watch/scanning/catchupscan.h"
#include "watch/scanning/passrunner.h"
#include "watch/serverrolecheck.h"
#include "watch/state/lockverifier.h"
#include "watch/state/tablegap.h"

namespace lockscope {

/// Keeps the locks of one server true: its connections, what it hears, when it looks, and how it heals a gap. A sudden
/// change of DBSIZE begins a pass, too: FLUSHDB, FLUSHALL and SWAPDB announce nothing.
class NodeWatcher final : public QObject {
    Q_OBJECT
public:
    NodeWatcher(const ConnectionSpec& spec, const std::shared_ptr<const CommandGate>& gate, WatchOptions options,
        const Clock& clock, LockTracker& tracker, QObject* parent = nullptr);
    ~NodeWatcher() override;

    /// Before start(): this server follows another one in its place (a failover), and nothing was heard since then.
    void assumeGap(qint64 sinceMs) { m_gap.inherit(sinceMs); }
    void start();
    void stop();
    /// `deep`: the pass reads every candidate key instead of sampling large groups.
    void refresh(bool deep = false);
    /// The families or the slots have changed: the table is whole again after a pass that begins now.
    void examineAnew();
    /// Deployment::lookFor()
    void lookFor(const QByteArray& glob);
    [[nodiscard]] LinkState link() const { return m_link; }
    [[nodiscard]] const TableGap& gap() const { return m_gap; }
    /// Wall clock of the server's last sign of life.
    [[nodiscard]] qint64 lastHeardMs() const { return m_connection.lastHeardMs(); }
    /// Call before the locks become unconfirmed. While the server announces changes, unchanged locks are rarely read,
    /// so their last confirmation is the last sign of life on the subscription, but no later than `latestMs`.
    void confirmUnchangedLocks(qint64 latestMs);
    /// The connection of the scans and reads.
    [[nodiscard]] Connection& connection() { return m_connection; }
    [[nodiscard]] LockVerifier& verifier() { return m_verifier; }
    void answerNotificationQuestion(bool enable) { m_feed.answerNotificationQuestion(enable); }
    void setLimits(const LoadBudget::Limits& limits);

    /// Whether the table is complete, and no subscription, scan or read is pending.
    [[nodiscard]] bool isIdle();
    /// Calls `handler` once the reads or the scan for all changes so far are pending, or with an error.
    void markChanges(UniqueFunction<void(Status)> handler);
    /// Calls `handler` once all commands so far have their replies, or with an error.
    void markReplies(UniqueFunction<void(Status)> handler);

    /// Everything of the status but rates and number of locks.
    void fillStatus(WatchStatus& status) const;
    [[nodiscard]] TrafficCounters traffic() const;

Q_SIGNALS:
    void statusChanged();
    void passCompleted();
    void failed(const lockscope::Error& error); ///< permanent; has stopped

private:
    void connectJobs();
    void handleReady();
    void probe();
    void handleFacts(const Result<ServerFacts>& facts);
    void watchHere(const ServerFacts& facts);
    void handleSlowProbe(const Error& error);
    void handleLinkLost(const Error& error);
    void handleSubscribed();
    void handleDeafness(qint64 heardUntilMs);
    void handleHearingChanged();
    void handleFlush();
    void lookForFlush();
    void handleOverload();
    void handleEvent(const KeyEvent& event);
    void handleReadFailure(const Error& error);
    void handleRefusal(const Error& error);
    void handlePassCompleted();
    void handlePassFailed(const Error& error);
    void concludeLook();

    [[nodiscard]] bool hearsEverything() const { return m_feed.mode() != ListenMode::Polling; }
    /// `thorough`: as PassRunner says.
    void startPass(bool thorough);
    void startOrPostponePass();
    void updateReadEffect();
    void searchFirst();
    void schedulePass(Milliseconds wait);
    [[nodiscard]] Milliseconds passInterval() const;
    void pulse();
    void followDroppedChanges();
    [[nodiscard]] bool isScanningOnReplica() const { return !m_replica.source().replica.isEmpty(); }
    /// If this thread has not run for several seconds: the wall clock, in ms, of the last time that it did.
    [[nodiscard]] std::optional<qint64> stalledSinceMs() const;
    void confirmHeardUntil(qint64 heardUntilMs);
    void openGap(qint64 sinceMs);
    void openGapIfStalled();
    void recoverFromStall();
    void noteSilence();
    void readClock();
    void readFingerprints();
    void lookForReleaseScript();
    void handleKeyCount(qint64 keys);
    void giveUp(const Error& error);

    const WatchOptions m_options;
    const Clock& m_clock;
    LockTracker& m_tracker;
    TableGap m_gap;
    Connection m_connection;
    LockVerifier m_verifier;
    ServerRoleCheck m_roleCheck;
    ScanReplica m_replica;
    PassRunner m_passes;
    CatchUpScan m_catchUp { m_connection, m_clock, m_verifier.queue(), m_verifier.dropped() };
    Scanner m_search; ///< of m_sought, beside the first pass
    ChangeFeed m_feed;
    NotificationBarrier m_barrier { m_feed, m_clock, m_tracker };
    JobWatch m_jobs { m_connection, m_clock, m_tracker, m_verifier.budget() };
    JobRecordWatch m_jobRecords { m_connection, m_clock, m_tracker, m_verifier.budget(), m_options.probesEagerly };
    JobQueueWatch m_jobQueues { m_connection, m_clock, m_verifier.budget(), m_options };

    QTimer m_probeTimer; ///< until the server is asked again what it is
    QTimer m_passTimer;
    QTimer m_pulseTimer;
    QTimer m_subscribeTimer; ///< how long a pass waits for the subscription
    QTimer m_flushTimer; ///< a flush was heard, and is looked into when it runs out

    LinkState m_link = LinkState::Connecting;
    std::optional<Error> m_linkError;
    std::optional<Error> m_readError; ///< why the table is not whole although the link is up
    std::optional<Error> m_permissionError; ///< something is refused, and we do without
    bool m_isClockAsked = false;
    bool m_isPassOwed = false; ///< a single listing has ended, and it is not known yet who answered
    bool m_isConfirmed = false; ///< he was asked again who he is
    bool m_isLookRepeated = false;
    ServedLibraries m_served;
    qint64 m_probedScripts = 0; ///< the server's count of scripts at the latest lookForReleaseScript()
    bool m_probed = false; ///< on this link
    bool m_isSilent = false; ///< it was told that the server owes an answer
    bool m_passAgain = false;
    bool m_isDeepWanted = false; ///< until a deep pass has completed
    bool m_isNoTouchOn = false; ///< CLIENT NO-TOUCH, on this connection
    quint64 m_deferredBefore = 0; ///< DroppedChanges::total() after the last pass
    DroppedChanges::Mark m_passMark = 0; ///< of the running or last pass
    bool m_hadDroppedChanges = false; ///< at the latest pulse
    int m_quietPasses = 0; ///< completed since the last event or gap
    bool m_awaitsLossCheck = false; ///< a pass has ended, and some of its readings are deferred
    SteadyTime m_flushPassAt {}; ///< when a flush last made us look
    SteadyTime m_pulsedAt {}; ///< steadyNow(); valid while m_pulseTimer is active
    quint64 m_eventsTotal = 0;
    qint64 m_keyCount = -1;
    std::optional<SteadyTime::duration> m_roundTrip; ///< of the latest pulse
    QByteArray m_sought; ///< lookFor()
    bool m_wasReady = false;
    int m_cutLinks = 0; ///< that the server has closed while a command was awaited
    int m_pulses = 0;
    int m_rarity = 1; ///< so many times rarer than a single database this one is looked at
};

} // namespace lockscope
