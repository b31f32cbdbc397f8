// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/serveridentity.h"

#include <QJsonArray>

// The servers on which stored ages, leads and alerts were seen. Pure functions, for any thread.

namespace lockscope {

[[nodiscard]] QJsonArray storedServersJson(const QList<ServerIdentity>& servers);
/// A missing or invalid field is empty, as if the server had not reported it.
[[nodiscard]] QList<ServerIdentity> serversOfStoredJson(const QJsonArray& json);

} // namespace lockscope
