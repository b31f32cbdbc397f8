// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/evidenceledger.h"
#include "base/async/steppedwork.h"
#include "base/result.h"

#include <QMap>
#include <QTimer>

namespace lockscope {

class EvidenceFile;
class WatchEngine;

class UsedLockKeys;

/// Whether the key was released repeatedly, or was released after it had kept another client out. A live trace
/// remembers such a key as a lock. A pure function.
[[nodiscard]] bool isUsedAsLockInTrace(const TracedLock& lock);
/// Whether the trace behind `hold` has found that this key keeps clients out. A pure function.
[[nodiscard]] bool wasTracedAsBlocking(const LockPlace& place, const HoldEvidence& hold);

/// Connects the EvidenceLedger of a deployment to its watch, and shares the ledger with other Lockscope processes
/// through a file. Engine thread.
class EvidenceKeeper final : public QObject {
    Q_OBJECT
public:
    /// `watch` may be null, and outlives this object, as does `clock`. With an empty `file`, nothing is read or saved.
    EvidenceKeeper(WatchEngine* watch, const QString& file, const Clock& clock);
    ~EvidenceKeeper() override; ///< saves what has changed

    /// The file contains key names, so it is written only if the operator allows recordings. Initially false.
    void setMaySave(bool maySave) { m_maySave = maySave; }
    /// Also reads these files from now on, in which other processes keep evidence about the same servers.
    void readAlso(const QStringList& files);
    /// At the end of each trace, saves the keys that only their use shows to be locks. `promoted` are those that the
    /// watch lists for that reason; it outlives this object.
    void saveLockKeysIn(const QString& file, const UsedLockKeys& promoted);
    /// Also corrects the report by earlier evidence.
    void add(TraceReport& report);
    void applyNames(const HostNames& names);
    /// An operator has released this lock.
    void forget(const LockPlace& place);
    /// As EvidenceLedger::dropFixedMistakes().
    void dropFixedMistakes(const ProblemReport& report);

    [[nodiscard]] bool hasNews() const { return m_ledger.hasNews(); }
    /// Call this as soon as the delta is taken from the watch.
    void apply(LockDelta& delta);
    void apply(LockSnapshot& snapshot);
    /// Attaches evidence to one record. `server` is where it was read, if there is no watch.
    [[nodiscard]] SharedLock annotated(const SharedLock& lock, const ServerIdentity& server);
    /// The keys that recent traces have found blocking, each with the traceTokenId() of its value.
    [[nodiscard]] QList<std::pair<LockPlace, quint64>> blockingKeys();
    /// Why the stored evidence could not be read; empty if it could, or if there is none.
    [[nodiscard]] std::optional<Error> readError();

Q_SIGNALS:
    void newsAvailable();
    /// Clients wait for this key, but the watch does not list it.
    void lockDiscovered(qint32 database, const QByteArray& key);
    /// Clients acquire and release this key, but a scan would not list it. Emitted for every report that shows it.
    void lockUseSeen(const QByteArray& key);

private:
    [[nodiscard]] EvidenceLedger::Finder finder() const;
    void load();
    void save();
    void saveLockKeys(const TraceReport& report);
    void onChanged();

    WatchEngine* const m_watch;
    const Clock& m_clock;
    const std::shared_ptr<EvidenceFile> m_file; // shared with a running save; null if evidence is not stored
    QMap<QString, std::shared_ptr<EvidenceFile>> m_otherFiles; // by path
    EvidenceLedger m_ledger;
    QSet<LockPlace> m_discovered;
    QString m_lockKeysFile; // empty: none
    const UsedLockKeys* m_promoted = nullptr; // set together with m_lockKeysFile
    QTimer m_review;
    SteppedWork m_reviewSteps;
    QTimer m_save;
    SteadyTime m_nextLoad {};
    quint64 m_savedChanges = 0;
    bool m_maySave = false;
};

} // namespace lockscope
