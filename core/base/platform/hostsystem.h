// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace lockscope {

/// The conventions that Lockscope follows. Functions take this as an argument so that tests can check both anywhere.
enum class HostSystem : quint8 { Unix, MacOs };

#ifdef __APPLE__
inline constexpr HostSystem hostSystem = HostSystem::MacOs;
#else
inline constexpr HostSystem hostSystem = HostSystem::Unix;
#endif

// The absolute paths of Lockscope's own folders, which may not exist yet. $XDG_CONFIG_HOME and $XDG_DATA_HOME apply on
// every system. Any thread.
[[nodiscard]] QString configFolder(HostSystem conventions = hostSystem);
[[nodiscard]] QString dataFolder(HostSystem conventions = hostSystem);

} // namespace lockscope
