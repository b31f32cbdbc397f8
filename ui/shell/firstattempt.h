// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/error.h"

#include <functional>

namespace lockscope {

class DeploymentTab;

/// Calls `onFailure` from the event loop, at most once, if `tab` fails to connect before it has ever reached its
/// server. A refused password does not count, because the tab asks for another one. Call this before the tab connects.
/// GUI thread.
void watchFirstAttempt(DeploymentTab& tab, const std::function<void(const Error&)>& onFailure);

} // namespace lockscope
