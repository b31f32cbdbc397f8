// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/tunnel.h"

#include "base/async/singleshot.h"
#include "base/logging.h"
#include "base/platform/descriptors.h"
#include "redis/link/kubetunnel.h"
#include "redis/link/sshtunnel.h"
#include "redis/redistext.h"

#include <unistd.h>

// Each connection runs `ssh -W HOST:PORT DESTINATION` on one end of a socket pair. A Qt socket adopts the other end, so
// TLS remains end to end. This costs one process and handshake per connection, unless the user enables multiplexing.
// - The user's ssh already handles agents, jump hosts and known hosts. A library would cover less, and would keep
//   secrets in Lockscope's memory.
// - `ssh -L` would expose a local port, and would need a new forwarding after each failover.
// - Retries are slow, because hosts may ban frequent attempts.
// - A node is named `HOST:PORT via DESTINATION`, because 127.0.0.1 differs behind each host.
//
// Kubernetes uses one kubectl per connection. `kubectl port-forward` needs a local port, but no exec permission and no
// program in the pod.

namespace lockscope {

namespace {

constexpr int tunnelPatienceMs = 1000;
constexpr qsizetype mostTunnelWords = 16 * 1024;

} // namespace

std::unique_ptr<Tunnel> Tunnel::make(const Endpoint& endpoint)
{
    if (const std::optional<KubeTarget> target = kubeTargetOf(endpoint))
        return std::make_unique<KubeTunnel>(endpoint, *target);
    return endpoint.via.isEmpty() ? nullptr : std::make_unique<SshTunnel>(endpoint);
}

Tunnel::Tunnel(Endpoint endpoint, QString program, const ChildOptions& options, std::chrono::milliseconds grace)
    : m_endpoint(std::move(endpoint))
    , m_program(std::move(program))
    , m_grace(grace)
    , m_process(options, this)
    , m_patience(this)
{
    setUpSingleShot(m_patience, this, &Tunnel::conclude);
    connect(&m_process, &QProcess::readyReadStandardError, this, &Tunnel::collect);
    connect(&m_process, &QProcess::started, this, [this] {
        if (m_socket >= 0)
            establish(std::exchange(m_socket, -1));
    });
    connect(&m_process, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            refuse(missingProgramError());
    });
    connect(&m_process, &QProcess::finished, this, [this] {
        collect();
        // The transport first reads what has arrived.
        m_patience.start(m_isEstablished && !m_linkError ? tunnelPatienceMs : 0);
    });
}

Tunnel::~Tunnel() { stop(); }

void Tunnel::launch(const QStringList& arguments)
{
    qCDebug(logRedis).noquote() << m_program << arguments.join(u' ');
    m_process.launch(m_program, arguments);
}

void Tunnel::launchOnSocket(const QStringList& arguments)
{
    const std::optional<DescriptorPair> ends = openSocketPair();
    if (!ends)
        return refuse(makeError(ErrorKind::Connect, QStringLiteral("cannot create a socket pair")));
    m_socket = (*ends)[0];
    m_process.setStandardStreams((*ends)[1]);
    launch(arguments);
    ::close((*ends)[1]);
}

void Tunnel::establish(qintptr descriptor)
{
    m_isEstablished = true;
    if (m_over)
        ::close(int(descriptor));
    else
        Q_EMIT established(descriptor);
}

void Tunnel::refuse(const Error& error)
{
    m_linkError = error;
    m_patience.start(0);
}

void Tunnel::stop()
{
    m_over = true;
    m_process.disconnect(this);
    m_patience.stop();
    m_process.stop(m_grace);
    if (m_socket >= 0)
        ::close(std::exchange(m_socket, -1));
}

void Tunnel::noteEnd(const Error& error)
{
    m_linkError = error;
    if (m_process.state() == QProcess::NotRunning)
        conclude();
    else
        m_patience.start(tunnelPatienceMs);
}

void Tunnel::collect()
{
    m_words += m_process.readAllStandardError();
    // The last words explain the end.
    m_words = m_words.right(mostTunnelWords);
}

void Tunnel::conclude()
{
    if (std::exchange(m_over, true))
        return;
    m_patience.stop();
    Error error = verdict();
    error.endpoint = m_endpoint.text();
    Q_EMIT ended(error);
}

Error Tunnel::verdict() const
{
    if (const std::optional<Error> error = errorOf(m_words, m_carried))
        return *error;
    const ErrorKind kind = m_carried ? ErrorKind::ConnectionLost : ErrorKind::Connect;
    if (m_process.state() == QProcess::NotRunning && m_process.error() == QProcess::Crashed)
        return makeError(kind, RedisText::tr("%1 was terminated by a signal").arg(m_program));
    return m_linkError.value_or(makeError(kind, RedisText::tr("%1 exited").arg(m_program)));
}

} // namespace lockscope

#include "moc_tunnel.cpp"
