// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/masterlookup.h"

#include "base/async/readyfuture.h"
#include "connections/savedconnections.h"
#include "redis/topology/servertopology.h"

#include <QPromise>
#include <QTimer>

#include <algorithm>
#include <memory>
#include <utility>

namespace lockscope {

bool mayLeadToProduction(const QList<ConnectionSpec>& servers, const SavedConnections& book)
{
    const auto namesMasters = [](const ConnectionSpec& spec) {
        return spec.topology == Topology::Sentinel || spec.topology == Topology::Cluster;
    };
    const auto isProduction = [](const SavedConnection& saved) { return saved.environment == Environment::Production; };
    return std::ranges::any_of(servers, namesMasters) && std::ranges::any_of(book.connections, isProduction);
}

QFuture<FoundMasters> lookUpMasters(const QList<ConnectionSpec>& servers, Milliseconds timeout, QObject* owner)
{
    TopologyOptions options;
    options.timeout = timeout;
    options.follow = false;
    Result<std::unique_ptr<ServerTopology>> made
        = ServerTopology::make(servers, std::make_shared<const CommandGate>(true), options);
    if (!made)
        return readyFuture(FoundMasters(fail(made.error())));

    ServerTopology* topology = made->release();
    topology->setParent(owner);
    const auto promise = std::make_shared<QPromise<FoundMasters>>();
    promise->start();

    const auto finish = [topology, promise, isFinished = std::make_shared<bool>(false)](const Error& whyUnknown) {
        if (std::exchange(*isFinished, true))
            return;

        QList<ConnectionSpec> masters;
        for (const MasterNode& master : topology->map().masters)
            masters.append(master.spec);
        promise->addResult(masters.isEmpty() ? FoundMasters(fail(whyUnknown)) : FoundMasters(masters));
        promise->finish();
        topology->deleteLater();
    };
    const auto conclude = [topology, finish] { finish(topology->error().value_or(makeError(ErrorKind::Timeout))); };
    QObject::connect(topology, &ServerTopology::changed, topology, conclude);
    QObject::connect(topology, &ServerTopology::failed, topology, finish);
    QTimer::singleShot(timeout, topology, conclude);
    topology->start();
    return promise->future();
}

} // namespace lockscope
