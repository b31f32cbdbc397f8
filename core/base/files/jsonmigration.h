// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QJsonObject>

namespace lockscope {

/// The JSON stores whose contents have changed within one format version.
enum class JsonStore : quint8 { Unchanged, AlertState, Incidents, HoldTimes };

/// In migrated hold times, the pattern that keeps what versions up to 0.5.0 stored for the group `*`.
inline constexpr const char* formerStarGroup = "**";

/// The one migration of the JSON stores: gives an object of any release today's fields, so that the readers know no
/// earlier form. It changes no version and no file. Any thread.
[[nodiscard]] QJsonObject migratedJson(JsonStore store, QJsonObject stored);

} // namespace lockscope
