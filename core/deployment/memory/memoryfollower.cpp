// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/memory/memoryfollower.h"

#include "base/async/singleshot.h"
#include "deployment/deployment.h"

#include <QDateTime>

namespace lockscope {

namespace {

/// A recording must outlast the watch's first read of a lock before it can prove that the hold is the same.
constexpr Milliseconds secondRecallDelay { 3000 };
/// As often as a recorder saves a lasting incident.
constexpr Milliseconds recallInterval { 30'000 };
/// The pause after reading a large recording, as a multiple of the time that it took.
constexpr int restAfterRecall = 40;
/// The same multiple for as long as what other processes have found still appears within `longestFrugalRest`.
constexpr int frugalRestAfterRecall = 300;
constexpr Milliseconds longestFrugalRest { 120'000 };

} // namespace

MemoryFollower::MemoryFollower(std::function<void(const Recall&)> receiver)
    : m_receiver(std::move(receiver))
{
    setUpSingleShot(m_timer, this, [this] {
        recall();
        const Milliseconds frugalRest = std::min(m_lastTook * frugalRestAfterRecall, longestFrugalRest);
        m_timer.start(std::max({ recallInterval, frugalRest, m_lastTook * restAfterRecall }));
    });
}

void MemoryFollower::follow(Deployment* deployment)
{
    m_deployment = deployment;
    ++m_latestRequest;
    if (!deployment)
        return m_timer.stop();
    recall();
    m_timer.start(secondRecallDelay);
}

void MemoryFollower::recallSoon()
{
    const Milliseconds delay = std::max(secondRecallDelay, m_lastTook * restAfterRecall / 4);
    if (m_timer.remainingTimeAsDuration() > delay)
        m_timer.start(delay);
}

void MemoryFollower::recall()
{
    if (!m_deployment)
        return;
    onFinished(m_deployment->recall({ .extent = RecallQuery::Extent::Everything, .updatesProblemLog = true }), this,
        [this, number = ++m_latestRequest, start = steadyNow()](const Result<std::shared_ptr<const Recall>>& known) {
            m_lastTook = std::chrono::duration_cast<Milliseconds>(steadyNow() - start);
            if (known && *known && number == m_latestRequest)
                m_receiver(**known);
        });
}

} // namespace lockscope
