// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/checks/trial.h"
#include "lab/model/stressconfig.h"

namespace lockscope {

/// One schedule of a check, and the clients that it needs.
struct PlannedTrial {
    enum class Ttl : quint8 {
        Long, ///< the lock expires only if the schedule ends its lease on the server
        Short,
    };
    Trial::Script script;
    QList<Ttl> clients;
};

/// A check passes if all of its trials do.
struct PlannedCheck {
    QByteArray name;
    QString title; ///< translated
    /// Earlier checks. If one of them fails, this one is not tested, because it would fail for the same mistake.
    QByteArrayList prerequisites;
    std::vector<PlannedTrial> trials;
    std::optional<TrialOutcome> outcome; ///< known in advance; there are no trials then
};

/// The checks for this lock, in the order of the report. Their names depend only on `config`. `survey` is the outcome
/// of the survey that made `profile`.
[[nodiscard]] std::vector<PlannedCheck> planChecks(
    const StressConfig& config, const LockProfile& profile, const TrialOutcome& survey);

} // namespace lockscope
