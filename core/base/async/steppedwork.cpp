// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/async/steppedwork.h"

#include "base/async/singleshot.h"

#include <utility>

namespace lockscope {

SteppedWork::SteppedWork()
{
    setUpSingleShot(m_nextTurn, &m_nextTurn, [this] { advance(); });
}

void SteppedWork::start(std::function<bool()> step, std::function<void()> done)
{
    m_step = std::move(step);
    m_done = std::move(done);
    m_isRunning = true;
    advance();
}

void SteppedWork::finish()
{
    while (m_isRunning)
        advance();
}

void SteppedWork::stop()
{
    m_nextTurn.stop();
    m_step = {};
    m_done = {};
    m_isRunning = false;
}

void SteppedWork::advance()
{
    if (!m_step())
        return m_nextTurn.start(0);

    const std::function<void()> done = std::exchange(m_done, {});
    stop();
    done();
}

} // namespace lockscope
