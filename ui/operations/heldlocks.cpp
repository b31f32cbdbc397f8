// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/heldlocks.h"
#include "base/async/readyfuture.h"
#include "base/lookup.h"

#include <algorithm>

namespace lockscope {

namespace {

bool isLoss(ErrorKind kind) { return kind == ErrorKind::NotHeld || kind == ErrorKind::Expired; }

} // namespace

HeldLocks::HeldLocks(const Session& session, QObject* parent, const Clock& clock)
    : QObject(parent)
    , m_session(session)
    , m_clock(clock)
{
    connect(&m_session, &Session::deploymentChanged, this, &HeldLocks::forgetAll);
}

void HeldLocks::forgetAll()
{
    qDeleteAll(std::exchange(m_leases, {}));
    m_taking = 0;
    for (const HeldLock& lock : std::exchange(m_locks, {}))
        Q_EMIT changed(lock.id);
    Q_EMIT heldChanged();
}

int HeldLocks::masters() const { return m_session.deployment() ? m_session.deployment()->quorumMasters() : 1; }

quint64 HeldLocks::add(const AcquireGrant& grant, bool renews)
{
    HeldLock lock;
    lock.id = m_nextId++;
    lock.grant = grant;
    lock.renews = renews;
    lock.acquiredAt = m_clock.now();
    m_locks.push_back(lock);
    const auto extend = [this](const ExtendRequest& request) {
        Deployment* deployment = m_session.deployment();
        return deployment ? deployment->extend(request) : readyFuture(Result<AcquireGrant>(fail(ErrorKind::Cancelled)));
    };
    auto* lease = new OwnLease(grant, renews, extend, m_clock, this);
    m_leases.insert(lock.id, lease);
    if (const Deployment* deployment = m_session.deployment())
        connect(deployment, &Deployment::mastersChanged, lease, &OwnLease::verify);
    connect(lease, &OwnLease::changed, this, [this, id = lock.id] { onLeaseChanged(id); });
    connect(lease, &OwnLease::lost, this, [this, id = lock.id](const Error& error) { onLost(id, error); });
    Q_EMIT changed(lock.id);
    Q_EMIT heldChanged();
    if (m_isLeaving) {
        ++m_releasing;
        release(lock.id);
    }
    return lock.id;
}

void HeldLocks::endTaking()
{
    m_taking = std::max(0, m_taking - 1); // another server may have come in between
    concludeLeaving();
}

const HeldLock* HeldLocks::find(quint64 id) const { return findBy(m_locks, id, &HeldLock::id); }

HeldLock* HeldLocks::entry(quint64 id) { return const_cast<HeldLock*>(find(id)); }

qsizetype HeldLocks::heldCount() const { return std::ranges::count(m_locks, HoldState::Held, &HeldLock::state); }

void HeldLocks::setRenews(quint64 id, bool renews)
{
    HeldLock* lock = entry(id);
    if (!lock || lock->renews == renews)
        return;
    lock->renews = renews;
    if (OwnLease* lease = m_leases.value(id))
        lease->setRenews(renews);
    Q_EMIT changed(id);
}

void HeldLocks::extend(quint64 id, std::optional<Milliseconds> ttl)
{
    OwnLease* lease = m_leases.value(id);
    if (lease && !find(id)->isReleasing)
        lease->extendTo(ttl.value_or(lease->grant().ttl));
}

void HeldLocks::verify(quint64 id)
{
    HeldLock* lock = entry(id);
    if (!lock || lock->state != HoldState::Held || lock->isVerifying || !m_session.deployment())
        return;

    lock->isVerifying = true;
    const auto conclude = [this, id](const Result<LockInspection>& seen) {
        HeldLock* current = entry(id);
        if (!current)
            return;

        current->isVerifying = false;
        const bool isStillOurs = current->state == HoldState::Held && !current->isReleasing;
        if (isStillOurs && seen && (!seen->exists || seen->token != current->grant.token))
            onLost(id, makeError(ErrorKind::NotHeld));
    };
    onFinished(m_session.deployment()->inspect({ lock->grant.key, lock->grant.place }), this, conclude);
}

void HeldLocks::onLeaseChanged(quint64 id)
{
    const OwnLease* lease = m_leases.value(id);
    HeldLock& lock = *entry(id);
    lock.grant = lease->grant();
    lock.isBusy = lease->isExtending();
    lock.error = lease->renewalError();
    Q_EMIT changed(id);
}

void HeldLocks::onLost(quint64 id, const Error& error)
{
    HeldLock& lock = *entry(id);
    lock.isBusy = false;
    // Why the lock could not be renewed says more than that it expired.
    end(lock, HoldState::Lost, error.kind == ErrorKind::Expired && lock.error ? lock.error : error);
    Q_EMIT changed(id);
}

void HeldLocks::release(quint64 id)
{
    HeldLock* lock = entry(id);
    if (!lock || !m_session.deployment() || lock->state != HoldState::Held)
        return;
    lock->isBusy = true;
    lock->isReleasing = true;
    lock->renews = false;
    m_leases.value(id)->setRenews(false);
    const AcquireGrant& grant = lock->grant;
    onFinished(m_session.deployment()->release(
                   { grant.key, grant.token, grant.place, QStringLiteral("released in the window") }),
        this, [this, id](const Result<ReleaseReceipt>& result) { onReleased(id, result); });
    Q_EMIT changed(id);
}

void HeldLocks::onReleased(quint64 id, const Result<ReleaseReceipt>& result)
{
    HeldLock* lock = entry(id);
    if (!lock)
        return;
    lock->isBusy = false;
    lock->isReleasing = false;
    const bool isGone = result || isLoss(result.error().kind);
    if (lock->state == HoldState::Held && result)
        end(*lock, HoldState::Released, {});
    else if (lock->state == HoldState::Held && isGone)
        end(*lock, HoldState::Lost, result.error());
    else if (lock->state == HoldState::Held)
        lock->error = result.error();
    Q_EMIT changed(id);
    if (m_releasing == 0)
        return;
    m_releasedAll = m_releasedAll && isGone;
    --m_releasing;
    concludeLeaving();
}

void HeldLocks::concludeLeaving()
{
    if (m_taking == 0 && m_releasing == 0 && std::exchange(m_isLeaving, false))
        Q_EMIT allReleased(m_releasedAll);
}

void HeldLocks::releaseAll()
{
    QList<quint64> ids;
    for (const HeldLock& lock : m_locks) {
        if (lock.state == HoldState::Held)
            ids.append(lock.id);
    }
    m_isLeaving = true;
    m_releasing = ids.size();
    m_releasedAll = true;
    if (!m_session.deployment()) {
        m_releasedAll = ids.isEmpty();
        m_releasing = 0;
    } else if (m_taking > 0) {
        m_session.deployment()->cancelPending();
    }
    QTimer::singleShot(0, this, &HeldLocks::concludeLeaving); // nothing may be held
    for (const quint64 id : ids)
        release(id);
}

void HeldLocks::end(HeldLock& lock, HoldState state, const std::optional<Error>& error)
{
    lock.state = state;
    lock.endedAt = m_clock.now();
    lock.error = error;
    lock.renews = false;
    OwnLease* lease = m_leases.take(lock.id);
    lease->stop();
    lease->deleteLater();
    Q_EMIT heldChanged();
    if (state == HoldState::Lost)
        Q_EMIT lost(lock.id);
}

void HeldLocks::forget(quint64 id)
{
    const HeldLock* lock = find(id);
    if (!lock || lock->state == HoldState::Held)
        return;
    std::erase_if(m_locks, [id](const HeldLock& candidate) { return candidate.id == id; });
    Q_EMIT changed(id);
}

} // namespace lockscope
