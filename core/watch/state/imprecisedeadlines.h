// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QByteArray>

#include <map>
#include <optional>

namespace lockscope {

/// The locks whose deadlines were measured during a delay, until a much better measurement is possible. On a link that
/// is always slow, that is never, so no lock is read in vain. Keeps only the least precise ones. One thread.
class ImpreciseDeadlines {
public:
    static constexpr size_t mostKeys = 2000;

    /// `uncertainty`: ±.
    void note(const QByteArray& key, SteadyTime::duration uncertainty)
    {
        if (m_keys.size() == mostKeys) {
            if (uncertainty <= m_keys.begin()->first)
                return;
            m_keys.erase(m_keys.begin());
        }
        m_keys.emplace(uncertainty, key);
    }
    /// Removes a key for which a measurement with the uncertainty `achievable` would be at least four times as precise.
    [[nodiscard]] std::optional<QByteArray> takeImprovable(SteadyTime::duration achievable)
    {
        if (m_keys.empty() || m_keys.rbegin()->first < 4 * achievable)
            return {};
        return std::move(m_keys.extract(std::prev(m_keys.end())).mapped());
    }

private:
    std::multimap<SteadyTime::duration, QByteArray> m_keys;
};

} // namespace lockscope
