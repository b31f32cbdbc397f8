// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/kubetunnel.h"

#include "redis/kube/kubectl.h"

#include <QRegularExpression>

namespace lockscope {

namespace {

/// Pods that are replaced within this time cost one failed attempt, which discards the inventory.
constexpr Milliseconds kubeInventoryLife { 10'000 };
constexpr qsizetype longestForwardOutput = 4096;

/// Runs in the pod with the host, the port and socat's form of both as arguments, so no address is ever part of a
/// script. Each relay exits when either side closes the connection.
constexpr QLatin1StringView relayScript(
    R"(command -v socat >/dev/null && exec socat - "$3"; )"
    R"(command -v bash >/dev/null && exec bash -c 'exec 3<>"/dev/tcp/$0/$1" || exit; )"
    R"(cat <&3 & a=$!; cat <&0 >&3 & b=$!; wait -n; kill $a $b 2>/dev/null; exit 0' "$1" "$2"; )"
    R"(command -v nc >/dev/null && exec nc "$1" "$2"; )"
    R"(echo "$0" >&2; exit 127)");

QStringList relayArguments(const KubeRoute& route, const QString& host)
{
    const QString port = QString::number(route.port);
    const QString socatAddress
        = (host.contains(u':') ? QStringLiteral("TCP6:[%1]:%2,nodelay") : QStringLiteral("TCP:%1:%2,nodelay"))
              .arg(host, port);
    return { QStringLiteral("exec"), QStringLiteral("-i"), route.pod, QStringLiteral("--"), QStringLiteral("sh"),
        QStringLiteral("-c"), relayScript, noRelayMarker, host, port, socatAddress };
}

} // namespace

KubeTunnel::KubeTunnel(Endpoint endpoint, KubeTarget target)
    : Tunnel(std::move(endpoint), QStringLiteral("kubectl"), kubectlChild, {})
    , m_target(std::move(target))
    , m_directory(KubeDirectory::of(m_target))
{
    connect(this, &Tunnel::ended, this, [this] { m_directory->forget(); });
}

void KubeTunnel::start()
{
    if (const KubeInventory* known = m_directory->recent(kubeInventoryLife)) {
        // An address that the inventory lacks may be that of a new pod.
        const Result<KubeRoute> route = findKubeRoute(*known, m_target, endpoint());
        if (route && (!route->isRelayed || m_directory->recent(kubeInventoryLife / 5)))
            return follow(route);
    }
    m_directory->read(this, [this](const Result<KubeInventory>& inventory) {
        if (!isOver())
            follow(inventory ? findKubeRoute(*inventory, m_target, endpoint()) : fail(inventory.error()));
    });
}

void KubeTunnel::follow(const Result<KubeRoute>& route)
{
    if (!route)
        return refuse(route.error());
    if (route->isRelayed)
        return launchOnSocket(m_target.kubectlOptions() + relayArguments(*route, endpoint().host));
    connect(&process(), &QProcess::readyReadStandardOutput, this, &KubeTunnel::readForwardedPort);
    // Connections do not share a forward: some kubectl versions end all forwarded connections when one is reset.
    launch(m_target.kubectlOptions()
        + QStringList { QStringLiteral("port-forward"), QStringLiteral("--address=127.0.0.1"),
            QStringLiteral("pod/") + route->pod, QStringLiteral(":%1").arg(route->port) });
}

void KubeTunnel::readForwardedPort()
{
    m_output += process().readAllStandardOutput();
    m_output = m_output.right(longestForwardOutput);
    static const QRegularExpression announcement(QStringLiteral("Forwarding from 127\\.0\\.0\\.1:(\\d+) "));
    const quint16 port = announcement.match(QString::fromLatin1(m_output)).captured(1).toUShort();
    if (m_dialer || port == 0)
        return;
    m_dialer = std::make_unique<HostDialer>(Endpoint { QStringLiteral("127.0.0.1"), port, {} });
    connect(m_dialer.get(), &HostDialer::connected, this, &KubeTunnel::establish);
    connect(m_dialer.get(), &HostDialer::failed, this, &Tunnel::noteEnd);
    m_dialer->start();
}

std::optional<Error> KubeTunnel::errorOf(const QByteArray& words, bool carried) const
{
    return errorOfKubectl(words, carried);
}

Error KubeTunnel::missingProgramError() const { return missingKubectlError(); }

} // namespace lockscope
