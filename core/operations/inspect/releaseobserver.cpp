// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/releaseobserver.h"

#include "redis/link/linkoptions.h"
#include "redis/link/retire.h"

namespace lockscope {

namespace {

constexpr qsizetype mostObservedKeys = 1000;
constexpr qsizetype mostAdoptedLinks = 8;
constexpr Milliseconds observerCleanupInterval { 1000 };

} // namespace

ReleaseObserver::ReleaseObserver(Connection& master, std::shared_ptr<const CommandGate> gate, Milliseconds timeout)
    : QObject(&master)
    , m_master(master)
    , m_gate(std::move(gate))
    , m_timeout(timeout)
    , m_tracker(master, m_gate, timeout)
{
    connect(&m_cleanup, &QTimer::timeout, this, &ReleaseObserver::closeIfUnused);
}

// The probe's pending handlers run now, while the members still exist.
ReleaseObserver::~ReleaseObserver() { m_probe.reset(); }

ReleaseObserver* ReleaseObserver::of(const Connection& master)
{
    return master.findChild<ReleaseObserver*>(QString(), Qt::FindDirectChildrenOnly);
}

void ReleaseObserver::prepare(const QByteArray& key, const WatchTicket& ticket)
{
    if (m_tickets.empty() || m_tickets.back().lock() != ticket) {
        closeIfUnused();
        m_tickets.emplace_back(ticket);
        m_cleanup.start(observerCleanupInterval);
    }
    m_expected.insert(key);

    if (!m_probe) {
        m_probe = std::make_unique<Connection>(m_master.spec(), m_gate, oneTryOptions("lockscope-follow", m_timeout));
        connect(m_probe.get(), &Connection::ready, this, &ReleaseObserver::probe);
        m_probe->open();
    }
    probe();
}

void ReleaseObserver::probe()
{
    const bool needsTracking = m_expected.size() > 1 || m_watch == Support::Missing;
    if (needsTracking)
        m_tracker.open();
    if (!m_probe->isReady())
        return;

    // The gate counts WATCH as a write, and writes may be enabled only after the preview.
    if (m_watch == Support::Untested && !m_gate->isReadOnly())
        probeWatch();
    if (needsTracking && m_tracking == Support::Untested)
        probeTracking();
}

void ReleaseObserver::probeWatch()
{
    const auto conclude = [this](bool isAvailable) {
        m_watch = isAvailable ? Support::Available : Support::Missing;
        if (m_probe && m_probe->isReady())
            probe();
    };

    m_watch = Support::Testing;
    m_probe->send({ "WATCH", *m_expected.cbegin() }, [this, conclude](const Result<ReplyView>& reply) {
        if (reply)
            endWatch(*m_probe, [conclude](const Result<bool>& ended) { conclude(ended.has_value()); });
        else
            conclude(false);
    });
}

void ReleaseObserver::probeTracking()
{
    m_tracking = Support::Testing;
    m_probe->send({ "CLIENT", "TRACKING", "ON", "OPTIN" }, [](const Result<ReplyView>& /*reply*/) {});
    // This succeeds only if tracking is on.
    m_probe->send({ "CLIENT", "CACHING", "YES" }, [this](const Result<ReplyView>& reply) {
        m_tracking = reply && reply->bytes() == "OK" ? Support::Available : Support::Missing;
    });
}

bool ReleaseObserver::observe(Connection& link, const Release& release)
{
    // An earlier attempt's observation would take this release for a next holder.
    m_released.remove(release.key);
    if (m_released.size() >= mostObservedKeys)
        return false;

    const auto released = std::make_shared<ReleasedKey>(link, release.key);
    if (release.allowsWatch && claimWatch(link, released))
        released->watch(!release.isOneOfSeveral);
    else if (m_tracking == Support::Available && m_tracker.isReady())
        released->track(m_tracker);
    else
        return false;

    m_released.insert(release.key, released);
    return true;
}

bool ReleaseObserver::claimWatch(const Connection& link, const std::shared_ptr<ReleasedKey>& released)
{
    if (m_watch != Support::Available)
        return false;
    if (&link != &m_master)
        return true;

    if (const std::shared_ptr<ReleasedKey> earlier = m_watchedOnMaster.lock()) {
        if (earlier->key() != released->key())
            return false;
        earlier->stop();
    }
    m_watchedOnMaster = released;
    m_hasMasterWatched = true;
    return true;
}

void ReleaseObserver::adopt(Connection* link)
{
    if (m_tickets.empty() || m_adopted.size() >= mostAdoptedLinks)
        return link->deleteLater();
    link->setParent(this);
    m_adopted.append(link);
}

void ReleaseObserver::closeIfUnused()
{
    std::erase_if(m_tickets, [](const std::weak_ptr<const char>& ticket) { return ticket.expired(); });
    if (!m_tickets.empty())
        return;

    m_cleanup.stop();
    retire(m_probe);
    m_tracker.close();
    qDeleteAll(std::exchange(m_adopted, {}));

    if (const std::shared_ptr<ReleasedKey> watched = m_watchedOnMaster.lock())
        watched->stop();
    if (std::exchange(m_hasMasterWatched, false))
        endWatch(m_master, [](const Result<bool>& /*isWritten*/) {});

    m_released.clear();
    m_expected.clear();
    m_watch = m_tracking = Support::Untested;
}

} // namespace lockscope
