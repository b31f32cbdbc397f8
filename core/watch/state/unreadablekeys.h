// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/scanning/keycounter.h"
#include "watch/scanning/keyreading.h"

#include <optional>
#include <utility>

namespace lockscope {

/// Counts the keys of one place that the Redis user is not allowed to read. One thread.
class UnreadableKeys {
public:
    void beginPass()
    {
        m_keys.beginPass();
        m_isRefusalOld = true;
    }
    /// Call for every reading of a value.
    void note(const KeyReading& reading, const ChangeHints& hints)
    {
        const bool isRefused = reading.error->kind == ErrorKind::Permission
            && (reading.outcome == KeyReading::Outcome::Hidden || !reading.hasValue);
        // SCAN also returns keys that the ACL hides, so a key that it omits does not exist.
        const bool exists = !hints.unnamed && hints.finalVerb == KeyVerb::Ignored;
        if (!isRefused || !exists)
            return m_keys.forget(reading.sample.key);
        if (std::exchange(m_isRefusalOld, false))
            m_refusal = *reading.error;
        m_keys.note(reading.sample.key);
    }
    void endPass() { m_keys.endPass(); }

    [[nodiscard]] KeyCounter& keys() { return m_keys; }
    [[nodiscard]] const KeyCounter& keys() const { return m_keys; }
    /// The first refusal of the last scan that met one.
    [[nodiscard]] const std::optional<Error>& refusal() const { return m_refusal; }

private:
    KeyCounter m_keys;
    std::optional<Error> m_refusal;
    bool m_isRefusalOld = true; // from an earlier scan
};

} // namespace lockscope
