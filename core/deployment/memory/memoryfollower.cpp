// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/memory/memoryfollower.h"

#include "deployment/deployment.h"

#include <QDateTime>

namespace lockscope {

namespace {

/// A recording must outlast the watch's first read of a lock before it can prove that the hold is the same.
constexpr Milliseconds secondRecallDelay { 3000 };
/// As often as a recorder saves a lasting incident.
constexpr Milliseconds recallInterval { 30'000 };

} // namespace

MemoryFollower::MemoryFollower(std::function<void(const Recall&)> receiver)
    : m_receiver(std::move(receiver))
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, [this] {
        recall();
        m_timer.start(recallInterval);
    });
}

void MemoryFollower::follow(Deployment* deployment)
{
    m_deployment = deployment;
    ++m_latestRequest;
    if (!deployment) {
        m_diagnosedMs = 0;
        return m_timer.stop();
    }
    recall();
    m_timer.start(secondRecallDelay);
}

void MemoryFollower::includeRecentEvents()
{
    m_diagnosedMs = QDateTime::currentMSecsSinceEpoch();
    recall();
}

void MemoryFollower::recall()
{
    if (!m_deployment)
        return;
    const bool isDiagnosed = Milliseconds(QDateTime::currentMSecsSinceEpoch() - m_diagnosedMs) < defaultRecallPeriod;
    const RecallQuery query = isDiagnosed ? RecallQuery { RecallQuery::Extent::Everything, {}, m_diagnosedMs }
                                          : RecallQuery { RecallQuery::Extent::OpenProblems };
    onFinished(m_deployment->recall(query), this,
        [this, number = ++m_latestRequest](const Result<std::shared_ptr<const Recall>>& known) {
            if (known && *known && number == m_latestRequest)
                m_receiver(**known);
        });
}

} // namespace lockscope
