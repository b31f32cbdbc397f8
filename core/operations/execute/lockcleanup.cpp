// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/lockcleanup.h"

#include "base/async/singleshot.h"
#include "operations/execute/holdeffects.h"
#include "operations/execute/lockwrites.h"
#include "operations/model/operationtext.h"

#include <QPointer>

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

constexpr Milliseconds cleanupRetryPause { 200 };

bool isWorthAnotherCleanup(const Error& error)
{
    const ErrorKind kind = error.kind;
    const bool isUnavailable = kind == ErrorKind::Loading || kind == ErrorKind::Busy || kind == ErrorKind::NoQuorum;
    return isUnavailable || kind == ErrorKind::OutcomeUnknown || (isNoAnswer(error) && !isFinal(error));
}

Error sharedTokenCleanupError(ErrorKind kind)
{
    return makeError(kind, OperationText::tr("another client may now hold the lock with the same token"));
}

} // namespace

LockCleanup::LockCleanup(LockWriter& writer, Plan plan, LockRouter::Handler<void> done)
    : QObject(&writer)
    , m_writer(writer)
    , m_plan(std::move(plan))
    , m_done(std::move(done))
{
    setUpSingleShot(m_pause, this, &LockCleanup::attempt);
    setUpSingleShot(m_patience, this, [this] { finish(fail(m_error)); });
    connect(&writer, &LockWriter::canceled, this, &LockCleanup::cancel);
}

void LockCleanup::start()
{
    if (m_plan.isCanceled)
        cancel();
    attempt();
}

void LockCleanup::attempt()
{
    if (m_plan.isSent)
        read();
    else
        release();
}

void LockCleanup::release()
{
    const QByteArray& token = m_plan.lock.token;
    if (isTokenOfMany(token) && (m_plan.isSent || m_isPartlyReleased))
        return finish(fail(sharedTokenCleanupError(ErrorKind::OutcomeUnknown)));
    if (isTokenOfMany(token) && steadyNow() >= m_plan.lock.leaseEnd)
        return finish(fail(sharedTokenCleanupError(ErrorKind::Expired)));

    writeRelease(m_writer, m_plan.lock, [self = QPointer(this)](const Status& released) {
        if (self)
            self->onReleased(released);
    });
}

void LockCleanup::onReleased(const Status& released)
{
    if (released)
        return finish({});

    const ErrorKind kind = released.error().kind;
    const bool isGone = kind == ErrorKind::NotHeld || kind == ErrorKind::Expired;
    const bool mayBeOurDoing = m_plan.isSent || (m_isPartlyReleased && kind == ErrorKind::Expired);
    if (isGone)
        return finish(mayBeOurDoing ? Status() : released);

    m_plan.isSent = m_plan.isSent || kind == ErrorKind::OutcomeUnknown;
    m_isPartlyReleased = m_isPartlyReleased || kind == ErrorKind::NoQuorum;
    retryOrFail(released.error());
}

/// A master that is being replaced cannot prove that the hold is gone, so the read gets the check of a write.
void LockCleanup::read()
{
    const ReleaseRequest& lock = m_plan.lock;
    const auto send = [key = lock.key](LockTarget& target, LockRouter::Handler<LockInspection> seen) {
        target.inspect(key, std::move(seen));
    };
    const auto effectOf = [token = lock.token](const LockInspection& /*seen*/) { return absenceOfHold(token); };

    m_writer.write<LockInspection>({ m_writer.router().routeTo(lock.key, lock.place), send, effectOf },
        [self = QPointer(this)](const Result<LockInspection>& seen, const WriteCheck& check) {
            if (self && self->m_done)
                self->onRead(seen, check);
        });
}

void LockCleanup::onRead(const Result<LockInspection>& seen, const WriteCheck& check)
{
    // A release needs fewer permissions than an inspection.
    if (!seen && isRefusal(seen.error()) && !mayTokenRecur(m_plan.lock.token))
        return release();
    if (!seen)
        return retryOrFail(seen.error());
    if (check.state == WriteCheck::State::Unknown)
        return m_writer.isFailingOver() ? finish(fail(check.error())) : retryOrFail(check.error());

    const LockInspection& current = check.onNewMaster ? *check.onNewMaster : *seen;
    if (absenceOfHold(m_plan.lock.token).isVisibleIn(current))
        finish({});
    else if (mayBeOtherClientsHold(current, m_plan.lock.token, m_plan.lock.deadline))
        finish(fail(sharedTokenCleanupError(ErrorKind::OutcomeUnknown)));
    else
        release();
}

void LockCleanup::retryOrFail(const Error& error)
{
    // The failure of a later read must not hide that a release may have run.
    if (m_error.kind != ErrorKind::OutcomeUnknown)
        m_error = error;

    if (m_done && !m_plan.isCanceled && isWorthAnotherCleanup(error) && steadyNow() < m_plan.lock.leaseEnd)
        m_pause.start(cleanupRetryPause);
    else
        finish(fail(m_error));
}

void LockCleanup::cancel()
{
    m_plan.isCanceled = true;
    if (m_pause.isActive())
        return finish(fail(m_error));

    const auto left = std::chrono::ceil<Milliseconds>(m_writer.canceledAt() + cancelPatience - steadyNow());
    if (!m_patience.isActive())
        m_patience.start(std::max(left, Milliseconds(0)));
}

void LockCleanup::finish(const Status& result)
{
    if (!m_done)
        return;

    m_pause.stop();
    m_patience.stop();
    deleteLater();
    LockRouter::Handler<void> done = std::move(m_done);
    done(result);
}

} // namespace lockscope
