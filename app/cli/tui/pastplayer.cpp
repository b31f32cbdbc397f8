// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/pastplayer.h"

#include <QTimer>

#include <limits>

namespace lockscope::cli {

PastPlayer::PastPlayer(Recording recording, qint64 sinceMs, double speed)
    : m_recording(std::move(recording))
    , m_speed(speed)
    , m_placeMs(sinceMs)
{
}

void PastPlayer::run(const Wait& wait)
{
    m_wait = wait;
    while (!m_isOver) {
        const qint64 fromMs = m_seekMs.value_or(m_placeMs);
        m_seekMs.reset();
        m_hasBegun = false;
        m_isAtEnd = false;
        m_span = m_recording.span();
        Replay past(fromMs, [this](const LockDelta& delta, qint64 atMs) { return tell(delta, atMs); });
        past.run(m_recording, std::numeric_limits<qint64>::max());
        if (m_seekMs || m_isOver)
            continue;
        stand(std::max(m_placeMs, m_nextMs));
        m_isAtEnd = true;
        Q_EMIT changed();
        while (!m_seekMs && !m_isOver) {
            QEventLoop loop;
            m_loop = &loop;
            m_isOver = !m_wait(loop) || m_isOver;
        }
    }
    m_loop = nullptr;
}

void PastPlayer::end()
{
    m_isOver = true;
    wake();
}

void PastPlayer::wake()
{
    if (m_loop)
        m_loop->quit();
}

void PastPlayer::stand(qint64 atMs)
{
    m_placeMs = atMs;
    m_placedAt = SystemClock::instance().now();
}

qint64 PastPlayer::nowMs() const
{
    if (m_isPaused || m_isAtEnd || !m_hasBegun)
        return m_placeMs;
    const auto passed = std::chrono::duration_cast<Milliseconds>(SystemClock::instance().now() - m_placedAt).count();
    return std::min(m_nextMs, m_placeMs + qint64(double(passed) * m_speed));
}

bool PastPlayer::tell(const LockDelta& delta, qint64 atMs)
{
    m_nextMs = atMs;
    if (!std::exchange(m_hasBegun, true))
        stand(atMs);
    while (!m_isOver && !m_seekMs && !m_isStepping && nowMs() < atMs) {
        QEventLoop loop;
        m_loop = &loop;
        const auto left = Milliseconds(1 + qint64(double(atMs - nowMs()) / m_speed));
        if (!m_isPaused)
            QTimer::singleShot(std::min<Milliseconds>(left, 1h), &loop, &QEventLoop::quit);
        m_isOver = !m_wait(loop) || m_isOver;
    }
    if (m_isOver || m_seekMs)
        return false;
    if (std::exchange(m_isStepping, false))
        m_isPaused = true;
    stand(atMs);
    Q_EMIT told(delta);
    return true;
}

void PastPlayer::pause(bool paused)
{
    stand(nowMs());
    m_isPaused = paused;
    wake();
}

void PastPlayer::step()
{
    m_isStepping = !m_isAtEnd;
    wake();
}

void PastPlayer::jump(qint64 byMs)
{
    m_seekMs = std::clamp(nowMs() + byMs, m_span.firstMs, std::max(m_span.firstMs, m_span.lastMs));
    m_isStepping = false;
    wake();
}

void PastPlayer::setSpeed(double speed)
{
    stand(nowMs());
    m_speed = std::clamp(speed, 0.125, 1024.0);
    wake();
}

} // namespace lockscope::cli
