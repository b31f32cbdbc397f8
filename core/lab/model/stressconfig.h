// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "base/result.h"
#include "redis/connectionuri.h"

#include <QMap>

namespace lockscope {

/// From shortest to longest, both included; drawn evenly.
struct DurationRange {
    Milliseconds least { 0 };
    Milliseconds most { 0 };
    friend bool operator==(const DurationRange&, const DurationRange&) = default;
};

/// One fault of a run: what, when, for how long, how often. `name[:parameter=value,…]`.
struct FaultSpec {
    QByteArray name;
    Milliseconds at { 1000 }; ///< after the start of the load
    Milliseconds length { 0 }; ///< 0: what the fault itself takes for usual
    Milliseconds every { 0 }; ///< again after this; 0: once
    QMap<QByteArray, QByteArray> parameters; ///< its own ones

    /// As it is written on the command line.
    [[nodiscard]] QByteArray text() const;
    friend bool operator==(const FaultSpec&, const FaultSpec&) = default;
};

/// Reads `name[:at=5s,for=2s,every=10s,…]`; durations as `250`, `250ms`, `2s` or `1m`. Errors: Usage, for an unknown
/// fault, an unknown parameter or a bad value.
[[nodiscard]] Result<FaultSpec> parseFault(const QByteArray& text);
/// `250`, `250ms`, `2s`, `1m`, with a sign where one makes sense. Errors: Usage.
[[nodiscard]] Result<Milliseconds> parseDuration(const QByteArray& text);

inline constexpr char adapterStrategyName[] = "adapter";

/// The length of a load for which the user gave none. With a number of sections, the time is only a safeguard.
[[nodiscard]] constexpr Milliseconds defaultStressDuration(qint64 sections)
{
    return Milliseconds(sections > 0 ? 600'000 : 10'000);
}

/// The limit of a load with StressConfig::waitsForFaults.
inline constexpr Milliseconds longestExtendedLoad { 120'000 };

/// Everything that a stress run is told. A value; the same config and seed make the same schedule. The initial
/// values are the defaults of both the CLI and the window.
struct StressConfig {
    QList<ConnectionSpec>
        servers; ///< one of any kind, or the independent masters of a quorum; `sandbox:` starts its own
    QByteArray strategy = "set-nx"; ///< a name of the strategy registry
    QStringList adapter; ///< program and arguments; used by the strategy `adapter` only
    int clients = 16; ///< virtual ones, 1 to 100 000
    int keys = 4; ///< 1 to 1 000 000
    Milliseconds ttl { 10'000 };
    /// How long the work under the lock takes. With 0, sections cannot overlap, however broken the lock is.
    DurationRange hold { Milliseconds(1), Milliseconds(5) };
    Milliseconds duration = defaultStressDuration(0); ///< the end of the load, if `sections` does not come first
    /// The user has set no limit, so the load may outlast `duration` until its one-time faults have played out.
    bool waitsForFaults = false;
    qint64 sections = 0; ///< 0: no limit
    double rate = 0; ///< sections planned a second, open loop; 0: closed loop
    Milliseconds wait { 10'000 }; ///< how long a client tries for a lock; 0: one attempt
    DurationRange retry { Milliseconds(50), Milliseconds(250) }; ///< pause of those that poll
    int connections = 0; ///< to each server, all threads together; 0: the engine's choice
    int threads = 0; ///< 0: the cores less two, one to four
    bool renew = false; ///< extend the lease at each third of the TTL
    int readers = 80; ///< read-write: percent of the sections that only read
    int permits = 3; ///< semaphore
    bool runsChecks = true; ///< check the properties of a lease before the load
    bool stopAtViolation = false; ///< the first one ends the load
    QList<FaultSpec> faults;
    /// A proxy before each server, and a replica of each sandbox, even if no fault of `faults` needs them: for those
    /// that are fired by hand.
    bool proxied = false;
    quint64 seed = 0; ///< 0: a fresh one, told in the report
    Milliseconds timeout { 5000 }; ///< of one command
    qint64 historyLimit = 2'000'000; ///< operations kept for the check of linearizability
    QString historyFile; ///< gets every kept operation, as JSON lines or, for `.edn`, for Jepsen; empty: none
    QString recordingFile; ///< gets who was inside when, as a recording (docs/reference/recorder.md); empty: none
    bool production = false; ///< the servers are marked as production: nothing is started
    bool readOnly = false; ///< the connection may not write: nothing is started
    bool recording = true; ///< false: no oracles; for measuring what they cost

    [[nodiscard]] bool isSandbox() const;
    /// How many independent masters the URIs name.
    [[nodiscard]] int masterCount() const;
    /// Each client is a process that runs the `adapter` command.
    [[nodiscard]] bool usesAdapter() const { return strategy == adapterStrategyName; }
    /// Sentinel or a cluster names the masters, others in the course of time.
    [[nodiscard]] bool isFollowed() const;
};

/// Whether this fault may take place in such a run. Errors: Usage.
[[nodiscard]] Status checkFault(const StressConfig& config, const FaultSpec& spec);
/// Whether its parameter `node` is one of so many servers; of a cluster that is known only when it has answered.
[[nodiscard]] Status checkFaultNode(const FaultSpec& spec, int nodes);
/// Whether a run can be started with it. Errors: Usage (what is wrong), ReadOnly, NotSupported.
[[nodiscard]] Status checkConfig(const StressConfig& config);

} // namespace lockscope
