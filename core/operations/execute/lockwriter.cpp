// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/lockwriter.h"

#include "operations/model/operationtext.h"
#include "redis/serverfacts.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Whether the new master had stopped replicating from the old one by the time of the old one's INFO.
bool hasLeftBefore(QByteArrayView oldInfo, QByteArrayView newInfo)
{
    const QByteArray stream = infoField(oldInfo, "master_replid");
    const qint64 firstOwnOffset = infoNumber(newInfo, "second_repl_offset");
    return !stream.isEmpty() && stream == infoField(newInfo, "master_replid2") && firstOwnOffset > 0
        && firstOwnOffset - 1 <= infoNumber(oldInfo, "master_repl_offset");
}

} // namespace

Error WriteCheck::error() const
{
    if (state == State::Missing)
        return makeError(ErrorKind::OutcomeUnknown,
            OperationText::tr("the master that confirmed this action was replaced in a failover, and the new master "
                              "does not show the change"));
    if (state == State::Ambiguous)
        return makeError(ErrorKind::OutcomeUnknown,
            OperationText::tr("the master that confirmed this action was replaced in a failover. The new master has "
                              "the same token, but other clients may write that token too"));
    return makeError(ErrorKind::OutcomeUnknown,
        OperationText::tr("the master that confirmed this action is being replaced in a failover, so the lock "
                          "may be unchanged on the new master"));
}

LockWriter::LockWriter(LockRouter& router, ServerTopology& topology, Milliseconds timeout)
    : m_router(router)
    , m_topology(topology)
    , m_failovers(topology)
    , m_timeout(timeout)
{
}

void LockWriter::cancel()
{
    m_canceledAt = steadyNow();
    Q_EMIT canceled();
    m_failovers.cancel();
}

void LockWriter::close()
{
    m_canceledAt = steadyNow();
    Q_EMIT canceled();
    m_failovers.close();
}

void LockWriter::noteMaster(const std::shared_ptr<Sent>& sent, LockTarget& target) const
{
    if (!canFailOver())
        return;

    // The map lags behind a redirect. After ASK, the target does not own the slot yet, and may be missing in the map.
    sent->master = masterEndpointOf(m_router.map(), sent->key);
    sent->server = target.anyMaster().spec().endpoint();
    if (sent->needsProofOfLoss) {
        target.anyMaster().send({ "INFO", "replication" }, [sent](const Result<ReplyView>& reply) {
            sent->replication = reply ? reply->toByteArray() : QByteArray();
        });
    }
}

void LockWriter::check(const std::shared_ptr<Sent>& sent, CheckHandler handler)
{
    const WriteEffect& effect = sent->effect;
    if (!effect.isVisibleIn)
        return handler({});

    FailoverWait::Request request { sent->key, sent->master, longestTopologyReply, m_timeout, effect.isCancelable };
    if (effect.validUntil != noDeadline) {
        // A silent Sentinel must not use up a short lease.
        const auto validity = std::chrono::duration_cast<Milliseconds>(effect.validUntil - steadyNow());
        request.replyLimit = std::min(request.replyLimit, validity / 3);
    }

    ++m_checks;
    CheckHandler finish = [this, handler = std::move(handler)](const WriteCheck& checked) mutable {
        handler(checked);
        if (--m_checks == 0)
            Q_EMIT idle();
    };
    m_failovers.add(request, [this, sent, finish = std::move(finish)](MasterState state) mutable {
        if (state == MasterState::Undecided)
            finish({ WriteCheck::State::Unknown });
        else if (state == MasterState::Unchanged || masterEndpointOf(m_router.map(), sent->key) == sent->server)
            finish({});
        else
            readNewMaster(sent, std::move(finish));
    });
}

void LockWriter::readNewMaster(const std::shared_ptr<Sent>& sent, CheckHandler handler)
{
    const auto wasCutOff = std::make_shared<bool>(false);
    const auto read = [sent, wasCutOff](LockTarget& target, LockRouter::Handler<LockInspection> seen) {
        if (sent->needsProofOfLoss) {
            target.anyMaster().send({ "INFO", "replication" }, [sent, wasCutOff](const Result<ReplyView>& reply) {
                *wasCutOff = reply && hasLeftBefore(sent->replication, reply->bytes());
            });
        }
        target.inspect(sent->key, std::move(seen));
    };

    auto compare = [sent, wasCutOff, handler = std::move(handler)](const Result<LockInspection>& seen) mutable {
        if (!seen)
            handler({ WriteCheck::State::Unknown });
        else if (sent->effect.isAmbiguousIn && sent->effect.isAmbiguousIn(*seen))
            handler({ WriteCheck::State::Ambiguous, *seen, *wasCutOff });
        else if (sent->effect.isVisibleIn(*seen))
            handler({ WriteCheck::State::Confirmed, *seen });
        else
            handler({ WriteCheck::State::Missing, *seen, *wasCutOff });
    };
    m_router.perform<LockInspection>(m_router.routeTo(sent->key, sent->place), read, std::move(compare));
}

} // namespace lockscope
