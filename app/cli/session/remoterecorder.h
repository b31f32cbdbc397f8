// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/session/session.h"
#include "sharing/recorderclient.h"

#include <QPromise>

namespace lockscope::cli {

/// The recorder of `--recorder` for one run of a command. Its first failure is reported on standard error; the command
/// then continues with what this computer knows. With Invocation::needsRecorder, addSilence() returns the failure
/// instead.
class RemoteRecorder {
public:
    /// Connects, and checks that the recorder watches the command's server. `session` outlives this object.
    explicit RemoteRecorder(Session& session);
    Q_DISABLE_COPY_MOVE(RemoteRecorder)

    /// Null if no recorder is named, or if it has failed.
    [[nodiscard]] RecorderClient* client() const { return m_client.get(); }
    /// The path of a copy of this part of the recording; empty without a recorder.
    [[nodiscard]] QString recording(const MirrorPeriod& period);
    /// The path beside which the announcements have been copied; empty without a recorder.
    [[nodiscard]] QString actions();
    /// The path beside which the incidents and announcements have been copied; empty without a recorder.
    [[nodiscard]] QString incidents();
    /// Fetches what this query needs, and the last `period` of the recording if there is one.
    [[nodiscard]] RecorderCopy copyFor(const RecallQuery& query, std::optional<Milliseconds> period);
    /// No value without a recorder.
    [[nodiscard]] std::optional<RecorderClient::Alerts> alerts();
    /// False if no recorder is named. Errors: the recorder was not reached, it has refused the silence, or its reply
    /// was lost.
    [[nodiscard]] Result<bool> addSilence(const Silence& silence);

private:
    /// Calls `start` with a handler, and waits for that handler or a signal.
    template <typename T, typename Start> [[nodiscard]] Result<T> await(Start start)
    {
        const auto promise = std::make_shared<QPromise<Result<T>>>();
        promise->start();
        start([promise](Result<T> result) {
            promise->addResult(std::move(result));
            promise->finish();
        });
        return m_session.await(promise->future());
    }
    [[nodiscard]] Status open();
    /// Whether `status` is a success. If not, reports it and gives the recorder up.
    bool check(const Status& status);
    void noteFailure(const QString& cause);

    Session& m_session;
    std::unique_ptr<RecorderClient> m_client;
    QString m_failure; // translated; why there is no client
    bool m_hasHoldTimes = false;
};

} // namespace lockscope::cli
