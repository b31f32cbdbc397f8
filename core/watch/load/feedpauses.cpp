// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/load/feedpauses.h"

#include "watch/load/readbatching.h"

#include <utility>

namespace lockscope {

namespace {

constexpr qsizetype bytesAroundAnnouncedKey = 64;
/// A larger batch may have filled the socket's buffer. The server then holds further messages, and a pause would add
/// to them.
constexpr qsizetype mostBytesBeforePause = 64 * qsizetype(1024);

} // namespace

FeedPauses::FeedPauses(std::function<bool()> mayPause, std::function<void(bool)> setPaused)
    : m_mayPause(std::move(mayPause))
    , m_setPaused(std::move(setPaused))
{
    m_nextTurn.setSingleShot(true);
    m_nextTurn.callOnTimeout([this] { step(); });
    m_pause.setSingleShot(true);
    m_pause.setTimerType(Qt::PreciseTimer);
    m_pause.callOnTimeout([this] { resume(); });
}

void FeedPauses::noteChange(qsizetype keySize)
{
    m_batchBytes += keySize + bytesAroundAnnouncedKey;
    if (!m_nextTurn.isActive())
        m_nextTurn.start(0);
}

void FeedPauses::noteReply()
{
    if (m_phase == Phase::Paused && !m_nextTurn.isActive())
        m_nextTurn.start(0);
}

void FeedPauses::resume()
{
    m_nextTurn.stop();
    m_pause.stop();
    if (std::exchange(m_phase, Phase::Reading) == Phase::Paused)
        m_setPaused(false);
}

void FeedPauses::step()
{
    // The event loop polls the socket before this timer fires again.
    if (m_phase == Phase::Paused) {
        m_phase = Phase::Interrupted;
        m_setPaused(false);
        m_nextTurn.start(0);
        return;
    }

    const bool isDrained = std::exchange(m_batchBytes, 0) <= mostBytesBeforePause;
    if (!isDrained || !m_mayPause())
        return resume();

    if (std::exchange(m_phase, Phase::Paused) == Phase::Reading)
        m_pause.start(ReadBatching::delay);
    m_setPaused(true);
}

} // namespace lockscope
