// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "base/result.h"
#include "locks/names/lockquery.h"

#include <QHash>
#include <QStringList>

#include <optional>

namespace lockscope {

/// Maps client IP addresses to host or pod names. A value.
class HostNames {
public:
    /// A pod that has or had an address.
    struct Pod {
        enum class State : quint8 { Running, Finished, Deleted, Unknown };

        QString id; ///< `CONTEXT NAMESPACE/NAME/UID`
        QString name; ///< empty if it was never seen running
        State state = State::Running;
        qint64 createdMs = 0; ///< since the epoch; 0: unknown
        bool isRelay = false; ///< the address can stand for the clients of other pods
    };

    /// Parses the hosts format: an address and a name on each line; `#` starts a comment. Lines whose address is
    /// `<none>`, as kubectl prints for a pending pod, are skipped. Errors: Usage, with the line number.
    [[nodiscard]] static Result<HostNames> parse(const QByteArray& text);
    /// Reads and parses a file. Blocks. Errors: Unreadable, Usage.
    [[nodiscard]] static Result<HostNames> load(const QString& path);

    /// Adds a name for an IP address. Anything else is ignored.
    void add(const QString& ip, const QString& name);
    /// Records a pod for podsAt(). It does not give the address a name.
    void addPod(const QString& ip, const Pod& pod);
    /// States that every existing pod whose ID begins with `prefix` has been added.
    void setListedScope(const QString& prefix) { m_listedScope = prefix; }
    /// Takes over what `other` knows about the addresses that have no name here.
    void complete(const HostNames& other);
    [[nodiscard]] bool isEmpty() const { return m_names.isEmpty(); }

    /// The name for `IP:PORT` or `[IP]:PORT`; empty if there is none. For an address with several names, a translated
    /// text that calls it ambiguous and lists them.
    [[nodiscard]] QString nameOf(const QByteArray& address) const;
    /// The pods that are known to have had the IP address of a client, in the order of their addition.
    [[nodiscard]] QList<Pod> podsAt(const QByteArray& address) const;
    /// Whether this pod, which had the address, has finished or was deleted. False whenever that is unknown.
    [[nodiscard]] bool isGone(const QString& podId, const QByteArray& address) const;

private:
    QHash<QString, QStringList> m_names; // by normalized IP address
    QHash<QString, QList<Pod>> m_pods; // likewise
    QString m_listedScope;
};

inline constexpr Milliseconds defaultTraceDuration { 10'000 };
inline constexpr Milliseconds longestTraceDuration { 300'000 };
inline constexpr qint64 defaultTraceBytes = qint64(256) * 1024 * 1024;

/// Selects the locks that a trace reports. The analysis always sees all keys, because a deadlock spans several.
struct TraceScope {
    /// Report only this key and the locks in its wait chain. In a cluster, trace only the node that owns it.
    std::optional<QByteArray> key;
    QList<qint32> databases; ///< empty: all
    QList<QByteArray> matches; ///< globs; empty: all
    QStringList families; ///< empty: all
    HostNames names;
    /// The report tells the story of the keys that fit. It does not limit the report.
    std::optional<LockQuery> query {};

    /// The key that counts as a lock whatever its name, because the operator has named it.
    [[nodiscard]] std::optional<QByteArray> namedKey() const
    {
        return !key && query && query->kind() == LockQuery::Kind::KeyOrName ? query->text() : key;
    }
};

struct TraceRequest {
    TraceScope scope;
    Milliseconds duration = defaultTraceDuration; ///< at most longestTraceDuration
    qint64 maxBytes = defaultTraceBytes; ///< of MONITOR output, over all nodes
    bool hasConsent = false; ///< the operator has seen the preflight and agreed; required
    bool force = false; ///< start even if the preflight finds a risk; the guards that stop a trace stay active
    QString reason; ///< for the audit log; may be empty
    bool allowsEviction = true; ///< false if nobody would see the warning that a full cache evicts keys for the trace
};

/// The load of one server, measured before a trace. A figure is -1 if the server does not report it.
struct TraceNodeLoad {
    QString node;
    qint64 commandsPerSecond = -1;
    qint64 inputBytesPerSecond = -1;
    int cpuPercent = -1; ///< of one core
    qint64 freeBytes = -1; ///< below maxmemory, or below the machine's memory if maxmemory is not set
    qint64 memoryLimitBytes = 0; ///< maxmemory; 0 if it is not set or unknown
    qint64 evictableBytes = 0; ///< an estimate of what the eviction policy can free, without the locks
    qint64 clients = 0; ///< connections; 0 if unknown
    QByteArray evictionPolicy;
    qint64 bufferLimitBytes = -1; ///< hard client-output-buffer-limit of normal clients; 0 if unlimited
    std::optional<Error> error; ///< why the load is unknown
    /// The shortest time after which the server can end a stalled trace by itself; empty if it cannot.
    std::optional<Milliseconds> shortestDeadline {};
    QString deadlineRefusal {}; ///< why it cannot; translated
    bool isTunneled = false; ///< each connection starts ssh or kubectl
};

/// What the operator must see before consenting to a trace.
struct TracePreflight {
    QList<TraceNodeLoad> nodes;
    QStringList risks; ///< translated sentences; if there are any, the trace requires TraceRequest::force
    /// Translated sentences about a trace that needs no force: it can evict locks, or it will be shorter.
    QStringList warnings {};
    /// INFO is refused, so the load is unknown. Without `force`, the trace then does not start MONITOR and reports
    /// what idle time and CLIENT LIST suggest.
    bool isLoadUnknown = false;
};

} // namespace lockscope
