// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>
#include <QString>

#include <optional>

namespace lockscope {

struct WatchStatus;

/// Something that a result did not see.
struct BlindSpot {
    /// The JSON names, from blindSpotName(), are stable. Add new kinds at the end.
    enum class Kind : quint8 {
        NotAssessed, ///< the producer of the result did not state its coverage
        UnreachableNode, ///< a server is down or does not reply
        PartialDeployment, ///< the address leads to a Sentinel, to one cluster node, or to unrelated servers
        Replica, ///< the server is a replica, which lags and never sees failed attempts
        Failover,
        SlotMove,
        ScanUnfinished,
        Gap, ///< changes may have been missed for a period
        UnreadableKeys, ///< the user lacks a permission
        SampledKeys, ///< keys were skipped because a sample of similar keys contained no locks
        LongKeys, ///< keys exceeded a length limit
        DatabasesLeftOut,
        UnknownAges, ///< the question depends on ages that are not known
        UnparsedInput,
        StalledConsumer, ///< data was dropped or delayed because its consumer did not keep up
        TraceNotRun,
        TraceStopped, ///< the trace ended early
        NotRecorded, ///< the recording does not include that period or those locks
        NotChecked, ///< a check could not get the facts that it needs
        WaitersUnseen, ///< no client that polls a lock could be detected
        DroppedChanges, ///< keys changed faster than the watch may read them
        Evictions, ///< the server evicted keys while they were listed
    };
    static constexpr int kindCount = int(Kind::Evictions) + 1;

    Kind kind = Kind::NotAssessed;
    QString message; ///< translated; one sentence without a final period
    /// False for a limit that is only disclosed, such as sampled cache keys. If true, the result is incomplete, and
    /// the message is printed even with `--quiet`.
    bool couldChangeAnswer = true;

    friend bool operator==(const BlindSpot&, const BlindSpot&) = default;
};

/// `unreachable_node`, `sampled_keys`…
[[nodiscard]] QLatin1StringView blindSpotName(BlindSpot::Kind kind);
/// Empty if the name is not known to this version.
[[nodiscard]] std::optional<BlindSpot::Kind> blindSpotKind(const QString& name);

/// The blind spots of a result. A result may say "none", "free" or "ok" only if its coverage is complete.
///
/// A default-constructed value has the blind spot NotAssessed, so a result cannot be complete by omission. Start from
/// complete() or coverageOf(). This is a plain value that can be passed between threads.
class Coverage {
public:
    Coverage() = default;
    explicit Coverage(const BlindSpot& spot);
    /// States that nothing has been missed so far.
    [[nodiscard]] static Coverage complete();

    /// A blind spot with the same kind and message is listed once, and keeps the stronger `couldChangeAnswer`.
    void add(const BlindSpot& spot);
    void merge(const Coverage& other);

    /// True if no blind spot could change the answer. A complete result can still have blind spots to disclose.
    [[nodiscard]] bool isComplete() const;
    [[nodiscard]] bool has(BlindSpot::Kind kind) const;
    /// Those that could change the answer come first; otherwise in the order of addition.
    [[nodiscard]] QList<BlindSpot> blindSpots() const;
    /// One translated line: the first blind spot and the number of others. Empty if there are none.
    [[nodiscard]] QString summary() const;

    friend bool operator==(const Coverage&, const Coverage&) = default;

private:
    QList<BlindSpot> m_spots;
    bool m_isAssessed = false;
};

/// What the lock table of a watch or a listing does not include.
[[nodiscard]] Coverage coverageOf(const WatchStatus& status);

/// Why the watch cannot detect any client that polls a lock; empty if it can. It applies to results without a trace.
[[nodiscard]] std::optional<BlindSpot> waitersUnseenSpot(const WatchStatus& status);

/// Says that the servers have evicted keys since the watch began; empty if they have not. It applies only to a listing:
/// an evicted lock is gone from the server, so metrics, alerts and releases do not miss it, but its holder still works.
[[nodiscard]] std::optional<BlindSpot> evictionsSpot(const WatchStatus& status);

/// Adds the job queues that the watch has not read. This applies only to results that report stalled jobs.
void addJobQueueSpots(Coverage& coverage, const WatchStatus& status);

/// Blind spots that several results share. `keys` is a count above 0.
[[nodiscard]] BlindSpot sampledKeysSpot(quint64 keys);
[[nodiscard]] BlindSpot unreadableKeysSpot(quint64 keys);
[[nodiscard]] BlindSpot droppedChangesSpot();
[[nodiscard]] BlindSpot unreachableNodeSpot(const QString& node);

} // namespace lockscope
