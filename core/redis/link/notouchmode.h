// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/servertraits.h"

#include <optional>

namespace lockscope {

/// The state of CLIENT NO-TOUCH on one link. The mode must be on for reads, so that they preserve idle times and the
/// eviction order, and off for writes, because a new hold must reset the idle time. No I/O.
class NoTouchMode {
public:
    /// Whether a command counts as an access to a key that it reads.
    [[nodiscard]] static bool isTouchingRead(const QByteArray& command);

    void noteServer(const ServerTraits& traits) { m_isSupported = traits.isNoTouchSafe(); }
    [[nodiscard]] bool isSupported() const { return m_isSupported; }

    /// The mode to set before `command`; no value if the mode is already right. Assumes that the caller sets it.
    [[nodiscard]] std::optional<bool> switchFor(const QByteArray& command);
    /// The server did not set the mode. After a permanent refusal it is not asked again, so that its error counters and
    /// its ACL log get only one entry.
    void noteFailure(bool isPermanent);

private:
    bool m_isSupported = false;
    std::optional<bool> m_isOn = false; ///< no value: unknown
};

} // namespace lockscope
