// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/async/completion.h"
#include "base/async/steppedwork.h"
#include "base/uniquefunction.h"
#include "deployment/evidencekeeper.h"
#include "deployment/memory/observedholders.h"
#include "locks/status/databasechoice.h"
#include "memory/agewriter.h"
#include "memory/holdtimes.h"
#include "memory/inheritedholds.h"
#include "memory/memoryfiles.h"

#include <deque>

#include <QDeadlineTimer>

namespace lockscope {

class HoldHistory;
class LockRecorder;
struct DeploymentOptions;
struct ReleaseImpact;

/// What is already known about one deployment: the evidence of earlier commands, the local recording and a shared
/// recorder. It is the only reader of these sources for a live deployment. Files are read in the background, once
/// the servers have identified themselves. Engine thread.
class LockMemory final : public QObject {
public:
    /// `watch` may be null, and outlives this object. `clock` dates what is stored and recalled, while the timers that
    /// start a save run in real time. Pool threads read `clock`, so it must also outlive a pending read or save.
    LockMemory(WatchEngine* watch, const DeploymentOptions& options, const Clock& clock = SystemClock::instance());
    ~LockMemory() override; ///< blocks until the ages are saved
    Q_DISABLE_COPY_MOVE(LockMemory)

    /// The source that traces and deltas also add to.
    [[nodiscard]] EvidenceKeeper& evidence() { return m_evidence; }
    [[nodiscard]] ObservedHolders& observedHolders() { return m_observedHolders; }
    /// The recorder of this process; null for none. A window stores evidence only while it has one.
    void setRecorder(std::shared_ptr<const LockRecorder> recorder);
    void useRecorder(const RecorderCopy& copy);
    /// As OperationService::checkLoadedData().
    using LoadCheck = std::function<void(const QByteArray& key, UniqueFunction<void(SteadyTime)> handler)>;
    void setLoadCheck(LoadCheck check) { m_loadCheck = std::move(check); }

    /// Runs `task` once the holds of all sources are known; at once if they are.
    void whenLoaded(UniqueFunction<void()> task);
    /// The same, before apply() for this key.
    void whenLoadedFor(const QByteArray& key, UniqueFunction<void()> task);
    /// The watch's locks, with all that is known of their holds. Requires a watch.
    [[nodiscard]] LockSnapshot snapshot();
    /// Sets ReleaseImpact::known, and raises the age in ReleaseImpact::seen.
    void apply(ReleaseImpact& impact);
    /// Keeps the age of a lock that was read without a watch, because the read may have reset its idle time. Returns
    /// whether the age is worth keeping.
    bool noteRead(LockRecord lock);
    /// Keeps the age of a key that the watch does not list. Returns `lock` with the presumed age of an earlier command.
    [[nodiscard]] LockRecord noteUnlisted(LockRecord lock);
    /// Names a server on which such a lock was read.
    void noteServer(const ServerIdentity& server);
    /// Saves the latest ages and hold times. Call it before the watch stops.
    void finish();
    using RecallListener = std::function<void(const Recall&)>;
    /// `listener` gets the result in this thread, and may be empty.
    void recall(const RecallQuery& query, Completion<std::shared_ptr<const Recall>> completion,
        const RecallListener& listener = {});
    void memorize(const ProblemReport& report);

private:
    struct Reading {
        MemoryPlaces places;
        RecallQuery query;
        MemoryContents contents {};
        const Clock* clock = nullptr; ///< for a read in the pool
    };
    struct Request {
        RecallQuery query;
        UniqueFunction<void()> done;
    };
    struct AgeSearch;

    void read(const RecallQuery& query, UniqueFunction<void()> done);
    void readNext();
    void checkLoadedData(const std::shared_ptr<Reading>& reading);
    void finishRequest(Reading reading);
    void takeContents(Reading reading);
    void readOtherNamesNow();
    void awaitIdentity();
    void followServers();
    void followHoldTimes();
    void onPassCompleted();
    [[nodiscard]] SteadyTime serverStart() const;
    void useEarlierHolds();
    void useEarlierHolds(const PresentServers& present);
    void saveAges();
    [[nodiscard]] bool searchAges(AgeSearch& search);
    void finishAgeSearch(AgeSearch& search);
    [[nodiscard]] QSet<LockPlace> endedFlags();
    void writeAges(AgeUpdate update);
    void scheduleAgeSave(Milliseconds searchTime);
    [[nodiscard]] QList<ServerIdentity> watchedServers() const;
    [[nodiscard]] bool isWatchedDatabase(qint32 database) const;
    [[nodiscard]] std::shared_ptr<const Recall> recalled(const RecallQuery& query);
    void addProblems(Recall& recall, const RecallQuery& query);

    WatchEngine* const m_watch;
    const Clock& m_clock;
    const std::shared_ptr<HoldHistory> m_holds; // shared with the watch
    const EvidenceFiles m_files;
    const DatabaseChoice m_databases;
    const QByteArray m_namedKey; // that the command was asked about; may be empty
    const bool m_hasWindow;
    const bool m_isShort; // a command that ends after one look
    const bool m_follows;
    const bool m_presumesAges;
    const bool m_needsProvenAges;
    EvidenceKeeper m_evidence;
    std::shared_ptr<const LockRecorder> m_recorder;
    LoadCheck m_loadCheck;
    MemoryPlaces m_places;
    ObservedHolders m_observedHolders { m_places };
    MemoryContents m_contents; // of the latest read, without its holds once the watch has them
    std::deque<Request> m_requests; // the first one is being read
    std::vector<UniqueFunction<void()>> m_waiting; // for the requests
    QList<ServerIdentity> m_replacedServers; // until a scan shows whether their data has survived
    HoldTimesKeeper m_holdTimes;
    AgeWriter m_ages;
    QHash<LockPlace, LockRecord> m_read; // the locks that were read without a watch, or that it does not list
    QSet<LockPlace> m_storedFlags; // the stored holds that have neither a TTL nor an idle time
    QTimer m_ageSave;
    SteppedWork m_ageSearch; // for the oldest holds of the watch; m_ageSave rests meanwhile
    QTimer m_identityCheck; // runs until the servers have answered or failed
    QDeadlineTimer m_identityLimit;
    SteadyTime m_holdsNeededUntil = SteadyTime::max(); // until the first scan has ended
    QTimer m_holdsExpiry;
    SteadyTime m_loadedAt = unknownTime; // of a recent restart with data; only checked if m_contents needs it
    bool m_isStale = true; // a source has appeared since the latest request
    bool m_hasRead = false; // a read has begun
    bool m_wasScanned = false;
    bool m_hasNewHolds = false; // in m_contents
};

} // namespace lockscope
