// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QTimer>

#include <functional>

namespace lockscope {

/// Leaves a subscription unread for ReadBatching::delay after each batch of changes, while that is allowed.
///
/// The watch relies on a reply not overtaking the announcement of a change that it shows. Each reply therefore
/// interrupts the pause for one turn of the event loop. One thread.
class FeedPauses {
public:
    /// `mayPause` is asked before each pause. `setPaused` stops or resumes reading the socket, and must not call back.
    FeedPauses(std::function<bool()> mayPause, std::function<void(bool)> setPaused);

    /// A change of a key of this size, in bytes, has arrived. Call it only if a pause may follow.
    void noteChange(qsizetype keySize);
    /// The server has answered a read.
    void noteReply();
    /// Ends the pause.
    void resume();

private:
    enum class Phase : quint8 { Reading, Paused, Interrupted };

    void step();

    const std::function<bool()> m_mayPause;
    const std::function<void(bool)> m_setPaused;
    QTimer m_nextTurn;
    QTimer m_pause;
    Phase m_phase = Phase::Reading;
    qsizetype m_batchBytes = 0;
};

} // namespace lockscope
