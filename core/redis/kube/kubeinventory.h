// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"

#include <QStringList>
#include <QVariantMap>

namespace lockscope {

/// A TCP port of a container or a service.
struct KubePort {
    QString name;
    quint16 number = 0;
    QString target; ///< of a service: the number or name of the container port; empty: the same number
};

struct KubePod {
    QString name;
    QString space; ///< the namespace
    QStringList addresses; ///< as QHostAddress writes them. A finished pod keeps addresses that other pods reuse.
    QString dnsName; ///< `HOSTNAME.SUBDOMAIN`; empty if the pod has no subdomain
    QString ownerKind; ///< empty if the pod has no owner
    QString ownerName;
    QVariantMap labels;
    QList<KubePort> ports;
    bool isRunning = false;
    bool isFinished = false; ///< Succeeded or Failed
    bool isReady = false; ///< and not being deleted
    bool usesHostNetwork = false;
    QString uid {};
    qint64 createdMs = 0; ///< since the epoch; 0: unknown
    QStringList images {}; ///< of its containers, without registry, path and tag
};

struct KubeService {
    QString name;
    QStringList addresses; ///< none: headless
    QVariantMap selector; ///< empty: the service leads to something other than pods
    QList<KubePort> ports;
};

/// The pods and services that one call of kubectl listed, sorted by name. A value.
struct KubeInventory {
    QList<KubePod> pods;
    QList<KubeService> services;
};

/// Parses the output of `kubectl get pods,services -o json`. Objects with invalid names are skipped. Errors: Kube.
[[nodiscard]] Result<KubeInventory> parseKubeInventory(const QByteArray& json);

} // namespace lockscope
