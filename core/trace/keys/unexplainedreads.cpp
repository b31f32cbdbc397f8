// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/keys/unexplainedreads.h"

#include <algorithm>

namespace lockscope {

namespace {

/// The reads of one page or one command end sooner.
constexpr qint64 shortestReadSeriesUs = traceSecond;

} // namespace

void UnexplainedReads::take(const LockEffect& effect, const KeyTrace& trace)
{
    if (!effect.isRead() || trace.holds().empty())
        return;

    const PeerRef& peer = effect.peer();
    const auto isOwn = [&peer](const TracedHold& hold) { return hold.peers.contains(peer); };
    const bool makesProgress = effect.timeUs - peer->lastNewKeyUs <= slowestTightPollUs;
    if (!peer->isAnonymous && (makesProgress || std::ranges::any_of(trace.holds(), isOwn)))
        return;

    if (effect.timeUs - m_lastUs > slowestTightPollUs || m_sinceUs < trace.changedUs())
        m_sinceUs = effect.timeUs;
    m_lastUs = effect.timeUs;
    if (m_lastUs - m_sinceUs >= shortestReadSeriesUs)
        m_provenUs = m_lastUs;
}

bool UnexplainedReads::areCurrent(const KeyTrace& trace, qint64 nowUs) const
{
    // A request that gives up is followed by the next one after a pause.
    return m_provenUs > trace.changedUs() && nowUs - m_provenUs <= slowestTracedRetryUs;
}

} // namespace lockscope
