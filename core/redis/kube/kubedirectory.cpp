// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/kube/kubedirectory.h"

#include "redis/kube/kubectl.h"

#include <map>

namespace lockscope {

KubeDirectory::KubeDirectory(KubeTarget target)
    : m_target(std::move(target))
{
}

std::shared_ptr<KubeDirectory> KubeDirectory::of(const KubeTarget& target)
{
    thread_local std::map<QString, std::weak_ptr<KubeDirectory>> directories;
    std::erase_if(directories, [](const auto& entry) { return entry.second.expired(); });
    std::weak_ptr<KubeDirectory>& known = directories[target.text()];
    const std::shared_ptr<KubeDirectory> directory
        = known.expired() ? std::make_shared<KubeDirectory>(target) : known.lock();
    known = directory;
    return directory;
}

const KubeInventory* KubeDirectory::recent(Milliseconds age) const
{
    return m_inventory && steadyNow() - m_readAt <= age ? &*m_inventory : nullptr;
}

void KubeDirectory::read(QObject* guard, Handler handler)
{
    m_waiting.emplace_back(guard, std::move(handler));
    if (m_waiting.size() == 1)
        query(true);
}

void KubeDirectory::query(bool withServices)
{
    const QStringList request { QStringLiteral("get"),
        withServices ? QStringLiteral("pods,services") : QStringLiteral("pods"), QStringLiteral("-o"),
        QStringLiteral("json") };
    startKubectl(m_target.kubectlOptions() + request, this, [this, withServices](const Result<QByteArray>& output) {
        const bool needsServices = m_target.kind == KubeTarget::Kind::Service;
        if (!output && withServices && !needsServices && output.error().detail.contains(u"services is forbidden"))
            return query(false);
        const Result<KubeInventory> inventory = output.and_then(&parseKubeInventory);
        m_inventory = inventory ? std::optional(*inventory) : std::nullopt;
        m_readAt = steadyNow();
        for (auto& [guard, handler] : std::exchange(m_waiting, {})) {
            if (guard)
                handler(inventory);
        }
    });
}

} // namespace lockscope
