// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"
#include "base/uniquefunction.h"

#include <QElapsedTimer>
#include <QList>
#include <QString>

namespace lockscope {

/// One step of a connection test. A value.
struct ProbeStep {
    enum class Kind : quint8 { Resolve, Connect, Tls, Login, Ping, Role, Master, Nodes, Reading, Capabilities };
    enum class State : quint8 { Running, Passed, Warned, Failed };
    Kind kind = Kind::Connect;
    State state = State::Running;
    QString server; ///< `host:port` or the socket path, behind ssh with ` via DESTINATION`
    double milliseconds = 0; ///< what it took
    QString text; ///< what came out, for people
    QString hint; ///< what to do; empty where there is nothing to do
};
[[nodiscard]] QString probeStepTitle(ProbeStep::Kind kind);

/// Receives whether a server passed a part of the test, whose steps have then ended. With an error, the server gave no
/// usable reply, and the last step is still running.
using ProbeHandler = UniqueFunction<void(const Result<bool>&)>;

/// The steps of a connection test, and how long each of them took. One thread.
class ProbeLog {
public:
    /// `onChange` is called whenever a step begins or ends.
    explicit ProbeLog(UniqueFunction<void()> onChange)
        : m_onChange(std::move(onChange))
    {
    }

    /// The server that the following steps belong to.
    void setServer(const QString& server) { m_server = server; }
    void begin(ProbeStep::Kind kind);
    /// Ends the step that began last.
    void end(ProbeStep::State state, const QString& text, const QString& hint = {});
    [[nodiscard]] const QList<ProbeStep>& steps() const { return m_steps; }
    /// Only after begin().
    [[nodiscard]] const ProbeStep& last() const { return m_steps.constLast(); }

private:
    UniqueFunction<void()> m_onChange;
    QString m_server;
    QList<ProbeStep> m_steps;
    QElapsedTimer m_stepTime;
};

} // namespace lockscope
