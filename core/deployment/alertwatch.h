// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertkeeper.h"
#include "alerts/recorderalerts.h"
#include "problems/firingalert.h"
#include "redis/connectionuri.h"

#include <memory>

namespace lockscope {

class AlertThread;
class DeltaQueue;
struct AlertView;

/// The alerts of a window. It runs the recorder's AlertKeeper, without hooks, in a low-priority thread, and holds a
/// copy of the results that is about a second old. All functions are called in the thread that created it.
class AlertWatch final : public QObject {
    Q_OBJECT
public:
    /// `rulesFile` empty: the standard place.
    explicit AlertWatch(const QString& rulesFile = {}, QObject* parent = nullptr);
    ~AlertWatch() override; ///< waits for the thread

    /// The deployment that the following deltas describe; no masters: none. With `publishes`, the alerts are
    /// also kept in a file while the window is open, so that `lockscope-cli alerts` can show them.
    void setServers(const QList<ConnectionSpec>& masters, const CommandTarget& target = {}, bool publishes = false);
    /// Every delta of the watch, in order. Deltas are merged if the thread falls behind.
    void take(LockDelta delta);
    /// The latest report of the watch's problem log, about once a second; not null.
    void take(std::shared_ptr<const ProblemReport> problems);
    /// Adds a shared recorder's alerts to notices(), where they replace those that report the same problem. Its
    /// silences also apply to the window's own alerts. setServers() removes both.
    void setRecorderAlerts(const RecorderAlerts& alerts);

    /// The most severe first.
    [[nodiscard]] const QList<Notice>& notices() const { return m_notices; }
    [[nodiscard]] const Notice* find(const QString& id) const; ///< null: there is none any more
    [[nodiscard]] const QList<FiringAlert>& firing() const { return m_firing; } ///< as AlertJudge::firing()
    /// The rules cannot be evaluated, because the locks are not known. notices() says so only after a minute.
    [[nodiscard]] bool isBlind() const { return m_isBlind; }
    [[nodiscard]] const AlertRemarks& remarks() const { return m_remarks; }
    /// Alerts that are firing or cannot be evaluated, and are not silenced.
    [[nodiscard]] qsizetype firingCount() const;
    /// Errors in the rules, silences or state files, one a line. The last valid rules and silences stay in use.
    [[nodiscard]] const QString& trouble() const { return m_trouble; }
    /// Evaluates these rules against the current locks, ignoring `for`. `previewed` delivers the result.
    void preview(const QList<AlertRule>& rules);

    /// Finds what this silence would match now. `silencePreviewed` delivers the result.
    void previewSilence(const Silence& silence);

    [[nodiscard]] const QList<AlertRule>& rules() const { return m_rules; }
    /// rules(), and those of a shared recorder, of which only the names are known.
    [[nodiscard]] QList<AlertRule> silenceableRules() const;
    [[nodiscard]] const QString& rulesFile() const { return m_rulesFile; }
    [[nodiscard]] const QList<Silence>& silences() const { return m_silences; }
    /// Shared with the recorder. Errors: Unreadable, Storage.
    [[nodiscard]] Status addSilence(const Silence& silence);

Q_SIGNALS:
    void changed(); ///< notices(), isBlind(), remarks(), silences() or trouble()
    void told(const lockscope::Notice& notice); ///< it fires, is resolved, or cannot be evaluated any more
    void previewed(const QList<lockscope::Notice>& notices);
    void silencePreviewed(const QString& match, const QString& text); ///< SilencePreview::text()
    void silenceAdded(const lockscope::Silence& silence); ///< by addSilence(); it may be a removal
    void answersWaiting(); ///< internal: the thread has results

private:
    friend class AlertWorker;
    void show(const AlertView& view);

    const QString m_rulesFile;
    AlertFiles m_files;
    quint64 m_generation = 0; // counts setServers(), so that late results of the previous server are dropped
    bool m_isWatching = false;
    QList<Notice> m_notices;
    QList<FiringAlert> m_firing;
    bool m_isBlind = false;
    AlertRemarks m_remarks;
    QString m_trouble;
    QList<AlertRule> m_rules = shippedAlertRules();
    QList<Silence> m_silences;
    RecorderAlerts m_recorder;
    std::shared_ptr<DeltaQueue> m_backlog; // of the current server; shared with the thread
    std::unique_ptr<AlertThread> m_thread;
};

} // namespace lockscope
