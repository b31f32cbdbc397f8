// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/accessprobe.h"
#include "connections/memberprobe.h"

#include <array>
#include <memory>
#include <optional>

class QHostInfo;

namespace lockscope {

/// How a test ended.
enum class ProbeVerdict : quint8 {
    Works, ///< every server that was tried
    WorksPartly, ///< others stand in for those that failed, or their part of the locks is missing
    Fails,
};

/// Tries a connection step by step and explains what it sees: each master of a quorum, each node of a cluster that the
/// connection or the cluster names, each Sentinel and the master that they name. Read-only; nothing is written to a
/// server. Lives on one thread; deleting it ends the test.
class ConnectionProbe final : public QObject {
    Q_OBJECT
public:
    /// `specs` with their passwords; `timeout` for each server.
    ConnectionProbe(const QList<ConnectionSpec>& specs, Milliseconds timeout, QObject* parent = nullptr);
    ~ConnectionProbe() override;

    void start();
    [[nodiscard]] const QList<ProbeStep>& steps() const { return m_log.steps(); }
    [[nodiscard]] ProbeVerdict verdict() const; ///< of a finished test

Q_SIGNALS:
    void changed(); ///< steps() says more
    void finished(bool usable); ///< once

private:
    struct Server {
        ConnectionSpec spec; // of one server
        ProbePart part;
    };
    struct Tally {
        int passed = 0;
        int failed = 0;
    };

    void nextServer();
    void resolved(const QHostInfo& info);
    void connectServer();
    void showState(Connection::State state);
    void proveLink();
    void serverReady();
    void serverLost(const Error& error);
    void takeMembers(const Result<bool>& outcome);
    void takeOutcome(const Result<bool>& outcome);
    void testAccess();
    void serverDone(bool passed);
    void endRefused(const Error& error);
    [[nodiscard]] QString passedText(ProbeStep::Kind kind) const;
    [[nodiscard]] Server serverAt(const Endpoint& endpoint, ProbePart part) const;
    [[nodiscard]] Tally& tally(ProbePart part) { return m_tallies[size_t(part)]; }
    [[nodiscard]] const Tally& tally(ProbePart part) const { return m_tallies[size_t(part)]; }

    QList<Server> m_queue;
    Server m_server;
    const ConnectionSpec m_first;
    const Milliseconds m_timeout;
    ProbeLog m_log;
    MemberProbe m_members;
    AccessProbe m_access;
    int m_lookup = -1;
    std::optional<ProbeStep::Kind> m_unproven; // the step that an answer through ssh belongs to
    std::array<Tally, 6> m_tallies {}; // by part
    std::unique_ptr<Connection> m_connection; // last: its handlers touch the rest
};

} // namespace lockscope
