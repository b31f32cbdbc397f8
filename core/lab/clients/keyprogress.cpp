// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/clients/keyprogress.h"

#include <algorithm>

namespace lockscope {

void KeyProgress::noteFailedWait(quint32 key, qint64 from, qint64 until)
{
    const auto known = m_waits.find(key);
    if (known == m_waits.end() || from > known->until + slackNs)
        m_waits.insert(key, { key, from, until });
    else if (until >= known->from - slackNs)
        *known = { key, std::min(from, known->from), std::max(until, known->until) };
}

void KeyProgress::merge(const KeyProgress& other)
{
    m_lastGrants.resize(std::max(m_lastGrants.size(), other.m_lastGrants.size()));
    for (size_t key = 0; key < other.m_lastGrants.size(); ++key)
        m_lastGrants[key] = std::max(m_lastGrants[key], other.m_lastGrants[key]);
    for (const Stall& wait : other.m_waits)
        noteFailedWait(wait.key, wait.from, wait.until);
}

std::vector<KeyProgress::Stall> KeyProgress::stalls() const
{
    std::vector<Stall> found;
    for (Stall stall : m_waits) {
        if (stall.key < m_lastGrants.size())
            stall.from = std::max(stall.from, m_lastGrants[stall.key]);
        if (stall.from < stall.until)
            found.push_back(stall);
    }
    return found;
}

} // namespace lockscope
