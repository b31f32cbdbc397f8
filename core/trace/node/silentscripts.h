// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/coverage.h"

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
    enum class Line : quint8 { Call, OwnCall, Step, Other }; ///< OwnCall: by any Lockscope process

    /// Every line of the stream, in order.
    void take(Line line);
    void take(const ScriptErrorCounts& counts);
    /// `areAllSilent`: no script has shown a command. Empty if there is nothing to report.
    [[nodiscard]] std::optional<BlindSpot> blindSpot(bool areAllSilent) const;

private:
    struct Sample {
        ScriptErrorCounts errors {};
        qint64 silentCalls = 0;
        qint64 ownCalls = 0;

        [[nodiscard]] qint64 commonErrors() const { return errors.byCode.value("ERR") + errors.byCode.value("NOPERM"); }
    };

    /// Whether `silent` calls have probably caught the rejection of their first command.
    [[nodiscard]] bool areRejectionsCaught(qint64 silent, bool areAllSilent) const;
    /// Such as `ERR +14`; empty unless the errors can be those of the silent calls.
    [[nodiscard]] QString risenErrorsText(bool areAllSilent) const;

    Sample m_first;
    Sample m_latest;
    qint64 m_silentCalls = 0;
    qint64 m_ownCalls = 0;
    qint64 m_rises = 0; // samples with new rejections, and new ERR or NOPERM errors
    bool m_hasSamples = false;
    bool m_isAfterCall = false;
};

} // namespace lockscope
