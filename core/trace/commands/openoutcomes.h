// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/commands/accesscounts.h"
#include "trace/commands/commandlog.h"
#include "trace/commands/holdrecorder.h"

#include <span>
#include <vector>

namespace lockscope {

/// Commands of one access row whose step can still change. Times are microseconds of the server's clock.
struct OpenCommands {
    QByteArray address {};
    QByteArray name {};
    qint64 firstUs = 0;
    qint64 lastUs = 0;
    quint32 count = 1;
    quint32 stepShape = 0; ///< see CourseStep
    CommandOutcome outcome = CommandOutcome::Unknown; ///< under which they are counted
    bool isTurn = false; ///< one acquisition or release; otherwise they are probable refusals
    bool isOpenAttempt = false; ///< see CommandVerdict
};

/// MONITOR shows no replies, so a later command or reading can decide a step. This passes each such decision on to the
/// counts and the log of the key. A value of bounded size.
class OpenOutcomes {
public:
    /// The records of one key. Refers to values that the caller owns.
    struct Records {
        const HoldRecorder& holds;
        AccessCounts& accesses;
        CommandLog& log;
    };

    /// Call this after `records` have taken the command. `step` is the result of HoldRecorder::take().
    void add(OpenCommands command, const CourseStep& step, const Records& records);
    /// Decides the attempts before the command of `verdict`, if that proves an earlier hold.
    void settleAttempts(const CommandVerdict& verdict, qint64 nowUs, const Records& records);
    /// Call this after the holds have taken `events`, or a step that is certain.
    void followSteps(std::span<const HoldEvent> events, const Records& records);

    [[nodiscard]] size_t approximateBytes() const { return m_open.capacity() * sizeof(OpenCommands); }

private:
    void keep(OpenCommands commands);
    void separateAcquisition(const HoldEvent& event, const Records& records);

    std::vector<OpenCommands> m_open; // oldest first
    QByteArray m_refusedName; // of the latest refusal
    qint64 m_turnUs = 0; // of the latest turn
};

} // namespace lockscope
