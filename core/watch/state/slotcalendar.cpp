// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/slotcalendar.h"

#include <algorithm>
#include <limits>
#include <span>

namespace lockscope {

namespace {

/// 32 bits of these last for 13 years.
constexpr Milliseconds calendarTick { 100 };
constexpr quint32 neverTick = std::numeric_limits<quint32>::max();
constexpr size_t calendarBlock = 128;

} // namespace

SlotCalendar::Tick SlotCalendar::tickOf(SteadyTime time)
{
    return Tick(std::clamp<qint64>(time.time_since_epoch() / calendarTick, 0, neverTick));
}

void SlotCalendar::setTick(quint32 slot, Tick due)
{
    if (slot >= m_due.size()) {
        m_due.resize(size_t(slot) + 1, neverTick);
        m_earliest.resize(slot / calendarBlock + 1, neverTick);
    }
    m_due[slot] = due;
    Tick& earliest = m_earliest[slot / calendarBlock];
    earliest = std::min(earliest, due);
}

void SlotCalendar::wakeAll()
{
    std::ranges::fill(m_due, 0);
    std::ranges::fill(m_earliest, 0);
}

std::optional<quint32> SlotCalendar::nextDue(quint32 first, SteadyTime now)
{
    const Tick present = tickOf(now);
    for (size_t block = first / calendarBlock; block < m_earliest.size(); ++block) {
        if (m_earliest[block] > present)
            continue;

        const size_t begin = block * calendarBlock;
        const size_t end = std::min(begin + calendarBlock, m_due.size());
        for (size_t slot = std::max<size_t>(begin, first); slot < end; ++slot) {
            if (m_due[slot] <= present)
                return quint32(slot);
        }
        m_earliest[block] = std::ranges::min(std::span(m_due).subspan(begin, end - begin));
    }
    return std::nullopt;
}

} // namespace lockscope
