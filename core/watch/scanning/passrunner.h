// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/async/steppedwork.h"
#include "watch/scanning/backfill.h"
#include "watch/scanning/keyselector.h"
#include "watch/scanning/scanner.h"
#include "watch/scanning/scanreplica.h"
#include "watch/state/knownnonlocks.h"
#include "watch/state/locktracker.h"
#include "watch/state/verifyqueue.h"

#include <QObject>

namespace lockscope {

/// One complete look at the key space: SCAN, a read of each key that KeySelector selects, then (the sweep) a
/// read of each known lock that neither the pass nor an event has touched since its start. Nothing is removed by guess.
/// Where every change is heard, most keys are only named, unless something has happened that no event tells of.
/// Where a replica bears it, the SCAN runs there, and so does a first read of keys that are not known: what could be no
/// lock costs the master nothing, and what could be one is read on the master.
class PassRunner final : public QObject {
    Q_OBJECT
public:
    /// `settled` outlives it.
    PassRunner(Connection& connection, const Clock& clock, LockTracker& tracker, VerifyQueue& queue,
        KnownNonLocks& settled, QList<QByteArray> globs, QObject* parent = nullptr);

    ~PassRunner() override;

    /// `replica` outlives it.
    void useReplica(ScanReplica& replica);
    /// `observer` gets every key that a scan returns, whether or not it is read.
    void observeKeys(UniqueFunction<void(QByteArrayView)> observer) { m_observer = std::move(observer); }
    /// `thorough`: every key is read, and somebody waits for it. Otherwise not those known locks that were read just
    /// before, nor the keys that rest in KnownNonLocks.
    /// `deep`: large groups are not sampled.
    void start(Pace pace, bool thorough, bool deep = false);
    /// Asks whether a command such as SWAPDB may have changed keys without an announcement since the last pass began.
    /// The answer is also true if the server does not tell. `handler` is called exactly once.
    void checkSilentChanges(UniqueFunction<void(bool)> handler);
    /// Reads the keys of globs without wildcards directly, instead of scanning for them. Call it before start().
    void preferDirectReads() { m_readsDirectly = !m_literalKeys.isEmpty(); }
    /// The master's kind of cursor; see Scanner::allowSplit(). Opaque also prevents a split on a replica.
    void allowSplit(ScanCursor kind) { m_masterCursor = kind; }
    /// Stops the backfill, too.
    void abort();
    /// What a read on the master does to eviction; see KeySelector::setReadEffect().
    void setReadEffect(ReadEffect effect, bool countsReads);
    /// After a pass: starts to read the skipped keys in the background, if that is due and cannot affect eviction.
    /// `mayHaveChanged`: writes to skipped keys may have gone unread since the last call.
    void backfill(bool mayHaveChanged);
    /// Keys that the last pass skipped and that have not been read since.
    [[nodiscard]] quint64 sampledOut() const { return m_backfilledAt ? 0 : m_sampledOut; }
    [[nodiscard]] bool isRunning() const { return m_phase != Phase::Idle; }
    /// Of the running or last pass. `complete` is left to the watcher.
    [[nodiscard]] Completeness progress() const;
    [[nodiscard]] Milliseconds lastDuration() const { return m_passTime; }

Q_SIGNALS:
    void completed();
    void backfilled(); ///< sampledOut() has changed
    void failed(const lockscope::Error& error); ///< ended early

private:
    enum class Phase : quint8 { Idle, Asking, Choosing, Counting, Scanning, Reading, Sweeping };

    void stopPass();
    void askForSilentChanges();
    void choose();
    void count();
    void beginScan(const Result<ReplyView>& size);
    void readLiteralKeys();
    [[nodiscard]] bool letsNonLocksRest() const { return m_isRestful || (!m_thorough && !m_nonLocks.isHeard()); }
    void receiveKey(QByteArrayView key);
    [[nodiscard]] bool isSettled(QByteArrayView key);
    void requestKey(QByteArrayView key);
    void readLateKeys(const std::vector<QByteArray>& keys);
    void receiveFromReplica(const KeyReading& reading);
    [[nodiscard]] size_t backlog() const;
    void endScan(const Status& status);
    void advance();
    void finishReading();
    void readPostponed();
    void sweep();
    void complete();

    Connection& m_connection;
    const Clock& m_clock;
    LockTracker& m_tracker;
    VerifyQueue& m_queue;
    KnownNonLocks& m_nonLocks;
    const bool m_isEveryKeyWanted; ///< the operator named no keys
    const QByteArrayList m_literalKeys; ///< all that the operator's globs can match; empty if a glob has a wildcard
    bool m_readsDirectly = false; ///< m_literalKeys, instead of a scan
    Scanner m_scanner;
    KeySelector m_selector;
    Backfill m_backfill;
    SteppedWork m_walk; ///< over all known locks; the pass waits for it
    UniqueFunction<void(QByteArrayView)> m_observer;
    ScanReplica* m_replica = nullptr;
    ReplicaLink* m_link = nullptr; ///< where the running pass looks; null: on the master
    Phase m_phase = Phase::Idle;
    Pace m_pace = Pace::Auto;
    quint32 m_pass = 0;
    bool m_thorough = true;
    bool m_deep = false;
    ScanCursor m_masterCursor = ScanCursor::Opaque;
    bool m_areSmallGroupsRead = false;
    bool m_arePostponedRead = false;
    bool m_isRescan = false; ///< a second SCAN, for groups whose lock was found after keys had been skipped
    bool m_isBackfillDue = false;
    quint64 m_sampledOut = 0;
    std::optional<SteadyTime> m_backfilledAt; ///< when the keys that passes skip were last read
    bool m_isRestful = false; ///< what has not changed is not read
    std::optional<quint64> m_silentChanges; ///< when the last pass began
    quint64 m_keysExpected = 0;
    SteadyTime m_startedAt {};
    std::optional<SteadyTime> m_completedAt;
    Milliseconds m_passTime { 0 };
};

} // namespace lockscope
