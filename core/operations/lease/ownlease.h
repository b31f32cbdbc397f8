// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/lockoperation.h"

#include <QFuture>
#include <QObject>
#include <QTimer>

#include <functional>

namespace lockscope {

/// Keeps a lock that Lockscope has acquired. Renews it at a third of its TTL, retries a failed renewal for as long as
/// the lock is valid, and reports its loss. Does not release the lock. Used on the thread that created it.
class OwnLease final : public QObject {
    Q_OBJECT
public:
    using Extend = std::function<QFuture<Result<AcquireGrant>>(const ExtendRequest&)>;

    /// `clock` outlives this object.
    OwnLease(AcquireGrant grant, bool renews, Extend extend, const Clock& clock, QObject* parent = nullptr);

    /// As last extended. A master that missed an extension keeps the validity that it granted before.
    [[nodiscard]] const AcquireGrant& grant() const { return m_grant; }
    [[nodiscard]] bool isExtending() const { return m_isExtending; }
    /// Why the last extension failed; empty after one that succeeded.
    [[nodiscard]] const std::optional<Error>& renewalError() const { return m_renewalError; }

    void setRenews(bool renews); ///< turning renewal on also renews the lock at once
    void extend(); ///< resets the TTL now, unless an extension is in progress
    /// Renews the lock as soon as possible, if renewal is on. Call it when the masters have changed, because the new
    /// master may have missed the lock or its last renewal.
    void verify();
    /// Sets another TTL, which later renewals use too. It is sent as soon as no other extension is in progress.
    void extendTo(Milliseconds ttl);
    /// Compares the validity with the clock now. Call it when the process continues after it was stopped.
    void checkValidity();
    void stop(); ///< no signal is emitted afterwards

Q_SIGNALS:
    void changed(); ///< an extension has started or finished
    /// Emitted once. NotHeld or Expired; renewalError() may have the cause.
    void lost(const lockscope::Error& error);

private:
    void send(bool isRenewal);
    void planRenewal();
    void onExtended(const Result<AcquireGrant>& grant);
    void lose(const Error& error);
    void schedule();

    AcquireGrant m_grant;
    const Extend m_extend;
    const Clock& m_clock;
    QTimer m_timer;
    SteadyTime m_renewAt;
    std::optional<Milliseconds> m_nextTtl; // not sent yet
    std::optional<Error> m_renewalError;
    bool m_renews;
    bool m_isExtending = false;
    bool m_needsVerification = false; // since the last extension was sent
    bool m_isStopped = false;
};

} // namespace lockscope
