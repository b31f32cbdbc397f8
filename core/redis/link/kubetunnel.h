// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/kube/kubedirectory.h"
#include "redis/kube/kuberoute.h"
#include "redis/link/hostdialer.h"
#include "redis/link/tunnel.h"

namespace lockscope {

/// One `kubectl port-forward` to the pod that has the address, or one `kubectl exec` that relays to an address outside
/// the namespace. Connections do not share a forward, because kubectl ends all of them when one is reset.
class KubeTunnel final : public Tunnel {
public:
    /// `endpoint`: as pods see it.
    KubeTunnel(Endpoint endpoint, KubeTarget target);
    void start() override;

protected:
    [[nodiscard]] std::optional<Error> errorOf(const QByteArray& words, bool carried) const override;
    [[nodiscard]] Error missingProgramError() const override;

private:
    void follow(const Result<KubeRoute>& route);
    void readForwardedPort();

    const KubeTarget m_target;
    const std::shared_ptr<KubeDirectory> m_directory;
    std::unique_ptr<HostDialer> m_dialer;
    QByteArray m_output; ///< of port-forward, until it has named the local port
};

} // namespace lockscope
