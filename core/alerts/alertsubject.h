// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertrules.h"
#include "base/lookup.h"

#include <QHash>
#include <QSet>

#include <unordered_map>
#include <unordered_set>

namespace lockscope {

struct AlertGroup;

/// One rule whose condition holds for one lock.
struct AlertFinding {
    qsizetype rule = 0; ///< index
    qint64 sinceMs = 0; ///< wall clock
    SteadyTime readyAt {}; ///< when it has held for long enough; times in which nothing was known do not count
    SteadyTime endsAt = noDeadline; ///< the condition is over, and it goes on until then
    qint32 fewestWaiters = 0; ///< WaitersPile: since it began
    bool isReady = false;
    QString evidence {}; ///< of what only an event told
    SharedLock lock {}; ///< as it was when the condition held last; somebody else may have it since. Null for a rule
    AlertGroup* group = nullptr;
    bool isAnnounced = false; ///< a message about its group has counted this lock
    std::optional<qint64> endedHoldMs {}; ///< set once the hold of `lock` has ended: its duration, or -1 if unknown
    /// The lock is visible, but the evidence for the condition cannot be observed.
    std::optional<SteadyTime> unobservedSince {};
    bool awaitsSuccessor = false; ///< the lock of a leader has expired, and nobody has acquired it since
    QByteArray pool {}; ///< the pattern of the similar names whose expiries are one problem; else empty

    [[nodiscard]] bool isOver() const { return endsAt != noDeadline; }
};

/// A lock about which there is something to tell, or a rule that counts locks or is about the server.
struct AlertSubject {
    qint32 database = 0; ///< countingDatabase: `key` is the name of a rule
    QByteArray key;
    SharedLock lock {}; ///< as it was last known; null for a rule
    qint64 count = 1; ///< locks that it stands for
    bool isLive = false; ///< the watch has it
    bool isCarried = false; ///< `lock` has what another watch knew of its holder
    std::optional<SteadyTime> unknownSince {}; ///< nothing is known of it at present
    std::vector<AlertFinding> findings {};

    static constexpr qint32 countingDatabase = -1;
    [[nodiscard]] bool isRule() const { return database == countingDatabase; }
    [[nodiscard]] bool canTell(const AlertFinding& finding) const { return !unknownSince && !finding.unobservedSince; }
    [[nodiscard]] AlertFinding* find(qsizetype rule) { return findBy(findings, rule, &AlertFinding::rule); }
    [[nodiscard]] quint16 node() const { return lock ? lock->node : 0; }
    /// Makes the ages in messages about the hold of `unconfirmed` stop at `confirmedAt`.
    void stopAges(const LockRecord& unconfirmed, SteadyTime confirmedAt);
    /// Stops the hold time of the findings about the current hold, except those that are about `nextHolder`.
    void endHold(qint64 heldMs, const LockRecord* nextHolder = nullptr);
};

/// The subjects of one judge, by database and key. A subject keeps its address until it is dropped.
class AlertSubjects {
public:
    // Every changed lock is looked up and few are subjects, so most lookups should end at an empty bucket.
    AlertSubjects() { m_subjects.max_load_factor(0.25F); }

    [[nodiscard]] bool isEmpty() const { return m_subjects.empty(); }
    [[nodiscard]] size_t size() const { return m_subjects.size(); }
    [[nodiscard]] bool contains(qint32 database, const QByteArray& key) const
    {
        return m_subjects.contains({ database, key });
    }
    [[nodiscard]] AlertSubject* find(qint32 database, const QByteArray& key);
    AlertSubject& findOrAdd(qint32 database, const QByteArray& key);
    /// Destroys the subject if it has no findings.
    void dropIfIdle(AlertSubject& subject);

    [[nodiscard]] auto begin() { return m_subjects.begin(); }
    [[nodiscard]] auto end() { return m_subjects.end(); }
    [[nodiscard]] auto begin() const { return m_subjects.begin(); }
    [[nodiscard]] auto end() const { return m_subjects.end(); }

private:
    struct SubjectName {
        qint32 database = 0;
        QByteArray key;
        friend bool operator==(const SubjectName&, const SubjectName&) = default;
    };
    struct SubjectHash {
        // Not noexcept, so that libstdc++ stores each hash. Otherwise a lookup reads and hashes other subjects' keys.
        size_t operator()(const SubjectName& name) const { return qHash(name.key, size_t(name.database)); }
    };

    std::unordered_map<SubjectName, AlertSubject, SubjectHash> m_subjects;
};

/// What locks in trouble have in common.
struct AlertCause {
    enum class Kind : quint8 {
        Server, ///< it failed over, or was started again
        Holder, ///< they are of one host or worker
        Rule, ///< nothing is known but that it came at the same time
        Crowd, ///< the same of so many holders that it cannot be one of them
    };
    Kind kind = Kind::Rule;
    QString name; ///< of the holder or rule; of a server what has happened to it, in words

    friend bool operator==(const AlertCause&, const AlertCause&) = default;
    friend size_t qHash(const AlertCause& cause, size_t seed = 0) noexcept
    {
        return ::qHash(cause.name, seed) ^ size_t(cause.kind);
    }
};

/// The findings of one notice. One that fires has only those that are ready.
struct AlertGroup {
    AlertCause cause;
    NoticeState state = NoticeState::Pending; ///< never CannotTell: that is what it looks like meanwhile
    bool isTold = false; ///< that it fires
    bool isPendingTold = false;
    AlertSeverity gravest = AlertSeverity::Info; ///< of all that were ready in it
    NoticeLabels toldAs { {}, AlertSeverity::Info };
    std::optional<SteadyTime> firesAt {}; ///< when those have gathered that come with the first
    SteadyTime lastJoined {}; ///< when the last one was ready
    SteadyTime endedAt {}; ///< Resolved: when
    std::unordered_set<AlertSubject*> members {}; ///< each has findings in it
    size_t ready = 0; ///< findings
    /// The databases and lock groups that the default rules `lease-expired` and `trace-finding` have reported in it.
    QSet<std::pair<qint32, QByteArray>> lockGroups {};
    bool isChanged = false; ///< since it was last reviewed
    Notice last {}; ///< as it was last put into words; its id, times and state are the group's own
    size_t lastMembers = 0; ///< that it speaks of
    bool hasUnannounced = false; ///< a finding may have joined since the last message
    SteadyTime announceAt {}; ///< no message about joined locks is sent before this
    int announcements = 0; ///< of joined locks so far
    SteadyTime nextWords {}; ///< many locks are not put into words all the time
};

} // namespace lockscope
