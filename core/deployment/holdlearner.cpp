// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/holdlearner.h"

#include "base/async/singleshot.h"

namespace lockscope {

HoldLearner::HoldLearner(
    std::shared_ptr<HoldHistory> history, const QString& auditFile, std::function<WatchStatus()> status)
    : m_history(std::move(history))
    , m_status(std::move(status))
    , m_forced(auditFile)
{
    constexpr Milliseconds batchTime { 100 };
    setUpSingleShot(m_batch, batchTime, this, &HoldLearner::check);
    m_history->setScreen([this](FinishedHold hold) {
        m_waiting.push_back(std::move(hold));
        if (!m_batch.isActive())
            m_batch.start();
    });
}

HoldLearner::~HoldLearner() { m_history->setScreen({}); }

void HoldLearner::check()
{
    constexpr size_t mostWaiting = 100'000;
    if (m_forced.isReading()) {
        if (m_waiting.size() > mostWaiting)
            m_waiting.clear();
        return m_batch.start();
    }
    learn();
    m_checked = std::exchange(m_waiting, {});
    m_releases = {};
    for (const FinishedHold& hold : m_checked)
        m_releases.events.push_back(hold.release);
    if (m_forced.prepare(m_releases))
        learn();
    else
        m_batch.start();
}

void HoldLearner::learn()
{
    const std::vector<FinishedHold> holds = std::exchange(m_checked, {});
    if (holds.empty())
        return;
    m_releases.status = m_status();
    m_forced.mark(m_releases);
    for (size_t i = 0; i < holds.size(); ++i) {
        if (!m_releases.events[i].forced)
            m_history->note(holds[i].release.key, holds[i].held, holds[i].kind, holds[i].release.atMs);
    }
}

} // namespace lockscope
