// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "base/uniquefunction.h"
#include "redis/kube/kubeinventory.h"
#include "redis/kube/kubetarget.h"

#include <QPointer>

#include <memory>
#include <vector>

namespace lockscope {

/// The latest inventory of one namespace, so that connections that open together run kubectl once. One thread.
class KubeDirectory final : public QObject {
public:
    using Handler = UniqueFunction<void(const Result<KubeInventory>&)>;

    explicit KubeDirectory(KubeTarget target);
    /// The directory that the calling thread's users of this target share.
    [[nodiscard]] static std::shared_ptr<KubeDirectory> of(const KubeTarget& target);

    /// Null unless an inventory was read within `age`.
    [[nodiscard]] const KubeInventory* recent(Milliseconds age) const;
    /// Reads the inventory, or joins a read in progress. Calls `handler` from the event loop, unless `guard` or the
    /// directory is destroyed first. The handler must not destroy the directory.
    void read(QObject* guard, Handler handler);
    void forget() { m_inventory.reset(); }

private:
    void query(bool withServices);

    const KubeTarget m_target;
    std::optional<KubeInventory> m_inventory;
    SteadyTime m_readAt;
    std::vector<std::pair<QPointer<QObject>, Handler>> m_waiting;
};

} // namespace lockscope
