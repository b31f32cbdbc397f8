// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/podnames.h"

#include "base/async/workerpool.h"
#include "redis/kube/kubectl.h"

namespace lockscope {

namespace {

/// The pod list of a large cluster has tens of megabytes, and a trace waits for it.
constexpr Milliseconds clusterWidePatience { 4000 };

struct PodListJob {
    QByteArray json;
    Result<KubeInventory> inventory;
};

} // namespace

PodHistory::PodHistory(QString space)
    : m_space(std::move(space))
{
}

HostNames PodHistory::update(const QList<KubePod>& pods, bool isClusterWide)
{
    HostNames names;
    for (const KubePod& pod : pods) {
        const bool isLocal = pod.space.isEmpty() || pod.space == m_space;
        const QString name = isLocal ? pod.name : QString(pod.space + u'/' + pod.name);
        for (const QString& address : pod.addresses) {
            if (!pod.isFinished)
                names.add(address, name);
            // The address of a node outlives its pods.
            if (pod.usesHostNetwork)
                continue;
            if (!pod.isFinished || (isClusterWide && !m_lastOwners.contains(address)))
                m_lastOwners.insert(address, name);
        }
    }
    for (auto owner = m_lastOwners.cbegin(); owner != m_lastOwners.cend(); ++owner) {
        // A list of one namespace says nothing about the pods of the others.
        if (isClusterWide || !owner.value().contains(u'/'))
            names.addFormer(owner.key(), owner.value());
    }
    return names;
}

PodNames::PodNames(KubeTarget target)
    : m_target(std::move(target))
    , m_history(m_target.space)
{
}

void PodNames::read(Handler handler)
{
    m_waiting.push_back(std::move(handler));
    if (m_waiting.size() == 1)
        query();
}

void PodNames::query()
{
    QStringList arguments = m_target.kubectlOptions();
    arguments << QStringLiteral("get") << QStringLiteral("pods") << QStringLiteral("-o") << QStringLiteral("json");
    if (m_isClusterWide)
        arguments << QStringLiteral("--all-namespaces");
    const auto parse = [this](const Result<QByteArray>& output) {
        if (!output && std::exchange(m_isClusterWide, false))
            return query();
        if (!output)
            return finish(fail(output.error()));
        runInPool<PodListJob>(
            this, { *output, {} }, [](PodListJob& job) { job.inventory = parseKubeInventory(job.json); },
            [this](const PodListJob& job) { finish(job.inventory); });
    };
    startKubectl(arguments, this, parse, m_isClusterWide ? clusterWidePatience : 4 * clusterWidePatience);
}

void PodNames::finish(const Result<KubeInventory>& inventory)
{
    const Result<HostNames> names
        = inventory.map([this](const KubeInventory& read) { return m_history.update(read.pods, m_isClusterWide); });
    for (Handler& handler : std::exchange(m_waiting, {}))
        handler(names);
}

} // namespace lockscope
