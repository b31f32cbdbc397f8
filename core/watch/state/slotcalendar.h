// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <optional>
#include <vector>

namespace lockscope {

/// When each slot of a LockStore needs attention next. Changing a time costs the same at any size, and a search passes
/// over slots that are not due in blocks. A slot can be found up to a tenth of a second early. Four bytes for each
/// slot; one thread.
class SlotCalendar {
public:
    static constexpr SteadyTime never = SteadyTime::max();

    void set(quint32 slot, SteadyTime due) { setTick(slot, tickOf(due)); }
    /// Makes the slot due at once.
    void wake(quint32 slot) { setTick(slot, 0); }
    /// Makes every slot that was ever set due at once.
    void wakeAll();
    /// The first slot from `first` on that is due at `now`. It stays due until its time is set again.
    [[nodiscard]] std::optional<quint32> nextDue(quint32 first, SteadyTime now);

private:
    using Tick = quint32;

    [[nodiscard]] static Tick tickOf(SteadyTime time);
    void setTick(quint32 slot, Tick due);

    std::vector<Tick> m_due; // by slot
    std::vector<Tick> m_earliest; // by block: none of its slots is due before
};

} // namespace lockscope
