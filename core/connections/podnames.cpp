// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/podnames.h"

#include "base/async/workerpool.h"
#include "redis/kube/kubectl.h"

#include <algorithm>

namespace lockscope {

namespace {

/// The pod list of a large cluster has tens of megabytes, and a trace waits for it.
constexpr Milliseconds clusterWidePatience { 4000 };

struct PodListJob {
    QByteArray json;
    Result<KubeInventory> inventory;
};

constexpr qsizetype mostPodsOfAddress = 4;

bool hasAnyNamePart(const QString& name, std::initializer_list<QStringView> words)
{
    const QStringList parts = QString(name).replace(u'_', u'-').split(u'-');
    return std::ranges::any_of(words, [&parts](QStringView word) { return parts.contains(word); });
}

/// Whether connections from the pod's address can belong to other pods. That is so for the address of a node, for a pod
/// that accepts Redis connections itself, and for a pod that runs nothing but proxies. An application with a sidecar
/// keeps its own address.
bool isRelayPod(const KubePod& pod)
{
    const auto isRedisPort = [](const KubePort& port) {
        return port.number == 6379 || port.number == 26379
            || (hasAnyNamePart(port.name, { u"redis", u"valkey", u"sentinel" })
                && !hasAnyNamePart(port.name, { u"exporter", u"metrics", u"http" }));
    };
    const auto isProxyImage = [](const QString& image) {
        return image.contains(u"proxy")
            || hasAnyNamePart(
                image, { u"envoy", u"nginx", u"nutcracker", u"predixy", u"socat", u"stunnel", u"traefik", u"ztunnel" });
    };
    const auto isHelperImage = [&](const QString& image) { return isProxyImage(image) || image.contains(u"exporter"); };
    return pod.usesHostNetwork || std::ranges::any_of(pod.ports, isRedisPort)
        || (std::ranges::any_of(pod.images, isProxyImage) && std::ranges::all_of(pod.images, isHelperImage));
}

void notePodOwner(QList<HostNames::Pod>& owners, const HostNames::Pod& pod, bool isClusterWide)
{
    const auto known = std::ranges::find(owners, pod.id, &HostNames::Pod::id);
    if (known != owners.end()) {
        known->state = pod.state;
        return;
    }
    if (pod.state == HostNames::Pod::State::Running)
        owners.append(pod);
    else if (isClusterWide)
        owners.prepend(pod);
    if (owners.size() > mostPodsOfAddress)
        owners.removeFirst();
}

} // namespace

PodHistory::PodHistory(QString space, QString context)
    : m_space(std::move(space))
    , m_context(std::move(context))
{
}

HostNames PodHistory::update(const QList<KubePod>& pods, bool isClusterWide)
{
    using State = HostNames::Pod::State;
    // A list of one namespace says nothing about the pods of the others. No context name contains a space.
    const QString scope = m_context + u' ' + (isClusterWide ? QString() : QString(m_space + u'/'));
    for (QList<HostNames::Pod>& owners : m_owners) {
        for (HostNames::Pod& owner : owners)
            owner.state = owner.id.startsWith(scope) ? State::Deleted : State::Unknown;
    }
    HostNames names;
    names.setListedScope(scope);
    for (const KubePod& pod : pods) {
        const QString space = pod.space.isEmpty() ? m_space : pod.space;
        const QString path = space + u'/' + pod.name;
        const QString name = space == m_space ? pod.name : path;
        const HostNames::Pod owner { m_context + u' ' + path + u'/' + pod.uid, pod.isFinished ? QString() : name,
            pod.isFinished ? State::Finished : State::Running, pod.createdMs, isRelayPod(pod) };
        for (const QString& address : pod.addresses) {
            if (!pod.isFinished && !owner.isRelay)
                names.add(address, name);
            notePodOwner(m_owners[address], owner, isClusterWide);
        }
    }
    for (auto owners = m_owners.cbegin(); owners != m_owners.cend(); ++owners) {
        for (const HostNames::Pod& owner : owners.value())
            names.addPod(owners.key(), owner);
    }
    return names;
}

PodNames::PodNames(KubeTarget target)
    : m_target(std::move(target))
    , m_history(m_target.space, m_target.context)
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
    const Result<HostNames> names = inventory.transform(
        [this](const KubeInventory& read) { return m_history.update(read.pods, m_isClusterWide); });
    for (Handler& handler : std::exchange(m_waiting, {}))
        handler(names);
}

} // namespace lockscope
