// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "watch/listening/keyevent.h"

#include <QHashFunctions>

#include <array>
#include <utility>

namespace lockscope {

/// Finds the notification that directly preceded another one for the same key. A command or a script can publish
/// several, which are understood only together. It forgets a key after a few hundred others. One thread.
class VerbPairs {
public:
    /// Notes the event. Returns the key's previous verb if that arrived at most `within` earlier, else Ignored.
    [[nodiscard]] KeyVerb exchange(const KeyEvent& event, SteadyTime now, Milliseconds within)
    {
        const size_t hash = qHash(event.key);
        const Latest before = std::exchange(m_latest[hash % m_latest.size()], { hash, now, event.verb });
        return before.hash == hash && now - before.at <= within ? before.verb : KeyVerb::Ignored;
    }

private:
    struct Latest {
        size_t hash = 0;
        SteadyTime at {};
        KeyVerb verb = KeyVerb::Ignored;
    };

    std::array<Latest, 256> m_latest {};
};

} // namespace lockscope
