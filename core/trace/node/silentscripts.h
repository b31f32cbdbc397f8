// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/coverage.h"
#include "trace/effects/monitorparser.h"

#include <QMap>

#include <optional>

namespace lockscope {

/// The error counters of one server at one time.
struct ScriptErrorCounts {
    qint64 failedCalls = 0; ///< calls of scripts and functions that returned an error, including NOSCRIPT
    QMap<QByteArray, qint64> byCode {}; ///< error replies, without the ERR and NOPERM replies to this process
    qint64 rejectedSteps = 0; ///< calls that the server rejected, of the commands that a script can run
};
/// The calls in a reply to INFO commandstats; 0 if the server does not count them. `byCode` is empty.
[[nodiscard]] ScriptErrorCounts failedCallsIn(QByteArrayView info);

/// Compares the script calls that show no commands with the server's error counters. MONITOR shows neither errors nor
/// denied commands, so a script that is stopped looks like one whose commands are hidden. No I/O. Not thread-safe.
class SilentScripts {
public:
    /// Every line of the stream, in order. `isOwn`: it is a script call of any Lockscope process.
    void take(const MonitorLine& line, bool isOwn);
    void take(const ScriptErrorCounts& counts);
    /// `areAllSilent`: no script has shown a command. Empty if there is nothing to report.
    [[nodiscard]] std::optional<BlindSpot> blindSpot(bool areAllSilent) const;

private:
    /// What a call reveals about the commands of its script.
    enum class Script : quint8 {
        None, ///< the line is no call of an application
        Inert, ///< its text runs no command, as that of a health check
        Bare, ///< its text is unknown, and it gets neither keys nor arguments
        Other,
    };
    struct Calls {
        qint64 working = 0; ///< they have shown a command
        qint64 silent = 0; ///< they have not
        qint64 inert = 0; ///< of the silent ones
        qint64 bare = 0; ///< likewise
        qint64 own = 0;
    };
    struct Sample {
        ScriptErrorCounts errors {};
        Calls calls {};

        [[nodiscard]] qint64 commonErrors() const { return errors.byCode.value("ERR") + errors.byCode.value("NOPERM"); }
    };

    [[nodiscard]] static Script scriptOf(const MonitorLine& call);
    /// Since the first sample.
    [[nodiscard]] qint64 added(qint64 Calls::*count) const { return m_latest.calls.*count - m_first.calls.*count; }
    [[nodiscard]] qint64 rejectedSteps() const;
    /// Whether the `failed` calls are probably among the `silent` ones.
    [[nodiscard]] bool areFailuresSilent(qint64 silent, qint64 failed) const;
    /// Whether `silent` calls have probably caught the rejection of their first command.
    [[nodiscard]] bool areRejectionsCaught(qint64 silent, bool areAllSilent) const;
    /// Such as `ERR +14`; empty unless the errors can be those of the silent calls.
    [[nodiscard]] QString risenErrorsText(bool areAllSilent) const;

    Sample m_first;
    Sample m_latest;
    Calls m_calls;
    qint64 m_rises = 0; // samples with new rejections, and new ERR or NOPERM errors
    bool m_hasSamples = false;
    Script m_previous = Script::None; // of the previous line
};

} // namespace lockscope
