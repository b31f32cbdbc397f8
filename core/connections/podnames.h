// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/uniquefunction.h"
#include "locks/evidence/tracerequest.h"
#include "redis/kube/kubeinventory.h"
#include "redis/kube/kubetarget.h"

#include <QObject>

#include <vector>

namespace lockscope {

/// Turns successive pod lists into names for client addresses, and notices pods that have disappeared. No I/O.
class PodHistory {
public:
    /// Pods outside the namespace `space` are named `NAMESPACE/POD`. A pod that can relay the connections of others
    /// gives its address no name.
    explicit PodHistory(QString space, QString context = {});
    /// `isClusterWide`: the list covers all namespaces. Only then does it prove that nobody has reused the address of a
    /// finished pod.
    [[nodiscard]] HostNames update(const QList<KubePod>& pods, bool isClusterWide);

private:
    QString m_space;
    QString m_context;
    QHash<QString, QList<HostNames::Pod>> m_owners; ///< by address: the latest pods that were seen there
};

/// Reads the names of the pods that may be clients of a target. One thread; destroying it kills kubectl.
class PodNames final : public QObject {
public:
    using Handler = UniqueFunction<void(const Result<HostNames>&)>;

    explicit PodNames(KubeTarget target);
    /// Lists the pods of all namespaces if that is permitted and quick, otherwise those of the target's namespace.
    /// Calls `handler` from the event loop, unless this object is destroyed first. Errors: Kube, Connect.
    void read(Handler handler);

private:
    void query();
    void finish(const Result<KubeInventory>& inventory);

    const KubeTarget m_target;
    PodHistory m_history;
    std::vector<Handler> m_waiting;
    bool m_isClusterWide = true;
};

} // namespace lockscope
