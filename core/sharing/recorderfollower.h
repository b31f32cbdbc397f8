// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/recorderalerts.h"
#include "connections/suggestedcommand.h"
#include "locks/status/databasechoice.h"
#include "redis/connectionuri.h"

#include <QPointer>
#include <QTimer>

#include <memory>

namespace lockscope {

class Deployment;
class RecorderClient;

/// Keeps a window's copy of a recorder's history, incidents and alerts current, and starts over after a failure. Use it
/// in the deployment's thread.
class RecorderFollower final : public QObject {
    Q_OBJECT
public:
    struct Options {
        QString address; ///< as for `--recorder`
        QList<ConnectionSpec> masters; ///< of the window's own connection; not empty
        DatabaseChoice databases {};
        CommandTarget target {}; ///< of the commands that alerts suggest
    };

    /// `deployment` may be destroyed first. The first signal comes from the event loop.
    RecorderFollower(Deployment& deployment, Options options);
    ~RecorderFollower() override;
    Q_DISABLE_COPY_MOVE(RecorderFollower)

    /// The copy of the recording; empty while the recorder is not available.
    [[nodiscard]] const QString& recording() const { return m_recording; }
    [[nodiscard]] const QString& address() const { return m_options.address; }
    /// Why the recorder is not available, translated; empty while it is, and during the first attempt.
    [[nodiscard]] const QString& failure() const { return m_failure; }
    /// Passes a silence to the recorder, once. `warned` follows if it did not arrive.
    void addSilence(const Silence& silence);

Q_SIGNALS:
    void recordingChanged(); ///< recording() is another file, or none
    void extended(); ///< older history has arrived
    /// A translated text for the operator. A failure is reported once, until it changes or the recorder recovers.
    void warned(const QString& text);
    void recovered(const QString& warning); ///< this text of `warned` is no longer true
    void alertsFetched(const lockscope::RecorderAlerts& alerts); ///< every few seconds, and after a failure

private:
    void start();
    void choose();
    void update();
    void updateDocuments();
    void reportTroubles();
    void reportFailure(const QString& sentence);
    /// Whether `status` is a success. If not, the follower starts over later.
    bool check(const Status& status);

    const QPointer<Deployment> m_deployment;
    const Options m_options;
    std::unique_ptr<RecorderClient> m_client;
    QTimer m_retry;
    QTimer m_update;
    QString m_recording;
    QString m_failure;
    QString m_troubles; // the last warning about them
    SteadyTime m_documentsDueAt {};
    bool m_hasHoldTimes = false;
};

} // namespace lockscope
