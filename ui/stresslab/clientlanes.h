// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressreport.h"

#include <deque>
#include <functional>
#include <optional>

namespace lockscope {

/// What the clients of a stress run did recently, one lane each, and the violation that is marked on the lanes. Keeps
/// a bounded number of spans. Times are nanoseconds since the start of the run.
class ClientLanes {
public:
    static constexpr size_t mostSpans = 40'000;

    /// The newest state of a run; what was seen before is kept.
    void addProgress(const StressProgress& progress);
    /// Puts the clients of the violation first, and adds the spans around it.
    void mark(const Violation& violation, const LaneScene& scene);
    void unmark();

    [[nodiscard]] const std::optional<Violation>& marked() const { return m_marked; }
    [[nodiscard]] bool isParty(qint32 client) const; ///< to the marked violation
    [[nodiscard]] const std::vector<qint32>& clients() const { return m_clients; } ///< in the order of their lanes
    [[nodiscard]] int totalClients() const { return m_totalClients; } ///< including those without a lane
    [[nodiscard]] std::optional<size_t> laneOf(qint32 client) const;
    [[nodiscard]] const std::vector<FaultMark>& faults() const { return m_faults; }
    [[nodiscard]] qint64 start() const; ///< of the earliest recent span
    [[nodiscard]] qint64 end() const { return m_end; } ///< of the run so far
    /// Visits every span that touches `time`.
    void eachSpan(const LaneStretch& time, const std::function<void(const LaneSpan&)>& visit) const;

private:
    void learnClients();

    std::deque<LaneSpan> m_spans;
    quint64 m_seen = 0;
    std::vector<LaneSpan> m_goingOn;
    std::vector<LaneSpan> m_scene; ///< of the marked violation, its parties included
    std::vector<FaultMark> m_faults;
    std::optional<Violation> m_marked;
    std::vector<qint32> m_clients;
    qint64 m_end = 0;
    int m_totalClients = 0;
};

} // namespace lockscope
