// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/lease/ownlease.h"

#include "base/async/singleshot.h"

#include <QFutureWatcher>

#include <algorithm>

namespace lockscope {

namespace {

/// A timer pauses while the machine sleeps, but a TTL does not.
constexpr Milliseconds longestLeaseWait { 1000 };

Milliseconds renewalRetryPause(Milliseconds ttl) { return std::clamp(ttl / 20, Milliseconds(20), Milliseconds(1000)); }

void keepFormerValidity(QList<NodeAnswer>& nodes, const QList<NodeAnswer>& former)
{
    for (NodeAnswer& node : nodes) {
        const auto same = std::ranges::find(former, node.node, &NodeAnswer::node);
        if (node.vote == NodeVote::Failed && same != former.end())
            node.validUntil = same->validUntil;
    }
}

} // namespace

OwnLease::OwnLease(AcquireGrant grant, bool renews, Extend extend, const Clock& clock, QObject* parent)
    : QObject(parent)
    , m_grant(std::move(grant))
    , m_extend(std::move(extend))
    , m_clock(clock)
    , m_renews(renews)
{
    m_timer.setTimerType(Qt::PreciseTimer);
    setUpSingleShot(m_timer, this, [this] {
        checkValidity();
        if (m_renews && m_renewAt <= m_clock.now())
            send(true);
        schedule();
    });
    planRenewal();
    schedule();
}

void OwnLease::setRenews(bool renews)
{
    if (!std::exchange(m_renews, renews))
        m_renewAt = m_clock.now();
    schedule();
}

void OwnLease::verify()
{
    m_needsVerification = true;
    planRenewal();
    schedule();
}

/// The wait for the end of a failover can use up most of the validity.
void OwnLease::planRenewal()
{
    const SteadyTime now = m_clock.now();
    const SteadyTime::duration pause = std::min<SteadyTime::duration>(m_grant.ttl / 3, (m_grant.validUntil - now) / 2);
    m_renewAt = m_needsVerification ? now : now + pause;
}

void OwnLease::extend() { send(false); }

void OwnLease::send(bool isRenewal)
{
    if (m_isStopped || std::exchange(m_isExtending, true))
        return;
    m_needsVerification = false;

    // The server may apply a shorter TTL even if its reply is lost.
    if (const std::optional<Milliseconds> ttl = std::exchange(m_nextTtl, {})) {
        m_grant.ttl = *ttl;
        m_grant.validUntil = std::min(m_grant.validUntil, m_clock.now() + *ttl);
        schedule();
    }

    auto* watcher = new QFutureWatcher<Result<AcquireGrant>>(this);
    connect(watcher, &QFutureWatcherBase::finished, this, [this, watcher] {
        watcher->deleteLater();
        onExtended(watcher->future().resultCount() > 0 ? watcher->future().takeResult() : fail(ErrorKind::Cancelled));
    });
    ExtendRequest request { m_grant.key, m_grant.token, m_grant.ttl, m_grant.place };
    request.isRenewal = isRenewal;
    watcher->setFuture(m_extend(request));
    Q_EMIT changed();
}

void OwnLease::extendTo(Milliseconds ttl)
{
    m_nextTtl = ttl;
    extend();
}

void OwnLease::onExtended(const Result<AcquireGrant>& grant)
{
    m_isExtending = false;
    if (m_isStopped)
        return;
    if (grant) {
        const AcquireGrant former = std::exchange(m_grant, *grant);
        m_grant.fence = former.fence;
        keepFormerValidity(m_grant.nodes, former.nodes);
        m_renewalError.reset();
        planRenewal();
    } else if (grant.error().kind == ErrorKind::NotHeld || grant.error().kind == ErrorKind::Expired) {
        lose(grant.error());
        return;
    } else {
        // The lock is still held, and extending it twice is harmless.
        m_renewalError = grant.error();
        m_renewAt = m_clock.now() + renewalRetryPause(m_grant.ttl);
    }
    schedule();
    Q_EMIT changed();
    if (m_nextTtl)
        extend();
}

void OwnLease::checkValidity()
{
    if (!m_isStopped && m_grant.validUntil <= m_clock.now())
        lose(makeError(ErrorKind::Expired));
}

void OwnLease::stop()
{
    m_isStopped = true;
    m_timer.stop();
}

void OwnLease::lose(const Error& error)
{
    stop();
    Q_EMIT lost(error);
}

void OwnLease::schedule()
{
    if (m_isStopped)
        return;
    const SteadyTime next = m_renews && !m_isExtending ? std::min(m_grant.validUntil, m_renewAt) : m_grant.validUntil;
    m_timer.start(std::clamp(std::chrono::ceil<Milliseconds>(next - m_clock.now()), Milliseconds(0), longestLeaseWait));
}

} // namespace lockscope
