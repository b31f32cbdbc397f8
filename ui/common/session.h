// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "deployment/deployment.h"
#include "locks/status/watchstatus.h"
#include "recording/recordedlock.h"

#include <QPointer>

#include <atomic>

namespace lockscope {

class SentActs;
class SessionTrace;

/// An instant of the past that a window shows in place of the present.
struct PastMoment {
    qint64 atMs = 0; ///< of the recording's clock
    WatchStatus status; ///< as it was then
    std::optional<RecordedGap> gap; ///< why nothing, or not all, is known of it
};

/// The time of what a window shows: the present, or an instant of the past that stands still. Its steady time is then
/// that of the records of the past (recordedlock.h).
class ShownClock final : public Clock {
public:
    [[nodiscard]] SteadyTime now() const override;
    [[nodiscard]] QDateTime wallNow() const override;
    void standAt(qint64 ms) { m_pastMs = ms; } ///< 0: runs with the system's clock

private:
    std::atomic<qint64> m_pastMs = 0;
};

/// What a window watches: one deployment, and how it is; and the moment of it that is shown. Whoever shows or acts on
/// it subscribes here and is told by nobody else. GUI thread.
class Session final : public QObject {
    Q_OBJECT
public:
    explicit Session(QObject* parent = nullptr);

    [[nodiscard]] Deployment* deployment() const { return m_deployment; } ///< null: none
    /// Empty without a deployment. The window calls a sandbox that it watches the demo.
    [[nodiscard]] QString serverTitle() const;
    /// At present, as far as presentation mode lets it be seen.
    [[nodiscard]] const WatchStatus& status() const { return m_status; }

    /// What was sent from here to change locks, and has no outcome yet. Whoever sends such a thing says so there.
    [[nodiscard]] SentActs& sentActs() const { return *m_sentActs; }
    [[nodiscard]] SessionTrace& trace() const { return *m_trace; }

    /// May be null. The one before is still there meanwhile, so that subscribers can take leave of it. The status is
    /// that of a connection that begins.
    void setDeployment(Deployment* deployment);
    void setStatus(const WatchStatus& status);
    /// The connection could not be made, or is given up; what was known of the server stays.
    void setFailed(const Error& error);
    /// Writes may have been armed or disarmed, or their time is over.
    void refreshRights();

    /// The moment that table and details show; nothing: the present.
    [[nodiscard]] const std::optional<PastMoment>& past() const { return m_past; }
    void showMoment(const std::optional<PastMoment>& past);
    [[nodiscard]] const WatchStatus& shownStatus() const { return m_past ? m_past->status : m_status; }
    [[nodiscard]] const Clock& clock() const { return m_clock; } ///< of what is shown

Q_SIGNALS:
    void deploymentChanged();
    void statusChanged();
    void momentChanged(); ///< statusChanged() follows

private:
    void tellStatus();

    SentActs* m_sentActs;
    SessionTrace* m_trace;
    QPointer<Deployment> m_deployment;
    WatchStatus m_known; // whatever of it may be seen
    WatchStatus m_status;
    std::optional<PastMoment> m_past;
    ShownClock m_clock;
};

} // namespace lockscope
