// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockdelta.h"
#include "locks/evidence/lockstory.h"
#include "locks/holdend.h"

#include <deque>

namespace lockscope {

/// The step that ends a hold in this way; `end` is not StillHeld.
[[nodiscard]] StoryStep storyStepOf(HoldEnd end);

/// The latest acquisitions and endings of a watch. An incident is recognized some time after it began, and takes the
/// beginning of its story from here. Memory use is bounded. No I/O; one thread.
class RecentEvents {
public:
    /// Every delta of one watch, in order.
    void take(const LockDelta& delta);

    /// Oldest first.
    [[nodiscard]] const std::deque<LockEvent>& events() const { return m_events; }
    /// How many events have been kept so far, including those that were dropped since.
    [[nodiscard]] quint64 total() const { return m_total; }

private:
    std::deque<LockEvent> m_events;
    quint64 m_total = 0;
};

/// One of RecentEvents as a story; a change of holder has two steps.
[[nodiscard]] LockStory storyOf(const LockEvent& event);
/// The name of a holder in a story: what its token tells, and its fingerprint.
[[nodiscard]] QString storyHolderName(FamilyId family, const QByteArray& token);

} // namespace lockscope
