// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracereport.h"

#include <array>

// The commands that a trace saw on one key, without Lockscope's own. All types are values and may cross threads. They
// contain no tokens and no application values. Times are ms since the epoch, by the clock of the TraceReport.

namespace lockscope {

struct HoldExcerpts;

/// What a command did to a lock. MONITOR shows no replies, so this follows from the key's state and a script's steps.
enum class CommandOutcome : quint8 {
    Unknown, ///< also for reads, and for writes that are no lock operation
    Acquired,
    Refused,
    Renewed,
    Released,
    Deleted, ///< the client has released another client's hold
    Overwrote, ///< the write has replaced the token of a hold
    NoEffect, ///< a release, a renewal or a script that changed nothing
    Failed, ///< the server returned an error
};
inline constexpr size_t commandOutcomeCount = size_t(CommandOutcome::Failed) + 1;

/// How often one client sent one command for a key.
struct KeyAccess {
    /// For many connections of one host, the address has no port. It is empty for all clients beyond the limit.
    TracedClient client {};
    bool isSeveralConnections = false;
    QString command {}; ///< upper case, and safe to display
    qint64 count = 0;
    std::array<qint64, commandOutcomeCount> outcomes {}; ///< `count`, by CommandOutcome
    qint64 firstMs = 0;
    qint64 lastMs = 0;
    std::optional<qint64> connectionAgeMs {}; ///< at KeyActivity::untilMs, by CLIENT LIST; accurate to 1 s
    std::optional<bool> isConnected {}; ///< by CLIENT LIST

    [[nodiscard]] qint64 countOf(CommandOutcome outcome) const { return outcomes[size_t(outcome)]; }
    /// Between the first and the last command; empty if there were too few for a rate.
    [[nodiscard]] std::optional<double> perSecond() const;
};

/// One command, or its repetitions. Other commands may have come between the repetitions.
struct KeyCommand {
    qint64 atMs = 0;
    qint64 untilMs = 0; ///< of the last repetition
    qint64 count = 1;
    qint32 database = 0;
    TracedClient client {}; ///< of the first repetition, like `text`
    /// Safe to display, and untranslated: `SET lock:a #4dfa1711 NX PX 90000`, `APPEND lock:a <12 bytes>`. After `=>`
    /// come the commands that a script ran on the key.
    QString text {};
    CommandOutcome outcome = CommandOutcome::Unknown;
    bool isAnomaly = false; ///< it failed, had no effect, or led to a finding
    bool hasOtherClients = false; ///< not all repetitions came from `client`
    bool hasOtherArguments = false; ///< the repetitions differ in tokens, sizes or durations
    qint64 omittedBefore = 0; ///< commands that were dropped between the previous entry and this one

    friend bool operator==(const KeyCommand&, const KeyCommand&) = default;
};

inline constexpr qsizetype mostKeyCommands = 40;

struct KeyActivity {
    /// The period that the lists cover. It begins after the trace if the key became a suspect later.
    qint64 sinceMs = 0;
    qint64 untilMs = 0;
    QList<KeyAccess> accesses {}; ///< the most frequent first; empty if no client used the key in that period
    /// At most mostKeyCommands, oldest first: the latest ones, and those around each anomaly.
    QList<KeyCommand> commands {};
    /// The TTL of the latest acquisition, renewal or other write that is known to have set one; empty if none was seen.
    std::optional<qint64> leaseMs {};
    QString leaseCommand {}; ///< that set `leaseMs`, with its options: `SET NX PX`, `PEXPIRE`
    bool isLeaseFromScript = false;
    /// Lockscope's connections cannot be told from others, as on a Unix socket, so its reads may be included.
    bool mayIncludeLockscope = false;
    std::shared_ptr<const HoldExcerpts> holds {}; ///< may be null
};

/// The commands that one trace has kept so far. Immutable; any thread.
class TraceActivity {
public:
    /// How many commands of each server a reader of followedAfter() has received.
    using Position = QList<qint64>;

    TraceActivity() = default;
    virtual ~TraceActivity() = default;
    Q_DISABLE_COPY_MOVE(TraceActivity)

    /// See keyActivityOf().
    [[nodiscard]] virtual std::optional<KeyActivity> find(qint32 database, const QByteArray& key) const = 0;
    /// See KeyActivity::holds. `report` is the one that has this activity.
    [[nodiscard]] virtual std::shared_ptr<const HoldExcerpts> holdsOf(
        const TraceReport& report, qint32 database, const QByteArray& key) const = 0;
    /// The commands on TraceScope::key that come after `position`, oldest first; advances `position`. Repetitions are
    /// collapsed within each second. An entry never changes in a later report, so it can be printed at once.
    [[nodiscard]] virtual QList<KeyCommand> followedAfter(Position& position) const = 0;
    /// Whether the latest CLIENT LIST has a connection from this address that was already open at `sinceMs`.
    [[nodiscard]] virtual bool isConnectedSince(const QByteArray& address, qint64 sinceMs) const = 0;
};

/// The activity of a key, from a live or a final report. Empty if it is unknown: MONITOR did not run, the key was no
/// suspect, or its commands were dropped to limit memory use. Builds its texts on each call.
[[nodiscard]] std::optional<KeyActivity> keyActivityOf(
    const TraceReport& report, qint32 database, const QByteArray& key);

/// The stable name for JSON; empty for Unknown.
[[nodiscard]] QLatin1StringView commandOutcomeName(CommandOutcome outcome);

} // namespace lockscope
