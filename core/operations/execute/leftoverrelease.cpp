// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/leftoverrelease.h"

#include "operations/execute/sidekeyscript.h"
#include "redis/link/linkwaiter.h"

#include <QPointer>

namespace lockscope {

LeftoverRelease::LeftoverRelease(
    Connection& connection, const Clock& clock, Lease lease, Callback callback, QObject* parent)
    : QObject(parent)
    , m_connection(connection)
    , m_clock(clock)
    , m_lease(std::move(lease))
    , m_callback(std::move(callback))
{
    send();
}

void LeftoverRelease::send()
{
    const auto left = std::chrono::ceil<Milliseconds>(m_lease.until - m_clock.now());
    // The waiter calls back in a later turn at the earliest, with nothing to wait for as well.
    new LinkWaiter(
        m_connection, std::max(left, 0ms), LinkWaiter::Until::Ready,
        [self = QPointer(this), expired = left <= 0ms](const Status& link) {
            if (!self)
                return;
            if (!link || expired)
                return self->finish({});

            // Behind a stalled acquisition, the release must run even if this process has exited by then.
            OwnLockCall call = self->m_lease.release;
            if (self->m_connection.pendingCommands() > 0)
                call.script = call.script.asText();
            runOwnLockScript(self->m_connection, call, [self](const Result<ReplyView>& reply) {
                if (self)
                    self->onReply(reply);
            });
        },
        this);
}

void LeftoverRelease::onReply(const Result<ReplyView>& reply)
{
    if (reply)
        return finish(reply->toInteger());
    switch (reply.error().kind) {
    case ErrorKind::OutcomeUnknown:
        return m_lease.isRepeatable ? send() : finish({});
    case ErrorKind::ConnectionLost:
    case ErrorKind::Timeout:
        return send();
    default:
        finish({});
    }
}

void LeftoverRelease::finish(std::optional<qint64> answer)
{
    if (!m_callback)
        return;
    Callback callback = std::move(m_callback);
    deleteLater();
    callback(answer);
}

} // namespace lockscope
