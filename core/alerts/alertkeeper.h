// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertjudge.h"
#include "alerts/alertstate.h"
#include "alerts/recorderfaults.h"
#include "base/files/filefollower.h"
#include "base/files/savefile.h"

#include <QSet>

namespace lockscope {

/// Evaluates the operator's rules against a live watch, runs hooks, and saves what must survive a restart. It follows
/// the rules and silences files. Lives in one thread with an event loop.
class AlertKeeper final : public QObject {
    Q_OBJECT
public:
    /// Receives why the trace failed or ended early; empty if it ran to its end.
    using TraceHandler = std::function<void(const QString&)>;
    struct Options {
        AlertSetting setting;
        QString rulesFile; ///< need not be there
        AlertFiles files;
        /// Traces the locks of a notice whose rule asks for it, and then calls the handler from the event loop. Returns
        /// false if no trace may start now. If this is empty, rules cannot trace.
        std::function<bool(const Notice&, TraceHandler)> trace {};
        /// Equal for programs that evaluate the same rules file for the same locks of a server.
        QString scope {};
    };
    /// Errors: Taken (another program judges this server), Storage (but not for a full disk), Unreadable, NotSupported
    /// (what was kept is of a later version), Usage (a fault outside the rule sections).
    [[nodiscard]] static Result<std::unique_ptr<AlertKeeper>> start(
        const Options& options, const Clock& clock = SystemClock::instance());
    /// For a window: it runs no hooks and restores no state, and errors only appear in faults(). It writes
    /// `files.state`, unless that is empty or another window writes it, and removes the file at the end.
    [[nodiscard]] static std::unique_ptr<AlertKeeper> startForWindow(const Options& options);
    ~AlertKeeper() override; ///< keeps what is known

    /// Moves here the alerts, undelivered messages and silences that stopped programs with the same scope have left
    /// under other addresses of these servers. Call it before the first delta with locks, or to end a standby. Blocks.
    void takeOver(const QList<AlertFiles>& others, const ServerLineage& lineage);
    /// Leaves the hooks to the program that evaluates the same rules under the address `server`. The rules are still
    /// evaluated, and an alert that this keeper has sent is still resolved.
    void standBy(const QString& server);
    /// Runs the hooks during a standby, starting with the alerts that fire now, until standBy() is called again.
    void cover();
    [[nodiscard]] bool runsHooks() const { return m_duty != Duty::Standby; }
    /// Writes the state now. Blocks.
    void save();
    /// Every delta of the watch, in their order.
    void take(const LockDelta& delta);
    /// The latest report of the watch's problem log, about once a second.
    void take(const ProblemReport& problems);
    /// Sends the alerts about rejected rules and unsaved files. Call it about once a second. `recording`: why the
    /// recording cannot be written at present.
    void reviewFaults(const std::optional<Error>& recording);

    [[nodiscard]] const AlertJudge& judge() const { return *m_judge; }
    [[nodiscard]] QList<Notice> notices() const { return m_judge->notices(moment()) + m_ownFaults.notices(); }
    /// What is wrong in the rules file, each as `alerts.conf:12: …`; the last good rules stay in use. After start()
    /// also that the state of the last run was damaged.
    [[nodiscard]] const QStringList& faults() const { return m_faults; }
    [[nodiscard]] const QList<AlertHook>& hooks() const { return m_hookList; }
    [[nodiscard]] QList<HookCounts> hookCounts() const { return m_hooks.counts(); }
    [[nodiscard]] const QList<Silence>& silences() const { return m_silences; }
    /// Why the silences file could not be read the last time.
    [[nodiscard]] const std::optional<Error>& silencesError() const { return m_silencesError; }
    void reloadSilences();
    /// The silences of a shared recorder, which apply in addition to those in the file.
    void setSharedSilences(const QList<Silence>& silences);

Q_SIGNALS:
    void told(const lockscope::Notice& notice); ///< it fires, is resolved, or nothing can be told any more
    void hookFinished(const lockscope::HookRun& run);
    void rulesRead(); ///< again, good or not
    void silencesRead(); ///< again; after a silencesError(), the previous ones stay in use
    void saveFailed(const lockscope::Error& error); ///< a restart would not know what is known now
    void dutyChanged(const QString& text); ///< a translated sentence that says which program runs the hooks

private:
    enum class Duty : quint8 { Active, Standby, Covering };

    AlertKeeper(const Options& options, const Clock& clock);
    [[nodiscard]] Status begin();
    [[nodiscard]] Status takeLock(Milliseconds patience);
    [[nodiscard]] QList<Notice> activeNotices() const
    {
        return m_judge->activeNotices(moment()) + m_ownFaults.notices();
    }
    void resume(const AlertState& state);
    void takeOverState(const AlertFiles& other, const ServerLineage& lineage, bool withAlerts);
    [[nodiscard]] LockDelta restartJudge();
    void setDuty(Duty duty);
    [[nodiscard]] QString dutyText() const;
    [[nodiscard]] bool maySend(const Notice& notice) const { return runsHooks() || m_sentIds.contains(notice.id); }
    void takeOverSilences(const AlertFiles& other);
    /// Whether they are others than before. Errors: Unreadable.
    [[nodiscard]] Result<bool> readRules();
    /// Whether the silences or their error have changed.
    [[nodiscard]] bool readSilences();
    void tell(const QList<Notice>& notices);
    void send(const QList<Notice>& notices);
    [[nodiscard]] bool startTrace(const Notice& notice);
    void finishTrace(const QString& failure);
    [[nodiscard]] QList<HookTask> tasksOf(const Notice& notice) const;
    void forward(const QList<Announcement>& announcements);
    void deliver(const QList<HookTask>& tasks);
    void repeat();
    void noteRun(const HookRun& run);
    void look();
    void lookIfDue();
    void plan();
    void startLookTimer(Milliseconds delay);
    [[nodiscard]] AlertMoment moment() const { return { m_clock.now(), m_clock.wallNow().toMSecsSinceEpoch() }; }

    const Options m_options;
    const Clock& m_clock;
    std::unique_ptr<AlertJudge> m_judge; ///< not null
    RecorderFaults m_ownFaults;
    FileLock m_lock;
    bool m_hasLock = false; ///< false after a start on a full disk
    HookRunner m_hooks;
    QList<AlertHook> m_hookList;
    QList<HookRun> m_runs; ///< the newest, oldest first
    FileFollower m_rulesFollower;
    FileFollower m_silencesFollower;
    QStringList m_faults;
    std::optional<QByteArray> m_rulesText;
    bool m_hasRules = false;
    QTimer m_look;
    SteadyTime m_lookDueAt {}; // on the real clock
    QTimer m_save;
    QTimer m_repeat;
    QHash<QString, SteadyTime> m_repeatAt; ///< by hook
    QList<Silence> m_silences;
    QList<Silence> m_sharedSilences;
    std::optional<Error> m_silencesError;
    Milliseconds m_heartbeat { 10'000 };
    bool m_isForWindow = false;
    Milliseconds m_saveDelay { 2000 };
    quint64 m_savedChanges = 0; ///< of the judge
    std::optional<Error> m_saveError;
    QList<HookTask> m_open; ///< that are about to be begun
    std::optional<Notice> m_traced; ///< is sent when its trace has ended
    Duty m_duty = Duty::Active;
    QString m_activeServer; ///< the argument of standBy()
    QSet<QString> m_sentIds; ///< of the unresolved alerts that hooks were sent; empty while the duty is Active
    bool m_isBegun = false;
};

} // namespace lockscope

Q_DECLARE_METATYPE(lockscope::Notice)
