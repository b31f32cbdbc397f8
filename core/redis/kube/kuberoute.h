// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/kube/kubeinventory.h"
#include "redis/kube/kubetarget.h"

namespace lockscope {

/// How kubectl reaches one address. A value.
struct KubeRoute {
    QString pod;
    quint16 port = 0; ///< of the pod, or of the relayed address
    bool isRelayed = false; ///< the address is not in the namespace, so a program in `pod` connects to it
    friend bool operator==(const KubeRoute&, const KubeRoute&) = default;
};

/// Resolves an address as the cluster would for a pod of the target's namespace. Of several suitable pods it always
/// chooses the same one, so that all connections reach one server. Needs only pods and services, also for a StatefulSet
/// or a Deployment. Errors: Connect if the pod may appear later, otherwise Kube.
[[nodiscard]] Result<KubeRoute> findKubeRoute(
    const KubeInventory& inventory, const KubeTarget& target, const Endpoint& endpoint);
/// The port that Redis or Sentinel listens on, judged by numbers and names; null if no port suggests that.
[[nodiscard]] const KubePort* redisPortOf(const QList<KubePort>& ports);

} // namespace lockscope
