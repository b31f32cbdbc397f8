// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "memory/recall.h"
#include "reports/diagnosisreport.h"

namespace lockscope {
class ObservationPeriod;
}

namespace lockscope::cli {

class Session;

/// What memory adds to `diagnose`.
class MemoryBriefing {
public:
    /// `session`, whose deployment must be open, and `period` outlive this object. `sinceMs`: `--since`.
    MemoryBriefing(Session& session, ObservationPeriod& period, std::optional<qint64> sinceMs);

    /// Prints the incidents and alerts that memory knows, before anything has been observed.
    void brief();
    /// Gives the period what memory knows now. Call it again before the last snapshot.
    void update();
    /// Adds the recorded incidents and slowdowns, and who has taken locks over.
    void addTo(Incident& incident) const;
    /// The recording that memory has read; it need not exist.
    [[nodiscard]] QString recalledRecording() const { return m_recall->recording; }
    /// The most complete recording, for an exported report.
    [[nodiscard]] QString recording();

private:
    [[nodiscard]] qint64 sinceMs() const;

    Session& m_session;
    ObservationPeriod& m_period;
    const RecallQuery m_query;
    std::shared_ptr<const Recall> m_recall; // the latest
    bool m_hasActivity = false; // m_recall has the groups and slowdowns of a recording
};

} // namespace lockscope::cli
