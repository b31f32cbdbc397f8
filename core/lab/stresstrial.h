// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/stressrun.h"

namespace lockscope {

struct LikePlan;

/// A stress run, together with the second run in which "Test this lock" tries the proposed TTL at the same time. Use it
/// from the thread that created it.
class StressTrial final : public QObject {
    Q_OBJECT
public:
    /// `like` may be null; otherwise it describes `config`. Errors: those of checkConfig().
    [[nodiscard]] static Result<std::unique_ptr<StressTrial>> create(const StressConfig& config, const LikePlan* like);
    ~StressTrial() override; ///< stops both runs, and waits for their cleanup

    void start();
    void stop(); ///< as StressRun::stop()
    /// The run of the given configuration, for its progress and for manual faults.
    [[nodiscard]] StressRun& mainRun() const { return *m_main; }
    /// After `finished`: the report of the main run, with StressReport::like if there is a plan. Errors: of either run.
    [[nodiscard]] Result<std::shared_ptr<const StressReport>> result() const;

Q_SIGNALS:
    void finished(); ///< once

private:
    StressTrial();
    [[nodiscard]] Status addRun(std::unique_ptr<StressRun>& place, const StressConfig& config);

    std::unique_ptr<const LikePlan> m_like; // may be null
    std::unique_ptr<StressRun> m_main;
    std::unique_ptr<StressRun> m_compared; // may be null
    int m_unfinished = 0;
};

} // namespace lockscope
