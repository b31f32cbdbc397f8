// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/programwork.h"

namespace lockscope {

/// What the undisturbed runs do around one lock. An activity is the wording of a line or the shape of a write.
/// No I/O. A value.
struct HolderRoutine {
    ProgramKey key {};
    QByteArray attempt {}; ///< the shape of the attempt to acquire
    QSet<QByteArray> usualShapes {};
    QSet<QByteArray> holdShapes {}; ///< sent during the hold
    QSet<QByteArray> idleShapes {}; ///< they ask for a job or a free lock, or take the next lock after the release
    QSet<QString> work {}; ///< the activities whose absence could pass a check
    bool takesQueuedJob = false; ///< so the work may precede the end of the trigger by mere chance
    bool triggerAwaitsWork = false;

    /// Both runs must contain an acquisition of `key`.
    [[nodiscard]] static HolderRoutine of(
        const ProgramTrace& first, const ProgramTrace& second, const ProgramKey& key, const ProgramWork& work);
};

/// When the run did one of `activities`, in order.
[[nodiscard]] QList<std::pair<SteadyTime, QString>> timesOfActivities(
    const ProgramTrace& run, const QSet<QString>& activities);

} // namespace lockscope
