// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/tracedevidence.h"
#include "base/async/plainthread.h"
#include "locks/changes/lockdelta.h"
#include "locks/evidence/tracerequest.h"
#include "memory/recall.h"
#include "problems/firingalert.h"
#include "trends/activitylog.h"

#include <condition_variable>
#include <functional>
#include <mutex>

namespace lockscope {

class LockRecorder;

/// Runs the WatchedProblems of one deployment in a thread of its own. Values go in, and immutable reports come out.
/// Functions may be called from any thread, unless they name the owner's.
class ProblemKeeper {
public:
    /// What has changed for the view since it last asked.
    struct View {
        std::optional<ProblemReport> report {}; ///< as WatchedProblems::view()
        std::optional<LockAccount> account {};
    };

    /// `published` is called in the keeper's thread when takeView() has something, and again only after that was
    /// called. That thread reads `clock`, which outlives the keeper. Errors: as PlainThread::start().
    [[nodiscard]] static Result<std::unique_ptr<ProblemKeeper>> start(
        std::function<void()> published, const Clock& clock = SystemClock::instance());
    ~ProblemKeeper(); ///< calls finish()
    Q_DISABLE_COPY_MOVE(ProblemKeeper)

    /// Every delta of the watch, in order. Cheap: shares the records.
    void take(const LockDelta& delta);
    /// The latest report of a trace of all locks.
    void take(const TraceReport& trace);
    /// Renames the clients of the latest trace.
    void take(const HostNames& names);
    /// All alerts that fire now. A recording gets an incident for each.
    void take(const QList<FiringAlert>& alerts);
    /// What memory knows after the deltas so far.
    void remember(const Recall& recall);

    /// Stores the log's entries beside the recording, whenever `recorder` is writing it. Owner's thread, and only after
    /// stopStoring() has ended an earlier call.
    void storeBeside(std::shared_ptr<LockRecorder> recorder);
    /// Saves the entries with all deltas so far, and drops the recorder, before it returns. Owner's thread.
    void stopStoring();
    /// As stopStoring(), and ends the thread. Later input is ignored. Owner's thread.
    void finish();

    /// For alerts and metrics; normally at most a second old. Null before the first one.
    [[nodiscard]] std::shared_ptr<const ProblemReport> report() const;
    /// Publishes a view from now on. The next delta must list all locks.
    void openView();
    /// Has a report made of all input so far, and waits at most this long for it.
    void update(Milliseconds longestWait);
    [[nodiscard]] View takeView();
    /// What the lock groups did since the previous call, or since openView(). At most about a second behind.
    [[nodiscard]] GroupActivities takeActivities();

private:
    class Worker;
    struct Taken {
        LockDelta delta;
        EvidenceMoment at;
    };
    /// What the thread has not seen yet.
    struct Inbox {
        std::vector<Taken> deltas {};
        size_t events = 0; ///< in `deltas`
        std::optional<TraceReport> trace {};
        std::optional<HostNames> names {};
        std::optional<QList<FiringAlert>> alerts {};
        std::optional<Recall> recall {};
        size_t deltasBeforeRecall = 0;
        std::shared_ptr<LockRecorder> recorder {};
        bool opensView = false;
        bool stopsStoring = false;
        bool isLast = false;
        quint64 request = 0; ///< not 0: an update is wanted at once
    };

    ProblemKeeper(std::function<void()> published, const Clock& clock);
    void run();
    quint64 requestUpdate(); // under m_mutex
    void publish(std::shared_ptr<const ProblemReport> report, View view);

    const std::function<void()> m_published;
    const Clock& m_clock;

    mutable std::mutex m_mutex; // for all that follows, except the thread
    std::condition_variable m_wake;
    std::condition_variable m_answered;
    Inbox m_inbox;
    quint64 m_latestRequest = 0;
    quint64 m_answeredRequest = 0;
    std::shared_ptr<const ProblemReport> m_report;
    View m_view;
    GroupActivities m_activities;
    bool m_isResting = false; // deltas need not wake the thread
    bool m_isFinished = false;

    PlainThread m_thread;
};

} // namespace lockscope
