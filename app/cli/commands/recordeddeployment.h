// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/commands/recordjob.h"
#include "connections/savedconnections.h"

#include <QTimer>

namespace lockscope::cli {

/// A saved connection that `--deployment` names, with the options of this run applied.
struct NamedDeployment {
    QString name; ///< as typed
    SavedConnection saved;
    Invocation invocation;
};
/// Looks up `shared.typed.deployments`. Errors: Usage (an unknown or repeated name, two names for one deployment, or
/// options that conflict with `--deployment`), and those of settleDeployment().
[[nodiscard]] Result<std::vector<NamedDeployment>> namedDeployments(const Invocation& shared);

/// Keeps one named deployment recording. The engine reconnects after network errors; this class starts over after the
/// errors that the engine gives up on, such as a rejected password. It never blocks on a server or a password command.
class RecordedDeployment final : public QObject {
    Q_OBJECT
public:
    /// `session` outlives it.
    RecordedDeployment(Session& session, NamedDeployment target, const RecordJob::Plan& plan);
    ~RecordedDeployment() override;
    Q_DISABLE_COPY_MOVE(RecordedDeployment)

    /// Makes the first attempt from the event loop.
    void start() { m_retry.start(0); }
    /// Reports the error and schedules the next attempt.
    void handleFailure(const Error& error);
    [[nodiscard]] RecordJob& job() { return m_job; }
    /// Why the recording or the alert state has never been opened; nothing before the first attempt.
    [[nodiscard]] const std::optional<Error>& startError() const { return m_startError; }

Q_SIGNALS:
    /// The receiver either gives up or calls handleFailure().
    void startFailed(const lockscope::Error& error);

private:
    void fetchPassword();
    void open();
    void protectSavedMasters();
    void armIfAsked();

    NamedDeployment m_target;
    QList<ConnectionSpec> m_specs; ///< without the password that the command prints
    std::unique_ptr<LiveDeployment> m_deployment;
    RecordJob m_job;
    QTimer m_retry;
    Milliseconds m_delay;
    std::optional<Error> m_startError;
    std::optional<Error> m_passwordError;
    bool m_wasOpened = false;
};

} // namespace lockscope::cli
