// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/runplan.h"
#include "redis/link/subscriber.h"

#include <functional>

namespace lockscope {

/// The connections of one thread to the servers of its run, by node. Follows masters that change.
class WorkerLinks final : public QObject {
    Q_OBJECT
public:
    /// `plan` outlives it; `connections` go to each server; `onMessage` gets what wakes waiters.
    WorkerLinks(const RunPlan& plan, int connections, std::function<void(const PubSubMessage&)> onMessage);
    ~WorkerLinks() override;

    /// Connects and gives the servers the scripts; `ready` or `failed` follows.
    void open();
    /// The load begins: from now on a lost link is part of the run.
    void begin() { m_hasBegun = true; }
    /// What is under way to a server that is no master any more ends as on a lost link.
    void follow(const LabRoutes& routes);
    void cutOneToEach(quint32 chooser);
    void close();

    /// Which of the links to a node carries a client.
    [[nodiscard]] Connection& at(int node, quint32 client) const
    {
        const auto& links = m_links[size_t(node)];
        return *links[client % links.size()];
    }
    [[nodiscard]] const LabRoutes& routes() const { return m_routes; }
    /// A node says that another one has the slot by now.
    void learn(quint16 slot, int node) { m_routes.nodeOfSlot[slot] = qint16(node); }

Q_SIGNALS:
    void ready();
    void failed(const lockscope::Error& error);

private:
    using Links = std::vector<std::unique_ptr<Connection>>;

    [[nodiscard]] Links openLinks(const ConnectionSpec& door);
    static void setOpen(const Links& links, bool isOpen);
    void openSubscriber();
    void onLinkReady(Connection& connection);
    void checkReady();
    void noteFault(const Error& error);

    const RunPlan& m_plan;
    const int m_connections; ///< to each server
    const std::shared_ptr<const CommandGate> m_gate;
    const std::function<void(const PubSubMessage&)> m_onMessage;
    LabRoutes m_routes;
    std::vector<Links> m_links; ///< by node
    std::unique_ptr<Subscriber> m_subscriber;
    ConnectionSpec m_subscribedAt;
    int m_missing = 0; ///< links that are not ready for the first time
    bool m_hasBegun = false;
};

} // namespace lockscope
