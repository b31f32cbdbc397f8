// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "base/result.h"
#include "lab/model/lockcheck.h"

#include <QStringList>

#include <optional>

namespace lockscope {

/// What one test of a program may use.
namespace programlimits {
inline constexpr int runs = 150;
inline constexpr int keys = 12;
inline constexpr int triggers = 10; ///< for each run
inline constexpr int serverMiB = 256;
inline constexpr int recordedMiB = 64; ///< for each run, which is ended when its recorded commands exceed this
inline constexpr std::chrono::seconds connection { 60 }; ///< until a run's first command
inline constexpr std::chrono::minutes firstRun { 10 }; ///< without ProgramConfig::duration
inline constexpr std::chrono::seconds overtime { 30 }; ///< beyond ProgramConfig::duration, to see a renewal
inline constexpr std::chrono::seconds shutdown { 10 }; ///< after SIGTERM
inline constexpr std::chrono::minutes test { 120 };
} // namespace programlimits

/// The test of an unmodified program, which always uses a sandbox. A value.
struct ProgramConfig {
    QStringList command {}; ///< `{url}`, `{host}` and `{port}` are replaced
    QString folder {}; ///< the working directory; empty: that of Lockscope
    std::optional<Milliseconds> duration {}; ///< ends a run, counted from its first Redis command
    QByteArrayList matches {}; ///< globs; none: every key
    QByteArrayList ignores {}; ///< globs
    bool production = false; ///< nothing is started
    QString trigger {}; ///< a shell command that gives each run a request or a job; empty: none
    QString work {}; ///< a regular expression for a printed line that shows the protected work; empty: none
    quint16 redisPort = 0; ///< of the private server, on loopback; 0: any free port
};
/// Errors: Usage, and Permission in production.
[[nodiscard]] Status checkProgramConfig(const ProgramConfig& config);

/// A key that has proved to be a lock. A value.
struct ProgramLock {
    QByteArray key {};
    int database = 0;
    QString reason {}; ///< why it counts as a lock; a translated sentence
    std::optional<Milliseconds> ttl {}; ///< empty: none
    std::optional<Milliseconds> held {}; ///< empty if no release was seen
    bool isReleaseUnseen = false; ///< the program had to be ended while it held the lock
    bool isRenewalUnseen = false; ///< it also had not renewed the lock by then
    /// The ProgramConfig::duration that covers the TTL, if no run was watched for that long and none renewed the lock.
    std::optional<std::chrono::seconds> neededDuration {};
    /// A ProgramConfig::duration that would watch a refused run for longer, if the lab had to end it while it waited.
    std::optional<std::chrono::seconds> waiterDuration {};
};

/// A line that both undisturbed runs printed after they had acquired a lock. A value.
struct ProgramHolderLine {
    QString text {}; ///< fit for display, and without passwords
    QString pattern {}; ///< a value for ProgramConfig::work that matches the line in every run
};

/// The option that would let the next test decide more.
enum class ProgramAdvice : quint8 { None, Trigger, Work };

/// The result of testing a program, or the results so far. A value; texts are translated plain text.
struct ProgramReport {
    QList<ProgramLock> locks {};
    QList<LockCheck> checks {};
    int runs = 0;
    qint64 elapsedMs = 0;
    QString obstacle {}; ///< why the test ended early, or cannot pass; usually empty
    std::optional<int> exitCode {}; ///< of the first run, as a shell gives it; empty if the run had to be ended
    QStringList output {}; ///< the last lines of an undisturbed run, without passwords
    QStringList triggerOutput {}; ///< the same for its trigger
    QStringList commands {}; ///< the last commands and replies of a run that could not be judged, without tokens
    QByteArrayList untestedGroups {}; ///< the patterns of possible locks of which no key was tested
    QList<ProgramHolderLine> holderLines {}; ///< the likeliest sign of the work comes first
    ProgramAdvice advice = ProgramAdvice::None;
    /// The test that follows `advice`, if one can be suggested. For ProgramAdvice::Trigger, its trigger is an example.
    std::optional<ProgramConfig> nextRun {};
    QString stage {}; ///< names the possible lock whose test began last; empty before the first

    /// Failed, Passed or NotTested.
    [[nodiscard]] CheckResult result() const;
};

} // namespace lockscope
