// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "base/uniquefunction.h"
#include "locks/changes/lockdelta.h"
#include "redis/topology/servertopology.h"
#include "watch/watchoptions.h"

#include <QObject>

#include <memory>

namespace lockscope {

class LockStore;
struct TrafficCounters;

/// Keeps the table of live locks of a deployment true: subscribes, scans, verifies, keeps deadlines, notices gaps and
/// heals them, on every node and in every database that is watched (a *place*). Of independent masters each lock is one
/// row, with the votes of all. A node that is away makes no others' rows stale. Owns its connections. Lives in the
/// engine thread and is used only from there. Never writes to a server, except for the consented CONFIG SET.
class WatchEngine final : public QObject {
    Q_OBJECT
public:
    /// `topology` outlives it and is started by whoever owns it.
    WatchEngine(ServerTopology& topology, std::shared_ptr<const CommandGate> gate, WatchOptions options,
        const Clock& clock = SystemClock::instance(), QObject* parent = nullptr);
    /// One standalone server.
    WatchEngine(const ConnectionSpec& spec, std::shared_ptr<const CommandGate> gate, WatchOptions options,
        const Clock& clock = SystemClock::instance(), QObject* parent = nullptr);
    ~WatchEngine() override;

    void start();
    void stop();
    /// Whether takeDelta() would bring something new.
    [[nodiscard]] bool hasDelta() const;
    /// Everything since the last call; the engine goes on marking changes per lock until the next one.
    [[nodiscard]] LockDelta takeDelta();
    /// Takes time in proportion to the number of locks. Periodic work uses store() instead.
    [[nodiscard]] LockSnapshot snapshot();
    /// The current locks, for reading with a StoreWalk. The store lives as long as the engine.
    [[nodiscard]] LockStore& store();
    /// The current record of one key, or null.
    [[nodiscard]] SharedLock find(qint32 database, const QByteArray& key);
    /// Whether a snapshot is as whole as it can be: every node that can be reached is complete. Which are missing, the
    /// status tells.
    [[nodiscard]] bool isSettled() const;
    /// Calls `handler` once takeDelta() has every change that the reachable servers announced before this call, and
    /// isSettled(). A watch that polls scans instead. This needs a moment without pending reads, and has no time limit;
    /// an engine that is destroyed first drops the handler. Requires WatchOptions::follow.
    void catchUp(UniqueFunction<void()> handler);
    [[nodiscard]] const WatchStatus& status();
    /// How many commands the watch has sent to this master. The count restarts if the master is replaced.
    [[nodiscard]] quint64 commandsSentTo(const Endpoint& master) const;
    [[nodiscard]] TrafficCounters trafficTo(const Endpoint& master) const; ///< likewise
    /// Deployment::lookFor()
    void lookFor(const QByteArray& glob);
    /// What the consumer has on screen: verified first.
    void setVisibleLocks(const std::vector<LockId>& ids);
    /// Reads these keys next: after an operation of ours, so that the table follows also without notifications.
    void verifyKeys(const QList<QByteArray>& keys);
    /// The same for a lock that the operation has restored: its age counts from now.
    void verifyCreated(const QByteArray& key);
    /// Recognises with these families from now on, and examines what is known anew; the registry outlives the engine.
    void useFamilies(const FamilyRegistry& registry);
    /// Sets WatchOptions::marks, from now on; they differ for this key.
    void useMarks(const KeyMarks& marks, const QByteArray& key);
    /// Sets WatchOptions::samplesAllPossible, from now on.
    void sampleAllPossible(bool all);
    /// Compares all holds with the earlier ones and the usual hold times now, instead of in the background.
    void reviewHolds();
    /// The operator's answer to the question whether to switch notifications on.
    void answerNotificationQuestion(bool enable);
    /// Sets WatchOptions::verifyRate, from now on.
    void setVerifyRate(int keysPerSecond);
    /// Starts a full pass now (F5).
    /// `deep`: this pass reads every candidate key instead of sampling large groups.
    void refresh(bool deep = false);

Q_SIGNALS:
    void deltaAvailable(); ///< hasDelta() turned true
    void passCompleted(); ///< a complete pass has ended, and isSettled()
    void statusChanged();
    void failed(
        const lockscope::Error& error); ///< a permanent refusal (authentication, permission): no use in trying on

private:
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace lockscope
