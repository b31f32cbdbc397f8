// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/fault.h"
#include "lab/model/runplan.h"

#include <QTimer>

#include <deque>

namespace lockscope {

/// Lets the faults of a run take place in their time, and undoes every one of them, at the latest in stop().
class FaultTimeline final : public QObject {
    Q_OBJECT
public:
    /// Both outlive it.
    FaultTimeline(const RunPlan& plan, FaultContext& context);
    ~FaultTimeline() override;
    void start();
    /// Lets one more take place, now; `fault.at` and `fault.every` do not count. It has passed checkFault().
    void fire(const FaultSpec& fault);
    /// Undoes those of this name that go on.
    void endByName(const QByteArray& name);
    [[nodiscard]] bool wasFiredByHand() const { return !m_fired.empty(); }
    /// Nothing new; what goes on is undone before this returns.
    void stop();
    [[nodiscard]] const std::vector<FaultMark>& marks() const { return m_marks; }
    /// One that nobody fired: a master was lost at `from`, and its replica `to` has taken over by now.
    void noteFailover(int node, qint64 from, const QByteArray& to);
    /// A client got a lock: what had ended before is over.
    void noteGrant(qint64 at);
    /// Whether a one-time fault needs more time, and can show its effect before `limit`. Both times are nanoseconds
    /// since the start of the load.
    [[nodiscard]] bool isPlayingOut(std::vector<ClientHit> hits, qint64 now, qint64 limit) const;
    /// After stop(): names each fault of the plan that never took effect, and each pause or crash that did not play
    /// out, in `faultsNotInjected` and in a note.
    void reportMissed(std::vector<ClientHit> hits, const OracleCounts& oracle, StressReport& report) const;

private:
    struct Active {
        int fault = 0;
        size_t mark = 0;
        quint64 number = 0;
    };
    struct Course {
        qint64 firstBegan = 0;
        bool hasEnded = false; ///< at least once, and not by stop()
    };
    void begin(int fault, quint64 number);
    void end(int fault);
    void undo(const Active& active, bool isStopping);
    /// Publishes in the plan how the active faults delay replies.
    void publishDelays();
    void arm(qint64 at, int fault, quint64 number);
    [[nodiscard]] FaultOccurrence occurrence(const Active& active, bool isStopping = false);
    /// Those of the plan, then those that were fired by hand.
    [[nodiscard]] const FaultSpec& spec(int fault) const;
    [[nodiscard]] int faultCount() const { return int(m_plan.config.faults.size() + qsizetype(m_fired.size())); }
    [[nodiscard]] qint64 lengthOf(int fault) const;
    /// When each fault first reached a client, if it did. One hit is not evidence of two faults.
    [[nodiscard]] QMap<int, qint64> firstHits(std::vector<ClientHit> hits) const;
    /// From the hit until the pause has ended, or another client has had the chance to take the expired lock.
    [[nodiscard]] qint64 timeToTestPause(int fault) const;
    /// From the hit until a lock that never expires has been reported as an orphan.
    [[nodiscard]] qint64 timeToTestCrash() const;

    const RunPlan& m_plan;
    FaultContext& m_context;
    std::vector<FaultMark> m_marks;
    QMap<int, Course> m_courses; ///< of the faults that have begun
    std::deque<FaultSpec> m_fired;
    std::vector<Active> m_active;
    QObject m_timers; ///< parent of those that wait
    bool m_isStopped = false;
};

} // namespace lockscope
